"""A person goes out of sight and comes straight back. The robot that follows is slow or far by then, and stops."""

import json

import numpy as np
import pytest
import shapely

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team.simulation import simulate

CORRIDOR = shapely.box(0.0, 0.0, 14.0, 1.56)
DOOR = shapely.union_all([CORRIDOR, shapely.box(9.3, 1.0, 10.7, 2.0), shapely.box(6.0, 1.71, 14.0, 5.7)])
BEND = shapely.union(shapely.box(0.0, 0.0, 10.9, 1.56), shapely.box(9.3, 0.0, 10.9, 12.0))
CORNER = (9.3, 1.56)

JACKAL = 'starts = [[2.0, 0.78]]\nprofile = "jackal"'
TURTLEBOT = 'starts = [[7.0, 0.6]]\nprofile = "turtlebot4"'
WORN_TAG = '[ranging]\ntag = "helmet"'
BY_RADIO = '[radio]\nmodel = "path-loss"\nlinks = "radio"'

STEP_S = 0.1
CRAWL_M_S = 0.3
WARNED_M = 1.3
"""Within this distance of the corner, no robot above a crawl could stop for a person who comes at 1.3 m/s."""


@pytest.mark.long
@pytest.mark.parametrize(
    ("floor", "start_m", "robots"),
    [
        pytest.param(DOOR, 4.5, JACKAL, id="a Jackal at a door"),
        pytest.param(DOOR, 4.5, f"{JACKAL}\npose_error_m = 0.1", id="with a true pose error"),
        pytest.param(DOOR, 4.5, f"{JACKAL}\n{WORN_TAG}", id="with a worn tag"),
        pytest.param(DOOR, 4.5, f"{JACKAL}\n{BY_RADIO}", id="by radio"),
        pytest.param(BEND, 4.5, JACKAL, id="a corner without a door"),
        pytest.param(DOOR, 8.3, TURTLEBOT, id="a TurtleBot"),
    ],
)
def test_a_robot_does_not_touch_a_person_who_comes_straight_back(tmp_path, floor, start_m, robots):
    outer = shapely.simplify(floor, 0.0).exterior.coords[:-1]
    (tmp_path / "floor.json").write_text(json.dumps({"name": "glance", "outer": outer, "holes": []}))
    (tmp_path / "glance.toml").write_text(f"""\
map = "floor.json"
duration_s = 10.5
base = {{ position = [0.6, 0.78] }}
[agent]
start = [{start_m}, 0.78]
behaviour = "script"
goals = [[9.55, 2.8], [3.0, 1.2]]
pause_s = 0.2
announces = false
speed_m_s = 1.3
[robots]
scanner = true
{robots}
""")
    ready = prepare(tmp_path / "glance.toml", lambda _: None)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting)

    trails = {trail.peer: trail for trail in trace.trails}
    robot, person = (trails[name].positions_at(np.arange(0.0, 10.4, STEP_S)) for name in ("robot1", "agent"))
    is_seen = ready.environment.line_of_sight(robot, person)
    hidden = np.flatnonzero(~is_seen)[0]
    back = hidden + np.flatnonzero(is_seen[hidden:])[0]
    from_corner_m = np.hypot(*(robot - CORNER).T)
    assert 1.0 < STEP_S * (back - hidden) < 3.0, "the person has glanced"
    assert from_corner_m[back] < 2.5, "the robot has followed"

    speeds_m_s = np.hypot(*np.diff(robot, axis=0).T) / STEP_S
    assert from_corner_m[back] > WARNED_M or speeds_m_s[back] <= CRAWL_M_S
    assert not measure(trace, ready.environment).failures
