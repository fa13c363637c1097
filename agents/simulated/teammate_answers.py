"""Finds which team members answer the built-in radio. If peers do not relay, an answer is evidence of a link."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable

from agents.belief.links.link_meter import LinkMeter
from agents.belief.locating.ranging import AHEAD
from agents.core.briefing import Ranging, Team
from agents.core.periodic import Rhythm
from agents.core.role import Effect, Event, Woken
from agents.simulated.transponder import Transponder
from protocol.messages import State


class TeammateAnswers:
    """Ranges all team members once a period, on the true floor. The meter learns only which members have answered.

    Args:
        team: names the voters.
        ranging: gives the rate of ranges.
        name: this peer's name.
        radio: answers as a team member's radio would.
        meter: this peer's link meter.
        state_of: returns the last report of a peer; None if the peer is absent.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(
        self,
        team: Team,
        ranging: Ranging,
        name: str,
        radio: Transponder,
        meter: LinkMeter,
        state_of: Callable[[str], State | None],
    ) -> None:
        self._others = [voter for voter in team.voters.voters if voter != name]
        self._radio = radio
        self._meter = meter
        self._state_of = state_of
        period_s = 1.0 / ranging.rate_hz
        self._asking = Rhythm(period_s, -AHEAD * period_s)  # when the ranger wakes the role anyway

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Tell the meter which members answer."""
        if isinstance(event, Woken) and self._asking.due(now_s) and not event.lost:
            for other in self._others:
                if (state := self._state_of(other)) is not None:
                    self._meter.expect_ranges((other,))
                    if self._radio.answers(event.position, state.position):
                        self._meter.ranged(other, now_s)
        return ()
