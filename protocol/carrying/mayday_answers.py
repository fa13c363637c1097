"""The two texts with which an operator answers a mayday: one acknowledges it, and one ends it.

Both travel on the channel ``mayday``. They name the call by the mission time at which the caller's peer accepted it.
So an answer that a break has delayed never counts for a later call.
"""

from __future__ import annotations

from typing import Final

_ACKNOWLEDGED: Final = "Acknowledged: mayday at "
_ENDED: Final = "Ended: mayday at "


def acknowledgement_of(mayday_at_s: float) -> str:
    """The text which says that an operator has seen the mayday of this mission time."""
    return f"{_ACKNOWLEDGED}{mayday_at_s:.1f} s"


def ending_of(mayday_at_s: float) -> str:
    """The text which says that the emergency of the mayday of this mission time is over."""
    return f"{_ENDED}{mayday_at_s:.1f} s"


def is_answer(text: str) -> bool:
    """Whether a text on the channel ``mayday`` answers a call, and so is no call itself."""
    return text.startswith((_ACKNOWLEDGED, _ENDED))
