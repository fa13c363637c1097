"""The address and the certificate of a person's page. Both outlast a run, so that a phone can keep a bookmark."""

from __future__ import annotations

import contextlib
import os
import socket
import ssl
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Final

import msgspec
from msgspec import structs

from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.terminal import tell, warn
from launcher.watch.console.door import Door, open_door
from launcher.watch.console.showing import protect, tell_fingerprint
from launcher.watch.device.qr_codes import print_code
from protocol.credentials.certificate_files import read_own_certificate
from protocol.credentials.holders import KeyFault
from protocol.credentials.web_certificate import check_dates, load_page_certificate, names_for
from protocol.keys import AGENT

if TYPE_CHECKING:
    from protocol.credentials.certificate_files import CertificateBundle

PASSWORD: Final = "SIGHTLINE_CERTIFICATE_PASSWORD"
"""Environment variable with the password of the user's certificate."""

PAGE_PORTS: Final = range(17431, 17439)
"""The ports that the pages prefer, one for each person of a crew. ``hotspot.sh`` opens them in the firewall."""


def read_certificate(file: Path | None, key_file: Path | None) -> CertificateBundle | None:
    """Read the certificate that the options ``--certificate`` and ``--key`` name; None if they are not given.

    Raises:
        ScenarioFault: only the key is given.
        KeyFault: the files cannot be used, or the certificate is not valid now.
    """
    if file is None:
        if key_file is not None:
            raise ScenarioFault("--key belongs to a certificate: give --certificate too")
        return None
    bundle = read_own_certificate(file, key_file, [os.environ.get(PASSWORD, "")], PASSWORD)
    check_dates(bundle, str(file))
    return bundle


@dataclass(frozen=True)
class PhoneDoor:
    """The address of one person's page, shared by this run and the other runs in the same parent folder.

    Args:
        folder: the folder of the run.
        team: the team's name.
        person: the name of the person whose page it is.
        host: IP address of this machine. The caller checks that a team without keys stays on loopback.
        number: the person's index among the team's persons, from 0. It chooses the port that the page prefers.
    """

    folder: RunFolder
    team: str
    person: str
    host: str
    number: int = 0

    def open(self, port: int | None = None, certificate: CertificateBundle | None = None) -> tuple[Door, socket.socket]:
        """Listen for the person's phone, and print the address. If a phone can reach it, also print its QR code.

        Args:
            port: the port to listen on from now on. With None, the page uses its previous port, or else the person's
                port in :data:`PAGE_PORTS`. If that is taken, the page takes a free one for this run, and warns.
            certificate: the user's own certificate, to be used from now on. With None, the page keeps its previous
                certificate.

        Raises:
            ScenarioFault: there is no such address, or the given port is taken.
            KeyFault: the given certificate names no address for the page.
            OSError: the folder of the runs cannot be written.
        """
        self.folder.device.mkdir(mode=0o700, exist_ok=True)
        names = self._choose_certificate(certificate)
        door, listener = self._listen(port)
        door = structs.replace(door, names=names)
        tell(f"Device     {door.address}" + ("" if self.person == AGENT else f"  for {self.person}"))
        if not names:
            tell_fingerprint(protect(door, self._made_certificate)[1])
        if door.exposed:
            print_code(door.address)
            if door.port not in PAGE_PORTS:
                tell(f"If this computer has a firewall, open the TCP port {door.port} for the phone.")
        return door, listener

    def protection(self, door: Door) -> ssl.SSLContext | None:
        """Return the TLS context for a door that :meth:`open` has returned; None if it needs no encryption."""
        if door.names:
            return load_page_certificate(self._own_certificate)[0]
        return protect(door, self._made_certificate)[0]

    @property
    def _made_certificate(self) -> Path:
        """The file of the page's self-made certificate. A phone reconnects only to a certificate that it knows."""
        return self.folder.device / f"{self.host}.pem"

    @property
    def _own_certificate(self) -> Path:
        return self.folder.device / f"{self.host}.own.pem"

    def _choose_certificate(self, given: CertificateBundle | None) -> tuple[str, ...]:
        """Return the names in the user's certificate; empty if the page has to make its own."""
        file = self._own_certificate
        if given is not None:
            names = names_for(given, self.host)
            given.write(file)
            return names
        if file.exists():
            try:
                kept = read_own_certificate(file, None, (), PASSWORD)
                check_dates(kept, str(file))
                return names_for(kept, self.host)
            except KeyFault as problem:
                warn(f"{problem.fault}, so it is not used; give a new one with --certificate")
        return ()

    def _listen(self, port: int | None) -> tuple[Door, socket.socket]:
        note = self.folder.device / f"{self.team}.{self.person}.{self.host}.json"
        known = None
        with contextlib.suppress(OSError, msgspec.DecodeError):
            known = msgspec.json.decode(note.read_bytes(), type=Door)

        usual = PAGE_PORTS[self.number] if known is None else known.port
        try:
            door, listener = open_door(self.host, port or usual)
        except ScenarioFault:
            if port is not None:
                raise
            door, listener = open_door(self.host)  # this port is not stored, so the next run tries the usual one again
            warn(f"the page's usual port {usual} is taken, so it has another address")
            return door, listener

        door = door if known is None else structs.replace(door, secret=known.secret)
        with os.fdopen(os.open(note, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as file:
            file.write(msgspec.json.encode(door))
        return door, listener
