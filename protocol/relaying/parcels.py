"""What neighbours send each other: a frame of parcels. A parcel is a message on its way, with what identifies it.

A frame is MessagePack behind its CRC-32 (4 bytes, big-endian). Without that, a damaged number of a message could hide
all later ones of the same sender.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache
from typing import Final
from zlib import crc32

import msgspec

from protocol import keys
from protocol.messages import LASTING_KINDS, PERIODIC_KINDS, STANDING_KINDS, Count
from protocol.messages.wire_types import Seconds

URGENT_KINDS: Final = frozenset({"vote_request", "vote", "topology", "confirmation", "goal", "order", "advice"})
"""Votes, short orders and advice: without them nobody leads, all stand, and the person walks out of contact."""

DIRECTING_KINDS: Final = frozenset({"deployment", "grants", "acting_tasks", "acting_grants", "ledger"})
"""Tasks and ground, of a leader or an acting one, and the operators' standing orders."""

RANGING_KINDS: Final = frozenset(
    {"range_request", "range_reply", "ranges", "range_digest", "range_base", "tag_ranges", "tag_radios"}
)

URGENT, DEPLOYMENTS, USUAL, RANGING, PICTURES = range(5)
"""Classes of messages; lower ones go first. A deployment takes 1 kB a robot, so votes must not wait behind it."""

_CHECKSUM_BYTES: Final = 4


class Identification(msgspec.Struct, frozen=True):
    """What names a message among all of its sender; part of its envelope."""

    incarnation: Count
    sequence: Count


class Parcel(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """A message on its way."""

    key: str
    payload: bytes
    incarnation: Count
    sequence: Count
    """Both are those of the envelope, so that whoever passes it on need not read it."""
    age_s: Seconds = 0.0
    """How long it has been under way, as far as those who held it know."""
    seal: bytes = b""
    """Its sender's, in a team with keys (:mod:`protocol.credentials.seal`)."""


class HopFrame(msgspec.Struct, frozen=True, array_like=True):
    """All that a peer sends to its neighbours at one time."""

    incarnation: Count
    """Of the peer that sends the frame; the key names it."""
    parcels: tuple[Parcel, ...]
    number: Count = 0
    """Among the frames of this process, so that lost ones are missed."""
    hears: tuple[str, ...] = ()
    """Neighbours whom it hears well (:mod:`protocol.relaying.neighbour_table`)."""


class DamagedFrame(ValueError):
    """A payload is no frame."""


@dataclass(frozen=True, slots=True)
class Handling:
    """What the key of a parcel says about how to pass it on."""

    origin: str
    """Who says it; the name of an operator begins with ``operator/``."""
    series: str
    """Within which its sequence rises: signs of life are counted apart."""
    is_peer: bool
    kind: str
    to: str
    """The only peer that it is for; empty: all."""
    urgency: int
    latest_only: bool
    """Whether a later one under the same key replaces it."""
    stands: bool
    """Whether newcomers need the last one."""
    lasts: bool
    """Whether it stays true however old it is."""


_identify = msgspec.json.Decoder(Identification).decode
_encoder = msgspec.msgpack.Encoder()
_decoder = msgspec.msgpack.Decoder(HopFrame)


def identify(payload: bytes) -> Identification | None:
    """What names the message in an untrusted payload; None if nothing does."""
    try:
        return _identify(payload)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
        return None


def encode_frame(frame: HopFrame) -> bytes:
    """The payload of a frame."""
    content = _encoder.encode(frame)
    return crc32(content).to_bytes(_CHECKSUM_BYTES, "big") + content


def decode_frame(payload: bytes) -> HopFrame:
    """The frame in an untrusted payload.

    Raises:
        DamagedFrame: there is none, or it was damaged on the way.
    """
    content = memoryview(payload)[_CHECKSUM_BYTES:]
    if crc32(content) != int.from_bytes(payload[:_CHECKSUM_BYTES], "big"):
        raise DamagedFrame("the checksum is wrong")
    try:
        return _decoder.decode(content)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as problem:
        raise DamagedFrame(str(problem)) from problem


@lru_cache(maxsize=4096)  # the same few keys recur
def handling_of(key: str) -> Handling | None:
    """How to handle parcels under a key; None if it is no key of a team."""
    address = keys.parse(key)
    if address is None:
        return None
    kind, origin = address.kind, f"{keys.OPERATOR}/{address.speaker}" if address.operator else address.speaker
    if kind in URGENT_KINDS:
        urgency = URGENT
    elif kind in DIRECTING_KINDS:
        urgency = DEPLOYMENTS
    elif kind in RANGING_KINDS:
        urgency = RANGING
    else:
        urgency = PICTURES if kind in LASTING_KINDS else USUAL
    return Handling(
        origin,
        f"{origin}/{kind}" if kind == keys.ALIVE else origin,
        not address.operator,
        kind,
        address.to,
        urgency,
        latest_only=kind in PERIODIC_KINDS or kind in (keys.ALIVE, "deployment"),
        stands=kind in STANDING_KINDS or kind in LASTING_KINDS,
        lasts=kind in LASTING_KINDS or kind == "deployment",  # a new leader has to know where the last one sent robots
    )
