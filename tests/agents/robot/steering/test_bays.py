"""Which bays a Jackal considers in a corridor of 1.4 m, where it bars the door of a room."""

import math
from types import SimpleNamespace

import numpy as np
import shapely

from agents.robot.perception.body import SteeredBody
from agents.robot.steering.bays import judge_places, list_places
from agents.robot.steering.making_way import RUN_UP_M, _add_lanes
from launcher.describe.scenario_file.preparation import prepare
from planning.environment import Environment

FLOOR = shapely.union_all([shapely.box(0, 4, 12, 5.4), shapely.box(6, 3, 7, 4.5), shapely.box(3, 0, 9, 3.85)])
BEFORE_DOOR = (6.13, 4.74)
SCENARIO = """
map = "floor.json"
base.position = [0.7, 4.7]
agent.start = [9.0, 4.7]
robots = { starts = [[3.0, 4.7]], profile = "jackal", scanner = true }
"""


def test_a_robot_that_cannot_move_sideways_takes_no_bay_without_a_run_up(tmp_path):
    Environment(FLOOR.simplify(0.0).exterior.coords[:-1]).save(tmp_path / "floor.json")
    (tmp_path / "door.toml").write_text(SCENARIO)
    roadmap = prepare(tmp_path / "door.toml", lambda _: None).casting.roadmap
    robot = roadmap.team.robots["robot1"]
    body = SteeredBody.of(robot, roadmap.team.door_radii, roadmap.briefing.rates, robot.wheel_limits)

    places = np.vstack([BEFORE_DOOR, list_places(roadmap.routes("robot1"), np.array(BEFORE_DOOR), 2.5)])
    snapshot = SimpleNamespace(position=BEFORE_DOOR, narrows=roadmap.narrows)
    bays = _add_lanes(judge_places(places, roadmap.narrows), snapshot, body)

    assert min(math.dist(place, BEFORE_DOOR) for place in bays.places[np.isfinite(bays.lacks_m)]) >= RUN_UP_M
