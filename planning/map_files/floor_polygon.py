"""A polygon as read from a file, before it is checked."""

from __future__ import annotations

from dataclasses import dataclass

import shapely
from numpy.typing import ArrayLike
from shapely.geometry.base import BaseGeometry

from planning.environment.named_rooms import Room
from planning.environment.original_plan import OriginalPlan
from planning.environment.plan_doubts import PlanDoubt


@dataclass(frozen=True, slots=True)
class Label:
    """Text that may name the room around it."""

    text: str
    position: tuple[float, float]
    """The position of the text; metres, map frame."""
    size_m: float = 0.0
    """The height of the letters, at the scale of the map."""


@dataclass(frozen=True, slots=True)
class FloorPolygon:
    """One piece of free space; its rings are unchecked."""

    name: str
    outer: ArrayLike
    holes: tuple[ArrayLike, ...] = ()
    source: str = ""
    assumptions: tuple[str, ...] = ()
    """The reader's assumptions, one line each."""
    unwalled: FloorPolygon | None = None
    """The same piece together with unexplored space."""
    rooms: tuple[Room | Label, ...] = ()
    plan: OriginalPlan | None = None
    named: tuple[tuple[str, BaseGeometry], ...] = ()
    """Polygons of the file that have names, and may be rooms."""
    cut_off: tuple[shapely.Polygon, ...] = ()
    """Floor that is drawn, and is not connected to this piece."""
    see_through: tuple[shapely.Polygon, ...] = ()
    """Areas that stop wheels but not sight. They may overlap the rings."""
    doubts: tuple[PlanDoubt, ...] = ()
    is_of_rooms: bool = False
    """Whether all drawn floor is meant to be entered. Each part that is cut off then becomes a doubt."""
