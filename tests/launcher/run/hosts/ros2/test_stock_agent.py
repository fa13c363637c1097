"""A stand-in for a stock TurtleBot with AMCL is the agent: for ``doctor``, and for its peer. Time is virtual."""

from pathlib import Path
from types import SimpleNamespace

import pytest

from agents.hardware.checked_agent import CheckedAgent
from agents.mission import brief
from agents.ros2.agent import pose_driver
from agents.ros2.commands import path_message
from agents.ros2.messages import message
from agents.ros2.twists import TWIST_STAMPED
from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import parse_scenario
from launcher.run.hosts.robot_checks import check_robots
from launcher.run.hosts.ros2 import listening
from tests.agents.ros2.stand_ins import Domain
from tests.launcher.describe.starter.floors import offices
from tests.launcher.run.hosts.ros2 import stock_robot

pytest.importorskip("cyclonedds", reason="cyclonedds is not installed")

pytestmark = pytest.mark.long

FLOOR = offices(0.8, rooms=1)
FILE = Path("rover.toml")
SCENARIO = """
map = "floor.json"
base.position = [0.5, -1.0]
agent = { start = [2.5, -1.0], pose_driver = "ros2" }
robots.starts = [[1.5, -1.0]]
"""


@pytest.fixture(scope="module")
def ready():
    return prepare(FILE, lambda _: None, (parse_scenario(SCENARIO, FILE), Ground(FILE, FLOOR)))


class Bench:
    """The robot, whose planner publishes a plan in ``plan_frame``, and the clock of all who listen to it."""

    def __init__(self, monkeypatch, plan_frame):
        self.domain = Domain()
        self.now_s = 100.0
        self.domain.other_domains = set
        clock = SimpleNamespace(monotonic=lambda: self.now_s, time=lambda: self.now_s, sleep=self.step)
        monkeypatch.setattr(stock_robot, "time", clock)
        for module in listening, pose_driver:
            monkeypatch.setattr(module, "time", clock)
            monkeypatch.setattr(module, "open_node", lambda *_: self.domain)
        self.robot = stock_robot.StockRobot(self.domain, FLOOR, 2.5 - 1j)
        self._plans = self.domain.publisher("/plan", "nav_msgs/Path")
        self._plan = path_message([(2.5, -1.0), (5.5, -1.0)], plan_frame)

    def step(self, for_s):
        self.now_s += for_s
        self.robot.step()
        self._plans.write(self._plan)


def test_doctor_listens_to_the_agent_and_publishes_nothing(monkeypatch, ready):
    domain = Bench(monkeypatch, "odom").domain
    publishers = domain.endpoints()
    found = [*check_robots(ready.scenario, ready.mission, ready.environment, 1.0)]
    assert [one.text for one in found if one.remedy] == ["the plan on /plan is in the frame 'odom', not 'map'"]
    assert any("good to 0.07 m by its scan, within pose_error_m = 0.3" in one.text for one in found)
    assert ({one.what for one in found}, domain.endpoints()) == ({"agent"}, publishers)


@pytest.mark.parametrize("scan", ["scan", ""])
def test_only_its_scans_keep_the_agent_located_while_the_spread_of_amcl_grows(monkeypatch, ready, scan):
    bench = Bench(monkeypatch, "map")
    wheels = bench.domain.publisher("/cmd_vel", TWIST_STAMPED)
    driver = pose_driver.Ros2PoseDriver("agent", scan=scan)
    agent = CheckedAgent(brief(ready.mission), "agent", lambda: driver, FLOOR, 0.3)
    agent.live_virtually()
    for tick in range(50):
        wheels.write(message(TWIST_STAMPED, twist={"linear": {"x": 0.5 * (tick >= 10)}}))
        bench.step(0.1)
        agent.advance(0.1 * tick)
    intent = agent.intent()
    agent.close()
    assert driver.pose().error_m > 0.6
    if scan:
        assert abs(complex(*intent.position) - bench.robot.base.at) < 0.07
        assert intent.goal == (5.5, -1.0)
    else:
        assert intent is None and "exceeds agent.pose_error_m = 0.3" in agent.failed_sensors()["pose"]
