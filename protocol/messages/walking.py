"""Messages on how a person walks: their steps, and the track that the team makes of them (docs/design/locating.md)."""

from __future__ import annotations

from typing import Annotated, Final

import msgspec

from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import Coordinate, Count, Extent, MessageBody

MOST_MARKS: Final = 32
"""Most marks in one message ``steps``."""


class StepMark(msgspec.Struct, frozen=True, array_like=True):
    """A point of the path that a person's steps add up to, as a list of its fields. Each field is a total."""

    time_s: Coordinate
    """Mission time by the sender's clock."""
    x_m: Coordinate
    """Along the x axis of the sender's own frame, for a person with an average stride. That is not the map frame."""
    y_m: Coordinate
    """The same along the y axis of the sender's own frame."""
    grips: Count = 0
    """How often the direction of that frame has become uncertain, because the phone was tilted or its readings
    paused."""
    dark_s: Extent = 0.0
    """For how long the phone has given no readings. The person may have walked anywhere meanwhile."""


class Steps(MessageBody, frozen=True, kw_only=True, tag="steps"):
    """The path that the sender has walked by its own steps. It guides the track, and never narrows the region."""

    traffic = Traffic(
        Urgency.RANGING,
        Audience.VOTERS,
        "a person with steps",
        "twice a second while they walk, else once",
        is_periodic=True,
    )

    marks: Annotated[tuple[StepMark, ...], msgspec.Meta(min_length=1, max_length=MOST_MARKS)]
    """The corners and rests of the path since ``track.stepped_s`` of the last ``estimate``, the oldest first. So the
    first message after a break tells all that has happened meanwhile."""
    sent_s: Coordinate
    """When the message was sent, by the clock of the marks."""
    count: Count = 0
    """The number of steps so far."""
    has_north: bool = False
    """Whether a compass keeps the y axis of the sender's frame pointing north."""
