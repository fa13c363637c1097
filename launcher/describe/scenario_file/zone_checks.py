"""Checks the positions of a mission against its keep-out zones, and says what the zones take from the robots."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Final

import shapely
from shapely.geometry.base import BaseGeometry

from agents.core.wording import describe_area, describe_point
from agents.mission import Mission, brief
from agents.peer.planners import roadmap_for
from agents.policies.roadmap import Roadmap
from launcher.describe.scenario_file.ground import named
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from launcher.describe.scenario_file.storey_reach import are_driven
from launcher.wording import text_of
from planning.environment import Environment
from planning.environment.named_rooms import room_at
from planning.trees.deployment import NO_CHAIN
from planning.world.world import World
from planning.world.zones import Zones, shape_of, zone_at
from protocol.messages import Point

LEAST_CUT_OFF_M2: Final = 0.5
"""Least space for a robot's centre that counts as cut off. Smaller pieces are corners beside a zone."""

MOST_NAMED: Final = 6
"""Greatest number of rooms and places that one sentence names."""


def check_zones(file: Path, scenario: Scenario, mission: Mission, roadmap: Roadmap) -> tuple[str, ...]:
    """Warn of each zone that covers no floor, and of each start or goal of a person that zones hide from the robots.

    Raises:
        ScenarioFault: the base station or a robot starts in a keep-out zone, at its border, or behind one.
    """
    warnings = [
        f"the zone '{name}' covers no floor of the map, so it holds only where robots find or open further floor"
        for (name, _), area_m2 in _measure_floor_m2(roadmap.world).items()
        if area_m2 == 0.0
    ]
    if roadmap.world.zones.keep_out.is_empty:
        return tuple(warnings)

    _check_starts(file, scenario, mission, roadmap)
    for table, person in scenario.person_tables.items():
        places = {f"{table}.start": person.start} | named(f"{table}.goals", person.goals)
        warnings += [_warn_of_hidden(roadmap, key, place) for key, place in places.items() if roadmap.is_barred(place)]
    return tuple(filter(None, warnings))


def _check_starts(file: Path, scenario: Scenario, mission: Mission, roadmap: Roadmap) -> None:
    building = roadmap.world.free.building
    base = mission.base_station.start
    if objection := object_to_start(mission, roadmap.world.free, base, mission.clear_radius_m):
        raise ScenarioFault(
            f"{file}: base.position {text_of(base, building)} {objection}, and the robots' paths begin there; move it"
        )

    starts = named("robots.starts", scenario.robots.starts)
    for (key, start), robot in zip(starts.items(), mission.robots, strict=False):
        objection = object_to_start(mission, roadmap.world.free, start, mission.build_of(robot.name).clear_radius_m)
        if objection or roadmap.is_barred(start):
            objection = objection or "is cut off from base.position by a keep-out zone"
            raise ScenarioFault(f"{file}: {key} {text_of(start, building)} {objection}; move it")


def _warn_of_hidden(roadmap: Roadmap, key: str, place: Point) -> str:
    """Say what a person loses at a position from which zones keep the robots; empty if nothing."""
    where = f"{key} {text_of(place, roadmap.world.free.building)}"
    if roadmap.relays_needed([place], is_ranged=False)[0] == NO_CHAIN:
        return f"keep-out zones leave the robots no link to {where}: contact is likely to break there"
    if roadmap.relays_needed([place], is_ranged=True)[0] == NO_CHAIN:
        return f"keep-out zones leave the robots no line of sight to {where}: only radio through walls reaches it"
    return ""


def object_to_start(mission: Mission, floor: Environment, position: Point, clear_m: float) -> str:
    """Say how a robot's position (metres, map frame) conflicts with a keep-out zone; empty if it does not.

    The words follow the position in a sentence. ``clear_m`` is the robot's radius with its margin.
    """
    if (zone := zone_at(mission.zones, position)) is not None:
        return f"is in the keep-out zone '{zone.name}'"

    zones = Zones(mission.zones, brief(mission).team.unsure_m, floor.building)
    needed_m = clear_m + zones.unsure_m
    barriers = shapely.MultiLineString(list(zones.find_barriers(floor)))
    if not barriers.dwithin(shapely.Point(position), needed_m):
        return ""

    keep_out = (zone for zone in mission.zones if zone.keeps_out)
    nearest = min(keep_out, key=lambda zone: shape_of(zone).distance(shapely.Point(position)))
    return f"is nearer to the keep-out zone '{nearest.name}' than the {needed_m:.2f} m that a robot keeps from it"


def describe_zones(roadmap: Roadmap) -> list[str]:
    """One line for each zone, and one on the floor that the keep-out zones cut off. None without zones."""
    lines = []
    for (name, speed_m_s), area_m2 in _measure_floor_m2(roadmap.world).items():
        rule = "keep out of" if speed_m_s is None else f"drive at most {speed_m_s:g} m/s in"
        lines.append(f"Robots {rule} '{name}' ({describe_area(area_m2)}).")
    if not roadmap.world.zones.keep_out.is_empty:
        lines.append(_describe_cut_off(roadmap))
    return lines


def _measure_floor_m2(world: World) -> dict[tuple[str, float | None], float]:
    """The name and the speed limit of each zone → the area of the floor that it covers."""
    shapes: dict[tuple[str, float | None], list[BaseGeometry]] = {}
    for zone in world.zones.polygons:
        shapes.setdefault((zone.name, zone.speed_m_s), []).append(shape_of(zone))
    return {key: shapely.union_all(parts).intersection(world.possible.polygon).area for key, parts in shapes.items()}


def _describe_cut_off(roadmap: Roadmap) -> str:
    """A sentence on the floor outside the zones that robots could reach without the zones, and cannot with them."""
    world = roadmap.world
    clear_m = roadmap.team.envelope.clear_radius_m
    unzoned = roadmap_for(replace(roadmap.briefing, zones=()), world)

    lost = shapely.get_parts(shapely.difference(_find_driven(unzoned), _find_driven(roadmap).buffer(0.5 * clear_m)))
    parts = shapely.get_parts(shapely.difference(lost, world.zones.keep_out.buffer(clear_m + world.zones.unsure_m)))
    parts = parts[shapely.area(parts) > LEAST_CUT_OFF_M2]
    if not len(parts):
        return "The zones cut the robots off from no other floor."

    cut_off = shapely.union_all(shapely.buffer(parts, clear_m, join_style="mitre")).intersection(world.free.polygon)
    rooms = world.free.rooms
    names = [room.name for room in rooms if room.polygon.intersection(cut_off).area > 0.5 * room.polygon.area]
    for x, y in shapely.get_coordinates(shapely.point_on_surface(parts)).tolist():
        if (room := room_at(rooms, (x, y))) is None or room.name not in names:
            names.append(f"the floor at {describe_point((x, y), rooms)}")

    names = list(dict.fromkeys(names))
    listed = ", ".join(names[:MOST_NAMED]) + (f", and {len(names) - MOST_NAMED} more" if names[MOST_NAMED:] else "")
    return f"The zones cut the robots off from another {describe_area(cut_off.area)}: {listed}."


def _find_driven(roadmap: Roadmap) -> BaseGeometry:
    """Where the centre of any robot can get to from its start."""
    placements = roadmap.graph.positions[are_driven(roadmap, roadmap.team.robots)]
    return shapely.union_all([layer.polygon for layer in roadmap.graph.free.layers if layer.contains(placements).any()])
