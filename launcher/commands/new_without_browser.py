"""``new`` without a browser: it chooses positions, places routers, writes the files, and simulates a walk."""

from __future__ import annotations

import shlex
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

from msgspec import structs

from launcher.commands.ending import print_failures, print_verdict
from launcher.commands.size import USUAL_AIM
from launcher.describe.scenario_file.fleet_reach import describe_reach
from launcher.describe.scenario_file.preparation import Preparation, prepare
from launcher.describe.scenario_file.radio_table import MOST_ROUTERS
from launcher.describe.scenario_file.router_tables import RouterTable
from launcher.describe.starter.chain_reach import ChainReach, state_rough
from launcher.describe.starter.first_scenario import read_bare_map, start_scenario
from launcher.describe.starter.new_files import NewFiles
from launcher.describe.starter.opened_scenario import OpenedScenario
from launcher.simulate.sizing.router_facts import state_proposal
from launcher.simulate.sizing.router_plan import RouterPlan, RouterPlanner
from launcher.simulate.sizing.router_sentences import (
    describe_walk,
    explain_proposal,
    locate_routers,
    state_coverage,
)
from launcher.simulate.sizing.weak_walk import with_weak_walk
from launcher.terminal import busy, err, tell, warn

if TYPE_CHECKING:
    from launcher.describe.starter.kinds import OfferedKind
    from launcher.describe.starter.offered_agents import RobotAgent
    from launcher.describe.starter.radios import OfferedRadio
    from protocol.messages import Point

PICTURE: Final = ".routers.png"

REPORT: Final = ".html"


@dataclass(frozen=True)
class WantedTeam:
    """The team that the options describe. Sightline chooses each number and position that is None."""

    kind: OfferedKind
    robots: int | None
    routers: int | None
    radio: OfferedRadio
    agent: RobotAgent | None
    """The agent, if it is a robot; None for a person."""
    base: Point | None
    hosts: bool
    """Whether the person and all computers are real."""
    north_deg: float | None = None
    """The direction of north, counter-clockwise from the map's x axis. If this is None, the user is asked to state
    it."""

    @property
    def has_routers(self) -> bool:
        """Whether routers are to be placed."""
        return self.robots == 0 or bool(self.routers)


def write_first_files(named: str, folder: Path, team: WantedTeam, *, walks: bool) -> None:
    """Make a first scenario for a map, check it as ``check`` does, write map and scenario, and print the next steps.

    If ``walks`` is true, a walk to the rooms with the weakest coverage is simulated, even if the person is real.

    Raises:
        ValueError: the map cannot be read, the team does not fit, or a file exists.
        OSError: the folder cannot be written to.
    """
    suffixes = [suffix for suffix, is_wanted in ((PICTURE, team.has_routers), (REPORT, walks)) if is_wanted]
    files = NewFiles.choose(named, folder, suffixes)
    with busy("Reading the map ..."):
        floor = read_bare_map(named, team.base)

    with busy("Choosing positions ..."):
        opened = start_scenario(
            named,
            floor,
            team.kind,
            team.robots,
            team.radio,
            team.agent,
            base=team.base,
            tours=not (walks or team.hosts),
        )
        opened = replace(opened, scenario=structs.replace(opened.scenario, north_deg=team.north_deg))
        reach = ChainReach(opened)
        rough = state_rough(reach.count_roughly()) if team.robots != 0 else ""
        plan = None
        if team.has_routers:
            opened, plan, remarks = _place_routers(opened, RouterPlanner(reach), team)
        if walks:
            # The scenario for hosts names no barometer, so the simulated person must not profit from one.
            person = structs.replace(opened.scenario.agent, barometer=False) if team.hosts else opened.scenario.agent
            coverage = plan or RouterPlanner(reach).judge_team()
            scenario = with_weak_walk(structs.replace(opened.scenario, agent=person), reach, coverage)
            opened = replace(opened, scenario=scenario)
        preparation = prepare(opened.file, lambda text: tell(text, err), opened.read, only_checks=not walks)

    files.write(opened, team.kind, team.agent, hosts=team.hosts)
    for line in (*opened.chosen, *describe_reach(preparation)):
        tell(line)
    if rough:
        tell(f"{rough} That is without routers." if team.has_routers else rough, style="bold")
    for warning in preparation.warnings:
        warn(warning)

    if plan is not None:
        from launcher.simulate.sizing.router_picture import draw_routers

        tell(headline := state_coverage(plan, floor), style="bold")
        for remark in remarks:
            tell(f"  {remark}")
        draw_routers(plan, floor, files.beside(PICTURE), headline.removesuffix("."), opened.scenario.agent.start)
        tell(f"  The picture {files.beside(PICTURE)} shows all positions, and the coverage.")
    if walks:
        _simulate_walk(preparation, files.beside(REPORT))

    if team.north_deg is None and team.agent is None:
        tell(_ask_for_north(files.scenario_file), style="bold")
    tell(f"Wrote {' and '.join(map(str, files.written))}. The scenario is short and commented. Next:")
    for command in _list_next_commands(files, team):
        tell(f"  sightline {command}")


def _ask_for_north(scenario_file: Path) -> str:
    return (
        "Where is north on your plan? Without it, the track of the person's steps can take a wrong corridor. State "
        f"north_deg in {scenario_file}, or give --north: 90 if north is up, 0 right, 180 left, 270 down."
    )


def _place_routers(
    opened: OpenedScenario, planner: RouterPlanner, team: WantedTeam
) -> tuple[OpenedScenario, RouterPlan, list[str]]:
    """Return the scenario with the routers that ``place`` proposes, the routers' plan, and remarks on that plan."""
    scenario = opened.scenario
    floor = opened.ground.environment
    plan = planner.reach_aim(scenario.robot_count, USUAL_AIM / 100.0) if team.routers is None else None
    if plan is None:  # with --hosts, all of the user's routers go into the scenario, even if they add no coverage
        uses_all = team.hosts and team.routers is not None
        most = MOST_ROUTERS if team.routers is None else team.routers
        plan = planner.place(scenario.robot_count, most, uses_all=uses_all)
    proposal = state_proposal(plan, planner.find_needed_doors(plan), floor.space, scenario.persons)
    positions = {one.name: (x, y) for one, (x, y) in zip(proposal.routers, plan.members[1:].tolist(), strict=True)}
    routers = {name: RouterTable(position=one, sensors=scenario.base.sensors) for name, one in positions.items()}
    remarks = [*locate_routers(proposal, plan, floor)]
    remarks += explain_proposal(proposal, plan, opened, team.routers, USUAL_AIM, has_sites=planner.has_sites)
    return replace(opened, scenario=structs.replace(scenario, routers=routers)), plan, remarks


def _simulate_walk(preparation: Preparation, report: Path) -> None:
    """Simulate the scenario, and print its verdict as ``simulate`` does. A failed mission does not fail the command."""
    from launcher.api import simulate_prepared

    scenario = preparation.scenario
    tell(describe_walk(scenario, preparation.environment))
    with busy("Simulating ..."):
        metrics = simulate_prepared(preparation, scenario.seed, report=report)
    print_verdict({scenario.seed: metrics}, [("Report", str(report))], verbose=False)
    print_failures(metrics.failures)
    tell("")


def _list_next_commands(files: NewFiles, team: WantedTeam) -> list[str]:
    scenario = _as_word(files.scenario_file)
    commands = [f"map {scenario} --picture {_as_word(files.beside('.floor.png'))}"]
    if team.hosts:
        return [*commands, f"prepare {scenario} prepared"]
    if team.agent is not None and team.agent.pose_driver is not None:
        return [*commands, f"doctor {scenario}", f"run {scenario} --console"]
    if not team.has_routers:
        commands.append(f"place {scenario}")
    commands.append(f"simulate {scenario} --console")
    if team.robots != 0:
        commands.append(f"size {scenario}")
    return commands


def _as_word(path: Path) -> str:
    """Quote a path for a shell's command line, so that no command mistakes it for an option."""
    return shlex.quote(f"./{path}" if str(path).startswith("-") else str(path))
