"""Pauses a peer's computations while its control loop or its relay is at work.

A thread gives up the interpreter's lock in each kernel and in many calls of numpy, hundreds of times in a control
period. Beside a thread that computes, it would have to wait for that lock each time. A lower priority does not help,
because the lock knows none. A second process would need copies of all tables, and of all that a policy keeps.

Python can interrupt only its main thread, by a signal's handler. So computations run there, and the handler waits
until the urgent work is done. A compiled function is not interrupted, which does no harm if it has released the lock.

A computation is not paused while it may hold a lock that urgent work needs. It then runs on until the next urgent work
begins. Sightline's own locks are taken only outside computations.
"""

from __future__ import annotations

import signal
import sys
import time
from _thread import interrupt_main
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import cached_property
from queue import Empty, SimpleQueue
from threading import get_ident
from types import FrameType
from typing import Final

PAUSE: Final = signal.Signals.SIGRTMIN
"""Only the interpreter sees this signal, so it interrupts no system call."""

LONGEST_PAUSE_S: Final = 0.2
TURN_S: Final = 0.05
"""After the longest pause, the computation runs for so long: a peer that is always behind needs plans, too."""

BLOCKED_S: Final = 0.2
"""Urgent work that has lasted so long pauses nothing. It may be waiting for a lock that the computation holds."""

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
        if sys.version_info < (3, 12) and frame.f_code is cached_property.__get__.__code__:
            return True  # all instances share the property's lock
        frame = frame.f_back
    return False


class RightOfWay:
    """A context for urgent work. Several threads may be inside it, each once."""

    def __init__(self) -> None:
        self._urgent: dict[int, float] = {}
        """Thread → when it entered."""
        self._left: SimpleQueue[None] = SimpleQueue()
        self._computes = self._is_paused = False
        self._runs_until_s = 0.0

    def __enter__(self) -> None:
        self._urgent[get_ident()] = time.monotonic()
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

    def _is_wanted(self) -> bool:
        return any(time.monotonic() < since_s + BLOCKED_S for since_s in self._urgent.copy().values())

    def _pause(self, _: int, frame: FrameType | None) -> None:
        # The signal may arrive after the computation, while its result is delivered under the inbox's lock.
        if not self._computes or _may_hold_lock(frame):
            return
        if self._is_paused or (begun_s := time.monotonic()) < self._runs_until_s:
            return
        try:
            self._is_paused = True
            while self._is_wanted() and (left_s := begun_s + LONGEST_PAUSE_S - time.monotonic()) > 0.0:
                with suppress(Empty):
                    self._left.get(timeout=left_s)
            if time.monotonic() >= begun_s + LONGEST_PAUSE_S:
                self._runs_until_s = time.monotonic() + TURN_S
        finally:
            self._is_paused = False
