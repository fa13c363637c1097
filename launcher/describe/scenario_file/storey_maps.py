"""Reads the maps of a scenario's storeys, and joins them by its stairs and lifts."""

from __future__ import annotations

import math
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

import numpy as np

from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault, find_map
from planning.building_limits import MOST_STOREYS, STOREY_HEIGHT_M
from planning.map_files.grid_file import BadGrid
from planning.map_files.map_file import read_map
from planning.map_files.storeys.drawn_building import BadBuilding, DrawnBuilding, DrawnStorey
from planning.map_files.text_file import split_level

if TYPE_CHECKING:
    from planning.arrays import Floats
    from planning.environment import Environment

BEFORE_STAIRS_M: Final = 0.6
"""A storey's map may have several separate parts. The part is kept that holds the point at this distance in front of
the storey's first stairs."""


def read_storeys(file: Path, scenario: Scenario) -> Environment:
    """The building of a scenario that has ``[storeys]``.

    Raises:
        ScenarioFault: a map is missing or is a building itself, or the storeys, stairs and lifts do not fit together.
        ValueError: a map cannot be read.
    """
    if len(scenario.storeys) > MOST_STOREYS:
        raise ScenarioFault(f"{file}: the building has {len(scenario.storeys)} storeys; give at most {MOST_STOREYS}")
    storeys = []
    elevation_m = -STOREY_HEIGHT_M
    for number, (name, table) in enumerate(scenario.storeys.items()):
        map_file = find_map(table.map, file.parent, f"{file}: storeys.{name}.map: ")
        is_grid = split_level(map_file)[0].suffix.lower() in {".yaml", ".yml"}
        tolerance_m = scenario.map_tolerance_m if is_grid else None
        try:
            floor = read_map(map_file, _find_inside(scenario, name, number), tolerance_m)
        except BadGrid:  # a position in a wall is reported later; any other fault is raised again
            floor = read_map(map_file, None, tolerance_m)
        if floor.building is not None:
            raise ScenarioFault(f"{file}: storeys.{name}.map has several storeys; name a map of one, or use it as map")
        elevation_m = elevation_m + STOREY_HEIGHT_M if table.elevation_m is None else table.elevation_m
        storeys.append(DrawnStorey(name, elevation_m, floor))
    return _stack(file, DrawnBuilding(scenario.name, tuple(storeys), scenario.stairs, scenario.lifts))


def join_storeys(file: Path, scenario: Scenario, floor: Environment) -> Environment:
    """Return the building of a scenario's ``map``. The scenario's stairs and lifts are listed before those of the map.

    Raises:
        ScenarioFault: the map is one floor, or stairs or lifts do not fit it.
    """
    from planning.environment.building_floor import BuildingFloor
    from planning.map_files.storeys.stacking import unstack

    if not isinstance(floor, BuildingFloor):
        raise ScenarioFault(
            f"{file}: {'stairs' if scenario.stairs else 'lifts'} are given, and the map is one floor; give a table "
            "[storeys.NAME] for each storey, or add #all to the name of a file that has levels"
        )
    own = unstack(floor)
    joined = _stack(file, replace(own, stairs=scenario.stairs + own.stairs, lifts=scenario.lifts + own.lifts))
    return joined.with_assumptions(tuple(dict.fromkeys((*floor.assumptions, *joined.assumptions))))


def _stack(file: Path, drawn: DrawnBuilding) -> Environment:
    from planning.map_files.storeys.stacking import stack  # imported late, because it takes a second

    try:
        return stack(drawn)
    except BadBuilding as problem:
        raise ScenarioFault(f"{file}: {problem}") from problem


def _find_inside(scenario: Scenario, name: str, number: int) -> Floats | None:
    """Return a point in the part of a storey's map that is to be kept; None if the largest part is to be kept.

    The point is (2,), in metres in the building's frame.
    """
    for stairs in scenario.stairs:
        path = [stairs.ends[0][:2], *stairs.turns, stairs.ends[1][:2]]
        for end, (first, second) in zip(stairs.ends, (path[:2], path[:-3:-1]), strict=True):
            if end[2] == name and first != second:
                return np.asarray(first + np.subtract(first, second) * BEFORE_STAIRS_M / math.dist(first, second))
    return np.array(scenario.base.position) if number == 0 else None
