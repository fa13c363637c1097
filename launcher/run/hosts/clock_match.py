"""Estimates the offset of another host's clock, with an error bound, from timed requests and replies.

A request leaves at t₁ and its reply arrives at t₄, by the local clock. By the remote clock, the request arrives at t₂
and the reply leaves at t₃. The offset is the remote time minus the local time. It lies between t₃ - t₄ and t₂ - t₁,
whichever direction took longer (Cristian, *Probabilistic clock synchronization*, 1989). The intervals of all exchanges
are intersected (Marzullo and Owicki, *Maintaining the time in a distributed system*, 1983). Between exchanges, the
error bound grows at the rate :data:`DRIFT`.
"""

from __future__ import annotations

import math
from typing import Final

DRIFT: Final = 5e-4
"""Greatest drift between two clocks, in seconds per second. NTP daemons keep to this limit, and quartz is better."""

KNOWN_S: Final = 0.005
"""The remote clock is used as soon as the error bound of its offset is below this value."""

PATIENCE_S: Final = 5.0
"""Time after which a clock is used even if its offset is not known to within :data:`KNOWN_S`."""


class ClockMatch:
    """The interval that contains the offset of a remote clock. Times are in seconds."""

    def __init__(self) -> None:
        self.restarts = 0
        """Number of exchanges that contradicted the earlier ones, because a clock was set or drifted too fast."""
        self._span: tuple[float, float] | None = None
        """Least and greatest possible offset of the remote clock."""
        self._at_s = 0.0
        """Local time at which ``_span`` was valid."""
        self._first_s = math.inf

    def is_settled(self, now_s: float) -> bool:
        """Whether the offset is accurate enough, or :data:`PATIENCE_S` has passed. A first exchange is often slow."""
        if self._span is None:
            return False
        return now_s - self._first_s > PATIENCE_S or self.ahead_s(now_s)[1] < KNOWN_S

    def learn(self, asked_s: float, heard_s: float, said_s: float, answered_s: float) -> None:
        """Narrow the interval by an exchange with the times t₁, t₂, t₃ and t₄. A slow exchange does no harm."""
        least_s = said_s - answered_s
        most_s = heard_s - asked_s
        if least_s > most_s:
            return  # a negative round trip is impossible

        if self._span is not None:
            known = self._at(answered_s)
            # The request arrived by t₄ at the latest, so the exchange describes some moment between t₁ and t₄.
            slack_s = DRIFT * (answered_s - asked_s)
            least_s = least_s - slack_s
            most_s = most_s + slack_s
            if least_s > known[1] or most_s < known[0]:
                self.restarts += 1
            else:
                least_s = max(least_s, known[0])
                most_s = min(most_s, known[1])

        self._span = (least_s, most_s)
        self._at_s = answered_s
        self._first_s = min(self._first_s, answered_s)

    def ahead_s(self, now_s: float) -> tuple[float, float]:
        """Return the offset of the remote clock, and the bound on the error of that offset.

        Raises:
            ValueError: there has been no exchange.
        """
        least_s, most_s = self._at(now_s)
        return 0.5 * (least_s + most_s), 0.5 * (most_s - least_s)

    def _at(self, now_s: float) -> tuple[float, float]:
        if self._span is None:
            raise ValueError("no exchange has measured the other clock yet")
        drifted_s = DRIFT * max(now_s - self._at_s, 0.0)
        return self._span[0] - drifted_s, self._span[1] + drifted_s
