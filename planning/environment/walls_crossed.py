"""How many walls are between two points? Radio passes walls, and each costs it something."""

from __future__ import annotations

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Ints
from planning.environment.environment import Environment
from planning.environment.wall_grid import count_walls_between


def walls_crossed(environment: Environment, p: ArrayLike, q: ArrayLike) -> Ints:
    """Number of walls between ``p[i]`` and ``q[i]``: (n,) int; 0 exactly where they see each other.

    Each stretch of the segment outside free space is a wall, and a long one is several
    (:func:`planning.environment.wall_grid.count_walls`).

    Args:
        environment: the map.
        p: (n, 2) metres, map frame.
        q: the same.

    Complexity: O(√V) for each pair, on most maps of V walls.
    """
    starts, ends = np.asarray(p, dtype=np.float64).reshape(-1, 2), np.asarray(q, dtype=np.float64).reshape(-1, 2)
    counts = np.zeros(len(starts), dtype=np.int64)
    hidden = np.flatnonzero(~np.atleast_1d(environment.line_of_sight(starts, ends)))
    if len(hidden):
        stretches = count_walls_between(starts[hidden], ends[hidden], environment.wall_grid)
        counts[hidden] = np.maximum(stretches, 1)  # a wall entered by hardly more than the tolerance
    return counts
