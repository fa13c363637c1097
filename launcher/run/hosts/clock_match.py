"""How far another host's clock is ahead of one's own, with a bound, from questions about the time.

Suppose that a question leaves at t₁ and its answer is here at t₄, by one's own clock; the other clock showed t₂ when
the question was there, and t₃ when the answer left. Then it is between t₃ - t₄ and t₂ - t₁ ahead, whichever of the two
ways took longer (Cristian, *Probabilistic clock synchronization*, 1989). All exchanges together narrow that down
(Marzullo and Owicki, *Maintaining the time in a distributed system*, 1983). Between them the bound grows by
:data:`DRIFT`.
"""

from __future__ import annotations

import math
from typing import Final

DRIFT: Final = 5e-4
"""Greatest drift between two clocks, in seconds a second. NTP daemons allow themselves this, and quartz is better."""

KNOWN_S: Final = 0.005
"""A clock whose offset is known to within this time need not be asked about again before it is used."""

PATIENCE_S: Final = 5.0
"""Time after which a clock is used even if its offset is not known to within :data:`KNOWN_S`."""


class ClockMatch:
    """The other clock, as far as it is known. Times are seconds."""

    def __init__(self) -> None:
        self.restarts = 0
        """How often an exchange contradicted all before, which a clock does that drifted by more or was set."""
        self._span: tuple[float, float] | None = None
        """Least and greatest lead of the other clock …"""
        self._at_s = 0.0
        """… at this time by the own one."""
        self._first_s = math.inf

    def is_settled(self, now_s: float) -> bool:
        """Whether the other clock is known as well as it will soon be. The first exchange often takes long."""
        if self._span is None:
            return False
        return now_s - self._first_s > PATIENCE_S or self.ahead_s(now_s)[1] < KNOWN_S

    def learn(self, asked_s: float, heard_s: float, said_s: float, answered_s: float) -> None:
        """Take in an exchange: t₁, t₂, t₃ and t₄ of the module. One that took longer than all others costs nothing."""
        least_s = said_s - answered_s
        most_s = heard_s - asked_s
        if least_s > most_s:
            return  # no clocks behave like that
        if self._span is not None:
            known = self._at(answered_s)
            # The question was there by t₄ at the latest, so the exchange is about some moment since t₁.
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
        """How far the other clock is ahead, and how wrong that is at most.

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
