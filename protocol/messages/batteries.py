"""Messages on batteries: what each robot has left, and what the leader does about it (docs/reference/batteries.md).

A team without batteries sends neither.
"""

from __future__ import annotations

from typing import Annotated, Literal, TypeAlias

import msgspec

from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import Count, Extent, MessageBody, Name, Point, Seconds, Share, Text

Duty: TypeAlias = Literal["in_use", "being_relieved", "going_home", "charging", "ready", "empty"]
"""Where a robot is in its cycle of working and charging."""


class BatteryReport(MessageBody, frozen=True, kw_only=True, tag="battery"):
    """The sender's battery. A robot whose driver does not report its charge sends no such message."""

    traffic = Traffic(
        Urgency.REPORTS,
        Audience.VOTERS,
        "robots that know their charge",
        "once a second",
        others_s=1.0,
        is_periodic=True,
        stands=True,
    )

    charge: Share
    """The state of charge, from 0 (empty) to 1 (full)."""
    endurance_s: Extent | None = None
    """How long the robot can drive with this charge; null: unknown."""
    charging: bool = False
    """Whether the battery is being charged."""
    full_in_s: Seconds | None = None
    """How long the robot would have to charge until it is full; null: unknown."""


class RobotDuty(msgspec.Struct, frozen=True, kw_only=True):
    """One robot's battery as last reported to the leader, and what the leader does about it."""

    robot: Name
    """The robot's name."""
    charge: Share
    """The state of charge, from 0 (empty) to 1 (full)."""
    endurance_s: Extent | None = None
    """How long the robot can drive with its charge; null: unknown."""
    duty: Duty
    """``in_use``: the planner uses the robot. ``being_relieved``: it keeps its relay position until another robot has
    taken over. ``going_home``: it drives to the base station. ``charging``: it stands there and is not used. ``ready``:
    it stands there, and the planner may use it. ``empty``: it cannot drive."""
    home_s: Seconds | None = None
    """How long the robot would drive to the base station; null: no path is known."""
    place: Point | None = None
    """Where the robot is to charge; null unless it is being relieved, goes home or charges."""


class ReliefReport(MessageBody, frozen=True, kw_only=True, tag="relief"):
    """Which robots are charging, and how long the team's batteries can sustain the present chain."""

    traffic = Traffic(
        Urgency.REPORTS,
        Audience.VOTERS,
        "the leader or an acting leader, if a robot knows its charge",
        "once a second",
        others_s=1.0,
        is_periodic=True,
        stands=True,
    )

    epoch: Count
    """The number of the leader's term."""
    robots: Annotated[tuple[RobotDuty, ...], msgspec.Meta(max_length=64)]
    """The robots that have reported their charge, in the order in which ``mission.json`` lists them."""
    outlook: Literal["for_good", "limited", "unknown"]
    """``for_good``: the robots charge as fast as their present work drains them. ``limited``: a relay will have to
    leave with no robot to replace it. ``unknown``: an endurance or a charging time is unknown. The estimate assumes
    that the relay positions stay as they are."""
    lasts_s: Seconds | None = None
    """With ``limited``, about how long it takes until a relay has to leave with no robot to replace it."""
    text: Text
    """How long the batteries can sustain the chain, in words."""
