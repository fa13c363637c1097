"""Messages of an acting leader: a voter that directs a part of the team which has no leader.

See docs/design/healing.md.
"""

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
    """The robots' tasks in a network partition that has no elected leader.

    One peer of the partition, the acting leader, plans these tasks. They expire 2 s after they arrive, and never
    override a valid order of an elected leader or an operator. Robots accept them only if all robots of the team have
    laser scanners.
    """

    traffic = Traffic(
        Urgency.LEADING,
        Audience.VOTERS,
        "a partition's acting leader",
        "with every plan, and at least every 0.4 s",
        is_periodic=True,
    )

    sequence: Count
    """Increases with every message of the sender's process."""
    members: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)]
    """The team members whose messages the sender receives, without persons. Only these members obey the sender."""
    tasks: Annotated[tuple[RobotTask, ...], msgspec.Meta(max_length=64)] = ()
    """The robots' tasks. An earlier robot in the list has the right of way. A member without a task stands still."""
    gap: Gap | None = None
    """The break in the chain that the robots are sent to repair; null if there is none."""
    areas: Annotated[tuple[MapArea, ...], msgspec.Meta(max_length=MOST_PART_AREAS)] = ()
    """Obstacles that the partition has found, and that the sender's revision of the map lacks."""


class ActingGrants(MessageBody, frozen=True, kw_only=True, tag="acting_grants"):
    """The areas that are reserved for the robots to drive in, in a network partition that has no elected leader.

    These areas may overlap the areas of robots in another partition.
    """

    traffic = Traffic(
        Urgency.DRIVING,
        Audience.VOTERS,
        "a partition's acting leader",
        "at `control_hz` while a robot requests an area, else twice a second",
        is_periodic=True,
    )

    authority: Authority
    """The sender's name as ``leader``, an ``epoch`` of 0, and a ``sequence`` that increases with each of the sender's
    ``grants`` and ``acting_grants`` messages."""
    holdings: Annotated[tuple[Holding, ...], msgspec.Meta(max_length=64)]
    """One entry for each robot whose messages the sender receives."""
