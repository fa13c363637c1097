"""Keeps a pose that arrives out of order from replacing a newer one."""

from __future__ import annotations

from typing import Final

NEWER_COUNTS_S: Final = 0.25
"""Time after its arrival for which the newer pose wins. Then any stamp counts, because a robot's clock may be set
back."""


def is_overtaken(stamp_s: float, heard_s: float, kept_stamp_s: float, kept_heard_s: float) -> bool:
    """Whether a pose was measured before the kept one. Stamps are by the robot's clock, arrivals by this host's."""
    return stamp_s < kept_stamp_s and heard_s <= kept_heard_s + NEWER_COUNTS_S
