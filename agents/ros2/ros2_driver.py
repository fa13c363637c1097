"""The driver for ROS 2 robots: it receives poses and scans, and publishes velocities or paths."""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Sequence
from typing import Any, Final

from agents.core.frames import Place
from agents.core.wheel_limits import WheelLimits
from agents.driver import Battery, Driver, Pose, Ranged, Scan
from agents.hardware.path_control import Wheels
from agents.hardware.simulator_clock import SimulatorClock
from agents.ros2.battery_state import battery_of
from agents.ros2.bumpers import Bumpers
from agents.ros2.commands import TICK_S, Commands, VelocityCommands, WayCommands
from agents.ros2.locating.locator import Locator
from agents.ros2.options import Ros2Options
from agents.ros2.ranging.radio import RangeRadio
from agents.ros2.ranging.topics import range_topics
from agents.ros2.scan_topic import ScanTopic
from agents.ros2.storey_topic import StoreyTopic
from agents.ros2.transport import open_node
from agents.ros2.watchdog_heartbeat import WatchdogHeartbeat
from protocol.messages import Point

DISCOVERY_S: Final = 3.0
"""Time allowed for discovery. After this time, it is a fault if no node subscribes to the commands."""

TURNING_RAD_S: Final = 0.5
"""Rate at which a robot turns to localise. It is slow enough for a scanner with 5 Hz."""

STRAYS_M: Final = 0.05
"""Greatest distance that a robot may move while it turns on the spot. Beyond that, it stops."""

TAKEN: Final = "a joystick or another node drives the robot, and Sightline sends no velocities meanwhile"


class Ros2Driver(Driver):
    """Drives a ROS 2 robot, over DDS or rmw_zenoh. It takes the arguments of :class:`Ros2Options`.

    Raises:
        ValueError: an option is invalid.
        NoRosDomain: there is no such network interface, or no zenoh router answers.
    """

    check_options = staticmethod(Ros2Options)

    def __init__(self, name: str, *values: Any, **named: Any) -> None:
        options = Ros2Options(name, *values, **named)
        self._lock = threading.Lock()
        self._simulator: SimulatorClock | None = None
        self._way: tuple[Point, ...] = ()
        self._wheels: Wheels | None = None
        """The commanded velocity, if the robot follows no path."""
        self._speed_m_s = 0.0
        self._until_s = 0.0
        self._limits = options.limits
        self._turned_from: Place | None = None
        """The odometry's pose at which the robot began to turn on the spot; None: it does not turn."""
        self._frame: Place | None = None
        """The localiser's correction that the last pose has used. The next scan uses the same correction, even if a
        newer correction has arrived."""
        self._unsent = ""
        """The reason why the last command could not be published."""
        self._may_turn = options.turn_to_localise
        self._battery_scale = (options.battery_full, options.battery_empty)

        self._node = node = open_node(options.domain, options.interface, options.zenoh_router, f"sightline_{name}")
        self._discovered_s = self._now_s() + DISCOVERY_S
        self._locator = Locator(node, options)
        self._radio = RangeRadio(node, range_topics(options.ranges, options.resolve))
        self._scans = ScanTopic(node, options, self._locator)
        self._battery_topic = battery_topic = options.resolve(options.battery)
        self._batteries = node.subscription(battery_topic, "sensor_msgs/BatteryState") if battery_topic else None
        pressure_topic = options.resolve(options.pressure)
        self._pressures = node.subscription(pressure_topic, "sensor_msgs/FluidPressure") if pressure_topic else None
        self._bumpers = Bumpers(node, options.resolve(options.hazards))
        self._watchdog = WatchdogHeartbeat(node, options)
        self._storeys = StoreyTopic(node, options.resolve("storey"))

        self._commands: Commands
        topic = options.commands_to
        if options.command == "path":
            self._commands = WayCommands(node, topic, options.frame, f"{topic}/speed")
        else:
            limits = options.limits
            header = self._locator.header
            self._commands = VelocityCommands(
                node, topic, options.stamped, options.latency_s, limits, header, options.monitored_at
            )

        self._ended = threading.Event()
        threading.Thread(target=self._live, name=f"ROS 2 of {name}", daemon=True).start()

    def follow_simulator(self, clock: SimulatorClock) -> None:
        """Use the time of a team that follows the simulator. The simulator may then run at any pace, or pause."""
        with self._lock:
            self._simulator = clock
            self._discovered_s = clock.now_s() + DISCOVERY_S
            self._locator.clock.trust_pace()

    def pose(self) -> Pose:
        """Return the body's latest pose.

        Raises:
            LookupError: there is no fresh pose, or the simulator is paused while the team goes on.
            ValueError: poses are in another frame than the map, or are invalid.
        """
        with self._lock:
            if self._unsent:
                raise ValueError(self._unsent)
            pose = self._locator.pose(self._now_s())
            self._frame = self._locator.place.frame
            return pose

    def drive(self, way: Sequence[Point], speed_m_s: float, valid_for_s: float) -> None:
        """Follow the path, in the thread of this driver."""
        with self._lock:
            here = self._locator.pose(self._now_s())
            self._way = ((here.x_m, here.y_m), *way)
            self._speed_m_s = speed_m_s
            self._turned_from = None
            self._wheels = None
            self._until_s = self._now_s() + valid_for_s

    def wheel_limits(self) -> WheelLimits | None:
        """The limits from the options; None with ``command = "path"``, or if a subclass has its own :meth:`drive`."""
        takes_velocities = isinstance(self._commands, VelocityCommands) and type(self).drive is Ros2Driver.drive
        return self._limits if takes_velocities else None

    def set_velocity(self, speed_m_s: float, turning_rad_s: float, valid_for_s: float) -> None:
        """Publish a velocity at once.

        This driver's thread repeats the velocity only while the base's timeout would end it before ``valid_for_s``. A
        later repetition would restart that timeout. If this process then died, the base would keep the velocity for
        longer than the guard assumes.
        """
        with self._lock:
            self._way = ()
            self._wheels = Wheels(speed_m_s, turning_rad_s)
            self._turned_from = None
            self._until_s = self._now_s() + valid_for_s
            if not self._ended.is_set():
                self._tick(self._now_s(), is_new=True)

    def turn_to_localise(self, valid_for_s: float) -> str:
        """Turn on the spot for ``valid_for_s``, in this driver's thread. Return the reason for a refusal, if any."""
        with self._lock:
            odometry = self._locator.odometry
            if not self._may_turn:
                return "turn_to_localise = false"
            if not isinstance(self._commands, VelocityCommands):
                return 'command = "path" sends no velocities'
            if odometry is None:
                return "it has no odometry apart from its pose"
            self._way = ()
            self._wheels = None
            self._turned_from = self._turned_from or odometry
            if self._has_strayed():
                return f"it moved more than {STRAYS_M} m while it turned"
            self._until_s = self._now_s() + valid_for_s
            return ""

    def stop(self) -> None:
        """Have the robot stand still."""
        with self._lock:
            self._way = ()
            self._wheels = None
            self._turned_from = None
            if not self._ended.is_set():
                self._commands.stand()

    def laser_scan(self) -> Scan | None:
        """The latest scan, if it is new.

        Raises:
            ValueError: the message is no scan, its stamp fits no pose, or the scanner's pose is unknown.
        """
        with self._lock:
            frame = self._frame or self._locator.place.frame
            self._frame = None
            return None if self._ended.is_set() else self._scans.take(frame, self._now_s())

    def ranges(self) -> Sequence[Ranged]:
        """The ranges that are new.

        Raises:
            ValueError: some ranges cannot be used.
        """
        with self._lock:
            stamp_s = 1e-9 * self._locator.header.stamp_ns(self._now_s())
            return () if self._ended.is_set() else self._radio.take(self._locator.place.sensor_pose, stamp_s)

    @staticmethod
    def range_targets(name: str, *values: Any, **named: Any) -> set[str]:
        """Return the names of the targets to which a driver with these options measures ranges."""
        options = Ros2Options(name, *values, **named)
        return {to for topic in range_topics(options.ranges, options.resolve) for to in topic.targets}

    def caveat(self) -> str:
        """Report that another node drives the robot, or a problem with the clock or a pose topic; otherwise empty."""
        with self._lock:
            is_taken = isinstance(self._commands, VelocityCommands) and self._commands.outlet.is_taken
            return TAKEN if is_taken else self._locator.caveat(self._now_s())

    def battery(self) -> Battery | None:
        """The latest state of the battery, if it is new.

        Raises:
            ValueError: the message tells no charge.
        """
        with self._lock:
            received = None if self._batteries is None or self._ended.is_set() else self._batteries.take()
            return None if received is None else battery_of(received, self._battery_topic, *self._battery_scale)

    def air_pressure(self) -> float | None:
        """The latest pressure in pascals, if it is new."""
        with self._lock:
            received = None if self._pressures is None or self._ended.is_set() else self._pressures.take()
            return None if received is None else float(received.fluid_pressure)

    def set_storey(self, name: str, stairs_to: str) -> None:
        """Publish the name of the storey, or ``stairs from ground to first``, on the latched topic ``storey``."""
        with self._lock:
            if not self._ended.is_set():
                self._storeys.publish(name, stairs_to)

    def blocked(self) -> str:
        """Say that the base has detected a hazard, receives no commands, or lacks its watchdog; else return empty."""
        with self._lock:
            now_s = self._now_s()
            hazard = self._bumpers.hazard(now_s)
            if hazard or self._ended.is_set() or now_s < self._discovered_s:
                return hazard
            return self._commands.unheard() or self._watchdog.fault(now_s)

    def bumped(self) -> bool:
        """Whether the bumper, a cliff sensor or a stalled wheel has just stopped the robot."""
        with self._lock:
            return self._bumpers.has_bumped(self._now_s())

    def close(self) -> None:
        """Stop the robot, and publish nothing more."""
        with self._lock:
            if not self._ended.is_set():
                self._ended.set()
                self._commands.stand()
                self._node.close()

    def _now_s(self) -> float:
        """The time of a team that follows a simulator; else this machine's."""
        return time.monotonic() if self._simulator is None else self._simulator.now_s()

    @property
    def _pace(self) -> float:
        return 1.0 if self._simulator is None else self._simulator.pace

    def _live(self) -> None:
        """Receive poses and publish commands, until the driver is closed."""
        while not self._ended.wait(TICK_S / max(self._pace, 1.0)):
            with self._lock:
                if self._ended.is_set():
                    return
                try:
                    self._tick(self._now_s())
                    self._unsent = ""
                except Exception as problem:  # this thread lives on, and the peer is told when it asks for the pose
                    self._unsent = str(problem) or type(problem).__name__
                    self._way = ()
                    self._until_s = 0.0

    def _tick(self, now_s: float, *, is_new: bool = False) -> None:
        """Process the new messages, and publish a command. Without a fresh pose, the command is to stand still."""
        if (pose := self._listen(now_s)) is None or self._must_stand(now_s):
            self._until_s = 0.0
        elif self._pace > 0.0:  # without /clock a command would never expire, but the robot may move
            if now_s < self._until_s and self._way:
                self._commands.tick(pose, self._way, self._speed_m_s)
                return
            if now_s < self._until_s and isinstance(self._commands, VelocityCommands) and self._wheels is not None:
                # A pause of a simulator ends a command early, too.
                ends_early = now_s + self._limits.timeout_s <= self._until_s or self._simulator is not None
                if is_new or ends_early or not self._commands.may_advance:
                    self._commands.publish(self._wheels)
                return
            if now_s < self._until_s and isinstance(self._commands, VelocityCommands) and not self._has_strayed():
                self._commands.turn(TURNING_RAD_S)
                return
        self._commands.stand()

    def _listen(self, now_s: float) -> Pose | None:
        """Process the messages that have arrived. Return the pose, if there is a fresh one."""
        self._locator.listen(now_s)
        self._bumpers.listen(now_s)
        self._watchdog.listen(now_s)
        try:
            pose = self._locator.pose(now_s)
        except (LookupError, ValueError):
            pose = None
        if isinstance(self._commands, VelocityCommands):
            place = None if pose is None else self._locator.odometry or (pose.x_m, pose.y_m, pose.heading_rad or 0.0)
            self._commands.outlet.listen(place, time.monotonic())  # joysticks and watchdogs keep real time
            self._commands.may_advance = not self._bumpers.hazard(now_s)
        return pose

    def _must_stand(self, now_s: float) -> bool:
        """Whether the robot lacks its watchdog, or takes paths and has met a hazard.

        A robot that takes velocities may turn or back away from a hazard. A path cannot be limited to that.
        """
        is_stopped_by_hazard = isinstance(self._commands, WayCommands) and self._bumpers.hazard(now_s)
        return bool(is_stopped_by_hazard or self._watchdog.fault(now_s))

    def _has_strayed(self) -> bool:
        """Whether the robot has left the spot where it began to turn. Also True if it was not told to turn."""
        began = self._turned_from
        odometry = self._locator.odometry
        return began is None or odometry is None or math.dist(began[:2], odometry[:2]) > STRAYS_M
