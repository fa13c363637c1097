"""``gazebo`` writes a scenario as a world of Gazebo."""

from __future__ import annotations

import shlex
from pathlib import Path
from typing import Annotated

import typer

from launcher.terminal import plainly, tell


def gazebo(
    scenario: Annotated[str, typer.Argument(help="A TOML file, or the name of a packaged scenario, with one floor.")],
    folder: Annotated[Path, typer.Argument(help="Where the files go. No file in it is overwritten.")],
) -> None:
    """Write a Gazebo world for a scenario, with the files that ROS 2 needs to run it."""
    with plainly():
        from launcher.describe.scenario_file.scenario import find_scenario
        from launcher.simulate.gazebo.export import LAUNCH, SCENARIO, export

        names = export(find_scenario(scenario), folder, tell)
        tell(f"Wrote {', '.join(names)} into {folder}. Start each of these in its own terminal:")
        tell(f"    ros2 launch {shlex.quote(str(folder / LAUNCH))}")
        tell(f"    sightline run {shlex.quote(str(folder / SCENARIO))}")
        tell("    sightline rviz")
        tell("In each terminal, first set a ROS_DOMAIN_ID that no real robot uses, or that robot may drive, too.")
