"""The robots' bodies and drivers: the table ``[robots]``, and tables such as ``[robots.robot2]`` for single robots."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated, Any, Literal

import msgspec
from msgspec import Meta

from agents.core.briefing import CHARGE_S, LEAST_PACE, MATCHED_M
from agents.core.scanner_limits import ScanModel
from agents.core.wheel_limits import GAIN_M_S2, LATE_S, OFF_M
from agents.hardware.profiles import (
    PROFILES,
    ROS_2_DRIVER,
    ROS_LATENCY_S,
    ROS_USUAL_LATENCY_S,
    TURNING_KEYS,
    RobotProfile,
)
from agents.hardware.profiles import ProfileName as ProfileName
from launcher.wording import counted
from planning.building_limits import CLIMB_M_S
from planning.footprint import Footprint
from planning.world.door_radii import DOOR_MARGIN_M
from protocol.messages import Point

Metres = Annotated[float, Meta(gt=0, le=100)]
Speed = Annotated[float, Meta(gt=0, le=100)]
Error = Annotated[float, Meta(ge=0, le=10)]
DoorMargin = Annotated[float, Meta(ge=DOOR_MARGIN_M, le=10)]
Slip = Annotated[float, Meta(ge=0, le=0.5)]
Latency = Annotated[float, Meta(ge=0, le=2)]
Acceleration = Annotated[float, Meta(ge=0.1, le=100)]
Turning = Annotated[float, Meta(ge=0.1, le=100)]
ScanRate = Annotated[float, Meta(ge=3, le=100)]
ScanReach = Annotated[float, Meta(ge=3, le=200)]
ScanField = Annotated[float, Meta(ge=180, le=360)]
BatterySeconds = Annotated[float, Meta(ge=1, le=1e6)]
ChargeShare = Annotated[float, Meta(gt=0, le=1)]

MOST_ROBOTS = 40
"""Greatest number of robots. Every peer is connected to every other peer, and that works for up to about 40 robots."""

ROS_2 = ("ros2", ROS_2_DRIVER)
"""The names of the ROS 2 driver."""

_NO_SCANNER = "{table}.door_margin_m is given, and only a scanner finds the jambs; add scanner = true, or remove it"

_NEED_WHEELS = (
    "latency_s",
    "usual_latency_s",
    "command_timeout_s",
    "deceleration_m_s2",
    "acceleration_m_s2",
    *TURNING_KEYS,
    "scan_field_deg",
)
_NEED_SCANNER = ("scan_hz", "scan_reach_m", "scan_field_deg", "scan_model")


class OwnTable(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A table with the name of a robot says how that robot differs from the others (docs/reference/fleets.md).

    The table takes all keys of ``[robots]`` except ``count``, ``starts`` and ``nodes``.

    If a field is None, the value of :class:`Robots` applies.
    """

    driver: str | None = None
    """This robot's driver. Default: ``robots.driver``."""
    options: dict[str, Any] = {}
    """The options of this robot's driver. They take precedence over ``robots.options``. ``robots.options`` apply to
    this robot only if its driver is ``robots.driver``."""
    sensors: dict[str, Any] = {}
    """This robot's sensors. These keys take precedence over those of ``robots.sensors``, and ``false`` removes a
    sensor."""
    profile: ProfileName | None = None
    speed_m_s: Speed | None = None
    radius_m: Metres | None = None
    footprint: Footprint | None = None
    pose_error_m: Error | None = None
    pose_noise_m: Error | None = None
    pose_jump_m: Error | None = None
    tracking_error_m: Error | None = None
    door_margin_m: DoorMargin | None = None
    body: Literal["disc", "differential"] | None = None
    slip: Slip | None = None
    scanner: bool | None = None
    latency_s: Latency | None = None
    deceleration_m_s2: Acceleration | None = None
    acceleration_m_s2: Acceleration | None = None
    usual_latency_s: Latency | None = None
    command_timeout_s: Latency | None = None
    turning_rad_s: Turning | None = None
    turning_rad_s2: Turning | None = None
    wheel_m_s: Speed | None = None
    axle_m: Metres | None = None
    scan_hz: ScanRate | None = None
    scan_reach_m: ScanReach | None = None
    scan_field_deg: ScanField | None = None
    scan_model: ScanModel | None = None
    reverses: bool | None = None
    climbs: bool | None = None
    climb_m_s: Speed | None = None
    ranges: bool | None = None
    range_bound_m: Annotated[float, Meta(ge=0, le=100)] | None = None
    """An upper bound on the error of this robot's ranges. Default: ``ranging.bound_m``."""
    battery_s: BatterySeconds | None = None
    charge_s: BatterySeconds | None = None
    charge: ChargeShare | None = None

    @property
    def differences(self) -> dict[str, Any]:
        """The values of this table that replace those of ``[robots]``. The driver and the sensors are left out."""
        given = {key: value for key, value in msgspec.structs.asdict(self).items() if value is not None}
        if self.profile is not None:  # a model that lacks a limit must not inherit it from another model
            given |= {"wheel_m_s": self.wheel_m_s, "axle_m": self.axle_m, "acceleration_m_s2": self.acceleration_m_s2}
        apart = ("driver", "options", "sensors", "range_bound_m")
        return {key: value for key, value in given.items() if key not in apart}


class Robots(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[robots]`` describes the robots.

    Give either ``count`` or ``starts``. The pose error and the tracking error add up to the safety margin that a robot
    keeps from walls (docs/design/motion.md#narrow-doors). The base station must also stand that far from walls.
    """

    count: Annotated[int, Meta(ge=0, le=MOST_ROBOTS)] | None = None
    """The number of robots. They start around the base station. A scenario without ``[robots]`` has no robots."""
    starts: tuple[Point, ...] = ()
    """A start position for each robot."""
    profile: ProfileName | None = None
    """A model of robot, which sets the defaults for size, motion, scanner and errors
    (docs/reference/fleets.md#profiles).

    :func:`with_profile` fills in the profile's keys when a file is read.
    """
    speed_m_s: Speed = 1.0
    """A robot's top speed."""
    radius_m: Metres = 0.2
    """The radius of the disc around a robot. If the same table has no ``footprint``, the robot is treated as that disc.
    Default: 0.2, or the disc around the footprint."""
    footprint: Footprint = ()
    """A robot's outline, as in Nav2. Each corner is ``[x, y]`` in metres from the turning centre, with x ahead and y to
    the left (docs/reference/fleets.md#footprints). Default: the disc of ``radius_m``."""
    pose_error_m: Error | None = None
    """An upper bound on the localisation error of robots and base station. Default: ``pose_jump_m`` + 3 ×
    ``pose_noise_m``."""
    pose_noise_m: Error = 0.0
    """The standard deviation of the jitter of poses on each axis; 0 for smooth odometry. Simulated poses get this
    noise, cut off at ``pose_error_m``."""
    pose_jump_m: Error = 0.0
    """The simulated localisation jumps by this distance about every 20 s."""
    tracking_error_m: Error | None = None
    """How far a robot may deviate from its path, besides the pose error. Default: a third of ``pose_error_m`` for
    discs, and 0.1 + ``slip`` for wheels and drivers."""
    door_margin_m: DoorMargin | None = None
    """The distance that a robot with a scanner keeps from the jambs of a narrow door. It applies where the usual safety
    margin does not fit (docs/design/motion.md#narrow-doors). Default: none, or 0.1 with a profile and a scanner.

    :func:`door_margin` computes the value that is used.
    """
    body: Literal["disc", "differential"] | None = None
    """The body of a simulated robot. A ``"disc"`` turns and stops at once. A ``"differential"`` drive obeys this
    table's limits on acceleration and turning. Default: ``"disc"``, or ``"differential"`` with drivers, a footprint or
    a simulator."""
    slip: Slip = 0.0
    """The largest slip ratio of simulated wheels."""
    scanner: bool = False
    """Whether the robots have laser scanners (docs/reference/drivers.md#scanners)."""
    scan_hz: ScanRate | None = None
    """How many scans the scanner makes in a second. Default: 5."""
    scan_reach_m: ScanReach | None = None
    """How far the scanner sees. If this is given, a robot drives slowly enough to stop for a passer-by who appears at
    that distance. Default: 8."""
    scan_field_deg: ScanField | None = None
    """The scanner's field of view, centred on the heading. With less than 360, a robot reverses only to back out
    of a door. Default: 360."""
    scan_model: ScanModel | None = None
    """The real scanner whose flaws the simulated scanner imitates (docs/reference/simulation.md#models-of-scanners).
    Default: ``"ideal"``."""
    nodes: Annotated[int, Meta(ge=0, le=9)] = 0
    """How many radio routers each robot carries, and can drop as fixed relays (docs/reference/radio.md#routers)."""
    driver: str | None = None
    """The driver that moves your robots: ``"ros2"``, ``"zenoh"`` or ``"package.module:Class"``
    (docs/reference/drivers.md)."""
    options: dict[str, Any] = {}
    """The options of the driver that ``driver`` names."""
    sensors: dict[str, Any] = {}
    """The sensors of each robot, each as ``sensors.NAME = { ... }`` (docs/reference/sensors.md)."""
    latency_s: Latency | None = None
    """The longest time until a robot reacts to a command. Default: 0.14."""
    usual_latency_s: Latency | None = None
    """The usual time until a robot reacts to a command. A simulated robot takes this long. Default: 0.8 ×
    ``latency_s``."""
    command_timeout_s: Latency | None = None
    """How long a robot's base keeps its last velocity when Sightline's process or computer dies
    (docs/reference/ros2.md#the-robot-must-stop-by-itself). 0 means that the base itself ends each command in time. No
    ROS 2 base does that. Default: 1 for a Go2, 0.2 for a simulated Jackal, 0.5 with any other profile or the ROS 2
    driver, and otherwise 0."""
    deceleration_m_s2: Acceleration | None = None
    """How hard a robot brakes. Default: 3."""
    acceleration_m_s2: Acceleration | None = None
    """How hard a robot accelerates. Default: ``deceleration_m_s2``, but at most 2 for a Jackal."""
    turning_rad_s: Turning | None = None
    """A robot's greatest turning rate. Default: 3."""
    turning_rad_s2: Turning | None = None
    """A robot's angular acceleration. Default: 12."""
    wheel_m_s: Speed | None = None
    """The greatest speed of each wheel. If it is given, a robot slows down in curves. This key needs ``axle_m``."""
    axle_m: Metres | None = None
    """The distance between the wheels."""
    reverses: bool = True
    """Whether robots on wheels may drive backwards. Otherwise they turn round first."""
    climbs: bool | None = None
    """Whether the robots take stairs (docs/reference/storeys.md#robots). Default: false."""
    climb_m_s: Speed = CLIMB_M_S
    """A robot's horizontal speed on stairs."""
    ranges: bool = True
    """Whether the robots have ranging radios."""
    battery_s: BatterySeconds | None = None
    """How long a robot drives on a full battery (docs/reference/batteries.md). Default: for ever, if the robot is
    simulated."""
    charge_s: BatterySeconds = CHARGE_S
    """How long an empty battery takes to charge."""
    charge: ChargeShare = 1.0
    """The share of a full charge that a simulated robot has at the start."""

    @property
    def number(self) -> int:
        """How many robots the team has."""
        return self.count if self.count is not None else len(self.starts)

    @property
    def pose_bound_m(self) -> float:
        """The bound on the pose error: ``pose_error_m`` if it is given.

        Otherwise the bound is a jump plus three standard deviations of the noise. 99 % of the noise lies within three
        standard deviations.
        """
        return self.pose_jump_m + 3.0 * self.pose_noise_m if self.pose_error_m is None else self.pose_error_m


def with_profile(table: Any, team: Mapping[str, Any] | None = None) -> Any:
    """Return a parsed table of robots, in which missing keys take the values of the table's profile.

    Args:
        table: ``[robots]``, or the table of one robot.
        team: the parsed table ``[robots]``, if ``table`` describes a single robot.
    """
    if not isinstance(table, dict):
        return table
    shared = with_profile(team) if team else {}
    both = shared | table
    keys = _keys_of(table.get("profile"))
    if "radius_m" in table:
        keys["footprint"] = ()
    if (top_m_s := _added_lidar_m_s(both.get("profile"), table.get("scan_reach_m"))) is not None:
        keys["speed_m_s"] = top_m_s if "profile" in table else (team or {}).get("speed_m_s", top_m_s)
    if "latency_s" in (team or {}):  # the latency depends on the lab's network more than on the model
        keys.pop("latency_s", None)
    if both.get("driver") in ROS_2 and _keys_of(both.get("profile")):
        # A ROS 2 robot needs a scanner for its localisation, so it is assumed to have one.
        keys |= {} if "scanner" in shared else {"scanner": True}
        if "pose_error_m" not in (team or {}) and (both | keys | table).get("scanner"):
            keys["pose_error_m"] = PROFILES[both["profile"]].scanned_error_m
    return keys | table


def _find_profile(name: object) -> RobotProfile | None:
    return next((one for known, one in PROFILES.items() if known == name), None)


def _added_lidar_m_s(name: object, reach_m: object) -> float | None:
    """Return a model's top speed with an added lidar; None unless ``reach_m`` exceeds the reach of its own scanner."""
    profile = _find_profile(name)
    if profile is None or not isinstance(reach_m, int | float) or reach_m <= profile.scanner.reach_m:
        return None
    return profile.added_lidar_m_s


def _keys_of(name: object) -> dict[str, Any]:
    """The keys that a profile stands for; none if there is no such profile."""
    if (profile := _find_profile(name)) is None:
        return {}
    return {
        "radius_m": profile.radius_m,
        "footprint": profile.footprint,
        "speed_m_s": profile.speed_m_s,
        "body": "differential",
        "deceleration_m_s2": profile.deceleration_m_s2,
        "pose_error_m": profile.pose_error_m,
        "reverses": profile.reverses,
        "latency_s": ROS_LATENCY_S,
        "usual_latency_s": ROS_USUAL_LATENCY_S,
        "scan_hz": profile.scanner.rate_hz,
        "scan_reach_m": profile.scanner.reach_m,
        "scan_field_deg": profile.scanner.field_deg,
        "scan_model": profile.scanner.model,
        **{key: value for key in TURNING_KEYS if (value := getattr(profile, key)) is not None},
    }


def _is_given(table: Robots | OwnTable, key: str) -> bool:
    """Whether a key's value differs from the profile's value. The profile's own values never count as a fault."""
    return getattr(table, key) not in (None, _keys_of(table.profile).get(key))


def wheel_speed_m_s(robots: Robots) -> float | None:
    """The speed limit of each wheel, or None. A stated speed above the model's means that the limit was unlocked."""
    if robots.profile is None or _is_given(robots, "wheel_m_s"):
        return robots.wheel_m_s
    profile = PROFILES[robots.profile]
    return profile.unlocked_m_s if profile.unlocked_m_s and robots.speed_m_s > profile.speed_m_s else profile.wheel_m_s


def own_acceleration_m_s2(robots: Robots) -> float | None:
    """A robot's acceleration; None if it accelerates as hard as it brakes, as a model with weakened brakes does."""
    if robots.acceleration_m_s2 is not None or robots.profile is None:
        return robots.acceleration_m_s2
    model_m_s2 = PROFILES[robots.profile].acceleration_m_s2
    return model_m_s2 if model_m_s2 and model_m_s2 < (robots.deceleration_m_s2 or GAIN_M_S2) else None


def is_outpaced(robot_m_s: float, person_m_s: float) -> bool:
    """Whether a robot is so much slower than a person that the person has to wait for it."""
    return robot_m_s < LEAST_PACE * person_m_s


def drivers_of(robots: Robots, own: Mapping[str, OwnTable]) -> dict[str, tuple[str, dict[str, Any]]]:
    """Return the name and options of each robot's driver. Robots with built-in bodies are left out."""
    drivers: dict[str, tuple[str, dict[str, Any]]] = {}
    for robot in (f"robot{number}" for number in range(1, robots.number + 1)):
        table = own.get(robot, OwnTable())
        driver = table.driver or robots.driver
        if driver is not None:
            shared = robots.options if driver == robots.driver else {}
            drivers[robot] = (driver, {**shared, **table.options})
    graphs = {
        robot: (options.get("domain"), options.get("zenoh_router"))
        for robot, (driver, options) in drivers.items()
        if driver in ROS_2
    }
    for robot, graph in graphs.items():
        driver, options = drivers[robot]
        one = msgspec.structs.replace(robots, **own.get(robot, OwnTable()).differences)
        stock = _stock_options(one, alone=list(graphs.values()).count(graph) == 1)
        if "scan" in options or not one.scanner:  # the profile's cloud is only for the profile's scan
            stock.pop("cloud", None)
        if "acceleration_m_s2" in options:  # this option alone also states the deceleration
            stock.pop("deceleration_m_s2", None)
        if one.profile is not None and PROFILES[one.profile].timeout_s is None and not options.get("use_sim_time"):
            stock["needs_watchdog"] = True
        drivers[robot] = driver, stock | options
    return drivers


def asks_for_paths(driver: str, options: Mapping[str, Any]) -> bool:
    """Whether the options of a driver make it take paths instead of velocities."""
    from agents.hardware.loading import BUILT_IN  # it needs numpy, which commands that only print do not load

    return "wheels" not in options if driver in ("zenoh", BUILT_IN["zenoh"]) else options.get("command") == "path"


def _stock_options(robot: Robots, *, alone: bool) -> dict[str, Any]:
    """The options of the ROS 2 driver that a robot's keys and its profile stand for.

    Args:
        robot: ``[robots]``, with the values of this robot's own table applied.
        alone: whether no other robot is in its ROS domain. Such a robot needs no namespace. A stock robot has none.
    """
    options: dict[str, Any] = {} if robot.reverses else {"reverses": False}
    limits = {key: getattr(robot, key) for key in TURNING_KEYS}
    limits |= {"wheel_m_s": wheel_speed_m_s(robot), "latency_s": robot.usual_latency_s}
    limits |= {"acceleration_m_s2": robot.deceleration_m_s2, "command_timeout_s": robot.command_timeout_s}
    if (acceleration_m_s2 := own_acceleration_m_s2(robot)) is not None:
        limits |= {"acceleration_m_s2": acceleration_m_s2, "deceleration_m_s2": robot.deceleration_m_s2}
    options |= {key: value for key, value in limits.items() if value is not None}
    if robot.profile is None:
        return options
    options = {**PROFILES[robot.profile].ros2, **options}
    return options | ({} if robot.scanner else {"scan": ""}) | ({"namespace": ""} if alone else {})


def braking(robots: Robots, *, inert: bool) -> tuple[float, float]:
    """Return the longest time (seconds) and distance (metres) that a robot needs to stop.

    Args:
        robots: the table.
        inert: whether the bodies have inertia. Without it they stop at once.
    """
    if not inert:
        return 0.0, 0.0
    late_s = LATE_S if robots.latency_s is None else robots.latency_s
    brakes_s = robots.speed_m_s / (robots.deceleration_m_s2 or GAIN_M_S2)
    return late_s + brakes_s, robots.speed_m_s * (late_s + 0.5 * brakes_s)


def door_margin(robots: Robots, margin_m: float) -> float | None:
    """Return a robot's margin in narrow doors, in metres.

    It is None if the robot has no scanner. Otherwise ``door_margin_m`` is used. If that key is missing, a robot with a
    profile gets :func:`least_door_margin_m`, and any other robot gets None.

    Args:
        robots: the table.
        margin_m: the robot's full margin, which follows from the table.
    """
    if not robots.scanner:
        return None
    if robots.door_margin_m is not None or robots.profile is None:
        return robots.door_margin_m
    return least_door_margin_m(margin_m)


def least_door_margin_m(margin_m: float) -> float:
    """Return the door margin, metres. It grows as much as the full margin ``margin_m`` exceeds the usual errors."""
    return DOOR_MARGIN_M + max(margin_m - (MATCHED_M + OFF_M), 0.0)


def find_robots_fault(robots: Robots, own: Mapping[str, OwnTable], tracking_error_m: float) -> str:
    """Say what contradicts itself in these tables, and what to do; empty if nothing does."""
    if robots.count is None and not robots.starts:
        return "[robots] has neither count nor starts; add count = 4, or starts = [[x, y], ...]"
    if robots.count is not None and robots.starts and robots.count != len(robots.starts):
        return (
            f"robots.count is {robots.count} and robots.starts has {counted(len(robots.starts), 'position')}; "
            "remove one of the two"
        )
    if len(robots.starts) > MOST_ROBOTS:
        return f"robots.starts has {len(robots.starts)} positions; a team has at most {MOST_ROBOTS} robots"
    if robots.door_margin_m is not None and not (robots.scanner or any(one.scanner for one in own.values())):
        return _NO_SCANNER.format(table="robots")
    return _find_error_bound_fault("robots", robots, tracking_error_m) or _find_driver_fault(
        robots, own, drivers_of(robots, own)
    )


def find_own_table_fault(name: str, own: OwnTable, robots: Robots, tracking_error_m: float) -> str:
    """Say what is contradictory in the table of a single robot, and what to do; empty if nothing is.

    Args:
        name: the robot's name.
        own: the robot's own table.
        robots: ``[robots]``, with the values of ``own`` applied.
        tracking_error_m: the tracking error that follows from ``robots``.
    """
    table = f"robots.{name}"
    has_driver = bool(own.driver or robots.driver)
    for key in ("body", "slip") if has_driver else ():
        if _is_given(own, key):
            return f"{table}.{key} is given and {name} has a driver; it is for built-in bodies, remove it"
    if own.door_margin_m is not None and not robots.scanner:
        return _NO_SCANNER.format(table=table)
    if own.range_bound_m is not None and not robots.ranges:
        return f"{table}.range_bound_m is given and {name} has no ranging radio; remove it, or set ranges = true"
    return _find_error_bound_fault(table, robots, tracking_error_m) or find_limits_fault(table, own, robots)


def find_limits_fault(table: str, given: Robots | OwnTable, robots: Robots) -> str:
    """Say which limit of wheels or scanner cannot hold, and what to do; empty if all can.

    Args:
        table: the name of a table.
        given: the keys of that table.
        robots: all resulting values, including the kind of body.
    """
    for key in _NEED_WHEELS if robots.body == "disc" else ():
        if _is_given(given, key):
            return f'{table}.{key} is given, and a disc has no such limit; add body = "differential", or remove it'
    for key in () if robots.scanner else _NEED_SCANNER:
        sets_speed = key == "scan_reach_m" and _added_lidar_m_s(given.profile, given.scan_reach_m)
        if _is_given(given, key) and not sets_speed:
            return f"{table}.{key} is given without a scanner; add scanner = true, or remove it"
    if (robots.wheel_m_s is None) != (robots.axle_m is None):
        return f"[{table}] has only one of wheel_m_s and axle_m; give the other one, too"
    if _is_given(robots, "wheel_m_s") and (robots.wheel_m_s or 0.0) < robots.speed_m_s:
        return f"{table}.wheel_m_s is less than speed_m_s ({robots.speed_m_s:g}); make speed_m_s smaller"
    longest_s = LATE_S if robots.latency_s is None else robots.latency_s
    if _is_given(robots, "usual_latency_s") and (robots.usual_latency_s or 0.0) > longest_s:
        return f"{table}.usual_latency_s is more than latency_s ({longest_s:g}), which bounds it; make that larger"
    return ""


def _find_error_bound_fault(table: str, robots: Robots, tracking_error_m: float) -> str:
    """Say what is contradictory about the error bounds in a table; empty if nothing is."""
    if robots.pose_bound_m > 0.0 and robots.tracking_error_m == 0.0:
        return (
            f"{table}.pose_error_m is {robots.pose_bound_m:g} and {table}.tracking_error_m is 0, and no robot could "
            "tell that it has arrived; make tracking_error_m larger, or leave it out"
        )
    if robots.body == "differential" and tracking_error_m < OFF_M:
        return (
            f"{table}.tracking_error_m is {tracking_error_m:g}, and a differential body is up to {OFF_M:g} m "
            "off its path; make tracking_error_m larger, or leave it out"
        )
    if robots.pose_noise_m + robots.pose_jump_m > robots.pose_bound_m:
        return (
            f"{table}.pose_noise_m ({robots.pose_noise_m:g}) and {table}.pose_jump_m ({robots.pose_jump_m:g}) are more "
            f"than {table}.pose_error_m ({robots.pose_bound_m:g}), which bounds them; make that larger"
        )
    return ""


def _find_driver_fault(robots: Robots, own: Mapping[str, OwnTable], drivers: Mapping[str, object]) -> str:
    """Say what is contradictory about the robots' own tables and drivers; empty if nothing is."""
    for robot, table in own.items():
        if not 0 < int(robot.removeprefix("robot")) <= robots.number:
            return (
                f"[robots.{robot}] is given, but the team has {counted(robots.number, 'robot')}; "
                "remove it, or add robots"
            )
        if table.options and robot not in drivers:
            return f"robots.{robot}.options are given and {robot} has no driver; add driver, or remove them"
    if robots.options and robots.driver is None:
        return "robots.options are given and robots.driver is not; add driver, or remove them"
    if drivers and robots.body == "disc":
        return (
            "robots.body is 'disc' and robots have drivers; the planner cannot mix robots that stop instantly "
            "with robots that brake, so leave body out"
        )
    return ""
