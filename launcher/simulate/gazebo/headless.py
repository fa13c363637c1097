"""Runs an exported scenario in Gazebo without a screen: the server, a bridge to ROS 2, and ``sightline run``."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Collection
from contextlib import suppress
from pathlib import Path
from typing import Final

import yaml

from agents.ros2.dds_settings import OWN_FILE
from agents.ros2.middleware import NoRosDomain
from agents.ros2.node import Ros2Node
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.signals import on_ending
from launcher.simulate.gazebo.bridge import Bridge
from launcher.simulate.gazebo.export import SCENARIO
from launcher.simulate.gazebo.programs import PATIENCE_S, SERVER, Programs
from launcher.simulate.gazebo.ros_files import BRIDGE
from launcher.wording import in_prose

DISCOVERY_S: Final = 1.5
"""Time within which the other ROS nodes of this machine are discovered."""


def run_headless(folder: Path, domain: int, duration_s: float | None, announce: Callable[[str], None]) -> int:
    """Run the mission that was exported into a folder for a ROS domain. It prints and records as any live run.

    Returns:
        The exit status of ``sightline run``. If the run succeeded but a robot has touched anything, the status is 1.

    Raises:
        ScenarioFault: the ROS domain is in use, or Gazebo does not start or ends early.
        KeyboardInterrupt: a signal came before the team was started. A later signal ends the run cleanly.
    """
    entries = yaml.safe_load((folder / BRIDGE).read_text(encoding="utf-8"))
    topics = [entry["ros_topic_name"] for entry in entries]
    robots = [topic.split("/")[1] for topic in topics if topic.endswith("/cmd_vel")]

    on_ending(signal.default_int_handler)
    node = _join_free_domain(domain, topics)

    with Programs(folder) as programs:
        announce(f"Starting Gazebo without a screen; its log is {folder / 'gazebo.log'}.")
        programs.start("gazebo", *SERVER)
        bridge = Bridge(programs, node, entries, robots)
        programs.wait("Gazebo's first poses and scans", lambda: bridge.is_ready, bridge.pass_on)

        command = [sys.executable, "-P", "-m", "launcher", "run", str(folder.absolute() / SCENARIO)]
        command += [] if duration_s is None else ["--duration", str(duration_s)]
        team = programs.start("team", *command, may_end=True, cwd=None, stderr=None)
        on_ending(lambda *_: team.send_signal(signal.SIGINT))
        touches = _accompany(team, programs, bridge)

    announce(f"{'Gazebo':10} its contact sensors felt {', '.join(touches) or 'no touch'}")
    return (team.returncode if team.returncode >= 0 else 1) or int(bool(touches))


def _join_free_domain(domain: int, topics: Collection[str]) -> Ros2Node:
    """Join the ROS domain, unless a robot or another simulator already uses these topics.

    Viewers may subscribe to them.
    """
    os.environ.pop(OWN_FILE, None)  # that file may send the team's commands to real robots
    try:
        node = Ros2Node(domain, name="sightline_gazebo")
    except NoRosDomain as problem:
        raise ScenarioFault(str(problem)) from problem
    time.sleep(DISCOVERY_S)
    for other in node.endpoints():
        if other.topic in topics and (other.publishes or other.topic.endswith("/cmd_vel")):
            raise ScenarioFault(
                f"another node uses {other.topic} in ROS domain {domain}; export again with another --domain"
            )
    return node


def _accompany(team: subprocess.Popen[bytes], programs: Programs, bridge: Bridge) -> list[str]:
    """Serve the bridge until the team has ended. Return a phrase for each pair of models that have touched."""
    touched: set[frozenset[str]] = set()
    try:
        while team.poll() is None:
            programs.check()
            touched |= {frozenset(map(_name_model, pair)) for pair in bridge.pass_on()}
    finally:
        team.send_signal(signal.SIGINT)  # the team saves its recording even without Gazebo
        with suppress(subprocess.TimeoutExpired):
            team.wait(PATIENCE_S)
    return sorted(f"a touch between {' and '.join(sorted(pair))}" for pair in touched)


def _name_model(shape: str) -> str:
    model = shape.partition("::")[0]
    return "a wall" if model == "Floor" else in_prose(model)
