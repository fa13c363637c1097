"""Keeps a pose that was overtaken on its way from replacing a newer one."""

from __future__ import annotations

from typing import Final

NEWER_COUNTS_S: Final = 0.25
"""The newer pose wins for this time after its arrival. Then any stamp counts, since a robot's clock may be set back."""


def is_overtaken(stamp_s: float, heard_s: float, kept_stamp_s: float, kept_heard_s: float) -> bool:
    """Whether a pose was measured before the one that is kept. Stamps are by the robot's clock, arrivals by ours."""
    return stamp_s < kept_stamp_s and heard_s <= kept_heard_s + NEWER_COUNTS_S
