"""The chains that a leader compares. They reach where the person may be now, or may be after walking some metres.

Every search minimises the cost of a chain, in metres:

    Σ over relays of (distance driven + 3 · distance driven after the person has arrived + 1.5) + 3 · Σ over links of W

W is the virtual weight of a link between placements (thesis eq. 25–26). The factors are defined in
:class:`agents.policies.constants.ChainConstants`. The searches are those of
:func:`planning.trees.redeployment.redeploy`:

- ``"chain"`` and ``"exact"`` find the least cost over all choices and orders of robots.
- ``"one-edge"`` changes at most one edge of the team's tree, and ``"fixed"`` changes no edge (thesis §3.5–3.6). That
  tree is the present chain, plus an edge from each spare to the person, whom the spares follow. So an exchange of one
  edge turns a spare into the last relay, or turns a relay into a spare.

There is one proposal for each *aim* (:mod:`agents.policies.whereabouts`). An aim is a set of positions: a piece of an
announced path, or the positions where a person who does not announce may be, now or some metres on. The last relay
should see all positions of the aim.

If the robots cannot form such a chain, a chain that sees a part of the aim is accepted. That part is the end of the
announced path, or as much of the set as possible. ``unseen_m`` is charged for the share that is out of sight. The
proposal's ``why`` says whether the chain sees all of the aim. The proposal's lower bound holds only for chains that see
as much, with any robots in any order. A chain that loses sight of the person along their path may cost less.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache, partial
from itertools import combinations, groupby, pairwise
from typing import Final, TypeAlias

import numpy as np
from msgspec import structs
from numpy.typing import ArrayLike

from agents.policies import constants
from agents.policies.whereabouts import Aim, Whereabouts
from planning.arrays import Bools, Floats, Ints
from planning.placements.placement_graph import PlacementGraph
from planning.placements.placement_sight import view_points
from planning.trees.chain import cheapest_chain
from planning.trees.deployment import NO_CHAIN, identify_robots
from planning.trees.redeployment import Search, redeploy
from protocol.messages import ChainReason, Placement, Point

EdgeExchange: TypeAlias = tuple[tuple[int, int] | None, tuple[int, int] | None]

KEPT_POINTS: Final = 1024
"""Number of points whose links and distances to all placements are cached. The cache pays because robots often stand
still for a long time."""

ROUNDING: Final = 1e-9
"""Relative difference below which two costs are the same."""

BASE = 0
AGENT = 1
FIRST_ROBOT = 2
"""Numbers of the nodes in the team's tree."""


@dataclass(frozen=True, slots=True)
class Proposal:
    """A chain that could be ordered."""

    relays: tuple[Placement, ...]
    """The relays, from the base station outward."""
    complete: bool
    """Whether the chain reaches the person."""
    why: ChainReason | None
    """The reason for the chain; None for a present chain whose leader gave no reason."""
    cost: float = 0.0
    """Sum of the links' virtual weights (thesis eq. 25–26); 0 without a chain."""
    total_cost_m: float | None = None
    """The cost of the chain that the search minimised, metres."""
    lower_bound_m: float | None = None
    """A lower bound on the cost of any chain that sees as much as ``why`` says. It equals ``total_cost_m`` if that cost
    is proven least."""


@dataclass(frozen=True, slots=True)
class FoundChain:
    """The result of a search."""

    robots: tuple[int, ...]
    """Indices of the relays, from the base station outward."""
    places: tuple[int, ...]
    """The index of each relay's placement."""
    lower_bound_m: float
    exchange: EdgeExchange = (None, None)
    """The edge of the team's tree that the search removed, and the edge that it added."""


class Proposer:
    """Proposes chains between a fixed base station and a person.

    Args:
        graph: placements of the relays.
        base: position of the base station, metres, map frame.
        search: one of the searches that the module describes.
        robot_speed_m_s: speed of the robots.
        agent_speed_m_s: speed of the person.
        apart_m: least distance between two relays, and between a relay and an obstacle.
    """

    def __init__(
        self,
        graph: PlacementGraph,
        base: Point,
        search: Search,
        *,
        robot_speed_m_s: float,
        agent_speed_m_s: float,
        apart_m: float,
    ) -> None:
        self._constants = constants.DEPLOYMENTS.chain
        self._graph = graph
        self._base = base
        self._search = search
        self._speed_ratio = robot_speed_m_s / agent_speed_m_s
        self._from_base = self._constants.metres_per_weight * graph.link_weights(base)
        self._apart_m = apart_m
        near = np.hypot(*(graph.positions[:, None] - graph.positions).transpose(2, 0, 1)) < apart_m
        self._links = self._constants.metres_per_weight * np.where(near, np.inf, graph.weights)
        np.fill_diagonal(self._links, 0.0)
        self._relays = graph.relays_from(base)
        self._link_weights = lru_cache(KEPT_POINTS)(lambda x, y: graph.link_weights((x, y)))
        self._distances_from = lru_cache(KEPT_POINTS)(graph.distances_from)

    def chains(
        self, agent: Whereabouts, robots: Mapping[str, Point], standing: Sequence[str], obstacles: Sequence[Point] = ()
    ) -> list[Proposal]:
        """A proposal for each aim that the robots can serve.

        Args:
            agent: whereabouts of the person.
            robots: positions of the robots, in free space.
            standing: relays of the present chain, from the base station outward.
            obstacles: positions of lost robots, where no other robot can stand.
        """
        order = team_order(np.array(agent.center), robots, standing)
        tree = team_tree(order, standing)
        drive = self._drives(order, robots, obstacles)
        found = [self._chain(aim, order, drive, self._search, tree) for aim in agent.aims]
        if self._search in ("one-edge", "fixed") and not any(found):
            # The search has found no tree close to the present tree that reaches the person.
            found = [self._chain(aim, order, drive, "chain", tree) for aim in agent.aims]
        return [proposal for proposal in found if proposal is not None]

    def _drives(self, order: list[str], robots: Mapping[str, Point], obstacles: Sequence[Point]) -> Floats:
        """Distance from each robot to each placement, (k, N) float, metres; infinite where nobody can stand."""
        drive = np.array([self._distances_from(robots[name]) for name in order]).reshape(len(order), len(self._graph))
        drive[:, self._taken(obstacles)] = np.inf
        return drive

    def _direct(self, aim: Aim) -> Proposal | None:
        """The chain without relays; None unless the base station sees all of an aim."""
        direct = self._graph.direct_weights(self._base, aim.places)
        if not np.isfinite(direct).all():
            return None
        weight = float(aim.shares @ direct)
        cost = self._constants.metres_per_weight * weight
        return Proposal((), complete=True, why=aim.why, cost=weight, total_cost_m=cost, lower_bound_m=cost)

    def _chain(self, aim: Aim, order: list[str], drive: Floats, search: Search, tree: Ints) -> Proposal | None:
        """The cheapest chain for an aim; None if the robots cannot make one."""
        direct = self._direct(aim)
        chosen = self._constants
        # Two links together cost at least 2. A direct link can cost more only if links are weighed by radio.
        if direct is not None and direct.cost <= 2.0 + chosen.relay_m / chosen.metres_per_weight:
            return direct
        found = self._serve(aim, order, drive, partial(self._find, search=search, tree=tree))
        if found is None or direct is None:
            return direct if found is None else found[0]
        return min(direct, found[0], key=lambda proposal: proposal.total_cost_m or 0.0)

    def _serve(
        self, aim: Aim, order: list[str], drive: Floats, find: Callable[[Floats, Floats], FoundChain | None]
    ) -> tuple[Proposal, bool, EdgeExchange] | None:
        """The cheapest chain with relays for an aim, whether it sees the whole aim, and which edges it exchanges."""
        chosen = self._constants
        # Only the distance that a robot drives after the person has arrived counts as late.
        move = drive + chosen.lateness * np.maximum(0.0, drive - aim.ahead_m * self._speed_ratio)
        weights, share, all_seen = self._view(aim)

        for whole, sees in ((True, all_seen), (False, share > 0.0)):
            unseen_m = chosen.unseen_m * (1.0 - share)
            to_agent = np.where(sees, chosen.metres_per_weight * weights + unseen_m, np.inf)
            found = find(move, to_agent)
            if found is not None:
                if self._crowded(found.places):
                    continue
                relays = tuple(
                    self._placement(order[robot], place)
                    for robot, place in zip(found.robots, found.places, strict=True)
                )

                last = found.places[-1]
                links = [self._from_base[found.places[0]], *(self._links[hop] for hop in pairwise(found.places))]
                cost = float(sum(links)) / chosen.metres_per_weight + float(weights[last])
                driven = float(sum(move[stop] for stop in zip(found.robots, found.places, strict=True)))
                total_m = (
                    driven + chosen.relay_m * len(relays) + chosen.metres_per_weight * cost + float(unseen_m[last])
                )

                # The search sums in another order, so its bound may differ by rounding.
                bound_m = total_m if found.lower_bound_m >= total_m * (1.0 - ROUNDING) else found.lower_bound_m
                why = structs.replace(aim.why, whole=whole, seen=float(share[last]))
                proposal = Proposal(
                    relays, complete=True, why=why, cost=cost, total_cost_m=total_m, lower_bound_m=bound_m
                )
                return proposal, whole, found.exchange
        return None

    def _view(self, aim: Aim) -> tuple[Floats, Floats, Bools]:
        """Describe each placement's view of an aim.

        Returns:
            Three arrays (N,), with one value for each placement. The first is the mean weight of the links to the
                positions in sight. The second is the share of the aim that is in sight. The third says whether all
                positions are in sight, including those whose share is 0.
        """
        counting = aim.shares > 0.0
        rows = np.array([self._link_weights(x, y) for x, y in aim.places[counting].tolist()])
        mean, share, sees_all = view_points(rows, aim.shares[counting])
        if not counting.all():
            sees_all &= self._graph.sees_all(aim.places[~counting])
        return mean, share, sees_all

    def _find(self, move: Floats, to_agent: Floats, search: Search, tree: Ints) -> FoundChain | None:
        """The chain that one search finds."""
        if search == "chain":
            chain = cheapest_chain(self._links, move, self._from_base, to_agent, self._constants.relay_m)
            return None if chain is None else FoundChain(chain.robots, chain.cells, chain.lower_bound)
        costs, W = self._as_tree(move, to_agent)
        found = redeploy(costs, W, search=search, tree=tree, ends=(BASE, AGENT), idle=True)
        return None if found.tree is None else read_chain(costs, found.tree, found.cells, float(found.lower_bound))

    def _as_tree(self, move: Floats, to_agent: Floats) -> tuple[Floats, Floats]:
        """Costs of each node at each place, and weights of all links, for a search over trees."""
        # The base station and the person become two nodes of the tree, each with a place of its own.
        places = len(self._links)
        base = places
        agent = places + 1
        W = np.full((places + 2, places + 2), np.inf)
        W[:places, :places] = self._links
        W[base, :places] = W[:places, base] = self._from_base
        W[agent, :places] = W[:places, agent] = to_agent
        np.fill_diagonal(W, 0.0)

        costs = np.full((FIRST_ROBOT + len(move), places + 2), np.inf)
        costs[BASE, base] = costs[AGENT, agent] = 0.0
        costs[FIRST_ROBOT:, :places] = move + self._constants.relay_m
        return costs, W

    def relays_needed(self, points: ArrayLike) -> Ints:
        """The least number of relays (m,) for a person at each point (m, 2), metres; NO_CHAIN if out of reach."""
        return self._graph.relays_to(self._base, points)

    def relays_for(self, aim: Aim) -> int:
        """Least number of relays for a chain that sees as much of an aim as possible; NO_CHAIN if nothing is seen."""
        if np.isfinite(self._graph.direct_weights(self._base, aim.places)).all():
            return 0
        return int(min(self._relays[self._best_views(aim)], default=NO_CHAIN))

    def _best_views(self, aim: Aim) -> Bools:
        """A mask (N,) of the placements in a chain's reach that see the greatest share of an aim, if above 0."""
        share = np.where(self._relays == NO_CHAIN, 0.0, self._view(aim)[1])
        best: Bools = (share > 0.0) & (share >= share.max() * (1.0 - ROUNDING))
        return best

    def _taken(self, obstacles: Sequence[Point]) -> Bools:
        """A mask (N,) of the placements that are too near to an obstacle."""
        gaps = self._graph.positions[:, None] - np.reshape(obstacles, (-1, 2))
        return np.any(np.hypot(gaps[..., 0], gaps[..., 1]) < self._apart_m, axis=1)  # type: ignore[no-any-return]

    def _crowded(self, places: Sequence[int]) -> bool:
        """Whether any two of these placements are too near to each other. Neighbours in a chain are never too near."""
        points = self._graph.positions[list(places)].tolist()
        return any(math.dist(one, other) < self._apart_m for one, other in combinations(points, 2))

    def outward(self, aim: Aim, robots: Mapping[str, Point], obstacles: Sequence[Point] = ()) -> Proposal:
        """Return a proposal for too few robots: they stand at the first placements of a shortest chain for the aim.

        Such a chain must exist.
        """
        needed = self.relays_for(aim)
        weights = np.where(self._taken(obstacles) | ~self._best_views(aim), np.inf, self._view(aim)[0])
        # From the person back to the base station, each time by the cheapest link.
        places = [int(np.argmin(np.where(self._relays == needed, weights, np.inf)))]
        for relays in range(needed - 1, 0, -1):
            places.insert(0, int(np.argmin(np.where(self._relays == relays, self._links[places[0]], np.inf))))
        places = places[: len(robots)]

        names = list(robots)
        costs = np.array([self._graph.distances_from(place)[places] for place in robots.values()])
        chosen = identify_robots(costs.reshape(len(names), len(places)))
        manned = tuple(self._placement(names[robot], place) for robot, place in zip(chosen, places, strict=True))
        return Proposal(manned, complete=False, why=aim.why)

    def _placement(self, robot: str, place: int) -> Placement:
        x, y = self._graph.positions[place].tolist()
        cell = int(self._graph.cells[place])
        return Placement(robot=robot, position=(x, y), cell=cell if cell >= 0 else None)


def read_chain(costs: Floats, tree: Ints, cells: Ints, bound_m: float) -> FoundChain:
    """The chain between base station and person in a tree whose nodes have places."""
    # If a search puts several nodes in one place, only the node with the shortest drive is kept.
    kept = [
        (min(nodes, key=lambda node: float(costs[node, cells[node]])), int(place))
        for place, nodes in groupby(path_between(tree), key=lambda node: cells[node])
    ]
    return FoundChain(tuple(node - FIRST_ROBOT for node, _ in kept), tuple(place for _, place in kept), bound_m)


def team_order(agent: Floats, robots: Mapping[str, Point], standing: Sequence[str]) -> list[str]:
    """All robots: the relays of the standing chain from the base station outward, then the others, nearest last."""
    others = [name for name in robots if name not in standing]
    return [*standing, *sorted(others, key=lambda name: -math.dist(robots[name], agent))]


def team_tree(order: Sequence[str], standing: Sequence[str]) -> Ints:
    """Edges (n, 2) of the team's tree: the standing chain, and all other robots linked to the person."""
    chain = [BASE, *range(FIRST_ROBOT, FIRST_ROBOT + len(standing)), AGENT]
    spares = range(FIRST_ROBOT + len(standing), FIRST_ROBOT + len(order))
    return np.array([*pairwise(chain), *((AGENT, spare) for spare in spares)], dtype=np.int64)


def path_between(tree: Ints) -> list[int]:
    """Nodes between base station and person on the tree's path."""
    before = {BASE: BASE}
    reached = [BASE]
    for node in reached:
        for edge in tree.tolist():
            if node in edge:
                other = edge[0] + edge[1] - node
                if other not in before:
                    before[other] = node
                    reached.append(other)

    path = [AGENT]
    while path[-1] != BASE:
        path.append(before[path[-1]])
    return path[-2:0:-1]
