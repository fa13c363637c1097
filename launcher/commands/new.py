"""``new`` turns a floor plan into a map and a first scenario, with or without a browser."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Annotated, Literal

import typer

from launcher.commands.options import ProfileOption, RadioOption, Resolution, at_resolution
from launcher.describe.scenario_file.radio_table import MOST_ROUTERS
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.scenario import ScenarioFault, read_scenario
from launcher.describe.starter.kinds import GENERIC, KINDS
from launcher.describe.starter.offered_agents import RobotAgent
from launcher.describe.starter.radios import RADIOS, RadioName
from launcher.garbage import brief_command
from launcher.terminal import check_option, out, plainly, read_point


def new(
    plan: Annotated[
        str | None,
        typer.Argument(
            metavar="[PLAN]",
            help="A picture of a floor plan, a map file, a packaged map, a scenario with storeys, or an unsaved draft.",
        ),
    ] = None,
    resolution_m: Resolution = None,
    profile: ProfileOption = None,
    robots: Annotated[
        int | None, typer.Option(help="Number of robots, 0 to 40. If not given, the rough number for the floor.")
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
    routers: Annotated[
        int | None,
        typer.Option(help="Number of routers to place. If not given: none, or as many as a team without robots needs."),
    ] = None,
    base: Annotated[
        str | None, typer.Option(metavar="X,Y", help="Position of the base station, in metres; else one that sees far.")
    ] = None,
    north_deg: Annotated[
        float | None,
        typer.Option(
            "--north", help="Degrees from the map's x axis to north, for the person's compass: 90 if north is up."
        ),
    ] = None,
    hosts: Annotated[
        bool, typer.Option("--hosts", help="Write the scenario for a real person and real routers, without robots.")
    ] = False,
    walk: Annotated[
        bool | None,
        typer.Option(
            "--walk/--no-walk",
            help="Simulate a walk to the weakest rooms, and write its report. If not given, only with routers.",
        ),
    ] = None,
) -> None:
    """Make a map and a short scenario of a floor plan, place routers, and try them. No file is overwritten unasked."""
    with plainly(), brief_command():
        check_option("--robots", robots, 0, MOST_ROBOTS)
        check_option("--routers", routers, 0, MOST_ROUTERS)
        check_option("--north", north_deg, -360, 360)
        robot = _choose_robot(agent, pose_driver)
        kind = KINDS[profile] if profile else GENERIC

        if hosts and (robots or robot):
            raise ScenarioFault(
                "--hosts is for a person and routers; leave it out, and see docs/guides/robots.md for real robots"
            )
        if walk and pose_driver:
            raise ScenarioFault("--walk is simulated, and --pose-driver reads a real robot; leave one out")
        if hosts or robots == 0:
            _check_without_robots(radio, has_kind=bool(profile or climbs))
            robots = 0
            radio = radio or "2.4ghz"

        not_in_editor = {
            "an agent that is a robot": robot is not None,
            "--hosts": hosts,
            "--routers": routers is not None,
            "--robots 0": robots == 0,
            "--base": base is not None,
            "--walk": bool(walk),
        }
        option = next((name for name, is_given in not_in_editor.items() if is_given), "")
        if option and browser:
            raise ScenarioFault(
                f"the editor does not offer {option}; leave out --browser, and for a floor that you have edited, name "
                "its saved map and another --folder"
            )
        if plan is None and (option or browser is False or resolution_m is not None):
            option = option or ("--no-browser" if browser is False else "--resolution")
            raise ScenarioFault(f"{option} needs a floor plan; name it, as in: sightline new plan.png")

        skips_browser = bool(option) or browser is False or (browser is None and not _is_watched())
        if plan is not None and plan.lower().endswith(".toml"):
            _check_scenario(plan, skips_browser=skips_browser)
        if plan is not None and Path(plan).suffix == ".draft" and skips_browser:
            raise ScenarioFault(f"{plan} is a draft of the editor; open it with --browser, and save it there")
        named = plan and at_resolution(plan, resolution_m)
        if named is not None and skips_browser:
            from launcher.commands.new_without_browser import WantedTeam, write_first_files

            position = None if base is None else read_point(base, "--base")
            kind = kind.climbing if climbs else kind
            team = WantedTeam(kind, robots, routers, RADIOS[radio or "sight"], robot, position, hosts, north_deg)
            write_first_files(named, folder, team, walks=team.has_routers and not pose_driver if walk is None else walk)
            return

        from launcher.editor.serving import serve_editor

        serve_editor(named, folder, kind, robots, radio, climbs=climbs, north_deg=north_deg)


def _check_without_robots(radio: RadioName | None, *, has_kind: bool) -> None:
    """Raise if an option contradicts a team without robots."""
    if radio == "sight":
        raise ScenarioFault("a team without robots goes by its radio's signals; choose --radio 2.4ghz or 5ghz")
    if has_kind:
        raise ScenarioFault("--profile and --climbs describe robots, and this team has none; leave them out")


def _choose_robot(agent: str | None, pose_driver: Literal["zenoh", "ros2"] | None) -> RobotAgent | None:
    """The agent that the options describe; None for a person."""
    if agent != "robot" and pose_driver is None:
        return None
    if agent == "person":
        raise ScenarioFault("--pose-driver reads the pose of a robot, and --agent names a person; leave one out")
    return RobotAgent(pose_driver)


def _check_scenario(named: str, *, skips_browser: bool) -> None:
    """Raise unless the editor can open a scenario.

    The editor opens only scenarios with storeys, because no single map file describes their building.
    """
    from launcher.describe.starter.storey_files import has_storeys

    if Path(named).is_file():
        read_scenario(Path(named))
    if not has_storeys(Path(named)):
        raise ScenarioFault(f"{named} is a scenario, not a floor plan; to edit its floor, name the file of its map")
    if skips_browser:
        raise ScenarioFault(f"{named} is a scenario already; add --browser to edit its storeys, or run sightline size")


def _is_watched() -> bool:
    """Whether a user could see a browser window, or read the page's address on a terminal."""
    return out.is_terminal or bool(os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY"))
