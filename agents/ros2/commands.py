"""The commands that move a ROS 2 robot: velocities, or a path with its speed."""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Sequence
from itertools import pairwise
from typing import Any, Final, Protocol

from agents.core.wheel_limits import WheelLimits
from agents.driver import Pose
from agents.hardware.path_control import REST, Wheels, foresee, steer
from agents.ros2.messages import message
from agents.ros2.middleware import Node
from agents.ros2.twists import CommandHeader
from agents.ros2.velocity_outlet import VelocityOutlet
from protocol.messages import Point

TICK_S: Final = 0.05
"""Time between two commands, as in Nav2."""

SPACING_M: Final = 0.1
"""Distance between two poses of a path: Nav2's controllers go from pose to pose."""

SAID_AGAIN: Final = 4
"""Number of ticks after which a path is published again."""

RENEWED_M: Final = 1.0
"""After the robot has driven this far, the path is published anew from the robot's position. This lets an aborted goal
be sent again, because Nav2 looks for the robot only near the start of a path. By default, it looks within half the
width of the local costmap."""

SAME_M: Final = 0.02
"""Greatest shift of the waypoints for which a path counts as unchanged. Each scan corrects the pose a little."""


class Commands(Protocol):
    """Publishes commands to a robot."""

    def tick(self, pose: Pose, way: Sequence[Point], speed_m_s: float) -> None:
        """Have the robot follow a path. Called each :data:`TICK_S`.

        Args:
            pose: the robot's pose.
            way: the path, from where the robot was when it got the order; metres, frame of the map.
            speed_m_s: the greatest speed.
        """

    def stand(self) -> None:
        """Have the robot stand still. Called each :data:`TICK_S`, too."""

    def unheard(self) -> str:
        """Return the reason why no node receives these commands, with a remedy; empty if a node does."""


class VelocityCommands:
    """Steers the robot along the path, and publishes its forward speed and turning rate.

    Args:
        node: a node in the robot's ROS domain.
        topic: the topic of the commands.
        stamped: True for ``TwistStamped``, False for ``Twist``, None for the type that is subscribed.
        latency_s: time from a command until a pose shows its effect.
        limits: the robot's limits.
        header: gives stamp and frame; None: the stamps are zero.
        monitored_at: the topic on which a collision monitor would subscribe; empty: do not look for a monitor.
    """

    def __init__(
        self,
        node: Node,
        topic: str,
        stamped: bool | None,
        latency_s: float,
        limits: WheelLimits,
        header: CommandHeader | None = None,
        monitored_at: str = "",
    ) -> None:
        self.outlet = VelocityOutlet(node, topic, stamped, header or CommandHeader(), monitored_at, limits.timeout_s)
        self.may_advance = True
        """Whether the robot may drive forwards. It may always turn."""
        self._limits = limits
        self._wheels = REST
        """The present velocity of the wheels, as predicted from the commands."""
        self._decided = deque([REST] * max(1, round(latency_s / TICK_S)))
        """The commands that have yet to take effect."""

    def tick(self, pose: Pose, way: Sequence[Point], speed_m_s: float) -> None:
        """Publish the velocity that leads along the path."""
        known = (pose.x_m, pose.y_m), pose.heading_rad or 0.0
        place, heading_rad, _ = foresee(*known, self._wheels, self._decided, TICK_S, self._limits)
        self.publish(steer(way, place, heading_rad, speed_m_s, self._limits))

    def stand(self) -> None:
        """Publish a velocity of zero."""
        self.publish(REST)

    def turn(self, turning_rad_s: float) -> None:
        """Publish a counter-clockwise turn on the spot, no faster than the robot's limit."""
        self.publish(Wheels(0.0, min(turning_rad_s, self._limits.turning_rad_s)))

    def unheard(self) -> str:
        """Return the reason why no node receives the velocities; empty if a node does."""
        return self.outlet.unheard()

    def publish(self, wanted: Wheels) -> None:
        """Publish a velocity, slowed to what each wheel can do."""
        speed_m_s = wanted.speed_m_s if self.may_advance else min(wanted.speed_m_s, 0.0)
        wanted = Wheels(*self._limits.within_wheels(speed_m_s, wanted.turning_rad_s))
        self._decided.append(wanted)
        self._wheels = self._wheels.approach(self._decided.popleft(), TICK_S, self._limits)
        self.outlet.publish(wanted)


class WayCommands:
    """Publishes the path as ``nav_msgs/Path``, and repeats it while the robot may drive. An empty path means "stop".

    Args:
        node: a node in the robot's ROS domain.
        topic: the topic of the path.
        frame: the frame of the map.
        speed_topic: the topic on which the speed limit in m/s is published before each path, as ``std_msgs/Float64``.
            If this is empty, no limit is published.
    """

    def __init__(self, node: Node, topic: str, frame: str, speed_topic: str = "") -> None:
        self._node = node
        self._topic = topic
        self._frame = frame
        self._paths = node.publisher(topic, "nav_msgs/Path")
        self._speeds = node.publisher(speed_topic, "std_msgs/Float64") if speed_topic else None
        self._way: tuple[Point, ...] = ()
        self._began: Point = (0.0, 0.0)
        """The robot's position when the path was first published."""
        self._message: Any = None
        self._speed_m_s = 0.0
        self._ticks = 0

    def tick(self, pose: Pose, way: Sequence[Point], speed_m_s: float) -> None:
        """Publish the path. The message stays the same for :data:`RENEWED_M`, as each new message is a new goal."""
        here = pose.x_m, pose.y_m
        pairs = zip(way[:0:-1], self._way[:0:-1], strict=False)
        is_same = len(way) <= len(self._way) and all(math.dist(new, old) <= SAME_M for new, old in pairs)
        if not is_same or math.dist(here, self._began) > RENEWED_M:
            self._began = here
            self._replace(tuple(way))
        if speed_m_s < self._speed_m_s and self._speeds is not None and self._ticks % SAID_AGAIN:
            self._speeds.write(message("std_msgs/Float64", data=speed_m_s))  # a limit cannot wait for the next path
        self._speed_m_s = speed_m_s
        self._repeat()

    def stand(self) -> None:
        """Publish an empty path."""
        if self._way or self._message is None:
            self._replace(())
        self._repeat()

    def unheard(self) -> str:
        """Return the reason why no node receives the paths; empty if a node does."""
        if "nav_msgs/Path" in self._node.subscribed_types(self._topic):
            return ""
        return f"no node subscribes to {self._topic} as nav_msgs/Path; start ros2_follow_path.py beside Nav2"

    def _replace(self, way: tuple[Point, ...]) -> None:
        self._way = way
        self._ticks = 0
        self._message = path_message(way, self._frame)

    def _repeat(self) -> None:
        if self._ticks % SAID_AGAIN == 0:
            if self._way and self._speeds is not None:
                self._speeds.write(message("std_msgs/Float64", data=self._speed_m_s))
            self._paths.write(self._message)
        self._ticks += 1


def path_message(way: Sequence[Point], frame: str) -> Any:
    """A ``nav_msgs/Path`` through these waypoints, with a pose each :data:`SPACING_M`. Its stamps are zero."""
    poses = [{"header": {"frame_id": frame}, "pose": pose} for pose in _poses(way)]
    return message("nav_msgs/Path", header={"frame_id": frame}, poses=poses)


def _poses(way: Sequence[Point]) -> list[dict[str, Any]]:
    """Return poses along a path, each turned towards the next one."""
    poses: list[dict[str, Any]] = []
    for (x, y), (u, v) in pairwise(way):
        heading = math.atan2(v - y, u - x)
        turned = {"z": math.sin(0.5 * heading), "w": math.cos(0.5 * heading)}
        count = math.ceil(math.dist((x, y), (u, v)) / SPACING_M)
        shares = [step / count for step in range(bool(poses), count + 1)] if count else []
        poses += [
            {"position": {"x": x + share * (u - x), "y": y + share * (v - y)}, "orientation": turned}
            for share in shares
        ]
    return poses
