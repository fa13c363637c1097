"""The intervals in which each peer led, and in which it obeyed a leader, from its own records.

Every voter records whom it obeys and whether it leads (:class:`agents.core.records.TermChange`). If the voter's process
was killed or hung, the interval ends with its last record. If the process resumes, it records the time at which its
lease ended. The interval then ends at that time.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final, Literal

import msgspec

from agents.core.records import AnyRecord, TermChange
from protocol.messages import Term

SILENT_S: Final = 1.0
"""A process without records for this long was down or hung. A running process records its track ten times within this
time."""


class TermInterval(msgspec.Struct, frozen=True, kw_only=True):
    """An interval in which a peer led, or obeyed a leader."""

    peer: str
    leader: str
    incarnation: int
    epoch: int
    from_s: float
    until_s: float

    @property
    def term(self) -> Term:
        """The leader's term."""
        return Term(epoch=self.epoch, leader=self.leader, incarnation=self.incarnation)


def find_intervals(
    peer: str, entries: Sequence[tuple[float, AnyRecord]], what: Literal["leads", "obeys"]
) -> Iterator[TermInterval]:
    """Find when a peer led (``leads``), or when it obeyed whom (``obeys``)."""
    present: Term | None = None
    since_s = last_s = 0.0
    silent_from_s: float | None = None
    incarnation = -1

    for time_s, record in entries:
        if silent_from_s is None and time_s - last_s > SILENT_S:
            silent_from_s = last_s  # later records may come from a new process that has not announced itself yet
        if isinstance(record, TermChange):
            term = record.leads if what == "leads" else record.obeys
            restarted = record.incarnation != incarnation
            if present is not None and (restarted or term != present):
                ended_s = record.led_until_s if what == "leads" else record.obeyed_until_s
                if restarted:
                    ended_s = last_s if silent_from_s is None else silent_from_s
                until_s = time_s if ended_s is None else ended_s
                yield _make_interval(peer, present, since_s, max(since_s, until_s))
                present = None
            if present is None and term is not None:
                present = term
                since_s = time_s
            incarnation = record.incarnation
            silent_from_s = None
        last_s = time_s

    if present is not None:
        yield _make_interval(peer, present, since_s, last_s)


def _make_interval(peer: str, term: Term, from_s: float, until_s: float) -> TermInterval:
    return TermInterval(
        peer=peer,
        leader=term.leader,
        incarnation=term.incarnation,
        epoch=term.epoch,
        from_s=from_s,
        until_s=until_s,
    )
