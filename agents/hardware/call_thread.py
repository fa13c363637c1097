"""Calls functions one after another in a separate thread, so that the caller never waits for a call that hangs."""

from __future__ import annotations

import threading
import weakref
from collections.abc import Callable
from concurrent.futures import Future
from queue import SimpleQueue
from typing import Any, TypeVar

from agents.user_logs import stamp_thread

ReturnT = TypeVar("ReturnT")


class CallThread:
    """Runs calls one after another in its own thread, and returns a future for each.

    The thread starts with the first call, and ends when this object is garbage-collected.

    Args:
        name: the thread's name.
    """

    def __init__(self, name: str) -> None:
        self._name = name
        self._calls: SimpleQueue[tuple[Future[Any], Callable[..., Any], tuple[Any, ...]] | None] = SimpleQueue()
        self._started = False

    def call(self, function: Callable[..., ReturnT], *arguments: Any) -> Future[ReturnT]:
        """Queue a call. Returns at once."""
        if not self._started:
            self._started = True
            # A daemon thread, so that the process does not wait at its end for a call that never returns.
            threading.Thread(target=_serve, args=(self._calls,), name=self._name, daemon=True).start()
            weakref.finalize(self, self._calls.put, None)
        future: Future[ReturnT] = Future()
        self._calls.put((future, function, arguments))
        return future


def _serve(calls: SimpleQueue[Any]) -> None:
    while (call := calls.get()) is not None:
        future, function, arguments = call
        try:
            stamp_thread()
            future.set_result(function(*arguments))
        except BaseException as problem:  # every exception goes to the caller, even SystemExit
            future.set_exception(problem)
        del call, future, function, arguments  # keep no object alive while the thread waits
