"""The driver for ROS 2 robots: it receives poses and scans, and publishes commands, along the released path alone."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Sequence
from typing import Any, Final

from agents.driver import Battery, Driver, Pose, Scan
from agents.drivers.limits import WheelLimits
from agents.ros2.battery_state import battery_of
from agents.ros2.body_place import BodyPlace
from agents.ros2.commands import TICK_S, Commands, VelocityCommands, WayCommands
from agents.ros2.laser import scan_of
from agents.ros2.options import Ros2Options
from agents.ros2.transport import Receiver, open_node
from agents.ros2.twists import CommandHeader
from protocol.messages import Point

SILENT_S: Final = 0.5
"""Older poses say nothing about where the body is now."""

DISCOVERY_S: Final = 3.0
"""Time for discovery, before it counts as a fault that no node subscribes to the commands."""

TOPICS: Final = Ros2Options.TOPICS
"""Kinds of commands, and their default topics."""


class Ros2Driver(Driver):
    """Drives a ROS 2 robot, over DDS or rmw_zenoh. It takes the arguments of :class:`Ros2Options`.

    Raises:
        ValueError: an option cannot be.
        NoRosDomain: there is no such network interface, or no zenoh router answers.
    """

    check_options = staticmethod(Ros2Options)

    def __init__(self, name: str, *values: Any, **named: Any) -> None:
        options = Ros2Options(name, *values, **named)
        odometry, localisation = options.resolve(options.odometry), options.resolve(options.localisation)
        self._place = BodyPlace(options.frame, odometry, localisation)
        self._header, self._header_topic = CommandHeader(), odometry or localisation
        self._lock = threading.Lock()
        self._way: tuple[Point, ...] = ()
        self._speed_m_s, self._until_s = 0.0, 0.0
        self._wrong: dict[str, str] = {}
        """What is wrong with the last message of a topic, received or published."""
        self._node = node = open_node(options.domain, options.interface, options.zenoh_router, f"sightline_{name}")
        self._discovered_s = time.monotonic() + DISCOVERY_S
        self._heard = [
            (topic, node.subscription(topic, kind), hear)
            for topic, kind, hear in (
                (odometry, "nav_msgs/Odometry", self._place.hear_odometry),
                (localisation, "geometry_msgs/PoseWithCovarianceStamped", self._place.hear_localisation),
            )
            if topic
        ]
        self._scan_topic, self._mount = options.resolve(options.scan), options.scanner_at
        self._scans = node.subscription(self._scan_topic, "sensor_msgs/LaserScan") if options.scan else None
        self._battery_topic = charges = options.resolve(options.battery)
        self._batteries = node.subscription(charges, "sensor_msgs/BatteryState") if charges else None
        self._commands: Commands
        topic = options.commands_to
        if options.command == "path":
            self._commands = WayCommands(node, topic, options.frame, f"{topic}/speed")
        else:
            limits = WheelLimits(options.acceleration_m_s2, options.turning_rad_s, 4.0 * options.turning_rad_s)
            self._commands = VelocityCommands(node, topic, options.stamped, options.latency_s, limits, self._header)
        self._ended = threading.Event()
        threading.Thread(target=self._live, name=f"ROS 2 of {name}", daemon=True).start()

    def pose(self) -> Pose:
        """Where the body is by what was last heard.

        Raises:
            LookupError: nothing has been heard for half a second.
            ValueError: poses are in another frame than the map, or none.
        """
        with self._lock:
            if self._wrong:
                raise ValueError("; ".join(self._wrong.values()))
            return self._place.pose(time.monotonic(), SILENT_S)

    def drive(self, way: Sequence[Point], speed_m_s: float, valid_for_s: float) -> None:
        """Follow the way, in the thread of this driver."""
        with self._lock:
            here = self._place.pose(time.monotonic(), SILENT_S)
            self._way, self._speed_m_s = ((here.x_m, here.y_m), *way), speed_m_s
            self._until_s = time.monotonic() + valid_for_s

    def stop(self) -> None:
        """Have the robot stand."""
        with self._lock:
            self._way = ()
            if not self._ended.is_set():
                self._commands.stand()

    def laser_scan(self) -> Scan | None:
        """The latest scan, if it is new.

        Raises:
            ValueError: the message is no scan, or its stamp fits no pose.
        """
        with self._lock:
            said = None if self._scans is None or self._ended.is_set() else self._scans.take()
            return None if said is None else scan_of(said, self._place, self._mount, self._scan_topic)

    def battery(self) -> Battery | None:
        """The latest state of the battery, if it is new.

        Raises:
            ValueError: the message tells no charge.
        """
        with self._lock:
            said = None if self._batteries is None or self._ended.is_set() else self._batteries.take()
            return None if said is None else battery_of(said, self._battery_topic)

    def blocked(self) -> str:
        """Why no node receives the commands, with a remedy; empty if a node does."""
        with self._lock:
            return "" if self._ended.is_set() or time.monotonic() < self._discovered_s else self._commands.unheard()

    def close(self) -> None:
        """Stop the robot, and publish nothing more."""
        with self._lock:
            if not self._ended.is_set():
                self._ended.set()
                self._commands.stand()
                self._node.close()

    def _live(self) -> None:
        """Hear poses and say commands, until the driver is closed."""
        while not self._ended.wait(TICK_S):
            with self._lock:
                if self._ended.is_set():
                    return
                for topic, subscription, hear in self._heard:
                    self._try(topic, self._hear, topic, subscription, hear)
                self._try("commands", self._tick, time.monotonic())

    def _try(self, topic: str, function: Callable[..., bool], *arguments: Any) -> None:
        """Note what is wrong, and when it is over. The peer is told when it asks for the pose."""
        try:
            if function(*arguments):
                self._wrong.pop(topic, None)
        except Exception as problem:  # whatever others say, this thread lives on
            self._wrong[topic], self._way = str(problem) or type(problem).__name__, ()

    def _hear(self, topic: str, subscription: Receiver, hear: Callable[[Any, float], None]) -> bool:
        """Take in the latest message; returns whether there was one."""
        said = subscription.take()
        if said is not None:
            if topic == self._header_topic:
                self._header.follow(said, time.monotonic())
            hear(said, time.monotonic())
        return said is not None

    def _tick(self, now_s: float) -> bool:
        """Say how to move: not at all without a fresh pose. Returns that it was said."""
        if self._way and now_s < self._until_s:
            try:
                pose = self._place.pose(now_s, SILENT_S)
            except LookupError:
                self._way = ()
            else:
                self._commands.tick(pose, self._way, self._speed_m_s)
                return True
        self._commands.stand()
        return True
