"""One storey of a building in the units of a picture, with its stairs and lifts."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from html import escape

import numpy as np
import shapely

from agents.reporting.recording.storey_marks import frame_bounds, from_below, mark_storey
from launcher.review.pages.label_layout import Box
from launcher.review.pages.map_sheet import AROUND_M, LONG_SIDE, MapSheet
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

    def stairs(self, letter: float = 12.0) -> str:
        """Return the SVG of the flights and lifts, with labels of height ``letter`` in units of the picture."""
        marks = [*mark_storey(self._building, self._storey)]
        shapes = (f'<path class="steps" d="{self.outline(one.area)}{self.outline(one.lines)}"/>' for one in marks)
        labels = []
        for text, (x, y, _, _), is_upright in self._stair_labels(letter):
            turn = f' transform="rotate(-90 {x:.1f} {y:.1f})"' if is_upright else ""
            labels.append(f'<text x="{x:.1f}" y="{y:.1f}" style="font-size:{letter:g}px"{turn}>{escape(text)}</text>')
        return f'{"".join(shapes)}<g class="rooms">{"".join(labels)}</g>'

    def written(self, environment: Environment, letter: float = 12.0) -> list[Box]:
        """Return the boxes in which the names of rooms, flights and lifts stand."""
        return [*super().written(environment, letter), *(box for _, box, _ in self._stair_labels(letter))]

    def _stair_labels(self, letter: float) -> Iterator[tuple[str, Box, bool]]:
        """Yield the label of each flight and lift, its box, and whether the text runs upwards."""
        for one in mark_storey(self._building, self._storey):
            west, south, east, north = shapely.bounds(one.area).tolist()
            is_upright = north - south > 1.5 * (east - west)
            halves = 0.5 * letter * text_length(one.label), 0.6 * letter
            yield one.label, Box(*self.point(one.position), *(halves[::-1] if is_upright else halves)), is_upright


def sheets_of(
    floor: Environment, places: Floats, long_side: float = LONG_SIDE, around_m: float = AROUND_M
) -> Iterator[StoreySheet]:
    """Return a sheet for each storey of a building, the highest first, around positions (n, 2) of the plane."""
    assert floor.building is not None
    return (StoreySheet(floor, storey, places, long_side, around_m) for storey in from_below(floor.building)[::-1])
