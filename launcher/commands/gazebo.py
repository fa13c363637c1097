"""``gazebo`` writes a scenario as a Gazebo world, and can run the mission in Gazebo."""

from __future__ import annotations

import shlex
from pathlib import Path
from typing import Annotated

import typer

from launcher.commands.options import DurationOption
from launcher.terminal import LONGEST_S, check_option, plainly, tell


def gazebo(
    scenario: Annotated[str, typer.Argument(help="A TOML file, or the name of a packaged scenario, with one floor.")],
    folder: Annotated[Path, typer.Argument(help="Where the files go. No file in it is overwritten.")],
    headless: Annotated[
        bool, typer.Option("--headless", help="Also run the mission in Gazebo, without a screen. It needs no ROS.")
    ] = False,
    duration_s: DurationOption = None,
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
        names = export(find_scenario(scenario), folder, tell)
        if headless:
            from launcher.simulate.gazebo.headless import run_headless  # the export has checked for cyclonedds

            raise typer.Exit(run_headless(folder, duration_s, tell))
        tell(f"Wrote {', '.join(names)} into {folder}. Start each of these in its own terminal:")
        tell(f"    ros2 launch {shlex.quote(str(folder / LAUNCH))}")
        tell(f"    sightline run {shlex.quote(str(folder / SCENARIO))}")
        tell("    sightline rviz")
        tell("In each terminal, first set a ROS_DOMAIN_ID that no real robot uses, or that robot may drive, too.")
