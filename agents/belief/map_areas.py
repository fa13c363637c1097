"""Converts the map areas of messages into shapes, and applies them to a floor plan."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from functools import lru_cache
from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.environment import Environment
from planning.world.corrected_floor import CorrectedFloor
from protocol.messages import AreaKind, MapArea, Point

ADDS_FLOOR: Final = frozenset({"floor", "opened"})
STOPS_SIGHT: Final = frozenset({"obstacle", "closed"})
STOPS_ONLY_WHEELS: Final = frozenset({"thin", "blocked"})
STOPS_WHEELS: Final = STOPS_SIGHT | STOPS_ONLY_WHEELS
"""The four sets above group the kinds of areas by their effect on the floor."""


@lru_cache(maxsize=4096)
def shape_of(area: MapArea) -> BaseGeometry:
    """Return an area's valid shape, metres, map frame. It is shared, so never pass it to ``shapely.prepare``."""
    return shapely.make_valid(shapely.Polygon(area.outline, area.holes), method="structure", keep_collapsed=False)


def shapes_of(areas: Iterable[MapArea], kinds: Collection[str]) -> tuple[BaseGeometry, ...]:
    """Return the shapes of the areas whose kind is in ``kinds``."""
    return tuple(shape_of(area) for area in areas if area.kind in kinds)


def area_of(kind: AreaKind, polygon: shapely.Polygon, since_s: float = 0.0) -> MapArea:
    """Return a polygon as a map area, rounded to whole millimetres."""
    outline, *holes = (_ring(ring) for ring in shapely.get_rings(polygon))
    return MapArea(kind=kind, outline=outline, holes=tuple(holes), since_s=round(since_s, 3))


def edges_of(area: MapArea) -> Floats:
    """The edges (e, 2, 2) of an area, in the order in which its ``walls`` count them."""
    rings = [np.array(ring) for ring in (area.outline, *area.holes)]
    return np.concatenate([np.stack([ring, np.roll(ring, -1, axis=0)], axis=1) for ring in rings])


def seen_walls(area: MapArea) -> Floats:
    """The edges (w, 2, 2) of an area along which walls were seen."""
    edges = edges_of(area)
    return edges[[number for number in area.walls if number < len(edges)]]


def corrected_floor(plan: Environment, areas: Collection[MapArea]) -> CorrectedFloor:
    """The floor of a plan with these corrections."""
    walls = np.concatenate([np.empty((0, 2, 2)), *(seen_walls(area) for area in areas if area.walls)])
    added, solid, low = (shapes_of(areas, kinds) for kinds in (ADDS_FLOOR, STOPS_SIGHT, STOPS_ONLY_WHEELS))
    if (building := plan.building) is not None:
        solid = (*solid, *building.across_gates(solid))
        low = (*low, *building.across_gates(low))
    if plan.walkable is not None:  # the overlap leaves no hairline of floor along the see-through areas
        low += tuple(shapely.buffer(plan.walkable.see_through, 1e-3, join_style="mitre"))
    closed = shapes_of(areas, {"closed"})
    seen = shapes_of((one for one in areas if not one.since_s), {"obstacle"})
    scanned = tuple(one for one in seen if not any(map(one.intersects, closed)))
    return CorrectedFloor(plan, added, solid, low, walls, shapes_of(areas, {"opened"}), scanned)


def _ring(ring: BaseGeometry) -> tuple[Point, ...]:
    return tuple((x, y) for x, y in shapely.get_coordinates(ring)[:-1].round(3).tolist())
