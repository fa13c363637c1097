"""Anti-entropy: peers repeat records for each other until every peer has all records.

This module sees only the records' names, not their content. Every peer regularly publishes a *digest* of the records
that it has. If another peer has records that the digest lacks, that peer *owes* them to the digest's sender. All peers
receive all messages, so one answer serves every peer. Each peer therefore waits for a random time of up to
:data:`TURN_S`, and then sends only the records that no other peer has sent meanwhile. If a digest or an answer is lost,
the next digest shows the missing records again.

Memory and messages are bounded. Only each peer's last digest counts, and the caller limits the number of records in an
answer. The remaining records follow a little later. The module has no side effects, and its times are mission time.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable
from itertools import islice
from random import Random
from typing import Final, TypeAlias

RecordName: TypeAlias = tuple[str, int]
"""Name of a record: the record's source, and the number that the source has given to the record."""

BASE: Final[RecordName] = ("", 0)
"""Name of the summary that stands for all old records that were dropped. A peer needs this summary if it never received
some of the dropped records."""

TURN_S: Final = 0.2
"""Longest random delay of an answer. Because of the delay, one peer usually answers first, and the others need not
answer."""

PAUSE_S: Final = 0.02
"""Pause between two parts of a long answer."""

MOST_OWED: Final = 512
"""Most records that are owed to one peer at a time. That peer's next digest asks for the rest."""


class Debts:
    """The records that one peer owes the others.

    Args:
        creditors: the names of the other peers. Digests from any other name are ignored.
        seed: the seed of the random delays. Each peer needs another seed, because otherwise all peers answer at once.
    """

    def __init__(self, creditors: Collection[str], seed: str) -> None:
        self._creditors = frozenset(creditors)
        self._owed: dict[str, tuple[float, dict[RecordName, None]]] = {}
        self._turns = Random(seed)
        self.next_s = math.inf
        """The time at which the next answer is due; infinite if nothing is owed."""

    def owe(self, peer: str, records: Iterable[RecordName], now_s: float) -> None:
        """Note that these records are owed to a peer, as its latest digest lacks them. They replace earlier debts."""
        before = self._owed.pop(peer, None)
        owed = dict.fromkeys(islice(records, MOST_OWED))
        if owed and peer in self._creditors:
            due_s = now_s + TURN_S * self._turns.random()
            self._owed[peer] = (due_s if before is None else min(before[0], due_s), owed)
        self._update_next_time()

    def settle(self, records: Iterable[RecordName]) -> None:
        """Stop owing these records, because some peer has published them."""
        if not self._owed:
            return
        published = frozenset(records)
        for peer, (_, owed) in list(self._owed.items()):
            for record in published & owed.keys():
                del owed[record]
            if not owed:
                del self._owed[peer]
        self._update_next_time()

    def pay(self, now_s: float, most: int) -> list[RecordName]:
        """Return up to ``most`` records to send now, in the order in which they were owed, and stop owing them."""
        if now_s < self.next_s:
            return []
        due = dict.fromkeys(record for due_s, owed in self._owed.values() if due_s <= now_s for record in owed)
        paid = list(due)[:most]
        self.settle(paid)
        for peer, (due_s, owed) in self._owed.items():
            if due_s <= now_s:
                self._owed[peer] = (now_s + PAUSE_S, owed)
        self._update_next_time()
        return paid

    def _update_next_time(self) -> None:
        self.next_s = min((due_s for due_s, _ in self._owed.values()), default=math.inf)
