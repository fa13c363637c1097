"""Gathers the positions at which the person lost contact into a few places."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

import numpy as np

from launcher.simulate.sizing.answer import LostContact, WeakPlace
from launcher.simulate.sizing.in_frame import locate
from planning.environment.named_rooms import Room, room_at

if TYPE_CHECKING:
    from planning.paths.geodesic import GeodesicMap

AROUND_M: Final = 3.0
"""A break belongs to a place if the walk between them is at most this long. So breaks on opposite sides of a wall
belong to different places."""

MOST_PLACES: Final = 8


def find_weak_places(breaks: Sequence[LostContact], walks: GeodesicMap, rooms: Sequence[Room]) -> tuple[WeakPlace, ...]:
    """The places around which most time was lost, the costliest first. Each lies where a break began.

    Args:
        breaks: the breaks of any tours.
        walks: the person's shortest paths.
        rooms: the rooms, which give the places their names.

    Complexity: a search of shortest paths from each break.
    """
    positions = np.reshape([walks.nearest(one.position) for one in breaks], (-1, 2))
    near = np.array([walks.lengths(position, positions) <= AROUND_M for position in positions])
    lost_s = np.array([one.lasted_s for one in breaks])

    left = np.ones(len(breaks), dtype=np.bool_)
    places: list[WeakPlace] = []
    while left.any() and len(places) < MOST_PLACES:
        around_s = np.where(left, (near & left) @ lost_s, -1.0)
        middle = int(np.lexsort((lost_s, around_s.round(6)))[-1])

        position = breaks[middle].position
        room = room_at(rooms, position)
        space = walks.environment.space
        name = "" if room is None else room.name
        if space.is_on_stairs(position):
            name = space.name_level(position)

        position, storey = locate(position, space)
        places.append(
            WeakPlace(
                number=len(places) + 1,
                position=position,
                storey=storey,
                room=name,
                breaks=int(np.count_nonzero(near[middle] & left)),
                lost_s=round(float(around_s[middle]), 2),
            )
        )
        left &= ~near[middle]
    return tuple(places)
