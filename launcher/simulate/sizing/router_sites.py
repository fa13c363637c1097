"""Finds the sites at which a router may lie: by a wall, and out of everybody's way. Metres, map frame."""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely

from launcher.describe.starter.in_the_way import SWING_M, are_on_landing
from planning.arrays import Floats
from planning.environment import Environment
from planning.world.doorways import find_doors

OFF_WALL_M: Final = 0.2
"""From the wall to the middle of a router, and from there to whatever passes it."""

STEP_M: Final = 0.5
"""The spacing of the positions that are tried along the walls."""

ROUGH_M: Final = 0.15
"""A smaller bump in a scanned wall is no corner."""

SQUARES: Final = 600
"""The floor is cut into about so many squares of at least 1 m². Each keeps one site for each way that walls face."""


def find_router_sites(floor: Environment, clear_m: float, margin_m: float) -> Floats:
    """Sites (s, 2) along the walls, in whole centimetres.

    None is on stairs or a landing, before a door, or near a jutting corner, round which the shortest paths lead.

    Args:
        floor: on which robots and persons move.
        clear_m: the radius of a disc that has to fit between a router and the opposite wall.
        margin_m: a site is farther from the walls than this pose error, by which planners grow them.
    """
    off_m = max(OFF_WALL_M, margin_m + 0.05)
    area = shapely.union_all([layer.polygon for layer in floor.layers])
    sites, inward = _walk_along(area.buffer(-off_m))
    passing = sites + (OFF_WALL_M + clear_m) * inward
    fits = np.asarray(shapely.contains_xy(area.buffer(-clear_m), *passing.T))
    posts = shapely.multipoints(np.vstack([_find_corners(area), find_doors(floor).middles]))
    fits &= ~shapely.dwithin(posts, shapely.points(sites), SWING_M)
    if floor.building is not None:
        fits &= ~floor.space.are_on_stairs(sites) & ~are_on_landing(floor.building, sites)
        fits &= (floor.space.settle_all(sites) == sites).all(axis=1)
    sites, inward = sites[fits], inward[fits]
    side_m = max(1.0, math.sqrt(floor.area / SQUARES))
    squares = np.column_stack([sites // side_m, inward @ (1.0, 0.5) > 0.0])
    return sites[np.unique(squares, axis=0, return_index=True)[1]].round(2)


def _rings_of(area: shapely.Geometry) -> list[shapely.LinearRing]:
    """The outlines of an area, each with the area on its left."""
    return [*shapely.get_rings(shapely.get_parts(shapely.orient_polygons(area)))]


def _walk_along(area: shapely.Geometry) -> tuple[Floats, Floats]:
    """Positions (m, 2) on the outlines of an area, and the unit vectors (m, 2) that point into it."""
    positions, ahead = [np.empty((0, 2))], [np.empty((0, 2))]
    for ring in _rings_of(area):
        along_m = np.arange(0.5 * STEP_M, ring.length - 0.01, STEP_M)
        positions.append(shapely.get_coordinates(shapely.line_interpolate_point(ring, along_m)))
        ahead.append(shapely.get_coordinates(shapely.line_interpolate_point(ring, along_m + 0.01)) - positions[-1])
    steps = np.vstack(ahead)
    return np.vstack(positions), steps[:, ::-1] * (-1.0, 1.0) / np.hypot(*steps.T)[:, None]


def _find_corners(area: shapely.Geometry) -> Floats:
    """The corners (c, 2) that jut into an area."""
    corners = []
    for ring in _rings_of(shapely.simplify(area, ROUGH_M)):
        points = shapely.get_coordinates(ring)
        edges = np.diff(points, axis=0) @ (1.0, 1.0j)
        corners.append(points[:-1][np.angle(edges / np.roll(edges, 1)) < -math.pi / 6.0])
    return np.vstack(corners)
