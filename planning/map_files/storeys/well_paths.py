"""Searches a stairwell of any shape for flights from a door on one level to a door on the next.

Each door gets a square landing. A flight runs from one landing to the other, parallel or at right angles to the well's
longest wall. Its centre line follows a grid of lines that lie half a flight's width from the walls (a Hanan grid).
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import product
from typing import Final, NamedTuple

import numpy as np
import shapely
from shapely.affinity import rotate
from shapely.geometry.base import BaseGeometry

from planning.building import Position
from planning.map_files.storeys.flight_lines import BETWEEN_LEGS_M, make_flight
from planning.map_files.storeys.joints import STRAIGHT_M
from planning.map_files.storeys.shafts import WALL_M, Shaft
from planning.map_files.storeys.shown_joints import Fit

SIDE_M: Final = 0.1
"""Gap between a flight and the outline of its well."""

_WIDTHS_M: Final = (1.2, 0.9, 0.7)
_SHORTEST_M = 3.0
"""Least length of a flight. A shorter flight can hardly climb a whole storey."""
_USUAL_M = 5.0
"""Usual least length of a flight. Shorter flights are tried last."""
_MOST_TURNS: Final = 3
_MOST_LINES: Final = 10
"""Greatest number of grid lines in one direction. A well with more lines is round or ragged, so its shape does not show
where the steps run."""
_MOST_DOORS: Final = 4
_MOST_FITS: Final = 5
"""Greatest number of flights that are tried for each width."""
_ASKEW_M: Final = 0.08
"""Greatest deviation of a hand-drawn wall from a straight line."""


class _Landing(NamedTuple):
    middle: Position
    """The centre of the landing; metres, frame of the well."""
    floor: list[shapely.Geometry]
    """The floor of the landing, with its doorway; building's frame."""


def search_well(well: BaseGeometry, lower: Shaft, upper: Shaft) -> Iterator[Fit]:
    """The flights through a well, the likeliest first: wide, long enough for a storey, and with few turns."""
    if not isinstance(well, shapely.Polygon):
        return
    sides = np.diff(shapely.get_coordinates(well.exterior.simplify(_ASKEW_M)), axis=0)
    angle_deg = math.degrees(math.atan2(*sides[np.hypot(*sides.T).argmax()][::-1]))
    for width_m in _WIDTHS_M:
        yield from _Search(well, angle_deg, width_m).find_fits(lower, upper)


class _Search:
    """The search for flights of one width. The well's frame is the building's, turned by some degrees."""

    def __init__(self, well: shapely.Polygon, angle_deg: float, width_m: float) -> None:
        self._well = well
        self._angle_deg = angle_deg
        self._width_m = width_m
        self._half_m = 0.5 * width_m + SIDE_M
        self._core = rotate(well, -angle_deg, (0, 0)).buffer(-self._half_m, join_style="mitre").simplify(_ASKEW_M)
        room = self._core.buffer(_ASKEW_M + SIDE_M / 2, join_style="mitre")
        self._is_free = cache(lambda start, end: room.covers(shapely.LineString([start, end])))

    def find_fits(self, lower: Shaft, upper: Shaft) -> list[Fit]:
        """Return the best flight for each combination of start and end direction between two landings."""
        found = []
        for foot, head in product(self._find_landings(lower), self._find_landings(upper)):
            corners = np.array([foot.middle, head.middle, *shapely.get_coordinates(self._core)])
            lines = [_thin_out(corners[:, axis].tolist()) for axis in (0, 1)]
            if max(map(len, lines)) > _MOST_LINES:
                return []
            x, y = (min(own, key=lambda it: abs(it - at)) for own, at in zip(lines, head.middle, strict=True))
            for axis in (0, 1):
                paths = filter(None, map(self._trim, self._walk([foot.middle], axis, (x, y), lines)))
                found += [(path, foot, head) for path in paths]
        found.sort(key=lambda it: (it[0].length < _USUAL_M, len(it[0].coords), it[0].length))
        fits: dict[tuple[Position, Position], Fit] = {}
        for path, foot, head in found:
            flight = make_flight(shapely.get_coordinates(self._to_building(path)), self._width_m)
            fits.setdefault((flight.path[0], flight.path[-1]), Fit(flight, (foot.floor, head.floor)))
        return [*fits.values()][:_MOST_FITS]

    def _find_landings(self, shaft: Shaft) -> Iterator[_Landing]:
        inside = self._well.buffer(-WALL_M, join_style="mitre")
        for door in shapely.get_parts(shaft.entrances)[:_MOST_DOORS] if not self._core.is_empty else ():
            sill = door.interpolate(0.5, normalized=True)
            reach = shapely.shortest_line(rotate(sill, -self._angle_deg, (0, 0)), self._core)
            if reach.length <= 1.5 * self._half_m:
                x, y = reach.coords[1]
                square = self._to_building(shapely.Point(x, y).buffer(self._half_m, cap_style="square"))
                yield _Landing((x, y), [square.intersection(inside), *shaft.doorways(sill.buffer(self._half_m))])

    def _walk(
        self, path: list[Position], axis: int, goal: Position, lines: Sequence[Sequence[float]]
    ) -> Iterator[list[Position]]:
        """Yield the paths to a goal that continue ``path``, with their next leg along ``axis``."""
        x, y = path[-1]
        for value in lines[axis]:
            point = (x, value) if axis else (value, y)
            if point != path[-1] and self._is_free(path[-1], point):
                if point == goal:
                    yield [*path, point]
                elif len(path) <= _MOST_TURNS:
                    yield from self._walk([*path, point], 1 - axis, goal, lines)

    def _trim(self, points: list[Position]) -> shapely.LineString | None:
        """Return the part of a path between its landings; None if a flight on it would be short, or would collide."""
        path = np.array(points)
        inward = path[[1, -2]] - path[[0, -1]]
        legs_m = np.hypot(*inward.T)
        path[[0, -1]] += inward * (self._half_m / legs_m)[:, None]
        line = shapely.LineString(path)
        if legs_m.min() < self._half_m + STRAIGHT_M + 0.5 * self._width_m or line.length < _SHORTEST_M:
            return None
        between_m = np.hypot(*np.diff(path[1:-1], axis=0).T)
        if (between_m < self._width_m + BETWEEN_LEGS_M).any() or not line.is_simple:
            return None
        landings = shapely.buffer(shapely.points([points[0], points[-1]]), self._half_m - 0.01, cap_style="square")
        steps = line.buffer(0.5 * self._width_m, cap_style="flat", join_style="mitre")
        return None if shapely.intersects(steps, landings).any() else line

    def _to_building(self, shape: BaseGeometry) -> BaseGeometry:
        return rotate(shape, self._angle_deg, (0, 0))


def _thin_out(values: Sequence[float]) -> list[float]:
    """Some values without those that are about the same as an earlier one."""
    kept: list[float] = []
    for value in values:
        if all(abs(value - it) > _ASKEW_M for it in kept):
            kept.append(value)
    return kept
