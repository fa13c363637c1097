"""Messages between a robot's peer and the program that drives the robot (docs/reference/drivers.md).

They are never sent to the team, and have no envelope: the key names the robot and the kind.
"""

from __future__ import annotations

from typing import Annotated, Final, Literal, TypeAlias

import msgspec

from protocol.messages.wire_types import Coordinate, Count, Extent, Name, Seconds, Share, Text

MOST_RAYS: Final = 10000
"""Most rays of one scan."""

MOST_PATH_POINTS: Final = 10000
"""Most points of one planned path."""

Waypoint: TypeAlias = tuple[Coordinate, Coordinate]
"""A position (x, y) in metres, in the map frame. In a building, it is on the robot's own storey or stairs."""


class BodyPose(msgspec.Struct, frozen=True, kw_only=True):
    """The robot's pose. Send it at least ten times a second: after one second without it, the robot counts as lost."""

    x_m: Coordinate
    """The robot's x coordinate in the map frame."""
    y_m: Coordinate
    """The robot's y coordinate in the map frame."""
    heading_rad: float | None = None
    """The robot's heading, counter-clockwise from the x axis."""
    error_m: Extent = 0.0
    """Upper bound on the distance between this position and the true one."""
    blocked: Text = ""
    """What blocks the robot, in words; empty if nothing does."""
    measured_unix_s: float | None = None
    """When the pose was measured, in seconds since 1970 by the clock of the peer's machine; null: just now. A pose
    does not replace a newer one that has just arrived. The poses of a robot that is the agent are dropped after
    0.25 s."""


class BodyPath(msgspec.Struct, frozen=True, kw_only=True):
    """The path that a robot which is the agent has planned.

    This message is optional. Repeat it once a second: after 3 s without it, the robot has no path.
    """

    way: Annotated[tuple[Waypoint, ...], msgspec.Meta(max_length=MOST_PATH_POINTS)]
    """The path to the robot's goal, with or without the part that it has driven; empty if it has none."""


class BodyRange(msgspec.Struct, frozen=True, kw_only=True):
    """A range that the robot's radio has measured. Send it at once."""

    range_m: Extent
    """The measured distance."""
    bound_m: Extent
    """The true distance lies in [range_m - bound_m, range_m + bound_m]."""
    to: Name = "agent"
    """The other end of the range: the person (``agent``), or a team member that stands still. If the scenario names its
    persons, give the person's name."""


class BodyLink(msgspec.Struct, frozen=True, kw_only=True):
    """The quality of a radio link.

    This message is optional. Once you have reported a link, report it four times a second, or it counts as broken.
    """

    to: Name
    """The peer at the other end."""
    delivery: Share
    """The share of packets that get through at present."""
    signal_dbm: float | None = None
    """The power with which the robot receives that peer, if its radio reports it. Only values below 0 count, down to
    -130."""


class BodyScan(msgspec.Struct, frozen=True, kw_only=True):
    """One laser scan. This message is optional, but after the first scan the robot needs two a second to drive."""

    x_m: Coordinate
    """The scanner's x coordinate in the map frame, when it measured the first ray."""
    y_m: Coordinate
    """The scanner's y coordinate in the map frame, when it measured the first ray."""
    heading_rad: float
    """The scanner's heading in the map frame, when it measured the first ray."""
    first_rad: float
    """The direction of the first ray, counter-clockwise from the scanner's heading."""
    step_rad: float
    """The angle from each ray to the next."""
    ranges_m: Annotated[tuple[float | None, ...], msgspec.Meta(min_length=1, max_length=10000)]
    """The distance along each ray; null where nothing is within range, and 0 where the measurement failed."""
    sweep: Annotated[tuple[tuple[Coordinate, Coordinate, float], ...], msgspec.Meta(max_length=100)] = ()
    """The scanner's poses (x, y, heading) during the scan, for motion compensation. They are evenly spaced after the
    first ray, and end at the last ray. Empty if the scanner did not move."""
    age_s: Extent | None = None
    """How long ago the oldest ray was measured; null if the sweep has just ended."""
    hides_failures: bool = False
    """Whether the scanner cannot tell a failed ray from one with nothing in range. A range of null or 0 then means only
    that no echo came."""


class BodyBattery(msgspec.Struct, frozen=True, kw_only=True):
    """The state of the robot's battery. If the robot knows its charge, send this message about once a second."""

    charge: Share
    """The state of charge, from 0 (empty) to 1 (full)."""
    endurance_s: Extent | None = None
    """How long the robot can drive with this charge; null: unknown."""
    charging: bool = False
    """Whether the battery is being charged."""


class BodyPressure(msgspec.Struct, frozen=True, kw_only=True):
    """The reading of the base station's barometer.

    If a real person carries a barometer too, send this message at least twice a second.
    """

    pressure_pa: Annotated[float, msgspec.Meta(ge=3e4, le=1.2e5)]
    """The air pressure in pascals."""


class BodyStorey(msgspec.Struct, frozen=True, kw_only=True):
    """The robot's storey. In a building with storeys, your program gets it once a second, and with every change."""

    storey: Text
    """The name of the robot's storey; on stairs, that of the storey at their lower end."""
    stairs_to: Text = ""
    """On stairs, the name of the storey at their upper end; otherwise empty."""


class BodyAdvice(msgspec.Struct, frozen=True, kw_only=True):
    """What a robot that is the agent should do to stay in contact. Its program gets it about ten times a second."""

    what: Literal["go", "slow", "wait", "back"]
    """``go``: go on. ``slow``: drive at half the speed. ``wait``: stop. ``back``: go back."""
    way: tuple[Waypoint, ...] = ()
    """With ``back``, the path to take; empty: the robot retraces its own. With ``wait``, the path to the place where it
    is to wait; empty: here."""
    for_s: Seconds | None = None
    """About how long the robot has to wait; null: unknown, or the advice is not ``wait``."""
    is_at_limit: bool = False
    """True if the advice is ``wait`` because the team reaches no farther. Only turning back will then help."""
    valid_for_s: Seconds
    """The advice is void after this time, unless it has been repeated."""


class BodyWaypoints(msgspec.Struct, frozen=True, kw_only=True):
    """A path to follow, which replaces the previous one. Sent about ten times a second while the robot is to drive."""

    number: Count
    """Increases with every ``waypoints`` and ``stop`` message, also across restarts of the robot's peer. Ignore a
    message whose number is lower than that of one you have obeyed."""
    way: Annotated[tuple[Waypoint, ...], msgspec.Meta(min_length=1)]
    """The next waypoints. Follow the straight lines between them, and stop at the last one."""
    speed_m_s: Extent
    """The maximum speed."""
    valid_for_s: Seconds
    """Stop after this time, unless a newer message has arrived."""


class BodyVelocity(msgspec.Struct, frozen=True, kw_only=True):
    """A velocity command, which replaces the previous one.

    Your program gets it instead of ``waypoints`` if the scenario gives the driver the option ``wheels``.
    """

    number: Count
    """The command's number, from the same counter as ``number`` of ``waypoints``."""
    speed_m_s: float
    """The speed along the heading; below 0 in reverse."""
    turning_rad_s: float
    """The angular velocity, counter-clockwise."""
    valid_for_s: Seconds
    """Brake after this time, unless a newer message has arrived."""


class BodyStop(msgspec.Struct, frozen=True, kw_only=True):
    """Tells the robot to stop as soon as possible, without leaving its path.

    The driver repeats this command for as long as the robot has to stand still.
    """

    number: Count
    """The command's number, from the same counter as ``number`` of ``waypoints``."""


BodyMessage: TypeAlias = (
    BodyPose
    | BodyPath
    | BodyRange
    | BodyLink
    | BodyScan
    | BodyBattery
    | BodyPressure
    | BodyStorey
    | BodyAdvice
    | BodyWaypoints
    | BodyVelocity
    | BodyStop
)

BODY_MESSAGES: dict[str, type[BodyMessage]] = {
    "pose": BodyPose,
    "path": BodyPath,
    "range": BodyRange,
    "link": BodyLink,
    "scan": BodyScan,
    "battery": BodyBattery,
    "pressure": BodyPressure,
    "storey": BodyStorey,
    "advice": BodyAdvice,
    "waypoints": BodyWaypoints,
    "velocity": BodyVelocity,
    "stop": BodyStop,
}
"""The class of each message, by the kind that ends its key."""


def body_key(robot: str, kind: str) -> str:
    """The key expression: ``body/v1/<robot>/<kind>``."""
    return f"body/v1/{robot}/{kind}"
