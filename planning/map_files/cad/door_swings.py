"""Tells the arcs with which plans show how doors swing from walls: many offices draw both on one layer."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np

from planning.arrays import Floats

_DOORS_M: Final = (0.5, 1.5)
"""How wide the leaf of a door is."""
_HINGE_M: Final = 0.1
"""A corner of the leaf, or of the wall beside it, lies within this distance of the centre of a swing."""
_ROUND_M: Final = 0.03
"""How exactly a swing is a quarter of a circle."""


def without_swings(lines: Sequence[Floats]) -> list[Floats]:
    """Lines without quarters of circles that are as wide as a door, and have a hinge in their centre.

    Args:
        lines: polylines, each (n, 2) metres.

    Complexity: O(n) for each such quarter, with n corners of all lines.
    """
    corners = np.concatenate(lines)
    return [line for line in lines if not _is_swing(line, corners)]


def _is_swing(line: Floats, corners: Floats) -> bool:
    if len(line) < 4:
        return False
    chord = line[-1] - line[0]
    width_m = float(np.hypot(*chord)) / np.sqrt(2)
    if not _DOORS_M[0] <= width_m <= _DOORS_M[1]:
        return False
    across = np.array([-chord[1], chord[0]]) / 2
    for centre in (line[0] + chord / 2 + across, line[0] + chord / 2 - across):
        if (np.abs(np.hypot(*(line - centre).T) - width_m) < _ROUND_M).all():
            return bool((np.hypot(*(corners - centre).T) < _HINGE_M).any())
    return False
