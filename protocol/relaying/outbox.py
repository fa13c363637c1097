"""The parcels that wait for one link, the most urgent first. A new message replaces an obsolete one in the queue."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator, Sequence
from typing import Final

import msgspec

from protocol.messages.traffic import Urgency
from protocol.relaying.frames import CONTENT_BYTES, MOST_PIECES, PIECE_HEAD_BYTES, Piece
from protocol.relaying.glossary import Glossary
from protocol.relaying.parcels import Consignment

MOST_WAITING: Final = 256
"""Greatest number of waiting parcels of one urgency. Beyond this number, the oldest parcel is dropped."""

MOST_KEYS: Final = 2048
"""Most keys whose latest parcel is remembered."""

_PIECE_BYTES: Final = CONTENT_BYTES - PIECE_HEAD_BYTES


class Load(msgspec.Struct, eq=False, gc=False):
    """A parcel with its addressees on one link. It is kept until the neighbour has all its pieces."""

    consignment: Consignment
    ends_s: float
    is_waiting: bool = True
    unsent: list[Piece] | None = None
    """The pieces that are still to be sent, in reverse order; None until the parcel has been cut into pieces."""
    unconfirmed: set[int] = msgspec.field(default_factory=set)
    """The numbers of the pieces that the neighbour is not known to have."""
    taught: Sequence[int] = ()


class Outbox:
    """Queues parcels, and cuts them into pieces. Times are seconds on the peer's own clock."""

    def __init__(self, glossary: Glossary) -> None:
        self.waiting = 0
        """Bit n: parcels of the urgency n wait."""
        self._glossary = glossary
        self._pieces = 0
        self._queues = tuple(deque[Load]() for _ in Urgency)
        self._latest: dict[str, Load] = {}

    def __iter__(self) -> Iterator[Load]:
        return (load for queue in self._queues for load in queue)

    def put(self, new: Consignment) -> None:
        """Queue a consignment. O(1)."""
        handling = new.parcel.handling
        load = Load(new, new.said_s + handling.life_s)

        if handling.latest_only:
            before = self._latest.get(handling.key)
            if before is not None and before.is_waiting and not (old := before.consignment).is_void:
                if new.parcel.order <= old.parcel.order and (before.unsent is None or not new.to & ~old.to):
                    old.to |= new.to
                    return
                # The new message takes the old one's place in the queue. Otherwise a key that is published often would
                # never be sent.
                if before.unsent is None:
                    new.to |= old.to
                    before.consignment = new
                    before.ends_s = load.ends_s
                    return
            if len(self._latest) >= MOST_KEYS:
                self._latest.clear()
            self._latest[handling.key] = load

        queue = self._queues[handling.urgency]
        if len(queue) >= MOST_WAITING:
            queue.popleft().is_waiting = False
        queue.append(load)
        self.waiting |= 1 << handling.urgency

    def take(self, last: int, room_bytes: int, now_s: float) -> list[tuple[Load, Piece]]:
        """Return the next pieces that fit into ``room_bytes``. Pieces that are less urgent than ``last`` are left."""
        taken: list[tuple[Load, Piece]] = []
        while self.waiting and (urgency := (self.waiting & -self.waiting).bit_length() - 1) <= last:
            queue = self._queues[urgency]
            while queue:
                load = queue[0]
                if now_s <= load.ends_s and not load.consignment.is_void:
                    unsent = self._cut(load, now_s) if load.unsent is None else load.unsent
                    while unsent:
                        room_bytes -= len(unsent[-1].content) + PIECE_HEAD_BYTES
                        if room_bytes < 0:
                            return taken
                        taken.append((load, unsent.pop()))
                queue.popleft().is_waiting = False
            self.waiting &= ~(1 << urgency)
        return taken

    def confirm(self, load: Load, piece: Piece) -> None:
        """Note that the neighbour has a piece."""
        load.unconfirmed.discard(piece.number)
        if load.taught and not load.unconfirmed:
            self._glossary.confirm(load.taught)

    def repeat(self, load: Load, piece: Piece) -> None:
        """Queue a lost piece again, ahead of all other pieces of its urgency, unless its message is obsolete."""
        own = load.consignment
        unsent = load.unsent
        if unsent is None or piece.number not in load.unconfirmed or piece in unsent:
            return
        latest = self._latest.get(own.parcel.handling.key, load).consignment
        if latest.parcel.order > own.parcel.order and not (own.to & ~latest.to or latest.is_void):
            return
        unsent.append(piece)
        if not load.is_waiting:
            load.is_waiting = True
            urgency = own.parcel.handling.urgency
            self._queues[urgency].appendleft(load)
            self.waiting |= 1 << urgency

    def _cut(self, load: Load, now_s: float) -> list[Piece]:
        content, load.taught = self._glossary.write(load.consignment, now_s)
        first = self._pieces
        count = -(-len(content) // _PIECE_BYTES)
        if count == 1:
            load.unsent = [Piece(first, 0, 1, content)]
            load.unconfirmed.add(first)
        else:
            indices = range(count - 1, -1, -1) if count <= MOST_PIECES else ()
            load.unsent = [
                Piece(first + index, index, count, content[index * _PIECE_BYTES : (index + 1) * _PIECE_BYTES])
                for index in indices
            ]
            load.unconfirmed = {piece.number for piece in load.unsent}
        self._pieces += count
        return load.unsent
