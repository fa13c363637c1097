"""Where a recording draws a position. The storeys of a building lie side by side, each in a panel of its own."""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from functools import lru_cache
from itertools import pairwise
from typing import Final, TypeAlias

import numpy as np

from agents.peer.recording.storey_marks import frame_bounds, from_below
from planning.arrays import Floats
from planning.environment import Environment
from planning.plane import PITCH_M
from protocol.messages import Point

Line: TypeAlias = Sequence[Point] | Floats

GAP: Final = 0.12
"""Between two panels, as a share of the longer side of one."""

VIEW_SHAPE: Final = 1.6
"""The width of the view of the map, for each unit of its height."""


class Panels:
    """The drawing of a single floor, in which everything is where the map has it."""

    def point(self, position: Point) -> Point:
        """Where a position is drawn, metres."""
        return position

    def ways(self, lines: Iterable[Sequence[Point]]) -> list[Sequence[Point]]:
        """How paths and links are drawn. Those with fewer than two points are left out."""
        return [line for line in lines if len(line) > 1]

    def shapes(self, lines: Sequence[Line]) -> Sequence[Line]:
        """How outlines are drawn, each of which lies in one layer."""
        return lines


class StoreyPanels(Panels):
    """The drawing of a building. The lowest storey is where its map has it; the others follow to the right and upwards.

    Whoever is on a flight is drawn on the storey at its nearer end.

    Args:
        floor: of a building.
    """

    def __init__(self, floor: Environment) -> None:
        assert floor.building is not None
        self.building = building = floor.building
        west, south, east, north = frame_bounds(floor, building)
        gap_m, count = GAP * max(east - west, north - south), len(building.storeys)
        across_m, up_m = east - west + gap_m, north - south + gap_m
        columns = min(range(1, count + 1), key=lambda n: max(n * across_m / VIEW_SHAPE, math.ceil(count / n) * up_m))
        self._offsets_m = {
            storey: (rank % columns * across_m, rank // columns * up_m)
            for rank, storey in enumerate(from_below(building))
        }
        self.bounds = west, south, west + columns * across_m - gap_m, south + math.ceil(count / columns) * up_m
        """Least x and y, and greatest x and y, of all panels with their titles, metres."""
        self.titles = {
            one.name: (0.5 * (west + east) + self._offsets_m[k][0], north + 0.7 * gap_m + self._offsets_m[k][1])
            for k, one in enumerate(building.storeys)
        }
        """The name of each storey → where it is written."""
        self._on_flight = lru_cache(maxsize=4096)(building.storey_of)

    def point(self, position: Point) -> Point:
        """In the panel of its storey."""
        return self._on(self._storey_of(position), position)

    def _storey_of(self, position: Point) -> int:
        """To a quarter of a metre on a flight, where finding it takes longer than all the drawing."""
        if self.building.flight_of(layer := self.building.layer_of(position)) is None:
            return layer
        return self._on_flight((round(4.0 * position[0]) / 4.0, round(4.0 * position[1]) / 4.0))

    def _on(self, storey: int, position: Point) -> Point:
        """The place in the panel of a storey that lies above or below a position, metres."""
        (x, y), (u, v) = self.building.in_frame(position), self._offsets_m[storey]
        return float(x + u), float(y + v)

    def ways(self, lines: Iterable[Sequence[Point]]) -> list[Sequence[Point]]:
        """A step from one storey to another is drawn in the panels of both, as seen from above."""
        drawn: list[Sequence[Point]] = []
        for line in super().ways(lines):
            storeys = [self._storey_of(point) for point in line]
            drawn.append(piece := [self._on(storeys[0], line[0])])
            for (start, before), (end, storey) in pairwise(zip(line, storeys, strict=True)):
                if storey != before:
                    piece.append(self._on(before, end))
                    drawn.append(piece := [self._on(storey, start)])
                piece.append(self._on(storey, end))
        return drawn

    def shapes(self, lines: Sequence[Line]) -> Sequence[Line]:
        """One on a flight is drawn in the panels at both its ends."""
        drawn: list[Line] = []
        for line in lines:
            layer = self.building.layer_of((line[0][0], line[0][1]))
            flight = self.building.flight_of(layer)
            for storey in (layer,) if flight is None else (flight.foot, flight.head):
                u, v = self._offsets_m[storey]
                drawn.append(np.add(line, (u - layer * PITCH_M, v)))
        return drawn


def panels_of(floor: Environment) -> Panels:
    """How a map is drawn."""
    return Panels() if floor.building is None else StoreyPanels(floor)
