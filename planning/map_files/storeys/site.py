"""A building under assembly: its storeys and wings, the stairs and lifts that fit so far, and its doubts."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from itertools import count
from typing import Final

import numpy as np
import shapely

from planning.arrays import Floats
from planning.environment.environment import Environment
from planning.environment.plan_doubts import DoubtKind, PlanDoubt
from planning.environment.space_parts import find_part
from planning.map_files.storeys.building_doubts import doubt_at, doubt_storey, with_parts_in_doubt
from planning.map_files.storeys.drawn_building import (
    BadBuilding,
    DrawnBuilding,
    DrawnStorey,
)
from planning.map_files.storeys.joints import LONGEST_NAME, number_building
from planning.map_files.storeys.shown_joints import Cabin, Reach, Stairway
from planning.map_files.storeys.stacking import lay_storey
from planning.map_files.storeys.wings import FloorPart, choose_wings

_MOST_LOST: Final = 0.25
"""Greatest share of a storey that stairs may cut off. Stairs that cut off more have been derived wrongly."""

_BESIDE_M: Final = 1.5
"""Distance from a storey's floor within which left-out stairs or lifts become a doubt of that storey."""


class Site:
    """A building to which stairs and lifts are added one by one.

    Each storey has a *key*. For a main storey, the key is the name of its level in the file. For a wing
    (:mod:`planning.map_files.storeys.wings`), the key is the wing's own name.

    Args:
        drawn: the building so far, with a storey for each level.
        readers: for each level in that order, a function that reads the part of its floor that holds a point (2,).
    """

    def __init__(self, drawn: DrawnBuilding, readers: Mapping[str, Callable[[Floats], Environment]]) -> None:
        number_building(drawn)
        self.drawn = drawn
        self._readers = readers
        self._levels = {level: level for level in readers}
        """Key → the level of that storey, in the order of the storeys."""
        self._doubts: defaultdict[str, list[PlanDoubt]] = defaultdict(list)

    @property
    def numbers(self) -> dict[str, int]:
        """Key → the number of that storey."""
        return {key: number for number, key in enumerate(self._levels)}

    @property
    def wings(self) -> list[str]:
        """The keys of the wings."""
        return [*self._levels][len(self._readers) :]

    def keys_of(self, level: str) -> list[str]:
        """Return the keys of a level's storey and of its wings."""
        return [key for key, own in self._levels.items() if own == level]

    def open_wings(self, joints: Sequence[Reach]) -> None:
        """Add a storey for each wing: each further part of a level to which some stairs or lifts lead."""
        floors = {level: self.storey(level).floor for level in self._readers}
        storeys = [FloorPart(level, floor.polygon) for level, floor in floors.items()]
        others = [FloorPart(level, part) for level, floor in floors.items() for part in floor.cut_off]
        first, *said = (floor.assumptions for floor in floors.values())
        common = tuple(it for it in first if all(it in other for other in said))

        for level, shape in sorted(choose_wings(storeys, others, joints), key=lambda it: self.numbers[it.level]):
            storey = self.storey(level)
            known = {*self._levels, *(it.name for it in self.drawn.storeys)}
            names = (f"{storey.name[: LONGEST_NAME - 8]} part {number}" for number in count(2))
            name = next(it for it in names if it not in known)
            floor = _with_parts(self._readers[level](point_in(shape)).with_assumptions(common), (), ())
            self.drawn = replace(self.drawn, storeys=(*self.drawn.storeys, storey._replace(name=name, floor=floor)))
            self._levels[name] = level
            self._share_out(level, [it for it in self._parts_of(level) if it is not shape])

    def close_wings(self) -> None:
        """Remove the wings to which no stairs and no lift have been added."""
        joined = {end[2] for it in self.drawn.stairs for end in it.ends}.union(*(it.storeys for it in self.drawn.lifts))
        for key in (it for it in self.wings if it not in joined):
            wing = self.storey(key)
            level = self._levels.pop(key)
            self.drawn = replace(self.drawn, storeys=tuple(it for it in self.drawn.storeys if it is not wing))
            self._share_out(level, [wing.floor.polygon, *wing.floor.cut_off, *self._parts_of(level)], wing.floor.doubts)

    def place_stairway(self, stairway: Stairway) -> Stairway:
        """Return stairs of the file, with their levels replaced by the keys of the storeys that they lead to."""
        keys = {level: self._find_key(level, stairway.reach.get(level), stairway.shape) for level in stairway.levels}
        if closed := stairway.closed:
            closed = replace(closed, doorways={keys[level]: shape for level, shape in closed.doorways.items()})
        return replace(stairway, levels=tuple(keys.values()), closed=closed)

    def place_cabin(self, cabin: Cabin) -> Cabin:
        """Return a lift of the file, with its levels replaced by the keys of the storeys that it stops at."""
        doorways = {self._find_key(level, shape, cabin.shape): shape for level, shape in cabin.doorways.items()}
        return replace(cabin, doorways=doorways)

    def _find_key(self, level: str, reach: shapely.Geometry | None, whole: shapely.Geometry) -> str:
        near = whole if reach is None or shapely.is_empty(reach) else reach
        return min(self.keys_of(level), key=lambda key: self.storey(key).floor.polygon.distance(near), default=level)

    def _parts_of(self, level: str) -> list[shapely.Polygon]:
        """Return the parts of a level's floor that belong to no storey."""
        return [part for key in self.keys_of(level) for part in self.storey(key).floor.cut_off]

    def _share_out(self, level: str, parts: Sequence[shapely.Polygon], more: Sequence[PlanDoubt] = ()) -> None:
        """Give each of ``parts``, and each doubt of a level, to the nearest storey of that level.

        A doubt that is equally near to several storeys goes to each of them.
        """
        floors = {self.numbers[key]: self.storey(key).floor for key in self.keys_of(level)}
        doubts = [*dict.fromkeys([*more, *(it for floor in floors.values() for it in floor.doubts)])]
        shapes = [floor.polygon for floor in floors.values()]
        storeys = [*self.drawn.storeys]
        to_parts, to_doubts = (
            [shapely.distance(shapes, it) for it in these] for these in (parts, [it.shape for it in doubts])
        )
        for index, (number, floor) in enumerate(floors.items()):
            own = [it for it, apart_m in zip(parts, to_parts, strict=True) if apart_m.argmin() == index]
            asked = [it for it, apart_m in zip(doubts, to_doubts, strict=True) if apart_m.min() == apart_m[index]]
            storeys[number] = storeys[number]._replace(floor=_with_parts(floor, own, asked))
        self.drawn = replace(self.drawn, storeys=tuple(storeys))

    def doubt(self, kind: DoubtKind, shape: shapely.Geometry, keys: Sequence[str], detail: str = "") -> None:
        """Note a doubt on the first storey in ``keys`` whose floor lies beside or around a shape.

        If ``keys`` is empty, all storeys are tried.
        """
        for key in keys or self.numbers:
            floor = self.storey(key).floor.polygon
            if floor.dwithin(shape, _BESIDE_M) or (keys and floor.convex_hull.intersects(shape)):
                self._doubts[key].append(doubt_at(kind, shape, detail))
                return

    def with_doubts(self) -> DrawnBuilding:
        """Return the building with each storey's doubts. Stacking later settles the doubts about reachable storeys."""
        storeys = []
        for key, storey in zip(self.numbers, self.drawn.storeys, strict=True):
            doubts = (*storey.floor.doubts, *self._doubts[key], doubt_storey(storey.floor))
            storeys.append(storey._replace(floor=with_parts_in_doubt(storey.floor.with_doubts(doubts))))
        return replace(self.drawn, storeys=tuple(storeys))

    def storey(self, key: str) -> DrawnStorey:
        """The storey that has a key."""
        return self.drawn.storeys[self.numbers[key]]

    def take(self, drawn: DrawnBuilding, added: Mapping[str, Sequence[shapely.Geometry]]) -> bool:
        """Adopt a changed building if everything fits, and return whether it does.

        ``added`` has the floor to add to each changed storey, by key.
        """
        storeys = [*drawn.storeys]
        try:
            building = number_building(drawn)
            for key, shapes in added.items():
                number = self.numbers[key]
                floor = _extend(storeys[number].floor, shapes)
                if lay_storey(building, number, floor)[1] > _MOST_LOST * floor.area:
                    return False
                storeys[number] = storeys[number]._replace(floor=floor)
        except BadBuilding:
            return False
        self.drawn = replace(drawn, storeys=tuple(storeys))
        return True


def point_in(shape: shapely.Polygon) -> Floats:
    """Some point (2,) of an area."""
    return np.asarray(shapely.get_coordinates(shape.representative_point())[0])


def _with_parts(floor: Environment, cut_off: Sequence[shapely.Polygon], doubts: Sequence[PlanDoubt]) -> Environment:
    same = Environment(
        floor.outer, floor.holes, floor.name, source=floor.source, assumptions=floor.assumptions, cut_off=tuple(cut_off)
    )
    return same.with_rooms(floor.rooms).with_doubts(doubts)


def _extend(floor: Environment, shapes: Sequence[shapely.Geometry]) -> Environment:
    if not shapes:
        return floor
    added = shapely.union_all(shapes)
    met = [part for part in floor.cut_off if part.intersects(added)]
    others = [part for part in floor.cut_off if not part.intersects(added)]
    part = find_part(shapely.union_all([floor.polygon, *met, *shapes]), point_in(floor.polygon))
    wider = Environment(
        part.outer,
        part.holes,
        floor.name,
        source=floor.source,
        assumptions=floor.assumptions,
        cut_off=(*others, *part.rest),
    )
    return wider.with_rooms(floor.rooms).with_doubts(floor.doubts)
