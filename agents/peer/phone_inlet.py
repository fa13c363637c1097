"""Passes the phone's raw readings from the web server of the person's page to the person's peer.

Server and peer run on one host and talk over a Unix socket, so no reading can cross the chain. Each connection carries
one batch as JSON, and then the peer's answer. The answer is empty if the peer has accepted the batch. Otherwise it is a
sentence for the person.
"""

from __future__ import annotations

import asyncio
import contextlib
import hashlib
import os
import socket
import struct
import threading
import traceback
from collections.abc import Callable
from typing import Annotated, Final

import msgspec

from agents.belief.locating.step_counter import StepCounter
from agents.mission import Mission
from estimation.steps.step import MotionReading, Strides

MOST_READINGS: Final = 200
"""Greatest number of readings in one batch."""

MOST_BYTES: Final = 1 << 16
"""Greatest size of one batch. A longer batch is cut off, and so is malformed."""

PATIENCE_S: Final = 2.0
"""Longest time that each side waits for the other."""

NO_PEER: Final = "Your radio takes no readings: Sightline does not run where this page is served."
OTHER_USER: Final = "Your radio takes no readings: this page is served by another user than Sightline runs as."
OTHER_PHONE: Final = "Another phone counts your steps. Close the page there."

_Seconds = Annotated[float, msgspec.Meta(ge=-1e10, le=1e10)]
_Axes = tuple[float, float, float]


class _Batch(msgspec.Struct, frozen=True):
    """One batch of readings, as the page sends it (launcher/watch/device/page/step_readings.js)."""

    page: Annotated[str, msgspec.Meta(max_length=40)]
    """An identifier of the page. It differs between phones, and after a reload."""
    sent_s: _Seconds
    readings: Annotated[list[tuple[_Seconds, _Axes, _Axes, float | None]], msgspec.Meta(max_length=MOST_READINGS)]
    """The readings, each with the fields of a :class:`~estimation.steps.step.MotionReading`."""


def inlet_address(mission: Mission, person: str) -> str:
    """The address of a person's peer. It is an abstract socket, because a run's path may be too long for a socket."""
    whose = f"{mission.team}/{mission.recording_id}/{person}"
    return f"\0sightline-steps-{hashlib.sha256(whose.encode()).hexdigest()[:32]}"


async def hand_over(address: str, batch: bytes) -> str:
    """Give a page's batch to a :class:`PhoneInlet`. Return why it was refused; empty if it was accepted."""
    try:
        async with asyncio.timeout(PATIENCE_S):
            reader, writer = await asyncio.open_unix_connection(address)
            with contextlib.closing(writer):
                writer.write(batch)
                writer.write_eof()
                answer = await reader.readline()
    except OSError:  # a timeout too
        return NO_PEER
    return answer.decode(errors="replace").strip() if answer else NO_PEER


class PhoneInlet:
    """Counts the steps in the phone's readings, in a thread of its own. Call :meth:`close` at the end.

    Args:
        address: the result of :func:`inlet_address`. The inlet retries while an earlier process holds this address.
        now_s: returns the mission time.
    """

    def __init__(self, address: str, now_s: Callable[[], float]) -> None:
        self._now_s = now_s
        self._counter = StepCounter()
        self._lock = threading.Lock()
        self._listener = socket.socket(socket.AF_UNIX)
        self._closed = threading.Event()
        self._listener.settimeout(PATIENCE_S)
        is_bound = self._bind(address)
        threading.Thread(target=self._serve, args=(address, is_bound), name="phone", daemon=True).start()

    def take(self) -> list[Strides]:
        """Return the steps that have been found since the last call, in mission time."""
        with self._lock:
            return self._counter.take()

    def close(self) -> None:
        """Stop listening."""
        self._closed.set()
        with contextlib.suppress(OSError):
            self._listener.shutdown(socket.SHUT_RDWR)  # wakes the thread
        self._listener.close()

    def _bind(self, address: str) -> bool:
        try:
            self._listener.bind(address)
            self._listener.listen()
        except OSError:
            return False
        return True

    def _serve(self, address: str, is_bound: bool) -> None:
        while not (is_bound or self._closed.wait(PATIENCE_S)):
            is_bound = self._bind(address)
        while not self._closed.is_set():
            try:
                with self._listener.accept()[0] as caller:
                    caller.sendall(f"{self._answer(caller)}\n".encode())
            except OSError:  # nobody has called, or the caller is gone
                self._closed.wait(0.01)
            except Exception:  # only this batch is lost
                traceback.print_exc()

    def _answer(self, caller: socket.socket) -> str:
        caller.settimeout(PATIENCE_S)
        with caller.makefile("rb") as stream:
            text = stream.read(MOST_BYTES)
        # An abstract socket has no permissions of its own.
        _, user, _ = struct.unpack("iII", caller.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))
        if user not in (0, os.getuid()):
            return OTHER_USER
        try:
            batch = msgspec.json.decode(text, type=_Batch)
        except (ValueError, RecursionError) as problem:
            return f"The readings are malformed ({problem!s:.100}). Reload the page."
        readings = [*map(MotionReading._make, batch.readings)]
        with self._lock:
            return "" if self._counter.feed(batch.page, batch.sent_s, readings, self._now_s()) else OTHER_PHONE
