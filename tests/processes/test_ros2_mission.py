"""A live mission with a TurtleBot 3 as it is sold, and a person whom only that robot ranges.

The robot is played by examples/ros2_turtlebot.py, over rmw_zenoh, with a base that has a timeout. In
``make test-ros``, a real node of rclpy plays it, too: over DDS, with the watchdog.
"""

from __future__ import annotations

import contextlib
import json
import math
import os
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import shapely
from typer.testing import CliRunner

from agents.mission import read_mission
from agents.ros2.messages import message
from agents.ros2.transport import Node, open_node
from launcher.cli import app
from planning.environment import Environment
from protocol.buses.bus import Received
from protocol.buses.inbox import Inbox
from protocol.buses.zenoh_bus import ZenohBus
from protocol.buses.zenoh_settings import free_endpoints
from protocol.messages import Envelope, decode
from tests.agents.ros2.virtual_turtlebot import TURTLEBOT
from tests.places import ROOT
from tests.processes.rmw_zenoh_robot import open_router
from tests.processes.stock_senses import ROOMS, Senses
from tests.rclpy_environment import PYTHON, needs_rclpy, seen_by_ros

pytestmark = pytest.mark.processes

POINT = "geometry_msgs/Point"
START = 2 + 2j
GOAL = 0.8 + 3.2j

SCENARIO = """
map = "rooms.json"
duration_s = 300
[base]
position = [1.0, 1.0]
[agent]
start = [4.0, 2.0]
simulated = false
speed_m_s = 0.4
[robots]
starts = [[2.0, 2.0]]
profile = "turtlebot3"
driver = "ros2"
options.ranges = { topic = "uwb/range", tags = { tag_7 = "agent", anchor_0 = "base" }, height_m = { agent = 1.0 } }
"""


class Floor:
    """The truth: a person who walks to a goal at 0.35 m/s, and the robot. It lives in a thread of its own."""

    def __init__(self, node: Node, *, plays_robot: bool) -> None:
        self.person = self.goal = 4 + 2j
        self.robot = START
        self.ended = threading.Event()
        self._node = node
        self.stood = self.drove = 0
        """For how many steps in a row the robot has done so."""
        self.thread = threading.Thread(target=self._live, args=(self._play() if plays_robot else self._watch(),))

    def _live(self, robot: Iterator[None]) -> None:
        while not self.ended.wait(0.04):
            way = self.goal - self.person
            self.person = self.goal if abs(way) <= 0.014 else self.person + 0.014 * way / abs(way)
            before = self.robot
            next(robot)
            self.stood = self.stood + 1 if self.robot == before else 0
            self.drove = self.drove + 1 if self.stood < 3 else 0

    def _watch(self) -> Iterator[None]:
        person = self._node.publisher("/person", POINT)
        truth = self._node.subscription("/truth", POINT)
        while True:
            person.write(message(POINT, x=self.person.real, y=self.person.imag))
            if (at := truth.take()) is not None:
                self.robot = complex(at.x, at.y)
            yield

    def _play(self) -> Iterator[None]:
        robot = TURTLEBOT.TurtleBot(self._node, START, Environment(ROOMS, []).walls, time.monotonic())
        senses = Senses()
        ranges = self._node.publisher("/uwb/range", "sensor_msgs/Range")
        base = robot.base
        sensed_s = robot.base.now_s
        while True:
            robot.live(time.monotonic() - base.now_s)
            self.robot, senses.person = base.at, self.person
            if base.now_s >= sensed_s + 0.18:
                sensed_s = base.now_s
                for tag, values in senses.ranges(base.at).items():
                    ranges.write(message("sensor_msgs/Range", header=TURTLEBOT.header(sensed_s, tag), **values))
            yield


class Team:
    """A run, as a program outside it hears it."""

    def __init__(self, file: Path) -> None:
        self.file = file
        self.latest = dict[tuple[str, str], Envelope]()
        self._inbox = Inbox[None]()
        mission = read_mission(file)
        kinds = ("state", "estimate")
        self.bus = ZenohBus.open(
            mission.team, "test", None, mission.endpoints, self._inbox.put, operator=True, kinds=kinds
        )

    def said(self, peer: str, kind: str) -> Any:
        for event in self._inbox.wait(0.0):
            if isinstance(event, Received):
                envelope = decode(event.payload)
                self.latest[envelope.sender, envelope.kind] = envelope
        return self.latest.get((peer, kind))

    def holds(self, place: complex) -> bool | None:
        """Whether the person may be there, by the leader's estimate; None if that rests on no fresh range."""
        said = [one for peer in ("base", "robot1") if (one := self.said(peer, "estimate"))]
        estimate = max(said, key=lambda one: one.sent_at_s).body if said else None
        if estimate is None or estimate.age_s is None or estimate.age_s > 1.0:
            return None
        rings = [
            ring for ring in estimate.outline if shapely.contains_xy(shapely.Polygon(ring), place.real, place.imag)
        ]
        return len(rings) % 2 == 1

    def locates_robot(self, place: complex, after: int = -1) -> bool:
        """Whether a later incarnation of the robot's peer knows that it is there."""
        state = self.said("robot1", "state")
        is_sure = state is not None and state.incarnation > after and not state.body.lost
        return is_sure and abs(complex(*state.body.position) - place) < 0.15

    def order(self, *words: str) -> bool:
        command = [sys.executable, ROOT / "examples" / "give_order.py", self.file, *words]
        return subprocess.run(command, check=False).returncode == 0

    def cause(self, fault: str) -> bool:
        return not CliRunner().invoke(app, ["fault", str(self.file.parent), fault, "robot1"]).exit_code


def wait_for(condition: Callable[[], Any]) -> None:
    deadline_s = time.monotonic() + 45.0
    while not condition():
        assert time.monotonic() < deadline_s
        time.sleep(0.05)


def end(process: subprocess.Popen[bytes]) -> None:
    process.kill()  # the peers end with their launcher
    process.wait()


@pytest.fixture(params=["rmw_zenoh", pytest.param("rclpy", marks=needs_rclpy)])
def mission(request: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[tuple[Floor, Team]]:
    monkeypatch.setenv("ROS_DOMAIN_ID", str(120 + os.getpid() % 80))  # its topics have no namespace
    (tmp_path / "rooms.json").write_text(json.dumps({"name": "rooms", "units": "metres", "outer": ROOMS, "holes": []}))
    router = free_endpoints(1)[0] if request.param == "rmw_zenoh" else ""
    (tmp_path / "trial.toml").write_text(SCENARIO + f'options.zenoh_router = "{router}"' * bool(router))
    with contextlib.ExitStack() as ends:
        if router:
            ends.enter_context(open_router(router))
        floor = Floor(ends.enter_context(contextlib.closing(open_node(zenoh_router=router))), plays_robot=bool(router))
        floor.thread.start()
        ends.callback(floor.thread.join)
        ends.callback(floor.ended.set)
        if request.param == "rclpy":
            command = [PYTHON, Path(__file__).with_name("rclpy_stand_ins.py"), "stock_turtlebot3", "--at", "2,2"]
            ends.callback(end, subprocess.Popen(command))
            ends.callback(end, subprocess.Popen([PYTHON, ROOT / "examples" / "ros2_watchdog.py"]))
        command = [Path(sys.executable).with_name("sightline"), "run", "trial.toml", "--name", "trial"]
        ends.callback(end, subprocess.Popen(command, cwd=tmp_path, stdin=subprocess.DEVNULL))
        file = tmp_path / "runs" / "trial" / "mission.json"
        wait_for(lambda: file.exists() and file.stat().st_size)
        team = Team(file)
        ends.callback(team.bus.close)
        yield floor, team


@pytest.mark.long
def test_the_robot_ranges_the_person_and_drives_on_after_a_restart_of_its_peer(mission: tuple[Floor, Team]) -> None:
    floor, team = mission
    wait_for(lambda: team.locates_robot(floor.robot) and team.holds(floor.person))
    wait_for(lambda: team.order("go", "robot1", f"{GOAL.real},{GOAL.imag}"))
    wait_for(lambda: math.dist(team.said("robot1", "state").body.target or (0, 0), (GOAL.real, GOAL.imag)) < 0.3)
    ordered = floor.robot
    wait_for(lambda: floor.drove > 10 and abs(floor.robot - GOAL) < abs(ordered - GOAL) - 0.1)

    before = team.said("robot1", "state").incarnation
    wait_for(lambda: team.cause("kill"))
    wait_for(lambda: floor.stood > 10)  # by its timeout, or the watchdog
    stood = floor.robot
    left = floor.person
    floor.goal = 5.4 + 2j
    wait_for(lambda: team.cause("start"))
    wait_for(lambda: team.locates_robot(floor.robot, before))  # AMCL says nothing new of a robot that stands
    wait_for(lambda: team.holds(floor.goal) and team.holds(left) is False)
    wait_for(lambda: abs(floor.robot - GOAL) < abs(stood - GOAL) - 0.1)


@needs_rclpy
@pytest.mark.parametrize("mission", ["rclpy"], indirect=True)
def test_ros_reads_contact_position_and_diagnostics(mission: tuple[Floor, Team], request: Any) -> None:
    floor, team = mission
    rviz = subprocess.Popen([Path(sys.executable).with_name("sightline"), "rviz", team.file.parent])
    request.addfinalizer(lambda: end(rviz))
    wait_for(lambda: team.holds(floor.person))
    seen = seen_by_ros(
        *("/sightline/person", "geometry_msgs/PoseWithCovarianceStamped"),
        *("/sightline/contact", "std_msgs/Bool"),
        *("/sightline/markers", "visualization_msgs/MarkerArray"),
        *("/diagnostics", "diagnostic_msgs/DiagnosticArray"),
    )
    assert {(one["node"], one["has_same_hash"]) for one in seen.values()} == {("sightline_rviz", True)}
    person = seen["/sightline/person"]["message"]["pose"]
    at = person["pose"]["position"]
    assert abs(complex(at["x"], at["y"]) - floor.person) ** 2 <= person["covariance"][0]
    assert seen["/diagnostics"]["message"]["status"][0]["name"] == "sightline: contact"
