"""Kernels on one convex polygon: the first n rows of an array (K, 2), counter-clockwise, metres.

Every simplification enlarges the polygon: a result contains the exact result up to rounding errors. These are far
smaller than the margin that is added to every range (`estimation.measurements.range_measurement`).
"""

from __future__ import annotations

import math

import numpy as np

from estimation.arrays import Floats
from estimation.kernel import borrowing, callee, kernel

ROUNDING_M = 1e-10
"""Half-planes are moved outwards by this distance, and vertices that are closer together than this count as one."""

SHORT_M = 1e-8
"""Edges no longer than this have no reliable direction."""

DISC_SIDES = 16
"""Number of sides of the polygon that stands for a disc when a set grows."""


@borrowing
@kernel
def clip(P: Floats, n: int, nx: float, ny: float, limit: float, out: Floats) -> int:
    """Write the part with nx·x + ny·y ≤ limit into out (at least n + 1 rows). Return the number of its vertices."""
    bound = limit + ROUNDING_M
    m = 0
    before = nx * P[n - 1, 0] + ny * P[n - 1, 1] - bound
    for i in range(n):
        j = i - 1 if i else n - 1
        here = nx * P[i, 0] + ny * P[i, 1] - bound
        if (before > 0.0) != (here > 0.0):
            t = before / (before - here)
            out[m, 0] = P[j, 0] + t * (P[i, 0] - P[j, 0])
            out[m, 1] = P[j, 1] + t * (P[i, 1] - P[j, 1])
            m += 1
        if here <= 0.0:
            out[m, 0], out[m, 1] = P[i, 0], P[i, 1]
            m += 1
        before = here
    return m if m >= 3 else 0


@borrowing
@kernel
def area(P: Floats, n: int) -> float:
    """The area of the polygon, m²."""
    double = 0.0
    for i in range(2, n):
        ux = P[i - 1, 0] - P[0, 0]
        uy = P[i - 1, 1] - P[0, 1]
        vx = P[i, 0] - P[0, 0]
        vy = P[i, 1] - P[0, 1]
        double += ux * vy - uy * vx
    return 0.5 * double


@borrowing
@kernel
def width(P: Floats, n: int) -> float:
    """The width of the polygon, defined as 2 · area / perimeter, metres."""
    around = 0.0
    for i in range(n):
        j = i + 1 if i + 1 < n else 0
        around += math.sqrt((P[j, 0] - P[i, 0]) ** 2 + (P[j, 1] - P[i, 1]) ** 2)
    return 2.0 * area(P, n) / around if around > 0.0 else 0.0


@borrowing
@callee
def depth(P: Floats, n: int, x: float, y: float) -> float:
    """Least distance by which a point is inside the lines of all edges, metres; negative outside."""
    deepest = np.inf
    for i in range(n):
        j = i + 1 if i + 1 < n else 0
        ex = P[j, 0] - P[i, 0]
        ey = P[j, 1] - P[i, 1]
        length = math.sqrt(ex * ex + ey * ey)
        if length > 0.0:
            deepest = min(deepest, (ex * (y - P[i, 1]) - ey * (x - P[i, 0])) / length)
    return deepest


@borrowing
@kernel
def distances(P: Floats, n: int, x: float, y: float) -> tuple[float, float, bool]:
    """Least and greatest distance of the polygon from a point, and whether the point is inside."""
    nearest = np.inf
    farthest = 0.0
    inside = True
    for i in range(n):
        j = i + 1 if i + 1 < n else 0
        px = x - P[i, 0]
        py = y - P[i, 1]
        ex = P[j, 0] - P[i, 0]
        ey = P[j, 1] - P[i, 1]
        square = ex * ex + ey * ey
        farthest = max(farthest, px * px + py * py)
        inside = inside and ex * py - ey * px >= 0.0
        t = min(1.0, max(0.0, (px * ex + py * ey) / square)) if square > 0.0 else 0.0
        nearest = min(nearest, (px - t * ex) ** 2 + (py - t * ey) ** 2)
    return (0.0 if inside else math.sqrt(nearest)), math.sqrt(farthest), inside


@kernel
def simplify(P: Floats, n: int, most: int) -> int:
    """Drop double vertices, then edges until at most ``most`` (≥ 4) are left, in place. Return the number of vertices.

    Each round removes one edge, and extends its two neighbours until they meet. It chooses the edge for which this adds
    the least area. A polygon that is no wider than rounding errors vanishes. Its points are covered by the polygon that
    it was cut from, or by the margin of the ranges.
    """
    m = 0
    for i in range(n):
        j = m - 1 if m else n - 1
        if i == 0 or not _near(P[i], P[j], ROUNDING_M):
            P[m, 0], P[m, 1] = P[i, 0], P[i, 1]
            m += 1
    if m > 1 and _near(P[0], P[m - 1], ROUNDING_M):
        m -= 1
    n = m if m >= 3 else 0

    while n > most:
        best = np.inf
        at = -1
        x = 0.0
        y = 0.0
        for i in range(n):
            a = i
            b = (i + 1) % n
            c = (i + 2) % n
            d = (i + 3) % n
            # The edge b–c is removed, and a–b and d–c are extended until they meet.
            ux = P[b, 0] - P[a, 0]
            uy = P[b, 1] - P[a, 1]
            vx = P[d, 0] - P[c, 0]
            vy = P[d, 1] - P[c, 1]
            wx = P[c, 0] - P[b, 0]
            wy = P[c, 1] - P[b, 1]
            turn = ux * vy - uy * vx
            if turn <= 1e-9 * math.sqrt((ux * ux + uy * uy) * (vx * vx + vy * vy)):
                continue
            t = (wx * vy - wy * vx) / turn
            added = 0.5 * abs(t * (ux * wy - uy * wx))
            if t >= 0.0 and added < best:
                best = added
                at = b
                x = P[b, 0] + t * ux
                y = P[b, 1] + t * uy

        if at < 0:
            break
        P[at, 0] = x
        P[at, 1] = y
        gone = (at + 1) % n
        for i in range(gone, n - 1):
            P[i, 0], P[i, 1] = P[i + 1, 0], P[i + 1, 1]
        n -= 1

    if n > most:
        # Nearly all edges are parallel up to rounding. The polygon is a sliver, and its bounding box will do.
        left = P[:n, 0].min()
        bottom = P[:n, 1].min()
        right = P[:n, 0].max()
        top = P[:n, 1].max()
        P[0, 0] = left
        P[0, 1] = bottom
        P[1, 0] = right
        P[1, 1] = bottom
        P[2, 0] = right
        P[2, 1] = top
        P[3, 0] = left
        P[3, 1] = top
        n = 4
    return n


@kernel
def grow(P: Floats, n: int, distance: float, out: Floats) -> int:
    """Write the Minkowski sum with a polygon around a disc into out; at most 2 n + DISC_SIDES vertices.

    The polygon around the disc is always the same, so repeated growth makes the sides longer and adds no new ones. The
    corners of that polygon lie 1.9 % outside the disc.
    """
    step = 2.0 * math.pi / DISC_SIDES
    corner = (distance + 2.0 * SHORT_M) / math.cos(0.5 * step)

    # Drop edges that are too short to have a direction. The radius above includes 2 · SHORT_M, which covers the points
    # that this loses.
    V = np.empty((n, 2))
    count = 0
    for i in range(n):
        if count == 0 or not _near(P[i], V[count - 1], SHORT_M):
            V[count] = P[i]
            count += 1
    while count > 1 and _near(V[count - 1], V[0], SHORT_M):
        count -= 1

    # A vertex adds those corners of the disc whose normals lie between those of the edges before and after it. The
    # normals are forced to turn one way only, and once around, in spite of rounding. Otherwise neighbouring vertices
    # would disagree about a corner.
    around = 2.0 * math.pi
    begin = _normal(V, count, count - 1) if count > 1 else 0.0
    normal = begin
    before = math.floor(begin / step)
    last = before + DISC_SIDES
    m = 0
    for i in range(count):
        after = last
        if i < count - 1:
            turn = (_normal(V, count, i) - normal) % around
            normal = min(begin + around, normal + (turn if turn < 1.25 * math.pi else 0.0))
            after = min(last, math.floor(normal / step))
        for k in range(before, after + 1):
            angle = (k + 0.5) * step
            out[m, 0] = V[i, 0] + corner * math.cos(angle)
            out[m, 1] = V[i, 1] + corner * math.sin(angle)
            m += 1
        before = after
    return m


@borrowing
@callee
def _normal(P: Floats, n: int, i: int) -> float:
    """Direction of the outer normal of the edge that begins at vertex i."""
    j = i + 1 if i + 1 < n else 0
    return math.atan2(P[i, 0] - P[j, 0], P[j, 1] - P[i, 1])


@borrowing
@callee
def _near(p: Floats, q: Floats, distance: float) -> bool:
    """Whether no coordinate differs by more than a distance."""
    near: bool = max(abs(p[0] - q[0]), abs(p[1] - q[1])) <= distance
    return near


@kernel
def hull(P: Floats, n: int, Q: Floats, m: int, out: Floats) -> int:
    """Write the convex hull of two polygons into out (at least n + m + 1 rows). Return the number of its vertices."""
    total = n + m
    points = np.empty((total, 2))
    points[:n] = P[:n]
    points[n:] = Q[:m]

    # Sort the points by x, then by y.
    for i in range(1, total):
        x, y = points[i]
        j = i - 1
        while j >= 0 and (points[j, 0] > x or (points[j, 0] == x and points[j, 1] > y)):
            points[j + 1] = points[j]
            j -= 1
        points[j + 1] = x, y

    # Build the lower chain of the hull, then the upper chain.
    k = 0
    for chain in range(2):
        base = k
        for step in range(total):
            p = points[step] if chain == 0 else points[total - 1 - step]
            while k - base >= 2 and _turns_right(out[k - 2], out[k - 1], p):
                k -= 1
            out[k] = p
            k += 1
        k -= 1
    return k


@borrowing
@callee
def _turns_right(a: Floats, b: Floats, c: Floats) -> bool:
    """Whether a, b, c turn right or go straight on."""
    result: bool = (b[0] - a[0]) * (c[1] - a[1]) - (b[1] - a[1]) * (c[0] - a[0]) <= 0.0
    return result
