"""The parts of a leader's messages that describe a gap in the chain (docs/design/healing.md)."""

from __future__ import annotations

from typing import Annotated

import msgspec

from protocol.messages.wire_types import Name, Point, Seconds


class SilentRobot(msgspec.Struct, frozen=True, kw_only=True):
    """A robot whose messages should arrive, but do not."""

    robot: Name
    """The robot's name."""
    position: Point
    """The robot's last reported position."""


class Sighting(msgspec.Struct, frozen=True, kw_only=True):
    """What a robot's scanner shows in the last reserved area of an unreachable teammate."""

    robot: Name
    """The name of the unreachable teammate."""
    position: Point | None
    """The position of an object in the teammate's last reserved area; null if the whole area is free."""


class Gap(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A break in the chain of relays, and how the robots repair it."""

    position: Point
    """The position on the far side of the break to which the sender's side needs a link."""
    silent: Annotated[tuple[SilentRobot, ...], msgspec.Meta(max_length=64)] = ()
    """The robots whose messages have stopped. Empty if the two sides of the break have only lost their link."""
    closers: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] = ()
    """The robots that drive to repair the break in the chain, the nearest first."""
    closes_in_s: Seconds | None = None
    """The estimated time until the chain is repaired; null if the robots seem too few for that."""
    is_assumed: bool = False
    """True if the repairing robots are on the far side of the break, so that the sender can only assume what they
    do."""
    agents: Annotated[tuple[Name, ...], msgspec.Meta(max_length=8)] = ()
    """The persons whom the break cuts off from the base station."""
