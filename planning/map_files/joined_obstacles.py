"""Makes a map from hand-drawn rings, such as boxes, that touch or overlap each other and the outer wall."""

from __future__ import annotations

from collections.abc import Sequence

import shapely

from planning.arrays import Floats
from planning.environment.environment import Environment
from planning.environment.polygon_validation import (
    InvalidEnvironment,
    RingsMeet,
    name_place,
    name_ring,
    read_simple_rings,
)
from planning.environment.space_parts import NoSpace, find_part
from planning.map_files.floor_polygon import FloorPolygon


def bound_free_space(polygon: FloorPolygon, containing: Floats | None) -> Environment:
    """The free space of a polygon; where its rings meet, the obstacles are joined.

    Args:
        polygon: rings in metres.
        containing: (2,) metres: if obstacles split the space, take the component that holds this point, else the
            largest.

    Raises:
        InvalidEnvironment: a ring is not simple, or a hole lies outside the outer ring.
    """
    try:
        return Environment(
            polygon.outer,
            polygon.holes,
            polygon.name,
            source=polygon.source,
            assumptions=polygon.assumptions,
            unwalled=None if polygon.unwalled is None else bound_free_space(polygon.unwalled, None),
            cut_off=polygon.cut_off,
        )
    except RingsMeet as fault:
        return _join(polygon, containing, str(fault).partition(": ")[0])


def without_see_through(floor: Environment, areas: Sequence[shapely.Polygon], containing: Floats | None) -> Environment:
    """Return a floor with see-through areas (metres, map frame). Areas that overlap the floor become obstacles.

    Raises:
        InvalidEnvironment: the areas cover the whole floor.
    """
    covered = shapely.union_all(areas)
    if floor.polygon.intersection(covered).area > 1e-6:  # a saved map has them cut out already
        try:
            part = find_part(floor.polygon.difference(covered), containing)
        except NoSpace:
            raise InvalidEnvironment('the areas of "see_through" leave no free space: make them smaller') from None
        split = [f"see-through areas split the floor; this part is {part.share:.0%} of it"] if part.rest else []
        floor = Environment(
            part.outer,
            part.holes,
            floor.name,
            source=floor.source,
            assumptions=(*floor.assumptions, *split),
            unwalled=floor.unwalled and without_see_through(floor.unwalled, areas, containing).with_see_through(()),
            cut_off=(*floor.cut_off, *part.rest),
        )
    return floor.with_see_through(areas)


def _join(polygon: FloorPolygon, containing: Floats | None, fault: str) -> Environment:
    """Subtract all holes from the outer ring; ``fault`` says where rings meet."""
    rings = read_simple_rings((polygon.outer, *polygon.holes))
    floor, *holes = (shapely.Polygon(ring) for ring in rings)
    for index, hole in enumerate(holes, start=1):
        if not floor.intersects(hole):
            place = name_place(*rings[index][0])
            raise InvalidEnvironment(
                f"{name_ring(index)} lies outside the outer ring at {place}: delete it or move it inside"
            )

    try:
        part = find_part(floor.difference(shapely.union_all(holes)), containing)
    except NoSpace:
        raise InvalidEnvironment(f"{fault}: together they leave no free space, so make them smaller") from None

    said = f"{fault}: obstacles that meet were joined"
    if part.share < 1:
        said += f", and split the floor; this part is {part.share:.0%} of it"
    return Environment(
        part.outer,
        part.holes,
        polygon.name,
        source=polygon.source,
        assumptions=(*polygon.assumptions, said),
        cut_off=part.rest,
    )
