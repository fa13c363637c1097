"""``sightline gazebo --headless`` with shell scripts in Gazebo's place. `make gazebo` runs the real one."""

import json
import os
import signal
import subprocess
import sys

import pytest

pytest.importorskip("cyclonedds")

from agents.ros2.messages import message
from agents.ros2.node import Ros2Node
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.gazebo.bridge import Bridge
from launcher.simulate.gazebo.headless import run_headless
from launcher.simulate.gazebo.programs import INSTALLATION, PACKAGES, Programs, check_installation
from tests.places import ROOT

pytestmark = pytest.mark.processes

DOMAIN = 20 + os.getpid() % 80
ENTRIES = [
    {"ros_topic_name": "/clock", "ros_type_name": "rosgraph_msgs/msg/Clock", "direction": "GZ_TO_ROS"},
    {"ros_topic_name": "/rover/cmd_vel", "ros_type_name": "geometry_msgs/msg/Twist", "direction": "ROS_TO_GZ"},
]


@pytest.fixture
def install(tmp_path, monkeypatch):
    def write(program, script):
        (file := tmp_path / "bin" / program).write_text(f"#!/bin/sh\n{script}\n")
        file.chmod(0o755)

    (tmp_path / "bin").mkdir()
    (tmp_path / "bridge.yaml").write_text(json.dumps(ENTRIES))
    monkeypatch.setenv(INSTALLATION, str(tmp_path))
    monkeypatch.delenv("CYCLONEDDS_URI", raising=False)
    return write


def test_the_remedy_for_a_missing_gazebo_is_what_the_manual_and_the_campaign_install(install):
    with pytest.raises(ScenarioFault, match=f"has no Gazebo 10; run .*{PACKAGES}"):
        check_installation()
    assert all(
        PACKAGES in (ROOT / file).read_text() for file in ("docs/reference/gazebo.md", "tests/campaigns/gazebo/run.sh")
    )


def test_the_bridge_passes_messages_both_ways_and_reports_touches_and_its_end(install, tmp_path):
    touch = json.dumps([2, {"contacts": [{"collision1": {"name": "hull"}, "collision2": {"name": "wall"}}]}])
    install("python", f"""echo '{touch}'; printf '[0, {{"clock"'; head -n 1 >got; echo ': {{"sec": 7}}}}]'; read _""")
    node = Ros2Node(DOMAIN)
    touches = []
    clock = node.subscription("/clock", "rosgraph_msgs/Clock")
    wheels = node.publisher("/rover/cmd_vel", "geometry_msgs/Twist")
    with Programs(tmp_path) as programs:
        bridge = Bridge(programs, node, ENTRIES, ["rover"])
        programs.wait("a touch", lambda: touches, lambda: touches.extend(bridge.pass_on()))
        assert (touches, bridge.is_ready) == ([("hull", "wall")], False)
        wheels.write(message("geometry_msgs/Twist", linear={"x": 0.25}))
        programs.wait("the clock", lambda: bridge.is_ready, bridge.pass_on)
        assert clock.take().clock.sec == 7
        number, fields = json.loads((tmp_path / "got").read_text())
        assert (number, fields["linear"]) == (1, {"x": 0.25, "y": 0, "z": 0})
        wheels.write(message("geometry_msgs/Twist"))
        with pytest.raises(ScenarioFault, match=r"'bridge' has ended early; see .*bridge\.log"):
            programs.wait("more", lambda: False, bridge.pass_on)


@pytest.mark.long
def test_a_domain_with_a_robot_of_the_same_name_is_refused(install, tmp_path, monkeypatch):
    monkeypatch.setattr(signal, "signal", lambda *_: None)
    (tmp_path / "bridge.yaml").write_text(json.dumps(ENTRIES[1:]))
    _robot = Ros2Node(DOMAIN).subscription("/rover/cmd_vel", "geometry_msgs/Twist")
    with pytest.raises(ScenarioFault, match=f"another node uses /rover/cmd_vel in ROS domain {DOMAIN}"):
        run_headless(tmp_path, DOMAIN, None, pytest.fail)


@pytest.mark.long
@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGKILL])
def test_gazebo_and_its_children_end_with_the_command(install, tmp_path, number):
    (tmp_path / "bridge.yaml").write_text(json.dumps([ENTRIES[0] | {"ros_topic_name": "/silent"}]))
    os.mkfifo(tmp_path / "alive")
    install("gz-sim-main", "trap '' TERM IO; exec >alive; (echo started; sleep 300; echo survived) & wait")
    install("python", "cat")
    code = f"from {run_headless.__module__} import *; run_headless(Path({str(tmp_path)!r}), {DOMAIN}, None, print)"
    with subprocess.Popen([sys.executable, "-c", code], cwd=ROOT) as command, (tmp_path / "alive").open() as alive:
        first = alive.readline()
        command.send_signal(number)
        assert first + alive.read() == "started\n"
