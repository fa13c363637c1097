"""Decides which ranges are *spare*: the feasible set leaves them out, to save processor time.

Every peer updates its set once for every range. So n peers that see the person would make n² updates a period. A peer
that stands still measures from the same side as before, and adds little to what the others have just measured. So where
many peers see the person, the standing peers take turns. A range that is left out can only make the set larger.
"""

from __future__ import annotations

import math
from collections.abc import Collection
from typing import Final

from estimation.measurements.learned_bounds import WINDOW, LearnedBounds
from protocol.messages import Point

LEAST_PEERS: Final = 4
"""Peers take turns only if at least this many see the person."""

AT_A_TIME: Final = 2
"""Number of peers that have their turn in each period."""

RECENT_MASK: Final = 0xFF
"""Bit mask of the last eight ranges in ``LearnedBounds.contradictions``."""


class RangeTurns:
    """The turns of one peer.

    Args:
        name: of this peer.
        period_s: time between two of its ranges.
        pose_error_m: by how much its pose estimate may vary while it stands still.
    """

    def __init__(self, name: str, period_s: float, pose_error_m: float) -> None:
        self._name = name
        self._period_s = period_s
        self._pose_error_m = pose_error_m
        self._anchor: Point = (math.inf, math.inf)
        """Where this peer measured its last range that was not spare."""

    def is_spare(self, anchor: Point, seen_by: Collection[str], radios: LearnedBounds, now_s: float) -> bool:
        """Whether a new range of this peer is spare. No range is spare while the radios' errors are uncertain.

        Args:
            anchor: where it was measured, metres, map frame.
            seen_by: the peers that have ranged the person lately.
            radios: what the ranges so far tell of the radios.
            now_s: mission time.
        """
        settled = radios.counted >= WINDOW and not radios.contradictions & RECENT_MASK
        stands = math.dist(anchor, self._anchor) <= 2.0 * self._pose_error_m
        if settled and stands and len(seen_by) >= LEAST_PEERS and self._name in seen_by:
            first = AT_A_TIME * round(now_s / self._period_s)
            if (sorted(seen_by).index(self._name) - first) % len(seen_by) >= AT_A_TIME:
                return True
        self._anchor = anchor
        return False
