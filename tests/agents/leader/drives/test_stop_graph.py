"""All planners get their travel times, their counts of relays and their barred goals from one graph of stops."""

import math

import networkx as nx
import numpy as np
import pytest

from agents.leader.drives.kept_links import find_break
from agents.leader.drives.stop_graph import StopGraph
from agents.leader.drives.travel_time import SETS_OFF_S
from tests.agents.leader.covering.corner_floor import BASE, GOAL
from tests.agents.leader.planner.radio_requests import WALK, cast
from tests.agents.thesis.stages.planned_motions import stand
from tests.plan_requests import make_request

SPEED_M_S = 2.0
ROBOT = (4.0, 1.5)


@pytest.fixture(scope="module")
def team():
    return cast(1, SPEED_M_S)


def make_graph(team, **known):
    return StopGraph(team.roadmap, make_request(team, stand(BASE, robot1=ROBOT), WALK, **known))


def test_the_time_to_a_stop_is_the_time_to_its_position(team):
    stops = make_graph(team)
    drives_s = stops.drives_s("robot1", ROBOT)
    rows = np.flatnonzero(drives_s < math.inf)
    in_line = rows[stops.positions[rows, 1] < 2.5][1:]

    assert drives_s[rows] == pytest.approx([stops.drive_s("robot1", stops[row]) for row in rows], abs=1e-4)
    straight_s = [math.dist(ROBOT, stops[row]) / SPEED_M_S + SETS_OFF_S * (stops[row] != ROBOT) for row in in_line]
    assert len(in_line) > 10 and drives_s[in_line] == pytest.approx(straight_s, abs=1e-4)


@pytest.mark.parametrize("how", ["sent", "lost", "blocked"])
def test_no_robot_may_stand_where_another_is(team, how):
    free = make_graph(team)
    row = free.row_of(GOAL)
    stop = free[row]
    known = {"sent": {"robot2": stop}, "lost": {"robot2": np.array([stop])}, "blocked": ((*stop, *stop, 0.1),)}

    assert free.drives_s("robot1", ROBOT)[row] < math.inf
    assert make_graph(team, **{how: known[how]}).drives_s("robot1", ROBOT)[row] == math.inf


def test_no_robot_is_sent_to_the_position_of_the_person(team):
    stops = make_graph(team)
    assert stops.drives_s("robot1", ROBOT)[stops.row_of(WALK[0])] == math.inf


def test_the_count_of_relays_is_that_of_the_shortest_chain(team):
    stops = make_graph(team)
    base = stops.row_of(BASE)
    hops = nx.single_source_shortest_path_length(nx.from_numpy_array(stops.linked), base)

    relays = stops.count_relays(stops.linked[base])
    assert relays.max() == 1 and relays.tolist() == [max(hops[row] - 1, 0) for row in range(len(relays))]


def test_a_goal_that_the_leash_would_bar_is_given_up_for_one_before_the_break(team):
    stops = make_graph(team)
    far_m = stops.distances_m(BASE)

    def choose(barred):
        return {"robot1": stops[np.where(barred["robot1"], 0.0, far_m).argmax()]}

    farthest = choose({"robot1": False})
    goals = stops.avoid_breaks({"robot1": ROBOT}, choose)

    assert find_break(team.roadmap, stops.request, farthest) is not None
    assert find_break(team.roadmap, stops.request, goals) is None and goals["robot1"][0] > 20.0
    assert stops.avoid_breaks({"robot1": ROBOT}, choose, permitted=farthest.values()) == farthest


@pytest.mark.parametrize("bars_all", [False, True])
def test_a_break_bars_the_other_robots_only_on_request(bars_all):
    team = cast(2, SPEED_M_S)
    robots = {"robot1": ROBOT, "robot2": (2.0, 0.7)}
    stops = StopGraph(team.roadmap, make_request(team, stand(BASE, **robots), WALK))
    farthest = stops.distances_m(BASE).argmax()
    tries = []

    def choose(barred):
        tries.append([barred[name][farthest] for name in robots])
        return None if any(tries[-1]) else {"robot1": stops[farthest]}

    stops.avoid_breaks(robots, choose, bars_all=bars_all)
    assert tries == [[False, False], [True, bars_all]]
