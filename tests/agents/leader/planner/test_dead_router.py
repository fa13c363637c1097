"""A router that dies is a gap like any other: a robot takes its place, and the router beyond it serves again."""

import pytest

from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from tests.further import FURTHER

BENDS = Environment([(0, 0), (16, 0), (16, 14), (0, 14), (0, 11.5), (13.5, 11.5), (13.5, 2.5), (0, 2.5)])


@pytest.mark.long
@pytest.mark.parametrize(
    ("profile", "start", "announces"),
    [("turtlebot4", [13.0, 1.2], "true"), pytest.param("jackal", [9.0, 12.6], "false", marks=FURTHER)],
)
def test_a_robot_replaces_a_dead_router(tmp_path, profile, start, announces):
    BENDS.save(tmp_path / "bends.json")
    (file := tmp_path / "dead.toml").write_text(f"""map = "bends.json"
base.position = [2.0, 1.2]
agent = {{ start = [5.0, 12.8], behaviour = "script", goals = [[5.0, 12.8]], announces = {announces} }}
robots = {{ profile = "{profile}", scanner = true, starts = [{start}] }}
radio = {{ model = "path-loss", links = "radio", wall_db = 30 }}
routers = {{ near.position = [15.7, 0.3], far.position = [15.7, 13.7] }}
faults = [{{ kind = "kill", who = "near", at_s = 5.0 }}]
""")
    ready = prepare(file, lambda _: None)
    faults = Timetable(faults=ready.scenario.faults)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=30.0, faults=faults)
    metrics = measure(trace, ready.environment)
    assert not metrics.failures and all(
        one.at_s + one.lasted_s < trace.duration_s - 1.0 for one in metrics.chain_breaks
    )
    assert trace.chains[-1][1].route == ("base", "robot1", "far", "agent")
