"""Tables for every pair of path elements: whether robots on them are apart, and whether they see each other.

One array holds the tables of all pairs of members, so that a search looks up a pair of elements in a nanosecond or two.
The tables are exact for elements, and so for every product of ranges of elements.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

import numpy as np

from planning.arrays import Bools, Bytes, Floats, Ints
from planning.links.link_model import LinkModel
from planning.scheduling.pair_clearance import mark_clearance
from planning.scheduling.pair_sight import mark_sight
from planning.scheduling.path_elements import PathElements

APART: Final = 1
"""Bit: robots anywhere on the two elements do not overlap."""

SEES: Final = 2
"""Bit: every point of one element sees every point of the other, and their link carries messages."""


@dataclass(frozen=True, slots=True, eq=False)
class PairTables:
    """Pair tables of k members.

    Attributes:
        sizes: (k,) int: number of elements of each member; 1 for a member that stands, or may be anywhere on its path.
        starts: (k, k) int: start of the table of members i and j in ``bits``; rows are elements of i, columns elements
            of j.
        bits: (n,) uint8, of `APART` and `SEES`; the table of (j, i) is that of (i, j) transposed.
    """

    sizes: Ints
    starts: Ints
    bits: Bytes

    def table(self, i: int, j: int) -> Bytes:
        """The table (sizes[i], sizes[j]) of two members."""
        rows, columns = int(self.sizes[i]), int(self.sizes[j])
        return self.bits[self.starts[i, j] : self.starts[i, j] + rows * columns].reshape(rows, columns)


def make_tables(
    elements: Sequence[PathElements],
    separations_m: Floats,
    anywhere: Sequence[int],
    links: LinkModel | None,
    tolerance_m: float,
) -> PairTables:
    """Tables of all pairs of members.

    Args:
        elements: the elements of each path.
        separations_m: (k, k) float: required distance of two members; 0 if they cannot collide.
        anywhere: members that may be anywhere on their paths at any time; each counts as one element.
        links: the link model; None if sight does not matter, and `SEES` is never set.
        tolerance_m: the overlap up to which two discs only touch.

    Complexity: O(k² n²) to fill the tables, and a few tests for each piece along the borders within them.
    """
    k = len(elements)
    sizes = np.array([2 * path.pieces + 1 for path in elements], dtype=np.int64)
    bits = []
    starts = np.zeros((k, k), dtype=np.int64)

    tables = {}
    for i in range(k):
        for j in range(i):
            p, q = elements[i], elements[j]
            table = np.zeros((sizes[i], sizes[j]), dtype=np.uint8)
            if separations_m[i, j] > 0.0:
                mark_clearance(
                    p.nodes, p.corners, q.nodes, q.corners, float(separations_m[i, j]) - tolerance_m, table, APART
                )
            else:
                table |= APART
            if links is not None:
                mark_sight(p.nodes, p.corners, q.nodes, q.corners, links.sight.triangles, table, SEES)
                if links.is_limited:
                    table[~_carry(links, p.nodes, q.nodes)] &= APART
            for axis, member in enumerate((i, j)):
                if member in anywhere:
                    table = np.bitwise_and.reduce(table, axis=axis, keepdims=True)
            tables[i, j], tables[j, i] = table, table.T

    sizes[list(anywhere)] = 1
    total = 0
    for i in range(k):
        for j in range(k):
            starts[i, j] = total
            if i != j:
                bits.append(tables[i, j].ravel())
                total += bits[-1].size
    return PairTables(sizes, starts, np.concatenate(bits) if bits else np.zeros(0, np.uint8))


def _carry(links: LinkModel, nodes_i: Floats, nodes_j: Floats) -> Bools:
    """Which elements of two paths are linked if they see each other: (2 n_i + 1, 2 n_j + 1) bool.

    Distance is convex, so two pieces are nowhere farther apart than their ends are.
    """
    found = np.empty((2 * len(nodes_i) - 1, 2 * len(nodes_j) - 1), dtype=np.bool_)
    found[::2, ::2] = links.carries(nodes_i[:, None], nodes_j)
    found[1::2, ::2] = found[:-2:2, ::2] & found[2::2, ::2]
    found[:, 1::2] = found[:, :-2:2] & found[:, 2::2]
    return found
