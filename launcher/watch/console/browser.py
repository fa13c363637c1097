"""Opens a console in the user's browser."""

from __future__ import annotations

import atexit
import contextlib
import html
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

from launcher.terminal import tell


def open_browser(address: str, *, wanted: bool = True, label: str = "Console") -> None:
    """Print an address behind a label, and open it if there is a display.

    The address holds a secret, and every local user can read a program's arguments. So the browser gets a private file.
    """
    tell(f"{label:<10} {address}")
    opener = shutil.which("xdg-open")
    if wanted and opener and (os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY")):
        with contextlib.suppress(OSError):  # the printed address still works
            subprocess.Popen(
                [opener, _write_redirect(address).as_uri()],
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                stderr=subprocess.DEVNULL,
                start_new_session=True,
            )


def _write_redirect(address: str) -> Path:
    """Write a page that leads to an address. Only this user can read it, and it is removed when this process ends."""
    # Ubuntu's browsers are snaps, which can read neither /tmp nor hidden folders.
    handle, name = tempfile.mkstemp(prefix="sightline-", suffix=".html", dir=Path.home())
    page = Path(name)
    atexit.register(page.unlink, missing_ok=True)

    target = html.escape(address)
    with os.fdopen(handle, "w", encoding="utf-8") as file:
        file.write(f'<!doctype html><meta charset="utf-8"><meta http-equiv="refresh" content="0; url={target}">')
        file.write(f'<title>Sightline</title><a href="{target}">Open Sightline</a>\n')
    return page
