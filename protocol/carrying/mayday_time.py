"""Dates a mayday that has waited for the caller's peer, for example while that peer restarted.

The sender states the mission time of the call in zenoh's encoding of the message, so the text stays the caller's own.
"""

from __future__ import annotations

import re
from typing import Final

_PREFIX: Final = "text/plain;at_s="

APART_S: Final = 0.1
"""Least time between a dated call and the call before it. An answer names its call by tenths of seconds."""


def encoding_of(at_s: float) -> str:
    """The encoding of a mayday that was called at this mission time."""
    return f"{_PREFIX}{at_s:.3f}"


def date_mayday(encoding: str, previous_s: float, now_s: float) -> float:
    """The mission time of a mayday that a peer accepts now. It is never before the peer's previous mayday."""
    stated = re.fullmatch(rf"{_PREFIX}(\d+(?:\.\d+)?)", encoding)
    return now_s if stated is None else min(max(float(stated[1]), previous_s + APART_S), now_s)
