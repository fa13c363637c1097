"""Who hears whom straight, as far as neighbours say: so that nobody passes on what all have heard already.

In a hall where all hear each other, n peers that pass on every word say it n times, and each hears it n times. So each
frame names whom its sender hears well. A peer need not pass on what a neighbour says if its other neighbours hear that
one, too. Where nobody knows, or words get lost, all is passed on.

Work on ad hoc networks calls this self-pruning.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from protocol.relaying.memory import MOST_ORIGINS, SILENT_S

FRESH_S: Final = 0.35
"""Whoever has not been heard for so long may be out of reach by now."""

HOLDS_S: Final = 0.65
"""A link holds for so long after the last frame. That outlasts the loss of one keep-alive."""

COUNTED_S: Final = 1.0
"""Frames are counted for so long before it is known how many get lost."""

MOST_MISSED: Final = 1
"""A neighbour is heard well if at most so many of its frames were missed meanwhile; one may be late."""


@dataclass(slots=True)
class _Neighbour:
    incarnation: int
    last: int
    """The highest number of its frames."""
    heard_s: float
    counts_s: float
    """Since when its frames are counted."""
    counts_from: int
    """The highest number before."""
    hears: tuple[str, ...] = ()
    """Whom it hears well, by its latest word."""
    count: int = 0
    well: bool = False
    delivery: float = 1.0
    """The share of its frames that arrived while they were last counted."""


class NeighbourTable:
    """Keeps which peers hear each other directly, as the neighbours report it.

    Times are seconds on the peer's own clock.
    """

    def __init__(self) -> None:
        self._neighbours: dict[str, _Neighbour] = {}

    def __len__(self) -> int:
        return len(self._neighbours)

    def __contains__(self, name: str) -> bool:
        return name in self._neighbours

    def hear(self, name: str, incarnation: int, number: int, hears: tuple[str, ...], now_s: float) -> None:
        """Note a frame of a neighbour, with its number and whom the neighbour hears well."""
        entry = self._neighbours.get(name)
        if entry is None or incarnation != entry.incarnation or now_s - entry.heard_s > SILENT_S:
            self._neighbours.pop(name, None)
            entry = self._neighbours[name] = _Neighbour(incarnation, number, now_s, now_s, number)
            if len(self._neighbours) > MOST_ORIGINS:
                del self._neighbours[next(iter(self._neighbours))]
        else:
            entry.count += 1
        entry.heard_s = now_s
        if number >= entry.last:
            entry.last, entry.hears = number, hears
        if now_s - entry.counts_s >= COUNTED_S:
            entry.well = entry.last - entry.counts_from - entry.count <= MOST_MISSED
            entry.delivery = min(entry.count / max(entry.last - entry.counts_from, 1), 1.0)
            entry.counts_s, entry.counts_from, entry.count = now_s, entry.last, 0

    def gain(self, name: str, now_s: float) -> None:
        """There is a link to a neighbour, who has said nothing yet."""
        self._neighbours[name] = _Neighbour(-1, 0, now_s, now_s, 0)

    def lose(self, name: str) -> None:
        """The link to a neighbour is gone, for certain."""
        self._neighbours.pop(name, None)

    def heard_well(self, now_s: float) -> tuple[str, ...]:
        """Who need not be told by others what their neighbours say. O(n) for n neighbours."""
        return tuple([name for name, one in self._neighbours.items() if one.well and now_s - one.heard_s < FRESH_S])

    def heard(self, now_s: float) -> tuple[str, ...]:
        """Who has been heard lately, well or not. O(n) for n neighbours."""
        return tuple([name for name, entry in self._neighbours.items() if now_s - entry.heard_s <= SILENT_S])

    def delivery(self, now_s: float) -> dict[str, float]:
        """Neighbour whose link holds → the share of its frames that arrive. O(n) for n neighbours."""
        entries = self._neighbours.items()
        return {name: one.delivery for name, one in entries if now_s - one.heard_s <= HOLDS_S and one.incarnation >= 0}

    def all_hear(self, speaker: str, origin: str, to: str, now_s: float) -> bool:
        """Whether all who need a word have it from the neighbour that has brought it. O(n) for n neighbours.

        False if there is nobody else: somebody may have come who has said nothing yet.

        Args:
            speaker: the neighbour.
            origin: who said it first.
            to: the only peer that it is for; empty: all.
            now_s: the present time.
        """
        if (entry := self._neighbours.get(to)) is not None:
            return speaker in entry.hears and now_s - entry.heard_s < FRESH_S
        anybody = False
        for name, entry in self._neighbours.items():  # for each parcel: a loop takes a third of the time of `all`
            silent_s = now_s - entry.heard_s
            if name != speaker and name != origin and silent_s <= SILENT_S:
                if silent_s >= FRESH_S or speaker not in entry.hears:
                    return False
                anybody = True
        return anybody
