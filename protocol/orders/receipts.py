"""Remembers which voter has confirmed which entries."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from protocol.messages import LedgerEntry
from protocol.orders.ledger import NAME_DIGITS, mark_of
from protocol.orders.subjects import AREAS


class Receipts:
    """What each voter has last said to have on disk and in force. A confirmation stays while its voter is silent."""

    def __init__(self) -> None:
        self._stored: dict[str, frozenset[str]] = {}
        self._mapped: dict[str, frozenset[str]] = {}
        """Voter → the names of the entries on its disk, and of those by which its map is corrected too."""

    def note(self, voter: str, marks: Iterable[str], *, stored: bool, mapped: bool) -> None:
        """Take the marks of all entries of a voter. It confirms nothing new until it has them on disk."""
        names = frozenset(mark[:NAME_DIGITS] for mark in marks)
        for known, confirms in ((self._stored, stored), (self._mapped, stored and mapped)):
            known[voter] = names if confirms else names & known.get(voter, frozenset())

    def confirmed(self, entries: Collection[LedgerEntry], voters: Iterable[str]) -> tuple[str, ...]:
        """Those of some voters that have confirmed all these entries; none if there are no entries."""
        known = self._mapped if any(entry.subject == AREAS for entry in entries) else self._stored
        names = {mark_of(entry)[:NAME_DIGITS] for entry in entries}
        return tuple(voter for voter in voters if names and names <= known.get(voter, frozenset()))
