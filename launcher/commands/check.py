"""``check`` says whether a scenario can be run, and starts nothing."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

from launcher.commands.options import ScenarioOrMap, open_and_tell
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.garbage import brief_command
from launcher.terminal import busy, err, plainly, tell, warn
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.describe.scenario_file.preparation import Preparation


def check(scenario: ScenarioOrMap) -> None:
    """Check a scenario as `run` and `simulate` do: its keys, positions, drivers, network and team size.

    Also say roughly how many robots the floor needs, how far the team reaches, which doors and corridors are too
    narrow, whether the robots take posts, and who drives on if the team splits.
    """
    with plainly(), brief_command():
        opened = open_and_tell(scenario)
        file = opened.file
        read = opened.read
        from launcher.describe.scenario_file.fleet_reach import describe_reach, warn_of_doors
        from launcher.describe.scenario_file.narrow_corridors import warn_of_corridors
        from launcher.describe.scenario_file.preparation import prepare
        from launcher.describe.scenario_file.split_rule import describe_split_rule
        from launcher.describe.scenario_file.team_reach import (
            describe_carried,
            describe_planner,
            describe_share,
            explain_share,
        )
        from launcher.describe.scenario_file.zone_checks import describe_zones
        from launcher.run.live.admission import check_network_table, on_network

        check_network_table(file, read[0])
        with busy("Checking ..."):
            preparation = prepare(file, lambda text: tell(text, err), read, only_checks=True)
        for warning in (*preparation.warnings, *warn_of_corridors(preparation)):
            warn(warning)
        on_network(file, preparation)
        split_rule = describe_split_rule(preparation.mission)
        reach = f"A static chain of this team is expected to reach {describe_share(preparation.casting.roadmap)}."
        if warn_of_doors(preparation):
            reach += " That includes what its links reach behind doors that stop the robots."
        caveat = explain_share(read[0].radio, read[0].robot_count) if read[0].placed_routers else ""
        carried = describe_carried(preparation.casting.roadmap)
        planner = describe_planner(preparation.casting.roadmap)
        zones = describe_zones(preparation.casting.roadmap)
        rough = _state_rough(preparation)

        lines = *describe_reach(preparation), *zones, rough, reach, caveat, carried, planner, *split_rule
        for line in filter(None, (*lines, _verdict(file, preparation))):
            tell(line)


def _state_rough(preparation: Preparation) -> str:
    """State the rough number of robots; empty for a team without robots, or without a map."""
    from launcher.describe.starter.chain_reach import ChainReach, state_rough
    from launcher.describe.starter.opened_scenario import OpenedScenario

    scenario = preparation.scenario
    ground = preparation.ground
    if not (scenario.map and scenario.robot_count):
        return ""

    try:
        reach = ChainReach(OpenedScenario(ground.file, scenario, ground))
    except ScenarioFault:  # the scenario is sound with its own starts, but the rough number ignores those
        return "Rough answer: not computed, because it needs room for a robot beside the base station."
    return state_rough(reach.count_roughly(), len(scenario.placed_routers))


def _verdict(file: Path, preparation: Preparation) -> str:
    """Say which commands accept the scenario.

    Simulators and some faults need virtual time. Some drivers need real time.

    Raises:
        ScenarioFault: neither ``run`` nor ``simulate`` accepts the scenario.
    """
    from launcher.describe.scenario_file.drivers import check_real_time, check_virtual
    from launcher.run.live.chaos import check_live

    mission = preparation.mission
    not_live = ""
    not_virtual = ""
    try:
        check_real_time(preparation.scenario)
        check_live(preparation.scenario.faults)
    except ScenarioFault as problem:
        not_live = str(problem)
    try:
        check_virtual(file, mission)
    except ScenarioFault as problem:
        not_virtual = str(problem).removeprefix(f"{file}: ")

    driven = sum(robot.name in mission.drivers for robot in mission.robots)
    team = counted(len(mission.robots), "robot") + (f", {driven} of them with drivers" if driven else "")
    if routers := mission.router_traits:
        team += f", {counted(len(routers), 'router')}"
    for name in mission.naming.robots:
        called = mission.naming.call(name)
        team += f"; {called} is a {'simulated' if mission.person_traits[name].simulated else 'real'} robot"

    if not_live and not_virtual:
        raise ScenarioFault(f"{file} can be neither run nor simulated: {not_live}. Also, {not_virtual}")
    if not_live:
        return f"{file} is for `sightline simulate` only: {team}. `sightline run` cannot run it: {not_live}."
    if not_virtual:
        return f"{file} is for `sightline run` only: {team}. `sightline simulate` cannot run it: {not_virtual}."
    return f"{file} is sound: {team}."
