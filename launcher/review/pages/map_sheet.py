"""A part of a map in the units of a picture."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

import numpy as np
import shapely

from launcher.review.pages.label_layout import Box
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.room_labels import find_spaces, fit_labels

AROUND_M: Final = 3.0
"""Default width of the strip of map that is shown around the given positions."""

EDGE_M: Final = 0.3
"""Width of the margin that is shown beyond the edge of the map."""

LONG_SIDE: Final = 320
"""Default length of a picture's longer side, in units of the picture."""

FINEST: Final = 0.25
"""Tolerance with which lines are simplified, in units of a picture. An error of this size is not visible."""

LEAST_LETTER_PX: Final = 9.0
"""Least height of a room's name on a screen."""


class Lettering(NamedTuple):
    """The name of a room, a flight or a lift, and the box in which it stands. An upright name runs upwards."""

    lines: Sequence[str]
    box: Box
    is_upright: bool


class MapSheet:
    """The part of a map around some positions, in the units of a picture, whose y points down.

    Args:
        environment: the map.
        places: the positions, (n, 2) metres; at least one.
        long_side: length of the picture's longer side, in its units.
        around_m: width of the margin of map that is shown around the positions.
        bounds: least x and y, and greatest x and y, of what may be shown, metres. The default is the map's bounds.
    """

    title = ""
    """The name of the storey; empty for a single floor."""

    def __init__(
        self,
        environment: Environment,
        places: Sequence[Sequence[float]] | Floats,
        long_side: float = LONG_SIDE,
        around_m: float = AROUND_M,
        bounds: tuple[float, float, float, float] | None = None,
    ) -> None:
        x0, y0, x1, y1 = bounds or environment.bounds
        west, south = np.min(places, axis=0) - around_m
        east, north = np.max(places, axis=0) + around_m
        self._west = max(west, x0 - EDGE_M)
        self._north = min(north, y1 + EDGE_M)
        self._east = min(east, x1 + EDGE_M)
        self._south = max(south, y0 - EDGE_M)
        across_m = self._east - self._west
        up_m = self._north - self._south
        self.scale = long_side / max(across_m, up_m)
        """Units of the picture per metre."""
        self.width = self.scale * across_m
        self.height = self.scale * up_m

    @property
    def section(self) -> shapely.Polygon:
        """The part of the map that is shown, metres."""
        section: shapely.Polygon = shapely.box(self._west, self._south, self._east, self._north)
        return section

    def point(self, place: Sequence[float] | Floats) -> tuple[float, float]:
        """Return the point of the picture for a position on the map."""
        return self.scale * (place[0] - self._west), self.scale * (self._north - place[1])

    def has(self, _place: Sequence[float] | Floats, /) -> bool:
        """Whether a position belongs in this picture. On a single floor, every position does."""
        return True

    def stairs(self) -> list[str]:
        """Return an SVG path for each flight and lift of a storey. A single floor has none."""
        return []

    def stair_names(self, _letter: float, /) -> list[Lettering]:
        """Return the names of a storey's flights and lifts. A single floor has none."""
        return []

    def place(self, point: tuple[float, float]) -> tuple[float, float]:
        """Return the position on the map for a point of the picture."""
        return self._west + point[0] / self.scale, self._north - point[1] / self.scale

    def line(self, places: Sequence[Sequence[float]] | Floats) -> str:
        """Return a polyline as an SVG path."""
        return "M" + "L".join("{:.1f} {:.1f}".format(*self.point(place)) for place in places)

    def way(self, places: Floats) -> str:
        """Return a long polyline, (n, 2) metres, as an SVG path, without the points that make no visible difference."""
        if len(places) < 2:
            return ""
        simpler = shapely.simplify(shapely.linestrings(places), FINEST / self.scale, preserve_topology=False)
        return self.line(shapely.get_coordinates(simpler))

    def ways(self, pieces: Iterable[Floats]) -> str:
        """Return several long polylines as one SVG path."""
        return "".join(map(self.way, pieces))

    def names(self, environment: Environment, letter: float) -> Iterator[Lettering]:
        """Yield the names that fit into their rooms. ``letter`` is the text's height in picture units."""
        shown = self.section
        rooms = [room for room in environment.rooms if room.polygon.intersects(shown)]
        spaces = find_spaces(rooms, shapely.intersection(environment.polygon, shown)) if rooms else []
        half = 0.5 * self.scale
        for label in fit_labels(spaces, letter / self.scale):
            box = Box(*self.point(label.position), half * label.size_m[0], half * label.size_m[1])
            yield Lettering(label.lines, box, label.is_upright)

    def written(self, environment: Environment, letter: float = 12.0) -> list[Box]:
        """Return the boxes in which the names of rooms, flights and lifts stand, so that labels can avoid them."""
        return [name.box for name in (*self.names(environment, letter), *self.stair_names(letter))]

    def outline(self, shape: shapely.Geometry) -> str:
        """Return the shown part of a shape, metres, as an SVG path: the rings of its polygons, and its lines."""
        beyond_m = 2.0 / self.scale  # so that the stroke of a cut edge is not seen
        shown = shapely.box(
            self._west - beyond_m, self._south - beyond_m, self._east + beyond_m, self._north + beyond_m
        )
        parts = list(shapely.get_parts(shapely.intersection(shapely.simplify(shape, FINEST / self.scale), shown)))
        rings = "".join(f"{self.line(list(ring.coords))}Z" for ring in shapely.get_rings(parts)) if parts else ""
        lines = [part for part in parts if isinstance(part, shapely.LineString) and not part.is_empty]
        return rings + "".join(self.line(list(line.coords)) for line in lines)

    def hatch(self, shape: shapely.Geometry, gap: float, *, is_crossed: bool = False) -> str:
        """Return slanted lines across a shape, metres, as an SVG path. ``gap`` is in units of the picture."""
        up_m = self._north - self._south
        starts = np.arange(self._west - up_m, self._east, gap / self.scale).tolist()
        ends = [(self._south, self._north), (self._north, self._south)] if is_crossed else [(self._south, self._north)]
        slants = (shapely.MultiLineString([[(x, first), (x + up_m, last)] for x in starts]) for first, last in ends)
        return "".join(self.outline(shapely.intersection(lines, shape)) for lines in slants)
