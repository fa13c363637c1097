"""A guess at where an agent is that announces nothing, and where it is heading: a particle filter.

The feasible set holds all that is possible. Where anchors stand in line, as they do in a corridor, it is long or has a
mirror image, and its middle jumps. People keep their course, walk through no walls, and answer who sees them. That
tells the likely places from the possible ones, and goes on for some seconds when nobody ranges the agent.

The guess only tells the team where to go. Nothing that is promised rests on it.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Final, NamedTuple

import numpy as np

from agents.sensing.latest_ranges import LatestRanges
from agents.sensing.target_set import TargetSet
from planning.arrays import Floats
from planning.environment import Environment
from protocol.messages import Point

PARTICLES: Final = 400

FRESH: Final = 40
"""Particles that are drawn from the feasible set at each step, so that a wrong guess does not last …"""

FRESH_WEIGHT: Final = 1e-3
"""… and how much each of them counts beside the others."""

STALE_S: Final = 3.0
"""An older guess is dropped."""

VEERS_RAD: Final = 0.35
"""Standard deviation of the change of course within a second …"""

SWAYS_M: Final = 0.1
"""… and of the place besides."""

CHANGES_S: Final = 2.0
"""Mean time until a particle stops, sets off or turns sharply. People do so less often, but some particle has to."""

CHANGE_WEIGHT: Final = 0.4
"""How much one counts that has."""

UNLIKELY: Final = 0.03
"""Likelihood of a range that is far off, of an answer through a wall, and of silence in sight."""

FAR_OFF: Final = 5.0
"""A range is half as likely again if it is off by so many standard deviations. Else no wrong guess would be worse than
another."""

LEAST_SCATTER_M: Final = 0.15
"""Ranges count as no better than this: so few particles cannot follow them."""


class Footprint(NamedTuple):
    """Where the agent probably was."""

    time_s: float
    """Mission time, and later by all long rests since."""
    place: Point
    """Metres, map frame."""


@dataclass(frozen=True, eq=False)
class Course:
    """Particles that are equally likely."""

    time_s: float
    places: Floats
    """(n, 2) float, metres, map frame."""
    velocities: Floats
    """(n, 2) float, m/s."""
    track: tuple[Footprint, ...] = ()
    """The way that it came, by time (:mod:`agents.anticipation.habit`)."""
    stop: Footprint | None = None
    """Where it has been all the time since some time."""


class CourseFilter:
    """Follows the course of an agent on one map. Every answer is a function of its arguments alone.

    Args:
        environment: the map as drawn.
        speed_m_s: greatest speed of the agent.
    """

    def __init__(self, environment: Environment, speed_m_s: float) -> None:
        self._environment, self._speed_m_s = environment, speed_m_s

    def follow(self, before: Course | None, target: TargetSet, heard: LatestRanges, silent: Floats) -> Course:
        """The guess at the time of a feasible set.

        Args:
            before: the last guess; None: there is none.
            target: the feasible set.
            heard: the latest ranges; those since the last guess count.
            silent: (k, 2) float, metres: places of those that ask in vain.

        Complexity: O(n r) for n particles and r ranges, and O(n) lines of sight for each peer.
        """
        now_s = target.time_s
        chance = np.random.default_rng(abs(round(1e3 * now_s)))
        if before is None or not 0.0 <= now_s - before.time_s <= STALE_S:
            before = self._draw(target, PARTICLES, chance)
        moved, weights = self._move(before, now_s, chance)
        fresh = self._draw(target, FRESH, chance)
        places = np.concatenate([moved.places, fresh.places])
        velocities = np.concatenate([moved.velocities, fresh.velocities])
        fit = np.log(np.concatenate([weights, np.full(FRESH, FRESH_WEIGHT)]))
        fit += self._fit(Course(now_s, places, velocities), heard, before.time_s, silent)
        total = np.cumsum(np.exp(fit - fit.max()))
        kept = np.searchsorted(total, (np.arange(PARTICLES) + 0.5) * total[-1] / PARTICLES)
        return Course(now_s, places[kept], velocities[kept])

    def _draw(self, target: TargetSet, number: int, chance: np.random.Generator) -> Course:
        places = np.array(target.samples)[chance.integers(len(target.samples), size=number)]
        return Course(target.time_s, places, self._change(np.zeros((number, 2)), chance))

    def _change(self, velocities: Floats, chance: np.random.Generator) -> Floats:
        """Other velocities: a third stand, half are at full speed. Who walked seldom turns right round."""
        number, stood = len(velocities), ~velocities.any(axis=1)
        speeds = self._speed_m_s * np.clip(chance.uniform(-2.0, 4.0, number), 0.0, 1.0)
        turns = np.where(stood, chance.uniform(-np.pi, np.pi, number), chance.normal(0.0, 1.2, number))
        return _turned(velocities, turns, speeds)

    def _move(self, before: Course, now_s: float, chance: np.random.Generator) -> tuple[Course, Floats]:
        """The particles some time later, and how much each counts, (n,)."""
        passed_s, number = now_s - before.time_s, len(before.places)
        veers = chance.normal(0.0, VEERS_RAD * math.sqrt(passed_s), number)
        velocities = _turned(before.velocities, veers, np.hypot(*before.velocities.T))
        changes = chance.random(number) < -math.expm1(-passed_s / CHANGES_S)
        velocities[changes] = self._change(velocities[changes], chance)
        places = before.places + passed_s * velocities + chance.normal(0.0, SWAYS_M * math.sqrt(passed_s), (number, 2))
        stopped = ~self._environment.line_of_sight(before.places, places)
        places[stopped] = before.places[stopped]
        velocities[stopped] = self._change(velocities[stopped], chance)
        return Course(now_s, places, velocities), np.where(changes | stopped, CHANGE_WEIGHT, 1.0)

    def _fit(self, course: Course, heard: LatestRanges, since_s: float, silent: Floats) -> Floats:
        """The logarithm of how likely the ranges since some time, and the silence, are for each particle: (n,)."""
        fit, sees = np.zeros(len(course.places)), self._environment.line_of_sight
        new = [one for one in heard.ranges if one.time_s > since_s]
        last = {one.peer: one for one in new}
        for one in new:
            then = course.places - (course.time_s - one.time_s) * course.velocities
            off = (np.hypot(*(then - one.anchor).T) - one.range_m) / max(0.5 * one.bound_m, LEAST_SCATTER_M)
            fit += np.log(np.exp(-0.5 * off**2) + UNLIKELY / (1.0 + (off / FAR_OFF) ** 2))
            if heard.prove_sight and one is last[one.peer]:
                fit += math.log(UNLIKELY) * ~sees(np.array(one.anchor), then)
        seen = np.zeros(len(fit), dtype=np.bool_)
        for eye in silent:
            seen |= sees(eye, course.places)
        return fit + math.log(UNLIKELY) * seen


def _turned(velocities: Floats, turns_rad: Floats, speeds_m_s: Floats) -> Floats:
    angles = np.arctan2(velocities[:, 1], velocities[:, 0]) + turns_rad
    return np.column_stack([speeds_m_s * np.cos(angles), speeds_m_s * np.sin(angles)])
