"""Finds the lanes through the middle of doors and passages that are too narrow for a robot's whole margin.

A lane is a thin strip along the medial axis of the floor, the line that is as far as possible from the walls on both
sides. A lane begins and ends where the robot has room for its whole margin, so no lane leads into a corner or a niche.
Shortest paths in the union of a robot's space and its lanes go straight through the middle of each such door.

The medial axis is taken from the Voronoi diagram of points on the walls (Brandt and Algazi 1992).
"""

from __future__ import annotations

from functools import lru_cache
from typing import Final

import numpy as np
import shapely
from scipy.spatial import Delaunay, KDTree
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools, Floats, Ints
from planning.environment import Environment
from planning.footprint import Box
from planning.world.door_radii import LaneSize

HALF_WIDTH_M: Final = 0.005
"""Half the width of a lane."""

SPACING: Final = 0.25
"""Spacing of the points on a wall, in door radii. The axis is then off by less than 1 % of that radius."""

JITTER_M: Final = 1e-4

SLANTS_RAD: Final = np.radians(np.arange(-45.0, 46.0, 7.5))
"""The angles to the medial axis at which a robot's shape is tried. Several are needed because the axis has kinks."""

NEAREST: Final = 48
"""Number of the nearest points on the walls with which a robot's shape is compared."""

ROOMY: Final = 1.2
"""A lane ends where the walls are this many clear radii away. The factor is needed because inflating the walls removes
up to 17 % more than the radius at corners."""


@lru_cache(maxsize=16)
def door_lanes(floor: Environment, sizes: tuple[LaneSize, ...]) -> BaseGeometry | None:
    """The lanes of a floor, as polygons in metres in the map frame; None if it has none.

    Args:
        floor: the map as drawn.
        sizes: the sizes of some robots. Each point of their lanes is at least the door radius from all walls. The lanes
            join all areas between which a disc of that radius can move, except by bends too sharp for the robot.

    Complexity: O(n log n) for the n points on the walls.
    """
    lanes = shapely.union_all([_lanes(floor, *size) for size in sizes])
    return None if lanes.is_empty else lanes


def _lanes(floor: Environment, clear_m: float, door_m: float, box: Box) -> BaseGeometry:
    points = np.unique(shapely.get_coordinates(floor.polygon.boundary.segmentize(SPACING * door_m)), axis=0)
    # Many points on one line take Qhull quadratic time.
    points += np.random.default_rng(0).uniform(-JITTER_M, JITTER_M, points.shape)
    centres, clearances_m, edges, widths_m = _voronoi(points)

    is_inside = np.zeros(len(centres), dtype=np.bool_)
    is_inside[clearances_m >= door_m] = floor.contains(centres[clearances_m >= door_m])
    narrow = edges[is_inside[edges].all(axis=1) & (door_m <= widths_m) & (widths_m < ROOMY * clear_m)]
    narrow = _without_dead_ends(narrow, clearances_m >= ROOMY * clear_m)
    if not box.is_disc:
        is_tight = clearances_m[narrow].min(axis=1) < box.radius_m + (margin_m := 0.5 * (door_m - box.side_m))
        is_tight[is_tight] = ~_fits(centres[narrow[is_tight]], points, box, margin_m)
        narrow = _without_dead_ends(narrow[~is_tight], clearances_m >= ROOMY * clear_m)

    if not len(narrow):
        return shapely.Polygon()
    axes = shapely.line_merge(shapely.MultiLineString(list(centres[narrow])))
    strips = axes.simplify(HALF_WIDTH_M).buffer(HALF_WIDTH_M, cap_style="square", join_style="mitre")
    # The chords of the arcs around corners lie 0.12 % inside them.
    return strips.intersection(floor.polygon.buffer(-1.002 * door_m, quad_segs=16))


def _fits(edges: Floats, walls: Floats, box: Box, margin_m: float) -> Bools:
    """On which edges (e, 2, 2) a box keeps a margin from points (n, 2), heading roughly along the edge either way."""
    middles = edges.mean(axis=1)
    along = (edges[:, 1] - edges[:, 0]) @ (1.0, 1.0j)
    rows = KDTree(walls).query(middles, min(NEAREST, len(walls)))[1]
    arms = (walls[rows] - middles[:, None]) @ (1.0, 1.0j)
    own = arms[:, None] * np.exp(-1.0j * (np.angle(along)[:, None] + SLANTS_RAD))[..., None]
    ahead_m = np.abs(own.real) - max(box.front_m, box.back_m)
    aside_m = np.abs(own.imag) - box.side_m
    return np.asarray((np.hypot(ahead_m.clip(min=0.0), aside_m.clip(min=0.0)) >= margin_m).all(axis=2).any(axis=1))


def _voronoi(points: Floats) -> tuple[Floats, Floats, Ints, Floats]:
    """The finite part of the Voronoi diagram of points (n, 2).

    Returns:
        Its vertices (v, 2) and their distances from the nearest point (v,), NaN for those at infinity. Its edges
        (e, 2) as pairs of vertices, and the least distance of each from a point (e,).
    """
    mesh = Delaunay(points - points.mean(axis=0))
    corners = points[mesh.simplices]
    a = corners[:, 1] - corners[:, 0]
    b = corners[:, 2] - corners[:, 0]
    twice = 2.0 * (a[:, 0] * b[:, 1] - a[:, 1] * b[:, 0])
    turned = (a * a).sum(axis=1)[:, None] * b - (b * b).sum(axis=1)[:, None] * a
    arms = turned[:, ::-1] * (1.0, -1.0) / np.where(np.abs(twice) > 1e-12, twice, np.nan)[:, None]
    centres = corners[:, 0] + arms

    one, opposite = np.nonzero(mesh.neighbors > np.arange(len(centres))[:, None])
    other = mesh.neighbors[one, opposite]
    along = centres[other] - centres[one]
    offset = corners[one, (opposite + 1) % 3] - centres[one]
    share = np.clip((offset * along).sum(axis=1) / np.maximum((along * along).sum(axis=1), 1e-24), 0.0, 1.0)
    return centres, np.hypot(*arms.T), np.column_stack([one, other]), np.hypot(*(offset - share[:, None] * along).T)


def _without_dead_ends(edges: Ints, is_roomy: Bools) -> Ints:
    """Cut back every branch that does not end at a vertex with ``is_roomy``. Return the remaining edges (e, 2)."""
    while True:
        is_end = (np.bincount(edges.ravel(), minlength=len(is_roomy)) == 1) & ~is_roomy
        stays = ~is_end[edges].any(axis=1)
        if stays.all():
            return edges
        edges = edges[stays]
