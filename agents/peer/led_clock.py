"""Mission time on a host that follows another host's clock, in a file that all of its peers map.

One process writes (:mod:`launcher.run.live.guest_team`): what mission time was at a moment of this host's own clock,
and by how much it has been corrected since. Corrections are made by running a little fast or slow, so that time never
steps and never runs back. Nobody writes while the other host is out of reach; time then goes on at the pace of this
one.
"""

from __future__ import annotations

import mmap
import struct
from pathlib import Path
from typing import Final

LED_CLOCK: Final = "clock"
"""Name of the file in the folder of a run."""

HASTE: Final = 0.01
"""The most by which corrections make time faster or slower; elections allow for 0.05 (docs/design/election.md)."""

SOFTLY_S: Final = 2.0
"""Least time that a correction takes."""

_SPAN: Final = struct.Struct("<dddd")
"""Own clock and mission time when it began; pace of the correction and how long it goes on."""


class LedClock:
    """Mission time by this host's own clock.

    Args:
        file: of the clock.
        begins: own clock and mission time to begin with, seconds; None: the file is there, and is only read.

    Raises:
        OSError: the file cannot be written, or read.
    """

    def __init__(self, file: Path, begins: tuple[float, float] | None = None) -> None:
        if begins is not None:
            file.write_bytes(bytes([0]) + 2 * _SPAN.pack(*begins, 0.0, 0.0))
        with file.open("rb" if begins is None else "r+b") as opened:
            self._cells = mmap.mmap(
                opened.fileno(), 0, access=mmap.ACCESS_READ if begins is None else mmap.ACCESS_WRITE
            )

    def mission_s(self, own_s: float) -> float:
        """Mission time when this host's own clock shows ``own_s``."""
        begun_s, mission_s, pace, for_s = _SPAN.unpack_from(self._cells, 1 + self._cells[0] * _SPAN.size)
        gone_s: float = own_s - begun_s
        return float(mission_s + gone_s + pace * min(max(gone_s, 0.0), for_s))

    def lead(self, own_s: float, right_s: float) -> float:
        """Correct the clock from ``own_s``, now, on. Return how far it was behind the right mission time, seconds."""
        now_s = self.mission_s(own_s)
        behind_s = right_s - now_s
        for_s = max(SOFTLY_S, abs(behind_s) / HASTE)
        other = 1 - self._cells[0]
        # Readers look at the span that they have been pointed to; this one is not theirs until the last line.
        _SPAN.pack_into(self._cells, 1 + other * _SPAN.size, own_s, now_s, behind_s / for_s, for_s)
        self._cells[0] = other
        return behind_s

    def close(self) -> None:
        """Unmap the file."""
        self._cells.close()
