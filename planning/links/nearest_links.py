"""Finds the most similar measured link for each of many links."""

from __future__ import annotations

import numpy as np

from planning.arrays import Floats, Ints
from planning.kernel import kernel


@kernel
def find_nearest_links(starts_m: Floats, ends_m: Floats, within_m: float) -> tuple[Ints, Floats]:
    """For the link from each of m starts to each of n ends: the nearest of r known links, and its distance. O(r m n).

    The distance between two links is the root of the sum of the squared distances of their starts and of their ends.

    Args:
        starts_m: (r, m): the distance from the start of each known link to each start.
        ends_m: (r, n): the distance from the end of each known link to each end.
        within_m: a link that is farther away does not count.

    Returns:
        (m, n) each. Where no link counts, the row is -1 and the distance ``within_m``. In a tie, the first link wins.
    """
    rows = np.full((starts_m.shape[1], ends_m.shape[1]), -1, np.int64)
    squares = np.full(rows.shape, within_m**2)
    for row in range(len(starts_m)):
        for i in range(rows.shape[0]):
            if starts_m[row, i] < within_m:
                for j in range(rows.shape[1]):
                    square = starts_m[row, i] ** 2 + ends_m[row, j] ** 2
                    if square < squares[i, j]:
                        rows[i, j] = row
                        squares[i, j] = square
    return rows, np.sqrt(squares)
