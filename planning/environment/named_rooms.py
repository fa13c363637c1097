"""Named rooms. They are only for display and messages: no plan or certificate depends on them."""

from __future__ import annotations

import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Final

import numpy as np
import shapely
from numpy.typing import ArrayLike
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats

LONGEST_NAME: Final = 48
"""Greatest number of characters in a room's name. The name must fit into an alarm, beside the alarm's own text."""
MOST_ROOMS: Final = 2000

_DOORWAY_M: Final = 0.15
"""A position within this distance of a room counts as inside the room. The centre of a body on the other side of a wall
is always farther away."""
_JOINERS: Final = "\u200c\u200d"
"""The invisible characters that Persian and Indic words need."""


def plain_name(text: str) -> str:
    """A name as one short line, without control characters and without marks that reorder the text around it."""
    spaced = " ".join(unicodedata.normalize("NFC", text[: 20 * LONGEST_NAME]).split())
    shown = "".join(sign for sign in spaced if sign in _JOINERS or unicodedata.category(sign)[0] != "C")
    name = " ".join(shown.split())
    return name if len(name) <= LONGEST_NAME else name[: LONGEST_NAME - 1].rstrip() + "…"


@dataclass(frozen=True, init=False, eq=False)
class Room:
    """A named part of a floor. Rooms may overlap, and several may have the same name.

    Args:
        name: any text; :func:`plain_name` is applied to it.
        outline: (n, 2) metres, map frame: a ring in either direction, open or closed.

    Raises:
        ValueError: the name is empty, or the outline is not a ring around an area.
    """

    name: str
    outline: Floats
    """(n, 2) float, metres, map frame: an open ring."""

    def __init__(self, name: str, outline: ArrayLike) -> None:
        try:
            ring = np.array(outline, dtype=np.float64)
        except (TypeError, ValueError, OverflowError):
            ring = np.empty(0)
        if ring.ndim != 2 or ring.shape[1] != 2 or len(ring) < 3 or not (np.abs(ring) < 1e9).all():
            raise ValueError("its outline is not a ring: give three or more points [x, y] in metres")

        ring = ring[:-1] if len(ring) > 3 and (ring[0] == ring[-1]).all() else ring
        ring.flags.writeable = False
        object.__setattr__(self, "name", plain_name(name))
        object.__setattr__(self, "outline", ring)

        if not self.name:
            raise ValueError("its name is empty: give it one")
        if not self.polygon.area > 0.0:
            raise ValueError("its outline encloses no area: give three or more points that are not on one line")

    @cached_property
    def polygon(self) -> BaseGeometry:
        """The room as a valid shape. All threads share it, so do not prepare it."""
        return shapely.make_valid(shapely.Polygon(self.outline))

    def floor_in(self, floor: BaseGeometry) -> shapely.Polygon:
        """The largest connected part of a floor that lies in the room; empty if there is none."""
        parts = [part for part in shapely.get_parts(shapely.intersection(self.polygon, floor)) if part.area > 1e-4]
        return max(parts, key=lambda part: part.area, default=shapely.Polygon())

    def middle(self, floor: BaseGeometry) -> tuple[float, float, float] | None:
        """The room's position with the most clearance, and that clearance: (x, y, radius), metres, map frame.

        Several positions may have nearly the same clearance, as along a corridor. Then the position nearest to the
        centroid is taken. Returns None if no floor lies in the room.
        """
        free = self.floor_in(floor)
        if free.is_empty:
            return None
        widest_m = float(shapely.maximum_inscribed_circle(free, 0.02).length)
        open_part = shapely.buffer(free, -0.8 * widest_m)
        if open_part.is_empty:  # a sliver
            return None
        x, y = shapely.get_coordinates(shapely.shortest_line(open_part, free.centroid))[0].tolist()
        return x, y, float(shapely.distance(free.boundary, shapely.Point(x, y)))


def room_at(rooms: Sequence[Room], position: Sequence[float]) -> Room | None:
    """The smallest room that contains a position (x, y), metres, map frame; None if no room does.

    O(n) for n corners of all rooms together.
    """
    if not rooms:
        return None
    distances_m = shapely.distance([room.polygon for room in rooms], shapely.Point(position[0], position[1]))
    near = np.flatnonzero(distances_m <= _DOORWAY_M).tolist()
    return rooms[min(near, key=lambda index: (distances_m[index], rooms[index].polygon.area))] if near else None
