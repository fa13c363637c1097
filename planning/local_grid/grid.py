"""The local grid: when each cell around a robot was last free and last hit, and since when it has been occupied.

The grid is filled from the scans alone. It corresponds to Nav2's local costmap, and to the occupancy grid of
leg_tracker (A. Leigh et al., "Person tracking and following with 2D laser scanners", ICRA 2015). Positions are metres
in the map frame, and times are those at which rays were measured.

A hit counts as fixed once it has stayed for 0.75 s, or for 1.5 s on floor that was empty.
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
"""The side of a cell. A ray marks a whole cell as free, so a gap between rays that is narrower than a leg does not
count."""

SIZE = 220
ROAMS = 20
"""The number of cells along the grid, and the number of cells by which the robot may be off its middle."""

REACH_M: Final = CELL_M * (SIZE // 2 - ROAMS)

SKEW_RAD: Final = 0.025
"""The error of a ray's direction. It widens the margin of a far hit."""

EMPTY_SCANS = 2
SETTLES_S = 1.5
"""Floor counts as having been empty once `EMPTY_SCANS` scans have proved it empty. An obstacle on such floor counts as
fixed only after `SETTLES_S`. That time is long enough to tell an obstacle from a person who moves at 0.1 m/s."""


class Cells(NamedTuple):
    """What the grid knows at p points; (p,) each."""

    free_s: Floats
    """The time at which a ray last passed; minus infinity if none has."""
    hit_s: Floats
    """The time of the last hit within the margin, except for hits on walkers."""
    is_fixed: Bools
    """Whether the point has been occupied for long enough to count as a stationary obstacle."""
    was_empty: Bools
    """Whether the point has no fixed obstacle, and echoes have proved the floor empty before."""


class LocalGrid:
    """The grid of one robot.

    Args:
        margin_m: greatest distance between two hits on the same nearby spot.
    """

    def __init__(self, margin_m: float) -> None:
        self.margin_m = margin_m
        self._cells: Floats = np.empty((0, 0, len(BLANK)))
        self._corner: Floats = np.zeros(2)
        self._scrolled: Ints = np.zeros(2, np.int64)
        """The number of cells by which the grid has followed the robot."""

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
        """Take the hits (h, 2) of the last scan. The caller leaves out hits on bodies that are known to move."""
        margins_m = np.hypot(self.margin_m, SKEW_RAD * np.hypot(*(hits - origin).T))
        mark_hits(self._cells, self._in_cells(hits), margins_m / CELL_M, time_s)

    def forget_hits(self, middle: Floats, within_m: float, since_s: float) -> None:
        """Forget the hits in a square around a position (2,) that have appeared since a time, and have gone again."""
        (i, j), (k, m) = np.maximum(self._in_cells(middle + np.array([[-within_m], [within_m]])), 0.0).astype(int)
        cells = self._cells[i : k + 1, j : m + 1]
        cells[(cells[..., SINCE] >= since_s) & (cells[..., FREE] > cells[..., HIT]), SINCE] = math.inf

    def read(self, points: Floats, time_s: float) -> Cells:
        """Return the state of the grid at some points (p, 2) and a time."""
        free_s, hit_s, since_s, passes = read_cells(self._cells, self._in_cells(points), time_s)
        was_empty = passes >= EMPTY_SCANS
        is_fixed = time_s >= since_s + np.where(was_empty, SETTLES_S, STAYS_S)
        return Cells(free_s, hit_s, is_fixed, was_empty & ~is_fixed)

    def find_hiding_places(self, origin: tuple[float, float], reach_m: float, since_s: float) -> Floats:
        """The nearest positions (e, 2) within ``reach_m`` at which a body could have escaped all rays since a time."""
        x, y = self._in_cells(np.array(origin)).tolist()
        return np.asarray(self._corner + CELL_M * find_edge(self._cells, x, y, min(reach_m, REACH_M) / CELL_M, since_s))

    def locate(self, points: Floats) -> Floats:
        """Some points (..., 2) in units of cells. A spot of the floor keeps these coordinates when the grid moves."""
        return self._in_cells(points) + self._scrolled

    def find_passed(self, first: Ints, size: int, since_s: float) -> Bools:
        """Which cells of a square (size, size) a ray has passed since a time.

        ``first`` (2,) is the square's first cell, in the coordinates of :meth:`locate`.
        """
        passed = np.zeros((size, size), np.bool_)
        i, j = (first - self._scrolled).tolist()
        if min(i, j) >= 0 and max(i, j) + size <= len(self._cells):
            np.greater_equal(self._cells[i : i + size, j : j + size, FREE], since_s, out=passed)
        return passed

    def shift(self, by: Floats) -> None:
        """Move the whole grid by a vector (2,), because the robot's frame has jumped."""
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
        self._corner = self._corner + CELL_M * np.array(off)
        self._scrolled = self._scrolled + np.array(off)
