"""What ``sightline doctor --stop-test`` says, and which robots it refuses to move."""

from __future__ import annotations

import math
from pathlib import Path

import pytest
from typer.testing import CliRunner, Result

from agents.ros2 import stopping
from launcher.cli import app
from launcher.run.hosts import robot_checks
from tests.agents.ros2.stand_ins import Base

SCENARIO = """
map = "room1"
[base]
position = [5.0, 10.0]
[agent]
start = [8.0, 10.0]
[robots]
count = 2
[robots.robot2]
driver = "ros2"
[robots.robot2.options]
zenoh_router = "tcp/127.0.0.1:7447"
"""


def doctor(folder: Path, monkeypatch: pytest.MonkeyPatch, base: Base, robot: str = "robot2", more: str = "") -> Result:
    monkeypatch.setattr(stopping, "time", base)
    monkeypatch.setattr(robot_checks, "open_node", lambda *_: base)
    (folder / "robots.toml").write_text(SCENARIO + more)
    return CliRunner().invoke(app, ["doctor", str(folder / "robots.toml"), "--stop-test", robot])


@pytest.mark.parametrize(
    ("timeout_s", "status", "said"),
    [
        (0.5, 0, "good   robot2    stopped by itself 0.5 s after the last command, within 2.5 cm"),
        (math.inf, 1, "or run examples/ros2_watchdog.py"),
        (0.0, 1, "wrong  robot2    is not known to stop by itself, because the robot did not move"),
    ],
)
def test_the_verdict(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, timeout_s: float, status: int, said: str) -> None:
    result = doctor(tmp_path, monkeypatch, Base(timeout_s))
    assert result.exit_code == status
    assert said in result.output


@pytest.mark.parametrize(
    ("robot", "more", "said"),
    [
        ("robot1", "", "--stop-test robot1 names no ROS 2 robot; name robot2"),
        ("robot2", 'command = "path"', "the test needs velocities"),
        ("robot2", 'odometry = ""\nlocalisation = "pose"', "the test needs the odometry of robot2"),
        ("robot2", '[network.hosts]\nrobot2 = "127.0.0.2"', "runs on 127.0.0.2; run this command there"),
    ],
)
def test_no_other_robot_is_moved(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, robot: str, more: str, said: str
) -> None:
    monkeypatch.setattr(robot_checks, "_is_here", lambda _: False)
    base = Base()
    result = doctor(tmp_path, monkeypatch, base, robot, more)
    assert result.exit_code == 2
    assert said in result.output
    assert base.commands == Base().commands


@pytest.mark.parametrize(("true_s", "stated_s"), [(0.2, 0.2), (0.5, 0.2), (0.3, 0.2), (0.7, 0.5), (1.0, 1.0)])
def test_the_stated_timeout_is_checked(tmp_path, monkeypatch, true_s, stated_s):
    result = doctor(tmp_path, monkeypatch, Base(true_s), more=f"command_timeout_s = {stated_s}")
    assert result.exit_code == (true_s > stated_s)
    assert (f"write command_timeout_s = {true_s}" in result.output) == (true_s > stated_s)


@pytest.mark.parametrize("delay_s", [0.5, 2.0])
def test_late_odometry_is_named_and_the_base_is_not_blamed(tmp_path, monkeypatch, delay_s):
    base = Base(0.5)
    base.delay_s = delay_s
    result = doctor(tmp_path, monkeypatch, base)
    assert result.exit_code == 1
    assert f"wrong  robot2    has odometry that answers commands {delay_s} s late" in result.output
    assert "within 2.5 cm, which fits command_timeout_s = 0.5" in result.output
