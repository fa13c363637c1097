"""Messages about ground: what robots hold and claim, and what the leader grants them (docs/motion.md)."""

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
"""A piece of ground: the union of some capsules."""


class Holding(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The leader's summary of one robot's ground."""

    robot: Name
    within: Capsule
    """Contains all ground that the robot holds, and all that it can be granted until a majority has heard a later
    message. A new leader assumes this for a robot that it does not hear."""
    granted: Capsules = ()
    """New ground, which the robot may use from now on; empty if it has claimed none, or none is free."""
    incarnation: Count = 0
    """The process of the robot whose claim ``granted`` answers. Any other process ignores the grant."""
    silent: bool = False
    """True if the robot has not answered the leader for some seconds. It keeps its ground, and is granted no more."""


class Grants(MessageBody, frozen=True, kw_only=True, tag="grants"):
    """The leader's answer to all claims. No two robots hold the same ground.

    A robot takes a grant only while it obeys this leader. It keeps the ground until it reports that it has left.
    """

    traffic = Traffic(
        Urgency.DRIVING, Audience.VOTERS, "the leader",
        "at `control_hz` while a robot claims ground, else twice a second", is_periodic=True,
    )  # fmt: skip

    authority: Authority
    """Its ``sequence`` numbers the ``grants`` messages of one epoch."""
    holdings: Annotated[tuple[Holding, ...], msgspec.Meta(max_length=64)]
    """One for each robot on the roster whose ground no operator has freed. Empty while a new leader waits for
    reports."""


class GroundReport(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """What a peer holds and claims."""

    heard: Authority | None = None
    """The latest ``grants`` message that the peer has taken; null if it has taken none."""
    holds: Capsules = ()
    """All ground that the robot keeps of the grants up to ``heard``, and the ground on which it stands. The leader may
    grant the rest to others. Empty if the robot cannot tell where it will stand; it then keeps all that it had."""
    claim: Annotated[tuple[Point, ...], msgspec.Meta(max_length=32)] = ()
    """The path on which the robot wants to drive next, from its position on; empty if it wants to stand."""
    earlier: Grants | None = None
    """The last ``grants`` of an earlier leader. It is included until the present leader has heard this report."""
    has_forgotten: bool = False
    """True if the peer has restarted and heard no holdings since, so that ``earlier`` proves nothing."""
