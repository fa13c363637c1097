"""Scenes of the campaign in which one of two Jackals dies."""

import math

import pytest

from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from tests.campaigns.one_dies import DIES_S, simulate_scene

FADING = """
map = "corridor.json"
base.position = [1.0, 2.0]
agent = { start = [31.0, 2.0], behaviour = "script", goals = [[36.0, 2.0]], announces = false, pause_s = 0.0 }
robots = { starts = [[15.0, 0.8], [28.0, 2.5], [2.5, 0.8], [2.5, 3.2]], profile = "jackal", scanner = true }
radio = { model = "path-loss", links = "radio", power_dbm = -4, shadowing_db = 0, max_link_m = 23 }
faults = [
    { kind = "stuck", who = "robot3", at_s = 0.0 },
    { kind = "stuck", who = "robot4", at_s = 0.0 },
    { kind = "kill", who = "robot1", at_s = 3.0 },
]
"""
"""The radio is weak, so the link to the base station returns metres before it is good. The two robots that cannot move
keep the base station in office."""


def list_tasks(trace):
    """The leader and the task of the outer robot after the death of the inner one."""
    after = (one for time_s, robot, one in trace.obeyed if robot == "robot2" and time_s > DIES_S and one.task)
    return [(one.leader, one.task) for one in after]


@pytest.mark.long
def test_a_closer_drives_on_when_the_base_station_takes_it_over(tmp_path):
    Environment([(0, 0), (40, 0), (40, 4), (0, 4)]).save(tmp_path / "corridor.json")
    (tmp_path / "fading.toml").write_text(FADING)
    ready = prepare(tmp_path / "fading.toml", lambda _: None)
    faults = Timetable(faults=ready.scenario.faults)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=14.0, faults=faults)

    own = [task for leader, task in list_tasks(trace) if leader == "robot2" and task.source == "mender"]
    at_s, taken_over = next(
        (time_s, one.task)
        for time_s, robot, one in trace.obeyed
        if robot == "robot2" and time_s > DIES_S + 2.0 and one.task and one.leader == "base"
    )
    closer = next(one for one in trace.trails if one.peer == "robot2")
    assert math.dist(closer.position_at(at_s), own[0].goal) > 2.0, "its first packets arrive before its post"
    assert taken_over.source == "mender" and math.dist(taken_over.goal, own[-1].goal) < 2.0


@pytest.mark.long
@pytest.mark.further
def test_a_closer_takes_the_corridor_and_no_nearer_room_whose_link_passes_three_walls():
    posts = [task.goal for _, task in list_tasks(simulate_scene(18).trace) if task.source == "mender"]
    assert posts and all(5.0 < x < 7.0 for x, _ in posts)
