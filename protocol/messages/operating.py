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

MOST_LISTED: Final = 64
"""Most orders in one list for operators."""

MOST_VERTICES: Final = 64
"""Most vertices of an order's area."""

MOST_SIGNED_BYTES: Final = 8192
"""Longest payload of an ``order`` in a team with credentials, and longest signature."""

MOST_IGNORED: Final = 64
"""Most unknown fields in an ``order`` and its envelope."""

OrderIds: TypeAlias = Annotated[tuple[Correlation, ...], msgspec.Meta(max_length=MOST_ENDED)]
"""The ids of some operator's orders. An order's id is its field ``correlation``."""

Voters: TypeAlias = Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)]
"""Some of the base station and the robots, in the order in which ``mission.json`` lists them."""

OrderArea: TypeAlias = Annotated[tuple[Point, ...], msgspec.Meta(min_length=3, max_length=MOST_VERTICES)]
"""The vertices of a polygon that an order closes or opens."""

Checksum: TypeAlias = Annotated[str, msgspec.Meta(max_length=16)]
"""A hash, in hexadecimal digits."""


class OperatorOrder(MessageBody, Instruction, frozen=True, kw_only=True, tag="order"):
    """An operator's order to the team. The operator sends it to all peers, and repeats it until the team replies.

    Each robot that receives the order obeys it, even without a leader. The order's ``correlation`` is its id.

    The team refuses an order with an unknown field that resembles a known one, such as ``robots`` or ``robot_id``. It
    ignores up to 64 other unknown fields, and names them in its reply.
    """

    traffic = Traffic(
        Urgency.EMERGENCY,
        Audience.EVERYBODY,
        "an operator",
        "once, then repeated until the team replies",
        is_operators=True,
    )

    correlation: Correlation
    """The order's id, which the operator chooses. It is the same in all repetitions."""
    area: OrderArea | None = None
    """The vertices of the polygon that a ``close`` order blocks in the map, or that an ``open`` order clears."""
    keeps_walls: bool | None = None
    """With false, an ``open`` order removes the floor plan's own walls from its area, if that holds no closed area or
    obstacle. With true, it never does. With null, the walls stay unless ``only_seen`` is true."""
    only_seen: bool = False
    """With true, an ``open`` order removes only those walls of the floor plan that laser scans show to be absent.
    Obstacles, closed areas and other walls stay. ``map_corrections`` marks such walls as ``seen_through``."""
    ends: OrderIds = ()
    """The ids of the earlier orders that a ``go_on`` or ``open`` order cancels. The message ``chain`` lists the ids in
    ``orders``. If you give none, the receiving peer chooses among the orders that it knows."""
    run: Annotated[str, msgspec.Meta(max_length=64)] | None = None
    """The run that the order is for: ``team``, a hyphen, and ``epoch_unix_s`` with six decimals, both from
    ``mission.json``. Any other run refuses the order. Null: the run during which it is sent."""
    given_s: Annotated[float, msgspec.Meta(ge=0.0, le=1e11)] | None = None
    """When the operator gave the order, in seconds since 1970; the same in all repetitions. With null, a peer takes the
    time of the first repetition that it receives."""
    progress: bool = False
    """With true, the team also sends interim replies, which list the peers that have confirmed the order so far."""

    @property
    def may_remove_walls(self) -> bool:
        """Whether the order says that walls of the floor plan may go."""
        return self.only_seen if self.keeps_walls is None else not self.keeps_walls


class UnreadableOrder(OperatorOrder, frozen=True, kw_only=True, tag="order"):
    """A received order that does not fit the schema. It is never sent. The reply to it says what is wrong."""

    fault: str


class OrderReply(MessageBody, frozen=True, kw_only=True, tag="order_reply"):
    """The team's reply to an ``order``. A repeated order gets a new reply, with the latest confirmations.

    The leader accepts an order once a majority of the team knows it, so that the order survives a change of leader.
    From then on, ``deployment`` lists the order in ``instructions``, and ``state`` shows what each robot does.

    An order is refused if ``accepted`` is false and ``reason`` is not empty. If the order sets ``progress``, the team
    also sends interim replies, which neither accept nor refuse it. Each partition of a split team replies for itself.

    A peer drops an order whose envelope is malformed, or whose ``incarnation`` and ``sequence`` are not newer than in
    the operator's last order. If the base station or a robot does so, it refuses the order 2 s later, unless a sound
    repetition has arrived. An order gets no reply if it is no JSON, has no ``correlation``, or is not authentic.
    """

    traffic = Traffic(
        Urgency.LEADING,
        Audience.EVERYBODY,
        "the leader; without one, the base station or any robot",
        "for each order, and with each further confirmation",
    )

    correlation: Correlation
    """The id of the order that this message answers."""
    accepted: bool
    """Whether the leader has accepted the order."""
    reason: Text = ""
    """Why the order was refused."""
    confirmed: Voters = ()
    """The peers that have stored the order on disk, and obey it."""
    unconfirmed: Voters = ()
    """The peers that have not confirmed the order, except robots that an operator has reported as carried away."""
    held: Voters = ()
    """The robots that a ``hold`` stops, now that this order is in force. They follow no ``go`` or ``meet``
    meanwhile."""
    taken_back: Annotated[tuple[Instruction, ...], msgspec.Meta(max_length=8)] = ()
    """For ``go_on``: the orders that it has cancelled."""
    ignored: Annotated[tuple[Text, ...], msgspec.Meta(max_length=MOST_IGNORED)] = ()
    """The unknown fields of the order and of its envelope. They have no effect."""


class OrderInForce(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """An operator's order, and the peers that have not confirmed it.

    An order to close an area is listed until the team's map includes it, and all peers have confirmed it.
    """

    order: Instruction
    """What the operator has ordered."""
    ids: OrderIds
    """The ids of the orders behind this entry. To cancel them, send ``go_on`` or ``open`` with these ids in
    ``ends``."""
    unconfirmed: Voters = ()
    """The peers that have not confirmed the order."""
    area: OrderArea | None = None
    """The polygon that a ``close`` order blocks, or that an ``open`` order clears."""
    taken_back: Annotated[tuple[Instruction, ...], msgspec.Meta(max_length=8)] = ()
    """For ``go_on``: the orders that it has cancelled."""


ListedOrders: TypeAlias = Annotated[tuple[OrderInForce, ...], msgspec.Meta(max_length=MOST_LISTED)]
"""Some of the operator's orders."""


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
    """``hold``, ``meet``, ``locate``, ``areas``, ``robot/<name>``, or a kind of order and a person, as in
    ``prefer/<name>``."""
    given_ms: Count
    """When the order was given, in milliseconds since 1970. It can end only earlier orders."""
    ends: OrderIds = ()
    """The earlier orders about the same subject that this order cancels."""
    done: bool = False
    """True for ``meet``: the person has come. For ``free``: the robot is back. For ``close`` and ``open``: a majority
    has had a revision of the map with this order. For ``go_on``: it has cancelled a later order about another
    subject, so this entry cancels nothing."""
    blocked: bool = False
    """For ``open``: a closed area or an obstacle blocked the area when the order was given, so the floor plan's walls
    stay."""
    proof: OrderProof | None = None
    """The operator's signed order. Null in a team without credentials, and for the ``mayday`` or ``leave`` of a person
    that the team gives by itself."""


class LedgerReport(MessageBody, frozen=True, kw_only=True, omit_defaults=True, tag="ledger"):
    """Replicates the operator's orders among the base station and the robots.

    While all of them have the same orders, they exchange only a checksum.
    """

    traffic = Traffic(
        Urgency.EMERGENCY,
        Audience.VOTERS,
        "base station, robots",
        "once there is an order: with every change, and every 2 s",
    )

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
    orders: ListedOrders | None = None
    """What ``chain`` lists in ``orders`` and ``pending_orders``. Null unless the sender hears neither a leader nor the
    base station, so that nobody near it publishes ``chain``."""
