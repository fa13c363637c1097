"""Measures the links of one peer, and tells the team: message ``links``.

Each link is judged by the first of these sources that covers it:

1. If peers relay: a peer that is not heard directly has no link.
2. The driver's report of the link's quality, once the driver has named that peer. Otherwise a sensor's table of direct
   neighbours.
3. If peers relay: the messages that are heard directly.
4. Ranges to that peer, if ranges need line of sight and the radio has measured them steadily.

On a network that may route by itself, hearing a peer says nothing about the link, so sources 1 and 3 do not count.
A link also has the strength of its signal, if the radio reports it.

Ranges to the person need no report, because every peer has them (:mod:`agents.reporting.agent_in_view`).
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable, Mapping
from typing import Final

from msgspec import structs

from agents.core.briefing import Ranging, Team
from agents.core.records import Measured
from agents.core.role import Effect, Event, Publish, Ranged, Record, Woken
from protocol.messages import LinkReport, MeasuredLink

REPEAT_S: Final = 1.5
"""Time between two reports while no link comes or goes."""

AGAIN_S: Final = 0.3
"""Time after which a change is reported again, since the first report may be lost. The report of a new link may be
delayed by this time. A lost link is reported at once."""

STEADY: Final = 5
"""After this many consecutive ranges, a link counts as measured steadily. From then on, missing ranges are evidence
that the link has failed."""

COUNTED: Final = 8
"""Number of periods over which the delivery rate of ranges is counted."""

NEWS_DB = 5.0
"""Change of the signal at which a link to a person is reported early. The advice rests on that link."""

NEWS_SHARE = 0.2
"""Change of the delivery rate at which a link to a person is reported early."""

LEAST_SHARE: Final = 0.01


class LinkMeter:
    """Measures this peer's links, and publishes them.

    This component needs no wake-ups of its own, because a peer is woken often for its body anyway.

    Args:
        team: names the peers.
        ranging: gives the rate of ranges.
        name: this peer's name.
        needs_sight: says whether walls are known to stop ranges.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(self, team: Team, ranging: Ranging, name: str, needs_sight: Callable[[], bool]) -> None:
        self.links: Mapping[str, MeasuredLink] = {}
        """Other end → the measured link. The mapping is replaced as a whole, so that other threads may read it."""
        self.is_routed = False
        """Whether peers relay on a network that may route by itself."""

        self._peers = tuple(peer for peer in team.peers if peer != name)
        self._persons = frozenset(team.persons)
        self._needs_sight = needs_sight
        self._period_s = 1.0 / ranging.rate_hz
        self._silent_s = 2.5 * self._period_s

        self._ranged_s: dict[str, deque[float]] = {}
        self._steady: set[str] = set()
        self._named: set[str] = set()
        """The peers whose links the driver has ever reported."""
        self.built_in_signals_dbm: Mapping[str, float] = {}
        """The built-in radio's last signal strengths. A driver's values take precedence."""

        self._inputs: object = None
        self._reported: frozenset[str] | None = None
        """The peers to which a link held in the last report."""
        self._reported_links: Mapping[str, MeasuredLink] = {}
        self._reported_s = -math.inf
        self._next_report_s = math.inf

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note a range to a team member. When woken, update the links, and publish them if that is due."""
        if isinstance(event, Ranged) and event.to and event.to not in self._persons:
            self.ranged(event.to, now_s)
        if not isinstance(event, Woken):
            return ()

        ranged = self._ranged(now_s) if self._steady and event.delivery is None and self._needs_sight() else {}
        signals_dbm = event.signals_dbm or self.built_in_signals_dbm
        routed = event.hears if event.delivery is None else None
        self.is_routed = routed is not None
        inputs = (event.delivery, event.link_qualities, event.neighbours, ranged, signals_dbm, routed)
        if inputs != self._inputs:
            links = self._judge(event.delivery, event.link_qualities or {}, event.neighbours or {}, ranged)
            for other in signals_dbm.keys() & set(routed or ()) - links.keys():  # the radio's own table of neighbours
                links[other] = MeasuredLink(to=other, by="driver", delivery=1.0)
            for other in links.keys() & signals_dbm.keys():
                links[other] = structs.replace(links[other], signal_dbm=float(min(round(signals_dbm[other]), -1)))
            self._inputs = inputs
            self.links = links

            holding = self._holding()
            if (self.links or self._reported) and holding != self._reported:
                is_lost = self._reported is None or not self._reported <= holding
                self._next_report_s = min(self._next_report_s, now_s if is_lost else self._reported_s + AGAIN_S)
            elif any(_is_news(links.get(one), self._reported_links.get(one)) for one in self._persons):
                self._next_report_s = min(self._next_report_s, self._reported_s + AGAIN_S)

        if now_s < self._next_report_s:
            return ()
        holding = self._holding()
        self._next_report_s = now_s + (REPEAT_S if holding == self._reported else AGAIN_S)
        self._reported = holding
        self._reported_s = now_s
        self._reported_links = self.links
        report = LinkReport(links=tuple(self.links.values()))
        return Publish(report), Record(Measured(links=report.links))

    def ranged(self, other: str, now_s: float) -> None:
        """Note that the radio has measured a range to a team member."""
        times_s = self._ranged_s.setdefault(other, deque(maxlen=COUNTED))
        if times_s and now_s < times_s[-1] + 0.5 * self._period_s:
            return
        times_s.append(now_s)
        if len(times_s) >= STEADY and now_s - times_s[-STEADY] <= (STEADY + 0.5) * self._period_s:
            self._steady.add(other)

    def expect_ranges(self, others: Iterable[str]) -> None:
        """Note that the radio tries a range to each of these team members in every period."""
        self._steady.update(others)

    def _holding(self) -> frozenset[str]:
        return frozenset(name for name, link in self.links.items() if link.delivery)

    def _ranged(self, now_s: float) -> dict[str, float]:
        """The share of ranges that were answered, for each link that is ranged steadily."""
        shares = dict.fromkeys(self._steady, 0.0)
        for other in self._steady:
            times_s = self._ranged_s.get(other)
            if times_s and now_s - times_s[-1] <= self._silent_s:
                recent = [time_s for time_s in times_s if time_s > times_s[-1] - (COUNTED - 0.5) * self._period_s]
                shares[other] = len(recent) / max(1 + round((recent[-1] - recent[0]) / self._period_s), len(recent))
        return shares

    def _judge(
        self,
        heard: Mapping[str, float] | None,
        qualities: Mapping[str, float],
        neighbours: Mapping[str, float],
        ranged: Mapping[str, float],
    ) -> dict[str, MeasuredLink]:
        self._named.update(qualities)
        links = {
            other: MeasuredLink(to=other, by="ranged", delivery=round(ranged[other], 2)) for other in sorted(ranged)
        }
        for other in self._peers if heard is not None else ():
            assert heard is not None
            share = max(round(heard[other], 2), LEAST_SHARE) if other in heard else 0.0
            links[other] = MeasuredLink(to=other, by="heard", delivery=share)
        reported = {**neighbours, **dict.fromkeys(self._named, 0.0), **qualities}
        for other in sorted(reported):
            if heard is None or other in heard or other not in self._peers:
                links[other] = MeasuredLink(to=other, by="driver", delivery=round(reported[other], 2))
        return links


def _is_news(link: MeasuredLink | None, reported: MeasuredLink | None) -> bool:
    if link is None or reported is None:
        return False
    changed_db = abs((link.signal_dbm or 0.0) - (reported.signal_dbm or 0.0))
    return changed_db >= NEWS_DB or abs(link.delivery - reported.delivery) >= NEWS_SHARE
