"""Reads ``[world] map``, and compares it with the team's map."""

from __future__ import annotations

import math
from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path
from typing import Final

import shapely

from agents.simulated.scenery import Thing
from launcher.describe.scenario_file.ground import Ground, is_grid
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault, find_map

ON_TRUE_FLOOR: Final = "on the true floor (world.map), "

SAME_WALL_M: Final = 0.02
"""Walls of the two floors count as the same if they are at most this far apart."""

OPENING_M2: Final = 0.02
"""The smallest opening in a wall that causes a warning. It is about the area of a door in a thin wall."""


def read_true_floor(file: Path, scenario: Scenario) -> Ground | None:
    """The true floor around the base station; None if the scenario names none.

    Raises:
        ScenarioFault: there is no such file, or the base station or a router is in one of its walls.
        ValueError: the file cannot be read.
    """
    if scenario.world.map is None:
        return None
    map_file = find_map(scenario.world.map, file.parent, f"{file}: world.map: ")
    tolerance_m = scenario.map_tolerance_m if is_grid(map_file) else None
    truth = Ground.around(file, map_file, "base.position", scenario.base.position, tolerance_m, ON_TRUE_FLOOR)
    for place, router in scenario.placed_routers.items():
        truth.check_inside(place, router)
    return truth


def check_openings(ground: Ground, truth: Ground | None, things: Iterable[Thing] = ()) -> tuple[str, ...]:
    """Warn if the true floor is free where the team's map has walls, unless a permanent obstacle fills that place."""
    if truth is None:
        return ()
    believed = ground.environment.unwalled or ground.environment
    lasting = (shapely.Polygon(thing.outline) for thing in things if thing.span_s == (-math.inf, math.inf))
    explained = shapely.buffer(shapely.union_all([believed.polygon, *lasting]), SAME_WALL_M)
    opened = shapely.difference(truth.environment.polygon, explained)
    if opened.area < OPENING_M2:
        return ()
    x, y = shapely.get_coordinates(shapely.point_on_surface(max(shapely.get_parts(opened), key=shapely.area)))[0]
    return (
        f"the true floor has {opened.area:.1f} m² of floor where the team's map has walls, for example at "
        f"{ground.roughly((x, y))}: the estimate can miss somebody who goes there, until ranges contradict the wall "
        "and the team raises an alarm",
    )


def check_same_building(plan: Ground, truth: Ground | None) -> None:
    """Check that the true floor has the storeys, stairs and lifts of the plan, so that positions agree.

    Raises:
        ScenarioFault: the storeys, stairs or lifts differ.
    """
    if truth is None:
        return
    planned, true = (
        one.environment.building and replace(one.environment.building, middle_x_m=0.0) for one in (plan, truth)
    )
    if planned != true:
        raise ScenarioFault(
            f"{plan.file}: world.map has other storeys, stairs or lifts than the team's map; name a building with the "
            "same ones, as `sightline map --save` writes it"
        )
