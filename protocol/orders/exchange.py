"""Decides what a voter publishes about its ledger, so that all voters that hear each other get equal ledgers.

1. A voter publishes the digest of its ledger after each change, and then every two seconds. It is silent while it has
   no entries, so a mission without orders costs no bandwidth.
2. A voter that receives a different digest publishes the *marks* of its own entries. A mark is a short checksum of one
   entry.
3. A voter that receives marks publishes the entries that the sender lacks, the latest first. So an entry never arrives
   before the entry that ends it. The voters take turns, and leave out what another voter has just sent.

Lost messages cost only time. If some voter is present but has not confirmed this voter's digest, this voter repeats its
digest sooner, and asks that voter for a reply.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable
from typing import Final

from protocol.messages import MOST_SENT, LedgerEntry, LedgerReport
from protocol.orders.ledger import NAME_DIGITS, Ledger, mark_of
from protocol.orders.subjects import AREAS

CALM_S: Final = 2.0
"""Time between two digests while all present voters agree."""

UNSETTLED_S: Final = 0.5
"""Time between two digests while a present voter has not confirmed the same digest."""

GAP_S: Final = 0.05
"""Least time between two reports of a voter. A voter also waits this time before it answers a different digest."""

TURN_S: Final = 0.02
"""Delay between the turns of two voters that follow each other on the roster. The voters send entries in these
turns."""


class Exchange:
    """One voter's side of the exchange. Times are seconds on its own clock.

    Args:
        name: this voter's name.
        turn: this voter's index in the roster, from 0.
    """

    def __init__(self, name: str, turn: int) -> None:
        self._name = name
        self._waits_s = turn * TURN_S
        self._is_awaited = False
        self._said: tuple[str, bool, bool] = Ledger().digest, True, True
        """Digest and flags of the last report."""
        self._said_s = -math.inf
        self._answers_s = math.inf
        self._digests: dict[str, str] = {}
        """Voter → its latest digest. The digest is empty unless the voter had that ledger on disk and in force."""
        self._answered: dict[str, tuple[object, float]] = {}
        """Voter → the last disagreement that was answered, and the time of the answer. A lasting disagreement is
        answered only now and then."""
        self._unknown: set[str] = set()
        """The digests that were received since the last report, if their ledgers may have entries that this voter
        lacks."""
        self._wanted: set[str] = set()
        """The names of the entries to send. An entry's name is the first ``NAME_DIGITS`` digits of its mark."""

    def offer(self, entries: Iterable[LedgerEntry]) -> None:
        """Send entries with the next report, because no other voter has them."""
        self._wanted |= {mark_of(entry)[:NAME_DIGITS] for entry in entries}

    def hear(self, voter: str, report: LedgerReport, ledger: Ledger, now_s: float) -> None:
        """Receive a voter's report. ``ledger`` must already contain the report's entries."""
        self._digests[voter] = report.digest if report.stored and report.mapped else ""
        self._is_awaited = self._is_awaited or self._name in report.awaits
        self._wanted -= {mark[:NAME_DIGITS] for mark in map(mark_of, report.entries) if mark in ledger.marks}

        disagreement = report.digest, report.marks is None, ledger.digest
        before, answered_s = self._answered.get(voter, (None, -math.inf))
        if report.digest == ledger.digest or (disagreement == before and now_s < answered_s + UNSETTLED_S - GAP_S):
            return

        self._answered[voter] = disagreement, now_s
        if report.marks is None or not ledger.marks.keys() >= {*report.marks}:
            self._unknown.add(report.digest)
        if report.marks is not None:
            self._wanted |= {mark[:NAME_DIGITS] for mark in ledger.marks.keys() - report.marks}
        self._answers_s = min(self._answers_s, now_s + GAP_S + (0.0 if report.marks is None else self._waits_s))

    def report(
        self, ledger: Ledger, present: Collection[str], now_s: float, *, stored: bool, mapped: bool
    ) -> LedgerReport | None:
        """Return the report to publish now, if any.

        Args:
            ledger: this voter's ledger.
            present: the other voters that this voter hears.
            now_s: the present time.
            stored: whether the ledger is on disk.
            mapped: whether the ledger's closed areas are in force.
        """
        if now_s < self._said_s + GAP_S:
            return None
        self._unknown.discard(ledger.digest)
        if now_s >= self._answers_s and not (self._unknown or self._wanted):
            self._answers_s = math.inf

        awaits = tuple(voter for voter in present if self._digests.get(voter) != ledger.digest)
        repeats = bool(ledger.entries) and now_s >= self._said_s + (UNSETTLED_S if awaits else CALM_S)
        is_news = stored and (ledger.digest, stored, mapped) != self._said  # wait for the write, to confirm it too
        if not (repeats or is_news or self._is_awaited or now_s >= self._answers_s):
            return None

        wanted = [entry for mark, entry in ledger.marks.items() if mark[:NAME_DIGITS] in self._wanted][::-1]
        wanted.sort(key=lambda entry: (entry.subject != "hold", entry.subject == AREAS))
        marks = tuple(ledger.marks) if self._unknown else None

        self._unknown = set()
        self._wanted = set()
        self._is_awaited = False
        self.offer(wanted[MOST_SENT:])
        self._said = (ledger.digest, stored, mapped)
        self._said_s = now_s
        self._answers_s = now_s + GAP_S if self._wanted else math.inf

        return LedgerReport(
            digest=ledger.digest,
            stored=stored,
            mapped=mapped,
            marks=marks,
            awaits=awaits if repeats and not is_news else (),
            entries=tuple(wanted[:MOST_SENT]),
        )

    @property
    def next_s(self) -> float:
        """The time at which an answer is due. For the repetitions, call :meth:`report` several times a second."""
        earliest_s = self._said_s + GAP_S
        return self._answers_s if self._answers_s > earliest_s else earliest_s
