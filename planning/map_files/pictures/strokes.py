"""Measures and filters strokes on a raster. Masks are (h, w) bool, and lengths are in cells."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, TypeVar

import numpy as np
import shapely
from numpy.typing import NDArray
from scipy import ndimage
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools, Floats

_DIRECTIONS: Final = 60
_BROADEST_M: Final = 0.6

_Value = TypeVar("_Value", bound=np.generic)


class Blots:
    """The connected parts of a mask. Arrays have an entry for each part, and entry 0 is for the background.

    Args:
        mask: the cells.
        diagonal: whether cells that meet in a corner are connected. Use True for ink, and False for paper.

    Attributes:
        labels: (h, w) int, the part of each cell.
        areas: (n + 1,) int, the number of cells of each part.
        corners: (n + 1, 2) int, first row and column of the bounding box.
        spans: (n + 1, 2) int, height and width of the bounding box.
        lengths: (n + 1,) float, the diagonal of the bounding box.
    """

    def __init__(self, mask: Bools, *, diagonal: bool = True) -> None:
        self.labels, count = ndimage.label(mask, structure=np.ones((3, 3)) if diagonal else None)
        self._boxes = [(slice(0, 0), slice(0, 0)), *ndimage.find_objects(self.labels)]
        self.areas = np.bincount(self.labels[mask], minlength=count + 1)
        self.corners = np.array([[side.start for side in box] for box in self._boxes])
        self.spans = np.array([[side.stop - side.start for side in box] for box in self._boxes])
        self.lengths: Floats = np.hypot(*self.spans.T)

    def cells(self, chosen: Bools) -> Bools:
        """The mask of the parts that are chosen, (n + 1,) bool."""
        chosen = chosen & (self.areas > 0)
        if (parts := np.flatnonzero(chosen)).size > 200 or self.spans[parts].prod(axis=1).sum() > self.labels.size:
            return np.asarray(chosen[self.labels])
        mask = np.zeros(self.labels.shape, dtype=np.bool_)
        for part in parts.tolist():  # ten times as fast as a look-up for each cell
            mask[self._boxes[part]] |= self.labels[self._boxes[part]] == part
        return mask

    def shares(self, mask: Bools) -> Floats:
        """Return the share of each part that lies in a mask: (n + 1,) float."""
        return np.asarray(np.bincount(self.labels[mask], minlength=len(self.areas)) / np.maximum(self.areas, 1))

    def at_border(self) -> Bools:
        """(n + 1,) bool: which parts touch the border of the mask."""
        border = [self.labels[0], self.labels[-1], self.labels[:, 0], self.labels[:, -1]]
        return np.isin(np.arange(len(self.areas)), np.concatenate(border))

    def around(self, part: int, margin: int = 0) -> tuple[tuple[slice, slice], Bools]:
        """The bounding box of a part with a margin, and the part's mask within it."""
        rows, columns = (slice(max(side.start - margin, 0), side.stop + margin) for side in self._boxes[part])
        return (rows, columns), self.labels[rows, columns] == part

    def hull(self, part: int) -> BaseGeometry:
        """The convex hull of a part; x is the column, y the row."""
        (rows, columns), mask = self.around(part)
        ends = np.concatenate([mask.argmax(axis=1), mask.shape[1] - mask[:, ::-1].argmax(axis=1)]) + columns.start
        return shapely.LineString(np.column_stack([ends, np.tile(np.arange(rows.start, rows.stop), 2)])).convex_hull


def _shifts(mask: Bools, width: int, sign: int) -> Iterator[Bools]:
    """Yield a shifted copy of the mask for each cell of a disc."""
    offsets = np.arange(width) - (width - 1) / 2
    padded = np.pad(mask, width)
    for row, column in sign * (np.argwhere(np.hypot(*np.meshgrid(offsets, offsets)) <= width / 2) - width // 2) + width:
        yield padded[row : row + mask.shape[0], column : column + mask.shape[1]]


def at_least(mask: Bools, width: int) -> Bools:
    """Return the strokes that are at least ``width`` wide: an opening by a disc, several times faster than scipy's."""
    core = np.ones_like(mask)
    wide = np.zeros_like(mask)
    for shifted in _shifts(mask, width, 1):
        core &= shifted
    for shifted in _shifts(core, width, -1):
        wide |= shifted
    return wide


def grown(mask: Bools, reach: int) -> Bools:
    """Dilate a mask: add all cells that are at most ``reach`` rows and columns away."""
    return swept(mask, reach, np.logical_or)


def opened(mask: Bools, reach: int) -> Bools:
    """The parts of a mask that hold a square of ``2 * reach + 1`` cells."""
    return grown(~grown(~mask, reach), reach)


def closed(mask: Bools, reach: int) -> Bools:
    """Close a mask: fill the gaps that hold no square of ``2 * reach + 1`` cells."""
    return ~opened(~mask, reach)


def swept(values: NDArray[_Value], reach: int, pick: np.ufunc) -> NDArray[_Value]:
    """The greatest or least of the values (h, w) within some rows and columns of each cell, in O(log reach) passes."""
    values, spare = values.copy(), np.empty(values.shape, values.dtype)
    for lines, shifted in ((values, spare), (values.T, spare.T)):
        done = 0
        while done < reach:
            step = min(done + 1, reach - done)
            pick(lines[step:], lines[:-step], out=shifted[step:])
            shifted[:step] = lines[:step]
            pick(shifted[:-step], shifted[step:], out=lines[:-step])
            lines[-step:] = shifted[-step:]
            done += step
    return values


def coarse(mask: Bools, step: int) -> Bools:
    """The mask in cells that are ``step`` times as wide. A cell is set if any part of it is."""
    padded = np.pad(mask, [(0, -side % step) for side in mask.shape])
    rows = np.logical_or.reduce([padded[first::step] for first in range(step)])
    return np.asarray(np.logical_or.reduce([rows[:, first::step] for first in range(step)]))


def straight(mask: Bools, among: Bools, length: int) -> Bools:
    """Return the cells of all straight lines of ``length`` cells that lie in ``mask``, with a middle in ``among``."""
    half = length // 2
    padded = np.pad(mask, half)
    flat = padded.ravel()
    found = np.zeros(padded.size, dtype=np.bool_)
    middles = np.flatnonzero(np.pad(among, half))
    steps = np.array(sorted(range(-half, half + 1), key=lambda step: -abs(step)))  # most lines fail at their ends
    for angle in np.arange(_DIRECTIONS) * np.pi / _DIRECTIONS:
        offsets = (np.rint(steps * np.sin(angle)) * padded.shape[1] + np.rint(steps * np.cos(angle))).astype(np.int64)
        left = middles
        for offset in offsets:
            left = left[flat[left + offset]]
            if not len(left):
                break
        else:
            for offset in offsets:
                found[left + offset] = True
    return found.reshape(padded.shape)[half : half + mask.shape[0], half : half + mask.shape[1]]


def usual_width(mask: Bools) -> float:
    """Return the mean width of the strokes of a mask: twice their area, divided by the length of their outline."""
    outline = np.count_nonzero(mask[1:] != mask[:-1]) + np.count_nonzero(mask[:, 1:] != mask[:, :-1])
    return 2 * int(np.count_nonzero(mask)) / max(int(outline), 1)


def pen_width(mask: Bools, cell_m: float, share: float) -> float:
    """Return a quantile of the strokes' widths, in cells. ``share`` of the total stroke length is at most this wide."""
    cuts = []
    for lines in (mask[::3], mask[:, ::3].T):
        edges = np.flatnonzero(np.diff(lines, axis=1, prepend=False, append=False))
        cuts.append(edges[1::2] - edges[::2])
    widths = np.concatenate(cuts)
    widths = widths[widths * cell_m < _BROADEST_M]
    return float(np.quantile(widths, share)) if len(widths) else _BROADEST_M / cell_m
