"""A parcel is a message in transit, or a packet of users' data. A parcel's key determines how peers handle it."""

from __future__ import annotations

import math
from dataclasses import dataclass
from functools import lru_cache
from typing import Final, TypeAlias

import msgspec

from protocol import keys
from protocol.carrying.channels import STALE_S, VOICE_LATE_S, Lane
from protocol.messages import LASTING_KINDS, PERIODIC_KINDS, STANDING_KINDS, Count
from protocol.messages.envelope import TRAFFIC
from protocol.messages.traffic import Audience, Urgency
from protocol.relaying.members import Peers
from protocol.relaying.packing import Packer

NEIGHBOURS: Final = "neighbours"
"""The kind of message in which a peer reports its links to the other peers (:mod:`protocol.relaying.routes`). No
program gets it."""

LIFE_S: Final = 2.0
"""Age at which a parcel expires. Every message that matters has been repeated by then."""

_LIVES_S: Final = {Urgency.VOICE: VOICE_LATE_S, Urgency.MAPS: 30.0, Urgency.LATEST: STALE_S}
"""Ages at which special parcels expire. These are voice and its probes, maps, and the lane ``latest``. Maps are long,
and are not repeated."""

_LANES: Final[dict[Lane, Urgency]] = {
    "mayday": Urgency.EMERGENCY,
    "voice": Urgency.VOICE,
    "text": Urgency.TEXTS,
    "latest": Urgency.LATEST,
    "bulk": Urgency.BULK,
}


class Identification(msgspec.Struct, frozen=True, gc=False):
    """The fields of an envelope that identify a message among all messages of its sender."""

    incarnation: Count
    sequence: Count


@dataclass(frozen=True, slots=True)
class Handling:
    """The rules for passing a parcel on, which follow from its key."""

    key: str
    """The key of a message, or the lane of users' data."""
    urgency: Urgency
    life_s: float
    address: keys.Address | None = None
    """The parsed key of a message; None for users' data."""
    series: str = ""
    """The name of the sender. Sequence numbers rise among the messages of one such name."""
    audience: Audience = Audience.EVERYBODY
    others_s: float = math.inf
    latest_only: bool = False
    """Whether a later message under the same key replaces this one."""
    stands: bool = False
    """Whether a peer that joins needs the last message under this key."""
    lasts: bool = False
    """Whether the message stays true however old it is."""


class Parcel(msgspec.Struct, frozen=True, gc=False):
    """A message or a packet in transit, with all fields that stay the same from hop to hop."""

    handling: Handling
    packed: bytes
    """The compact form of a message (:mod:`protocol.relaying.packing`), or a packet of users' data."""
    order: tuple[int, int] = (0, 0)
    """The incarnation and the sequence of a message."""
    proof: bytes = b""
    """The part of the signature that is new with each message (:func:`protocol.credentials.seal.split_seal`)."""
    papers: tuple[bytes, ...] = ()
    """The parts of the signature that recur, such as certificates. A link carries each such part only once."""


class Consignment(msgspec.Struct, gc=False):
    """A parcel at one peer, together with the addressees to which this peer has to forward it."""

    parcel: Parcel
    to: Peers
    said_s: float
    """When the origin sent the parcel, by this peer's clock. The time is estimated from the age that each relay passes
    on."""
    trail: bytes = b""
    """The numbers of the peers that have sent the parcel so far, beginning with its origin."""
    is_void: bool = False
    """Whether a later message has replaced this message, or the parcel now takes another route."""


Opened: TypeAlias = tuple[bytes, tuple[int, int]]
"""The payload of a message, with its incarnation and its sequence."""

_identify = msgspec.json.Decoder(Identification).decode


def identify(payload: bytes) -> tuple[int, int] | None:
    """Return the incarnation and the sequence of the message in an untrusted payload; None if it has none."""
    try:
        name = _identify(payload)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
        return None
    return name.incarnation, name.sequence


def open_packed(packer: Packer, packed: bytes) -> Opened | None:
    """Unpack a message from untrusted bytes; None if they hold no message."""
    payload = packer.unpack(packed)
    return None if payload is None or (order := identify(payload)) is None else (payload, order)


@lru_cache(maxsize=4096)  # the same few keys recur
def handling_of(key: str) -> Handling | None:
    """Return the rules for parcels under a key; None if the key is neither a message's key nor a lane."""
    for lane, urgency in _LANES.items():
        if key == lane:
            return Handling(key, urgency, _LIVES_S.get(urgency, LIFE_S))

    address = keys.parse(key)
    if address is None:
        return None
    kind = address.kind
    series = f"{keys.OPERATOR}/{address.speaker}" if address.operator else address.speaker
    if kind == NEIGHBOURS and not address.operator:
        return Handling(key, Urgency.EMERGENCY, LIFE_S, address, latest_only=True)
    if (traffic := TRAFFIC.get(kind)) is None:
        return None

    return Handling(
        key,
        traffic.urgency,
        _LIVES_S.get(traffic.urgency, LIFE_S),
        address,
        series,
        traffic.audience,
        traffic.others_s,
        latest_only=kind in PERIODIC_KINDS or kind in LASTING_KINDS or kind == "deployment",
        stands=kind in STANDING_KINDS or kind in LASTING_KINDS,
        lasts=kind in LASTING_KINDS or kind == "deployment",  # a new leader has to know where the last one sent robots
    )
