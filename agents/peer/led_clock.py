"""Mission time on a host that follows another host's clock. All peers of the host share it through a mapped file.

One process writes the file (:mod:`launcher.run.live.guest_team`). The file holds a reading of this host's own clock,
the mission time at that moment, and the correction since then. A correction slews the clock, which then runs a little
fast or slow. So time never jumps and never runs back. Nothing is written while the other host is out of reach. Time
then goes on at the rate of this host's clock.
"""

from __future__ import annotations

import mmap
import struct
from pathlib import Path
from typing import Final

LED_CLOCK: Final = "clock"
"""Name of the file in the folder of a run."""

HASTE: Final = 0.01
"""Greatest share by which a correction makes time faster or slower. Elections tolerate a share of 0.05
(docs/design/election.md)."""

SOFTLY_S: Final = 2.0
"""Least time that a correction takes."""

_SPAN: Final = struct.Struct("<dddd")
"""One correction: the host's own clock and the mission time at its start, its slew rate, and its duration."""


class LedClock:
    """Mission time by this host's own clock.

    Args:
        file: the clock's file.
        begins: the host's own clock and the mission time at the start, seconds. None: the file exists, and is only
            read.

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
        """Begin to correct the clock at the present time ``own_s``. Return its lag behind ``right_s``, in seconds."""
        now_s = self.mission_s(own_s)
        behind_s = right_s - now_s
        for_s = max(SOFTLY_S, abs(behind_s) / HASTE)
        other = 1 - self._cells[0]
        # The file has two slots, and its first byte selects the slot that readers use. So readers see the new
        # correction only when that byte changes.
        _SPAN.pack_into(self._cells, 1 + other * _SPAN.size, own_s, now_s, behind_s / for_s, for_s)
        self._cells[0] = other
        return behind_s

    def close(self) -> None:
        """Unmap the file."""
        self._cells.close()
