"""Checks that each peer fits at its position in a file, and can reach its goals. Each fault is one sentence."""

from __future__ import annotations

import math
import shlex
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np
import shapely
from msgspec import structs

from launcher.describe.scenario_file.planning_table import Planning
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault, find_map, read_scenario
from launcher.describe.scenario_file.storey_maps import join_storeys, read_storeys
from launcher.describe.scenario_file.zone_shapes import lay_zones
from launcher.wording import counted, text_of, text_of_bounds
from planning.map_files.grid_file import BadGrid
from planning.map_files.map_file import read_map
from planning.map_files.text_file import split_level
from planning.world.door_radii import NO_LANES, DoorRadii
from protocol.messages import Point

if TYPE_CHECKING:
    from planning.environment import Environment

MOST_CORNERS = 4000
"""Greatest number of reflex vertices of a mission's map. The planner stores a path for each pair of these vertices."""


class Ground:
    """A map, together with the scenario or map file whose positions are checked against that map.

    ``which`` is put at the beginning of each fault. It names the map, if the file has several maps.
    """

    def __init__(self, file: Path, environment: Environment, which: str = "") -> None:
        self.file = file
        self._which = which
        self.environment = environment
        self._rooms: dict[tuple[float, Point, DoorRadii], Environment] = {}

    def check_inside(self, place: str, point: Point, radius_m: float = 0.0, length: str = "its radius") -> None:
        """Raise unless a disc at ``point`` lies in free space.

        The fault names the position by ``place``, its scenario key, and the radius by the words ``length``.
        """
        building = self.environment.building
        inside = bool(self.environment.contains([point])[0]) and (building is None or building.settle(point) == point)
        clearance = shapely.distance(self.environment.polygon.boundary, shapely.Point(point))
        if inside and clearance >= radius_m:
            return
        what = f"{clearance:.2f} m from a wall, closer than {length} of {radius_m:g} m"
        if not inside:
            x0, y0, x1, y1 = self._drawn_at(point).bounds
            what = f"inside a wall or off the map ({text_of_bounds(x0, y0, x1, y1)})"
            unwalled = self.environment.unwalled
            if building is not None and building.step_on(point) != point:
                what = "on the stairs"
            elif unwalled is not None and unwalled.contains([point])[0]:
                what = "in unexplored space, which does not count as floor"
        raise ScenarioFault(
            f"{self.file}: {self._which}{place} {self.text_of(point)} is {what}; {self._remedy(point, radius_m)}"
        )

    @classmethod
    def around(
        cls, file: Path, map_file: Path, place: str, point: Point, tolerance_m: float | None = None, which: str = ""
    ) -> Ground:
        """Load the map. If the map has several separate parts, load the part that holds ``point``.

        Args:
            file: the file that faults name.
            map_file: polygons or an occupancy grid.
            place: the point's key in that file.
            point: the point, in metres in the map frame.
            tolerance_m: see :func:`load_map`.
            which: names the map in faults, if the file has several.

        Raises:
            ScenarioFault: the point is in a wall or off the map.
            ValueError: the map cannot be read.
        """
        ground = cls(file, load_part(file, map_file, point, tolerance_m), which)
        ground.check_inside(place, point)
        return ground

    @property
    def unwalled(self) -> Ground:
        """The same map, except that unexplored space counts as floor."""
        unwalled = self.environment.unwalled
        return self if unwalled is None else Ground(self.file, unwalled, self._which)

    def _remedy(self, point: Point, radius_m: float) -> str:
        """Suggest a position nearby where the disc fits."""
        from planning.environment.building_floor import BuildingFloor  # loads the kernels

        floor = self.environment
        roomy = (floor.without_flights() if isinstance(floor, BuildingFloor) else floor).polygon.buffer(
            -radius_m - 0.05
        )
        if roomy.is_empty:
            return self._too_small(radius_m) or "no part of this map is wide enough: make the radius smaller"
        near = shapely.get_coordinates(shapely.shortest_line(roomy, shapely.Point(point)))[0]
        if self.environment.building is not None:
            return f"move it, for example to {self.text_of((round(near[0], 2), round(near[1], 2)))}"
        return f"move it, for example to [{near[0]:.2f}, {near[1]:.2f}]"

    def text_of(self, point: Point) -> str:
        """A position as scenario files write it."""
        return text_of(point, self.environment.building)

    def describe_caveats(self) -> list[str]:
        """List what the map's reader has assumed, and the map's doubts. For a scenario, doubts are only counted."""
        floor = self.environment
        doubts = floor.describe_doubts()
        if doubts and self.file.suffix.lower() == ".toml":
            count = len(floor.doubts) if floor.building is None else sum(len(one.doubts) for one in floor.drawn)
            command = f"sightline map {shlex.quote(str(self.file))}"
            doubts = [f"the floor plan may be misread at {counted(count, 'place')}, which `{command}` lists"]
        return [*floor.assumptions, *doubts]

    def roughly(self, point: Point) -> str:
        """A position as scenario files write it, rounded to one decimal."""
        x, y = point
        return f"[{x:.1f}, {y:.1f}]" if self.environment.building is None else self.text_of((round(x, 1), round(y, 1)))

    def check_before_stairs(self, place: str, point: Point, radius_m: float) -> None:
        """Check that a robot on wheels at a position keeps its distance from the first and last steps.

        Raises:
            ScenarioFault: the robot is too near to the stairs.
        """
        from planning.environment.building_floor import BuildingFloor  # loads the kernels

        floor = self.environment
        if isinstance(floor, BuildingFloor) and not floor.without_flights(radius_m).contains([point])[0]:
            raise ScenarioFault(
                f"{self.file}: {place} {self.text_of(point)} is too near to the stairs for a robot that does not "
                "climb; move it away from them"
            )

    def check_outside_lifts(self, place: str, point: Point) -> None:
        """Check that a position is neither in a lift nor on stairs that only persons take.

        Raises:
            ScenarioFault: the position is within the outline of a lift or of such stairs.
        """
        if (building := self.environment.building) is None:
            return
        if any(shapely.intersects_xy(building.cabins(lift), *point).any() for lift in building.lifts):
            raise ScenarioFault(
                f"{self.file}: {place} {self.text_of(point)} is within the outline of one of the lifts, which only "
                "persons enter; move it out"
            )

    def _drawn_at(self, point: Point) -> Environment:
        """Return the map as its file has it. In a building, return the map of the storey on which ``point`` lies."""
        floor = self.environment
        return floor if floor.building is None else floor.drawn[floor.building.storey_of(point)]

    def _too_small(self, radius_m: float) -> str:
        """Return a hint if the whole map is smaller than a disc. That happens when coordinates are not in metres."""
        x0, y0, x1, y1 = self.environment.bounds
        if max(x1 - x0, y1 - y0) > 2 * radius_m:
            return ""
        size = f"the whole map is {x1 - x0:.2g} m by {y1 - y0:.2g} m"
        return f"{size}: make the radius smaller or, if the coordinates of the map are degrees, convert them to metres"

    def check_walk(
        self,
        key: str,
        places: dict[str, Point],
        radius_m: float,
        origin: Point,
        origin_place: str,
        doors: DoorRadii = NO_LANES,
    ) -> None:
        """Raise unless a disc fits at each of the ``places``, and can reach them all from ``origin``.

        If the disc does not fit at ``origin``, it starts from a point in sight of ``origin``. ``key`` is the scenario
        key of the radius. ``doors`` says which narrow doors a robot's disc may pass.
        """
        for place, point in places.items():
            self.check_inside(place, point, radius_m)
        free = self.room(key, radius_m, origin, origin_place, doors)
        for place, point in places.items():
            if not free.contains([point])[0]:
                raise ScenarioFault(
                    f"{self.file}: {self._which}{place} {self.text_of(point)} cannot be reached from {origin_place} "
                    f"{self.text_of(origin)} with a radius of {radius_m:g} m; move it, or make {key} smaller"
                )

    def check_way(self, key: str, places: dict[str, Point], radius_m: float, origin: Point, origin_place: str) -> None:
        """Check that stairs or lifts lead to each of the ``places``. Call :meth:`check_walk` for them first.

        Raises:
            ScenarioFault: a position is on a storey to which there is no path.
        """
        if self.environment.building is None:
            return
        from planning.paths.geodesic import GeodesicMap

        paths = GeodesicMap(self.room(key, radius_m, origin, origin_place))
        for place, point in places.items():
            if not paths.joins(origin, point):
                raise ScenarioFault(
                    f"{self.file}: {self._which}no stairs or lift lead from {origin_place} to {place} "
                    f"{self.text_of(point)}; add [[stairs]] that are wide enough, or move it"
                )

    def room(
        self, key: str, radius_m: float, origin: Point, origin_place: str, doors: DoorRadii = NO_LANES
    ) -> Environment:
        """Return the connected free space of a disc's centre around ``origin``.

        If the disc does not fit at ``origin``, the nearest part in sight of ``origin`` is returned. ``key`` is the
        scenario key of the radius. ``doors`` adds the lanes on which a robot passes narrow doors. Each space is
        computed once.
        """
        if (radius_m, origin, doors) in self._rooms:
            return self._rooms[radius_m, origin, doors]
        from planning.environment.inflation import NothingLeft
        from planning.placements.compiled_map import CompiledMap  # imported late, because it takes a second
        from planning.world.world import World

        lanes = World(self.environment, origin).lanes(doors, radius_m)
        try:
            room = CompiledMap(self.environment, radius_m=radius_m, containing=origin, lanes=lanes).free
        except NothingLeft as problem:
            raise ScenarioFault(
                f"{self.file}: {self._which}{key} = {radius_m:g} leaves no room at {origin_place} "
                f"{self.text_of(origin)}; "
                + (self._too_small(radius_m) or "make it smaller, or move to where there is more room")
            ) from problem
        self._rooms[radius_m, origin, doors] = room
        return room

    def check_apart(self, discs: Sequence[tuple[str, Point, float]]) -> None:
        """Raise if two discs (key, centre, radius in metres) overlap. O(n²)."""
        for index, (place, point, radius_m) in enumerate(discs):
            for other, taken, other_radius_m in discs[:index]:
                if math.dist(point, taken) < radius_m + other_radius_m:
                    raise ScenarioFault(
                        f"{self.file}: {place} {self.text_of(point)} overlaps {other} {self.text_of(taken)}; "
                        f"keep them {radius_m + other_radius_m:g} m apart"
                    )


def read_with_map(file: Path) -> tuple[Scenario, Ground]:
    """Read a scenario and its map. If the scenario names no map, the floor around the starts serves as the map.

    Commands call this first, so that they refuse a bad map before the slow import of compiled code.

    Raises:
        ScenarioFault: the scenario is wrong, its base station is off the map, or the map is too large for missions.
        ValueError: the map cannot be read.
    """
    scenario = read_scenario(file)
    if scenario.map is None:
        ground = start_ground(file, scenario, scenario.robots.starts)
    elif scenario.storeys:
        ground = Ground(file, read_storeys(file, scenario))
    else:
        map_file = find_map(scenario.map, file.parent, f"{file}: map: ")
        if scenario.stairs or scenario.lifts:
            ground = Ground(file, join_storeys(file, scenario, read_map(map_file)))
        else:
            ground = Ground.around(file, map_file, "base.position", scenario.base.position, scenario.map_tolerance_m)
    return fit_to_map(scenario, ground), ground


def fit_to_map(scenario: Scenario, ground: Ground) -> Scenario:
    """Return the scenario with its zones laid on the map, and its routers on the stairs that they stand on.

    Raises:
        ScenarioFault: a zone does not fit, the scenario does not work in a building, or the map is too large.
        ValueError: the mask of a zone cannot be read.
    """
    file = ground.file
    if (building := ground.environment.building) is not None:
        routers = tuple(map(building.step_on, scenario.radio.routers))
        tables = {
            name: structs.replace(one, position=one.position and building.step_on(one.position))
            for name, one in scenario.routers.items()
        }
        scenario = structs.replace(scenario, radio=structs.replace(scenario.radio, routers=routers), routers=tables)
        ground.check_inside("base.position", scenario.base.position)
        if fault := find_building_fault(scenario):
            raise ScenarioFault(f"{file}: {fault}")

    for layer in ground.environment.layers:
        check_corners(f"{file}: map: ", layer)
    return structs.replace(scenario, laid_zones=lay_zones(file, scenario.zones, ground.environment))


def check_corners(place: str, environment: Environment) -> None:
    """Raise a ScenarioFault that begins with ``place`` if a map is too large for missions."""
    corners = len(environment.reflex_vertices)
    if corners > MOST_CORNERS:
        raise ScenarioFault(
            f"{place}paths can bend at {corners:,} of its corners, and missions are planned on at most "
            f"{MOST_CORNERS:,}: simplify it, a grid by a larger map_tolerance_m, or cut out what you need"
        )


def start_ground(file: Path, scenario: Scenario, starts: Sequence[Point]) -> Ground:
    """Return the first map of a team without a floor plan: the floor around the ``starts`` (metres, map frame)."""
    from planning.world.start_floor import start_floor

    return Ground(file, start_floor([scenario.base.position, *starts], scenario.clear_radius_m))


def load_map(file: Path, map_file: Path, containing: Point | None, tolerance_m: float | None) -> Environment:
    """Load a map. If it has several separate parts, load the part that holds the point ``containing``.

    Args:
        file: the file that faults name: the scenario, or the map itself.
        map_file: polygons or an occupancy grid.
        containing: see :meth:`~planning.environment.Environment.load`.
        tolerance_m: the tolerance of an occupancy grid's outline; None for the reader's default.

    Raises:
        ScenarioFault: a tolerance is given for a map that is not a grid.
        ValueError: the map cannot be read.
    """
    if tolerance_m is not None and not is_grid(map_file):
        raise ScenarioFault(
            f"{file}: a tolerance of {tolerance_m:g} m is given, and {map_file.name} is not an occupancy grid (.yaml); "
            "leave it out"
        )
    return read_map(map_file, None if containing is None else np.array(containing, dtype=np.float64), tolerance_m)


def load_part(file: Path, map_file: Path, containing: Point | None, tolerance_m: float | None) -> Environment:
    """Load a map as :func:`load_map` does, but accept a point that is off the floor. The caller checks that point."""
    try:
        return load_map(file, map_file, containing, tolerance_m)
    except BadGrid:
        if containing is None:
            raise
        # A grid cannot be read around a point that is not free. If the grid has another fault, this call raises it.
        return load_map(file, map_file, None, tolerance_m)


def is_grid(map_file: Path) -> bool:
    """Whether a map file is an occupancy grid."""
    return split_level(map_file)[0].suffix.lower() in {".yaml", ".yml"}


def named(place: str, points: tuple[Point, ...]) -> dict[str, Point]:
    """Name each point of a list by its place in the file, such as ``agent.goals[2]``."""
    return {f"{place}[{index}]": point for index, point in enumerate(points)}


def find_building_fault(scenario: Scenario) -> str:
    """Say in a sentence which of a scenario's settings works only on a single floor; empty if there is none."""
    planning = scenario.planning
    usual = Planning()
    for key in ("motion", "placements", "search", "topology"):
        if getattr(planning, key) != getattr(usual, key):
            return (
                f"planning.{key} is '{getattr(planning, key)}', which is a method of the thesis for one floor, and the "
                f"map has storeys; remove planning.{key}"
            )
    if planning.policy == "thesis":
        return "planning.policy is 'thesis', which plans on one floor, and the map has storeys; remove planning.policy"
    if scenario.world.simulator is not None:
        return "world.simulator is given, which simulates one floor, and the map has storeys; remove world.simulator"
    return ""
