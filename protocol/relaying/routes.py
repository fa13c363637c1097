"""Finds the reachable peers, and the first hop of the cheapest path to each of them over the measured links.

Each peer reports its links to all others, with its own signature. A link counts only if both of its ends report it, so
a peer can lie only about its own links. This is link-state routing, with the expected number of transmissions as cost
(D. De Couto et al., MobiCom 2003, doi:10.1145/938985.939000).
"""

from __future__ import annotations

import heapq
import math
from collections.abc import Sequence
from typing import Annotated, Final

import msgspec

from protocol.messages import Count, Name
from protocol.relaying.members import Members, Peers, numbers_in
from protocol.relaying.neighbourhood import DOUBTED, FAIR

APART_S: Final = 5.0
"""A network that routes by itself links two peers within this time, if a third peer has links to both."""

AD_HOC_S: Final = 60.0
"""A network counts as ad hoc for this long after it has failed to link two peers within :data:`APART_S`."""


class NeighbourReport(msgspec.Struct, frozen=True, omit_defaults=True):
    """A peer's report of its links and subscriptions, for the other peers' relays."""

    incarnation: Count
    sequence: Count
    costs: Annotated[tuple[Annotated[int, msgspec.Meta(ge=0, le=DOUBTED)], ...], msgspec.Meta(max_length=255)]
    """The cost of the peer's link to each other peer; 0 where there is no link."""
    wants: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] = ()
    """The kinds to which the peer's programs subscribe."""
    lacks_map: bool = False


class Routes:
    """The routes of one peer.

    Args:
        members: the team's peers.
        relays: whether a route may lead over other peers.
    """

    def __init__(self, members: Members, *, relays: bool = True) -> None:
        self.reports: dict[int, NeighbourReport] = {}
        """The latest report of each other peer."""
        self.reached: Peers = 0
        """The other peers to which there is a route."""
        self.shares: dict[int, Peers] = {}
        """Neighbour → the peers whose routes have this neighbour as their first hop."""
        self.watchers: dict[str, Peers] = {}
        """Kind → the peers whose programs want it."""
        self._members = members
        self._passes_on = members.forwarders if relays else 0
        self._apart_s: dict[tuple[int, int], float] = {}
        """Each pair of unlinked peers that both have a fair link to a third peer → the time since which this has been
        so."""
        self._ad_hoc_s = -math.inf

    def take(self, peer: int, report: NeighbourReport) -> None:
        """Take the latest report of a peer. Call :meth:`find` afterwards, if the report's costs have changed."""
        before = self.reports.get(peer)
        self.reports[peer] = report
        if report.wants != (() if before is None else before.wants):
            self.watchers = {}
            for number, one in self.reports.items():
                for kind in one.wants:
                    self.watchers[kind] = self.watchers.get(kind, 0) | 1 << number

    def covered(self, peer: int) -> Peers:
        """Return the set that contains a peer, and all peers to which that peer reports a fair or better link."""
        report = self.reports.get(peer)
        costs = () if report is None else report.costs
        return sum(1 << other for other, cost in enumerate(costs) if 0 < cost <= FAIR) | 1 << peer

    def find(self, costs: Sequence[int]) -> None:
        """Find the routes, given the cost of this peer's link to each other peer. O(n² log n) for n peers."""
        own = self._members.own
        reports = self.reports
        shares = dict[int, Peers]()
        settled = 1 << own

        waiting = []
        for neighbour, cost in enumerate(costs):
            if cost:
                theirs = reports[neighbour].costs[own] if neighbour in reports else 0
                waiting.append((max(cost, theirs), neighbour, neighbour))
        heapq.heapify(waiting)

        while waiting:
            total, peer, first = heapq.heappop(waiting)
            if settled >> peer & 1:
                continue
            settled |= 1 << peer
            shares[first] = shares.get(first, 0) | 1 << peer
            for other, cost in enumerate(
                reports[peer].costs if self._passes_on >> peer & 1 and peer in reports else ()
            ):
                if cost and not settled >> other & 1 and other in reports and (back := reports[other].costs[peer]):
                    heapq.heappush(waiting, (total + max(cost, back), other, first))

        self.reached = settled & ~(1 << own)
        self.shares = shares

    def is_ad_hoc(self, costs: Sequence[int], now_s: float) -> bool:
        """Whether the network has lately shown that it does not route by itself. Ask about once a second. O(n²)."""
        known = {peer: self.reports[peer].costs for peer in numbers_in(self.reached) if peer in self.reports}
        known[self._members.own] = tuple(costs)
        fair = {one: {other for other in known if 0 < row[other] <= FAIR} for one, row in known.items()}
        self._apart_s = {
            (one, other): self._apart_s.get((one, other), now_s)
            for one in known
            for other in known
            if one < other and not known[one][other] and fair[one] & fair[other]
        }
        if any(now_s - since_s >= APART_S for since_s in self._apart_s.values()):
            self._ad_hoc_s = now_s + AD_HOC_S
        return now_s < self._ad_hoc_s
