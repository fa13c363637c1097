"""Measures and filters strokes on a raster. Masks are (h, w) bool, and lengths are in cells."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

import numpy as np
import shapely
from scipy import ndimage

from planning.arrays import Bools, Floats

_DIRECTIONS: Final = 60


class Blots:
    """The connected parts of a mask. Arrays have an entry for each part, and entry 0 is for the background.

    Args:
        mask: the cells.
        diagonal: whether cells that meet in a corner are connected, as ink is and paper is not.

    Attributes:
        labels: (h, w) int, the part of each cell.
        areas: (n + 1,) int, cells.
        spans: (n + 1, 2) int, height and width of the bounding box.
        lengths: (n + 1,) float, its diagonal.
    """

    def __init__(self, mask: Bools, *, diagonal: bool = True) -> None:
        self.labels, count = ndimage.label(mask, structure=np.ones((3, 3)) if diagonal else None)
        self._boxes = [(slice(0, 0), slice(0, 0)), *ndimage.find_objects(self.labels)]
        self.areas = np.bincount(self.labels[mask], minlength=count + 1)
        self.spans = np.array([[side.stop - side.start for side in box] for box in self._boxes])
        self.lengths: Floats = np.hypot(*self.spans.T)

    def cells(self, chosen: Bools) -> Bools:
        """The mask of the parts that are chosen, (n + 1,) bool."""
        return np.asarray((chosen & (self.areas > 0))[self.labels])

    def shares(self, mask: Bools) -> Floats:
        """(n + 1,) float: how much of each part lies in a mask."""
        return np.asarray(np.bincount(self.labels[mask], minlength=len(self.areas)) / np.maximum(self.areas, 1))

    def around(self, part: int, margin: int = 0) -> tuple[tuple[slice, slice], Bools]:
        """The bounding box of a part with a margin, and the part's mask within it."""
        rows, columns = (slice(max(side.start - margin, 0), side.stop + margin) for side in self._boxes[part])
        return (rows, columns), self.labels[rows, columns] == part

    def hull(self, part: int) -> shapely.Geometry:
        """The convex hull of a part; x is the column, y the row."""
        (rows, columns), mask = self.around(part)
        ends = np.concatenate([mask.argmax(axis=1), mask.shape[1] - mask[:, ::-1].argmax(axis=1)]) + columns.start
        return shapely.LineString(np.column_stack([ends, np.tile(np.arange(rows.start, rows.stop), 2)])).convex_hull


def _shifts(mask: Bools, width: int, sign: int) -> Iterator[Bools]:
    """The mask, shifted to each cell of a disc."""
    offsets = np.arange(width) - (width - 1) / 2
    padded = np.pad(mask, width)
    for row, column in sign * (np.argwhere(np.hypot(*np.meshgrid(offsets, offsets)) <= width / 2) - width // 2) + width:
        yield padded[row : row + mask.shape[0], column : column + mask.shape[1]]


def at_least(mask: Bools, width: int) -> Bools:
    """The strokes that are at least so wide: an opening by a disc, several times as fast as that of scipy."""
    core, wide = np.ones_like(mask), np.zeros_like(mask)
    for shifted in _shifts(mask, width, 1):
        core &= shifted
    for shifted in _shifts(core, width, -1):
        wide |= shifted
    return wide


def grown(mask: Bools, reach: int) -> Bools:
    """The mask with all cells that are at most so many rows and columns away."""
    return np.asarray(ndimage.maximum_filter(mask, 2 * reach + 1))


def straight(mask: Bools, among: Bools, length: int) -> Bools:
    """The cells on straight lines of a length that lie within a mask and have their middle ``among`` some cells."""
    half = length // 2
    padded = np.pad(mask, half)
    flat, found = padded.ravel(), np.zeros(padded.size, dtype=np.bool_)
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
    """The mean width of the strokes of a mask: twice their area by their outline."""
    outline = np.count_nonzero(mask[1:] != mask[:-1]) + np.count_nonzero(mask[:, 1:] != mask[:, :-1])
    return 2 * int(np.count_nonzero(mask)) / max(int(outline), 1)
