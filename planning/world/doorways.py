"""Tells from a floor's walls alone whether a position is in a door. It serves words for people, and no plan.

A door has a *jamb*: the short end of a wall, with a gap of a door's width before it. A gap at the end of a shelf looks
the same. The door of a map whose walls have ragged ends is not found.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.environment.environment import Environment

THICKEST_M: Final = 0.6
"""The end of a thicker wall is no jamb."""

LEAST_WALL: Final = 1.5
"""One side of the wall is at least so many times as long as its end. That leaves pillars out."""

NARROWEST_M, WIDEST_M = 0.5, 1.8

BESIDE_M: Final = 0.4
"""A body whose centre is so near to the gap is in it."""


def is_in_door(floor: Environment, position: tuple[float, float]) -> bool:
    """Whether a position (metres, map frame) is in a door of a floor. O(walls)."""
    walls, after = floor.walls, floor.successors
    along = walls[:, 1] - walls[:, 0]
    lengths_m = np.hypot(*along.T)
    sides_m = lengths_m[after]
    sides_m[after] = np.maximum(sides_m[after], lengths_m)
    ends = floor.is_reflex & floor.is_reflex[after] & (lengths_m <= np.minimum(THICKEST_M, sides_m / LEAST_WALL))
    for wall in np.flatnonzero(ends & (np.hypot(*(walls[:, 0] - position).T) < WIDEST_M + THICKEST_M)).tolist():
        middle, (dx, dy) = walls[wall].mean(axis=0), along[wall] / lengths_m[wall]
        outward, arm = np.array([-dy, dx]), position - middle
        if abs(arm @ (dx, dy)) > 0.5 * lengths_m[wall] + BESIDE_M or not 0.0 < arm @ outward < WIDEST_M:
            continue
        targets = middle + np.outer((max(NARROWEST_M, arm @ outward), WIDEST_M), outward)
        is_open, is_too_wide = np.asarray(floor.line_of_sight(middle + 0.01 * outward, targets))
        if is_open and not is_too_wide:
            return True
    return False
