"""Pauses a peer's computations while its control loop or its relay is busy.

A thread releases the interpreter lock in each kernel and in many calls of numpy, hundreds of times in a control period.
If another thread computes meanwhile, the control loop has to wait for that lock each time. A lower priority for the
computation does not help, because the lock ignores priorities. A second process would need copies of all tables, and of
a policy's whole state.

Python can interrupt only its main thread, by a signal handler. So computations run in the main thread, and the handler
waits until the urgent work is done. A compiled function cannot be interrupted. That does no harm if the function has
released the interpreter lock.

A computation is not paused in library code that holds a lock which all threads share. If urgent work is blocked by any
other lock, the pause ends. The computation then goes on until the next urgent work begins.
"""

from __future__ import annotations

import signal
import time
from _thread import interrupt_main
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from queue import Empty, SimpleQueue
from threading import get_ident
from types import FrameType
from typing import Final

PAUSE: Final = signal.Signals.SIGRTMIN
"""Only the interpreter sees this signal, so it interrupts no system call."""

LONGEST_PAUSE_S: Final = 0.5
"""Longest time for which the computation pauses."""

TURN_S: Final = 0.05
"""Time for which the computation runs after the longest pause, because an overloaded peer needs plans too."""

BLOCKED_S: Final = 0.02
"""Time without processor use after which urgent work counts as blocked. Blocked work does not pause the computation,
because it may be waiting for a lock that the computation holds. The duration of the work is not used as the criterion,
because work takes longest on a slow computer, which needs the pause most."""

_LOCKING_MODULES: Final = (
    "importlib._bootstrap",
    "logging",
    "numba.core.compiler_lock",
    "numba.core.dispatcher",
    "traceback",
)


def _may_hold_lock(frame: FrameType | None) -> bool:
    """Whether this frame or one of its callers is library code that takes a lock which all threads share."""
    while frame is not None:
        if frame.f_globals.get("__name__") in _LOCKING_MODULES:
            return True
        frame = frame.f_back
    return False


class RightOfWay:
    """A context for urgent work. Several threads may be inside it, but a thread must not enter it twice."""

    def __init__(self) -> None:
        self._urgent: dict[int, int] = {}
        """Thread → the clock of its processor time."""
        self._blocked: set[tuple[int, int]] = set()
        """The processor clock of each blocked thread, with its reading in nanoseconds."""
        self._left: SimpleQueue[None] = SimpleQueue()
        self._computes = self._is_paused = False
        self._runs_until_s = 0.0

    def __enter__(self) -> None:
        self._urgent[get_ident()] = time.pthread_getcpuclockid(get_ident())
        if self._computes:
            interrupt_main(PAUSE)

    def __exit__(self, *_: object) -> None:
        del self._urgent[get_ident()]
        if self._is_paused:
            self._left.put(None)

    @contextmanager
    def yielding(self) -> Iterator[None]:
        """A context for a computation, which pauses during urgent work. Main thread only."""
        signal.signal(PAUSE, self._pause)
        self._computes = True
        try:
            self._pause(PAUSE, None)
            yield
        finally:
            self._computes = False

    def _read_working(self) -> set[tuple[int, int]]:
        """Return the processor clock, and its reading in nanoseconds, of each urgent thread that is not blocked."""
        readings = set()
        for clock in self._urgent.copy().values():
            with suppress(OSError):  # the thread has just ended
                readings.add((clock, time.clock_gettime_ns(clock)))
        self._blocked &= readings
        return readings - self._blocked

    def _pause(self, _: int, frame: FrameType | None) -> None:
        # The signal may arrive after the computation, while its result is delivered under the inbox's lock.
        if not self._computes or _may_hold_lock(frame):
            return
        if self._is_paused or (begun_s := time.monotonic()) < self._runs_until_s:
            return

        try:
            self._is_paused = True
            before = self._read_working()
            check_s = begun_s + BLOCKED_S
            while (working := self._read_working()) and (now_s := time.monotonic()) < begun_s + LONGEST_PAUSE_S:
                if now_s >= check_s:
                    self._blocked |= working & before
                    before = working
                    check_s = now_s + BLOCKED_S
                else:
                    with suppress(Empty):
                        self._left.get(timeout=check_s - now_s)
            if time.monotonic() >= begun_s + LONGEST_PAUSE_S:
                self._runs_until_s = time.monotonic() + TURN_S
        finally:
            self._is_paused = False
