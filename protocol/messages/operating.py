"""An operator's orders to the team, the team's replies, and the ledger in which each voter keeps the orders."""

from __future__ import annotations

from typing import Annotated, Final, TypeAlias

import msgspec

from protocol.messages.leading import Instruction
from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import Correlation, Count, MessageBody, Name, Point, Text

MOST_ENDED: Final = 1024
"""Most orders that one order ends."""

MOST_SENT: Final = 16
"""Most entries in one ``ledger``."""

MOST_SIGNED_BYTES: Final = 8192
"""Longest payload of an ``order`` in a team with keys, and longest seal."""

OrderIds: TypeAlias = Annotated[tuple[Correlation, ...], msgspec.Meta(max_length=MOST_ENDED)]
"""Orders, each by its ``correlation``."""

Voters: TypeAlias = Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)]
"""Some of the base station and the robots, in the order of the roster."""

OrderArea: TypeAlias = Annotated[tuple[Point, ...], msgspec.Meta(min_length=3, max_length=64)]
"""The vertices of a polygon that an order closes or opens."""

Checksum: TypeAlias = Annotated[str, msgspec.Meta(max_length=16)]
"""A hash, in hexadecimal digits."""


class OperatorOrder(MessageBody, Instruction, frozen=True, kw_only=True, tag="order"):
    """An operator's order to the team. The operator sends it to all peers, and repeats it until the team replies.

    Each robot that receives the order obeys it, even without a leader. The order's ``correlation`` is its id.
    """

    traffic = Traffic(
        Urgency.EMERGENCY, Audience.EVERYBODY, "an operator", "once, then repeated until the team replies",
        is_operators=True,
    )  # fmt: skip

    correlation: Correlation
    area: OrderArea | None = None
    """The vertices of a polygon, for ``close`` and ``open``."""
    keeps_walls: bool = False
    """For ``open``: the floor plan's walls in the area stay, also if nothing else blocks it."""
    only_seen: bool = False
    """For ``open``: it opens only the floor plan's walls that scanners see through. Obstacles, closed areas and other
    walls stay. This answers an area of the kind ``seen_through`` in ``map_corrections``."""
    ends: OrderIds = ()
    """For ``go_on`` and ``open``: the orders to end, as ``chain`` lists them in ``orders``. If it is empty, the voter
    that takes the order chooses the orders to end, from those that it knows."""
    run: Annotated[str, msgspec.Meta(max_length=64)] | None = None
    """The run that the order is for: ``team``, a hyphen, and ``epoch_unix_s`` with six decimals, both from
    ``mission.json``. Any other run refuses the order. Null: the run during which it is sent."""
    given_s: Annotated[float, msgspec.Meta(ge=0.0, le=1e11)] | None = None
    """When the operator gave the order, in seconds since 1970; the same in all repetitions. Null: a voter takes the
    time of the first repetition that it receives."""
    progress: bool = False
    """True: the team also replies before it has accepted the order, to say who has confirmed so far."""


class UnreadableOrder(OperatorOrder, frozen=True, kw_only=True, tag="order"):
    """A received order that does not fit the schema. It is never sent. The reply to it says what is wrong."""

    fault: str


class OrderReply(MessageBody, frozen=True, kw_only=True, tag="order_reply"):
    """The team's reply to an ``order``. A repeated order gets a new reply, with the latest confirmations.

    The leader accepts an order once a majority of the team knows it, so that the order survives a change of leader.
    From then on, ``deployment`` lists the order in ``instructions``, and ``state`` shows what each robot does.

    An order is refused if ``accepted`` is false and ``reason`` is not empty. Only an order with ``progress`` gets
    replies that neither accept nor refuse it. Each partition of a split team replies for itself.
    """

    traffic = Traffic(
        Urgency.LEADING, Audience.EVERYBODY, "the leader; without one, any voter",
        "for each order, and with each further confirmation",
    )  # fmt: skip

    correlation: Correlation
    accepted: bool
    reason: Text = ""
    """Why the order was refused."""
    confirmed: Voters = ()
    """The voters that have the order on disk, and obey it."""
    unconfirmed: Voters = ()
    """The other voters, except robots that an operator has taken off the floor with ``free``."""


class OrderInForce(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """An operator's order that is in force, or a closed area that no revision of the map has yet."""

    order: Instruction
    ids: OrderIds
    """The ids of the orders that this entry comes from. A ``go_on`` or an ``open`` that names them in ``ends`` ends
    exactly this entry."""
    unconfirmed: Voters = ()
    """The voters that are not known to have the order."""
    area: OrderArea | None = None
    """The polygon, for ``close``."""


class OrderProof(msgspec.Struct, frozen=True, kw_only=True):
    """An ``order`` as its operator has signed it."""

    operator: Name
    payload: Annotated[bytes, msgspec.Meta(max_length=MOST_SIGNED_BYTES)]
    seal: Annotated[bytes, msgspec.Meta(max_length=MOST_SIGNED_BYTES)]
    """The zenoh attachment of the order, which holds its signature."""


class LedgerEntry(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The effect of an operator's order on one subject, such as a robot or the closed areas."""

    order: OperatorOrder
    subject: Annotated[str, msgspec.Meta(max_length=48)]
    """``hold``, ``meet``, ``areas``, ``robot/<name>``, or a kind of order and a person, as in ``prefer/<name>``."""
    given_ms: Count
    """When the order was given, in milliseconds since 1970. It can end only earlier orders."""
    ends: OrderIds = ()
    """The earlier orders about the same subject that this order cancels."""
    done: bool = False
    """True for ``meet``: the person has come. For ``free``: the robot is back. For ``close`` and ``open``: a majority
    has had a revision of the map with this order."""
    blocked: bool = False
    """For ``open``: a closed area or an obstacle blocked the area when the order was given, so the floor plan's walls
    stay."""
    proof: OrderProof | None = None
    """The operator's signed order. Null in a team without credentials, and for the ``mayday`` or ``leave`` of a person
    that the team gives by itself."""


class LedgerReport(MessageBody, frozen=True, kw_only=True, omit_defaults=True, tag="ledger"):
    """Replicates the operator's orders among the voters. Voters that have the same orders send only ``digest``."""

    traffic = Traffic(
        Urgency.EMERGENCY, Audience.VOTERS, "base station, robots",
        "once there is an order: with every change, and every 2 s",
    )  # fmt: skip

    digest: Checksum
    """The checksum of all entries of the sender."""
    stored: bool = True
    """Whether the sender has all its ledger's entries on disk."""
    mapped: bool = True
    """Whether the sender's driving and planning already avoid the areas that the orders in its ledger close."""
    marks: Annotated[tuple[Checksum, ...], msgspec.Meta(max_length=4096)] | None = None
    """The checksum of each entry, if the sender has received another digest. The others then send what it lacks."""
    awaits: Voters = ()
    """The reachable voters that have not confirmed this digest to the sender. They reply with their own digests."""
    entries: Annotated[tuple[LedgerEntry, ...], msgspec.Meta(max_length=MOST_SENT)] = ()
    """Entries that another voter lacks."""
