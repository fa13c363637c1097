"""Publishes velocities in the type that the robot subscribes to, with stamps of the robot's own clock."""

from __future__ import annotations

import time
from typing import Any, Final

from agents.ros2.messages import message
from agents.ros2.middleware import Node, Publisher

TWIST: Final = "geometry_msgs/Twist"
TWIST_STAMPED: Final = "geometry_msgs/TwistStamped"

BASE_FRAME: Final = "base_link"
"""The frame of a robot's base by REP 105, for robots whose odometry names none."""

_NS: Final = 1_000_000_000


class CommandHeader:
    """Stamp and frame for commands, taken from the robot's latest odometry.

    ros2_control's ``diff_drive_controller`` drops a command whose stamp is older than its timeout. It accepts a stamp
    of exactly zero, but Nav2's velocity smoother may add some milliseconds to such a stamp. This machine's time would
    be wrong if the clocks differ, and in a simulator. So a command's stamp is the odometry's stamp plus the time since
    the odometry arrived. With ``use_sim_time``, the stamp is the time of ``/clock``.
    """

    def __init__(self) -> None:
        self._stamp_ns = 0
        self._received_s = 0.0
        self._frame = BASE_FRAME
        self._clock_ns: int | None = None

    def follow(self, pose: Any, now_s: float) -> None:
        """Follow a ``nav_msgs/Odometry`` or another stamped pose, which arrived at ``now_s`` (monotonic clock)."""
        self._stamp_ns = pose.header.stamp.sec * _NS + pose.header.stamp.nanosec
        self._received_s = now_s
        self._frame = getattr(pose, "child_frame_id", "") or BASE_FRAME

    def follow_stamp(self, stamp_s: float, frame: str, now_s: float) -> None:
        """Follow the stamp and the base frame of a robot that has only transforms."""
        self._stamp_ns = round(stamp_s * _NS)
        self._received_s = now_s
        self._frame = frame

    def follow_clock(self, message: Any) -> None:
        """Follow a ``rosgraph_msgs/Clock``. From then on, only such messages move the time."""
        self._clock_ns = message.clock.sec * _NS + message.clock.nanosec

    def stamp_ns(self, now_s: float) -> int:
        """The robot's time in nanoseconds; zero while it is unknown."""
        if self._clock_ns is not None:
            return self._clock_ns
        return self._stamp_ns and self._stamp_ns + round((now_s - self._received_s) * _NS)

    def at(self, now_s: float) -> dict[str, Any]:
        """The fields of a ``std_msgs/Header``. The stamp is zero while the robot's time is unknown."""
        stamp_ns = self.stamp_ns(now_s)
        return {"stamp": {"sec": stamp_ns // _NS, "nanosec": stamp_ns % _NS}, "frame_id": self._frame}


class TwistPublisher:
    """Publishes ``Twist`` or ``TwistStamped`` on one topic.

    Args:
        node: a node in the robot's ROS domain.
        topic: the full name of the topic.
        stamped: True for ``TwistStamped``, False for ``Twist``. With None, each type is published as soon as a node
            subscribes to that type. So both types may be published, since any of the subscribers may be the base.
        header: gives stamp and frame.
    """

    def __init__(self, node: Node, topic: str, stamped: bool | None, header: CommandHeader) -> None:
        self._node = node
        self._topic = topic
        self._header = header
        self._kinds = {TWIST, TWIST_STAMPED} if stamped is None else {TWIST_STAMPED if stamped else TWIST}
        self._publishers: dict[str, Publisher] = {}
        if stamped is not None:
            self._publishers = {kind: node.publisher(topic, kind) for kind in self._kinds}

    def publish(self, speed_m_s: float, turning_rad_s: float) -> None:
        """Publish a forward speed and a counter-clockwise turning rate."""
        for kind in (self._node.subscribed_types(self._topic) & self._kinds) - self._publishers.keys():
            self._publishers[kind] = self._node.publisher(self._topic, kind)
        twist: dict[str, Any] = {"linear": {"x": speed_m_s}, "angular": {"z": turning_rad_s}}
        for kind, publisher in self._publishers.items():
            values = twist if kind == TWIST else {"header": self._header.at(time.monotonic()), "twist": twist}
            publisher.write(message(kind, **values))

    def unheard(self) -> str:
        """Return the reason why no node receives the velocities, with a remedy; empty if a node does."""
        subscribed = self._node.subscribed_types(self._topic)
        if subscribed & self._kinds:
            return ""
        if not subscribed:
            return f"no node subscribes to {self._topic}; start the robot's base, or name its topic as command_topic"
        remedy = "remove the option command" if subscribed & {TWIST, TWIST_STAMPED} else "name another command_topic"
        wanted = " and ".join(sorted(subscribed))
        offered = " or ".join(sorted(self._kinds))
        return f"{self._topic} is subscribed as {wanted}, not as {offered}; {remedy}"
