"""The motion model of the particle filter while the person's steps are unknown.

People mostly keep their heading. Most are on a shortest path to some goal, so they turn sharply round a door post. In
an update of t seconds, with N(σ) for Gaussian noise, each particle does the following:

1. It veers: heading ← heading + N(VEERS_RAD √t).
2. With probability 1 − exp(−t / MEAN_CHANGE_S), it draws a new velocity (:meth:`FreeMotion.change`).
3. With probability ``GOAL_SEEKING_SHARE``, it tries random goals. Let α be the angle between its heading and the start
   of the shortest path to a goal. It accepts that goal with probability exp(AHEAD_EXPONENT (cos α − 1)), and follows
   that path.
4. Without a goal it walks straight on. If a wall is in the way, it stays and draws a new velocity.
5. It sways: position ← position + N(SWAYS_M √t).

A particle that has drawn a new velocity gets the weight ``CHANGE_WEIGHT``, and any other gets 1.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.belief.tracking.track import ParticleTrack
from planning.arrays import Floats
from planning.building_limits import STAIRS_M_S
from planning.environment import Environment
from planning.paths.geodesic_table import GeodesicTable
from planning.paths.walking_on import walk_on
from planning.samples.particles import turn
from planning.segments import measure_from

VEERS_RAD: Final = 0.25
"""Standard deviation of a particle's change of heading within a second."""

SWAYS_M: Final = 0.1
"""Standard deviation of the noise that is added to a particle's position within a second."""

MEAN_CHANGE_S: Final = 2.0
"""Mean time until a particle stops, sets off or turns sharply. People change their motion less often. But whenever the
person changes it, some particle has to make the same change."""

CHANGE_WEIGHT: Final = 0.4
"""Weight of a particle that has just stopped, set off or turned sharply."""

GOAL_SEEKING_SHARE: Final = 0.85
"""Share of the particles that look for a goal ahead in each update. The other particles, and those that find no goal,
go straight on."""

TRIED_GOALS: Final = 5
"""Number of random goals that a particle tries in one update."""

AHEAD_EXPONENT: Final = 5.0
"""A particle accepts a goal straight ahead exp(``AHEAD_EXPONENT``) times as often as a goal at right angles."""


class FreeMotion:
    """Moves particles without steps, on one map.

    Args:
        floor: the map as drawn.
        goals: the person's shortest paths to positions that are spread evenly over the floor.
        speed_m_s: the person's top speed.
    """

    def __init__(self, floor: Environment, goals: GeodesicTable, speed_m_s: float) -> None:
        self._floor = floor
        self._goals = goals
        self._speed_m_s = speed_m_s

    def change(self, velocities: Floats, chance: np.random.Generator) -> Floats:
        """Draw new velocities (n, 2): a third are zero, and half are at top speed. A walker seldom turns back."""
        number = len(velocities)
        stood = ~velocities.any(axis=1)
        speeds = self._speed_m_s * chance.uniform(-2.0, 4.0, number).clip(0.0, 1.0)
        turns = np.where(stood, chance.uniform(-np.pi, np.pi, number), chance.normal(0.0, 1.2, number))
        return turn(velocities, turns, speeds)

    def move(
        self, before: ParticleTrack, times_s: Floats, chance: np.random.Generator
    ) -> tuple[Floats, Floats, Floats]:
        """Move the particles through ``times_s`` (t,), which count from the time of the track.

        Returns:
            The positions (n, t, 2) at those times, the last velocities (n, 2), and the weights (n,).
        """
        passed_s = times_s[-1]
        number = len(before.places)
        paths = self._goals.geodesics

        veers = chance.normal(0.0, VEERS_RAD * math.sqrt(passed_s), number)
        velocities = turn(before.velocities, veers, measure_from(0.0, 0.0, before.velocities))
        changes = chance.random(number) < -math.expm1(-passed_s / MEAN_CHANGE_S)
        velocities[changes] = self.change(velocities[changes], chance)

        paces = self._find_paces(before.places)
        velocities *= paces
        tracks = before.places[:, None] + times_s[:, None] * velocities[:, None]
        straight_on = self._floor.line_of_sight(before.places, tracks[:, -1])

        # walk_on overwrites the track and the velocity of each particle that finds a goal.
        goals = chance.integers(len(self._goals.places), size=(number, TRIED_GOALS))
        least_cosines = 1.0 - chance.exponential(1.0 / AHEAD_EXPONENT, (number, TRIED_GOALS))
        tries = TRIED_GOALS * (chance.random(number) < GOAL_SEEKING_SHARE)
        onward = self._goals.onward
        triangles = paths.environment.triangles
        found = walk_on(tracks, velocities, goals, least_cosines, tries, times_s, onward, triangles, paths.paths)
        velocities /= paces

        stopped = np.logical_not(found | straight_on)
        if stopped.any():
            tracks[stopped] = before.places[stopped, None]
            velocities[stopped] = self.change(velocities[stopped], chance)

        sways = chance.normal(0.0, SWAYS_M * math.sqrt(passed_s), (number, 2))
        # Nearer to a wall than the person's radius, a particle would find no path any more.
        sways[~paths.environment.line_of_sight(tracks[:, -1], tracks[:, -1] + sways)] = 0.0
        tracks += times_s[:, None] / passed_s * sways[:, None]
        tracks[:, -1] = self._floor.space.settle_all(tracks[:, -1])
        return tracks, velocities, np.where(changes | stopped, CHANGE_WEIGHT, 1.0)

    def _find_paces(self, places: Floats) -> Floats:
        """The factor (n, 1) on each particle's speed at its position. It is below 1 on stairs."""
        return np.where(self._floor.space.are_on_steps(places), min(STAIRS_M_S / self._speed_m_s, 1.0), 1.0)[:, None]
