"""A voter's ledger of the operators' orders. Every change passes through this module, and is written to disk."""

from __future__ import annotations

from collections.abc import Iterable
from hashlib import blake2b

from msgspec import structs

from agents.belief.team.election import Allegiance
from protocol.messages import Instructed, Instruction, LedgerEntry
from protocol.orders.entering import with_instruction
from protocol.orders.ledger import Ledger
from protocol.orders.receipts import Receipts


class OrderBook:
    """Holds the ledger of one voter, and the receipts of the voters that have confirmed its entries.

    Args:
        allegiance: gives the ledger from this voter's disk, and writes each change to that disk.
        began_s: when the run began, seconds since 1970.
    """

    def __init__(self, allegiance: Allegiance, began_s: float) -> None:
        stored = allegiance.instructed
        self.ledger = _migrate(stored) if isinstance(stored, Instructed) else stored or Ledger()
        self.receipts = Receipts()
        self.unsent: list[LedgerEntry] = []
        """Entries that only this voter has, until they are passed on."""
        self._allegiance = allegiance
        self._began_s = began_s

    def add(self, entries: Iterable[LedgerEntry], *, is_shared: bool = False) -> None:
        """Merge entries into the ledger. ``is_shared`` says that the other voters probably have them already."""
        before = self.ledger
        self.ledger = self.ledger.merge(entries)
        if self.ledger is not before:
            self._allegiance.remember(self.ledger)
            if not is_shared:
                self.unsent += (entry for mark, entry in self.ledger.marks.items() if mark not in before.marks)

    def give(self, instruction: Instruction, now_s: float) -> None:
        """Give an instruction that comes from no operator, at a mission time, unless it is in force already."""
        if instruction not in self.ledger.instructions:
            own = f"{self._allegiance.name} {self._allegiance.incarnation} {self.ledger.digest}"
            correlation = blake2b(own.encode(), digest_size=8).hexdigest()
            given_ms = int(1e3 * (self._began_s + now_s))
            self.add(with_instruction(self.ledger, instruction, correlation, given_ms).entries)

    def finish(self, entries: Iterable[LedgerEntry]) -> None:
        """Note that the team has done what some entries ask for."""
        self.add([structs.replace(entry, done=True) for entry in entries])


def _migrate(instructed: Instructed) -> Ledger:
    """The ledger for a voter's file of schema 1. Voters that had stored the same instructions get equal ledgers."""
    ledger = Ledger()
    for number, instruction in enumerate(instructed.instructions):
        ledger = with_instruction(ledger, instruction, f"stored-{number}")
    return ledger
