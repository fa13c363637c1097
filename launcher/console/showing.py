"""Shows a source to the user of this terminal."""

from __future__ import annotations

from pathlib import Path

from launcher.console.browser import open_browser
from launcher.console.door import LOOPBACK, open_door
from launcher.console.serving import serve_until_told
from launcher.console.source import Source
from launcher.scenario_file.scenario import ScenarioFault
from launcher.terminal import tell


def show(
    source: Source, *, host: str = LOOPBACK, port: int | None = None, note: Path | None = None, browser: bool = True
) -> None:
    """Print the address of a page that shows a source, and serve it until Ctrl-C.

    Args:
        source: is shown, and closed in the end.
        host: IP address to listen on. Who may see the page from elsewhere, is for the caller to check.
        port: to listen on; None: a free one.
        note: file that keeps the address (:func:`~launcher.console.door.open_door`).
        browser: whether to open the page where there is a display.

    Raises:
        ScenarioFault: the port is taken, or the address is none of this machine.
    """
    try:
        door, listener = open_door(host, port, note)
    except ScenarioFault:
        source.close()
        raise
    protection = None
    if door.exposed:
        from protocol.credentials.web_certificate import protect_page  # its library takes a while to load

        protection, fingerprint = protect_page(door.host)
        tell(f"Browsers warn about the console's certificate. Continue if its fingerprint (SHA-256) is {fingerprint}")
    with listener:
        open_browser(door.address, wanted=browser)
        serve_until_told(source, door, listener, protection=protection)
