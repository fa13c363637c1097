"""``new`` makes a map and a first scenario of a floor plan, in the browser or without one."""

from __future__ import annotations

import os
import shlex
from pathlib import Path
from typing import Annotated, Literal

import typer

from launcher.commands.options import ProfileOption, RadioOption, Resolution, at_resolution
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.starter.kinds import GENERIC, KINDS, WALKING_M_S, OfferedKind
from launcher.describe.starter.offered_agents import RobotAgent
from launcher.describe.starter.radios import RADIOS, OfferedRadio
from launcher.terminal import busy, check_option, err, out, plainly, tell


def new(
    plan: Annotated[
        str | None,
        typer.Argument(
            metavar="[PLAN]", help="A picture of a floor plan, a map file, a packaged map, or a scenario with storeys."
        ),
    ] = None,
    resolution_m: Resolution = None,
    profile: ProfileOption = None,
    robots: Annotated[
        int | None, typer.Option(help="Number of robots, 1 to 40. If not given, six, or more if the floor needs more.")
    ] = None,
    folder: Annotated[Path, typer.Option(help="Where to write the map and the scenario.")] = Path(),
    browser: Annotated[
        bool | None,
        typer.Option(
            "--browser/--no-browser",
            help="Edit the floor and click the positions in a browser, or let Sightline choose them. If not given, "
            "the browser, unless there is neither a display nor a terminal.",
        ),
    ] = None,
    radio: RadioOption = None,
    climbs: Annotated[bool, typer.Option("--climbs", help="In a building: the robots take stairs.")] = False,
    agent: Annotated[
        Literal["person", "robot"] | None,
        typer.Option(help="Whom the team keeps in contact; a person if not given. A robot reports its own pose."),
    ] = None,
    pose_driver: Annotated[
        Literal["zenoh", "ros2"] | None,
        typer.Option(help="The agent is your real robot, whose pose this driver reads. If not given, it is simulated."),
    ] = None,
) -> None:
    """Make a map and a short scenario of a floor plan. No file is overwritten unasked."""
    with plainly():
        if robots == 0:
            raise ScenarioFault(
                "--robots 0: for a team without robots, give --radio 2.4ghz instead, and then remove [robots] from the "
                "scenario (docs/reference/routers.md#a-team-without-robots)"
            )
        check_option("--robots", robots, 1, MOST_ROBOTS)
        robot = _choose_robot(agent, pose_driver, browser=bool(browser))
        if plan is None and (robot or browser is False or resolution_m is not None):
            option = "an agent that is a robot" if robot else "--no-browser" if browser is False else "--resolution"
            raise ScenarioFault(f"{option} needs a floor plan; name it, as in: sightline new plan.png")
        is_unseen = robot is not None or browser is False or (browser is None and not _is_watched())
        if plan is not None and plan.lower().endswith(".toml"):
            _check_scenario(plan, is_unseen=is_unseen)
        named, kind = plan and at_resolution(plan, resolution_m), KINDS[profile] if profile else GENERIC
        if named is not None and is_unseen:
            _write(named, folder, kind.climbing if climbs else kind, robots, RADIOS[radio or "sight"], robot)
            return
        from launcher.editor.editing import scenario_beside
        from launcher.editor.serving import serve_editor

        if (
            plan is not None
            and (file := Path(plan)).suffix
            and (file.suffix.lower() == ".toml" or scenario_beside(file))
        ):
            tell(
                "Of the scenario, the editor takes the floor, the positions, the robots' profile and number, and the "
                f"kind of radio. It chooses the rest anew: the person tours at {WALKING_M_S:g} m/s.",
                err,
            )
        serve_editor(named, folder, kind, robots, radio, climbs=climbs)


def _choose_robot(
    agent: str | None, pose_driver: Literal["zenoh", "ros2"] | None, *, browser: bool
) -> RobotAgent | None:
    """The agent that the options describe; None for a person."""
    if agent != "robot" and pose_driver is None:
        return None
    if agent == "person":
        raise ScenarioFault("--pose-driver reads the pose of a robot, and --agent names a person; leave one out")
    if browser:
        raise ScenarioFault(
            "the editor writes only scenarios with a person; leave out --browser, and for a floor that you have "
            "edited, name its saved map and another --folder"
        )
    return RobotAgent(pose_driver)


def _check_scenario(named: str, *, is_unseen: bool) -> None:
    """Raise unless the editor can open a scenario. It can if that has storeys, which no single map holds."""
    from launcher.describe.starter.storey_files import has_storeys

    if not has_storeys(Path(named)):
        raise ScenarioFault(f"{named} is a scenario, not a floor plan; to edit its floor, name the file of its map")
    if is_unseen:
        raise ScenarioFault(f"{named} is a scenario already; add --browser to edit its storeys, or run sightline size")


def _is_watched() -> bool:
    """Whether anybody could see a browser, or read the address of its page."""
    return out.is_terminal or bool(os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY"))


def _write(
    named: str, folder: Path, kind: OfferedKind, count: int | None, radio: OfferedRadio, robot: RobotAgent | None
) -> None:
    """Check the first scenario of a map as ``check`` does, write both, and say how to go on."""
    from launcher.describe.starter.first_scenario import read_bare_map, start_scenario
    from launcher.describe.starter.new_files import NewFiles

    files = NewFiles.choose(named, folder)
    with busy("Reading the map ..."):
        floor = read_bare_map(named)
    from launcher.describe.scenario_file.fleet_reach import describe_reach
    from launcher.describe.scenario_file.preparation import prepare

    with busy("Choosing positions ..."):
        opened = start_scenario(named, floor, kind, count, radio, robot)
        preparation = prepare(opened.file, lambda text: tell(text, err), opened.read)
    files.write(opened, kind, robot)
    for line in (*opened.chosen, *describe_reach(preparation)):
        tell(line)
    for warning in preparation.warnings:
        tell(f"Warning: {warning}", err, "yellow")
    tell(f"Wrote {' and '.join(map(str, files.written))}. The scenario is short and commented: edit it. Then:")
    map_word, scenario_word = _as_word(files.map_file), _as_word(files.scenario_file)
    tell(f"  sightline map {map_word} --picture {_as_word(files.scenario_file.with_suffix('.floor.png'))}")
    if robot is not None and robot.pose_driver is not None:
        tell(f"  sightline doctor {scenario_word}")
        tell(f"  sightline run {scenario_word} --console")
        return
    tell(f"  sightline place {scenario_word}")
    tell(f"  sightline simulate {scenario_word} --console")
    tell(f"  sightline size {scenario_word}")


def _as_word(path: Path) -> str:
    """A path as one word of a shell's command line, which no command takes for an option."""
    return shlex.quote(f"./{path}" if str(path).startswith("-") else str(path))
