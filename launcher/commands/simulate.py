"""``simulate`` runs missions in virtual time."""

from __future__ import annotations

import time
import uuid
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from launcher.commands.ending import print_failures, print_verdict
from launcher.commands.options import (
    AsJson,
    ClusterOption,
    DurationOption,
    FaultFile,
    GifOption,
    ScenarioOrMap,
    Verbose,
    WithConsole,
    check_moving_picture,
    check_page,
    check_recording,
    choose_teller,
    look_in_present_folder,
    machines_of,
    open_and_tell,
)
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.terminal import (
    LONGEST_S,
    busy,
    check_option,
    err,
    only_json,
    plainly,
    print_json,
    print_table,
    tell,
    tell_wrapped,
    warn,
)
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.describe.starter.opened_scenario import OpenedScenario
    from launcher.review.judging.report import Metrics
    from launcher.simulate.workers.machines import Machines

MOST_SEEDS = 10000
"""Greatest number of missions. Nobody would wait for more."""


def simulate(
    scenario: ScenarioOrMap,
    seeds: Annotated[
        int, typer.Option(help="Number of missions, 1 to 10000. Their seeds count up from the first.")
    ] = 1,
    duration_s: DurationOption = None,
    record: Annotated[Path | None, typer.Option(help="Write the recording of the first mission (.rrd).")] = None,
    faults: FaultFile = None,
    loss: Annotated[float | None, typer.Option(help="Share of messages that each peer misses, 0 to 1.")] = None,
    as_json: AsJson = False,
    console: WithConsole = False,
    report: Annotated[
        Path | None, typer.Option(metavar="FILE.html", help="Write a page with pictures about the first mission.")
    ] = None,
    verbose: Verbose = False,
    cluster: ClusterOption = None,
    picture: GifOption = None,
    seed: Annotated[int | None, typer.Option(help="Seed of the first mission, instead of the scenario's.")] = None,
    policy: Annotated[
        str | None,
        typer.Option(
            metavar="NAME",
            help="Instead of the scenario's policy: foresight, convoy, thesis, still or module:Class. Add +alone to "
            "let it steer without the planners that overrule it, and #name=value for an option, such as a "
            "weight: foresight#driving=2.",
        ),
    ] = None,
) -> None:
    """Simulate a scenario in virtual time, with the same code as a live run, and print a verdict."""
    with plainly(), only_json(as_json):
        check_option("--seeds", seeds, 1, MOST_SEEDS)
        check_option("--seed", seed, 0, 2**53)
        check_option("--duration", duration_s, 1, LONGEST_S, "seconds")
        check_option("--loss", loss, 0, 1)
        check_recording(record)
        check_page(report)
        check_moving_picture(picture)
        if console and (seeds != 1 or as_json or cluster):
            raise ScenarioFault("--console shows a single mission; leave out --seeds, --json and --cluster")
        opened = _with_options(open_and_tell(scenario, choose_teller(as_json)), seed, policy)
        from launcher.describe.scenario_file.stand_ins import with_stand_ins

        opened = replace(opened, scenario=with_stand_ins(opened.file, opened.scenario, choose_teller(as_json)))
        with machines_of(cluster) as machines:
            _simulate(
                opened,
                seeds=seeds,
                duration_s=duration_s,
                record=record,
                report=report,
                timetable=faults,
                loss=loss or 0.0,
                as_json=as_json,
                machines=machines,
                console=console,
                verbose=verbose,
                picture=picture,
            )


def _with_options(opened: OpenedScenario, seed: int | None, policy: str | None) -> OpenedScenario:
    """Return the scenario with the given seed and policy in place of its own.

    Raises:
        ScenarioFault: the policy cannot be loaded, or does not fit the scenario.
    """
    from msgspec import structs

    from launcher.describe.scenario_file.drivers import checked_policy
    from launcher.describe.scenario_file.ground import find_building_fault
    from launcher.describe.scenario_file.scenario import find_contradiction
    from launcher.simulate.evaluation.method_options import ALONE, read_options, split_options

    scenario = opened.scenario if seed is None else structs.replace(opened.scenario, seed=seed)
    if policy is not None:
        name, plus, suffix = split_options(policy)[0].partition("+")
        if plus + suffix not in ("", ALONE):
            raise ScenarioFault(f"--policy '{policy}' has an unknown suffix; write {name}{ALONE} to let it steer alone")

        look_in_present_folder()
        stated = scenario.planning
        options = (stated.options if name == stated.policy else {}) | read_options(policy)
        planning = structs.replace(stated, policy=name, options=options, without="all" if plus else stated.without)
        scenario = structs.replace(scenario, planning=planning)
        has_storeys = opened.ground.environment.building is not None
        fault = find_contradiction(scenario) or (find_building_fault(scenario) if has_storeys else "")
        try:
            checked_policy(opened.file, scenario)
        except ScenarioFault as problem:
            fault = str(problem).removeprefix(f"{opened.file}: ")
        if fault:
            raise ScenarioFault(fault.replace("planning.policy", "--policy"))
    return replace(opened, scenario=scenario)


def _simulate(
    opened: OpenedScenario,
    seeds: int,
    duration_s: float | None,
    record: Path | None,
    report: Path | None,
    timetable: Path | None,
    loss: float,
    as_json: bool,
    machines: Machines,
    *,
    console: bool,
    verbose: bool,
    picture: Path | None,
) -> None:
    from msgspec import to_builtins
    from rich.progress import MofNCompleteColumn, Progress

    from launcher.api import simulate_prepared
    from launcher.describe.scenario_file.drivers import check_virtual
    from launcher.describe.scenario_file.fault_timetable import read_timetable
    from launcher.describe.scenario_file.fleet_reach import warn_of_doors
    from launcher.describe.scenario_file.preparation import prepare
    from launcher.simulate.virtual_team.simulation import UNTIL_TOLD_S
    from launcher.simulate.workers.job import Job

    file = opened.file
    with busy("Checking ..."):
        preparation = prepare(file, lambda text: tell_wrapped(text, err), opened.read, asks_policy=console)
    check_virtual(file, preparation.mission)
    for warning in (*preparation.warnings, *warn_of_doors(preparation)):
        warn(warning)

    mission = preparation.mission
    environment = preparation.environment
    peers = [entry.name for entry in mission.processes]
    faults = None if timetable is None else read_timetable(timetable, peers, mission.person_traits)
    length_s = duration_s or mission.duration_s or UNTIL_TOLD_S
    conduct = None
    if console:
        from launcher.watch.console.simulated_film import show_simulation

        conduct = partial(show_simulation, mission, environment)

    run = partial(simulate_prepared, duration_s=length_s, more_faults=faults, loss=loss, conduct=conduct)
    recording_id = f"{mission.team}-{uuid.uuid4().hex}" if console else ""  # an operator may change the mission
    writing = partial(run, record=record, report=report, picture=picture, recording_id=recording_id, title=file.stem)
    first = Job(writing, preparation, (mission.seed,), stays=bool(record or report or picture))
    begun_s = time.perf_counter()
    numbers = range(mission.seed, mission.seed + seeds)
    jobs = [first, *(Job(run, preparation, (seed,)) for seed in numbers[1:])]
    missions = (job() for job in jobs) if console else machines.run_all(jobs)  # the console needs this process

    if not err.is_terminal and not as_json:
        tell(f"Simulating {counted(seeds, 'mission')} of {length_s:g} s ...", err)
    columns = *Progress.get_default_columns(), MofNCompleteColumn()
    with Progress(*columns, console=err, transient=True, disable=not err.is_terminal) as progress:
        metrics = progress.track(missions, total=seeds, description="Simulating ...")
        results = dict(zip(numbers, metrics, strict=True))
    took_s = time.perf_counter() - begun_s

    if as_json:
        figures = [{"seed": seed, **to_builtins(metrics)} for seed, metrics in results.items()]
        print_json({"scenario": str(file), "took_s": round(took_s, 3), "missions": figures})
    else:
        if verbose:
            _print_details(results, None if console else took_s)
        print_verdict(results, _name_files(report, record, picture, verbose=verbose), verbose=verbose)

    failures = [f"failed with seed {seed}: {failure}" for seed, one in results.items() for failure in one.failures]
    print_failures(failures)
    if failures:
        raise typer.Exit(1)


def _name_files(
    report: Path | None, record: Path | None, picture: Path | None, *, verbose: bool
) -> list[tuple[str, str]]:
    """The last lines of the verdict: the files that were written, and the options that give more details."""
    named = {"Report": report, "Recording": record, "Picture": picture}
    files = [(name, str(file)) for name, file in named.items() if file is not None]
    hints = [] if verbose else ["--verbose or --json for all figures"]
    if report is None:
        hints.append("--report FILE.html for a page with pictures")
    return [*files, ("Details", f"add {', or '.join(hints)}")] if hints else files


def _print_details(results: dict[int, Metrics], took_s: float | None) -> None:
    """Print all figures of one mission, or one row for each mission. ``took_s`` is None if the console set the pace."""
    from launcher.review.judging.text.figure_text import SIMULATED_LOGS
    from launcher.review.judging.text.report_table import render

    first, *others = results.values()
    print_table(_compare(results) if others else render(first, SIMULATED_LOGS))
    if took_s is not None:
        simulated_s = sum(metrics.duration_s for metrics in results.values())
        tell(f"Simulated {simulated_s:.0f} s in {took_s:.1f} s: {simulated_s / took_s:.1f} times as fast as real time")


def _compare(results: dict[int, Metrics]) -> Any:
    """A table with a row per seed, and their mean."""
    from rich.table import Table

    from launcher.review.judging.text.measured_missions import counted_shares

    naming = next(iter(results.values())).naming
    table = Table(
        *("seed", "seen", "contact", "team", "relays", "swaps", "driven", "per\nmetre"),
        *("robots\noverlap", "robot\ndrove", f"{naming.noun}\n{naming.walked}"),
        box=None,
        pad_edge=False,
    )

    rows = []
    for seed, metrics in results.items():
        shares, _ = counted_shares(metrics)
        row = (
            _percent(shares.agent_visible),
            _percent(shares.chain_connected),
            _percent(shares.team_connected),
            metrics.relays_at_most,
            metrics.relay_exchanges,
            metrics.total_distance_m,
            metrics.agent_distance_m,
            *(
                None if overlaps is None else sum(overlap.episodes for overlap in overlaps)
                for overlaps in (metrics.overlaps, metrics.robot_drove, metrics.agent_walked)
            ),
        )
        rows.append(row)
        table.add_row(str(seed), *_cells(row))

    mean = tuple(None if None in column else sum(column) / len(rows) for column in zip(*rows, strict=True))
    table.add_section()
    table.add_row("mean", *_cells(mean))

    searched = any(one.since_found is not None for one in results.values())
    who = "everybody" if any(one.persons for one in results.values()) else naming.the
    table.caption = (
        f"seen ({who}), contact, team (all connected): % of the time since "
        f"{f'{who} was found' if searched else 'the first deployment'}; swaps: relays replaced by another robot; "
        f"driven: by all robots, in total and per metre that {naming.the} {naming.walked}; "
        f"robot drove, {naming.noun} {naming.walked}: into the other"
    )
    return table


def _percent(share: float | None) -> float | None:
    return None if share is None else 100.0 * share


def _cells(row: tuple[float | None, ...]) -> list[str]:
    visible, chain, team, relays, exchanged, driven_m, walked_m, *overlaps = row
    return [
        *(_cell(share, ".1f") for share in (visible, chain, team)),
        _cell(relays, ".3g"),
        _cell(exchanged, ".3g"),
        f"{_cell(driven_m, '.0f')} m",
        f"{driven_m / walked_m:.1f} m" if driven_m is not None and walked_m else "-",
        *(_cell(episodes, ".3g") for episodes in overlaps),
    ]


def _cell(value: float | None, form: str) -> str:
    return "unknown" if value is None else format(value, form)
