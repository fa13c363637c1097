"""Ranks the rooms in which a person may be. All views show this one answer, which the message ``estimate`` carries.

The person's region says which rooms are possible. If the person wears a ranging tag, the region reaches far behind
walls, and the tracker's particles say which of these rooms are likely. The particles converge more than the ranges
justify, so the areas keep a part of the weight::

    chance(room) = (1 − trust) · share of the region's area + trust · share of the particles
    trust = PARTICLE_TRUST · exp(−age_s / TRUST_FADES_S) / (1 + (whole_m2 / HALF_TRUST_M2)²)

If the person's phone reports their steps, the track's particles alone decide::

    chance(room) = TRACK_TRUST · exp(−radius_m / TRACK_TRUST_FADES_M) · share of the particles

A *place* is a named room, a flight of stairs, or the unnamed floor of one storey.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Final, TypeAlias

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from agents.belief.locating.target_set import fill_rings
from agents.belief.tracking.likely_place import COMPARED, LikelyPlace
from agents.core.wording import space_of
from agents.reporting.agent_in_view import AgentRegion
from planning.arrays import Floats
from planning.environment.named_rooms import Room, room_at
from planning.samples.clouds import find_medoid
from planning.space import Space
from protocol.messages import MOST_LIKELY, LikelyRoom, Point

WALL_M: Final = 0.05
"""A room counts only if the region reaches deeper than this into the room. The outlines of rooms run along or within
walls."""

DOORWAY_M: Final = 0.3
"""Floor within this distance of a named room is its doorway, and does not count as unnamed floor."""

PARTICLE_TRUST = 0.9
"""The weight of the particles in a small region that has just been measured."""

HALF_TRUST_M2 = 70.0
"""The area of a region at which the weight of the particles has halved. In a large region, few radios have measured,
and the particles have settled on one of several explanations."""

TRUST_FADES_S: Final = 10.0
"""Without new ranges, the weight of the particles falls to 1/e in this time."""

TRACK_TRUST: Final = 0.97
"""Greatest sum of the rooms' chances if the track includes steps. The remaining chance is for places that have no
particle."""

TRACK_TRUST_FADES_M: Final = 40.0
"""The radius of a track with steps at which the sum of the rooms' chances has fallen to 1/e."""

_Place: TypeAlias = tuple[str, str, bool]
"""A place: the room's name (empty outside named rooms), the name of the storey or flight, and whether it is a
flight."""


@dataclass(frozen=True, slots=True)
class RankedRooms:
    """A region's best point, rooms and storeys. See these fields in :class:`~protocol.messages.EstimateReport`."""

    center: Point
    likely: tuple[LikelyRoom, ...]
    rooms: tuple[str, ...]
    storeys: tuple[str, ...]


def rank_rooms(region: AgentRegion, rooms: Sequence[Room]) -> RankedRooms:
    """The rooms of a region, sorted by their chances, and the region's best point. O(corners of all rooms).

    Args:
        region: where the person may be.
        rooms: the named rooms of the map, which know their building.
    """
    space = space_of(rooms)
    center = region.center
    if not rooms and space.building is None:
        return RankedRooms(center, (), (), ())

    areas_m2, near = _divide(region.outline, tuple(rooms), space)
    if not areas_m2:
        areas_m2 = {_place_of(room_at(rooms, center), center, space): 1.0}
    whole_m2 = sum(areas_m2.values())
    chances = {place: area_m2 / whole_m2 for place, area_m2 in areas_m2.items()}

    # Mix in the particles, and move the best point into the likeliest place.
    if region.guesses is not None and len(chances) > 1:
        places = _places_of(region.guesses, near, space)
        if counts := Counter(place for place in places if place in chances):
            trust = PARTICLE_TRUST * math.exp(-region.age_s / TRUST_FADES_S) / (1.0 + (whole_m2 / HALF_TRUST_M2) ** 2)
            chances = {at: (1.0 - trust) * one + trust * counts[at] / counts.total() for at, one in chances.items()}
            first = max(chances, key=chances.__getitem__)
            if counts[first] and _places_of(np.array([center]), near, space) != [first]:
                center = _middle_one(region.guesses[[place == first for place in places]])

    ranked = sorted(chances, key=lambda place: -chances[place])
    names = [*dict.fromkeys(name for name, *_ in ranked if name)]
    if not names and space.building is None:
        return RankedRooms(center, (), (), ())
    storeys = region.storeys
    if space.building is not None and storeys:
        storeys = tuple(dict.fromkeys((space.name_storey(center), *storeys)))
    return RankedRooms(
        center,
        tuple(_to_wire(place, chances[place]) for place in ranked[:MOST_LIKELY]),
        (*names, *([""] if names and not all(name for name, *_ in ranked) else [])),
        storeys,
    )


def rank_likely_rooms(place: LikelyPlace, rooms: Sequence[Room]) -> tuple[LikelyPlace, tuple[LikelyRoom, ...]]:
    """The likely position of a person with steps, moved into their likeliest room, and the chances of the rooms.

    Args:
        place: where the track says that the person is.
        rooms: the named rooms of the map, which know their building.
    """
    space = space_of(rooms)
    guesses = place.guesses[:: len(place.guesses) // COMPARED or 1]
    if not rooms and space.building is None:
        return place, ()
    distances_m = shapely.distance([room.polygon for room in rooms], shapely.multipoints(guesses)) if rooms else ()
    near = [room for room, away_m in zip(rooms, distances_m, strict=True) if away_m <= DOORWAY_M]
    near.sort(key=lambda room: room.polygon.area)

    *places, own = _places_of(np.vstack([guesses, place.position]), near, space)
    counts = Counter(places).most_common(MOST_LIKELY)
    trust = TRACK_TRUST * math.exp(-place.radius_m / TRACK_TRUST_FADES_M)
    if own != (first := counts[0][0]):
        place = place.moved_to(_middle_one(guesses[[one == first for one in places]]), space)

    if space.building is None and not any(name for (name, *_), _ in counts):
        return place, ()
    return place, tuple(_to_wire(one, trust * count / len(places)) for one, count in counts)


@lru_cache(maxsize=8)  # each report during a break names the rooms of the same last region
def _divide(
    outline: tuple[tuple[Point, ...], ...], rooms: tuple[Room, ...], space: Space
) -> tuple[Mapping[_Place, float], Sequence[Room]]:
    """The area of a region in each place that it touches, m², and the rooms near the region, the smallest first."""
    if (rest := fill_rings(outline)).is_empty:
        return {}, []
    distances_m = shapely.distance([room.polygon for room in rooms], rest) if rooms else ()
    near = [room for room, away_m in zip(rooms, distances_m, strict=True) if away_m <= DOORWAY_M]
    near.sort(key=lambda room: room.polygon.area)  # where rooms overlap, the smallest one counts
    areas_m2: dict[_Place, float] = {}

    def add(room: Room | None, part: BaseGeometry) -> bool:
        if part.area > 0.0:
            place = _place_of(room, part.bounds[:2], space)
            areas_m2[place] = areas_m2.get(place, 0.0) + part.area
        return bool(part.area > 0.0)

    for room in near:
        if add(room, rest.intersection(_narrowed(room))):
            rest = rest.difference(room.polygon)
    for part in shapely.get_parts(rest.difference(_with_doorways(tuple(near))) if near else rest):
        add(None, part)
    return areas_m2, near


def _place_of(room: Room | None, position: Point, space: Space) -> _Place:
    return "" if room is None else room.name, space.name_level(position), space.is_on_stairs(position)


def _places_of(positions: Floats, near: Sequence[Room], space: Space) -> list[_Place]:
    """The place of each position (n, 2). A doorway counts for the nearer room."""
    names = [""] * len(positions)
    if near:
        distances_m = shapely.distance([[room.polygon] for room in near], shapely.points(positions))
        nearest = zip(distances_m.argmin(axis=0), distances_m.min(axis=0), strict=True)
        names = [near[row].name if away_m <= DOORWAY_M else "" for row, away_m in nearest]
    return [
        *zip(names, map(space.name_level, positions.tolist()), space.are_on_stairs(positions).tolist(), strict=True)
    ]


def _middle_one(positions: Floats) -> Point:
    """The medoid of some positions (n, 2): the position with the least sum of distances to the others."""
    x, y = positions[find_medoid(positions, takes_roots=False)].tolist()
    return x, y


def _to_wire(place: _Place, chance: float) -> LikelyRoom:
    """A place and its chance as a part of a message. The chance is rounded down."""
    name, level, is_flight = place
    chance = math.floor(1e3 * chance + 1e-9) / 1e3  # only a certain place has the chance 1
    if is_flight:
        return LikelyRoom(name=level, chance=chance, is_flight=True)
    return LikelyRoom(name=name, chance=chance, storey=level)


@lru_cache(maxsize=1024)
def _narrowed(room: Room) -> shapely.Geometry:
    return room.polygon.buffer(-WALL_M, quad_segs=1)


@lru_cache(maxsize=64)
def _with_doorways(rooms: tuple[Room, ...]) -> shapely.Geometry:
    return shapely.union_all([room.polygon.buffer(DOORWAY_M, join_style="mitre") for room in rooms])
