"""The task that a Dask worker runs: it hands a job to a process (:mod:`launcher.simulate.workers.runner`)."""

from __future__ import annotations

import threading
import time
from typing import Any, Final, NamedTuple

from distributed import get_worker

from launcher.simulate.workers.runner import Runner
from launcher.simulate.workers.source_digest import digest_source

LOOK_S: Final = 0.25
"""Time between two checks of whether the task is still wanted. The task's progress is reported at the same interval."""

IDLE_S: Final = 30.0
"""A process that gets no job for this long is ended, to free its memory."""


class Parcel(NamedTuple):
    """A job as it is sent to a worker."""

    command: str
    """The id of the command that sends the job. It is also the topic for reports of progress."""
    version: str
    job: bytes
    """The pickled message for the runner's process."""


class Ending(NamedTuple):
    """The end of a task. Its kind is ``result``, ``raised``, ``killed``, ``cancelled`` or ``version`` (a mismatch)."""

    kind: str
    pickled: bytes
    worker: str
    took_s: float
    """Time since the task's first report of progress, if it made any. The time before that report is left out, because
    a fresh process spends it on loading or compiling kernels."""


class _Runner(Runner):
    """The process of one thread."""

    def __init__(self, command: str, scratch: str) -> None:
        super().__init__(scratch)
        self.command = command
        self._timer = threading.Timer(IDLE_S, self.end)

    def rest(self) -> None:
        self._timer = threading.Timer(IDLE_S, self.end)
        self._timer.daemon = True
        self._timer.start()

    def wake(self, command: str) -> bool:
        """Return whether the process can take a job of this command.

        A process that has served another command is ended, because it has imported that command's modules.
        """
        self._timer.cancel()
        self._timer.join()
        if command != self.command or self.has_ended:
            self.end()
        return not self.pipe.closed


_own: Final = threading.local()


def run_parcel(parcel: Parcel) -> Ending:
    """Run a job, unless this machine has another version of Sightline. The job ends if its task is cancelled."""
    worker = get_worker()
    runner: _Runner | None = vars(_own).pop("runner", None)
    if runner is None or not runner.wake(parcel.command):
        if digest_source() != parcel.version:
            return Ending("version", b"", worker.address, 0.0)
        runner = _Runner(parcel.command, worker.local_directory)

    try:
        kind, pickled, took_s = _attend(runner, parcel, worker)
    except (EOFError, OSError):
        kind = "killed"
        pickled = b""
        took_s = 0.0

    if kind in ("result", "raised"):
        runner.rest()
        _own.runner = runner
    else:
        runner.end()
    return Ending(kind, pickled, worker.address, took_s)


def _attend(runner: _Runner, parcel: Parcel, worker: Any) -> tuple[str, bytes, float]:
    key = worker.get_current_task()
    begun_s = time.monotonic()
    told_s = 0.0
    runner.pipe.send_bytes(parcel.job)
    while getattr(worker.state.tasks.get(key), "state", "cancelled") != "cancelled":
        if not runner.pipe.poll(LOOK_S):
            continue
        kind, told = runner.pipe.recv()
        if kind != "share":
            return kind, told, time.monotonic() - begun_s
        if not told_s:
            begun_s = time.monotonic()
        if time.monotonic() > told_s + LOOK_S:
            told_s = time.monotonic()
            worker.log_event(parcel.command, (key, told))
    return "cancelled", b"", 0.0
