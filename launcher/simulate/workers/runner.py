"""A process that starts from scratch, and runs the jobs of one command, one after the other.

A cluster's worker needs a runner, because missions cannot share a process with other threads. A command that has loaded
a user's code needs a runner too, because that command must not fork (:data:`agents.core.plug_ins.LOADED`). A runner
never loads a user's code itself: it forks a process for each such job (:mod:`launcher.simulate.workers.own_process`).
"""

from __future__ import annotations

import gc
import os
import pickle
import signal
import subprocess
import sys
import tempfile
from collections.abc import Callable
from contextlib import suppress
from functools import cache, lru_cache, partial
from multiprocessing import Pipe
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Any, Final

from agents.core.scenario_modules import path_environment
from agents.peer.runtime import tie_to
from launcher.kernels import load, warm_up
from launcher.simulate.workers.job import run_each
from launcher.simulate.workers.own_process import Task, answer, answer_in_own_process
from launcher.simulate.workers.packing import Packed, unpack

KEPT: Final = 3
"""Number of shared objects that are kept with their tables. On a large floor each takes more than 100 MB."""


class Runner:
    """The caller's handle on a runner's process. The process ends with the thread that has started it.

    Args:
        scratch: the folder in which the runner's temporary folder is made. If this is None, the system's default is
            used.

    Attributes:
        pipe: takes a packed object, a pickled function with its further arguments, and whether that function reports
            its progress. The pipe then returns ``share`` any number of times, and finally ``result``, ``raised`` or
            ``killed``.
    """

    def __init__(self, scratch: str | None = None) -> None:
        self._folder = tempfile.TemporaryDirectory(prefix="sightline-", dir=scratch)
        self.pipe, far = Pipe()
        arguments = str(os.getpid()), str(far.fileno()), self._folder.name
        self._process = subprocess.Popen(
            [sys.executable, "-P", "-m", __name__, *arguments], env=path_environment(), pass_fds=[far.fileno()]
        )
        far.close()

    @property
    def has_ended(self) -> bool:
        """Whether the process is gone."""
        return self._process.poll() is not None

    def end(self) -> None:
        """End the process, with the job that it runs."""
        self._process.kill()
        self._process.wait()
        self.pipe.close()
        self._folder.cleanup()


def serve(pipe: Connection, folder: Path) -> None:
    """Answer jobs until the caller is gone."""
    sys.path.insert(0, str(folder))  # before any older copy on this machine
    shared = lru_cache(KEPT)(partial(unpack, folder=folder))
    has_forked = False
    gc.freeze()  # otherwise each collection walks through all modules

    with suppress(EOFError, BrokenPipeError):
        while True:
            packed, call, tells = pipe.recv()
            run, arguments = pickle.loads(call)
            task_of = partial(_bind, shared, packed, tells)
            if packed.has_plug_ins:
                _share_kernels(packed.kernel_parts, loads=has_forked)
                pipe.send(_answer_in_forks(task_of, run, arguments, pipe, folder))
                has_forked = True
            else:
                pipe.send(answer(task_of(run, arguments), pipe))
            gc.collect()


def _answer_in_forks(
    task_of: Callable[..., Task], run: object, arguments: tuple[Any, ...], pipe: Connection, folder: Path
) -> tuple[str, bytes]:
    """Answer a job with a user's code. Each mission of :func:`~.job.run_each` becomes a task of its own."""
    if run is not run_each:
        return answer_in_own_process([task_of(run, arguments)], pipe, folder)[0]

    run_one, calls = arguments
    answers = answer_in_own_process([task_of(run_one, call) for call in calls], pipe, folder)
    if answers[-1][0] != "result":
        return answers[-1]
    return "result", pickle.dumps([pickle.loads(payload) for _, payload in answers])


@cache
def _share_kernels(parts: tuple[str, ...], *, loads: bool) -> None:
    """Prepare a job's kernels for all forks.

    Loading all kernels in advance is worth the time only if the runner gets several jobs.
    """
    if parts:
        warm_up(parts=parts)
    if parts and loads:
        load(parts)


def _bind(
    shared: Callable[[Packed], Any], packed: Packed, tells: bool, run: Callable[..., object], arguments: tuple[Any, ...]
) -> Task:
    return lambda tell: run(shared(packed), *arguments, *([tell] if tells else []))


if __name__ == "__main__":
    for number in (signal.SIGINT, signal.SIGTERM):  # these may reach all processes, and the caller ends this one
        signal.signal(number, lambda *_: None)
    tie_to(int(sys.argv[1]))
    serve(Connection(int(sys.argv[2])), Path(sys.argv[3]))
