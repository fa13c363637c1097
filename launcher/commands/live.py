"""``demo``, ``run``, ``goal`` and ``fault`` start and steer teams of real processes."""

from __future__ import annotations

import shutil
import sys
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Literal

import typer

from launcher.commands.options import DurationOption, FaultFile, ScenarioName, WithConsole
from launcher.scenario_file.scenario import ScenarioFault, find_scenario
from launcher.terminal import LONGEST_S, busy, check_option, complain, out, plainly, read_point, tell

if TYPE_CHECKING:
    from launcher.live.run import RunOutcome
    from launcher.review.report import Metrics

DEMO = "rescue"

WithViewer = Annotated[
    bool, typer.Option("--live", help="Stream to rerun's viewer, which shows what the recording will hold.")
]
RunName = Annotated[str | None, typer.Option(help="Name of the run's folder in runs/; scenario and time if not given.")]


def demo(
    name: RunName = None, duration_s: DurationOption = None, console: WithConsole = False, live: WithViewer = False
) -> None:
    """Run the embedded scenario: robots find an agent in an office, and keep it linked to the base station."""
    with plainly():
        _run(find_scenario(DEMO), name, duration_s, console=console, live=live)


def run(
    scenario: ScenarioName,
    name: RunName = None,
    duration_s: DurationOption = None,
    chaos: FaultFile = None,
    console: WithConsole = False,
    live: WithViewer = False,
) -> None:
    """Run a scenario with a process for each peer, watch it live, and leave a recording in runs/."""
    with plainly():
        _run(find_scenario(scenario), name, duration_s, chaos, console=console, live=live)


def goal(
    place: Annotated[str, typer.Argument(metavar="X,Y", help="Where to go, in metres.")],
    run: Annotated[str | None, typer.Option(help="Folder or name of the run; the latest if not given.")] = None,
) -> None:
    """Send the agent of a running team somewhere."""
    from agents.mission_clock import MissionClock
    from launcher.live.operator import send_goal
    from launcher.scenario_file.run_folder import RunFolder

    with plainly():
        x, y = read_point(place, "X,Y")
        folder = RunFolder.find(run)
        mission = folder.read_mission()
        reply = send_goal(mission, (x, y), MissionClock(folder.path, mission.epoch_unix_s).unix_s)
        if not reply.accepted:
            raise ScenarioFault(f"the agent refuses {x:g},{y:g}: {reply.reason}")
        tell(f"The agent goes to {x:g}, {y:g}.")


def fault(
    run: Annotated[str, typer.Argument(metavar="RUN", help="Folder or name of a run, or latest.")],
    action: Annotated[
        Literal["kill", "pause", "cut", "heal", "start"],
        typer.Argument(metavar="ACTION", help="kill, pause, cut, heal or start."),
    ],
    who: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[PEER]...",
            help="Names on the roster, or leader. cut: one peer, or two to cut off from each other; heal: one, or none "
            "for all links; start: one without a process.",
        ),
    ] = None,
    for_s: Annotated[
        float | None, typer.Option("--for", help="Seconds. If not given, kills and cuts last, and a pause takes 3 s.")
    ] = None,
    at: Annotated[
        str | None,
        typer.Option(
            metavar="X,Y", help="start: another robot of that name is here. If not given, the same one goes on."
        ),
    ] = None,
) -> None:
    """Cause a fault in a running team: kill or pause a peer, or cut links; or heal links, or start a peer again."""
    from launcher.live.fault_order import FaultOrder, give_order
    from launcher.scenario_file.run_folder import RunFolder

    with plainly():
        check_option("--for", for_s, 0.05, LONGEST_S, "seconds")
        folder = RunFolder.find(run)
        place = None if at is None else read_point(at, "--at")
        order = FaultOrder(action=action, who=tuple(who or ()), for_s=for_s, at=place)
        tell(give_order(folder, folder.read_mission(), order) + ".")


def _run(
    file: Path, name: str | None, duration_s: float | None, chaos: Path | None = None, *, console: bool, live: bool
) -> None:
    """Run a team, then merge and measure its recordings."""
    check_option("--duration", duration_s, 1, LONGEST_S, "seconds")
    from launcher.scenario_file.ground import read_with_map

    tell(f"Checking {file} ...")
    with busy("Checking ..."):
        read = read_with_map(file)
    from launcher.live.run import run as run_team

    if console or live:
        from launcher.console.beside import show_beside

        beside = partial(show_beside, console=console, live=live)
        outcome = run_team(file, read, name, duration_s, out, chaos, beside)
    else:
        outcome = run_team(file, read, name, duration_s, out, chaos)
    failures = [*_conclude(outcome).failures, *([outcome.failure] if outcome.failure else [])]
    for failure in failures:
        complain(failure)
    if failures:
        raise typer.Exit(1)
    if outcome.interrupted:
        raise typer.Exit(130)


def _conclude(outcome: RunOutcome) -> Metrics:
    """Merge and measure the recordings of a run; print the figures and where the files are."""
    from launcher.review.conclusion import conclude
    from launcher.review.report_table import render

    folder = outcome.folder
    with busy("Merging the recordings ..."):
        metrics = conclude(folder)
    out.print(render(metrics))
    tell(f"Recording  {folder.recording}")
    tell(f"Metrics    {folder.metrics_file}")
    tell(f"Open it    {_command()} review {folder.path}")
    return metrics


def _command() -> str:
    """How to call this program from here: by name if it is on the path, else as it was called."""
    return "sightline" if shutil.which("sightline") else sys.argv[0]
