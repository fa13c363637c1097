"""Shortest paths to fixed goals from positions that stay near each other, such as those of a walking person.

A shortest path is straight, or begins with one of a few *legs* to a corner (:mod:`planning.paths.legs`). The table
stores the lengths from a corner to all goals when that corner is first needed. So a query needs no search, and costs no
more on a large map than on a small one.
"""

from __future__ import annotations

import math
from typing import TypeAlias

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.environment.triangulation import Triangulation
from planning.kernel import callee, kernel
from planning.paths.corner_paths import CornerPaths, find_paths_from
from planning.paths.legs import find_legs

OnwardTable: TypeAlias = tuple[Floats, Ints, Ints, Floats, Floats, Bools]
"""A plain tuple, for kernels, of N goals and r corners.

- ``goals`` (N, 2) float, metres, map frame.
- ``starts``, ``bends``, ``legs``: the legs of the goals (:data:`planning.paths.legs.Legs`).
- ``onward`` (r, N) float, metres: the length from each corner to each goal. Only the used rows take resident memory.
- ``known`` (r,) bool: which rows have been computed.
"""


@callee
def find_onward_legs(
    x: float, y: float, table: OnwardTable, triangles: Triangulation, paths: CornerPaths
) -> tuple[Ints, Floats]:
    """The legs of a free position, as :func:`~planning.paths.legs.find_legs` gives them, with their rows computed."""
    goals, starts, bends, legs, onward, known = table
    corners, lengths = find_legs(x, y, paths[0], paths[1], triangles)
    for corner in corners:
        if known[corner]:
            continue
        if not paths[4][corner]:
            find_paths_from(corner, paths)
        for goal in range(len(goals)):
            least = math.inf
            for k in range(starts[goal], starts[goal + 1]):
                least = min(least, paths[2][corner, bends[k]] + legs[k])
            onward[corner, goal] = least  # only final values, as two threads may want the same row
        known[corner] = True
    return corners, lengths


@kernel
def measure_bent(x: float, y: float, table: OnwardTable, triangles: Triangulation, paths: CornerPaths) -> Floats:
    """Lengths (N,), metres, of the shortest paths from a free position to all goals over some corner. O(l N)."""
    corners, legs = find_onward_legs(x, y, table, triangles, paths)
    lengths = np.empty(len(table[0]))
    for goal in range(len(lengths)):
        lengths[goal] = math.inf
    for k in range(len(corners)):
        row = table[4][corners[k]]
        for goal in range(len(lengths)):
            lengths[goal] = min(lengths[goal], legs[k] + row[goal])
    return lengths
