"""The small floors on which hostile pilots drive. What is worked out for one of them is shared by all its scenes."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cache, cached_property
from random import Random
from typing import Final

import numpy as np
import shapely

from agents.belief.map_areas import area_of
from agents.mapping.map_tables import Atlas, MapTables
from agents.mapping.patches import PLAN
from agents.mission import RobotBuild, brief
from agents.peer.planners import roadmap_for
from agents.simulated.changing_floor import ChangingFloor
from agents.simulated.scenery import Thing
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnStairs, DrawnStorey
from planning.map_files.storeys.stacking import stack
from planning.mapping.raster import edges_of
from planning.plane import APART_M, PITCH_M, beside, step_m
from planning.world.world import World
from planning.world.zone import Zone
from protocol.messages import MapCorrections, Point
from tests.missions import make_mission

Area = tuple[int, float, float, float, float]
"""A layer, and the least and the greatest x and y in it; metres, building's frame."""

UNSURE_M: Final = 0.2
"""No pose has a greater error, so starts keep this much farther from keep-out zones than from walls."""


@dataclass(frozen=True, eq=False)
class Floor:
    """A map, and what is truly on it. Positions are metres in the plane."""

    plan: Environment
    areas: tuple[Area, ...]
    """Where robots and walkers begin, and where they go."""
    things: tuple[shapely.Polygon, ...] = ()
    """The map lacks them, and scanners see them."""
    closed: tuple[shapely.Polygon, ...] = ()
    """Holes in the floor that an operator has closed. No scanner sees them."""
    anchor: Point = (0.6, 0.6)
    zones: tuple[tuple[shapely.Polygon, float | None], ...] = ()
    """Each with its speed limit; None: robots keep out."""

    @cached_property
    def told_zones(self) -> tuple[Zone, ...]:
        return tuple(
            Zone(name="zone", outline=tuple(shape.exterior.coords[:-1]), speed_m_s=limit) for shape, limit in self.zones
        )

    @cached_property
    def keep_out(self) -> list[shapely.Polygon]:
        return [shape for shape, limit_m_s in self.zones if limit_m_s is None]

    @cached_property
    def world(self) -> World:
        return World(self.plan, self.anchor)

    @cached_property
    def tables(self) -> MapTables:
        """Of a team with one robot that climbs, ``robot1``, and one that does not."""
        small = {"robot_radius_m": 0.15, "robot_speed_m_s": 1.0}
        fleet = {"robot1": RobotBuild(**small, climb_m_s=0.5), "robot2": RobotBuild(**small)}
        mission = make_mission(self.anchor, self.anchor, [self.anchor] * 2).with_fleet(fleet)
        areas = tuple(area_of("closed", one) for one in self.closed)
        corrections = MapCorrections(revision=(1, 1), areas=areas) if areas else PLAN
        return Atlas(roadmap_for(brief(mission), self.world)).tables(corrections)

    @cached_property
    def scanned(self) -> Floats:
        """(w, 2, 2): the sides of walls and things."""
        return self._with(self.things).walls(0.0)

    @cached_property
    def obstacles(self) -> Floats:
        """(w, 2, 2): those, and the edges of holes and of keep-out zones."""
        return np.concatenate([self._with(self.things + self.closed).walls(0.0), *map(edges_of, self.keep_out)])

    @cached_property
    def _walkable(self) -> World:
        solid = self.things + self.closed
        return World(self._with(solid).among(range(len(solid))), self.anchor)

    def _with(self, shapes: tuple[shapely.Polygon, ...]) -> ChangingFloor:
        return ChangingFloor(self.plan, [Thing(outline=tuple(one.exterior.coords[:-1])) for one in shapes])

    def room(self, radius_m: float) -> Environment:
        """Where the centre of a disc can be."""
        return _space(self, radius_m).free

    def settle(self, position: Point) -> Point:
        """A position that has just been reached, in the layer that it lies in."""
        return position if self.plan.building is None else self.plan.building.settle(position)

    def draw_place(self, chance: Random, clear_m: float, *, climbs: bool = True) -> Point:
        """A position in one of the areas that is ``clear_m`` from all obstacles."""
        plan = self.plan if climbs or self.plan.building is None else self.world.on_wheels
        while True:
            layer, west, south, east, north = chance.choice(self.areas)
            place = chance.uniform(west, east) + PITCH_M * layer, chance.uniform(south, north)
            is_free = plan.line_of_sight(place, place) and self.room(0.2).line_of_sight(place, place)
            borders = [_border(plan), *self.things, *self.closed, *shapely.buffer(self.keep_out, UNSURE_M)]
            if (
                is_free
                and self.settle(place) == place
                and shapely.distance(borders, shapely.Point(place)).min() > clear_m
            ):
                return place

    def head_for(self, start: Point, goal: Point, radius_m: float) -> Point:
        """The next bend of a disc's shortest path to a goal, as it lies in the layer of the start."""
        space = _space(self, radius_m)
        if abs(goal[0] - start[0]) < APART_M and space.free.line_of_sight(start, goal):
            return goal
        path = space.geodesics.path(*pulled_inside(space.free, np.array([start, goal]))).tolist()
        return beside(next((tuple(one) for one in path[1:] if step_m(start, one) > 0.15), tuple(path[-1])), start)


@cache
def _space(floor: Floor, radius_m: float):
    return floor._walkable.space(radius_m, floor.anchor)


@cache
def _border(plan: Environment) -> shapely.Geometry:
    return plan.polygon.boundary


def _plan(outer: shapely.Polygon, *walls: shapely.Polygon) -> Environment:
    free = outer.difference(shapely.union_all(walls))
    return Environment(free.exterior.coords[:-1], [hole.coords[:-1] for hole in free.interiors])


def _storeys(count: int, width_m: float, depth_m: float, *stairs: DrawnStairs) -> Environment:
    floor = _plan(shapely.box(0, 0, width_m, depth_m))
    storeys = tuple(DrawnStorey(name, 3.0 * number, floor) for number, name in enumerate("abc"[:count]))
    return stack(DrawnBuilding("house", storeys, stairs, ()))


def _hall() -> Floor:
    pillar = shapely.box(2.2, 3.0, 2.5, 3.3)
    screen = shapely.box(5.0, 0.0, 5.06, 1.6)
    return Floor(_plan(shapely.box(0, 0, 7, 5), pillar, screen), ((0, 0, 0, 7, 5),))


def _doors() -> Floor:
    """Two rooms, and doors of 0.62 m, 0.72 m and 0.9 m between them."""
    walls = (shapely.box(3.0, south, 3.15, north) for south, north in ((0, 0.5), (1.12, 2.0), (2.72, 3.6), (4.5, 5)))
    return Floor(_plan(shapely.box(0, 0, 6, 5), *walls), ((0, 0.5, 0, 5.5, 5),))


def _corridors() -> Floor:
    """A corridor of 1.6 m, and one of 1.3 m that branches off it."""
    plan = _plan(shapely.box(0, 0, 8, 5), shapely.box(0, 1.6, 3.5, 5), shapely.box(4.8, 1.6, 8, 5))
    return Floor(plan, ((0, 0, 0, 8, 1.6), (0, 3.5, 0, 4.8, 5)))


def _furnished() -> Floor:
    """A cart, a box at a wall, a chair, and two legs of a table."""
    things = (
        (2.0, 1.6, 2.9, 2.2),
        (4.0, 4.4, 4.6, 4.99),
        (4.6, 2.6, 5.0, 3.0),
        (1.5, 3.7, 1.56, 3.76),
        (5, 1, 5.06, 1.06),
    )
    return Floor(_plan(shapely.box(0, 0, 7, 5)), ((0, 0, 0, 7, 5),), things=tuple(shapely.box(*one) for one in things))


def _radiators() -> Floor:
    """Things of four depths along the walls of a corridor."""
    things = (2.5, 0.005, 3.5, 0.12), (4.5, 0.005, 5.5, 0.16), (3.0, 2.32, 4.2, 2.395), (5.2, 2.27, 5.7, 2.395)
    return Floor(
        _plan(shapely.box(0, 0, 8, 2.4)), ((0, 0, 0, 8, 2.4),), things=tuple(shapely.box(*one) for one in things)
    )


def _leaves() -> Floor:
    """Two rooms, and doors of 0.75 m and 0.85 m between them. The map lacks the open leaf of the second."""
    walls = (shapely.box(3.0, south, 3.15, north) for south, north in ((0, 1.125), (1.875, 3.075), (3.925, 5)))
    leaf = shapely.box(3.16, 3.925, 3.95, 3.965)
    return Floor(_plan(shapely.box(0, 0, 6, 5), *walls), ((0, 0.5, 0, 5.5, 5),), things=(leaf,))


def _holes() -> Floor:
    closed = shapely.box(2.0, 1.8, 3.2, 2.8), shapely.Polygon([(4.6, 3.0), (5.9, 3.5), (4.9, 4.0)])
    return Floor(_plan(shapely.box(0, 0, 7, 5)), ((0, 0, 0, 7, 5),), closed=closed)


def _stairs(*areas: Area) -> Floor:
    return Floor(_storeys(2, 6, 9, DrawnStairs(ends=((3.0, 3.0, "a"), (3.0, 6.0, "b")), width_m=1.3)), areas)


def _landing() -> Floor:
    """Two flights in line, with 1.2 m of floor between them."""
    lower = ((2.5, 2.0, "a"), (2.5, 5.0, "b"))
    upper = ((2.5, 6.2, "b"), (2.5, 9.2, "c"))
    plan = _storeys(3, 5, 11, DrawnStairs(ends=lower, width_m=1.3), DrawnStairs(ends=upper, width_m=1.3))
    return Floor(plan, ((3, 2, 3, 3, 5), (4, 2, 6.2, 3, 8), (1, 0.5, 4.5, 4.5, 6.7)))


def _stairwell() -> Floor:
    """Two flights that turn, one above the other. The second begins beside the end of the first."""
    turns = (2.0, 5.0), (3.5, 5.0)
    stairs = (
        DrawnStairs(ends=((2.0, 3.0, foot), (3.5, 3.0, head)), turns=turns, width_m=1.3) for foot, head in ("ab", "bc")
    )
    return Floor(_storeys(3, 6, 7, *stairs), ((3, 3, 3, 4, 5.5), (4, 1.5, 3, 2.5, 5.5), (1, 0.5, 0.5, 5, 3)))


def _zoned_hall() -> Floor:
    """A triangle and a thin strip to keep out of, and two speed zones that overlap."""
    triangle = shapely.Polygon([(2.0, 3.2), (3.6, 3.6), (2.4, 4.6)])
    zones = (triangle, None), (shapely.box(7.0, -1, 7.04, 3), None), (shapely.box(3.5, -1, 5.5, 2), 0.5)
    return Floor(_plan(shapely.box(0, 0, 9, 6)), ((0, 0, 0, 9, 6),), zones=(*zones, (shapely.box(5, 1, 5.2, 6), 0.2)))


def _zoned_room() -> Floor:
    """The room behind three doors is a keep-out zone, and the floor before one of them a speed zone."""
    zones = (shapely.box(3.1, 0, 6, 5), None), (shapely.box(2.0, 3.2, 3.0, 5), 0.3)
    return replace(_doors(), areas=((0, 0, 0, 3, 5),), zones=zones)


def _zoned_stairs() -> Floor:
    """A keep-out zone begins at the last step of a flight, and a speed zone ends at its first."""
    zones = (shapely.box(PITCH_M + 2, 6.0, PITCH_M + 4, 8), None), (shapely.box(2, 2.0, 4, 3.0), 0.25)
    return replace(_stairs((0, 0.5, 0, 5.5, 3.5), (2, 2.5, 3, 3.5, 5), (1, 0.5, 0.5, 5.5, 9)), zones=zones)


_MAKERS: Final = {
    "hall": _hall,
    "doors": _doors,
    "corridors": _corridors,
    "furnished": _furnished,
    "holes": _holes,
    "foot": lambda: _stairs((0, 0.5, 0, 5.5, 3.5), (2, 2.5, 3, 3.5, 5.5)),
    "head": lambda: _stairs((1, 0.5, 5.5, 5.5, 9), (2, 2.5, 3.5, 3.5, 6)),
    "landing": _landing,
    "stairwell": _stairwell,
}
FLOORS: Final = tuple(_MAKERS)
"""Those on which robots are scattered. The others are only staged."""

_ZONED: Final = {"zoned hall": _zoned_hall, "zoned room": _zoned_room, "zoned stairs": _zoned_stairs}
ZONED_FLOORS: Final = tuple(_ZONED)

_MAKERS |= {"radiators": _radiators, "leaves": _leaves} | _ZONED


@cache
def floor_named(name: str) -> Floor:
    return _MAKERS[name]()
