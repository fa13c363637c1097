"""Messages of the leader election: votes, and the fencing token that every order carries (docs/design/election.md)."""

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
    """Increases with every order of a leader's term, repetitions included."""


class Term(msgspec.Struct, frozen=True, kw_only=True):
    """One leader's term of office. No two leaders share an epoch."""

    epoch: Count
    """The number of the leader's term."""
    leader: Name
    incarnation: Count
    """Incarnation of the leader's process. A leader that restarts has to be elected again."""


class LastHeard(msgspec.Struct, frozen=True, kw_only=True):
    """The latest nonce (``mark``) that the leader has received from a peer."""

    peer: Name
    """The peer's name."""
    mark: Correlation
    """The nonce that the peer has sent in its latest ``vote``."""
    age_s: Seconds = 0.0
    """How long before sending this message the leader received the peer's nonce."""


class Warrant(msgspec.Struct, frozen=True, kw_only=True):
    """A fencing token, which tells each receiver how long it may obey an order of the leader.

    In ``marks``, the leader returns the latest nonce that each peer has sent to it. A peer obeys for 0.9 × (``lease_s``
    + its nonce's ``age_s``), counted by its own clock from when it sent the nonce. So a delay in the network cannot
    extend an order. A peer ignores the order if it finds no nonce that it has sent since its last restart.
    """

    lease_s: Seconds
    """The time left of the leader lease when the order was sent, by the leader's clock and less its safety margin."""
    marks: Annotated[tuple[LastHeard, ...], msgspec.Meta(max_length=64)]
    """The latest nonce that the leader has received from each peer."""


class VoteRequest(MessageBody, frozen=True, kw_only=True, tag="vote_request"):
    """Asks the base station and the robots to elect the sender as leader, or to renew its time-limited lease."""

    traffic = Traffic(
        Urgency.LEADING,
        Audience.VOTERS,
        "candidates, and the leader",
        "4 to 16 times within the duration of a leader's lease",
        is_periodic=True,
    )

    epoch: Count
    """The number of the term for which the sender wants to lead."""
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
    """An operator's order. It stays in force until it is taken back, except for ``locate``, which acts once."""

    what: Literal["hold", "go", "leave", "meet", "go_on", "close", "open", "prefer", "mayday", "free", "locate"]
    """The kind of order. ``hold``: the robot or the team stops, and stays where it is. ``go``: the robot drives to
    ``place`` and stays there. ``leave``: the robot leaves the team, for example for repair; it stops, and the team
    plans without it and raises no alarm about it. ``meet``: the team builds its chain to ``place`` and waits there for
    the person, then follows the person as usual. ``go_on``: take back the last order. ``close``: the team treats
    ``area`` as a wall. ``open``: the team removes the detected obstacles and closed areas that overlap ``area`` from
    its map; the floor plan's walls stay, unless ``keeps_walls`` or ``only_seen`` says otherwise. If the team follows
    several persons, the next four orders apply to the person whom ``agent`` names. ``prefer``: if the robots are too
    few, the team keeps contact with this person first. ``mayday``: this person ranks even above those with ``prefer``;
    the team gives this order by itself when the person calls for help. ``leave``: the person has left, and the team
    neither follows nor searches. ``go_on``: take back ``prefer``, ``mayday`` and ``leave``. Lastly, ``free`` reports
    that an unreachable robot has been carried away, so that others may drive in the area that was reserved for it.
    ``free`` turns into ``leave`` when a message from the robot arrives again. ``locate`` says that a person with
    ``steps`` is at ``place`` at the time of the order, and their track begins anew there. In a crew, ``agent`` names
    the person."""
    robot: Name | None = None
    """The robot that the order is for; null: the whole team."""
    place: Point | None = None
    """The goal position, for ``go`` and ``meet``; the person's position, for ``locate``."""
    agent: Name | None = None
    """The person that the order is for; null: it is for robots, or the mission has no crew."""


class Instructed(msgspec.Struct, frozen=True, kw_only=True):
    """The operator's instructions as a leader gave them, in stored runs and in a voter's file of schema 1."""

    authority: Authority
    """Identifies the leader's first order that carried these instructions."""
    instructions: Annotated[tuple[Instruction, ...], msgspec.Meta(max_length=64)] = ()


class Vote(MessageBody, frozen=True, kw_only=True, tag="vote"):
    """A peer's reply to a ``vote_request`` in the leader election.

    A person's peer has no vote, but replies too, because each reply carries a nonce that the leader needs to prove that
    its orders are recent.
    """

    traffic = Traffic(Urgency.LEADING, Audience.ADDRESSEE, "every peer, to the requester", "for each vote request")

    candidate: Name
    """The peer that has asked for the vote."""
    correlation: Correlation
    """The id of the request that this message answers."""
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
