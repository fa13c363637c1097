"""One interface for running many missions, on the cores of this machine or on a cluster."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager
from typing import Any, Final, Protocol, Self, TypeVar

from agents.core.plug_ins import LOADED
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.workers.fresh_missions import FreshMissions
from launcher.simulate.workers.job import Job
from launcher.simulate.workers.mission_pool import ForkedMissions, run_seeds
from launcher.simulate.workers.runner import Runner

KeyT = TypeVar("KeyT")
ResultT = TypeVar("ResultT")

WAIT_S: Final = 1.0
"""Longest wait for a result, after which a pool is asked again whether it has room."""


class MachinesLost(ScenarioFault):
    """The cluster has stopped answering."""


class MissionPool(Protocol[KeyT, ResultT]):
    """Missions that a caller chooses one by one, as in :class:`~.mission_pool.ForkedMissions`."""

    @property
    def has_room(self) -> bool:
        """Whether a processor is free."""

    @property
    def progress(self) -> list[tuple[float, float]]:
        """For each running mission: its finished share, and the seconds since it began."""

    def begin(self, key: KeyT, run: Job[ResultT], /) -> None:
        """Begin a mission. The mission's last argument is a function by which it reports its finished share."""

    def wait(self, seconds: float) -> list[tuple[KeyT, ResultT, float]]:
        """Wait ``seconds``, or until a mission ends. Return the key, result and duration of each finished mission."""


class Machines(Protocol):
    """Runs jobs. A job's exception reaches the caller, and ends the other jobs."""

    @property
    def cores(self) -> int:
        """The number of jobs that run at once."""

    def run_all(self, jobs: Sequence[Job[ResultT]]) -> Iterator[ResultT]:
        """Yield the results in the order of the jobs, each as soon as it is ready. The caller must have no threads."""

    def pool(self) -> AbstractContextManager[MissionPool[Any, Any]]:
        """Return an empty pool. Leaving the pool's ``with`` block ends the missions that still run."""


def run_in_pool(
    pool: AbstractContextManager[MissionPool[int, ResultT]], jobs: Sequence[Job[ResultT]], *, is_remote: bool
) -> Iterator[ResultT]:
    """Implement :meth:`Machines.run_all` with an empty pool.

    If the pool is remote, jobs with ``stays`` set run on this machine.
    """
    waiting = [number for number, job in reversed([*enumerate(jobs)]) if not (is_remote and job.stays)]
    done: dict[int, ResultT] = {}

    with pool as missions:
        for number, job in enumerate(jobs):
            while number not in done:
                while waiting and missions.has_room:
                    missions.begin(waiting[-1], jobs[waiting.pop()])
                if is_remote and job.stays:
                    (done[number],) = THIS_MACHINE.run_all([job])
                else:
                    done |= {key: result for key, result, _ in missions.wait(WAIT_S)}
            yield done.pop(number)


class ThisMachine:
    """Runs jobs on this machine.

    It forks, because that is quickest. If this process has loaded a user's code, it starts fresh processes instead.
    Each takes seconds to start, so all jobs of a ``with`` block share them.
    """

    def __init__(self) -> None:
        self._kept: list[Runner] | None = None

    def __enter__(self) -> Self:
        self._kept = []
        return self

    def __exit__(self, *_: object) -> None:
        for runner in self._kept or ():
            runner.end()
        self._kept = None

    @property
    def cores(self) -> int:
        """As :attr:`Machines.cores`."""
        return len(os.sched_getaffinity(0))

    def run_all(self, jobs: Sequence[Job[ResultT]]) -> Iterator[ResultT]:
        """As :meth:`Machines.run_all`."""
        if LOADED:
            return run_in_pool(FreshMissions[int, ResultT](tells=False, kept=self._kept), jobs, is_remote=False)
        return run_seeds(lambda number: jobs[number](), range(len(jobs)))

    def pool(self) -> FreshMissions[Any, Any] | ForkedMissions[Any, Any]:
        """As :meth:`Machines.pool`."""
        return FreshMissions(tells=True, kept=self._kept) if LOADED else ForkedMissions()


THIS_MACHINE: Final[Machines] = ThisMachine()
