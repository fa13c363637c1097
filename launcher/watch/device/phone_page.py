"""Serves a person's page in a process of its own, which is started again if it dies."""

from __future__ import annotations

import contextlib
import socket
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final

import msgspec

from agents.peer.mission_clock import MissionClock
from agents.peer.phone_inlet import hand_over, inlet_address
from agents.peer.team_identity import identity_of
from agents.reporting.map_report import describe_building
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.terminal import warn
from launcher.watch.console.companion import companion
from launcher.watch.console.door import Door
from launcher.watch.console.saved_map import read_saved_building
from launcher.watch.console.server import PAGE
from launcher.watch.console.serving import serve_until_told
from launcher.watch.device.advice_source import AdviceSource
from launcher.watch.device.phone_door import PhoneDoor
from launcher.wording import in_prose
from protocol.keys import AGENT

if TYPE_CHECKING:
    from protocol.credentials.certificate_files import CertificateBundle

FOLDERS: Final = (Path(__file__).resolve().parent / "page", PAGE)
"""The folders in which the page's files are looked for."""

DOOR: Final = "SIGHTLINE_DOOR"
"""Environment variable that tells the server its door. Other users can read a process's arguments, but not its
environment."""


@contextlib.contextmanager
def page_served(
    place: PhoneDoor, port: int | None = None, certificate: CertificateBundle | None = None
) -> Iterator[None]:
    """Print the page's address, and serve the page until the block ends. This process keeps the port meanwhile.

    The arguments and the exceptions are those of :meth:`PhoneDoor.open`.
    """
    log_name = "device" if place.person == AGENT else f"device_{place.person}"

    def warn_of_end(status: int) -> None:
        log = place.folder.path / "logs" / f"{log_name}.log"
        whose = in_prose(place.person)
        warn(f"the page server of {whose} ended with status {status}, and starts again: see {log}")

    door, listener = place.open(port, certificate)
    with (
        listener,
        companion(
            "launcher.watch.device",
            place.folder,
            str(listener.fileno()),
            place.person,
            descriptors=(listener.fileno(),),
            log_name=log_name,
            environment={DOOR: msgspec.json.encode(door).decode()},
            revived=warn_of_end,
        ),
    ):
        yield


def serve_phone(
    folder: RunFolder, person: str, door: Door, listener: socket.socket, enough: Callable[[], bool]
) -> None:
    """Serve the person's page until a signal ends this process. With credentials, the page sends as the person's peer.

    Args:
        folder: the folder of the run.
        person: the name of the person whose page it is.
        door: the door that :meth:`PhoneDoor.open` has returned.
        listener: a socket that is bound to the door's address.
        enough: is called once a second, and ends the server if it returns True.

    Raises:
        ScenarioFault: the folder is not that of a run.
        KeyFault: the key of the person's peer is missing or void.
    """
    mission = folder.read_mission()
    clock = MissionClock(folder.path, mission.epoch_unix_s, mission.real_time_factor)
    protection = PhoneDoor(folder, mission.team, person, door.host).protection(door)
    floor = read_saved_building(folder.path / mission.map_path)
    building = None if floor is None or floor.building is None else describe_building(floor.building)
    identity = identity_of(mission, person, clock.unix_s)
    source = AdviceSource(mission, person, clock.now_s, identity, building, lambda: folder.is_over)
    serve_until_told(
        source,
        door,
        listener,
        protection=protection,
        enough=enough,
        farewell="Sightline has ended on your radio.",
        talk=source.talk,
        folders=FOLDERS,
        take_motion=partial(hand_over, inlet_address(mission, person)),
    )
