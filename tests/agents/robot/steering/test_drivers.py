"""Robots steer themselves through a door with the drivers of users, judged by true positions and by shapely."""

from collections import defaultdict

import numpy as np
import pytest
import shapely

from agents.driver import Pose
from agents.robot.steering.control_step import DriverSeat
from agents.ros2.commands import WayCommands
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from tests.agents.ros2.stand_ins import FakeNode
from tests.contact import ends_in_contact
from tests.further import further
from tests.places import ROOT

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")

TWO_ROOMS = Environment(
    [(0, 0), (4, 0), (4, 1.5), (4.2, 1.5), (4.2, 0), (7, 0), (7, 9), (4.2, 9), (4.2, 2.5), (4, 2.5), (4, 4), (0, 4)]
)
SCENARIO = """map = "rooms.json"
base.position = [0.5, 2.0]
agent = { start = [3.2, 2.0], behaviour = "script", goals = [[5.2, 8.0]], speed_m_s = 0.7, announces = false }
planning.motion = "steering"
[robots]
starts = [[1.5, 3.2], [1.5, 0.8]]
radius_m = 0.17
speed_m_s = 1.0
"""
OURS = 'driver = "tests.agents.robot.steering.simulated_drivers:%s"\n'


def run(folder, monkeypatch, keys):
    """Each robot's commands, with their times and the reports that went with them."""
    TWO_ROOMS.save(folder / "rooms.json")
    (folder / "rooms.toml").write_text(SCENARIO + keys)
    monkeypatch.syspath_prepend(ROOT / "examples")
    ready = prepare(folder / "rooms.toml", lambda _: None)
    told = defaultdict(list)
    drive = DriverSeat.drive

    def overheard(seat, *arguments, **more):
        told[seat].append((arguments[-1], *(answer := drive(seat, *arguments, **more))))
        return answer

    monkeypatch.setattr(DriverSeat, "drive", overheard)
    trace = simulate(ready.mission, ready.environment, duration_s=16.0, casting=ready.casting)
    figures = measure(trace, ready.environment)
    assert (figures.failures, figures.errors, figures.driver_troubles) == ((), 0, ())
    robots = [trail for trail in trace.trails if trail.role == "robot"]
    assert min(TWO_ROOMS.polygon.boundary.distance(shapely.LineString(one.positions)) for one in robots) > 0.17
    assert max(one.positions[-1, 0] for one in robots) > 4.5 and ends_in_contact(figures)
    assert not any(state.driving.activity == "stuck" for commands in told.values() for _, _, state in commands)
    return told.values()


@pytest.mark.long
@pytest.mark.parametrize(
    "keys",
    [
        *further('driver = "two_wheels:TwoWheels"', OURS % "Omni"),
        OURS % "Omni" + "latency_s = 0.4\noptions.late_s = 0.38",
    ],
    ids=["example", "no heading", "late"],
)
def test_a_driver_gets_paths_on_held_ground_and_keeps_them_for_a_while(tmp_path, monkeypatch, keys):
    for commands in run(tmp_path, monkeypatch, keys):
        node = FakeNode()
        ticks = 0
        starts = 0
        stands = True
        nav2 = WayCommands(node, "/way", "map")
        for _, command, state in commands:
            if not command.way:
                nav2.stand()
                stands = True
                continue
            holds = [shapely.MultiPoint([one[:2], one[2:4]]).convex_hull.buffer(one[4]) for one in state.ground.holds]
            assert shapely.union_all(holds).covers(shapely.LineString([state.position, *command.way]).buffer(0.17))
            assert shapely.union_all(holds).covers(shapely.MultiPoint(command.way).buffer(0.26))
            nav2.tick(Pose(*state.position), (state.position, *command.way), float(np.hypot(*command.velocity)))
            ticks = ticks + 1
            starts = starts + stands
            stands = False
        goals = {id(path) for _, _, path in node.published if path.poses}
        assert len(goals) <= starts + (ticks - starts) / 4, "one goal to set off, and then at most one in four periods"


@pytest.mark.long
@pytest.mark.parametrize("late_s", [*further(0.05), 0.25])
def test_a_driver_that_takes_velocities_gets_them_within_its_limits(tmp_path, monkeypatch, late_s):
    for commands in run(tmp_path, monkeypatch, OURS % "Base" + f"latency_s = 0.3\noptions.late_s = {late_s}"):
        assert any(command.wheels for _, command, _ in commands)
