"""The packets that one peer hands to the next: a CRC-32 (4 bytes, big-endian), followed by MessagePack.

Peers on the route read only the header, and store nothing. So the failure of a relay or a leader loses no stored data.
"""

from __future__ import annotations

from typing import Annotated, Final, TypeAlias
from zlib import crc32

import msgspec

from protocol.carrying.channels import LONGEST_BYTES
from protocol.messages import Count, Name

PIECE_BYTES: Final = 8_000
"""Greatest payload of one piece. A longer message travels in several pieces."""

MOST_PASSED: Final = 63

_MOST_LATEST_PIECES: Final = LONGEST_BYTES["latest"] // PIECE_BYTES

_CHECKSUM_BYTES: Final = 4

MissionTime: TypeAlias = Annotated[float, msgspec.Meta(ge=-1e9, le=1e10)]
"""Mission time, seconds."""


class Datum(msgspec.Struct, frozen=True, array_like=True):
    """A user's message, or a piece of such a message."""

    sender: Name
    channel: Name
    payload: bytes
    encoding: str = ""
    """zenoh's name for the format of the payload, as the sender gave it."""
    taken_s: MissionTime = 0.0
    """The time at which the sender's peer accepted the message. For a mayday, it is the time of the call."""


class StreamPiece(msgspec.Struct, frozen=True, array_like=True, tag=0):
    """A part of a stream, which is repeated until it is acknowledged (:mod:`protocol.carrying.streams`)."""

    stream: Count
    """The number of the stream. It rises when the sender has lost its state, and the pieces then count from 0 again."""
    number: Count
    first: Count
    """The number of the first piece of the oldest message that the sender still has."""
    is_last: bool
    """Whether the piece ends a message."""
    datum: Datum


class Acknowledgement(msgspec.Struct, frozen=True, array_like=True, tag=1):
    """Which pieces of a stream have arrived."""

    channel: Name
    stream: Count
    below: Count
    """The number below which all pieces have arrived."""
    beyond: Annotated[tuple[Count, ...], msgspec.Meta(max_length=1024)]
    """The numbers of the further pieces that have arrived."""
    answers_s: MissionTime
    """The sending time of the packet that is answered."""


class Sound(msgspec.Struct, frozen=True, array_like=True, tag=2):
    """A message of a voice channel. It is sent once."""

    datum: Datum


class Probe(msgspec.Struct, frozen=True, array_like=True, tag=3):
    """Asks the other end for an :class:`Echo`. The round trip of the padding gives a lower bound on the capacity."""

    padding: bytes


class Echo(msgspec.Struct, frozen=True, array_like=True, tag=4):
    """The answer to a :class:`Probe`."""

    answers_s: MissionTime
    route: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)]
    """The peers that the probe has passed, with both ends."""


class LatestPiece(msgspec.Struct, frozen=True, array_like=True, tag=5):
    """A part of a message of the kind ``latest`` (:mod:`protocol.carrying.latest`)."""

    stream: Count
    """The number of the stream. It rises with each process of the sender."""
    number: Count
    """The number of the piece's message in the stream, from 1."""
    index: Count
    count: Annotated[int, msgspec.Meta(ge=1, le=_MOST_LATEST_PIECES)]
    """The number of pieces of that message."""
    datum: Datum


class LatestAnswer(msgspec.Struct, frozen=True, array_like=True, tag=6):
    """The answer to a :class:`LatestPiece`."""

    channel: Name
    stream: Count
    number: Count
    arrived: Annotated[tuple[Count, ...], msgspec.Meta(max_length=_MOST_LATEST_PIECES)]
    """The indices of the pieces of message ``number`` that have arrived."""
    delivered: Count
    """The number of the last message that the receiver has delivered; 0: none."""
    answers_s: MissionTime
    """The sending time of the packet that is answered."""


Cargo: TypeAlias = StreamPiece | Acknowledgement | Sound | Probe | Echo | LatestPiece | LatestAnswer


class Packet(msgspec.Struct, frozen=True, array_like=True):
    """The content of a packet (``cargo``), with the header that routes it."""

    passed: Annotated[tuple[Name, ...], msgspec.Meta(min_length=1, max_length=MOST_PASSED)]
    """The peers that have sent the packet so far, its origin first. The packet never visits these peers again."""
    to: Name
    sent_s: MissionTime
    is_bulk: bool
    """Whether the packet gives way to all other messages."""
    cargo: Cargo


_encode = msgspec.msgpack.Encoder().encode
_decode = msgspec.msgpack.Decoder(Packet).decode


def encode_packet(packet: Packet) -> bytes:
    """The payload of a packet."""
    content = _encode(packet)
    return crc32(content).to_bytes(_CHECKSUM_BYTES, "big") + content


def decode_packet(payload: bytes) -> Packet | None:
    """Return the packet in an untrusted payload; None if the payload is not a packet, or was damaged in transit."""
    content = memoryview(payload)[_CHECKSUM_BYTES:]
    if crc32(content) != int.from_bytes(payload[:_CHECKSUM_BYTES], "big"):
        return None
    try:
        return _decode(content)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
        return None
