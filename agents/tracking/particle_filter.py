"""The particle filter that tracks a person who announces nothing.

The feasible set holds all that is possible. Where anchors stand in line, as they do in a corridor, it is long or has a
mirror image, and its middle jumps. The filter tells the likely positions from the possible ones, and needs no set.

From one moment to the next it does four things. It moves the particles, by the person's steps if it knows them
(:mod:`agents.tracking.stepped_motion`), and else as people walk (:mod:`agents.tracking.free_motion`). It adds fresh
ones (:mod:`agents.tracking.renewal`). It weighs all by a list of evidence (:mod:`agents.tracking.evidence`). And it
resamples them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import Final

import numpy as np

from agents.briefing import Tag
from agents.sensing.latest_ranges import LatestRanges
from agents.sensing.target_set import TargetSet
from agents.tracking import renewal
from agents.tracking.empty_floor import EmptyFloor
from agents.tracking.evidence import Allowed, Fix, Moment, Walks
from agents.tracking.free_motion import FreeMotion
from agents.tracking.heard_signals import HeardSignals
from agents.tracking.range_evidence import RangingModel
from agents.tracking.renewal import FRESH, STALE_S, LostTag
from agents.tracking.stepped_motion import SteppedMotion, Walked, draw_strides
from agents.tracking.track import PARTICLES, Gait, ParticleTrack, RadioBias
from agents.tracking.walked_path import extend_trails
from planning.arrays import Bools, Floats, Ints
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.links.link_model import LinkModel
from planning.paths.geodesic_table import GeodesicTable
from protocol.messages import Point

STEPPED_PARTICLES: Final = 1500
"""Of a track with a gait. Each has a stride and an offset besides its position, so more are needed."""

TEMPER: Final = 0.5
"""These particles are drawn by their weights to this power, and keep the rest as their weight."""

SECTORS: Final = 12
SECTOR_TEMPER: Final = 1.0 / 3.0
"""The offsets fall into this many sectors, and each sector gets particles by its chance to this power. An unlikely way
to carry the phone then keeps enough particles to follow the person, until walls or radios decide."""

STEADIER: Final = 2.5
"""While a person's steps are unknown, a particle that stops or turns has its usual weight to this power, and one that
sets off loses none. No range may correct such a track, so it has to keep up with a person who walks on and on."""

MOMENTS: Final = 5
"""Number of positions on the walk of a particle that moves freely."""

INSTANT_S: Final = 1e-3
"""Shortest time from one moment to the next."""


class ParticleFilter:
    """Tracks a person on one map. Every result is a function of its arguments alone.

    Args:
        links: the map as drawn, or the link model on it: a peer that is linked with the person ranges them.
        goals: the person's shortest paths to places that are spread evenly over the floor.
        speed_m_s: the person's greatest speed.
        period_s: time between two ranges of one peer.
        tag: where the person wears it; None: ranges err evenly.
    """

    def __init__(
        self,
        links: Environment | LinkModel,
        goals: GeodesicTable,
        speed_m_s: float,
        period_s: float,
        tag: Tag | None = None,
    ) -> None:
        self.ranging = RangingModel(LinkModel.of(links), period_s, tag)
        """Makes evidence of ranges on this map."""
        floor = self.ranging.links.sight
        self._room = goals.geodesics.environment
        self._anywhere = goals.places
        self._space = floor.space
        self._speed_m_s = speed_m_s
        self._free = FreeMotion(floor, goals, speed_m_s)
        self._stepped = SteppedMotion(self._room)

    def advance(self, before: ParticleTrack | None, moment: Moment, walked: Walked | None = None) -> ParticleTrack:
        """The track at the next moment.

        Args:
            before: the last track; None: there is none, and the moment has a feasible set.
            moment: what was measured since then.
            walked: what the person's steps tell of that time. It is needed just if the track has a gait.

        Complexity: O(n r) for n particles and r ranges, O(n) lines of sight for each peer, and O(n) shortest paths.
        """
        chance = _chance_at(moment.time_s)
        if before is not None and before.gait is not None:
            return self._advance_gait(before, before.gait, moment, walked or Walked(None), chance)
        is_stepped = before is not None and before.is_stepped
        if fix := next((one for one in moment.evidence if isinstance(one, Fix)), None):
            return replace(self.on_floor(fix.seen), is_stepped=is_stepped)
        if before is None or not (is_stepped or renewal.can_go_on(before, moment, self._speed_m_s)):
            assert moment.region is not None
            before = self._draw(moment.region, PARTICLES, chance)
        return self._advance_freely(before, moment, chance)

    def follow(
        self,
        before: ParticleTrack | None,
        target: TargetSet,
        heard: LatestRanges,
        silent: Floats,
        allows: Callable[[Floats], Bools] | None = None,
        signals: HeardSignals | None = None,
        empty: EmptyFloor | None = None,
    ) -> ParticleTrack:
        """:meth:`advance` to the time of a feasible set, for a person without steps.

        Args:
            before: the last estimate; None: there is none.
            target: the feasible set.
            heard: the latest ranges; those since the last estimate count.
            silent: (k, 2) float, metres: positions of the peers that have asked in vain twice.
            allows: says which of some positions (n, 2) agree with a barometer, and with the feasible set.
            signals: how well the members hear the person's radio.
            empty: what a recent scan shows.
        """
        others = [one for one in (signals, empty, allows and Allowed(allows)) if one is not None]
        evidence = [*self.ranging.list_evidence(heard, silent), *others]
        return self.advance(before, Moment(target.time_s, evidence, target, heard.anchors))

    def begin(self, target: TargetSet) -> ParticleTrack:
        """The estimate at the time of a feasible set if nothing else is known."""
        return self._draw(target, PARTICLES, _chance_at(target.time_s))

    def begin_at(self, position: Point | Floats | None, spread_m: float, time_s: float) -> ParticleTrack:
        """A track with a gait, of a person whose stride and heading are unknown.

        Args:
            position: where they are, or (k, 2) equally likely positions; metres. None: anywhere.
            spread_m: the standard deviation of its error along each axis. The error leads through no wall.
            time_s: the mission time.
        """
        number = STEPPED_PARTICLES
        chance = _chance_at(time_s)
        middles = self._anywhere[chance.integers(len(self._anywhere), size=number)]
        if position is not None:
            middles = np.resize(pulled_inside(self._room, position), (number, 2))
        places = middles + chance.normal(0.0, spread_m, (number, 2))
        for _ in range(4):
            hidden = ~np.asarray(self._room.line_of_sight(middles, places))
            places[hidden] = 0.5 * (places[hidden] + middles[hidden])
        places = pulled_inside(self._room, places)
        gait = Gait(
            np.zeros(number),
            draw_strides(number, chance),
            np.zeros((number, 2)),
            np.zeros(number),
            places[:, None],
            is_regripped=True,
        )
        return ParticleTrack(time_s, places, np.zeros((number, 2)), gait=gait, is_stepped=True)

    def thin(self, track: ParticleTrack) -> ParticleTrack:
        """Equally likely particles that stand for those of a track with a gait."""
        assert track.gait is not None
        rows = _resample(track.gait.weights, PARTICLES, 0.5)
        velocities = track.velocities[rows]
        velocities /= np.maximum(np.hypot(*velocities.T) / self._speed_m_s, 1.0)[:, None]
        biases = _keep_biases(track.biases.items(), rows, track.time_s)
        return ParticleTrack(track.time_s, track.places[rows], velocities, biases=biases, is_stepped=True)

    def on_floor(self, track: ParticleTrack) -> ParticleTrack:
        """A track with each particle at the nearest position from which the person can walk on."""
        return replace(track, places=pulled_inside(self._room, track.places))

    def _draw(self, target: TargetSet, number: int, chance: np.random.Generator) -> ParticleTrack:
        places = np.array(target.samples)[chance.integers(len(target.samples), size=number)]
        return ParticleTrack(target.time_s, places, self._free.change(np.zeros((number, 2)), chance))

    def _advance_freely(self, before: ParticleTrack, moment: Moment, chance: np.random.Generator) -> ParticleTrack:
        times_s = np.linspace(0.0, max(moment.time_s - before.time_s, INSTANT_S), MOMENTS)
        tracks, velocities, weights = self._free.move(before, times_s, chance)
        lost = LostTag(was_lost=False, found_from=None)
        walked_m = None
        if before.is_stepped:
            weights = _steadied(weights, before)
            walked_m = times_s[-1] * self._speed_m_s
        # Without ranges, the set of a person with steps has grown far beyond what is likely.
        if moment.region is not None and (moment.anchors or not before.is_stepped):
            fresh = self._draw(moment.region, FRESH, chance)
            x, y = self._space.mean(before.places).tolist()
            if self.ranging.tag is not None and not before.is_stepped:
                lost = renewal.follow_tag(before, moment, (x, y), times_s[-1], self._space)
            came = fresh.places[:, None] - times_s[::-1, None] * fresh.velocities[:, None]
            tracks = np.concatenate([tracks, came])
            velocities = np.concatenate([velocities, fresh.velocities])
            usual = renewal.weigh_fresh(fresh.places, (x, y), self._space)
            weights = np.concatenate([weights, usual if lost.weight is None else np.full(FRESH, lost.weight)])
        walks = self._list_walks(before, tracks, velocities, times_s[-1], walked_m)
        fit = np.log(weights) + _weigh(walks, moment)
        kept = _resample(np.exp(fit - fit.max()), PARTICLES, 0.5)
        return ParticleTrack(
            moment.time_s,
            walks.ends[kept],
            velocities[kept],
            was_lost=lost.was_lost,
            found_from=lost.found_from,
            biases=_keep_biases(walks.biases.items(), kept, moment.time_s),
            is_stepped=before.is_stepped,
        )

    def _advance_gait(
        self, before: ParticleTrack, gait: Gait, moment: Moment, walked: Walked, chance: np.random.Generator
    ) -> ParticleTrack:
        lasts_s = max(moment.time_s - before.time_s, INSTANT_S)
        weights = gait.weights
        if walked.path_m is None:
            tracks, velocities, changed = self._free.move(before, np.linspace(0.0, lasts_s, MOMENTS), chance)
            by_walls = np.zeros(len(tracks))
            walked_m = lasts_s * self._speed_m_s
            gait = replace(gait, log_weights=gait.log_weights + np.log(_steadied(changed, before)), is_regripped=True)
        else:
            tracks, velocities, by_walls, gait = self._stepped.move(before, gait, walked, lasts_s, chance)
            walked_m = float(np.hypot(*np.diff(walked.path_m, axis=0).T).sum())
        anywhere = np.array(moment.region.samples) if moment.region and moment.anchors else self._anywhere
        fresh, doubters = renewal.draw_doubters(tracks[:, -1], gait, anywhere, self._room, walked.ahead_rad, chance)
        tracks = np.concatenate([tracks, fresh[:, None].repeat(tracks.shape[1], axis=1)])
        walks = self._list_walks(before, tracks, np.concatenate([velocities, np.zeros_like(fresh)]), lasts_s, walked_m)
        by_evidence = _weigh(walks, moment)
        doubt = renewal.update_doubt(gait.doubt, weights, by_walls, by_evidence, walked_m, lasts_s)
        fit = np.concatenate([gait.log_weights + by_walls, doubters.log_weights]) + by_evidence
        fit -= fit.max()

        gait = gait.joined(doubters)
        log_shares = _share_particles(fit, gait.offsets_rad - (walked.ahead_rad or 0.0))
        gait = replace(gait, doubt=doubt, log_weights=fit - log_shares)
        kept = _resample(np.exp(log_shares), STEPPED_PARTICLES, chance.random())
        places = walks.ends[kept]
        return ParticleTrack(
            moment.time_s,
            places,
            walks.velocities[kept],
            gait=extend_trails(gait.of_rows(kept), places, walked_m),
            biases=_keep_biases(walks.biases.items(), kept, moment.time_s),
            is_stepped=True,
        )

    def _list_walks(
        self, before: ParticleTrack, tracks: Floats, velocities: Floats, lasts_s: float, walked_m: float | None
    ) -> Walks:
        """The walks (n, t, 2) of a track's particles, and of fresh ones after them."""
        biases = {peer: one.with_fresh(len(tracks) - len(before.places)) for peer, one in before.biases.items()}
        return Walks(tracks, velocities, before.time_s, lasts_s, self._space, walked_m, biases)


def _steadied(weights: Floats, before: ParticleTrack) -> Floats:
    """The weights (n,) of particles that have moved freely. Those that walked keep their weight as a group."""
    walked = before.velocities.any(axis=1)
    steadied = weights**STEADIER
    return np.where(walked, steadied / (steadied[walked].mean() if walked.any() else 1.0), 1.0)


def _share_particles(log_weights: Floats, offsets_rad: Floats) -> Floats:
    """The logarithms (n,) of the shares by which particles are drawn, given those (n,) of their weights, at most 0.

    A drawn particle keeps its weight divided by its share, so the shares change no chance. Offset 0 is the middle of a
    sector.
    """
    sectors = np.rint(offsets_rad * SECTORS / (2.0 * np.pi)).astype(np.intp) % SECTORS
    tiny = np.finfo(np.float64).tiny
    chances = np.bincount(sectors, np.exp(log_weights)) + tiny
    tempered = np.bincount(sectors, np.exp(TEMPER * log_weights)) + np.sqrt(tiny)
    return np.asarray(TEMPER * log_weights + (SECTOR_TEMPER * np.log(chances) - np.log(tempered))[sectors])


def _chance_at(time_s: float) -> np.random.Generator:
    return np.random.default_rng(abs(round(1e3 * time_s)))


def _weigh(walks: Walks, moment: Moment) -> Floats:
    return sum((one.weigh(walks) for one in moment.evidence), np.zeros(len(walks.places)))


def _resample(weights: Floats, number: int, phase: float) -> Ints:
    """The rows of so many particles, drawn by their weights (n,) at even spacing."""
    total = np.cumsum(weights)
    rows: Ints = np.searchsorted(total, (np.arange(number) + phase) * total[-1] / number)
    return rows.clip(max=len(weights) - 1)


def _keep_biases(biases: Iterable[tuple[str, RadioBias]], rows: Ints, now_s: float) -> dict[str, RadioBias]:
    return {peer: one.of_rows(rows) for peer, one in biases if one.time_s > now_s - STALE_S}
