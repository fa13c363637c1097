"""The region in which an unseen walker may be. A walker cannot cross a wall, or floor that the scanner watches.

This is the contaminated region of pursuit and evasion, for an evader of bounded speed. The region is stored on the
corners of the local grid's cells, the *nodes*, within a square window around the robot. With each scan it grows by the
distance walked, and loses the nodes beside which a ray has passed. A walker may always be near a hit on a body, and
beyond the window. Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Int16s
from planning.kernel import borrowing, callee, kernel
from planning.local_grid.cells import CELL_M
from planning.local_grid.grid import LocalGrid
from planning.segments import distance_to_segment

NODES = 128
BLOCK = 4
"""The number of nodes along a side of the window, and along a side of a block. Other evidence than scans rules out
whole blocks."""

FORGETS_S: Final = 0.6
"""After a longer time than this without a scan, the walker may be anywhere."""

BESIDE_WALL = 1.5
BESIDE_HIT = 4
BESIDE_NODE = 3
"""Distances from a walker's centre, in cells. They are the least distance to a wall, the greatest distance to a hit on
the walker, and the greatest distance to the node that stands for the walker."""

STRAIGHT = 92
DIAGONAL = 130
"""The lengths of the steps between nodes, in hundredths of a cell. With these, no walk is longer on the grid than on
the floor. Lengths are small integers because a processor handles sixteen of those at once."""

_ACROSS: Final = NODES * DIAGONAL
"""A walk across the whole window. No longer one is needed, or would fit the integers."""

_RULED_OUT: Final = -1


class HiddenWalker:
    """The region around one robot.

    Args:
        grid: the local grid with the robot's scans.
        speed_m_s: the walker's greatest speed.
    """

    def __init__(self, grid: LocalGrid, speed_m_s: float) -> None:
        self.time_s = -math.inf
        """The time of the last scan that was followed."""
        self._grid = grid
        self._speed_m_s = speed_m_s
        self._first = 0, 0
        self._spare: Int16s = np.full((NODES, NODES), DIAGONAL, np.int16)
        """How far beyond each node the walker can have come, in hundredths of a cell; below 0 if it is ruled out."""

    def follow(self, origin: tuple[float, float], bodies: Floats, walls: Floats, time_s: float) -> None:
        """Update the region with the grid's last scan. ``bodies`` (b, 2) are its hits that lie on no wall (w, 5)."""
        i, j = (int(cells) - NODES // 2 for cells in self._grid.locate(origin))
        passed_s = time_s - self.time_s
        di, dj = (i - self._first[0], j - self._first[1]) if passed_s <= FORGETS_S else (NODES, NODES)
        self._first = i, j
        self.time_s = time_s

        walked = math.ceil(min(100.0 * self._speed_m_s * min(passed_s, FORGETS_S) / CELL_M - 1e-6, _ACROSS))
        passed = self._grid.find_passed((i - 1, j - 1), NODES + 1)
        self._spare = _walk(self._spare, di, dj, walked, passed, bodies, walls, *self._locate_zero())

    def confine(self, is_within: Callable[[Floats, float], Bools]) -> None:
        """Apply other evidence: ``is_within`` says whether the walker may be within a distance of positions (n, 2)."""
        blocks = self._spare.reshape(NODES // BLOCK, BLOCK, -1, BLOCK)
        i, j = (blocks.max(axis=1).max(axis=2) >= 0).nonzero()
        middles = CELL_M * (BLOCK * np.column_stack([i, j]) + 0.5 * (BLOCK - 1) - self._locate_zero())
        is_out = ~is_within(middles, BLOCK * CELL_M)
        blocks[i[is_out], :, j[is_out]] = _RULED_OUT

    def may_be_at(self, places: Floats) -> Bools:
        """Near which positions (n, 2) the walker may have been at the last scan: (n,)."""
        return _find_held(self._spare, np.ascontiguousarray(places), *self._locate_zero())

    def list_places(self) -> Floats:
        """Positions (n, 2) all over the region, at every second node."""
        return np.asarray(CELL_M * (2.0 * np.argwhere(self._spare[::2, ::2] >= 0) - self._locate_zero()))

    def _locate_zero(self) -> tuple[float, float]:
        """The origin of the map frame, in cells from the window's first node."""
        x, y = self._grid.locate((0.0, 0.0))
        return x - self._first[0], y - self._first[1]


@kernel
def _walk(
    before: Int16s,
    di: int,
    dj: int,
    walked: int,
    passed: Bools,
    bodies: Floats,
    walls: Floats,
    zero_x: float,
    zero_y: float,
) -> Int16s:
    """Return the region after one scan, in a window that has moved by (di, dj) nodes.

    ``walked`` is in hundredths of a cell. ``passed`` says which cells around the nodes a ray has passed.
    ``bodies`` (b, 2) and ``walls`` (w, 5) are in the map frame, whose origin is (zero_x, zero_y) cells into the window.
    """
    is_open = np.ones((NODES, NODES), np.bool_)
    _close_beside_walls(is_open, walls, zero_x, zero_y)

    spare = np.empty((NODES, NODES), np.int16)
    grown = np.empty((NODES, NODES), np.int16)
    _move_window(spare, before, is_open, di, dj, walked)
    for _ in range((DIAGONAL + walked) // STRAIGHT):
        _take_step(grown, spare, is_open)
        spare, grown = grown, spare

    # Remove the nodes beside which a ray has passed, and add those near hits on bodies.
    for i in range(NODES):
        for j in range(NODES):
            is_watched = passed[i, j] | passed[i + 1, j] | passed[i, j + 1] | passed[i + 1, j + 1]
            spare[i, j] = _RULED_OUT if is_watched else spare[i, j]
    for body in range(len(bodies)):
        x, y = round(bodies[body, 0] / CELL_M + zero_x), round(bodies[body, 1] / CELL_M + zero_y)
        for i in range(max(x - BESIDE_HIT, 0), min(x + BESIDE_HIT + 1, NODES)):
            for j in range(max(y - BESIDE_HIT, 0), min(y + BESIDE_HIT + 1, NODES)):
                spare[i, j] = max(spare[i, j], 0)
    return spare


@borrowing
@callee
def _close_beside_walls(is_open: Bools, walls: Floats, zero_x: float, zero_y: float) -> None:
    """Mark the nodes that are too near to a wall (w, 5) for a walker's centre."""
    for wall in range(len(walls)):
        ax, ay = walls[wall, 0] / CELL_M + zero_x, walls[wall, 1] / CELL_M + zero_y
        bx, by = walls[wall, 2] / CELL_M + zero_x, walls[wall, 3] / CELL_M + zero_y
        low_i, high_i = math.ceil(min(ax, bx) - BESIDE_WALL), math.floor(max(ax, bx) + BESIDE_WALL)
        low_j, high_j = math.ceil(min(ay, by) - BESIDE_WALL), math.floor(max(ay, by) + BESIDE_WALL)
        for i in range(max(low_i, 0), min(high_i + 1, NODES)):
            for j in range(max(low_j, 0), min(high_j + 1, NODES)):
                is_open[i, j] &= distance_to_segment(float(i), float(j), ax, ay, bx, by) >= BESIDE_WALL


@borrowing
@callee
def _move_window(spare: Int16s, before: Int16s, is_open: Bools, di: int, dj: int, walked: int) -> None:
    """Fill ``spare`` from the window before, and add the walk. The walker may be at the rim, and at all new nodes."""
    first, end = max(1, -dj), min(NODES - 1, NODES - dj)
    for i in range(NODES):
        for j in range(NODES):
            spare[i, j] = DIAGONAL
        if 0 < i < NODES - 1 and 0 <= i + di < NODES and first < end:
            row, earlier = spare[i, first:end], before[i + di, first + dj : end + dj]
            for j in range(len(row)):
                row[j] = min(earlier[j], DIAGONAL)
        for j in range(NODES):
            spare[i, j] = spare[i, j] + walked if is_open[i, j] & (spare[i, j] >= 0) else _RULED_OUT


@borrowing
@callee
def _take_step(grown: Int16s, spare: Int16s, is_open: Bools) -> None:
    """Fill ``grown`` with the region after one step to any neighbouring node, as in a chamfer distance transform."""
    for i in range(NODES):
        for j in range(NODES):
            grown[i, j] = spare[i, j]

    for i in range(NODES - 2):  # indices that cannot be negative let the compiler treat many nodes at once
        for j in range(NODES - 2):
            straight = max(spare[i, j + 1], spare[i + 1, j], spare[i + 1, j + 2], spare[i + 2, j + 1])
            diagonal = max(spare[i, j], spare[i, j + 2], spare[i + 2, j], spare[i + 2, j + 2])
            reached = max(spare[i + 1, j + 1], np.int16(straight - STRAIGHT), np.int16(diagonal - DIAGONAL))
            grown[i + 1, j + 1] = reached if is_open[i + 1, j + 1] else np.int16(_RULED_OUT)


@kernel
def _find_held(spare: Int16s, places: Floats, zero_x: float, zero_y: float) -> Bools:
    is_held = np.empty(len(places), np.bool_)
    for row in range(len(places)):
        x, y = round(places[row, 0] / CELL_M + zero_x), round(places[row, 1] / CELL_M + zero_y)
        is_held[row] = _is_held(spare, x, y)
    return is_held


@borrowing
@callee
def _is_held(spare: Int16s, x: int, y: int) -> bool:
    """Whether a node near the node (x, y) belongs to the region, or lies beyond the window."""
    for i in range(x - BESIDE_NODE, x + BESIDE_NODE + 1):
        for j in range(y - BESIDE_NODE, y + BESIDE_NODE + 1):
            is_near = (i - x) ** 2 + (j - y) ** 2 <= BESIDE_NODE**2
            if is_near and (not (0 <= i < NODES and 0 <= j < NODES) or spare[i, j] >= 0):
                return True
    return False
