"""Derives the chain from the goals of the robots: which robots are relays, and over which routers it runs.

The chain is the cheapest path from the base station to the person (the *target*). With the constants of
``FORESIGHT_COSTS``, and measured in relays, a link costs

    to a robot:     1; plus ``borrowed`` if it serves another person; ``homeward`` instead if it has to charge
    to a router:    router
    to the person:  unseen · (chance that the link misses the person + 1 if the member has no ranging radio)

If the radio quality matters, the expected retransmissions are added to the cost of each link. ``new_link`` is added if
the previous plan lacks the link. So the chain has few robots, few new links, and an end that is linked with most of the
person's likely positions.

If the goals make no chain to the person, the chain leads as near to them as possible. The chains of a crew are derived
one after the other, and each may branch off from the chains before it.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from itertools import pairwise

import numpy as np
from msgspec import structs

from agents.belief.team.link_sight import places_on
from agents.leader.foresight.constants import FORESIGHT_COSTS
from agents.leader.foresight.link_terms import count_repeats
from agents.leader.foresight.scene import MoveScene
from agents.policies.constants import DEPLOYMENTS
from agents.policies.request import PlanRequest
from planning.arrays import Floats
from planning.environment.certain_sight import pulled_inside
from planning.placements.placement_sight import PointSight
from protocol.messages import Branch, ChainReason, NamedEdge, Placement, Plan, Point, Router


class ChainReader:
    """The chains that robots make at their goals.

    Args:
        scene: the scene in which the robots have chosen their goals.
        request: provides the previous plan.
        base: name of the base station.
        goals: name of each robot → its goal, metres, in the order of the lineup.
    """

    def __init__(self, scene: MoveScene, request: PlanRequest, base: str, goals: Mapping[str, Point]) -> None:
        self._scene = scene
        self._request = request
        self._goals = goals
        self._routers = scene.network.links.working_routers
        target = scene.target
        self._names = [base, *goals, *self._routers, target.name]
        self._positions = np.array([scene.model.base, *goals.values(), *self._routers.values()])
        may_be = places_on(target.announced_path) if target.announced_path else ()
        may_be = may_be if target.region is None else target.region.samples
        self._possible = pulled_inside(scene.network.links.sight, may_be)
        self._costs = self._cost_links()

    def plan(self, relays_needed: int | None, tree: Collection[NamedEdge] = (), *, is_sought: bool = False) -> Plan:
        """The plan with these goals for this target alone.

        Args:
            relays_needed: the fewest relays that the target needs; None if no chain reaches it.
            tree: the links that the chains of other persons have already.
            is_sought: whether no radio ranges the person, so that the chain only leads towards the search.
        """
        target = self._scene.target
        names = self._names
        costs = self._branching_costs(tree)
        rows = None if is_sought else _cheapest_path(costs)
        if not rows:
            rows = self._nearest_path(costs) if self._scene.rows else [0]
        chain = [names[row] for row in rows]
        reaches_target = rows[-1] == len(names) - 1

        relays = [name for name in chain if name in self._goals]
        placements = [Placement(robot=name, position=self._goals[name]) for name in relays]
        spares = {name: goal for name, goal in self._goals.items() if name not in relays}
        placements += [Placement(robot=name, position=goal, spare=True) for name, goal in spares.items()]

        area_m2 = None if target.region is None else target.region.area_m2
        needed = min(len(relays), len(relays) if relays_needed is None else relays_needed)
        weight = self._weigh(rows) if reaches_target else 0.0
        starts = dict(zip(self._goals, self._scene.team.positions.tolist(), strict=True))
        apart_m = self._scene.model.graph.free.space.from_above_m
        driven_m = sum(apart_m(starts[name], self._goals[name]) for name in relays)
        chain_costs = DEPLOYMENTS.chain
        total_cost_m = driven_m + chain_costs.relay_m * len(relays) + chain_costs.metres_per_weight * weight
        has_second = reaches_target and target.chains > 1 and len(rows) > 2

        return Plan(
            placements=tuple(placements),
            edges=tuple(pairwise(chain)),
            routers=tuple(Router(name=name, position=self._routers[name]) for name in chain if name in self._routers),
            second=self._second_chain(rows) if has_second else (),
            why=ChainReason(agent=target.position, estimate_m2=area_m2),
            cost=weight,
            relays_needed=needed if reaches_target else relays_needed or 0,
            total_cost_m=total_cost_m if reaches_target else None,
            # No link weighs less than 1.
            lower_bound_m=(chain_costs.relay_m + chain_costs.metres_per_weight) * needed if reaches_target else None,
        )

    def _branching_costs(self, tree: Collection[NamedEdge]) -> Floats:
        """The link costs (n, n) with a surcharge for new links. The links of ``tree`` exist anyway, and are free."""
        request = self._request
        names = self._names
        new_link = len(names) + FORESIGHT_COSTS.unseen if request.tree_rests else FORESIGHT_COSTS.new_link
        costs = self._costs + new_link * self._find_new(() if request.previous is None else request.previous.edges)

        # A member of the tree keeps its parent.
        for parent, child in tree:
            if child in names:
                costs[:, names.index(child)] = np.inf
                costs[names.index(parent), names.index(child)] = 0.0
        return costs

    def _cost_links(self) -> Floats:
        """The cost of each link, (n, n), in relays; inf where there is none. The target is the last node."""
        scene = self._scene
        positions = self._positions
        links = self._scene.network.links
        first_router = 1 + len(self._goals)
        costs = np.full((len(self._names), len(self._names)), np.inf)

        # Links to robots and routers.
        entering = np.where(np.arange(len(positions)) < first_router, 1.0, FORESIGHT_COSTS.router)
        entering[[1 + robot.row for robot in scene.moves if robot.row not in scene.rows]] += FORESIGHT_COSTS.borrowed
        entering[[1 + row for row in scene.homeward]] = FORESIGHT_COSTS.homeward
        costs[:-1, :-1] = np.where(links.matrix(positions), entering, np.inf)

        # Links to the person.
        likely = pulled_inside(links.sight, scene.person.places[:, 1])
        chances = scene.person.chances
        ends = positions if scene.network.target_links.routers else positions[:first_router]
        for row, position in enumerate(ends):
            if np.any(links.direct(position, self._possible)):
                # Without a ranging radio, a member ends the chain only if no other has a good view of the person.
                is_deaf = self._names[row] in scene.target.without_radio
                costs[row, -1] = FORESIGHT_COSTS.unseen * (is_deaf + float(chances @ ~links.direct(position, likely)))

        if scene.radio is not None:
            nodes = np.vstack([positions, chances @ likely])
            costs += count_repeats(scene.radio, links, nodes, nodes)
        return costs

    def _find_new(self, standing: Collection[NamedEdge]) -> Floats:
        """(n, n): 1 for each link that is not in ``standing``, else 0."""
        return np.array([[float((one, other) not in standing) for other in self._names] for one in self._names])

    def _nearest_path(self, costs: Floats) -> list[int]:
        """The path that ends nearest to a target that no chain reaches. It may have only the base station."""
        geodesics = self._scene.model.graph.geodesics
        members = 1 + len(self._goals)
        inside = [geodesics.nearest(position) for position in self._positions[:members]]
        away_m = geodesics.lengths(geodesics.nearest(self._scene.person.middle), inside)
        costs = costs.copy()
        costs[:members, -1] = away_m
        return (_cheapest_path(costs) or [0, -1])[:-1]

    def _second_chain(self, first: Sequence[int]) -> tuple[str, ...]:
        """The robots of the cheapest chain that shares no relay or router with ``first``; empty if there is none."""
        costs = self._costs.copy()
        costs[:, first[1:-1]] = costs[0, -1] = np.inf
        return tuple(self._names[row] for row in _cheapest_path(costs) or () if self._names[row] in self._goals)

    def _weigh(self, rows: Sequence[int]) -> float:
        """The sum of the virtual weights of a chain's links (thesis eq. 25–26)."""
        graph = self._scene.model.graph
        last = self._positions[rows[-2]]
        end = self._possible[np.argmax(self._scene.network.links.direct(last, self._possible))]
        stops = [*self._positions[list(rows[:-1])], end]
        links = self._scene.network.links

        may_cross_walls = links.radio is not None or links.sight.building is not None
        if may_cross_walls and isinstance(graph.sight, PointSight):
            return float(graph.sight.weigh(links.lengths_m(stops[:-1], stops[1:])).sum())  # as if no wall were between
        return float(sum(graph.direct_weights(one, [other])[0] for one, other in pairwise(stops)))


def join_chains(chains: Sequence[Plan], branches: Sequence[Branch], relays_needed: int) -> Plan:
    """Merge the plans of all persons, given by falling priority, into one plan. All must have the same goals."""
    if len(chains) == 1:  # only a single chain has a cost in metres, and a bound on it
        return structs.replace(chains[0], branches=tuple(branches))

    edges = tuple(dict.fromkeys(edge for chain in chains for edge in chain.edges))
    relays = {one.robot: one for chain in chains for one in chain.relays}
    spares = (one for one in chains[0].placements if one.robot not in relays)
    return structs.replace(
        chains[0],
        placements=(*relays.values(), *spares),
        edges=edges,
        routers=tuple(dict.fromkeys(router for chain in chains for router in chain.routers)),
        cost=sum(chain.cost for chain in chains),
        relays_needed=relays_needed,
        total_cost_m=None,
        lower_bound_m=None,
        branches=tuple(branches),
    )


def _cheapest_path(costs: Floats) -> list[int] | None:
    """The nodes of the cheapest path from the first node to the last; ``costs`` is (n, n). None if there is none."""
    least = costs[0].copy()
    before = np.zeros(len(costs), dtype=np.int64)
    least[0] = 0.0
    while (better := (over := least[:, None] + costs).min(axis=0) < least).any():
        least[better], before[better] = over.min(axis=0)[better], over.argmin(axis=0)[better]

    if least[-1] == np.inf:
        return None
    path = [len(costs) - 1]
    while path[0]:
        path.insert(0, int(before[path[0]]))
    return path
