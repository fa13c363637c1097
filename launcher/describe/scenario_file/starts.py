"""Checks where a scenario places base station, routers, person and robots, and chooses missing starts."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely

from agents.core.plug_ins import FORESIGHT
from launcher.describe.scenario_file.ground import Ground, named, start_ground
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from launcher.wording import counted
from planning.arrays import Floats
from planning.world.zones import shape_of, zone_at
from protocol.messages import Point

if TYPE_CHECKING:
    from planning.environment import Environment

RADIUS: Final = "robots.radius_m"
"""The key that a fault names if the radius that robots keep clear does not fit. That radius is the body's radius plus
the errors of pose and tracking."""

OWN_PLANNING: Final = (FORESIGHT, "points", "chain", "optimum")
"""Policy, placements, search and topology with which Sightline's own policy plans."""

GAP: Final = 0.25
"""The gap between two robots at automatic starts, as a share of the radius."""


def explores(scenario: Scenario, ground: Ground) -> bool:
    """Whether the team's map has unexplored space, and the robots have scanners to explore it."""
    return scenario.robots.scanner and ground.environment.unwalled is not None


def checked_starts(scenario: Scenario, ground: Ground, truth: Ground | None) -> tuple[Ground, tuple[Point, ...]]:
    """Return the team's map, and the robots' starts in metres in the map frame.

    Args:
        scenario: the scenario with all positions.
        ground: the team's map. If the scenario names no map, the floor around the starts is returned instead.
        truth: the true floor, if the scenario names one.

    Raises:
        ScenarioFault: somebody has no room, or cannot get where the scenario says.
    """
    robots = scenario.robots
    base = scenario.base.position
    clear_m = scenario.clear_radius_m
    ground.check_outside_lifts("base.position", base)
    if scenario.robot_count and (zone := zone_at(scenario.laid_zones, base)) is not None:
        raise ScenarioFault(
            f"{ground.file}: base.position {ground.text_of(base)} is in the keep-out zone '{zone.name}', and the "
            "robots' paths begin there; move it"
        )

    has_plan = scenario.map is not None
    drawn = ground if has_plan else truth or ground
    possible = ground.unwalled if explores(scenario, ground) else ground
    margin_m = max(one.margin_m for one in scenario.by_robot.values() or [scenario])

    if has_plan:
        ground.check_inside("base.position", base, margin_m, "the robots' margin")
    else:
        drawn.check_inside("base.position", base, clear_m, "the radius that a team without a map takes to be free")
    for place, router in scenario.placed_routers.items():
        possible.check_inside(place, router, margin_m, "the robots' margin")

    for table, person in scenario.person_tables.items():
        walk = {f"{table}.start": person.start} | named(f"{table}.goals", person.goals)
        # The person walks on the true floor. The start and the goals must also be on the map that the team plans on.
        for floor in filter(None, (ground if truth is None and person.simulated else possible, truth)):
            floor.check_walk(f"{table}.radius_m", walk, person.radius_m, person.start, f"{table}.start")
            floor.check_way(f"{table}.radius_m", walk, person.radius_m, person.start, f"{table}.start")

    sizes = _sizes(scenario)
    for (place, start), (key, radius_m) in zip(named("robots.starts", robots.starts).items(), sizes, strict=False):
        ground.check_outside_lifts(place, start)
        drawn.check_walk(key, {place: start}, radius_m, base, "base.position", scenario.door_radii)
    for (place, start), own in zip(
        named("robots.starts", robots.starts).items(), scenario.by_robot.values(), strict=False
    ):
        if not own.robots.climbs:
            drawn.check_before_stairs(place, start, own.clear_radius_m)

    starts = robots.starts or _automatic_starts(drawn, scenario)
    if truth is not None:
        _check_bodies(truth, scenario, starts)
    if not has_plan and not _is_open(drawn, scenario, [base, *starts]):
        raise ScenarioFault(
            f"{ground.file}: a wall or an obstacle lies between base.position and robots.starts, and a team without a "
            "map takes the floor between them to be free; move them into one open space"
        )

    robot_discs = [(*start, size[1]) for start, size in zip(named("robots.starts", starts).items(), sizes, strict=True)]
    persons = scenario.person_tables.items()
    # A person who enters later waits for room.
    person_discs = [(f"{table}.start", one.start, one.radius_m) for table, one in persons if not one.enters_s]
    ground.check_apart([*person_discs, *robot_discs])
    return ground if has_plan else start_ground(ground.file, scenario, starts), starts


def _sizes(scenario: Scenario) -> list[tuple[str, float]]:
    """Return each robot's radius key and clear radius. With another policy than ours, all get the greatest radius."""
    sizes = [(_key_of(scenario, name), one.clear_radius_m) for name, one in scenario.by_robot.items()]
    planning = scenario.planning
    tells_apart = (planning.policy, planning.placements, planning.search, planning.topology) == OWN_PLANNING
    return sizes if tells_apart or not sizes else [max(sizes, key=lambda size: size[1])] * len(sizes)


def _key_of(scenario: Scenario, robot: str) -> str:
    """The key that gives a robot's radius."""
    return RADIUS if robot not in scenario.own or scenario.own[robot].radius_m is None else f"robots.{robot}.radius_m"


def _check_bodies(truth: Ground, scenario: Scenario, starts: tuple[Point, ...]) -> None:
    """Raise unless each robot's body fits at its start on the true floor."""
    places = named("robots.starts", starts)
    if not scenario.robots.starts:
        places = {f"robots.starts is not given, and the start of robot{n}": start for n, start in enumerate(starts, 1)}
    for (place, start), (name, own) in zip(places.items(), scenario.by_robot.items(), strict=True):
        key = _key_of(scenario, name)
        truth.check_walk(key, {place: start}, own.robots.radius_m, scenario.base.position, "base.position")


def _is_open(ground: Ground, scenario: Scenario, positions: list[Point]) -> bool:
    """Whether the convex hull of some positions is free of walls, and of things that block sight at the start."""
    hull = shapely.MultiPoint(positions).convex_hull
    things = (table.thing for table in scenario.world.things if table.from_s == 0.0 and table.stops_sight)
    return ground.environment.polygon.covers(hull) and not any(
        hull.intersects(shapely.Polygon(thing.outline)) for thing in things
    )


def _automatic_starts(ground: Ground, scenario: Scenario) -> tuple[Point, ...]:
    """Choose a start for each robot, by taking the candidate positions in order."""
    count = scenario.robots.count or 0
    radius = scenario.clear_radius_m
    if not count:
        return ()
    places = ((round(x, 6), round(y, 6)) for x, y in _candidates(ground, scenario).tolist())
    starts = tuple(islice(places if scenario.map is not None else _in_the_open(ground, scenario, places), count))
    if len(starts) < count:
        raise ScenarioFault(
            f"{ground.file}: near base.position and in its sight there is room for {counted(len(starts), 'robot')} of "
            f"radius {radius:g} m, and robots.count is {count}; give their positions as robots.starts"
        )
    return starts


def _in_the_open(ground: Ground, scenario: Scenario, places: Iterator[Point]) -> Iterator[Point]:
    """Yield positions greedily, so that their convex hull with the base station stays free of walls."""
    taken = [scenario.base.position]
    for place in places:
        if _is_open(ground, scenario, [*taken, place]):
            taken.append(place)
            yield place


def _candidates(ground: Ground, scenario: Scenario) -> Floats:
    """Return starts (g, 2) in sight of the base station, nearest first. None overlaps another, a person or a thing."""
    base = scenario.base.position
    radius = scenario.clear_radius_m
    free = ground.room(max(_sizes(scenario), key=lambda size: size[1])[0], radius, base, "base.position")
    candidates = places_around(ground.environment, free, base, radius, scenario.robots.count or 0)
    for person in scenario.persons.values():
        candidates = candidates[
            np.linalg.norm(candidates - person.start, axis=1) > radius + person.radius_m + GAP * radius
        ]
    for table in scenario.world.things:
        if table.from_s == 0.0:
            shape = shapely.Polygon(table.thing.outline)
            candidates = candidates[~shapely.dwithin(shape, shapely.points(candidates), radius)]

    # No keep-out zone is near a start, or lies between it and the base station.
    keep_out = shapely.union_all([shape_of(zone) for zone in scenario.laid_zones if zone.keeps_out])
    if not keep_out.is_empty:
        error_m = max(alike.robots.pose_bound_m for alike in scenario.by_robot.values())
        is_near = shapely.dwithin(keep_out, shapely.points(candidates), radius + error_m)
        is_behind = [keep_out.intersects(shapely.LineString([base, start])) for start in candidates]
        candidates = candidates[~(is_near | np.array(is_behind, np.bool_))]
    return candidates


def places_around(floor: Environment, free: Environment, base: Point, radius_m: float, count: int) -> Floats:
    """Starts for robots on a grid around the base station and in its sight: (g, 2), metres, nearest first.

    Args:
        floor: the map as drawn.
        free: the space in which the centre of a robot can be.
        base: the base station's position, in metres in the map frame.
        radius_m: the radius that a robot keeps clear.
        count: the number of robots. The grid reaches farther for more robots.
    """
    from planning.environment.building_floor import BuildingFloor  # loads the kernels

    spacing_m = (2 + GAP) * radius_m
    x0, y0, x1, y1 = floor.bounds
    reach = min(float(np.hypot(x1 - x0, y1 - y0)), spacing_m * (6 + 2 * count**0.5))
    steps = np.arange(-np.floor(reach / spacing_m), np.floor(reach / spacing_m) + 1) * spacing_m
    offsets = np.stack(np.meshgrid(steps, steps, indexing="ij"), axis=-1).reshape(-1, 2)
    distances = np.hypot(offsets[:, 0], offsets[:, 1])
    order = np.lexsort((offsets[:, 1], offsets[:, 0], distances.round(6)))
    places: Floats = np.array(base) + offsets[order][distances[order] > spacing_m / 2]

    places = places[free.contains(places)]
    if isinstance(free, BuildingFloor):  # no robot starts at the stairs, or in a lift
        places = places[free.without_flights(2.0 * radius_m).contains(places)]
        for lift in free.building.lifts:
            cabins = shapely.MultiPolygon(free.building.cabins(lift))
            places = places[~shapely.dwithin(cabins, shapely.points(places), radius_m)]
    return places[floor.line_of_sight(np.array(base), places)]
