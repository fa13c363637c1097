"""The two texts with which an operator answers a mayday: one acknowledges the call, and the other ends it.

Both texts travel on the channel ``mayday``. They identify the call by its mission time. So an answer that was delayed
by a break of contact is never applied to a later call.
"""

from __future__ import annotations

from typing import Final

_ACKNOWLEDGED: Final = "Acknowledged: mayday at "
_ENDED: Final = "Ended: mayday at "


def acknowledgement_of(mayday_at_s: float) -> str:
    """The text which says that an operator has seen the mayday of this mission time."""
    return f"{_ACKNOWLEDGED}{mayday_at_s:.1f} s"


def ending_of(mayday_at_s: float) -> str:
    """The text which says that an emergency is over. ``mayday_at_s`` is the mission time of its mayday."""
    return f"{_ENDED}{mayday_at_s:.1f} s"


def is_answer(text: str) -> bool:
    """Whether a text on the channel ``mayday`` is an answer to a call, and not a call itself."""
    return text.startswith((_ACKNOWLEDGED, _ENDED))
