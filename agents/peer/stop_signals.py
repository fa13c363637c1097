"""Notices the signals that end a peer's process: SIGTERM and SIGINT.

The signals have handlers, and are not blocked. A mask would pass to every process that a user's code starts, and
``terminate`` could then not end that process. Python runs a handler only when the main thread leaves compiled code. So
a thread reads the signals from Python's wakeup pipe, and arms a watchdog that needs no interpreter lock.
"""

from __future__ import annotations

import faulthandler
import os
import signal
import threading
from collections.abc import Callable
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from agents.core.role import Called, JobDone, Written
    from protocol.buses.inbox import Inbox

CLOSE_WITHIN_S: Final = 2.0
"""Longest time from SIGTERM or SIGINT to the end of the process, even if a thread hangs."""

_USUAL_HANDLERS: Final[dict[int, signal.Handlers | Callable[..., object]]] = {
    signal.SIGTERM: signal.SIG_DFL,
    signal.SIGINT: signal.default_int_handler,
}
"""Each signal that ends a peer → its handler in an ordinary Python program."""


class Ending:
    """The wish that this process should end. Create it once, in the main thread.

    Attributes:
        wished: is set when a signal has arrived.
    """

    def __init__(self) -> None:
        self.wished = threading.Event()
        self._inbox: Inbox[JobDone | Written | Called] | None = None
        self._reading, self._writing = os.pipe()
        os.set_blocking(self._writing, False)

        self.claim_signals()
        signal.pthread_sigmask(signal.SIG_SETMASK, ())  # a launcher blocks signals while it forks its first peers
        os.register_at_fork(before=_block, after_in_parent=_unblock, after_in_child=_release_in_fork)
        threading.Thread(target=self._wait, name="signals", daemon=True).start()

    def claim_signals(self) -> None:
        """Install the handlers, in place of any that a library has installed. Main thread only."""
        signal.set_wakeup_fd(self._writing, warn_on_full_buffer=False)
        for number in _USUAL_HANDLERS:
            signal.signal(number, _leave_to_thread)
            signal.siginterrupt(number, False)  # a driver's system calls go on

    def wakes(self, inbox: Inbox[JobDone | Written | Called]) -> None:
        """Wake the reader of this inbox when a signal arrives."""
        self._inbox = inbox
        if self.wished.is_set():
            inbox.wake()

    def _wait(self) -> None:
        while os.read(self._reading, 1)[0] not in _USUAL_HANDLERS:  # the pipe gets every signal that has a handler
            pass

        faulthandler.dump_traceback_later(CLOSE_WITHIN_S, exit=True)
        self.wished.set()
        if self._inbox is not None:
            self._inbox.wake()


def _leave_to_thread(*_: object) -> None:
    """Do nothing. Python has already written the signal to the wakeup pipe."""


def _block() -> None:
    """Hold the signals back during a fork. Until the fork has its own handlers, a signal to it would end the peer."""
    signal.pthread_sigmask(signal.SIG_BLOCK, _USUAL_HANDLERS)


def _unblock() -> None:
    signal.pthread_sigmask(signal.SIG_UNBLOCK, _USUAL_HANDLERS)


def _release_in_fork() -> None:
    """Let a fork react to the signals as an ordinary program does."""
    signal.set_wakeup_fd(-1)
    for number, handler in _USUAL_HANDLERS.items():
        if signal.getsignal(number) is _leave_to_thread:
            signal.signal(number, handler)
    _unblock()
