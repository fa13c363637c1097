"""Finds letters whose strokes are as thick as walls.

Masks are (h, w) bool, and ``cell_m`` is the side of their cells.
"""

from __future__ import annotations

from typing import Final

import numpy as np
from scipy import ndimage
from scipy.sparse import coo_array
from scipy.sparse.csgraph import connected_components
from scipy.spatial import KDTree

from planning.arrays import Bools
from planning.map_files.pictures.strokes import Blots, grown, opened

_LETTER_GAP_M: Final = 0.3
_SMALL_LETTER_M: Final = (0.6, 1.5)
"""Greatest height and length of a stroke of small print."""
_COLUMN_M: Final = 0.35
"""Side of a square that fits into a column, but into no small letter."""
_LARGE_LETTERS_M: Final = (0.3, 2.0)
"""Least and greatest height of large letters."""
_WIDEST_GAP_M: Final = 0.5
"""Greatest gap between two letters of a word. Pieces of wall are at least a door apart."""
_MOST_INK: Final = 0.65
"""Greatest share of its bounding box that a word covers. A row of columns or a dashed wall covers more."""


def small_print(marks: Bools, broad: Bools, cell_m: float) -> Bools:
    """Return the broad cells of small marks that stand close to finer marks.

    Such marks are bold or blurred letters, and not columns.
    """
    groups = Blots(grown(marks, round(_LETTER_GAP_M / 2 / cell_m)))
    letters, count = ndimage.label(marks, np.ones((3, 3)))
    group_of = np.zeros(count + 1, dtype=np.int64)
    group_of[letters[marks]] = groups.labels[marks]
    is_word = np.bincount(group_of, minlength=len(groups.areas)) >= 3
    is_word |= groups.shares(marks & broad) < 0.8 * groups.shares(marks)
    strokes = Blots(marks & broad)
    height_m, length_m = _SMALL_LETTER_M
    low = strokes.cells((strokes.spans.min(axis=1) * cell_m < height_m) & (strokes.lengths * cell_m < length_m))
    return marks & grown(low, 1) & groups.cells(is_word) & ~opened(marks, round(_COLUMN_M / 2 / cell_m))


def large_print(blots: Blots, cell_m: float) -> Bools:
    """Return the horizontal and vertical words: blots of one height that stand close together on one line."""
    return blots.cells(_in_words(blots, 0, cell_m) | _in_words(blots, 1, cell_m))


def _in_words(blots: Blots, up: int, cell_m: float) -> Bools:
    """Return a mask (n + 1,) of the blots that are letters of a word. The letters stand upright along axis ``up``."""
    heights = blots.spans[:, up]
    widths = blots.spans[:, 1 - up]
    is_letter = (heights * cell_m > _LARGE_LETTERS_M[0]) & (heights * cell_m < _LARGE_LETTERS_M[1])
    is_letter &= widths < 3 * heights  # blurred letters run together
    parts = np.flatnonzero(is_letter)
    if len(parts) < 3:
        return np.zeros_like(is_letter)

    # Link each letter to the next one on its line.
    height = heights[parts]
    width = widths[parts]
    top = blots.corners[parts, up]
    left = blots.corners[parts, 1 - up]
    foot = top + height
    gaps = np.minimum(0.5 * height, _WIDEST_GAP_M / cell_m)
    starts, ends = (np.column_stack([along, top + height / 2]) for along in (left, left + width))
    after = np.asarray(KDTree(starts).query(ends, k=3)[1])
    before = np.broadcast_to(np.arange(len(parts))[:, None], after.shape)
    is_next = (np.abs(left[after] - (left + width)[before]) < gaps[before]) & (after != before)
    is_next &= np.abs(top[after] - top[before]) + np.abs(foot[after] - foot[before]) < 0.4 * height[before]

    # A word is a component of these links with enough letters and little ink.
    links = coo_array((np.ones(is_next.sum()), (before[is_next], after[is_next])), shape=(len(parts), len(parts)))
    word = connected_components(links, directed=False)[1]
    inked = np.bincount(word, blots.areas[parts]) / np.bincount(word, height * width)
    letters = np.bincount(word, np.maximum(1.0, np.ceil(width / height)))
    is_letter[parts] = ((np.bincount(word) >= 2) & (letters >= 3) & (inked < _MOST_INK))[word]
    return np.asarray(is_letter)
