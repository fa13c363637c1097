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
    """The tasks of the robots in a partition that has no elected leader. They expire 2 s after they arrive.

    They never override a ``deployment`` that is in force, nor an operator's order. Only a team whose robots all have
    scanners accepts them.
    """

    traffic = Traffic(
        Urgency.LEADING, Audience.VOTERS, "an acting leader", "with every plan, and at least every 0.4 s",
        is_periodic=True,
    )  # fmt: skip

    sequence: Count
    """Increases with every message of the sender's process."""
    members: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)]
    """The voters whose messages the sender receives. No other voter obeys the sender."""
    tasks: Annotated[tuple[RobotTask, ...], msgspec.Meta(max_length=64)] = ()
    """The robots' tasks. An earlier robot in the list has the right of way. A member without a task stands still."""
    gap: Gap | None = None
    areas: Annotated[tuple[MapArea, ...], msgspec.Meta(max_length=MOST_PART_AREAS)] = ()
    """Obstacles that the partition has found, and that the sender's revision of the map lacks."""


class ActingGrants(MessageBody, frozen=True, kw_only=True, tag="acting_grants"):
    """The areas that an acting leader reserves for the robots of its partition. Other partitions may overlap them."""

    traffic = Traffic(Urgency.DRIVING, Audience.VOTERS, "an acting leader", "as `grants`", is_periodic=True)

    authority: Authority
    """Its ``leader`` is the sender, and its ``epoch`` is 0. Its ``sequence`` increases with every message of the sender
    about reserved areas, also across its terms as the leader."""
    holdings: Annotated[tuple[Holding, ...], msgspec.Meta(max_length=64)]
    """One entry for each robot whose messages the sender receives."""
