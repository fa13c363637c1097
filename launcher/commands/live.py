"""``demo``, ``run``, ``order``, ``goal`` and ``fault`` start and steer teams of real processes."""

from __future__ import annotations

import contextlib
import shlex
import shutil
import signal
import sys
from collections.abc import Iterator
from difflib import get_close_matches
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Literal, get_args

import typer
from typer.core import TyperCommand

from launcher.commands.ending import conclude_with_report, print_failures, print_verdict
from launcher.commands.options import DurationOption, FaultFile, ScenarioOrMap, Verbose, WithConsole, open_and_tell
from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario
from launcher.lasting_output import LastingOutput
from launcher.signals import on_ending, restored_handlers
from launcher.terminal import LONGEST_S, busy, check_option, complain, out, plainly, print_table, tell, tell_wrapped

if TYPE_CHECKING:
    from launcher.describe.scenario_file.run_folder import RunFolder
    from launcher.review.judging.report import Metrics
    from launcher.run.live.run import RunOutcome

DEMO = "demo"

PARTLY_CONFIRMED = 3
"""Exit status if some voters have received an order, but the order is not confirmed."""

FaultAction = Literal["kill", "pause", "radio", "cut", "partition", "heal", "start"]
WithViewer = Annotated[bool, typer.Option("--live", help="Stream the recording to rerun's viewer during the run.")]
RunName = Annotated[str | None, typer.Option(help="Name of the run's folder in runs/; scenario and time if not given.")]
RealTimeFactor = Annotated[
    float | None,
    typer.Option(
        envvar="SIGHTLINE_REAL_TIME_FACTOR",
        help="Seconds of mission time in a second, 0.25 to 1. If not given, a simulated team runs as fast as this "
        "host keeps up with, and at most in real time.",
    ),
]


def demo(
    name: RunName = None,
    duration_s: DurationOption = None,
    console: Annotated[
        bool,
        typer.Option(help="Show the mission in a browser. Without a display, the address of that page is printed."),
    ] = True,
    live: WithViewer = False,
    verbose: Verbose = False,
    real_time_factor: RealTimeFactor = None,
) -> None:
    """Run the demo: two simulated Jackals and a router keep a person in contact, and replace a relay that dies."""
    from launcher.describe.scenario_file.run_folder import name_by_time

    with LastingOutput() as output, restored_handlers(), plainly():
        name = name_by_time(DEMO) if name is None else name  # the demo's team has another name
        _run(DEMO, name, duration_s, None, output, console=console, live=live, verbose=verbose, factor=real_time_factor)


def run(
    scenario: ScenarioOrMap,
    name: RunName = None,
    duration_s: DurationOption = None,
    chaos: FaultFile = None,
    console: WithConsole = False,
    live: WithViewer = False,
    verbose: Verbose = False,
    real_time_factor: RealTimeFactor = None,
) -> None:
    """Run a scenario live, with a process for each peer. Leaves a recording and a report in runs/."""
    with LastingOutput() as output, restored_handlers(), plainly():
        _run(
            scenario,
            name,
            duration_s,
            chaos,
            output,
            console=console,
            live=live,
            verbose=verbose,
            factor=real_time_factor,
        )


def order(
    what: Annotated[
        Literal["hold", "go_on", "go", "leave", "free", "prefer", "meet", "locate", "close", "open"],
        typer.Argument(metavar="ORDER", help="hold, go_on, go, leave, free, prefer, meet, locate, close or open."),
    ],
    words: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[NAME] [X,Y|ROOM]...",
            help="hold and go_on take a robot, or none for all. leave takes a robot, go a robot and a position, meet a "
            "position. close and open take two opposite corners of a rectangle, or the corners of a polygon. Metres. "
            "free takes a silent robot that you have taken off the floor, so that others may drive where it was. "
            "locate takes the position at which a person with steps is now, in a crew after their name. "
            "The name of a room can stand for a position or an area. In a building, write X,Y,STOREY or ROOM,STOREY. "
            "In a crew, prefer and leave take a person, and go_on with that person takes both back.",
        ),
    ] = None,
    run: Annotated[str | None, typer.Option(help="Folder or name of the run; the latest if not given.")] = None,
    removes_walls: Annotated[
        bool,
        typer.Option(
            "--remove-walls",
            help="With open: let robots drive through the map's walls in the area, if it holds no closure or obstacle.",
        ),
    ] = False,
) -> None:
    """Give a running team an order, such as to hold, or to close an area of the map.

    The order needs no leader. Exit status 0: it is confirmed. 3: only a part of the team has confirmed it.
    """
    from agents.peer.mission_clock import MissionClock
    from launcher.describe.scenario_file.run_folder import RunFolder
    from launcher.run.live.operator import send_order
    from launcher.run.live.order_tally import describe_confirmations, describe_doubt, describe_effect, outcome_of
    from launcher.run.live.order_words import addressed, describe_order
    from launcher.run.live.room_words import floor_of, read_room_order

    with plainly():
        if removes_walls and what != "open":
            raise ScenarioFault(f"--remove-walls is for the order open; leave it out of the order {what}")
        floor = cache(lambda: floor_of(RunFolder.find(run)))
        instruction, area, room = read_room_order(
            what, words or (), floor, lambda: RunFolder.find(run).read_mission().person_traits
        )
        building = floor().building if floor.cache_info().currsize else None  # plain coordinates need no map

        folder = RunFolder.find(run)
        mission = folder.read_mission()
        instruction = addressed(instruction, mission)
        clock = MissionClock(folder.path, mission.epoch_unix_s, mission.real_time_factor)
        reply = send_order(
            mission,
            instruction,
            area,
            clock.unix_s,
            keeps_walls=not removes_walls,
            building=building,
            progress=lambda so_far: tell(f"{describe_confirmations(so_far)} Waiting …"),
        )

        if (outcome := outcome_of(instruction, reply)) == "refused":
            raise ScenarioFault(f"the team refused the order: {reply.reason}")
        if outcome == "partly":
            tell(f"Partly confirmed: {describe_doubt(instruction, reply)}.")
        else:
            effect = describe_order(instruction, room, building)
            tell(f"Confirmed: {describe_effect(instruction, reply, effect)}.")
        tell(describe_confirmations(reply))
        if what == "open" and not (removes_walls or room):
            tell("Any walls of the map in the area stay, because the order has no --remove-walls.")
    if outcome == "partly":
        raise typer.Exit(PARTLY_CONFIRMED)


def goal(
    place: Annotated[
        str,
        typer.Argument(metavar="X,Y", help="The goal, in metres, or the name of a room. In a building, add ,STOREY."),
    ],
    run: Annotated[str | None, typer.Option(help="Folder or name of the run; the latest if not given.")] = None,
    person: Annotated[str | None, typer.Option(metavar="NAME", help="In a crew: the person who is to go.")] = None,
) -> None:
    """Send the simulated person of a running mission to a goal."""
    from agents.peer.mission_clock import MissionClock
    from launcher.describe.scenario_file.run_folder import RunFolder
    from launcher.review.trace.shown_positions import tell_position
    from launcher.run.live.operator import send_goal
    from launcher.run.live.order_words import choose_person
    from launcher.run.live.room_words import floor_of, read_goal
    from planning.space import Space

    with plainly():
        floor = cache(lambda: floor_of(RunFolder.find(run)))
        point, room = read_goal(place, floor)
        building = floor().building if floor.cache_info().currsize else None  # plain coordinates need no map
        position = tell_position(point, Space.of(building), unit="")
        there = f"{room} at {position}" if room else position

        folder = RunFolder.find(run)
        mission = folder.read_mission()
        name = choose_person(mission, person, [name for name, one in mission.person_traits.items() if one.simulated])
        clock = MissionClock(folder.path, mission.epoch_unix_s, mission.real_time_factor)
        reply = send_goal(mission, point, clock.unix_s, name, building)
        if not reply.accepted:
            raise ScenarioFault(f"{mission.naming.call(name)} cannot go to {there}: {reply.reason}")
        tell(f"{mission.naming.call(name, 'The')} goes to {there}.")


class FaultCommand(TyperCommand):
    """Makes the first argument of ``fault`` optional. The parser itself lets only the last arguments be optional."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        """Insert ``latest`` as the run if none is given. A run is given if the second argument looks like an action."""
        given = self.make_parser(ctx).parse_args(list(args))[0]
        actions = get_args(FaultAction)
        second = str(given.get("action"))
        has_run = second in actions or (given.get("run") not in actions and get_close_matches(second, actions))
        return super().parse_args(ctx, args if has_run else ["latest", *args])


def fault(
    *,
    run: Annotated[
        str | None, typer.Argument(metavar="RUN", help="Folder or name of the run; the latest if not given.")
    ] = None,
    action: Annotated[
        FaultAction,
        typer.Argument(metavar="ACTION", help="kill, pause, radio, cut, partition, heal or start."),
    ],
    who: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[PEER]...",
            help="Names of peers, or leader, relay or escort. cut takes one peer, or two to cut off from each other. "
            "partition takes the peers of one side. heal takes one peer, or none for all links. start takes a peer "
            "that has no process.",
        ),
    ] = None,
    for_s: Annotated[
        float | None, typer.Option("--for", help="Duration in seconds. Default: a pause lasts 3 s, other faults stay.")
    ] = None,
    at: Annotated[
        str | None,
        typer.Option(
            metavar="X,Y",
            help="For start: the position of a replacement robot, in a building X,Y,STOREY. If not given, the same "
            "robot continues.",
        ),
    ] = None,
    person: Annotated[
        str | None, typer.Option(metavar="NAME", help="In a crew: whose relay or escort is meant. Default: the first.")
    ] = None,
) -> None:
    """Inject a fault into a running team (kill, pause, radio, cut, partition), or end a fault (heal, start)."""
    from launcher.describe.scenario_file.run_folder import RunFolder
    from launcher.run.live.fault_order import FaultOrder, give_order
    from launcher.run.live.room_words import floor_of, read_position

    with plainly():
        check_option("--for", for_s, 0.05, LONGEST_S, "seconds")
        folder = RunFolder.find(run)
        place = None if at is None else read_position(at, "--at", lambda: floor_of(folder))
        order = FaultOrder(action=action, who=tuple(who or ()), person=person, for_s=for_s, at=place)
        mission = folder.read_mission()
        tell(give_order(folder, mission, order) + ".")
        if action == "kill" and for_s is None:
            simulated = [name for name, traits in mission.person_traits.items() if traits.simulated]
            if list(order.who) == simulated == list(mission.person_traits):
                tell(f"The run ends, because there is no {mission.naming.noun} to follow; with --for it would go on.")
            else:
                tell("It stays down until you restart it: `sightline fault start NAME`.")


def _run(
    named: str,
    name: str | None,
    duration_s: float | None,
    chaos: Path | None,
    output: LastingOutput,
    *,
    console: bool,
    live: bool,
    verbose: bool,
    factor: float | None,
) -> None:
    """Run a team, then merge and measure its recordings."""
    from launcher.run.live.lasting_objects import lasting_objects

    check_option("--duration", duration_s, 1, LONGEST_S, "seconds")
    with lasting_objects():
        from launcher.describe.starter.first_scenario import is_bare_map
        from launcher.run.live.real_time_factor import LEAST

        check_option("--real-time-factor", factor, LEAST, 1)
        tell_wrapped(f"Checking {named if is_bare_map(named) else find_scenario(named)} ...")
        opened = open_and_tell(named, tell_wrapped)
        from launcher.run.live.run import run as run_team

    @contextlib.contextmanager
    def beside(folder: RunFolder) -> Iterator[None]:
        output.stop_waiting()  # the peers are forked by now
        with contextlib.ExitStack() as stack:  # imported late, because most runs need no console and no phone page
            if console or live:
                from launcher.watch.console.beside import show_beside

                stack.enter_context(show_beside(folder, console=console, live=live))
            if any(person.device and not person.is_robot for person in opened.scenario.persons.values()):
                from launcher.watch.device.beside import serve_device

                stack.enter_context(serve_device(folder))
            yield

    outcome = run_team(
        opened.file,
        opened.read,
        name=name,
        duration_s=duration_s,
        console=out,
        timetable=chaos,
        beside=beside,
        scenario_text=opened.text,
        real_time_factor=factor,
    )
    failures = _conclude(outcome, verbose=verbose).failures
    print_failures(failures)
    if failures:
        raise typer.Exit(1)
    if outcome.interrupted:
        raise typer.Exit(130)


def _conclude(outcome: RunOutcome, *, verbose: bool) -> Metrics:
    """Merge and measure the recordings of a run; print the verdict and where the files are."""
    from launcher.review.judging.text.report_table import render

    folder = outcome.folder
    review = shlex.join([_command(), "review", str(folder.path)])

    # A terminal that closes sends several hangups. They must end neither this process nor rerun's commands.
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    on_ending(signal.default_int_handler)
    try:
        with outcome.lock, busy("Merging the recordings ..."):
            run = conclude_with_report(folder)
    except KeyboardInterrupt as problem:
        complain(f"interrupted; the recordings are kept, and `{review}` merges them and writes the report")
        raise typer.Exit(130) from problem
    except OSError as problem:
        complain(f"{folder.path} cannot be completed ({problem.strerror or problem}); fix that, then run `{review}`")
        raise typer.Exit(1) from problem

    metrics = run.metrics
    if verbose:
        print_table(render(metrics))
    files = [("Report", str(folder.report)), ("Details", f"{review} --verbose")]
    print_verdict({run.mission.seed: metrics}, files, verbose=verbose)
    return metrics


def _command() -> str:
    """Return the command that starts this program: ``sightline`` if it is on the PATH, or the path that was used."""
    return "sightline" if shutil.which("sightline") else sys.argv[0]
