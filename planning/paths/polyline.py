"""Measures polylines. A jump from one layer of a building to another has no length (:mod:`planning.plane`)."""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats
from planning.kernel import borrowing, callee, kernel
from planning.plane import APART_M, JUMP_M, PITCH_M

TINY: Final = float(np.finfo(np.float64).tiny)
"""Lower limit of a piece's squared length, which prevents a division by zero."""


def length(way: ArrayLike) -> float:
    """Length of a polyline (m, 2), metres."""
    return _length(_read(way))


def walk(way: ArrayLike, lengths_m: ArrayLike) -> Floats:
    """Return the positions on a polyline (m, 2) after the given lengths (t,), at most its end: (t, 2) float."""
    places: Floats = walk_points(_read(way), np.array(lengths_m, dtype=np.float64, order="C"))
    return places


def space_evenly(way: Floats, pitch_m: float) -> Floats:
    """A polyline (m, 2), resampled at an even spacing of at most ``pitch_m``; itself if it has no length."""
    length_m = length(way)
    pieces = math.ceil(length_m / pitch_m)
    return walk_evenly(way, length_m, pieces) if pieces else way


def head(way: ArrayLike, length_m: float) -> Floats:
    """The first ``length_m`` of a polyline (m, 2), or all of it if shorter: (n, 2) float."""
    first: Floats = _cut(_read(way), float(length_m))[0]
    return first


def tail(way: ArrayLike, length_m: float) -> Floats:
    """The rest of a polyline (m, 2) after its first ``length_m``, at least its end: (n, 2) float."""
    rest: Floats = _cut(_read(way), float(length_m))[1]
    return rest


def distance(way: ArrayLike, places: ArrayLike) -> float:
    """Least distance between places (n, 2) and a polyline (m, 2), metres; inf without places. O(m n)."""
    return float(_distance(_read(way), _read(places)))


def distances(way: ArrayLike, places: ArrayLike) -> Floats:
    """Distance of each of some places (n, 2) from a polyline (m, 2), metres: (n,) float. O(m n)."""
    found: Floats = _distances(_read(way), _read(places))
    return found


def _read(points: ArrayLike) -> Floats:
    return np.array(points, dtype=np.float64, order="C").reshape(-1, 2)


@callee
def is_jump(dx: float, dy: float) -> bool:
    """Whether a piece of a polyline, metres, is a jump."""
    return abs(dx) > APART_M and abs(dx - PITCH_M * round(dx / PITCH_M)) + abs(dy) <= JUMP_M


@borrowing
@callee
def _measure_piece(points: Floats, i: int) -> float:
    """Length of a polyline (m, 2) from point i to the next, metres."""
    dx, dy = points[i + 1, 0] - points[i, 0], points[i + 1, 1] - points[i, 1]
    return 0.0 if is_jump(dx, dy) else math.hypot(dx, dy)


@borrowing
@kernel
def _length(points: Floats) -> float:
    length_m = 0.0
    for i in range(len(points) - 1):
        length_m += _measure_piece(points, i)
    return length_m


@callee
def _passed(points: Floats) -> Floats:
    """Length of a polyline (m, 2) up to each of its points: (m,) float, metres."""
    passed = np.zeros(len(points))
    for i in range(len(points) - 1):
        passed[i + 1] = passed[i] + _measure_piece(points, i)
    return passed


@kernel
def walk_points(points: Floats, lengths: Floats) -> Floats:
    """As :func:`walk`, for kernels. O(m + t) if the lengths ascend."""
    passed = _passed(points)
    last = len(points) - 1
    places = np.empty((len(lengths), 2))
    j = 0
    for i in range(len(lengths)):
        walked = max(lengths[i], 0.0)
        j = j if passed[j] <= walked else 0
        while j < last and passed[j + 1] <= walked:
            j += 1
        for k in range(2):
            places[i, k] = points[j, k]
            if j < last:
                slope = (points[j + 1, k] - points[j, k]) / (passed[j + 1] - passed[j])
                places[i, k] += slope * (walked - passed[j])
    return places


@kernel
def walk_evenly(points: Floats, length_m: float, pieces: int) -> Floats:
    """The points (pieces + 1, 2) that divide the first ``length_m`` of a polyline (m, 2) into equal pieces."""
    lengths = np.empty(pieces + 1)
    for i in range(pieces + 1):
        lengths[i] = i * (length_m / max(pieces, 1))
    return walk_points(points, lengths)


@kernel
def _cut(points: Floats, length: float) -> tuple[Floats, Floats]:
    """Return the parts of a polyline before and after a length. Both contain the point of the cut."""
    before = 0
    after = 0
    for passed in _passed(points):
        before += passed < length
        after += passed > length

    place = walk_points(points, np.full(1, length))
    first = np.empty((before + 1, 2))
    rest = np.empty((after + 1, 2))
    for k in range(2):
        for i in range(before):
            first[i, k] = points[i, k]
        first[before, k] = rest[0, k] = place[0, k]
        for i in range(after):
            rest[i + 1, k] = points[len(points) - after + i, k]
    return first, rest


@borrowing
@kernel
def find_nearest_point(points: Floats, x: float, y: float) -> tuple[int, float]:
    """Return the first of some points (m, 2) that is nearest to a position, and its distance, metres."""
    nearest = 0
    least = math.inf
    for i in range(len(points)):
        square = (points[i, 0] - x) ** 2 + (points[i, 1] - y) ** 2
        if square < least:
            nearest, least = i, square
    return nearest, math.sqrt(least)


@kernel
def _distance(points: Floats, places: Floats) -> float:
    least = np.inf
    for away in _distances(points, places):
        least = min(least, away)
    return least


@kernel
def _distances(points: Floats, places: Floats) -> Floats:
    least = np.full(len(places), np.inf)
    for i in range(max(len(points) - 1, 1)):
        following = min(i + 1, len(points) - 1)
        x, y = points[i, 0], points[i, 1]
        ux, uy = points[following, 0] - x, points[following, 1] - y
        if is_jump(ux, uy):
            ux = uy = 0.0
        square = max(ux * ux + uy * uy, TINY)
        for k in range(len(places)):
            ox, oy = places[k, 0] - x, places[k, 1] - y
            share = min(max((ox * ux + oy * uy) / square, 0.0), 1.0)
            least[k] = min(least[k], math.hypot(ox - share * ux, oy - share * uy))
    return least
