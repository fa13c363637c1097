"""A building as files state it: storeys by name, and stairs and lifts in the building's frame."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Annotated, NamedTuple, TypeAlias

import msgspec
from msgspec import Meta

from planning.building_limits import FLIGHT_WIDTH_M, MOST_TURNS

if TYPE_CHECKING:
    from planning.environment.environment import Environment

Coordinate: TypeAlias = Annotated[float, Meta(ge=-1e7, le=1e7)]
Corner: TypeAlias = tuple[Coordinate, Coordinate]
StairsEnd: TypeAlias = tuple[Coordinate, Coordinate, str]


class BadBuilding(ValueError):
    """Storeys, stairs and lifts do not fit together. The text is one sentence with the key and a remedy."""


class DrawnStairs(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, omit_defaults=True):
    """One flight. Metres, building's frame."""

    ends: tuple[StairsEnd, StairsEnd]
    """The middle of the first and of the last step, each with the name of its storey."""
    turns: Annotated[tuple[Corner, ...], Meta(max_length=MOST_TURNS)] = ()
    """Where the middle line bends, from the first end to the second."""
    width_m: Annotated[float, Meta(ge=0.5, le=10.0)] = FLIGHT_WIDTH_M


class DrawnLift(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, omit_defaults=True):
    """One lift. Metres, building's frame."""

    outline: Annotated[tuple[Corner, ...], Meta(min_length=3, max_length=100)]
    """Of the cabin and its doorway. It has to reach the floor of each storey."""
    storeys: tuple[str, ...] = ()
    """The names of the storeys at which it stops; none: all."""


class DrawnStorey(NamedTuple):
    """One storey, with its map in the building's frame."""

    name: str
    elevation_m: float
    floor: Environment


@dataclass(frozen=True)
class DrawnBuilding:
    """All that :func:`planning.map_files.storeys.stacking.stack` needs."""

    name: str
    storeys: tuple[DrawnStorey, ...]
    stairs: tuple[DrawnStairs, ...] = ()
    lifts: tuple[DrawnLift, ...] = ()
    assumptions: tuple[str, ...] = ()
