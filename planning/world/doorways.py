"""Finds the doors of a floor from its walls alone. Robots keep out of them, and reports name them.

A door has a *jamb*: the short end of a wall, with a gap of a door's width in front of it. Two other gaps look the same,
and also count as doors: a gap at the end of a shelf, and the only gap beside a box in a corridor. A bump in a rough
wall is no jamb. Doors between walls with ragged ends are not found.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from functools import lru_cache
from typing import Final

import numpy as np
from scipy.spatial import KDTree

from planning.arrays import Bools, Floats
from planning.environment.environment import Environment

THICKEST_M: Final = 0.6
"""Greatest thickness of a wall whose end counts as a jamb."""

LEAST_WALL: Final = 1.5
"""The end of a wall is a jamb only if one side of the wall is at least this many times as long as the end. So pillars
do not count."""

JUTS_M: Final = 0.3
"""Least distance by which the end of a wall juts out. A shorter end is a bump in a rough wall, unless a second jamb
faces it, as in a door frame."""

FLANK_M: Final = 0.15
"""Distance beside the end of a wall at which it is measured how far the end juts out."""

FACING_M: Final = 0.05
"""Two jambs face each other if the middles of their gaps are within this distance."""

BOX_M = 1.2
BOX_GAP_M = 1.0
"""A side of a box up to `BOX_M` long is a jamb too, if the only way past the box is a gap up to `BOX_GAP_M` wide."""

NARROWEST_M = 0.5
WIDEST_M = 1.8

BESIDE_M: Final = 0.4
"""A body counts as in a door if its centre is within this distance of the door's gap."""

PASSES_M: Final = 0.55
"""A person gets through a gap of this width."""

LANE_M: Final = 0.7
"""The lane through a door reaches this far from either side of its wall."""

_IN_DOOR_M: Final = math.hypot(0.5 * WIDEST_M, 0.5 * BOX_M + BESIDE_M)
"""No position in a door is farther from its middle."""

_WIDTHS_M: Final = np.arange(NARROWEST_M, WIDEST_M + 0.01, 0.05)


@dataclass(frozen=True, eq=False)
class Doors:
    """The d doors of a floor; metres, map frame. A door between two jambs is listed twice."""

    middles: Floats
    """(d, 2): the middle of each gap."""
    across: Floats
    """(d, 2): the unit vector from each door's jamb to its other side."""
    widths_m: Floats
    depths_m: Floats
    """(d,): the thickness of each door's wall."""

    def near(self, position: tuple[float, float], within_m: float) -> dict[int, float]:
        """The distance from a position of each door whose middle is nearer than ``within_m``, by the door's row."""
        around = _list_around(self, position[0] // 1.0, position[1] // 1.0, within_m)
        return {row: away_m for row, middle in around if (away_m := math.dist(position, middle)) < within_m}

    def gaps(self, beside_m: float) -> Floats:
        """The capsules (d, 5) from jamb to jamb that reach ``beside_m`` from either side of the wall."""
        radii_m = 0.5 * self.depths_m + beside_m
        along = np.maximum(0.5 * self.widths_m - radii_m, 0.0)[:, None] * self.across
        return np.column_stack([self.middles - along, self.middles + along, radii_m])

    def mouths(self, radius_m: float) -> Floats:
        """The discs (d, 5) within which the centre of a robot with this radius may bar each door to a person."""
        return np.column_stack([self.middles, self.middles, 0.5 * self.depths_m + radius_m + PASSES_M])

    def lanes(self, wider_m: float) -> Floats:
        """The capsules (d, 5) in which a person walks through each door, with ``wider_m`` more room on either side."""
        along = (0.5 * self.depths_m + LANE_M)[:, None] * self.across[:, ::-1] * (-1.0, 1.0)
        return np.column_stack([self.middles - along, self.middles + along, 0.5 * self.widths_m + wider_m])


@lru_cache(maxsize=256)
def _list_around(doors: Doors, west: float, south: float, within_m: float) -> list[tuple[int, list[float]]]:
    """The row and middle of each door that may be within a distance of the square metre with this corner."""
    is_near = np.abs(doors.middles - (west + 0.5, south + 0.5)).max(axis=1) <= within_m + 0.5
    return list(zip(np.flatnonzero(is_near).tolist(), doors.middles[is_near].tolist(), strict=True))


@lru_cache(maxsize=8)
def find_doors(floor: Environment) -> Doors:
    """The doors of a floor. O(walls), and some lines of sight for each jamb."""
    # Find the short walls between two reflex vertices, which may be jambs.
    walls = floor.walls
    after = floor.successors
    along = walls[:, 1] - walls[:, 0]
    lengths_m = np.hypot(*along.T)
    sides_m = lengths_m[after]
    sides_m[after] = np.maximum(sides_m[after], lengths_m)
    is_thin = lengths_m <= np.minimum(THICKEST_M, sides_m / LEAST_WALL)
    ends = floor.is_reflex & floor.is_reflex[after] & (is_thin | ((lengths_m > THICKEST_M) & (lengths_m <= BOX_M)))
    ends &= ~floor.space.are_on_steps(walls[:, 0])  # the wall between the two flights of U-shaped stairs is no jamb

    # Measure the gap in front of each.
    rows = []
    juts = []
    for wall in np.flatnonzero(ends).tolist():
        jamb = walls[wall].mean(axis=0)
        outward = along[wall, ::-1] * (-1.0, 1.0) / lengths_m[wall]
        is_open = np.asarray(floor.line_of_sight(jamb + 0.01 * outward, jamb + np.outer(_WIDTHS_M, outward)))
        if is_open[0] and not is_open[-1]:
            width_m = _WIDTHS_M[is_open.argmin()] - 0.025
            if is_thin[wall] or (width_m <= BOX_GAP_M and _is_only_gap(floor, wall)):
                rows.append((*(jamb + 0.5 * width_m * outward), *outward, width_m, lengths_m[wall]))
                juts.append(not is_thin[wall] or _juts_out(floor, jamb, outward, lengths_m[wall]))

    table = np.array(rows, dtype=np.float64).reshape(-1, 6)
    table = table[np.array(juts, dtype=np.bool_) | _are_paired(table[:, :2])]
    return Doors(middles=table[:, :2], across=table[:, 2:4], widths_m=table[:, 4], depths_m=table[:, 5])


def _juts_out(floor: Environment, jamb: Floats, outward: Floats, thickness_m: float) -> bool:
    """Whether the floor reaches back along at least one side of a wall's end, whose middle is ``jamb`` (2,)."""
    aside = (0.5 * thickness_m + FLANK_M) * outward[::-1] * (-1.0, 1.0)
    return any(floor.line_of_sight(flank, flank - JUTS_M * outward) for flank in (jamb + aside, jamb - aside))


def _are_paired(middles: Floats) -> Bools:
    """Which of the middles (d, 2) of gaps are listed twice."""
    return np.asarray(KDTree(middles).query_ball_point(middles, FACING_M, return_length=True) > 1)


def _is_only_gap(floor: Environment, wall: int) -> bool:
    """Whether a wall is one side of a box, and a person has no room to pass the box on its opposite side."""
    after = floor.successors
    back = after[after[wall]]
    start, end = floor.walls[back]
    middle = 0.5 * (start + end)
    outward = (end - start)[::-1] * (-1.0, 1.0) / np.hypot(*(end - start))
    return bool(after[after[back]] == wall) and not floor.line_of_sight(
        middle + 0.01 * outward, middle + PASSES_M * outward
    )


def is_in_door(floor: Environment, position: tuple[float, float]) -> bool:
    """Whether a position (metres, map frame) is in a door of a floor."""
    doors = find_doors(floor)
    for row in doors.near(position, _IN_DOOR_M):
        dx, dy = (position - doors.middles[row]).tolist()
        u, v = doors.across[row].tolist()
        is_between = abs(dx * u + dy * v) < 0.5 * doors.widths_m[row]
        if is_between and abs(dy * u - dx * v) <= 0.5 * doors.depths_m[row] + BESIDE_M:
            return True
    return False
