"""Tells whether ``examples/ros2_watchdog.py`` guards a base that has no command timeout of its own.

While that node guards a topic, it publishes its timeout five times a second, on that topic's name plus ``/watchdog``.
"""

from __future__ import annotations

import math
from typing import Final

from agents.ros2.middleware import Node
from agents.ros2.options import Ros2Options

HEARTBEAT: Final = "std_msgs/Float64"
"""The type of a heartbeat. Its value is the watchdog's timeout in seconds."""

SILENT_S: Final = 1.0
"""Time without a heartbeat after which the watchdog counts as dead."""


def heartbeat_topics(options: Ros2Options) -> set[str]:
    """The topics on which this robot's watchdog may report; none if the robot needs no watchdog.

    The base receives velocities on ``cmd_vel``, or else on the topic to which the driver sends them.
    """
    if not options.needs_watchdog:
        return set()
    guarded = {options.resolve("cmd_vel")} | ({options.commands_to} if options.command != "path" else set())
    return {f"{topic}/watchdog" for topic in guarded}


def describe_missing_watchdog(options: Ros2Options) -> str:
    """Say that no watchdog is heard, with a remedy after a semicolon."""
    return (
        f"no watchdog guards {options.resolve('cmd_vel')}, so the base would drive on if Sightline died; "
        "run this version's examples/ros2_watchdog.py on the robot, in that namespace"
    )


class WatchdogHeartbeat:
    """Follows the heartbeat of one robot's watchdog. Times are seconds of one monotonic clock."""

    def __init__(self, node: Node, options: Ros2Options) -> None:
        self._options = options
        self._heartbeats = [node.subscription(topic, HEARTBEAT) for topic in sorted(heartbeat_topics(options))]
        self._heard_s = -math.inf
        self._timeout_s = math.inf

    def listen(self, now_s: float) -> None:
        """Process the heartbeats that have arrived."""
        for heartbeats in self._heartbeats:
            if (heartbeat := heartbeats.take()) is not None:
                self._heard_s = now_s
                self._timeout_s = heartbeat.data

    def fault(self, now_s: float) -> str:
        """Return why the robot must not move, with a remedy; empty if its base is guarded, or needs no watchdog."""
        if not self._heartbeats:
            return ""
        if now_s > self._heard_s + SILENT_S:
            return describe_missing_watchdog(self._options)

        stated_s = self._options.command_timeout_s
        if round(self._timeout_s, 2) <= round(stated_s, 2):  # the watchdog's service has two decimals
            return ""
        return (
            f"the watchdog waits {self._timeout_s:g} s, and the stopping distance allows for only {stated_s:g} s; "
            f"start it with -p timeout_s:={stated_s:.2f}, or raise command_timeout_s"
        )
