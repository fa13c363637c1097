"""A part of a map in the units of a picture."""

from __future__ import annotations

import base64
from collections.abc import Iterable, Sequence
from html import escape
from typing import Final

import numpy as np
import shapely

from launcher.review.pages.label_layout import Box
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.room_labels import RoomLabel, find_spaces, fit_labels
from planning.map_files.pictures.underlay import underlay_as_webp
from planning.map_files.text_file import UnreadableMap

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
        self._scale = long_side / max(across_m, up_m)
        self.width = self._scale * across_m
        self.height = self._scale * up_m

    def point(self, place: Sequence[float] | Floats) -> tuple[float, float]:
        """Return the point of the picture for a position on the map."""
        return self._scale * (place[0] - self._west), self._scale * (self._north - place[1])

    def has(self, _place: Sequence[float] | Floats, /) -> bool:
        """Whether a position belongs in this picture. On a single floor, every position does."""
        return True

    def heading(self) -> str:
        """Return the heading above the picture: the name of its storey, if it has one."""
        return f"<h4>Storey <bdi>{escape(self.title)}</bdi></h4>" if self.title else ""

    def frame(self, parts: Iterable[str], kind: str, label: str, letter: float = 12.0, below: float = 0.0) -> str:
        """Return the HTML of a whole picture. It scrolls on a screen that is too small for the names of its rooms.

        Args:
            parts: the picture's SVG elements.
            kind: the picture's CSS classes.
            label: the picture's text for screen readers.
            letter: height of the names, in units of the picture.
            below: height of a further strip below the map, in units of the picture.
        """
        height = self.height + below
        least_scale = LEAST_LETTER_PX / letter
        size = f"min-width:{least_scale * self.width:.0f}px;min-height:{least_scale * height:.0f}px"
        return (
            f'<div class="wide"><svg class="{kind}" viewBox="0 0 {self.width:.0f} {height:.0f}" style="{size}" '
            f'role="img" aria-label="{escape(label)}">{"".join(parts)}</svg></div>'
        )

    def stairs(self, _letter: float = 12.0, /) -> str:
        """Return the SVG of a storey's flights and lifts, to be drawn after the floor. A single floor has none."""
        return ""

    def place(self, point: tuple[float, float]) -> tuple[float, float]:
        """Return the position on the map for a point of the picture."""
        return self._west + point[0] / self._scale, self._north - point[1] / self._scale

    def line(self, places: Sequence[Sequence[float]] | Floats) -> str:
        """Return a polyline as an SVG path."""
        return "M" + "L".join("{:.1f} {:.1f}".format(*self.point(place)) for place in places)

    def way(self, places: Floats) -> str:
        """Return a long polyline, (n, 2) metres, as an SVG path, without the points that make no visible difference."""
        if len(places) < 2:
            return ""
        simpler = shapely.simplify(shapely.linestrings(places), FINEST / self._scale, preserve_topology=False)
        return self.line(shapely.get_coordinates(simpler))

    def circle(self, place: Sequence[float] | Floats, radius_m: float) -> str:
        """Return the attributes of an SVG circle around a position."""
        x, y = self.point(place)
        return f'cx="{x:.1f}" cy="{y:.1f}" r="{self._scale * radius_m:.1f}"'

    def floor(self, environment: Environment) -> str:
        """Return the SVG of the shown floor and its walls. No wall is drawn where the picture cuts the floor off."""
        shown = shapely.box(self._west, self._south, self._east, self._north)
        free = shapely.simplify(environment.polygon, FINEST / self._scale)
        floors = [part for part in _parts(free, shown) if isinstance(part, shapely.Polygon)]
        rings = [ring for floor in floors for ring in (floor.exterior, *floor.interiors)]
        walls = [part for part in _parts(free.boundary, shown) if isinstance(part, shapely.LineString)]
        ground = "".join(f"{self.line(list(ring.coords))}Z" for ring in rings)
        lines = "".join(self.line(list(wall.coords)) for wall in walls)
        return f'<path class="floor" fill-rule="evenodd" d="{ground}"/><path class="wall" d="{lines}"/>'

    def plan(self, environment: Environment) -> str:
        """Return the SVG of the original plan, to be drawn before the floor; empty without a readable picture.

        The floor that is drawn over the plan is translucent. The SVG holds the whole picture, so a page should include
        it only once.
        """
        if environment.plan is None:
            return ""
        try:
            picture = base64.b64encode(underlay_as_webp(environment.plan)).decode()
        except UnreadableMap:
            return ""
        west, south, east, north = environment.plan.bounds
        x0, y0 = self.point((west, north))
        x1, y1 = self.point((east, south))
        return (
            f'<image class="plan" x="{x0:.1f}" y="{y0:.1f}" width="{x1 - x0:.1f}" height="{y1 - y0:.1f}" '
            f'preserveAspectRatio="none" href="data:image/webp;base64,{picture}"/>'
        )

    def names(self, environment: Environment, letter: float = 12.0) -> str:
        """Return the SVG of the names that fit into their rooms. ``letter`` is the text's height in picture units."""
        texts = []
        for label in self._room_labels(environment, letter):
            x, y = self.point(label.position)
            turn = f' transform="rotate(-90 {x:.1f} {y:.1f})"' if label.is_upright else ""
            for row, line in enumerate(label.lines):
                down = 1.2 * letter * (row - (len(label.lines) - 1) / 2)
                texts.append(
                    f'<text x="{x:.1f}" y="{y + down:.1f}" style="font-size:{letter:g}px"{turn}>{escape(line)}</text>'
                )
        return f'<g class="rooms">{"".join(texts)}</g>' if texts else ""

    def written(self, environment: Environment, letter: float = 12.0) -> list[Box]:
        """Return the boxes in which :meth:`names` and :meth:`stairs` write, so that other labels can avoid them."""
        labels = self._room_labels(environment, letter)
        half = 0.5 * self._scale
        return [Box(*self.point(one.position), half * one.size_m[0], half * one.size_m[1]) for one in labels]

    def _room_labels(self, environment: Environment, letter: float) -> list[RoomLabel]:
        shown = shapely.box(self._west, self._south, self._east, self._north)
        rooms = [room for room in environment.rooms if room.polygon.intersects(shown)]
        spaces = find_spaces(rooms, shapely.intersection(environment.polygon, shown)) if rooms else []
        return [*fit_labels(spaces, letter / self._scale)]

    def outline(self, shape: shapely.Geometry) -> str:
        """Return the shown part of a shape, metres, as an SVG path: the rings of its polygons, and its lines."""
        beyond_m = 2.0 / self._scale  # so that the stroke of a cut edge is not seen
        shown = shapely.box(
            self._west - beyond_m, self._south - beyond_m, self._east + beyond_m, self._north + beyond_m
        )
        parts = _parts(shapely.simplify(shape, FINEST / self._scale), shown)
        rings = "".join(f"{self.line(list(ring.coords))}Z" for ring in shapely.get_rings(parts)) if parts else ""
        lines = [part for part in parts if isinstance(part, shapely.LineString) and not part.is_empty]
        return rings + "".join(self.line(list(line.coords)) for line in lines)

    def hatch(self, shape: shapely.Geometry, gap: float) -> str:
        """Return slanted lines across a shape, metres, as an SVG path. ``gap`` is in units of the picture."""
        up_m = self._north - self._south
        starts = np.arange(self._west - up_m, self._east, gap / self._scale).tolist()
        lines = shapely.MultiLineString([[(x, self._south), (x + up_m, self._north)] for x in starts])
        return self.outline(shapely.intersection(lines, shape))


def _parts(whole: shapely.Geometry, shown: shapely.Polygon) -> list[shapely.Geometry]:
    return list(shapely.get_parts(shapely.intersection(whole, shown)))
