"""``rviz`` shows a running mission in the viewer of ROS 2."""

from __future__ import annotations

import contextlib
import threading
from typing import Annotated

import typer

from launcher.terminal import plainly, tell


def rviz(
    run: Annotated[
        str | None, typer.Argument(help="Folder or name of the run; by default the current or next one.")
    ] = None,
    domain: Annotated[
        int | None,
        typer.Option(min=0, max=232, help="ROS_DOMAIN_ID of RViz. Default: the environment variable, or else 0."),
    ] = None,
    interface: Annotated[
        str,
        typer.Option(metavar="ADDRESS", help="Address of the network interface to an RViz on another machine."),
    ] = "",
    frame: Annotated[str, typer.Option(help="Name of the map's frame.")] = "map",
    zenoh_router: Annotated[
        str, typer.Option(metavar="ENDPOINT", help="If RViz uses rmw_zenoh: its router, such as tcp/127.0.0.1:7447.")
    ] = "",
) -> None:
    """Show the map, the chain and the person of a running mission in RViz, the viewer of ROS 2."""
    with plainly():
        from agents.peer.mission_clock import MissionClock
        from launcher.run.live.awaited_run import await_run
        from launcher.run.live.rviz import show_in_rviz
        from planning.environment import Environment

        folder = await_run(run, tell)
        mission = folder.read_mission()
        environment = Environment.load(folder.path / mission.map_path)
        clock = MissionClock(folder.path, mission.epoch_unix_s, mission.real_time_factor)
        with contextlib.suppress(KeyboardInterrupt):
            show_in_rviz(
                mission,
                environment,
                domain=domain,
                interface=interface,
                frame=frame,
                ended=threading.Event(),
                zenoh_router=zenoh_router,
                clock=clock,
            )
