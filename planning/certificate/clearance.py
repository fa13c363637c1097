"""Finds the times at which moving discs come too near to walls or to each other.

Part of the certificate; independent of all planners. The distance between two objects that move at constant velocities
is a convex function of time. So the time in which it is too small is a single interval, found by bisection around the
minimum.
"""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Bools, Floats
from planning.kernel import callee, kernel


def inside_rings(points: Floats, walls: Floats) -> Bools:
    """Which of ``points`` (n, 2) lie inside the rings that ``walls`` (w, 2, 2) form: (n,) bool.

    Counts crossings, O(n w).
    """
    x, y = points[:, None, 0], points[:, None, 1]
    ax, ay = walls[:, 0].T
    bx, by = walls[:, 1].T
    spans = (ay > y) != (by > y)
    left_of = (bx - ax) * (y - ay) - (by - ay) * (x - ax) > 0.0
    crossed: Bools = np.bitwise_xor.reduce(spans & (left_of == (by > ay)), axis=1)
    return crossed


def distance_from(place: Floats, walls: Floats) -> float:
    """Distance of a place (2,) from the nearest of ``walls`` (w, 2, 2), metres. O(w)."""
    along = walls[:, 1] - walls[:, 0]
    offsets = place - walls[:, 0]
    squared = np.maximum((along**2).sum(axis=1), np.finfo(np.float64).tiny)
    shares = np.clip((offsets * along).sum(axis=1) / squared, 0.0, 1.0)
    return float(np.hypot(*(offsets - shares[:, None] * along).T).min())


@callee
def _distance_to_segment(x: float, y: float, ax: float, ay: float, bx: float, by: float) -> float:
    wx, wy = bx - ax, by - ay
    squared = wx * wx + wy * wy
    share = 0.0 if squared == 0.0 else min(1.0, max(0.0, (wx * (x - ax) + wy * (y - ay)) / squared))
    return math.hypot(ax + share * wx - x, ay + share * wy - y)


@callee
def _too_near(
    px: float, py: float, ux: float, uy: float, ax: float, ay: float, bx: float, by: float, reach: float
) -> tuple[float, float]:
    """First and last share of the motion from p to p + u that is nearer than ``reach`` to the segment a–b.

    Some part of the motion must be that near.
    """
    # Find the nearest share by ternary search.
    low, high = 0.0, 1.0
    for _ in range(80):
        third = (high - low) / 3.0
        s, t = low + third, high - third
        at_s = _distance_to_segment(px + s * ux, py + s * uy, ax, ay, bx, by)
        at_t = _distance_to_segment(px + t * ux, py + t * uy, ax, ay, bx, by)
        if at_s <= at_t:
            high = t
        else:
            low = s

    # Bisect from there towards each end.
    first = last = nearest = 0.5 * (low + high)
    for end in (0.0, 1.0):
        inner = nearest
        outer = end
        if _distance_to_segment(px + end * ux, py + end * uy, ax, ay, bx, by) < reach:
            inner = end
        else:
            for _ in range(60):
                t = 0.5 * (inner + outer)
                if _distance_to_segment(px + t * ux, py + t * uy, ax, ay, bx, by) < reach:
                    inner = t
                else:
                    outer = t
        first = min(first, inner)
        last = max(last, inner)
    return first, last


@callee
def _crosses(px: float, py: float, rx: float, ry: float, ax: float, ay: float, bx: float, by: float) -> bool:
    da = (rx - px) * (ay - py) - (ry - py) * (ax - px)
    db = (rx - px) * (by - py) - (ry - py) * (bx - px)
    ep = (bx - ax) * (py - ay) - (by - ay) * (px - ax)
    er = (bx - ax) * (ry - ay) - (by - ay) * (rx - ax)
    return ((da > 0.0) != (db > 0.0)) and ((ep > 0.0) != (er > 0.0))


@callee
def _date(share: float, start: float, end: float) -> float:
    """The time at a share of an interval. A share of 1 gives exactly the end, so that successive intervals join."""
    return end if share == 1.0 else start + share * (end - start)


@kernel
def find_contacts(times: Floats, points: Floats, walls: Floats, reach: float) -> Floats:
    """Return the intervals in which a member is too near to walls.

    Args:
        times: (m,) float, seconds: the times of the member's waypoints.
        points: (m, 2) float, metres: its waypoints.
        walls: (w, 2, 2) float, metres.
        reach: the distance below which the member is too near, metres.

    Returns:
        (n, 4) float, unordered: first and last second, and the place (x, y) of the member at the first.

    Complexity: O(m w).
    """
    contacts = np.empty((16, 4))
    n = 0

    for i in range(max(1, times.shape[0] - 1)):
        j = min(i + 1, times.shape[0] - 1)
        px, py = points[i, 0], points[i, 1]
        rx, ry = points[j, 0], points[j, 1]
        left, right = min(px, rx) - reach, max(px, rx) + reach
        low, high = min(py, ry) - reach, max(py, ry) + reach

        for k in range(walls.shape[0]):
            ax, ay = walls[k, 0, 0], walls[k, 0, 1]
            bx, by = walls[k, 1, 0], walls[k, 1, 1]
            if max(ax, bx) < left or min(ax, bx) > right or max(ay, by) < low or min(ay, by) > high:
                continue
            # Unless two segments cross, they are nearest to each other at an end of one.
            if not _crosses(px, py, rx, ry, ax, ay, bx, by) and reach <= min(
                _distance_to_segment(px, py, ax, ay, bx, by),
                _distance_to_segment(rx, ry, ax, ay, bx, by),
                _distance_to_segment(ax, ay, px, py, rx, ry),
                _distance_to_segment(bx, by, px, py, rx, ry),
            ):
                continue

            ux, uy = rx - px, ry - py
            first, last = _too_near(px, py, ux, uy, ax, ay, bx, by, reach)
            if n == contacts.shape[0]:
                longer = np.empty((2 * n, 4))
                longer[:n] = contacts
                contacts = longer
            contacts[n, 0], contacts[n, 1] = _date(first, times[i], times[j]), _date(last, times[i], times[j])
            contacts[n, 2], contacts[n, 3] = px + first * ux, py + first * uy
            n += 1
    return contacts[:n].copy()


@callee
def approach(
    px: float, py: float, rx: float, ry: float, qx: float, qy: float, sx: float, sy: float
) -> tuple[float, float, float]:
    """Least distance between the segments p–r and q–s, and the place on the first where it occurs."""
    ux, uy = rx - px, ry - py
    vx, vy = sx - qx, sy - qy
    if _crosses(px, py, rx, ry, qx, qy, sx, sy):
        side_p = vx * (py - qy) - vy * (px - qx)
        side_r = vx * (ry - qy) - vy * (rx - qx)
        share = side_p / (side_p - side_r)
        return 0.0, px + share * ux, py + share * uy

    nearest = _distance_to_segment(px, py, qx, qy, sx, sy)
    x, y = px, py
    distance = _distance_to_segment(rx, ry, qx, qy, sx, sy)
    if distance < nearest:
        nearest = distance
        x, y = rx, ry

    squared = ux * ux + uy * uy
    for ax, ay in ((qx, qy), (sx, sy)):
        distance = _distance_to_segment(ax, ay, px, py, rx, ry)
        if distance < nearest and squared > 0.0:
            share = min(1.0, max(0.0, (ux * (ax - px) + uy * (ay - py)) / squared))
            nearest = distance
            x, y = px + share * ux, py + share * uy
    return nearest, x, y


@kernel
def find_collisions(times: Floats, p: Floats, q: Floats, reach: float) -> Floats:
    """Return the intervals in which two members are nearer to each other than ``reach``.

    Args:
        times: (m,) float, seconds, rising, m ≥ 2; between two of them both members have constant velocities.
        p: (m, 2) float, metres: positions of one member at these times.
        q: (m, 2) float, metres: positions of the other member.
        reach: the distance below which they collide, metres.

    Returns:
        (n, 2) float: first and last second of each collision, in order, at most one for each interval of ``times``.

    Complexity: O(m).
    """
    found = np.empty((times.shape[0], 2))
    n = 0
    for i in range(times.shape[0] - 1):
        dx, dy = p[i, 0] - q[i, 0], p[i, 1] - q[i, 1]
        ex, ey = p[i + 1, 0] - q[i + 1, 0], p[i + 1, 1] - q[i + 1, 1]
        if _distance_to_segment(0.0, 0.0, dx, dy, ex, ey) >= reach:
            continue
        first, last = _too_near(dx, dy, ex - dx, ey - dy, 0.0, 0.0, 0.0, 0.0, reach)
        found[n, 0], found[n, 1] = _date(first, times[i], times[i + 1]), _date(last, times[i], times[i + 1])
        n += 1
    return found[:n].copy()
