"""``gazebo`` writes a scenario as a Gazebo world, and can run the mission in Gazebo."""

from __future__ import annotations

import shlex
from pathlib import Path
from typing import Annotated, Final

import typer

from launcher.commands.options import DurationOption
from launcher.terminal import LONGEST_S, check_option, plainly, tell

DOMAIN: Final = 221
"""The default ROS domain of an export. Labs give their robots domains up to 101. On Linux, the ports of the domains
215 to 232 lie outside the ephemeral range too."""


def gazebo(
    scenario: Annotated[str, typer.Argument(help="A TOML file, or the name of a packaged scenario, with one floor.")],
    folder: Annotated[Path, typer.Argument(help="Where the files go. No file in it is overwritten.")],
    headless: Annotated[
        bool, typer.Option("--headless", help="Also run the mission in Gazebo, without a screen. It needs no ROS.")
    ] = False,
    duration_s: DurationOption = None,
    domain: Annotated[
        int, typer.Option(min=0, max=232, help="The ROS domain of Gazebo. No real robot may use it.")
    ] = DOMAIN,
) -> None:
    """Write a Gazebo world for a scenario, with the files that ROS 2 needs to run it."""
    with plainly():
        from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario
        from launcher.simulate.gazebo.export import LAUNCH, SCENARIO, export
        from launcher.simulate.gazebo.programs import check_installation

        check_option("--duration", duration_s, 1, LONGEST_S, "seconds")
        if headless:
            check_installation()
        elif duration_s is not None:
            raise ScenarioFault("--duration is for a run; add --headless, or give it to `sightline run`")
        names = export(find_scenario(scenario), folder, domain, tell)
        tell(f"Gazebo has ROS domain {domain}. Give your own nodes ROS_DOMAIN_ID={domain}, and no real robot.")
        if headless:
            from launcher.simulate.gazebo.headless import run_headless  # the export has checked for cyclonedds

            raise typer.Exit(run_headless(folder, domain, duration_s, tell))
        tell(f"Wrote {', '.join(names)} into {folder}. Start each of these in its own terminal:")
        tell(f"    ros2 launch {shlex.quote(str(folder / LAUNCH))}")
        tell(f"    sightline run {shlex.quote(str(folder / SCENARIO))}")
        tell(f"    sightline rviz --domain {domain}")
