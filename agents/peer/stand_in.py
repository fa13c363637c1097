"""Emulates a ranging kit behind a pseudo-terminal. Its simulated cable garbles some reports, and can be unplugged."""

from __future__ import annotations

import contextlib
import os
import select
import threading
import tty
from collections.abc import Callable, Mapping
from pathlib import Path
from random import Random
from time import monotonic
from typing import Final

from agents.simulated.kits.firmware import Firmware

GARBLED: Final = 0.02
"""The share of reports that are cut off. An equal share of reports is preceded by random bytes."""


class StandIn:
    """Emulates one kit in a thread of its own, at the kit's rate.

    Args:
        port: the path of the symbolic link to the pseudo-terminal. The link exists while the kit is plugged in.
        boot: builds the firmware, anew after each loss of power.
        ranges_m: returns the present range to each address that answers.
        is_plugged: says whether the cable is in.
        seed: decides which reports are garbled.
    """

    def __init__(
        self,
        port: Path,
        boot: Callable[[], Firmware],
        ranges_m: Callable[[], Mapping[str, float]],
        is_plugged: Callable[[], bool] = lambda: True,
        seed: str = "",
    ) -> None:
        self._port = port
        self._boot = boot
        self._ranges_m = ranges_m
        self._is_plugged = is_plugged
        self._random = Random(seed)
        self._ends = threading.Event()
        self._is_up = threading.Event()
        self._thread = threading.Thread(target=self._run, name=f"stand-in {port.name}", daemon=True)
        self._thread.start()
        self._is_up.wait(5.0)

    def close(self) -> None:
        """Unplug the kit, and end its thread."""
        self._ends.set()
        self._thread.join()

    def _run(self) -> None:
        while not self._ends.is_set():
            if not self._is_plugged():
                self._is_up.set()
                self._ends.wait(0.05)
                continue
            kit_end, host_end = os.openpty()
            try:
                tty.setraw(host_end)
                os.set_blocking(kit_end, False)
                self._port.unlink(missing_ok=True)  # a killed process leaves its link
                self._port.symlink_to(os.ttyname(host_end))
                self._is_up.set()
                self._serve(kit_end, self._boot())
            finally:
                self._port.unlink(missing_ok=True)
                os.close(kit_end)
                os.close(host_end)

    def _serve(self, kit_end: int, firmware: Firmware) -> None:
        due_s = monotonic()
        while self._is_plugged() and not self._ends.is_set():
            if select.select([kit_end], [], [], max(due_s - monotonic(), 0.0))[0]:
                data = firmware.receive(os.read(kit_end, 4096))
            else:
                due_s = max(due_s + firmware.period_s, monotonic())
                firmware.round += 1
                data = self._garbled(firmware.report(self._ranges_m()))
            with contextlib.suppress(BlockingIOError):  # nobody reads, so the bytes are lost
                os.write(kit_end, data)

    def _garbled(self, report: bytes) -> bytes:
        if not report or (chance := self._random.random()) >= 2 * GARBLED:
            return report
        if chance < GARBLED:
            return report[: self._random.randrange(len(report))]
        return self._random.randbytes(self._random.randint(1, 20)) + report
