"""Connectivity of a team's network: Laplacian, algebraic connectivity λ₂, components (thesis §3.1).

An adjacency, such as a visibility matrix, is symmetric, (n, n), bool or 0/1; its diagonal is ignored.
"""

from __future__ import annotations

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats, Ints
from planning.kernel import kernel


def laplacian(adjacency: ArrayLike) -> Floats:
    """The graph Laplacian L = D − A of an adjacency (n, n): (n, n) float, symmetric, rows summing to 0."""
    links = _read_adjacency(adjacency).astype(np.float64)
    np.fill_diagonal(links, 0.0)
    return np.diag(links.sum(axis=1)) - links


def algebraic_connectivity(adjacency: ArrayLike) -> float:
    """λ₂, the second smallest eigenvalue of the Laplacian: positive exactly when the graph is connected.

    0 for fewer than two nodes, which have no second eigenvalue. O(n³).

    M. Fiedler, Algebraic connectivity of graphs, 1973, doi:10.21136/CMJ.1973.101168.
    """
    matrix = laplacian(adjacency)
    if len(matrix) < 2:
        return 0.0
    # Rounding can make a λ₂ of 0 slightly negative.
    return max(0.0, float(np.linalg.eigvalsh(matrix)[1]))


def component_labels(adjacency: ArrayLike) -> Ints:
    """Component of each node of an adjacency (n, n): (n,) int, numbered in the order of their lowest nodes. O(n²)."""
    labels: Ints = _label_components(_read_adjacency(adjacency))
    return labels


def connected(adjacency: ArrayLike) -> bool:
    """Whether all nodes of an adjacency (n, n) form one component; true for zero nodes and for one. O(n²)."""
    return bool(np.all(component_labels(adjacency) == 0))


def _read_adjacency(adjacency: ArrayLike) -> Bools:
    links = np.array(adjacency, dtype=np.bool_, order="C")
    if links.ndim != 2 or links.shape[0] != links.shape[1]:
        raise ValueError(f"an adjacency is a square matrix, this one has the shape {links.shape}")
    return links


@kernel
def _label_components(links: Bools) -> Ints:
    n = links.shape[0]
    labels = np.full(n, -1, np.int64)
    waiting = np.empty(n, np.int64)
    found = 0
    for root in range(n):
        if labels[root] >= 0:
            continue
        labels[root] = found
        waiting[0] = root
        count = 1
        while count > 0:
            count -= 1
            node = waiting[count]
            for other in range(n):
                if links[node, other] and labels[other] < 0:
                    labels[other] = found
                    waiting[count] = other
                    count += 1
        found += 1
    return labels
