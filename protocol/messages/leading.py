"""Messages of the leader election: votes, and the fencing token that every order carries (docs/election.md)."""

from __future__ import annotations

from typing import Annotated, Literal

import msgspec

from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import Correlation, Count, MessageBody, Name, Point, Seconds


class Authority(msgspec.Struct, frozen=True, kw_only=True):
    """Identifies an order. Of two orders, the one with the higher (epoch, sequence) is valid."""

    epoch: Count
    """Number of the leader's term."""
    leader: Name
    """The leader that gave the order."""
    sequence: Count
    """Increases with every order of an epoch, repetitions included."""


class Term(msgspec.Struct, frozen=True, kw_only=True):
    """One leader's term of office. No two leaders share an epoch."""

    epoch: Count
    leader: Name
    incarnation: Count
    """Incarnation of the leader's process. A leader that restarts has to be elected again."""


class LastHeard(msgspec.Struct, frozen=True, kw_only=True):
    """The latest nonce (``mark``) that the leader has received from a peer."""

    peer: Name
    mark: Correlation
    """The ``mark`` in that peer's ``vote``."""
    age_s: Seconds = 0.0
    """How long before sending this message the leader received the mark."""


class Warrant(msgspec.Struct, frozen=True, kw_only=True):
    """A fencing token. It tells each receiver how long it may obey an order, by the receiver's own clock.

    The receiver finds its own mark in ``marks``, and looks up when it sent that mark. From that time on, it obeys for
    0.9 times the sum of ``lease_s`` and the mark's ``age_s``. If no mark is from its current incarnation, it does not
    obey at all. Because time counts from the receiver's own mark, a delay in the network cannot extend an order.
    """

    lease_s: Seconds
    """The time left of the leader lease when the order was sent, by the leader's clock and less its safety margin."""
    marks: Annotated[tuple[LastHeard, ...], msgspec.Meta(max_length=64)]


class VoteRequest(MessageBody, frozen=True, kw_only=True, tag="vote_request"):
    """Asks the voters to grant or renew the leader lease for an epoch. Leaders and candidates send it in rounds."""

    traffic = Traffic(
        Urgency.LEADING, Audience.VOTERS, "candidates, and the leader",
        "eight times per lease; the leader sends four if all voters reply, and sixteen if too few do", is_periodic=True,
    )  # fmt: skip

    epoch: Count
    correlation: Correlation
    """Identifies this round."""
    warrant: Warrant | None = None
    """The leader's fencing token; null if the sender is only a candidate."""
    canvass: bool = False
    """True for a pre-vote: the voter only says whether it would grant the lease."""
    withdrawn: bool = False
    """True if the sender has lost the election. It will not lead in this epoch or an earlier one, so votes for those
    epochs are void. No reply is needed."""


class Instruction(msgspec.Struct, frozen=True, kw_only=True):
    """An operator's order. It stays in force until it is taken back."""

    what: Literal["hold", "go", "leave", "meet", "go_on", "close", "open", "prefer", "mayday", "free"]
    """``hold``: stop and stay. ``go``: the robot drives to ``place`` and stays there. ``leave``: the robot leaves the
    team, for example for repair; it stops, and the team plans without it and raises no alarm about it. ``meet``: the
    team builds its chain to ``place`` and waits there for the person, then follows the person as usual. ``go_on``: take
    back the last order. ``close``: the team treats ``area`` as a wall. ``open``: the team takes all corrections out of
    the map that block a part of ``area``; if there are none, it treats the floor plan's walls in ``area`` as floor.
    ``close`` and ``open`` change the map, and are not listed among the instructions. Four orders are for a person of a
    crew, whom ``agent`` names. ``prefer``: if the robots are too few, the team keeps contact with this person first.
    ``mayday``: this person ranks even above those with ``prefer``; the team gives this order by itself when the person
    calls for help. ``leave``: the person has left, and the team neither follows nor searches. ``go_on``: take back
    ``prefer``, ``mayday`` and ``leave``. ``free``, for a silent robot that steers itself: the robot leaves the team and
    has been carried away, so others may drive where it was. The order becomes a ``leave`` when a message from the robot
    arrives again."""
    robot: Name | None = None
    """The robot that the order is for; null: the whole team."""
    place: Point | None = None
    """The goal position, for ``go`` and ``meet``."""
    agent: Name | None = None
    """The person that the order is for; null: it is for robots."""


class Instructed(msgspec.Struct, frozen=True, kw_only=True):
    """The operator's instructions as a leader gave them, in stored runs and in a voter's file of schema 1."""

    authority: Authority
    """Identifies the leader's first order that carried these instructions."""
    instructions: Annotated[tuple[Instruction, ...], msgspec.Meta(max_length=64)] = ()


class Vote(MessageBody, frozen=True, kw_only=True, tag="vote"):
    """The reply to a ``vote_request``. Peers without a vote reply too, because the leader needs their ``mark``."""

    traffic = Traffic(Urgency.LEADING, Audience.ADDRESSEE, "every peer, to the requester", "for each vote request")

    candidate: Name
    correlation: Correlation
    granted: bool
    """Whether the voter grants the lease. If so, it grants none to another peer for the length of one lease. In reply
    to a pre-vote: whether it would grant the lease."""
    promise: Term | None = None
    """The last term that the voter has voted for and stored on disk. A peer without a vote gives the last term that it
    followed."""
    mark: Correlation
    """A nonce that the voter renews whenever time has passed. The leader returns it in warrants."""
    instructed: Instructed | None = None
    """Always null: voters exchange the orders in ``ledger``. In stored runs: the instructions that the voter knew."""
