"""Checks that a scenario can run in Gazebo, and writes its folder."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path

from agents.simulated.puppets import Puppets
from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.robot_tables import drivers_of
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault, parse_scenario
from launcher.describe.scenario_file.toml_file import read_toml
from launcher.describe.scenario_file.toml_writing import toml_text
from launcher.simulate.gazebo.driven_scenario import moved, with_drivers
from launcher.simulate.gazebo.ros_files import BRIDGE, LAYOUT, WORLD, bridge_text, launch_text, layout_text
from launcher.simulate.gazebo.world import world_text
from planning.environment import Environment

SCENARIO = "scenario.toml"
LAUNCH = "gazebo.launch.py"


def export(file: Path, folder: Path, domain: int, announce: Callable[[str], None]) -> list[str]:
    """Write the files for a scenario into a folder, and return their names.

    The launch file and the drivers use the ROS domain ``domain``. ``announce`` is told how the mission in Gazebo
    differs from the scenario.

    Raises:
        ScenarioFault: the scenario cannot run in Gazebo, or a file exists with other content. Nothing is written then.
        OSError: the folder cannot be written.
    """
    scenario, ground = read_with_map(file)
    for refusal in _refusals(scenario, ground.environment, domain):
        raise ScenarioFault(f"{file}: {refusal}")

    raw, removed = with_drivers(read_toml(file, ScenarioFault), scenario, domain)
    try:
        ready = prepare(file, announce, (parse_scenario(toml_text(raw), file), ground))
    except ScenarioFault as problem:
        raise ScenarioFault(f"with the robots of Gazebo, {problem}") from problem

    mission = ready.mission
    truth = ready.casting.truth
    texts = {
        WORLD: world_text(mission, truth),
        BRIDGE: bridge_text(mission, Puppets(mission, truth).joints(0.0)),
        LAYOUT: layout_text(mission, truth.floor),
        LAUNCH: launch_text(domain),
        SCENARIO: toml_text(moved(raw, file.parent, folder)),
    }
    _write(folder, texts)

    if removed:
        announce(f"The scenario for Gazebo does without your {', '.join(removed)}.")
    had_none = [name for name, own in scenario.by_robot.items() if not own.robots.scanner]
    if added := [name for name in had_none if mission.build_of(name).scanner]:
        announce(f"The scenario for Gazebo adds a scanner to {', '.join(added)}; robots.scanner = false prevents that.")
    for name in (name for name, person in scenario.persons.items() if person.pose_driver is not None):
        announce(f"Sightline does not drive {name}. In Gazebo, drive it by your own node on /{name}/cmd_vel.")
    if any(person.manners.postures for person in scenario.persons.values()):
        announce("In Gazebo, a person's body stays upright: a posture changes only their pace and their tag's height.")
    if ":" in scenario.planning.policy:
        announce(f"If the module of planning.policy lies beside {file}, copy it into {folder}.")
    if mission.policy is not None and mission.policy.terms:
        announce(f"If the modules of the terms in planning.options lie beside {file}, copy them into {folder}.")
    if ":" in scenario.ranging.estimator:
        announce(f"If the module of ranging.estimator lies beside {file}, copy it into {folder}.")
    return [*texts]


def _refusals(scenario: Scenario, floor: Environment, domain: int) -> Iterator[str]:
    by_name = {name: options for name, (_, options) in drivers_of(scenario.robots, scenario.own).items()}
    by_name |= {name: person.pose_options for name, person in scenario.persons.items()}
    for name, options in by_name.items():
        if options.get("domain") == domain and not options.get("use_sim_time"):
            yield f"{name} is in ROS domain {domain}, so it could obey the commands for Gazebo; give another --domain"
    if floor.building is not None:
        yield "the map is a building, and the world for Gazebo has one floor; write a scenario for one storey"
    for table, person in scenario.person_tables.items():
        if not (person.simulated or person.is_robot):
            yield f"{table}.simulated is false, and robots in Gazebo cannot follow a real person; remove that key"
    if scenario.robots.nodes:
        yield "robots.nodes is given, and robots in Gazebo drop no routers; remove it"


def _write(folder: Path, texts: Mapping[str, str]) -> None:
    contents = {folder / name: text.encode() for name, text in texts.items()}
    if folder.exists() and not folder.is_dir():
        raise ScenarioFault(f"{folder} is a file; name a folder")
    for file, content in contents.items():
        if os.path.lexists(file) and not (file.is_file() and file.read_bytes() == content):
            raise ScenarioFault(f"{file} has other content, and is not overwritten; remove it, or name another folder")
    folder.mkdir(parents=True, exist_ok=True)
    for file, content in contents.items():
        file.write_bytes(content)
