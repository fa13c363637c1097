"""Decides whom a peer obeys, and until when by its own clock, so that it refuses orders that arrive too late.

Clocks of different machines share no origin, so a time stamp does not tell the age of an order. Instead, every peer
sends a unique string, its *mark*, with each vote, and remembers when it sent that mark. A leader's order carries a
:class:`~protocol.messages.Warrant`, which repeats the latest mark of each peer. The warrant also has two times. The
*age* is the time since the leader received the mark. The *rest* is the time that is left of the leader's lease. The
lease ends exactly age + rest after the leader *received* the mark. The peer obeys until age + rest after it *sent* the
mark, which is earlier.

Two different clocks measure age + rest. :data:`~protocol.election.ballot.CAUTION` covers their difference, up to
:data:`protocol.election.ballot.CLOCK_DRIFT`. So a peer obeys an order only until the leader's lease ends, however long
the order was in transit. Hence at any moment, all peers that obey a leader obey the same leader.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Final, Literal, TypeAlias

from protocol.election.ballot import CAUTION
from protocol.election.voter import Voter
from protocol.messages import Authority, Term, Warrant

MARK_EVERY_S: Final = 0.01
"""Votes that are sent within this time share one mark, so that a flood of requests does not fill the memory."""

OrderRefusal: TypeAlias = Literal[
    "",
    "its sender is not the leader that it names",
    "this peer has not voted for that leader",
    "stale: its fencing token has expired, or was not issued for this process",
    "its epoch is older than that of the last leader",
    "a newer order has already been accepted",
]
"""Why an order is refused; empty if the order is accepted."""


@dataclass(frozen=True, slots=True)
class Obeys:
    """From now on this peer obeys the orders of this term, which may be its own."""

    term: Term


@dataclass(frozen=True, slots=True)
class ObeysNobody:
    """No order is in force any more, so a robot has to hold its position."""

    reason: str


class Obedience:
    """Decides which orders one peer obeys. Times are seconds on that peer's clock.

    Args:
        name, incarnation: identify this process.
        lease_s: duration of a lease.
        voter: holds this peer's promises; None if it has no vote. A voter obeys only the peer to which it made its last
            promise, so the epoch that it obeys is on its disk.
    """

    def __init__(self, name: str, incarnation: int, lease_s: float, voter: Voter | None) -> None:
        self.last: Term | None = None
        """The term that this peer obeyed last."""
        self.until_s = -math.inf
        """Until when this peer obeys the term :attr:`last`. Later orders extend this time."""
        self._name = name
        self._incarnation = incarnation
        self._most_s = CAUTION * lease_s
        self._voter = voter
        self._marks = 0
        self._said_s: dict[str, float] = {}
        """Mark → when this peer first sent it."""
        self._taken: dict[str, tuple[int, int]] = {}
        """Kind of message → epoch and sequence number of the newest accepted order."""
        self._told: Term | None = None

    def mark(self, now_s: float) -> str:
        """The mark to send now."""
        self._said_s = {mark: said_s for mark, said_s in self._said_s.items() if now_s < said_s + self._most_s}
        latest = next(reversed(self._said_s), None)
        if latest is not None and now_s < self._said_s[latest] + MARK_EVERY_S:
            return latest
        self._marks += 1
        mark = f"{self._incarnation}.{self._marks}"
        self._said_s[mark] = now_s
        return mark

    def obeyed(self, now_s: float) -> Term | None:
        """The term whose orders are in force; None if there is none, so that a robot has to hold its position."""
        return self.last if now_s < self.until_s else None

    def heed(self, term: Term, warrant: Warrant, now_s: float) -> OrderRefusal:
        """Check a peer's claim to lead, and obey it if the claim is valid."""
        if self._voter is not None and not self._voter.has_promised(term):
            return "this peer has not voted for that leader"
        until_s = self._end_s(warrant)
        if now_s >= until_s:
            return "stale: its fencing token has expired, or was not issued for this process"

        if self.last is None or term.epoch > self.last.epoch:
            self.last = term
            self.until_s = until_s
        elif term != self.last:
            return "its epoch is older than that of the last leader"
        self.until_s = max(self.until_s, until_s)
        return ""

    def take(self, kind: str, authority: Authority, term: Term, warrant: Warrant, now_s: float) -> OrderRefusal:
        """Check an order, this peer's own included.

        An accepted order is in force while its term is :meth:`obeyed`.

        Args:
            kind: of the message. A newer order replaces older ones of its kind; orders of different kinds may overtake
                each other.
            authority: the epoch, leader and sequence number that the order names.
            term: the term in which the order was given: the authority's epoch, and the envelope's sender and
                incarnation.
            warrant: the order's warrant.
            now_s: when the order arrived.
        """
        if authority.leader != term.leader:
            return "its sender is not the leader that it names"
        refusal = self.heed(term, warrant, now_s)
        if refusal:
            return refusal

        order = (authority.epoch, authority.sequence)
        if order <= self._taken.get(kind, (-1, -1)):
            return "a newer order has already been accepted"
        self._taken[kind] = order
        return ""

    def given_after_s(self, warrant: Warrant) -> float:
        """When this peer sent the mark that a warrant repeats; -inf if the peer has forgotten that mark.

        The order with this warrant was given after this time.
        """
        marks = (heard.mark for heard in warrant.marks if heard.peer == self._name)
        return max((self._said_s.get(mark, -math.inf) for mark in marks), default=-math.inf)

    def changes(self, now_s: float) -> list[Obeys | ObeysNobody]:
        """The effect that reports a change of the obeyed term since the last call, if there is a change."""
        before = self._told
        self._told = self.obeyed(now_s)
        if self._told == before:
            return []
        if self._told is not None:
            return [Obeys(self._told)]
        return [ObeysNobody(f"leader lease expired (last leader: {before.leader})")] if before is not None else []

    def _end_s(self, warrant: Warrant) -> float:
        """When a warrant expires by this peer's clock; -inf if the warrant has no mark that this peer remembers."""
        for heard in warrant.marks:
            if heard.peer == self._name:
                rest_s = min(CAUTION * (warrant.lease_s + heard.age_s), self._most_s)
                return self._said_s.get(heard.mark, -math.inf) + rest_s
        return -math.inf
