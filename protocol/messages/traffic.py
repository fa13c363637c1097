"""Describes the traffic of each kind of message: its senders, rate, audience and urgency.

Each body states these in its class attribute ``traffic``. The buses and the peers that relay follow it
(:mod:`protocol.relaying`), and the reference of the messages is made from it.
"""

from __future__ import annotations

import math
from enum import Enum, IntEnum
from typing import Final, NamedTuple


class Urgency(IntEnum):
    """The priority of a message. A link sends lower values first, so a full channel drops the highest ones first."""

    EMERGENCY = 0
    """Maydays, and the operators' orders, such as a stop."""
    VOICE = 1
    """Voice, and the probes that show whether it would arrive."""
    LEADING = 2
    DRIVING = 3
    RANGING = 4
    TEXTS = 5
    REPORTS = 6
    MAPS = 7
    LATEST = 8
    """Users' data of which only the newest message counts."""
    BULK = 9


class Audience(Enum):
    """The peers that need every message of a kind. The value stands in the manual."""

    EVERYBODY = "every peer"
    VOTERS = "base station, robots"
    CLOSE = "the leader, and peers that are near or linked to the sender by the plan"
    ADDRESSEE = "its addressee"
    PERSON = "the person whom it is about"
    BASE = "base station"
    PROGRAMS = "no peer"


class Traffic(NamedTuple):
    """How one kind of message travels. A peer also gets the kinds to which its attached programs subscribe."""

    urgency: Urgency
    audience: Audience
    speakers: str
    """Who publishes the kind, in words for the manual."""
    rate: str
    """How often the kind is published, in words for the manual."""
    others_s: float = math.inf
    """Interval at which the peers outside the audience get the latest message; infinite if they never do."""
    is_periodic: bool = False
    """Whether only the latest message matters: it replaces all earlier ones."""
    stands: bool = False
    """Whether the kind is *standing*: it is repeated at least once a second, and queries get it at once."""
    lasts: bool = False
    """Whether the kind is *lasting*: it is not repeated, and stays true until the next one. Queries get it."""
    is_operators: bool = False
    """Whether only operators publish the kind."""


PROGRAMS_S: Final = 0.4
"""Interval at which a peer gets a periodic kind that only its programs need."""
