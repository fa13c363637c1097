"""Opens the address of the person's page, and serves the page there."""

from __future__ import annotations

import socket
from collections.abc import Callable
from pathlib import Path
from typing import Final

from agents.mission_clock import MissionClock
from agents.team_identity import identity_of
from launcher.console.door import Door, open_door
from launcher.console.server import PAGE
from launcher.console.serving import serve_until_told
from launcher.console.showing import protect, tell_fingerprint
from launcher.device.advice_source import AdviceSource
from launcher.scenario_file.run_folder import RunFolder
from launcher.terminal import tell
from protocol.keys import AGENT

FOLDERS: Final = (Path(__file__).resolve().parent / "page", PAGE)
"""Where the page's files are looked for."""


def note_of(folder: RunFolder, host: str, person: str = AGENT) -> Path:
    """The file that keeps port and secret of the page at an IP address, so that a phone finds it after a restart."""
    return folder.device / (f"{host}.json" if person == AGENT else f"{person}.{host}.json")


def open_phone_door(
    folder: RunFolder, host: str, port: int | None = None, person: str = AGENT
) -> tuple[Door, socket.socket]:
    """Listen for the person's phone, and print the address.

    Args:
        folder: of the run.
        host: IP address of this machine. The caller checks that a team without keys stays on loopback.
        port: to listen on; None: the one that the page had before, or a free one.
        person: whose page it is.

    Raises:
        ScenarioFault: there is no such address, or the port is taken.
        OSError: the run's folder cannot be written.
    """
    folder.device.mkdir(mode=0o700, exist_ok=True)
    door, listener = open_door(host, port, note_of(folder, host, person))
    tell(f"Device     {door.address}" + ("" if person == AGENT else f"  for {person}"))
    tell_fingerprint(protect(door, _certificate_of(folder, door))[1])
    return door, listener


def serve_phone(
    folder: RunFolder,
    door: Door,
    listener: socket.socket,
    *,
    enough: Callable[[], bool] = lambda: False,
    farewell: str = "",
    person: str = AGENT,
) -> None:
    """Serve the person's page until a signal ends this process. In a team with keys it speaks as the person's peer.

    Args:
        folder: of the run.
        door: of :func:`open_phone_door`.
        listener: bound to that.
        enough: ends it, too; asked once a second.
        farewell: tells the page why it has ended.
        person: whose page it is.

    Raises:
        ScenarioFault: the folder is no run.
        KeyFault: the key of the person's peer is missing or void.
    """
    mission = folder.read_mission()
    clock = MissionClock(folder.path, mission.epoch_unix_s)
    protection, _ = protect(door, _certificate_of(folder, door))
    source = AdviceSource(mission.for_person(person), clock.now_s, identity_of(mission, person, clock.unix_s))
    serve_until_told(
        source, door, listener, protection=protection, enough=enough, farewell=farewell, talk=source.talk,
        folders=FOLDERS,
    )  # fmt: skip


def _certificate_of(folder: RunFolder, door: Door) -> Path:
    """A phone connects again by itself only to a server with the certificate that its user has accepted."""
    return folder.device / f"{door.host}.pem"
