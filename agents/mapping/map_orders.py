"""Applies the operators' orders to close or open an area to the leader's revisions of the map."""

from __future__ import annotations

from collections.abc import Mapping

import shapely

from agents.belief.team.order_ledger import OrderBook
from agents.mapping.closed_areas import closed_areas
from agents.mapping.revising import MapNews
from protocol.election.roster import Roster
from protocol.messages import LedgerEntry, MapCorrections, MapRevision
from protocol.orders.subjects import AREAS


class MapDesk:
    """Handles the area orders of one term. An order is *done* when a majority of voters has a revision that holds it.

    Args:
        book: has the orders.
        voters: the team's voters.
        leader: the name of the term's leader.
    """

    def __init__(self, book: OrderBook, voters: Roster, leader: str) -> None:
        self._book = book
        self._voters = voters
        self._leader = leader
        self._at_hand: list[LedgerEntry] = []
        """The orders that the last call of :meth:`news` has covered."""
        self._awaited: dict[LedgerEntry, MapRevision] = {}
        """Each order that is not done yet → the revision that holds the order."""
        self._seen: object = None
        """The last pair of ledger and revision that was checked. It gave no changes, or its changes were refused."""

    def news(self, revised: MapCorrections) -> MapNews | None:
        """Return the orders' changes to a revision, with at most one ``open``; None if they change nothing."""
        ledger = self._book.ledger
        if self._seen == (ledger, revised.revision):
            return None

        undone = [entry for entry in ledger.about(AREAS) if not entry.done and entry not in self._awaited]
        opening = next((entry for entry in undone if entry.order.what == "open"), None)
        closed = closed_areas(ledger)
        before = [area for area in revised.areas if area.kind == "closed"]
        removed = [area for area in before if area not in closed]
        added = [one for one in closed if one not in before]

        self._at_hand = [entry for entry in undone if entry.order.what == "close" or entry is opening]
        self._seen = ledger, revised.revision

        if opening is None:
            return MapNews(removed=removed, added=added) if undone or removed or added else None
        order = opening.order
        return MapNews(
            removed=removed,
            added=added,
            opened=shapely.Polygon(order.area),
            keeps_walls=opening.blocked or not order.may_remove_walls,
            only_seen=order.only_seen,
        )

    def settle(self, revision: MapRevision) -> None:
        """Note which revision holds the changes of the last call of :meth:`news`."""
        self._awaited |= dict.fromkeys(self._at_hand, revision)
        self._seen = None

    @property
    def is_waiting(self) -> bool:
        """Whether an order waits for the other voters to get its revision."""
        return bool(self._awaited)

    def look(self, others: Mapping[str, MapRevision]) -> None:
        """Mark an order as done if a majority of the voters has its revision."""
        for entry, awaited in tuple(self._awaited.items()):
            if self._voters.is_majority({self._leader, *(name for name, one in others.items() if one >= awaited)}):
                self._book.finish([entry])
                del self._awaited[entry]
