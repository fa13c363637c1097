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

from planning.arrays import Bools, Bytes, Floats
from planning.local_grid.cells import BLANK, CELL_M, FREE, HIT, SINCE, find_edge, mark_hits, mark_rays, read_cells

SIZE = 220
ROAMS = 20
"""The number of cells along the grid, and the number of cells by which the robot may be off its middle."""

REACH_M: Final = CELL_M * (SIZE // 2 - ROAMS)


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
        self._cells: Floats = np.empty((len(BLANK), 0, 0))
        self._passed: Bytes = np.empty((0, 0), np.uint8)
        """Above 0 for the cells that a ray of the last scan has passed."""
        self._corner: Floats = np.zeros(2)
        self._scrolled = 0, 0
        """The number of cells by which the grid has followed the robot."""

    def add_rays(
        self, starts: Floats, angles_rad: Floats, free_m: Floats, echoes: Bools, time_s: float, least_m: float = 0.0
    ) -> None:
        """Take the r ≥ 1 rays of a scan: their starts (r, 2), how far each shows free floor, and which have echoes.

        A ray without an echo shows nothing within the scanner's least range.
        """
        self._centre(starts[len(starts) // 2])
        rays = starts, angles_rad, free_m, echoes
        self._passed = mark_rays(self._cells, self._corner, *rays, least_m, self.margin_m, time_s)

    def add_hits(self, origin: tuple[float, float], hits: Floats, time_s: float) -> None:
        """Take the hits (h, 2) of the last scan. The caller leaves out hits on bodies that are known to move."""
        mark_hits(self._cells, self._corner, hits, *origin, self.margin_m, time_s)

    def forget_hits(self, middle: Floats, within_m: float, since_s: float) -> None:
        """Forget the hits in a square around a position (2,) that have appeared since a time, and have gone again."""
        (i, j), (k, m) = np.maximum(self._in_cells(middle + np.array([[-within_m], [within_m]])), 0.0).astype(int)
        cells = self._cells[:, i : k + 1, j : m + 1]
        cells[SINCE, (cells[SINCE] >= since_s) & (cells[FREE] > cells[HIT])] = math.inf

    def read(self, points: Floats, time_s: float) -> Cells:
        """Return the state of the grid at some points (p, 2) and a time."""
        return Cells(*read_cells(self._cells, self._corner, np.ascontiguousarray(points), time_s))

    def find_hiding_places(self, origin: tuple[float, float], reach_m: float, since_s: float) -> Floats:
        """The nearest positions (e, 2) within ``reach_m`` at which a body could have escaped all rays since a time."""
        x, y = self._in_cells(np.array(origin)).tolist()
        edge = find_edge(self._cells[FREE] >= since_s, x, y, min(reach_m, REACH_M) / CELL_M)
        return np.asarray(self._corner + CELL_M * edge)

    def locate(self, point: tuple[float, float]) -> tuple[float, float]:
        """A point in units of cells. A spot of the floor keeps these coordinates when the grid moves."""
        x, y = self._corner.tolist()
        i, j = self._scrolled
        return (point[0] - x) / CELL_M + i, (point[1] - y) / CELL_M + j

    def find_passed(self, first: tuple[int, int], size: int) -> Bools:
        """Which cells of a square (size, size) a ray of the last scan has passed.

        ``first`` is the square's first cell, in the coordinates of :meth:`locate`.
        """
        i, j = first[0] - self._scrolled[0], first[1] - self._scrolled[1]
        if min(i, j) < 0 or max(i, j) + size > len(self._passed):
            return np.zeros((size, size), np.bool_)
        return self._passed[i : i + size, j : j + size].astype(np.bool_)

    def shift(self, by: Floats) -> None:
        """Move the whole grid by a vector (2,), because the robot's frame has jumped."""
        self._corner = self._corner + by

    def _in_cells(self, points: Floats) -> Floats:
        return (points - self._corner) / CELL_M

    def _centre(self, origin: Floats) -> None:
        off = [math.floor(value) - SIZE // 2 for value in self._in_cells(origin).tolist()]
        if self._cells.size and max(map(abs, off)) <= ROAMS:
            return

        before = self._cells
        self._cells = np.full((len(BLANK), SIZE, SIZE), np.reshape(BLANK, (-1, 1, 1)))
        if max(map(abs, off)) < before.shape[1]:
            to, of = (tuple(slice(max(sign * by, 0), SIZE + min(sign * by, 0)) for by in off) for sign in (-1, 1))
            self._cells[:, *to] = before[:, *of]
        self._corner = self._corner + CELL_M * np.array(off)
        self._scrolled = self._scrolled[0] + off[0], self._scrolled[1] + off[1]
