"""Who is let in: a page that this server gave out itself, to somebody who was told its address.

The address holds a secret. Besides, a request must call this server by its address, and a page from elsewhere is turned
away: browsers say truthfully where a page that opens a WebSocket has come from. So no other page that is open in the
operator's browser can read the mission or give orders, whatever name its makers have given to this machine's address.
"""

from __future__ import annotations

import contextlib
import hmac
import os
import re
import secrets
import socket
from collections.abc import Mapping
from ipaddress import ip_address
from pathlib import Path
from typing import Final

import msgspec

from launcher.describe.scenario_file.scenario import ScenarioFault

LOOPBACK: Final = "127.0.0.1"


class Door(msgspec.Struct, frozen=True, kw_only=True):
    """Where the server of a page listens."""

    host: str = LOOPBACK
    """An IP address of this machine."""
    port: int
    secret: str
    names: tuple[str, ...] = ()
    """What the user's own certificate calls this machine; the address has the first. Empty: there is none."""

    @property
    def exposed(self) -> bool:
        """Whether other machines can reach it; what is said is encrypted then."""
        return not ip_address(self.host).is_loopback

    @property
    def address(self) -> str:
        """For the browser."""
        return f"{self._scheme}://{_in_address((*self.names, self.host)[0])}:{self.port}/{self.secret}/"

    def admit(self, path: str, headers: Mapping[str, str]) -> str | None:
        """The path behind the secret; None if the request is to be refused."""
        secret, slash, inside = path[1:].partition("/")
        if not slash or not hmac.compare_digest(secret.encode(), self.secret.encode()):
            return None
        named = headers.get("Host", "")  # its port may be another one: that of a tunnel
        # Browsers leave the port out if it is 80 or 443.
        if re.sub(r":[0-9]+\Z", "", named).lower() not in map(_in_address, (self.host, "localhost", *self.names)):
            return None
        own = f"{self._scheme}://{named}"
        return inside.partition("?")[0] if headers.get("Origin", own) == own else None

    @property
    def _scheme(self) -> str:
        return "https" if self.exposed or self.names else "http"


def open_door(host: str = LOOPBACK, port: int | None = None, note: Path | None = None) -> tuple[Door, socket.socket]:
    """Listen on an address and a port.

    Args:
        host: IP address of this machine.
        port: to listen on; None: a free one.
        note: file that keeps the address, so that a server that is started again has the same; None: it is new.

    Raises:
        ScenarioFault: there is no such address, or the port is taken.
    """
    if note is not None:
        with contextlib.suppress(OSError, msgspec.DecodeError):
            known = msgspec.json.decode(note.read_bytes(), type=Door)
            if known.host == host and port in (None, known.port):
                return known, _listen(known.host, known.port)
    try:
        listener = _listen(host, port or 0)
    except (OSError, ValueError) as problem:
        why = problem.strerror if isinstance(problem, OSError) else "not an IP address"
        raise ScenarioFault(
            f"the page cannot listen on {host}{f':{port}' if port else ''} ({why}); choose another address or port"
        ) from problem
    door = Door(host=host, port=listener.getsockname()[1], secret=secrets.token_urlsafe(24))
    if note is not None:
        with contextlib.suppress(OSError), os.fdopen(os.open(note, os.O_WRONLY | os.O_CREAT, 0o600), "wb") as file:
            file.truncate()
            file.write(msgspec.json.encode(door))
    return door, listener


def is_own_address(host: str) -> bool:
    """Whether an IP address is one of this machine."""
    try:
        _listen(host, 0).close()
    except OSError:
        return False
    return True


def _listen(host: str, port: int) -> socket.socket:
    family = socket.AF_INET6 if ip_address(host).version == 6 else socket.AF_INET
    # Only if the protocol is named does asyncio turn off Nagle's algorithm, which would hold voice back.
    listener = socket.socket(family, socket.SOCK_STREAM, socket.IPPROTO_TCP)
    try:
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # closed connections do not count
        listener.bind((host, port))
        listener.listen()
    except OSError:
        listener.close()
        raise
    return listener


def _in_address(host: str) -> str:
    return f"[{host}]" if ":" in host else host
