"""A stand-in for a robot with AMCL, in a process of its own, over both transports."""

from __future__ import annotations

import math
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, closing, suppress

import pytest

from agents.driver import Pose
from agents.ros2.messages import message
from agents.ros2.ros2_driver import Ros2Driver
from agents.ros2.transport import open_node
from protocol.buses.zenoh_settings import free_endpoints
from tests.agents.ros2.locating.transform_messages import said
from tests.places import ROOT
from tests.processes.rmw_zenoh_robot import open_router, wait_for

pytestmark = pytest.mark.processes


@pytest.fixture(params=["dds", "rmw_zenoh"])
def router(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    """Starts the robot; gives the endpoint of its router, or nothing for DDS."""
    monkeypatch.setenv("ROS_DOMAIN_ID", str(20 + os.getpid() % 80))
    monkeypatch.delenv("CYCLONEDDS_URI", raising=False)
    with ExitStack() as stack:
        endpoint = ""
        if request.param == "dds":
            pytest.importorskip("cyclonedds", reason="cyclonedds is not installed")
        else:
            stack.enter_context(open_router(endpoint := free_endpoints(1)[0]))
        options = ["--at", "3,4", "--amcl", "0.5", "--clock", "1", "--zenoh-router", endpoint]
        body = stack.enter_context(subprocess.Popen([sys.executable, ROOT / "examples/ros2_robot.py", "tb", *options]))
        stack.callback(body.kill)
        yield endpoint


def pose(robot: Ros2Driver) -> Pose | None:
    with suppress(LookupError):
        return robot.pose()
    return None


@pytest.mark.long
def test_a_robot_turns_on_the_spot_and_is_located_after_a_restart(router: str) -> None:
    options = {"zenoh_router": router, "use_sim_time": True, "scan": "scan"}
    with closing(Ros2Driver("tb", **options)) as robot:
        assert wait_for(lambda: pose(robot)).error_m == pytest.approx(1.5)
        wait_for(lambda: not robot.turn_to_localise(0.5) and (now := pose(robot)) and now.error_m < 1.0)

    with closing(open_node(zenoh_router=router)) as node, closing(Ros2Driver("tb", **options)) as robot:
        found = wait_for(lambda: pose(robot))
        assert math.dist((found.x_m, found.y_m), (3.0, 4.0)) < 0.3 < found.error_m < 1.1

        # A third static publisher hangs a scanner upside down: what it sees at +0.5 rad is to the robot's right.
        static = node.publisher("/tb/tf_static", "tf2_msgs/TFMessage", latched=True)
        static.write(said("base_scan", "below", (0.132, 0.0, 0.0), (1.0, 0.0, 0.0, 0.0)))
        scans = node.publisher("/tb/scan", "sensor_msgs/LaserScan")
        clock = node.subscription("/clock", "rosgraph_msgs/Clock")

        def scanned() -> object:
            header = {"frame_id": "below", "stamp": wait_for(clock.take).clock}
            rays = {"angle_increment": 0.5, "range_max": 8.0, "ranges": [1.0, 2.0]}
            scans.write(message("sensor_msgs/LaserScan", header=header, **rays))
            with suppress(ValueError):
                return robot.laser_scan()
            return None

        scan = wait_for(scanned)
        assert (scan.first_rad, scan.step_rad, scan.ranges_m) == (-0.5, 0.5, [2.0, 1.0])
        assert math.dist((scan.pose.x_m, scan.pose.y_m), (found.x_m, found.y_m)) == pytest.approx(0.1, abs=0.01)
