"""The particle filter that tracks a person who announces neither position nor path.

Where the ranging radios stand in line, as they do in a corridor, the feasible set is long or has a mirror image, and
its centre jumps. The filter tells the likely positions from the possible ones, and also works without a set.

A *moment* holds all measurements since the last update. Each update has four steps:

1. Move the particles: by the person's steps if these are known (:mod:`agents.belief.tracking.stepped_motion`), and
   otherwise by a model of how people walk (:mod:`agents.belief.tracking.free_motion`).
2. Add fresh particles (:mod:`agents.belief.tracking.renewal`).
3. Weigh all particles by the moment's evidence (:mod:`agents.belief.tracking.evidence`).
4. Draw the next particles by systematic resampling.

The log-weight of particle i before resampling is::

    fit[i] = log prior[i] + log motion[i] + Σ evidence.weigh(walks)[i]

``motion`` is the weight that step 1 gives for turns and walls. A fresh particle has only the prior of step 2. In a
track without a gait, all other priors are 1, and particles are drawn in proportion to exp(fit).

In a track with a *gait*, each particle also has a stride, a heading offset and a weight of its own
(:class:`~agents.belief.tracking.track.Gait`). These particles are drawn in proportion to a flatter ``share``
(:func:`_share_particles`), and keep exp(fit) / share as their next prior. So an unlikely hypothesis survives.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import Final

import numpy as np

from agents.belief.locating.latest_ranges import LatestRanges
from agents.belief.locating.target_set import TargetSet
from agents.belief.tracking import renewal
from agents.belief.tracking.empty_floor import EmptyFloor
from agents.belief.tracking.evidence import Allowed, Fix, Moment, Walks
from agents.belief.tracking.free_motion import FreeMotion
from agents.belief.tracking.heard_signals import HeardSignals
from agents.belief.tracking.range_evidence import RangingModel
from agents.belief.tracking.renewal import FRESH_PARTICLES, STALE_S, LostTag
from agents.belief.tracking.stepped_motion import SteppedMotion, Walked, draw_strides
from agents.belief.tracking.track import PARTICLES, Gait, ParticleTrack, RadioBias
from agents.belief.tracking.walked_path import extend_trails
from agents.core.briefing import Tag
from planning.arrays import Bools, Floats, Ints
from planning.environment.certain_sight import pulled_inside
from planning.links.link_model import LinkModel
from planning.paths.geodesic_table import GeodesicTable
from protocol.messages import Point

STEPPED_PARTICLES: Final = 1500
"""Number of particles of a track with a gait. Each has a stride and a heading offset besides its position, so more are
needed than without a gait."""

WEIGHT_EXPONENT: Final = 0.5
"""Particles with a gait are drawn in proportion to their weight to this power, and keep the remaining factor as their
weight."""

OFFSET_SECTORS: Final = 12
"""Number of equal sectors into which the heading offsets are sorted for resampling."""

SECTOR_EXPONENT: Final = 1.0 / 3.0
"""Each sector of offsets gets particles in proportion to its probability to this power. So enough particles remain for
an unlikely orientation of the phone, until walls or ranges show which offset is right."""

STEADY_EXPONENT: Final = 2.5
"""While a person's steps are unknown, the weight of a particle that stops or turns is raised to this power. A particle
that sets off loses no weight. There may be no range to correct such a track, so it has to keep up with a person who
keeps walking."""

WALK_POSITIONS: Final = 5
"""Number of positions that represent the path of a freely moving particle during one update."""

_WALK_SHARES: Final[Floats] = np.linspace(0.0, 1.0, WALK_POSITIONS)
"""The times of these positions, as shares of the update."""

SHORTEST_UPDATE_S: Final = 1e-3
"""An update counts as lasting at least this long, so that nothing is divided by zero."""


class ParticleFilter:
    """Tracks a person on one map. Every result is a function of its arguments alone.

    Args:
        links: the link model. A peer that has a link to the person ranges them.
        goals: the person's shortest paths to positions that are spread evenly over the floor.
        speed_m_s: the person's top speed.
        period_s: time between two ranges of one peer.
        tag: where the person wears the tag; None: the errors of the ranges are unbiased.
    """

    def __init__(
        self,
        links: LinkModel,
        goals: GeodesicTable,
        speed_m_s: float,
        period_s: float,
        tag: Tag | None = None,
    ) -> None:
        self.ranging = RangingModel(links, period_s, tag)
        """The measurement model that turns ranges into evidence on this map."""
        floor = self.ranging.links.sight
        self._room = goals.geodesics.environment
        self._anywhere = goals.places
        self._space = floor.space
        self._speed_m_s = speed_m_s
        self._free = FreeMotion(floor, goals, speed_m_s)
        self._stepped = SteppedMotion(self._room)

    def advance(self, before: ParticleTrack | None, moment: Moment, walked: Walked | None = None) -> ParticleTrack:
        """Run one update, and return the track at the time of ``moment``.

        Args:
            before: the last track. If it is None, the moment must have a feasible set or a fix.
            moment: the measurements since the last track.
            walked: the person's steps since the last track. They are used only if the track has a gait.

        Complexity: O(n r) for n particles and r ranges, O(n) lines of sight for each peer, and O(n) shortest paths.
        """
        if before is not None and before.gait is not None:
            return self._advance_gait(before, before.gait, moment, walked or Walked(None), _chance_at(moment.time_s))

        is_stepped = before is not None and before.is_stepped
        if fix := next((one for one in moment.evidence if isinstance(one, Fix)), None):
            return replace(self.on_floor(fix.seen), is_stepped=is_stepped)

        chance = _chance_at(moment.time_s)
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
            before: the last track; None if there is none.
            target: the feasible set.
            heard: the latest ranges. Only the ranges since the last track count.
            silent: (k, 2) float, metres: positions of the peers whose last two ranging requests got no answer.
            allows: returns which of the positions (n, 2) agree with a barometer, and with the feasible set.
            signals: the measured margins of the links to the person's radio.
            empty: the floor that a recent scan shows to be empty.
        """
        others = [one for one in (signals, empty, allows and Allowed(allows)) if one is not None]
        evidence = [*self.ranging.list_evidence(heard, silent), *others]
        return self.advance(before, Moment(target.time_s, evidence, target, heard.anchors))

    def begin(self, target: TargetSet) -> ParticleTrack:
        """A first track, whose particles are drawn evenly from the samples of a feasible set."""
        return self._draw(target, PARTICLES, _chance_at(target.time_s))

    def begin_at(self, position: Point | Floats | None, spread_m: float, time_s: float) -> ParticleTrack:
        """A first track with a gait, for a person whose stride and heading are unknown.

        Args:
            position: the person's position, or (k, 2) equally likely positions; metres. None: anywhere on the floor.
            spread_m: the standard deviation of the position along each axis. A particle that falls behind a wall is
                moved back towards the position.
            time_s: the mission time.
        """
        number = STEPPED_PARTICLES
        chance = _chance_at(time_s)
        middles = self._anywhere[chance.integers(len(self._anywhere), size=number)]
        if position is not None:
            middles = np.resize(pulled_inside(self._room, position), (number, 2))

        # Halve the error of each particle that falls behind a wall, up to four times.
        places = middles + chance.normal(0.0, spread_m, (number, 2))
        for _ in range(4):
            hidden = ~np.asarray(self._room.line_of_sight(middles, places))
            places[hidden] = 0.5 * (places[hidden] + middles[hidden])
        places = pulled_inside(self._room, places)

        gait = Gait(
            offsets_rad=np.zeros(number),
            strides=draw_strides(number, chance),
            slips=np.zeros((number, 2)),
            log_weights=np.zeros(number),
            trails=places[:, None],
            is_regripped=True,
        )
        return ParticleTrack(time_s, places, np.zeros((number, 2)), gait=gait, is_stepped=True)

    def thin(self, track: ParticleTrack) -> ParticleTrack:
        """Resample a track with a gait into a smaller track of equally likely particles without a gait."""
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
        """One update of a track without a gait."""
        times_s = max(moment.time_s - before.time_s, SHORTEST_UPDATE_S) * _WALK_SHARES
        tracks, velocities, weights = self._free.move(before, times_s, chance)
        lost = LostTag(was_lost=False, found_from=None)
        walked_m = None
        if before.is_stepped:
            weights = _steadied(weights, before)
            walked_m = times_s[-1] * self._speed_m_s

        # Add fresh particles from the feasible set. For a person with steps, do that only while there are ranges:
        # without them, the set has grown far beyond the likely positions.
        if moment.region is not None and (moment.anchors or not before.is_stepped):
            fresh = self._draw(moment.region, FRESH_PARTICLES, chance)
            x, y = self._space.mean(before.places).tolist()
            if self.ranging.tag is not None and not before.is_stepped:
                lost = renewal.follow_tag(before, moment, (x, y), times_s[-1], self._space)
            fresh_tracks = fresh.places[:, None] - times_s[::-1, None] * fresh.velocities[:, None]
            tracks = np.concatenate([tracks, fresh_tracks])
            velocities = np.concatenate([velocities, fresh.velocities])
            usual = renewal.weigh_fresh(fresh.places, (x, y), self._space)
            weights = np.concatenate([weights, usual if lost.weight is None else np.full(FRESH_PARTICLES, lost.weight)])

        # Weigh and resample.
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
        """One update of a track with a gait."""
        lasts_s = max(moment.time_s - before.time_s, SHORTEST_UPDATE_S)
        weights = gait.weights

        # Move the particles: freely if the steps are unknown, else by the steps.
        if walked.path_m is None:
            tracks, velocities, changed = self._free.move(before, lasts_s * _WALK_SHARES, chance)
            by_walls = np.zeros(len(tracks))
            walked_m = lasts_s * self._speed_m_s
            gait = replace(gait, log_weights=gait.log_weights + np.log(_steadied(changed, before)), is_regripped=True)
        else:
            tracks, velocities, by_walls, gait = self._stepped.move(before, gait, walked, lasts_s, chance)
            walked_m = float(np.hypot(*np.diff(walked.path_m, axis=0).T).sum())

        # Add fresh particles, which stand still during this update.
        anywhere = np.array(moment.region.samples) if moment.region and moment.anchors else self._anywhere
        fresh, doubters = renewal.draw_doubters(tracks[:, -1], gait, anywhere, self._room, walked.ahead_rad, chance)
        tracks = np.concatenate([tracks, fresh[:, None].repeat(tracks.shape[1], axis=1)])

        # Weigh.
        walks = self._list_walks(before, tracks, np.concatenate([velocities, np.zeros_like(fresh)]), lasts_s, walked_m)
        by_evidence = _weigh(walks, moment)
        doubt = renewal.update_doubt(gait.doubt, weights, by_walls, by_evidence, walked_m, lasts_s)
        fit = np.concatenate([gait.log_weights + by_walls, doubters.log_weights]) + by_evidence
        fit -= fit.max()

        # Resample.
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
        """Wrap the paths (n, t, 2) of the track's particles, followed by those of the fresh ones, for weighing."""
        biases = {peer: one.with_fresh(len(tracks) - len(before.places)) for peer, one in before.biases.items()}
        return Walks(tracks, velocities, before.time_s, lasts_s, self._space, walked_m, biases)


def _steadied(weights: Floats, before: ParticleTrack) -> Floats:
    """The motion weights (n,), changed to favour particles that keep walking.

    The particles that were walking get the mean weight 1, so together they lose no weight against the standing
    particles.
    """
    walked = before.velocities.any(axis=1)
    steadied = weights**STEADY_EXPONENT
    return np.where(walked, steadied / (steadied[walked].mean() if walked.any() else 1.0), 1.0)


def _share_particles(log_weights: Floats, offsets_rad: Floats) -> Floats:
    """The logarithms (n,) of the shares by which particles are drawn. ``log_weights`` (n,) must be at most 0.

    With the weights w, and both sums over the particles in the sector of particle i::

        share[i] = w[i]^WEIGHT_EXPONENT / Σ w^WEIGHT_EXPONENT · (Σ w)^SECTOR_EXPONENT

    A drawn particle keeps its weight divided by its share, so the shares do not bias the estimate. Offset 0 is the
    middle of a sector.
    """
    sectors = np.rint(offsets_rad * OFFSET_SECTORS / (2.0 * np.pi)).astype(np.intp) % OFFSET_SECTORS
    tiny = np.finfo(np.float64).tiny
    chances = np.bincount(sectors, np.exp(log_weights)) + tiny
    tempered = np.bincount(sectors, np.exp(WEIGHT_EXPONENT * log_weights)) + np.sqrt(tiny)
    return np.asarray(WEIGHT_EXPONENT * log_weights + (SECTOR_EXPONENT * np.log(chances) - np.log(tempered))[sectors])


def _chance_at(time_s: float) -> np.random.Generator:
    """A random generator that is seeded by the time, so that an update can be repeated exactly."""
    return np.random.default_rng(abs(round(1e3 * time_s)))


def _weigh(walks: Walks, moment: Moment) -> Floats:
    """The log-likelihood (n,) of all evidence of a moment, for each particle."""
    return sum((one.weigh(walks) for one in moment.evidence), np.zeros(len(walks.places)))


def _resample(weights: Floats, number: int, phase: float) -> Ints:
    """Systematic resampling: ``number`` rows, drawn by their weights (n,). ``phase``, in [0, 1), shifts the draws."""
    total = np.cumsum(weights)
    rows: Ints = np.searchsorted(total, (np.arange(number) + phase) * total[-1] / number)
    return rows.clip(max=len(weights) - 1)


def _keep_biases(biases: Iterable[tuple[str, RadioBias]], rows: Ints, now_s: float) -> dict[str, RadioBias]:
    """The range biases of the particles in ``rows``, for each radio that has ranged within ``STALE_S``."""
    return {peer: one.of_rows(rows) for peer, one in biases if one.time_s > now_s - STALE_S}
