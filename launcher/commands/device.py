"""``device`` serves the page for the person's phone."""

from __future__ import annotations

import time
from typing import Annotated

import typer

from launcher.commands.console import Listen, Port, is_exposed_address
from launcher.scenario_file.scenario import ScenarioFault
from launcher.terminal import plainly
from launcher.wording import in_prose


def device(
    run: Annotated[str | None, typer.Argument(help="Folder or name of the run; the latest run if not given.")] = None,
    listen: Listen = "127.0.0.1",
    port: Port = None,
    person: Annotated[str | None, typer.Option(metavar="NAME", help="In a crew: the person whose page it is.")] = None,
) -> None:
    """Serve the page for the person's phone: advice, messages, mayday and voice. Call it where their peer runs."""
    with plainly():
        from agents.team_identity import identity_of
        from launcher.device.phone_page import open_phone_door, serve_phone
        from launcher.live.order_words import choose_person
        from launcher.scenario_file.run_folder import RunFolder

        exposed, folder = is_exposed_address(listen), RunFolder.find(run)
        if folder.recording.is_file():
            raise ScenarioFault(f"{folder.path} is over: name a mission that runs")
        mission = folder.read_mission()
        name = choose_person(mission, person, [entry.name for entry in mission.processes if entry.name in mission.crew])
        if mission.entry(name) not in mission.processes:
            table = f"agents.{name}" if mission.crew else "agent"
            raise ScenarioFault(f"{in_prose(name)} of {folder.path} carries no peer: set device = true in [{table}]")
        if exposed and not mission.keys:
            raise ScenarioFault(
                f"--listen {listen}: anybody on that network could speak as the person; make keys first (docs/keys.md)"
            )
        identity_of(mission, name, time.time)  # no address is printed if the key is missing
        door, listener = open_phone_door(folder, listen, port, name)
        with listener:
            serve_phone(folder, door, listener, person=name)
