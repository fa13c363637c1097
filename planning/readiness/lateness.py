"""Kernels that convert path lengths to efforts, and efforts to the cost of being late. They run for each move."""

from __future__ import annotations

import numpy as np

from planning.arrays import Float32s, Floats, Ints
from planning.kernel import kernel


@kernel
def square_times(ways: Float32s, rows: Ints, columns: Ints, before: Floats, set_off: float, speed: float) -> Float32s:
    """Return the squared driving times, s², of some paths: (c, n). O(c n).

    Args:
        ways: a table of path lengths, metres.
        rows: (c,) int: rows of that table.
        columns: (n,) int: columns of that table; -1: there is no such path.
        before: (c,) float, metres: the distance left to drive before the paths of each row begin.
        set_off: length that is added to a path for the time to get going, metres. Paths below a metre get less.
        speed: the robot's speed, m/s.
    """
    squares = np.empty((len(rows), len(columns)), np.float32)
    for c in range(len(rows)):
        for p in range(len(columns)):
            length = ways[rows[c], columns[p]] if columns[p] >= 0 else np.inf
            squares[c, p] = (length + set_off * min(length, 1.0) + before[c]) ** 2 * (1.0 / speed**2)
    return squares


@kernel
def weigh_lateness(efforts: Float32s, which: Ints, have: Float32s, worst: Float32s, each: Float32s) -> Floats:
    """Return the cost (c,) of needing more time than is available, summed over p trajectories of t moments. O(c p t).

    The costs ``worst`` and ``each`` are both smoothed, because arriving only just in time is a risk too.

    Args:
        efforts: (M, c), finite, s²: the square of the time needed for each target.
        which: (p, t) int: the target at each moment of each trajectory.
        have: (p, t), seconds, above 0: the available time.
        worst: (p, t): cost of a second of lateness; only the most costly moment of a trajectory counts.
        each: (p, t): cost of being late at all.
    """
    cost = np.zeros(efforts.shape[1])
    greatest = np.empty(len(cost), np.float32)
    summed = np.empty(len(cost), np.float32)

    for p in range(which.shape[0]):
        for c in range(len(cost)):
            greatest[c] = summed[c] = 0.0
        for t in range(which.shape[1]):
            time = have[p, t]
            target = which[p, t]
            for c in range(len(cost)):
                need = efforts[target, c] * efforts[target, c]
                both = need + time * time * time * time
                greatest[c] = max(greatest[c], worst[p, t] * (np.sqrt(np.sqrt(both)) - time))
                summed[c] += each[p, t] * need / both
        for c in range(len(cost)):
            cost[c] += greatest[c] + summed[c]
    return cost
