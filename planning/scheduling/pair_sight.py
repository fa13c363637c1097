"""Finds the pairs of elements of two paths for which every point of one element sees every point of the other.

A *range* is a straight run of elements. The sight lines between two ranges fill their convex hull. If no wall enters
the hull, all elements in the ranges see each other. If a single wall separates the ranges, no elements do. Otherwise
the ranges are halved, down to pieces and nodes. So large blocks are decided at once. Single elements are checked only
along the border between sight and no sight, which is a curve in the diagram of the two paths. A wall that lies outside
of a hull is not checked again for the halves.

A wall is outside of a hull if, on some axis, the two overlap by at most the tolerance. So a sight line may graze a
wall. If a wall is grazed, `planning.environment.line_of_sight` also checks the lines between the ends of the ranges, as
several grazed walls can block together.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.arrays import Bytes, Floats, Ints
from planning.environment.line_of_sight import points_see
from planning.environment.nearby_walls import find_walls_near
from planning.environment.triangulation import Triangulation
from planning.kernel import borrowing, callee, kernel
from planning.scheduling.path_elements import divide_block

_KEEPS_OUT: Final = 0
_GRAZES: Final = 1
_ENTERS: Final = 2
_PARTS: Final = 3


@borrowing
@callee
def _overlap(hull: Floats, ux: float, uy: float, ax: float, ay: float, bx: float, by: float) -> float:
    """Overlap of a wall and four points along an axis, in units of the axis vector's length."""
    a = ax * ux + ay * uy
    b = bx * ux + by * uy
    low, high = min(a, b), max(a, b)
    least = greatest = float(hull[0, 0] * ux + hull[0, 1] * uy)
    for k in range(1, 4):
        at = float(hull[k, 0] * ux + hull[k, 1] * uy)
        least, greatest = min(least, at), max(greatest, at)
    return min(high - least, greatest - low)


@callee
def _judge_wall(hull: Floats, ax: float, ay: float, bx: float, by: float, tolerance: float) -> int:
    """Classify a wall by its effect on the sight lines between the segments 0–1 and 2–3 of a hull (4, 2)."""
    wx, wy = bx - ax, by - ay
    length = np.sqrt(wx * wx + wy * wy)
    grazes = False
    overlap = _overlap(hull, -wy, wx, ax, ay, bx, by)
    if overlap < -tolerance * length:
        return _KEEPS_OUT
    grazes = grazes or overlap <= tolerance * length
    overlap = _overlap(hull, wx, wy, ax, ay, bx, by)
    if overlap < -tolerance * length:
        return _KEEPS_OUT
    grazes = grazes or overlap <= tolerance * length

    parts = True
    side = 0.0
    for k in range(4):
        for m in range(k):
            vx, vy = hull[k, 0] - hull[m, 0], hull[k, 1] - hull[m, 1]
            length = np.sqrt(vx * vx + vy * vy)
            if length <= tolerance:
                continue
            overlap = _overlap(hull, -vy, vx, ax, ay, bx, by)
            if overlap < -tolerance * length:
                return _KEEPS_OUT
            grazes = grazes or overlap <= tolerance * length
            if k >= 2 > m:
                da = vx * (ay - hull[m, 1]) - vy * (ax - hull[m, 0])
                db = vx * (by - hull[m, 1]) - vy * (bx - hull[m, 0])
                parts = parts and min(abs(da), abs(db)) > tolerance * length and da * db < 0.0 and side * da >= 0.0
                side = da

    if grazes:
        return _GRAZES
    # All lines pass between the wall's ends in one direction. They cross the wall if the ranges are on different sides.
    if parts:
        reach = tolerance * np.sqrt(wx * wx + wy * wy)
        sides = np.empty(4)
        for k in range(4):
            sides[k] = wx * (hull[k, 1] - ay) - wy * (hull[k, 0] - ax)
        if (max(sides[0], sides[1]) < -reach and min(sides[2], sides[3]) > reach) or (
            min(sides[0], sides[1]) > reach and max(sides[2], sides[3]) < -reach
        ):
            return _PARTS
    return _ENTERS


@borrowing
@callee
def _judge_walls(hull: Floats, corners: Floats, tolerance: float, order: Ints, count: int) -> tuple[int, int]:
    """Judge the first ``count`` walls in ``order``. Return the worst verdict, and how many walls touch the hull.

    Those walls are moved to the front of ``order``.
    """
    left, right = hull[0, 0], hull[0, 0]
    low, high = hull[0, 1], hull[0, 1]
    for k in range(1, 4):
        left, right = min(left, hull[k, 0]), max(right, hull[k, 0])
        low, high = min(low, hull[k, 1]), max(high, hull[k, 1])
    left, right = left - tolerance, right + tolerance
    low, high = low - tolerance, high + tolerance

    worst = _KEEPS_OUT
    kept = 0
    for k in range(count):
        wall = order[k]
        ax, ay = corners[wall]
        bx, by = corners[wall + 1 if wall % 3 < 2 else wall - 2]
        if max(ax, bx) < left or min(ax, bx) > right or max(ay, by) < low or min(ay, by) > high:
            continue
        judged = _judge_wall(hull, ax, ay, bx, by, tolerance)
        if judged == _KEEPS_OUT:
            continue
        to = 0 if judged == _PARTS else kept  # a wall that separates is checked first the next time
        order[k], order[to] = order[to], order[k]
        if judged == _PARTS:
            return _PARTS, 0
        worst = max(worst, judged)
        kept += 1
    return worst, kept


@borrowing
@callee
def _lines_are_free(hull: Floats, triangles: Triangulation) -> bool:
    for k in range(2):
        for m in range(2, 4):
            if not points_see(hull[k, 0], hull[k, 1], hull[m, 0], hull[m, 1], triangles):
                return False
    return True


@kernel
def mark_sight(
    nodes_i: Floats,
    corners_i: Ints,
    nodes_j: Floats,
    corners_j: Ints,
    triangles: Triangulation,
    table: Bytes,
    mark: int,
) -> None:
    """Set ``mark`` in ``table`` (2 n_i + 1, 2 n_j + 1) where elements of path i see elements of path j throughout.

    All nodes lie in free space. O(w (n_i + n_j)) for w walls near the sight lines, if the border between sight and no
    sight is as long as a path.
    """
    hull = np.empty((4, 2))
    waiting = np.empty((256, 5), np.int64)
    legs_i = max(1, corners_i.shape[0] - 1)
    legs_j = max(1, corners_j.shape[0] - 1)

    for leg_i in range(legs_i):
        for leg_j in range(legs_j):
            waiting[0, 0], waiting[0, 1] = corners_i[leg_i], corners_i[min(leg_i + 1, corners_i.shape[0] - 1)]
            waiting[0, 2], waiting[0, 3] = corners_j[leg_j], corners_j[min(leg_j + 1, corners_j.shape[0] - 1)]
            hull[0], hull[1] = nodes_i[waiting[0, 0]], nodes_i[waiting[0, 1]]
            hull[2], hull[3] = nodes_j[waiting[0, 2]], nodes_j[waiting[0, 3]]
            order = find_walls_near(hull, triangles)
            waiting[0, 4] = len(order)
            top = 1

            while top > 0:
                top -= 1
                a, b = waiting[top, 0], waiting[top, 1]
                c, d = waiting[top, 2], waiting[top, 3]
                count = waiting[top, 4]
                if b - a <= 1 and d - c <= 1 and table[a + b, c + d] & mark:
                    continue
                hull[0], hull[1], hull[2], hull[3] = nodes_i[a], nodes_i[b], nodes_j[c], nodes_j[d]
                worst, kept = _judge_walls(hull, triangles[0], triangles[4], order, count)
                if worst == _KEEPS_OUT or (worst == _GRAZES and _lines_are_free(hull, triangles)):
                    for e in range(2 * a, 2 * b + 1):
                        for f in range(2 * c, 2 * d + 1):
                            table[e, f] |= mark
                elif worst != _PARTS:
                    top = divide_block(a, b, c, d, kept, waiting, top)
