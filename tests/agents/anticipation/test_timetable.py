"""Timetables for announced ways: whether robots can drive them, and whether true lines of sight then make a chain."""

from dataclasses import replace
from functools import cache

import networkx
import numpy as np
import pytest
from msgspec import structs

from agents.composition import Casting
from agents.driving.movement_authority import Onset
from agents.planner.planning_job import Question
from planning.paths.polyline import tail, walk
from tests.missions import make_mission
from tests.planning.readiness.test_moves import RING
from tests.planning.readiness.test_worth import network_of

BASE, ROBOTS = (5.0, 0.5), {"robot1": (9.0, 1.4), "robot2": (10.0, 0.6), "robot3": (3.0, 1.0)}
WAY = np.array([(6.0, 1.0), (11.0, 1.0), (11.0, 11.0), (1.0, 11.0), (1.0, 4.0)])
"""Three quarters of the way round the block: the chain has to change sides."""

MISSION = make_mission(BASE, (6.0, 1.0), list(ROBOTS.values()))
STEP_S, LEAD_S = 0.6, 0.4


def ask(way, robots=ROBOTS):
    onset = Onset(0, 0, 0, {"base": BASE, **robots})
    return Question(way=tuple(map(tuple, way.tolist())), onset=onset, lead_s=0.0, previous=None, heading={})


@cache
def planner():
    return Casting(MISSION, RING).team_planner()


def count_breaks(timetable, way):
    agent = walk(way, LEAD_S + STEP_S * np.arange(timetable.ways.shape[1]))
    teams = (np.vstack([BASE, place, timetable.ways[:, moment]]) for moment, place in enumerate(agent))
    return sum(not networkx.has_path(network_of(team), 0, 1) for team in teams)


def test_robots_can_drive_their_timetable_and_it_keeps_the_chain_round_a_block():
    timetable = planner().plan(ask(WAY)).timetable
    assert timetable.left_s == pytest.approx(32.0 - LEAD_S)
    assert sorted(map(tuple, timetable.ways[:, 0].tolist())) == sorted(ROBOTS.values())
    assert RING.contains(timetable.ways.reshape(-1, 2)).all()
    driven_m = np.linalg.norm(np.diff(timetable.ways, axis=1), axis=2).cumsum(axis=1)
    assert (driven_m <= 1.1 * (LEAD_S + STEP_S * np.arange(1, 1 + driven_m.shape[1])) + 0.3).all()
    assert count_breaks(timetable, WAY) == 0
    standing = replace(timetable, ways=np.broadcast_to(timetable.ways[:, :1], timetable.ways.shape))
    assert count_breaks(standing, WAY) > 10


def test_the_next_plan_goes_on_from_it_whichever_robot_is_where_and_leaves_it_as_it_was():
    first = planner().plan(ask(WAY)).timetable
    kept, way = first.ways.copy(), tail(WAY, 10 * STEP_S)
    robots = dict(zip(ROBOTS, map(tuple, first.ways[::-1, 10].tolist()), strict=True))
    second = planner().plan(replace(ask(way, robots), timetable=first)).timetable
    assert np.array_equal(first.ways, kept)
    assert second.left_s == pytest.approx(first.left_s - 10 * STEP_S)
    assert count_breaks(second, way) == 0


def test_one_for_another_way_or_another_team_is_dropped():
    fresh = planner().plan(ask(WAY)).timetable
    for other in (ask(WAY[:3]), ask(WAY, {"robot1": ROBOTS["robot1"]})):
        question = replace(ask(WAY), timetable=planner().plan(other).timetable)
        assert np.array_equal(planner().plan(question).timetable.ways, fresh.ways)


def test_there_is_none_for_an_agent_that_stands_nor_for_robots_that_are_twice_as_fast():
    assert planner().plan(ask(WAY[:1])).timetable is None
    assert Casting(structs.replace(MISSION, robot_speed_m_s=2.0), RING).team_planner().plan(ask(WAY)).timetable is None
