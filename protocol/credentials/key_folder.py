"""The folder that holds the credentials of a team. It issues, revokes and lists them.

===================  ============================================================================
``authority.crt``    certificate of the authority; every host needs it
``authority.key``    makes certificates; nobody needs it in a mission
``robot1.crt``       certificate of a name
``robot1.key``       its private key; only the host of that name needs it
``revoked.json``     name → the time at which that name was revoked; every host needs it
===================  ============================================================================
"""

from __future__ import annotations

import os
import shlex
import time
from collections.abc import Collection
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Final

import msgspec
from cryptography import x509

from protocol.credentials.certificates import (
    AUTHORITY,
    Credential,
    issue,
    make_authority,
    read_certificate,
    read_credential,
    recognise,
)
from protocol.credentials.holders import Holder, KeyFault, Office, holder_named
from protocol.credentials.verifier import MessageVerifier

VALID_DAYS: Final = 365.0
AUTHORITY_DAYS: Final = 3650.0

REVOKED: Final = "revoked.json"


class KeyFolder:
    """The keys of a team. All methods raise :class:`KeyFault` if a file is missing or damaged, or cannot be written.

    Args:
        path: the path of the folder.
    """

    def __init__(self, path: Path) -> None:
        self.path = path

    def create(self) -> None:
        """Make the folder and an authority. Raises KeyFault if the folder has an authority already."""
        if (self.path / f"{AUTHORITY}.crt").exists():
            raise KeyFault(f"{self.path} has an authority already", f"{self._command('add NAME')} adds to it")
        self._make()
        self._write(AUTHORITY, make_authority(time.time_ns(), AUTHORITY_DAYS))

    def add(self, name: str, days: float = VALID_DAYS, *, office: Office | None = None) -> None:
        """Make a key and a certificate for a name. Its earlier certificates stay valid unless they are revoked.

        Without ``office``, the name keeps the office that it has in this folder. Persons and routers can have any name,
        so the caller has to take their office from the scenario.
        """
        holder = Holder(holder_named(name).name, office or self.office(name))
        self._write(name, issue(self._read(AUTHORITY), holder, time.time_ns(), days))

    def office(self, name: str) -> Office:
        """Return the office in a name's certificate. Without a readable certificate, infer the office from the name."""
        with suppress(KeyFault):
            if (known := recognise(self._certificate(name), self.authority())) is not None:
                return known.holder.office
        return holder_named(name).office

    def revoke(self, name: str) -> None:
        """Make all present certificates of a name void."""
        holder_named(name)
        if not (self.path / f"{name}.crt").exists():
            known = ", ".join(self.names()) or "nobody"
            raise KeyFault(f"{self.path} has no certificate of {name}; it knows {known}")
        self._replace(REVOKED, msgspec.json.encode({**self.revoked(), name: time.time_ns()}), 0o644)

    def revoked(self) -> dict[str, int]:
        """Return name → time of revocation, in nanoseconds since 1970. Certificates made until then are void."""
        try:
            return msgspec.json.decode((self.path / REVOKED).read_bytes(), type=dict[str, int])
        except FileNotFoundError:
            return {}
        except (OSError, msgspec.DecodeError) as problem:
            raise KeyFault(f"{self.path / REVOKED} cannot be read: {problem}") from problem

    def names(self) -> list[str]:
        """Return the names that have a certificate here, valid or not."""
        return sorted(file.stem for file in self.path.glob("*.crt") if file.stem != AUTHORITY)

    def authority(self) -> x509.Certificate:
        """The certificate of the authority."""
        return self._certificate(AUTHORITY)

    def credential(self, name: str, now_s: float) -> Credential:
        """Key and certificate of a name. Raises KeyFault also if they are void at ``now_s``, seconds since 1970."""
        credential = self._read(name)
        if doubt := self.doubt(name, now_s):
            certificate = credential.certificate
            if not certificate.not_valid_before_utc.timestamp() <= now_s <= certificate.not_valid_after_utc.timestamp():
                doubt += f" {describe_clock(now_s)}"
            raise KeyFault(f"{self.path}: {doubt}", f"{self._command(f'add {name}')} makes a new one")
        return credential

    def doubt(self, name: str, now_s: float) -> str:
        """Return the reason why a name's certificate is invalid at a time; empty if it is valid."""
        verifier = MessageVerifier(self.authority())
        verifier.revoked = self.revoked()
        return verifier.doubt(recognise(self._certificate(name), self.authority()), now_s)

    def ends_s(self, name: str) -> float:
        """Return the expiry time of a name's certificate, in seconds since 1970."""
        return self._certificate(name).not_valid_after_utc.timestamp()

    def hand_out(self, names: Collection[str], folder: Path) -> None:
        """Copy the files that the host of these names needs, and no other private key, to another folder."""
        other = KeyFolder(folder)
        other._make()
        other._replace(f"{AUTHORITY}.crt", self._bytes(f"{AUTHORITY}.crt"), 0o644)
        other._replace(REVOKED, msgspec.json.encode(self.revoked()), 0o644)
        for name in names:
            other._write(name, self._read(name))

    def _command(self, words: str) -> str:
        return f"`sightline keys {words} {shlex.quote(str(self.path))}`"

    def _make(self) -> None:
        try:
            self.path.mkdir(parents=True, exist_ok=True)
        except OSError as problem:
            raise KeyFault(f"{self.path} cannot be made ({problem.strerror})") from problem

    def _read(self, name: str) -> Credential:
        file = self.path / f"{name}.key"
        certificate = self._bytes(f"{name}.crt")
        key = self._bytes(file.name)
        try:
            return read_credential(certificate, key)
        except KeyFault as fault:
            raise KeyFault(f"{file} {fault}") from fault

    def _certificate(self, name: str) -> x509.Certificate:
        file = f"{name}.crt"
        pem = self._bytes(file)
        try:
            return read_certificate(pem)
        except KeyFault as fault:
            raise KeyFault(f"{self.path / file} {fault}") from fault

    def _bytes(self, file: str) -> bytes:
        try:
            return (self.path / file).read_bytes()
        except FileNotFoundError as problem:
            name = file.partition(".")[0]
            remedy = "init" if name == AUTHORITY else f"add {name}"
            raise KeyFault(f"there is no {self.path / file}", f"{self._command(remedy)} makes it") from problem
        except OSError as problem:
            raise KeyFault(f"{self.path / file} cannot be read ({problem.strerror})") from problem

    def _write(self, name: str, credential: Credential) -> None:
        self._replace(f"{name}.key", credential.key_pem(), 0o600)
        self._replace(f"{name}.crt", credential.certificate_pem(), 0o644)

    def _replace(self, file: str, content: bytes, mode: int) -> None:
        """Write a file atomically. The file never has wider permissions than ``mode``."""
        new = self.path / f".{file}.new"
        try:
            new.unlink(missing_ok=True)
            with os.fdopen(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode), "wb") as opened:
                opened.write(content)
            new.replace(self.path / file)
        except OSError as problem:
            raise KeyFault(f"{self.path / file} cannot be written ({problem.strerror})") from problem


def describe_clock(now_s: float) -> str:
    """A remark for a certificate that is void by this host's clock, which shows ``now_s``, seconds since 1970."""
    return f"(this host's clock says {as_day(now_s)}; if that is wrong, set it with `sudo date -s YYYY-MM-DD`)"


def as_day(time_s: float) -> str:
    """The day of a time in seconds since 1970, UTC."""
    return f"{datetime.fromtimestamp(time_s, UTC):%Y-%m-%d}"
