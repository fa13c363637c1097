"""Which ranges the set does without.

Every range costs every peer a step of the set, so n peers that see the person would take n² steps a period. A peer that
stands looks from the same side as before, and adds little to what the others have just measured. So where many see the
person, those that stand take turns. A range that is left out can only make the set larger.
"""

from __future__ import annotations

import math
from collections.abc import Collection
from typing import Final

from estimation.measurements.learned_bounds import WINDOW, LearnedBounds
from protocol.messages import Point

MANY: Final = 4
"""With fewer peers that see the person, all ranges count."""

AT_A_TIME: Final = 2
"""Of the others, so many have their turn in each period."""

LATELY: Final = 0xFF
"""Bits of the last eight ranges among the contradictions."""


class RangeTurns:
    """The turns of one peer.

    Args:
        name: of this peer.
        period_s: time between two of its ranges.
        pose_error_m: by how much its pose may waver while it stands.
    """

    def __init__(self, name: str, period_s: float, pose_error_m: float) -> None:
        self._name = name
        self._period_s = period_s
        self._pose_error_m = pose_error_m
        self._anchor: Point = (math.inf, math.inf)
        """Where it measured the last range that counted."""

    def is_spare(self, anchor: Point, seen_by: Collection[str], radios: LearnedBounds, now_s: float) -> bool:
        """Whether the set can do without a new range of this peer. All count while the radios are in doubt.

        Args:
            anchor: where it was measured, metres, map frame.
            seen_by: the peers that have ranged the person lately.
            radios: what the ranges so far tell of the radios.
            now_s: mission time.
        """
        settled = radios.counted >= WINDOW and not radios.contradictions & LATELY
        stands = math.dist(anchor, self._anchor) <= 2.0 * self._pose_error_m
        if settled and stands and len(seen_by) >= MANY and self._name in seen_by:
            first = AT_A_TIME * round(now_s / self._period_s)
            if (sorted(seen_by).index(self._name) - first) % len(seen_by) >= AT_A_TIME:
                return True
        self._anchor = anchor
        return False
