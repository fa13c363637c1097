"""Missions in virtual time with a stand-in that refuses, and feels, what a Create 3 does."""

import json

import numpy as np
import pytest

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team.simulation import simulate
from tests.agents.ros2.virtual_turtlebot import virtual_time

HALL = [[0, 0], [10, 0], [10, 6], [0, 6]]

SCENARIO = """
map = "hall.json"
[base]
position = [1.0, 1.0]
[agent]
start = {start}
behaviour = "script"
goals = {goals}
pause_s = {pause_s}
speed_m_s = 0.3
[robots]
starts = [[2.5, 3.0]]
profile = "turtlebot4"
scanner = true
scan_reach_m = 3.5  # that of the stand-in
latency_s = 0.3
reverses = {reverses}
driver = "tests.agents.ros2.create_3:VirtualTurtleBot4"
options = {{ floor = {floor}, cliff = {cliff}, reverses = {reverses}, no_echo = "zero" }}
"""


def run(folder, start, goals, duration_s, *, pause_s=0, reverses=False, cliff=(0, 0, 0, 0)):
    """The figures of a mission, the robot's base, and its positions."""
    (floor := folder / "hall.json").write_text(json.dumps({"units": "metres", "outer": HALL, "holes": []}))
    values = {"start": start, "goals": goals, "pause_s": pause_s, "reverses": reverses, "cliff": cliff}
    values["floor"] = str(floor)
    (file := folder / "trial.toml").write_text(SCENARIO.format(**{key: json.dumps(one) for key, one in values.items()}))
    ready = prepare(file, lambda _: None)
    with virtual_time() as robots:
        trace = simulate(ready.mission, ready.environment, seed=1, duration_s=duration_s, casting=ready.casting)
    return measure(trace, ready.environment), robots[0].base, np.array([place for _, place in robots[0].track])


@pytest.mark.long
def test_a_robot_that_cannot_reverse_turns_round_for_a_person_who_comes_at_it(tmp_path):
    walk = [4.5, 3.0], [[0.8, 3.0]], 15.0
    assert run(tmp_path, *walk, reverses=True)[1].refused_s > 0.0, "the stand-in would freeze"
    figures, base, track = run(tmp_path, *walk)
    assert (base.refused_s, base.scaled_s) == (0.0, 0.0)
    assert np.abs(np.diff(track)).sum() > 0.5
    assert not figures.failures
    assert not figures.driver_troubles


@pytest.mark.long
def test_a_robot_goes_round_a_hole_that_only_its_cliff_sensors_find(tmp_path):
    figures, base, track = run(tmp_path, [5.5, 3.0], [[9.0, 3.0], [9.0, 5.0]], 20.0, cliff=(3.8, 2.7, 4.3, 3.3))
    assert 1 <= base.reflexes <= 3
    assert track[-1].real > 4.3, "beyond the hole"
    assert any("cliff sensors see a drop" in str(one) for one in figures.driver_troubles)
