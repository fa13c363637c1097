"""Min-plus products with the weights of the links: the cost of attaching a tree by one edge.

Every search for a redeployment repeats one computation. Let c(u) be the cost of a tree whose root is in placement u.
The cost of attaching this tree to a node in placement v is

    (W ⊗ c)(v) = min over u of c(u) + μ W[u, v]

Most placements do not see each other, so only the finite weights are stored, row by row. Each weight is read once for
many vectors c, because the speed of a single product is limited by memory access and not by the additions.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np
from numpy.typing import NDArray

from planning.arrays import Floats, Ints
from planning.kernel import borrowing, kernel

PlaceIndices = NDArray[np.uint32]

STRIDE: Final = 4
"""Number of links that are processed at once. Rows are padded to a multiple of this with links of weight inf."""

LANES: Final = 32
"""Number of products that are computed at once. More would not fit into the cache."""

FEW: Final = 6
"""With fewer products than this, it is faster to compute them one by one."""


@dataclass(frozen=True, slots=True, eq=False)
class SparseLinks:
    """The finite entries of μ W, 0 on the diagonal, in compressed rows."""

    starts: Ints
    """(N + 1,) int: where the links of each placement begin."""
    neighbours: PlaceIndices
    """(m,) uint32: the other end of each link; unsigned, so that kernels need not handle negative indices."""
    weights: Floats
    """(m,) float: μ W; inf for padding."""

    @property
    def number(self) -> int:
        """N, the number of placements."""
        return len(self.starts) - 1

    def of(self, v: int) -> tuple[PlaceIndices, Floats]:
        """The other ends of the links of a placement, and their weights; includes the placement itself at weight 0."""
        span = slice(self.starts[v], self.starts[v + 1])
        return self.neighbours[span], self.weights[span]


def scaled_links(W: Floats, mu: float) -> SparseLinks:
    """The links of a graph of placements.

    Args:
        W: (N, N) float, C-contiguous, symmetric, not negative, inf if there is no link. The diagonal counts as 0.
        mu: μ, not negative and finite: cost of a unit of W. 0 keeps the links and makes them free.

    Complexity: O(N²).
    """
    return SparseLinks(*_compress(W, mu))


def min_plus(links: SparseLinks, costs: Floats) -> Floats:
    """The products of some cost vectors with the links.

    Args:
        links: the links among N placements.
        costs: (n, N) float, C-contiguous: c of each tree, inf if its root cannot be there.

    Returns:
        (n, N) float: W ⊗ c of each.

    Complexity: O(n m) for m links, at most n N².
    """
    products = np.empty(costs.shape)
    if len(costs) < FEW:
        _one_by_one(links.starts, links.neighbours, links.weights, costs, products)
        return products
    for begin in range(0, len(costs), LANES):
        lanes = np.ascontiguousarray(costs[begin : begin + LANES].T)
        hung = np.empty(lanes.shape)
        _side_by_side(links.starts, links.neighbours, links.weights, lanes, hung)
        products[begin : begin + LANES] = hung.T
    return products


@kernel
def _compress(W: Floats, mu: float) -> tuple[Ints, PlaceIndices, Floats]:
    number = len(W)
    starts = np.zeros(number + 1, dtype=np.int64)
    for v in range(number):
        finite = 1
        for u in range(number):
            finite += (W[v, u] < np.inf) & (u != v)
        starts[v + 1] = starts[v] + (finite + STRIDE - 1) // STRIDE * STRIDE

    neighbours = np.empty(starts[number], dtype=np.uint32)
    weights = np.empty(starts[number])
    for v in range(number):
        place = starts[v]
        for u in range(number):
            if u == v or W[v, u] < np.inf:
                neighbours[place] = u
                weights[place] = 0.0 if u == v else mu * W[v, u]
                place += 1
        neighbours[place : starts[v + 1]] = v
        weights[place : starts[v + 1]] = np.inf
    return starts, neighbours, weights


@borrowing
@kernel
def _one_by_one(starts: Ints, neighbours: PlaceIndices, weights: Floats, costs: Floats, products: Floats) -> None:
    """Compute the products one by one. Four independent running minima let the processor overlap their updates."""
    for n in range(len(costs)):
        cost = costs[n]
        for v in range(len(starts) - 1):
            to = neighbours[starts[v] : starts[v + 1]]
            weight = weights[starts[v] : starts[v + 1]]
            a = np.inf
            b = np.inf
            c = np.inf
            d = np.inf
            for stride in range(len(to) // STRIDE):
                e = stride * STRIDE
                x = cost[to[e]] + weight[e]
                a = x if x < a else a
                x = cost[to[e + 1]] + weight[e + 1]
                b = x if x < b else b
                x = cost[to[e + 2]] + weight[e + 2]
                c = x if x < c else c
                x = cost[to[e + 3]] + weight[e + 3]
                d = x if x < d else d
            products[n, v] = min(min(a, b), min(c, d))


@kernel
def _side_by_side(starts: Ints, neighbours: PlaceIndices, weights: Floats, costs: Floats, products: Floats) -> None:
    """Compute n products at once, from and into transposed arrays (N, n), so that each weight is read once."""
    for v in range(len(starts) - 1):
        to = neighbours[starts[v] : starts[v + 1]]
        weight = weights[starts[v] : starts[v + 1]]
        least = products[v]
        least[:] = np.inf

        for stride in range(len(to) // STRIDE):
            e = stride * STRIDE
            w = weight[e]
            x = weight[e + 1]
            y = weight[e + 2]
            z = weight[e + 3]
            c = costs[to[e]]
            d = costs[to[e + 1]]
            f = costs[to[e + 2]]
            g = costs[to[e + 3]]

            for lane in range(len(least)):
                first = c[lane] + w
                other = d[lane] + x
                first = first if first < other else other
                third = f[lane] + y
                other = g[lane] + z
                third = third if third < other else other
                first = first if first < third else third
                least[lane] = first if first < least[lane] else least[lane]
