"""Robots that do not hear the base station climb down the ladder, whatever the model says."""

import math
from dataclasses import replace
from itertools import groupby, pairwise

import numpy as np
import pytest

from agents.leading.planner.ladder import OUTAGE_S, climb, pull_back
from agents.peer.composition import Casting
from agents.policies.request import PlanMemory, Rung
from agents.team.link_margins import Margins
from agents.team.silences import Unheard
from planning.environment import Environment
from planning.paths.polyline import walk
from planning.radio.radio_model import RadioModel
from protocol.messages import RobotTask
from tests.agents.thesis.stages.test_motion_planner import stand
from tests.missions import make_mission
from tests.plan_requests import make_request

CORNER = Environment([(0, 0), (12, 0), (12, 3), (3, 3), (3, 12), (0, 12)])
BASE, STARTS, GOOD, FAR = (1.5, 11.0), [(1.5, 9.0), (2.3, 10.0), (0.7, 10.0)], (7.0, 1.5), (10.0, 1.5)
RADIO = RadioModel(model="path-loss", links="radio")


def cast(**settings):
    return Casting(make_mission(BASE, (1.5, 7.0), STARTS, scanner=True, **settings), CORNER)


def drive_unheard(team, robots, until_s, stuck=()):
    """Let robots follow the ladder at 1 m/s while nobody else answers. Yields each rung, the gap and the positions."""
    starts, rung = team.roadmap.team.starts, None
    unheard = {name: Unheard(at, 0.0, at) for name, at in starts.items() if name not in (*robots, "agent")}
    for time_s in np.arange(1.0, until_s, 0.5).tolist():
        request = make_request(
            team, stand(BASE, **robots), unheard=unheard, time_s=time_s, memory=PlanMemory(rung=rung)
        )
        request = replace(request, targets=(), margins=Margins("base", good_places={"robot1": GOOD}))
        mending, rung = climb(team.roadmap, request, robots)
        for task in (one for one in mending.tasks if one.robot not in stuck):
            paths = team.roadmap.graph.geodesics
            path = paths.path(paths.nearest(robots[task.robot]), paths.nearest(task.goal))
            robots = robots | {task.robot: tuple(walk(path, np.array([0.5]))[0].tolist())}
        yield rung, mending.gap, robots


def test_a_robot_returns_to_its_last_good_place_then_to_the_base_station_and_parks_in_the_end():
    steps = [*drive_unheard(cast(radio=RADIO), {"robot1": FAR}, OUTAGE_S + 5.0)]
    ends = [(name, [*run][-1][2]["robot1"]) for name, run in groupby(steps, lambda step: step[0].name)]
    assert [name for name, _ in ends] == ["returning", "mending", "going_home", "failed"]
    assert [at for _, at in ends] == [pytest.approx(at) for at in (GOOD, GOOD, BASE, STARTS[0])]
    for (*_, before), (_, gap, after) in pairwise(steps):
        assert not gap.closers or before != after, "only a robot that drives is named"


def test_by_sight_the_mender_goes_first_and_seeks_a_link():
    *_, (rung, _, robots) = drive_unheard(cast(), {"robot1": FAR}, 10.0)
    assert rung.name == "mending" and CORNER.sees(robots["robot1"], BASE)


def test_the_next_robot_goes_home_in_place_of_one_that_is_stuck():
    steps = drive_unheard(cast(radio=RADIO), {"robot1": GOOD, "robot2": FAR}, 70.0, stuck=["robot1"])
    assert any(math.dist(robots["robot2"], BASE) < 0.5 for *_, robots in steps)


@pytest.mark.parametrize(("steady", "goes_on"), [(frozenset(), True), (frozenset({"robot1"}), False)])
def test_one_packet_does_not_end_the_ladder(steady, goes_on):
    team, rung = cast(radio=RADIO), Rung("returning", "robot1", GOOD, until_s=9.0)
    request = make_request(team, stand(BASE, robot1=FAR), memory=PlanMemory(rung=rung), margins=Margins(steady=steady))
    assert climb(team.roadmap, request, {"robot1": FAR}) == (None, rung if goes_on else None)


@pytest.mark.parametrize(("margin_db", "sent", "goal"), [(1.0, {}, GOOD), (9.0, {}, FAR), (1.0, {"robot1": FAR}, FAR)])
def test_an_escort_whose_last_link_fails_is_pulled_back_unless_an_operator_has_sent_it(margin_db, sent, goal):
    team, margins = cast(radio=RADIO), Margins("base", {frozenset(("base", "robot1")): margin_db}, {"robot1": GOOD})
    request = make_request(team, stand(BASE, robot1=FAR), margins=margins, sent=sent)
    (task,), _ = pull_back(team.roadmap, request, [RobotTask(robot="robot1", goal=FAR, escorts="agent")], None)
    assert (task.goal, task.escorts) == (goal, None if goal == GOOD else "agent")
