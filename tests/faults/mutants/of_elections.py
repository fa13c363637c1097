"""Rules of elections, warrants and orders left out."""

from __future__ import annotations

import math
from typing import Any

from agents.peer.shell import PeerShell
from protocol.core import Persist
from protocol.election import LEASE_S, Election
from protocol.election.ballot import Ballot
from protocol.election.obedience import Obedience
from protocol.election.roster import Roster
from protocol.election.voter import Voter
from protocol.messages import Authority, Term, Warrant
from tests.faults.mutants.registry import Patch, mutant


@mutant
def skips_the_write(patch: Patch) -> None:
    """Promises without a disk."""

    def write(self: Any, term: Term, now_s: float) -> None:
        self._voter.begin(term, now_s)
        self._promised(term, now_s)

    patch.setattr(Election, "_write", write)


@mutant
def says_before_it_is_written(patch: Patch) -> None:
    """Promises when it has asked the disk, not when the disk has answered."""
    write = Election._write

    def write_and_say(self: Any, term: Term, now_s: float) -> None:
        write(self, term, now_s)
        self._promised(term, now_s)

    patch.setattr(Election, "_write", write_and_say)


@mutant
def does_not_write_its_own_vote(patch: Patch) -> None:
    """A candidate votes for itself without a promise on disk."""
    write = Election._write

    def write_for_others(self: Any, term: Term, now_s: float) -> None:
        write(self, term, now_s)
        if term.leader == self._name:
            self._effects = [effect for effect in self._effects if not isinstance(effect, Persist)]
            self._promised(term, now_s)

    patch.setattr(Election, "_write", write_for_others)


@mutant
def ignores_the_epoch(patch: Patch) -> None:
    """Promises an epoch again, or an earlier one."""
    patch.setattr(Voter, "may_promise", lambda self, _term, now_s: self.is_free(now_s))


@mutant
def ignores_its_promise(patch: Patch) -> None:
    """Promises a higher epoch while an earlier promise runs."""
    patch.setattr(
        Voter, "may_promise", lambda self, term, _now_s: self.promise is None or term.epoch > self.promise.epoch
    )
    patch.setattr(Voter, "is_free", lambda _self, _now_s: True)


@mutant
def votes_at_once_after_a_restart(patch: Patch) -> None:
    """Does not rest."""
    begin = Voter.__init__

    def begin_awake(self: Any, *arguments: Any, **named: Any) -> None:
        begin(self, *arguments, **named)
        self.rests_until_s = -math.inf

    patch.setattr(Voter, "__init__", begin_awake)


@mutant
def counts_the_lease_from_the_reply(patch: Patch) -> None:
    """A leader's lease begins when the votes arrive."""
    handle = Election.handle
    now = [0.0]

    def handle_at(self: Any, event: Any, now_s: float) -> Any:
        now[0] = now_s
        return handle(self, event, now_s)

    def count(self: Any, voter: str, correlation: str) -> None:
        if correlation in self._asked_s:
            self.count_from(voter, now[0])

    patch.setattr(Election, "handle", handle_at)
    patch.setattr(Ballot, "count", count)


@mutant
def counts_votes_of_any_round(patch: Patch) -> None:
    """Does not compare correlations: a late vote counts for the latest round."""

    def count(self: Any, voter: str, _correlation: str) -> None:
        self.count_from(voter, max(self._asked_s.values()))

    patch.setattr(Ballot, "count", count)


@mutant
def is_elected_by_a_minority(patch: Patch) -> None:
    """One vote less than a majority is enough."""
    patch.setattr(Roster, "majority", property(lambda self: max(1, len(self.voters) // 2)))


@mutant
def leads_on_when_its_lease_has_ended(patch: Patch) -> None:
    """Takes its lease for half as long again as it was promised."""
    held_until_s: Any = Ballot.__dict__["held_until_s"].fget
    patch.setattr(Ballot, "held_until_s", property(lambda self: held_until_s(self) + 0.5 * LEASE_S))


@mutant
def obeys_without_a_warrant(patch: Patch) -> None:
    """Takes an order for fresh that brings back none of its marks."""
    patch.setattr(Obedience, "_end_s", lambda _self, _warrant: math.inf)


@mutant
def judges_validity_on_arrival(patch: Patch) -> None:
    """Obeys for what was left of the lease from when the order arrived."""
    heed = Obedience.heed

    def heed_from_now(self: Any, term: Term, warrant: Warrant, now_s: float) -> Any:
        self._said_s = dict.fromkeys(self._said_s, now_s)
        return heed(self, term, warrant, now_s)

    patch.setattr(Obedience, "heed", heed_from_now)


@mutant
def ignores_the_sequence(patch: Patch) -> None:
    """Takes messages in the order in which they arrive."""

    def take(self: Any, _kind: str, _authority: Authority, term: Term, warrant: Warrant, now_s: float) -> Any:
        return self.heed(term, warrant, now_s)

    patch.setattr(Obedience, "take", take)
    patch.setattr(PeerShell, "_is_news", lambda *_: True)


@mutant
def never_stands(patch: Patch) -> None:
    """Has no patience left to stand for election when a leader is gone."""
    patch.setattr(Election, "_stands_at_s", property(lambda self: math.inf if self._highest_epoch else 0.0))


@mutant
def remembers_everything(patch: Patch) -> None:
    """Never forgets a mark."""

    def mark(self: Any, now_s: float) -> str:
        self._marks += 1
        name = f"{self._incarnation}.{self._marks}"
        self._said_s[name] = now_s
        return name

    patch.setattr(Obedience, "mark", mark)


@mutant
def gives_orders_after_its_lease(patch: Patch) -> None:
    """Stays in office when its lease has ended, and gives its last warrant again."""
    warrant = Election.warrant
    last = dict[Any, Any]()

    def warrant_again(self: Any, now_s: float) -> Warrant | None:
        last[self] = warrant(self, now_s) or last.get(self)
        return last[self]

    patch.setattr(Election, "warrant", warrant_again)
    patch.setattr(Election, "_end_term", lambda _self, _reason: None)


@mutant
def obeys_after_the_lease(patch: Patch) -> None:
    """Obeys for two leases more than it was told to."""
    end_s = Obedience._end_s
    patch.setattr(Obedience, "_end_s", lambda self, warrant: end_s(self, warrant) + 2.0 * LEASE_S)
