"""Shows a source to the user of this terminal."""

from __future__ import annotations

import ssl
from pathlib import Path
from typing import TYPE_CHECKING

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.terminal import tell_wrapped
from launcher.watch.console.browser import open_browser
from launcher.watch.console.door import LOOPBACK, Door, open_door
from launcher.watch.console.serving import serve_until_told
from launcher.watch.console.source import Source

if TYPE_CHECKING:
    from launcher.watch.console.talk import Talk


def show(
    source: Source,
    *,
    host: str = LOOPBACK,
    port: int | None = None,
    note: Path | None = None,
    browser: bool = True,
    talk: Talk | None = None,
) -> None:
    """Print the address of a page that shows a source, and serve it until Ctrl-C.

    Args:
        source: the source to show. It is closed in the end.
        host: IP address to listen on. The caller has to check whether other machines may see the page.
        port: the port to listen on. With None, a free port is chosen.
        note: a file that stores the address (:func:`~launcher.watch.console.door.open_door`).
        browser: whether to open the page where there is a display.
        talk: joins the page to the base station.

    Raises:
        ScenarioFault: the port is taken, or the address does not belong to this machine.
    """
    try:
        door, listener = open_door(host, port, note)
    except ScenarioFault:
        source.close()
        raise
    protection, fingerprint = protect(door)
    tell_fingerprint(fingerprint)
    with listener:
        open_browser(door.address, wanted=browser)
        serve_until_told(source, door, listener, protection=protection, talk=talk)


def protect(door: Door, keep: Path | None = None) -> tuple[ssl.SSLContext | None, str]:
    """Return the TLS context for a door, and the certificate's fingerprint.

    On the loopback interface, return None and an empty text.

    Args:
        door: where the server listens.
        keep: as for :func:`~protocol.credentials.web_certificate.protect_page`.
    """
    if not door.exposed:
        return None, ""
    from protocol.credentials.web_certificate import protect_page  # its library takes a while to load

    return protect_page(door.host, keep)


def tell_fingerprint(fingerprint: str) -> None:
    """Print how to recognise the page's certificate, if it has one."""
    if fingerprint:
        text = f"Browsers warn about the page's certificate. Continue if its fingerprint (SHA-256) is {fingerprint}"
        tell_wrapped(text)
