"""The UDP port at which a peer receives datagrams. A listener that has stopped is opened anew.

In zenoh 1.10, one task reads the port, and hands each datagram to the session of its sender (``accept_read_task`` in
``zenoh-link-udp``). Each session has a slot that holds a single datagram. A session that ends stops emptying its slot a
moment before the task forgets that session. If two datagrams of that sender arrive in this moment, the task waits for
ever. The listener then hears nobody, and keeps its port even after it is closed.

A client that closes its session sends zenoh's Close twice. It sends a third Close if the listener's own Close arrives
in time. Sightline's senders send Close only once (:func:`protocol.buses.udp_sockets.hang_up`). But a network can repeat
or reorder datagrams, and anybody can send to the port. So a thread watches the queue of zenoh's socket. If the listener
has stopped reading that queue, the thread frees the port.
"""

from __future__ import annotations

import atexit
import socket
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any, Final

import zenoh

from protocol.buses.udp_sockets import find_socket, free_port, open_sockets
from protocol.buses.zenoh_settings import BusUnavailable, listen_for_datagrams

KEY: Final = "f"
"""The zenoh key of all datagrams over UDP. The key is short because each datagram carries it."""

LOOK_S: Final = 0.1
"""Time between two checks of the socket's queue."""

STOPPED_LOOKS: Final = 5
"""A listener has stopped if it reads nothing during this many checks while a datagram waits. Checks are counted, and
not seconds, so that a pause of the whole process does not count."""

PEEKED_BYTES: Final = 64
"""Number of leading bytes that are compared to see whether the same datagram is still waiting."""

ENDS_WITHIN_S: Final = 3.0
"""An exiting process waits for a freed port's session to end. The wait ends this long after the port was freed."""


class Listener:
    """Receives datagrams at the UDP port that has the number of a ``tcp/HOST:PORT``.

    Args:
        endpoint: this peer's endpoint.
        deliver: takes each datagram, in a thread of zenoh. It must only enqueue.
        stopped: is called each time that the listener is found stopped, in the watching thread.

    Raises:
        BusUnavailable: the port is not available.
    """

    def __init__(self, endpoint: str, deliver: Callable[[bytes], None], stopped: Callable[[], None]) -> None:
        self._endpoint = endpoint
        self._deliver = deliver
        self._stopped = stopped
        self._delivered = 0
        self._ends = threading.Event()
        self._open()
        self._watcher = threading.Thread(target=self._watch, name="listener watch", daemon=True)
        self._watcher.start()

    def close(self) -> None:
        """Free the port."""
        self._ends.set()
        self._watcher.join()

    def _open(self) -> None:
        earlier = set(open_sockets().values())
        self._session = listen_for_datagrams(self._endpoint)
        arrives: Any = zenoh.handlers.Callback(self._arrive, indirect=False)
        self._subscriber = self._session.declare_subscriber(KEY, arrives)
        if (found := find_socket(self._endpoint, earlier)) is None:
            _end(self._subscriber, self._session)
            raise BusUnavailable(f"the UDP socket of {self._endpoint} cannot be watched: raise the limit of open files")
        self._socket = found

    def _arrive(self, sample: Any) -> None:
        self._delivered += 1
        self._deliver(sample.payload.to_bytes())

    def _watch(self) -> None:
        while self._wait_until_stopped():
            self._release()
            self._stopped()
            if not self._reopen():
                return
        self._release()

    def _wait_until_stopped(self) -> bool:
        """Return true once the listener has stopped, and false once it is to be closed."""
        before = None
        looks = 0
        while looks < STOPPED_LOOKS:
            if self._ends.wait(LOOK_S):
                return False
            try:
                waiting = self._delivered, self._socket.recvfrom(PEEKED_BYTES, socket.MSG_PEEK)
            except OSError:  # the queue is empty
                waiting = None
            looks = looks + 1 if waiting is not None and waiting == before else 0
            before = waiting
        return True

    def _reopen(self) -> bool:
        """Try until the port is free. Return false if the listener is to be closed before that."""
        while True:
            with suppress(BusUnavailable, OSError):
                self._open()
                return True
            if self._ends.wait(LOOK_S):
                return False

    def _release(self) -> None:
        """Free the port at once. The session ends in the background, which takes 10 s if the listener has stopped."""
        free_port(self._socket)
        closing = threading.Thread(
            target=_end, args=(self._subscriber, self._session), name="listener end", daemon=True
        )
        closing.start()
        # A thread that returns from zenoh while the interpreter ends would abort the process.
        atexit.register(_join_until, closing, time.monotonic() + ENDS_WITHIN_S)


def _join_until(thread: threading.Thread, until_s: float) -> None:
    thread.join(max(until_s - time.monotonic(), 0.0))


def _end(subscriber: Any, session: Any) -> None:
    with suppress(zenoh.ZError):
        subscriber.undeclare()
        session.close()
