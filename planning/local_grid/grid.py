"""The local grid: for each cell around a robot, when it was last free, and when and since when it was occupied.

It is filled from the scans alone, and is what Nav2's local costmap and the occupancy grid of leg_tracker are (A. Leigh
et al., "Person tracking and following with 2D laser scanners", ICRA 2015). Positions are metres in the map frame, and
times are those at which rays were measured.

A hit that the map lacks is remembered for 0.35 s, or for 2 s while no ray passes it. A hit counts as fixed once it has
stayed for 0.75 s, or for 1.5 s on floor that was empty.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.local_grid.cells import (
    BLANK,
    FREE,
    HIT,
    SINCE,
    STAYS_S,
    find_edge,
    find_proven,
    mark_hits,
    mark_rays,
    read_cells,
)

CELL_M: Final = 0.1
"""A ray shows a whole cell free, so a gap between rays that is narrower than a leg does not count."""

SIZE = 220
ROAMS = 20
"""The cells along the grid, and how many of them the robot may be off its middle."""

REACH_M: Final = CELL_M * (SIZE // 2 - ROAMS)

SKEW_RAD: Final = 0.025
"""The error of a ray's direction. It widens the margin of a far hit."""

EMPTY_SCANS = 2
SETTLES_S = 1.5
"""Floor was empty if `EMPTY_SCANS` scans have proved it. What comes onto it is fixed only after this time, which
tells it from somebody who moves at 0.1 m/s."""


class Cells(NamedTuple):
    """What the grid knows at p points; (p,) each."""

    free_s: Floats
    """When a ray last passed; minus infinity if none has."""
    hit_s: Floats
    """When something that does not walk was last hit within the margin."""
    is_fixed: Bools
    """Whether that has been there for long enough to count as an obstacle that stands."""
    was_empty: Bools
    """Whether it is not fixed, and echoes have proved the floor empty before."""


class LocalGrid:
    """The grid of one robot.

    Args:
        margin_m: two hits on the same spot nearby are no farther apart.
    """

    def __init__(self, margin_m: float) -> None:
        self.margin_m = margin_m
        self._cells: Floats = np.empty((0, 0, len(BLANK)))
        self._corner: Floats = np.zeros(2)
        self._scrolled: Ints = np.zeros(2, np.int64)
        """By how many cells the grid has followed the robot."""

    def add_rays(
        self, starts: Floats, angles_rad: Floats, free_m: Floats, echoes: Bools, time_s: float, least_m: float = 0.0
    ) -> None:
        """Take the r ≥ 1 rays of a scan: their starts (r, 2), how far each shows free floor, and which have echoes.

        A ray without an echo shows nothing within the scanner's least range.
        """
        self._centre(starts[len(starts) // 2])
        first = np.where(echoes, 0.0, least_m / CELL_M)
        free = free_m / CELL_M
        proven = find_proven(angles_rad, free * echoes, self.margin_m / CELL_M)
        mark_rays(self._cells, self._in_cells(starts), angles_rad, first, free, proven, time_s)

    def add_hits(self, origin: tuple[float, float], hits: Floats, time_s: float) -> None:
        """Take the hits (h, 2) of that scan, but for those on bodies that are known to move."""
        margins_m = np.hypot(self.margin_m, SKEW_RAD * np.hypot(*(hits - origin).T))
        mark_hits(self._cells, self._in_cells(hits), margins_m / CELL_M, time_s)

    def forget_hits(self, middle: Floats, within_m: float, since_s: float) -> None:
        """Forget what has come since a time into a square around a position (2,), and has left again."""
        (i, j), (k, m) = np.maximum(self._in_cells(middle + np.array([[-within_m], [within_m]])), 0.0).astype(int)
        cells = self._cells[i : k + 1, j : m + 1]
        cells[(cells[..., SINCE] >= since_s) & (cells[..., FREE] > cells[..., HIT]), SINCE] = math.inf

    def read(self, points: Floats, time_s: float) -> Cells:
        """What is known at some points (p, 2) by a time."""
        free_s, hit_s, since_s, passes = read_cells(self._cells, self._in_cells(points), time_s)
        was_empty = passes >= EMPTY_SCANS
        is_fixed = time_s >= since_s + np.where(was_empty, SETTLES_S, STAYS_S)
        return Cells(free_s, hit_s, is_fixed, was_empty & ~is_fixed)

    def find_hiding_places(self, origin: tuple[float, float], reach_m: float, since_s: float) -> Floats:
        """The nearest positions (e, 2) within a reach at which no ray since a time would have hit a body."""
        x, y = self._in_cells(np.array(origin)).tolist()
        return np.asarray(self._corner + CELL_M * find_edge(self._cells, x, y, min(reach_m, REACH_M) / CELL_M, since_s))

    def locate(self, points: Floats) -> Floats:
        """Some points (..., 2) in units of cells. A spot of the floor keeps these coordinates when the grid moves."""
        return self._in_cells(points) + self._scrolled

    def find_passed(self, first: Ints, size: int, since_s: float) -> Bools:
        """Which cells (size, size) a ray has passed since a time, from the located cell (2,) on."""
        passed = np.zeros((size, size), np.bool_)
        i, j = (first - self._scrolled).tolist()
        if min(i, j) >= 0 and max(i, j) + size <= len(self._cells):
            np.greater_equal(self._cells[i : i + size, j : j + size, FREE], since_s, out=passed)
        return passed

    def shift(self, by: Floats) -> None:
        """Move all that is known by a vector (2,), because the robot's frame has jumped."""
        self._corner = self._corner + by

    def _in_cells(self, points: Floats) -> Floats:
        return np.ascontiguousarray((points - self._corner) / CELL_M)

    def _centre(self, origin: Floats) -> None:
        off = [math.floor(value) - SIZE // 2 for value in self._in_cells(origin).tolist()]
        if len(self._cells) and max(map(abs, off)) <= ROAMS:
            return
        before = self._cells
        self._cells = np.tile(BLANK, (SIZE, SIZE, 1))
        if max(map(abs, off)) < len(before):
            to, of = (tuple(slice(max(sign * by, 0), SIZE + min(sign * by, 0)) for by in off) for sign in (-1, 1))
            self._cells[to] = before[of]
        self._corner, self._scrolled = self._corner + CELL_M * np.array(off), self._scrolled + np.array(off)
