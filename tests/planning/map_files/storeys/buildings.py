"""What the tests of buildings ask, without the paths and kernels of the product."""

from __future__ import annotations

from pathlib import Path

import shapely

from planning.environment.building_floor import BuildingFloor
from planning.map_files.map_file import read_map
from planning.plane import PITCH_M


def read_building(file: Path, chosen: str = "all") -> BuildingFloor:
    floor = read_map(Path(f"{file}#{chosen}"))
    assert isinstance(floor, BuildingFloor)
    return floor


def storeys_of(floor: BuildingFloor) -> list[tuple[str, float]]:
    return [(storey.name, storey.elevation_m) for storey in floor.building.storeys]


def is_floor(floor: BuildingFloor, x: float, y: float, layer: int) -> bool:
    return bool(shapely.intersects_xy(floor.layers[layer].polygon, x + layer * PITCH_M, y))


def can_walk(floor: BuildingFloor, layer: int, *points: tuple[float, float]) -> bool:
    """Whether a body of 0.5 m gets from each of some points of a layer to the others."""
    places = shapely.MultiPoint([(x + layer * PITCH_M, y) for x, y in points])
    return any(part.covers(places) for part in shapely.get_parts(floor.layers[layer].polygon.buffer(-0.25)))


def can_climb(floor: BuildingFloor, below: tuple[float, float], above: tuple[float, float], number: int = 0) -> bool:
    """Whether that body gets from a point of a flight's lower storey over it to a point of its upper storey."""
    flight = floor.building.flights[number]
    return (
        can_walk(floor, flight.foot, below, flight.path[0])
        and can_walk(floor, len(floor.building.storeys) + number, *flight.path)
        and can_walk(floor, flight.head, flight.path[-1], above)
    )


def said(floor: BuildingFloor) -> str:
    return "\n".join(floor.assumptions)
