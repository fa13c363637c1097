"""``evaluate`` compares policies, estimators, maps, team sizes and behaviours of the agent, and writes a report."""

from __future__ import annotations

import contextlib
import shlex
import sys
import textwrap
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import compress, product
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Literal

import typer

from launcher.commands.options import ClusterOption, check_recording, look_in_present_folder, machines_of
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.terminal import (
    ProgressLines,
    busy,
    check_option,
    complain,
    err,
    may_redraw,
    plainly,
    print_table,
    tell,
    warn,
)
from launcher.wording import counted, printable

if TYPE_CHECKING:
    from launcher.simulate.evaluation.comparison import Comparison
    from launcher.simulate.evaluation.evaluate import Batch
    from launcher.simulate.evaluation.floors import Floor
    from launcher.simulate.evaluation.labels import Labels
    from launcher.simulate.evaluation.outcomes import Outcome
    from launcher.simulate.evaluation.replay import Replay
    from launcher.simulate.evaluation.settings import Options, Settings
    from launcher.simulate.workers.machines import Machines

MOST_SEEDS = 10000

TABLE_WIDTH = 100
"""Number of the terminal's columns that a table may fill."""

MISSIONS = "missions.jsonl"
"""The file in the output folder that stores each mission."""


@dataclass
class _Evaluation:
    """The settings of an evaluation, and its results so far."""

    groups: dict[str, list[Floor]]
    settings: Settings
    labels: Labels
    sources: dict[str, str]
    """A digest of the source of each of the user's policies and estimators."""
    outcomes: list[Outcome] = field(default_factory=list)
    reused: int = 0
    replays: list[Replay] = field(default_factory=list)

    @property
    def floors(self) -> list[Floor]:
        """The maps of all groups."""
        return [floor for own in self.groups.values() for floor in own]


def evaluate(
    maps: Annotated[
        list[str],
        typer.Argument(
            help="Scenarios, maps, folders of them, or a tier of the packaged benchmark: benchmark or benchmark-hard. "
            "A name of both a scenario and a map means the scenario."
        ),
    ],
    policies: Annotated[
        str | None,
        typer.Option(
            help="Policies, separated by commas: foresight, convoy, thesis, still, or package.module:Class. Add "
            "+alone to let one steer without the planners that overrule it, and #name=value for an option, "
            "such as a weight: foresight#driving=2.",
            show_default="the scenario's, and each built-in one that can plan there",
        ),
    ] = None,
    estimators: Annotated[
        str | None,
        typer.Option(
            help="Estimators, separated by commas: track, ellipsoid, or package.module:Class. Add #name=value for an "
            "option.",
            show_default="the scenario's, and track",
        ),
    ] = None,
    replay: Annotated[
        bool,
        typer.Option(
            "--replay", help="Run each mission once with the built-in track, and give its ranges to each estimator."
        ),
    ] = False,
    robots: Annotated[
        str | None,
        typer.Option(
            help="Team sizes: numbers, or k, k+1, 2k ..., where k is the longest chain that the map needs. The word "
            "scenario means the scenario's own team.",
            show_default="scenario; for bare maps, k,k+1",
        ),
    ] = None,
    behaviours: Annotated[
        str | None,
        typer.Option(
            help="What the person does: tour, wander or evade. Add +announces if the person announces the route, "
            "+hidden if the person has to be found, and @1.5 for 1.5 times the robots' speed instead of the scenario's "
            "speed. The word scenario means the scenario's own behaviour.",
            show_default="scenario; for bare maps, tour",
        ),
    ] = None,
    seeds: Annotated[
        int | None,
        typer.Option(help="Missions for each combination, 1 to 10000.", show_default="20; for the benchmark, 2"),
    ] = None,
    first_seed: Annotated[
        int | None, typer.Option(help="Seed of the first mission.", show_default="the scenario's, else 0")
    ] = None,
    duration_s: Annotated[
        float | None,
        typer.Option("--duration", help="Seconds of each mission, 10 to 3600.", show_default="the scenario's, else 90"),
    ] = None,
    output: Annotated[
        Path, typer.Option(help="Output folder. Its missions are reused, unless they ran code of your own.")
    ] = Path("runs/evaluation"),
    resume: Annotated[
        bool, typer.Option("--resume", help="Also reuse missions that ran code of your own, which must be unchanged.")
    ] = False,
    record: Annotated[Path | None, typer.Option(help="Write the recording of the first mission (.rrd).")] = None,
    cluster: ClusterOption = None,
    sweep: Annotated[
        list[str] | None,
        typer.Option(
            metavar="NAME=A,B,C",
            help="Run each policy or estimator that takes this option once for each value, and plot a curve.",
        ),
    ] = None,
    world: Annotated[
        Literal["whole", "fast"],
        typer.Option(
            help="whole: the same code as a live team. fast: kinematic robots without messages, scans or guard; see "
            "docs/guides/train.md."
        ),
    ] = "whole",
    label: Annotated[
        list[str] | None,
        typer.Option(
            metavar="NAME=TEXT",
            help="Your text for a method, a column or the swept option in the plots and the LaTeX table. Repeatable.",
        ),
    ] = None,
    tracks: Annotated[bool, typer.Option("--tracks", help="Write each mission's true tracks to tracks.csv.")] = False,
) -> None:
    """Simulate many missions on all cores, and compare policies and estimators in tables, plots and a report."""
    from launcher.simulate.evaluation.axes import LONGEST_S, SHORTEST_S, read_size, read_walk

    with plainly():
        check_option("--seeds", seeds, 1, MOST_SEEDS)
        check_option("--first-seed", first_seed, 0, 2**53)
        check_option("--duration", duration_s, SHORTEST_S, LONGEST_S, "seconds")
        try:
            output.mkdir(parents=True, exist_ok=True)
        except OSError as problem:
            raise ScenarioFault(
                f"--output {output}: cannot be made a folder ({problem.strerror}); name one that you may write to"
            ) from None

        check_recording(record)
        if record is not None and world == "fast":
            raise ScenarioFault("--record needs peers, and the fast world has none; give --tracks instead")
        if sweep and len({*sweep}) > 1:
            raise ScenarioFault(
                "--sweep is given more than once, and a command sweeps one option; give the values of the other as "
                "further methods, as in --policies mine:Mine#b=1,mine:Mine#b=2"
            )
        look_in_present_folder()

        walks = None if behaviours is None else [*map(read_walk, _parts(behaviours))]
        sizes = None if robots is None else [*map(read_size, _parts(robots))]
        from launcher.simulate.evaluation.settings import Options
        from launcher.simulate.evaluation.sweep import read_sweep

        options = Options(
            policies=None if policies is None else _parts(policies),
            sizes=sizes,
            walks=walks,
            seeds=seeds,
            first_seed=first_seed,
            duration_s=duration_s,
            estimators=None if estimators is None else _parts(estimators),
            replays=replay,
            sweep=read_sweep(sweep[0]) if sweep else None,
            world=world,
            keeps_tracks=tracks,
        )

        with machines_of(cluster) as machines:
            evaluation = _plan(maps, options, label or [])
            with _resumable(evaluation, output):
                _run(evaluation, output, record, machines, resumes=resume)
        with _resumable(evaluation, output):
            _report(evaluation, _replay(evaluation.replays), output, record)


@contextlib.contextmanager
def _resumable(evaluation: _Evaluation, output: Path) -> Iterator[None]:
    """After Ctrl-C in the block, say which missions are stored and how to go on, and end the command."""
    try:
        yield
    except KeyboardInterrupt as problem:
        total = len(evaluation.floors) * evaluation.settings.missions_per_floor
        stored = f"{len(evaluation.outcomes)} of {counted(total, 'mission')}"
        complain(f"interrupted; {output / MISSIONS} holds {stored}")

        words = ["sightline", *sys.argv[1:]]
        if any(outcome.plug_ins for outcome in evaluation.outcomes):
            words += [] if "--resume" in words else ["--resume"]
            tell(f"To go on with your own code unchanged: {shlex.join(words)}", err)
        else:
            tell(f"To go on: {shlex.join(words)}", err)
        raise typer.Exit(130) from problem


def _plan(maps: list[str], options: Options, given_labels: list[str]) -> _Evaluation:
    """Read the maps, refuse settings that cannot run, and print the settings. No mission is run yet."""
    from launcher.kernels import parts_for, warm_up
    from launcher.simulate.evaluation.benchmark import TIERS
    from launcher.simulate.evaluation.floors import drop_advice_twins, read_floors
    from launcher.simulate.evaluation.labels import read_labels
    from launcher.simulate.evaluation.methods import check_estimators, check_policies, digest_methods
    from launcher.simulate.evaluation.settings import Settings

    warm_up(lambda text: tell(text, err), parts_for("points", announces=False, estimator=options.replays))
    with busy("Reading maps ..."):
        groups = read_floors(maps)
    if options.world == "fast":
        groups |= {tier: drop_advice_twins(own) for tier, own in groups.items() if tier in TIERS}
    floors = [floor for own in groups.values() for floor in own]
    _check_names([floor.name for floor in floors])

    settings = Settings(options, floors, is_benchmark=any(one in TIERS for one in groups))
    for floor, size in product(floors, settings.sizes):
        floor.count_robots(size)
    for floor in floors:
        check_policies(floor, settings.policies, settings.world)
        check_estimators(floor, settings.replayed or settings.estimators)
    sources = digest_methods(floors, settings.policies, settings.replayed or settings.estimators)
    if not settings.missions_per_floor:
        raise ScenarioFault("nothing to run: name at least one policy, estimator, team size and behaviour")
    labels = read_labels(given_labels, settings.list_labels(floors), settings.sweep)

    for group, own in groups.items():
        if group in TIERS:
            walks = counted(settings.seed_count, "walk")
            tier = TIERS[group].capitalize()
            tell(f"{tier} has {len(own)} scenarios, each with {walks} of {settings.duration_s(own[0]):g} s.")
            for sentence in settings.describe_fast_world(own):
                tell(f"  {sentence}")
            continue
        for floor in own:
            tell(f"{floor.describe_team()}.")
            for sentence in settings.describe(floor):
                tell(f"  {sentence}")
    for sentence in settings.describe_sweep():
        tell(sentence)
    return _Evaluation(groups, settings, labels, sources)


def _run(evaluation: _Evaluation, output: Path, record: Path | None, machines: Machines, *, resumes: bool) -> None:
    """Add the outcomes of all missions to the evaluation, the reused ones included."""
    from rich.progress import MofNCompleteColumn, Progress, TimeRemainingColumn

    from launcher.simulate.evaluation.benchmark import TIERS
    from launcher.simulate.evaluation.evaluate import Batch
    from launcher.simulate.evaluation.outcomes import OutcomeFile
    from launcher.simulate.evaluation.reuse import StoredMissions

    file = OutcomeFile(output / MISSIONS, lambda text: tell(text, err))
    stored = StoredMissions(file.read_all(), evaluation.sources, resumes=resumes)
    total = len(evaluation.floors) * evaluation.settings.missions_per_floor
    lines = ProgressLines()

    # The tables of a large map fill much memory, so each map runs in a round of its own. But all maps of a benchmark
    # tier share one round, because they are small, and each has too few missions to keep the cores busy.
    rounds: dict[str, list[Floor]] = {}
    for group, own in evaluation.groups.items():
        rounds |= {TIERS[group]: own} if group in TIERS else {floor.name: [floor] for floor in own}

    for name, floors in rounds.items():
        with busy(f"Preparing {name} ..."):
            batch = Batch(floors, evaluation.settings, stored, None if evaluation.outcomes else record)
        for sentence in batch.describe_unused_weights():
            warn(sentence)
        _explain_repeats(batch, name, output)

        earlier = len(evaluation.outcomes)
        evaluation.outcomes += batch.reused
        lines.tell(f"{len(evaluation.outcomes)} of {counted(total, 'mission')} done")
        missions = batch.run(file, machines)  # forks, so it comes before the progress bar starts
        columns = (*Progress.get_default_columns()[:-1], MofNCompleteColumn(), TimeRemainingColumn())
        with Progress(*columns, console=err, transient=True, disable=not may_redraw(err)) as progress:
            task = progress.add_task(name, total=total, completed=len(evaluation.outcomes))
            for outcome in missions:
                evaluation.outcomes.append(outcome)
                progress.update(task, advance=1)
                count = len(evaluation.outcomes)
                lines.tell(f"{count} of {counted(total, 'mission')} done", is_last=count == total)

        done = batch.in_order(evaluation.outcomes[earlier:])
        evaluation.outcomes[earlier:] = done
        evaluation.reused += len(batch.reused)
        evaluation.replays += batch.list_replays(done)


def _replay(replays: list[Replay]) -> list[Outcome]:
    """Run the replays on the cores of this machine. Replays are cheap, so their results are never reused."""
    from launcher.simulate.evaluation.replay import Replay
    from launcher.simulate.workers.job import Job
    from launcher.simulate.workers.machines import THIS_MACHINE

    outcomes = THIS_MACHINE.run_all([Job(Replay.run, one) for one in replays])  # forks before the spinner runs
    with busy("Replaying the ranges ..."):
        return list(outcomes)


def _explain_repeats(batch: Batch, name: str, output: Path) -> None:
    """Say why stored missions run again."""
    if batch.outdated:
        why = "Sightline or the scenario has changed since"
        if any(one.plug_ins for one in batch.outdated):
            why = "your own code, Sightline or the scenario has changed since"
        if all(one.quick for one in batch.outdated):
            why = "Sightline no longer makes quick tours, whose figures differ"
        missions = counted(len(batch.outdated), "mission")
        tell(f"The evaluation repeats {missions} on {name} that {output} holds, because {why}.", err)

    if batch.resumable:
        missions = counted(batch.resumable, "stored mission")
        tell(f"The evaluation repeats {missions} on {name}, because your own code may have changed.", err)
        tell("To reuse such missions, add --resume to a later command.", err)


def _parts(text: str) -> list[str]:
    """Split a text at its commas, and drop empty and repeated parts."""
    return list(dict.fromkeys(part.strip() for part in text.split(",") if part.strip()))


def _check_names(names: list[str]) -> None:
    twice = {name for name in names if names.count(name) > 1}
    if twice:
        raise ScenarioFault(
            f"two maps are called {min(twice)}; rename one file, because the report tells maps apart by name"
        )


def _report(evaluation: _Evaluation, replays: list[Outcome], output: Path, record: Path | None) -> None:
    """Print the comparisons, and write report, plots and tables."""
    from launcher.simulate.evaluation.comparison import LEGEND, list_comparisons
    from launcher.simulate.evaluation.curves import write_curves
    from launcher.simulate.evaluation.earlier_results import REPORT, move_results
    from launcher.simulate.evaluation.hidden_agent import describe_searches
    from launcher.simulate.evaluation.latex import write_latex
    from launcher.simulate.evaluation.plots import write_plots
    from launcher.simulate.evaluation.summary import describe_crews, name_mission
    from launcher.simulate.evaluation.tables import write_tables

    outcomes = evaluation.outcomes
    groups = evaluation.groups if len(evaluation.groups) > 1 else {}
    names = {group: [floor.name for floor in own] for group, own in groups.items()}
    comparisons = list_comparisons(outcomes, replays, names)

    earlier = move_results(output)
    sweep = evaluation.settings.sweep
    labels = evaluation.labels
    has_tracks = evaluation.settings.keeps_tracks
    tables = write_tables(outcomes, output, comparisons, replays, sweep=sweep, has_tracks=has_tracks)
    tables.append(write_latex(comparisons, output, labels))
    plots = write_plots(comparisons, output, labels) + write_curves(comparisons, sweep, output, labels)
    page = output / REPORT
    page.write_text(_write_page(evaluation, names, comparisons), encoding="utf-8")

    for comparison in comparisons:
        _print_comparison(comparison)
    for text in ("", *LEGEND, *describe_crews(outcomes), *describe_searches(outcomes), ""):
        tell(text)

    tell(f"Reused  {evaluation.reused} of {counted(len(outcomes), 'mission')}")
    tell(f"Report  {page}")
    tell(f"Plots   {', '.join(map(str, plots))}")
    tell(f"Tables  {', '.join(file.name for file in tables)} in {output}")
    if earlier is not None:
        tell(f"Earlier report, plots and tables were moved to {earlier}")
    if record is not None:
        tell(f"Recording  {record}")

    failed = {"mission": outcomes, "replay": replays}
    failed = {kind: [one for one in own if one.failures] for kind, own in failed.items()}
    for kind, own in failed.items():
        if own:
            first = f"{name_mission(own[0])}: {'; '.join(own[0].failures)}"
            tell(f"{counted(len(own), kind)} failed; the first is {first}", err, "red")
    if any(failed.values()):
        raise typer.Exit(1)


def _write_page(evaluation: _Evaluation, groups: dict[str, list[str]], comparisons: list[Comparison]) -> str:
    from launcher.simulate.evaluation.floor_picture import starts_of
    from launcher.simulate.evaluation.page import ReportPage

    floors = evaluation.floors
    return ReportPage(
        evaluation.outcomes,
        environments={floor.name: floor.true_floor for floor in floors},
        command=shlex.join(["sightline", *sys.argv[1:]]),
        teams=[" ".join([f"{floor.describe_team()}.", *evaluation.settings.describe(floor)]) for floor in floors],
        groups=groups,
        named={floor.name: floor.named for floor in floors},
        starts={floor.name: starts_of(floor.scenario) for floor in floors},
        comparisons=comparisons,
    ).write()


def _print_comparison(comparison: Comparison) -> None:
    """Print the means, and below them the paired differences. Long labels are wrapped, but numbers are not."""
    from rich.table import Table
    from rich.text import Text

    from launcher.simulate.evaluation.figures import STEERING
    from launcher.simulate.evaluation.summary import describe_optimum

    rows = [["  " * row.is_detail + row.label, *row.cells] for row in comparison.write_means()]
    rows_of_means = len(rows)
    for method, others in comparison.pairs.items():
        differences = (row for other in others for row in comparison.write_differences(method, other))
        rows.append([method, *[""] * len(comparison.figures)])
        rows += [["  " * (1 + row.is_detail) + row.label, *row.cells] for row in differences]

    titles = [f"{figure.title}\n{figure.unit}" for figure in comparison.figures]
    if comparison.outcomes[0].world == "fast":  # most figures do not apply in the fast world
        applies = [figure in comparison.applying_figures for figure in comparison.figures]
        titles = [*compress(titles, applies)]
        rows = [[label, *compress(cells, applies)] for label, *cells in rows]

    columns = zip(titles, *(cells for _, *cells in rows), strict=True)
    numbers_width = sum(2 + max(map(len, "\n".join(column).splitlines())) for column in columns)

    table = Table(box=None, pad_edge=False)
    table.add_column(overflow="fold", max_width=max(TABLE_WIDTH - numbers_width, 10))
    for title in titles:
        table.add_column(title, justify="right", no_wrap=True)
    for number, row in enumerate(rows):
        if number == rows_of_means:
            table.add_row()
        table.add_row(*(Text(printable(cell)) for cell in row))

    tell("")
    for line in textwrap.wrap(comparison.title, TABLE_WIDTH):
        tell(line, style="bold")
    print_table(table)
    for sentence in comparison.describe_scope():
        for line in textwrap.wrap(sentence, TABLE_WIDTH):
            tell(line)
    if comparison.figures == STEERING and comparison.outcomes[0].world == "whole":
        tell(f"Offline optimum of contact: {describe_optimum(comparison.outcomes)} %")
