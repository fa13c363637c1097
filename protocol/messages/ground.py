"""Messages about reserved areas: what robots hold and claim, and what the leader grants them (docs/motion.md)."""

from __future__ import annotations

from typing import Annotated, TypeAlias

import msgspec

from protocol.messages.leading import Authority
from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import Coordinate, Count, Extent, InLayers, MessageBody, Name, Point

Capsule: TypeAlias = Annotated[tuple[Coordinate, Coordinate, Coordinate, Coordinate, Extent], InLayers(5, ((0,), (2,)))]
"""All positions within a radius of a segment: x and y of one end, x and y of the other, and the radius, in metres.
Each end has its own layer."""

Capsules: TypeAlias = Annotated[tuple[Capsule, ...], msgspec.Meta(max_length=64)]
"""A reserved area, as the union of some capsules."""


class Holding(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The leader's summary of the area that is reserved for one robot."""

    robot: Name
    within: Capsule
    """A capsule around the robot's reserved area, and around all that the robot can be granted until a majority has
    received a later message. A new leader keeps this capsule reserved for a robot that it cannot reach."""
    granted: Capsules = ()
    """The newly reserved area, in which the robot may drive from now on; empty if the robot has requested none, or none
    is free."""
    incarnation: Count = 0
    """The process of the robot whose claim ``granted`` answers. Any other process ignores the grant."""
    silent: bool = False
    """True if the robot has not answered the leader for some seconds. It keeps its reserved area, and is granted no
    more."""


class Grants(MessageBody, frozen=True, kw_only=True, tag="grants"):
    """The areas that the leader reserves for the robots to drive in. The areas of two robots never overlap.

    A robot accepts a grant only while it obeys this leader. The area stays reserved until the robot reports that it has
    left the area.
    """

    traffic = Traffic(
        Urgency.DRIVING, Audience.VOTERS, "the leader",
        "at `control_hz` while a robot requests an area, else twice a second", is_periodic=True,
    )  # fmt: skip

    authority: Authority
    """Its ``sequence`` numbers the ``grants`` messages of one epoch."""
    holdings: Annotated[tuple[Holding, ...], msgspec.Meta(max_length=64)]
    """One entry for each robot of the team whose reserved area no operator has freed. Empty while a new leader waits
    for reports."""


class GroundReport(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The area that is reserved for a peer, and the path for which the peer requests a further area."""

    heard: Authority | None = None
    """The latest ``grants`` message that the peer has accepted; null if it has accepted none."""
    holds: Capsules = ()
    """The part of its granted areas that the robot still needs, as of the message ``heard``, and the area that its body
    covers. The leader may grant the rest to others. Empty if the robot cannot tell where it will stop; it then keeps
    all that it had."""
    claim: Annotated[tuple[Point, ...], msgspec.Meta(max_length=32)] = ()
    """The path on which the robot wants to drive next, from its position on; empty if it wants to stand still."""
    earlier: Grants | None = None
    """The last ``grants`` of an earlier leader. It is included until the present leader has received this report."""
    has_forgotten: bool = False
    """True if the peer has restarted and has received no ``holdings`` since, so that ``earlier`` proves nothing."""
