"""Dates a text or a mayday that has waited for the sender's peer, for example while that peer restarted.

The sender states the mission time of writing in zenoh's encoding of the message, so the text stays the sender's own.
"""

from __future__ import annotations

import re
from typing import Final

_PREFIX: Final = "text/plain;at_s="

APART_S: Final = 0.1
"""Least time between a dated text and the text before it. An answer names its mayday by tenths of seconds."""


def encoding_of(at_s: float) -> str:
    """The encoding of a text that was written at this mission time."""
    return f"{_PREFIX}{at_s:.3f}"


def date_text(encoding: str, previous_s: float, now_s: float) -> float:
    """The mission time of a text that a peer accepts now. It is never before the previous text of its channel."""
    stated = re.fullmatch(rf"{_PREFIX}(\d+(?:\.\d+)?)", encoding)
    return now_s if stated is None else min(max(float(stated[1]), previous_s + APART_S), now_s)
