"""The negotiations of the team's tree: each proposal, and its outcome."""

from __future__ import annotations

import msgspec
from rich.table import Table

from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import NamedEdge, TreeMethod
from protocol.tree.topologies import in_words


class SettledProposal(msgspec.Struct, frozen=True, kw_only=True):
    """A proposal for another tree that was accepted or given up."""

    time_s: float
    """Mission time at which the proposal was settled."""
    leader: str
    epoch: int
    number: int
    """The proposal's number within its epoch."""
    in_force: bool
    """Whether the proposed tree came into force. If not, the previous tree stayed."""
    new: tuple[NamedEdge, ...]
    """Links that their ends had to confirm."""
    released: tuple[NamedEdge, ...]
    """Links of the previous tree that were dropped."""
    method: TreeMethod
    rounds: int
    """How often the proposal was sent."""
    duration_s: float
    reason: str
    """Why the proposal was made, or why it was given up."""


def settled_proposals(trace: MissionTrace) -> tuple[SettledProposal, ...]:
    """Return all proposals of a mission, by the time at which they were settled."""
    return tuple(
        SettledProposal(
            time_s=time_s,
            leader=leader,
            epoch=change.number[0],
            number=change.number[1],
            in_force=change.committed,
            new=change.new,
            released=change.released,
            method=change.method,
            rounds=change.rounds,
            duration_s=change.duration_s,
            reason=change.reason,
        )
        for time_s, leader, change in trace.trees
    )


def describe_trees(proposals: tuple[SettledProposal, ...]) -> str:
    """Sum up all proposals in one line."""
    if not proposals:
        return "none negotiated"
    made = [proposal for proposal in proposals if proposal.in_force]
    rounds = max(proposal.rounds for proposal in proposals)
    longest_s = max((proposal.duration_s for proposal in made), default=0.0)
    return (
        f"{len(made)} of {len(proposals)} proposals were committed, the slowest after {1e3 * longest_s:.0f} ms; "
        f"at most {rounds} round{'' if rounds == 1 else 's'}"
    )


def tabulate_trees(proposals: tuple[SettledProposal, ...]) -> Table:
    """Make a table of proposals, with the reason for each aborted proposal.

    The reasons for the other proposals are listed with the decisions.
    """
    table = Table("time", "tree", title="The team's tree: proposals by epoch and number")
    table.add_column("new links", overflow="fold")
    table.add_column("rounds")
    table.add_column("took")
    for proposal in proposals:
        links = f"{in_words(proposal.new)} instead of {in_words(proposal.released)}"
        if not proposal.released:
            links = in_words(proposal.new)
        table.add_row(
            f"{proposal.time_s:.2f} s",
            f"{proposal.epoch}.{proposal.number} by {proposal.leader}",
            links if proposal.in_force else f"{in_words(proposal.new)} aborted: {proposal.reason}",
            str(proposal.rounds),
            f"{1e3 * proposal.duration_s:.0f} ms",
        )
    return table
