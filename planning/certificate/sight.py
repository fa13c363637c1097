"""Finds when two members certainly see each other, by bounds over repeatedly halved intervals of time.

Part of the certificate; independent of all planners. It computes no roots.

Walls recede into the solid by a small depth. So a sight line that grazes a wall keeps clear of the receded wall, and
a line that touches the receded wall has gone too deep. Each wall is then judged separately, over an interval of time. A
wall is clear of all sight lines in three cases: both of its ends stay on one side of the moving line, both robots stay
on one side of the wall, or both stay beyond one of its ends. A wall blocks all sight lines if its ends stay on
different sides of the line, and the robots stay on different sides of the wall.

The side on which a fixed point lies of the moving line is the sign of a quadratic function of time. This function lies
between the least and the greatest of its three Bernstein coefficients. If a wall neither blocks nor is clear, the
interval is halved. An undecided interval counts as blocked once no robot moves by more than an eighth of the depth in
it.
"""

from __future__ import annotations

import math
from functools import lru_cache
from typing import TYPE_CHECKING, Final

import numpy as np

from planning.arrays import Floats, Ints
from planning.kernel import borrowing, callee, kernel

if TYPE_CHECKING:
    from planning.environment import Environment

_LONGEST_MITRE: Final = 10.0
"""Greatest distance by which a corner recedes, in depths: corners sharper than 11° recede less than a full mitre."""

_MOST_HALVINGS: Final = 4096
"""Greatest number of halvings for each straight piece of motion. Undecided intervals then count as blocked, which
bounds the run time for any schedule."""


@lru_cache(maxsize=8)
def receded_walls(environment: Environment, depth_m: float) -> Floats:
    """Return :func:`recede_walls` of a map, cached. Callers must not change the array."""
    return recede_walls(environment.walls, environment.successors, depth_m)


def recede_walls(walls: Floats, successors: Ints, depth_m: float) -> Floats:
    """Move the walls back from free space by a small depth.

    Args:
        walls: (w, 2, 2) float, metres: start and end of each wall, free space on its left.
        successors: (w,) int: for each wall, the one that begins at its end.
        depth_m: the distance by which the walls recede, metres.

    Returns:
        (w, 2, 2) float: the same walls, still joined at their ends.
    """
    along = walls[:, 1] - walls[:, 0]
    normals = np.stack([-along[:, 1], along[:, 0]], axis=1) / np.linalg.norm(along, axis=1, keepdims=True)
    sums = normals + normals[successors]
    squares = 0.5 * np.einsum("ij,ij->i", sums, sums)
    # A corner that is too sharp to compute its mitre does not recede. This only makes the check stricter.
    mitres = np.where(squares[:, None] > 1e-12, sums / np.maximum(squares, 1e-12)[:, None], 0.0)
    lengths = np.linalg.norm(mitres, axis=1)
    mitres *= np.minimum(1.0, _LONGEST_MITRE / np.maximum(lengths, 1.0))[:, None]
    ends = walls[:, 1] - depth_m * mitres
    receded = np.empty_like(walls)
    receded[:, 1] = ends
    receded[successors, 0] = ends
    return receded


@callee
def _side(px: float, py: float, qx: float, qy: float, x: float, y: float) -> float:
    return (px - x) * (qy - y) - (py - y) * (qx - x)


@callee
def _find_side(
    px: float, py: float, rx: float, ry: float, qx: float, qy: float, sx: float, sy: float, x: float, y: float
) -> int:
    """Side of a point from the line through p and q while these move to r and s: 1 or −1; 0 if undecided."""
    first = _side(px, py, qx, qy, x, y)
    last = _side(rx, ry, sx, sy, x, y)
    middle = _side(px, py, sx, sy, x, y) + _side(rx, ry, qx, qy, x, y)
    if first > 0.0 and last > 0.0 and middle > 0.0:
        return 1
    return -1 if first < 0.0 and last < 0.0 and middle < 0.0 else 0


@callee
def _judge_wall(
    px: float,
    py: float,
    rx: float,
    ry: float,
    qx: float,
    qy: float,
    sx: float,
    sy: float,
    ax: float,
    ay: float,
    bx: float,
    by: float,
) -> int:
    """1 if a wall is clear of all sight lines while p moves to r and q to s, −1 if it blocks all, else 0."""
    wx, wy = bx - ax, by - ay
    p = wx * (py - ay) - wy * (px - ax)
    r = wx * (ry - ay) - wy * (rx - ax)
    q = wx * (qy - ay) - wy * (qx - ax)
    s = wx * (sy - ay) - wy * (sx - ax)
    if min(p, r, q, s) > 0.0 or max(p, r, q, s) < 0.0:
        return 1

    side_a = _find_side(px, py, rx, ry, qx, qy, sx, sy, ax, ay)
    side_b = _find_side(px, py, rx, ry, qx, qy, sx, sy, bx, by)
    if side_a * side_b > 0:
        return 1
    if side_a * side_b < 0 and ((max(p, r) < 0.0 and min(q, s) > 0.0) or (min(p, r) > 0.0 and max(q, s) < 0.0)):
        return -1

    past_p = wx * (px - ax) + wy * (py - ay)
    past_r = wx * (rx - ax) + wy * (ry - ay)
    past_q = wx * (qx - ax) + wy * (qy - ay)
    past_s = wx * (sx - ax) + wy * (sy - ay)
    beyond = max(past_p, past_r, past_q, past_s) < 0.0 or min(past_p, past_r, past_q, past_s) > wx * wx + wy * wy
    return 1 if beyond else 0


@borrowing
@callee
def _judge_walls(
    px: float,
    py: float,
    rx: float,
    ry: float,
    qx: float,
    qy: float,
    sx: float,
    sy: float,
    walls: Floats,
    order: Ints,
    count: int,
) -> int:
    """Number of undecided walls among the first ``count`` in ``order``, moved to its front; −1 if one blocks.

    It only permutes ``order``, so that the undecided walls of an interval can be checked for both of its halves.
    """
    left, right = min(px, rx, qx, sx), max(px, rx, qx, sx)
    low, high = min(py, ry, qy, sy), max(py, ry, qy, sy)

    undecided = 0
    for k in range(count):
        i = order[k]
        ax, ay = walls[i, 0, 0], walls[i, 0, 1]
        bx, by = walls[i, 1, 0], walls[i, 1, 1]
        if max(ax, bx) < left or min(ax, bx) > right or max(ay, by) < low or min(ay, by) > high:
            continue
        judged = _judge_wall(px, py, rx, ry, qx, qy, sx, sy, ax, ay, bx, by)
        if judged == 1:
            continue
        to = undecided if judged == 0 else 0  # a wall that blocks is checked first the next time
        order[k], order[to] = order[to], order[k]
        if judged == -1:
            return -1
        undecided += 1
    return undecided


@kernel
def watch(times: Floats, p: Floats, q: Floats, walls: Floats, depth: float) -> Floats:
    """Return the intervals in which two members certainly see each other.

    Args:
        times: (m,) float, seconds, rising, m ≥ 2; between two of them both members have constant velocities.
        p: (m, 2) float, metres: positions of one member at these times.
        q: (m, 2) float, metres: positions of the other member.
        walls: (w, 2, 2) float, metres: the receded walls.
        depth: depth by which the walls recede, metres.

    Returns:
        (n, 2) float, seconds: disjoint closed intervals, in order.

    Complexity: O(m w), and O(log(motion / depth)) halvings for each beginning or end of sight.
    """
    order = np.arange(walls.shape[0])
    waiting = np.empty((64, 2))
    counts = np.empty(64, np.int64)
    found = np.empty((16, 2))
    n = 0

    for i in range(times.shape[0] - 1):
        px, py = p[i, 0], p[i, 1]
        ux, uy = p[i + 1, 0] - p[i, 0], p[i + 1, 1] - p[i, 1]
        qx, qy = q[i, 0], q[i, 1]
        vx, vy = q[i + 1, 0] - q[i, 0], q[i + 1, 1] - q[i, 1]
        motion = max(math.hypot(ux, uy), math.hypot(vx, vy))

        waiting[0, 0], waiting[0, 1], counts[0] = 0.0, 1.0, walls.shape[0]
        top = 1
        halvings = 0
        while top > 0:
            top -= 1
            start, end = waiting[top, 0], waiting[top, 1]
            undecided = _judge_walls(
                px + start * ux,
                py + start * uy,
                px + end * ux,
                py + end * uy,
                qx + start * vx,
                qy + start * vy,
                qx + end * vx,
                qy + end * vy,
                walls,
                order,
                counts[top],
            )

            if undecided == 0:
                # The ends of a piece are copied exactly, so that pieces join without a gap.
                begin = times[i] if start == 0.0 else times[i] + start * (times[i + 1] - times[i])
                finish = times[i + 1] if end == 1.0 else times[i] + end * (times[i + 1] - times[i])
                if n > 0 and found[n - 1, 1] == begin:
                    found[n - 1, 1] = finish
                else:
                    if n == found.shape[0]:
                        longer = np.empty((2 * n, 2))
                        longer[:n] = found
                        found = longer
                    found[n, 0], found[n, 1] = begin, finish
                    n += 1
            elif undecided > 0 and (end - start) * motion > 0.125 * depth and halvings < _MOST_HALVINGS:
                halvings += 1
                middle = 0.5 * (start + end)
                waiting[top, 0], waiting[top, 1] = middle, end
                counts[top] = undecided
                waiting[top + 1, 0], waiting[top + 1, 1] = start, middle
                counts[top + 1] = undecided
                top += 2
    return found[:n].copy()
