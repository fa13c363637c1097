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

from planning.arrays import Bools, Floats
from planning.kernel import borrowing, callee, kernel
from planning.local_grid.grid import CELL_M, LocalGrid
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

STRAIGHT = 0.92
DIAGONAL = 1.3
"""The lengths of the steps between nodes, in cells. With these, no walk is longer on the grid than on the floor."""

_RULED_OUT: Final = -1.0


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
        self._first = np.zeros(2, np.int64)
        self._spare: Floats = np.full((NODES, NODES), DIAGONAL)
        """The number of cells beyond each node that the walker can have reached; below 0 if the node is ruled out."""

    def follow(self, origin: tuple[float, float], bodies: Floats, walls: Floats, time_s: float) -> None:
        """Update the region with the grid's last scan. ``bodies`` (b, 2) are its hits that lie on no wall (w, 5)."""
        first = self._grid.locate(np.array(origin)).astype(np.int64) - NODES // 2
        passed_s = time_s - self.time_s
        di, dj = (first - self._first).tolist() if passed_s <= FORGETS_S else (NODES, NODES)
        self._first = first
        self.time_s = time_s
        self._spare = _walk(
            self._spare,
            di,
            dj,
            self._speed_m_s * min(passed_s, FORGETS_S) / CELL_M,
            self._grid.find_passed(first - 1, NODES + 1, time_s),
            self._in_nodes(bodies),
            self._in_nodes(walls[:, :4].reshape(-1, 2)).reshape(-1, 4),
        )

    def confine(self, is_within: Callable[[Floats, float], Bools]) -> None:
        """Apply other evidence: ``is_within`` says whether the walker may be within a distance of positions (n, 2)."""
        blocks = self._spare.reshape(NODES // BLOCK, BLOCK, -1, BLOCK).swapaxes(1, 2)
        held = np.argwhere(blocks.max(axis=(2, 3)) >= 0.0)
        middles = CELL_M * (BLOCK * held + 0.5 * (BLOCK - 1) - self._in_nodes(np.zeros(2)))
        blocks[tuple(held[~is_within(middles, BLOCK * CELL_M)].T)] = _RULED_OUT

    def may_be_at(self, places: Floats) -> Bools:
        """Near which positions (n, 2) the walker may have been at the last scan: (n,)."""
        return _find_held(self._spare, self._in_nodes(places))

    def list_places(self) -> Floats:
        """Positions (n, 2) all over the region, at every second node."""
        return np.asarray(CELL_M * (2.0 * np.argwhere(self._spare[::2, ::2] >= 0.0) - self._in_nodes(np.zeros(2))))

    def _in_nodes(self, points: Floats) -> Floats:
        return self._grid.locate(points) - self._first


@kernel
def _walk(before: Floats, di: int, dj: int, walked: float, passed: Bools, bodies: Floats, walls: Floats) -> Floats:
    """Return the region after one scan, in a window that has moved by (di, dj). Lengths are in cells.

    ``passed`` says which cells around the nodes a ray has passed.
    """
    spare = np.full((NODES, NODES), DIAGONAL + walked)
    is_open = np.ones((NODES, NODES), np.bool_)
    for wall in range(len(walls)):
        ax, ay = walls[wall, 0], walls[wall, 1]
        bx, by = walls[wall, 2], walls[wall, 3]
        for i in range(max(int(min(ax, bx)) - 1, 0), min(int(max(ax, bx)) + 3, NODES)):
            for j in range(max(int(min(ay, by)) - 1, 0), min(int(max(ay, by)) + 3, NODES)):
                if distance_to_segment(float(i), float(j), ax, ay, bx, by) < BESIDE_WALL:
                    is_open[i, j] = False
                    spare[i, j] = _RULED_OUT

    # Move the window, and let the region grow.
    for i in range(max(1, -di), min(NODES - 1, NODES - di)):
        for j in range(max(1, -dj), min(NODES - 1, NODES - dj)):
            was = before[i + di, j + dj]
            spare[i, j] = min(was, DIAGONAL) + walked if was >= 0.0 and is_open[i, j] else _RULED_OUT
    for step in (1, -1, 1):
        _spread(spare, is_open, step)

    # Remove the nodes beside which a ray has passed, and add those near hits on bodies.
    for i in range(NODES):
        for j in range(NODES):
            if passed[i, j] or passed[i + 1, j] or passed[i, j + 1] or passed[i + 1, j + 1]:
                spare[i, j] = _RULED_OUT
    for body in range(len(bodies)):
        x, y = round(bodies[body, 0]), round(bodies[body, 1])
        for i in range(max(x - BESIDE_HIT, 0), min(x + BESIDE_HIT + 1, NODES)):
            for j in range(max(y - BESIDE_HIT, 0), min(y + BESIDE_HIT + 1, NODES)):
                spare[i, j] = max(spare[i, j], 0.0)
    return spare


@borrowing
@callee
def _spread(spare: Floats, is_open: Bools, step: int) -> None:
    """One pass of a chamfer distance transform, forwards or backwards."""
    first, end = (1, NODES - 1) if step > 0 else (NODES - 2, 0)
    for i in range(first, end, step):
        for j in range(first, end, step):
            if is_open[i, j]:
                straight = max(spare[i - step, j], spare[i, j - step]) - STRAIGHT
                diagonal = max(spare[i - step, j - 1], spare[i - step, j + 1]) - DIAGONAL
                spare[i, j] = max(spare[i, j], straight, diagonal)


@kernel
def _find_held(spare: Floats, places: Floats) -> Bools:
    is_held = np.zeros(len(places), np.bool_)
    for row in range(len(places)):
        x, y = round(places[row, 0]), round(places[row, 1])
        for i in range(x - BESIDE_NODE, x + BESIDE_NODE + 1):
            for j in range(y - BESIDE_NODE, y + BESIDE_NODE + 1):
                is_near = (i - x) ** 2 + (j - y) ** 2 <= BESIDE_NODE**2
                if is_near and (not (0 <= i < NODES and 0 <= j < NODES) or spare[i, j] >= 0.0):
                    is_held[row] = True
    return is_held
