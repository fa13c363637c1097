"""Where many missions run: on the cores of this machine, or on a cluster. Callers see no difference."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from typing import Any, Final, Generic, Protocol, TypeVar

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.workers.mission_pool import ForkedMissions, run_seeds

KeyT = TypeVar("KeyT")
ResultT = TypeVar("ResultT")


class MachinesLost(ScenarioFault):
    """The cluster has stopped answering."""


@dataclass(frozen=True)
class Job(Generic[ResultT]):
    """One mission, as a call of ``run(shared, *arguments)``. A cluster gets it by pickle."""

    run: Callable[..., ResultT]
    """A function that can be imported."""
    shared: object
    """What many jobs have in common, such as a checked scenario. A process builds its tables once."""
    arguments: tuple[object, ...] = ()
    stays: bool = False
    """Whether it has to run on this machine, because it writes files."""

    def __call__(self, *more: object) -> ResultT:
        """Run it here."""
        return self.run(self.shared, *self.arguments, *more)


class MissionPool(Protocol[KeyT, ResultT]):
    """Missions that a caller chooses one by one, as in :class:`~.mission_pool.ForkedMissions`."""

    @property
    def has_room(self) -> bool:
        """Whether a processor is free."""

    @property
    def progress(self) -> list[tuple[float, float]]:
        """For each mission that runs: the share of it that is done, and the seconds since it began."""

    def begin(self, key: KeyT, run: Job[ResultT], /) -> None:
        """Begin a mission. Its last argument is a function, which it tells now and then what share of it is done."""

    def wait(self, seconds: float) -> list[tuple[KeyT, ResultT, float]]:
        """Wait ``seconds``, or until a mission ends. Return key, result and seconds taken of those that have ended."""


class Machines(Protocol):
    """Runs jobs. What a job raises reaches the caller, and ends the others."""

    @property
    def cores(self) -> int:
        """The number of jobs that run at once."""

    def run_all(self, jobs: Sequence[Job[ResultT]]) -> Iterator[ResultT]:
        """The results in the order of the jobs, each as soon as it is there. The caller must run no thread yet."""

    def pool(self) -> AbstractContextManager[MissionPool[Any, Any]]:
        """An empty pool. Leaving it ends the missions that still run."""


class _ThisMachine:
    @property
    def cores(self) -> int:
        return len(os.sched_getaffinity(0))

    def run_all(self, jobs: Sequence[Job[ResultT]]) -> Iterator[ResultT]:
        return run_seeds(lambda number: jobs[number](), range(len(jobs)))

    def pool(self) -> ForkedMissions[Any, Any]:
        return ForkedMissions()


THIS_MACHINE: Final[Machines] = _ThisMachine()
