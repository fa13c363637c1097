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
"""Where one steps off stairs or a lift, by level."""


class Fit(NamedTuple):
    """One way to lay a flight."""

    flight: Flight
    """Its ``foot`` and ``head`` do not count."""
    added: tuple[Sequence[shapely.Geometry], Sequence[shapely.Geometry]] = ((), ())
    """Landings and doorways that become floor with it, on the lower and on the upper level."""
    longer_m: tuple[float, float] = (0.0, 0.0)
    """How far it reaches beyond its first and its last step, over what has to be floor."""
    guess: str = ""
    """What is taken for granted if it is laid."""


@dataclass(frozen=True)
class Stairway:
    """Stairs or a ramp as a file shows them. Metres, building's frame."""

    shape: shapely.Geometry
    levels: tuple[str, ...]
    """The lower and the upper level. Without any fit, there may be fewer."""
    fits: Sequence[Fit] = ()
    """The likeliest first."""
    fault: str = f"there are not {LANDING_M:g} m of connected floor in front of both ends, or the stairs are too tight"
    """Why they are left out if none fits."""
    guesses: tuple[str, ...] = ()
    """What is taken for granted if one does."""
    doubt: str = ""
    """What a user should check at their place if one does."""
    is_ramp: bool = False
    closed: Cabin | None = None
    """What they are if none fits: a way that only persons take."""

    @property
    def reach(self) -> Reach:
        """That of their likeliest flight, or else of the way for persons. It is empty if they are neither."""
        if not self.fits:
            return self.closed.doorways if self.closed else {}
        flight, added, *_ = self.fits[0]
        ends = (shapely.Point(end).buffer(LANDING_M / 2) for end in (flight.path[0], flight.path[-1]))
        reach = (shapely.union_all([end, *more]) for end, more in zip(ends, added, strict=True))
        return dict(zip(self.levels, reach, strict=True))


@dataclass(frozen=True)
class Cabin:
    """A lift as a file shows it, or another way that only persons take. Metres, building's frame."""

    shape: BaseGeometry
    doorways: Reach = field(default_factory=dict)
    """By level: what leads from the floor into the cabin."""
    fault: str = "no door joins the cabin to the floor of two storeys"
    """Why it is left out if it does not fit."""
    kind: LiftKind = "lift"
