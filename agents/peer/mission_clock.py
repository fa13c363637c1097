"""One clock of a machine for all processes of a run: mission time, which no step of the wall clock changes.

The wall clock is read once, by the first process of the run on a machine. It notes in the run's folder what the clock
that counts from the machine's start showed when mission time began. All others read that note. So peers that start
after the wall clock was set, by NTP or by hand, have the same mission time as those before.

A machine that takes part in another one's run follows that one's clock instead (:mod:`agents.peer.led_clock`). So all
times that peers send are comparable as they are, and nobody converts any.

The clock goes on while the machine is suspended, as leases require (docs/design/election.md). That of a simulated team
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
"""Folder in that of a run, with a note for each machine and each of its starts."""

STEP_S: Final = 0.1
"""Smaller changes of the wall clock between two looks are none: NTP makes it faster or slower all the time."""

_HASTE_S: Final = 0.01
"""A process that was interrupted for longer between reading two clocks cannot compare them."""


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
            with contextlib.suppress(OSError):  # whoever cannot write or read the note has a clock of its own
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
        """Real seconds to wait for ``span_s`` of mission time. Look at the clock afterwards: less may have passed."""
        return span_s / self._factor if self.simulator is None else self.simulator.wait_s(span_s)

    async def sleep(self, span_s: float) -> None:
        """Return when ``span_s`` of mission time has passed."""
        until_s = self.now_s() + span_s
        while (left_s := until_s - self.now_s()) > 0.0:
            await asyncio.sleep(self.wait_s(left_s))

    @property
    def began_s(self) -> float:
        """When mission time began, by the clock that counts from the start of a machine that leads its own run."""
        return self._began_s

    def unix_s(self) -> float:
        """Seconds since 1970 by this clock, as in the team's messages. In real time it equals :meth:`wall_s`."""
        return self._epoch_unix_s + self.now_s()

    def wall_s(self) -> float:
        """What the wall clock would show had nobody set it since the run began, seconds since 1970."""
        return self._epoch_unix_s + self.real_s()

    def find_step_s(self) -> float:
        """How far the wall clock was set forward since the last call, seconds; negative for back, 0 if it was not."""
        ahead_s = self._wall_ahead_s()
        if ahead_s is None:
            return 0.0
        before_s = self._ahead_s
        self._ahead_s = ahead_s
        return ahead_s - before_s if before_s is not None and abs(ahead_s - before_s) > STEP_S else 0.0

    def _wall_ahead_s(self) -> float | None:
        """By how much the wall clock is ahead of this one; None if the process was interrupted meanwhile."""
        before_s = self.wall_s()
        wall_s = time.time()
        after_s = self.wall_s()
        return wall_s - before_s if after_s - before_s < _HASTE_S else None


def since_start_s() -> float:
    """Seconds since this machine was started, by the clock that nobody sets."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def _machine() -> str:
    """Names this machine and its present start."""
    return Path("/proc/sys/kernel/random/boot_id").read_text(encoding="ascii").strip()


def _share(note: Path, began_s: float) -> float:
    """Write the note unless somebody has; return what it says. Raises OSError."""
    if not note.exists():
        note.parent.mkdir(exist_ok=True)
        mine = note.with_name(f".{note.name}.{os.getpid()}")
        mine.write_text(repr(began_s), encoding="ascii")
        mine.replace(note)  # of two that write at the same time, both are right
    return float(note.read_text(encoding="ascii"))
