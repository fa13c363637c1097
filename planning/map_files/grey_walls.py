"""Finds walls that a grid draws in grey. By the rules of map_server they are unexplored, and weaken no signal."""

from __future__ import annotations

from typing import Final

import numpy as np
import scipy

from planning.arrays import Bools
from planning.map_files.grid_file import GridFile

THICKEST_M: Final = 0.6
"""Greatest thickness of an unexplored strip between free cells that looks like a wall."""

SHORTEST_M: Final = 2.0
"""Least length of an unexplored strip that looks like a wall."""

EVEN: Final = 0.8
"""Least share of a wall's length at which its thickness is within one cell of the median. This rules out the gaps
between a scanner's rays, which are wedges."""


def describe_grey_walls(grid: GridFile, free: Bools, unexplored: Bools) -> list[str]:
    """Return a line for the grid's assumptions if unexplored cells look like walls between free cells.

    Both masks are (h, w).
    """
    strips = _find_strips(free, unexplored, grid.resolution_m)
    strips += [(length_m, y, x) for length_m, x, y in _find_strips(free.T, unexplored.T, grid.resolution_m)]
    if not strips:
        return []
    x, y = grid.to_map(np.array([max(strips)[1:]]))[0]
    return [
        f"grey strips that look like walls, as at [{x:.1f}, {y:.1f}], count as unexplored and weaken no radio signal; "
        f"if they are walls, paint them black, or try 'occupied_thresh: {grid.rule.free_below + 0.001:g}' in "
        f"{grid.yaml_name}"
    ]


def _find_strips(free: Bools, unexplored: Bools, cell_m: float) -> list[tuple[float, int, int]]:
    """Find the wall-like strips that run across the rows. Return each strip's length in metres and middle cell.

    The middle cell is given by its column and its row.
    """
    rows, columns = np.nonzero(np.diff(unexplored, axis=1, prepend=False, append=False))
    rows = rows[::2]
    firsts = columns[::2]
    ends = columns[1::2]
    is_thin = (firsts > 0) & (ends < free.shape[1]) & ((ends - firsts) * cell_m <= THICKEST_M)
    crosses = is_thin & free[rows, firsts - 1] & free[rows, ends % free.shape[1]]
    if np.count_nonzero(crosses) * cell_m < SHORTEST_M:
        return []

    rows = rows[crosses]
    widths = (ends - firsts)[crosses]
    firsts = firsts[crosses]
    edges = np.zeros_like(free)
    edges[rows, firsts] = True
    labels = scipy.ndimage.label(edges, structure=np.ones((3, 3)))[0][rows, firsts]

    strips = []
    for label in np.flatnonzero(np.bincount(labels) * cell_m >= SHORTEST_M):
        runs = np.flatnonzero(labels == label)
        if np.mean(np.abs(widths[runs] - np.median(widths[runs])) <= 1) >= EVEN:
            middle = runs[len(runs) // 2]
            strips.append((len(runs) * cell_m, int(firsts[middle] + widths[middle] // 2), int(rows[middle])))
    return strips
