"""Missions of robots that differ, judged by where the bodies truly were."""

from functools import cache

import numpy as np
import pytest

from agents.mission import RobotBuild, Scripted
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from tests.contact import ends_in_contact
from tests.missions import make_mission

FLOOR = Environment(
    [
        (0, 0),
        (12, 0),
        (12, 7),
        (12.2, 7),
        (12.2, 0),
        (16, 0),
        (16, 10),
        (12.2, 10),
        (12.2, 7.9),
        (12, 7.9),
        (12, 10),
        (8, 10),
        (8, 3),
        (0, 3),
    ]
)
"""A corridor that turns left. A door of 0.9 m leads from its end into a room."""


@cache
def walk_through_the_door():
    small, wide = (RobotBuild(robot_radius_m=r, robot_speed_m_s=v) for r, v in ((0.2, 1.8), (0.5, 0.5)))
    walk = Scripted(goals=((13.0, 1.0),), start_after_s=1.0)
    mission = make_mission((1.0, 1.5), (7.0, 2.3), [(5.5, 2.3), (4.5, 2.3), (6.0, 0.8)], behaviour=walk)
    mission = mission.with_fleet({"robot1": small, "robot2": small, "robot3": wide})
    return simulate(mission, FLOOR, duration_s=20.0)


@pytest.mark.long
def test_small_robots_carry_the_chain_through_a_door_that_a_wide_one_cannot_pass():
    figures = measure(walk_through_the_door(), FLOOR)
    assert not figures.failures and ends_in_contact(figures)


@pytest.mark.long
def test_a_slow_and_wide_robot_holds_the_first_corner_while_small_ones_follow_through_the_door():
    trails = {trail.peer: trail for trail in walk_through_the_door().trails}
    assert max(trails[name].positions[-1, 0] for name in ("robot1", "robot2")) > 12.2
    slow = trails["robot3"]
    assert FLOOR.line_of_sight(slow.positions[-1], [(1.0, 1.5), (10.0, 9.0)]).all(), "it sees along both corridors"
    assert np.hypot(*np.diff(slow.positions, axis=0).T).sum() <= 0.5 * 20.0


@pytest.mark.long
def test_the_chain_to_a_person_who_announces_nothing_ends_at_a_robot_that_ranges():
    floor = Environment([(0, 0), (12, 0), (12, 12), (20, 12), (20, 15), (9, 15), (9, 3), (0, 3)])
    walk = Scripted(goals=((10.5, 13.5), (18.0, 13.5)), start_after_s=3.0, pause_s=0.0)
    starts = [(7.5, 0.7), (5.0, 2.3), (2.5, 0.6)]
    mission = make_mission(
        (1.5, 1.5), (8.5, 2.0), starts, behaviour=walk, announces=False, radio=RadioModel(model="sight")
    )
    ranging, deaf = (RobotBuild(robot_radius_m=0.2, robot_speed_m_s=1.5, ranges=ranges) for ranges in (True, False))
    trace = simulate(mission.with_fleet({"robot1": ranging, "robot2": deaf, "robot3": deaf}), floor, duration_s=10.0)
    assert {one.deployment.edges[-1] for _, one in trace.decisions} == {("base", "agent"), ("robot1", "agent")}
