"""Finds which of many fixed positions a point may see, by one expansion instead of a line of sight to each.

The positions, called *places* here, are sorted by the triangles that contain them. Cones of sight spread from the point
as in `planning.environment.expansion`, but each cone is made slightly too wide at every corner. The reason is that a
line of sight may graze a wall, and so may cut a corner by up to three tolerances. The result includes every visible
place and only a few hidden ones, which `planning.environment.line_of_sight` then rules out.
"""

from __future__ import annotations

import math
from typing import Final, TypeAlias

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.environment.expansion import grow, grow_views
from planning.environment.line_of_sight import points_see, sees_from
from planning.environment.triangulation import Triangulation, find_cell, find_triangle, squared_distance
from planning.kernel import callee, kernel

SortedPlaces: TypeAlias = tuple[int, Ints, Ints]
"""A tuple of three parts. The first is the number of places. The third joins one list for each triangle, with the
places in or near that triangle. The second has the index at which each list starts, and the end of the last list."""

_PAST_CORNER_TOLERANCES: Final = 4.0
"""Distance, in tolerances, by which a cone of sight is widened at a corner."""

_IN_TRIANGLE_TOLERANCES: Final = 16.0
"""Distance, in tolerances, within which a point counts as in a triangle. It must not exceed the margin with which the
grid's cells list triangles."""

_MOST_STEPS: Final = 64
"""Greatest number of expansion steps per triangle. Only corners within a few tolerances of each other need more."""

_MOST_TESTED_SINGLY: Final = 96
"""Greatest number of places that are tested one by one, without an expansion."""

_MOST_UNSORTED: Final = 2
"""Greatest number of points for which it does not pay to sort the places."""


@callee
def _find_triangles(x: float, y: float, triangles: Triangulation) -> Ints:
    """All triangles that hold a point, metres, or are near to it. O(1) on average."""
    corners, _, cells, grid, tolerance = triangles
    cell = find_cell(x, y, grid)
    near = (_IN_TRIANGLE_TOLERANCES * tolerance) ** 2
    if cell < 0:
        return np.empty(0, np.int64)

    found = np.empty(cells[cell + 1] - cells[cell], np.int64)
    n = 0
    for k in range(cells[cell], cells[cell + 1]):
        i = 3 * int(cells[k])
        ax = corners[i, 0] - x
        ay = corners[i, 1] - y
        bx = corners[i + 1, 0] - x
        by = corners[i + 1, 1] - y
        cx = corners[i + 2, 0] - x
        cy = corners[i + 2, 1] - y
        if (
            (ax * by - ay * bx >= 0.0 and bx * cy - by * cx >= 0.0 and cx * ay - cy * ax >= 0.0)
            or squared_distance(x, y, corners[i], corners[i + 1]) <= near
            or squared_distance(x, y, corners[i + 1], corners[i + 2]) <= near
            or squared_distance(x, y, corners[i + 2], corners[i]) <= near
        ):
            found[n] = cells[k]
            n += 1
    return found[:n]


@kernel
def sort_places(places: Floats, triangles: Triangulation) -> SortedPlaces:
    """Sort places (n, 2), metres, by triangles. O(n)."""
    number = len(triangles[0]) // 3
    starts = np.zeros(number + 1, np.int64)
    holders = np.empty(2 * len(places) + 1, np.int64)
    held = np.empty(2 * len(places) + 1, np.int64)
    n = 0

    for i in range(len(places)):
        for t in _find_triangles(places[i, 0], places[i, 1], triangles):
            if n == len(held):
                holders = grow(holders)
                held = grow(held)
            holders[n] = t
            held[n] = i
            starts[t + 1] += 1
            n += 1

    for t in range(number):
        starts[t + 1] += starts[t]
    lists = np.empty(n, np.int64)
    ends = starts.copy()
    for k in range(n):
        lists[ends[holders[k]]] = held[k]
        ends[holders[k]] += 1
    return len(places), starts, lists


@kernel
def may_see(px: float, py: float, places: SortedPlaces, triangles: Triangulation) -> Bools:
    """Return a mask (n,) of the places that a point, metres, may see: all visible places, and some others.

    O(n + s) for the s visible triangles.
    """
    number, starts, lists = places
    seen = np.zeros(number, np.bool_)
    corners = triangles[0]
    links = triangles[1]
    aside = _PAST_CORNER_TOLERANCES * triangles[4]
    near = (_IN_TRIANGLE_TOLERANCES * triangles[4]) ** 2
    edges = np.empty(32, np.int64)
    views = np.empty((32, 4))
    waiting = 0

    # Start with a cone of sight through each side of the triangles at the point.
    for t in _find_triangles(px, py, triangles):
        for k in range(starts[t], starts[t + 1]):
            seen[lists[k]] = True
        for edge in range(3 * t, 3 * t + 3):
            a = corners[edge]
            b = corners[edge + 1 if edge < 3 * t + 2 else 3 * t]
            if squared_distance(px, py, a, b) <= near:
                continue  # the triangle beyond is near, too
            rx = a[0] - px
            ry = a[1] - py
            lx = b[0] - px
            ly = b[1] - py
            if rx * ly - ry * lx <= aside * math.hypot(lx - rx, ly - ry):  # the point is in line with a thin triangle
                seen[:] = True
                return seen

            if waiting == len(edges):
                edges = grow(edges)
                views = grow_views(views)
            edges[waiting] = edge
            right = aside / math.hypot(rx, ry)
            left = aside / math.hypot(lx, ly)
            views[waiting, 0] = rx + right * ry
            views[waiting, 1] = ry - right * rx
            views[waiting, 2] = lx - left * ly
            views[waiting, 3] = ly + left * lx
            waiting += 1

    # Follow each cone into the next triangle, where the far corner divides it.
    for _ in range(_MOST_STEPS * len(starts)):
        if waiting == 0:
            return seen
        waiting -= 1
        twin = links[edges[waiting], 0]
        if twin < 0:
            continue
        rx, ry, lx, ly = views[waiting]
        t = twin // 3
        for k in range(starts[t], starts[t + 1]):
            seen[lists[k]] = True

        right = 3 * t + (twin + 1) % 3
        left = 3 * t + (twin + 2) % 3
        cx = corners[left, 0] - px
        cy = corners[left, 1] - py
        beyond_left = (lx * cy - ly * cx) / math.hypot(lx, ly)
        beyond_right = (cx * ry - cy * rx) / math.hypot(rx, ry)
        if waiting + 2 > len(edges):
            edges = grow(edges)
            views = grow_views(views)

        # The corner is outside the cone on both sides only if it is behind the point. That happens in thin triangles.
        doubtful = beyond_left > aside and beyond_right > aside
        share = aside / math.hypot(cx, cy)
        if doubtful or beyond_right <= aside:
            x = cx - share * cy
            y = cy + share * cx
            narrows = beyond_left < -aside and rx * y - ry * x > 0.0
            edges[waiting] = right
            views[waiting, 0] = rx
            views[waiting, 1] = ry
            views[waiting, 2], views[waiting, 3] = (x, y) if narrows else (lx, ly)
            waiting += 1
        if doubtful or beyond_left <= aside:
            x = cx + share * cy
            y = cy - share * cx
            narrows = beyond_right < -aside and x * ly - y * lx > 0.0
            edges[waiting] = left
            views[waiting, 0], views[waiting, 1] = (x, y) if narrows else (rx, ry)
            views[waiting, 2] = lx
            views[waiting, 3] = ly
            waiting += 1

    # The limit of steps is reached, so no place is ruled out.
    seen[:] = True
    return seen


@kernel
def visible_places(points: Floats, places: Floats, triangles: Triangulation) -> Bools:
    """Which places (n, 2) each of some points (m, 2) sees, metres: (m, n) bool. O(m (n + v s)) for v places in view."""
    are_many = len(places) > _MOST_TESTED_SINGLY and len(points) > _MOST_UNSORTED
    sorted_places = sort_places(places if are_many else places[:0], triangles)
    seen = np.empty((len(points), len(places)), np.bool_)
    near = np.ones(len(places), np.bool_)
    for i in range(len(points)):
        x, y = points[i]
        if are_many:
            near = may_see(x, y, sorted_places, triangles)
        at = find_triangle(x, y, triangles[0], triangles[2], triangles[3])
        for j in range(len(places)):
            seen[i, j] = near[j] and sees_from(at, x, y, places[j, 0], places[j, 1], triangles)
    return seen


@kernel
def visible_pairs(points: Floats, triangles: Triangulation) -> Bools:
    """The visibility matrix A of ``points`` (n, 2), metres: (n, n) bool, symmetric, True on the diagonal.

    Thesis §3.1. A point in a wall sees nothing but itself. O(n² s) for the s triangles that a line of sight passes, at
    worst; most pairs that do not see each other take no time.
    """
    n = len(points)
    seen = np.zeros((n, n), np.bool_)
    places = sort_places(points if n > _MOST_TESTED_SINGLY else points[:0], triangles)
    near = np.ones(n, np.bool_)
    for i in range(n):
        seen[i, i] = True
        x, y = points[i]
        if n > _MOST_TESTED_SINGLY:
            near = may_see(x, y, places, triangles)
        for j in range(i + 1, n):
            seen[i, j] = seen[j, i] = near[j] and points_see(x, y, points[j, 0], points[j, 1], triangles)
    return seen
