"""A fast test for the usual case that no wall is near the lines of sight from a point to a region."""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Floats
from planning.environment.nearby_walls import find_walls_near
from planning.environment.triangulation import Triangulation, point_is_free
from planning.kernel import kernel

_SIDES = 16
"""Number of sides of the polygon around the region. Two further sides run from the point past the region."""


@kernel
def is_view_open(x: float, y: float, corners: Floats, reach: float, triangles: Triangulation) -> bool:
    """Return whether the convex hull of a point and a region lies in free space, more than ``reach`` from all walls.

    The test uses a polygon around that hull. So it may return False where the walls are a little farther away.

    Args:
        x: x of the point, metres, map frame.
        y: y of the point.
        corners: (n, 2) float, metres: points whose hull contains the region; n at least 1.
        reach: metres, more than the tolerance of the map.
        triangles: the map.

    Complexity: O(n + w) for w walls in the box around point and region, plus a small cost per triangle of the map.
    """
    if not point_is_free(x, y, triangles):
        return False

    sides = np.empty((_SIDES + 2, 3))  # unit vectors outwards, and how far the polygon reaches from the point
    for i in range(_SIDES):
        turn = 2.0 * math.pi * i / _SIDES
        sides[i, 0] = math.cos(turn)
        sides[i, 1] = math.sin(turn)
        sides[i, 2] = 0.0
    n = _SIDES

    ahead_x = corners[:, 0].mean() - x
    ahead_y = corners[:, 1].mean() - y
    left = -np.inf
    right = np.inf
    spreads = True
    for k in range(len(corners)):
        dx = corners[k, 0] - x
        dy = corners[k, 1] - y
        for i in range(_SIDES):
            sides[i, 2] = max(sides[i, 2], sides[i, 0] * dx + sides[i, 1] * dy)
        along = ahead_x * dx + ahead_y * dy
        aside = ahead_x * dy - ahead_y * dx
        spreads = spreads and along > 0.0
        if spreads:
            left = max(left, aside / along)
            right = min(right, aside / along)

    if spreads:  # the region is ahead of the point, which sees it between two rays
        for slope, sign in ((left, 1.0), (right, -1.0)):
            u = ahead_x - slope * ahead_y
            v = ahead_y + slope * ahead_x
            length = math.hypot(u, v)
            sides[n, 0] = -sign * v / length
            sides[n, 1] = sign * u / length
            sides[n, 2] = 0.0
            n += 1
    sides[:n, 2] += reach

    box = np.array(
        [
            [x - sides[_SIDES // 2, 2], y - sides[3 * _SIDES // 4, 2]],
            [x + sides[0, 2], y - sides[3 * _SIDES // 4, 2]],
            [x + sides[0, 2], y + sides[_SIDES // 4, 2]],
            [x - sides[_SIDES // 2, 2], y + sides[_SIDES // 4, 2]],
        ]
    )

    starts = triangles[0]
    for wall in find_walls_near(box, triangles):
        after = wall - 2 if wall % 3 == 2 else wall + 1
        ax = starts[wall, 0] - x
        ay = starts[wall, 1] - y
        bx = starts[after, 0] - x
        by = starts[after, 1] - y

        # The part of the wall inside of all sides.
        first = 0.0
        last = 1.0
        for i in range(n):
            a = sides[i, 0] * ax + sides[i, 1] * ay - sides[i, 2]
            b = sides[i, 0] * bx + sides[i, 1] * by - sides[i, 2]
            if a > 0.0 and b > 0.0:
                last = -1.0
                break
            if a > 0.0:
                first = max(first, a / (a - b))
            elif b > 0.0:
                last = min(last, a / (a - b))
        if first <= last:
            return False
    return True
