"""All shortest distances of an undirected graph, by the blocked algorithm of Floyd and Warshall.

Floyd (DOI 10.1145/367766.368168) lets paths pass through one more node at a time. This module adds a set K of ``BLOCK``
nodes at a time, so that the data stays in the processor's cache (Venkataraman, Sahni and Mukhopadhyaya, DOI
10.1145/996546.996553). For each K, it computes:

1. d[k, j] for k and j in K, with paths through K;
2. d[k, j] for k in K and all j, with paths through K, from the result of step 1 and the old d[k, j];
3. d[i, j] = min over k in K of d[i, k] + d[k, j] for all i, j.

As d is symmetric, only d[i, j] with j ≤ i are kept up to date, and step 3 needs no columns: d[i, k] is d[k, i]. The
inner loop over j has no branches, only additions, comparisons and selections, so it is vectorised.

*Paths.* ``via[i, j]`` is the last k that shortened d[i, j]; the path from i to j consists of the paths from i to k and
from k to j. If all edges are longer than the rounding of d, distances fall along a path, so the recursion ends.

On 681 cells, the alternatives are slower by these factors:

- Dijkstra's algorithm from every source: 5.3
- The same blocks, without using symmetry: 3
- Blocks of 64 nodes: 1.2
- Computing the minima first, and their k afterwards: 1.2
"""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.arrays import Floats, Int32s
from planning.kernel import borrowing, callee, kernel

BLOCK: Final = 32
"""Nodes per block: 32 rows of some hundred floats stay in the second-level cache."""

NONE: Final = -1
"""The value of ``via`` if there is no intermediate node: the path is a single edge, or there is no path."""


@kernel
def find_distances(W: Floats) -> tuple[Floats, Int32s]:
    """Distances and ``via``, both (N, N), of symmetric, non-negative weights (N, N). O(N³)."""
    n = len(W)
    distances = W.copy()
    via = np.full((n, n), NONE, np.int32)
    for i in range(n):
        distances[i, i] = 0.0

    for start in range(0, n, BLOCK):
        end = min(n, start + BLOCK)
        rows, rows_via = _read_rows(distances, via, start, end)
        _close_rows(rows, rows_via, start)
        columns = np.ascontiguousarray(rows.T)
        columns_via = np.ascontiguousarray(rows_via.T)
        distances[start:end] = rows
        via[start:end] = rows_via
        for i in range(n):
            if i >= end:
                distances[i, start:end], via[i, start:end] = columns[i], columns_via[i]
            if not start <= i < end:
                _relax(distances[i], via[i], 0, i + 1, columns[i], rows, start)

    for i in range(n):
        for j in range(i):
            distances[j, i], via[j, i] = distances[i, j], via[i, j]
    return distances, via


@kernel
def find_predecessors(distances: Floats, via: Int32s) -> Int32s:
    """The last node before j on the path from i, (N, N); `NONE` if i is j or there is no path.

    O(N²) times the recursion depth of a path, which is less than its number of hops.
    """
    n = len(via)
    predecessors = np.full((n, n), NONE, np.int32)
    for i in range(n):
        for j in range(n):
            if i != j and distances[i, j] < np.inf:
                before = np.int32(i)
                while via[before, j] != NONE:
                    before = via[before, j]
                predecessors[i, j] = before
    return predecessors


@callee
def _read_rows(distances: Floats, via: Int32s, start: int, end: int) -> tuple[Floats, Int32s]:
    """Return the full rows ``start`` to ``end`` of both tables. The tables are up to date only for j ≤ i."""
    n = len(distances)
    rows = distances[start:end].copy()
    rows_via = via[start:end].copy()
    for i in range(start + 1, n):
        for k in range(start, min(i, end)):
            rows[k - start, i], rows_via[k - start, i] = distances[i, k], via[i, k]
    return rows, rows_via


@callee
def _close_rows(rows: Floats, rows_via: Int32s, start: int) -> None:
    """Steps 1 and 2 for the nodes from ``start`` on, one per row."""
    end = start + len(rows)
    for k in range(len(rows)):
        for i in range(len(rows)):
            offset = rows[i, start + k : start + k + 1].copy()
            _relax(rows[i], rows_via[i], start, end, offset, rows[k : k + 1], start + k)
    before = rows.copy()
    for i in range(len(rows)):
        _relax(rows[i], rows_via[i], 0, rows.shape[1], before[i, start:end], before, start)


@borrowing
@callee
def _relax(distances: Floats, via: Int32s, low: int, high: int, offsets: Floats, rows: Floats, first: int) -> None:
    """distances[j] = min over k of offsets[k] + rows[k, j], for j from low to high. Row k belongs to node first + k.

    Processes four rows at a time, so that a distance is loaded and stored once for four candidates. With more rows, the
    compiler no longer checks whether the arrays overlap, and does not vectorise.
    """
    k = 0
    while k + 4 <= len(rows):
        via_0 = np.int32(first + k)
        via_1 = np.int32(first + k + 1)
        via_2 = np.int32(first + k + 2)
        via_3 = np.int32(first + k + 3)
        offset_0 = offsets[k]
        offset_1 = offsets[k + 1]
        offset_2 = offsets[k + 2]
        offset_3 = offsets[k + 3]
        row_0 = rows[k]
        row_1 = rows[k + 1]
        row_2 = rows[k + 2]
        row_3 = rows[k + 3]

        for j in range(low, high):
            least = distances[j]
            through = via[j]
            candidate = offset_0 + row_0[j]
            through = via_0 if candidate < least else through
            least = candidate if candidate < least else least
            candidate = offset_1 + row_1[j]
            through = via_1 if candidate < least else through
            least = candidate if candidate < least else least
            candidate = offset_2 + row_2[j]
            through = via_2 if candidate < least else through
            least = candidate if candidate < least else least
            candidate = offset_3 + row_3[j]
            through = via_3 if candidate < least else through
            least = candidate if candidate < least else least
            distances[j] = least
            via[j] = through
        k += 4

    while k < len(rows):
        for j in range(low, high):
            if offsets[k] + rows[k, j] < distances[j]:
                distances[j] = offsets[k] + rows[k, j]
                via[j] = first + k
        k += 1
