"""What has arrived over one link: which frames, and which pieces of parcels.

The gaps between the numbers of the frames measure the link. A window of numbers rejects replays, as in IPsec (RFC 4303,
section 3.4.3).
"""

from __future__ import annotations

import math
from typing import Final

from protocol.relaying.frames import ACKNOWLEDGED, MOST_PIECES, Piece

SILENT_S: Final = 1.0
"""A link over which nothing has come for this long is gone. Neighbours send at least five frames a second."""

HOLDS_S: Final = 0.65
"""A link counts as measured for this long after its latest frame."""

COUNTED: Final = 20
"""Number of the neighbour's latest frames from which a link's delivery ratio is computed."""

MOST_BEGUN = 64
MOST_UNFINISHED = 2 * MOST_PIECES
"""Greatest number of incomplete parcels, and greatest total number of their pieces. If either limit is exceeded, the
oldest parcel is dropped."""

_FRAMES: Final = (1 << ACKNOWLEDGED) - 1
_PIECES_BEHIND: Final = 4096
_PIECES: Final = (1 << _PIECES_BEHIND) - 1


class Reception:
    """The receiving end of a link. Times are seconds on the peer's own clock."""

    def __init__(self) -> None:
        self.highest = 0
        self.highest_s = -math.inf
        """The highest frame number so far, and the time at which that frame arrived."""
        self.heard_s = -math.inf
        """When the neighbour was last heard. A link's first frame does not count, because it may have come by luck."""
        self.missed = 0
        """A bit mask. Bit n is set if the frame with the number ``highest - n`` has not arrived."""
        self._first = 0
        """The first frame since the link was last gone."""
        self._piece = -1
        self._pieces = 0
        """The highest piece number so far, and a bit mask. Bit n is set if the piece with the highest number minus n
        has arrived."""
        self._unfinished: dict[int, dict[int, bytes]] = {}
        """Number of a parcel's first piece → index of a piece within that parcel → the piece's content."""

    @property
    def counted(self) -> int:
        """The number of frames on which :attr:`delivery` rests."""
        return min(self.highest - self._first + 1, COUNTED)

    @property
    def delivery(self) -> float:
        """The share of the neighbour's latest frames that have arrived."""
        if not self.missed:
            return 1.0
        counted = self.counted
        return 1.0 - (self.missed & ((1 << counted) - 1)).bit_count() / counted

    def is_new(self, number: int) -> bool:
        """Whether a frame with this number is still wanted."""
        behind = self.highest - number
        return behind < 0 or (behind < ACKNOWLEDGED and bool(self.missed >> behind & 1))

    def note(self, number: int, now_s: float) -> None:
        """Note an authentic frame that is new."""
        ahead = number - self.highest
        if ahead <= 0:
            self.missed &= ~(1 << -ahead)
            return
        if now_s - self.highest_s > SILENT_S:
            self._first = number
            self.heard_s = -math.inf
        else:
            self.heard_s = now_s
        if ahead > ACKNOWLEDGED:
            ahead = ACKNOWLEDGED
        self.missed = (self.missed << ahead | (1 << ahead) - 2) & _FRAMES
        self.highest = number
        self.highest_s = now_s

    def take(self, piece: Piece) -> bytes | None:
        """Return the parcel that a piece completes; None if the piece completes no parcel, or is a duplicate."""
        ahead = piece.number - self._piece
        if ahead > 0:
            self._pieces = (self._pieces << ahead | 1) & _PIECES if ahead < _PIECES_BEHIND else 1
            self._piece = piece.number
        elif -ahead >= _PIECES_BEHIND or self._pieces >> -ahead & 1:
            return None
        else:
            self._pieces |= 1 << -ahead
        return piece.content if piece.count == 1 else self._join(piece)

    def _join(self, piece: Piece) -> bytes | None:
        first = piece.number - piece.index
        parts = self._unfinished.setdefault(first, {})
        parts[piece.index] = piece.content
        if len(parts) >= piece.count:
            del self._unfinished[first]
            return b"".join(content for _, content in sorted(parts.items()))
        if len(self._unfinished) > MOST_BEGUN or sum(map(len, self._unfinished.values())) > MOST_UNFINISHED:
            del self._unfinished[next(iter(self._unfinished))]
        return None
