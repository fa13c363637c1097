"""``simulate`` runs missions in virtual time."""

from __future__ import annotations

import time
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from launcher.commands.options import AsJson, DurationOption, FaultFile, ScenarioName, WithConsole, check_recording
from launcher.scenario_file.scenario import ScenarioFault, find_scenario
from launcher.terminal import LONGEST_S, busy, check_option, complain, err, out, plainly, print_json, tell

if TYPE_CHECKING:
    from launcher.review.report import Metrics

MOST_SEEDS = 10000
"""Nobody waits for more missions."""


def simulate(
    scenario: ScenarioName,
    seeds: Annotated[int, typer.Option(help="Missions with this many seeds, 1 to 10000, from the scenario's on.")] = 1,
    duration_s: DurationOption = None,
    record: Annotated[Path | None, typer.Option(help="Write the recording of the first mission (.rrd).")] = None,
    faults: FaultFile = None,
    loss: Annotated[float | None, typer.Option(help="Share of messages that each peer misses, 0 to 1.")] = None,
    as_json: AsJson = False,
    console: WithConsole = False,
) -> None:
    """Run the roles of the live system in virtual time, and print the figures."""
    with plainly():
        file = find_scenario(scenario)
        check_option("--seeds", seeds, 1, MOST_SEEDS)
        check_option("--duration", duration_s, 1, LONGEST_S, "seconds")
        check_option("--loss", loss, 0, 1)
        check_recording(record)
        if console and (seeds != 1 or as_json):
            raise ScenarioFault("--console shows a single mission to people; leave out --seeds and --json")
        _simulate(file, seeds, duration_s, record, faults, loss or 0.0, as_json, console=console)


def _simulate(
    file: Path,
    seeds: int,
    duration_s: float | None,
    record: Path | None,
    timetable: Path | None,
    loss: float,
    as_json: bool,
    *,
    console: bool,
) -> None:
    from launcher.scenario_file.ground import read_with_map

    with busy("Checking ..."):
        read = read_with_map(file)
    from msgspec import to_builtins
    from rich.progress import MofNCompleteColumn, Progress

    from launcher.api import simulate_prepared
    from launcher.review.report_table import render
    from launcher.scenario_file.drivers import check_virtual
    from launcher.scenario_file.fault_timetable import read_timetable
    from launcher.scenario_file.preparation import prepare
    from launcher.simulation.mission_pool import run_seeds
    from launcher.simulation.simulation import UNTIL_TOLD_S

    with busy("Checking ..."):
        preparation = prepare(file, lambda text: tell(text, err), read)
    check_virtual(file, preparation.mission)
    for warning in preparation.warnings:
        tell(f"Warning: {warning}", err, "yellow")
    mission, environment = preparation.mission, preparation.environment
    faults = None if timetable is None else read_timetable(timetable, [entry.name for entry in mission.processes])
    length_s = duration_s or mission.duration_s or UNTIL_TOLD_S
    conduct = None
    if console:
        from launcher.console.simulated_film import show_simulation

        conduct = partial(show_simulation, mission, environment)

    def run(seed: int) -> Metrics:
        return simulate_prepared(
            preparation,
            seed,
            duration_s=length_s,
            record=record if seed == mission.seed else None,
            more_faults=faults,
            loss=loss,
            conduct=conduct,
        )

    begun_s = time.perf_counter()
    numbers = range(mission.seed, mission.seed + seeds)
    missions = run_seeds(run, numbers)
    with Progress(*Progress.get_default_columns(), MofNCompleteColumn(), console=err, transient=True) as progress:
        metrics = progress.track(missions, total=seeds, description="Simulating ...")
        results = list(zip(numbers, metrics, strict=True))
    took_s = time.perf_counter() - begun_s
    if as_json:
        figures = [{"seed": seed, **to_builtins(metrics)} for seed, metrics in results]
        print_json({"scenario": str(file), "took_s": round(took_s, 3), "missions": figures})
        _judge(results)
        return
    if seeds == 1:
        out.print(render(results[0][1], "--record FILE keeps them" if record is None else "in the recording"))
    else:
        out.print(_compare(results))
    if not console:
        speed = seeds * length_s / took_s
        tell(f"{seeds * length_s:.0f} s of missions in {took_s:.1f} s: {speed:.0f} times faster than real time")
    if record is not None:
        tell(f"Recording  {record}")
    _judge(results)


def _judge(results: list[tuple[int, Metrics]]) -> None:
    """Print what must not happen and did; exit with status 1 then."""
    failures = [f"failed with seed {seed}: {failure}" for seed, metrics in results for failure in metrics.failures]
    for failure in failures:
        complain(failure)
    if failures:
        raise typer.Exit(1)


def _compare(results: list[tuple[int, Metrics]]) -> Any:
    """A table with a row per seed, and their mean."""
    from rich.table import Table

    table = Table(
        *("seed", "agent visible", "chain", "team", "relays", "exchanged", "driven", "per metre"),
        *("robots overlap", "robot drove", "agent walked"),
        box=None,
        pad_edge=False,
    )
    rows = []
    for seed, metrics in results:
        shares = metrics.since_found or metrics.since_first_deployment or metrics.whole_run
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
    found_s = [one.found_s or 0.0 for _, one in results if one.since_found is not None]
    since = f"the agent was found, after {max(found_s):.1f} s at worst" if found_s else "the first deployment"
    table.caption = (
        f"agent visible, chain and team connected: % of the time since {since}; exchanged: relays for "
        "other robots; driven: by all robots, also per metre of the agent's way; robot drove, agent walked: into the "
        "other"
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
