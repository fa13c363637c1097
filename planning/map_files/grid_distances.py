"""Euclidean distances between the cells of a grid, from centre to centre, in cells."""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.kernel import borrowing, callee, kernel


def measure_depths(free: Bools) -> Floats:
    """Return the distance (h, w) from each cell to the nearest cell that is not free. No cell beyond the grid is free.

    The distances are exact. They are found along the columns first, and then along the rows, in O(h w). (After
    A. Meijster, J. B. T. M. Roerdink and W. H. Hesselink, 2000, doi:10.1007/0-306-47025-X_36.)
    """
    depths = np.pad(free, 1).astype(np.float64, order="C")
    _measure_depths(depths, np.empty(depths.shape[1]), np.empty((depths.shape[1], 2), dtype=np.int64))
    return depths[1:-1, 1:-1]


def find_near(cells: Bools, radius: float) -> Bools:
    """Return which cells (h, w) are within a radius of one of the given cells (h, w). O(h w radius)."""
    height, width = cells.shape
    near = np.zeros_like(cells)
    widened = cells.copy()
    aside = 1
    for up in range(min(int(radius), height - 1), -1, -1):  # the rows of a disc, from the narrowest to the widest
        while aside < width and math.sqrt(aside * aside + up * up) <= radius:
            widened[:, aside:] |= cells[:, :-aside]
            widened[:, :-aside] |= cells[:, aside:]
            aside += 1
        near[up:] |= widened[: height - up]
        near[: height - up] |= widened[up:]
    return near


@borrowing
@kernel
def _measure_depths(depths: Floats, squares: Floats, envelope: Ints) -> None:
    """Replace each 1 of a grid (h, w) with a border of 0 by its distance from the nearest 0.

    ``squares`` (w,) and ``envelope`` (w, 2) are room to work in.
    """
    height, width = depths.shape
    for row in range(1, height):
        for column in range(width):
            depths[row, column] *= depths[row - 1, column] + 1.0

    for row in range(height - 2, 0, -1):
        for column in range(width):
            depths[row, column] = min(depths[row, column], depths[row + 1, column] + 1.0)

    for row in range(1, height - 1):
        for column in range(width):
            squares[column] = depths[row, column] * depths[row, column]
        last = _find_envelope(squares, envelope)
        for column in range(width - 1, 0, -1):
            depths[row, column] = math.sqrt(_square_via(squares, envelope[last, 0], column))
            if column == envelope[last, 1]:
                last -= 1


@borrowing
@callee
def _find_envelope(squares: Floats, envelope: Ints) -> int:
    """List the columns that hold the nearest 0 of some cell in a row, each with the first such cell, left to right.

    Args:
        squares: (w,), the squared distance from each cell of the row to the nearest 0 in its column. The first is 0.
        envelope: (w, 2), takes the list.

    Returns:
        The index of the list's last entry.
    """
    last = 0
    envelope[0, 0] = 0
    envelope[0, 1] = 0
    for column in range(1, len(squares)):
        before, first = envelope[last]
        while _square_via(squares, before, first) > _square_via(squares, column, first):
            last -= 1
            before, first = envelope[last]

        equal_at = (column * column - before * before + squares[column] - squares[before]) / (2 * (column - before))
        if equal_at < len(squares) - 1:
            last += 1
            envelope[last, 0] = column
            envelope[last, 1] = int(equal_at) + 1
    return last


@borrowing
@callee
def _square_via(squares: Floats, column: int, cell: int) -> float:
    """The squared distance from a cell of the row to the nearest 0 in a column."""
    square: float = (cell - column) * (cell - column) + squares[column]
    return square
