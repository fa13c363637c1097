"""Redeployment: new positions and links for a team at the least cost (thesis §3.5–3.6, eq. 42).

The *minimal movement Steiner tree* joins all members. Each member has a cost of moving, each link costs μ times its
weight:

    minimise   sum over nodes i of move_i(m_i)  +  μ sum over edges (i, j) of W[m_i, m_j]

over the placements m and, depending on the search, over the tree. There are four searches:

- ``fixed``: the given topology (thesis algorithms 4–6). Without costs of moving, this is the deployment with known
  topology of §3.3.4.
- ``one-edge``: the given topology, and all topologies that differ from it in one edge (algorithm 7).
- ``exact``: all k^(k−2) topologies; the thesis leaves this problem open. For up to 14 nodes the result is the optimum.
  For more nodes, it is a local optimum with a bound on its distance from the optimum.
- ``chain``: a chain between two ends, with any number of the other nodes as relays.

Robots that are not needed either stay in the tree at the least cost, or idle if that is allowed.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Final, Literal, TypeAlias, get_args

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats, Ints
from planning.trees.chain import chain_between
from planning.trees.distant_nodes import bound_by_distant
from planning.trees.edge_modification import best_modification
from planning.trees.iterated_modification import search_with_bound
from planning.trees.known_topology import neighbours_of, place_nodes
from planning.trees.min_plus import SparseLinks, scaled_links
from planning.trees.redeployment_bound import bound_below, count_nodes, name_nodes, relax, without_rounding
from planning.trees.subset_programme import ROOT
from planning.trees.tree import checked_weights

Search: TypeAlias = Literal["exact", "one-edge", "fixed", "chain"]

EXACT_STATES: Final = 2**13
"""Greatest number of states of the subset programme for an exact search. That is enough for 14 nodes, or for more if
some nodes have the same costs."""

RELAXED_STATES: Final = 2**11
"""Greatest number of states of the relaxed subset programme, which is used when an exact search is too large."""

BOUND_STATES: Final = 2**5
"""Greatest number of states for the lower bound of the other searches. That is enough to distinguish 6 nodes. With more
nodes, some are counted together."""

DISTANT_BOUND_FROM: Final = 9
"""With at least this many nodes, the lower bound also uses distant nodes, because counting many nodes together gives a
weak bound."""

BOUND_DISTANT: Final = 4
"""Number of nodes, besides the root, in the bound by distant nodes."""

MOST_JOINED: Final = 1000
"""Greatest number of placements for the bound by distant nodes. With more placements, that bound's O(N³) would take
longer than the search."""


FIRST_TWO: Final = (0, 1)
"""Default ends: base and agent."""


class InvalidRedeployment(ValueError):
    """An argument is invalid. The text names the argument, the faulty entry, and the remedy."""


@dataclass(frozen=True, slots=True, eq=False)
class Redeployment:
    """The new links of a team of k members, called nodes, and the new placement of each node."""

    cost: float
    """Costs of moving plus μ times the weights of the edges; inf if no redeployment was found."""
    lower_bound: float
    """A lower bound on the cost of a tree of any topology, with the same nodes allowed to idle. It equals ``cost`` if
    the search proves that the result is optimal. It is inf if there is provably no redeployment."""
    tree: Ints | None
    """(m, 2) int: edges between the m + 1 nodes that do not idle; None if no tree was found."""
    cells: Ints
    """(k,) int: the placement of each node; -1 for nodes that idle. All are -1 if no redeployment was found."""


def redeploy(
    move: ArrayLike,
    W: ArrayLike,
    mu: float = 1.0,
    search: Search = "exact",
    tree: ArrayLike | None = None,
    ends: ArrayLike = FIRST_TWO,
    idle: bool = False,
) -> Redeployment:
    """Choose new positions and links for a team, at the least cost of driving and links (thesis §3.5.1, §3.6).

    Args:
        move: (k, N) float, not negative: cost for node i to go to candidate position v, in any unit; inf if it cannot,
            or not in time. The nodes are all members of the tree, including the base station and the person. A node
            that must not move has 0 at its own position and inf elsewhere.
        W: (N, N) float, symmetric, not negative: weights of the direct links; inf if there is none. The diagonal counts
            as 0: two nodes may share a placement.
        mu: μ, not negative: cost of a unit of W, in the unit of ``move``.
        search: ``fixed`` keeps the given topology, ``one-edge`` changes at most one link, ``exact`` tries all
            topologies, and ``chain`` builds a chain between two ends.
        tree: (k − 1, 2) int: pairs of nodes, the present topology. ``fixed`` and ``one-edge`` need this tree. ``exact``
            starts from it if a full search is too large, and ``chain`` ignores it. With ``idle``, the tree may lack
            nodes that are not ends.
        ends: the nodes that must stay connected, such as the base station and the person. ``chain`` takes exactly two
            ends. The other searches use the ends only with ``idle``.
        idle: whether nodes that are not ends may be left out, at no cost. ``fixed`` and ``one-edge`` then keep only the
            part of each tree that joins the ends. Nodes that ``tree`` lacks count as leaves at the first end. ``chain``
            may always leave nodes out.

    Returns:
        The best result of the search. If there is no redeployment: cost inf, no tree, all cells -1.

    Raises:
        InvalidRedeployment: an argument has a wrong shape or value; the text is one sentence.
        InvalidWeights: W is not a symmetric matrix of weights.

    Complexity: ``fixed`` takes O(k N²), and ``one-edge`` takes O(k² N²). Both also compute a lower bound in O(32 N²).
    For at most 6 nodes, that bound equals the optimum. With 9 or more nodes and at most 1000 placements, they compute a
    better bound in O(N³). ``exact`` takes O(3^(k−1) N + 2^(k−1) N²) time and O(2^k N) memory for up to 14 different
    nodes. For more nodes, its work is limited (`planning.trees.iterated_modification`). For ``chain``, see
    `planning.trees.chain.chain_between`.

    These are the times of ``exact`` on 236 points of the thesis' room3. All nodes were needed, and no two started at
    the same point. Each figure is the median of six random starts on one core.

    - 12 nodes: 0.05 s, optimal.
    - 14 nodes: 0.4 s, optimal.
    - 16 nodes: 0.9 s, at 1.2 times the lower bound.
    - 20 nodes: 1.1 s, at 1.4 times the lower bound.
    - 30 nodes: 2.1 s, at 1.9 times the lower bound.
    - 42 nodes: 1.0 s, at 2.6 times the lower bound.

    If nodes may idle, the bounds are tight for any k, because unneeded nodes do not count.
    """
    costs = _checked_costs(move)
    weights = checked_weights(W)
    number = len(costs)
    if costs.shape[1] != len(weights):
        raise InvalidRedeployment(
            f"move is for {costs.shape[1]} placements and W for {len(weights)}: give both for the same placements"
        )
    single = isinstance(mu, int | float | np.number | np.ndarray) and np.ndim(mu) == 0
    if not (single and np.asarray(mu).dtype.kind in "iuf" and 0 <= mu < np.inf):
        raise InvalidRedeployment(f"mu is a finite number of at least 0, not {mu!r}")
    if search not in get_args(Search):
        raise InvalidRedeployment(f"there is no search {search!r}: use one of {', '.join(get_args(Search))}")
    staying = _checked_ends(ends, number, search) if idle or search == "chain" else list(range(number))
    topology = None if tree is None or search == "chain" else _checked_tree(tree, number, staying)

    links = scaled_links(weights, float(mu))
    if search == "chain":
        return _chain(links, costs, weights, float(mu), staying)
    if search == "exact":
        return _exact(links, costs, weights, float(mu), staying, topology)

    if topology is None:
        raise InvalidRedeployment(f"a {search} search starts from a topology: give tree, or search='exact'")
    if search == "one-edge":
        _, topology = best_modification(links, costs, topology, staying)

    bound = bound_below(links, costs, staying, BOUND_STATES)
    if number >= DISTANT_BOUND_FROM and len(weights) <= MOST_JOINED:
        bound = max(bound, bound_by_distant(links, costs, staying, BOUND_DISTANT))
    placed = place_nodes(links, costs, topology, staying)
    return _result(costs, weights, float(mu), placed, bound)


def _exact(links: SparseLinks, move: Floats, W: Floats, mu: float, ends: list[int], tree: Ints | None) -> Redeployment:
    """The optimum if there are few enough states, else a search with a bound."""
    counted = count_nodes(move, ends, EXACT_STATES)
    if not counted.exact:
        found = search_with_bound(links, move, ends, tree, RELAXED_STATES)
        placed = None if np.isinf(found.cost) else (found.edges, found.cells)
        return _result(move, W, mu, placed, found.lower_bound)
    relaxation = relax(links, move, counted, np.zeros(len(move)))
    if np.isinf(relaxation.bound):
        return _result(move, W, mu, None, np.inf)

    names = name_nodes(move, counted, relaxation.tree)
    cells = np.full(len(move), -1, dtype=np.int64)
    cells[names] = relaxation.tree.cells
    edges = [
        (names[parent], name) for name, parent in zip(names, relaxation.tree.parents, strict=True) if parent != ROOT
    ]
    return _result(move, W, mu, (np.array(edges, dtype=np.int64).reshape(-1, 2), cells), np.inf)


def _chain(links: SparseLinks, move: Floats, W: Floats, mu: float, ends: list[int]) -> Redeployment:
    """A chain between two ends."""
    scaled = np.where(np.isinf(W), np.inf, mu * np.where(np.isinf(W), 0.0, W))
    np.fill_diagonal(scaled, 0.0)
    chain = chain_between(move, scaled, (ends[0], ends[1]))
    if chain is None:
        return _result(move, W, mu, None, bound_below(links, move, ends, BOUND_STATES))
    cells = np.full(len(move), -1, dtype=np.int64)
    cells[list(chain.robots)] = chain.cells
    edges = np.array([chain.robots[:-1], chain.robots[1:]], dtype=np.int64).T
    return _result(move, W, mu, (edges, cells), np.inf if chain.lower_bound >= chain.cost else chain.lower_bound)


def _result(move: Floats, W: Floats, mu: float, placed: tuple[Ints, Ints] | None, bound: float) -> Redeployment:
    """The result, with the cost computed from the returned placements; a bound of inf marks it as optimal."""
    if placed is None:
        return Redeployment(np.inf, bound, None, np.full(len(move), -1, dtype=np.int64))
    tree, cells = placed
    nodes = np.flatnonzero(cells >= 0)
    first, second = cells[tree].T
    cost = math.fsum((*move[nodes, cells[nodes]], *(mu * np.where(first == second, 0.0, W[first, second]))))
    return Redeployment(cost, cost if np.isinf(bound) else without_rounding(bound, cost), tree, cells)


def _checked_costs(move: ArrayLike) -> Floats:
    try:
        costs = np.ascontiguousarray(move, dtype=np.float64)
    except (TypeError, ValueError):
        raise InvalidRedeployment(f"move is a table of numbers, not {type(move).__name__}") from None
    if costs.ndim != 2 or costs.size == 0:
        raise InvalidRedeployment(
            f"move has a row for each node and a column for each placement, at least one; its shape is {costs.shape}"
        )
    wrong = np.argwhere(~(costs >= 0))
    if len(wrong):
        node, cell = wrong[0]
        raise InvalidRedeployment(
            f"costs of moving are not negative, but move[{node}, {cell}] is {costs[node, cell]}: "
            "use inf where a node cannot go"
        )
    return costs


def _checked_ends(ends: ArrayLike, number: int, search: Search) -> list[int]:
    if search == "chain" and number < 2:
        raise InvalidRedeployment(f"a chain joins two nodes, and move has {number}: give a row for each end")
    if ends is FIRST_TWO and number == 1:
        return [0]
    given = _whole_numbers(ends)
    if given is None or given.ndim != 1 or len(given) == 0:
        raise InvalidRedeployment(f"ends are the nodes that stay, at least one; they are {ends!r}")
    outside = given[(given < 0) | (given >= number)]
    if len(outside):
        raise InvalidRedeployment(f"node {outside[0]} cannot be an end: nodes are 0 to {number - 1}")
    if len(np.unique(given)) < len(given):
        raise InvalidRedeployment(f"ends are different nodes, but {given.tolist()} repeats one")
    if search == "chain" and len(given) != 2:
        raise InvalidRedeployment(f"a chain has two ends, not {len(given)}: give two, or search='exact' with idle=True")
    return [int(end) for end in given]


def _checked_tree(tree: ArrayLike, number: int, staying: list[int]) -> Ints:
    """The tree as (k − 1, 2) int. If it lacks nodes that may idle, they become leaves at the first staying node."""
    edges = _whole_numbers(tree)
    if edges is not None and edges.size == 0:
        edges = edges.reshape(0, 2)
    if edges is None or edges.ndim != 2 or edges.shape[1] != 2:
        raise InvalidRedeployment("tree is a list of pairs of nodes, which are whole numbers")
    outside = edges[(edges < 0) | (edges >= number)]
    if len(outside):
        raise InvalidRedeployment(f"tree names node {outside[0]}, but nodes are 0 to {number - 1}")

    missing = sorted({*range(number)} - {*staying} - {*edges.ravel().tolist()})
    edges = np.concatenate((edges, np.array([(staying[0], i) for i in missing], dtype=np.int64).reshape(-1, 2)))
    _check_edges(edges)

    neighbours = neighbours_of(edges, number)
    reached = [staying[0]]
    for i in reached:
        reached += [j for j in neighbours[i] if j not in reached]
    if len(reached) < number:
        left = min({*range(number)} - {*reached})
        raise InvalidRedeployment(
            f"tree joins all nodes, but node {left} is not joined to node {staying[0]}: add an edge"
        )
    if len(edges) != number - 1:
        raise InvalidRedeployment(
            f"tree has {len(edges)} edges between {number} nodes and so a cycle: a tree has {number - 1}"
        )
    return edges


def _check_edges(edges: Ints) -> None:
    """Refuse loops and repeated edges. With such edges, counting the edges would not prove that they form a tree."""
    met = set()
    for i, j in edges.tolist():
        if i == j:
            raise InvalidRedeployment(f"tree joins node {i} to itself: leave that edge out")
        if frozenset((i, j)) in met:
            raise InvalidRedeployment(f"tree joins nodes {min(i, j)} and {max(i, j)} twice: leave one of the edges out")
        met.add(frozenset((i, j)))


def _whole_numbers(given: ArrayLike) -> Ints | None:
    """The argument as an array; None unless it consists of whole numbers in rows of equal length."""
    try:
        array = np.asarray(given)
    except ValueError:
        return None
    return array.astype(np.int64) if array.dtype.kind in "iu" or array.size == 0 else None
