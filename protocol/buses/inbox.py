"""The queue between a bus and a role: any thread fills it, the role's thread empties it.

A bus calls back from its own threads and must not wait. A slow reader must neither use unbounded memory nor fall behind
for ever. So a key of a periodic kind holds only its latest publication. Any other key holds at most :data:`PER_KEY`
publications. Beyond that, the oldest publication is dropped and counted. A sender that floods a key loses only its own
messages.
"""

from __future__ import annotations

import threading
from collections import deque
from contextlib import suppress
from functools import lru_cache
from typing import Generic, TypeVar

from protocol.buses.bus import BusEvent, Received
from protocol.keys import route
from protocol.messages import PERIODIC_KINDS

PER_KEY = 64
"""Most publications that wait under one key, unless its kind is periodic."""

MAXIMUM_KEYS = 4096
"""Greatest number of keys under which publications wait. Publications under further keys are dropped until the inbox
has been emptied."""

Local = TypeVar("Local")
"""Events of the process itself, e.g. the end of a job in a worker thread."""


class Inbox(Generic[Local]):
    """Events in order of arrival. Pass ``put`` to a bus as its ``deliver``."""

    def __init__(self) -> None:
        self.dropped = 0
        """Number of publications that were dropped because too many waited. Replaced periodic publications do not
        count."""
        self._lock = threading.Lock()
        self._arrived = 0
        self._waiting: dict[int, BusEvent | Local] = {}
        self._tickets: dict[str, deque[int]] = {}
        # The bell is a lock, and ringing it means releasing it. Unlike Event and Condition, it needs no second lock. So
        # a signal handler may ring the bell, whatever code the signal has interrupted.
        self._bell = threading.Lock()
        self._bell.acquire()

    def put(self, event: BusEvent | Local) -> None:
        """Add an event and wake the reader. Any thread may call this, but no signal handler.

        Publications can be dropped, and other events cannot.
        """
        with self._lock:
            self._arrived += 1
            if isinstance(event, Received) and not self._make_room(event.key):
                return
            self._waiting[self._arrived] = event
        self.wake()

    def wake(self) -> None:
        """Let the present :meth:`wait` return at once, or otherwise the next. Safe in any thread or signal handler."""
        if self._bell.locked():
            with suppress(RuntimeError):  # somebody else has just rung it
                self._bell.release()

    def wait(self, timeout_s: float) -> list[BusEvent | Local]:
        """Wait for an event, a :meth:`wake` or the timeout; return all events in order of arrival.

        The list is empty after a :meth:`wake` or the timeout, and occasionally for no reason.
        """
        self._bell.acquire(timeout=min(max(timeout_s, 0.0), threading.TIMEOUT_MAX))
        with self._lock:
            events = list(self._waiting.values())
            self._waiting.clear()
            self._tickets.clear()
        return events

    def _make_room(self, key: str) -> bool:
        """Register the new publication under its key, and return whether it has room. An older one may be dropped."""
        tickets = self._tickets.get(key)
        if tickets is None:
            if len(self._tickets) >= MAXIMUM_KEYS:
                self.dropped += 1
                return False
            tickets = self._tickets[key] = deque()
        periodic = _is_periodic(key)
        if len(tickets) >= (1 if periodic else PER_KEY):
            del self._waiting[tickets.popleft()]
            self.dropped += not periodic
        tickets.append(self._arrived)
        return True


@lru_cache(maxsize=1024)  # the same few keys recur
def _is_periodic(key: str) -> bool:
    return route(key)[0] in PERIODIC_KINDS
