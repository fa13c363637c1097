"""Shortest paths between the reflex vertices of a map. The paths from a vertex are computed on first use.

A shortest path bends only at reflex vertices, and is *tangent* there: it could continue straight without immediately
entering a wall. So the graph needs only segments between reflex vertices that are visible and tangent at both ends, a
few per cent of all (thesis §4.2.1, algorithm 8). Dijkstra's algorithm gives all paths from a vertex.
"""

from __future__ import annotations

from typing import TypeAlias

import numpy as np

from planning.arrays import Bools, Floats, Int32s, Ints
from planning.environment import Environment
from planning.kernel import borrowing, callee, kernel
from planning.paths.legs import Legs, find_legs
from planning.paths.tangents import find_tangents

CornerPaths: TypeAlias = tuple[Floats, Int32s, Floats, Int32s, Bools, Ints, Ints, Floats, Int32s]
"""A plain tuple, for kernels, of r reflex vertices among the V vertices of a map.

- ``corners`` (r, 3, 2) float, metres: each reflex vertex between its neighbours. In a building, both ends of each
  portal follow, each as its own two neighbours. They count as reflex vertices at which every path is tangent.
- ``numbers`` (V,) int: which reflex vertex a vertex is, or -1.
- ``lengths`` (r, r) float, metres, and ``before`` (r, r) int: the length of each shortest path, and the predecessor of
  its last vertex.
- ``known`` (r,) bool: which rows of ``lengths`` and ``before`` have been computed.
- ``starts`` (r + 1,), ``ends`` (e,) int, ``spans`` (e,) float, metres: the tangent segments from vertex i are entries
  ``starts[i]`` to ``starts[i + 1]`` of the other two.
- ``possible`` int: a list of reflex vertices for each triangle. The array begins with the index at which each list
  starts, and the index at which the last one ends. The lists follow. A triangle's list holds every vertex at which a
  path from within the triangle can make its first bend, and some other vertices.
"""


def prepare_corner_paths(environment: Environment, known: tuple[Floats, Int32s] | None = None) -> CornerPaths:
    """Find the tangent segments of a map, and allocate the arrays for its paths.

    Args:
        environment: the map.
        known: ``lengths`` and ``before`` of all vertices, if they have been computed before.

    Complexity: O(r s) for the s triangles that a vertex sees; O(r²) memory, of which only the used rows are resident.
    """
    corners = list_corners(environment)
    numbers = np.full(len(environment.vertices), -1, dtype=np.int32)
    numbers[environment.is_reflex] = np.arange(len(corners))
    segments, possible = find_tangents(corners, numbers, environment.triangles)
    if len(environment.portals):
        corners = list_bends(environment)
        segments = _join_portals(segments, corners, numbers, environment)
    r = len(corners)
    lengths, before = (np.empty((r, r)), np.empty((r, r), np.int32)) if known is None else known
    return corners, numbers, lengths, before, np.full(r, known is not None), *segments, possible


def _join_portals(segments: Legs, corners: Floats, numbers: Int32s, environment: Environment) -> Legs:
    """Return the tangent segments, extended by those from and to the ends of portals and by the jumps between ends."""
    starts, ends, spans = segments
    first = len(starts) - 1
    found = [np.column_stack([np.repeat(np.arange(first), np.diff(starts)), ends, spans])]
    for i, (x, y) in enumerate(corners[first:, 1].tolist(), first):
        bends, legs = find_legs(x, y, corners, numbers, environment.triangles)
        there = np.column_stack([np.full(len(bends), i), bends, legs])[bends != i]
        jump = i, first + ((i - first) ^ 1), environment.portals[(i - first) // 2, 4]
        found += [there, there[there[:, 1] < first][:, [1, 0, 2]], np.array([jump])]
    rows = np.concatenate(found)
    rows = rows[np.argsort(rows[:, 0], kind="stable")]
    return np.searchsorted(rows[:, 0], np.arange(len(corners) + 1)), rows[:, 1].astype(np.int64), rows[:, 2].copy()


def list_bends(environment: Environment) -> Floats:
    """Return all positions at which a path can bend, as ``corners`` of :data:`CornerPaths`."""
    ends = environment.portals[:, :4].reshape(-1, 1, 2)
    corners: Floats = np.concatenate([list_corners(environment), np.repeat(ends, 3, axis=1)])
    corners.flags.writeable = False
    return corners


def list_corners(environment: Environment) -> Floats:
    """Each reflex vertex between its neighbours: (r, 3, 2) float, metres."""
    vertices = environment.vertices
    after = environment.walls[:, 1]
    before = np.empty_like(vertices)
    before[environment.successors] = vertices
    corners: Floats = np.stack([before, vertices, after], axis=1)[environment.is_reflex]
    corners.flags.writeable = False
    return corners


@kernel
def search_from(
    bends: Ints,
    legs: Floats,
    length: Floats,
    before: Int32s,
    starts: Ints,
    ends: Ints,
    spans: Floats,
    within: float,
) -> None:
    """Find the shortest paths that begin with one of some legs, by Dijkstra's algorithm with a binary heap.

    Writes the lengths of the paths to all reflex vertices, metres, into ``length`` (r,). Writes the predecessor of each
    vertex, or -1, into ``before`` (r,). O(e log e).

    Lengths above ``within``, metres, may come out too great, which saves time.
    """
    for i in range(len(length)):
        length[i] = np.inf
        before[i] = -1

    keys = np.empty(len(ends) + len(bends))
    nodes = np.empty(len(ends) + len(bends), np.int64)
    size = 0
    for k in range(len(bends)):
        if legs[k] < length[bends[k]]:
            length[bends[k]] = legs[k]
            _sift_up(legs[k], bends[k], keys, nodes, size)
            size += 1

    # The nearest newly found vertex is kept outside the heap, because along an arc of corners it is expanded next.
    key = np.inf
    node = -1
    while size > 0 or node >= 0:
        if size > 0 and keys[0] < key:
            if node >= 0:
                _sift_up(key, node, keys, nodes, size)
                size += 1
            key, node = keys[0], nodes[0]
            size -= 1
            _sift_down(keys, nodes, size)

        here = node
        reached = key
        key, node = np.inf, -1
        if reached > within:
            break
        if reached > length[here]:
            continue

        for e in range(starts[here], starts[here + 1]):
            other = ends[e]
            further = reached + spans[e]
            if further < length[other]:
                length[other] = further
                before[other] = here
                if further < key:
                    other, further, node, key = node, key, other, further
                if other >= 0:
                    _sift_up(further, other, keys, nodes, size)
                    size += 1


@borrowing
@callee
def _sift_up(key: float, node: int, keys: Floats, nodes: Ints, size: int) -> None:
    """Add an entry to a heap of this size."""
    k = size
    while k > 0 and keys[(k - 1) // 2] > key:
        keys[k], nodes[k] = keys[(k - 1) // 2], nodes[(k - 1) // 2]
        k = (k - 1) // 2
    keys[k] = key
    nodes[k] = node


@borrowing
@callee
def _sift_down(keys: Floats, nodes: Ints, size: int) -> None:
    """Replace the root of a heap of this size by the entry behind the heap, and restore the heap's order."""
    k = 0
    while 2 * k + 1 < size:
        child = 2 * k + 1
        if child + 1 < size and keys[child + 1] < keys[child]:
            child += 1
        if keys[child] >= keys[size]:
            break
        keys[k], nodes[k] = keys[child], nodes[child]
        k = child
    keys[k], nodes[k] = keys[size], nodes[size]


@kernel
def find_paths_from(source: int, paths: CornerPaths) -> None:
    """Compute a row of ``lengths`` and ``before``. O(e log e) for e tangent segments."""
    _, _, lengths, before, known, starts, ends, spans, _ = paths
    bends = np.empty(1, np.int64)
    legs = np.zeros(1)
    bends[0] = source
    # Two threads may want the same row. Each searches in arrays of its own, and so only final values are shared.
    own_lengths = np.empty_like(lengths[source])
    own_before = np.empty_like(before[source])
    search_from(bends, legs, own_lengths, own_before, starts, ends, spans, np.inf)
    for corner in range(len(own_lengths)):
        lengths[source, corner], before[source, corner] = own_lengths[corner], own_before[corner]
    known[source] = True


@kernel
def find_all_paths(paths: CornerPaths) -> None:
    """Compute all rows that are not known. O(r e log e)."""
    for source in range(len(paths[4])):
        if not paths[4][source]:
            find_paths_from(source, paths)
