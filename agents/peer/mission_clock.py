"""The mission time that all processes of a run on one machine share. Setting the wall clock does not change it.

The first process of the run on a machine reads the wall clock once. It then writes a note into the run's folder, with
the reading of the machine's boot clock at mission time zero. All other processes read that note. So all peers have the
same mission time, even if NTP or a user has set the wall clock between their starts.

A machine that takes part in another machine's run follows that machine's clock instead (:mod:`agents.peer.led_clock`).
So all times in messages are comparable, and no peer has to convert them.

The clock goes on while the machine is suspended, as leases require (docs/design/election.md). A simulated team's clock
may run more slowly than real time, or follow a simulator (:mod:`agents.hardware.simulator_clock`).
"""

from __future__ import annotations

import asyncio
import contextlib
import os
import time
from pathlib import Path
from typing import Final

from agents.hardware.simulator_clock import SIMULATOR_CLOCK, SimulatorClock
from agents.peer.led_clock import LED_CLOCK, LedClock

CLOCKS: Final = "clocks"
"""The subfolder of a run that holds a note for each boot of each machine."""

STEP_S: Final = 0.1
"""Least change of the wall clock between two checks that counts as a step. NTP makes smaller changes all the time."""

_LONGEST_READING_S: Final = 0.01
"""Two clocks are compared only if reading both takes less than this time."""


class MissionClock:
    """Mission time on this machine.

    Args:
        run: folder of the run.
        epoch_unix_s: wall clock at mission time zero (:attr:`agents.mission.Mission.epoch_unix_s`).
        factor: seconds of mission time in a second. It is 1 if the clock follows another machine or a simulator.
    """

    def __init__(self, run: Path, epoch_unix_s: float, factor: float = 1.0) -> None:
        self._epoch_unix_s = epoch_unix_s
        self._factor = factor
        self._led = LedClock(run / LED_CLOCK) if (run / LED_CLOCK).exists() else None
        self.simulator = SimulatorClock(run / SIMULATOR_CLOCK) if (run / SIMULATOR_CLOCK).exists() else None
        """The source of mission time if the run follows a simulator; else None."""
        began_s = since_start_s() - (time.time() - epoch_unix_s)
        if self._led is None:
            with contextlib.suppress(OSError):  # a process that cannot write or read the note keeps its own clock
                began_s = _share(run / CLOCKS / _machine(), began_s)
        self._began_s = began_s
        self._ahead_s = self._wall_ahead_s()

    def now_s(self) -> float:
        """Mission time, seconds."""
        return self._factor * self.real_s() if self.simulator is None else self.simulator.now_s()

    def real_s(self) -> float:
        """Real seconds since the run began."""
        own_s = since_start_s()
        return own_s - self._began_s if self._led is None else self._led.mission_s(own_s)

    def wait_s(self, span_s: float) -> float:
        """Return the real seconds to wait for ``span_s`` of mission time.

        Less mission time may pass during that wait, so read the clock again afterwards.
        """
        return span_s / self._factor if self.simulator is None else self.simulator.wait_s(span_s)

    async def sleep(self, span_s: float) -> None:
        """Return when ``span_s`` of mission time has passed."""
        until_s = self.now_s() + span_s
        while (left_s := until_s - self.now_s()) > 0.0:
            await asyncio.sleep(self.wait_s(left_s))

    @property
    def began_s(self) -> float:
        """The boot clock's reading at mission time zero. It is valid only if this machine follows no other clock."""
        return self._began_s

    def unix_s(self) -> float:
        """Seconds since 1970 by this clock, as in the team's messages. In real time it equals :meth:`wall_s`."""
        return self._epoch_unix_s + self.now_s()

    def wall_s(self) -> float:
        """Return what the wall clock would show if it had not been set since the run began; seconds since 1970."""
        return self._epoch_unix_s + self.real_s()

    def find_step_s(self) -> float:
        """Return the seconds by which the wall clock was set forward since the last call; negative if set back."""
        ahead_s = self._wall_ahead_s()
        if ahead_s is None:
            return 0.0
        before_s = self._ahead_s
        self._ahead_s = ahead_s
        return ahead_s - before_s if before_s is not None and abs(ahead_s - before_s) > STEP_S else 0.0

    def _wall_ahead_s(self) -> float | None:
        """Return how far the wall clock is ahead of this clock; None if the process was interrupted meanwhile."""
        before_s = self.wall_s()
        wall_s = time.time()
        after_s = self.wall_s()
        return wall_s - before_s if after_s - before_s < _LONGEST_READING_S else None


def since_start_s() -> float:
    """Return the seconds since this machine booted, by the boot clock, which cannot be set."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def _machine() -> str:
    """Return an identifier of this machine and its present boot."""
    return Path("/proc/sys/kernel/random/boot_id").read_text(encoding="ascii").strip()


def _share(note: Path, began_s: float) -> float:
    """Write the note unless another process has written it, and return the time in it. Raises OSError."""
    if not note.exists():
        note.parent.mkdir(exist_ok=True)
        mine = note.with_name(f".{note.name}.{os.getpid()}")
        mine.write_text(repr(began_s), encoding="ascii")
        mine.replace(note)  # if two processes write at the same time, either value is correct
    return float(note.read_text(encoding="ascii"))
