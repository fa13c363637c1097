"""The two ends of a channel that carries only the newest message, such as a camera's picture or a drive command.

- At most one message waits, and a newer message replaces it. So no queue grows on a slow chain.
- Once the sending of a message has begun, that message is finished first, and its lost pieces are repeated. Otherwise
  no picture of a fast camera would ever arrive whole. The sender gives a message up when the message is stale, or when
  a newer message has arrived.
- The receiver delivers a message only if the message is whole, not stale, and newer than all delivered messages.

Times are mission time, seconds.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Iterator
from typing import Final, NamedTuple

from msgspec import structs

from protocol.carrying.channels import STALE_S
from protocol.carrying.packets import PIECE_BYTES, Datum, LatestAnswer, LatestPiece
from protocol.carrying.streams import HEAD_BYTES, count_pieces

MOST_UNFINISHED: Final = 32
"""Greatest number of unfinished messages whose pieces a receiver keeps. If there are more, the oldest is dropped."""

LEAST_PATIENCE_S: Final = 0.1
"""Least time after which a piece without an answer counts as lost. Each link repeats lost frames within that time."""


class _Begun(NamedTuple):
    datum: Datum
    arrived: set[int]
    """The indices of the pieces that the receiver is known to have."""


class LatestOutflow:
    """The sender's end. ``stream`` rises with each process of the sender."""

    def __init__(self, stream: int) -> None:
        self.answered_s = -math.inf
        """The sending time of the latest packet that has had an answer."""
        self._round_trips_s = deque([LEAST_PATIENCE_S], maxlen=8)
        self._stream = stream
        self._number = 0
        self._waiting: Datum | None = None
        self._begun: dict[int, _Begun] = {}
        """Number → each message whose sending has begun, the oldest first."""
        self._flying: dict[tuple[int, int], tuple[float, int]] = {}
        """Number and index of a piece in flight → its sending time and its length."""
        self._unconfirmed: Datum | None = None
        """The oldest unconfirmed message. A message is confirmed once it, or a newer message, is known to have
        arrived."""

    @property
    def waiting_bytes(self) -> int:
        """Length of the messages that may still arrive."""
        return sum(len(datum.payload) for datum in self._messages())

    @property
    def flying_bytes(self) -> int:
        """Total length of the packets in flight."""
        return sum(length for _, length in self._flying.values())

    @property
    def is_busy(self) -> bool:
        """Whether anything has yet to be sent, answered or reported."""
        return bool(self._begun or self._flying or self._waiting or self._unconfirmed)

    @property
    def patience_s(self) -> float:
        """Time after which a piece without an answer counts as lost. It is shorter than for bulk, as bulk can wait."""
        return min(max(2.0 * max(self._round_trips_s), LEAST_PATIENCE_S), STALE_S)

    def put(self, datum: Datum) -> None:
        """Queue a message. It replaces the message that waits."""
        self._waiting = datum
        self._unconfirmed = self._unconfirmed or datum

    def drop_stale(self, now_s: float) -> Datum | None:
        """Give up stale messages. Return a message that has become stale while still unconfirmed, or None."""
        oldest_s = now_s - STALE_S
        failed = None
        self._begun = {number: begun for number, begun in self._begun.items() if begun.datum.taken_s >= oldest_s}
        if self._waiting is not None and self._waiting.taken_s < oldest_s:
            self._waiting = None
        if self._unconfirmed is not None and self._unconfirmed.taken_s < oldest_s:
            failed = self._unconfirmed
            self._unconfirmed = None
        return failed

    def give_up(self, before_s: float) -> bool:
        """Count the pieces sent before ``before_s`` as lost. Return whether there are any."""
        lost = [piece for piece, (sent_s, _) in self._flying.items() if sent_s < before_s]
        for piece in lost:
            del self._flying[piece]
        return bool(lost)

    def next_piece(self, room_bytes: float, now_s: float) -> LatestPiece | None:
        """Return the next piece and count it as in flight; None if there is none, or it exceeds ``room_bytes``."""
        number, index, datum = next(self._unsent(), (0, 0, None))
        if datum is None:
            return None
        payload = datum.payload[index * PIECE_BYTES : (index + 1) * PIECE_BYTES]
        if (length := len(payload) + HEAD_BYTES) > room_bytes:
            return None
        if number > self._number:
            self._number = number
            self._begun[number] = _Begun(datum, set())
            self._waiting = None
        self._flying[number, index] = now_s, length
        return LatestPiece(self._stream, number, index, count_pieces(datum), structs.replace(datum, payload=payload))

    def acknowledge(self, answer: LatestAnswer, now_s: float) -> int:
        """Take in an answer, and return the bytes that it confirms."""
        if answer.stream != self._stream:
            return 0
        if answer.answers_s >= self.answered_s:
            self.answered_s = answer.answers_s
            self._round_trips_s.append(now_s - answer.answers_s)
            if (begun := self._begun.get(answer.number)) is not None:
                # The answer replaces the earlier knowledge, because a receiver that has restarted has lost pieces.
                self._begun[answer.number] = begun._replace(arrived=set(answer.arrived))
        confirmed_bytes = sum(self._flying.pop((answer.number, index), (0.0, 0))[1] for index in answer.arrived)
        if any(number <= answer.delivered for number in self._begun):
            self._begun = {number: begun for number, begun in self._begun.items() if number > answer.delivered}
            self._flying = {piece: sent for piece, sent in self._flying.items() if piece[0] > answer.delivered}
            self._unconfirmed = next(self._messages(), None)
        return confirmed_bytes

    def _messages(self) -> Iterator[Datum]:
        yield from (begun.datum for begun in self._begun.values())
        if self._waiting is not None:
            yield self._waiting

    def _unsent(self) -> Iterator[tuple[int, int, Datum]]:
        """Yield number, index and message of each piece that has not arrived and is not in flight, in sending order."""
        for number, (datum, arrived) in self._begun.items():
            count = count_pieces(datum)
            if count == 1 and (number < self._number or self._waiting is not None):
                continue  # repeating the whole message would cost as much as sending the newer one
            for index in range(count):
                if index not in arrived and (number, index) not in self._flying:
                    yield number, index, datum
        if self._waiting is not None:
            yield self._number + 1, 0, self._waiting


class LatestInflow:
    """The receiver's end of one stream."""

    def __init__(self, stream: int) -> None:
        self.stream = stream
        self._delivered = 0
        self._parts: dict[int, dict[int, bytes]] = {}
        """Number of an unfinished message → index → payload."""

    def take(self, piece: LatestPiece, now_s: float) -> Datum | None:
        """Take in a piece of this stream. Return the message that the piece completes, unless the message is stale."""
        if piece.index >= piece.count or len(piece.datum.payload) > PIECE_BYTES or piece.number <= self._delivered:
            return None
        parts = self._parts.setdefault(piece.number, {})
        parts[piece.index] = piece.datum.payload
        if len(self._parts) > MOST_UNFINISHED:
            del self._parts[min(self._parts)]
        if abs(now_s - piece.datum.taken_s) > STALE_S or any(index not in parts for index in range(piece.count)):
            return None
        self._delivered = piece.number
        self._parts = {number: others for number, others in self._parts.items() if number > piece.number}
        return structs.replace(piece.datum, payload=b"".join(parts[index] for index in range(piece.count)))

    def answer(self, piece: LatestPiece, answers_s: float) -> LatestAnswer:
        """Return the answer to a piece that has been taken in, and whose packet was sent at ``answers_s``."""
        is_whole = piece.number == self._delivered
        arrived = range(piece.count) if is_whole else self._parts.get(piece.number, ())
        return LatestAnswer(piece.datum.channel, self.stream, piece.number, tuple(arrived), self._delivered, answers_s)
