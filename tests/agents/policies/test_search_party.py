"""Robots that leave the chain spread, and find somebody who stands anywhere."""

from __future__ import annotations

import math
from itertools import pairwise, permutations, product

import networkx
import numpy as np
import pytest
from msgspec import structs

from agents.belief.tracking.constants import SEARCH
from agents.policies.reachable_ways import ReachableWays
from agents.policies.search_party import SearchParty
from planning.arrays import Floats
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import length, walk
from planning.placements.placement_graph import PlacementGraph
from protocol.messages import Placement, Router
from tests.agents.leader.planner.plans import cast, plan
from tests.agents.thesis.stages.planned_motions import BASE, HALL, stand
from tests.missions import WHOLE_DEPLOYMENTS

ROOMS = Environment(
    [(0, 0), (24, 0), (24, 8), (0, 8)],
    [[(x, 1.5), (x + 0.2, 1.5), (x + 0.2, 7.99), (x, 7.99)] for x in (6.0, 12.0, 18.0)],
    name="rooms",
)
"""Four rooms above a corridor."""

SPEED_M_S = 1.0
APART_M = 0.5


@pytest.fixture(scope="module")
def graph() -> PlacementGraph:
    return PlacementGraph.from_points(ROOMS, 0.2, spacing_m=1.2)


@pytest.fixture(scope="module")
def ways() -> ReachableWays:
    return ReachableWays(GeodesicMap(ROOMS.inflated(0.2)), SPEED_M_S, LinkModel(ROOMS), (1.0, 1.0))


@pytest.fixture(scope="module")
def party(graph: PlacementGraph, ways: ReachableWays) -> SearchParty:
    return SearchParty(LinkModel(ROOMS), graph, ways.table.places, apart_m=APART_M, speed_m_s=SPEED_M_S)


def worth(graph: PlacementGraph, hides: Floats, chances: Floats, starts: Floats, goals: Floats) -> float:
    """What robots see from their goals: each hiding place counts by who sees it first."""
    soon = np.zeros(len(hides))
    for start, goal in zip(starts, goals, strict=True):
        takes_s = graph.geodesics.length(start, goal) / SPEED_M_S
        sees = np.asarray(ROOMS.line_of_sight(goal, hides))
        soon = np.maximum(soon, sees * math.exp(-takes_s / SEARCH.patience_s))
    return float(soon @ chances)


@pytest.mark.long
@pytest.mark.parametrize("seed", range(4))
def test_what_two_see_together_is_near_the_most(
    graph: PlacementGraph, ways: ReachableWays, party: SearchParty, seed: int
) -> None:
    """Against all pairs of a part of the places."""
    chance = np.random.default_rng(seed)
    chances = chance.random(len(ways.table.places)) * (ways.table.places[:, 0] > chance.uniform(0.0, 18.0))
    starts = graph.positions[chance.choice(len(graph), 2, replace=False)]
    robots = {name: (float(x), float(y)) for name, (x, y) in zip("ab", starts, strict=True)}
    goals = party.places(chances, robots, {})
    found = worth(graph, ways.table.places, chances, starts, np.array([goals["a"], goals["b"]]))
    some = graph.positions[chance.choice(len(graph), 25, replace=False)]
    most = max(worth(graph, ways.table.places, chances, starts, np.array(pair)) for pair in permutations(some, 2))
    assert found >= 0.8 * most > 0.0


def test_robots_keep_apart_from_each_other_and_from_obstacles(graph: PlacementGraph, party: SearchParty) -> None:
    here = {str(number): (1.0 + 0.6 * number, 1.0) for number in range(6)}
    obstacle = (21.0, 4.0)
    nothing = np.zeros(len(party._hides))
    for chances in (nothing, np.arange(len(nothing)) / len(nothing)):
        goals = party.places(chances, here, {}, [obstacle])
        assert goals.keys() == here.keys()
        places = [*goals.values(), obstacle]
        gaps_m = [math.dist(a, b) for (i, a), (j, b) in product(enumerate(places), repeat=2) if i < j]
        assert min(gaps_m) > APART_M - 1e-9
    assert party.places(nothing, here, {}) == here


def test_where_radio_ends_at_walls_robots_look_from_where_the_chain_or_each_other_hears_them(
    graph: PlacementGraph, ways: ReachableWays
) -> None:
    joined = SearchParty(LinkModel(ROOMS), graph, ways.table.places, apart_m=APART_M, speed_m_s=SPEED_M_S, joined=True)
    chain = [(1.0, 0.7), (9.0, 0.7)]
    robots = {"a": (8.0, 1.0), "b": (10.0, 1.0)}
    for seed in range(5):
        chances = np.random.default_rng(seed).random(len(ways.table.places))
        goals = [*joined.places(chances, robots, {}, chain=chain).values()]
        sees = ROOMS.visibility_matrix([*chain, *goals])
        assert sees[:2, 2:].any(axis=0).all() or (sees[:2, 2:].any() and sees[2, 3])
    behind = np.where((ways.table.places[:, 0] > 18.5) & (ways.table.places[:, 1] > 7.0), 1.0, 0.0)
    goals = [*joined.places(behind, robots, {}, chain=[(1.0, 7.0)]).values()]
    assert ROOMS.line_of_sight(goals, ways.table.places[behind.argmax()]).any(), (
        "it is seen from nowhere in their sight"
    )


@pytest.mark.parametrize("seed", range(8))
def test_a_lookout_in_a_far_room_gets_the_relays_that_join_it_to_the_base_station(graph, ways, seed):
    joined = SearchParty(LinkModel(ROOMS), graph, ways.table.places, apart_m=APART_M, speed_m_s=SPEED_M_S, joined=True)
    base = (1.0, 7.0)
    chance = np.random.default_rng(seed)
    robots = {name: tuple(graph.positions[chance.integers(len(graph))].tolist()) for name in "abcd"}
    chances = chance.random(len(ways.table.places)) * (ways.table.places[:, 0] > 12.2) * (ways.table.places[:, 1] > 5.0)
    goals = joined.places(chances, robots, {}, chain=[base])

    moved = [goal for name, goal in goals.items() if goal != robots[name]]
    links = networkx.from_numpy_array(ROOMS.visibility_matrix([base, *goals.values()]))
    joined_goals = [[base, *goals.values()][row] for row in networkx.node_connected_component(links, 0)]
    assert set(moved) <= set(joined_goals)
    assert any(chances[ROOMS.line_of_sight(goal, ways.table.places)].any() for goal in joined_goals)


def test_too_few_robots_cannot_search_a_far_room_and_keep_their_links(graph, ways):
    joined = SearchParty(LinkModel(ROOMS), graph, ways.table.places, apart_m=APART_M, speed_m_s=SPEED_M_S, joined=True)
    far = 1.0 * (ways.table.places[:, 0] > 18.5) * (ways.table.places[:, 1] > 5.0)
    assert [joined.measure_linked_share(far, robots, [(1.0, 7.0)]) for robots in (1, 3)] == [0.0, 1.0]


def test_finds_whoever_stands_anywhere_within_two_walks(ways: ReachableWays, party: SearchParty) -> None:
    found_s = search_for(ways, party, ways.table.places[:: len(ways.table.places) // 60])
    farthest_s = max(ways._geodesics.length((1.0, 1.0), place) for place in ways.table.places) / SPEED_M_S
    assert max(found_s) < 2.0 * farthest_s


def search_for(ways: ReachableWays, party: SearchParty, agents: Floats) -> list[float]:
    """When two robots that begin in a corner find each of these agents: one search, as none of them moves."""
    robots = {"a": (1.0, 1.0), "b": (1.6, 1.0)}
    goals: dict[str, tuple[float, float]] = {}
    known = ways.look(None, None, np.array(list(robots.values())), 0.0)
    found_s = [math.inf] * len(agents)
    for step in range(200):
        now_s = 0.5 * step
        eyes = np.array(list(robots.values()))
        for number, agent in enumerate(agents):
            if found_s[number] == math.inf and any(ROOMS.line_of_sight(eye, agent) for eye in eyes):
                found_s[number] = now_s
        known = ways.look(None, known, eyes, now_s)
        assert known is not None
        goals = party.places(ways.search_maps.chances(known, now_s), robots, goals)
        for name, goal in goals.items():
            way = ways._geodesics.path(robots[name], goal)
            x, y = walk(way, np.array([min(0.5 * SPEED_M_S, length(way))]))[0].tolist()
            robots[name] = (x, y)
    return found_s


@pytest.mark.parametrize("leaves", [False, True])
@pytest.mark.parametrize("settings", [{}, WHOLE_DEPLOYMENTS])
def test_a_team_leaves_the_chain_after_a_while(settings, leaves):
    team = cast(announces=False, leave_chain_to_find=leaves, **settings)
    onset = stand(BASE, robot1=(10.0, 2.0), robot2=(2.0, 2.0), robot3=(2.0, 3.0))
    first = plan(team, onset)
    for now_s, keeps in ((0.5 * SEARCH.leave_s, True), (SEARCH.leave_s, not leaves)):
        result = plan(team, onset, time_s=now_s, memory=first.memory, previous=chain_over(first.plan, (10.0, 2.0)))
        assert result.failure == "" and result.plan.why.searches
        assert bool(result.plan.relays) == bool(result.plan.edges) == keeps


def chain_over(before, position, router=None):
    """The plan with robot1 as its only relay, behind the router if there is one."""
    spares = (structs.replace(one, spare=True) for one in before.placements if one.robot != "robot1")
    names = ("base", *([] if router is None else [router.name]), "robot1", "agent")
    return structs.replace(
        before,
        placements=(Placement(robot="robot1", position=position), *spares),
        edges=tuple(pairwise(names)),
        routers=() if router is None else (router,),
    )


@pytest.mark.parametrize("settings", [{}, WHOLE_DEPLOYMENTS])
def test_relays_stay_at_first_while_the_others_look(settings):
    team = cast(announces=False, **settings)
    onset = stand(BASE, robot1=(15.0, 1.0), robot2=(2.0, 2.0), robot3=(2.0, 3.0))
    first = plan(team, onset)
    chain = chain_over(first.plan, (15.0, 1.0))
    found = plan(team, onset, previous=chain, time_s=1.0, memory=first.memory).plan
    assert found.why.searches and (found.relays, found.edges) == (chain.relays, chain.edges)
    eyes = [BASE, *(place.position for place in found.placements)]
    assert len(eyes) == 4
    assert all(any(HALL.line_of_sight(eye, corner) for eye in eyes) for corner in ((8.5, 11.5), (11.5, 11.5)))


@pytest.mark.parametrize("settings", [{}, WHOLE_DEPLOYMENTS])
def test_relays_stay_linked_over_routers_while_the_others_look(settings):
    team = cast(announces=False, **settings)
    onset = stand(BASE, robot1=(10.0, 9.0), robot2=(2.0, 2.0), robot3=(2.0, 3.0))
    router = Router(name="router1", position=(11.5, 2.0))
    links = {"routers": ((router.name, router.position),)}
    first = plan(team, onset, links=links)
    chain = chain_over(first.plan, (10.0, 9.0), router)
    found = plan(team, onset, links=links, previous=chain, time_s=1.0, memory=first.memory).plan
    assert found.why.searches
    assert (found.relays, found.edges, found.routers) == (chain.relays, chain.edges, (router,))
