"""Puts what users' policies, drivers and sensors pass to ``rerun.log`` into the recording, at the mission's time.

Rerun has one default recording for a process, and one present time for each thread. So each thread that runs a user's
code calls :func:`stamp_thread` first. This module does not import rerun.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import Protocol, runtime_checkable


@runtime_checkable
class LogHost(Protocol):
    """A recorder that can take users' logs."""

    def as_default(self) -> AbstractContextManager[None]:
        """Make this recorder rerun's default recording during the block, unless the user has set a default."""

    def stamp(self, time_s: float) -> None:
        """Set the mission time of what this thread logs from now on."""


_hosts: list[tuple[LogHost, Callable[[], float]]] = []


@contextmanager
def recording_user_logs(recorder: object, now: Callable[[], float]) -> Iterator[None]:
    """Record users' logs for the block, if the recorder is a :class:`LogHost`. ``now`` is the mission time, seconds."""
    if not isinstance(recorder, LogHost):
        yield
        return
    with recorder.as_default():
        _hosts.append((recorder, now))
        try:
            stamp_thread()
            yield
        finally:
            _hosts.remove((recorder, now))


def stamp_thread() -> None:
    """Give the present mission time to what this thread logs from now on. Without a recording, do nothing."""
    for host, now in _hosts[:]:  # another thread may end the recording meanwhile
        host.stamp(now())
