"""The component that runs election and membership: which leader this peer obeys, and which peers are present.

A leader gets the warrant for each order from :meth:`Allegiance.warrant`. A peer that receives an order asks
:meth:`Allegiance.take` whether the order is valid. The peer follows the order only while :meth:`Allegiance.obeyed`
returns the order's term.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable
from typing import Final, Literal

from msgspec import structs

from agents.core.records import LogLine, TermChange
from agents.core.role import Effect, Event, Heard, Publish, Record, Written
from protocol import core
from protocol.buses.bus import PeerAppeared, PeerVanished
from protocol.core import Note, Persist, Say, Tick, TickAt
from protocol.election import LEASE_S, Election, ElectionEffect, Leads, LeadsNoMore
from protocol.election.ballot import CAUTION
from protocol.election.membership import Changed, Membership, MembershipEffect, Presence, Restarted
from protocol.election.obedience import Obeys, ObeysNobody
from protocol.election.promises import StoredOrders, add_instructions, encode_promise
from protocol.election.roster import Roster
from protocol.messages import Authority, Term, Vote, VoteRequest, Warrant

AT_ONCE_S: Final = float("-inf")
"""A time in the past. A component that asks to be woken at this time is woken immediately."""

TICK: Final = Tick()

TOKENS: Final = (PeerAppeared, PeerVanished)

ELECTION_MESSAGES: Final = (Vote, VoteRequest)
"""The message types of elections."""

INSTRUCTIONS: Final = 0
"""Token of a disk write that only adds operators' instructions. A write that stores an election promise has a greater
token."""

WRITE_AGAIN_S: Final = 1.0
"""Instructions whose write has failed are written again after this time."""

BRIEF_LAPSE_S: Final = 0.5
"""Time for which a peer may be without a lease before it warns. Short lapses are normal: a robot that turns a corner
needs a new route for its messages."""

RARE_LAPSE_S: Final = 10.0
"""If the lease expires twice within this time, the peer warns at once."""


class Allegiance:
    """Runs this peer's election and membership, and says which leader it obeys.

    Times are seconds on this peer's own clock.

    Args:
        roster: the team's voters and other peers.
        team, name, incarnation: identity of this peer. An incarnation must never be used twice.
        promise: the last promise on this voter's disk.
        instructed: the operators' orders on this voter's disk.
        seed: seed of the waiting times.
        heartbeat_s: time between two heartbeats.
        now_s: the present time.
        load: returns the share of the time for which this peer is busy; None if the load is not measured.
    """

    hears = frozenset({"vote", "vote_request", "heartbeat", "state", "intent", "range_reply"})
    """The last three kinds count only as signs of life. On a network that loses messages, heartbeats alone are too
    few."""

    def __init__(
        self,
        roster: Roster,
        *,
        team: str,
        name: str,
        incarnation: int,
        promise: Term | None,
        instructed: StoredOrders | None = None,
        seed: int,
        heartbeat_s: float,
        now_s: float,
        load: Callable[[], float | None] = lambda: None,
    ) -> None:
        self.name = name
        self.incarnation = incarnation
        self._load = load
        self.is_restarted = promise is not None
        """Whether an earlier process of this voter has taken part in the team."""
        self.election = Election(
            roster, team=team, name=name, incarnation=incarnation, promise=promise, seed=seed, now_s=now_s
        )

        self.instructed = instructed
        """The operators' orders: at first those from the disk, and then the ledger given to :meth:`remember`."""
        self._stored = instructed
        """The operators' orders that are on disk."""
        self._writing: deque[StoredOrders | None] = deque()
        """The operators' orders in each write that is under way."""
        self._file = encode_promise(promise, team=team, voter=name, incarnation=incarnation)
        """The voter's file with the last promise, without instructions."""
        self._write_s = now_s
        """Instructions are not written before this time."""

        self.membership = Membership(roster, name, heartbeat_s)
        self.is_there = self.membership.is_there
        self._election_s = self._membership_s = now_s
        self._recorded = TermChange(incarnation=incarnation, standing="", leads=None, obeys=None)
        """The last record of which leader this peer obeys, and whether it leads."""
        self._lapsed_s = -math.inf
        """The time at which this peer's lease last expired."""
        self._warns_s = math.inf
        """The time at which this peer warns of its expired lease, unless it has a leader again by then."""
        self._effects: list[Effect] = []

    @property
    def next_s(self) -> float:
        """The next time at which the election or the membership is due."""
        return self._election_s if self._election_s < self._membership_s else self._membership_s

    @property
    def term(self) -> Term | None:
        """The term in which this peer leads; None while it does not."""
        return self.election.term

    @property
    def followed(self) -> Term | None:
        """The term whose orders this peer obeys or obeyed last."""
        return self.election.obedience.last

    @property
    def obeyed_until_s(self) -> float:
        """The time at which the present orders expire, unless their leader is heard again."""
        return self.election.obedience.until_s

    @property
    def confirmed_s(self) -> float:
        """The time at which this peer sent the last request for votes that a majority has granted."""
        return self.election.lease_until_s - CAUTION * LEASE_S

    def leads(self, now_s: float) -> bool:
        """Whether this peer holds an unexpired lease."""
        return self.election.leads(now_s)

    def obeyed(self, now_s: float) -> Term | None:
        """Return the term whose orders are in force. None means that there is none, and the peer must hold still."""
        return self.election.obedience.obeyed(now_s)

    def warrant(self, now_s: float) -> Warrant | None:
        """The warrant of an order given now; None if this peer may not give one."""
        return self.election.warrant(now_s)

    def take(
        self, kind: str, authority: Authority, sender: str, incarnation: int, warrant: Warrant, now_s: float
    ) -> str:
        """Check whether an order is valid. It may be this peer's own order.

        Args:
            kind: kind of the message. Orders of one kind replace each other.
            authority: authority of the order.
            sender: sender of the order's envelope.
            incarnation: incarnation of the sender.
            warrant: warrant of the order.
            now_s: the order's time of arrival.

        Returns:
            The reason why the order is refused; empty if the order is valid. A valid order stays valid while its term
            is obeyed.
        """
        term = Term(epoch=authority.epoch, leader=sender, incarnation=incarnation)
        before = self.obeyed(now_s)
        refusal = self.election.obedience.take(kind, authority, term, warrant, now_s)
        if self.obeyed(now_s) != before:
            self._election_s = AT_ONCE_S  # the election has to notice that another leader is obeyed now
        return refusal

    def note_obeyed(self, until_s: float, now_s: float) -> Iterable[Effect]:
        """Return a record if an order has changed the obeyed leader.

        The record does not wait for the next wake-up, because that comes late on a busy host.

        Args:
            until_s: :attr:`obeyed_until_s` before the order was taken.
            now_s: the present time.
        """
        self._note_terms(self.election.lease_until_s, until_s, now_s)
        effects = self._effects
        self._effects = []
        return effects

    def given_after_s(self, warrant: Warrant) -> float:
        """Return a lower bound on the time at which the order with this warrant was given; -inf if none is known."""
        return self.election.obedience.given_after_s(warrant)

    @property
    def is_stored(self) -> bool:
        """Whether :attr:`instructed` is on disk."""
        return self._stored is self.instructed

    def remember(self, instructed: StoredOrders) -> None:
        """Store the operators' orders, also for a later process of this voter."""
        self.instructed = instructed
        self._election_s = AT_ONCE_S  # so that the orders are written to disk soon

    def presence(self, peer: str) -> Presence:
        """Whether a peer is present."""
        return self.membership.presence(peer)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Pass an event to the election and the membership, if either needs it or is due. Return the effects."""
        if now_s >= self._warns_s:
            self._warns_s = math.inf
            self._log("warning", f"no leader lease for more than {BRIEF_LAPSE_S:g} s")

        election_event: core.PeerSaid | Written | None = None
        if isinstance(event, Heard):
            envelope = event.envelope
            peer = envelope.sender
            incarnation = envelope.incarnation
            body = envelope.body
            if self.membership.refresh(peer, incarnation, now_s):
                self._membership_s = self.membership.due_s
            else:
                self._apply_membership(self.membership.handle(core.PeerSaid(peer, incarnation, body), now_s))
            if isinstance(body, ELECTION_MESSAGES):
                election_event = core.PeerSaid(peer, incarnation, body)
        elif isinstance(event, TOKENS):
            self._apply_membership(self.membership.handle(event, now_s))
            if isinstance(event, PeerAppeared):
                self.election.hasten(now_s)
                self._election_s = now_s
        elif isinstance(event, Written):
            election_event = event
            written = self._writing.popleft() if self._writing else self._stored
            if event.failure:
                self._write_s = now_s + WRITE_AGAIN_S
            else:
                self._stored = written
        elif now_s >= self._membership_s:
            self._apply_membership(self.membership.handle(TICK, now_s))

        if election_event is not None or now_s >= self._election_s:
            if self.term is None:  # not while leading: that work must not count against this peer in the next election
                self.election.load = self._load()
            ended_s = self.election.lease_until_s, self.obeyed_until_s
            self._apply_election(self.election.handle(election_event or TICK, now_s), now_s)
            self._note_terms(*ended_s, now_s)

        if self.instructed is not self._stored and not self._writing and now_s >= self._write_s:
            self._effects.append(self._persist(self._file, INSTRUCTIONS))

        if not self._effects:
            return ()
        effects = self._effects
        self._effects = []
        return effects

    def _apply_election(self, effects: Iterable[ElectionEffect], now_s: float) -> None:
        for effect in effects:
            match effect:
                case Say(body):
                    self._effects.append(Publish(body))
                case Persist(content, token):
                    self._file = content
                    self._effects.append(self._persist(content, token))
                case TickAt(time_s):
                    self._election_s = time_s
                case Note(level, text):
                    self._log(level, text)
                case Leads(term):
                    self._log("info", f"elected leader in epoch {term.epoch}")
                case LeadsNoMore(reason):
                    self._log("warning", f"stepped down as leader: {reason}")
                case Obeys(term):
                    self._warns_s = math.inf
                    self._log("info", f"following leader {term.leader} in epoch {term.epoch}")
                case ObeysNobody(reason):
                    self._log("warning" if now_s < self._lapsed_s + RARE_LAPSE_S else "info", reason)
                    self._lapsed_s = now_s
                    self._warns_s = now_s + BRIEF_LAPSE_S

    def _persist(self, content: bytes, token: int) -> Persist:
        """Return the effect that writes the voter's file with the present instructions."""
        self._writing.append(self.instructed)
        return Persist(content if self.instructed is None else add_instructions(content, self.instructed), token)

    def _apply_membership(self, effects: Iterable[MembershipEffect]) -> None:
        for effect in effects:
            match effect:
                case TickAt(time_s):
                    self._membership_s = time_s
                case Note(level, text):
                    self._log(level, text)
                case Restarted(peer, incarnation):
                    self._log("info", f"{peer} restarted as incarnation {incarnation}: its earlier plans are discarded")
                case Changed(peer, before, presence, reason):
                    self._log(_log_level(before, presence), _describe_presence(peer, presence, reason))

    def _note_terms(self, lease_until_s: float, obeyed_until_s: float, now_s: float) -> None:
        """Record who leads and who is obeyed if that has changed.

        A peer whose process was frozen finds out late that a lease has expired. The record gives the true time of
        expiry.
        """
        before = self._recorded
        standing = self.election.standing.value
        leads = self.term
        obeys = self.obeyed(now_s)
        if standing == before.standing and leads == before.leads and obeys == before.obeys:
            return

        self._recorded = change = structs.replace(before, standing=standing, leads=leads, obeys=obeys)
        self._effects.append(
            Record(
                structs.replace(
                    change,
                    led_until_s=min(now_s, lease_until_s) if before.leads not in (None, change.leads) else None,
                    obeyed_until_s=min(now_s, obeyed_until_s) if before.obeys not in (None, change.obeys) else None,
                )
            )
        )

    def _log(self, level: Literal["debug", "info", "warning", "error"], text: str) -> None:
        self._effects.append(Record(LogLine(level=level, text=text)))


def _describe_presence(peer: str, presence: Presence, reason: str) -> str:
    return f"lost contact with {peer}" if presence is Presence.GONE else f"{peer} is {presence.value}: {reason}"


def _log_level(before: Presence, presence: Presence) -> Literal["debug", "info", "warning"]:
    if presence is Presence.PRESENT:
        return "info"
    return "warning" if before is Presence.PRESENT else "debug"
