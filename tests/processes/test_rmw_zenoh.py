"""The ROS 2 driver over rmw_zenoh, on loopback.

The robot's side shares no code with Sightline: plain zenoh, messages and hashes by rosbags, and keys and tokens written
out as in rmw_zenoh's docs/design.md.
"""

from __future__ import annotations

import contextlib
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from typing import Any

import numpy as np
import pytest
import zenoh
import zenoh.ext

from agents.driver import Battery, Pose
from agents.ros2.messages import message
from agents.ros2.middleware import NoRosDomain
from agents.ros2.ros2_driver import Ros2Driver
from agents.ros2.transport import open_node
from protocol.buses.zenoh_settings import free_endpoints
from tests.places import ROOT
from tests.processes.rmw_zenoh_robot import HUMBLE, ODOMETRY, ROS, announce, odometry, open_router, typed, wait_for

pytestmark = pytest.mark.processes

STAMPED = "geometry_msgs/msg/TwistStamped"
FLOAT = "std_msgs/msg/Float64"
STAMPED_HASH = "RIHS01_5f0fcd4f81d5d06ad9b4c4c63e3ea51b82d6ae4d0558f1d475229b1121db6f64"  # as rosidl of Kilted has it


@pytest.fixture
def endpoint() -> str:
    return free_endpoints(1)[0]


@pytest.fixture
def router(endpoint: str) -> Iterator[Any]:
    with open_router(endpoint) as session:
        yield session


def drive_once(router: Any, robot: Ros2Driver, x_m: float, hashed: str = "") -> list[Any]:
    """Play a base until it has got two commands to move; returns them as zenoh's samples."""
    commands = router.declare_subscriber(f"7/robot2/cmd_vel/{typed(STAMPED, hashed)}", zenoh.handlers.RingChannel(1))
    tokens = [
        announce(router, "MS", "%robot2%cmd_vel", STAMPED, hashed),
        announce(router, "MP", "%robot2%odom", ODOMETRY, hashed),
    ]
    moving = []

    def is_told_twice() -> bool:
        router.put(f"7/robot2/odom/{typed(ODOMETRY, hashed)}", odometry(x_m))
        with contextlib.suppress(LookupError, ValueError):
            if robot.pose() == Pose(x_m, 4.0, 0.0):
                robot.drive([(9.0, 4.0)], 0.5, 60.0)
        sample = commands.try_recv()
        if sample is not None and ROS.deserialize_cdr(sample.payload.to_bytes(), STAMPED).twist.linear.x:
            moving.append(sample)
        return len(moving) == 2

    wait_for(is_told_twice)
    robot.stop()
    for declared in (commands, *tokens):
        declared.undeclare()
    return moving


@pytest.mark.parametrize("hashed", ["", HUMBLE], ids=["jazzy", "humble"])
def test_a_robot_is_driven_as_the_design_says(router: Any, endpoint: str, hashed: str) -> None:
    with contextlib.closing(Ros2Driver("robot2", domain=7, zenoh_router=endpoint, tf="")) as robot:
        began_ns = time.time_ns()
        samples = drive_once(router, robot, 3.0, hashed)
        command = ROS.deserialize_cdr(samples[0].payload.to_bytes(), STAMPED)
        assert (command.twist.linear.x, command.header.frame_id) == (0.5, "base_footprint")
        assert 1234 <= command.header.stamp.sec < 1234 + 45

        layout = tuple[zenoh.ext.Int64, zenoh.ext.Int64, bytes]  # by the serializer that rmw_zenoh uses
        first, second = (zenoh.ext.z_deserialize(layout, sample.attachment) for sample in samples)
        assert len(samples[0].attachment) == 33
        assert 0 < first[0] < second[0]
        assert began_ns < first[1] < second[1] < time.time_ns()
        assert first[2] == second[2]

        tokens = [str(reply.ok.key_expr) for reply in router.liveliness().get("@ros2_lv/7/**")]
        (session,) = {token.split("/")[2] for token in tokens}
        assert session == str(router.info.links()[0].zid)
        node = "%/%/sightline_robot2"
        found = {re.sub(r"^@ros2_lv/7/\w+/0/\d+/", "", token) for token in tokens}
        assert found == {
            f"NN/{node}",
            f"MS/{node}/%robot2%cmd_vel/{typed(STAMPED, STAMPED_HASH)}/::,1:,:,:,,",
            *(f"MS/{node}/%robot2%odom/{typed(ODOMETRY, one)}/::,1:,:,:,," for one in ("", hashed)),
            *(f"MP/{node}/%robot2%cmd_vel/{typed(STAMPED, one or STAMPED_HASH)}/::,1:,:,:,," for one in ("", hashed)),
        }
        assert len({token.split("/")[4] for token in tokens}) == len(tokens)
    wait_for(lambda: not list(router.liveliness().get("@ros2_lv/7/**")))


def test_a_battery_state_reaches_the_driver(router: Any, endpoint: str) -> None:
    kind = "sensor_msgs/msg/BatteryState"
    said = ROS.types[kind](
        header=ROS.types["std_msgs/msg/Header"](ROS.types["builtin_interfaces/msg/Time"](1234, 0), "base_link"),
        voltage=12.0,
        temperature=20.0,
        current=1.0,
        charge=3.0,
        capacity=4.0,
        design_capacity=5.0,
        percentage=0.25,
        power_supply_status=ROS.types[kind].POWER_SUPPLY_STATUS_CHARGING,
        power_supply_health=2,
        power_supply_technology=3,
        present=True,
        cell_voltage=np.full(3, 4.0, np.float32),
        cell_temperature=np.empty(0, np.float32),
        location="slot",
        serial_number="7",
    )
    with (
        contextlib.closing(Ros2Driver("robot2", domain=7, zenoh_router=endpoint, battery="battery_state")) as robot,
        announce(router, "MP", "%robot2%battery_state", kind),
    ):
        key = f"7/robot2/battery_state/{typed(kind)}"
        payload = bytes(ROS.serialize_cdr(said, kind))
        assert wait_for(lambda: router.put(key, payload) or robot.battery()) == Battery(0.25, charging=True)


@pytest.mark.long
def test_the_driver_outlives_bad_bytes_and_a_restart_of_the_router(endpoint: str) -> None:
    with pytest.raises(NoRosDomain, match=f"no zenoh router answers at {endpoint}; start it"):
        Ros2Driver("robot2", domain=7, zenoh_router=endpoint)
    with open_router(endpoint) as router:
        robot = Ros2Driver("robot2", domain=7, zenoh_router=endpoint)

        def is_refused() -> None:
            router.put(f"7/robot2/odom/{typed(ODOMETRY)}", odometry(3.0)[:99])
            with contextlib.suppress(LookupError):
                robot.pose()

        with pytest.raises(ValueError, match="a message of 99 bytes is not a nav_msgs/Odometry"):
            wait_for(is_refused)
    with contextlib.closing(robot), open_router(endpoint) as router:
        assert drive_once(router, robot, 5.0)
        assert wait_for(robot.blocked).startswith("no node subscribes to /robot2/cmd_vel; ")
        with announce(router, "MS", "%robot2%cmd_vel", STAMPED, f"RIHS01_{'0' * 64}"):
            wait_for(lambda: "another version of geometry_msgs/TwistStamped" in robot.blocked())


@pytest.mark.long
@pytest.mark.parametrize("hashed", ["", HUMBLE], ids=["jazzy", "humble"])
def test_latched_topics_reach_those_who_come_late(router: Any, endpoint: str, hashed: str) -> None:
    theirs = zenoh.ext.declare_advanced_publisher(
        router, f"7/theirs/{typed(FLOAT, hashed)}", cache=zenoh.ext.CacheConfig(1), publisher_detection=True
    )
    theirs.put(bytes(ROS.serialize_cdr(ROS.types[FLOAT](2.5), FLOAT)))
    with (
        contextlib.closing(open_node(7, zenoh_router=endpoint)) as node,
        announce(router, "MP", "%theirs", FLOAT, hashed),
    ):
        ours = node.publisher("/ours", "std_msgs/Float64", latched=True)
        for value in (1.0, 1.5):
            ours.write(message("std_msgs/Float64", data=value))
        subscription = node.subscription("/theirs", "std_msgs/Float64", latched=True)
        assert wait_for(subscription.take).data == 2.5

        history = zenoh.ext.HistoryConfig(detect_late_publishers=True, max_samples=1)
        late = zenoh.ext.declare_advanced_subscriber(router, f"7/ours/{typed(FLOAT, hashed)}", history=history)
        with late, announce(router, "MS", "%ours", FLOAT, hashed):
            sample = wait_for(lambda: subscription.take() or late.try_recv())
        assert ROS.deserialize_cdr(sample.payload.to_bytes(), FLOAT).data == 1.5
        assert len(sample.attachment) == 33
        (token,) = router.liveliness().get(f"@ros2_lv/7/**/%ours/{typed(FLOAT, hashed)}/*")
        assert str(token.ok.key_expr).endswith("/:1:,1:,:,:,,")


def test_cyclonedds_is_not_needed(router: Any, endpoint: str) -> None:
    code = "import runpy, sys; sys.modules['cyclonedds'] = None; runpy.run_path(sys.argv.pop(1), run_name='__main__')"
    example = [ROOT / "examples" / "ros2_robot.py", "robot2", "--at", "3,4", "--zenoh-router", endpoint]
    heard = router.declare_subscriber(f"*/robot2/odom/{typed(ODOMETRY)}", zenoh.handlers.RingChannel(1))
    with subprocess.Popen([sys.executable, "-c", code, *example], cwd=ROOT) as body:
        try:
            sample = wait_for(heard.try_recv)
        finally:
            body.kill()
    assert ROS.deserialize_cdr(sample.payload.to_bytes(), ODOMETRY).pose.pose.position.y == 4.0
