"""One storey of a building in the units of a picture, with its stairs and lifts."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np
import shapely

from agents.reporting.recording.storey_marks import frame_bounds, from_below, mark_storey
from launcher.review.pages.label_layout import Box
from launcher.review.pages.map_sheet import AROUND_M, LONG_SIDE, Lettering, MapSheet
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.room_labels import text_length


class StoreySheet(MapSheet):
    """The sheet of one storey.

    A position of any layer is drawn where it lies as seen from above. Shapes are cut to the storey's own layer.

    Args:
        floor: the map of a building.
        storey: the storey's number.
        places, long_side, around_m: as for any sheet. Equal values give the same section of every storey.
    """

    def __init__(self, floor: Environment, storey: int, places: Floats, long_side: float, around_m: float) -> None:
        assert floor.building is not None
        self._building = floor.building
        self._space = floor.space
        self._storey = storey
        west, south, east, north = frame_bounds(floor, self._building)
        self._middle = self._building.place((0.5 * (west + east), 0.0), storey)
        bounds = *self._building.place((west, south), storey), *self._building.place((east, north), storey)
        super().__init__(floor, self._space.project_all(places, self._middle), long_side, around_m, bounds)
        self.title = self._building.storeys[storey].name

    def point(self, place: Sequence[float] | Floats) -> tuple[float, float]:
        """Return the point of the picture for a position of any layer."""
        return super().point(self._space.project_all(place, self._middle))

    def has(self, place: Sequence[float] | Floats) -> bool:
        """Whether a position is on this storey, or on the nearer half of one of its flights."""
        return self._building.storey_of((place[0], place[1])) == self._storey

    def way(self, places: Floats) -> str:
        """Return as an SVG path the pieces of a polyline that lie on this storey and on its flights."""
        if len(places) < 2:
            return ""
        is_shown = self._space.are_on_storey(places, self._storey, with_stairs=True)
        edges = np.flatnonzero(np.diff(is_shown, prepend=False, append=False)).reshape(-1, 2)
        moved = self._space.project_all(places, self._middle)
        way = super().way
        return "".join(way(moved[first:after]) for first, after in edges)

    def stairs(self) -> list[str]:
        """Return an SVG path for each flight and lift."""
        return [self.outline(one.area) + self.outline(one.lines) for one in mark_storey(self._building, self._storey)]

    def stair_names(self, letter: float) -> list[Lettering]:
        """Return the names of the flights and lifts. ``letter`` is the text's height in picture units."""
        names = []
        for one in mark_storey(self._building, self._storey):
            west, south, east, north = shapely.bounds(one.area).tolist()
            is_upright = north - south > 1.5 * (east - west)
            halves = 0.5 * letter * text_length(one.label), 0.6 * letter
            box = Box(*self.point(one.position), *(halves[::-1] if is_upright else halves))
            names.append(Lettering([one.label], box, is_upright))
        return names


def sheets_of(
    floor: Environment,
    places: Floats,
    long_side: float = LONG_SIDE,
    around_m: float = AROUND_M,
    bounds: tuple[float, float, float, float] | None = None,
) -> list[MapSheet]:
    """Return the sheet of a single floor within ``bounds``, or one for each storey of a building, the highest first."""
    if floor.building is None:
        return [MapSheet(floor, places, long_side, around_m, bounds)]
    return [StoreySheet(floor, storey, places, long_side, around_m) for storey in from_below(floor.building)[::-1]]
