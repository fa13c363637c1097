"""Itineraries for announced ways: whether robots can drive them, and whether true lines of sight then make a chain."""

from dataclasses import replace
from functools import cache

import networkx
import numpy as np
import pytest
from msgspec import structs

from agents.leader.foresight.constants import ITINERARY
from agents.leader.foresight.crew_layer import CrewMemory
from agents.peer.composition import Casting
from agents.policies.onset import Onset
from agents.policies.request import PlanMemory
from planning.paths.polyline import tail, walk
from tests.missions import make_mission
from tests.plan_requests import make_request
from tests.planning.readiness.ring import RING, network_of

BASE = (5.0, 0.5)
ROBOTS = {"robot1": (9.0, 1.4), "robot2": (10.0, 0.6), "robot3": (3.0, 1.0)}
WAY = np.array([(6.0, 1.0), (11.0, 1.0), (11.0, 11.0), (1.0, 11.0), (1.0, 4.0)])
"""Three quarters of the way round the block: the chain has to change sides."""

MISSION = make_mission(BASE, (6.0, 1.0), list(ROBOTS.values()))
STEP_S = 0.6
LEAD_S = 0.4


@cache
def casting():
    return Casting(MISSION, RING)


def ask(way, robots=ROBOTS, before=None):
    onset = Onset(0, 0, 0, {"base": BASE, **robots})
    return make_request(
        casting(), onset, map(tuple, way.tolist()), memory=PlanMemory(of_policy=CrewMemory(kept={"agent": before}))
    )


def planner():
    return casting().team_planner()


def count_breaks(itinerary, way):
    agent = walk(way, LEAD_S + STEP_S * np.arange(itinerary.ways.shape[1]))
    teams = (np.vstack([BASE, place, itinerary.ways[:, moment]]) for moment, place in enumerate(agent))
    return sum(not networkx.has_path(network_of(team), 0, 1) for team in teams)


def test_robots_can_drive_their_itinerary_and_it_keeps_the_chain_round_a_block():
    itinerary = planner().plan(ask(WAY)).memory.of_policy.kept["agent"]
    assert itinerary.left_s == pytest.approx(32.0 - LEAD_S)
    assert sorted(map(tuple, itinerary.ways[:, 0].tolist())) == sorted(ROBOTS.values())
    assert RING.contains(itinerary.ways.reshape(-1, 2)).all()
    driven_m = np.linalg.norm(np.diff(itinerary.ways, axis=1), axis=2).cumsum(axis=1)
    assert (driven_m <= 1.1 * (LEAD_S + STEP_S * np.arange(1, 1 + driven_m.shape[1])) + 0.3).all()
    assert count_breaks(itinerary, WAY) == 0
    standing = replace(itinerary, ways=np.broadcast_to(itinerary.ways[:, :1], itinerary.ways.shape))
    assert count_breaks(standing, WAY) > 10


def test_the_next_plan_goes_on_from_it_whichever_robot_is_where_and_leaves_it_as_it_was():
    first = planner().plan(ask(WAY)).memory.of_policy.kept["agent"]
    kept = first.ways.copy()
    way = tail(WAY, 10 * STEP_S)
    robots = dict(zip(ROBOTS, map(tuple, first.ways[::-1, 10].tolist()), strict=True))
    second = planner().plan(ask(way, robots, first)).memory.of_policy.kept["agent"]
    assert np.array_equal(first.ways, kept)
    assert second.left_s == pytest.approx(first.left_s - 10 * STEP_S)
    assert count_breaks(second, way) == 0


def test_one_for_another_way_or_another_team_is_dropped():
    fresh = planner().plan(ask(WAY)).memory.of_policy.kept["agent"]
    for other in (ask(WAY[:3]), ask(np.array([WAY[0], (1.0, 1.0), WAY[-1]])), ask(WAY, {"robot1": ROBOTS["robot1"]})):
        question = ask(WAY, before=planner().plan(other).memory.of_policy.kept["agent"])
        assert np.array_equal(planner().plan(question).memory.of_policy.kept["agent"].ways, fresh.ways)


def test_there_is_none_for_an_agent_that_stands_nor_for_robots_that_are_twice_as_fast():
    assert planner().plan(ask(WAY[:1])).memory.of_policy.kept["agent"] is None
    assert (
        Casting(structs.replace(MISSION, robot_speed_m_s=2.0), RING)
        .team_planner()
        .plan(ask(WAY))
        .memory.of_policy.kept["agent"]
        is None
    )


def situations():
    """Robots anywhere on the two corridors that the base station sees or the way takes first."""
    grid = np.array([*((x, 1.3) for x in range(1, 12)), *((11.3, y) for y in range(3, 9))], dtype=float)
    for seed in range(12):
        yield dict(zip(ROBOTS, map(tuple, np.random.default_rng(seed).permutation(grid)[:3].tolist()), strict=True))


@pytest.mark.long
def test_it_keeps_robots_from_moves_that_cost_the_chain_later_unless_plans_come_rarely(monkeypatch):
    def plan_all(passed_s):
        for robots, first in zip(situations(), firsts, strict=True):
            before = replace(first, left_s=first.left_s + passed_s)
            yield planner().plan(ask(WAY, robots, before))

    firsts = [planner().plan(ask(WAY, robots)).memory.of_policy.kept["agent"] for robots in situations()]
    heeded = list(plan_all(0.0))
    rare = list(plan_all(1.5))
    monkeypatch.setattr("agents.leader.foresight.itinerary.ITINERARY", replace(ITINERARY, broken=0.0))
    unheeded = list(plan_all(0.0))
    assert [one.plan for one in rare] == [one.plan for one in unheeded]
    with_it, without = (
        sum(count_breaks(one.memory.of_policy.kept["agent"], WAY) for one in answers) for answers in (heeded, unheeded)
    )
    assert with_it < without


@pytest.mark.parametrize("places", [[(5.0, 1.3), (1.3, 8.0), (1.3, 4.0)], [(3.0, 1.3), (1.3, 6.0), (4.0, 11.3)]])
def test_robots_that_begin_anew_together_find_what_none_finds_alone(monkeypatch, places):
    question = ask(WAY, dict(zip(ROBOTS, places, strict=True)))
    assert count_breaks(planner().plan(question).memory.of_policy.kept["agent"], WAY) == 0
    monkeypatch.setattr("agents.leader.foresight.itinerary.ITINERARY", replace(ITINERARY, tries=0))
    assert count_breaks(planner().plan(question).memory.of_policy.kept["agent"], WAY) > 5
