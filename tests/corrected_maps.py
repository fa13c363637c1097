"""Revisions of a map that no team has made, for the tests of what shows and saves them."""

from __future__ import annotations

from itertools import product

import numpy as np
import shapely
from msgspec import structs

from agents.belief.map_areas import area_of, edges_of
from planning.environment import Environment
from planning.world.start_floor import start_floor
from protocol.messages import AreaKind, MapArea, MapCorrections

PIECE_M = 6.4

PLAN = Environment(
    [(0, 0), (8, 0), (8, 4), (8.2, 4), (8.2, 0), (12, 0), (12, 6), (8.2, 6), (8.2, 5), (8, 5), (8, 6), (0, 6)]
)
"""A hall and a room. The door between them is at x = 8, from y = 4 to 5."""

NO_PLAN = start_floor([(1.5, 1.5), (2.5, 1.5)], 0.5)


def box(kind: AreaKind, *corners: float) -> MapArea:
    return area_of(kind, shapely.box(*corners))


def explored(truth: Environment, seen: shapely.Geometry) -> tuple[MapArea, ...]:
    """The floor within a shape, cut along a grid, with the edges named that are walls."""
    floor = shapely.intersection(truth.polygon, seen)
    low, high = np.reshape(floor.bounds, (2, 2)) // PIECE_M
    areas = []
    for x, y in product(*(np.arange(low[axis], high[axis] + 1) * PIECE_M for axis in (0, 1))):
        for part in shapely.get_parts(shapely.intersection(floor, shapely.box(x, y, x + PIECE_M, y + PIECE_M))):
            if part.area > 0.01:
                area = area_of("floor", part)
                is_wall = shapely.dwithin(truth.polygon.boundary, shapely.points(edges_of(area).mean(axis=1)), 0.01)
                areas.append(structs.replace(area, walls=tuple(np.flatnonzero(is_wall).tolist())))
    return tuple(areas)


CART = box("obstacle", 4, 2, 5, 3)
LEG = box("thin", 2.01, 4.01, 2.04, 4.04)
DOOR = box("obstacle", 8, 3.9, 8.2, 5.1)
GAP = structs.replace(box("floor", 7.9, 1, 8.3, 2), walls=(1, 3))
"""A second door, which the plan lacks."""

CHANGED = MapCorrections(
    revision=(1, 2),
    areas=(CART, LEG, GAP, box("closed", 10, 4, 12, 6), box("opened", 5, 5.5, 6, 6.5), box("doubted", 0, 0, 1, 2)),
)
HALF_EXPLORED = MapCorrections(revision=(1, 2), areas=explored(PLAN, shapely.box(-1, -1, 7, 7)))
"""Of a team without a plan: the hall up to x = 7, where unexplored space begins."""
