"""The marks that a picture of one storey shows besides its map: the flights that end on it, and its lifts."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Final, NamedTuple

import numpy as np
import shapely
from shapely.affinity import translate

from planning.arrays import Floats
from planning.building import Building, Flight
from protocol.messages import Point

if TYPE_CHECKING:
    from planning.environment import Environment

TREAD_M: Final = 0.3
"""Distance between two drawn steps."""


class StoreyMark(NamedTuple):
    """A flight or a lift, in metres in the layer of a storey."""

    area: shapely.Geometry
    lines: shapely.Geometry
    """The steps of a flight, or the diagonals of a lift."""
    label: str
    position: Point
    """The position of the label. On a flight, it is near the end on this storey."""


def mark_storey(building: Building, storey: int) -> Iterator[StoreyMark]:
    """The marks of one storey, given its number."""
    origin = building.place((0.0, 0.0), storey)
    for gate in building.gates_of[storey]:
        flight = building.flight_of(gate.flight)
        assert flight is not None
        middle = translate(shapely.LineString(flight.path), *origin)
        area = translate(flight.outline(), *origin)
        steps = shapely.MultiLineString((find_treads(flight) + origin).tolist())
        way, other = ("up", flight.head) if storey == flight.foot else ("down", flight.foot)
        label = f"{way} to {building.storeys[other].name}"
        x, y = middle.interpolate(0.3 if storey == flight.foot else 0.7, normalized=True).coords[0]
        yield StoreyMark(area, steps, label, (x, y))
    for lift in building.lifts:
        if storey in lift.storeys:
            cabin = building.cabins(lift)[lift.storeys.index(storey)]
            corners = shapely.get_coordinates(shapely.oriented_envelope(cabin)).tolist()
            diagonals = shapely.intersection(shapely.MultiLineString([corners[0:3:2], corners[1:4:2]]), cabin)
            yield StoreyMark(cabin, diagonals, lift.kind, building.place(lift.middle, storey))


def find_treads(flight: Flight) -> Floats:
    """Return the ends (n, 2, 2) of a flight's drawn steps, from the foot upwards; metres, building's frame."""
    middle = shapely.LineString(flight.path)
    along_m = np.arange(0.5 * TREAD_M, middle.length - 0.01, TREAD_M)
    at, ahead = (shapely.get_coordinates(shapely.line_interpolate_point(middle, along_m + m)) for m in (0.0, 0.01))
    across = (ahead - at)[:, ::-1] * (-1.0, 1.0) * (0.5 * flight.width_m / 0.01)
    return np.stack([at - across, at + across], axis=1)


def frame_bounds(floor: Environment, building: Building) -> tuple[float, float, float, float]:
    """Least x and y, and greatest x and y, of all layers of a building's floor; metres, building's frame."""
    corners = np.array([building.in_frame(at) for one in floor.layers for at in (one.bounds[:2], one.bounds[2:])])
    west, south = corners.min(axis=0).tolist()
    east, north = corners.max(axis=0).tolist()
    return west, south, east, north


def from_below(building: Building) -> list[int]:
    """The numbers of the storeys, the lowest first."""
    return sorted(range(len(building.storeys)), key=lambda number: building.storeys[number].elevation_m)
