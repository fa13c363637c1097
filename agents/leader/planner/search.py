"""Plans the search for a team's only person when no radio ranges them. Any policy may use this plan."""

from __future__ import annotations

from typing import Final

from msgspec import structs

from agents.leader.drives.stop_graph import Barred, StopGraph
from agents.leader.planner.search_party import SearchParty
from agents.policies.situation import PlannedPosts, Situation
from protocol.messages import Branch, ChainReason, Placement, Plan, Point

LINKED_SHARE: Final = 0.5
"""The robots keep their links to the base station while the person is at least this likely to be within their reach."""


def plan_search(stops: StopGraph, situation: Situation, *, keeps_relays: bool) -> PlannedPosts:
    """Send robots to where they see most of the person's possible positions (:class:`SearchParty`).

    Args:
        stops: the graph of the situation's request.
        situation: must have at least one robot, and a request with a search map.
        keeps_relays: whether the relays stay, because the person has probably just gone round a corner. If all robots
            are relays, the last relay searches, since it does not see the person from its post.
    """
    roadmap = stops.roadmap
    request = stops.request
    robots = situation.robots
    team = roadmap.team
    search_map = request.memory.search_map
    previous = situation.previous
    assert search_map is not None

    # Keep the previous chain up to the last relay that stays. At least one robot has to be free to search.
    chain = Plan(placements=(), edges=(), cost=0.0, relays_needed=0)
    if keeps_relays and previous is not None and len(situation.relays) == len(previous.relays):
        chain = previous
    relays = chain.relays[: len(robots) - 1]
    end = relays[-1].robot if relays else team.base
    edges = chain.edges[: 1 + next((row for row, edge in enumerate(chain.edges) if edge[1] == end), -1)]
    routers = tuple(router for router in chain.routers if any(router.name in edge for edge in edges))

    staying = {relay.robot: relay.position for relay in relays}
    members = [team.base_position, *staying.values()]
    searchers = {name: position for name, position in robots.items() if name not in staying}
    before = {} if previous is None else {one.robot: one.position for one in previous.placements}

    party = SearchParty(stops, roadmap.search_maps.chances(search_map, request.time_s), members)
    keeps_links = keeps_relays or party.measure_linked_share(len(robots)) >= LINKED_SHARE

    def choose(barred: Barred) -> dict[str, Point]:
        return party.spread(searchers, before, barred, keeps_links=keeps_links)

    safe = None if request.links.radio is None else stops.avoid_breaks(searchers, choose)
    goals = safe or choose({})

    looking = tuple(Placement(robot=name, position=goal, spare=True) for name, goal in goals.items())
    plan = structs.replace(
        chain,
        placements=(*relays, *looking),
        edges=(*edges, (end, request.target.name)) if keeps_relays else (),
        routers=routers,
        second=(),
        why=ChainReason(agent=situation.agent, searches=True),
        branches=tuple(Branch(agent=name, state="sought", robots=tuple(robots)) for name in team.named_persons),
    )
    return PlannedPosts.of(plan)
