"""Remembers which voter has confirmed which entries."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from protocol.messages import LedgerEntry
from protocol.orders.ledger import NAME_DIGITS, mark_of
from protocol.orders.subjects import AREAS


class Receipts:
    """The entries that each voter has reported to be on disk and in force. A silent voter keeps its receipts."""

    def __init__(self) -> None:
        self._stored: dict[str, frozenset[str]] = {}
        """Voter → the names of the entries on its disk."""
        self._mapped: dict[str, frozenset[str]] = {}
        """Voter → the names of the entries that are on its disk and also applied to its map."""

    def note(self, voter: str, marks: Iterable[str], *, stored: bool, mapped: bool) -> None:
        """Note the marks of all entries of a voter. A new entry counts as confirmed only once it is on that disk."""
        names = frozenset(mark[:NAME_DIGITS] for mark in marks)
        for known, confirms in ((self._stored, stored), (self._mapped, stored and mapped)):
            known[voter] = names if confirms else names & known.get(voter, frozenset())

    def confirmed(self, entries: Collection[LedgerEntry], voters: Iterable[str]) -> tuple[str, ...]:
        """Return the ``voters`` that have confirmed all these entries; none if there are no entries."""
        known = self._mapped if any(entry.subject == AREAS for entry in entries) else self._stored
        names = {mark_of(entry)[:NAME_DIGITS] for entry in entries}
        return tuple(voter for voter in voters if names and names <= known.get(voter, frozenset()))
