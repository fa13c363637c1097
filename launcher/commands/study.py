"""``study`` runs experiments, draws figures and writes summaries."""

from __future__ import annotations

import math
import os
import shlex
from collections.abc import Callable
from pathlib import Path
from typing import Annotated, Literal

import typer

from launcher.commands.options import AsJson, ProfileOption, choose_teller
from launcher.commands.usage import PlainGroup
from launcher.describe.scenario_file.scenario import ScenarioFault, find_map
from launcher.terminal import FARTHEST_M, plainly, print_json, progress_bar, tell

app = typer.Typer(
    cls=PlainGroup, no_args_is_help=True, help="Run an experiment, and write its figures with their data as CSV files."
)

Output = Annotated[Path | None, typer.Option(help="Folder to write to; runs/studies/NAME if not given.")]
Redeployments = Annotated[int, typer.Option(min=2, max=10_000, help="Redeployments of each map and team size.")]
Seed = Annotated[int, typer.Option(min=0, help="Seed of the random numbers.")]


@app.command()
def localization(
    seeds: Annotated[int, typer.Option(min=2, max=1000, help="Runs of each experiment and control law.")] = 20,
    output: Output = None,
) -> None:
    """Robots find a target by ranges and choose where to go: thesis chapter 2, figures 10 and 12 to 18."""
    with plainly():
        folder = _prepare_output(output, "localization", "estimation")
        from launcher.simulate.studies.localization.study import study_localization

        _conclude(study_localization(folder, seeds, tell), folder)


@app.command()
def ranges(
    data: Annotated[Path, typer.Option(help="Folder with path.csv, beacons.csv and ranges.")],
    find: Annotated[
        Literal["beacons", "target"], typer.Option(help="What to localise: the beacons, or the node that moves.")
    ] = "beacons",
    bound_m: Annotated[
        float | None,
        typer.Option("--bound", min=1e-3, max=1e3, help="Largest error of a range, metres; learned if not given."),
    ] = None,
    speed_m_s: Annotated[
        float | None,
        typer.Option("--speed", min=0.0, max=1e3, help="Top speed of the moving node, m/s; learned if not given."),
    ] = None,
    output: Output = None,
) -> None:
    """Localise the beacons, or the moving node, of a data set from its ranges alone."""
    with plainly():
        from launcher.simulate.studies.ranges.data import read_range_data

        known = read_range_data(data)
        folder = _prepare_output(output, f"ranges-{data.resolve().name}-{find}", "estimation")
        from launcher.simulate.studies.ranges.study import study_beacons, study_target

        if find == "beacons":
            text = study_beacons(folder, known, bound_m, tell)
        else:
            text = study_target(folder, known, speed_m_s, bound_m, tell)
        _conclude(text, folder)


@app.command()
def scans(
    bag: Annotated[Path, typer.Argument(help="The folder of a ROS 2 bag, or a .bag, .db3 or .mcap file.")],
    named_map: Annotated[
        str | None, typer.Option("--map", help="The map of the floor that the robot drove on.")
    ] = None,
    start: Annotated[
        str | None, typer.Option(metavar="X,Y,DEGREES", help="The robot's first pose in that map, if no localiser ran.")
    ] = None,
    profile: ProfileOption = None,
    topic: Annotated[str | None, typer.Option(help="The topic of the scans, if the bag has several.")] = None,
    settings: Annotated[
        list[str] | None,
        typer.Option("--set", metavar="KEY=VALUE", help="A scenario key of the robots, such as options.no_echo=zero."),
    ] = None,
    output: Output = None,
    as_json: AsJson = False,
) -> None:
    """Play a bag of your laser scanner through the guard: how often would it slow the robot, and why?"""
    with plainly():
        first = None if start is None else _read_start(start, has_map=named_map is not None)
        map_file = None if named_map is None else find_map(named_map, Path(), "--map: ")
        from launcher.simulate.studies.scans.bag import read_bag
        from launcher.simulate.studies.scans.replay import Replay
        from launcher.simulate.studies.scans.robot import make_robot
        from launcher.simulate.studies.scans.study import load_plan, study_scans

        robot = make_robot(profile, settings or ())
        log = read_bag(bag, topic, robot.options, in_map=map_file is not None, start=first)
        name = bag.resolve().stem
        parts = "planning.maps", "planning.steering", "planning.scans"
        folder = _prepare_output(output, f"scans-{name}", *parts, say=choose_teller(as_json))
        replay = Replay(log, robot, None if map_file is None else load_plan(map_file, log))
        with progress_bar(f"Playing {name}") as advance:
            study = study_scans(folder, name, replay, advance)

        if as_json:
            words = {"assumptions": study.assumptions, "remedies": study.remedies, "recording": str(study.recording)}
            print_json(study.findings, words)
        else:
            for line in (*study.lines, f"See the recording with: rerun {shlex.quote(str(study.recording))}"):
                tell(line)


@app.command()
def steps(
    log: Annotated[
        Path, typer.Argument(help="A CSV file with t,ax,ay,az,gx,gy,gz, or a folder from phyphox or Sensor Logger.")
    ],
    named_map: Annotated[str | None, typer.Option("--map", help="The map of the floor that you walked on.")] = None,
    start: Annotated[
        str | None, typer.Option(metavar="X,Y", help="Where you began in that map; the first mark if not given.")
    ] = None,
    marks: Annotated[Path | None, typer.Option(help="A CSV file with t,x,y: where you really were.")] = None,
    north_deg: Annotated[
        float | None,
        typer.Option(
            "--north", help="Degrees from the map's x axis to north, for a log with a compass: 90 if it is up."
        ),
    ] = None,
    inverts: Annotated[
        bool, typer.Option("--invert", help="The accelerometer reads -9.81 on z while the screen is up.")
    ] = False,
    output: Output = None,
) -> None:
    """Find the steps and turns in a log of your phone's motion sensors, and track the walk on a map."""
    with plainly():
        if named_map is None and (start, marks, north_deg) != (None, None, None):
            raise ScenarioFault("--start, --marks and --north refer to a map; give --map, too")
        if named_map is not None and start is None and marks is None:
            raise ScenarioFault("--map: the track needs to know where the walk began; give --start or --marks")
        if north_deg is not None and not abs(north_deg) <= 360.0:
            raise ScenarioFault(f"--north: {north_deg:g} is not a direction; give degrees from -360 to 360")
        first = None if start is None else _read_position(start)
        map_file = None if named_map is None else find_map(named_map, Path(), "--map: ")
        from launcher.simulate.studies.steps.log import read_marks, read_motion_log
        from launcher.simulate.studies.steps.study import Setting, study_steps, track_walk

        walk = read_motion_log(log, inverts=inverts)
        name = log.resolve().stem
        mapped = None
        marked = None if marks is None else read_marks(marks, walk)
        folder = _prepare_output(output, f"steps-{name}", "planning.maps")
        if map_file is not None:
            north_rad = None if north_deg is None else math.radians(north_deg)
            with progress_bar(f"Tracking {name}") as advance:
                mapped = track_walk(walk, Setting(map_file, first, north_rad, marked), advance)
        _conclude(study_steps(folder, walk, mapped), folder)


@app.command()
def complexity(
    quick: Annotated[
        bool, typer.Option("--quick", help="Only maps of at most 200 cells, which takes seconds.")
    ] = False,
    output: Output = None,
) -> None:
    """Count cells and time every planning algorithm: thesis §4.1, Tables 1 to 3 and figures 41 to 50."""
    with plainly():
        folder = _prepare_output(output, "complexity", "planning")
        from launcher.simulate.studies.complexity.study import study_complexity

        _conclude(study_complexity(folder, quick, tell), folder)


@app.command()
def weights(
    shown: Annotated[
        Literal["room1", "room2", "room3", "l457mod"],
        typer.Option("--map", help="The map whose aspect cells are drawn."),
    ] = "room3",
    output: Output = None,
) -> None:
    """Weigh the edges of the mutual visibility graphs: thesis §3.3.1, figures 25 to 30."""
    with plainly():
        folder = _prepare_output(output, "weights", "planning")
        from launcher.simulate.studies.weights.study import study_weights

        _conclude(study_weights(folder, shown, tell), folder)


@app.command()
def signal(seed: Seed = 0, output: Output = None) -> None:
    """Measure simulated radio with and without a line of sight: thesis §4.4.1, figures 70 and 71."""
    with plainly():
        folder = _prepare_output(output, "signal", "planning")
        from launcher.simulate.studies.signal.study import study_signal

        _conclude(study_signal(folder, seed, tell), folder)


@app.command()
def redeployment(
    number: Redeployments = 200,
    seed: Seed = 0,
    output: Output = None,
) -> None:
    """Compare the optimum over all trees with searches near the present tree, on the thesis' maps."""
    with plainly():
        folder = _prepare_output(output, "redeployment", "planning")
        from launcher.simulate.studies.redeployment.study import study_redeployment

        _conclude(study_redeployment(folder, number, seed, tell=tell), folder)


@app.command()
def motion(
    number: Redeployments = 300,
    seed: Seed = 0,
    output: Output = None,
) -> None:
    """Count how often a team stays connected while it redeploys: unscheduled, by the thesis' method, and by ours."""
    with plainly():
        folder = _prepare_output(output, "motion", "planning")
        from launcher.simulate.studies.motion.study import study_motion

        _conclude(study_motion(folder, number, seed, tell=tell), folder)


@app.command()
def topology(
    seeds: Annotated[int, typer.Option(min=1, max=1000, help="Missions of each scenario and loss.")] = 2,
    duration_s: Annotated[
        float, typer.Option("--duration", min=10.0, max=3600.0, help="Seconds of each mission.")
    ] = 60.0,
    output: Output = None,
) -> None:
    """Compare the leader's optimal trees with trees found by auction, in the same simulated missions."""
    with plainly():
        folder = _prepare_output(output, "topology", "planning")
        from launcher.simulate.studies.topology.study import study_topology

        _conclude(study_topology(folder, seeds, duration_s, tell=tell), folder)


def _read_start(text: str, *, has_map: bool) -> tuple[float, float, float]:
    """The pose of ``--start`` in metres and radians. Raises ScenarioFault if the text is not a pose."""
    if not has_map:
        raise ScenarioFault("--start is a pose in a map; give --map, too")
    try:
        x, y, heading_deg = map(float, text.split(","))
    except ValueError:
        x = y = heading_deg = math.nan
    if not (math.hypot(x, y) <= FARTHEST_M and abs(heading_deg) <= 360.0):
        raise ScenarioFault(f"--start: '{text}' is not a pose; write it in metres and degrees, for example 3.5,-2,90")
    return x, y, math.radians(heading_deg)


def _read_position(text: str) -> tuple[float, float]:
    """The position of ``--start`` in metres. Raises ScenarioFault if the text is not a position."""
    try:
        x, y = map(float, text.split(","))
    except ValueError:
        x = y = math.nan
    if not math.hypot(x, y) <= FARTHEST_M:
        raise ScenarioFault(f"--start: '{text}' is not a position; write it in metres, for example 3.5,-2")
    return x, y


def _prepare_output(output: Path | None, name: str, *parts: str, say: Callable[[str], None] = tell) -> Path:
    """Make the output folder before any work is done, then compile these parts of the kernels.

    Raises:
        ScenarioFault: the folder cannot be made or written to.
    """
    folder = output or Path("runs") / "studies" / name
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError as problem:
        raise ScenarioFault(
            f"--output {folder}: cannot be made a folder ({problem.strerror}); name one that you may write to"
        ) from None
    if not os.access(folder, os.W_OK | os.X_OK):
        raise ScenarioFault(f"--output {folder}: you may not write to that folder; name another")
    from launcher.kernels import warm_up

    warm_up(say, parts)
    return folder


def _conclude(text: str, folder: Path) -> None:
    for line in text.rstrip().splitlines():
        tell(line)
    tell(f"Figures and tables: {folder}")
