"""Messages of an acting leader: a voter that directs a part of the team which has no leader (docs/healing.md)."""

from __future__ import annotations

from typing import Annotated, Final

import msgspec

from protocol.messages.gaps import Gap
from protocol.messages.ground import Holding
from protocol.messages.leading import Authority
from protocol.messages.mapping import MapArea
from protocol.messages.moving import RobotTask
from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import Count, MessageBody, Name

MOST_PART_AREAS: Final = 24


class ActingTasks(MessageBody, frozen=True, kw_only=True, tag="acting_tasks"):
    """The tasks of the robots in a part that has no leader. They expire 2 s after they arrive.

    They never override a ``deployment`` that is in force, nor an operator's order. Only a team whose robots all have
    scanners takes them.
    """

    traffic = Traffic(
        Urgency.LEADING, Audience.VOTERS, "an acting leader", "with every plan, and at least every 0.4 s",
        is_periodic=True,
    )  # fmt: skip

    sequence: Count
    """Increases with every message of the sender's process."""
    members: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)]
    """The voters that the sender hears. No other voter follows it."""
    tasks: Annotated[tuple[RobotTask, ...], msgspec.Meta(max_length=64)] = ()
    """By falling right of way. A member without a task holds."""
    gap: Gap | None = None
    areas: Annotated[tuple[MapArea, ...], msgspec.Meta(max_length=MOST_PART_AREAS)] = ()
    """Obstacles that the part has found, and that the sender's revision of the map lacks."""


class ActingGrants(MessageBody, frozen=True, kw_only=True, tag="acting_grants"):
    """An acting leader's answer to the claims of its members. Robots of other parts may hold the same ground."""

    traffic = Traffic(Urgency.DRIVING, Audience.VOTERS, "an acting leader", "as `grants`", is_periodic=True)

    authority: Authority
    """Its ``leader`` is the sender, and its ``epoch`` is 0. Its ``sequence`` increases with every message of the sender
    about ground, also across its terms as the leader."""
    holdings: Annotated[tuple[Holding, ...], msgspec.Meta(max_length=64)]
    """One for each robot that the sender hears."""
