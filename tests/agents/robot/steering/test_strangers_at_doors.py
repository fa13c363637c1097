"""Two robots that do not hear each other want to pass one door from both sides. Judged on true positions."""

import json

import numpy as np
import pytest
import shapely

from agents.robot.steering.steered_robot import SteeredRobot
from launcher.describe.scenario_file.fault_timetable import DeadRadio, Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from protocol.messages import RobotTask
from tests.further import further

pytestmark = pytest.mark.long

FLOOR = shapely.union_all([shapely.box(0, 0, 16, 2), shapely.box(7.5, 1, 8.5, 3), shapely.box(4, 2.15, 12, 8)])
WHEELS = 'speed_m_s = 1.5\nradius_m = 0.17\nbody = "differential"\npose_noise_m = 0.02'
JACKALS = 'profile = "jackal"'
SET_OFF_S = 4.0


def swap(folder, monkeypatch, robots, starts, goals, duration_s=28.0):
    """The trace of a team whose first robot loses its radio. Both robots then get their goals, and nothing else."""

    def tasks_by(robot, _, now_s):
        task = RobotTask(robot=robot._name, goal=goals[robot._name], insists=True, ignores_links=True)
        return (task,) * (now_s > SET_OFF_S)

    monkeypatch.setattr(SteeredRobot, "_tasks_by", tasks_by)
    (folder / "floor.json").write_text(json.dumps({"outer": shapely.simplify(FLOOR, 0.0).exterior.coords[:-1]}))
    (file := folder / "door.toml").write_text(f"""
map = "floor.json"
base = {{ position = [0.5, 0.4] }}
agent = {{ start = [0.5, 1.7], behaviour = "script", goals = [[0.6, 1.7]], announces = false }}
[robots]
scanner = true
starts = {starts}
{robots}""")
    ready = prepare(file, lambda _: None)
    faults = Timetable(faults=(DeadRadio(who="robot1", at_s=1.5),))
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=duration_s, faults=faults)
    assert not measure(trace, ready.environment).failures
    return trace


@pytest.mark.parametrize("robots", [*further("", WHEELS), JACKALS], ids=["discs", "wheels", "jackals"])
@pytest.mark.parametrize("corridor_x", [5.5, *further(10.5)])
def test_one_drives_home_out_of_the_room_and_the_other_gets_in(tmp_path, monkeypatch, robots, corridor_x):
    goals = {"robot1": (3.0, 1.0), "robot2": (6.0, 6.0)}
    trace = swap(tmp_path, monkeypatch, robots, [[8.0, 5.5], [corridor_x, 1.0]], goals)
    ends = {one.peer: one.positions[-1] for one in trace.trails}
    assert [ends[name] for name in goals] == [pytest.approx(goal, abs=0.3) for goal in goals.values()]


def test_they_do_not_collide_although_each_sees_its_own_path(tmp_path, monkeypatch):
    goals = {"robot1": (13.0, 1.0), "robot2": (6.0, 6.0)}
    trace = swap(tmp_path, monkeypatch, WHEELS, [[8.0, 5.5], [10.5, 1.0]], goals, duration_s=10.0)
    times_s = np.arange(SET_OFF_S, 10.0, 0.05)
    tracks = {one.peer: np.interp(times_s, one.times_s, one.positions @ (1, 1j)) for one in trace.trails}
    assert 2 * 0.17 + 0.05 < abs(tracks["robot1"] - tracks["robot2"]).min() < 1.5
