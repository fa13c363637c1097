"""Floods the peers' reports of their links: decides which neighbour gets which report, and when.

A report is passed on at once, and never twice to the same neighbour. At the start of a team, many peers meet at once.
Each new link then makes the reports of its two ends obsolete, and no peer knows yet who hears whom. Passing all those
reports on would fill the channel. So a peer that gains several links together pauses briefly. By the end of the pause,
most neighbours have received the latest reports from their origins.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from protocol.relaying.members import Peers
from protocol.relaying.parcels import Parcel
from protocol.relaying.routes import Routes

RECENT_S: Final = 1.5
"""When a link changes, a neighbour may have missed the reports of this many seconds before the change."""

CROWD = 3
PAUSE_S = 0.06
"""A peer that gains `CROWD` links within this time pauses for the same time. A peer in a chain gains only two links."""


@dataclass(slots=True)
class _Kept:
    """The latest report of one peer."""

    parcel: Parcel
    changed_s: float
    """When that peer's report last differed from the one before."""
    having: Peers
    """The neighbours that have sent this report to this peer, or to which this peer has already sent it."""


class Flooding:
    """Keeps the other peers' reports, and notes which neighbours still need them.

    Times are seconds on the peer's own clock.
    """

    def __init__(self, routes: Routes) -> None:
        self.resumes_s = -math.inf
        """When the latest pause ends."""
        self._routes = routes
        self._kept: dict[int, _Kept] = {}
        self._owed: dict[int, Peers] = {}
        """The peer that made a report → the neighbours that may lack that report."""
        self._gained_s = deque([-math.inf], maxlen=CROWD)

    def keep(self, origin: int, parcel: Parcel, sender: int, now_s: float, *, is_known: bool) -> None:
        """Keep a peer's latest report. ``is_known`` means that the content is the same as in the previous report."""
        self._kept[origin] = _Kept(parcel, self._kept[origin].changed_s if is_known else now_s, 1 << sender)

    def owe(self, origin: int, neighbours: Peers) -> None:
        """Note that some neighbours may lack a peer's report."""
        self._owed[origin] = self._owed.get(origin, 0) | neighbours

    def catch_up(self, neighbours: Peers, since_s: float) -> None:
        """Note that some neighbours may lack the reports that have changed since a time."""
        for origin, kept in self._kept.items() if neighbours else ():
            if kept.changed_s > since_s and self._routes.reached >> origin & 1:
                self.owe(origin, neighbours)

    def meet(self, neighbour: int, now_s: float, *, had_route: bool) -> None:
        """Note a new link. A neighbour that had no route lacks all reports of this partition."""
        for kept in self._kept.values():
            kept.having &= ~(1 << neighbour)
        self.catch_up(1 << neighbour, now_s - RECENT_S if had_route else -math.inf)
        self._gained_s.append(now_s)
        if self.resumes_s <= now_s < self._gained_s[0] + PAUSE_S:
            self.resumes_s = now_s + PAUSE_S

    def take(self, linked: Peers, *, has_paused: bool) -> Iterator[tuple[Parcel, Peers]]:
        """Yield each report that is still to be sent, with the ``linked`` peers that are to get it.

        After a pause, the origin's own neighbours are left out, because they have the report from the origin. At other
        times these neighbours get the report too, because the origin's links may be failing.
        """
        owed = self._owed
        self._owed = {}
        for origin, neighbours in owed.items():
            kept = self._kept[origin]
            to = neighbours & linked & ~kept.having & ~(self._routes.covered(origin) if has_paused else 1 << origin)
            kept.having |= to
            yield kept.parcel, to
