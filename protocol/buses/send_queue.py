"""Sends datagrams in a thread of its own, so that a full socket holds up neither the caller nor other links."""

from __future__ import annotations

import threading
import time
from collections import deque
from collections.abc import Callable
from typing import Final

MOST_WAITING: Final = 256
"""Greatest number of waiting datagrams. Each further datagram pushes out the oldest."""

OLDEST_S: Final = 1.0
"""Longest wait of a datagram. An older datagram is dropped, because it would only delay newer datagrams."""


class SendQueue:
    """The datagrams for one peer. Any thread may call it.

    Args:
        send: sends one datagram. It may block, and must not raise.
    """

    def __init__(self, send: Callable[[bytes], None]) -> None:
        self._send = send
        self._is_open = True
        self._waiting: deque[tuple[float, bytes]] = deque(maxlen=MOST_WAITING)
        self._has_work = threading.Event()
        self._thread = threading.Thread(target=self._work, name="datagrams send", daemon=True)
        self._thread.start()

    def put(self, datagram: bytes) -> None:
        """Have a datagram sent after the earlier ones. Never waits."""
        self._waiting.append((time.monotonic(), datagram))
        self._has_work.set()

    def close(self) -> None:
        """Wait until what is queued has been sent or lost."""
        self._is_open = False
        self._has_work.set()
        self._thread.join()

    def _work(self) -> None:
        while self._is_open or self._waiting:
            self._has_work.wait()
            self._has_work.clear()
            while self._waiting:
                put_s, datagram = self._waiting.popleft()
                if time.monotonic() <= put_s + OLDEST_S:
                    self._send(datagram)
