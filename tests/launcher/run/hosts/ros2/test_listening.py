"""``doctor`` listens to stand-ins on loopback, over both middlewares."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from agents.ros2.messages import message
from agents.ros2.options import Ros2Options
from agents.ros2.transport import open_node
from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import parse_scenario
from launcher.run.hosts.robot_checks import check_robots
from launcher.run.hosts.ros2 import listening
from launcher.run.hosts.ros2.survey import ODOMETRY
from protocol.buses.zenoh_settings import free_endpoints
from tests.agents.ros2.stand_ins import EXAMPLE, Domain
from tests.launcher.describe.starter.floors import offices
from tests.launcher.run.hosts.ros2.stock_robot import StockRobot
from tests.processes.rmw_zenoh_robot import open_router

pytestmark = pytest.mark.processes

DOMAIN = 63
FLOOR = offices(0.8, rooms=1)
FILE = Path("robots.toml")
SCENARIO = """
map = "floor.json"
base.position = [0.5, -1.0]
agent.start = [5.5, -1.0]
[robots]
starts = [[1.5, -1.0], [2.5, -1.0], [3.5, -1.0], [4.5, -1.0]]
profile = "turtlebot3"
driver = "ros2"
options = {{ domain = {domain}, zenoh_router = "{router}", ranges = "uwb" }}
"""


@pytest.fixture(params=["DDS", "rmw_zenoh"])
def router(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    monkeypatch.setattr(listening, "LISTENS_S", 3.0)
    monkeypatch.delenv("CYCLONEDDS_URI", raising=False)
    if request.param == "DDS":
        yield ""
        return
    (endpoint,) = free_endpoints(1)
    with open_router(endpoint):
        yield endpoint


@pytest.mark.parametrize(("follows_clock", "rate_hz"), [(True, 20.0), (False, 5.0)])
def test_a_slow_simulator_is_a_fault_only_if_the_team_cannot_follow_it(monkeypatch, follows_clock, rate_hz):
    domain = Domain()
    real_s = 0.0
    domain.other_domains = set
    clock = domain.publisher("/clock", "rosgraph_msgs/Clock")
    odometry = domain.publisher("/robot1/odom", ODOMETRY)

    def step(_):
        nonlocal real_s
        real_s += 0.2
        stamp = EXAMPLE.stamp(0.25 * real_s)
        clock.write(message("rosgraph_msgs/Clock", clock=stamp))
        odometry.write(message(ODOMETRY, header={"stamp": stamp}))

    monkeypatch.setattr(listening, "time", SimpleNamespace(monotonic=lambda: real_s, time=lambda: real_s, sleep=step))
    monkeypatch.setattr(listening, "open_node", lambda *_: domain)
    (survey,) = listening.survey_robots([Ros2Options("robot1", use_sim_time=True)], 0.0, follows_clock)
    assert ("set its real-time factor to 1" in survey.caveat) is not follows_clock
    assert survey.heard["/robot1/odom"].rate_hz == pytest.approx(rate_hz)


@pytest.mark.long
def test_each_robot_is_told_its_own_fault_and_none_is_commanded(router: str) -> None:
    scenario = parse_scenario(SCENARIO.format(domain=DOMAIN, router=router), FILE)
    preparation = prepare(FILE, lambda _: None, (scenario, Ground(FILE, FLOOR)))
    with ExitStack() as stack:
        node: Any = stack.enter_context(closing(open_node(DOMAIN, zenoh_router=router, name="stand_in")))
        robots = [
            StockRobot(node, FLOOR, 1.5 - 1j, "/robot1"),
            StockRobot(node, FLOOR, 2.5 - 1j, "/robot2", scanner_late_s=60.0),
            StockRobot(node, FLOOR, 3.5 - 1j, "/robot3", localised=False),
            StockRobot(node, FLOOR, 4.5 - 1j),
        ]
        joystick = node.publisher("/robot3/cmd_vel", "geometry_msgs/TwistStamped")
        ended = threading.Event()
        commands = node.subscription("/robot1/cmd_vel", "geometry_msgs/TwistStamped")

        def run() -> None:
            while not ended.wait(0.05):
                joystick.write(message("geometry_msgs/TwistStamped", twist={"angular": {"z": 0.1}}))
                for robot in robots:
                    robot.step()

        thread = threading.Thread(target=run)
        thread.start()
        stack.callback(thread.join)
        stack.callback(ended.set)
        found = list(check_robots(scenario, preparation.mission, preparation.environment, 30.0))
        assert commands.take() is None
    # Rates depend on the load of this machine.
    faults = [(one.what, f"{one.text}: {one.remedy}") for one in found if one.remedy and " arrives at " not in one.text]
    assert [name for name, _ in faults] == ["robot2", "robot3", "robot3", "robot4"], faults
    for (_, line), said in zip(faults, ("s behind the odometry", "end at 'odom'", "being driven", '= ""'), strict=True):
        assert said in line
    sound = "\n".join(one.text for one in found if one.what == "robot1")
    for said in (
        "76 % charged",  # it says 83 %, and is empty at 28 %
        "4.00 m to agent",
        "map > odom > base_footprint",
        "good to 0.07 m by its scan, within pose_error_m = 0.5 (/robot1/amcl_pose reports 0.18 m, and is 0.06 m off)",
        "/robot1/map has 100 %",
        "TwistStamped",
    ):
        assert said in sound
