"""Holds a voter's tree in force and the proposed tree, and gives the voter's answer to a proposal.

The rules of the negotiation are in :mod:`protocol.tree.negotiation` (the leader's side) and
:mod:`protocol.tree.held_tree` (every peer's side). This component connects those rules to the peer. It drops the
messages of leaders that this peer does not obey, and records the outcome. Background jobs judge the links by this
peer's own knowledge (:mod:`agents.belief.team.link_sight`).

A motion that leads to another tree is released only when :meth:`TeamTree.is_in_force` is true for that tree.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Final, Literal

from agents.belief.team.election import AT_ONCE_S, Allegiance
from agents.belief.team.latest_reports import LatestReports as Others
from agents.belief.team.link_sight import judge_links, stages_in_sight
from agents.belief.team.standing_orders import StandingOrders
from agents.belief.team.surroundings import Surroundings
from agents.core.briefing import Team
from agents.core.records import LogLine, TopologyChange, TreeAnswer
from agents.core.role import Compute, Effect, Event, Heard, JobDone, Publish, Record, Woken
from agents.core.wording import describe_given_up
from protocol import core
from protocol.core import Note, Tick, TickAt
from protocol.election.membership import Presence
from protocol.messages import (
    Authority,
    Confirmation,
    LinkView,
    Milestone,
    NamedEdge,
    NewLink,
    OrderedMotion,
    Point,
    Term,
    Topology,
    TreeMethod,
    TreeNumber,
)
from protocol.tree.held_tree import HeldTree
from protocol.tree.negotiation import (
    Deposed,
    Elected,
    Negotiation,
    NegotiationEvent,
    Propose,
    SayTopology,
    Settled,
    Withdraw,
)
from protocol.tree.negotiation_states import Phase
from protocol.tree.topologies import in_words

JUDGING: Final = "judging links"
"""Name of the job in which a peer judges its own links."""

FORESEEING: Final = "foreseeing links"
"""Name of the job in which the leader checks links before it proposes them."""

ANSWER_S: Final = 1.0
"""Time after which a peer repeats its answer."""

ANSWER_EARLY_S: Final = 0.1
"""A peer repeats its answer up to this much earlier if another event has woken it anyway."""


@dataclass(frozen=True, slots=True)
class _Draft:
    """A tree that the leader is about to propose."""

    members: tuple[str, ...]
    edges: tuple[NamedEdge, ...]
    motion: OrderedMotion | None
    method: TreeMethod
    reason: str


class TeamTree:
    """Takes part in the negotiation of the team's tree, and keeps the tree in force.

    Args:
        team: the members of the mission.
        allegiance: says which leader this peer obeys, and whether it leads.
        orders: the orders that this peer has accepted.
        others: the latest reports of the other peers.
        surroundings: gives the positions and motions by which this peer judges links.
    """

    hears = frozenset({"topology", "confirmation", "deployment"})
    """``deployment`` is included because links can be judged as soon as their motion is ordered."""

    def __init__(
        self, team: Team, allegiance: Allegiance, orders: StandingOrders, others: Others, surroundings: Surroundings
    ) -> None:
        self.held = HeldTree(allegiance.name)
        self._name = allegiance.name
        self._voters = team.voters.voters
        self._persons = set(team.persons)
        self._allegiance = allegiance
        self._orders = orders
        self._others = others
        self._surroundings = surroundings

        self._negotiation = Negotiation(self._voters)
        self._term: Term | None = None
        """The term of this peer's negotiation; None while it does not lead."""
        self._sequence = 0
        """Number of ``topology`` messages in this term."""
        self._draft: _Draft | None = None

        self._judging: tuple[TreeNumber, tuple[NewLink, ...]] | None = None
        """The number of the proposal, and those of its links that a job is judging."""
        self._epoch = -1
        """The epoch of the last accepted ``topology`` message."""
        self._answer: Confirmation | None = None
        """The last answer published."""
        self._answer_at_s = -math.inf
        self._tick_s = math.inf

        self._news = False
        """Whether a proposal was settled, or became possible, during the present event."""
        self._complaints: dict[str, str] = {}
        """Subject → last complaint about it, so that the log has each complaint once."""
        self._effects: list[Effect] = []

    @property
    def next_s(self) -> float:
        """The time at which the next message is due."""
        if self._news:
            return AT_ONCE_S
        return self._answer_at_s if self._answer_at_s < self._tick_s else self._tick_s

    @property
    def collecting(self) -> bool:
        """Whether this leader still asks which tree was in force before its term. Meanwhile it proposes no tree."""
        return self._negotiation.phase is Phase.COLLECTING

    @property
    def busy(self) -> bool:
        """Whether this leader prepares a proposal, or waits for the answers to a proposal."""
        return self._draft is not None or self._negotiation.proposal is not None

    @property
    def base_answers(self) -> bool:
        """Whether the base station is present and can confirm links. It cannot confirm in its first lease period."""
        base = self._voters[0]
        said = self._others.state(base)
        return self._allegiance.presence(base) is Presence.PRESENT and (said is None or said.obeying is not None)

    def is_in_force(self, edges: Collection[NamedEdge]) -> bool:
        """Whether this tree is in force, confirmed in this peer's own term."""
        return self._negotiation.is_in_force(self._members(edges), edges)

    def may_propose(self, now_s: float, *, urgent: bool) -> bool:
        """Whether this leader can propose another tree now. ``urgent`` says that the tree in force no longer serves."""
        return not self.busy and self._negotiation.may_propose(now_s, urgent)

    def serves(self, places: Mapping[str, Point], now_s: float) -> bool:
        """Whether the tree in force still serves: its members are present, and its relays see where the persons may be.

        Args:
            places: position or goal of each robot that takes part, and of base station and routers.
            now_s: the present time.
        """
        tree = self._negotiation.committed
        if tree is None or set(tree.members) - places.keys() != self._persons:
            return False
        links = [edge for edge in tree.edges if not self._persons.isdisjoint(edge)]
        return None not in stages_in_sight(self._surroundings.among(places, None, now_s), links)

    def propose(
        self, edges: Collection[NamedEdge], motion: OrderedMotion | None, method: TreeMethod, reason: str, now_s: float
    ) -> list[Effect]:
        """Begin to negotiate another tree; only when :meth:`may_propose`.

        Args:
            edges: links of the tree. The ends of these links are the members. An empty tree is the base station alone.
            motion: the motion that leads to the tree; None if everybody stands.
            method: how the tree was found.
            reason: why the tree should replace the previous one.
            now_s: the present time.
        """
        self._draft = _Draft(self._members(edges), tuple(edges), motion, method, reason)
        scene = self._surroundings.scene(motion, now_s)
        return [Compute(FORESEEING, stages_in_sight, (scene, self._draft.edges))]

    def withdraw(self, gone: tuple[str, ...], now_s: float) -> list[Effect]:
        """Withdraw the proposal. ``gone`` names the members that are gone; it is empty if the motion has ended."""
        self._draft = None
        self._negotiate(Withdraw(gone), now_s)
        return self._collect()

    def look(self, now_s: float) -> list[Effect]:
        """Judge links whose motion this peer itself has just ordered."""
        self._judge(now_s)
        return self._collect()

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Begin or end a term, take messages and results of jobs, judge links, and publish what is due."""
        self._news = False
        if self._term is None and self._allegiance.term is None and self._is_irrelevant(event, now_s):
            return ()

        self._follow_term(now_s)
        match event:
            case Heard(_, envelope) if isinstance(envelope.body, Topology):
                self._receive_topology(envelope.body, envelope.sender, envelope.incarnation, now_s)
            case Heard(_, envelope) if isinstance(envelope.body, Confirmation):
                if self._allegiance.leads(now_s):
                    self._negotiate(core.PeerSaid(envelope.sender, envelope.incarnation, envelope.body), now_s)
            case JobDone(job=name) if name == JUDGING:
                self._judged(event)
            case JobDone(job=name) if name == FORESEEING:
                self._foreseen(event, now_s)

        if self._term is not None and now_s >= self._tick_s:
            self._negotiate(Tick(), now_s)
        self._judge(now_s)
        self._confirm(now_s)
        return self._collect()

    def _is_irrelevant(self, event: Event, now_s: float) -> bool:
        """Whether an event is irrelevant to a peer that does not lead. Most such events are answers to the leader."""
        if isinstance(event, Heard):
            return isinstance(event.envelope.body, Confirmation)
        return isinstance(event, Woken) and self.held.proposal is None and now_s < self._answer_at_s - ANSWER_EARLY_S

    def _collect(self) -> list[Effect]:
        effects = self._effects
        self._effects = []
        return effects

    def _members(self, edges: Collection[NamedEdge]) -> tuple[str, ...]:
        return tuple(dict.fromkeys((self._voters[0], *(end for edge in edges for end in edge))))

    def _follow_term(self, now_s: float) -> None:
        """Begin to negotiate when this peer is elected, and stop when its term ends."""
        term = self._allegiance.term
        if term == self._term:
            return
        self._term = term
        self._sequence = 0
        self._draft = None
        if term is None:
            self._negotiate(Deposed(), now_s)
        else:
            present = frozenset(name for name in self._voters if self._allegiance.presence(name) is Presence.PRESENT)
            self._negotiate(Elected(term.epoch, present), now_s)

    def _negotiate(self, event: NegotiationEvent, now_s: float) -> None:
        collecting = self.collecting
        effects = self._negotiation.handle(event, now_s)
        self._news = self._news or (collecting and not self.collecting)
        for effect in effects:
            match effect:
                case SayTopology():
                    self._publish(effect, now_s)
                case Settled():
                    self._settle(effect)
                case Note(level, text):
                    self._log(level, text)
                case TickAt(time_s):
                    self._tick_s = time_s

    def _publish(self, message: SayTopology, now_s: float) -> None:
        """Publish the tree in force and the proposal, and receive that message like any other. This needs a lease."""
        warrant = self._allegiance.warrant(now_s)
        if warrant is None or self._term is None:
            return
        self._sequence += 1
        authority = Authority(epoch=self._term.epoch, leader=self._name, sequence=self._sequence)
        body = Topology(authority=authority, warrant=warrant, committed=message.committed, proposal=message.proposal)
        self._effects.append(Publish(body))
        self._receive_topology(body, self._name, self._allegiance.incarnation, now_s)

    def _receive_topology(self, message: Topology, sender: str, incarnation: int, now_s: float) -> None:
        if self._allegiance.take("topology", message.authority, sender, incarnation, message.warrant, now_s):
            return
        fault = self.held.take(message)
        self._complain("warning", f"refused the tree of {sender}: ", fault)
        if message.proposal is not None or message.authority.epoch != self._epoch:
            self._answer_at_s = AT_ONCE_S
        self._epoch = message.authority.epoch

    def _judge(self, now_s: float) -> None:
        """Start a job that judges links, as soon as this peer has accepted their motion."""
        links = self.held.to_judge()
        if self._judging is not None or not links or self._allegiance.obeyed(now_s) is None:
            return
        scene, ready = self._surroundings.ready_to_judge(links, now_s)
        if ready:
            assert self.held.proposal is not None
            self._judging = self.held.proposal.tree.number, ready
            self._effects.append(Compute(JUDGING, judge_links, (scene, self._name, ready)))

    def _judged(self, done: JobDone) -> None:
        judging = self._judging
        self._judging = None
        if judging is None:
            return
        number, links = judging
        self._complain("error", "links could not be checked: ", done.failure)
        views: tuple[LinkView, ...] = () if done.failure else done.result
        if done.failure:  # a link that cannot be judged is refused, so that nobody tries it again
            why = f"{self._name} could not check the link: {done.failure}"[:500]
            others = (next((end for end in link.ends if end != self._name), self._name) for link in links)
            views = tuple(LinkView(peer=other, verdict="refuses", reason=why) for other in others)
        self.held.judge(number, views)

    def _foreseen(self, done: JobDone, now_s: float) -> None:
        """Propose the drafted tree, now that the job has found the stage from which each link holds."""
        draft = self._draft
        self._draft = None
        if draft is None or self._term is None:
            return

        self._news = True
        stages: Sequence[int | None] = [None] * len(draft.edges) if done.failure else done.result
        blind = [edge for edge, stage in zip(draft.edges, stages, strict=True) if stage is None]
        why = done.failure or "their ends do not see each other at their final positions"
        fault = f"{in_words(blind)}: {why}" if blind else ""
        # Robots that steer themselves do not wait for the tree, and their next plan brings another tree.
        is_harmless = draft.motion is None and not done.failure
        self._complain("info" if is_harmless else "warning", "cannot propose the links ", fault)
        if fault:
            return

        motion = draft.motion
        epoch = self._term.epoch
        since = {
            frozenset(edge): Milestone(epoch=epoch, plan=motion.plan, revision=motion.revision, stage=stage)
            for edge, stage in zip(draft.edges, stages, strict=True)
            if motion is not None and stage is not None
        }

        # Everybody knows where the routers and the base station stand, so the team need not wait for their answers.
        absent = frozenset((*self._surroundings.routers, *(() if self.base_answers else self._voters[:1])))
        self._negotiate(Propose(draft.members, draft.edges, since, draft.method, draft.reason, absent), now_s)

    def _settle(self, done: Settled) -> None:
        self._news = True
        proposal = done.proposal
        before = done.before
        since = next((link.since for link in proposal.links if link.since is not None), None)

        self._effects.append(
            Record(
                TopologyChange(
                    number=proposal.tree.number,
                    committed=done.committed,
                    before=() if before is None else before.edges,
                    members=proposal.tree.members,
                    edges=proposal.tree.edges,
                    new=tuple(link.ends for link in proposal.links),
                    released=proposal.released,
                    absent=tuple(sorted(done.absent.difference(self._surroundings.routers))),
                    motion=None if since is None else (since.plan, since.revision),
                    method=proposal.method,
                    rounds=proposal.round + 1,
                    duration_s=done.duration_s,
                    reason=proposal.tree.reason if done.given_up is None else describe_given_up(done.given_up),
                )
            )
        )

    def _confirm(self, now_s: float) -> None:
        """Publish this peer's answer if it has changed or is due. A leader counts its own answer like any other."""
        answer = self.held.confirmation
        if now_s < self._answer_at_s - ANSWER_EARLY_S and (answer is self._answer or answer == self._answer):
            return
        is_asked = self.held.proposal is not None or self._answer_at_s == AT_ONCE_S
        repeats = answer == self._answer and not is_asked and self._orders.is_calm(now_s)
        if answer != self._answer:
            self._effects.append(Record(_describe(answer)))
        self._answer = answer
        self._answer_at_s = now_s + ANSWER_S
        self._effects.append(Publish(answer, repeats))
        if self._allegiance.leads(now_s):
            self._negotiate(core.PeerSaid(self._name, self._allegiance.incarnation, answer), now_s)

    def _complain(self, level: Literal["info", "warning", "error"], what: str, why: str) -> None:
        """Log a complaint, unless it repeats the last complaint about the same subject."""
        if why and why != self._complaints.get(what):
            self._log(level, f"{what}{why}")
        self._complaints[what] = why

    def _log(self, level: Literal["info", "warning", "error"], text: str) -> None:
        self._effects.append(Record(LogLine(level=level, text=text)))


def _describe(answer: Confirmation) -> TreeAnswer:
    """Return the record of an answer."""
    return TreeAnswer(
        proposal=answer.proposal,
        confirmed=tuple(view.peer for view in answer.views if view.verdict != "refuses"),
        kept=None if answer.committed is None else answer.committed.number,
    )
