"""Steiner trees: placements for robots that join all terminals at the least cost of links.

With agents and base station as terminals, a Steiner tree of the mutual visibility graph is the deployment that joins
them all (thesis §3.3.3, eq. 27). The time for the exact tree is exponential in the number of terminals
(:mod:`planning.trees.dreyfus_wagner`). Both approximations take polynomial time, and their trees cost less than twice
the optimum.
"""

from __future__ import annotations

from typing import Final, Literal, TypeAlias

import numpy as np
from numpy.typing import ArrayLike

from planning.trees.approximate_steiner import minimum_spanning_approximation, takahashi_matsuyama
from planning.trees.distance_network import distance_network
from planning.trees.dreyfus_wagner import exact_tree
from planning.trees.fixed_size_steiner import fixed_size_tree
from planning.trees.tree import InvalidRequest, Tree, checked_terminals, checked_weights, without_repetition

Method: TypeAlias = Literal["exact", "mst", "takahashi-matsuyama"]

METHODS: Final = {
    "exact": exact_tree,
    "mst": minimum_spanning_approximation,
    "takahashi-matsuyama": takahashi_matsuyama,
}


def steiner_tree(
    W: ArrayLike,
    terminals: ArrayLike,
    method: Method = "exact",
    vertices: int | None = None,
    placements: ArrayLike | None = None,
) -> Tree:
    """A tree of direct links that joins all terminals (thesis §3.3.3, eq. 27).

    A placement is one of N candidate positions, and the terminals are the placements that have to be connected.
    Terminals at the same placement count as one node, unless ``vertices`` is given. With t terminals:

    - ``"exact"``: the least cost, by Dreyfus and Wagner's programme; O(3^t N + 2^t N²) at worst.
    - ``"mst"``: the minimum spanning tree of the distance network, expanded (alg. 2; L. Kou, G. Markowsky, L. Berman
      1981, doi:10.1007/BF00288961); at most 2 (1 − 1/t) times the least cost, O(t N²).
    - ``"takahashi-matsuyama"``: starts from one terminal and always joins the terminal nearest to the tree (alg. 3; H.
      Takahashi, A. Matsuyama 1980). Every terminal is tried as the start, and the cheapest tree is kept; at most 2 (1 −
      1/t) times the least cost, O(t N² + t² N).

    Args:
        W: (N, N) float, symmetric, not negative: weights of the direct links, inf if there is none, 0 on the diagonal.
        terminals: (t,) int, t ≥ 1: placements, which may repeat.
        method: ``"exact"``, ``"mst"`` or ``"takahashi-matsuyama"``.
        vertices: exact number of nodes, one for each terminal and each robot. Links within one placement cost nothing
            (:mod:`planning.trees.fixed_size_steiner`). It needs ``"exact"``. If None, the cheapest number is chosen.
        placements: (N,) bool: where robots can stand. A terminal may be at any other placement, and may still have
            several links. If None, robots can stand everywhere.

    Raises:
        InvalidWeights: W is not a symmetric matrix of weights.
        InvalidRequest: a terminal is not a placement, there are more terminals than vertices or too many for an exact
            tree, or another argument has a wrong shape or value.
        NoTree: a terminal cannot be reached, or only with more vertices.
    """
    weights = checked_weights(W)
    given = checked_terminals(terminals, len(weights))
    if method not in METHODS:
        raise InvalidRequest(f"unknown method {method!r}: use one of {', '.join(METHODS)}")

    standing = np.ones(len(weights), dtype=np.bool_)
    if placements is not None:
        standing = np.asarray(placements)
        if standing.dtype != np.bool_ or standing.shape != (len(weights),):
            raise InvalidRequest(f"placements must be {len(weights)} values, true or false")
        inside = standing.copy()
        inside[given] = True
        weights = np.where(inside[:, None] & inside, weights, np.inf)

    if vertices is None:
        return METHODS[method](weights, distance_network(weights, without_repetition(given)))
    if method != "exact":
        raise InvalidRequest(f"a tree with a given number of vertices is always exact: not {method!r}")
    if isinstance(vertices, bool) or not isinstance(vertices, int | np.integer):
        raise InvalidRequest(f"the number of vertices is a whole number, not {vertices!r}")
    return fixed_size_tree(weights, given, vertices, standing)
