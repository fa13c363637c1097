"""The fewest relays for a line-of-sight connection: between any two positions on a map, and between given terminals.

Robots between the ends of a chain are *relays*. A chain of h links has h − 1 relays. So the number of relays that
suffices for any two placements of a graph is the graph's diameter minus one. Whether this number suffices for *all*
positions on the map depends on the kind of placements:

- Cells: every position lies in a cell, and sees what the cell sees. So the number suffices for any two positions that
  robots can reach, if links must join mutually visible cells. With exact lines of sight, fewer relays may suffice.
- Points: the number suffices for any two placements. Two other positions need at most two more relays, one in sight of
  each position. Often they need only one more relay, or none.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from planning.arrays import Bools, Floats, Ints
from planning.trees.steiner import steiner_tree
from planning.trees.tree import InvalidRequest

Words = NDArray[np.uint64]


@dataclass(frozen=True, slots=True)
class MostRelays:
    """The relays that the worst pair of placements needs.

    Attributes:
        relays: greatest number of relays over all pairs that a chain can join.
        ends: a pair of placements that needs this number of relays.
        parts: number of components of the graph; no chain joins placements of different components.
    """

    relays: int
    ends: tuple[int, int]
    parts: int


@dataclass(frozen=True, slots=True, eq=False)
class RelayTree:
    """A tree of the fewest relays that joins terminals.

    Attributes:
        relays: (m,) int: placements of the relays.
        links: (t + m − 1, 2) int: pairs of nodes; 0 to N − 1 are placements, N + i is terminal i.
    """

    relays: Ints
    links: Ints


def most_relays(visible: Bools) -> MostRelays:
    """The number of relays that suffices for any two placements: the diameter of the graph, minus one.

    Bounds on the eccentricities save most searches (F. W. Takes, W. A. Kosters 2011, doi:10.1145/2063576.2063748).
    After a search from v, the eccentricity of w is at least max(d(v, w), ecc(v) − d(v, w)) and at most
    d(v, w) + ecc(v). Searches start alternately where the upper bound is greatest and where the lower bound is least.

    Args:
        visible: (N, N) bool, symmetric, True on the diagonal, N ≥ 1.

    Raises:
        InvalidRequest: ``visible`` is not such a matrix.

    Complexity: O(N² / 64) words for each search; N searches at worst, a few dozen on floor plans.
    """
    if not (isinstance(visible, np.ndarray) and visible.dtype == np.bool_ and visible.ndim == 2 and len(visible) > 0):
        raise InvalidRequest("visibility is an (N, N) array of bool: for edge weights W give numpy.isfinite(W)")

    n = len(visible)
    rows = _pack(visible)
    lower = np.zeros(n, np.int64)
    upper = np.full(n, n)
    greatest = 0
    ends = (0, 0)
    parts = 0
    met = np.zeros(n, np.bool_)
    from_far = True

    while True:
        unsure = upper > greatest
        if not unsure.any():
            return MostRelays(max(greatest - 1, 0), ends, parts)

        source = int(np.argmax(upper) if from_far else np.argmin(np.where(unsure, lower, n)))
        from_far = not from_far
        hops = _count_hops(rows, n, np.array([source]))
        reached = hops >= 0
        parts += not met[source]
        met |= reached

        eccentricity = int(hops.max())
        if eccentricity > greatest:
            greatest = eccentricity
            ends = (source, int(np.argmax(hops)))
        lower = np.where(reached, np.maximum(lower, np.maximum(hops, eccentricity - hops)), lower)
        upper = np.where(reached, np.minimum(upper, hops + eccentricity), upper)
        upper[source] = eccentricity


def count_links(visible: Bools, sources: Bools) -> Ints:
    """The fewest links to each node from any of several sources, breadth first.

    Args:
        visible: (N, N) bool, symmetric.
        sources: (N,) bool.

    Returns:
        (N,) int: 0 for the sources, -1 for unreachable nodes.

    Complexity: O(N²).
    """
    return _count_hops(_pack(visible), len(visible), np.flatnonzero(sources))


def join_terminals(W: Floats, links: Floats, direct: Floats) -> Floats:
    """Add terminals to a graph of placements as further nodes, linked to the placements that they see.

    Args:
        W: (N, N) float: weights of the links between placements, inf if there is none, 0 on the diagonal.
        links: (t, N) float: weights of the links between terminals and placements, inf if there is none.
        direct: (t, t) float, symmetric: weights of the links between terminals, inf if there is none.

    Returns:
        (N + t, N + t) float as W; terminal i is node N + i.
    """
    joined = np.block([[W, links.T], [links, direct]])
    np.fill_diagonal(joined, 0.0)
    return joined


def fewest_relays(visible: Bools, seen: Bools, direct: Bools) -> RelayTree:
    """The fewest relays that join terminals, and their placements: a Steiner tree with the fewest nodes.

    Terminals, i.e. base station and agents, can be anywhere. They forward messages as relays do.

    Args:
        visible: (N, N) bool, symmetric: which placements see each other.
        seen: (t, N) bool: which placements each terminal sees.
        direct: (t, t) bool, symmetric: which terminals see each other.

    Raises:
        NoTree: a terminal cannot be joined; the text gives its number.
        InvalidRequest: too many terminals for an exact tree.

    Complexity: O(3^t N + 2^t N²), the exact programme of :func:`~planning.trees.steiner.steiner_tree`.
    """
    unit = join_terminals(*(np.where(joined, 1.0, np.inf) for joined in (visible, seen, direct)))
    tree = steiner_tree(unit, len(visible) + np.arange(len(seen)))
    return RelayTree(np.sort(tree.nodes[tree.nodes < len(visible)]), tree.edges)


def _pack(visible: Bools) -> Words:
    """Rows of a boolean matrix, packed into 64-bit words: (N, ⌈N / 64⌉)."""
    n = len(visible)
    wide = np.zeros((n, 8 * (-(-n // 64))), np.uint8)
    packed = np.packbits(visible, axis=1, bitorder="little")
    wide[:, : packed.shape[1]] = packed
    return wide.view(np.uint64)


def _count_hops(rows: Words, n: int, frontier: Ints) -> Ints:
    """Links from a frontier to each of n nodes, -1 for unreachable ones: (n,) int.

    Breadth first, 64 nodes at a time.
    """
    hops = np.full(n, -1)
    number = 0
    while frontier.size:
        hops[frontier] = number
        number += 1
        next_ = np.bitwise_or.reduce(rows[frontier], axis=0)
        near = np.unpackbits(next_.view(np.uint8), count=n, bitorder="little").view(np.bool_)
        frontier = np.flatnonzero(near & (hops < 0))
    return hops
