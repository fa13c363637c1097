"""How a leader changes the team's tree. New links are confirmed before old links are released, one change at a time.

A *proposal* names the next tree and its new links. Both ends of each new link say whether they see each other, either
now or from a stated stage of the motion on. Once all ends have confirmed, the new tree is in force. Only then are the
links of the previous tree released. A proposal that is not confirmed within :data:`ROUNDS` rounds is given up, with a
reason that names the missing peers. All messages are repeated, and each message contains everything that still matters.
So a lost message costs only time.

Trees are ordered by epoch and number. A new leader takes over the highest tree that the other peers report, and gives
up its predecessor's open proposal. A leader relies only on confirmations that it has received itself, so every link of
an epoch's first tree counts as new. It therefore does no harm if no peer remembers the last tree in force.

After a change, the leader waits for :data:`REST_S` before it proposes the next change. It does not wait if the tree no
longer works, or if a peer that had to confirm is gone.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Final, TypeAlias

from msgspec import structs

from protocol.core import Note, PeerSaid, Tick, TickAt
from protocol.messages import (
    Confirmation,
    MemberTree,
    Milestone,
    NamedEdge,
    NewLink,
    TreeMethod,
    TreeNumber,
    TreeProposal,
)
from protocol.tree.negotiation_states import TRANSITIONS, NegotiationOccurrence, Phase
from protocol.tree.topologies import find_fault, in_words, links_of, without

ROUND_S: Final = 0.25
"""Period at which the leader repeats its ``topology`` message."""

ROUNDS: Final = 8
"""Greatest number of times that a proposal is sent."""

COLLECTING_S: Final = 0.5
"""Longest time for which a new leader waits for the other peers to report the trees that they know."""

REST_S: Final = 1.0
"""Least time between two changes, unless the tree in force no longer works."""


class InvalidProposal(ValueError):
    """The proposal is not a tree, no peer can confirm one of its links, or no proposal is allowed now."""


@dataclass(frozen=True, slots=True)
class Elected:
    """From now on this peer leads, in this epoch."""

    epoch: int
    present: frozenset[str]
    """The peers that can be asked."""


@dataclass(frozen=True, slots=True)
class Deposed:
    """The peer no longer leads."""


@dataclass(frozen=True, slots=True)
class Propose:
    """Propose another tree; only when :meth:`Negotiation.may_propose` allows it."""

    members: tuple[str, ...]
    edges: tuple[NamedEdge, ...]
    since: Mapping[frozenset[str], Milestone]
    """Link → the stage of the motion from which the link's ends will see each other. The ends of all other links see
    each other now."""
    method: TreeMethod
    reason: str
    absent: frozenset[str] = frozenset()
    """Members that stand still and cannot answer. For a link to such a member, only the other end is asked. If neither
    end can answer, nobody is asked."""


@dataclass(frozen=True, slots=True)
class Withdraw:
    """Give up the open proposal, if there is one."""

    gone: tuple[str, ...] = ()
    """The reason for the withdrawal. It holds the base station's name if the base station had to answer and is gone. It
    is empty if the motion to the proposed tree has ended."""


@dataclass(frozen=True, slots=True)
class SayTopology:
    """Publish this now as the leader's :class:`~protocol.messages.Topology`."""

    committed: MemberTree | None
    proposal: TreeProposal | None


@dataclass(frozen=True, slots=True)
class GivenUp:
    """Why a proposal was given up."""

    occurrence: NegotiationOccurrence
    """What happened: the proposal was refused, withdrawn or not answered, or its leader's term ended or changed."""
    peers: tuple[str, ...] = ()
    """The peers concerned. After a refusal, they are the refusing peer and the link's other end. After a timeout, they
    are the peers that did not answer. After a withdrawal, they are the peers that are gone."""
    text: str = ""
    """The reason that the refusing peer gave."""


@dataclass(frozen=True, slots=True)
class Settled:
    """A proposal is no longer open."""

    proposal: TreeProposal
    before: MemberTree | None
    """The tree that was in force when the proposal was made."""
    duration_s: float
    absent: frozenset[str]
    """The ends of the proposal's links that were not asked, because they were absent."""
    given_up: GivenUp | None = None
    """The reason why the proposal was given up; None if its tree is in force."""

    @property
    def committed(self) -> bool:
        """Whether the proposed tree is in force now."""
        return self.given_up is None


NegotiationEvent: TypeAlias = Elected | Deposed | Propose | Withdraw | PeerSaid | Tick
NegotiationEffect: TypeAlias = SayTopology | Settled | Note | TickAt


@dataclass(slots=True)
class _Open:
    """The proposal under way."""

    proposal: TreeProposal
    opened_s: float
    absent: frozenset[str]


@dataclass(slots=True)
class _Heard:
    incarnation: int = -1
    word: Confirmation = field(default_factory=Confirmation)


class Negotiation:
    """The leader's part in changing the tree. Times are seconds on the leader's own clock.

    Args:
        voices: the peers that can confirm: base station and robots. For a link to any other member, only the end that
            can confirm is asked.
    """

    def __init__(self, voices: Collection[str]) -> None:
        self.phase = Phase.IDLE
        self.committed: MemberTree | None = None
        """The tree in force, as far as this peer knows."""
        self._voices = frozenset(voices)
        self._epoch = -1
        self._sequence = 0
        self._open: _Open | None = None
        self._asked: frozenset[str] = frozenset()
        self._heard: dict[str, _Heard] = {}
        self._until_s = math.inf
        """The time until which a new leader collects the other peers' trees."""
        self._rests_until_s = -math.inf
        self._says_at_s = math.inf
        self._effects: list[NegotiationEffect] = []

    @property
    def proposal(self) -> TreeProposal | None:
        """The open proposal."""
        return None if self._open is None else self._open.proposal

    def is_in_force(self, members: Collection[str], edges: Collection[NamedEdge]) -> bool:
        """Whether this tree is in force and was confirmed in this term."""
        tree = self.committed
        return (
            tree is not None
            and self._confirmed_here(tree)
            and set(tree.members) == set(members)
            and links_of(tree.edges) == links_of(edges)
        )

    def may_propose(self, now_s: float, urgent: bool) -> bool:
        """Whether a change may be proposed now.

        Args:
            now_s: the present time.
            urgent: whether the tree in force no longer works.
        """
        return self.phase is Phase.KEEPING and (urgent or now_s >= self._rests_until_s)

    def unconfirmed(self) -> tuple[str, ...]:
        """Peers that have not confirmed all of their new links in the open proposal."""
        if self._open is None:
            return ()
        ends = (end for link in self._open.proposal.links for end in link.ends)
        return tuple(dict.fromkeys(end for end in ends if self._verdicts_missing(end)))

    def handle(self, event: NegotiationEvent, now_s: float) -> list[NegotiationEffect]:
        """Return the effects of one event. The last effect says when to send the next :class:`~protocol.core.Tick`.

        Raises:
            InvalidProposal: the proposal is not a tree, or :meth:`may_propose` forbids even an urgent proposal.
        """
        if self._open is not None and now_s >= self._open.opened_s + ROUNDS * ROUND_S:
            self._give_up(GivenUp(NegotiationOccurrence.ROUNDS_ENDED, self.unconfirmed()), now_s)

        match event:
            case Elected():
                self._begin(event, now_s)
            case Deposed():
                self._end(now_s)
            case Propose():
                self._propose(event, now_s)
            case Withdraw(gone):
                if self._open is not None:
                    self._give_up(GivenUp(NegotiationOccurrence.WITHDRAWN, gone), now_s)
            case PeerSaid(peer, incarnation, Confirmation() as word):
                self._hear(peer, incarnation, word, now_s)
            case PeerSaid() | Tick():
                pass

        if self.phase is Phase.COLLECTING and (now_s >= self._until_s or self._all_have_said()):
            self._settle_predecessor()
            self._occur(NegotiationOccurrence.COLLECTED)
        if self.phase is not Phase.IDLE and now_s >= self._says_at_s:
            if self._open is not None:
                self._open.proposal = structs.replace(self._open.proposal, round=self._open.proposal.round + 1)
            self._say(now_s)

        self._effects.append(TickAt(self._next_s()))
        effects = self._effects
        self._effects = []
        return effects

    def _next_s(self) -> float:
        if self.phase is Phase.IDLE:
            return math.inf
        end_s = self._until_s if self.phase is Phase.COLLECTING else math.inf
        if self._open is not None:
            end_s = self._open.opened_s + ROUNDS * ROUND_S
        return min(self._says_at_s, end_s)

    def _occur(self, occurrence: NegotiationOccurrence) -> None:
        self.phase = TRANSITIONS[self.phase][occurrence]

    def _begin(self, event: Elected, now_s: float) -> None:
        if self._open is not None:
            self._drop(GivenUp(NegotiationOccurrence.ELECTED), now_s)
        self._occur(NegotiationOccurrence.ELECTED)
        self._epoch = event.epoch
        self._sequence = 0
        self._asked = event.present & self._voices
        self._heard.clear()
        self._until_s = now_s + COLLECTING_S
        self._rests_until_s = -math.inf
        self._says_at_s = now_s

    def _end(self, now_s: float) -> None:
        if self.phase is not Phase.IDLE:
            if self._open is not None:
                self._drop(GivenUp(NegotiationOccurrence.LEASE_ENDED), now_s)
            self._occur(NegotiationOccurrence.LEASE_ENDED)

    def _propose(self, request: Propose, now_s: float) -> None:
        if not self.may_propose(now_s, urgent=True):
            raise InvalidProposal(f"nothing can be proposed while the negotiation is {self.phase.value}")

        tree = MemberTree(
            number=(self._epoch, self._sequence),
            members=request.members,
            edges=request.edges,
            reason=request.reason[:500],
        )
        if fault := find_fault(tree):
            raise InvalidProposal(f"the proposed links are not a tree: {fault}")

        before = self.committed
        kept = before.edges if before is not None and self._confirmed_here(before) else ()
        links = without(tree.edges, kept)
        for edge in links:
            if not (self._voices | request.absent).intersection(edge):
                raise InvalidProposal(f"no peer can confirm the link {in_words([edge])}")

        proposal = TreeProposal(
            tree=tree,
            links=tuple(NewLink(ends=edge, since=request.since.get(frozenset(edge))) for edge in links),
            released=() if before is None else without(before.edges, tree.edges),
            method=request.method,
            round=0,
        )

        self._sequence += 1
        self._open = _Open(proposal, now_s, request.absent)
        self._occur(NegotiationOccurrence.PROPOSED)
        self._say(now_s)
        self._commit_if_confirmed(now_s)

    def _hear(self, peer: str, incarnation: int, word: Confirmation, now_s: float) -> None:
        if peer not in self._voices or self.phase is Phase.IDLE:
            return
        known = self._heard.setdefault(peer, _Heard())
        if incarnation < known.incarnation:
            return
        self._heard[peer] = _Heard(incarnation, word)
        if word.committed is not None:
            self._take_over(word.committed)

        if self._open is None or word.proposal != self._open.proposal.tree.number:
            return
        refusals = [view for view in word.views if view.verdict == "refuses"]
        if refusals:
            refusal = refusals[0]
            self._give_up(GivenUp(NegotiationOccurrence.REFUSED, (peer, refusal.peer), refusal.reason), now_s)
        else:
            self._commit_if_confirmed(now_s)

    def _take_over(self, tree: MemberTree) -> None:
        """Adopt a tree of an earlier term, if its number is the highest that this peer knows."""
        later = self.committed is None or tree.number > self.committed.number
        if later and tree.number[0] < self._epoch and not find_fault(tree):
            self.committed = tree

    def _commit_if_confirmed(self, now_s: float) -> None:
        """Put the open proposal's tree in force if both ends of every new link have confirmed it."""
        if self._open is None or self.unconfirmed():
            return
        done = self._open
        before = self.committed
        self._open = None
        self.committed = done.proposal.tree
        self._rests_until_s = now_s + REST_S
        self._occur(NegotiationOccurrence.CONFIRMED)
        self._effects.append(Settled(done.proposal, before, now_s - done.opened_s, done.absent))
        self._say(now_s)

    def _give_up(self, why: GivenUp, now_s: float) -> None:
        self._drop(why, now_s)
        self._occur(why.occurrence)
        # If a peer is gone, another tree is due at once.
        if not (why.occurrence is NegotiationOccurrence.WITHDRAWN and why.peers):
            self._rests_until_s = now_s + REST_S
        self._say(now_s)

    def _drop(self, why: GivenUp, now_s: float) -> None:
        assert self._open is not None
        done = self._open
        self._open = None
        self._effects.append(Settled(done.proposal, self.committed, now_s - done.opened_s, done.absent, why))

    def _say(self, now_s: float) -> None:
        self._says_at_s = now_s + ROUND_S
        self._effects.append(SayTopology(self.committed, self.proposal))

    def _verdicts_missing(self, end: str) -> bool:
        """Whether the peer ``end`` has yet to confirm some of its new links."""
        assert self._open is not None
        if end not in self._voices or end in self._open.absent:
            return False
        known = self._heard.get(end)
        if known is None or known.word.proposal != self._open.proposal.tree.number:
            return True
        seen = {view.peer for view in known.word.views if view.verdict != "refuses"}
        own = (link.ends for link in self._open.proposal.links if end in link.ends)
        return not all(seen.intersection(ends) for ends in own)

    def _confirmed_here(self, tree: MemberTree) -> bool:
        """Whether a tree was confirmed in this term; nothing is certain about earlier trees."""
        return tree.number[0] == self._epoch

    def _all_have_said(self) -> bool:
        return all(peer in self._heard for peer in self._asked)

    def _settle_predecessor(self) -> None:
        """Give up an earlier leader's open proposal. No peer can know whether the proposed tree came into force."""
        left: list[TreeNumber] = [
            known.word.proposal
            for known in self._heard.values()
            if known.word.proposal is not None and known.word.proposal[0] < self._epoch
        ]
        number = max(left, default=None)
        if number is not None and (self.committed is None or number > self.committed.number):
            text = (
                f"proposal {number[1]} of epoch {number[0]} was abandoned: the leader of that epoch did not finish it"
            )
            self._effects.append(Note("info", text))
