"""Bystanders: simulated people who have nothing to do with the mission. They walk about, and stand now and then.

Their positions are functions of seed and time, so every process and the review compute the same positions. Bystanders
therefore cannot give way to anybody. They keep clear of every position that a thing occupies at any time.
"""

from __future__ import annotations

import math
from bisect import bisect_right
from typing import Final

import numpy as np
import shapely

from agents.simulated.changing_floor import ChangingFloor
from agents.simulated.scenery import BYSTANDER_RADIUS_M, BYSTANDER_SPEED_M_S, Scenery
from planning.arrays import Floats
from planning.world.world import World
from protocol.messages import Point

STANDS_S: Final = (2.0, 8.0)
"""Least and greatest time for which a bystander stands between two walks."""

APART_M: Final = 1.5
"""Least distance between the starts of the peers and the positions at which bystanders begin or stand. It applies only
if the floor has enough room."""

_DRAWS: Final = 64
_TRIES: Final = 16


class Bystander:
    """One bystander. Its trajectory is drawn lazily, up to the latest time that was requested.

    Args:
        world: the floor with all things on it. The bystander stays in the region that contains the world's anchor.
        starts: (n, 2) float, metres: positions to stay away from.
        seed: determines the trajectory.
        speed_m_s: the walking speed.
    """

    def __init__(
        self, world: World, starts: Floats, seed: tuple[int, int], speed_m_s: float = BYSTANDER_SPEED_M_S
    ) -> None:
        self._space = world.space(BYSTANDER_RADIUS_M, world.anchor)
        self._starts = starts
        self._rng = np.random.default_rng(seed)
        self._speed_m_s = speed_m_s
        self._times_s = [0.0]
        self._corners = [self._draw()]

    def place(self, time_s: float) -> Point:
        """The position at a mission time; metres, map frame."""
        time_s = max(time_s, 0.0)
        while self._times_s[-1] <= time_s:
            self._stand_and_walk()

        after = bisect_right(self._times_s, time_s)
        (x0, y0), (x1, y1) = self._corners[after - 1 : after + 1]
        share = (time_s - self._times_s[after - 1]) / (self._times_s[after] - self._times_s[after - 1])
        return x0 + share * (x1 - x0), y0 + share * (y1 - y0)

    def _stand_and_walk(self) -> None:
        here = self._corners[-1]
        self._times_s.append(self._times_s[-1] + self._rng.uniform(*STANDS_S))
        self._corners.append(here)
        for x, y in self._space.geodesics.path(here, self._draw())[1:].tolist():
            self._times_s.append(self._times_s[-1] + math.dist(self._corners[-1], (x, y)) / self._speed_m_s)
            self._corners.append((x, y))

    def _draw(self) -> Point:
        """Draw a position, uniformly by area. If no draw succeeds, return the corner farthest from the starts."""
        free = self._space.free
        for _ in range(_TRIES):
            places = self._rng.uniform(free.bounds[:2], free.bounds[2:], (_DRAWS, 2))
            places = places[free.contains(places) & (self._apart_m(places) >= APART_M)]
            if len(places):
                return float(places[0, 0]), float(places[0, 1])
        x, y = free.vertices[self._apart_m(free.vertices).argmax()].tolist()
        return x, y

    def _apart_m(self, places: Floats) -> Floats:
        return np.asarray(np.linalg.norm(places[:, None] - self._starts, axis=2).min(axis=1))


def bystanders_of(floor: ChangingFloor, scenery: Scenery, seed: int) -> tuple[Bystander, ...]:
    """The bystanders of a mission with this seed.

    Raises:
        NothingLeft: no bystander fits in sight of the base station.
    """
    if not scenery.bystanders:
        return ()

    world = World(floor.among(range(len(floor.things))), scenery.starts[0])
    worlds = [world]
    if world.free.building is not None:  # each bystander stays on one storey
        storeys = [one for one in world.free.layers if not world.free.space.are_on_stairs(one.outer[0])]
        inside = shapely.get_coordinates([shapely.maximum_inscribed_circle(one.polygon, 0.1) for one in storeys])[::2]
        worlds = [World(one, (x, y)) for one, (x, y) in zip(storeys, inside.tolist(), strict=True)]

    starts = np.array(scenery.starts)
    return tuple(
        Bystander(worlds[one % len(worlds)], starts, (seed, one), scenery.bystander_speed_m_s)
        for one in range(scenery.bystanders)
    )
