"""Who sends each kind of message, how often, to whom, and how urgently.

Each body states that in its class attribute ``traffic``. The buses and the peers that relay go by it
(:mod:`protocol.relaying`), and the page on messages is made from it.
"""

from __future__ import annotations

import math
from enum import Enum, IntEnum
from typing import Final, NamedTuple


class Urgency(IntEnum):
    """A link sends the lower ones first. So a full channel silences them from the last one upward."""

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
    """One kind of message on the network. A peer with a program attached also gets the kinds that this asks for."""

    urgency: Urgency
    audience: Audience
    speakers: str
    rate: str
    """Both are words for the manual."""
    others_s: float = math.inf
    """All other peers get the latest message at this interval; infinite: never."""
    is_periodic: bool = False
    """Whether only the latest message matters: it replaces all earlier ones."""
    stands: bool = False
    """Whether it is repeated at least once a second, so that late joiners hear it soon. Queries get it at once."""
    lasts: bool = False
    """Whether it is not repeated, because each stays true until the next. Its senders answer queries for it."""
    is_operators: bool = False
    """Whether only operators publish it."""


PROGRAMS_S: Final = 0.4
"""A peer that needs a kind only for its programs gets the latest message at this interval, if only that counts."""
