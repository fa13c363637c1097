"""From ways to efforts, and from efforts to how late a team is: both for each move of a robot, so they are kernels."""

from __future__ import annotations

import numpy as np

from planning.arrays import Float32s, Floats, Ints
from planning.kernel import kernel


@kernel
def square_times(ways: Float32s, rows: Ints, columns: Ints, before: Floats, set_off: float, speed: float) -> Float32s:
    """The squares of the times, s², that some ways take: (c, n). O(c n).

    Args:
        ways: a table of lengths, metres.
        rows: (c,) int: of that table.
        columns: (n,) int; -1: there is no such way.
        before: (c,) float, metres: what is left to drive before the ways of each row begin.
        set_off: metres that it counts to set off at all; less for ways below a metre.
        speed: m/s.
    """
    squares = np.empty((len(rows), len(columns)), np.float32)
    for c in range(len(rows)):
        for p in range(len(columns)):
            length = ways[rows[c], columns[p]] if columns[p] >= 0 else np.inf
            squares[c, p] = (length + set_off * min(length, 1.0) + before[c]) ** 2 * (1.0 / speed**2)
    return squares


@kernel
def weigh_lateness(efforts: Float32s, which: Ints, have: Float32s, worst: Float32s, each: Float32s) -> Floats:
    """The price (c,) of needing more time than there is, summed over p walks of t moments. O(c p t).

    Both measures are rounded off, since to be only just in time is a risk.

    Args:
        efforts: (M, c), finite, s²: the square of the time needed for each target.
        which: (p, t) int: the target at each moment of each walk.
        have: (p, t), seconds, above 0: the time that there is.
        worst: (p, t): price of a second of lateness; only the dearest moment of a walk counts.
        each: (p, t): price of being late at all.
    """
    price = np.zeros(efforts.shape[1])
    dearest = np.empty(len(price), np.float32)
    summed = np.empty(len(price), np.float32)
    for p in range(which.shape[0]):
        for c in range(len(price)):
            dearest[c] = summed[c] = 0.0
        for t in range(which.shape[1]):
            time = have[p, t]
            target = which[p, t]
            for c in range(len(price)):
                need = efforts[target, c] * efforts[target, c]
                both = need + time * time * time * time
                dearest[c] = max(dearest[c], worst[p, t] * (np.sqrt(np.sqrt(both)) - time))
                summed[c] += each[p, t] * need / both
        for c in range(len(price)):
            price[c] += dearest[c] + summed[c]
    return price
