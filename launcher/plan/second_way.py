"""Plans two chains from the base station to an agent. They share no relay, so that any one relay may fail."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise
from typing import TYPE_CHECKING

import numpy as np

from launcher.plan.offline_plan import NoPlan, TreePlan
from planning.trees.relays import join_terminals
from planning.trees.two_ways import two_ways

if TYPE_CHECKING:
    from planning.placements.placement_graph import PlacementGraph
    from protocol.messages import Point


def plan_two_ways(graph: PlacementGraph, base: Point, agent: Point, routers: Sequence[Point], robot: float) -> TreePlan:
    """Find the cheapest two chains that share neither robot nor router. A direct line of sight needs no second chain.

    Args:
        graph: the placements, linked by sight.
        base: the position of the base station.
        agent: the position of the agent.
        routers: the positions of fixed relays.
        robot: the penalty for one robot. The weight of each link includes this penalty.

    Raises:
        NoPlan: there are no two such chains.
    """
    places = [base, agent, *routers]
    direct = np.array([graph.direct_weights(place, places) for place in places])
    weights = join_terminals(
        graph.weights, np.array([graph.link_weights(place) for place in places]), np.minimum(direct, direct.T)
    )
    first = len(graph)
    for router in range(first + 2, len(weights)):  # each end of a link pays half the penalty, but a router is free
        weights[router] = np.maximum(weights[router] - 0.5 * robot, 0.0)
        weights[:, router] = np.maximum(weights[:, router] - 0.5 * robot, 0.0)

    ways: tuple[tuple[int, ...], ...] | None = ((first, first + 1),)
    if np.isinf(weights[first, first + 1]):
        ways = two_ways(weights, first, first + 1)
    if ways is None:
        raise NoPlan(
            "every chain to the person passes the same position, so two chains would share a relay; leave "
            "out --redundancy, give a --router, or a finer --spacing"
        )

    stops: list[Point] = [(x, y) for x, y in graph.positions.tolist()] + places
    return TreePlan(
        relays=tuple(stops[node] for way in ways for node in way if node < first),
        links=tuple((stops[one], stops[other]) for way in ways for one, other in pairwise(way)),
        cost=float(sum(weights[link] for way in ways for link in pairwise(way))),
    )
