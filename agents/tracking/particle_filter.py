"""A particle filter that tracks a person who announces nothing.

The feasible set holds all that is possible. Where anchors stand in line, as they do in a corridor, it is long or has a
mirror image, and its middle jumps. People keep their heading, and their radio answers the peers that see them. Most are
on a shortest path to somewhere, so they turn sharply round a door post. That tells the likely positions from the
possible ones, and goes on for some seconds when nobody ranges the person.

A worn tag answers through walls, and then reads long. Each particle then learns the bias of each radio
(:mod:`agents.tracking.range_bias`), and silence counts only while no radio at all gets an answer. A scan takes its
place (:mod:`agents.tracking.empty_floor`).
"""

from __future__ import annotations

import math
from collections.abc import Callable
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np

from agents.briefing import Tag
from agents.sensing.latest_ranges import LatestRanges
from agents.sensing.target_set import TargetSet
from agents.tracking.empty_floor import EmptyFloor
from agents.tracking.heard_signals import HeardSignals
from agents.tracking.range_bias import chance_of_answer, fit_range
from agents.tracking.track import ParticleTrack, RadioBias
from planning.arrays import Bools, Floats
from planning.building_limits import STAIRS_M_S
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.links.link_model import LinkModel
from planning.paths.geodesic_table import GeodesicTable
from planning.paths.walking_on import walk_on
from planning.space import Space

PARTICLES: Final = 400

FRESH: Final = 40
"""Number of particles drawn afresh from the feasible set at each step, so that a wrong estimate does not last."""

FRESH_WEIGHT: Final = 1e-3
"""Weight of a fresh particle, relative to the other particles."""

FRESH_M: Final = 3.0
"""The weight of a fresh particle halves at this distance from the mean of the others. Otherwise a particle behind some
far wall would explain any silence best."""

LOST_WEIGHT: Final = 0.05
"""Weight of a fresh particle, near or far, while a worn tag answers nobody. A lighter one would never be drawn."""

FOUND_WEIGHT_PER_S: Final = 10.0
"""The same for each second of a step, while a single radio has found a lost tag again. Its ring passes several rooms,
and the particles would keep to the one that they happened to be in."""

BASELINE_M: Final = 4.0
"""A single radio that has moved so far since then has told as much as two."""

STALE_S: Final = 3.0
"""An estimate that is older than this is dropped."""

VEERS_RAD: Final = 0.25
"""Standard deviation of a particle's change of heading within a second."""

SWAYS_M: Final = 0.1
"""Standard deviation of the noise that is added to a particle's position within a second."""

CHANGES_S: Final = 2.0
"""Mean time until a particle stops, sets off or turns sharply. People do so less often, but some particle has to."""

CHANGE_WEIGHT: Final = 0.4
"""Weight of a particle that has just stopped, set off or turned sharply."""

PURPOSEFUL: Final = 0.85
"""Share of the particles that look for a goal ahead at each step. The others, and those that find none, go straight
on."""

GOALS: Final = 5
"""Number of random goals that such a particle tries."""

INSISTENCE: Final = 5.0
"""A particle takes a goal straight ahead e to this power times as often as one at right angles."""

MOMENTS: Final = 5
"""Number of positions on the track of a particle during a step."""

INSTANT_S: Final = 1e-3
"""Shortest duration of a step."""

UNLIKELY: Final = 0.01
"""Likelihood of a range that is far off, and of an answer through a wall."""

LOST: Final = 0.1
"""Likelihood that a peer in sight gets no answer once. All that get none twice count as one: they may well have a
common cause."""

OVERDUE: Final = 1.3
"""A peer's next range is missing after so many periods."""

FAR_OFF: Final = 5.0
"""The likelihood ``UNLIKELY`` halves for a range that is off by this many standard deviations. Otherwise no wrong
estimate would be worse than another."""

DOUBT_S: Final = 0.7
"""A position from which a worn tag should answer loses its weight to 1/e in so long a silence. One missing answer says
little, since what hides a tag lasts."""

ANSWERED_S: Final = 2.0 * DOUBT_S
"""The answers of so long a time count as one. That a far tag answers at all says that it is probably in sight."""

OVERLOOKED_S: Final = 0.12
"""A particle that walks over floor which a scan shows empty loses its weight to 1/e in this time, but keeps at least
``LOST`` for one scan. A particle at rest keeps its weight, because a scanner may look over a person who has fallen."""

LEAST_SCATTER_M: Final = 0.1
"""Ranges count as no better than this: so few particles cannot follow them."""


class _Tracks(NamedTuple):
    """The tracks of n particles during a step."""

    places: Floats
    """(n, t, 2) float, metres, at even times."""
    since_s: float
    lasts_s: float
    space: Space

    def at(self, time_s: float) -> Floats:
        """The positions (n, 2) at a time, or at the end of the step that is nearer to it."""
        moment = min(max((time_s - self.since_s) / self.lasts_s, 0.0), 1.0) * (MOMENTS - 1)
        first = min(int(moment), MOMENTS - 2)
        before, after = self.places[:, first], self.places[:, first + 1]
        if self.space.building is not None:
            return self.space.between(before, after, moment - first)
        return np.asarray((first + 1 - moment) * before + (moment - first) * after)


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
        self._links, self._tag = LinkModel.of(links), tag
        self._space = self._links.sight.space
        self._environment, self._goals, self._speed_m_s, self._period_s = self._links.sight, goals, speed_m_s, period_s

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
        """The estimate at the time of a feasible set.

        Args:
            before: the last estimate; None: there is none.
            target: the feasible set.
            heard: the latest ranges; those since the last estimate count.
            silent: (k, 2) float, metres: positions of the peers that have asked in vain twice.
            allows: says which of some positions (n, 2) agree with a barometer, and with the feasible set.
            signals: how well the members hear the person's radio.
            empty: what a recent scan shows.

        Complexity: O(n r) for n particles and r ranges, O(n) lines of sight for each peer, and O(n) shortest paths.
        """
        now_s = target.time_s
        chance = np.random.default_rng(abs(round(1e3 * now_s)))
        if before is None or not 0.0 <= now_s - before.time_s <= STALE_S:
            before = self._draw(target, PARTICLES, chance)
        times_s = np.linspace(0.0, max(now_s - before.time_s, INSTANT_S), MOMENTS)
        tracks, velocities, weights = self._move(before, times_s, chance)
        fresh = self._draw(target, FRESH, chance)
        came = fresh.places[:, None] - times_s[::-1, None] * fresh.velocities[:, None]
        tracks, velocities = np.concatenate([tracks, came]), np.concatenate([velocities, fresh.velocities])
        x, y = self._space.mean(before.places).tolist()
        off_m = np.hypot(*(self._space.as_seen_from((x, y), fresh.places) - (x, y)).T)
        fit = np.log(np.concatenate([weights, FRESH_WEIGHT / (1.0 + (off_m / FRESH_M) ** 4)]))
        moved = _Tracks(tracks, before.time_s, times_s[-1], self._space)
        biases = {peer: one.with_fresh(FRESH) for peer, one in before.biases.items()}
        was_lost, found_from = before.was_lost, before.found_from
        if self._tag is None:
            fit += self._fit_ranges(moved, heard) + self._fit_silence(moved, heard, silent)
        elif heard.ranges:
            level = {one.peer: one.anchor for one in heard.ranges if self._space.share_level(one.anchor, (x, y))}
            was_lost = was_lost and len(level) < 2  # a range through a ceiling tells no room
            if was_lost and level:
                (anchor,) = level.values()
                found_from = found_from if found_from and self._space.share_level(found_from, anchor) else anchor
                was_lost = math.dist(found_from, anchor) < BASELINE_M
            if was_lost:
                fit[-FRESH:] = math.log(FOUND_WEIGHT_PER_S * moved.lasts_s)
            fit += self._fit_biased(self._tag, moved, velocities, heard, biases)
        else:
            fit[-FRESH:], was_lost = math.log(LOST_WEIGHT), was_lost or now_s > target.newest_s + STALE_S
            fit += self._fit_silent_tag(moved, silent)
        if signals is not None:
            fit += signals.fit(tracks[:, -1], moved.lasts_s)
        if empty is not None:
            is_overlooked = empty.contains(moved.at(empty.time_s)) & velocities.any(axis=1)
            fit += max(-moved.lasts_s / OVERLOOKED_S, math.log(LOST)) * is_overlooked
        if allows is not None:
            fit += math.log(UNLIKELY) * ~allows(tracks[:, -1])
        total = np.cumsum(np.exp(fit - fit.max()))
        kept = np.searchsorted(total, (np.arange(PARTICLES) + 0.5) * total[-1] / PARTICLES)
        biases = {peer: one.of_rows(kept) for peer, one in biases.items() if one.time_s > now_s - STALE_S}
        found_from = found_from if was_lost and now_s <= target.newest_s + STALE_S else None
        return ParticleTrack(
            now_s, tracks[kept, -1], velocities[kept], biases=biases, was_lost=was_lost, found_from=found_from
        )

    def begin(self, target: TargetSet) -> ParticleTrack:
        """The estimate at the time of a feasible set if nothing else is known."""
        return self._draw(target, PARTICLES, np.random.default_rng(abs(round(1e3 * target.time_s))))

    def on_floor(self, track: ParticleTrack) -> ParticleTrack:
        """A track with each particle at the nearest position from which the person can walk on."""
        return replace(track, places=pulled_inside(self._goals.geodesics.environment, track.places))

    def _draw(self, target: TargetSet, number: int, chance: np.random.Generator) -> ParticleTrack:
        places = np.array(target.samples)[chance.integers(len(target.samples), size=number)]
        return ParticleTrack(target.time_s, places, self._change(np.zeros((number, 2)), chance))

    def _change(self, velocities: Floats, chance: np.random.Generator) -> Floats:
        """New velocities: a third stand, half are at full speed. A moving particle seldom turns right round."""
        number, stood = len(velocities), ~velocities.any(axis=1)
        speeds = self._speed_m_s * np.clip(chance.uniform(-2.0, 4.0, number), 0.0, 1.0)
        turns = np.where(stood, chance.uniform(-np.pi, np.pi, number), chance.normal(0.0, 1.2, number))
        return _turned(velocities, turns, speeds)

    def _move(
        self, before: ParticleTrack, times_s: Floats, chance: np.random.Generator
    ) -> tuple[Floats, Floats, Floats]:
        """The positions (n, t, 2) of the particles at these times, their final velocities, and their weights."""
        passed_s, number, paths = times_s[-1], len(before.places), self._goals.geodesics
        veers = chance.normal(0.0, VEERS_RAD * math.sqrt(passed_s), number)
        velocities = _turned(before.velocities, veers, np.hypot(*before.velocities.T))
        changes = chance.random(number) < -math.expm1(-passed_s / CHANGES_S)
        velocities[changes] = self._change(velocities[changes], chance)
        paces = self._find_paces(before.places)
        velocities *= paces
        tracks = before.places[:, None] + times_s[:, None] * velocities[:, None]
        straight_on = self._environment.line_of_sight(before.places, tracks[:, -1])

        goals = chance.integers(len(self._goals.places), size=(number, GOALS))
        least = 1.0 - chance.exponential(1.0 / INSISTENCE, (number, GOALS))
        tries = GOALS * (chance.random(number) < PURPOSEFUL)
        found = walk_on(
            tracks,
            velocities,
            goals,
            least,
            tries,
            times_s,
            self._goals.onward,
            paths.environment.triangles,
            paths.paths,
        )
        velocities /= paces
        stopped = np.logical_not(found | straight_on)
        tracks[stopped] = before.places[stopped, None]
        velocities[stopped] = self._change(velocities[stopped], chance)

        sways = chance.normal(0.0, SWAYS_M * math.sqrt(passed_s), (number, 2))
        # Nearer to a wall than the person's radius, a particle would find no path any more.
        sways[~paths.environment.line_of_sight(tracks[:, -1], tracks[:, -1] + sways)] = 0.0
        tracks += times_s[:, None] / passed_s * sways[:, None]
        tracks[:, -1] = self._space.settle_all(tracks[:, -1])
        return tracks, velocities, np.where(changes | stopped, CHANGE_WEIGHT, 1.0)

    def _find_paces(self, places: Floats) -> Floats:
        """The share (n, 1) of its speed that each particle has where it is: on stairs, people are slower."""
        return np.where(self._space.are_on_steps(places), min(STAIRS_M_S / self._speed_m_s, 1.0), 1.0)[:, None]

    def _fit_ranges(self, tracks: _Tracks, heard: LatestRanges) -> Floats:
        """The logarithm of how likely the ranges during a step are for each particle: (n,)."""
        fit = np.zeros(len(tracks.places))
        new = [one for one in heard.ranges if one.time_s > tracks.since_s]
        last = {one.peer: one for one in new}
        for one in new:
            then = tracks.at(one.time_s)
            lengths_m = np.hypot(*(self._space.as_seen_from(one.anchor, then) - one.anchor).T)
            off = (lengths_m - one.range_m) / max(0.5 * one.bound_m, LEAST_SCATTER_M)
            fit += np.log(np.exp(-0.5 * off**2) + UNLIKELY / (1.0 + (off / FAR_OFF) ** 2))
            if heard.prove_sight and one is last[one.peer]:
                fit += math.log(UNLIKELY) * ~self._environment.sees(np.array(one.anchor), then)
        return fit

    def _fit_biased(
        self, tag: Tag, tracks: _Tracks, velocities: Floats, heard: LatestRanges, biases: dict[str, RadioBias]
    ) -> Floats:
        """The same for a worn tag. It brings the biases up to date."""
        fit = np.zeros(len(tracks.places))
        for one in heard.ranges:
            if one.time_s > tracks.since_s:
                then = tracks.at(one.time_s)
                in_sight = np.asarray(self._environment.sees(np.array(one.anchor), then))
                then = self._space.as_seen_from(one.anchor, then)
                likelihood, biases[one.peer] = fit_range(tag, one, then, velocities, in_sight, biases.get(one.peer))
                fit += likelihood
                if self._space.building is None:  # that chance knows no ceilings or stairwells
                    answers = chance_of_answer(np.hypot(*(then - one.anchor).T), in_sight)
                    fit += np.log(answers) * self._period_s / ANSWERED_S
        return fit

    def _fit_silent_tag(self, tracks: _Tracks, silent: Floats) -> Floats:
        """The log-likelihood (n,) that a worn tag answers nobody. Without it, a lost track stays beside the robots."""
        places, answers = tracks.places[:, -1], np.zeros(len(tracks.places))
        for eye in silent:
            in_sight = np.asarray(self._environment.sees(eye, places))
            answers = np.maximum(answers, chance_of_answer(np.hypot(*(places - eye).T), in_sight))
        return -answers * tracks.lasts_s / DOUBT_S

    def _fit_silence(self, tracks: _Tracks, heard: LatestRanges, silent: Floats) -> Floats:
        """The log-likelihood (n,) of the missing ranges. A first miss shows early to which side the person turned."""
        now_s, sees = tracks.since_s + tracks.lasts_s, self._links.direct
        asked, lost = tracks.at(now_s - 0.5 * self._period_s), np.zeros(len(tracks.places))
        for eye in silent:
            lost[sees(eye, asked)] = 2.0
        for one in {one.peer: one for one in heard.ranges}.values():
            if OVERDUE < (now_s - one.time_s) / self._period_s <= 2.0:
                lost += sees(np.array(one.anchor), tracks.at(one.time_s + self._period_s))
        return math.log(LOST) * lost


def _turned(velocities: Floats, turns_rad: Floats, speeds_m_s: Floats) -> Floats:
    angles = np.arctan2(velocities[:, 1], velocities[:, 0]) + turns_rad
    return np.column_stack([speeds_m_s * np.cos(angles), speeds_m_s * np.sin(angles)])
