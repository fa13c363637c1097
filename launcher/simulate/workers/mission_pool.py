"""Runs missions in forked processes, as many at once as there are processors.

:func:`run_seeds` runs a list that is known beforehand. :class:`ForkedMissions` is for a caller who chooses each mission
by the results so far, and shows their progress. A process that has loaded a user's code must use neither.
"""

from __future__ import annotations

import os
import signal
import time
import traceback
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import BrokenExecutor, ProcessPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from multiprocessing import active_children, get_context
from multiprocessing.connection import Connection, wait
from multiprocessing.process import BaseProcess
from typing import Any, Final, Generic, Self, TypeVar

KeyT = TypeVar("KeyT")
ResultT = TypeVar("ResultT")

KILLED: Final = "the process of a mission was killed, perhaps for lack of memory"

_run: Callable[[int], Any]
"""The function that a process of a pool calls with each seed."""


def run_seeds(run: Callable[[int], ResultT], seeds: Sequence[int]) -> Iterator[ResultT]:
    """Call a function with each seed. Yield the results in the order of the seeds, each as soon as it is ready.

    The processes are forked before this returns, and so share all that the function refers to. Until then the caller
    must run no thread, such as that of a progress bar.

    Args:
        run: runs a mission. Its result is sent to this process. An exception ends all other missions.
        seeds: the missions' seeds.
    """
    processes = min(len(seeds), len(os.sched_getaffinity(0)))
    if processes < 2:
        return map(run, seeds)
    pool = ProcessPoolExecutor(processes, get_context("fork"), initializer=_begin, initargs=(run,))
    return _collect(pool, pool.map(_run_seed, seeds))


def _collect(pool: ProcessPoolExecutor, results: Iterator[ResultT]) -> Iterator[ResultT]:
    with pool:
        try:
            yield from results
        except BrokenExecutor:
            raise ChildProcessError(KILLED) from None
        except BaseException:
            for process in active_children():
                process.terminate()
            raise


def _begin(run: Callable[[int], Any]) -> None:
    global _run
    _run = run
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C reaches all processes; the parent ends the others


def _run_seed(seed: int) -> Any:
    return _run(seed)


@dataclass
class _Running(Generic[KeyT]):
    key: KeyT
    process: BaseProcess
    begun_s: float
    share: float = 0.0


class ForkedMissions(Generic[KeyT, ResultT]):
    """Missions that each have a process of their own. Leaving the ``with`` block ends the running missions.

    A mission's process is forked when the mission begins, and shares all that has been built by then. So the caller
    must run no thread.
    """

    def __init__(self) -> None:
        self._running: dict[Connection, _Running[KeyT]] = {}

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        for pipe in list(self._running):
            self._end(pipe)

    @property
    def has_room(self) -> bool:
        """Whether a processor is free."""
        return len(self._running) < len(os.sched_getaffinity(0))

    @property
    def progress(self) -> list[tuple[float, float]]:
        """For each running mission: its finished share, and the seconds since it began."""
        return [(one.share, time.monotonic() - one.begun_s) for one in self._running.values()]

    def begin(self, key: KeyT, run: Callable[[Callable[[float], None]], ResultT]) -> None:
        """Begin a mission. ``run`` gets a function by which it reports the share of the mission that is done."""
        context = get_context("fork")
        reading, writing = context.Pipe(duplex=False)
        process = context.Process(target=_serve, args=(run, writing, [reading, *self._running]), daemon=True)
        process.start()
        writing.close()
        self._running[reading] = _Running(key, process, time.monotonic())

    def wait(self, seconds: float) -> list[tuple[KeyT, ResultT, float]]:
        """Wait ``seconds``, or until a mission ends. Return the key, result and duration of each finished mission.

        Raises:
            Exception: what a mission raised.
            ChildProcessError: the process of a mission was killed.
        """
        ends_s = time.monotonic() + seconds
        ended = list[tuple[KeyT, ResultT, float]]()
        while self._running and not ended and (left_s := ends_s - time.monotonic()) > 0.0:
            ready = wait(list(self._running), left_s)
            for pipe, one in [(pipe, one) for pipe, one in self._running.items() if pipe in ready]:
                try:
                    kind, payload = pipe.recv()
                except EOFError:
                    raise ChildProcessError(KILLED) from None
                if kind == "raised":
                    raise payload
                if kind == "share":
                    one.share = payload
                else:
                    ended.append((one.key, payload, time.monotonic() - one.begun_s))
                    self._end(pipe)
        return ended

    def _end(self, pipe: Connection) -> None:
        process = self._running.pop(pipe).process
        process.kill()
        process.join()
        pipe.close()


def _serve(run: Callable[[Callable[[float], None]], Any], pipe: Connection, inherited: Sequence[Connection]) -> None:
    """Run a mission in its process. If the caller is gone, the process ends at its next report of progress."""
    for number in (signal.SIGINT, signal.SIGTERM):  # these may reach all processes; the parent ends the others
        signal.signal(number, signal.SIG_IGN)
    for other in inherited:
        other.close()
    with suppress(BrokenPipeError):
        try:
            pipe.send(("result", run(lambda share: pipe.send(("share", share)))))
        except Exception as problem:
            problem.add_note(traceback.format_exc())
            pipe.send(("raised", problem))
