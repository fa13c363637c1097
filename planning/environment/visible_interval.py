"""Computes the exact intervals of time in which two moving points see each other, in closed form.

Symbols: p and q move on straight lines at constant speed while t goes from 0 to 1; a wall runs from a to b. With the
cross product ×,

    f_a(t) = (p(t) − a) × (q(t) − a)    the side of the wall's end a from the sight line: quadratic in t
    e_p(t) = (b − a) × (p(t) − a)       the side of p from the wall: linear in t

and f_b, e_q likewise. The wall blocks at t if f_a f_b < 0 and e_p e_q < 0. This can change only at a root of one of the
four functions. These roots are the critical path values: at such a time a wall's end crosses the sight line, or p or q
crosses the wall's line. Time is cut into pieces at the roots and at the extrema of f_a and f_b. It is then enough to
test the middle of each piece.

Visibility is closed, as in `planning.environment.line_of_sight`: a sight line may graze a wall, but not cross it. A
wall grazes if it reaches over the sight line by less than the tolerance throughout a piece. Two walls that graze for
longer than an instant may block together (a sight line through the corner between them). So
`planning.environment.line_of_sight` decides on such pieces. Intervals shorter than 1e-9 of the motion are useless and
left out.

In a coordination diagram, each of two points has a path coordinate. If one point is held still, the intervals of the
other point form one line of the diagram. `sees_throughout` tells whether the points see each other in the whole
diagram.

These tests apply where cells are too conservative (thesis §4.3.5). They are not part of the thesis.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats
from planning.environment.environment import Environment
from planning.environment.line_of_sight import points_see
from planning.environment.nearby_walls import find_walls_near
from planning.environment.triangulation import Triangulation, point_is_free
from planning.kernel import borrowing, callee, kernel
from planning.motion_plan import TimedPath

_SHORTEST: Final = 1e-9
"""Shortest useful interval, as a share of the motion."""

_CLEAR: Final = 0.25
"""Share of the tolerance that applies in the middle of a piece of time. A monotone quadratic is at most four times as
large anywhere in the piece as in its middle."""


def visible_intervals(environment: Environment, p: ArrayLike, q: ArrayLike) -> Floats:
    """Return when two points see each other while both move on straight lines at constant speed.

    Args:
        environment: the walls.
        p: (2, 2) float, metres, map frame: positions of one point at t = 0 and t = 1. The whole path is in free space.
        q: the same for the other point.

    Returns:
        (n, 2) float: first and last t of each interval, closed, in order, in [0, 1]. A point in a wall sees nothing. If
        both points enter walls at the same instant, the interval before that instant may be missing too.

    Complexity: O(w log w + n s), where w walls are near the sight lines and a sight line passes s triangles. It is
    O(w s) if sight lines graze walls for longer than an instant.
    """
    moved_p, moved_q = (np.array(points, dtype=np.float64).reshape(2, 2) for points in (p, q))
    found: Floats = _find_intervals(moved_p, moved_q, environment.triangles)
    return found


def visible_times(environment: Environment, p: TimedPath, q: TimedPath) -> Floats:
    """Return when two members of a schedule see each other, from the first waypoint of either to the last.

    Returns:
        (n, 2) float, seconds: closed intervals, in order; touching ones are merged.

    Complexity: that of :func:`visible_intervals` for each piece of time in which both have constant velocities.
    """
    times = np.union1d(p.times_s, q.times_s)
    if len(times) == 1:
        times = np.repeat(times, 2)
    found: Floats = _find_times(times, p.positions(times), q.positions(times), environment.triangles)
    return found


def sees_throughout(environment: Environment, segment_i: ArrayLike, segment_j: ArrayLike) -> bool:
    """Whether every point of one segment sees every point of another, each (2, 2) float, metres, map frame.

    The sight lines fill the convex hull of the two segments. All are free if the six lines between the four ends are
    free, and no wall ends inside the hull deeper than the tolerance. O(w) for w walls near the hull.
    """
    corners = np.concatenate([np.array(s, dtype=np.float64).reshape(2, 2) for s in (segment_i, segment_j)])
    return bool(_hull_is_free(corners, environment.triangles))


@borrowing
@callee
def _add_roots(c0: float, c1: float, c2: float, cuts: Floats, n: int) -> int:
    """Append roots and extremum of c0 + c1 t + c2 t² in (0, 1) to the n cuts; return the new n."""
    if c2 == 0.0:
        first = second = middle = -c0 / c1 if c1 != 0.0 else -1.0
    else:
        middle = -0.5 * c1 / c2
        first = second = middle
        discriminant = c1 * c1 - 4.0 * c0 * c2
        if discriminant > 0.0:
            # A sum of two terms of the same sign, so that nothing cancels.
            half = -0.5 * (c1 + math.copysign(math.sqrt(discriminant), c1))
            first = half / c2
            second = c0 / half
    for root in (first, middle, second):
        if 0.0 < root < 1.0:
            cuts[n] = root
            n += 1
    return n


@callee
def _cut_at_wall(
    px: float,
    py: float,
    qx: float,
    qy: float,
    ux: float,
    uy: float,
    vx: float,
    vy: float,
    ax: float,
    ay: float,
    bx: float,
    by: float,
    cuts: Floats,
) -> int:
    """Write 0, 1 and a wall's roots and extrema between them, in order; return their number, at most 10.

    p moves from (px, py) by u, q from (qx, qy) by v.
    """
    cuts[0] = 0.0
    cuts[1] = 1.0
    n = 2

    turning = ux * vy - uy * vx
    for x, y in ((ax, ay), (bx, by)):
        n = _add_roots(
            (px - x) * (qy - y) - (py - y) * (qx - x),
            ux * (qy - y) - uy * (qx - x) + (px - x) * vy - (py - y) * vx,
            turning,
            cuts,
            n,
        )

    wx = bx - ax
    wy = by - ay
    for x, y, dx, dy in ((px, py, ux, uy), (qx, qy, vx, vy)):
        slope = wx * dy - wy * dx
        if slope != 0.0:
            root = -(wx * (y - ay) - wy * (x - ax)) / slope
            if 0.0 < root < 1.0:
                cuts[n] = root
                n += 1

    cuts[:n].sort()
    return n


@callee
def _judge_wall(
    px: float, py: float, qx: float, qy: float, ax: float, ay: float, bx: float, by: float, tolerance: float
) -> int:
    """Return 1 if the wall clearly blocks the sight line, 0 if it clearly misses it, and −1 if it touches."""
    vx = qx - px
    vy = qy - py
    wx = bx - ax
    wy = by - ay
    near = _CLEAR * tolerance * math.sqrt(vx * vx + vy * vy)
    reach = _CLEAR * tolerance * math.sqrt(wx * wx + wy * wy)
    da = vx * (ay - py) - vy * (ax - px)
    db = vx * (by - py) - vy * (bx - px)
    if (da > near and db > near) or (da < -near and db < -near):
        return 0
    ep = wx * (py - ay) - wy * (px - ax)
    eq = wx * (qy - ay) - wy * (qx - ax)
    if (ep > reach and eq > reach) or (ep < -reach and eq < -reach):
        return 0
    return 1 if min(abs(da), abs(db)) > near and min(abs(ep), abs(eq)) > reach else -1


@callee
def _find_blocks(p: Floats, q: Floats, triangles: Triangulation) -> tuple[Floats, Floats]:
    """Return the unordered intervals (n, 2) in which one wall clearly blocks, and the cuts (m,) of grazing walls."""
    corners = triangles[0]
    tolerance = triangles[4]
    walls = find_walls_near(np.concatenate((p, q)), triangles)

    px = p[0, 0]
    py = p[0, 1]
    qx = q[0, 0]
    qy = q[0, 1]
    ux = p[1, 0] - px
    uy = p[1, 1] - py
    vx = q[1, 0] - qx
    vy = q[1, 1] - qy

    left = min(px, px + ux, qx, qx + vx) - tolerance
    right = max(px, px + ux, qx, qx + vx) + tolerance
    low = min(py, py + uy, qy, qy + vy) - tolerance
    high = max(py, py + uy, qy, qy + vy) + tolerance

    cuts = np.empty(10)
    blocks = np.empty((9 * len(walls), 2))
    grazes = np.empty(10 * len(walls))
    n = m = 0
    for wall in walls:
        ax, ay = corners[wall]
        bx, by = corners[wall + 1 if wall % 3 < 2 else wall - 2]
        if max(ax, bx) < left or min(ax, bx) > right or max(ay, by) < low or min(ay, by) > high:
            continue

        count = _cut_at_wall(px, py, qx, qy, ux, uy, vx, vy, ax, ay, bx, by, cuts)
        grazing = False
        for k in range(count - 1):
            start = cuts[k]
            end = cuts[k + 1]
            if start == end:
                continue
            t = 0.5 * (start + end)
            judged = _judge_wall(px + t * ux, py + t * uy, qx + t * vx, qy + t * vy, ax, ay, bx, by, tolerance)
            if judged == 1:
                blocks[n, 0] = start
                blocks[n, 1] = end
                n += 1
            elif judged == -1 and end - start > _SHORTEST:
                grazing = True
        if grazing:
            grazes[m : m + count] = cuts[:count]
            m += count
    return blocks[:n], grazes[:m]


@kernel
def _find_intervals(p: Floats, q: Floats, triangles: Triangulation) -> Floats:
    blocks, grazes = _find_blocks(p, q, triangles)
    blocks = blocks[np.argsort(blocks[:, 0])]
    grazes = np.sort(grazes)

    found = np.empty((blocks.shape[0] + grazes.shape[0] + 1, 2))
    n = 0
    seen_until = 0.0
    g = 0
    for i in range(blocks.shape[0] + 1):
        # Test the middle of each gap between blocked intervals. The cuts of grazing walls divide a gap further.
        gap_end = blocks[i, 0] if i < blocks.shape[0] else 1.0
        start = seen_until
        while gap_end - start > _SHORTEST:
            while g < grazes.shape[0] and grazes[g] <= start + _SHORTEST:
                g += 1
            end = gap_end
            if g < grazes.shape[0] and grazes[g] < gap_end - _SHORTEST:
                end = grazes[g]
            t = 0.5 * (start + end)
            x = p[0, 0] + t * (p[1, 0] - p[0, 0])
            y = p[0, 1] + t * (p[1, 1] - p[0, 1])
            X = q[0, 0] + t * (q[1, 0] - q[0, 0])
            Y = q[0, 1] + t * (q[1, 1] - q[0, 1])
            if points_see(x, y, X, Y, triangles):
                if n > 0 and found[n - 1, 1] == start:
                    found[n - 1, 1] = end
                else:
                    found[n, 0] = start
                    found[n, 1] = end
                    n += 1
            start = end
        if i < blocks.shape[0]:
            seen_until = max(seen_until, blocks[i, 1])
    return found[:n].copy()


@kernel
def _find_times(times: Floats, p: Floats, q: Floats, triangles: Triangulation) -> Floats:
    pieces = [_find_intervals(p[i : i + 2], q[i : i + 2], triangles) for i in range(times.shape[0] - 1)]
    total = 0
    for piece in pieces:
        total += piece.shape[0]
    found = np.empty((total, 2))
    n = 0
    for i, piece in enumerate(pieces):
        for k in range(piece.shape[0]):
            # The ends of a piece are copied exactly, so that pieces join without a gap.
            start = times[i] if piece[k, 0] == 0.0 else times[i] + piece[k, 0] * (times[i + 1] - times[i])
            end = times[i + 1] if piece[k, 1] == 1.0 else times[i] + piece[k, 1] * (times[i + 1] - times[i])
            if n > 0 and found[n - 1, 1] >= start:
                found[n - 1, 1] = end
            else:
                found[n, 0] = start
                found[n, 1] = end
                n += 1
    return found[:n].copy()


@borrowing
@callee
def _depth_in_triangle(x: float, y: float, a: Floats, b: Floats, c: Floats) -> float:
    """Depth of a point inside a triangle: its distance from the nearest side; negative outside."""
    turn = (b[0] - a[0]) * (c[1] - a[1]) - (b[1] - a[1]) * (c[0] - a[0])
    depth = np.inf
    for start, end in ((a, b), (b, c), (c, a)):
        length = math.hypot(end[0] - start[0], end[1] - start[1])
        if length == 0.0:
            return -np.inf
        side = ((end[0] - start[0]) * (y - start[1]) - (end[1] - start[1]) * (x - start[0])) / length
        depth = min(depth, side if turn > 0.0 else -side)
    return depth


@kernel
def _hull_is_free(corners: Floats, triangles: Triangulation) -> bool:
    for i in range(4):
        if not point_is_free(corners[i, 0], corners[i, 1], triangles):
            return False
    for i in range(4):
        for j in range(i):
            if not points_see(corners[i, 0], corners[i, 1], corners[j, 0], corners[j, 1], triangles):
                return False
    # The triangles of any three corners cover the hull. Each vertex of the map is where one of its walls starts.
    for wall in find_walls_near(corners, triangles):
        x, y = triangles[0][wall]
        for omitted in range(4):
            a = corners[(omitted + 1) % 4]
            b = corners[(omitted + 2) % 4]
            c = corners[(omitted + 3) % 4]
            if _depth_in_triangle(x, y, a, b, c) > triangles[4]:
                return False
    return True
