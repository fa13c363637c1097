"""A live team follows the ``/clock`` of a simulator that starts late, changes its pace, pauses and dies."""

import time
from contextlib import closing

import pytest

from agents.mission import read_mission
from agents.peer.mission_clock import MissionClock
from agents.ros2.messages import message
from agents.ros2.transport import open_node
from agents.simulated.bodies.body_places import BODIES, BodyPlaces
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.watch.console.frames import SimulatorFrame
from launcher.watch.console.live_team import Operator, join_run
from protocol.buses.zenoh_settings import free_endpoints
from tests.agents.ros2.stand_ins import EXAMPLE
from tests.figures.live_runs import SIGHTLINE, started
from tests.figures.trees import environment_of
from tests.places import ROOT
from tests.processes.live_run import ROOMS, wait_for
from tests.processes.rmw_zenoh_robot import open_router

pytestmark = [pytest.mark.processes, pytest.mark.long]

SCENARIO = """
map = "rooms.json"
duration_s = 20
[base]
position = [1.0, 1.0]
[agent]
start = [7.0, 3.0]
behaviour = "script"
goals = [[12.0, 1.0]]
speed_m_s = 0.4
[robots]
starts = [[4.0, 3.0], [2.0, 3.0]]
driver = "ros2"
options = {{ use_sim_time = true, zenoh_router = "{router}" }}
"""

STEP_S = 0.02


class Simulator:
    """Two robots and their clock. It takes steps of one length, so a busy host only makes it slower."""

    def __init__(self, node):
        self.robots = [EXAMPLE.Base(node, "/robot1", 4 + 3j), EXAMPLE.Base(node, "/robot2", 2 + 3j)]
        self._clock = node.publisher("/clock", "rosgraph_msgs/Clock")

    def run(self, for_s, pace):
        for _ in range(round(for_s / STEP_S)):
            self._clock.write(message("rosgraph_msgs/Clock", clock=EXAMPLE.stamp(self.robots[0].now_s + STEP_S)))
            for robot in self.robots:
                robot.move(STEP_S)
                robot.publish("map", robot.at, robot.heading_rad)
            time.sleep(STEP_S / pace)


def test_a_team_takes_no_harm_from_a_simulator_that_is_late_slow_paused_or_dead(tmp_path):
    router = free_endpoints(1)[0]
    (tmp_path / "rooms.json").write_text(ROOMS)
    (tmp_path / "walk.toml").write_text(SCENARIO.format(router=router))
    with (
        open_router(router),
        closing(open_node(zenoh_router=router)) as node,
        started([*SIGHTLINE, "run", "walk.toml"], tmp_path, environment_of(ROOT)) as run,
    ):
        wait_for(lambda: "nothing arrives on /clock" in run.output.read_text(), "the line on a late simulator")
        mission = read_mission(run.folder / "mission.json")
        simulator = Simulator(node)
        clock = MissionClock(run.folder, mission.epoch_unix_s)
        bodies = BodyPlaces(run.folder / BODIES, mission.bodies)
        assert clock.now_s() == 0.0

        simulator.run(5.0, pace=0.5)
        wait_for(lambda: clock.simulator.pace == 0.0, "the pause")
        paused_s = clock.now_s()
        person = bodies.get("agent")
        with closing(join_run(RunFolder(run.folder), Operator(), leads=False)) as console:
            assert SimulatorFrame(stands=True) in console.look()
        time.sleep(10.0)
        assert clock.now_s() == paused_s == pytest.approx(5.0, abs=0.5)
        assert bodies.get("agent") == pytest.approx(person, abs=0.1)

        for pace in (0.5, 0.2, 0.6, 0.4):
            simulator.run(1.0, pace)
        wait_for(lambda: clock.simulator.pace == 0.0, "the simulator's death")
        assert bodies.get("agent")[0] > person[0] + 0.5
        assert run.process.poll() is None, "the duration is over only by the wall clock"
        run.interrupt()
        metrics = run.metrics()
    printed = run.output.read_text()
    assert run.process.returncode == 130, printed
    assert "the time on /clock stands still" in printed
    assert "wall clock was set" not in printed
    assert metrics["duration_s"] == pytest.approx(9.0, abs=1.0)
    assert metrics["total_distance_m"] > 0.5
    assert not metrics["driver_troubles"]
    assert not metrics["failures"]
    assert not metrics["first_warnings"]
    assert [reign["epoch"] for reign in metrics["reigns"]] == [1]
