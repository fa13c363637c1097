"""Grades signals for the console's curves and the phone's meter, with the margins that the team itself uses."""

from __future__ import annotations

from typing import Final

import msgspec

from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB
from agents.belief.links.team_links import VOID_S

STRONG_DB: Final = 2.0 * AMPLE_DB
"""The margin for the meter's last bar. Without that bar, the meter would stay full until the team warns."""


class SignalScale(msgspec.Struct, frozen=True, kw_only=True):
    """How a page reads the signals of the message ``links``."""

    sensitivity_dbm: float
    steps_dbm: tuple[float, ...]
    """Thresholds in rising order. Any signal has one bar, and one more for each threshold that it reaches."""
    void_s: float
    """Age at which a report expires."""

    @classmethod
    def of(cls, sensitivity_dbm: float) -> SignalScale:
        """Return the scale for radios with this sensitivity."""
        steps_dbm = tuple(sensitivity_dbm + margin_db for margin_db in (FAILING_DB, GOOD_DB, AMPLE_DB, STRONG_DB))
        return cls(sensitivity_dbm=sensitivity_dbm, steps_dbm=steps_dbm, void_s=VOID_S)
