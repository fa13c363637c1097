"""Finds the sites at which a router may lie: by a wall, and out of everybody's way. Metres, map frame."""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely
from scipy.spatial import KDTree

from launcher.describe.starter.in_the_way import SWING_M, are_on_landing
from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.world.doorways import find_doors
from planning.world.router_spots import PASSAGE_M

OFF_WALL_M: Final = 0.2
"""Distance from the wall to the middle of a router, and from there to whatever passes it."""

STEP_M: Final = 0.5
"""The spacing of the positions that are tried along the walls."""

ROUGH_M: Final = 0.15
"""Size below which a bump in a scanned wall does not count as a corner."""

OFF_CORNER_M: Final = 0.15
"""Least distance of a router from a corner, along its wall. This distance applies where furniture leaves no site that
is far from all corners."""

NEARBY_M: Final = 2.0
"""A site that is far from all corners replaces the sites near corners that it sees within this distance."""

SQUARES: Final = 600
"""Approximate number of squares, of at least 1 m², into which the floor is cut. Each square keeps one site for each
direction in which its walls face."""


def find_router_sites(floor: Environment, clear_m: float, margin_m: float) -> Floats:
    """Return sites (s, 2) along the walls, in whole centimetres.

    No site is on stairs or a landing, or in front of a door. The shortest paths lead round jutting corners. So a site
    is near such a corner only if no other site is nearby, for example between the cabinets of a room. In a narrow
    passage, no site is near such a corner.

    Args:
        floor: the floor on which robots and persons move.
        clear_m: the radius of a disc that has to fit between a router and the opposite wall.
        margin_m: the pose error by which planners grow the walls. A site is farther from the walls than that.
    """
    off_m = max(OFF_WALL_M, margin_m + 0.05)
    area = shapely.union_all([layer.polygon for layer in floor.layers])
    sites, inward = _walk_along(area.buffer(-off_m))

    fits = _leave_room(area, sites, inward, clear_m)
    off_corners_m = np.asarray(KDTree(_find_corners(area)).query(sites)[0])
    fits &= off_corners_m > math.hypot(off_m, OFF_CORNER_M)
    fits &= KDTree(find_doors(floor).middles).query(sites)[0] > SWING_M
    if floor.building is not None:
        fits &= ~floor.space.are_on_stairs(sites) & ~are_on_landing(floor.building, sites)
        fits &= (floor.space.settle_all(sites) == sites).all(axis=1)

    clear, cramped = (np.flatnonzero(fits & which) for which in (off_corners_m > SWING_M, off_corners_m <= SWING_M))
    cramped = cramped[_leave_room(area, sites[cramped], inward[cramped], max(clear_m, 0.5 * PASSAGE_M))]
    cramped = cramped[~_see_any_nearby(floor, sites[cramped], sites[clear])]
    rows = np.concatenate([clear, cramped[np.argsort(-off_corners_m[cramped], kind="stable")]])

    # Each square keeps its first site.
    sites = sites[rows]
    inward = inward[rows]
    side_m = max(1.0, math.sqrt(floor.area / SQUARES))
    squares = np.column_stack([sites // side_m, inward @ (1.0, 0.5) > 0.0])
    return np.asarray(sites[np.unique(squares, axis=0, return_index=True)[1]].round(2))


def _leave_room(area: shapely.Geometry, sites: Floats, inward: Floats, radius_m: float) -> Bools:
    """Return for each site (s, 2) whether a disc fits in front of it.

    ``inward`` (s, 2) points away from each site's wall.
    """
    passing = sites + (OFF_WALL_M + radius_m) * inward
    return np.asarray(shapely.contains_xy(shapely.buffer(area, -radius_m, quad_segs=16), *passing.T))


def _see_any_nearby(floor: Environment, sites: Floats, others: Floats) -> Bools:
    """Which sites (s, 2) have one of the others (m, 2) in sight within :data:`NEARBY_M`."""
    nearby = KDTree(others).query_ball_point(sites, NEARBY_M)
    sees = [np.any(floor.line_of_sight(site, others[rows])) for site, rows in zip(sites, nearby, strict=True)]
    return np.array(sees, dtype=np.bool_)


def _rings_of(area: shapely.Geometry) -> list[shapely.LinearRing]:
    """The outlines of an area, each with the area on its left."""
    return [*shapely.get_rings(shapely.get_parts(shapely.orient_polygons(area)))]


def _walk_along(area: shapely.Geometry) -> tuple[Floats, Floats]:
    """Positions (m, 2) on the outlines of an area, and the unit vectors (m, 2) that point into it.

    The time is linear in the corners and the positions. Shapely would walk from the start of a ring to each position.
    """
    positions = [np.empty(0, np.complex128)]
    ahead = [np.empty(0, np.complex128)]
    for ring in _rings_of(area):
        corners = shapely.get_coordinates(ring) @ (1.0, 1.0j)
        corners_m = np.concatenate([[0.0], np.abs(np.diff(corners)).cumsum()])
        along_m = np.arange(0.5 * STEP_M, corners_m[-1] - 0.01, STEP_M)
        positions.append(np.interp(along_m, corners_m, corners))
        ahead.append(np.interp(along_m + 0.01, corners_m, corners) - positions[-1])
    points = np.concatenate(positions)
    steps = np.concatenate(ahead)
    return np.column_stack([points.real, points.imag]), np.column_stack([-steps.imag, steps.real]) / abs(steps)[:, None]


def _find_corners(area: shapely.Geometry) -> Floats:
    """The corners (c, 2) that jut into an area."""
    corners = []
    for ring in _rings_of(shapely.simplify(area, ROUGH_M)):
        points = shapely.get_coordinates(ring)
        edges = np.diff(points, axis=0) @ (1.0, 1.0j)
        corners.append(points[:-1][np.angle(edges / np.roll(edges, 1)) < -math.pi / 6.0])
    return np.vstack(corners)
