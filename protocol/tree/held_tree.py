"""One peer's knowledge of the team's tree: the links that the peer keeps, the open proposal, and the peer's answer."""

from __future__ import annotations

from collections.abc import Collection

from protocol.messages import Confirmation, LinkView, MemberTree, NewLink, Topology, TreeNumber, TreeProposal
from protocol.tree.topologies import find_fault


class HeldTree:
    """Takes the leader's ``topology`` messages in order, and composes the answer.

    A peer keeps the links of the tree in force until another tree is in force. A mere proposal does not change that.
    :mod:`protocol.election.obedience` filters the messages first. It rejects old messages, and messages from peers that
    do not lead.

    Args:
        name: this peer's name.
    """

    def __init__(self, name: str) -> None:
        self.committed: MemberTree | None = None
        """The last tree in force that this peer knows of."""
        self.proposal: TreeProposal | None = None
        """The open proposal, as far as this peer knows."""
        self.latest: Topology | None = None
        """The last ``topology`` message of the leader that this peer obeys, even if its tree was rejected as
        invalid."""
        self._name = name
        self._views: dict[str, LinkView] = {}
        self._confirmation: Confirmation | None = None
        """Cache of :attr:`confirmation`."""

    def take(self, word: Topology) -> str:
        """Learn which tree is in force and which is proposed.

        Returns the fault of the message; empty if it has none.
        """
        self.latest = word
        self._confirmation = None
        tree = word.committed
        proposal = word.proposal
        for stated in (tree, proposal.tree if proposal is not None else None):
            if stated is not None and stated != self.committed and (fault := find_fault(stated)):
                return f"tree {stated.number[1]} of epoch {stated.number[0]} is invalid: {fault}"

        if tree is not None and (self.committed is None or tree.number > self.committed.number):
            self.committed = tree
        if proposal is None or self.proposal is None or proposal.tree.number != self.proposal.tree.number:
            self._views.clear()
        self.proposal = proposal
        return ""

    def to_judge(self) -> tuple[NewLink, ...]:
        """Return the proposal's new links that end at this peer, and that this peer has not judged yet."""
        if self.proposal is None:
            return ()
        return tuple(
            link
            for link in self.proposal.links
            if self._name in link.ends and not self._views.keys() & (set(link.ends) - {self._name})
        )

    def judge(self, number: TreeNumber, views: Collection[LinkView]) -> None:
        """Record whether this peer's new links in a proposal work. Has no effect if the proposal is no longer open.

        A verdict on a link is final, because the link's other end and the leader rely on that verdict.
        """
        if self.proposal is not None and self.proposal.tree.number == number:
            self._confirmation = None
            for view in views:
                self._views.setdefault(view.peer, view)

    @property
    def confirmation(self) -> Confirmation:
        """The peer's present answer to the leader."""
        if self._confirmation is None:
            self._confirmation = Confirmation(
                proposal=None if self.proposal is None else self.proposal.tree.number,
                views=tuple(self._views.values()),
                committed=self.committed,
            )
        return self._confirmation
