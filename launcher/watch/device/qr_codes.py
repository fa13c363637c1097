"""Prints the QR codes by which a phone joins the hotspot, and opens the person's page.

Both codes hold a secret. So they go to the terminal of the person's computer, and into no file and no message.
"""

from __future__ import annotations

import io
from typing import Final

import segno
from rich.console import Console
from segno.helpers import make_wifi_data

from launcher.terminal import out, tell

_COLOURS: Final = "#ffffff on #000000"
"""White on black, because the characters draw the code's light squares. Not every phone reads the negative that a light
terminal would show."""


def print_code(text: str, console: Console = out) -> None:
    """Print a text as a QR code, with two rows of modules in each line."""
    if not console.encoding.startswith("utf"):
        tell("A QR code needs a terminal with UTF-8; set LANG=C.UTF-8, or type the line above into the phone.", console)
        return

    drawn = io.StringIO()
    segno.make_qr(text, encoding="utf-8").terminal(drawn, compact=True)
    for line in drawn.getvalue().splitlines():
        tell(line, console, _COLOURS)


def print_hotspot_code(name: str, password: str, console: Console = out) -> None:
    """Print the QR code by which a phone's camera joins a Wi-Fi network with WPA2."""
    print_code(make_wifi_data(name, password, "WPA"), console)
