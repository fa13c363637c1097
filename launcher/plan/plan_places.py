"""Reads the map and the positions for ``plan``, from the command's options or from a scenario."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path

from msgspec import structs

import maps
from launcher.describe.scenario_file.person_tables import Agent
from launcher.describe.scenario_file.radio_table import Radio
from launcher.describe.scenario_file.robot_tables import Robots
from launcher.describe.scenario_file.scenario import (
    Scenario,
    ScenarioFault,
    find_map,
    find_scenario,
    is_packaged,
    read_scenario,
)
from launcher.terminal import read_point
from launcher.wording import printable
from planning.world.door_radii import LaneSize
from protocol.messages import Point


@dataclass(frozen=True)
class PlanPlaces:
    """The members to join, and their map. Positions are in metres, map frame."""

    file: Path
    """The map's file."""
    base: Point
    agents: tuple[Point, ...]
    names: tuple[str, ...]
    """The persons' names, in the order of ``agents``; empty if they have none."""
    radio: Radio = field(default_factory=Radio)
    """The scenario's radio. ``radius_m`` and ``tolerance_m`` also come from the scenario."""
    radius_m: float = Robots().radius_m
    tolerance_m: float | None = None
    lanes: tuple[LaneSize, ...] = ()
    """The lanes through narrow doors. They are set if a robot's footprint fits through doors that are too narrow for
    its disc."""
    scenario: Scenario | None = None


def read_places(named: str, base: str | None, agents: Sequence[str]) -> PlanPlaces:
    """Read the argument and the options ``--base`` and ``--agent``, which override a scenario's positions.

    If a map and a scenario have the same name, and both options are given, the name means the map.

    Raises:
        ScenarioFault: there is no such map or scenario, or a position is missing or faulty.
    """
    given = _read_agents(agents)
    is_complete = base is not None and bool(agents)
    if not named.endswith(".toml") and (not is_packaged(named) or (is_complete and named in maps.names())):
        file = find_map(named, Path())
        if base is None or not agents:
            missing = "--base" if base is None else "--agent"
            raise ScenarioFault(f"{missing} is missing; give {missing} X,Y, or name a scenario instead of the map")
        return _places(file, read_point(base, "--base"), given)

    file = find_scenario(named)
    scenario = read_scenario(file)
    if scenario.map is None:
        raise ScenarioFault(f"{file}: the scenario has no map to plan on; name a map instead")
    if scenario.storeys or scenario.stairs or scenario.lifts:
        raise refuse_building(file)
    if scenario.zones:
        raise ScenarioFault(
            f"{file} has zones, and plan uses the thesis' methods, which know none; name the map instead, or ask "
            "sightline size about this scenario"
        )

    position = scenario.base.position if base is None else read_point(base, "--base")
    if not given or given[0][0]:
        if unknown := [name for name, _ in given if name not in scenario.agents]:
            remedy = f"name one of {', '.join(scenario.agents)}" if scenario.agents else "leave out the name"
            raise ScenarioFault(f"--agent {unknown[0]}=...: {file} has no such person; {remedy}")
        found = [(name, _farthest(name, scenario.persons, position, dict(given))) for name in scenario.persons]
        given = found if scenario.agents else [("", found[0][1])]

    places = _places(find_map(scenario.map, file.parent, f"{file}: map: "), position, given)
    if scenario.door_width_m < 2.0 * scenario.robot_radius_m:
        places = replace(places, lanes=scenario.door_radii.lanes(scenario.clear_radius_m))
    radio = structs.replace(scenario.radio, routers=tuple(scenario.placed_routers.values()))
    return replace(
        places, scenario=scenario, radio=radio, radius_m=scenario.robot_radius_m, tolerance_m=scenario.map_tolerance_m
    )


def refuse_building(file: Path) -> ScenarioFault:
    """Return the error for a scenario or a map with storeys, which ``plan`` does not support."""
    return ScenarioFault(
        f"{file} has storeys, and plan uses the thesis' methods for one floor; name the map of one storey, or ask "
        "sightline size about the building"
    )


def _places(file: Path, base: Point, agents: Sequence[tuple[str, Point]]) -> PlanPlaces:
    return PlanPlaces(file, base, tuple(place for _, place in agents), tuple(name for name, _ in agents if name))


def _read_agents(texts: Sequence[str]) -> list[tuple[str, Point]]:
    """Each ``X,Y`` or ``NAME=X,Y`` as a name, which may be empty, and a position."""
    agents = [
        (printable(name), read_point(place, "--agent")) for name, _, place in (text.rpartition("=") for text in texts)
    ]
    names = [name for name, _ in agents if name]
    if names and len(set(names)) < len(agents):
        raise ScenarioFault(
            "--agent: give each person a name of their own, such as --agent anna=31,12.5, or give no names"
        )
    return agents


def _farthest(name: str, persons: Mapping[str, Agent], base: Point, given: Mapping[str, Point]) -> Point:
    """Return a person's start or goal, whichever is farthest from the base station in a straight line.

    A position in ``given`` takes precedence. A person who stays with a companion gets the companion's position.
    """
    person = persons[name]
    if name in given:
        return given[name]
    if person.stays_with:
        return _farthest(person.stays_with, persons, base, given)
    return max((person.start, *person.goals), key=lambda place: math.dist(place, base))
