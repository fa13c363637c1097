"""``doctor`` reads the ranges of a ROS 2 robot through its driver, and sends its base nothing."""

from __future__ import annotations

import threading
from contextlib import ExitStack, closing
from typing import Any

import pytest

from agents.ros2.transport import open_node
from launcher.run.hosts.kit import surveyor
from launcher.run.hosts.kit.checks import survey_hosts
from tests.launcher.run.hosts.kit.kit_scenario import OPEN, starts_of
from tests.launcher.run.hosts.ros2.stock_robot import StockRobot

pytestmark = [pytest.mark.processes, pytest.mark.long]

DOMAIN = 62
SCENARIO = f"""
map = "office"
base.position = [1.0, 3.0]
agent = {{ start = [7.0, 3.0], simulated = false }}
[robots]
starts = [[3.0, 3.0]]
driver = "ros2"
options = {{ domain = {DOMAIN}, ranges = "uwb" }}
"""


def test_ranges_are_read_and_no_command_reaches_the_base(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(surveyor, "SETTLES_S", 0.0)
    monkeypatch.delenv("CYCLONEDDS_URI", raising=False)
    with ExitStack() as stack:
        node: Any = stack.enter_context(closing(open_node(DOMAIN, name="stand_in")))
        robot = StockRobot(node, OPEN, 3 + 3j, "/robot1")
        ended = threading.Event()
        commands = node.subscription("/robot1/cmd_vel", "geometry_msgs/TwistStamped")

        def run() -> None:
            while not ended.wait(0.05):
                robot.step()

        thread = threading.Thread(target=run)
        thread.start()
        stack.callback(thread.join)
        stack.callback(ended.set)
        found = "\n".join(one.text for one in survey_hosts(starts_of(SCENARIO), ["robot1"], None))
        assert commands.take() is None
    assert "the driver of robot1 ranges the person at " in found
    assert " and reads 4.00 m" in found
