"""``device`` serves the page for the person's phone. ``hotspot-code`` prints the QR code of the hotspot."""

from __future__ import annotations

import sys
import threading
import time
from pathlib import Path
from typing import Annotated, Final

import typer

from launcher.commands.console import Listen, is_exposed_address
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.signals import on_ending
from launcher.terminal import plainly
from launcher.wording import in_prose, table_of

_NAME_BYTES: Final = 32
"""Greatest length of a Wi-Fi network's name."""

_PASSWORD_BYTES: Final = 64
"""Greatest length of a password of WPA2, which a key in hexadecimal digits has."""

CertificateFile = Annotated[
    Path | None,
    typer.Option(metavar="FILE", help="Your certificate for the person's page, as PEM or .p12. Later runs keep it."),
]
KeyFile = Annotated[Path | None, typer.Option(metavar="FILE", help="Its private key, if that is in a file of its own.")]


def device(
    run: Annotated[str | None, typer.Argument(help="Folder or name of the run; the latest run if not given.")] = None,
    listen: Listen = "127.0.0.1",
    port: Annotated[
        int | None,
        typer.Option(min=1, max=65535, help="Port of the page from now on. Default: the last run's, at first 17431."),
    ] = None,
    person: Annotated[str | None, typer.Option(metavar="NAME", help="In a crew: the person whose page it is.")] = None,
    certificate: CertificateFile = None,
    key: KeyFile = None,
) -> None:
    """Serve the page for the person's phone: advice, messages, mayday and voice. Call it where their peer runs."""
    with plainly():
        from agents.peer.team_identity import identity_of
        from launcher.describe.scenario_file.run_folder import RunFolder
        from launcher.run.live.order_words import choose_person
        from launcher.watch.device.phone_door import PhoneDoor, read_certificate
        from launcher.watch.device.phone_page import page_served

        exposed = is_exposed_address(listen)
        folder = RunFolder.find(run)
        if folder.recording.is_file():
            raise ScenarioFault(f"{folder.path} is over: name a mission that runs")
        mission = folder.read_mission()
        name = choose_person(mission, person, [one.name for one in mission.persons if one in mission.processes])
        if mission.entry(name) not in mission.processes:
            table = table_of(name)
            raise ScenarioFault(f"{in_prose(name)} of {folder.path} carries no peer: set device = true in [{table}]")
        if exposed and not mission.keys:
            raise ScenarioFault(
                f"--listen {listen}: anybody on that network could speak as the person; "
                "make credentials first (docs/reference/keys.md)"
            )
        identity_of(mission, name, time.time)  # no address is printed if the key is missing
        own = read_certificate(certificate, key)
        ended = threading.Event()
        on_ending(lambda *_: ended.set())
        person_number = mission.persons.index(mission.entry(name))
        with page_served(PhoneDoor(folder, mission.team, name, listen, person_number), port, own):
            while not (ended.is_set() or folder.recording.is_file()):  # the next run needs the port
                time.sleep(0.2)


def hotspot_code() -> None:
    """Print a hotspot's QR code. hotspot.sh gives its name and its password as two lines of standard input."""
    with plainly():
        from launcher.watch.device.qr_codes import print_hotspot_code

        lines = sys.stdin.buffer.read().splitlines()
        if len(lines) != 2 or not all(lines):
            raise ScenarioFault("the hotspot's QR code needs its name and its password; give each on a line of input")
        name, password = lines
        print_hotspot_code(_decode("name", name, _NAME_BYTES), _decode("password", password, _PASSWORD_BYTES))


def _decode(what: str, line: bytes, most_bytes: int) -> str:
    """Return a hotspot's name or password as text. Raises ScenarioFault, whose text does not repeat the line."""
    if len(line) > most_bytes:
        raise ScenarioFault(f"the hotspot's {what} is too long for Wi-Fi; give one of at most {most_bytes} bytes")
    try:
        return line.decode()
    except UnicodeDecodeError:
        raise ScenarioFault(f"the hotspot's {what} is no text; give it in UTF-8") from None
