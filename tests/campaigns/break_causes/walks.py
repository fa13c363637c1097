"""Random walks that leave the base station's reach, each with the routers that would cover it."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache
from typing import Final

import numpy as np
from scipy.sparse.csgraph import connected_components

from planning.arrays import Floats
from planning.environment import Environment
from planning.paths import polyline
from planning.paths.geodesic import GeodesicMap
from planning.radio.coverage import Coverage
from planning.radio.radio_model import RadioModel
from tests.places import ROOT

MAPS: Final = ("office", "l457", "room2", "l457mod", "room1")
STEP_M: Final = 0.5
START_ROW: Final = 5
"""The person starts at this point of the path, clear of the robots around the base station."""

STARTS_S: Final = 4.0
DEAD_DB: Final = -4.0
"""A link with less true margin carries nothing."""


@dataclass(frozen=True, eq=False)
class Walk:
    """A path from the base station to the person's goal, and the true radio along it."""

    seed: int
    map_name: str
    floor: Environment
    radio: RadioModel
    points: Floats
    """(n, 2) float, metres: the path, in steps of :data:`STEP_M`."""
    routers: tuple[int, ...]
    """The rows of ``points`` at which one or two routers cover the whole path."""
    speed_m_s: float

    def time_s(self, row: int) -> float:
        """When a person who never waits passes a point."""
        return STARTS_S + (row - START_ROW) * STEP_M / self.speed_m_s

    def margins_db(self, p: Floats, q: Floats) -> Floats:
        """The true margins between positions, which are broadcast to (n, 2)."""
        return Coverage(self.radio, self.floor, self.seed).margins_db(*map(np.array, np.broadcast_arrays(p, q)))

    def is_cut_without(self, router: int, row: int) -> bool:
        """Whether a person at a point has no route without a router."""
        radios = self.points[[0, *(one for one in self.routers if one != router), row]]
        linked = np.array([self.margins_db(one, radios) > DEAD_DB for one in radios])
        labels = connected_components(linked)[1]
        return labels[0] != labels[-1]


@cache
def _load(map_name: str) -> tuple[Environment, GeodesicMap]:
    floor = Environment.load(ROOT / "maps" / f"{map_name}.json")
    return floor, GeodesicMap(floor.inflated(0.35))


@cache
def draw_walk(seed: int, most_routers: int) -> Walk:
    """A walk of 20 to 34 m. The radios are weak, so that so short a walk needs relays."""
    random = np.random.default_rng(seed)
    map_name = MAPS[seed % len(MAPS)]
    floor, paths = _load(map_name)
    while True:
        ends = random.uniform(floor.bounds[:2], floor.bounds[2:], (2, 2)).round(1)
        around = ends[:, None] + 1.2 * np.array([(0, 0), (1, 1), (1, -1), (-1, 1), (-1, -1)])
        if not paths.environment.contains(np.vstack([around[0], ends])).all():
            continue
        path = paths.path(*ends)
        if not 20.0 <= polyline.length(path) <= 34.0:
            continue
        radio = RadioModel(
            model="path-loss",
            links="radio",
            power_dbm=float(random.integers(-4, 9)),
            wall_db=float(random.integers(7, 16)),
            shadowing_db=float(random.integers(2, 6)),
        )
        points = polyline.walk(path, np.arange(0.0, polyline.length(path), STEP_M)).round(2)
        truth = Coverage(radio, floor, seed)
        routers = _cover(truth, points, random.uniform(10.0, 18.0))
        walk = Walk(seed, map_name, floor, radio, points, routers, round(random.uniform(0.9, 1.5), 1))
        is_long = 0 < len(routers) <= most_routers and routers[0] > 2 * START_ROW
        if is_long and walk.is_cut_without(routers[-1], len(points) - 1):
            return walk


def _cover(truth: Coverage, points: Floats, least_db: float) -> tuple[int, ...]:
    """Each router stands just before the margin to the radio before it gets too low. Empty if two are too few."""
    rows = [0]
    while len(rows) <= 3:
        ahead = points[rows[-1] + 1 :]
        is_weak = truth.margins_db(np.tile(points[rows[-1]], (len(ahead), 1)), ahead) < least_db
        if not is_weak.any():
            return tuple(rows[1:])
        rows.append(rows[-1] + int(is_weak.argmax()))
    return ()
