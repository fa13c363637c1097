"""Runs missions on this machine without forking the caller. A process that has loaded a user's code must not fork."""

from __future__ import annotations

import os
import pickle
import time
from dataclasses import dataclass
from multiprocessing.connection import wait
from typing import Any, Generic, Self

from launcher.simulate.workers.job import Job
from launcher.simulate.workers.mission_pool import KILLED, KeyT, ResultT
from launcher.simulate.workers.packing import Packer
from launcher.simulate.workers.runner import Runner


@dataclass
class _Running(Generic[KeyT]):
    key: KeyT
    begun_s: float
    share: float = 0.0


class FreshMissions(Generic[KeyT, ResultT]):
    """A :class:`~.machines.MissionPool` with a runner for each processor. Leaving the ``with`` block ends the runners.

    Args:
        tells: whether the jobs take a function for their progress.
        kept: idle runners that outlive this pool. The pool uses and extends this list, and the caller ends them.
    """

    def __init__(self, *, tells: bool, kept: list[Runner] | None = None) -> None:
        self._tells = tells
        self._packer = Packer(sends_modules=False)
        self._idle = [] if kept is None else kept
        self._ends_idle = kept is None
        self._running: dict[Runner, _Running[KeyT]] = {}

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        for runner in (*self._running, *(self._idle if self._ends_idle else ())):
            runner.end()

    @property
    def has_room(self) -> bool:
        """Whether a processor is free."""
        return len(self._running) < len(os.sched_getaffinity(0))

    @property
    def progress(self) -> list[tuple[float, float]]:
        """For each running mission: its finished share, and the seconds since its first report."""
        return [(one.share, time.monotonic() - one.begun_s) for one in self._running.values()]

    def begin(self, key: KeyT, run: Job[ResultT]) -> None:
        """Start a mission in an idle runner, or in a new one."""
        sent = self._packer.pack(run.shared), pickle.dumps((run.run, run.arguments)), self._tells
        runner = self._idle.pop() if self._idle else Runner()
        self._running[runner] = _Running(key, time.monotonic())
        runner.pipe.send(sent)

    def wait(self, seconds: float) -> list[tuple[KeyT, ResultT, float]]:
        """Wait ``seconds``, or until a mission ends. Return the key, result and duration of each finished mission.

        Raises:
            Exception: what a mission raised.
            ChildProcessError: the process of a mission has died outside a call of a policy or an estimator.
        """
        ends_s = time.monotonic() + seconds
        ended = list[tuple[KeyT, ResultT, float]]()
        while self._running and not ended and (left_s := ends_s - time.monotonic()) > 0.0:
            ready = wait([runner.pipe for runner in self._running], left_s)
            for runner, one in [(runner, one) for runner, one in self._running.items() if runner.pipe in ready]:
                kind, payload = _receive(runner)
                if kind == "share":
                    one.begun_s = one.begun_s if one.share else time.monotonic()
                    one.share = payload
                else:
                    ended.append((one.key, pickle.loads(payload), time.monotonic() - one.begun_s))
                    del self._running[runner]
                    self._idle.append(runner)
        return ended


def _receive(runner: Runner) -> tuple[str, Any]:
    """The next ``share`` or ``result`` of a runner. Raises as :meth:`FreshMissions.wait`."""
    try:
        kind, payload = runner.pipe.recv()
    except (EOFError, ConnectionError):
        raise ChildProcessError(KILLED) from None

    if kind == "killed":
        raise ChildProcessError(payload.decode())
    if kind == "raised":
        raise pickle.loads(payload)
    return kind, payload
