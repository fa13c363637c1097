"""Counts the walls and floors between two points. Radio passes them, and each one weakens the signal."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats, Ints
from planning.environment.environment import Environment
from planning.environment.sight_across import trace_lines
from planning.environment.wall_grid import count_walls_between


def walls_crossed(environment: Environment, p: ArrayLike, q: ArrayLike) -> Ints:
    """Number of walls between ``p[i]`` and ``q[i]``: (n,) int; on one floor, 0 exactly where they see each other.

    Each stretch of the segment outside free space counts as one wall, and a long stretch counts as several
    (:func:`planning.environment.wall_grid.count_walls`).

    Args:
        environment: the map.
        p: the starts (n, 2), metres, map frame.
        q: the ends, likewise.

    Complexity: O(√V) for each pair, on most maps of V walls.
    """
    return trace_links(environment, p, q).walls


class TracedLinks(NamedTuple):
    """The lengths, walls and floors of the straight lines between n pairs of positions."""

    lengths_m: Floats
    """(n,) float: the length of each line in space."""
    walls: Ints
    """(n,) int: the number of walls on each line."""
    floors: Floats
    """(n,) float: the number of floors on each line. An end on a flight counts for a part of a floor."""
    pieces: Floats
    """(k, n, 2, 2) float, metres: both ends of each piece in the plane; k is 1 on a single floor, else 2."""


def trace_links(environment: Environment, p: ArrayLike, q: ArrayLike) -> TracedLinks:
    """The lines from ``p[i]`` to ``q[i]``, each (n, 2), metres; in a building also those between layers."""
    starts = np.array(p, dtype=np.float64).reshape(-1, 2)
    ends = np.array(q, dtype=np.float64).reshape(-1, 2)
    if environment.building is None:
        walls = _count_walls(environment, starts, ends)
        pieces = np.concatenate([starts, ends], axis=1).reshape(1, -1, 2, 2)
        return TracedLinks(np.hypot(*(ends - starts).T), walls, np.zeros(len(starts)), pieces)

    lines = trace_lines(np.ascontiguousarray(starts), np.ascontiguousarray(ends), environment.layer_table)
    near, far = pieces = lines[:, 2:].reshape(-1, 2, 2, 2).transpose(1, 0, 2, 3)
    has_two = (far[:, 0] != far[:, 1]).any(axis=1)
    near_walls = _count_walls(environment, near[:, 0], near[:, 1])
    far_walls = _count_walls(environment, far[:, 0], far[:, 1])
    walls = near_walls + has_two * far_walls
    return TracedLinks(lines[:, 0], walls, lines[:, 1], pieces)


def _count_walls(environment: Environment, starts: Floats, ends: Floats) -> Ints:
    counts = np.zeros(len(starts), dtype=np.int64)
    (hidden,) = np.logical_not(environment.line_of_sight(starts, ends)).nonzero()
    if len(hidden):
        stretches = count_walls_between(starts[hidden], ends[hidden], environment.wall_grid)
        counts[hidden] = np.maximum(stretches, 1)  # a blocked line has one wall, even if it barely enters the wall
    return counts
