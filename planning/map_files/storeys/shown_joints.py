"""Stairs and lifts as a reader finds them in a file, before it is known whether they fit the floors."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple, TypeAlias

import shapely
from shapely.geometry.base import BaseGeometry

from planning.building import Flight
from planning.building_limits import LiftKind
from planning.map_files.storeys.stacking import LANDING_M

Reach: TypeAlias = Mapping[str, shapely.Geometry]
"""Level → the area in which a person steps off stairs or a lift."""


class Fit(NamedTuple):
    """One candidate for laying a flight."""

    flight: Flight
    """The flight's geometry. Its ``foot`` and ``head`` are ignored."""
    added: tuple[Sequence[shapely.Geometry], Sequence[shapely.Geometry]] = ((), ())
    """The landings and doorways that become floor with this flight, on the lower and on the upper level."""
    longer_m: tuple[float, float] = (0.0, 0.0)
    """Distances by which the flight reaches beyond its first and its last step. There must be floor under both
    extensions."""
    guess: str = ""
    """The assumption that is reported if this flight is laid."""


@dataclass(frozen=True)
class Stairway:
    """Stairs or a ramp as a file shows them. Metres, building's frame."""

    shape: shapely.Geometry
    levels: tuple[str, ...]
    """The lower and the upper level. If ``fits`` is empty, there may be fewer than two levels."""
    fits: Sequence[Fit] = ()
    """The candidate flights, the likeliest first."""
    fault: str = f"there are not {LANDING_M:g} m of connected floor in front of both ends, or the stairs are too tight"
    """The reason for leaving the stairs out if no flight fits."""
    guesses: tuple[str, ...] = ()
    """The assumptions that are reported if a flight fits."""
    doubt: str = ""
    """The doubt that is raised about these stairs if a flight fits, for the user to check."""
    is_ramp: bool = False
    closed: Cabin | None = None
    """The fallback if no flight fits: a connection that only persons take."""

    @property
    def reach(self) -> Reach:
        """The areas at the ends of the likeliest flight, or else the doorways of ``closed``; empty without either."""
        if not self.fits:
            return self.closed.doorways if self.closed else {}

        flight = self.fits[0].flight
        added = self.fits[0].added
        ends = (shapely.Point(end).buffer(LANDING_M / 2) for end in (flight.path[0], flight.path[-1]))
        reach = (shapely.union_all([end, *more]) for end, more in zip(ends, added, strict=True))
        return dict(zip(self.levels, reach, strict=True))


@dataclass(frozen=True)
class Cabin:
    """A lift as a file shows it, or another connection that only persons take. Metres, building's frame."""

    shape: BaseGeometry
    doorways: Reach = field(default_factory=dict)
    """Level → the area that leads from the floor into the cabin."""
    fault: str = "no door joins the cabin to the floor of two storeys"
    """The reason for leaving the lift out if it does not fit."""
    kind: LiftKind = "lift"
