"""Whole missions in virtual time, with the example TurtleBot behind the ROS 2 driver."""

import json

import numpy as np
import pytest
import shapely

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.simulate.virtual_team.simulation import simulate
from tests.agents.ros2.virtual_turtlebot import virtual_time
from tests.processes.stock_senses import ROOMS

SCENARIO = """
map = "rooms.json"
[base]
position = [1.0, 3.4]
[agent]
start = [3.5, 2.0]
behaviour = "script"
goals = [[6.5, 2.0], [9.0, 3.4]]
pause_s = 100
speed_m_s = 0.2
[robots]
starts = [[2.0, 2.0]]
profile = "turtlebot3"
scanner = true
latency_s = 0.3
driver = "tests.agents.ros2.virtual_turtlebot:VirtualTurtleBot"
"""


@pytest.mark.long
def test_a_turtlebot_with_a_localiser_like_amcl_keeps_the_chain_into_the_next_room(tmp_path):
    (floor := tmp_path / "rooms.json").write_text(json.dumps({"units": "metres", "outer": ROOMS, "holes": []}))
    (file := tmp_path / "trial.toml").write_text(f"{SCENARIO}options.floor = {json.dumps(str(floor))}")
    prepared = prepare(file, lambda _: None)
    with virtual_time() as robots:
        trace = simulate(prepared.mission, prepared.environment, seed=1, duration_s=40.0, casting=prepared.casting)
    figures = measure(trace, prepared.environment)
    (robot,) = robots
    way = np.array([place for _, place in robot.track])
    assert np.abs(np.diff(way)).sum() > 2.0
    assert shapely.distance(prepared.environment.polygon.boundary, shapely.points(way.real, way.imag)).min() > 0.105
    assert counted_shares(figures)[0].chain_connected > 0.95
    assert not figures.failures
    assert not figures.driver_troubles
    assert robot.robot.base.rejected == 0
