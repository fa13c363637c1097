"""Builds a peer's reports of its own links (:class:`~protocol.relaying.routes.NeighbourReport`), and schedules them."""

from __future__ import annotations

import math
from typing import Final

import msgspec

from protocol.relaying.members import Members, Peers
from protocol.relaying.neighbourhood import DOUBTED
from protocol.relaying.routes import NeighbourReport, Routes

LOOK_S: Final = 0.95
"""Time between two checks of the links' costs. A change that alters no route waits for the next check."""

REPEAT_S: Final = 2.8
"""A report is repeated at this interval, for peers that have missed it while links changed."""

_decode = msgspec.json.Decoder(NeighbourReport).decode


class Reporting:
    """The reports of one peer. Times are seconds on its own clock."""

    def __init__(self, members: Members, incarnation: int, routes: Routes) -> None:
        self.wants: tuple[str, ...] = ()
        self.lacks_map = True
        self.linked: Peers = 0
        """The peers to which this peer has a link."""
        self.doubted: Peers = 0
        """The set of all peers while one of this peer's links is doubted, because any peer may offer another route.
        Otherwise the empty set."""
        self._members = members
        self._routes = routes
        self._costs = (0,) * len(members.names)
        self._last = NeighbourReport(incarnation, 0, self._costs)
        self._looks_s = self._repeats_s = -math.inf

    @property
    def costs(self) -> tuple[int, ...]:
        """The cost of this peer's link to each other peer; 0 where there is no link."""
        return self._costs

    @costs.setter
    def costs(self, costs: tuple[int, ...]) -> None:
        self._costs = costs
        self.linked = sum(1 << peer for peer, cost in enumerate(costs) if cost)
        self.doubted = self._members.everybody if DOUBTED in costs else 0

    def looks(self, now_s: float) -> bool:
        """Whether the links' costs are due to be checked. A true answer starts the next interval."""
        is_due = now_s >= self._looks_s
        self._looks_s = now_s + LOOK_S if is_due else self._looks_s
        return is_due

    def is_due(self, now_s: float) -> bool:
        """Whether the others should get a new report."""
        return now_s >= self._repeats_s or (self._costs, self.lacks_map) != (self._last.costs, self._last.lacks_map)

    def report(self, now_s: float) -> bytes:
        """The payload of a new report."""
        last = self._last
        self._repeats_s = now_s + REPEAT_S
        self._last = NeighbourReport(last.incarnation, last.sequence + 1, self._costs, self.wants, self.lacks_map)
        return msgspec.json.encode(self._last)

    def read(self, peer: int, payload: bytes) -> NeighbourReport | None:
        """Return the report in a peer's payload; None if the report is malformed, or older than a known report."""
        try:
            report = _decode(payload)
            before = self._routes.reports.get(peer)
        except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
            return None
        is_old = before is not None and (report.incarnation, report.sequence) <= (before.incarnation, before.sequence)
        return None if is_old or len(report.costs) != len(self._costs) else report
