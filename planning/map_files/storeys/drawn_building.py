"""A building as files state it: storeys by name, and stairs and lifts in the building's frame."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Annotated, Final, NamedTuple, TypeAlias

import msgspec
from msgspec import Meta

from planning.building_limits import FLIGHT_WIDTH_M, MOST_LANDINGS, MOST_TURNS, LiftKind

if TYPE_CHECKING:
    from planning.environment.environment import Environment

Coordinate: TypeAlias = Annotated[float, Meta(ge=-1e7, le=1e7)]
Corner: TypeAlias = tuple[Coordinate, Coordinate]
StairsEnd: TypeAlias = tuple[Coordinate, Coordinate, str]

MOST_CABIN_CORNERS: Final = 100


class BadBuilding(ValueError):
    """Storeys, stairs and lifts do not fit together. The text is one sentence with the key and a remedy."""


class DrawnStairs(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, omit_defaults=True):
    """One flight of stairs, or a ramp. Its positions are in metres, in the building's frame."""

    ends: tuple[StairsEnd, StairsEnd]
    """The middles of the first and the last step, each with the name of its storey. Each end needs 0.8 m of floor in
    front of it. A flight that is shorter than 2.2 m, or that turns within 0.7 m of an end, is lengthened in the map,
    and takes up some of the floor in front of it."""
    turns: Annotated[tuple[Corner, ...], Meta(max_length=MOST_TURNS)] = ()
    """The positions at which the middle line bends, from the first end to the second."""
    width_m: Annotated[float, Meta(ge=0.5, le=10.0)] = FLIGHT_WIDTH_M
    """The width between the walls or rails."""
    landings: bool | Annotated[tuple[tuple[float, float], ...], Meta(max_length=MOST_LANDINGS)] = False
    """With ``true``, each turn is a level landing. With ``false``, the steps continue through the turns. A list gives
    the start and the end of each landing, as distances along the middle line from the first end."""
    ramp: bool = False
    """Whether the flight is a ramp, which wheeled robots can use too."""


class DrawnLift(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, omit_defaults=True):
    """One lift, or another connection that only persons take. Its positions are in metres, in the building's frame."""

    outline: Annotated[tuple[Corner, ...], Meta(min_length=3, max_length=MOST_CABIN_CORNERS)]
    """The corners of the cabin and its doorway. The outline has to reach the floor of each of its storeys."""
    storeys: tuple[str, ...] = ()
    """The names of the storeys at which the lift stops. Default: all."""
    kind: LiftKind = "lift"
    """The kind of connection. For an escalator or stairs, the outline is the whole area that they cover."""


class DrawnStorey(NamedTuple):
    """One storey, with its map in the building's frame."""

    name: str
    elevation_m: float
    floor: Environment


@dataclass(frozen=True)
class DrawnBuilding:
    """The storeys, stairs and lifts from which :func:`planning.map_files.storeys.stacking.stack` makes a floor."""

    name: str
    storeys: tuple[DrawnStorey, ...]
    stairs: tuple[DrawnStairs, ...] = ()
    lifts: tuple[DrawnLift, ...] = ()
    assumptions: tuple[str, ...] = ()
