"""Messages between a robot's peer and the program that drives the robot (docs/drivers.md).

They are never sent to the team, and have no envelope: the key names the robot and the kind.
"""

from __future__ import annotations

from typing import Annotated, Final, TypeAlias

import msgspec

from protocol.messages.wire_types import Coordinate, Count, Extent, Name, Seconds, Share, Text

MOST_RAYS: Final = 10000
"""Of one scan."""

Waypoint: TypeAlias = tuple[Coordinate, Coordinate]
"""A position (x, y) in metres, in the map frame. In a building, it is on the robot's own storey or stairs."""


class BodyPose(msgspec.Struct, frozen=True, kw_only=True):
    """The robot's pose. Send it at least ten times a second: after one second without it, the robot counts as lost."""

    x_m: Coordinate
    y_m: Coordinate
    heading_rad: float | None = None
    """Counter-clockwise from the x axis."""
    error_m: Extent = 0.0
    """Upper bound on the distance between this position and the true one."""
    blocked: Text = ""
    """What blocks the robot, in words; empty if nothing does."""


class BodyRange(msgspec.Struct, frozen=True, kw_only=True):
    """A range that the robot's radio has measured. Send it at once."""

    range_m: Extent
    bound_m: Extent
    """The true distance lies in [range_m - bound_m, range_m + bound_m]."""
    to: Name = "agent"
    """The other end of the range: the person (``agent``), or a team member that stands still. In a crew, give the
    person's name."""


class BodyLink(msgspec.Struct, frozen=True, kw_only=True):
    """The quality of a radio link. Optional. Send it four times a second: without it, the link counts as broken."""

    to: Name
    """The peer at the other end."""
    delivery: Share
    """The share of packets that get through at present."""
    signal_dbm: float | None = None
    """The power with which the robot receives that peer, if its radio reports it. Only values below 0 count, down to
    -130."""


class BodyScan(msgspec.Struct, frozen=True, kw_only=True):
    """One sweep of a laser scanner. Optional. Once scans have begun, the robot needs two a second to drive."""

    x_m: Coordinate
    y_m: Coordinate
    heading_rad: float
    """The scanner's pose at the first ray."""
    first_rad: float
    """The direction of the first ray, counter-clockwise from that heading."""
    step_rad: float
    """The angle from each ray to the next."""
    ranges_m: Annotated[tuple[float | None, ...], msgspec.Meta(min_length=1, max_length=10000)]
    """The distance along each ray; null where nothing is within range, and 0 where the measurement failed."""
    sweep: Annotated[tuple[tuple[Coordinate, Coordinate, float], ...], msgspec.Meta(max_length=100)] = ()
    """x, y and heading of the scanner at later rays, evenly spread, and the last at the last ray. Empty if the scanner
    did not move."""
    age_s: Extent | None = None
    """How long ago the oldest ray was measured; null if the sweep has just ended."""
    hides_failures: bool = False
    """Whether the scanner cannot tell a failed ray from one with nothing in range. Null and 0 then mean either."""


class BodyBattery(msgspec.Struct, frozen=True, kw_only=True):
    """The robot's battery. Optional. Send it about once a second."""

    charge: Share
    """0: empty; 1: full."""
    endurance_s: Extent | None = None
    """How long the robot can drive with this charge; null: unknown."""
    charging: bool = False


class BodyPressure(msgspec.Struct, frozen=True, kw_only=True):
    """What the base station's barometer reads. Only if a real person has one, too. Send it at least twice a second."""

    pressure_pa: Annotated[float, msgspec.Meta(ge=3e4, le=1.2e5)]


class BodyStorey(msgspec.Struct, frozen=True, kw_only=True):
    """Where in a building the robot is. Sent with every change, and once a second; never on a single floor."""

    storey: Text
    """The name of its storey; on stairs, of the one at their foot."""
    stairs_to: Text = ""
    """On stairs, the name of the storey at their head; else empty."""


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
    """A velocity, which replaces the previous command. Sent instead of ``waypoints`` if the driver has ``wheels``."""

    number: Count
    """The command's number, from the same counter as ``number`` of ``waypoints``."""
    speed_m_s: float
    """The speed along the heading; below 0 in reverse."""
    turning_rad_s: float
    """Counter-clockwise."""
    valid_for_s: Seconds
    """Brake after this time, unless a newer message has arrived."""


class BodyStop(msgspec.Struct, frozen=True, kw_only=True):
    """Stop as soon as possible, without leaving the path. Repeated while the robot is to stand still."""

    number: Count
    """The command's number, from the same counter as ``number`` of ``waypoints``."""


BodyMessage: TypeAlias = (
    BodyPose
    | BodyRange
    | BodyLink
    | BodyScan
    | BodyBattery
    | BodyPressure
    | BodyStorey
    | BodyWaypoints
    | BodyVelocity
    | BodyStop
)

BODY_MESSAGES: dict[str, type[BodyMessage]] = {
    "pose": BodyPose,
    "range": BodyRange,
    "link": BodyLink,
    "scan": BodyScan,
    "battery": BodyBattery,
    "pressure": BodyPressure,
    "storey": BodyStorey,
    "waypoints": BodyWaypoints,
    "velocity": BodyVelocity,
    "stop": BodyStop,
}
"""Kind, which ends the key, → message."""


def body_key(robot: str, kind: str) -> str:
    """The key expression: ``body/v1/<robot>/<kind>``."""
    return f"body/v1/{robot}/{kind}"
