"""``console`` shows a running mission in a browser."""

from __future__ import annotations

import shlex
from ipaddress import ip_address
from pathlib import Path
from typing import Annotated

import typer

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.terminal import plainly

Listen = Annotated[
    str,
    typer.Option(
        metavar="ADDRESS",
        help="IP address of this machine. Other machines may connect only if the team has credentials.",
    ),
]
Port = Annotated[int | None, typer.Option(min=1, max=65535, help="Port of the page; a free port if not given.")]


def console(
    run: Annotated[
        str | None,
        typer.Argument(help="Folder or name of the run, or a copy of its mission.json; the latest run if not given."),
    ] = None,
    keys: Annotated[
        Path | None,
        typer.Option(help="Folder of the team's credentials, if it has any. Default: the folder in mission.json."),
    ] = None,
    operator: Annotated[
        str, typer.Option("--as", help="Name of the operator whose credentials are used.")
    ] = "launcher",
    listen: Listen = "127.0.0.1",
    port: Port = None,
    browser: Annotated[bool, typer.Option("--open/--no-open", help="Open the page in a browser.")] = True,
) -> None:
    """Show a running mission in a browser, where you can give orders. This also works from another machine."""
    with plainly():
        from launcher.describe.scenario_file.run_folder import RunFolder
        from launcher.run.live.fault_order import CONTROL
        from launcher.watch.console.live_team import Operator, join_from_elsewhere, join_run
        from launcher.watch.console.showing import show

        speaker = Operator(operator, keys)
        note = None
        exposed = is_exposed_address(listen)
        if run is not None and Path(run).is_file():
            team = join_from_elsewhere(Path(run), speaker)
        else:
            folder = RunFolder.find(run)
            if folder.recording.is_file():
                replay = shlex.join(["sightline", "review", str(folder.path), "--console"])
                raise ScenarioFault(f"{folder.path} is over: `{replay}` plays it")
            note = None if exposed else folder.console
            team = join_run(folder, speaker, leads=(folder.path / CONTROL).exists())
        if exposed and not team.has_keys:
            team.close()
            raise ScenarioFault(
                f"--listen {listen}: anybody on that network could steer this team; "
                "make credentials first (docs/reference/keys.md)"
            )
        show(team, host=listen, port=port, note=note, browser=browser, talk=team.talk)


def is_exposed_address(address: str) -> bool:
    """Whether other machines can reach an address. Raises ScenarioFault if the text is not an IP address."""
    try:
        return not ip_address(address).is_loopback
    except ValueError as problem:
        raise ScenarioFault(f"--listen {address}: give an IP address of this machine, such as 192.168.1.5") from problem
