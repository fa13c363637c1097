"""Divides the ground among lookouts. While the agent is in a lookout's *zone*, that lookout watches the agent.

Ground that the base station sees needs no lookout. Each remaining piece of ground goes to the lookout with the shortest
chain among those that see the piece. So the zones are small and far apart, and robots have time to get from one lookout
to another.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np
import shapely

from planning.arrays import Bools, Floats, Ints
from planning.environment.visible_region import place_along
from planning.lookouts.choice import find_parents
from planning.lookouts.overview import Overview
from planning.paths.geodesic_table import GeodesicTable

SPACING_M: Final = 0.25
"""Spacing of the points on the zones' borders between which distances are measured. The distances come out too short by
at most this spacing."""

_TOUCHING_M: Final = 1e-6

_NEAR_M: Final = 1e-3
"""A point within this distance of a zone counts as on its border. This allows for rounding in polygon operations."""

_SMALL_M2: Final = 3.0
"""A piece of ground that is smaller than this goes to a neighbouring zone whose lookout also sees it."""


@dataclass(frozen=True, eq=False)
class Zones:
    """The lookouts, and the zone that each of them watches.

    Attributes:
        lookouts: (m,) int: places of an :class:`~planning.lookouts.overview.Overview`.
        parents: (m,) int: the lookout before each one on its chain from the base station, -1 if there is none.
        polygons: the zone of each lookout, metres, map frame; empty for a lookout that only connects others.
        apart: (m, m) float, metres: the least distance that the agent walks from the region that needs one lookout to
            the region that needs the other. A zone needs its own lookout, and all lookouts on the chain to it.
    """

    lookouts: Ints
    parents: Ints
    polygons: list[shapely.Geometry]
    apart: Floats


def part_ground(overview: Overview, lookouts: Ints) -> Zones:
    """Divide the ground among lookouts (m,) that see all of it and are joined to the base station.

    Complexity: overlays of m regions, and O(b² s) for b points on borders and the s triangles that a sight line passes.
    """
    parents, depths = find_parents(overview, lookouts)
    polygons = _share(overview, lookouts, depths)
    between = _measure(overview, polygons)
    needs = _list_needs(parents)
    apart = np.array([between[needs[:, p]].min(axis=0) for p in range(len(lookouts))])
    apart = np.array([apart[:, needs[:, q]].min(axis=1) for q in range(len(lookouts))])
    return Zones(lookouts, parents, polygons, np.minimum(apart, apart.T))


def _list_needs(parents: Ints) -> Bools:
    """(m, m): whether an agent in the zone of the row's lookout needs the column's lookout."""
    needs = np.eye(len(parents), dtype=np.bool_)
    for lookout in range(len(parents)):
        at = parents[lookout]
        while at >= 0:
            needs[lookout, at] = True
            at = parents[at]
    return needs


def _share(overview: Overview, lookouts: Ints, depths: Ints) -> list[shapely.Geometry]:
    """The zone of each lookout."""
    left = shapely.difference(overview.ground.polygon, overview.base_region)
    regions = [overview.regions[place] for place in lookouts]
    pieces: list[tuple[float, shapely.Geometry, int]] = []
    for lookout in sorted(range(len(lookouts)), key=lambda i: (depths[i], -regions[i].area)):
        seen = shapely.get_parts(shapely.intersection(left, regions[lookout]))
        pieces += [(piece.area, piece, lookout) for piece in seen if isinstance(piece, shapely.Polygon)]
        left = shapely.difference(left, regions[lookout])

    # Give each small piece to a larger neighbour whose lookout also sees it.
    pieces.sort(key=lambda piece: piece[0])
    owners = [owner for _, _, owner in pieces]
    shapes = np.array([shape for _, shape, _ in pieces], dtype=object)
    wider = shapely.buffer(regions, _TOUCHING_M)
    for index, (area, shape, owner) in enumerate(pieces):
        if area > _SMALL_M2:
            break
        larger = index + 1 + np.flatnonzero(shapely.dwithin(shape, shapes[index + 1 :], _TOUCHING_M))
        for neighbour in larger[::-1]:
            if owners[neighbour] != owner and shapely.covers(wider[owners[neighbour]], shape):
                owners[index] = owners[neighbour]
                break

    return [
        shapely.union_all([shape for shape, owner in zip(shapes, owners, strict=True) if owner == lookout])
        for lookout in range(len(lookouts))
    ]


def _measure(overview: Overview, polygons: list[shapely.Geometry]) -> Floats:
    """How far the agent walks at least from one zone to another: (m, m) metres, 0 if they touch, inf for empty ones.

    The agent leaves a zone across a border that is no wall.
    """
    inside = shapely.buffer(overview.ground.polygon, -_TOUCHING_M)
    lines = shapely.intersection(shapely.union_all(shapely.boundary(polygons)), inside)
    points = place_along(lines, SPACING_M)
    if not len(points):
        return np.where(np.eye(len(polygons), dtype=np.bool_), 0.0, np.inf)
    of_zone = shapely.dwithin(np.array(polygons)[:, None], shapely.points(points), _NEAR_M)
    ways = GeodesicTable(overview.geodesics, points).between
    to_zone = np.array([ways[of].min(axis=0, initial=np.inf) for of in of_zone])
    between = np.array([to_zone[:, of].min(axis=1, initial=np.inf) for of in of_zone])
    np.fill_diagonal(between, 0.0)
    return np.maximum(between - SPACING_M, 0.0)
