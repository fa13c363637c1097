"""Computes a lower bound on the corners of a grid's outline, far faster than tracing the outline.

A *core* cell is a free cell that is farther from the walls than the tolerance. A *solid* cell is neither free nor part
of a speck of noise. The outline (:mod:`planning.map_files.grid_outline`) contains all core cells and no solid cell.

Take an L of core cells, with a solid cell midway between the two ends of the L. Then the triangle that the L spans
contains a corner of the outline. Otherwise each part of the floor in the triangle would be convex, and the part with
the L would contain the solid cell too. The same is true of an L of solid cells with a core cell between its ends.
Disjoint triangles contain different corners, so the number of such triangles is a lower bound. This bound includes all
corners of pillars and rooms, and one of the two corners at the end of a thin wall.

The count takes some dozens of bitwise operations on the whole grid. To speed them up, the grid is cut into eight bands
of rows, and each byte holds one cell of every band. Eight cells then cost as much as one.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Bytes, Ints

_BANDS: Final = 8
"""Number of bands into which a grid is cut: one for each bit of a byte."""
_HALO: Final = 32
"""Number of extra rows that a band includes from its neighbours, above and below. The number must be even."""

_STRIP: Final = 32
"""Number of rows that are processed together."""


def count_cell_corners(free: Bools) -> int:
    """Count the corners of the cell-by-cell outlines of free cells (h, w). O(h w), some hundredths of a second."""
    count = 0
    for first in range(0, len(free) - 1, _STRIP):  # a strip fits into the processor's cache, and needs no new memory
        rows = free[first : first + _STRIP + 1]
        turns = rows[:-1] ^ rows[1:]
        count += int(np.count_nonzero(turns[:, :-1] ^ turns[:, 1:]))
    return count


def count_sure_corners(free: Bools, tolerance: float, speck: float, cell: tuple[int, int] | None, enough: int) -> int:
    """A lower bound of the number of corners that the outline of a grid's floor will have. O(h w).

    Args:
        free: (h, w) bool, the free cells, with specks.
        tolerance: the tolerance of the outline, in cells; at least 1.
        speck: the greatest number of cells in a speck.
        cell: (row, column) of a cell on the floor. If None, the floor is the largest part of the free cells.
        enough: counting stops above this number. The result is 0 if a first count over the whole grid does not exceed
            this number.
    """
    reach = math.floor(tolerance)
    side = 2 * reach + 5  # a perfect corner needs two cells less, but the extra cells find many more corners in scans
    if len(free) < 2 * _BANDS * _HALO < free.shape[1]:  # low bands would consist mostly of their halos
        free = free.T
        cell = cell and (cell[1], cell[0])

    packed = _pack(free)
    core = _core(packed, reach)
    solid = _solid(packed, speck)
    bends = np.concatenate((_bends(core, solid, side, True), _bends(solid, core, side, False)))
    if len(bends) <= enough:
        return 0

    # Each core cell is surrounded by free cells. So core cells in blocks that share a side are in the same part.
    blocks = _Parts(_blocks(core))
    floor = blocks.largest if cell is None else blocks.at(np.array([cell]) // 2)[0]
    if cell is None and 2 * 4 * blocks.sizes[floor] <= np.bitwise_count(~solid[_HALO:-_HALO]).sum(dtype=np.int64):
        return 0  # another part may be larger
    of_floor = blocks.at(bends[:, 2:] // 2) == floor
    return _count_apart(bends[of_floor, 0], bends[of_floor, 1], side, enough) if floor >= 0 else 0


class _Parts:
    """Labels the components of some cells (h, w) that are connected by sides.

    The result equals that of scipy.ndimage.label, whose import takes longer than all the work here. Runs of cells in a
    row are joined with the runs that they touch in the row above.
    """

    def __init__(self, cells: Bools) -> None:
        self._width = cells.shape[1] + 1  # no run goes on in the next row
        padded = np.zeros((len(cells), self._width), dtype=np.bool_)
        padded[:, :-1] = cells
        turns = np.flatnonzero(np.diff(padded.ravel(), prepend=False))
        self._first = turns[::2]
        self._beyond = turns[1::2]

        # List each pair of a run and a run that it touches in the row above.
        touched = np.searchsorted(self._beyond, self._first - self._width, side="right")
        count = np.searchsorted(self._first, self._beyond - self._width) - touched
        one = np.repeat(np.arange(len(count)), count)
        other = np.arange(len(one)) + np.repeat(touched - np.cumsum(count) + count, count)

        # Union-find, on all pairs at once.
        self._part = np.arange(len(count))
        while len(one):
            ends = np.sort(self._part[[one, other]], axis=0)
            apart = ends[0] < ends[1]
            one = one[apart]
            other = other[apart]
            np.minimum.at(self._part, ends[1, apart], ends[0, apart])
            while (self._part != (joined := self._part[self._part])).any():
                self._part = joined

        self.sizes = np.bincount(self._part, weights=self._beyond - self._first, minlength=1)
        """Number of cells of each part."""
        self.largest = int(self.sizes.argmax())

    def at(self, cells: Ints) -> Ints:
        """Return the component (n,) of cells (n, 2), given by row and column; -1 for a cell in no component."""
        places = cells[:, 0] * self._width + cells[:, 1]
        run = np.searchsorted(self._first, places, side="right") - 1
        inside = (run >= 0) & (places < np.append(self._beyond, 0)[run])
        return np.where(inside, np.append(self._part, 0)[run], -1)


def _pack(free: Bools) -> Bytes:
    """The cells of a grid as bits: bit k of the byte (i, j) is the cell (i + k n, j), for bands of n rows.

    Each band has some rows of its neighbours above and below it. Nothing is free beyond the grid.
    """
    height = 2 * math.ceil(len(free) / (2 * _BANDS))
    width = 2 * math.ceil(free.shape[1] / 2)  # blocks are two cells wide
    packed = np.zeros((height + 2 * _HALO, width), dtype=np.uint8)
    for band in range(_BANDS):
        first = band * height - _HALO
        rows = free[max(first, 0) : first + len(packed)].view(np.uint8)
        packed[max(-first, 0) : max(-first, 0) + len(rows), : free.shape[1]] |= rows << band
    return packed


def _core(free: Bytes, reach: int) -> Bytes:
    """Return the cells around which a square is entirely free. The square reaches ``reach`` cells to each side."""
    core = np.zeros_like(free)
    full = _runs(_runs(free, 2 * reach + 1, 0), 2 * reach + 1, 1)
    core[reach : reach + len(full), reach : reach + full.shape[1]] = full
    return core


def _solid(free: Bytes, speck: float) -> Bytes:
    """Return the cells of all rectangles that are larger than a speck and contain no free cell."""
    solid = np.zeros_like(free)
    across = math.isqrt(int(speck)) + 1
    along = int(speck) + 1
    for height, width in {(across, across), (1, along), (along, 1)}:
        full = _runs(_runs(~free, height, 0), width, 1)
        padded = np.pad(~full, ((height - 1,) * 2, (width - 1,) * 2), constant_values=255)
        if full.size:
            solid |= ~_runs(_runs(padded, height, 0), width, 1)
    return solid


def _runs(cells: Bytes, length: int, axis: int) -> Bytes:
    """Mark the cells at which ``length`` successive set cells begin, along an axis.

    In the result, that axis is shorter by ``length - 1``, or empty.
    """
    have = 1
    cells = np.moveaxis(cells, axis, 0)
    while have < length:
        step = min(have, length - have)
        cells = cells[:-step] & cells[step:]
        have += step
    return np.moveaxis(cells, 0, axis)


def _blocks(core: Bytes) -> Bools:
    """Which squares of two by two cells of the grid have a core cell."""
    pairs = core[_HALO:-_HALO:2] | core[_HALO + 1 : -_HALO : 2]
    blocks = pairs[:, ::2] | pairs[:, 1::2]
    return np.concatenate([(blocks & (1 << band)) != 0 for band in range(_BANDS)])


def _bends(path: Bytes, middle: Bytes, side: int, path_is_core: bool) -> Ints:
    """Find the squares with an L of ``path`` cells along two sides, and a ``middle`` cell at the centre.

    Returns:
        (n, 4) int: row and column of the square's first cell, and of one of its core cells, in the grid.
    """
    across = _runs(path, side, 1)
    down = _runs(path, side, 0)
    height = len(down)
    width = across.shape[1]
    half = side // 2
    last = side - 1

    bends = middle[half : half + height, half : half + width] & (across[:height] | across[last:])
    bends &= down[:, :width] | down[:, last:]
    rows, columns = np.divmod(np.flatnonzero(bends), max(width, 1))

    found = []
    for band in range(_BANDS):
        bit = np.uint8(1 << band)
        in_band = (bends[rows, columns] & bit != 0) & (rows >= _HALO) & (rows < len(path) - _HALO)
        row = rows[in_band]
        column = columns[in_band]
        below = right = half
        if path_is_core:
            below = last * (across[row, column] & bit == 0)
            right = last * (down[row, column] & bit == 0)
        first = band * (len(path) - 2 * _HALO) - _HALO
        found.append(np.stack((row + first, column, row + first + below, column + right), axis=1))
    return np.concatenate(found)


def _count_apart(rows: Ints, columns: Ints, side: int, enough: int) -> int:
    """Count the squares, skipping each square that overlaps a counted one. The result is at most ``enough`` + 1.

    Args:
        rows: (n,) int, the row of each square's first cell.
        columns: (n,) int, the column of that cell.
        side: the side of every square, in cells.
        enough: counting stops above this number.
    """
    count = 0
    width = int(columns.max(initial=0)) + 2 * side
    latest = [-side] * width  # for each column, the row of the last counted square that blocks this column
    for place in np.sort(rows * width + columns + side).tolist():
        row, column = divmod(place, width)
        if row - latest[column] >= side:
            latest[column - side + 1 : column + side] = [row] * (2 * side - 1)
            count += 1
            if count > enough:
                break
    return count
