"""Access control for a page's server. The server admits only its own pages, and only if the user knows the address.

The address contains a secret. A request must also name this server by the server's own address, and a page of another
origin is refused. Browsers truthfully report the origin of a page that opens a WebSocket. So no other page in the
operator's browser can read the mission or give orders, even if that page's domain name resolves to this machine's
address.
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
    """The address at which the server of a page listens, and the secret that admits a request."""

    host: str = LOOPBACK
    """An IP address of this machine."""
    port: int
    secret: str
    names: tuple[str, ...] = ()
    """This machine's names in the user's own certificate; empty without such a certificate. ``address`` uses the first
    name."""

    @property
    def exposed(self) -> bool:
        """Whether other machines can reach the server. If so, the traffic is encrypted."""
        return not ip_address(self.host).is_loopback

    @property
    def address(self) -> str:
        """The URL for the browser."""
        return f"{self._scheme}://{_in_address((*self.names, self.host)[0])}:{self.port}/{self.secret}/"

    def admit(self, path: str, headers: Mapping[str, str]) -> str | None:
        """Return the part of the path after the secret; None if the request is to be refused."""
        secret, slash, inside = path[1:].partition("/")
        if not slash or not hmac.compare_digest(secret.encode(), self.secret.encode()):
            return None
        named = headers.get("Host", "")  # with a tunnel, the request's port may differ from the server's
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
        port: the port to listen on. With None, a free port is chosen.
        note: a file that stores the address, so that a restarted server keeps the address. With None, the address is
            new.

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
    """Whether an IP address belongs to this machine."""
    try:
        _listen(host, 0).close()
    except OSError:
        return False
    return True


def _listen(host: str, port: int) -> socket.socket:
    family = socket.AF_INET6 if ip_address(host).version == 6 else socket.AF_INET
    # asyncio turns off Nagle's algorithm only if the protocol is named. That algorithm would delay voice.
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
