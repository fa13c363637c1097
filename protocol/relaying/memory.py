"""Remembers which parcels a peer has seen, so that the peer delivers each parcel only once.

For each origin, a peer keeps the latest incarnation, the highest sequence number, and one bit for each of the last
:data:`WINDOW` sequence numbers. Receivers of IPsec reject replays in this way (RFC 4303, section 3.4.3). Older parcels
count as seen. So the memory does not grow with time, and forgetting needs no search.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

WINDOW: Final = 2048
"""Number of parcels of one origin that can overtake each other. A peer sends fewer parcels than this before the first
of them expires."""

MOST_ORIGINS: Final = 256
"""Greatest number of origins that are remembered at a time. A limit is needed because operators may have any name."""

_ALL: Final = (1 << WINDOW) - 1


@dataclass(slots=True)
class _Origin:
    incarnation: int
    last: int
    """The highest sequence."""
    seen: int = 1
    """Bit n: the parcel ``last - n`` has been seen."""


class SeenParcels:
    """Distinguishes a new parcel from a parcel that has already arrived by another route."""

    def __init__(self) -> None:
        self._origins: dict[str, _Origin] = {}

    def __len__(self) -> int:
        return len(self._origins)

    def is_new(self, origin: str, incarnation: int, sequence: int) -> bool:
        """Note a parcel, and return whether it is seen for the first time. O(1)."""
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
