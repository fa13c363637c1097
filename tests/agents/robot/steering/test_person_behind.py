"""A robot that has seen the wearer of a tag stay behind does not expect them round the door ahead."""

import json

import numpy as np
import pytest
import shapely

from agents.policies import Posts
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team.simulation import simulate

FLOOR = shapely.union_all([shapely.box(0, 0, 14, 2.4), shapely.box(6, 2, 7.3, 3), shapely.box(3, 2.55, 10, 9)])
LEAVES_S = 5.0


class LeavesTheRoom:
    """The robot waits in the room, and then drives out into the corridor."""

    def __init__(self, site):
        pass

    def plan(self, situation):
        return Posts({"robot1": (6.65, 4.2) if situation.time_s < LEAVES_S else (6.65, 1.0)})


@pytest.mark.long
def test_the_only_robot_that_ranges_a_worn_tag_leaves_a_room_ahead_of_the_person(tmp_path):
    outer = FLOOR.simplify(0.0).exterior.coords[:-1]
    (tmp_path / "floor.json").write_text(json.dumps({"outer": outer, "holes": []}))
    (tmp_path / "room.toml").write_text(f"""\
map = "floor.json"
duration_s = 8.5
base = {{ position = [13.0, 1.2] }}
ranging = {{ tag = "helmet" }}
radio = {{ model = "path-loss", links = "radio" }}
planning = {{ policy = "{__name__}:LeavesTheRoom", without = "all" }}
[agent]
start = [8.8, 5.5]
behaviour = "script"
goals = [[6.65, 7.6]]
start_after_s = 1.0
announces = false
speed_m_s = 1.3
[robots]
profile = "jackal"
scanner = true
starts = [[6.65, 4.2]]
""")
    ready = prepare(tmp_path / "room.toml", lambda _: None)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting)

    robot = next(trail for trail in trace.trails if trail.role == "robot")
    before, after = robot.positions_at(np.array([LEAVES_S, 8.5]))
    assert before[1] > 4.0
    assert after[1] < 1.5, "at a crawl, the robot would still be in the room"
    assert not measure(trace, ready.environment).failures
