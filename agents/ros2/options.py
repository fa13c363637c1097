"""The options of the ROS 2 driver, checked before anything starts."""

from __future__ import annotations

import math
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from importlib import import_module
from typing import ClassVar, Final

from agents.core.plug_ins import EXTRAS
from agents.core.wheel_limits import WheelLimits
from agents.hardware.profiles import ROS_TIMEOUT_S
from agents.ros2.middleware import LOOPBACK
from agents.ros2.ranging.topics import range_topics

LAST_DOMAIN: Final = 232
"""The greatest ROS domain. For a greater domain, DDS would need port numbers that do not exist."""

ESTIMATES: Final = ("amcl_pose", "pose")
"""The topics on which AMCL and slam_toolbox publish their poses with a covariance."""

MONITORED: Final = "cmd_vel_smoothed"
"""The default input topic of Nav2's collision monitor. The monitor's output is ``cmd_vel``
(``collision_monitor_node.cpp``)."""

MOST_BLIND_M: Final = 2.0
"""Upper limit of ``cloud_least_m``. This limit must be below the shortest reach of a scanner that a scenario can
state."""

_TOPIC: Final = re.compile(r"/?\w+(/\w+)*", re.ASCII)
_ENDPOINT: Final = re.compile(r"[a-z]+/[^/?#\s]+:[0-9]{1,5}([?#].*)?")


@dataclass(frozen=True)
class Ros2Options:
    """These are the ``options`` of ``driver = "ros2"`` (docs/reference/ros2.md).

    A topic without a leading slash is in the robot's namespace, as ``/robot2/odom``. A profile changes some defaults
    (docs/reference/ros2.md#options).

    Raises:
        ValueError: a value is invalid, or DDS is needed and not installed. The text has a remedy.
    """

    TOPICS: ClassVar[Mapping[str, str]] = {
        "twist": "cmd_vel",
        "twist_stamped": "cmd_vel",
        "path": "way",
        "auto": "cmd_vel",
    }
    """Kinds of commands, and their default topics."""

    name: str
    """The robot's name."""
    odometry: str = "odom"
    """The topic of ``nav_msgs/Odometry``. ``""`` means none."""
    localisation: str = ""
    """The topic of ``geometry_msgs/PoseWithCovarianceStamped``. The default topics give only the covariance, and the
    pose comes from tf. Any other topic gives the pose, too. Default: ``amcl_pose`` or ``pose``."""
    command: str = "auto"
    """With ``"auto"``, the driver sends ``Twist`` or ``TwistStamped``, whichever the robot subscribes to.
    ``"twist"`` and ``"twist_stamped"`` fix the type. ``"path"`` sends ``nav_msgs/Path``
    (docs/reference/ros2.md#with-nav2s-controller)."""
    command_topic: str = ""
    """The topic of the commands. Their stamp and frame come from the odometry. If you name a topic, the driver
    publishes there, and does not look for Nav2's collision monitor. Default: ``cmd_vel`` or the input of Nav2's
    collision monitor, and ``way`` for paths."""
    frame: str = "map"
    """The frame of the map."""
    latency_s: float = 0.15
    """The time until a command shows its effect in the odometry."""
    acceleration_m_s2: float = 1.0
    """The acceleration that the robot always reaches."""
    turning_rad_s: float = 1.0
    """The robot's greatest turning rate."""
    domain: int | None = None
    """The robot's ROS domain. Default: ``ROS_DOMAIN_ID``, or 0."""
    interface: str = ""
    """For DDS: this machine's address on the robot's network. It is the same for all robots of a domain.
    Default: the cable to a TurtleBot 4's base, else ``CYCLONEDDS_URI``, else 127.0.0.1
    (docs/reference/ros2.md#the-network)."""
    zenoh_router: str = ""
    """For rmw_zenoh: the endpoint of the robot's router (docs/reference/ros2.md#rmw_zenoh). Without it, the driver uses
    DDS."""
    scan: str = ""
    """The topic of ``sensor_msgs/LaserScan``. Scans must be stamped by the same clock as the poses."""
    scanner_at: tuple[float, float, float] | None = None
    """The scanner's pose on the robot: metres ahead, metres to the left, and the heading in radians. The scanner
    must not be tilted. Default: from tf."""
    battery: str = ""
    """The topic of ``sensor_msgs/BatteryState``, which must come at least every 10 s. If its status is unknown, a
    positive ``current`` means charging."""
    battery_full: float = 1.0
    """The ``percentage`` that a full battery reports."""
    namespace: str | None = None
    """The namespace of the robot's topics. ``""`` means none. Default: the robot's name."""
    tf: str = "auto"
    """The topic of the transforms. Static transforms are on that name plus ``_static``. ``"auto"`` takes ``tf`` in the
    robot's namespace, or else ``/tf`` with namespaced frames. ``""`` means none."""
    base_frame: str = ""
    """The frame of the robot's body. Default: the odometry's child frame."""
    use_sim_time: bool = False
    """Whether stamps, timeouts and mission time follow the ``/clock`` of a simulator
    (docs/reference/ros2.md#simulators)."""
    turn_to_localise: bool = True
    """Whether the robot may turn on the spot while its pose is too uncertain
    (docs/reference/drivers.md#an-uncertain-pose)."""
    ranges: str | Mapping[str, object] | Sequence[str | Mapping[str, object]] = ()
    """The topic of ``sensor_msgs/Range`` to the person, or tables with the keys of the section "Ranges from ROS 2".

    :func:`range_topics` reads the tables.
    """
    turning_rad_s2: float | None = None
    """The robot's angular acceleration. If the value is too high, the robot oscillates at bends. Default: 4 ×
    ``turning_rad_s``."""
    battery_empty: float = 0.0
    """The ``percentage`` at which the robot switches its motors off."""
    wheel_m_s: float | None = None
    """The greatest speed of each wheel. If this is given, the robot slows down to turn. It needs ``axle_m``."""
    axle_m: float | None = None
    """The distance between the wheels."""
    pressure: str = ""
    """For the base station: the topic of its barometer, ``sensor_msgs/FluidPressure``."""
    reverses: bool = True
    """Whether the robot may be told to drive backwards. Default: ``robots.reverses``."""
    hazards: str = ""
    """The topic of bumper and cliff sensors, ``irobot_create_msgs/HazardDetectionVector``
    (docs/reference/ros2.md#manual-control-and-the-robots-safeguards)."""
    start_heading_deg: float = 0.0
    """The direction that the robot faces at its start, counter-clockwise from the map's x axis. The localiser that
    ``sightline prepare`` sets up begins with this heading (docs/reference/hosts.md#the-localiser)."""
    no_echo: str = "inf"
    """How the scanner reports a ray without an echo. With ``"inf"``, such a ray is infinite, but an infinite ray may
    also have failed. With ``"zero"``, it may also be 0 or NaN. With ``"free"``, a ray is infinite only if nothing is
    within reach (docs/reference/ros2.md#scans)."""
    body_sectors_deg: Sequence[Sequence[float]] = ()
    """The sectors in which the scanner sees the robot's own body, such as ``[[170, -170]]``. Each runs
    counter-clockwise from its first angle to its second, and 0 is the robot's forward direction."""
    command_timeout_s: float = ROS_TIMEOUT_S
    """How long the base keeps a velocity that is not repeated. Default: ``robots.command_timeout_s``."""
    cloud: str = ""
    """The topic of a 3D lidar's ``sensor_msgs/PointCloud2``. ``sightline prepare`` then sets up a service that turns it
    into the topic ``scan`` (docs/reference/ros2.md#a-3d-lidar)."""
    cloud_heights_m: tuple[float, float] = (0.05, 0.5)
    """The lowest and the highest height at which the lidar's points count as obstacles, above the origin of the body's
    frame."""
    cloud_least_m: float = 0.1
    """The distance from the body's origin at which the lidar's points begin. The robot treats all nearer floor as
    unseen."""
    deceleration_m_s2: float | None = None
    """The deceleration that the robot always reaches. Default: ``acceleration_m_s2``."""
    needs_watchdog: bool = False
    """Whether the robot moves only while the watchdog is heard (docs/reference/ros2.md#the-robot-must-stop-by-itself).
    Default: true for a TurtleBot 3 and a Go2 without ``use_sim_time``, and otherwise false."""

    def __post_init__(self) -> None:
        topics = "odometry", "localisation", "command_topic", "scan", "battery", "tf", "pressure", "hazards", "cloud"
        for key in topics:
            check_topic(key, getattr(self, key))
        for key in ("command", "frame", "base_frame", "interface", "zenoh_router"):
            _check_text(key, getattr(self, key))
        if self.command not in self.TOPICS:
            raise ValueError(f"command = '{self.command}' is not one of {', '.join(self.TOPICS)}; choose one of them")
        if not (self.odometry or self.localisation or self.tf):
            raise ValueError("neither odometry nor localisation has a topic, and tf has none; name one")
        self._check_namespace()
        self._check_values()
        range_topics(self.ranges, self.resolve)
        self._check_mount()
        self._check_rays()
        self._check_cloud()
        self._check_heading()
        self._check_transport()

    def resolve(self, topic: str) -> str:
        """Return the full name of a topic; empty for an empty topic."""
        return topic if topic.startswith("/") or not topic else f"{self.prefix}/{topic}"

    @property
    def prefix(self) -> str:
        """The robot's namespace as the beginning of a topic, such as ``/robot2``; empty if it has none."""
        namespace = (self.name if self.namespace is None else self.namespace).strip("/")
        return namespace and f"/{namespace}"

    @property
    def is_usual_localiser(self) -> bool:
        """Whether the pose comes from AMCL or a similar localiser, whose covariance does not bound the error."""
        return self.localisation.rpartition("/")[2] in ("", *ESTIMATES)

    @property
    def commands_to(self) -> str:
        """The full name of the commands' topic."""
        return self.resolve(self.command_topic or self.TOPICS[self.command])

    @property
    def monitored_at(self) -> str:
        """The full name of a collision monitor's input topic; empty if the driver does not look for a monitor."""
        return "" if self.command_topic or self.command == "path" else self.resolve(MONITORED)

    @property
    def stamped(self) -> bool | None:
        """Whether velocities are ``TwistStamped``; None if the subscribers decide."""
        return None if self.command == "auto" else self.command == "twist_stamped"

    @property
    def limits(self) -> WheelLimits:
        """The limits that the driver assumes for the base."""
        turn_gain_rad_s2 = self.turning_rad_s2 or 4.0 * self.turning_rad_s
        return WheelLimits(
            gain_m_s2=self.acceleration_m_s2,
            turning_rad_s=self.turning_rad_s,
            turn_gain_rad_s2=turn_gain_rad_s2,
            latency_s=self.latency_s,
            wheel_m_s=self.wheel_m_s,
            axle_m=self.axle_m,
            reverses=self.reverses,
            timeout_s=self.command_timeout_s,
            brake_m_s2=self.deceleration_m_s2,
        )

    def _check_cloud(self) -> None:
        if self.cloud and not self.scan:
            raise ValueError('cloud has a topic and scan has none; add scan = "scan"')
        if type(least_m := self.cloud_least_m) not in (int, float) or not 0.0 <= least_m <= MOST_BLIND_M:
            raise ValueError(f"cloud_least_m = {least_m!r} is invalid; give metres from 0 to {MOST_BLIND_M:g}")
        match self.cloud_heights_m:
            case (int() | float() as low_m, int() | float() as high_m) if -math.inf < low_m < high_m < math.inf:
                return
        raise ValueError(f"cloud_heights_m = {self.cloud_heights_m!r} is invalid; write [lowest, highest] in metres")

    def _check_namespace(self) -> None:
        given = self.namespace
        if given not in (None, "", "/") and not (isinstance(given, str) and _TOPIC.fullmatch(given)):
            raise ValueError(f'namespace = {given!r} is invalid; write it as "/j100_0001", or "" for none')

    def _check_values(self) -> None:
        may_be_missing = ("deceleration_m_s2", "turning_rad_s2", "wheel_m_s", "axle_m")
        optional = (key for key in may_be_missing if getattr(self, key) is not None)
        for key in ("latency_s", "acceleration_m_s2", "turning_rad_s", "battery_full", *optional):
            value = getattr(self, key)
            is_number = isinstance(value, int | float) and 0.0 <= value < math.inf
            if not is_number or (value == 0.0 and key != "latency_s"):
                raise ValueError(f"{key} = {value!r} is invalid; give a positive number")
        if not (isinstance(self.command_timeout_s, int | float) and 0.1 <= self.command_timeout_s <= 2.0):
            remedy = "give the base, or a watchdog, a timeout from 0.1 to 2 s, and state that"
            raise ValueError(f"command_timeout_s = {self.command_timeout_s!r} is invalid; {remedy}")
        if (self.wheel_m_s is None) != (self.axle_m is None):
            raise ValueError("the limit of a wheel needs both wheel_m_s and axle_m; give the other one, too")
        if not (isinstance(self.battery_empty, int | float) and 0.0 <= self.battery_empty < self.battery_full):
            remedy = f"give a number from 0 to below battery_full = {self.battery_full:g}"
            raise ValueError(f"battery_empty = {self.battery_empty!r} is invalid; {remedy}")
        for key in ("use_sim_time", "turn_to_localise", "reverses", "needs_watchdog"):
            if not isinstance(value := getattr(self, key), bool):
                raise ValueError(f"{key} = {value!r} is invalid; write true or false")
        if self.domain is not None and not (type(self.domain) is int and 0 <= self.domain <= LAST_DOMAIN):
            raise ValueError(f"domain = {self.domain!r} is invalid; give a whole number from 0 to {LAST_DOMAIN}")

    def _check_mount(self) -> None:
        if (mount := self.scanner_at) is None:
            return
        is_place = isinstance(mount, list | tuple) and len(mount) == 3
        if not (is_place and all(isinstance(value, int | float) and math.isfinite(value) for value in mount)):
            raise ValueError(f"scanner_at = {mount!r} is invalid; give [metres ahead, metres to the left, radians]")

    def _check_rays(self) -> None:
        if self.no_echo not in ("inf", "zero", "free"):
            raise ValueError(f'no_echo = {self.no_echo!r} is invalid; write "inf", "zero" or "free"')
        if not (isinstance(sectors := self.body_sectors_deg, list | tuple) and all(map(_is_sector, sectors))):
            remedy = "give sectors of at most 180 degrees, each counter-clockwise, such as [[40, 50], [170, -170]]"
            raise ValueError(f"body_sectors_deg = {sectors!r} is invalid; {remedy}")

    def _check_heading(self) -> None:
        if type(given := self.start_heading_deg) not in (int, float) or not abs(given) <= 360.0:
            raise ValueError(f"start_heading_deg = {given!r} is invalid; give degrees from -360 to 360")

    def _check_transport(self) -> None:
        if not self.zenoh_router:
            try:
                import_module("agents.ros2.node")  # slow, so it is done before the peers are forked
            except ModuleNotFoundError as problem:
                raise ValueError(f"DDS needs the module cyclonedds; {EXTRAS['cyclonedds']}") from problem
        elif not _ENDPOINT.fullmatch(self.zenoh_router):
            raise ValueError(f"zenoh_router = '{self.zenoh_router}' is not an endpoint; write it as tcp/127.0.0.1:7447")
        elif self.interface not in ("", LOOPBACK):
            raise ValueError("interface is for DDS, and zenoh_router is for rmw_zenoh; remove one of the two")


def check_topic(key: str, topic: str) -> None:
    """Raise ValueError unless the value of an option is the name of a topic, or empty."""
    _check_text(key, topic)
    if topic and not _TOPIC.fullmatch(topic):
        raise ValueError(f"{key} = '{topic}' is not a ROS topic; write it as `ros2 topic list` shows it")


def _check_text(key: str, value: object) -> None:
    if not isinstance(value, str):
        raise ValueError(f"{key} = {value!r} is not a string; write it in quotes")
    if not value.isprintable():
        raise ValueError(f"{key} = {value!r} has a line break or another invisible character; remove that")


def _is_sector(given: object) -> bool:
    """Whether a value is a pair of angles in degrees. A sector of over 180° is rejected as having swapped angles."""
    if not (isinstance(given, list | tuple) and len(given) == 2):
        return False
    are_angles = all(type(angle) in (int, float) and abs(angle) <= 360.0 for angle in given)
    return are_angles and bool(0.0 < (given[1] - given[0]) % 360.0 <= 180.0)
