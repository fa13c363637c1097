"""Names and writes the files of a first scenario: ``<name>.toml``, and its map ``<name>.json``."""

from __future__ import annotations

import math
import os
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from launcher.describe.scenario_file.scenario import ScenarioFault, find_map
from launcher.describe.starter.map_origin import to_save
from launcher.describe.starter.radios import RADIOS, name_radio
from launcher.describe.starter.scenario_text import write_scenario
from planning.building_limits import MOST_STOREYS
from planning.map_files.text_file import split_level

if TYPE_CHECKING:
    from launcher.describe.starter.kinds import OfferedKind
    from launcher.describe.starter.offered_agents import RobotAgent
    from launcher.describe.starter.opened_scenario import OpenedScenario


@dataclass(frozen=True)
class NewFiles:
    """Where a first scenario and its map go."""

    scenario_file: Path
    map_file: Path
    is_original: bool
    """Whether ``map_file`` is the user's own map. That map is not overwritten, and its path keeps the ``#`` options."""

    @classmethod
    def choose(cls, named: str, folder: Path, further: Iterable[str] = ()) -> NewFiles:
        """Choose the files in a folder for the map that a command line names. Nothing is written yet.

        ``further`` are the endings of other files that are to lie :meth:`beside` the scenario.

        Raises:
            ScenarioFault: there is no such map, or one of the files exists.
        """
        original, options = split_level(find_map(named, Path()))
        stem = "".join(sign if sign.isprintable() else "_" for sign in original.absolute().stem)
        stem = stem.removesuffix(".building") or "floor"
        scenario_file = folder / f"{stem}.toml"
        map_file = folder / f"{stem}.json"
        is_original = map_file.exists() and map_file.samefile(original)

        taken = [scenario_file] if is_original else [scenario_file, map_file, map_file.with_suffix(".plan.webp")]
        if not is_original:  # the plans of a building's storeys
            taken += [folder / f"{stem}.{number}.plan.webp" for number in range(MOST_STOREYS)]
        taken += [folder / f"{stem}{ending}" for ending in further]
        for file in filter(os.path.lexists, taken):
            raise ScenarioFault(f"{file} exists, and is not overwritten; remove it, or name another --folder")
        return cls(scenario_file, Path(f"{map_file}#{options}") if is_original and options else map_file, is_original)

    @property
    def written(self) -> tuple[Path, ...]:
        """The files that :meth:`write` makes. The picture of the original plan is written too, but is not listed."""
        return (self.scenario_file,) if self.is_original else (self.map_file, self.scenario_file)

    def beside(self, ending: str) -> Path:
        """The file that has the scenario's name, with another ending."""
        return self.scenario_file.with_suffix(ending)

    def write(
        self, opened: OpenedScenario, kind: OfferedKind, robot: RobotAgent | None = None, *, hosts: bool = False
    ) -> None:
        """Write the first scenario of a bare map. ``kind`` is the kind of its robots. A missing folder is made.

        The scenario's agent is ``robot``, or else a person. With ``hosts``, that person and all computers are real.

        Raises:
            OSError: the folder cannot be written to.
        """
        scenario = opened.scenario
        floor = opened.ground.environment
        folder = self.scenario_file.parent
        folder.mkdir(parents=True, exist_ok=True)
        if not self.is_original:
            to_save(floor, floor.name).save(self.map_file)

        map_name = str(self.map_file.relative_to(folder))
        places = scenario.base.position, scenario.agent.start
        radio = RADIOS[name_radio(scenario.radio)]
        routers = {name: one.position for name, one in scenario.routers.items() if one.position is not None}
        text = write_scenario(
            map_name,
            *places,
            kind,
            scenario.robot_count,
            radio=radio,
            building=floor.building,
            robot=robot,
            suggested=scenario.base.is_suggested and scenario.robot_count > 0 and not routers,
            starts=scenario.robots.starts,
            routers=routers,
            goals=scenario.agent.goals,
            hosts=hosts,
            duration_s=math.ceil(scenario.duration_s) if scenario.duration_s else None,
            north_deg=scenario.north_deg,
        )

        with self.scenario_file.open("x", encoding="utf-8") as file:
            file.write(text)
