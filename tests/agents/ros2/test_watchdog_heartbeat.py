"""A base without a timeout moves only while its watchdog is heard. Virtual time, no middleware."""

from types import SimpleNamespace

import pytest

from agents.ros2.messages import message
from agents.ros2.watchdog_heartbeat import HEARTBEAT
from launcher.describe.scenario_file.robot_tables import drivers_of
from launcher.describe.scenario_file.scenario import parse_scenario
from planning.environment import Environment
from tests.agents.ros2.virtual_turtlebot import VirtualTurtleBot, virtual_time

ROOM = Environment([(0, 0), (30, 0), (30, 6), (0, 6)])
SCENARIO = 'map = "room1"\nbase.position = [5, 10]\nagent.start = [8, 10]\n[robots]\ncount = 1\ndriver = "ros2"\n'


class Robot:
    """The example TurtleBot 3, whose own watchdog is switched off."""

    def __init__(self, **options):
        self.driver = VirtualTurtleBot("robot1", ROOM, needs_watchdog=True, **options)
        self.driver.begin(2.0, 3.0)
        self.driver.robot._heartbeats = SimpleNamespace(write=lambda _: None)
        self.driver.robot.lidar.publish = lambda: None
        self.now_s = 0.0
        self.run(4.0, self.driver.stop)

    def run(self, for_s, command, topic="/cmd_vel/watchdog", timeout_s=None):
        """Repeat a command, with heartbeats if they have a timeout. Return whether the base has moved or turned."""
        base = self.driver.robot.base
        before = base.at, base.heading_rad
        heartbeats = self.driver.domain.publisher(topic, HEARTBEAT)
        for _ in range(round(for_s / 0.1)):
            if timeout_s is not None:
                heartbeats.write(message(HEARTBEAT, data=timeout_s))
            command()
            self.now_s += 0.1
            self.driver.advance(self.now_s)
        return (base.at, base.heading_rad) != before

    def drive(self):
        self.driver.set_velocity(0.2, 0.0, 0.13)


@pytest.fixture(autouse=True)
def clock():
    with virtual_time():
        yield


@pytest.mark.parametrize(
    ("method", "arguments"),
    [("set_velocity", (0.2, 0.0, 0.13)), ("drive", ([(9.0, 3.0)], 0.2, 0.13)), ("turn_to_localise", (0.13,))],
)
def test_no_command_moves_the_robot_before_the_watchdog_starts_or_after_it_has_died(method, arguments):
    robot = Robot()

    def command():
        getattr(robot.driver, method)(*arguments)

    assert not robot.run(1.0, command)
    assert "no watchdog guards /cmd_vel" in robot.driver.blocked()

    assert robot.run(1.0, command, timeout_s=0.5)
    assert not robot.driver.blocked()

    robot.run(1.3, command)
    assert not robot.run(1.0, command)


def test_a_watchdog_that_waits_longer_than_stated_does_not_count():
    robot = Robot(command_timeout_s=0.2)
    assert not robot.run(1.0, robot.drive, timeout_s=0.5)
    assert "start it with -p timeout_s:=0.20" in robot.driver.blocked()


def test_the_watchdog_of_another_robot_does_not_count():
    robot = Robot()
    assert not robot.run(1.0, robot.drive, "/robot2/cmd_vel/watchdog", timeout_s=0.5)


@pytest.mark.parametrize(
    ("keys", "is_needed"),
    [
        ('profile = "turtlebot3"', True),
        ('profile = "go2"', True),
        ('robot1.profile = "turtlebot3"', True),
        ('profile = "turtlebot3"\ncommand_timeout_s = 0.5\noptions.command_timeout_s = 0.5', True),
        ('profile = "turtlebot3"\noptions.needs_watchdog = false', False),
        ('profile = "turtlebot3"\noptions.use_sim_time = true', False),
        ('profile = "turtlebot4"', False),
        ('profile = "jackal"', False),
    ],
)
def test_which_robots_need_it(keys, is_needed, tmp_path):
    text = (
        f'map = "room1"\nbase.position = [5, 10]\nagent.start = [8, 10]\n[robots]\ncount = 1\ndriver = "ros2"\n{keys}'
    )
    scenario = parse_scenario(text, tmp_path / "scenario.toml")
    _, options = drivers_of(scenario.robots, scenario.own)["robot1"]
    assert options.get("needs_watchdog", False) == is_needed
