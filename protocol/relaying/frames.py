"""The datagrams that neighbours send each other.

========  ==========================================================================================================
greeting  a byte 1, the sender's number, and its introduction. Neighbours greet each other until they share a key.
frame     a byte 2, the sender's number, the frame's number (5 bytes, big-endian), and a :class:`Frame` as MessagePack
========  ==========================================================================================================

In a team with credentials, the :class:`Frame` is encrypted and the header is authenticated
(:mod:`protocol.credentials.frame_keys`). Without credentials, a checksum follows instead.
"""

from __future__ import annotations

from typing import Annotated, Final, Protocol
from zlib import crc32

import msgspec

GREETING = 1
FRAME = 2

HEAD_BYTES: Final = 7

CONTENT_BYTES: Final = 1280
"""Greatest total length of the pieces in a frame. With all headers, a datagram then stays below 1,400 bytes."""

PIECE_HEAD_BYTES: Final = 12
"""Approximate length that a piece's encoding adds to its content."""

WRAPPING_BYTES: Final = 42
"""Length that zenoh, UDP and IPv4 add to a datagram."""

MOST_BYTES: Final = 1500
"""Longer datagrams are dropped unread."""

MOST_PIECES: Final = 1024
"""Number of pieces of the longest parcel."""

ACKNOWLEDGED: Final = 32
"""Number of the neighbour's latest frames whose arrival or loss one frame reports."""

NO_ANSWER, ANSWER_LATER, ANSWER_SOON = range(3)
"""The kinds of acknowledgement that a frame can ask for. An acknowledgement that may wait usually shares a frame with
data."""

_Number = Annotated[int, msgspec.Meta(ge=0, lt=1 << 40)]


class Piece(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """A parcel, or a part of a long one."""

    number: _Number
    """The piece's number on this link. A repeated piece keeps its number, and the pieces of a parcel have consecutive
    numbers."""
    index: Annotated[int, msgspec.Meta(ge=0, lt=MOST_PIECES)]
    count: Annotated[int, msgspec.Meta(ge=1, le=MOST_PIECES)]
    content: bytes


class Frame(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """All that a peer sends to one neighbour at one time."""

    heard: _Number
    """The highest number among the neighbour's frames that have arrived; 0 if none has."""
    missed: Annotated[int, msgspec.Meta(ge=0, lt=1 << ACKNOWLEDGED)]
    """A bit mask. Bit n is set if the frame with the number ``heard - n`` has not arrived."""
    held_ms: Annotated[int, msgspec.Meta(ge=0)]
    """How long ago the frame ``heard`` arrived."""
    asks: Annotated[int, msgspec.Meta(ge=NO_ANSWER, le=ANSWER_SOON)]
    pieces: tuple[Piece, ...]


class Cipher(Protocol):
    """Protects the frames between two processes."""

    def lock(self, head: bytes, content: bytes) -> bytes:
        """Return the protected bytes that follow the header of a frame. No header may be used twice."""

    def unlock(self, head: bytes, locked: bytes) -> bytes | None:
        """Return the content of a frame from the other process.

        Return None if the bytes are not such a frame, or were altered.
        """


class LinkKeys(Protocol):
    """Makes a :class:`Cipher` for each process that introduces itself."""

    @property
    def introduction(self) -> bytes:
        """The bytes with which this process introduces itself in a greeting."""

    def meet(self, name: str, introduction: bytes) -> Cipher | str:
        """Return the cipher for a new process of a peer, or the reason why that process is refused.

        The reason is empty if the process is not new.
        """

    def doubt(self, name: str) -> str:
        """Return the reason why a known peer is no longer trusted; empty if the peer is still trusted."""


class Checksums:
    """The :class:`LinkKeys` of a team without credentials.

    Its checksums detect damage, frames of other teams and frames of earlier processes. They detect no forgery.
    """

    def __init__(self, team: str, name: str, incarnation: int) -> None:
        self._team = team
        self._name = name
        self._met: dict[str, int] = {}
        self.introduction = self._introduce(name, incarnation)

    def meet(self, name: str, introduction: bytes) -> Cipher | str:
        """Return the checksums for a new process of a peer.

        Return an empty text if the process is not new, or belongs to another team.
        """
        incarnation = int.from_bytes(introduction[:8], "big")
        if introduction != self._introduce(name, incarnation) or incarnation <= self._met.get(name, -1):
            return ""
        self._met[name] = incarnation
        return _Checksum(crc32(self.introduction + introduction), crc32(introduction + self.introduction))

    def doubt(self, name: str) -> str:  # noqa: ARG002 - nobody can be revoked
        """Return an empty text, because a team without credentials revokes no peer."""
        return ""

    def _introduce(self, name: str, incarnation: int) -> bytes:
        return incarnation.to_bytes(8, "big") + crc32(f"{self._team}/{name}/{incarnation}".encode()).to_bytes(4, "big")


class _Checksum:
    def __init__(self, ours: int, theirs: int) -> None:
        self._ours = ours
        self._theirs = theirs

    def lock(self, head: bytes, content: bytes) -> bytes:
        return content + crc32(head + content, self._ours).to_bytes(4, "big")

    def unlock(self, head: bytes, locked: bytes) -> bytes | None:
        content = locked[:-4]
        return content if crc32(head + content, self._theirs).to_bytes(4, "big") == locked[-4:] else None


_encode = msgspec.msgpack.Encoder().encode
_decode = msgspec.msgpack.Decoder(Frame).decode


def encode_greeting(sender: int, introduction: bytes) -> bytes:
    """The datagram of a greeting."""
    return bytes((GREETING, sender)) + introduction


def encode_frame(sender: int, number: int, frame: Frame, cipher: Cipher) -> bytes:
    """The datagram of a frame."""
    head = (FRAME << 48 | sender << 40 | number).to_bytes(HEAD_BYTES, "big")
    return head + cipher.lock(head, _encode(frame))


def number_of(datagram: bytes) -> int:
    """The number that a frame claims to have."""
    return int.from_bytes(datagram[2:HEAD_BYTES], "big")


def decode_frame(datagram: bytes, cipher: Cipher) -> Frame | None:
    """The frame in an untrusted datagram; None if it is forged, damaged or malformed."""
    content = cipher.unlock(datagram[:HEAD_BYTES], datagram[HEAD_BYTES:])
    try:
        return None if content is None else _decode(content)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
        return None
