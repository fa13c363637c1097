"""What a peer remembers of those whom it hears: which of their parcels it has seen, and whether they are there.

Of each origin it remembers the latest incarnation, the highest sequence, and one bit for each of the
:data:`WINDOW` sequences up to that, as receivers of IPsec do against replays (RFC 4303, section 3.4.3). Older parcels
count as seen. So memory does not grow with time, and nothing has to be looked through to forget.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Final

WINDOW: Final = 2048
"""Parcels of one origin that can overtake each other. A peer says less in the life of a parcel."""

MOST_ORIGINS: Final = 256
"""Most origins remembered at a time: operators may have any name."""

SILENT_S: Final = 1.0
"""A peer of whom nothing new has been heard for so long is not there. It sends something three times as often."""

CUT_SILENT_S: Final = 0.6
"""The same if the straight link to it has broken: it has ended, or others should have passed on a new word by now."""

_ALL: Final = (1 << WINDOW) - 1


@dataclass(slots=True)
class _Origin:
    incarnation: int
    last: int
    """The highest sequence."""
    seen: int = 1
    """Bit n: the parcel ``last - n`` has been seen."""


class SeenParcels:
    """Tells new parcels from those that have come by another way before."""

    def __init__(self) -> None:
        self._origins: dict[str, _Origin] = {}

    def __len__(self) -> int:
        return len(self._origins)

    def has(self, origin: str, incarnation: int, sequence: int) -> bool:
        """Whether :meth:`is_new` would be false. O(1)."""
        known = self._origins.get(origin)
        if known is None or incarnation != known.incarnation:
            return known is not None and incarnation < known.incarnation
        behind = known.last - sequence
        return behind >= WINDOW or (behind >= 0 and bool(known.seen & 1 << behind))

    def is_new(self, origin: str, incarnation: int, sequence: int) -> bool:
        """Whether this is the first time, and so the only time, that this is asked for a parcel. O(1)."""
        known = self._origins.get(origin)
        if known is None or incarnation > known.incarnation:
            self._origins[origin] = _Origin(incarnation, sequence)
            if len(self._origins) > MOST_ORIGINS:
                del self._origins[next(iter(self._origins))]
            return True
        if incarnation < known.incarnation:
            return False
        ahead = sequence - known.last
        if ahead > 0:
            known.seen = (known.seen << ahead) & _ALL | 1 if ahead < WINDOW else 1
            known.last = sequence
            return True
        bit = 1 << -ahead if -ahead < WINDOW else 0
        if not bit or known.seen & bit:
            return False
        known.seen |= bit
        return True


class HeardPeers:
    """Which peers are there, by what has been heard of them over any number of hops."""

    def __init__(self) -> None:
        self._heard: dict[str, tuple[int, float]] = {}
        """Peer → the latest incarnation, and when it last said something new."""
        self._there: set[str] = set()
        self._cut: dict[str, float] = {}
        """Peer whose straight link has broken, and that has said nothing since → when it broke."""

    def cut(self, peer: str, now_s: float) -> None:
        """The straight link to a peer has broken, for certain."""
        if peer in self._there:
            self._cut[peer] = now_s

    def hear(self, peer: str, incarnation: int, said_s: float, now_s: float) -> bool:
        """Note that a peer lived at ``said_s``. Returns whether it has come, come back, or begun anew."""
        before, heard_s = self._heard.get(peer, (-1, said_s))
        if incarnation < before:
            return False
        self._heard[peer] = incarnation, said_s if said_s > heard_s else heard_s
        if self._cut and (incarnation > before or said_s > self._cut.get(peer, math.inf) + CUT_SILENT_S / 2):
            self._cut.pop(peer, None)  # what it said before may have taken a longer way
        if now_s - said_s > SILENT_S or (peer in self._there and incarnation == before):
            return False
        self._there.add(peer)
        if len(self._heard) > MOST_ORIGINS:
            oldest = next(iter(self._heard))
            del self._heard[oldest]
            self._there.discard(oldest)
        return True

    def miss(self, now_s: float) -> list[str]:
        """Peers that have fallen silent since the last call, in order of their names."""
        missed = sorted(
            peer
            for peer in self._there
            if now_s - self._heard[peer][1] > (CUT_SILENT_S if peer in self._cut else SILENT_S)
        )
        self._there.difference_update(missed)
        for peer in missed:
            self._cut.pop(peer, None)
        return missed
