"""The format of all messages: JSON, one envelope, one tagged body for each kind.

An envelope names the sender (``sender``, ``incarnation``), the order of its messages (``sequence``) and the time
(``sent_at_s``). Its body is one of :data:`AnyBody`; the body's tag ``kind`` is also in the key (:mod:`protocol.keys`).
Kinds can overtake one another on the way. So readers tell old from new by (incarnation, sequence) within a kind.

Positions are metres in the map frame; in a building they name their layers (:mod:`protocol.messages.layers`).
Readers ignore unknown fields, so that an addition does not break older readers. Only an order is refused for
a misspelt one (:mod:`protocol.messages.order_fields`).
A change of meaning raises :data:`SCHEMA_VERSION`, and readers refuse a schema that they do not know.
"""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from functools import cache, reduce
from operator import or_
from typing import TYPE_CHECKING, Any, Final, Literal, TypeAlias

import msgspec

from protocol.keys import AGENT
from protocol.messages import (
    acting,
    batteries,
    contact,
    coverage,
    ground,
    leading,
    mapping,
    moving,
    operating,
    ranging,
    situation,
    tree,
    walking,
)
from protocol.messages.contact import Advice, LyingReport
from protocol.messages.layers import NeedsDigits, NoLayer, in_layers, to_plane
from protocol.messages.leading import Vote
from protocol.messages.operating import OperatorOrder, UnreadableOrder
from protocol.messages.order_fields import find_unknown_fields
from protocol.messages.ranging import (
    RangeBase,
    RangeDigest,
    RangeReply,
    RangeRequest,
    Ranges,
    TagRadios,
)
from protocol.messages.situation import EstimateReport
from protocol.messages.wire_types import Correlation, Count, MessageBody, Name

SCHEMA_VERSION: Final = 1
"""Version of the payloads; part of every envelope and, as ``v1``, of every key."""

MAXIMUM_PAYLOAD_BYTES = 1 << 20
"""Longer payloads are refused before they are parsed."""


SUBJECTS: Final = (
    moving,
    ground,
    acting,
    leading,
    tree,
    ranging,
    walking,
    situation,
    operating,
    contact,
    coverage,
    batteries,
    mapping,
)
"""The files that define bodies, in the order of the manual."""

BODIES: Final[dict[str, type[MessageBody]]] = {
    str(body.__struct_config__.tag): body
    for subject in SUBJECTS
    for body in vars(subject).values()
    if MessageBody in getattr(body, "__bases__", ()) and body.__module__ == subject.__name__
}
"""Kind → body: each direct subclass of :class:`MessageBody` in these files."""

if TYPE_CHECKING:  # a type checker cannot follow the union that the decoder gets
    AnyBody: TypeAlias = MessageBody
else:
    AnyBody: TypeAlias = reduce(or_, BODIES.values())

TRAFFIC: Final = {kind: body.traffic for kind, body in BODIES.items()}

OPERATORS_KINDS: Final = frozenset(kind for kind, one in TRAFFIC.items() if one.is_operators)
PERIODIC_KINDS: Final = frozenset(kind for kind, one in TRAFFIC.items() if one.is_periodic)
STANDING_KINDS: Final = frozenset(kind for kind, one in TRAFFIC.items() if one.stands)
LASTING_KINDS: Final = frozenset(kind for kind, one in TRAFFIC.items() if one.lasts)
"""The kinds that have each flag of :class:`~protocol.messages.traffic.Traffic`."""

_PERSONAL: Final = (Ranges, RangeDigest, EstimateReport, Advice, RangeRequest, RangeBase, TagRadios, LyingReport)
"""The bodies that are about one person."""

STANDS_FOR_S: Final = 2.0
"""A standing message that has not been repeated for this long is void. Each standing kind is repeated at least once a
second, unless a mission sets lower rates."""


class Envelope(msgspec.Struct, frozen=True, kw_only=True):
    """One message as it is sent."""

    schema: Literal[1] = SCHEMA_VERSION
    """Version of the message format."""
    sender: Name
    """The peer or operator that published the message. The key names it too."""
    incarnation: Count
    """Number of the sender's process. Each later process of the same name has a higher number: a count of restarts, or
    the start time in milliseconds since 1970."""
    sequence: Count
    """Increases by one with every message of the sender's process, whatever its kind."""
    sent_at_s: float
    """Seconds since 1970-01-01 UTC by the sender's clock. Peers do not follow steps of the wall clock during a run.
    The clock of a simulated team falls behind if its mission has a ``real_time_factor`` below 1."""
    body: AnyBody
    """The content. Its field ``kind`` says which body it is."""

    @property
    def kind(self) -> str:
        """Tag of the body."""
        return kind_of(self.body)


class _Asking(msgspec.Struct, frozen=True):
    correlation: Correlation


class _AskingEnvelope(msgspec.Struct, frozen=True):
    """The fields of a malformed order that must be valid, so that its sender can be answered."""

    sender: Name
    incarnation: Count
    sequence: Count
    sent_at_s: float
    body: _Asking


class MalformedMessage(ValueError):
    """A payload is not an envelope of this schema; the text says why."""


def kind_of(body: MessageBody) -> str:
    """Return the kind of a body, which is its tag and stands in its key."""
    return _tag_of(type(body))


@cache  # msgspec builds a class's configuration anew each time that it is read
def _tag_of(body: type[MessageBody]) -> str:
    return str(body.__struct_config__.tag)


def addressee_of(body: MessageBody) -> str:
    """Return the peer to which a body is addressed, as its key names it; empty for a body to all peers."""
    if isinstance(body, Vote):
        return body.candidate
    return body.asker if isinstance(body, RangeReply) else ""


def subject_of(body: MessageBody) -> str:
    """Return the person whom a body is about, as its key names them; empty if the key names nobody."""
    if isinstance(body, _PERSONAL):
        return "" if body.agent == AGENT else body.agent
    return ""


_encoder = msgspec.json.Encoder(decimal_format="number")

_decoder = msgspec.json.Decoder(Envelope)

_with_digits = msgspec.json.Decoder(float_hook=Decimal)


def encode(envelope: Envelope, middle_x_m: float | None = None) -> bytes:
    """Return the JSON of an envelope.

    Args:
        envelope: the message. In a building, its positions are those of the peers' plane.
        middle_x_m: the middle of the building along x, in its own frame; None on a single floor.
    """
    if middle_x_m is not None:
        envelope = msgspec.structs.replace(envelope, body=in_layers(envelope.body, middle_x_m, exact=True))
    return _encoder.encode(envelope)


def decode(payload: bytes, layers: Sequence[str] | None = None) -> Envelope:
    """Check and decode a message. In a building, (x, y, layer) becomes (x, y) with each storey shifted along x.

    Args:
        payload: JSON.
        layers: the names of the building's layers, which may stand for their numbers; empty on a single floor.

    Raises:
        MalformedMessage: the payload is too long, is no JSON, or does not fit the schema.
    """
    if len(payload) > MAXIMUM_PAYLOAD_BYTES:
        raise MalformedMessage(f"payload of {len(payload)} bytes, more than {MAXIMUM_PAYLOAD_BYTES}")
    try:
        try:
            return _decoder.decode(payload)
        except msgspec.ValidationError:
            if (envelope := _decode_layered(payload, layers)) is None:
                raise
            return envelope
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError, NoLayer) as problem:
        raise MalformedMessage(str(problem)) from problem


def _decode_layered(payload: bytes, layers: Sequence[str] | None) -> Envelope | None:
    """Decode a payload in which positions name their layers. Return None if no position does."""
    try:
        content: Any = msgspec.json.decode(payload)
        kind = BODIES[content["body"]["kind"]]
    except (msgspec.DecodeError, UnicodeDecodeError, LookupError, TypeError):
        return None
    try:
        found = to_plane(content["body"], kind, layers)
    except NeedsDigits:
        try:
            content = _with_digits.decode(payload)
        except ArithmeticError:  # an exponent that no decimal has
            return None
        found = to_plane(content["body"], kind, layers)
    return msgspec.convert(content, Envelope) if found else None


def decode_order(payload: bytes, layers: Sequence[str] | None = None) -> Envelope:
    """Decode an untrusted payload that should be an order.

    If the order is malformed, or has a misspelt field, the envelope's body is an :class:`UnreadableOrder`.

    Raises:
        MalformedMessage: the envelope itself is malformed, or the order has no id.
    """
    try:
        envelope = decode(payload, layers)
    except MalformedMessage as problem:
        if len(payload) > MAXIMUM_PAYLOAD_BYTES:
            raise
        try:
            asked = msgspec.json.decode(payload, type=_AskingEnvelope)
        except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
            raise problem from None

        orders = "hold, go, leave, free, meet, prefer, locate, go_on, close or open"
        fault = f"{problem}; an order is {orders}, with 'robot', 'agent', 'place' and 'area' where needed"
        fault = str(problem) if isinstance(problem.__cause__, NoLayer) else fault
        fault = find_unknown_fields(payload, Envelope.__struct_fields__).fault or fault
        order = UnreadableOrder(correlation=asked.body.correlation, what="hold", fault=fault)
        return Envelope(
            sender=asked.sender,
            incarnation=asked.incarnation,
            sequence=asked.sequence,
            sent_at_s=asked.sent_at_s,
            body=order,
        )

    if not isinstance(body := envelope.body, OperatorOrder):
        return envelope
    if fault := find_unknown_fields(payload, Envelope.__struct_fields__).fault:
        body = UnreadableOrder(correlation=body.correlation, what="hold", fault=fault)
    return msgspec.structs.replace(envelope, body=body)
