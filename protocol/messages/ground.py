"""Messages about reserved areas: what robots hold and claim, and what the leader grants them.

See docs/design/motion.md.
"""

from __future__ import annotations

from typing import Annotated, TypeAlias

import msgspec

from protocol.messages.leading import Authority
from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import Coordinate, Count, Extent, InLayers, MessageBody, Name, Point

Capsule: TypeAlias = Annotated[tuple[Coordinate, Coordinate, Coordinate, Coordinate, Extent], InLayers(5, ((0,), (2,)))]
"""All positions within a radius of a segment: x and y of one end, x and y of the other, and the radius, in metres.
In a building, the numbers of both ends' storeys or stairs follow."""

Capsules: TypeAlias = Annotated[tuple[Capsule, ...], msgspec.Meta(max_length=64)]
"""An area that is reserved for a robot: the union of some line segments, each inflated by a radius."""


class Holding(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The area that the leader has reserved for one robot. Other robots keep out of it, so that they cannot collide."""

    robot: Name
    """The robot's name."""
    within: Capsule
    """An outer bound on the robot's reserved area, including all that the leader may add before a majority of the team
    has received a later message. A new leader that cannot reach the robot keeps other robots out of this bound."""
    granted: Capsules = ()
    """The newly reserved area, in which the robot may drive from now on; empty if the robot has requested none, or none
    is free."""
    incarnation: Count = 0
    """The number of the robot's process that has requested the area. After a restart, the robot ignores the grant."""
    silent: bool = False
    """True if the robot has not answered the leader for some seconds. It keeps its reserved area, and is granted no
    more."""


class Grants(MessageBody, frozen=True, kw_only=True, tag="grants"):
    """The areas that the leader reserves for the robots to drive in. The areas of two robots never overlap.

    A robot accepts a grant only while it obeys this leader. The area stays reserved until the robot reports that it has
    left the area.
    """

    traffic = Traffic(
        Urgency.DRIVING,
        Audience.VOTERS,
        "the leader",
        "at `control_hz` while a robot requests an area, else twice a second",
        is_periodic=True,
    )

    authority: Authority
    """The leader that reserves the areas, its term, and the number of this ``grants`` message in that term."""
    holdings: Annotated[tuple[Holding, ...], msgspec.Meta(max_length=64)]
    """The reserved area of each robot, except robots that an operator has reported as carried away. Empty while a new
    leader waits for the robots to report their areas."""


class GroundReport(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The area that is reserved for a peer, and the path for which the peer requests a further area."""

    heard: Authority | None = None
    """The latest ``grants`` message that the peer has accepted; null if it has accepted none."""
    holds: Capsules = ()
    """The area that the robot keeps reserved: its footprint, and what it still needs of the grants up to the one in
    ``heard``. The leader may give the rest to other robots. Empty if the robot cannot tell where it will stop; it then
    keeps its whole area."""
    claim: Annotated[tuple[Point, ...], msgspec.Meta(max_length=32)] = ()
    """The path on which the robot wants to drive next, from its position on; empty if it wants to stand still."""
    earlier: Grants | None = None
    """The last reservations that an earlier leader has published. The peer passes them on until the present leader has
    received them."""
    has_forgotten: bool = False
    """True if the peer has restarted, and has received no reservations since. An earlier leader may then have reserved
    areas that the field ``earlier`` lacks."""
