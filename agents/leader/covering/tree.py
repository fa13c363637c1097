"""Derives the chains from the base station to the persons, once the robots have their goals.

Each chain is a cheapest path. With ``chance`` as the probability that a link holds, the link costs

    HOP_COST - ln(chance + 1e-6) + (HOMEWARD_COST if one of its ends has to charge)

A link of the previous plan has ``KEPT_HOP_COST`` in place of ``HOP_COST``, so a chain changes only for a better chain.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from itertools import combinations, pairwise
from typing import Final, Literal

import numpy as np

from agents.belief.tracking.demand import Demand
from agents.core.briefing import Team
from agents.policies.request import PlanRequest
from protocol.messages import Branch, ChainReason, Placement, Plan, Point, Router

HOP_COST = 0.1
"""Fixed cost of a new link in a chain."""
KEPT_HOP_COST = 0.02
"""Fixed cost of a link that the previous plan has already."""

HOMEWARD_COST: Final = 0.5
"""Extra cost of a link if one of its ends is a robot that has to charge."""

LEAST_COVER_CHANCE: Final = 0.1
"""A person is reported as at risk or given up if their chance of a link is below this value."""


def read_tree(team: Team, request: PlanRequest, demands: Mapping[str, Demand], goals: Mapping[str, Point]) -> Plan:
    """The plan with these goals, whose chains are the radio routes that will lose the fewest packets.

    ``goals`` are metres in the map frame. A robot that has to charge stays a relay at its current position until
    another robot can replace it.
    """
    import networkx as nx  # imported late: that takes a quarter of a second, and most teams take no posts

    routers = request.links.working_routers
    persons = {name: tuple(one.middle.tolist()) for name, one in demands.items()}
    members = {team.base: team.base_position, **goals, **routers, **persons}
    members |= {name: request.onset.places[name] for name in request.homeward if name in goals}
    places = np.array([*members.values()])

    before = () if request.previous is None else request.previous.edges
    chances = request.belief.cover(places, places)
    graph: nx.DiGraph[str] = nx.DiGraph()
    for (i, first), (j, second) in combinations(enumerate(members), 2):
        is_kept = (first, second) in before or (second, first) in before
        cost = (KEPT_HOP_COST if is_kept else HOP_COST) - math.log(chances[i, j] + 1e-6)
        cost += HOMEWARD_COST * (first in request.homeward or second in request.homeward)
        directions = ((first, second), (second, first))
        graph.add_edges_from((ends for ends in directions if ends[0] not in persons), weight=cost)

    routes = nx.single_source_dijkstra_path(graph, team.base)
    edges = tuple(dict.fromkeys(edge for name in persons for edge in pairwise(routes[name])))
    relays = [name for _, name in edges if name in goals]
    order = (*relays, *(name for name in goals if name not in relays))

    joined = [at for name, at in routers.items() if name in request.margins.routes_db or name not in team.routers]

    def state_of(name: str) -> Literal["kept", "at_risk", "given_up"]:
        radios = np.array([team.base_position, *goals.values(), *joined])
        if (
            name == request.targets[0].name
            or request.belief.cover(radios, demands[name].guesses).max(axis=0).mean() >= LEAST_COVER_CHANCE
        ):
            return "kept"
        return "given_up" if demands[name].is_overdue else "at_risk"

    return Plan(
        placements=tuple(Placement(robot=name, position=goals[name], spare=name not in relays) for name in order),
        edges=edges,
        routers=tuple(Router(name=name, position=routers[name]) for _, name in edges if name in routers),
        cost=sum(graph.edges[edge]["weight"] for edge in edges),
        relays_needed=len(relays),
        why=ChainReason(agent=request.targets[0].position),
        branches=tuple(
            Branch(agent=name, state=state_of(name), robots=order, relays_needed=len(goals.keys() & routes[name]))
            for name in persons
            if name in team.named_persons
        ),
    )
