"""Limits the bulk data in flight, so that bulk uses only the capacity that votes, orders and voice do not need.

A queue anywhere on the path makes the round trip longer. The window grows while the round trip stays near its minimum,
and shrinks otherwise (LEDBAT, RFC 6817). Times are seconds.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from protocol.carrying.channels import BULK_BIT_S
from protocol.carrying.packets import PIECE_BYTES

QUEUE_S: Final = 0.02
"""The delay that bulk may add to other messages."""

MOST_BYTES: Final = 32 * PIECE_BYTES

REMEMBERED_S: Final = 10.0
"""Time for which the least round trip is remembered. Robots move, so routes change."""

LATEST: Final = 4
"""The present round trip is taken as the minimum of this number of recent round trips. A single sample is not enough,
because a busy host delays some packets even without a queue."""

PATIENCE_S: Final = (0.25, 2.0)
"""Least and greatest time after which a packet without an answer counts as lost."""


class Pacer:
    """The window and the rate that one peer's channels of the kinds ``bulk`` and ``latest`` share."""

    def __init__(self) -> None:
        self.window_bytes: float = PIECE_BYTES
        self.next_s = -math.inf
        """The time from which the rate allows the next piece."""
        self._latest_s: deque[float] = deque(maxlen=LATEST)
        self._least: deque[tuple[float, float]] = deque()
        """Pairs of time and round trip, sorted by rising round trip. The first pair has the least remembered round
        trip."""
        self._hops = 0
        self._shrunk_s = -math.inf

    @property
    def patience_s(self) -> float:
        """Time after which a packet without an answer counts as lost."""
        return min(max(3.0 * max(self._latest_s, default=0.0), PATIENCE_S[0]), PATIENCE_S[1])

    def sent(self, length: int, now_s: float) -> None:
        """Note that a piece of ``length`` bytes has been sent."""
        gap_s = 8.0 * length / BULK_BIT_S
        self.next_s = max(self.next_s, now_s - gap_s) + gap_s

    def answered(self, round_trip_s: float, confirmed_bytes: int, hops: int, now_s: float) -> None:
        """Adapt the window to an answer over ``hops`` links that has confirmed some bytes."""
        if confirmed_bytes < PIECE_BYTES:
            return  # a short packet is quicker, so its round trip cannot be compared
        if hops != self._hops:
            self._hops = hops
            self._least.clear()
            self._latest_s.clear()
        while self._least and self._least[-1][1] >= round_trip_s:
            self._least.pop()
        self._least.append((now_s, round_trip_s))
        while self._least[0][0] < now_s - REMEMBERED_S:
            self._least.popleft()
        self._latest_s.append(round_trip_s)
        room = max(1.0 - (min(self._latest_s) - self._least[0][1]) / QUEUE_S, -1.0)
        grown = self.window_bytes + room * confirmed_bytes * PIECE_BYTES / self.window_bytes
        # A larger window than the greatest rate can use would only build a queue when the path becomes slower.
        useful = BULK_BIT_S / 8.0 * (max(self._latest_s) + QUEUE_S) + PIECE_BYTES
        self.window_bytes = max(min(grown, useful, MOST_BYTES), PIECE_BYTES)

    def lost(self, now_s: float) -> None:
        """Halve the window because a piece was lost, at most once in each :attr:`patience_s`."""
        if now_s > self._shrunk_s + self.patience_s:
            self._shrunk_s = now_s
            self.window_bytes = max(0.5 * self.window_bytes, PIECE_BYTES)
