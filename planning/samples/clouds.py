"""Kernels on a *cloud* of points, such as the particles of a filter: its central points, and its clusters."""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Floats, Ints
from planning.kernel import borrowing, callee, kernel


@borrowing
@kernel
def find_centre(points: Floats) -> int:
    """The row of the point, out of (n, 2), whose greatest distance to any other is the least. O(n²)."""
    centre = 0
    least = math.inf
    for row in range(len(points)):
        greatest = 0.0
        for other in range(len(points)):
            greatest = max(greatest, _square_between(points, row, other))
            if greatest >= least:
                break

        if greatest < least:
            centre = row
            least = greatest
    return centre


@borrowing
@kernel
def find_medoid(points: Floats, takes_roots: bool) -> int:
    """The row of the point, out of (n, 2), whose distances to the others have the least sum. O(n²).

    With ``takes_roots``, the square roots of the distances are added up. The result then stays within the heavier of
    two clouds.
    """
    medoid = 0
    least = math.inf
    for row in range(len(points)):
        total = 0.0
        for other in range(len(points)):
            distance = math.sqrt(_square_between(points, row, other))
            total += math.sqrt(distance) if takes_roots else distance
            if total >= least:
                break

        if total < least:
            medoid = row
            least = total
    return medoid


@kernel
def spread_out(points: Floats, number: int) -> Ints:
    """The rows (number,) of some points, out of (n, 2): the first, then repeatedly the farthest from those taken."""
    taken = np.empty(number, np.int64)
    squares = np.empty(len(points))
    farthest = 0
    for turn in range(number):
        taken[turn] = farthest
        farthest = 0
        for row in range(len(points)):
            square = _square_between(points, row, taken[turn])
            squares[row] = min(squares[row], square) if turn else square
            if squares[row] > squares[farthest]:
                farthest = row
    return taken


@kernel
def cluster(points: Floats, most: int) -> tuple[Ints, Floats]:
    """Split points (n, d) into at most ``most`` clusters. O(n d) for each cluster.

    The cluster with the greatest sum of squares along one axis is split at its mean, again and again.

    Returns:
        For each of the c clusters, the row (c,) of the point that is nearest to its mean, and its share (c,) of all
        points.
    """
    labels = np.empty(len(points), np.int64)
    for row in range(len(points)):
        labels[row] = 0
    means = np.empty((most, points.shape[1]))
    squares = np.empty((most, points.shape[1]))
    sizes = np.empty(most)

    count = 1
    _measure_cluster(points, labels, count - 1, sizes, means, squares)
    while count < most:
        widest, axis = _find_widest(squares, count)
        if not _split(points, labels, widest, axis, means[widest, axis]):
            break
        count += 1
        for label in range(widest, count):
            _measure_cluster(points, labels, label, sizes, means, squares)

    middles = np.empty(count, np.int64)
    shares = np.empty(count)
    for label in range(count):
        middles[label] = _find_nearest(points, labels, label, means)
        shares[label] = sizes[label] / len(points)
    return middles, shares


@borrowing
@callee
def _square_between(points: Floats, row: int, other: int) -> float:
    """The square of the distance between two of the points (n, 2)."""
    dx = float(points[row, 0] - points[other, 0])
    dy = float(points[row, 1] - points[other, 1])
    return dx * dx + dy * dy


@borrowing
@callee
def _measure_cluster(points: Floats, labels: Ints, label: int, sizes: Floats, means: Floats, squares: Floats) -> None:
    """Write a cluster's number of points, its mean and its sums of squares about the mean into its row of each."""
    for axis in range(points.shape[1]):
        size = 0.0
        total = 0.0
        for row in range(len(points)):
            if labels[row] == label:
                size += 1.0
                total += points[row, axis]
        mean = total / size

        total = 0.0
        for row in range(len(points)):
            if labels[row] == label:
                total += (points[row, axis] - mean) * (points[row, axis] - mean)

        sizes[label] = size
        means[label, axis] = mean
        squares[label, axis] = total


@borrowing
@callee
def _find_widest(squares: Floats, count: int) -> tuple[int, int]:
    """The cluster, among the first ``count``, and the axis with the greatest sum of squares."""
    widest = 0
    along = 0
    for label in range(count):
        for axis in range(squares.shape[1]):
            if squares[label, axis] > squares[widest, along]:
                widest = label
                along = axis
    return widest, along


@borrowing
@callee
def _split(points: Floats, labels: Ints, label: int, axis: int, limit: float) -> bool:
    """Split a cluster at a coordinate, and return True; or return False if all its points are on one side.

    The points from ``limit`` on get the next label, and the later clusters move up.
    """
    has_low = False
    has_high = False
    for row in range(len(points)):
        has_low |= labels[row] == label and points[row, axis] < limit
        has_high |= labels[row] == label and points[row, axis] >= limit
    if not (has_low and has_high):
        return False

    for row in range(len(points)):
        if labels[row] > label or (labels[row] == label and points[row, axis] >= limit):
            labels[row] += 1
    return True


@borrowing
@callee
def _find_nearest(points: Floats, labels: Ints, label: int, means: Floats) -> int:
    """The row of a cluster's point that is nearest to the cluster's mean."""
    nearest = 0
    least = math.inf
    for row in range(len(points)):
        if labels[row] == label:
            square = 0.0
            for axis in range(points.shape[1]):
                off = points[row, axis] - means[label, axis]
                square += off * off
            if square < least:
                nearest = row
                least = square
    return nearest
