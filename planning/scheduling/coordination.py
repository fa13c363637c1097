"""The coordination diagram of two robots: the places on their paths at which they collide, and boxes around these.

Symbols: robot i is at p_i + κ_i v_i on a segment of its path, κ_i in [0, 1], robot j likewise; S is the sum of their
radii. They collide at the points (κ_i, κ_j) of the unit square with |p_i + κ_i v_i − p_j − κ_j v_j| < S (eq. 50). This
region is convex: part of an ellipse, or of a strip if the segments are parallel.

The box around this region can be computed without conics. A given κ_i collides with some κ_j exactly if the point p_i +
κ_i v_i is nearer than S to the segment of j. So in κ_i the box spans the part of segment i inside the *stadium* around
segment j: two discs of radius S at its ends and a rectangle between them. The discs give the roots on the edges κ_j = 0
and 1 of the square. The long sides of the rectangle give the ellipse's extrema. The ends of segment i give the edges
κ_i = 0 and 1. Segment i is clipped to the discs and the rectangle separately. This is well conditioned even for
parallel segments, and for segments of length 0.

Boxes are never too small: S is enlarged by 1e-12 of the figure's size, which far exceeds all rounding.

Thesis §4.3.1, algorithm 9, corrected: the printed version omits corners of the square that lie inside the region, and
so misses collisions.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats, Ints
from planning.kernel import callee, kernel

_MARGIN: Final = 1e-12
"""Enlargement of the separation, relative to the lengths that it is compared with."""


def bound_collisions(segments_i: ArrayLike, segments_j: ArrayLike, separation_m: float) -> Floats:
    """Tight boxes around the collision regions of n pairs of segments.

    Args:
        segments_i: (n, 2, 2) float, metres, map frame: start and end of robot i's motion.
        segments_j: the same for robot j; rows correspond.
        separation_m: S, the sum of the two radii, metres, not negative.

    Returns:
        (n, 4) float: least κ_i, greatest κ_i, least κ_j, greatest κ_j, all in [0, 1]; NaN without a collision.

    Complexity: O(n). Thesis algorithm 9 (COLLISIONBOUND), corrected.
    """
    i, j = (_read_points(segments).reshape(-1, 2, 2) for segments in (segments_i, segments_j))
    _check_separation(separation_m)
    if len(i) != len(j):
        raise ValueError(f"collisions of {len(i)} segments with {len(j)}: give equal numbers, as rows are pairs")
    found: Floats = _bound_pairs(i, j, separation_m)
    return found


def collision_sections(segment_i: ArrayLike, segment_j: ArrayLike, separation_m: float, shares_j: ArrayLike) -> Floats:
    """The exact collision region, row by row: the κ_i that collide with each κ_j.

    Args:
        segment_i: (2, 2) float, metres, map frame: start and end of robot i's motion.
        segment_j: the same for robot j.
        separation_m: S, metres, not negative.
        shares_j: (n,) float: values of κ_j in [0, 1].

    Returns:
        (n, 2) float: least and greatest κ_i; NaN without a collision. O(n).
    """
    i = _read_points(segment_i)
    j = _read_points(segment_j)
    places = j[0] + np.asarray(shares_j, dtype=np.float64)[:, None] * (j[1] - j[0])
    still = np.repeat(places[:, None], 2, axis=1)
    return bound_collisions(np.broadcast_to(i, still.shape), still, separation_m)[:, :2]


def collision_boxes(path_i: ArrayLike, path_j: ArrayLike, separation_m: float) -> tuple[Floats, Ints]:
    """All boxes of the coordination diagram of two paths.

    Args:
        path_i: (m, 2) float, metres, map frame, m ≥ 1: robot i drives straight from point to point; a single point for
            a robot that stands.
        path_j: (n, 2), the same.
        separation_m: S, metres, not negative.

    Returns:
        boxes: (b, 4) float, metres of path covered: least and greatest of robot i, then of robot j. Robots outside of
            all boxes do not collide. For a segment of length 0 the box has no width.
        segments: (b, 2) int: the segments of i and j to which each box belongs.

    Complexity: O(m n); pairs of segments that are far apart cost only a comparison.
    """
    _check_separation(separation_m)
    boxes, segments = _bound_paths(_read_path(path_i), _read_path(path_j), separation_m)
    return boxes, segments


def _check_separation(separation_m: float) -> None:
    if not separation_m >= 0.0:
        raise ValueError(f"the separation of two robots is {separation_m} m: give the sum of their radii")


def _read_points(points: ArrayLike) -> Floats:
    read = np.array(points, dtype=np.float64, order="C").reshape(-1, 2)
    # Comparisons with NaN would lose boxes silently, and a lost box would let robots collide.
    if not np.isfinite(read).all():
        raise ValueError("a path has a point that is not finite: give metres")
    return read


def _read_path(path: ArrayLike) -> Floats:
    """A path with at least one segment: a single point becomes a segment of length 0."""
    points = _read_points(path)
    if len(points) == 0:
        raise ValueError("a path has no points: give at least the position where the robot stands")
    return np.repeat(points, 2, axis=0) if len(points) == 1 else points


@callee
def _clip_to_disc(dx: float, dy: float, vx: float, vy: float, reach: float) -> tuple[float, float]:
    """First and last κ at which d + κ v is within ``reach`` of the origin; none if first > last."""
    length = math.hypot(vx, vy)
    if length == 0.0:
        return (0.0, 1.0) if math.hypot(dx, dy) <= reach else (1.0, 0.0)
    ux, uy = vx / length, vy / length
    aside = dx * uy - dy * ux
    if abs(aside) > reach:
        return 1.0, 0.0
    half = math.sqrt((reach - aside) * (reach + aside))
    before = -(dx * ux + dy * uy)
    return (before - half) / length, (before + half) / length


@callee
def _clip_to_strip(c: float, s: float, least: float, greatest: float) -> tuple[float, float]:
    """First and last κ at which c + κ s is between ``least`` and ``greatest``; none if first > last."""
    if s == 0.0:
        return (0.0, 1.0) if least <= c <= greatest else (1.0, 0.0)
    first = (least - c) / s
    last = (greatest - c) / s
    return (first, last) if s > 0.0 else (last, first)


@callee
def _clip_to_stadium(
    dx: float, dy: float, vx: float, vy: float, wx: float, wy: float, reach: float, margin: float
) -> tuple[float, float]:
    """First and last κ in [0, 1] at which d + κ v is within ``reach`` of the segment from 0 to w."""
    first, last = _clip_to_disc(dx, dy, vx, vy, reach)
    first, last = max(0.0, first), min(1.0, last)

    start, end = _clip_to_disc(dx - wx, dy - wy, vx, vy, reach)
    start, end = max(0.0, start), min(1.0, end)
    if start <= end:
        first, last = (min(first, start), max(last, end)) if first <= last else (start, end)

    length = math.hypot(wx, wy)
    if length > 0.0:
        ux, uy = wx / length, wy / length
        start, end = _clip_to_strip(dx * uy - dy * ux, vx * uy - vy * ux, -reach, reach)
        from_, to = _clip_to_strip(dx * ux + dy * uy, vx * ux + vy * uy, -margin, length + margin)
        start, end = max(0.0, start, from_), min(1.0, end, to)
        if start <= end:
            first, last = (min(first, start), max(last, end)) if first <= last else (start, end)
    return first, last


@kernel
def _bound(
    pix: float, piy: float, vix: float, viy: float, pjx: float, pjy: float, vjx: float, vjy: float, separation: float
) -> tuple[float, float, float, float]:
    """The box of two segments; without a collision, its first number exceeds the second."""
    dx, dy = pix - pjx, piy - pjy
    margin = _MARGIN * (abs(dx) + abs(dy) + abs(vix) + abs(viy) + abs(vjx) + abs(vjy) + separation)
    reach = separation + margin
    first_i, last_i = _clip_to_stadium(dx, dy, vix, viy, vjx, vjy, reach, margin)
    if first_i > last_i:
        return 1.0, 0.0, 1.0, 0.0
    first_j, last_j = _clip_to_stadium(-dx, -dy, vjx, vjy, vix, viy, reach, margin)
    if first_j > last_j:
        return 1.0, 0.0, 1.0, 0.0
    return first_i, last_i, first_j, last_j


@kernel
def _bound_pairs(segments_i: Floats, segments_j: Floats, separation: float) -> Floats:
    boxes = np.full((segments_i.shape[0], 4), np.nan)
    for k in range(boxes.shape[0]):
        px, py = segments_i[k, 0, 0], segments_i[k, 0, 1]
        qx, qy = segments_j[k, 0, 0], segments_j[k, 0, 1]
        box = _bound(
            px,
            py,
            segments_i[k, 1, 0] - px,
            segments_i[k, 1, 1] - py,
            qx,
            qy,
            segments_j[k, 1, 0] - qx,
            segments_j[k, 1, 1] - qy,
            separation,
        )
        if box[0] <= box[1]:
            boxes[k, 0], boxes[k, 1], boxes[k, 2], boxes[k, 3] = box
    return boxes


@callee
def _measure(path: Floats) -> Floats:
    """Metres of path up to each of its points: (m,)."""
    covered = np.zeros(path.shape[0])
    for a in range(path.shape[0] - 1):
        covered[a + 1] = covered[a] + math.hypot(path[a + 1, 0] - path[a, 0], path[a + 1, 1] - path[a, 1])
    return covered


@kernel
def _bound_paths(path_i: Floats, path_j: Floats, separation: float) -> tuple[Floats, Ints]:
    m, n = path_i.shape[0] - 1, path_j.shape[0] - 1
    covered_i = _measure(path_i)
    covered_j = _measure(path_j)
    boxes = np.empty((m * n, 4))
    segments = np.empty((m * n, 2), np.int64)
    found = 0

    # A margin, so that this rough test skips only pairs that are certainly apart.
    near = separation * (1.0 + 1e-9) + 1e-9
    for a in range(m):
        px, py = path_i[a, 0], path_i[a, 1]
        vx, vy = path_i[a + 1, 0] - px, path_i[a + 1, 1] - py
        left, right = min(px, px + vx) - near, max(px, px + vx) + near
        low, high = min(py, py + vy) - near, max(py, py + vy) + near

        for b in range(n):
            qx, qy = path_j[b, 0], path_j[b, 1]
            rx, ry = path_j[b + 1, 0], path_j[b + 1, 1]
            if max(qx, rx) < left or min(qx, rx) > right or max(qy, ry) < low or min(qy, ry) > high:
                continue
            box = _bound(px, py, vx, vy, qx, qy, rx - qx, ry - qy, separation)
            if box[0] > box[1]:
                continue

            length_i = covered_i[a + 1] - covered_i[a]
            length_j = covered_j[b + 1] - covered_j[b]
            boxes[found, 0] = covered_i[a] + box[0] * length_i
            boxes[found, 1] = covered_i[a] + box[1] * length_i
            boxes[found, 2] = covered_j[b] + box[2] * length_j
            boxes[found, 3] = covered_j[b] + box[3] * length_j
            segments[found, 0], segments[found, 1] = a, b
            found += 1
    return boxes[:found].copy(), segments[:found].copy()
