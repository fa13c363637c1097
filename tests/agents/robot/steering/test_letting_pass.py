"""Which of two robots goes aside when one blocks the other. They stand in a hall, with room on all sides."""

import math
from types import SimpleNamespace

import numpy as np
import pytest

from agents.peer.composition import Casting
from agents.robot.perception.body import SteeredBody
from agents.robot.steering.floors import steered_floor
from agents.robot.steering.letting_pass import INSISTS_S, SETS_OFF_S, LettingPass
from agents.robot.steering.teammates import Teammates
from planning.environment import Environment
from planning.paths.polyline import distance
from protocol.messages import DrivingReport, RobotTask
from tests.missions import make_mission

HALL = Environment([(0, 0), (12, 0), (12, 8), (0, 8)])
HERE = (5.0, 4.2)
MATE_AT = (4.5, 4.0)
MATE_GOAL = (10.0, 4.0)


class Pair:
    """The view of robot1, for whose reserved area robot2 waits."""

    def __init__(self, goal, *, is_mutual=False, goes_first=False, mate_goal=MATE_GOAL, floor=HALL):
        mission = make_mission((1.0, 1.0), (1.0, 7.0), [HERE, MATE_AT])
        roadmap = Casting(mission, floor).roadmap
        team = roadmap.team
        self.body = SteeredBody.of(team.robots["robot1"], team.door_radii, roadmap.briefing.rates)
        self._floor = steered_floor(team, roadmap.briefing.radio, roadmap.world, roadmap.graph.geodesics)
        self._narrows = roadmap.narrows
        self._task = RobotTask(robot="robot1", goal=goal)
        self._tasks = [self._task, RobotTask(robot="robot2", goal=mate_goal)][:: 1 if goes_first else -1]
        self._mate_goal = mate_goal
        self._mates = Teammates("robot1", {"robot2": self.body.ground_m})
        self._mates.awaited = "robot2" if is_mutual else None
        self._letting_pass = LettingPass()

    def bay_at(self, now_s, mate_at=MATE_AT, activity="blocked"):
        report = DrivingReport(activity=activity, limit="ground", waits_for="robot1", intention=(mate_at,))
        self._mates.hear("robot2", mate_at, report, now_s, (mate_at, self._mate_goal))
        snapshot = SimpleNamespace(
            time_s=now_s,
            position=HERE,
            task=self._task,
            teammates=self._mates.now(self._tasks, now_s),
            floor=self._floor,
            narrows=self._narrows,
        )
        yielding = self._letting_pass.update(snapshot, self.body)
        return None if yielding is None else yielding.bay

    def clears_path(self, bay):
        return distance(np.array([MATE_AT, MATE_GOAL]), [bay]) > 2.0 * self.body.ground_m


def test_a_resting_robot_goes_aside_for_a_blocked_teammate_until_that_has_passed():
    pair = Pair(HERE)
    assert pair.bay_at(0.0, activity="waiting") is None
    assert pair.clears_path(pair.bay_at(3.0))
    assert pair.clears_path(pair.bay_at(4.0, (4.7, 4.0), "driving"))
    assert pair.bay_at(5.0, (5.6, 4.0), "driving") is None


def test_a_robot_returns_if_the_teammate_does_not_use_the_room():
    pair = Pair(HERE)
    assert pair.bay_at(0.0) is not None
    assert pair.bay_at(SETS_OFF_S + 0.1, activity="waiting") is None


def test_a_resting_robot_does_not_give_up_its_goal_to_the_teammate():
    assert Pair(HERE, mate_goal=(5.2, 4.0)).bay_at(0.0) is None


def test_a_robot_that_waits_ahead_in_a_queue_keeps_its_place():
    pair = Pair((11.0, 4.0))
    assert pair.bay_at(0.0) is None
    assert pair.bay_at(2.0 * INSISTS_S) is None


@pytest.mark.parametrize(("goes_first", "yields_s"), [(False, 0.0), (True, INSISTS_S)])
def test_of_two_robots_that_block_each_other_the_one_with_the_right_of_way_yields_last(goes_first, yields_s):
    pair = Pair((1.0, 4.0), is_mutual=True, goes_first=goes_first)
    bays = {now_s: pair.bay_at(now_s) for now_s in np.arange(0.0, INSISTS_S + 1.0, 0.5)}
    assert min((now_s for now_s, bay in bays.items() if bay), default=math.inf) == yields_s
    assert pair.clears_path(bays[yields_s])


def test_of_two_robots_that_block_each_other_one_goes_aside_although_the_other_will_park_in_its_way():
    floor = Environment([(0, 0), (12, 0), (12, 3.5), (22, 3.5), (22, 4.5), (12, 4.5), (12, 8), (0, 8)])
    pair = Pair((20.0, 4.0), is_mutual=True, mate_goal=(15.0, 4.0), floor=floor)
    assert pair.clears_path(pair.bay_at(0.0))


def test_a_robot_goes_aside_for_a_teammate_that_reports_positions_beside_a_wall():
    pair = Pair(HERE, mate_goal=(10.0, 7.99))
    assert pair.bay_at(0.0, (4.5, 0.01)) is not None
