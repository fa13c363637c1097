"""Rules of agreeing on a tree left out."""

from __future__ import annotations

from typing import Any

from msgspec import structs

from agents.belief.team.election import Allegiance
from agents.peer.shell import PeerShell
from agents.thesis.stages.dispatcher import Dispatcher
from protocol.election.obedience import Obedience
from protocol.messages import Authority, MemberTree, Term, Topology, Warrant
from protocol.tree.held_tree import HeldTree
from protocol.tree.negotiation import Negotiation
from tests.faults.mutants.registry import Patch, mutant


@mutant
def releases_links_first(patch: Patch) -> None:
    """Puts every tree in force when it is proposed."""
    patch.setattr(Negotiation, "unconfirmed", lambda _self: ())


@mutant
def trusts_its_predecessor(patch: Patch) -> None:
    """Takes the links of an earlier term's tree for confirmed."""
    patch.setattr(Negotiation, "_confirmed_here", lambda _self, _tree: True)


@mutant
def takes_a_proposal_for_the_tree(patch: Patch) -> None:
    """Lets go of its links when others are proposed."""
    take = HeldTree.take

    def take_it_all(self: Any, word: Topology) -> str:
        tree: MemberTree | None = word.committed if word.proposal is None else word.proposal.tree
        return take(self, structs.replace(word, committed=tree))

    patch.setattr(HeldTree, "take", take_it_all)


@mutant
def goes_before_the_tree_is_in_force(patch: Patch) -> None:
    """Releases the motion to another tree while that is being negotiated."""
    permit = Dispatcher.permit
    patch.setattr(Dispatcher, "permit", lambda self, _permitted: permit(self, True))


@mutant
def keeps_proposals_open(patch: Patch) -> None:
    """Never gives a proposal up."""
    handle = Negotiation.handle

    def handle_for_ever(self: Any, event: Any, now_s: float) -> Any:
        if self._open is not None:
            self._open.opened_s = now_s
        return handle(self, event, now_s)

    patch.setattr(Negotiation, "handle", handle_for_ever)


@mutant
def takes_any_word_on_the_tree(patch: Patch) -> None:
    """Does not ask whether a leader's word on the tree is in force."""
    take = Allegiance.take

    def take_words(self: Any, kind: str, *arguments: Any) -> str:
        refusal = take(self, kind, *arguments)
        return "" if kind == "topology" else refusal

    patch.setattr(Allegiance, "take", take_words)


@mutant
def takes_words_on_the_tree_as_they_come(patch: Patch) -> None:
    """Takes them in the order in which they arrive."""
    take = Obedience.take
    is_news = PeerShell._is_news

    def take_in_any_order(
        self: Any, kind: str, authority: Authority, term: Term, warrant: Warrant, now_s: float
    ) -> Any:
        if kind == "topology":
            return self.heed(term, warrant, now_s)
        return take(self, kind, authority, term, warrant, now_s)

    patch.setattr(Obedience, "take", take_in_any_order)
    patch.setattr(
        PeerShell,
        "_is_news",
        lambda self, key, address, envelope: is_news(self, key, address, envelope) or address.kind == "topology",
    )


@mutant
def counts_trees_anew(patch: Patch) -> None:
    """Numbers every tree of a term as its first."""
    propose = Negotiation._propose

    def propose_first(self: Any, wish: Any, now_s: float) -> None:
        self._sequence = 0
        propose(self, wish, now_s)

    patch.setattr(Negotiation, "_propose", propose_first)


@mutant
def puts_in_force_what_is_new(patch: Patch) -> None:
    """Forgets the links that a tree has in common with the one before."""
    commit = Negotiation._commit_if_confirmed

    def commit_new_links(self: Any, now_s: float) -> None:
        if self._open is not None and not self.unconfirmed():
            proposal = self._open.proposal
            tree = structs.replace(proposal.tree, edges=tuple(link.ends for link in proposal.links))
            self._open.proposal = structs.replace(proposal, tree=tree)
        commit(self, now_s)

    patch.setattr(Negotiation, "_commit_if_confirmed", commit_new_links)


@mutant
def takes_an_earlier_tree(patch: Patch) -> None:
    """Keeps the links that were named last, whatever their number."""
    take = HeldTree.take

    def take_last(self: Any, word: Topology) -> str:
        if word.committed is not None:
            self.committed = word.committed
        return take(self, word)

    patch.setattr(HeldTree, "take", take_last)


@mutant
def goes_while_another_tree_is_negotiated(patch: Patch) -> None:
    """Never takes back the leave to release more, once it has been given."""
    permit = Dispatcher.permit

    def permit_for_good(self: Any, permitted: bool) -> None:
        self.given = permitted or getattr(self, "given", False)
        permit(self, self.given)

    patch.setattr(Dispatcher, "permit", permit_for_good)
