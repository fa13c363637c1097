"""Computes the time for which an independent target is certain to stay in a watcher's sight.

An independent target has no schedule that could be certified, but its speed is limited. It leaves the watcher's sight
only through a *window*: a piece of the visible region's border that is no wall. Windows lie on rays from the watcher
past corners of walls, between the corner and the next wall. So the target stays in sight at least until it could reach
the nearest window, by the shortest path from any of its possible positions.

Segments bound the set of the target's positions. A shortest path from the set to a window is straight or bends at
reflex vertices. Each of its ends is the end of a segment, or the foot of a perpendicular; otherwise the path could be
shortened.

When the watcher moves, its windows sweep over sectors. The borders of these sectors are the windows at certain
positions of the watcher. These positions are the ends of its path, and the points where the path crosses a line through
two vertices. There, windows appear, vanish or jump. A target must pass one of these windows to enter a sector. So these
windows suffice, and the result is exact for a moving watcher too.

This goes beyond the thesis, whose agent announces its path (§4.3.5 and chapter 5).
"""

from __future__ import annotations

import math
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from numpy.typing import ArrayLike

from planning.arrays import Floats, Ints
from planning.environment.line_of_sight import points_see
from planning.environment.nearby_walls import find_walls_near
from planning.environment.triangulation import Triangulation, find_wall, point_is_free
from planning.environment.visible_interval import sees_throughout
from planning.kernel import borrowing, callee, kernel
from planning.motion_plan import read_points

if TYPE_CHECKING:
    from planning.environment import Environment


_SIDES: Final = 32
"""Number of sides of the polygon that encloses a disc. The polygon is 0.5 % wider than the disc."""


def time_in_sight(
    environment: Environment, watcher: ArrayLike, target: ArrayLike, speed_m_s: float, radius_m: float = 0.0
) -> float:
    """Return the time for which every position that an independent target can reach stays in a watcher's sight.

    Args:
        environment: the walls.
        watcher: (2,) or (m, 2) float, metres, map frame: its position, or a path on which it may be anywhere.
        target: (2,) or (n, 2) float, metres: its position, or points whose convex hull contains it. Only the part in
            free space counts.
        speed_m_s: greatest speed of the target, above 0.
        radius_m: greatest distance of the target from these points, metres.

    Returns:
        Seconds from now; inf if the target cannot leave; 0 if it may already be hidden from some position of the
            watcher.

    Raises:
        ValueError: the speed or the radius is out of range, or a position is missing or not finite.

    Complexity: O(r (m + c) w) for r reflex vertices, w walls and c lines through two vertices that cross the watcher's
    path. The path to the windows adds O(r² w) at worst, limited to vertices nearer than the nearest window.
    """
    if not speed_m_s > 0.0:
        raise ValueError(f"a target's maximum speed is {speed_m_s} m/s: give a number above 0")
    if not 0.0 <= radius_m < np.inf:
        raise ValueError(f"a target is within {radius_m} m of its position: give a number of at least 0")
    way, places = (read_points(points) for points in (watcher, target))
    if min(len(way), len(places)) == 0 or not (np.isfinite(way).all() and np.isfinite(places).all()):
        raise ValueError("the position of an observer or a target is missing or not finite: give metres")

    pieces = np.stack([way[:-1], way[1:]], axis=1) if len(way) > 1 else np.stack([way, way], axis=1)
    borders, witnesses = _bound_target(environment, places, radius_m)
    if len(borders) == 0 or not all(
        sees_throughout(environment, piece, (place, place)) for piece in pieces for place in witnesses
    ):
        return 0.0

    after = environment.successors
    before = np.empty_like(after)
    before[after] = np.arange(len(after))
    reflex = np.flatnonzero(environment.is_reflex)
    vertices = environment.vertices
    triangles = environment.triangles
    windows = [_find_windows(piece, vertices, before, after, reflex, triangles) for piece in pieces]
    distance = _measure(borders, np.concatenate(windows), environment.reflex_vertices, triangles)
    return distance / speed_m_s


def _bound_target(environment: Environment, places: Floats, radius: float) -> tuple[Floats, Floats]:
    """The border (n, 2, 2) of the set of the target's present positions, and a point in each component, (p, 2)."""
    turns = (np.arange(_SIDES) + 0.5) * (2.0 * math.pi / _SIDES)
    around = radius / math.cos(math.pi / _SIDES) * np.column_stack([np.cos(turns), np.sin(turns)])
    hull = shapely.LineString((places[:, None] + around).reshape(-1, 2)).convex_hull  # faster than of a MultiPoint

    if hull.length == 0.0:
        return np.stack([places[:1], places[:1]], axis=1), places[:1]
    free = hull if environment.surrounds(hull) else environment.free_part(hull)
    parts = [part for part in shapely.get_parts(free) if part.length > 0.0]

    rings = [
        np.array(ring.coords)
        for part in parts
        for ring in ((part.exterior, *part.interiors) if isinstance(part, shapely.Polygon) else (part,))
    ]
    borders = [np.stack([ring[:-1], ring[1:]], axis=1) for ring in rings]
    witnesses = [shapely.get_coordinates(part)[0] for part in parts]
    return np.concatenate([np.empty((0, 2, 2)), *borders]), np.array(witnesses).reshape(-1, 2)


@kernel
def _find_windows(
    piece: Floats, vertices: Floats, before: Ints, after: Ints, reflex: Ints, triangles: Triangulation
) -> Floats:
    """Windows (n, 2, 2) of a watcher that moves along a segment (2, 2).

    They are taken at the segment's ends, and wherever a line through two vertices crosses the segment.
    """
    tolerance = triangles[4]
    x, y = piece[0]
    ux, uy = piece[1, 0] - x, piece[1, 1] - y
    found = np.empty((64, 2, 2))
    n = 0
    shares = np.empty(vertices.shape[0] + 2)

    for i in reflex:
        ax, ay = vertices[i]
        count = 1 if ux == 0.0 and uy == 0.0 else 2
        shares[0] = 0.0
        shares[1] = 1.0
        for d in range(vertices.shape[0] if count == 2 else 0):
            dx, dy = vertices[d, 0] - ax, vertices[d, 1] - ay
            slope = dx * uy - dy * ux
            side = dx * (y - ay) - dy * (x - ax)
            if side * slope < 0.0 and abs(side) < abs(slope):
                shares[count] = -side / slope
                count += 1

        for share in shares[:count]:
            px, py = x + share * ux, y + share * uy
            length = math.hypot(ax - px, ay - py)
            if length <= tolerance:
                continue
            vx, vy = (ax - px) / length, (ay - py) / length
            side_before = vx * (vertices[before[i], 1] - ay) - vy * (vertices[before[i], 0] - ax)
            side_after = vx * (vertices[after[i], 1] - ay) - vy * (vertices[after[i], 0] - ax)
            # A line between the corner's walls enters the corner, which then hides nothing on either side.
            if min(side_before, side_after) < -tolerance and max(side_before, side_after) > tolerance:
                continue
            if not points_see(px, py, ax, ay, triangles):
                continue

            pieces = _follow_ray(ax, ay, vx, vy, triangles)
            if n + pieces.shape[0] > found.shape[0]:
                longer = np.empty((2 * (n + pieces.shape[0]), 2, 2))
                longer[:n] = found[:n]
                found = longer
            found[n : n + pieces.shape[0]] = pieces
            n += pieces.shape[0]
    return found[:n].copy()


@callee
def _follow_ray(x: float, y: float, ux: float, uy: float, triangles: Triangulation) -> Floats:
    """Follow a ray in a unit direction until it leaves free space. Return its pieces (n, 2, 2) that are no walls."""
    corners = triangles[0]
    grid = triangles[3]
    tolerance = triangles[4]
    far = (grid[3] + grid[4]) / grid[2]  # longer than the map's diagonal
    walls = find_walls_near(np.array([[x, y], [x + far * ux, y + far * uy]]), triangles)

    end = np.inf
    cuts = np.empty(2 * len(walls) + 2)
    cuts[0] = 0.0
    n = 1
    for wall in walls:
        ax, ay = corners[wall]
        bx, by = corners[wall + 1 if wall % 3 < 2 else wall - 2]
        ax, ay = ax - x, ay - y
        bx, by = bx - x, by - y
        side_a = ux * ay - uy * ax
        side_b = ux * by - uy * bx
        if min(side_a, side_b) < -tolerance and max(side_a, side_b) > tolerance:
            at_a = ux * ax + uy * ay
            at_b = ux * bx + uy * by
            at = at_a + side_a / (side_a - side_b) * (at_b - at_a)
            if at > tolerance:
                end = min(end, at)
        for side, at in ((side_a, ux * ax + uy * ay), (side_b, ux * bx + uy * by)):
            if abs(side) <= tolerance and at > 0.0:
                cuts[n] = at
                n += 1

    cuts[n] = end
    for last in range(1, n + 1):  # there are few cuts, and np.sort takes a second to compile
        k = last
        while k > 0 and cuts[k - 1] > cuts[k]:
            cuts[k - 1], cuts[k] = cuts[k], cuts[k - 1]
            k -= 1

    pieces = np.empty((n, 2, 2))
    count = 0
    for k in range(n):
        start = cuts[k]
        stop = min(end, cuts[k + 1])
        if stop - start <= tolerance:
            continue
        if stop == np.inf:
            break
        middle = 0.5 * (start + stop)
        px, py = x + middle * ux, y + middle * uy
        if not point_is_free(px, py, triangles):
            break
        if find_wall(px, py, triangles) >= 0:
            continue
        pieces[count, 0, 0], pieces[count, 0, 1] = x + start * ux, y + start * uy
        pieces[count, 1, 0], pieces[count, 1, 1] = x + stop * ux, y + stop * uy
        count += 1
    return pieces[:count]


@borrowing
@callee
def _find_foot(x: float, y: float, segment: Floats) -> tuple[float, float]:
    """The point of a segment (2, 2) nearest to a given point."""
    ax, ay = segment[0]
    ux, uy = segment[1, 0] - ax, segment[1, 1] - ay
    squared = ux * ux + uy * uy
    share = 0.0 if squared == 0.0 else min(1.0, max(0.0, (ux * (x - ax) + uy * (y - ay)) / squared))
    return ax + share * ux, ay + share * uy


@callee
def _cross(one: Floats, other: Floats) -> bool:
    """Whether two segments (2, 2) cross. Touching ones need not count, as their distance is 0 anyway."""
    sides = np.empty(4)
    for k, (segment, line) in enumerate(((one, other), (other, one))):
        ux, uy = line[1, 0] - line[0, 0], line[1, 1] - line[0, 1]
        for end in range(2):
            sides[2 * k + end] = ux * (segment[end, 1] - line[0, 1]) - uy * (segment[end, 0] - line[0, 0])
    return bool(sides[0] * sides[1] < 0.0 and sides[2] * sides[3] < 0.0)


@borrowing
@callee
def _measure_straight(borders: Floats, windows: Floats, triangles: Triangulation) -> float:
    """Shortest straight distance, metres, from segments (b, 2, 2) to others (n, 2, 2); inf if walls block all."""
    best = np.inf
    for border in borders:
        for window in windows:
            if _cross(border, window):
                return 0.0
            for from_, to in ((border, window), (window, border)):
                for x, y in from_:
                    X, Y = _find_foot(x, y, to)
                    length = math.hypot(X - x, Y - y)
                    if length < best and points_see(x, y, X, Y, triangles):
                        best = length
    return best


@callee
def _drop_far(bends: Floats, borders: Floats, way: float) -> Floats:
    """Drop most of the bends (n, 2) that are farther than ``way``, metres, from all borders (b, 2, 2)."""
    X, Y = borders[0, 0]
    size = 0.0
    for border in borders:
        for x, y in border:
            size = max(size, math.hypot(x - X, y - Y))
    near = np.empty_like(bends)
    n = 0
    for x, y in bends:
        if math.hypot(x - X, y - Y) <= way + size:
            near[n, 0], near[n, 1] = x, y
            n += 1
    return near[:n]


@kernel
def _measure(borders: Floats, windows: Floats, bends: Floats, triangles: Triangulation) -> float:
    """Length of the shortest path, metres, from any segment (b, 2, 2) to any window (n, 2, 2) around bends (r, 2)."""
    best = _measure_straight(borders, windows, triangles)
    bends = _drop_far(bends, borders, best + triangles[4])

    # Each bend's path length from the borders, and its straight distance to the windows. Their sum is a lower bound on
    # every path through the bend.
    way = np.full(bends.shape[0], np.inf)
    rest = np.full(bends.shape[0], np.inf)
    for k, (x, y) in enumerate(bends):
        for window in windows:
            X, Y = _find_foot(x, y, window)
            rest[k] = min(rest[k], math.hypot(X - x, Y - y))
        for border in borders:
            X, Y = _find_foot(x, y, border)
            length = math.hypot(X - x, Y - y)
            if length < way[k] and length + rest[k] < best and points_see(x, y, X, Y, triangles):
                way[k] = length

    # Dijkstra's algorithm over the bends.
    settled = np.zeros(bends.shape[0], np.bool_)
    while True:
        nearest = -1
        for k in range(bends.shape[0]):
            if not settled[k] and way[k] + rest[k] < best and (nearest < 0 or way[k] < way[nearest]):
                nearest = k
        if nearest < 0:
            return best

        settled[nearest] = True
        x, y = bends[nearest]
        for window in windows:
            X, Y = _find_foot(x, y, window)
            length = way[nearest] + math.hypot(X - x, Y - y)
            if length < best and points_see(x, y, X, Y, triangles):
                best = length
        for k, (X, Y) in enumerate(bends):
            length = way[nearest] + math.hypot(X - x, Y - y)
            if length < way[k] and length + rest[k] < best and points_see(x, y, X, Y, triangles):
                way[k] = length
