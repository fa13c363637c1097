"""Rules on the team's tree.

The tree spans its members, and a link is given up only after its replacement is confirmed.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Final

from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.topology import TeamTree
from launcher.review.trace.recorded_rules import spans
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer
from protocol.election.membership import Presence
from protocol.messages import (
    Confirmation,
    DeploymentOrder,
    Envelope,
    MemberTree,
    NamedEdge,
    OrderedMotion,
    Topology,
    TreeNumber,
    TreeProposal,
)
from protocol.tree.negotiation import ROUNDS
from protocol.tree.topologies import Links
from tests.faults.invariants.order_rules import agree
from tests.faults.invariants.violation import BrokenRule

REMEMBERED: Final = 500
"""Greatest number of trees, confirmations or motions that are remembered."""


@dataclass(slots=True)
class _Proposed:
    """A proposal, as it was first published."""

    tree: MemberTree
    asked: frozenset[str]
    """The voters that have to confirm the proposal's links."""
    times: int = 0
    """Number of times that the proposal has been published."""


class TreeRules:
    """Checks that each tree spans its members, and that its links were confirmed.

    The confirmations are taken from the peers' messages, not from a leader's state.

    Args:
        voters: the peers that can confirm a link: the base station first, then the robots. All peers know the base
            station's position, so a leader needs no confirmation from an absent base station.
    """

    def __init__(self, voters: Sequence[str]) -> None:
        self._base = voters[0]
        self._voters = frozenset(voters)
        self._proposed: dict[TreeNumber, _Proposed] = {}
        self._committed: dict[TreeNumber, MemberTree] = {}
        self._latest: dict[int, MemberTree] = {}
        """Epoch → the last tree that came into force."""
        self._confirmed: dict[tuple[str, TreeNumber], frozenset[str]] = {}
        """(End of a link, proposal) → the peers that this end sees, or will see."""
        self._open: dict[int, frozenset[tuple[int, int]]] = {}
        """Epoch → the plans and revisions that lead to the tree of the open proposal, if there is one."""
        self._held: dict[str, tuple[int, MemberTree]] = {}
        """Peer → its incarnation, and the tree whose links it keeps."""
        self._released: dict[tuple[int, int], int] = {}
        """(Epoch, plan) → the last stage that any robot may begin."""
        self._ordered: dict[tuple[int, int, int], OrderedMotion] = {}
        """(Epoch, plan, revision) → the motion as it was first ordered."""
        self._named: dict[int, Links] = {}
        """The links of the last order with tasks, under that order's epoch."""

    def hear(self, peer: SimulatedPeer, envelope: Envelope) -> None:
        """Check the leaders' messages against the other peers' confirmations."""
        match envelope.body:
            case Confirmation(proposal=number, views=views) if number is not None and views:
                seen = frozenset(view.peer for view in views if view.verdict != "refuses")
                self._confirmed[peer.name, number] = self._confirmed.get((peer.name, number), frozenset()) | seen
                _forget(self._confirmed)
            case Topology(authority=authority, committed=tree, proposal=proposal):
                self._open.pop(authority.epoch, None)
                if proposal is not None:
                    self._propose(peer, proposal)
                if tree is not None and self._committed.get(tree.number) != tree:
                    self._commit(tree)
            case DeploymentOrder(tasks=tasks) if tasks:
                self._judge_decision(envelope.body)
            case DeploymentOrder(motion=motion) if motion is not None:
                self._judge_release(envelope.body, motion)

    def look(self, peer: SimulatedPeer) -> None:
        """Check that a peer keeps a tree that came into force, and never returns to an earlier one."""
        part = peer.part(TeamTree)
        tree = None if part is None else part.held.committed
        if tree is None:
            return
        incarnation, before = self._held.get(peer.name, (-1, None))
        if tree is before:
            return
        self._held[peer.name] = peer.incarnation, tree
        if self._committed.get(tree.number) != tree:
            raise BrokenRule("kept links belong to a committed tree", f"{peer.name} keeps {tree.edges}")
        if before is not None and incarnation == peer.incarnation and tree.number < before.number:
            text = f"{peer.name} keeps the links of {tree.number} after those of {before.number}"
            raise BrokenRule("no peer returns to an earlier tree", text)

    def _propose(self, leader: SimulatedPeer, proposal: TreeProposal) -> None:
        """Check a proposal that is published for the first time or again."""
        number = proposal.tree.number
        tree = proposal.tree
        known = self._proposed.get(number)
        if known is None:
            known = self._proposed[number] = _Proposed(tree, self._voters - self._away(leader))
            _forget(self._proposed)
        elif known.tree != tree:
            raise BrokenRule("trees are numbered", f"two trees are proposed as number {number}")
        known.times += 1
        if known.times > ROUNDS:
            raise BrokenRule("proposals are bounded", f"{number} is published {known.times} times")
        since = (link.since for link in proposal.links)
        self._open[number[0]] = frozenset((mark.plan, mark.revision) for mark in since if mark is not None)

    def _away(self, leader: SimulatedPeer) -> frozenset[str]:
        """Return the base station if it is away.

        The base station is away if the leader considers it absent, or if it reports that it follows no leader.
        """
        known = leader.allegiance
        reports = leader.part(LatestReports)
        if known is None or leader.name == self._base:
            return frozenset()
        said = None if reports is None else reports.state(self._base)
        rests = said is not None and said.obeying is None
        return frozenset({self._base} if rests or known.presence(self._base) is not Presence.PRESENT else ())

    def _commit(self, tree: MemberTree) -> None:
        """Check a tree that is published as committed for the first time."""
        number = tree.number
        epoch = tree.number[0]
        known = self._proposed.get(number)
        latest = self._latest.get(epoch)

        if number in self._committed:
            raise BrokenRule("trees are numbered", f"two trees are number {number}")
        if latest is not None and number < latest.number:
            raise BrokenRule("trees are numbered", f"{number} is committed after {latest.number}")
        if not spans(tree.members, tree.edges):
            raise BrokenRule("trees span their members", f"{number}: {tree.edges} do not join {tree.members}")
        if known is not None and known.tree != tree:
            raise BrokenRule("committed trees were proposed", f"{number} was proposed as another tree")

        kept = _links(latest.edges) if latest is not None else frozenset()
        for link in _links(tree.edges) - kept:
            for end in link & (self._voters if known is None else known.asked):
                (other,) = link - {end}
                if other not in self._confirmed.get((end, number), ()):
                    text = f"{number} is committed, but {end} has not confirmed its link with {other}"
                    raise BrokenRule("links are released when their replacement is confirmed", text)

        self._committed[number] = self._latest[epoch] = tree
        _forget(self._committed)

    def _judge_decision(self, orders: DeploymentOrder) -> None:
        """Check that an order names a new tree only after that tree is committed.

        The check is needed because robots that steer themselves obey an order at once.
        """
        links = _links(orders.edges)
        before = self._named.get(orders.authority.epoch)
        self._named = {}
        self._named[orders.authority.epoch] = links
        latest = self._latest.get(orders.authority.epoch)
        if before is not None and links != before and (latest is None or _links(latest.edges) != links):
            raise BrokenRule("orders name committed trees", f"{orders.edges} are ordered, and not committed")

    def _judge_release(self, orders: DeploymentOrder, motion: OrderedMotion) -> None:
        """Check that a stage is released only if its tree is committed.

        The stage must not lead to a tree that is still negotiated.
        """
        epoch = orders.authority.epoch
        key = (orders.authority.epoch, motion.plan)
        is_first = (*key, motion.revision) not in self._ordered
        self._ordered.setdefault((*key, motion.revision), motion)
        _forget(self._ordered)

        if motion.released <= self._released.get(key, motion.first_stage - 1):
            return
        self._released[key] = motion.released
        _forget(self._released)

        latest = self._latest.get(epoch)
        stage = f"stage {motion.released} of plan {motion.plan} is released"
        if latest is None or _links(latest.edges) != _links(orders.edges):
            raise BrokenRule(
                "no stage is released before its tree is committed", f"{stage}, and {orders.edges} are not committed"
            )

        # If the previous revision has the same stage, that stage was released on the way to the committed tree. Only
        # its publication is new.
        is_new = not is_first or not self._is_of_the_revision_before(epoch, motion)
        if is_new and (motion.plan, motion.revision) in self._open.get(epoch, ()):
            text = f"{stage}, and the tree that revision {motion.revision} leads to is being negotiated"
            raise BrokenRule("no stage is released before its tree is committed", text)

    def _is_of_the_revision_before(self, epoch: int, motion: OrderedMotion) -> bool:
        """Whether all released stages of a motion are also in the motion that it revises."""
        known = [
            other
            for (other_epoch, plan, revision), other in self._ordered.items()
            if (other_epoch, plan) == (epoch, motion.plan) and revision < motion.revision
        ]
        return bool(known) and agree(known[-1], motion)


def _forget(memory: dict[Any, Any]) -> None:
    """Drop the oldest entry if there are more than :data:`REMEMBERED`."""
    if len(memory) > REMEMBERED:
        del memory[next(iter(memory))]


def _links(edges: tuple[NamedEdge, ...]) -> Links:
    return frozenset(frozenset(edge) for edge in edges)
