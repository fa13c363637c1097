"""The region visible from a point, as one polygon."""

from __future__ import annotations

import math
import struct
import sys
from functools import lru_cache
from typing import cast

import numpy as np
import shapely

from planning.arrays import Floats
from planning.environment.environment import Environment
from planning.environment.expansion import enter, find_doors, look_through
from planning.environment.triangulation import Triangulation
from planning.kernel import borrowing, callee, kernel


def visible_region(environment: Environment, place: tuple[float, float]) -> shapely.Polygon:
    """Return the region in line of sight of a point in free space. It is star-shaped about that point.

    Sight along a wall has no area and is left out.

    Args:
        environment: the walls.
        place: (x, y), metres, map frame.

    Returns:
        The region, metres, map frame, exact up to rounding; empty if the point sees no area.

    Complexity: O(s) for the s triangles that are seen.
    """
    ring, simple = find_ring(float(place[0]), float(place[1]), environment.triangles)
    if len(ring) < 4:
        return shapely.Polygon()
    # Build the polygon from well-known binary (WKB), because shapely takes four times as long with an array.
    written = _WKB_HEADER.pack(sys.byteorder == "little", 3, 1, len(ring)) + ring.tobytes()
    region = cast(shapely.Polygon, shapely.from_wkb(written))
    return region if simple or region.is_valid else shapely.buffer(region, 0.0)


def seen_from_near(environment: Environment, place: tuple[float, float], distance_m: float) -> shapely.Geometry:
    """Return a region that contains everything visible from any free point within a distance of ``place``.

    Seven viewpoints are chosen so that each point within ``distance_m`` of ``place`` is within half that distance of a
    viewpoint. Take a sight line from such a point, and shift the line so that it starts at the nearest viewpoint. The
    shifted line is free in a map whose walls have shrunk by half the distance. So the regions that the seven viewpoints
    see in that map, widened by half the distance, contain the end of the original line.

    Args:
        environment: the walls.
        place: (x, y), metres, map frame; it may lie in a wall.
        distance_m: above 0.

    Returns:
        The region, metres, map frame. It reaches into walls, and passes through walls thinner than the distance.

    Complexity: that of seven regions in sight.
    """
    wider, eyes = look_from_near(environment, place, distance_m)
    regions = [visible_region(wider, (x, y)) for x, y in eyes[wider.contains(eyes)].tolist()]
    return shapely.union_all([_widen(region, 0.5 * distance_m) for region in regions])


def look_from_near(
    environment: Environment, place: tuple[float, float], distance_m: float
) -> tuple[Environment, Floats]:
    """Return the map with shrunk walls of :func:`seen_from_near`, and its viewpoints (7, 2), ``place`` first."""
    return _shrink_walls(environment, 0.5 * distance_m), distance_m * _SEVEN_VIEWPOINTS + place


def seen_from_lines(environment: Environment, lines: shapely.Geometry, distance_m: float) -> shapely.Geometry:
    """Return a region that contains everything visible from any point on some lines.

    Viewpoints are placed along the lines, so that each point on the lines is within ``distance_m`` of a viewpoint.
    :func:`seen_from_near` explains why that is enough.

    Args:
        environment: the walls.
        lines: lines in free space, metres, map frame; whatever else the geometry has is left out.
        distance_m: above 0. The shorter this distance is, the closer the region is to the truly visible area.

    Returns:
        The region, metres, map frame, within free space; it reaches through walls thinner than twice the distance.

    Complexity: that of l / distance regions in sight, for lines of length l.
    """
    wider = _shrink_walls(environment, distance_m)
    places = place_along(lines, 1.9 * distance_m)
    regions = [visible_region(wider, (x, y)) for x, y in places.tolist()]
    widened = shapely.buffer(shapely.union_all(regions), distance_m, join_style="mitre", mitre_limit=_MITRE_LIMIT)
    return shapely.intersection(widened, environment.polygon)


def place_along(lines: shapely.Geometry, spacing_m: float) -> Floats:
    """Return points (n, 2), metres, along each line of a geometry, at most ``spacing_m`` apart.

    Every position on a line is within half a spacing of a returned point.
    """
    parts = [part for part in shapely.get_parts(lines) if isinstance(part, shapely.LineString) and part.length > 0.0]
    places = [np.empty((0, 2))]
    for part in parts:
        number = math.ceil(part.length / spacing_m)
        shares = (np.arange(number) + 0.5) / number
        places.append(shapely.get_coordinates(shapely.line_interpolate_point(part, shares, normalized=True)))
    return np.concatenate(places)


@lru_cache(maxsize=4)
def _shrink_walls(environment: Environment, distance_m: float) -> Environment:
    """The map with free space grown by a distance, or by a little more."""
    grown = _widen(environment.polygon, distance_m)
    return Environment(grown.exterior.coords, [hole.coords for hole in grown.interiors], environment.name)


def _widen(region: shapely.Polygon, distance_m: float) -> shapely.Polygon:
    """Return a region grown by a distance. Its corners stay sharp, because round ones would have many vertices."""
    with np.errstate(all="ignore"):  # corners that are nearly straight
        return shapely.buffer(region, distance_m, join_style="mitre", mitre_limit=_MITRE_LIMIT)


_SEVEN_VIEWPOINTS = (
    np.array([(0.0, 0.0), *((math.cos(n * math.pi / 3), math.sin(n * math.pi / 3)) for n in range(6))]) * 0.75**0.5
)
"""Seven viewpoints. Each point of the unit disc is within 1/2 of one of them."""

_MITRE_LIMIT = 2.0
"""Mitre limit: a grown corner is cut off at this multiple of the distance."""

_NARROWEST_SECTOR_RAD = 1e-12
"""Least angle of a sector of sight. Narrower sectors are ignored."""

_LEAST_TURN_RAD = 1e-9
"""Least angle at which a side of a ring counts as turning left. It is far above rounding errors."""

_WKB_HEADER = struct.Struct("=BIII")
"""Header of a polygon in well-known binary: byte order, geometry type, number of rings, number of points."""


@kernel
def find_ring(px: float, py: float, triangles: Triangulation) -> tuple[Floats, bool]:
    """Return the ring around the region that is visible from a point.

    Args:
        px: x of the point, metres, map frame.
        py: y of the point.
        triangles: the map.

    Returns:
        The corners (m, 2), metres, counter-clockwise: the ends of the visible part of each wall, and the first corner
        again. The second value says whether this ring surely does not cross itself.

    Complexity: O(s) for the s triangles that are seen.
    """
    t, px, py = enter(px, py, triangles)
    if t < 0:
        return np.empty((0, 2)), False

    corners = triangles[0]
    tolerance = triangles[4]
    _, walls, cones = look_through(px, py, find_doors(t, px, py, triangles), triangles)

    ring = np.empty((2 * len(walls) + 1, 2))
    n = 0
    for k in range(len(walls)):
        if walls[k] < 0:  # the point is on a wall
            ring[n, 0] = px
            ring[n, 1] = py
            n += 1
            continue

        end = walls[k] + 1 if walls[k] % 3 < 2 else walls[k] - 2
        ax = corners[walls[k], 0] - px
        ay = corners[walls[k], 1] - py
        wx = corners[end, 0] - px - ax
        wy = corners[end, 1] - py - ay
        rx, ry, lx, ly = cones[k]
        if rx * ly - ry * lx <= _NARROWEST_SECTOR_RAD * (rx * lx + ry * ly):
            continue
        for x, y in ((rx, ry), (lx, ly)):
            share = (ax * wy - ay * wx) / (x * wy - y * wx)
            ring[n, 0] = px + share * x
            ring[n, 1] = py + share * y
            n += 1

    n = _drop_repeated(ring, n, tolerance)
    ring[n, 0], ring[n, 1] = ring[0, 0], ring[0, 1]
    return ring[: n + 1], _is_simple(px, py, ring, n, tolerance)


@borrowing
@callee
def _drop_repeated(ring: Floats, n: int, tolerance: float) -> int:
    """Remove those of the first n corners that repeat their predecessor, and return the new number.

    With rounding, such corners would make a ring cross itself.
    """
    kept = 0
    for k in range(n):
        x, y = ring[k]
        if kept > 0:
            dx = x - ring[kept - 1, 0]
            dy = y - ring[kept - 1, 1]
            if dx * dx + dy * dy <= tolerance * tolerance:
                continue
        ring[kept, 0] = x
        ring[kept, 1] = y
        kept += 1
    if kept > 1 and math.hypot(ring[kept - 1, 0] - ring[0, 0], ring[kept - 1, 1] - ring[0, 1]) <= tolerance:
        kept -= 1
    return kept


@borrowing
@callee
def _is_simple(px: float, py: float, ring: Floats, n: int, tolerance: float) -> bool:
    """Return whether the ring of n corners around a point surely does not cross itself. Shapely's test is far slower.

    Seen from the point, each side of the ring either turns left or is radial. A radial side leads straight away from
    the point or towards it, up to rounding. Sides that turn cover separate directions. But two turning sides that a
    radial side joins may overlap through rounding. So one of the two must lie clearly behind the other.
    """
    for k in range(n):
        ax = ring[k, 0] - px
        ay = ring[k, 1] - py
        bx = ring[k + 1, 0] - px
        by = ring[k + 1, 1] - py
        turn = ax * by - ay * bx
        if turn > _LEAST_TURN_RAD * (ax * ax + ay * ay + bx * bx + by * by):
            continue
        if not abs(turn) < _NARROWEST_SECTOR_RAD * (ax * bx + ay * by):
            return False

        before = ring[k - 1 if k > 0 else n - 1]
        after = ring[k + 2 if k + 2 <= n else 1]
        ux = ax + px - before[0]
        uy = ay + py - before[1]
        wx = after[0] - px - bx
        wy = after[1] - py - by
        beyond = ux * (by - ay) - uy * (bx - ax)
        within = wx * (ay - by) - wy * (ax - bx)
        if abs(beyond) <= tolerance * (abs(ux) + abs(uy)) or abs(within) <= tolerance * (abs(wx) + abs(wy)):
            return False
        if (beyond > 0.0) == (within > 0.0):
            return False
    return True
