"""``doctor`` looks for problems that keep a team from running, on this host and on the team's other hosts."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from launcher.commands.options import SCENARIOS, open_and_tell
from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario, read_scenario
from launcher.terminal import busy, check_option, err, plainly, tell

if TYPE_CHECKING:
    from launcher.run.hosts.finding import Finding


def doctor(
    scenario: Annotated[
        str | None, typer.Argument(help=f"{SCENARIOS} On a robot's host, the folder that `sightline prepare` wrote.")
    ] = None,
    wait_s: Annotated[
        float,
        typer.Option("--wait", help="Seconds to wait for other hosts, and for ROS 2 robots; 0 to 600."),
    ] = 10.0,
    stop_test: Annotated[
        str | None,
        typer.Option(
            metavar="ROBOT",
            help="Find out whether this ROS 2 robot stops by itself. MOVES IT forwards, at 0.05 m/s for up to 1 s.",
        ),
    ] = None,
) -> None:
    """Check whether a team can run here. Prints a line for each check, with a remedy if the check fails."""
    with plainly():
        check_option("--wait", wait_s, 0, 600, "seconds")
        if stop_test is not None:
            if scenario is None:
                raise ScenarioFault("--stop-test needs the scenario that names the robot's topics; give its file")
            from launcher.run.hosts.host_folder import SCENARIO, is_host_folder
            from launcher.run.hosts.robot_checks import check_stopping

            file = Path(scenario, SCENARIO) if is_host_folder(scenario) else find_scenario(scenario)
            wrong = _tell_all(check_stopping(file, stop_test, wait_s))
        else:
            from launcher.run.hosts.machine_checks import check_machine

            wrong = _tell_all(check_machine())
            if scenario is not None:
                from launcher.run.hosts.host_folder import is_host_folder

                check = check_host_folder if is_host_folder(scenario) else check_scenario
                wrong += _tell_all(check(scenario, wait_s))
        if wrong:
            raise typer.Exit(1)


def check_scenario(scenario: str, wait_s: float) -> Iterator[Finding]:
    """Check a scenario, and the network, kit and robots that it needs. The command ends if the scenario cannot run."""
    from launcher.describe.scenario_file.keys import key_folder
    from launcher.describe.starter.first_scenario import is_bare_map
    from launcher.run.hosts.finding import Finding

    opened = open_and_tell(scenario) if is_bare_map(scenario) else None
    file = opened.file if opened else find_scenario(scenario)
    keys_fit = True
    try:
        read = opened.scenario if opened else read_scenario(file)
        key_folder(file, read)
    except ScenarioFault as problem:
        fault, _, remedy = str(problem).removeprefix(f"{file}: ").rpartition("; ")
        yield Finding("keys", fault, remedy)
        keys_fit = False

    from launcher.describe.scenario_file.preparation import prepare
    from launcher.run.hosts.kit.checks import check_kit
    from launcher.run.hosts.network_checks import check_network
    from launcher.run.hosts.robot_checks import check_robots
    from launcher.run.live.admission import check_network_table, on_network
    from launcher.run.live.real_time_factor import simulator_domain

    with busy("Checking ..."):
        preparation = prepare(file, lambda text: tell(text, err), opened.read if opened else None, only_checks=True)
    if not keys_fit:
        return

    check_network_table(file, preparation.scenario)
    mission = on_network(file, preparation)
    yield Finding("scenario", f"{file} is sound")
    if preparation.scenario.network.hosts:
        yield from check_network(mission, preparation.environment, wait_s, partial(check_kit, preparation, mission))
    else:
        yield Finding("ports", f"{len(mission.processes)} are free on this machine")
    follows_clock = simulator_domain(mission) is not None
    yield from check_robots(preparation.scenario, mission, preparation.environment, wait_s, follows_clock=follows_clock)
    if not preparation.scenario.network.hosts:  # last, because by now the robots have appeared
        yield from check_kit(preparation, mission)


def check_host_folder(folder: str, wait_s: float) -> Iterator[Finding]:
    """Check this host's ROS 2 robots. Network and kit are left to the main host, which alone has the launcher's key."""
    from agents.peer.floor_files import load_floors
    from launcher.run.hosts.host_folder import SCENARIO, read_host_folder
    from launcher.run.hosts.robot_checks import check_robots

    mission = read_host_folder(home := Path(folder))
    return check_robots(read_scenario(home / SCENARIO), mission, load_floors(home, mission)[0], wait_s)


def _tell_all(findings: Iterable[Finding]) -> int:
    """Print findings as they come. Return the number of findings that need a remedy."""
    wrong = 0
    for finding in findings:
        wrong += bool(finding.remedy)
        line = f"{finding.grade:<6} {finding.what:<9} {finding.text}"
        style = {"wrong": "red", "note": "yellow"}.get(finding.grade, "")
        tell(f"{line}: {finding.remedy}" if finding.remedy else line, style=style)
    return wrong
