"""Finds the direct neighbours in a batman-adv mesh, and the delivery ratio of the link from each neighbour.

Each node announces itself once in each interval, by a broadcast that is not retransmitted. The kernel's table says when
each neighbour was last heard. It keeps a lost neighbour for minutes. The gaps between the times at which a neighbour
was heard give the link's delivery ratio. The table's ``tq`` is of no use for this purpose, because it rates a whole
route, and changes too slowly for a moving robot.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Mapping
from itertools import pairwise
from typing import Final

GONE: Final = 2.5
"""A node that has not been heard for this many intervals is no longer a neighbour."""

COUNTED: Final = 8.5
"""Number of intervals over which the delivery is counted."""

SAME: Final = 0.4
"""Greatest difference, in intervals, between two times that belong to the same announcement."""


class Announcements:
    """Counts the announcements of the neighbours.

    Args:
        interval_s: time between two announcements of a node. The table must be read more often.
    """

    def __init__(self, interval_s: float) -> None:
        self.interval_s = interval_s
        self._heard_s: dict[str, deque[float]] = {}
        self._began_s: float | None = None

    def note(self, silences_s: Mapping[str, float], now_s: float) -> dict[str, float] | None:
        """Process the table, which maps each address to the time since it was last heard.

        Returns address → delivery ratio of each neighbour; None during the first intervals.
        """
        self._began_s = now_s if self._began_s is None else self._began_s
        self._heard_s = {address: self._heard_s.get(address, deque()) for address in silences_s}
        shares = {}
        for address, times_s in self._heard_s.items():
            heard_s = now_s - silences_s[address]
            if not times_s or heard_s > times_s[-1] + SAME * self.interval_s:
                times_s.append(heard_s)
            while times_s[0] < times_s[-1] - COUNTED * self.interval_s:
                times_s.popleft()
            if len(times_s) > 1 and silences_s[address] <= GONE * self.interval_s:  # one announcement may be luck
                sent = sum(max(round((later - one) / self.interval_s), 1) for one, later in pairwise(times_s))
                shares[address] = (len(times_s) - 1) / sent
        return shares if now_s >= self._began_s + GONE * self.interval_s else None
