"""Finds the heights at which a model has floors. The geometry decides, and the model's storeys give the names.

A room lies at the height of the slab that it stands on, even if the model assigns the room to another storey. A slab
without rooms is a level only if stairs or doors lead onto it. This rule excludes roofs and foundations.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple

import shapely
from shapely.geometry.base import BaseGeometry

from planning.building_limits import MOST_STOREYS
from planning.map_files.ifc.elements import Element, Structure
from planning.map_files.ifc.meshes import Deck, find_decks, footprint

STEP_M: Final = 0.3
"""Slabs, rooms and the sills of doors that are this near to the elevation of a level belong to its floor."""

HALL_M2: Final = 20.0
"""Least area of a slab between two storeys that counts as a level. A smaller slab is a landing."""

_LEAST_ROOMS_M2: Final = 10.0
"""Least total area of rooms between two storeys for which a level is added."""
_LEAST_SLAB_M2: Final = 4.0
_UNDER_M = 0.6
"""Greatest depth of a slab under its room. Models often omit the layers of flooring on top of a slab."""

_WITHIN_M = 1.0
"""Greatest height of a slab above the bottom of its room."""
_FLAT_M: Final = 0.02


class Room(NamedTuple):
    """A space as seen from above. Metres, frame of the model."""

    name: str
    storey: str
    """The name of the storey that holds the space in the model."""
    shape: BaseGeometry
    height_m: float
    slab_m: float
    """The height of the slab that carries most of the room, or else the room's own height."""


@dataclass
class ModelLevel:
    """A floor of a model."""

    name: str
    elevation_m: float
    above_ground_m: float
    rooms: list[Room] = field(default_factory=list)
    strays: list[Room] = field(default_factory=list)
    """Rooms that lie at other heights, but do not form a level of their own."""
    is_stated: bool = True
    """Whether the level has the name of a storey of the model."""


class Levels:
    """The floors of a model.

    Args:
        structure: the structure of the model, which has at least one storey.
        treads: the treads of each staircase, from the lowest up.

    Attributes:
        decks: the tops of all slabs and roofs.
        found: the levels, by name.
    """

    def __init__(self, structure: Structure, treads: Sequence[Sequence[Deck]]) -> None:
        self._storeys = structure.storeys
        slabs, roofs = (_find_tops(elements) for elements in (structure.slabs, structure.roofs))
        self.decks = [deck for _, deck in (*slabs, *roofs)]
        self.found: dict[str, ModelLevel] = {}

        # Storeys at whose height rooms lie become levels.
        rooms = [self._stand(space) for space in structure.spaces]
        strays = [room for room in rooms if not self._add_to_storey(room)]

        # A storey without rooms becomes a level too, if doors or stairs lead onto its slabs.
        steps = [tread for stairs in treads for tread in stairs]
        for name, storey in sorted(self._storeys.items(), key=lambda it: not it[1].has_doors):
            here = [(own, it) for own, it in (*slabs, *roofs) if abs(it.height_m - storey.elevation_m) <= STEP_M]
            here = [(own, it) for own, it in here if all(room.slab_m != it.height_m for room in strays)]
            is_used = storey.has_doors or any(_meets(deck, steps) for _, deck in here)
            is_used &= not rooms or len(self.found) != MOST_STOREYS
            is_used |= not rooms and any(own == name for own, _ in here)
            if is_used and sum(it.shape.area for _, it in here) >= _LEAST_SLAB_M2 and not self.at(storey.elevation_m):
                self.found[name] = ModelLevel(name, storey.elevation_m, storey.above_ground_m)

        # The remaining rooms and the large slabs may form levels between the storeys.
        strays = self._add_rooms(strays)
        ends = [tread for stairs in treads for tread in (*stairs[:1], *stairs[-1:])]
        for own, deck in sorted(slabs, key=lambda it: -it[1].shape.area):
            is_level_missing = own in self._storeys and own not in self.found and self._storeys[own].has_doors
            is_used = is_level_missing or not self.found or _meets(deck, ends)
            if is_used and deck.shape.area >= HALL_M2 and not self._is_taken(deck):
                self._add_level(own, deck.height_m)

        for room in strays if self.found else ():
            nearest = min(self.found.values(), key=lambda it: abs(it.elevation_m - room.height_m))
            (nearest.rooms if abs(nearest.elevation_m - room.height_m) <= STEP_M else nearest.strays).append(room)

    def at(self, height_m: float, within_m: float = STEP_M) -> list[ModelLevel]:
        """The levels that are within ``within_m`` of a height, the nearest first."""
        near = (level for level in self.found.values() if abs(level.elevation_m - height_m) <= within_m)
        return sorted(near, key=lambda level: abs(level.elevation_m - height_m))

    def ground_of(self, level: ModelLevel) -> BaseGeometry:
        """The rooms and the slabs of a level."""
        slabs = (deck.shape for deck in self.decks if abs(deck.height_m - level.elevation_m) <= STEP_M)
        return shapely.union_all([*(room.shape for room in level.rooms), *slabs])

    def _is_taken(self, deck: Deck) -> bool:
        """Whether a deck belongs to a level, or carries a room of some level."""
        rooms = (room for level in self.found.values() for room in level.rooms)
        return bool(self.at(deck.height_m)) or any(abs(room.slab_m - deck.height_m) <= _FLAT_M for room in rooms)

    def _stand(self, space: Element) -> Room:
        shape = footprint(space.mesh)
        bottom_m = float(space.mesh[..., 2].min())
        near = [deck for deck in self.decks if -_UNDER_M <= deck.height_m - bottom_m <= _WITHIN_M]
        near = [deck for deck in near if deck.shape.intersects(shape)]
        for deck in sorted(near, key=lambda it: abs(it.height_m - bottom_m)):
            alike = shapely.union_all([it.shape for it in near if abs(it.height_m - deck.height_m) <= STEP_M / 2])
            if alike.intersection(shape).area >= 0.5 * shape.area:
                return Room(space.name, space.storey, shape, max(bottom_m, deck.height_m), deck.height_m)
        return Room(space.name, space.storey, shape, bottom_m, bottom_m)

    def _add_to_storey(self, room: Room) -> bool:
        """Add a room to a storey at the room's height, and return whether there is one. Its own storey is preferred."""
        apart_m = {name: abs(storey.elevation_m - room.height_m) for name, storey in self._storeys.items()}
        near = [name for name in apart_m if apart_m[name] <= STEP_M]
        if near:
            name = min(near, key=lambda it: (it != room.storey, it not in self.found, apart_m[it]))
            storey = self._storeys[name]
            self.found.setdefault(name, ModelLevel(name, storey.elevation_m, storey.above_ground_m)).rooms.append(room)
        return bool(near)

    def _add_rooms(self, rooms: list[Room]) -> list[Room]:
        """Make levels of the rooms that are at no storey's height, the largest first. Return the remaining rooms."""
        left = []
        while rooms:
            largest = max(rooms, key=lambda it: it.shape.area)
            alike = [it for it in rooms if abs(it.height_m - largest.height_m) <= STEP_M]
            rooms = [it for it in rooms if abs(it.height_m - largest.height_m) > STEP_M]
            is_large = not self.found or sum(it.shape.area for it in alike) >= _LEAST_ROOMS_M2
            if is_large and (level := self._add_level(largest.storey, largest.height_m)):
                level.rooms += alike
            else:
                left += alike
        return left

    def _add_level(self, hint: str, height_m: float) -> ModelLevel | None:
        """Add a level in addition to the model's storeys, and return it; None if there would be too many storeys."""
        nearest = min(self._storeys, key=lambda name: abs(self._storeys[name].elevation_m - height_m))
        name = hint or nearest
        storey = self._storeys[name]
        is_stated = name not in self.found
        if not is_stated and len(self.found) == MOST_STOREYS:
            return None
        up_m = round(height_m - storey.elevation_m, 2)
        name = name if is_stated else f"{name[:22]} {up_m:+g} m"
        level = ModelLevel(name, round(height_m, 3), storey.above_ground_m + up_m, is_stated=is_stated)
        return self.found.setdefault(name, level)


def _find_tops(slabs: Sequence[Element]) -> list[tuple[str, Deck]]:
    """Return the top of each slab, with the slab's storey."""
    return [(slab.storey, deck) for slab in slabs for deck in find_decks(slab.mesh, _FLAT_M) if deck.shape.area]


def _meets(deck: Deck, treads: Sequence[Deck]) -> bool:
    """Return whether a person can step from a deck onto one of some treads."""
    return any(abs(it.height_m - deck.height_m) <= STEP_M and it.shape.dwithin(deck.shape, STEP_M) for it in treads)
