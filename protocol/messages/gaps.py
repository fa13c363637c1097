"""What a leader says about a gap in the chain (docs/healing.md)."""

from __future__ import annotations

from typing import Annotated

import msgspec

from protocol.messages.wire_types import Name, Point, Seconds


class SilentRobot(msgspec.Struct, frozen=True, kw_only=True):
    """A robot that should be heard, and is not."""

    robot: Name
    position: Point
    """Where it was last heard."""


class Sighting(msgspec.Struct, frozen=True, kw_only=True):
    """What a robot's scanner shows on the last ground of a teammate that is unheard."""

    robot: Name
    position: Point | None
    """Where something stands there; null if all of that ground is free."""


class Gap(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A gap between the sender's part of the team and the rest of a chain, and what is done about it."""

    position: Point
    """The position beyond the gap to which the sender's part needs a link."""
    silent: Annotated[tuple[SilentRobot, ...], msgspec.Meta(max_length=64)] = ()
    """Empty if the two parts have only lost their link."""
    closers: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] = ()
    """The robots that drive to close the gap, the one nearest to it first."""
    closes_in_s: Seconds | None = None
    """About how long they need; null if the robots seem too few."""
    is_assumed: bool = False
    """True if the closers are beyond the gap, so that the sender only assumes what they do."""
    agents: Annotated[tuple[Name, ...], msgspec.Meta(max_length=8)] = ()
    """The persons whom the gap cuts off."""
