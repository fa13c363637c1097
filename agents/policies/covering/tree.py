"""Reads the chains to the persons off the robots' goals."""

from __future__ import annotations

import math
from collections.abc import Mapping
from itertools import combinations, pairwise
from typing import Final, Literal

import networkx as nx
import numpy as np

from agents.briefing import Team
from agents.policies.covering.demand import Demand
from agents.policies.request import PlanRequest
from protocol.messages import Branch, ChainReason, Placement, Plan, Point, Router

HOP = 0.1
KEPT_HOP = 0.02
"""The cost of a link in a chain, beside the logarithm of its chance; and that of a link which a chain has now."""

HOMEWARD: Final = 0.5
"""What a link costs more if one of its ends has to charge."""

COVERED: Final = 0.1
"""Posts leave a person out if they cover them with a smaller chance."""


def read_tree(team: Team, request: PlanRequest, demands: Mapping[str, Demand], goals: Mapping[str, Point]) -> Plan:
    """The plan whose chains are the routes that will lose least. A chain changes only for a better one.

    ``goals`` are metres in the map frame. A robot that has to charge relays from where it is, while no other can.
    """
    routers = request.links.working_routers
    persons = {name: tuple(one.middle.tolist()) for name, one in demands.items()}
    members = {team.base: team.base_position, **goals, **routers, **persons}
    members |= {name: request.onset.places[name] for name in request.homeward if name in goals}
    places = np.array([*members.values()])
    before = () if request.previous is None else request.previous.edges
    chances = request.belief.cover(places, places)
    graph: nx.DiGraph[str] = nx.DiGraph()
    for (i, one), (j, other) in combinations(enumerate(members), 2):
        cost = (KEPT_HOP if (one, other) in before or (other, one) in before else HOP) - math.log(chances[i, j] + 1e-6)
        cost += HOMEWARD * (one in request.homeward or other in request.homeward)
        graph.add_edges_from((ends for ends in ((one, other), (other, one)) if ends[0] not in persons), weight=cost)
    routes = nx.single_source_dijkstra_path(graph, team.base)
    edges = tuple(dict.fromkeys(edge for name in persons for edge in pairwise(routes[name])))
    relays = [name for _, name in edges if name in goals]
    order = (*relays, *(name for name in goals if name not in relays))

    joined = [at for name, at in routers.items() if name in request.margins.routes_db or name not in team.routers]

    def state_of(name: str) -> Literal["kept", "at_risk", "given_up"]:
        radios = np.array([team.base_position, *goals.values(), *joined])
        if (
            name == request.targets[0].name
            or request.belief.cover(radios, demands[name].guesses).max(axis=0).mean() >= COVERED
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
