"""Separates walls from the arcs that show how doors swing. Many architects draw both on one layer."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np

from planning.arrays import Floats

_LEAF_WIDTHS_M: Final = (0.5, 1.5)
"""Least and greatest width of a door's leaf."""
_HINGE_M: Final = 0.1
"""A corner of the leaf, or of the wall beside it, lies within this distance of the centre of a swing."""
_ARC_TOLERANCE_M: Final = 0.03
"""Greatest deviation of a swing from a quarter circle."""


def without_swings(lines: Sequence[Floats]) -> list[Floats]:
    """Return the lines without the quarter circles that are as wide as a door and have a hinge at their centre.

    Args:
        lines: polylines, each (n, 2) metres.

    Complexity: O(n) for each such quarter circle, with n corners of all lines.
    """
    corners = np.concatenate(lines)
    return [line for line in lines if not _is_swing(line, corners)]


def _is_swing(line: Floats, corners: Floats) -> bool:
    if len(line) < 4:
        return False
    chord = line[-1] - line[0]
    width_m = float(np.hypot(*chord)) / np.sqrt(2)
    if not _LEAF_WIDTHS_M[0] <= width_m <= _LEAF_WIDTHS_M[1]:
        return False
    across = np.array([-chord[1], chord[0]]) / 2
    for centre in (line[0] + chord / 2 + across, line[0] + chord / 2 - across):
        if (np.abs(np.hypot(*(line - centre).T) - width_m) < _ARC_TOLERANCE_M).all():
            return bool((np.hypot(*(corners - centre).T) < _HINGE_M).any())
    return False
