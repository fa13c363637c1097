"""Options that several commands take, and the checks of their values."""

from __future__ import annotations

import sys
from collections.abc import Callable
from contextlib import AbstractContextManager
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Literal

import typer

from launcher.describe.scenario_file.robot_tables import ProfileName
from launcher.describe.scenario_file.scenario import ScenarioFault, packaged
from launcher.describe.starter.radios import RadioName
from launcher.terminal import busy, check_option, err, tell
from planning.map_files.text_file import is_plan, split_level

if TYPE_CHECKING:
    from launcher.describe.starter.opened_scenario import OpenedScenario
    from launcher.simulate.workers.machines import Machines

SCENARIOS = f"A TOML file, or one of {', '.join(packaged())}."
ScenarioName = Annotated[str, typer.Argument(help=SCENARIOS)]
ScenarioOrMap = Annotated[
    str, typer.Argument(help=f"{SCENARIOS} Or a bare map, such as floor.yaml or plan.png#resolution=0.025.")
]
ProfileOption = Annotated[
    ProfileName | None, typer.Option(help="The model of the robots. If not given, a small one that drives 1.5 m/s.")
]
RadioOption = Annotated[
    RadioName | None,
    typer.Option(
        help="Which radio do you have? sight: one that walls block. 2.4ghz or 5ghz: Wi-Fi or mesh, which passes walls.",
        show_default="sight",
    ),
]
Climbs = Annotated[bool, typer.Option("--climbs", help="For the bare map of a building: the robots take stairs.")]
Resolution = Annotated[
    float | None, typer.Option("--resolution", help="For a picture of a floor plan: metres per pixel.")
]
DurationOption = Annotated[
    float | None, typer.Option("--duration", help="Seconds, 1 to 86400, instead of the scenario's duration.")
]
FaultFile = Annotated[
    Path | None,
    typer.Option(
        help="TOML file with a timetable of faults, added to those of the scenario; see docs/reference/faults.md."
    ),
]
WithConsole = Annotated[
    bool,
    typer.Option(
        "--console", help="Show the mission in a browser, where you can give orders; see docs/reference/console.md."
    ),
]
ClusterOption = Annotated[
    str | None,
    typer.Option(
        "--cluster",
        metavar="ADDRESS",
        help="Simulate on the workers of this Dask scheduler; see docs/reference/planning.md.",
    ),
]
Verbose = Annotated[bool, typer.Option("--verbose", help="Print all figures and tables before the verdict.")]
AsJson = Annotated[bool, typer.Option("--json", help="Print JSON instead of text.")]

Decomposition = Annotated[
    Literal["inflection", "aspect"],
    typer.Option(help="Cut the map into cells along inflection lines, or also along bitangents."),
]
MaxBitangent = Annotated[
    float | None, typer.Option("--max-bitangent", help="Aspect cells: leave out longer bitangents, in metres.")
]
Radius = Annotated[
    float | None,
    typer.Option("--radius", help="Radius of a robot, in metres, 0 to 100.", show_default="the scenario's, else 0.2"),
]
Tolerance = Annotated[
    float | None,
    typer.Option(
        "--tolerance", help="Tolerance of an occupancy grid's outline, in metres, up to 100; two cells if not given."
    ),
]
Picture = Annotated[Path | None, typer.Option(help="Write a picture (.png, .svg or .pdf).")]
GifOption = Annotated[
    Path | None,
    typer.Option("--picture", metavar="FILE.gif", help="Write an animation of the mission, with true positions."),
]

LARGEST_M = 100.0
"""Largest radius of a robot, as in scenario files."""


def machines_of(cluster: str | None) -> AbstractContextManager[Machines]:
    """Return the workers of the Dask scheduler that ``--cluster`` names, or this machine if the option is not given.

    Raises:
        ScenarioFault: Dask is not installed, or the cluster cannot be used.
    """
    from launcher.simulate.workers.machines import ThisMachine

    if cluster is None:
        return ThisMachine()
    try:
        from launcher.simulate.workers.cluster.client import connect
    except ModuleNotFoundError as problem:
        if problem.name not in ("dask", "distributed"):
            raise
        raise ScenarioFault("--cluster needs Dask: pip install 'distributed>=2025.1'") from None
    return connect(cluster, lambda text: tell(text, err))


def look_in_present_folder() -> None:
    """Add the current folder to the import path, for a policy or an estimator that the command line names."""
    if str(Path.cwd()) not in sys.path:
        sys.path.append(str(Path.cwd()))


def open_and_tell(named: str, say: Callable[[str], None] = tell) -> OpenedScenario:
    """Read a scenario and its map. For a bare map, make the scenario and ``say`` what was chosen.

    Raises:
        ValueError: :func:`launcher.describe.starter.first_scenario.open_scenario` has refused the file.
    """
    from launcher.describe.starter.first_scenario import open_scenario

    with busy("Checking ..."):
        opened = open_scenario(named)
    for line in opened.chosen:
        say(line)
    if opened.chosen:
        say("To choose yourself, make a scenario of this map with `sightline new`.")
    return opened


def at_resolution(named: str, resolution_m: float | None) -> str:
    """Append the scale of ``--resolution`` to the name of a picture, in the form that scenarios use.

    Raises:
        ScenarioFault: the scale is out of range, or the file is no picture.
    """
    if resolution_m is None:
        return named
    check_option("--resolution", resolution_m, 1e-5, LARGEST_M, "metres")
    file, choices = split_level(Path(named))
    if not is_plan(file):
        raise ScenarioFault(f"--resolution is for pictures, and {file.name} is not a picture: leave it out")
    return f"{named}{'#' if choices is None else ','}resolution={resolution_m:g}"


def check_picture(picture: Path | None, option: str = "--picture") -> None:
    """Refuse a picture that cannot be written, before anything is computed for it.

    Raises:
        ScenarioFault: the suffix is wrong, or the folder does not exist.
    """
    if picture is None:
        return
    if picture.suffix.lower() not in {".png", ".svg", ".pdf"}:
        raise ScenarioFault(f"{option} {picture}: cannot draw '{picture.suffix}'; use .png, .svg or .pdf")
    check_folder(picture, option)


def check_moving_picture(picture: Path | None) -> None:
    """Refuse an animation that cannot be written, before anything is computed for it.

    Raises:
        ScenarioFault: the suffix is wrong, or the folder does not exist.
    """
    if picture is None:
        return
    if picture.suffix.lower() != ".gif":
        raise ScenarioFault(f"--picture {picture}: the picture of a mission moves, so use .gif")
    check_folder(picture, "--picture")


def check_page(page: Path | None, option: str = "--report") -> None:
    """Refuse a page that cannot be written, before anything is computed for it.

    Raises:
        ScenarioFault: the suffix is wrong, or the folder does not exist.
    """
    if page is None:
        return
    if page.suffix.lower() not in {".html", ".htm"}:
        raise ScenarioFault(f"{option} {page}: cannot write '{page.suffix}'; use .html")
    check_folder(page, option)


def check_recording(record: Path | None) -> None:
    """Refuse a recording that cannot be written, before anything is computed for it.

    Raises:
        ScenarioFault: the suffix is wrong, or the folder does not exist.
    """
    if record is None:
        return
    if record.suffix != ".rrd":
        raise ScenarioFault(f"--record {record}: a recording is a .rrd file; use that suffix")
    check_folder(record, "--record")


def check_folder(file: Path, option: str) -> None:
    """Raise ScenarioFault if a file's folder does not exist."""
    if not file.parent.is_dir():
        raise ScenarioFault(f"{option} {file}: there is no folder {file.parent}; make it, or choose another")


def choose_teller(as_json: bool) -> Callable[[str], None]:
    """Return the function that prints progress. It prints on stderr if stdout is reserved for JSON."""
    return (lambda text: tell(text, err)) if as_json else tell
