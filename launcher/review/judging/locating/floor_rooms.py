"""Decides whether a stated position lies in a person's room, as judged by an operator who is told the room's name.

A named room is one room, whatever doors it has. Two different names are two rooms, even without a door between them.
Doors divide the floor that has no name, and they separate rooms of the same name. A flight of stairs is a room.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from functools import cached_property, lru_cache
from typing import Final, NamedTuple

import numpy as np
import shapely

from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.environment.named_rooms import Room, room_at
from planning.environment.room_outlines import RoomOutlines
from protocol.messages import Point

TOLERANCE_M: Final = 0.3
"""A position this near to the person counts as right even if it is outside the person's room, unless a wall is between
the position and the person."""

WALL_M: Final = 0.3
"""The thickness of a wall. A position that is farther than this from the floor is in no room."""

LEAST_ROOM_M2: Final = 1.5
"""Least area of unnamed floor that counts as a room when rooms are counted. A doorway, for example, is smaller."""


class _Place(NamedTuple):
    position: Point
    """The nearest position on the true floor."""
    room: Room | None


class FloorRooms:
    """The rooms of one floor or building.

    Args:
        plan: the team's map, with the names of rooms that an operator is told. If this map has no names, the names of
            the true floor are used.
        true_floor: the map with the true walls and doors; None if that is ``plan``.
    """

    def __init__(self, plan: Environment, true_floor: Environment | None = None) -> None:
        self._plan = plan
        self._floor = true_floor or plan
        self._named = plan.rooms or self._floor.rooms
        self.space = self._floor.space

    def share_right(self, pairs: Sequence[tuple[Point, Point]]) -> float | None:
        """Return the share, from 0 to 1, of the pairs whose stated and true position (metres) lie in the same room.

        The result is None without pairs, and on a floor of one room, where no other room can be named.
        """
        if not pairs or self._is_one_room:
            return None
        return sum(self._is_right(stated, truth) for stated, truth in pairs) / len(pairs)

    def _is_right(self, stated: Point, truth: Point) -> bool:
        told = self._locate(stated)
        true = self._locate(truth)
        if told is None or true is None:
            return False

        is_near = math.dist(stated, truth) <= TOLERANCE_M
        if is_near and self._floor.line_of_sight(np.array(told.position), np.array(true.position)):
            return True
        return self._share_room(told, true)

    def _locate(self, position: Point) -> _Place | None:
        """Return the nearest position on the floor, with its room; None for a position off the floor.

        The area under furniture that the plan lacks counts as floor, because the team names a room there.
        """
        on_floor = _nearest_on(self._floor, position)
        nearest = min(on_floor, _nearest_on(self._plan, position), key=lambda one: math.dist(one, position))
        if math.dist(nearest, position) > WALL_M:
            return None
        return _Place(on_floor, room_at(self._named, nearest))

    def _share_room(self, one: _Place, other: _Place) -> bool:
        if not self.space.share_level(one.position, other.position):
            return False
        if self.space.is_on_stairs(one.position) or (one.room is not None and one.room is other.room):
            return True

        names = {place.room and place.room.name for place in (one, other)}
        return len(names) == 1 and self._outlines.number_at(one.position) == self._outlines.number_at(other.position)

    @cached_property
    def _is_one_room(self) -> bool:
        places = self._list_places()
        first = next(places, None)
        return first is None or all(self._share_room(first, place) for place in places)

    def _list_places(self) -> Iterator[_Place]:
        """Yield at least one position in each room."""
        for room in self._named:
            if not (free := room.floor_in(self._floor.polygon)).is_empty:
                yield _Place(_point_in(free), room)

        named = shapely.union_all([room.polygon.buffer(TOLERANCE_M) for room in self._named])
        for shape in self._outlines.shapes():
            if (unnamed := shape.difference(named)).area >= LEAST_ROOM_M2:
                yield _Place(_point_in(unnamed), None)

    @cached_property
    def _outlines(self) -> RoomOutlines:
        return RoomOutlines(self._floor.polygon)


@lru_cache(maxsize=1)
def rooms_of(plan: Environment, true_floor: Environment | None) -> FloorRooms:
    """Return the rooms of a floor. Several figures of a mission need them, and dividing a floor takes long."""
    return FloorRooms(plan, true_floor)


def _nearest_on(floor: Environment, position: Point) -> Point:
    x, y = pulled_inside(floor, [position])[0].tolist()
    return x, y


def _point_in(shape: shapely.Geometry) -> Point:
    x, y = shapely.get_coordinates(shapely.point_on_surface(shape))[0].tolist()
    return x, y
