"""Where a person is for certain, as a disc with the rooms that the region touches, and in words."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Final

import shapely

from planning.building import Building
from planning.environment.named_rooms import Room, room_at
from planning.plane import beside, step_m
from protocol.messages import EstimateReport, Point

WALL_M: Final = 0.05
"""A region that reaches no deeper into a room does not touch it. The outlines of rooms run along or within walls."""

DOORWAY_M: Final = 0.3
"""Floor that is this near to a named room is its doorway, and no place of its own."""

NEAR_M: Final = 1.0
"""A person who can have walked farther since the estimate may have left its rooms."""

MOST_NAMED: Final = 4
"""Greatest number of rooms, or of storeys, in a text. With more, it names one fewer and counts the others."""


@dataclass(frozen=True, slots=True)
class PersonDisc:
    """A disc that contains the team's whole estimate of where the person is. Metres, map frame.

    In a building, the centre is a position of the plane, and the disc contains the estimate as seen from above.
    """

    center: Point
    radius_m: float
    rooms: tuple[str, ...] = ()
    """As in the estimate."""
    walked_m: float = 0.0
    """The part of the radius that the person can have walked since the estimate."""
    storeys: tuple[str, ...] = ()
    """As in the estimate; none on a single floor."""
    flight: str = ""
    """The name of the flight on which the whole estimate lies, if it does."""
    middle_x_m: float = 0.0
    """Of the building, in its own frame. It tells the layer of the centre."""

    @property
    def in_frame(self) -> Point:
        """The centre in the building's frame."""
        return beside(self.center, (self.middle_x_m, 0.0)) if self.storeys else self.center


def rooms_touched(center: Point, outline: Sequence[Sequence[Point]], rooms: Sequence[Room]) -> tuple[str, ...]:
    """The ``rooms`` of an estimate with this centre and outline: metres, map frame. O(corners of all rooms)."""
    rings = [shapely.LinearRing(ring) for ring in outline if len(ring) > 2] if rooms else []
    areas_m2: dict[str, float] = {}
    if rings:
        rest = shapely.build_area(shapely.union_all(rings))
        distances_m = shapely.distance([room.polygon for room in rooms], rest)
        near = [room for room, away_m in zip(rooms, distances_m, strict=True) if away_m <= DOORWAY_M]
        for room in sorted(near, key=lambda room: room.polygon.area):  # where rooms overlap, the smallest one counts
            if (area_m2 := rest.intersection(_narrowed(room)).area) > 0.0:
                areas_m2[room.name] = areas_m2.get(room.name, 0.0) + area_m2
                rest = rest.difference(room.polygon)
        if areas_m2 and not rest.is_empty:
            beside = _with_doorways(tuple(near))
            areas_m2 |= {} if shapely.covers(beside, rest) else {"": 0.0}
    if not areas_m2 and (holder := room_at(rooms, center)) is not None:
        return (holder.name,)
    return tuple(sorted(areas_m2, key=lambda name: -areas_m2[name]))


@lru_cache(maxsize=1024)
def _narrowed(room: Room) -> shapely.Geometry:
    return room.polygon.buffer(-WALL_M, quad_segs=1)


@lru_cache(maxsize=64)
def _with_doorways(rooms: tuple[Room, ...]) -> shapely.Geometry:
    return shapely.union_all([room.polygon.buffer(DOORWAY_M, join_style="mitre") for room in rooms])


def reach_m(center: Point, outline: Sequence[Sequence[Point]], *, has_layers: bool = True) -> float:
    """The distance from a point to the farthest corner of a region, as seen from above; 0 without an outline.

    ``has_layers`` is False for a single floor, which may be wider than the layers of a building are apart.
    """
    distance_m = step_m if has_layers else math.dist
    return max((distance_m(center, corner) for ring in outline for corner in ring), default=0.0)


def enclose(
    center: Point,
    outline: Sequence[Sequence[Point]],
    rooms: tuple[str, ...],
    storeys: tuple[str, ...],
    building: Building | None,
    walked_m: float = 0.0,
) -> PersonDisc:
    """The disc around a region, wider by what the person can have walked. The other arguments are an estimate's."""
    radius_m = reach_m(center, outline, has_layers=bool(storeys)) + walked_m
    if building is None:
        return PersonDisc(center, radius_m, rooms, walked_m, storeys)
    layer = building.layer_of(center)
    is_on_flight = building.flight_of(layer) and all(building.layer_of(ring[0]) == layer for ring in outline)
    flight = building.name_layer(layer) if is_on_flight else ""
    return PersonDisc(center, radius_m, rooms, walked_m, storeys, flight, building.middle_x_m)


def disc_around(
    estimate: EstimateReport, speed_m_s: float, later_s: float, building: Building | None = None
) -> PersonDisc | None:
    """The disc that contains the person some time after an estimate; None if the team has not found the person.

    Args:
        estimate: the team's report.
        speed_m_s: the person's greatest speed.
        later_s: time since the report; negative for a moment before it.
        building: of an estimate that names storeys. Without it, no flight is named, and the building is taken to lie
            within 500 m of the origin of its frame.
    """
    if (center := estimate.center) is None:
        return None
    # The team lets a region grow until it reports it, but not an announced position.
    walked_m = speed_m_s * abs(later_s + (0.0 if estimate.outline else estimate.age_s or 0.0))
    return enclose(center, estimate.outline, estimate.rooms, estimate.storeys, building, walked_m)


def describe_disc(disc: PersonDisc | None) -> str:
    """Such as "in Office 3 or Lab, within 1.3 m of (12.1, 4.0)". Rounding keeps the bound.

    In a building, "on storey first, " comes before that, or "on storey first or second, " if the team is not sure.
    The console's ``whereabouts.js`` has the same words.
    """
    if disc is None:
        return "at an unknown position"
    center, is_old, parts = disc.in_frame, disc.walked_m > NEAR_M, []
    if disc.storeys:
        layer = f"the {disc.flight}" if disc.flight else f"storey {_either(disc.storeys, 'storeys')}"
        parts.append(f"{'last on' if is_old else 'on'} {layer}")
    if disc.rooms:
        rooms = _either([name or "an unnamed area" for name in disc.rooms], "rooms")
        parts.append(f"{'in or near' if is_old else 'in'} {rooms}")
    x, y = (round(value, 1) + 0.0 for value in center)
    bound_m = max(math.ceil(10.0 * (disc.radius_m + math.dist(center, (x, y))) - 1e-9), 1) / 10.0
    return ", ".join([*parts, f"within {bound_m:.1f} m of ({x:.1f}, {y:.1f})"])


def _either(names: Sequence[str], plural: str) -> str:
    if len(names) > MOST_NAMED:
        names = [*names[: MOST_NAMED - 1], f"{len(names) - MOST_NAMED + 1} other {plural}"]
    return " or ".join(filter(None, (", ".join(names[:-1]), names[-1])))
