"""Mission time of a team that follows a simulator. All processes of the run share it through a mapped file.

One process writes the file (:mod:`launcher.run.live.clock_process`). Readers never extrapolate, so their time stands
still when the simulator does.
"""

from __future__ import annotations

import mmap
from pathlib import Path
from typing import Final, Protocol

SIMULATOR_CLOCK: Final = "simulator_clock"
"""Name of the file in the folder of a run. A run without that file follows no simulator."""

WRITTEN_S: Final = 0.004
"""Real time between two writes."""

LOOK_S: Final = 0.02
"""Longest real time after which a waiting reader reads the clock again, because the pace may change."""


class SimulatorClock:
    """The shared time and its pace. Each is an aligned double, which is read and written in one piece.

    Args:
        file: the clock's file.
        create: whether to begin a new clock, which stands at zero. Only the creating instance can set the clock.

    Raises:
        OSError: the file cannot be written, or read.
    """

    def __init__(self, file: Path, *, create: bool = False) -> None:
        if create:
            file.write_bytes(bytes(16))
        with file.open("r+b" if create else "rb") as opened:
            cells = mmap.mmap(opened.fileno(), 0, access=mmap.ACCESS_WRITE if create else mmap.ACCESS_READ)
        self._cells = memoryview(cells).cast("d")

    def now_s(self) -> float:
        """Mission time, seconds."""
        return self._cells[0]

    @property
    def pace(self) -> float:
        """Seconds of mission time in a second at present; 0 while the simulator is paused or absent."""
        return self._cells[1]

    def wait_s(self, span_s: float) -> float:
        """Return the real seconds until a reader that waits for ``span_s`` of mission time should read again."""
        if span_s <= 0.0:
            return 0.0
        pace = self.pace
        return max(span_s / pace, 0.5 * WRITTEN_S) if span_s < pace * LOOK_S else LOOK_S

    def set(self, now_s: float, pace: float) -> None:
        """Show this time and this pace to all readers."""
        self._cells[0] = now_s
        self._cells[1] = pace


class SimulatorDriver(Protocol):
    """A driver whose robot may live in a simulator."""

    def follow_simulator(self, clock: SimulatorClock) -> None:
        """Measure the age of messages and the validity of commands by this clock. Called before any other method."""
