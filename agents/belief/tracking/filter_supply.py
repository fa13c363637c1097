"""Builds a person's particle filter in a background job, and again whenever the map changes."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final, Protocol

from agents.belief.tracking.particle_filter import ParticleFilter
from agents.core.role import Compute, Event, JobDone
from planning.world.world import World

PREPARING: Final = "preparing to track"
"""The beginning of the name of the job that builds a filter."""


class TrackingTables(Protocol):
    """The part of a map's precomputed tables that the trackers use."""

    @property
    def world(self) -> World:
        """The floor as the team believes it to be."""

    def particle_filter(self, person: str) -> ParticleFilter:
        """The filter for a person's track. Building it may be slow, so a job calls this method."""


class FilterSupply:
    """Keeps the filter for one person's track up to date with the map.

    Args:
        person: the person's name.
        tables: returns the precomputed tables of the present map.
    """

    def __init__(self, person: str, tables: Callable[[], TrackingTables]) -> None:
        self._person = person
        self._job = f"{PREPARING} {person}"
        self._tables = tables
        self.wanted = tables()
        """The tables for which a filter is wanted. Only a peer that updates the track asks for the tables of a newer
        map."""
        self._built: TrackingTables | None = None
        self._is_building = False
        self.filter: ParticleFilter | None = None
        """The last filter that was built; None until the first job ends."""

    def want_present(self) -> None:
        """Ask for the filter of the present map."""
        self.wanted = self._tables()

    def begin_job(self) -> Compute | None:
        """The job that builds the wanted filter; None if that filter is built already, or a job still runs."""
        if self.wanted is self._built or self._is_building:
            return None
        self._built = self.wanted
        self._is_building = True
        return Compute(self._job, self.wanted.particle_filter, (self._person,))

    def note(self, event: Event) -> None:
        """Take the new filter, if the event reports the end of the job that builds it."""
        if isinstance(event, JobDone) and event.job == self._job:
            self.filter = event.result or self.filter
            self._is_building = False
