"""The doubts that a building file of any format can raise, and the test whether stairs and lifts settle them."""

from __future__ import annotations

from typing import Final

import numpy as np
import shapely

from planning.building import Building
from planning.environment.environment import Environment
from planning.environment.plan_doubts import DoubtKind, PlanDoubt

LEAST_ROOM_M2: Final = 3.0
"""Least area of a left-out part that raises a doubt. A smaller part is a duct or a cupboard."""

_THICKEST_WALL_M: Final = 0.7
_DOOR_M: Final = 0.9
_OVERLAP_M: Final = 0.05
_MARK_M: Final = 0.5
"""Half the width of the mark of a doubt that has no area of its own."""

_KINDS_BY_IMPORTANCE: Final[tuple[DoubtKind, ...]] = (
    "unsupported",
    "element",
    "storey",
    "flight",
    "entrance",
    "drop",
    "lift",
)
"""The kinds of doubts by importance: first those that can make a robot fall or collide. Left-out rooms come last."""


def doubt_at(kind: DoubtKind, shape: shapely.Geometry, detail: str = "") -> PlanDoubt:
    """Return a doubt about an area, or about the surroundings of a line or a point; metres."""
    areas = [it for it in shapely.get_parts(shapely.buffer(shape, 0.0).simplify(0.01)) if it.area > 0.01]
    marked = shapely.MultiPolygon(areas) if areas else shapely.buffer(shape, _MARK_M, quad_segs=2)
    return PlanDoubt(kind, marked, marked.area, detail)


def doubt_storey(floor: Environment) -> PlanDoubt:
    """Return the doubt that no stairs or lift lead to a storey. The doubt is marked where the floor is widest."""
    middle = shapely.get_point(shapely.maximum_inscribed_circle(floor.polygon, 0.1), 0)
    return PlanDoubt("storey", middle.buffer(_MARK_M, quad_segs=2), floor.area)


def with_parts_in_doubt(floor: Environment) -> Environment:
    """Return a map with a doubt about each room that is cut off, and with all doubts sorted by importance."""
    parts = [part for part in floor.cut_off if part.area >= LEAST_ROOM_M2 and not part.buffer(-_DOOR_M / 2).is_empty]
    beside = floor.polygon.buffer(_THICKEST_WALL_M, join_style="mitre") if parts else floor.polygon
    doubts = [*floor.doubts]
    for part in parts:
        door = _find_door(part, floor.polygon, beside)
        doubts.append(doubt_at("apart", part) if door is None else PlanDoubt("door", door, part.area))
    ranks = {kind: rank for rank, kind in enumerate(_KINDS_BY_IMPORTANCE)}
    return floor.with_doubts(sorted(doubts, key=lambda it: (ranks.get(it.kind, len(ranks)), -it.size)))


def _find_door(room: shapely.Polygon, floor: shapely.Polygon, beside: shapely.Geometry) -> shapely.Polygon | None:
    """Return a doorway in the middle of the longest wall between a room and the floor; None without such a wall."""
    lines = shapely.get_parts(shapely.intersection(room.boundary.simplify(0.02), beside))
    corners = [shapely.get_coordinates(line) for line in lines if line.length >= _DOOR_M]
    sides = [side for ring in corners for side in np.stack([ring[:-1], ring[1:]], axis=1)]
    longest = max(sides, key=lambda side: float(np.hypot(*(side[1] - side[0]))), default=None)
    if longest is None or np.hypot(*(longest[1] - longest[0])) < _DOOR_M:
        return None
    across = shapely.shortest_line(shapely.Point(longest.mean(axis=0)), floor)
    if not across.length:
        return None
    start, end = shapely.get_coordinates(across)
    onward = _OVERLAP_M * (end - start) / across.length
    return shapely.LineString([start - onward, end + onward]).buffer(_DOOR_M / 2, cap_style="flat")


def is_settled(doubt: PlanDoubt, building: Building, storey: int) -> bool:
    """Whether a building has the stairs or the lift that a storey's doubt reports as missing; building's frame.

    A group of storeys, such as a flat or a house, may have no connection to the rest of the building. Only the first
    storey of such a group stays in doubt.
    """
    if doubt.kind == "flight":
        return any(storey in (it.foot, it.head) and doubt.shape.intersects(it.outline(-0.1)) for it in building.flights)
    if doubt.kind == "lift":
        return any(
            storey in it.storeys and doubt.shape.intersects(shapely.Polygon(it.outline)) for it in building.lifts
        )
    return doubt.kind == "storey" and (storey == 0 or min(_find_reached(building, storey)) < storey)


def _find_reached(building: Building, start: int) -> set[int]:
    """Return the storeys that can be reached from ``start`` by stairs and lifts."""
    joints = [*({it.foot, it.head} for it in building.flights), *(set(it.storeys) for it in building.lifts)]
    reached = {start}
    for _ in building.storeys:
        reached = reached.union(*(joint for joint in joints if joint & reached))
    return reached
