"""Estimates from a link's round trips when an answer is late, and how many bytes may be under way (the *window*).

A radio that cannot send at once keeps frames in a queue, in which an urgent frame cannot overtake others. Such a queue
lengthens the round trip. So the window shrinks until the radio's queue is short again. The other parcels wait in the
outbox, which sorts them by urgency.

Sources: the timer follows RFC 6298, and the window follows LEDBAT, RFC 6817.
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
"""The least, the initial and the greatest size of the window. A window smaller than a frame makes the link pause."""

REMEMBERED_S: Final = 20.0
"""The shortest round trip is remembered for at least this long, and at most twice as long."""

LONGER_S: Final = 1.0
"""If the smallest window has not shortened the round trip within this time, the delay is due to a longer path, and not
to a queue."""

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
        """Time after which an answer counts as late, if the neighbour was asked to answer at once."""
        self._latest_s = self._before_s = 0.0
        self._least_s = self._least_before_s = math.inf
        self._tight_s = math.inf
        self._tight_least_s = math.inf
        """The time since which the window has had its smallest size without effect, and the shortest round trip since
        that time."""
        self._forgets_s = self._shrinks_s = -math.inf

    def note(self, round_trip_s: float, confirmed_bytes: int, now_s: float) -> None:
        """Note a round trip. Its duration excludes the time for which the neighbour has held back its answer."""
        self._spread_s += 0.25 * (abs(round_trip_s - self.usual_s) - self._spread_s)
        self.usual_s += 0.125 * (round_trip_s - self.usual_s)
        slack_s = 4.0 * self._spread_s
        self.patience_s = self.usual_s + (slack_s if slack_s > SLACK_S else SLACK_S)

        if now_s >= self._forgets_s:
            self._least_before_s = self._least_s
            self._least_s = math.inf
            self._forgets_s = now_s + REMEMBERED_S
        if round_trip_s < self._least_s:
            self._least_s = round_trip_s

        # The shortest of the last three round trips counts, because a busy host also delays some answers.
        present_s = min(round_trip_s, self._latest_s, self._before_s)
        self._latest_s, self._before_s = round_trip_s, self._latest_s
        queue_s = present_s - (self._least_s if self._least_s < self._least_before_s else self._least_before_s)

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
        if queue_s > QUEUE_S:
            if now_s >= self._shrinks_s:
                self.window_bytes = max(0.6 * self.window_bytes, LEAST_BYTES)
                self._shrinks_s = now_s + self.usual_s
        elif self.window_bytes < MOST_BYTES:
            grown = 1.0 + min(max(confirmed_bytes, LEAST_BYTES) * CONTENT_BYTES / self.window_bytes**2, 0.1)
            self.window_bytes = min(grown * self.window_bytes, MOST_BYTES)
