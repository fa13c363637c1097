"""Finds everything that is visible from a point, by triangular expansion.

The expansion starts in the triangle that contains the point. A cone of sight passes through each half-edge into the
next triangle. The far corner of that triangle divides the cone into two narrower cones. This repeats until walls stop
all cones. So only visible triangles are visited.

F. Bungiu et al., Efficient computation of visibility polygons, 2014, arXiv:1403.3905.

A point within a few tolerances of a triangle's side counts as lying on that side. The expansion then starts from both
triangles that share the side.
"""

from __future__ import annotations

from typing import Final, TypeVar

import numpy as np

from planning.arrays import Floats, Int32s, Ints
from planning.environment.triangulation import Triangulation, find_share, find_triangle, find_wall, squared_distance
from planning.kernel import borrowing, callee, kernel

_Values = TypeVar("_Values", Ints, Int32s, Floats)

_ON_SIDE_TOLERANCES: Final = 2.0
"""Distance, in tolerances, within which a point counts as lying on a side."""


@borrowing
@kernel
def enter(px: float, py: float, triangles: Triangulation) -> tuple[int, float, float]:
    """Return the triangle that contains a point, metres, and the point itself.

    A point that is within the tolerance behind a wall is moved to the wall. The triangle is -1 if the point is not in
    free space.
    """
    corners = triangles[0]
    t = find_triangle(px, py, corners, triangles[2], triangles[3])
    if t < 0:
        wall = find_wall(px, py, triangles)
        if wall >= 0:
            end = wall + 1 if wall % 3 < 2 else wall - 2
            share = find_share(px, py, corners[wall], corners[end])
            x = corners[wall, 0]
            y = corners[wall, 1]
            return wall // 3, x + share * (corners[end, 0] - x), y + share * (corners[end, 1] - y)
    return t, px, py


@borrowing
@kernel
def is_on_side(t: int, px: float, py: float, triangles: Triangulation) -> bool:
    """Return whether a point in triangle t, metres, is on a side of that triangle."""
    corners = triangles[0]
    near = _ON_SIDE_TOLERANCES * triangles[4]
    for side in range(3 * t, 3 * t + 3):
        end = side + 1 if side < 3 * t + 2 else 3 * t
        wx = corners[end, 0] - corners[side, 0]
        wy = corners[end, 1] - corners[side, 1]
        area = wx * (py - corners[side, 1]) - wy * (px - corners[side, 0])
        if area * area <= near * near * (wx * wx + wy * wy):
            return True
    return False


@kernel
def find_doors(t: int, px: float, py: float, triangles: Triangulation) -> Ints:
    """Return the half-edges around a point, metres, in triangle t, through which the point looks into the map.

    The result is (d,) int, counter-clockwise. If the point lies on the wall h, the entry for that wall is -1 - h.
    """
    corners = triangles[0]
    links = triangles[1]
    near = (_ON_SIDE_TOLERANCES * triangles[4]) ** 2

    doors = np.empty(16, np.int64)
    doors[0] = 3 * t
    doors[1] = 3 * t + 1
    doors[2] = 3 * t + 2
    if not is_on_side(t, px, py, triangles):
        return doors[:3]

    # Replace each half-edge that the point is on by the other two half-edges of the triangle behind it.
    waiting = np.empty(16, np.int64)
    passed = np.empty(16, np.int64)
    passed[0] = t
    waiting[0] = 3 * t + 2
    waiting[1] = 3 * t + 1
    waiting[2] = 3 * t
    size = 3
    n = 0
    number = 1

    while size > 0:
        size -= 1
        edge = waiting[size]
        end = edge + 1 if edge % 3 < 2 else edge - 2
        twin = links[edge, 0]
        door = edge
        if squared_distance(px, py, corners[edge], corners[end]) <= near:
            if twin < 0:
                door = -1 - edge
            elif not _holds(twin // 3, passed, number):  # else the point touches all of a tiny hole
                if number == len(passed):
                    passed = grow(passed)
                passed[number] = twin // 3
                number += 1
                if size + 2 > len(waiting):
                    waiting = grow(waiting)
                first = twin - twin % 3
                waiting[size] = first + (twin + 2) % 3
                waiting[size + 1] = first + (twin + 1) % 3
                size += 2
                continue

        if n == len(doors):
            doors = grow(doors)
        doors[n] = door
        n += 1
    return doors[:n]


@borrowing
@callee
def _holds(value: int, values: Ints, n: int) -> bool:
    """Whether a value is among the first n."""
    found = False
    for k in range(n):
        found = found or values[k] == value
    return found


@callee
def grow(values: _Values) -> _Values:
    """Return an array (2 n,) that begins with ``values`` (n,). `numpy.concatenate` takes seconds to compile."""
    longer = np.empty(2 * len(values), values.dtype)
    for k in range(len(values)):
        longer[k] = values[k]
    return longer


@callee
def grow_views(views: Floats) -> Floats:
    """Return an array (2 n, 4) that begins with ``views`` (n, 4)."""
    longer = np.empty((2 * len(views), 4))
    for k in range(len(views)):
        for i in range(4):
            longer[k, i] = views[k, i]
    return longer


@kernel
def look_through(px: float, py: float, doors: Ints, triangles: Triangulation) -> tuple[Ints, Ints, Floats]:
    """Return the vertices and walls that a point sees through the half-edges around it.

    Args:
        px: x of the point, metres, map frame.
        py: y of the point.
        doors: (d,) int, as `find_doors` returns them.
        triangles: the map.

    Returns:
        seen: (n,) int: half-edges that start at visible vertices, which may repeat.
        walls: (m,) int: the visible walls, counter-clockwise. A wall has several entries if a part of it is hidden.
        cones: (m, 4) float: the right and the left vector from the point that bound the view of each wall, metres, of
            any length.

    Complexity: O(s) for the s visible triangles, each counted once for every gap through which it is seen.
    """
    corners = triangles[0]
    links = triangles[1]

    # The arrays hold one entry for each visible vertex or wall. They start below 1 kB, which is allocated twice as
    # fast.
    seen = np.empty(28, np.int64)
    walls = np.empty(28, np.int64)
    cones = np.empty((28, 4))
    edges = np.empty(28, np.int64)
    views = np.empty((28, 4))

    n = m = waiting = passed = 0
    edge = -1
    rx = 0.0
    ry = 0.0
    lx = 0.0
    ly = 0.0

    while True:
        while n < len(seen):  # replacing an array inside this loop would make it 50 % slower
            if edge < 0:
                if passed == len(doors):
                    return seen[:n], walls[:m], cones[:m]
                edge = doors[passed]
                passed += 1
                seen[n] = edge if edge >= 0 else -1 - edge
                n += 1
                if edge >= 0:
                    end = edge + 1 if edge % 3 < 2 else edge - 2
                    rx = corners[edge, 0] - px
                    ry = corners[edge, 1] - py
                    lx = corners[end, 0] - px
                    ly = corners[end, 1] - py
                else:
                    walls[m] = -1
                    m += 1
                continue  # to see whether there is still room

            twin = links[edge, 0]
            if twin < 0:
                walls[m] = edge
                cones[m, 0] = rx
                cones[m, 1] = ry
                cones[m, 2] = lx
                cones[m, 3] = ly
                m += 1
                edge = -1
                if waiting > 0:
                    waiting -= 1
                    edge = edges[waiting]
                    rx = views[waiting, 0]
                    ry = views[waiting, 1]
                    lx = views[waiting, 2]
                    ly = views[waiting, 3]
                continue

            first = twin - twin % 3
            right = first + (twin + 1) % 3
            left = first + (twin + 2) % 3
            cx = corners[left, 0] - px
            cy = corners[left, 1] - py
            if cx * ly - cy * lx < 0.0:  # the far corner is left of the cone
                edge = right
            elif rx * cy - ry * cx < 0.0:
                edge = left
            else:
                seen[n] = left
                n += 1
                edges[waiting] = left
                views[waiting, 0] = cx
                views[waiting, 1] = cy
                views[waiting, 2] = lx
                views[waiting, 3] = ly
                waiting += 1
                edge = right
                lx = cx
                ly = cy

        seen = grow(seen)
        walls = grow(walls)
        cones = grow_views(cones)
        edges = grow(edges)
        views = grow_views(views)
