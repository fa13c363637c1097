"""Robots that leave the chain spread, and find somebody who stands anywhere."""

from __future__ import annotations

import math
from functools import cache
from itertools import pairwise, permutations, product

import networkx
import numpy as np
import pytest
from msgspec import structs

from agents.belief.tracking.constants import SEARCH
from agents.leader.drives.stop_graph import StopGraph
from agents.leader.planner.search_party import SearchParty
from agents.peer.composition import Casting
from planning.environment import Environment
from planning.paths.polyline import length, walk
from planning.radio.radio_model import RadioModel
from protocol.messages import Placement, Plan, Router
from tests.agents.leader.planner.plans import cast, plan
from tests.agents.thesis.stages.planned_motions import BASE, HALL, stand
from tests.missions import WHOLE_DEPLOYMENTS, make_mission
from tests.plan_requests import make_request

ROOMS = Environment(
    [(0, 0), (24, 0), (24, 8), (0, 8)],
    [[(x, 1.5), (x + 0.2, 1.5), (x + 0.2, 7.99), (x, 7.99)] for x in (6.0, 12.0, 18.0)],
    name="rooms",
)
"""Four rooms above a corridor."""

SPEED_M_S = 1.0
IN_CORRIDOR = (1.0, 0.7)
IN_FIRST_ROOM = (1.0, 7.0)

IDEAL = RadioModel()
BY_SIGHT = RadioModel(model="sight")
BY_RADIO = RadioModel(model="path-loss", links="radio", wall_db=3.0)


@cache
def team_at(base=IN_CORRIDOR, radio=IDEAL):
    starts = [(2.0 + 0.6 * number, 1.0) for number in range(6)]
    settings = {"radio": radio, "robot_speed_m_s": SPEED_M_S, "agent_speed_m_s": SPEED_M_S, "announces": False}
    return Casting(make_mission(base, (3.0, 4.0), starts, **settings), ROOMS)


def name_robots(positions):
    return {f"robot{number}": (float(x), float(y)) for number, (x, y) in enumerate(positions, 1)}


def make_party(team, chances, robots, relays=(), **known):
    base = team.roadmap.team.base_position
    placements = tuple(Placement(robot=f"relay{number}", position=at) for number, at in enumerate(relays))
    previous = Plan(placements=placements, edges=(), cost=0.0, relays_needed=len(relays))
    request = make_request(team, stand(base, **robots), previous=previous, **known)
    return SearchParty(StopGraph(team.roadmap, request), chances, [base, *relays])


def spread(team, chances, robots, before=None, relays=(), **known):
    return make_party(team, chances, robots, relays, **known).spread(robots, before or {}, {}, keeps_links=True)


@pytest.fixture(scope="module")
def graph():
    return team_at().roadmap.graph


@pytest.fixture(scope="module")
def hides():
    return team_at().roadmap.destinations.places


def worth(graph, hides, chances, starts, goals):
    """What robots see from their goals: each hiding place counts by who sees it first."""
    soon = np.zeros(len(hides))
    for start, goal in zip(starts, goals, strict=True):
        takes_s = graph.geodesics.length(start, goal) / SPEED_M_S
        sees = np.asarray(ROOMS.line_of_sight(goal, hides))
        soon = np.maximum(soon, sees * math.exp(-takes_s / SEARCH.patience_s))
    return float(soon @ chances)


@pytest.mark.long
@pytest.mark.parametrize("seed", range(4))
def test_what_two_see_together_is_near_the_most(graph, hides, seed):
    """Against all pairs of a part of the places."""
    chance = np.random.default_rng(seed)
    chances = chance.random(len(hides)) * (hides[:, 0] > chance.uniform(0.0, 18.0))
    starts = graph.positions[chance.choice(len(graph), 2, replace=False)]
    goals = spread(team_at(), chances, name_robots(starts))
    found = worth(graph, hides, chances, starts, np.array([*goals.values()]))
    some = graph.positions[chance.choice(len(graph), 25, replace=False)]
    most = max(worth(graph, hides, chances, starts, np.array(pair)) for pair in permutations(some, 2))
    assert found >= 0.8 * most > 0.0


def test_robots_keep_apart_from_each_other_and_from_obstacles(hides):
    team = team_at()
    here = name_robots((2.0 + 0.8 * number, 1.0) for number in range(6))
    obstacle = (21.0, 4.0)
    nothing = np.zeros(len(hides))
    for chances in (nothing, np.arange(len(nothing)) / len(nothing)):
        goals = spread(team, chances, here, lost={"other": np.array([obstacle])})
        assert goals.keys() == here.keys()
        places = [*goals.values(), obstacle]
        gaps_m = [math.dist(a, b) for (i, a), (j, b) in product(enumerate(places), repeat=2) if i < j]
        assert min(gaps_m) > team.roadmap.apart_m - 1e-9
    assert spread(team, nothing, here) == here


def test_where_radio_ends_at_walls_robots_look_from_where_the_chain_or_each_other_hears_them(hides):
    chain = [IN_CORRIDOR, (9.0, 0.7)]
    robots = name_robots([(8.0, 1.0), (10.0, 1.0)])
    for seed in range(5):
        chances = np.random.default_rng(seed).random(len(hides))
        goals = [*spread(team_at(radio=BY_SIGHT), chances, robots, relays=chain[1:]).values()]
        sees = ROOMS.visibility_matrix([*chain, *goals])
        assert sees[:2, 2:].any(axis=0).all() or (sees[:2, 2:].any() and sees[2, 3])

    behind = np.where((hides[:, 0] > 18.5) & (hides[:, 1] > 7.0), 1.0, 0.0)
    goals = [*spread(team_at(IN_FIRST_ROOM, BY_SIGHT), behind, robots).values()]
    assert ROOMS.line_of_sight(goals, hides[behind.argmax()]).any(), "it is seen from nowhere in their sight"


@pytest.mark.parametrize("seed", range(8))
def test_a_lookout_in_a_far_room_gets_the_relays_that_join_it_to_the_base_station(graph, hides, seed):
    chance = np.random.default_rng(seed)
    robots = name_robots(graph.positions[chance.integers(len(graph))] for _ in range(4))
    chances = chance.random(len(hides)) * (hides[:, 0] > 12.2) * (hides[:, 1] > 5.0)
    goals = spread(team_at(IN_FIRST_ROOM, BY_SIGHT), chances, robots)

    moved = [goal for name, goal in goals.items() if goal != robots[name]]
    members = [IN_FIRST_ROOM, *goals.values()]
    links = networkx.from_numpy_array(ROOMS.visibility_matrix(members))
    joined_goals = [members[row] for row in networkx.node_connected_component(links, 0)]
    assert set(moved) <= set(joined_goals)
    assert any(chances[ROOMS.line_of_sight(goal, hides)].any() for goal in joined_goals)


@pytest.mark.parametrize(("radio", "shares"), [(BY_SIGHT, [0.0, 1.0]), (BY_RADIO, [1.0, 1.0])], ids=["sight", "radio"])
def test_a_robot_searches_a_far_room_without_relays_only_if_its_radio_passes_the_walls(hides, radio, shares):
    far = 1.0 * (hides[:, 0] > 18.5) * (hides[:, 1] > 5.0)
    party = make_party(team_at(IN_FIRST_ROOM, radio), far, {})
    assert [party.measure_linked_share(robots) for robots in (1, 3)] == shares


def test_finds_whoever_stands_anywhere_within_two_walks(hides):
    found_s = search_for(team_at(), hides[:: len(hides) // 60])
    farthest_s = team_at().roadmap.destinations.lengths((1.0, 1.0)).max() / SPEED_M_S
    assert max(found_s) < 2.0 * farthest_s


def search_for(team, agents):
    """When two robots that begin in a corner find each of these agents: one search, as none of them moves."""
    maps = team.roadmap.search_maps
    robots = name_robots([(1.0, 1.0), (1.6, 1.0)])
    goals = {}
    known = None
    found_s = np.full(len(agents), math.inf)
    for now_s in np.arange(0.0, 100.0, 0.5).tolist():
        eyes = np.array(list(robots.values()))
        for eye in eyes:
            found_s = np.where(ROOMS.line_of_sight(eye, agents), np.minimum(found_s, now_s), found_s)

        known = maps.update(known, None, eyes, now_s)
        goals = spread(team, maps.chances(known, now_s), robots, goals)
        for name, goal in goals.items():
            way = team.roadmap.graph.geodesics.path(robots[name], goal)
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
