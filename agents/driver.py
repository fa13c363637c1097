"""The interface to a body: its position, its ranges, and commands to move.

Implement :class:`Driver` for a robot of your own, and name it in a scenario (docs/reference/drivers.md).
:class:`RobotDriver` is the interface through which a peer uses any body, such as the built-in disc. Your
driver is wrapped in :class:`agents.hardware.checked_driver.CheckedDriver`, which validates every result.
"""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final, Protocol, runtime_checkable

from agents.core.records import LogLine, Mishap
from agents.core.scanned import Scanned
from agents.core.wheel_limits import WheelLimits as WheelLimits
from protocol.messages import Advice, Point, Slant

CLEARANCE_M: Final = 1e-3
"""Tolerance by which a body may come nearer to walls than its path does, so that rounding never stops the body."""


def patience_s(control_hz: float) -> float:
    """Return how long a body obeys a command that is not renewed, if its control loop runs at this rate."""
    return max(0.5, 3.0 / control_hz)


@dataclass(frozen=True, slots=True)
class Ranged:
    """A distance that the robot's radio has measured to the person."""

    anchor: Point
    """The position of the robot at the time of the measurement."""
    range_m: float
    """The measured distance."""
    bound_m: float
    """The greatest difference between ``range_m`` and the horizontal distance to the person's present position. It
    includes the distance that the person can have walked since the measurement. For a person on another storey,
    ``range_m`` + ``bound_m`` must be at least the 3D distance."""
    to: str = ""
    """The name of the other end of the range. Leave it empty for the person, unless the scenario names its persons. A
    range to a stationary team member calibrates the radio, and ``bound_m`` is then ignored. The driver of a person's
    tag gives the name of the measured peer here, and ``anchor`` is then ignored."""
    age_s: float = 0.0
    """The time since the measurement. Sightline widens the bound by the distance that a person can walk in this
    time."""
    slant: Slant | None = None
    """The measured 3D distance, if ``range_m`` is its projection onto the floor by ``agents.slant.horizontal``. The
    team uses the 3D distance to detect a person who may be lying on the floor."""


@dataclass(frozen=True, slots=True)
class Pose:
    """The pose of a robot in the frame of the map. In a building, all storeys share that frame."""

    x_m: float
    """The robot's x coordinate in the map frame."""
    y_m: float
    """The robot's y coordinate in the map frame."""
    heading_rad: float | None = None
    """The heading, counter-clockwise from the x axis; None if it is unknown."""
    error_m: float = 0.0
    """An upper bound on the error of the position."""
    odometry: tuple[float, float, float] | None = field(default=None, compare=False, repr=False)
    """The wheel odometry (x, y, heading), in its own frame. Give the odometry if ``error_m`` is only an estimate, such
    as three standard deviations of AMCL's particle filter. If the robot has scans, Sightline then bounds the position
    error by scan matching."""
    age_s: float = field(default=0.0, compare=False, repr=False)
    """The time since the pose was measured. It is used only for an :class:`AgentDriver`, whose poses are dropped after
    0.25 s."""


@dataclass(frozen=True, slots=True)
class Scan:
    """One sweep of a laser scanner, at the height at which obstacles stop the robot."""

    pose: Pose
    """The scanner's pose at the first ray, with its heading."""
    first_rad: float
    """The direction of the first ray, counter-clockwise from the scanner's heading."""
    step_rad: float
    """The angle from each ray to the next."""
    ranges_m: Sequence[float]
    """The distance along each ray. Infinity where nothing is within range; NaN or 0 where the measurement failed."""
    sweep: Sequence[Pose] = ()
    """The scanner's poses during the scan, for motion compensation. They are evenly spaced. The pose at the first ray
    is left out, and the last pose belongs to the last ray. Empty if the scanner did not move."""
    age_s: float | None = None
    """How long ago the oldest ray was measured. None: the sweep has ended within the last 0.1 s."""
    hides_failures: bool = False
    """Whether the scanner gives the same reading for a failed ray and for a ray with nothing in range. Infinity and 0
    then both mean that no echo came, which does not prove that the floor is free. NaN still marks a ray that is known
    to be useless."""
    least_m: float | None = None
    """The scanner's least range. Nearer obstacles give no echo. If this is None and ``hides_failures`` is set, the
    range of the nearest echo so far is used, up to 1 m."""
    reach_m: float | None = None
    """The scanner's greatest range. A ray that reads this range has no echo. None: the scenario's value is used."""
    centre_at: tuple[float, float] = (0.0, 0.0)
    """The position of the robot's centre: metres ahead of the scanner, and to its left."""


@dataclass(frozen=True, slots=True)
class Battery:
    """The state of a robot's battery."""

    charge: float
    """The state of charge, from 0 (empty) to 1 (full)."""
    endurance_s: float | None = None
    """How long the robot can drive with this charge. None: the time is computed from the scenario's ``battery_s``."""
    charging: bool = False
    """Whether the battery is being charged."""


class Driver(Protocol):
    """The interface to a robot. All calls come from one thread, about ten times a second.

    Subclass this class, or implement its methods. Your class is built as ``YourClass(name, **options)``, with the
    robot's name and the ``options`` of the scenario. If a call raises, hangs or returns an impossible result, the fault
    is recorded. The team then goes on without this robot (docs/reference/drivers.md).
    """

    @abstractmethod
    def pose(self) -> Pose | None:
        """The robot's current pose; None while it is not localised."""

    @abstractmethod
    def drive(self, way: Sequence[tuple[float, float]], speed_m_s: float, valid_for_s: float) -> None:
        """Follow a path, which replaces the previous one.

        Args:
            way: the path's next waypoints, x and y in metres. Keep to the straight lines between them. Stop at the last
                waypoint, because other robots may be beyond it.
            speed_m_s: the speed limit.
            valid_for_s: stop after this time, unless there has been another call.
        """

    @abstractmethod
    def stop(self) -> None:
        """Stop as soon as possible, without leaving the path. It is called repeatedly while the robot has to stand."""

    def wheel_limits(self) -> WheelLimits | None:
        """The robot's limits if it takes :meth:`set_velocity`, or None if it takes only paths. It is called once."""
        return None

    def set_velocity(self, speed_m_s: float, turning_rad_s: float, valid_for_s: float) -> None:
        """Drive at a velocity, which replaces the previous command. It is called only if the driver has wheel limits.

        Args:
            speed_m_s: the linear velocity along the heading; below 0 in reverse.
            turning_rad_s: the angular velocity, counter-clockwise.
            valid_for_s: brake after this time, unless there has been another call.
        """
        raise NotImplementedError("a driver that gives wheel_limits() needs set_velocity()")

    def ranges(self) -> Sequence[Ranged]:
        """The ranges that the robot's radio has measured since the last call."""
        return ()

    def range_only(self, radios: Sequence[str]) -> None:
        """Measure ranges only to these peers from now on. A person's tag gets this call whenever the list changes."""

    def link_qualities(self) -> Mapping[str, float]:
        """Name of a peer → the share of this robot's packets that reach that peer at present, from 0 to 1.

        If a peer was in an earlier result and is missing from this result, the link to that peer counts as broken.
        """
        return {}

    def signal_strengths(self) -> Mapping[str, float]:
        """Name of a peer → the power that this robot has received from that peer within the last half second, dBm.

        With links by radio, the team learns the building's path loss from these signal strengths.
        """
        return {}

    def laser_scan(self) -> Scan | None:
        """Return a new scan, or None. After its first scan, the robot drives only while new scans keep arriving."""
        return None

    def battery(self) -> Battery | None:
        """The battery's state, or None without a new reading. The team sends the robot to charge in time."""
        return None

    def set_storey(self, name: str, stairs_to: str) -> None:
        """Tell the driver the robot's storey: at the start, and whenever the robot enters or leaves stairs.

        Args:
            name: the robot's storey; on stairs, the storey at their foot.
            stairs_to: on stairs, the name of the storey at their head. Otherwise it is empty.
        """

    def air_pressure(self) -> float | None:
        """The air pressure in pascals at a person's tag or the base station; None if there is no new reading."""
        return None

    def blocked(self) -> str:
        """Why the robot cannot drive on, in a few words; empty if it can."""
        return ""

    def bumped(self) -> bool:
        """Whether a bumper or a cliff sensor has just stopped the robot. The team then maps an obstacle ahead of it."""
        return False

    def drop_router(self, name: str) -> None:
        """Release the named router where the robot is, and return at once. Raise an exception if that fails."""
        raise NotImplementedError(f"this driver cannot drop {name}")


@runtime_checkable
class ClockedDriver(Driver, Protocol):
    """A driver that simulates its robot and is told the time. Only such drivers work in ``sightline simulate``."""

    @abstractmethod
    def begin(self, x_m: float, y_m: float) -> None:
        """Put the robot at its start position. It is called once, before any other method."""

    @abstractmethod
    def advance(self, now_s: float) -> None:
        """Simulate up to this time, which never decreases. It is called before each call of :meth:`pose`."""


class AgentDriver(Protocol):
    """The interface to a robot that is the tracked agent. Sightline only reads this robot, and does not drive it.

    Your class is built as ``YourClass(name, **pose_options)``, and called like a :class:`Driver`. Only :meth:`pose` is
    needed. The class may also have ``link_qualities``, ``signal_strengths`` and ``set_storey`` of a :class:`Driver`,
    and ``begin`` and ``advance`` of a :class:`ClockedDriver`. If it has ``laser_scan``, the pose is checked against the
    map's walls. If it has ``close``, that method is called when the peer ends. Sightline never calls ``drive``,
    ``stop`` or ``set_velocity``.
    """

    @abstractmethod
    def pose(self) -> Pose | None:
        """The robot's current pose; None while it is not localised."""

    def planned_path(self) -> Sequence[tuple[float, float]]:
        """The path that the robot is following to its goal, x and y in metres; empty if it has none.

        The part that the robot has already driven may be included.
        """
        return ()

    def advise(self, advice: Advice) -> None:
        """Tell the driver the advice that is in force, before each call of :meth:`pose`."""


class RobotDriver(Protocol):
    """A body in the plane, as its peer sees it."""

    def advance(self, now_s: float) -> None:
        """Move a simulated body until mission time ``now_s``. Hardware moves by itself and does nothing here."""

    def pose(self) -> Point:
        """Return the body's position; metres, map frame."""

    def ranges(self) -> Sequence[Ranged]:
        """Return the ranges that the body's radio has measured in line of sight since the last call.

        Return no more than the mission's ``ranging.rate_hz`` allows; other peers reject the excess as implausible.
        """

    def drive(self, velocity: Point, for_s: float) -> None:
        """Move at ``velocity`` (m/s, map frame) for at most ``for_s``. Then stop, even if the peer's program hangs."""


@runtime_checkable
class WayDriver(RobotDriver, Protocol):
    """A body that cannot turn or stop at once, so it needs to know its path. It is never told to :meth:`drive`."""

    def follow(self, way: Sequence[Point], speed_m_s: float, for_s: float) -> None:
        """Follow a path for at most ``for_s``, then brake along it. If ``way`` is empty, brake along the previous path.

        Args:
            way: the path's next waypoints, metres, map frame. The body must be able to stop at the last one.
            speed_m_s: the speed limit.
            for_s: time until the body brakes, even if the peer's program hangs.
        """


@runtime_checkable
class VelocityDriver(Protocol):
    """A body on wheels that takes velocity commands."""

    @property
    def wheel_limits(self) -> WheelLimits | None:
        """The limits of the body's wheels; None while it takes no velocity commands."""

    @property
    def heading_rad(self) -> float | None:
        """The body's heading, counter-clockwise from the x axis."""

    def turn_wheels(self, speed_m_s: float, turning_rad_s: float, for_s: float) -> None:
        """Drive with a linear and an angular velocity for at most ``for_s``, then brake in a straight line."""


@runtime_checkable
class FallibleDriver(WayDriver, Protocol):
    """A body with a driver that a user has written, and that may therefore fail."""

    lost: bool
    """Whether the body's position is unknown at present. :meth:`pose` then returns the last known position."""
    heading_rad: float | None
    """The heading of the last pose."""

    def mishaps(self) -> Sequence[Mishap | LogLine]:
        """Return the faults that have begun or ended since the last call."""


@runtime_checkable
class MeasuringDriver(Protocol):
    """A body that may report the quality of its radio's links, and its charge."""

    @property
    def battery(self) -> Battery | None:
        """The last valid reading of :meth:`Driver.battery`; None if that reading is too old."""

    @property
    def link_qualities(self) -> Mapping[str, float]:
        """The last valid result of :meth:`Driver.link_qualities`."""

    @property
    def signal_strengths(self) -> Mapping[str, float]:
        """The last valid result of :meth:`Driver.signal_strengths`."""


@runtime_checkable
class SensingDriver(Protocol):
    """A body that may have a scanner and a bumper."""

    @property
    def is_blocked(self) -> bool:
        """Whether something has just stopped the body."""

    def scan(self) -> Scanned | None:
        """The newest scan; None if there is none since the last call."""


@runtime_checkable
class BumpingDriver(Protocol):
    """A body that may detect, by touch, obstacles that its scanner does not show."""

    @property
    def has_bumped(self) -> bool:
        """The last result of :meth:`Driver.bumped`."""


@runtime_checkable
class TurningBody(Protocol):
    """A body that may turn on the spot while it is not localised."""

    def may_turn(self, for_s: float) -> None:
        """Stand, or turn on the spot for at most ``for_s`` if that may improve the pose."""


@runtime_checkable
class DroppingDriver(Protocol):
    """A body that drops routers. A drop may take time, and may fail."""

    def drop_router(self, name: str) -> None:
        """Begin to drop a router."""

    def take_dropped(self) -> Sequence[str]:
        """The routers that have been dropped since the last call."""


@runtime_checkable
class RidingBody(Protocol):
    """A simulated body that a lift can carry."""

    def ride(self, to: Point) -> None:
        """Move to ``to``, which is the same position in the lift but on another storey; metres."""
