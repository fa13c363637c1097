"""The two ends of a stream of numbered pieces, through which the messages of one channel arrive once and in order.

The sender keeps a message until all its pieces are acknowledged. The sender repeats a piece if a later piece has
arrived (as in RFC 8985), or if no answer comes. The sender's end is plain data, so that a peer can keep texts on its
disk. Times are mission time, seconds.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import Final

import msgspec
from msgspec import structs

from protocol.carrying.packets import PIECE_BYTES, Acknowledgement, Datum, StreamPiece

AHEAD: Final = 256
"""The window, in pieces from the first missing piece on. A piece beyond the window is neither sent nor kept."""

HEAD_BYTES: Final = 150
"""Approximate length by which a packet exceeds its payload."""


def count_pieces(datum: Datum) -> int:
    """The number of pieces in which a message travels."""
    return max(1, math.ceil(len(datum.payload) / PIECE_BYTES))


class Outflow(msgspec.Struct):
    """The sender's end."""

    stream: int
    first: int = 0
    """Number of the first piece of the first message that waits."""
    waiting: list[Datum] = []
    below: int = 0
    beyond: set[int] = set()
    """The pieces that the latest acknowledgement names: all below ``below``, and those in ``beyond``."""
    answered_s: float = -1e9
    """The sending time of the packet that the latest acknowledgement answers."""
    flying: dict[int, tuple[float, int]] = {}
    """Number of a piece in flight → its sending time and its length."""

    @property
    def waiting_bytes(self) -> int:
        """Length of the messages that have not arrived."""
        return sum(len(datum.payload) for datum in self.waiting)

    @property
    def flying_bytes(self) -> int:
        """Total length of the packets in flight."""
        return sum(length for _, length in self.flying.values())

    def next_piece(self, now_s: float) -> StreamPiece | None:
        """Return the first piece that has not arrived and is not in flight, and count it as in flight."""
        start = self.first
        for datum in self.waiting:
            end = start + count_pieces(datum)
            for number in range(max(start, self.below), min(end, self.below + AHEAD)):
                if number not in self.flying and number not in self.beyond:
                    offset = (number - start) * PIECE_BYTES
                    part = structs.replace(datum, payload=datum.payload[offset : offset + PIECE_BYTES])
                    self.flying[number] = now_s, len(part.payload) + HEAD_BYTES
                    return StreamPiece(self.stream, number, self.first, number == end - 1, part)
            if (start := end) >= self.below + AHEAD:
                break
        return None

    def acknowledge(self, answer: Acknowledgement) -> tuple[list[Datum], int]:
        """Take in an answer. Return the messages that are now confirmed whole, and the number of confirmed bytes."""
        if answer.stream != self.stream or answer.answers_s < self.answered_s:
            return [], 0
        # The answer replaces the earlier knowledge, because a receiver that has restarted has lost pieces.
        self.below = max(answer.below, self.first)
        self.beyond = set(answer.beyond)
        self.answered_s = answer.answers_s
        arrived = [number for number in self.flying if number < self.below or number in self.beyond]
        confirmed_bytes = sum(self.flying.pop(number)[1] for number in arrived)
        whole = []
        while self.waiting and (end := self.first + count_pieces(self.waiting[0])) <= self.below:
            self.first = end
            whole.append(self.waiting.pop(0))
        return whole, confirmed_bytes

    def give_up(self, before_s: float) -> bool:
        """Count the pieces sent before ``before_s`` as lost. Return whether there are any."""
        lost = [number for number, (sent_s, _) in self.flying.items() if sent_s < before_s]
        for number in lost:
            del self.flying[number]
        return bool(lost)


class Inflow(msgspec.Struct):
    """The receiver's end."""

    stream: int
    below: int
    """Number of the first piece that is missing."""
    early: dict[int, StreamPiece] = {}
    parts: list[bytes] = []
    """The beginning of the next message."""

    def take(self, piece: StreamPiece, longest_bytes: int) -> Iterator[Datum]:
        """Take in a piece of this stream, and yield the messages that it completes. Overlong messages are dropped."""
        if self.below <= piece.number < self.below + AHEAD:
            self.early[piece.number] = piece
        while (following := self.early.pop(self.below, None)) is not None:
            self.below += 1
            if len(self.parts) * PIECE_BYTES <= longest_bytes:
                self.parts.append(following.datum.payload)
            if following.is_last:
                payload = b"".join(self.parts)
                self.parts = []
                if len(payload) <= longest_bytes:
                    yield structs.replace(following.datum, payload=payload)

    def answer(self, channel: str, answers_s: float) -> Acknowledgement:
        """The acknowledgement for a packet that was sent at this time."""
        return Acknowledgement(channel, self.stream, self.below, tuple(self.early), answers_s)
