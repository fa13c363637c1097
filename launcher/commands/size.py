"""``size`` says how many robots a floor needs, how well they keep contact, and where the weak places are."""

from __future__ import annotations

import contextlib
import dataclasses
import math
import re
import shlex
import signal
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import msgspec
import typer

from launcher.commands.options import (
    AsJson,
    Climbs,
    ClusterOption,
    ProfileOption,
    RadioOption,
    Resolution,
    ScenarioOrMap,
    at_resolution,
    check_page,
    machines_of,
)
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.starter.radios import RADIOS, RadioName
from launcher.terminal import (
    LONGEST_S,
    ProgressLines,
    busy,
    check_option,
    err,
    may_redraw,
    only_json,
    plainly,
    print_json,
    print_json_text,
    read_point,
    tell,
    warn,
)
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.describe.starter.opened_scenario import OpenedScenario
    from launcher.simulate.sizing.answer import SizeAnswer
    from protocol.messages import Point

USUAL_S = 120.0
USUAL_AIM = 95.0
USUAL_REPORT = Path("runs/size.html")
MOST_TOURS = 9999


def size(
    scenario: ScenarioOrMap,
    seconds: Annotated[
        float | None,
        typer.Option(
            "--time",
            help="Seconds to spend on simulated tours; 0 gives the rough answer alone. Ctrl-C keeps the answer so far.",
            show_default=f"{USUAL_S:g}; with --teams, no limit",
        ),
    ] = None,
    aim: Annotated[float, typer.Option(help="Percentage of the time in contact that you ask for.")] = USUAL_AIM,
    teams: Annotated[
        str | None,
        typer.Option(help="Simulate exactly these teams: 6x3,8x2 is 3 tours with 6 robots, and 2 tours with 8."),
    ] = None,
    profile: ProfileOption = None,
    resolution_m: Resolution = None,
    report: Annotated[Path, typer.Option(help="Write the report to this file (.html).")] = USUAL_REPORT,
    as_json: AsJson = False,
    as_lines: Annotated[
        bool, typer.Option("--json-lines", help="Print the answer so far as a line of JSON, twice a second.")
    ] = False,
    base: Annotated[
        str | None,
        typer.Option(
            metavar="X,Y",
            help="Position of the base station, in metres. If neither this option nor the scenario gives one, a few "
            "are tried. In a building it stays on its storey.",
        ),
    ] = None,
    seed: Annotated[int | None, typer.Option(help="Seed of the tours, instead of the scenario's.")] = None,
    radio: RadioOption = None,
    climbs: Climbs = False,
    cluster: ClusterOption = None,
) -> None:
    """Say how many robots a floor needs and where contact breaks, from simulated tours, and write a report."""
    with plainly(), only_json(as_json or as_lines):
        check_option("--time", seconds, 0, LONGEST_S, "seconds")
        check_option("--aim", aim, 50, 100, "percent")
        check_option("--seed", seed, 0, 2**53 - MOST_TOURS)
        position = None if base is None else read_point(base, "--base")
        fixed = None if teams is None else _read_teams(teams)
        if report == USUAL_REPORT:
            report.parent.mkdir(exist_ok=True)
        check_page(report)

        named = at_resolution(scenario, resolution_m)
        with busy("Reading the floor ..."):
            opened = open_with_options(named, profile, radio, position, seed, climbs=climbs)
            from launcher.simulate.sizing.search import SizeSearch

            search = SizeSearch(opened, aim / 100.0, fixed)

        from launcher.describe.scenario_file.enough_robots import name_barring_door
        from launcher.describe.scenario_file.preparation import make_mission
        from launcher.simulate.sizing.assumptions import list_assumptions
        from launcher.simulate.sizing.bases import may_try_others
        from launcher.simulate.sizing.in_frame import in_frame
        from launcher.simulate.sizing.report import write_report
        from launcher.simulate.sizing.tours import compile_for_tours

        team = search.opened.scenario
        mission = make_mission(team, (team.base.position,) * team.robot_count, None, {}, None)
        if team.map and not as_lines and (door := name_barring_door(opened.ground, mission)):
            warn(door)
        space = search.reach.floor.space

        def print_line(answer: SizeAnswer) -> None:
            _print_line(in_frame(answer, space))

        if as_lines:
            print_line(search.answer)
        elif not as_json:
            may_move = fixed is None and seconds != 0 and may_try_others(search.opened)
            _tell_start(list_assumptions(search.opened, search.reach.floor, may_move=may_move), search.answer)
        if seconds is None:
            seconds = USUAL_S if fixed is None else math.inf
        if seconds:
            compile_for_tours(search.opened, lambda text: tell(text, err))
        with machines_of(cluster if seconds else None) as machines, _interruptible() as is_cancelled:
            with contextlib.nullcontext(print_line) if as_lines else _progress_bar() as show:
                answer = in_frame(search.run(seconds, show, is_cancelled, machines), space)
            chosen = {"--profile": profile, "--radio": radio}
            command = _repeat_command(named, chosen, seed, answer, is_moved=base is not None or bool(answer.places))
            if climbs:
                command += " --climbs"
            report.write_text(write_report(search, command), encoding="utf-8")

        assumed = list_assumptions(search.opened, search.reach.floor)  # the base station may have moved
        extra_fields: dict[str, object] = {"assumed": assumed, "command": command, "report": str(report)}
        if as_lines:
            _print_line(answer, extra_fields)
        elif as_json:
            print_json(answer, extra_fields)
        else:
            _tell_end(answer, report)


def _read_teams(text: str) -> dict[int, int]:
    found = [re.fullmatch(r"([1-9][0-9]?)x([1-9][0-9]{0,3})", part.strip()) for part in text.split(",")]
    teams = {int(one[1]): int(one[2]) for one in found if one is not None}
    if len(teams) < len(found) or max(teams) > MOST_ROBOTS:
        raise ScenarioFault(
            f"--teams '{text}' is not a list of teams; write 6x3,8x2 for 3 tours with 6 robots and 2 tours with 8, "
            f"each size once and up to {MOST_ROBOTS}"
        )
    return teams


def open_with_options(
    named: str,
    profile: str | None,
    radio: RadioName | None,
    base: Point | None,
    seed: int | None = None,
    *,
    climbs: bool,
) -> OpenedScenario:
    """Read a scenario or a bare map, and apply the options. Each argument is named after its option.

    Raises:
        ValueError: the file is faulty, or an option does not fit it.
    """
    from launcher.describe.starter.first_scenario import is_bare_map, on_storey_of, open_scenario
    from launcher.describe.starter.kinds import GENERIC, KINDS

    if profile is not None and not is_bare_map(named):
        raise ScenarioFault(f'--profile is for a bare map; in the scenario, write profile = "{profile}" under [robots]')
    if radio is not None and not is_bare_map(named):
        raise ScenarioFault("--radio is for a bare map; in the scenario, describe the radio under [radio]")
    if climbs and not is_bare_map(named):
        raise ScenarioFault("--climbs is for a bare map; in the scenario, write climbs = true under [robots]")
    kind = KINDS[profile] if profile else GENERIC
    opened = open_scenario(named, kind.climbing if climbs else kind, radio=RADIOS[radio or "sight"], containing=base)
    if seed is not None:
        opened = dataclasses.replace(opened, scenario=msgspec.structs.replace(opened.scenario, seed=seed))
    if base is None:
        return opened
    from launcher.simulate.sizing.bases import move_base

    return move_base(opened, on_storey_of(opened.ground.environment, base, opened.scenario.base.position))


@contextlib.contextmanager
def _interruptible() -> Iterator[Callable[[], bool]]:
    """Catch Ctrl-C and SIGTERM during the block. Yield a function that says whether either signal has arrived."""
    caught: list[int] = []
    numbers = signal.SIGINT, signal.SIGTERM
    before = [signal.signal(number, lambda which, _: caught.append(which)) for number in numbers]
    try:
        yield lambda: bool(caught)
    finally:
        for number, handler in zip(numbers, before, strict=True):
            signal.signal(number, handler)


@contextlib.contextmanager
def _progress_bar() -> Iterator[Callable[[SizeAnswer], None]]:
    """Show the answer so far, as a bar or in lines. This uses no thread, because tours are forked meanwhile."""
    from rich.progress import BarColumn, Progress, TaskProgressColumn, TextColumn

    from launcher.simulate.sizing.sentences import percent, span_of

    lines = ProgressLines()
    columns = BarColumn(bar_width=16), TaskProgressColumn(), TextColumn("{task.description}")
    with Progress(*columns, console=err, transient=True, auto_refresh=False, disable=not may_redraw(err)) as progress:
        task = progress.add_task("Simulating tours ...", total=1.0)

        def show(answer: SizeAnswer) -> None:
            text = "Simulating the first tours ..."
            for team in (one for one in answer.teams if one.robots == answer.robots):
                text = (
                    f"{counted(len(answer.tours), 'tour')} so far: {counted(team.robots, 'robot')}, "
                    f"{percent(team.contact)} ({span_of(team)})"
                )
            progress.update(task, completed=answer.progress, description=text, refresh=True)
            lines.tell(f"{100.0 * answer.progress:3.0f} %  {text}")

        yield show


def _print_line(answer: SizeAnswer, extra_fields: dict[str, object] | None = None) -> None:
    """Print an answer as a line of JSON. The list of tours is long, so only the last line has it."""
    told = msgspec.to_builtins(answer if answer.finished else msgspec.structs.replace(answer, tours=()))
    print_json_text(msgspec.json.encode(told | (extra_fields or {})).decode())


def _repeat_command(
    named: str, chosen: Mapping[str, str | None], seed: int | None, answer: SizeAnswer, *, is_moved: bool
) -> str:
    words = [
        "sightline",
        "size",
        named,
        *(word for option, value in chosen.items() if value for word in (option, value)),
    ]
    if answer.aim != USUAL_AIM / 100.0:
        words += ["--aim", f"{100.0 * answer.aim:g}"]
    if seed is not None:
        words += ["--seed", str(seed)]
    if is_moved and answer.base is not None:
        words.append(f"--base={answer.base[0]},{answer.base[1]}")
    teams = ",".join(f"{team.robots}x{team.tours}" for team in answer.teams)
    return shlex.join([*words, *(["--teams", teams] if teams else ["--time", "0"])])


def _tell_start(assumed: dict[str, list[str]], answer: SizeAnswer) -> None:
    tell("Assumed")
    for subject, sentences in assumed.items():
        for line, sentence in enumerate(sentences):
            tell(f"  {'' if line else subject:<7} {sentence}")
    tell("")
    tell(answer.headline, style="bold")
    for remark in answer.remarks:
        tell(f"  {remark}")
    if answer.with_routers:
        tell(f"  {answer.with_routers}")


def _tell_end(answer: SizeAnswer, report: Path) -> None:
    from launcher.simulate.sizing.sentences import describe_weak_place, explain_rough

    tell("")
    if answer.teams or answer.unfinished:
        tell(answer.headline, style="bold")
    told = [] if answer.teams else list(explain_rough(answer.rough))
    for remark in answer.remarks[len(told) :]:
        tell(f"  {remark}" if answer.teams else remark)
    if answer.teams and answer.with_routers:
        tell(f"  {answer.with_routers}")
    if answer.weak_places:
        tell(f"Weak places, with {answer.robots} or more robots")
    for place in answer.weak_places:
        tell(f"  {place.number}  {describe_weak_place(place)}")
    tell(f"Report  {report}")
