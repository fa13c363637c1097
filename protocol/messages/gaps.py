"""What a leader says about a gap in the chain (docs/healing.md)."""

from __future__ import annotations

from typing import Annotated

import msgspec

from protocol.messages.wire_types import Name, Point, Seconds


class SilentRobot(msgspec.Struct, frozen=True, kw_only=True):
    """A robot whose messages should arrive, but do not."""

    robot: Name
    position: Point
    """The robot's last reported position."""


class Sighting(msgspec.Struct, frozen=True, kw_only=True):
    """What a robot's scanner shows in the last reserved area of an unreachable teammate."""

    robot: Name
    position: Point | None
    """The position of an object in that area; null if the whole area is free."""


class Gap(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A gap between the sender's partition and the rest of a chain, and what is done about it."""

    position: Point
    """The position beyond the gap to which the sender's partition needs a link."""
    silent: Annotated[tuple[SilentRobot, ...], msgspec.Meta(max_length=64)] = ()
    """The robots that have fallen silent. Empty if the two partitions have only lost their link."""
    closers: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] = ()
    """The robots that drive to close the gap, the one nearest to it first."""
    closes_in_s: Seconds | None = None
    """About how long the ``closers`` need; null if the robots seem too few."""
    is_assumed: bool = False
    """True if the robots that close the gap are beyond the gap, so that the sender only assumes what they do."""
    agents: Annotated[tuple[Name, ...], msgspec.Meta(max_length=8)] = ()
    """The persons whom the gap cuts off."""
