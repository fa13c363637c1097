"""The maps of an evaluation, and where base station and agent start on them."""

from __future__ import annotations

import os
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from msgspec import structs

import maps
from agents.policies.roadmap import Roadmap
from launcher.scenario_file.ground import Ground, load_map, read_with_map
from launcher.scenario_file.preparation import make_mission
from launcher.scenario_file.robot_tables import Robots
from launcher.scenario_file.scenario import (
    Agent,
    Base,
    Scenario,
    ScenarioFault,
    find_map,
    find_scenario,
    packaged,
)
from launcher.scenario_file.starts import explores
from launcher.scenario_file.true_floor import read_true_floor
from planning.environment.visible_region import visible_region
from planning.map_files.zipped_file import find_units
from planning.placements.compiled_map import CompiledMap
from planning.world.world import World

if TYPE_CHECKING:
    from planning.environment import Environment
    from planning.placements.placement_graph import PlacementGraph
    from protocol.messages import Point

AROUND_M: Final = 4.0
"""So near to the base station the robots start."""

ROOM_M2: Final = 16.0
"""Floor that they need there, in sight of it."""

AWAY_M: Final = 3.0
"""About how far from the base station the agent starts."""

SUFFIXES: Final = (".toml", ".json", ".geojson", ".wkt", ".yaml", ".yml", ".dxf", ".zip")
"""Of the files in a folder that are scenarios or maps. Pictures belong to a ``.yaml``."""

OTHERS: Final = "others"
"""Name of the group of maps that were named one by one."""


@dataclass(frozen=True, eq=False)
class Floor:
    """A map with a base station."""

    name: str
    named: str
    """As a command line names it."""
    kind: str
    """What was found under that name, in words."""
    file: Path
    """The scenario, or what would be its file."""
    scenario: Scenario
    """With any robots and any behaviour."""
    ground: Ground
    needed: int
    """k: as many relays as the map can need, and one if it needs none, for a team has a robot."""

    @property
    def true_floor(self) -> Environment:
        """The floor on which its missions take place."""
        return (read_true_floor(self.file, self.scenario) or self.ground).environment

    def describe_team(self) -> str:
        """Where its settings are from, k, its bodies and its radio, in a line."""
        robots, body = self.scenario.robots, self.scenario.body
        text = (
            f"{self.name} ({self.kind}): k = {self.needed}; robots at up to {robots.speed_m_s:g} m/s, body {body}, "
            f"radius {robots.radius_m:g} m; radio model {self.scenario.radio.model}"
        )
        if robots.battery_s is not None:
            text += f"; batteries last {robots.battery_s:g} s"
        for name, table in self.scenario.own.items():
            if table.differences:
                text += (
                    f"; {name} has {', '.join(f'{key} = {value}'.lower() for key, value in table.differences.items())}"
                )
        crew = (
            f"{name} with {one.stays_with}" if one.stays_with else name for name, one in self.scenario.agents.items()
        )
        return f"{text}; crew {', '.join(crew)}" if self.scenario.agents else text


def read_floors(named: Sequence[str]) -> dict[str, list[Floor]]:
    """Scenarios and maps by groups: those in each folder under its path, and the single ones as :data:`OTHERS`.

    A file counts once, where it comes first. In a folder, a scenario stands for the map of its own name.

    Raises:
        ScenarioFault: a folder has none, or a file is faulty or neither.
        ValueError: a single map cannot be read, or has no room.
    """
    groups: dict[str, list[Floor]] = {}
    known: set[str] = set()
    for one in named:
        is_folder = one not in {*packaged(), *maps.names()} and os.path.isdir(one)  # noqa: PTH112 - it raises nothing
        is_folder = is_folder and find_units(Path(one)) is None
        for name in _list_folder(Path(one)) if is_folder else [one]:
            if (real := os.path.realpath(name)) in known:
                continue
            known.add(real)
            try:
                floor = read_floor(name)
            except (ScenarioFault, ValueError) as problem:
                if not is_folder:
                    raise
                remedy = f"if it is neither map nor scenario, move it out of {one}, or name the maps one by one"
                raise ScenarioFault(f"{str(problem).rstrip('.')}; {remedy}") from problem
            groups.setdefault(f"{Path(one)}/" if is_folder else OTHERS, []).append(floor)
    return groups


def _list_folder(folder: Path) -> list[str]:
    """The scenarios and maps that lie directly in a folder."""
    try:
        files = [file for file in sorted(folder.iterdir()) if file.suffix.lower() in SUFFIXES and file.name[0] != "."]
    except OSError as problem:
        raise ScenarioFault(f"{folder}: cannot be read ({problem.strerror}); name a folder that you may read") from None
    if not files:
        raise ScenarioFault(f"{folder}: no file in this folder ends in {', '.join(SUFFIXES)}; name one with maps")
    scenarios = {file.stem for file in files if file.suffix == ".toml"}
    return [str(file) for file in files if file.suffix == ".toml" or file.stem not in scenarios]


def read_floor(named: str) -> Floor:
    """Read a scenario, or a map without one.

    Of a scenario counts all but the robots' starts and how persons walk. On a bare map, the base station stands
    where the ways to all other places are longest, and the agent starts beside it.

    Raises:
        ScenarioFault: there is no such file, or it is faulty.
        ValueError: the map cannot be read, or has no room.
    """
    if named in packaged() or named.endswith(".toml"):
        file, kind = find_scenario(named), "packaged scenario" if named in packaged() else "scenario"
        scenario, ground = read_with_map(file)
        for table, person in scenario.person_tables.items():
            if not person.simulated:
                raise ScenarioFault(
                    f"{file}: {table}.simulated is false, but an evaluation needs a simulated person; remove it"
                )
    else:
        map_file, kind = find_map(named, Path()), "bare map"
        environment = load_map(map_file, map_file, None, None)
        base, start = _choose_places(environment)
        file = Path(f"{map_file.stem}.toml")
        scenario = Scenario(map=named, base=Base(position=base), agent=Agent(start=start), robots=Robots(count=1))
        ground = Ground(file, environment)
    truth = read_true_floor(file, scenario) if explores(scenario, ground) else None
    needed = max(1, _count_relays(scenario, (truth or ground).environment))
    return Floor(Path(named).stem, named, kind, file, scenario, ground, needed)


def _choose_places(environment: Environment) -> tuple[Point, Point]:
    """Places for base station and agent on a bare map."""
    graph = CompiledMap(environment, radius_m=Robots().radius_m).point_placements()
    order = np.argsort(-graph.distances.mean(axis=1), kind="stable")
    base = next((int(row) for row in order if _has_room(environment, graph, int(row))), int(order[0]))
    away_m = np.hypot(*(graph.positions - graph.positions[base]).T)
    fits = graph.free.contains(graph.positions.round(3))  # some lie at the very edge, and are rounded over it
    agent = int(np.where(graph.visible[base] & fits, np.abs(away_m - AWAY_M), np.inf).argmin())
    return _point(graph, base), _point(graph, agent)


def _has_room(environment: Environment, graph: PlacementGraph, row: int) -> bool:
    """Whether a team can start around a placement."""
    place = _point(graph, row)
    around = shapely.intersection(visible_region(environment, place), shapely.Point(place).buffer(AROUND_M))
    return bool(shapely.area(around) >= ROOM_M2)


def _point(graph: PlacementGraph, row: int) -> Point:
    x, y = graph.positions[row].round(3).tolist()
    return x, y


def _count_relays(scenario: Scenario, environment: Environment) -> int:
    """As many relays as the map can need at the reach of the radios, without routers."""
    mission = make_mission(
        structs.replace(scenario, radio=structs.replace(scenario.radio, routers=())), (), None, {}, None
    )
    return Roadmap(mission, World(environment, scenario.base.position)).most_relays_needed()
