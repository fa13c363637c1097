"""The maps of an evaluation, and where the base station and the person start on them."""

from __future__ import annotations

import os
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

from msgspec import structs

import maps
from launcher.describe.scenario_file.ground import Ground, read_with_map
from launcher.describe.scenario_file.preparation import count_relays
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS, Robots
from launcher.describe.scenario_file.scenario import (
    Agent,
    Base,
    Scenario,
    ScenarioFault,
    find_map,
    find_scenario,
    is_packaged,
    packaged,
)
from launcher.describe.scenario_file.starts import explores
from launcher.describe.scenario_file.true_floor import read_true_floor
from launcher.describe.starter.first_scenario import place_team, read_bare_map
from launcher.describe.starter.storey_chains import StoreyChains
from launcher.simulate.evaluation.benchmark import TIERS, benchmark_scenarios
from planning.map_files.map_file import MAP_ENDINGS
from planning.map_files.text_file import split_level
from planning.map_files.zipped_file import find_units

if TYPE_CHECKING:
    from launcher.simulate.evaluation.axes import TeamSize
    from planning.environment import Environment

SUFFIXES: Final = (".toml", *(ending for ending in MAP_ENDINGS if ending.startswith(".")))
"""The endings of the files in a folder that count as scenarios or maps. A picture is read through its ``.yaml``."""

BARE: Final = "bare map"
"""The kind of a floor that has no scenario file."""

OTHERS: Final = "others"
"""Name of the group of maps that were named one by one."""


@dataclass(frozen=True, eq=False)
class Floor:
    """A map with a base station."""

    name: str
    named: str
    """The floor's name as written on the command line."""
    kind: str
    """The kind of file that was found under that name, in words."""
    file: Path
    """The scenario's file. For a bare map, the name that such a file would have."""
    scenario: Scenario
    """The scenario from that file. For a bare map, :func:`read_floor` makes a scenario."""
    ground: Ground
    needed: int
    """k, the greatest number of relays that the map can need. It is at least 1, because a team has a robot."""
    chains: StoreyChains | None = None
    """The chains that a building needs. They decide how robots on wheels are distributed over the storeys."""

    @property
    def true_floor(self) -> Environment:
        """The floor on which the missions really take place."""
        return (read_true_floor(self.file, self.scenario) or self.ground).environment

    @property
    def is_bare(self) -> bool:
        """Whether the floor is a map without a scenario file, so that Sightline has made its scenario."""
        return self.kind == BARE

    def count_robots(self, size: TeamSize) -> int:
        """The number of robots in a team of some size.

        Raises:
            ScenarioFault: the team would have no robot, or too many.
        """
        return self.scenario.robot_count if size.is_stated else size.robots(self.needed, self.name)

    def describe_team(self) -> str:
        """Describe in one line the source of the floor's settings, its k, its robots and its radio."""
        robots = self.scenario.robots
        body = self.scenario.body
        text = (
            f"{self.name} ({self.kind}): k = {self.needed}; robots at up to {robots.speed_m_s:g} m/s, body {body}, "
            f"radius {robots.radius_m:g} m; radio model {self.scenario.radio.model}"
        )
        if self.chains is not None:
            text += "; robots that climb" if self.chains.climbs else "; robots on wheels, shared among the storeys"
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


def drop_advice_twins(floors: Sequence[Floor]) -> list[Floor]:
    """Keep only the first of the scenarios in one folder that differ only in their names and the advice.

    The fast world has no advice. It would play their missions twice, and the intervals would count each twice.
    """
    scenarios = [floor.scenario for floor in floors]
    unadvised = [structs.replace(one, name="", agent=structs.replace(one.agent, heeds=False)) for one in scenarios]
    return [floor for place, floor in enumerate(floors) if unadvised[place] not in unadvised[:place]]


def read_floors(named: Sequence[str]) -> dict[str, list[Floor]]:
    """Read scenarios and maps in groups.

    Each folder is a group, named by its path. Single files form the group :data:`OTHERS`.

    Each tier of the benchmark is a group of its own. A file that is named several times belongs only to the first of
    its groups. In a folder, a scenario replaces the map of the same name.

    Raises:
        ScenarioFault: a folder has no scenario or map, or a file is faulty or is neither of these.
        ValueError: a single map cannot be read, or has no room.
    """
    groups: dict[str, list[Floor]] = {}
    known: set[str] = set()
    own_names = {*TIERS, *packaged(), *maps.names()}
    for one in named:
        if one in TIERS:
            groups[one] = [*map(read_floor, benchmark_scenarios(one))]
            continue

        is_folder = one not in own_names and os.path.isdir(one)  # noqa: PTH112 - it raises nothing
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

    counts = Counter(floor.name for own in groups.values() for floor in own)
    return {
        group: [_with_options(floor) if counts[floor.name] > 1 else floor for floor in own]
        for group, own in groups.items()
    }


def _with_options(floor: Floor) -> Floor:
    """Append to a floor's name the options after ``#``. They distinguish the levels or pages of one file."""
    options = split_level(Path(floor.named))[1]
    return replace(floor, name=f"{floor.name}#{options}") if options else floor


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
    """Read a scenario, or a bare map, which is a map without a scenario.

    On a bare map, the base station stands where the paths to all other positions are longest. The team has k robots.
    The person starts beside the base station, tours as fast as the robots drive, and announces no route.

    Raises:
        ScenarioFault: there is no such file, or it is faulty.
        ValueError: the map cannot be read, or has no room.
    """
    if is_packaged(named) or named.endswith(".toml"):
        file = find_scenario(named)
        kind = "packaged scenario" if is_packaged(named) else "scenario"
        scenario, ground = read_with_map(file)
        for table, person in scenario.person_tables.items():
            if not person.simulated:
                raise ScenarioFault(
                    f"{file}: {table}.simulated is false, but an evaluation needs a simulated person; remove it"
                )
    else:
        environment = read_bare_map(named)
        kind = BARE
        (base, start), _ = place_team(named, environment, Robots().radius_m, None, remote=True)
        file = Path(f"{find_map(named, Path()).stem}.toml")
        person = Agent(start=start, behaviour="tour", announces=False, speed_m_s=Robots().speed_m_s)
        scenario = Scenario(map=named, base=Base(position=base), agent=person, robots=Robots(count=1))
        ground = Ground(file, environment)

    truth = read_true_floor(file, scenario) if explores(scenario, ground) else None
    chains = None if ground.environment.building is None else StoreyChains(scenario, ground.environment)
    needed = max(1, count_relays(scenario, (truth or ground).environment) if chains is None else chains.most_needed)

    if kind == BARE:
        scenario = structs.replace(scenario, robots=Robots(count=min(needed, MOST_ROBOTS)))
    return Floor(split_level(Path(named))[0].stem, named, kind, file, scenario, ground, needed, chains)
