"""Ends a call of a user's code that takes too long, by an exception in the thread that runs it.

The exception arrives only while that thread runs Python code. In the main thread, it also interrupts a wait. To end
compiled code, another process has to kill this process (:mod:`agents.core.call_status`).
"""

from __future__ import annotations

import ctypes
import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final

LOOK_S: Final = 0.2
"""Time between two checks of a call, and between two attempts to end it. One attempt is not enough, because a library
may replace the exception with an error that the user's code catches."""

_GIVE_UP: Final = signal.SIGRTMAX - 1

_is_overdue: Final = threading.Event()
"""Set while the main thread is in a call that has to end."""


class Overdue(BaseException):
    """Ends a call. Like KeyboardInterrupt, it does not derive from Exception, so a user's retry loop misses it."""


def interrupt(thread: threading.Thread) -> None:
    """Raise :class:`Overdue` in a thread, as soon as that thread runs Python."""
    if thread.ident is not None and thread.is_alive():
        ctypes.pythonapi.PyThreadState_SetAsyncExc(ctypes.c_ulong(thread.ident), ctypes.py_object(Overdue))


@contextmanager
def time_limit(limit_s: float, tell: Callable[[float], None]) -> Iterator[None]:
    """Raise :class:`Overdue` in the ``with`` block once the block has run for ``limit_s`` seconds.

    Time is measured by counting checks and not by a clock, because the process may be suspended. At each check, another
    thread calls ``tell`` with the elapsed seconds.
    """
    caller = threading.current_thread()
    is_main = caller is threading.main_thread()
    ended = threading.Event()

    def watch() -> None:
        lasted_s = 0.0
        while not ended.wait(LOOK_S):
            lasted_s += LOOK_S
            tell(lasted_s)
            if lasted_s < limit_s:
                continue
            if is_main:
                _is_overdue.set()
                signal.pthread_kill(caller.ident or 0, _GIVE_UP)  # a real signal also ends a wait for a socket or lock
            else:
                interrupt(caller)

    if is_main:
        # The handler is never removed, because a late signal without a handler would end the process.
        signal.signal(_GIVE_UP, _give_up)
    watcher = threading.Thread(target=watch, name="time limit", daemon=True)
    watcher.start()
    try:
        yield
    finally:
        ended.set()
        watcher.join()
        if is_main:
            _is_overdue.clear()


def _give_up(*_: object) -> None:
    if _is_overdue.is_set():
        _is_overdue.clear()
        raise Overdue
