"""Elects the leader: one peer at a time, by a lease that a majority of the voters has promised it.

A voter promises its vote for one lease (:mod:`protocol.election.voter`). A candidate derives its lease from the votes
(:mod:`protocol.election.ballot`). Every peer decides by its own clock whom to obey
(:mod:`protocol.election.obedience`). This module joins these three parts and implements the states of
:mod:`protocol.election.election_states`. ``docs/design/election.md`` explains why the election is safe, and
tests/protocol/election/election_exploration.py searches every history of three voters for a counterexample.

A term is identified by the leader's process and an epoch. *Canvassing* is a pre-vote, which binds no voter.

Sources: leases after C. Gray and D. Cheriton, "Leases", SOSP 1989, doi:10.1145/74850.74870, and for a majority of
voters without a common clock M. Trencseni et al., "PaxosLease", 2012, arXiv:1209.4187; epochs, and promises written to
disk before they are sent, after L. Lamport, "The part-time parliament", 1998, doi:10.1145/279227.279229.

The caller passes in votes and requests as :class:`~protocol.core.PeerSaid`, and also :class:`~protocol.core.Written`
and :class:`~protocol.core.Tick`. The caller then carries out the effects. It adds :meth:`Election.warrant` to every
order that it gives, and gives no order if the warrant is None. It passes every order that it receives to
:meth:`Obedience.take <protocol.election.obedience.Obedience.take>`.

A candidate may release the voters from their promises early, because it has never led in that epoch and never will. A
leader never releases them.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from random import Random
from typing import Final, TypeAlias

from protocol.core import Note, PeerSaid, Persist, Say, Tick, TickAt, Written
from protocol.election.ballot import CAUTION, Ballot
from protocol.election.election_states import TRANSITIONS, ElectionOccurrence, Standing
from protocol.election.obedience import Obedience, Obeys, ObeysNobody
from protocol.election.patience import patience_s
from protocol.election.promises import encode_promise
from protocol.election.roster import Roster
from protocol.election.times import (
    CALM_AFTER_S,
    CALM_ROUND_S,
    CANDIDACY_S,
    LEASE_S,
    LONGEST_CANDIDACY_S,
    REST_AFTER_FAILURE_S,
    ROUND_S,
    SMALL_TEAM,
    URGENT_ROUND_S,
)
from protocol.election.voter import Voter
from protocol.messages import LastHeard, Term, Vote, VoteRequest, Warrant

LARGEST_LEAP: Final = 1 << 32
"""Greatest credible increase of the epoch. A message with a greater increase is treated as corrupt, because it could
use up all epochs at once."""


@dataclass(frozen=True, slots=True)
class Leads:
    """From now on this peer leads, in this term. The effect is repeated when the leader moves to a higher epoch."""

    term: Term


@dataclass(frozen=True, slots=True)
class LeadsNoMore:
    """From now on this peer must not give any order."""

    reason: str


ElectionEvent: TypeAlias = PeerSaid | Written | Tick
ElectionEffect: TypeAlias = Say | Persist | TickAt | Note | Leads | LeadsNoMore | Obeys | ObeysNobody


class Election:
    """One peer's state machine for the election. Times are seconds on that peer's clock.

    Args:
        roster: the peers of the team. Peers without a vote take part to learn whom to obey.
        team, name, incarnation: identify this process. Never use an incarnation twice; 0 means that this is the first
            process of that name.
        promise: the last promise on disk, from :func:`protocol.election.promises.decode_promise`.
        seed: seeds the random election timeouts.
        now_s: the present time.
    """

    def __init__(
        self, roster: Roster, *, team: str, name: str, incarnation: int, promise: Term | None, seed: int, now_s: float
    ) -> None:
        self.standing = Standing.RESTING if name in roster.voters else Standing.OBSERVING
        """The state of this peer."""
        self.term: Term | None = None
        """The term in which this peer leads; None while it does not lead."""
        has_vote = name in roster.voters
        self._voter = Voter(promise, LEASE_S, now_s, first=incarnation == 0)
        self.obedience = Obedience(name, incarnation, LEASE_S, self._voter if has_vote else None)
        """Decides which orders to obey, this peer's own included."""
        self.lease_until_s = -math.inf
        """When this peer's lease ends; minus infinity while it holds no lease."""
        self.load: float | None = None
        """The share of the time in which this peer is busy, if known. A busier voter becomes a candidate later."""

        self._roster = roster
        self._team = team
        self._name = name
        self._incarnation = incarnation
        self._chance = Random(f"{seed}/{name}/{incarnation}/election")

        self._ballot: Ballot | None = None
        self._canvass: Ballot | None = None
        self._highest_epoch = promise.epoch if promise else 0
        self._marks: dict[str, tuple[str, float]] = {}
        """Peer → its latest *mark*, and when that mark arrived. A mark is a unique string that the peer sends with its
        vote (:mod:`protocol.election.obedience`)."""

        self._rounds = self._token = 0
        self._reply_to: tuple[str, str] = ("", "")
        """Candidate and correlation of the request whose promise is being written."""
        self._withdrawn_epoch = -1

        self._outdated = self._failing = False
        self._leader_heard_s = self._silent_until_s = -math.inf
        if name != roster.voters[0]:
            # When a team starts, the others give the base station a lease to start too.
            self._leader_heard_s = now_s

        self._waiting_since_s = self._patience_s = self._candidate_until_s = self._next_round_s = math.inf
        self._slower = 1
        """Back-off factor for the times between attempts. It exceeds 1 only in a large team whose attempts fail."""
        self._candidacy_s = CANDIDACY_S
        """Time limit of a candidacy. The limit doubles after each candidacy that times out, so that slow peers can
        collect their votes."""

        self._effects: list[ElectionEffect] = []

    def handle(self, event: ElectionEvent, now_s: float) -> list[ElectionEffect]:
        """The effects of one event. The last effect gives the time of the next :class:`~protocol.core.Tick`."""
        self._keep_time(now_s)

        match event:
            case PeerSaid(peer, incarnation, VoteRequest() as request):
                if peer in self._roster.voters and peer != self._name:
                    self._answer(Term(epoch=request.epoch, leader=peer, incarnation=incarnation), request, now_s)
            case PeerSaid(peer, _, Vote() as vote):
                if vote.candidate == self._name and peer in self._roster.names and peer != self._name:
                    self._count(peer, vote, now_s)
            case Written(token, failure):
                if token == self._token and self._voter.writing is not None:
                    self._write_failed(failure, now_s) if failure else self._promised(self._voter.writing, now_s)

        self._keep_time(now_s)
        effects = self._effects
        self._effects = []
        effects.append(TickAt(self._next_wake_s(now_s)))
        return effects

    def hasten(self, now_s: float) -> None:
        """End the back-off after failed attempts. Call this when a voter appears, as a majority may exist again.

        The caller sends a :class:`~protocol.core.Tick` next.
        """
        if self._slower > 1:
            self._patience_s /= self._slower
            self._next_round_s = min(self._next_round_s, now_s + ROUND_S)
            self._slower = 1

    def leads(self, now_s: float) -> bool:
        """Whether this peer holds an unexpired lease."""
        return self.term is not None and now_s < self.lease_until_s

    def warrant(self, now_s: float) -> Warrant | None:
        """The warrant for an order that is given now; None if this peer may give no order."""
        if not self.leads(now_s):
            return None
        marks = {**self._marks, self._name: (self.obedience.mark(now_s), now_s)}
        heard = (LastHeard(peer=peer, mark=mark, age_s=_cut(now_s - at_s)) for peer, (mark, at_s) in marks.items())
        return Warrant(lease_s=_cut(self.lease_until_s - now_s), marks=tuple(heard))

    def _answer(self, term: Term, request: VoteRequest, now_s: float) -> None:
        """Answer a vote request. If its sender leads already, also check the sender's warrant."""
        if term.epoch > self._highest_epoch + LARGEST_LEAP:
            return
        voter = self._voter
        if request.withdrawn:
            voter.release(term, now_s)
            return

        free = self.standing in (Standing.WAITING, Standing.CANVASSING, Standing.FOLLOWING)
        if request.canvass:
            self._say_vote(term.leader, request.correlation, free and voter.may_promise(term, now_s), now_s)
            return

        if request.warrant is not None:
            self._leader_heard_s = now_s
            self._slower = 1
            self._candidacy_s = CANDIDACY_S
        self._make_way(term.leader, request.warrant is not None, now_s)

        free = self.standing in (Standing.WAITING, Standing.CANVASSING, Standing.FOLLOWING)
        granted = free and voter.renew(term, now_s)
        if granted:
            self._go(ElectionOccurrence.PROMISED, now_s)
        elif term == voter.writing:
            self._reply_to = (term.leader, request.correlation)
            return
        elif free and voter.may_promise(term, now_s):
            self._reply_to = (term.leader, request.correlation)
            self._write(term, now_s)
            return

        self._say_vote(term.leader, request.correlation, granted, now_s)
        if request.warrant is not None:
            self.obedience.heed(term, request.warrant, now_s)

    def _make_way(self, peer: str, leads: bool, now_s: float) -> None:
        """End this peer's pre-vote or candidacy in favour of ``peer``.

        Both end if ``peer`` leads. A candidacy also ends if the roster lists ``peer`` before this peer. But a candidate
        that is writing its own vote goes on, because that vote completes the majority.
        """
        if self.standing is Standing.CANVASSING and leads:
            self._go(ElectionOccurrence.OUTRANKED, now_s)
        elif self.standing is Standing.CANDIDATE and self._voter.writing is None:
            order = self._roster.voters.index
            if leads or order(peer) < order(self._name):
                self._withdraw(now_s)
                self._go(ElectionOccurrence.OUTRANKED, now_s)

    def _count(self, peer: str, vote: Vote, now_s: float) -> None:
        """Note a peer's mark and promise, and count its vote if granted."""
        self._marks[peer] = (vote.mark, now_s)
        granted = vote.granted and peer in self._roster.voters
        if self._canvass is not None and granted:
            self._canvass.count(peer, vote.correlation)
            self._use_canvass(now_s)

        promise = vote.promise
        ballot = self._ballot
        if promise is None or promise.epoch > self._highest_epoch + LARGEST_LEAP:
            return
        self._highest_epoch = max(self._highest_epoch, promise.epoch)

        if granted:
            if ballot is not None and promise == ballot.term:
                ballot.count(peer, vote.correlation)
                self._use_votes(now_s)
            elif self._canvass is None and now_s >= self._silent_until_s and self._is_withdrawn(promise):
                self._say_withdrawn(now_s)  # the voter has missed the withdrawal, which has had time to arrive
        elif ballot is not None and promise != ballot.term and promise.epoch >= ballot.term.epoch:
            self._outdated = True

    def _use_votes(self, now_s: float) -> None:
        """Extend the lease, or cast this peer's own vote if only that vote is missing, or start to lead."""
        ballot = self._ballot
        assert ballot is not None
        if ballot.term == self.term:
            self.lease_until_s = max(self.lease_until_s, ballot.held_until_s)
            settled = ballot.asked_last_s - ballot.asked_since_s >= CALM_AFTER_S
            if settled and ballot.is_answered(now_s):
                self._next_round_s = ballot.asked_last_s + CALM_ROUND_S
        elif ballot.wants_only(self._name, now_s):
            if self._voter.renew(ballot.term, now_s):
                ballot.count_from(self._name, now_s)
                self._use_votes(now_s)
            elif self._voter.may_promise(ballot.term, now_s):
                self._write(ballot.term, now_s)
        elif ballot.is_cast_by(self._name) and now_s < ballot.held_until_s:
            self.term = ballot.term
            self.lease_until_s = max(self.lease_until_s, ballot.held_until_s)
            self._next_round_s = now_s
            self._slower = 1
            self._candidacy_s = CANDIDACY_S
            self._effects.append(Leads(ballot.term))
            self._go(ElectionOccurrence.ELECTED, now_s)

    def _write(self, term: Term, now_s: float) -> None:
        """Make a promise, and ask the caller to write it to disk."""
        self._voter.begin(term, now_s)
        self._token += 1
        content = encode_promise(term, team=self._team, voter=self._name, incarnation=self._incarnation)
        self._effects.append(Persist(content, self._token))

    def _promised(self, term: Term, now_s: float) -> None:
        """Send a promise that has been written to disk, or count it as this peer's own vote."""
        self._voter.finish(now_s)
        self._highest_epoch = max(self._highest_epoch, term.epoch)
        self._failing = False
        if term.leader != self._name:
            self._go(ElectionOccurrence.PROMISED, now_s)
            self._say_vote(*self._reply_to, True, now_s)
        elif self._ballot is not None and term == self._ballot.term:
            self._ballot.count_from(self._name, now_s)
            self._use_votes(now_s)
        elif self._is_withdrawn(term):
            self._voter.release(term, now_s)  # the write took too long: the candidacy is over

    def _write_failed(self, failure: str, now_s: float) -> None:
        """Stop voting for a while after a failed write, and give up any candidacy or term."""
        self._voter.fail(now_s + REST_AFTER_FAILURE_S)
        if not self._failing:
            self._failing = True
            text = f"{self._name} does not vote, because it cannot store its votes on disk ({failure})"
            self._effects.append(Note("error", f"{text}; it keeps trying: free disk space, or make the file writable"))

        if self.standing is Standing.CANDIDATE:
            self._withdraw(now_s)
        elif self.standing is Standing.LEADING:
            self._end_term("its vote for a new epoch could not be written to disk")
        self._go(ElectionOccurrence.WRITE_FAILED, now_s)

    def _keep_time(self, now_s: float) -> None:
        """Handle the timeouts that have passed, and send the rounds that are due."""
        if self.standing is Standing.RESTING and now_s >= self._voter.rests_until_s:
            self._go(ElectionOccurrence.RESTED, now_s)
        elif self.standing is Standing.FOLLOWING and self._voter.is_free(now_s):
            self._go(ElectionOccurrence.PROMISE_ENDED, now_s)
        elif self.standing is Standing.CANDIDATE and now_s >= self._candidate_until_s:
            self._withdraw(now_s)
            self._candidacy_s = min(2.0 * self._candidacy_s, LONGEST_CANDIDACY_S)
            self._go(ElectionOccurrence.NOT_ELECTED, now_s)
        elif self.standing is Standing.LEADING and now_s >= self.lease_until_s:
            self._end_term("no majority renewed the leader lease")
            self._go(ElectionOccurrence.LEASE_ENDED, now_s)

        if self.standing is Standing.WAITING and self._voter.is_free(now_s) and now_s >= self._stands_at_s:
            self._next_round_s = now_s
            self._go(ElectionOccurrence.PATIENCE_ENDED, now_s)
        if self.standing is Standing.CANVASSING and now_s >= self._next_round_s:
            self._ask_who_would(now_s)
        if self.standing in (Standing.CANDIDATE, Standing.LEADING) and now_s >= self._next_round_s:
            self._ask(now_s)

        self._effects += self.obedience.changes(now_s)

    def _ask_who_would(self, now_s: float) -> None:
        """Send a round of the pre-vote."""
        term = self._term(self._highest_epoch + 1)
        if self._canvass is None or self._canvass.term != term:
            self._canvass = Ballot(term, self._roster, LEASE_S)
        correlation = self._next_correlation()
        self._canvass.ask(correlation, now_s)
        self._effects.append(Say(VoteRequest(epoch=term.epoch, correlation=correlation, canvass=True)))

        self._next_round_s = now_s + ROUND_S * self._slower
        self._slower = min(2 * self._slower, max(1, len(self._roster.voters) - SMALL_TEAM + 1))
        self._use_canvass(now_s)

    def _use_canvass(self, now_s: float) -> None:
        """Become a candidate if enough voters would promise their votes, and this peer's own vote is still free."""
        if self._canvass is not None and self._canvass.wants_only(self._name, now_s) and self._voter.is_free(now_s):
            lasts_s = self._candidacy_s * self._slower * (1.0 + (self.load or 0.0))
            self._candidate_until_s = now_s + min(lasts_s, LONGEST_CANDIDACY_S)
            self._next_round_s = now_s
            self._open_ballot()
            self._go(ElectionOccurrence.ENCOURAGED, now_s)

    def _ask(self, now_s: float) -> None:
        """Send a round of vote requests. Votes for that round count from now."""
        if self._outdated:
            self._open_ballot()  # a voter has promised this epoch to another peer, or has promised a higher epoch

        ballot = self._ballot
        assert ballot is not None
        if ballot.is_cast_by(self._name) and self._voter.renew(ballot.term, now_s):
            ballot.count_from(self._name, now_s)

        correlation = self._next_correlation()
        ballot.ask(correlation, now_s)
        warrant = self.warrant(now_s) if ballot.term == self.term else None
        self._effects.append(Say(VoteRequest(epoch=ballot.term.epoch, correlation=correlation, warrant=warrant)))

        urgent = self.term is not None and self.lease_until_s - now_s < CAUTION * LEASE_S / 2
        self._next_round_s = now_s + (URGENT_ROUND_S if urgent else ROUND_S)
        if warrant is not None:
            self.obedience.heed(ballot.term, warrant, now_s)
        self._use_votes(now_s)

    def _next_correlation(self) -> str:
        self._rounds += 1
        return f"{self._incarnation}.{self._rounds}"

    def _open_ballot(self) -> None:
        self._outdated = False
        self._highest_epoch += 1
        self._ballot = Ballot(self._term(self._highest_epoch), self._roster, LEASE_S)

    def _withdraw(self, now_s: float) -> None:
        """End this peer's candidacy, and release the voters from their promises.

        A leader never withdraws, because robots may obey it until its lease ends.
        """
        assert self._ballot is not None
        self._withdrawn_epoch = self._ballot.term.epoch
        self._voter.release(self._ballot.term, now_s)
        self._ballot = None
        self._say_withdrawn(now_s)

    def _say_withdrawn(self, now_s: float) -> None:
        self._silent_until_s = now_s + ROUND_S
        correlation = f"{self._incarnation}.0"  # belongs to no round: no answer is wanted
        self._effects.append(Say(VoteRequest(epoch=self._withdrawn_epoch, correlation=correlation, withdrawn=True)))

    def _is_withdrawn(self, promise: Term) -> bool:
        """Whether a promise is for a candidacy that this process has withdrawn."""
        return promise == self._term(promise.epoch) and promise.epoch <= self._withdrawn_epoch

    def _end_term(self, reason: str) -> None:
        self.term = self._ballot = None
        self.lease_until_s = -math.inf
        self._effects.append(LeadsNoMore(reason))

    def _say_vote(self, candidate: str, correlation: str, granted: bool, now_s: float) -> None:
        promise = self.obedience.last if self.standing is Standing.OBSERVING else self._voter.promise
        mark = self.obedience.mark(now_s)
        self._effects.append(
            Say(Vote(candidate=candidate, correlation=correlation, granted=granted, promise=promise, mark=mark))
        )

    def _go(self, occurrence: ElectionOccurrence, now_s: float) -> None:
        """Change the state as the table says, and draw a new election timeout if the peer now waits."""
        self.standing = TRANSITIONS[self.standing][occurrence]
        if self.standing is not Standing.CANVASSING:
            self._canvass = None
        if self.standing is Standing.WAITING:
            self._waiting_since_s, self._patience_s = now_s, self._draw_patience_s()

    def _draw_patience_s(self) -> float:
        voters = self._roster.voters
        chance = self._chance.random()
        return self._slower * patience_s(chance, self.load, len(voters), is_first=self._name == voters[0])

    @property
    def _stands_at_s(self) -> float:
        """When this peer starts a pre-vote, unless a leader or a candidate asks for its vote before then."""
        return max(self._waiting_since_s, self._leader_heard_s + LEASE_S) + self._patience_s

    def _next_wake_s(self, now_s: float) -> float:
        """The earliest time at which a timeout passes or a round is due."""
        wake_s = self.obedience.until_s if self.obedience.obeyed(now_s) else math.inf
        match self.standing:
            case Standing.RESTING:
                return min(wake_s, self._voter.rests_until_s)
            case Standing.FOLLOWING if self._voter.writing is None:
                return min(wake_s, self._voter.runs_until_s)
            case Standing.WAITING if self._voter.writing is None:
                return min(wake_s, max(self._stands_at_s, self._voter.runs_until_s))
            case Standing.CANVASSING:
                return min(wake_s, self._next_round_s)
            case Standing.CANDIDATE:
                return min(wake_s, self._candidate_until_s, self._next_round_s)
            case Standing.LEADING:
                return min(wake_s, self.lease_until_s, self._next_round_s)
        return wake_s

    def _term(self, epoch: int) -> Term:
        return Term(epoch=epoch, leader=self._name, incarnation=self._incarnation)


def _cut(time_s: float) -> float:
    """A time rounded down to 0.1 ms. Fewer digits keep a warrant small, and rounding down never extends an order."""
    return math.floor(1e4 * time_s) / 1e4 if math.isfinite(time_s) else time_s
