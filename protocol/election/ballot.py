"""Counts the votes for one term and derives the leader's lease from them.

A candidate requests votes in *rounds*. Each round has an identifier, its *correlation*, which the votes repeat. A vote
counts from the moment *before* its round was sent. The lease starts at the latest time since which a majority has
voted. With a majority of m voters, that is the time of the m-th latest vote, where only each voter's last vote counts.
Votes of different rounds add up, so a lost message costs little.
"""

from __future__ import annotations

import math
from typing import Final

from protocol.election.roster import Roster
from protocol.messages import Term

CAUTION: Final = 0.9
"""A leader uses this share of its lease.

Let the clocks of all peers run at 1 - d to 1 + d seconds per second. With a slow clock, the leader's lease ends at most
``CAUTION * lease / (1 - d)`` after its request. With a fast clock, a voter's promise runs at least ``lease / (1 + d)``
after it heard the request. The lease ends first if d <= (1 - CAUTION) / (1 + CAUTION), which is 5.2 %.
"""

CLOCK_DRIFT: Final = 0.05
"""Greatest relative drift of a clock that :data:`CAUTION` covers. Ordinary clocks drift by 0.01 %."""


class Ballot:
    """The votes for one term. Times are seconds on the candidate's own clock.

    Args:
        term: the term that the candidate asks votes for.
        roster: lists the voters.
        lease_s: duration of a lease, for which a vote binds its voter.
    """

    def __init__(self, term: Term, roster: Roster, lease_s: float) -> None:
        self.term = term
        self._roster = roster
        self._lease_s = lease_s
        self._asked_s: dict[str, float] = {}
        """Correlation → the time at which that round was sent."""
        self._voted_s: dict[str, float] = {}
        """Voter → the time from which its latest vote counts."""

    def ask(self, correlation: str, now_s: float) -> None:
        """Remember a round that is about to be sent; forget rounds that are older than a lease."""
        self._asked_s = {known: at_s for known, at_s in self._asked_s.items() if now_s - at_s < self._lease_s}
        self._asked_s[correlation] = now_s

    def count(self, voter: str, correlation: str) -> None:
        """Count a vote if it answers a remembered round."""
        asked_s = self._asked_s.get(correlation)
        if asked_s is not None:
            self.count_from(voter, asked_s)

    def count_from(self, voter: str, time_s: float) -> None:
        """Count a vote that was given at or after ``time_s``."""
        self._voted_s[voter] = max(time_s, self._voted_s.get(voter, -math.inf))

    @property
    def asked_last_s(self) -> float:
        """When the last round was sent; minus infinity before the first."""
        return next(reversed(self._asked_s.values()), -math.inf)

    @property
    def asked_since_s(self) -> float:
        """When the oldest remembered round was sent; infinity before the first."""
        return next(iter(self._asked_s.values()), math.inf)

    def is_answered(self, now_s: float) -> bool:
        """Whether all peers that have voted within the lease have answered the last round."""
        asked_s = self.asked_last_s
        return all(at_s >= asked_s or at_s + self._lease_s <= now_s for at_s in self._voted_s.values())

    def is_cast_by(self, voter: str) -> bool:
        """Whether this voter has voted."""
        return voter in self._voted_s

    def wants_only(self, voter: str, now_s: float) -> bool:
        """Whether this voter has not voted yet and its vote would complete the majority."""
        fresh = [other for other, at_s in self._voted_s.items() if now_s < at_s + CAUTION * self._lease_s]
        return voter not in self._voted_s and self._roster.is_majority([*fresh, voter])

    @property
    def held_until_s(self) -> float:
        """When the lease ends; minus infinity before a majority has voted."""
        return self._roster.reached_by_majority(self._voted_s) + CAUTION * self._lease_s
