"""Gives a map the named rooms that the reader of its file has found."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from planning.environment.named_rooms import Room
from planning.environment.room_outlines import RoomOutlines
from planning.map_files.floor_polygon import Label

if TYPE_CHECKING:
    from planning.environment.environment import Environment


def with_own_rooms(environment: Environment, given: Sequence[Room | Label]) -> Environment:
    """The map with the rooms of the project's own file. A label names the room around it."""
    if not given:
        return environment
    positions = [it.position for it in given if isinstance(it, Label)]
    outlines = RoomOutlines(environment.polygon, apart=positions) if positions else None
    rooms, notes = [], []
    for it in given:
        if isinstance(it, Room):
            rooms.append(it)
        elif outlines is not None and (outline := outlines.around(it.position)) is not None:
            rooms.append(Room(it.text, outline))
        else:
            notes.append(f"left out: the room at ({it.position[0]:g}, {it.position[1]:g}), which is not on the floor")
    return environment.with_rooms(rooms, notes)
