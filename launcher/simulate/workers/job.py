"""A mission in the form in which any process can run it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Generic, TypeVar

ResultT = TypeVar("ResultT")


@dataclass(frozen=True)
class Job(Generic[ResultT]):
    """One mission, as a call of ``run(shared, *arguments)``. A runner gets it by pickle."""

    run: Callable[..., ResultT]
    """A function that can be imported."""
    shared: object
    """The object that many jobs have in common, such as a checked scenario. Each process builds this object's tables
    only once."""
    arguments: tuple[object, ...] = ()
    stays: bool = False
    """Whether the job has to run on this machine, because it writes files."""

    def __call__(self, *more: object) -> ResultT:
        """Run the job in this process."""
        return self.run(self.shared, *self.arguments, *more)


def run_each(shared: object, run: Callable[..., ResultT], calls: Sequence[tuple[object, ...]]) -> list[ResultT]:
    """Run several short missions as one job, each as ``run(shared, *call)``.

    If they have a user's code, a runner keeps them apart instead (:mod:`launcher.simulate.workers.own_process`).
    """
    return [run(shared, *call) for call in calls]
