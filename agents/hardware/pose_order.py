"""Prevents a pose that arrives out of order from replacing a newer pose."""

from __future__ import annotations

from typing import Final

NEWER_COUNTS_S: Final = 0.25
"""Time for which a stored pose blocks poses with earlier stamps, from its arrival on. Afterwards any stamp is accepted,
because a robot's clock may have been set back."""


def is_overtaken(stamp_s: float, heard_s: float, kept_stamp_s: float, kept_heard_s: float) -> bool:
    """Whether a pose is older than the stored pose. Stamps use the robot's clock, and arrivals this host's clock."""
    return stamp_s < kept_stamp_s and heard_s <= kept_heard_s + NEWER_COUNTS_S
