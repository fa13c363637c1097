"""The link measurements of all peers, as far as this peer has received them."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping
from typing import Final, NamedTuple

from agents.belief.links.link_meter import REPEAT_S, LinkMeter
from agents.core.role import Effect, Event, Heard, Woken
from protocol.buses.bus import PeerVanished
from protocol.messages import Evidence, LinkReport, MeasuredLink

VOID_S: Final = 3.0 * REPEAT_S
"""Age at which a report of links expires."""


class LinkFinding(NamedTuple):
    """Whether a link holds, and how that is known."""

    holds: bool | None
    rests_on: Evidence = "map"
    delivery: float | None = None


class TeamLinks:
    """Keeps the measurements of links that this peer has heard from all others.

    Args:
        name: this peer's name.
        meter: measures this peer's own links.
    """

    hears = frozenset({"links"})
    next_s = math.inf

    def __init__(self, name: str, meter: LinkMeter) -> None:
        self.changes = 0
        """A counter that rises whenever a link comes or goes."""
        self._name = name
        self._meter = meter
        self._reports: dict[str, tuple[Mapping[str, MeasuredLink], float]] = {}
        """Peer → its links, and their time of arrival. The mapping is replaced as a whole, so that other threads may
        read it."""

    @property
    def is_routed(self) -> bool:
        """Whether the network may route by itself. If so, a link of the network need not be a direct radio link."""
        return self._meter.is_routed

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note a report, and forget the reports of peers that are gone."""
        if isinstance(event, Heard):
            if isinstance(body := event.envelope.body, LinkReport):
                self._note(event.envelope.sender, {link.to: link for link in body.links}, now_s)
        elif isinstance(event, Woken):
            own = self._reports.get(self._name)
            if (self._meter.links or own) and (own is None or own[0] is not self._meter.links):
                self._note(self._name, self._meter.links, math.inf)
        elif isinstance(event, PeerVanished) and event.peer in self._reports:
            self._reports = {peer: report for peer, report in self._reports.items() if peer != event.peer}
            self.changes += 1
        return ()

    def between(self, one: str, other: str, now_s: float) -> LinkFinding | None:
        """Return the worse of the measurements by the two ends of a link; None if neither measures it."""
        worst: MeasuredLink | None = None
        for end, to in ((one, other), (other, one)):
            report = self._reports.get(end)
            link = None if report is None or now_s > report[1] + VOID_S else report[0].get(to)
            if link is not None and (worst is None or link.delivery < worst.delivery):
                worst = link
        return None if worst is None else LinkFinding(worst.delivery > 0.0, worst.by, worst.delivery)

    def reported(self, now_s: float) -> Iterator[tuple[str, MeasuredLink]]:
        """Yield each link that a peer has lately measured, with the name of that peer."""
        for peer, (links, heard_s) in self._reports.items():
            if now_s <= heard_s + VOID_S:
                yield from ((peer, link) for link in links.values() if link.to != peer)

    def _note(self, peer: str, links: Mapping[str, MeasuredLink], heard_s: float) -> None:
        before = self._reports.get(peer)
        self.changes += before is None or _holding(before[0]) != _holding(links)
        self._reports = {**self._reports, peer: (links, heard_s)}


def _holding(links: Mapping[str, MeasuredLink]) -> set[str]:
    return {name for name, link in links.items() if link.delivery}
