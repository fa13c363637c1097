"""Positions as figures and sentences give them. In a building, they are in its frame, and name their storey."""

from __future__ import annotations

from collections.abc import Sequence

from planning.building import Building
from planning.environment.named_rooms import Room
from protocol.messages import Point


def building_of(rooms: Sequence[Room]) -> Building | None:
    """The building whose rooms these are; None for those of a single floor."""
    return getattr(rooms, "building", None)


def in_frame(position: Point, building: Building | None) -> Point:
    """A position of the plane, metres, in the frame of the user's maps."""
    return position if building is None else building.in_frame(position)


def storey_at(position: Point, building: Building | None) -> str:
    """The name of the storey or the flight on which a position of the plane is; empty on a single floor."""
    return "" if building is None else building.name_layer(building.layer_of(position))


def on_storey(storey: str) -> str:
    """What follows a place: `` on storey first``, `` on the stairs from ground to first``, or nothing."""
    return f" on {'the' if storey.startswith('stairs from ') else 'storey'} {storey}" if storey else ""


def tell_position(position: Point, building: Building | None, digits: int = 1, unit: str = " m") -> str:
    """A position of the plane, metres, as ``(12.1, 4.0) m``, or ``(12.1, 4.0) m on storey first``."""
    x, y = in_frame(position, building)
    return f"({x:.{digits}f}, {y:.{digits}f}){unit}{on_storey(storey_at(position, building))}"
