"""The true floor at each moment, with the things that are present at that moment.

A thing is cut out of the floor except for a thin gap along the walls. The gap is too narrow for any body, and for
almost any line of sight. Because of the gap, a shut door does not divide the floor. The floor remains one
:class:`~planning.environment.Environment`, with all its rooms.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Sequence
from math import isfinite
from typing import Final

import numpy as np
import shapely

from agents.simulated.scenery import Thing
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.environment.polygon_validation import InvalidEnvironment
from planning.radio.coverage import Coverage, LossyThings

CHINK_M: Final = 5e-4
"""Width of the gap that is left between a thing and a wall."""


class ChangingFloor:
    """A floor, and things that come and go. Each result is computed once. Times are mission times.

    Args:
        bare: the floor without the things.
        things: the things, in the frame of the floor.
    """

    def __init__(self, bare: Environment, things: Sequence[Thing] = ()) -> None:
        bare = bare.in_sight
        self.bare = bare
        self.things = tuple(things)
        self.shapes = np.array([shapely.Polygon(thing.outline) for thing in things], dtype=np.object_)
        """(n,) shapely polygons: the outlines of the things."""
        self.changes_s = sorted({time_s for thing in things for time_s in thing.span_s if isfinite(time_s)})
        """The times at which a thing appears or disappears."""
        spans_s = [thing.span_s for thing in things]
        self._present = [
            frozenset(index for index, (from_s, until_s) in enumerate(spans_s) if from_s <= time_s < until_s)
            for time_s in (-np.inf, *self.changes_s)
        ]
        self._floors = {frozenset[int](): bare}
        self._sights: dict[int, Environment] = {}
        self._radio: dict[int, tuple[Environment, LossyThings]] = {}
        self._walls: dict[int, Floats] = {}

    def period(self, time_s: float) -> int:
        """Return the number of changes up to a time."""
        return bisect_right(self.changes_s, time_s)

    def present(self, time_s: float) -> frozenset[int]:
        """The indices of the things that are there at a time."""
        return self._present[self.period(time_s)]

    def sight(self, time_s: float) -> Environment:
        """Return the floor that limits ranges and lines of sight at a time."""
        period = self.period(time_s)
        if period not in self._sights:
            self._sights[period] = self.among(one for one in self._present[period] if self.things[one].stops_sight)
        return self._sights[period]

    def cover(self, coverage: Coverage, time_s: float) -> Coverage:
        """Return ``coverage`` on the floor as it is at a time. A thing that has its own loss counts as no wall."""
        period = self.period(time_s)
        if period not in self._radio:
            present = [(index, self.things[index]) for index in sorted(self._present[period])]
            floor = self.among(index for index, one in present if one.stops_sight and one.loss_db is None)
            lossy = tuple((self.shapes[index], one.loss_db) for index, one in present if one.loss_db is not None)
            self._radio[period] = floor, lossy
        return coverage.on(*self._radio[period])

    def walls(self, time_s: float) -> Floats:
        """Return all segments that a scanner can hit at a time: (w, 2, 2) float, metres, free space on the left."""
        period = self.period(time_s)
        if period not in self._walls:
            seen = (index for index in sorted(self._present[period]) if self.things[index].stops_scans)
            outlines = [sides_of(self.shapes[index]) for index in seen]
            self._walls[period] = np.concatenate([self.bare.walls, *outlines])
        return self._walls[period]

    def among(self, indices: Iterable[int]) -> Environment:
        """The floor with some of the things on it.

        Raises:
            InvalidEnvironment: the things leave no valid floor.
        """
        chosen = frozenset(indices)
        if chosen not in self._floors:
            shapes = shapely.union_all(self.shapes[sorted(chosen)])
            unwalled = self.bare.unwalled
            floor = _cut_out(self.bare, shapes, unwalled and _cut_out(unwalled, shapes, None))
            self._floors[chosen] = floor.with_walkable(
                self.bare.walkable and _cut_out(self.bare.walkable, shapes, None)
            )
        return self._floors[chosen]


def sides_of(shape: shapely.Polygon) -> Floats:
    """The sides (s, 2, 2) of a polygon, clockwise: as walls, they have the free space on their left."""
    corners = shapely.get_coordinates(shape)[:: -1 if shape.exterior.is_ccw else 1]
    return np.stack([corners[:-1], corners[1:]], axis=1)


def _cut_out(floor: Environment, shapes: shapely.Geometry, unwalled: Environment | None) -> Environment:
    """Return a floor with holes for some shapes. The floor stays connected."""
    if isinstance(floor, BuildingFloor):
        both = shapely.union_all([shapes, *floor.building.across_gates([shapes])])
        around = unwalled.layer if isinstance(unwalled, BuildingFloor) else lambda _: None
        return floor.remade(lambda layer, _: _cut_out(layer, both, around(floor.number_of(layer))))

    # The rings of an environment must not touch in a point. Growing the shapes joins those that do.
    grown = shapely.buffer(shapes, 0.1 * CHINK_M, join_style="mitre")
    holes = shapely.intersection(grown, shapely.buffer(floor.polygon, -CHINK_M, join_style="mitre"))
    free = shapely.difference(floor.polygon, holes)

    main, *enclosed = sorted(shapely.get_parts(free), key=lambda part: -part.area)
    if enclosed:
        slits = shapely.buffer(shapely.shortest_line(enclosed, main), 0.5 * CHINK_M, cap_style="square")
        free = shapely.difference(floor.polygon, shapely.difference(holes, shapely.union_all(slits)))
        main = max(shapely.get_parts(free), key=lambda part: part.area)

    rings = [hole.coords for hole in main.interiors if shapely.Polygon(hole).area > CHINK_M**2]
    if main.area < 0.5 * free.area:
        raise InvalidEnvironment("the obstacles cut the floor into pieces")
    return Environment(main.exterior.coords, rings, floor.name, unwalled=unwalled)
