"""What the round trips of a link tell: when an answer is late, and how much may be under way.

A radio that cannot send at once keeps frames in a queue, in which nothing urgent can overtake. That shows as a longer
round trip. So the window shrinks until the queue is short again, and the rest waits where it is sorted by urgency.

Sources: the timer follows RFC 6298, and the window LEDBAT, RFC 6817.
"""

from __future__ import annotations

import math
from typing import Final

from protocol.relaying.frames import CONTENT_BYTES

QUEUE_S: Final = 0.03
"""The delay that a queue may add to a round trip."""

LEAST_BYTES = CONTENT_BYTES // 8
FIRST_BYTES = 12 * CONTENT_BYTES
MOST_BYTES = 24 * CONTENT_BYTES
"""The window: its least, its first and its greatest size. One that is less than a frame makes the link pause."""

REMEMBERED_S: Final = 20.0
"""The least round trip counts for between one and two times this long."""

LONGER_S: Final = 1.0
"""A round trip that the least window has not shortened for this long is no queue: the way has become longer."""

SLACK_S: Final = 0.012
"""An answer may be this much later than usual before the link asks again."""


class RoundTrips:
    """The timing of one link. Times are seconds."""

    def __init__(self) -> None:
        self.window_bytes: float = FIRST_BYTES
        self.is_free = True
        """Whether the channel has hardly any queue."""
        self.usual_s = 0.005
        self._spread_s = 0.002
        self.patience_s = self.usual_s + SLACK_S
        """An answer that the neighbour gives at once is late after this time."""
        self._latest_s = self._before_s = 0.0
        self._least_s = self._least_before_s = math.inf
        self._tight_s = math.inf
        self._tight_least_s = math.inf
        """Since when the window is at its least in vain, and the least round trip since then."""
        self._forgets_s = self._shrinks_s = -math.inf

    def note(self, round_trip_s: float, confirmed_bytes: int, now_s: float) -> None:
        """Take a round trip, without the time for which the neighbour has held its answer."""
        self._spread_s += 0.25 * (abs(round_trip_s - self.usual_s) - self._spread_s)
        self.usual_s += 0.125 * (round_trip_s - self.usual_s)
        self.patience_s = self.usual_s + max(4.0 * self._spread_s, SLACK_S)
        if now_s >= self._forgets_s:
            self._least_before_s = self._least_s
            self._least_s = math.inf
            self._forgets_s = now_s + REMEMBERED_S
        self._least_s = min(self._least_s, round_trip_s)
        # The least of three stands for the present, as a busy host delays some by itself.
        present_s = min(round_trip_s, self._latest_s, self._before_s)
        self._latest_s, self._before_s = round_trip_s, self._latest_s
        queue_s = present_s - min(self._least_s, self._least_before_s)
        if self.window_bytes > LEAST_BYTES or queue_s <= QUEUE_S:
            self._tight_s = now_s
            self._tight_least_s = math.inf
        else:
            self._tight_least_s = min(self._tight_least_s, round_trip_s)
            if now_s >= self._tight_s + LONGER_S:
                self._least_s = self._least_before_s = self._tight_least_s
                self._tight_s = now_s
                self._tight_least_s = math.inf
        self.is_free = queue_s <= 0.5 * QUEUE_S
        if queue_s <= QUEUE_S:
            grown = 1.0 + min(max(confirmed_bytes, LEAST_BYTES) * CONTENT_BYTES / self.window_bytes**2, 0.1)
            self.window_bytes = min(grown * self.window_bytes, MOST_BYTES)
        elif now_s >= self._shrinks_s:
            self.window_bytes = max(0.6 * self.window_bytes, LEAST_BYTES)
            self._shrinks_s = now_s + self.usual_s
