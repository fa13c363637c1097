"""How particles move while nothing tells of the person's steps.

People keep their heading. Most are on a shortest path to somewhere, so they turn sharply round a door post.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.tracking.track import ParticleTrack
from planning.arrays import Floats
from planning.building_limits import STAIRS_M_S
from planning.environment import Environment
from planning.paths.geodesic_table import GeodesicTable
from planning.paths.walking_on import walk_on

VEERS_RAD: Final = 0.25
"""Standard deviation of a particle's change of heading within a second."""

SWAYS_M: Final = 0.1
"""Standard deviation of the noise that is added to a particle's position within a second."""

CHANGES_S: Final = 2.0
"""Mean time until a particle stops, sets off or turns sharply. People do so less often, but some particle has to."""

CHANGE_WEIGHT: Final = 0.4
"""Weight of a particle that has just stopped, set off or turned sharply."""

PURPOSEFUL: Final = 0.85
"""Share of the particles that look for a goal ahead at each moment. The others, and those that find none, go straight
on."""

GOALS: Final = 5
"""Number of random goals that such a particle tries."""

INSISTENCE: Final = 5.0
"""A particle takes a goal straight ahead e to this power times as often as one at right angles."""


class FreeMotion:
    """Moves particles on one map.

    Args:
        floor: the map as drawn.
        goals: the person's shortest paths to places that are spread evenly over the floor.
        speed_m_s: the person's greatest speed.
    """

    def __init__(self, floor: Environment, goals: GeodesicTable, speed_m_s: float) -> None:
        self._floor = floor
        self._goals = goals
        self._speed_m_s = speed_m_s

    def change(self, velocities: Floats, chance: np.random.Generator) -> Floats:
        """New velocities (n, 2): a third stand, half are at full speed. A moving particle seldom turns right round."""
        number = len(velocities)
        stood = ~velocities.any(axis=1)
        speeds = self._speed_m_s * np.clip(chance.uniform(-2.0, 4.0, number), 0.0, 1.0)
        turns = np.where(stood, chance.uniform(-np.pi, np.pi, number), chance.normal(0.0, 1.2, number))
        return _turned(velocities, turns, speeds)

    def move(
        self, before: ParticleTrack, times_s: Floats, chance: np.random.Generator
    ) -> tuple[Floats, Floats, Floats]:
        """The positions (n, t, 2) of the particles at times (t,) after theirs, their last velocities, and weights."""
        passed_s = times_s[-1]
        number = len(before.places)
        paths = self._goals.geodesics
        veers = chance.normal(0.0, VEERS_RAD * math.sqrt(passed_s), number)
        velocities = _turned(before.velocities, veers, np.hypot(*before.velocities.T))
        changes = chance.random(number) < -math.expm1(-passed_s / CHANGES_S)
        velocities[changes] = self.change(velocities[changes], chance)
        paces = self._find_paces(before.places)
        velocities *= paces
        tracks = before.places[:, None] + times_s[:, None] * velocities[:, None]
        straight_on = self._floor.line_of_sight(before.places, tracks[:, -1])

        goals = chance.integers(len(self._goals.places), size=(number, GOALS))
        least = 1.0 - chance.exponential(1.0 / INSISTENCE, (number, GOALS))
        tries = GOALS * (chance.random(number) < PURPOSEFUL)
        onward = self._goals.onward
        triangles = paths.environment.triangles
        found = walk_on(tracks, velocities, goals, least, tries, times_s, onward, triangles, paths.paths)
        velocities /= paces
        stopped = np.logical_not(found | straight_on)
        tracks[stopped] = before.places[stopped, None]
        velocities[stopped] = self.change(velocities[stopped], chance)

        sways = chance.normal(0.0, SWAYS_M * math.sqrt(passed_s), (number, 2))
        # Nearer to a wall than the person's radius, a particle would find no path any more.
        sways[~paths.environment.line_of_sight(tracks[:, -1], tracks[:, -1] + sways)] = 0.0
        tracks += times_s[:, None] / passed_s * sways[:, None]
        tracks[:, -1] = self._floor.space.settle_all(tracks[:, -1])
        return tracks, velocities, np.where(changes | stopped, CHANGE_WEIGHT, 1.0)

    def _find_paces(self, places: Floats) -> Floats:
        """The share (n, 1) of its speed that each particle has where it is: on stairs, people are slower."""
        return np.where(self._floor.space.are_on_steps(places), min(STAIRS_M_S / self._speed_m_s, 1.0), 1.0)[:, None]


def _turned(velocities: Floats, turns_rad: Floats, speeds_m_s: Floats) -> Floats:
    angles = np.arctan2(velocities[:, 1], velocities[:, 0]) + turns_rad
    return np.column_stack([speeds_m_s * np.cos(angles), speeds_m_s * np.sin(angles)])
