"""Has a person's particle filter built beside the control loop, and again for a map that has changed."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final, Protocol

from agents.role import Compute, Event, JobDone
from agents.tracking.particle_filter import ParticleFilter
from planning.world.world import World

PREPARING: Final = "preparing to track"
"""Name of the job beside the control loop."""


class TrackingTables(Protocol):
    """What is used here of the tables of the present map."""

    @property
    def world(self) -> World:
        """The floor as the team believes it to be."""

    def particle_filter(self, person: str) -> ParticleFilter:
        """The filter for a person's track. It may take long to build, so a job calls this."""


class FilterSupply:
    """The filter for one person's track.

    Args:
        person: the name.
        tables: returns those of the present map.
    """

    def __init__(self, person: str, tables: Callable[[], TrackingTables]) -> None:
        self._person = person
        self._job = f"{PREPARING} {person}"
        self._tables = tables
        self.wanted = tables()
        """The tables for which a filter is wanted. Only a peer that advances the track wants those of a later map."""
        self._built: TrackingTables | None = None
        self._is_building = False
        self.filter: ParticleFilter | None = None
        """The last one that was built; None before the first."""

    def want_present(self) -> None:
        """Ask for the filter of the present map."""
        self.wanted = self._tables()

    def begin_job(self) -> Compute | None:
        """The job that builds the wanted filter; None if that is built, or another job runs."""
        if self.wanted is self._built or self._is_building:
            return None
        self._built = self.wanted
        self._is_building = True
        return Compute(self._job, self.wanted.particle_filter, (self._person,))

    def note(self, event: Event) -> None:
        """Take the result of that job, if an event has it."""
        if isinstance(event, JobDone) and event.job == self._job:
            self.filter = event.result or self.filter
            self._is_building = False
