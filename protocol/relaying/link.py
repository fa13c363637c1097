"""The link from one process to a neighbour. It decides when to send a frame, what the frame holds, and what to repeat.

- Each frame acknowledges the neighbour's last frames. A piece of a parcel is repeated if its frame is missing although
  a later frame has arrived. Repetition ends when the parcel expires. If no answer comes in time, the link asks again.
  It then repeats only the most urgent parcels, because perhaps only the answer was lost (RFC 9002, section 6.2).
- Parcels that are due together share a frame. Only emergencies and voice never wait for other parcels.
- On a link that loses nothing, an acknowledgement waits for a frame that is sent anyway. After a loss the link is
  *careful*: it asks for quick answers, and each frame repeats the unconfirmed voice, which keeps voice in order.
- A link without answers is *doubted*. It sends only the most urgent parcels, and at long intervals, because a real
  radio tries each frame many times. Without any answer for a second, the link is *down*.

This module does no input or output. Times are seconds on the peer's own clock.
"""

from __future__ import annotations

import math
from typing import Final

import msgspec

from protocol.messages.traffic import Urgency
from protocol.relaying.frames import (
    ACKNOWLEDGED,
    ANSWER_LATER,
    ANSWER_SOON,
    CONTENT_BYTES,
    NO_ANSWER,
    PIECE_HEAD_BYTES,
    Cipher,
    Frame,
    Piece,
    decode_frame,
    encode_frame,
    number_of,
)
from protocol.relaying.glossary import Arrived, Glossary
from protocol.relaying.outbox import Load, Outbox
from protocol.relaying.parcels import Consignment
from protocol.relaying.reception import SILENT_S, Reception
from protocol.relaying.round_trips import MOST_BYTES, RoundTrips

ALIVE_S: Final = 0.22
"""Longest time between two frames on a link that is up."""

QUIET_S: Final = 0.33
"""A neighbour that has been silent for this long is asked for an answer."""

SOON_S = 0.008
LATER_S = 0.11
"""Longest delays of an acknowledgement. `SOON_S` applies if the frame asks for a quick answer, and `LATER_S` if the
answer may wait."""

DOUBTED_S: Final = 0.2
"""A link is doubted when no answer has come for this time plus two round trips."""

DOUBTED_GAP_S: Final = 0.07
"""Time between two frames on a doubted link."""

CAREFUL_S: Final = 3.0
"""A link is careful for this long after a loss."""

PRESSING = Urgency.LEADING
PRESSING_GAP_S = 0.012
"""Parcels that are at least as urgent as `PRESSING` are sent even if the congestion window is full. Parcels of exactly
that urgency wait until the last frame is `PRESSING_GAP_S` old."""

UNHURRIED = Urgency.REPORTS
UNHURRIED_S = 0.1
"""Parcels of the urgency `UNHURRIED` wait this long for a frame that is sent anyway."""

_ANY: Final = Urgency.BULK
"""The lowest urgency. Reading a member of an enumeration is slow, and most frames need this one."""

_REMEMBERED: Final = 256
"""Number of the latest frames whose time of sending is kept."""


class _Flight(msgspec.Struct, gc=False):
    """A frame that waits for its answer."""

    late_s: float
    length_bytes: int
    pieces: list[tuple[Load, Piece]]


class Link:
    """Both directions of the link between this process and a neighbour's process.

    Args:
        own: the number of this peer.
        cipher: protects the frames between the two processes.
    """

    def __init__(self, own: int, cipher: Cipher) -> None:
        self.reception = Reception()
        self.trips = RoundTrips()
        self.due_s = -math.inf
        """When to :meth:`send`."""
        self.sent_s = -math.inf
        """When the link last sent a frame."""

        self._own = own
        self._cipher = cipher
        self._glossary = Glossary()
        self._outbox = Outbox(self._glossary)

        self._number = self._answered = 0
        """The number of the last frame sent, and the highest frame number that the neighbour has acknowledged."""
        self._times_s = [0.0] * _REMEMBERED
        self._flights: dict[int, _Flight] = {}
        self._flying_bytes = 0
        self._voice: list[tuple[Load, Piece]] = []
        """The pieces of voice in the last frames."""

        self._down_s = -math.inf
        """When the link goes down, unless a further answer comes."""
        self._careful_s = -math.inf
        """Until when the link is careful."""
        self._paused_s = -math.inf
        """The time until which the link pauses because its congestion window is small."""
        self._doubted_s = math.inf
        """When the link becomes doubted, unless an answer comes."""
        self._late_s = math.inf
        """When the neighbour's next answer is late."""
        self._answers_s = math.inf
        """When the neighbour needs an answer."""
        self._loaded_s = math.inf
        """When the waiting parcels are due."""

    def is_up(self, now_s: float) -> bool:
        """Whether frames have lately passed in both directions."""
        return now_s < self._down_s

    def is_doubted(self, now_s: float) -> bool:
        """Whether an answer is long overdue."""
        return now_s >= self._doubted_s

    def put(self, consignment: Consignment, gap_s: float, now_s: float, *, may_wait: bool = False) -> None:
        """Send a parcel. Unless the parcel is pressing, it waits until ``gap_s`` has passed since the last frame.

        With ``may_wait``, the parcel waits for a frame that is sent anyway, however urgent its kind is.
        """
        self._outbox.put(consignment)
        urgency = UNHURRIED if may_wait else consignment.parcel.handling.urgency
        if urgency < PRESSING or urgency > UNHURRIED:
            due_s = now_s
        elif urgency == UNHURRIED:
            due_s = now_s + UNHURRIED_S
        else:
            due_s = self.sent_s + (PRESSING_GAP_S if urgency == PRESSING else gap_s)
        if due_s < self._loaded_s:
            self._loaded_s = due_s
            self._plan(now_s)
        elif self._loaded_s < self.due_s:  # other parcels wait for room
            self._plan(now_s)

    def call(self, now_s: float) -> None:
        """Try a link that is down with one frame."""
        self._answers_s = self.due_s = now_s

    def unconfirmed(self) -> list[Consignment]:
        """Return the parcels that the neighbour may lack, with their addressees, the most urgent first."""
        flying = (load for flight in self._flights.values() for load, _ in flight.pieces if load.unconfirmed)
        return [load.consignment for load in dict.fromkeys((*flying, *self._outbox)) if not load.consignment.is_void]

    def hear(self, datagram: bytes, now_s: float) -> list[Arrived] | None:
        """Return the parcels that a datagram completes; None if the datagram is not a new frame of this neighbour."""
        reception = self.reception
        number = number_of(datagram)
        if not reception.is_new(number) or (frame := decode_frame(datagram, self._cipher)) is None:
            return None
        reception.note(number, now_s)
        was_up = now_s < self._down_s
        if self._answered < frame.heard <= self._number:
            self._take_answer(frame, now_s)
        if frame.asks:
            answers_s = now_s + (LATER_S if frame.asks == ANSWER_LATER else SOON_S if was_up else 0.0)
            if answers_s < self._answers_s:
                self._answers_s = answers_s
        self._plan(now_s)

        return [
            parcel
            for piece in frame.pieces
            if (content := reception.take(piece)) is not None and (parcel := self._glossary.read(content)) is not None
        ]

    def send(self, now_s: float) -> bytes | None:
        """The next datagram; None if none is due."""
        if now_s >= self._doubted_s or now_s >= self._down_s:
            self._plan(now_s)
        if now_s < self.due_s:
            return None

        is_late = now_s >= self._late_s
        if is_late and (self.trips.is_free or now_s < self._careful_s):  # a repetition would lengthen a queue
            self._repeat_pressing()
        reception = self.reception
        is_up = now_s < self._down_s
        is_careful = now_s < self._careful_s
        pieces, length_bytes = self._fill(now_s) if is_up and self._outbox.waiting else ([], 0)
        if is_up and self._voice:
            pieces, length_bytes = self._add_voice(pieces, length_bytes, now_s, is_careful=is_careful)

        if not is_up or is_late or now_s >= reception.highest_s + QUIET_S:
            asks = ANSWER_SOON
        elif pieces:
            is_tight = 2 * (self._flying_bytes + length_bytes) > self.trips.window_bytes >= CONTENT_BYTES
            asks = ANSWER_SOON if is_careful or is_tight else ANSWER_LATER
        else:
            asks = NO_ANSWER

        self._number += 1
        self._times_s[self._number % _REMEMBERED] = self.sent_s = now_s
        self._answers_s = math.inf
        if asks and is_up:
            late_s = now_s + self.trips.patience_s + (SOON_S if asks == ANSWER_SOON else LATER_S)
            self._flights[self._number] = _Flight(late_s, length_bytes, pieces)
            self._flying_bytes += length_bytes
            if len(self._flights) > _REMEMBERED:
                self._flying_bytes -= self._flights.pop(next(iter(self._flights))).length_bytes
            if is_late or late_s < self._late_s:
                self._late_s = late_s
            if self._doubted_s == math.inf:
                self._doubted_s = now_s + DOUBTED_S + 2.0 * self.trips.usual_s
        self._plan(now_s)

        held_s = now_s - reception.highest_s
        held_ms = int(1e3 * held_s) if held_s < 60.0 else 60_000
        frame = Frame(reception.highest, reception.missed, held_ms, asks, tuple([piece for _, piece in pieces]))
        return encode_frame(self._own, self._number, frame, self._cipher)

    def _fill(self, now_s: float) -> tuple[list[tuple[Load, Piece]], int]:
        """Take the pieces of the next frame from the outbox. Return them, and their length."""
        pieces = self._outbox.take(self._last_with_room(now_s), CONTENT_BYTES, now_s)
        if not self._outbox.waiting:
            self._loaded_s = math.inf

        length_bytes = 0
        for load, piece in pieces:
            length_bytes += len(piece.content) + PIECE_HEAD_BYTES
            if load.consignment.parcel.handling.key == "voice" and (load, piece) not in self._voice:
                self._voice.append((load, piece))

        is_tight = self.trips.window_bytes < CONTENT_BYTES
        if is_tight and pieces and pieces[-1][0].consignment.parcel.handling.urgency > Urgency.DRIVING:
            self._paused_s = now_s + self.trips.usual_s * length_bytes / self.trips.window_bytes
        return pieces, length_bytes

    def _add_voice(
        self, pieces: list[tuple[Load, Piece]], length_bytes: int, now_s: float, *, is_careful: bool
    ) -> tuple[list[tuple[Load, Piece]], int]:
        """Return a frame's pieces and their length. A careful link adds the voice that is still unconfirmed."""
        self._voice = [
            (load, piece)
            for load, piece in self._voice
            if piece.number in load.unconfirmed and now_s <= load.ends_s and not load.consignment.is_void
        ]
        if not (is_careful and self._voice):
            return pieces, length_bytes

        for load, piece in self._voice:
            longer_bytes = length_bytes + len(piece.content) + PIECE_HEAD_BYTES
            if longer_bytes <= CONTENT_BYTES and (load, piece) not in pieces:
                pieces.append((load, piece))
                length_bytes = longer_bytes
        return sorted(pieces, key=lambda carried: carried[1].number), length_bytes

    def _last_with_room(self, now_s: float) -> int:
        """Return the lowest urgency that the congestion window lets through now; -1 if it lets nothing through."""
        trips = self.trips
        flying_bytes = self._flying_bytes
        if now_s >= self._doubted_s or (flying_bytes >= CONTENT_BYTES and flying_bytes >= trips.window_bytes):
            return PRESSING if flying_bytes < 2 * MOST_BYTES else -1
        if trips.window_bytes < CONTENT_BYTES and (flying_bytes >= trips.window_bytes or now_s < self._paused_s):
            return Urgency.DRIVING
        return _ANY if trips.is_free else Urgency.MAPS

    def _plan(self, now_s: float) -> None:
        """Set :attr:`due_s`."""
        if now_s >= self._down_s:
            self.due_s = self._answers_s
            return
        if now_s >= self._doubted_s:
            self.due_s = min(self._answers_s, self._down_s, self.sent_s + max(DOUBTED_GAP_S, self.trips.usual_s))
            return

        due_s = self.sent_s + ALIVE_S
        if self._answers_s < due_s:  # this runs three times for each frame, and `min` takes four times as long
            due_s = self._answers_s
        if self._late_s < due_s:
            due_s = self._late_s
        if self._down_s < due_s:
            due_s = self._down_s
        if not self._flights and (quiet_s := self.reception.highest_s + QUIET_S) < due_s:
            due_s = quiet_s
        if self._loaded_s < due_s:
            if self._outbox.waiting & (1 << self._last_with_room(now_s) + 1) - 1:
                due_s = self._loaded_s
            elif now_s < self._paused_s:
                due_s = min(due_s, self._paused_s)
        self.due_s = due_s

    def _take_answer(self, frame: Frame, now_s: float) -> None:
        heard = frame.heard
        confirmed_bytes = 0
        lost = []
        if now_s >= self._doubted_s:
            self._loaded_s = now_s if self._outbox.waiting else math.inf
        self._answered = heard
        self._down_s = now_s + SILENT_S
        self._doubted_s = self._late_s = math.inf

        for number, flight in tuple(self._flights.items()):
            if number > heard:
                self._late_s = min(self._late_s, max(flight.late_s, now_s + SOON_S))
                self._doubted_s = now_s + DOUBTED_S + 2.0 * self.trips.usual_s
                continue
            del self._flights[number]
            self._flying_bytes -= flight.length_bytes
            if heard - number >= ACKNOWLEDGED or frame.missed >> (heard - number) & 1:
                lost.append(flight)
                continue
            confirmed_bytes += flight.length_bytes
            for load, piece in flight.pieces:
                self._outbox.confirm(load, piece)

        if frame.missed & 0b110 or lost:
            self._careful_s = now_s + CAREFUL_S
            self._repeat(lost, now_s)
        if self._number - heard < _REMEMBERED:
            round_trip_s = now_s - self._times_s[heard % _REMEMBERED] - 1e-3 * frame.held_ms
            if not 0.0 <= round_trip_s <= SILENT_S:
                round_trip_s = 0.0 if round_trip_s < 0.0 else SILENT_S
            self.trips.note(round_trip_s, confirmed_bytes, now_s)

    def _repeat_pressing(self) -> None:
        for flight in reversed(self._flights.values()):
            for load, piece in reversed(tuple(flight.pieces)):
                if load.consignment.parcel.handling.urgency <= PRESSING:
                    flight.pieces.remove((load, piece))
                    self._outbox.repeat(load, piece)

    def _repeat(self, lost: list[_Flight], now_s: float) -> None:
        for flight in reversed(lost):
            for load, piece in reversed(flight.pieces):
                self._outbox.repeat(load, piece)
        if lost and self._outbox.waiting:
            self._loaded_s = now_s
