"""Opens a console in the user's browser."""

from __future__ import annotations

import os
import shutil
import subprocess

from launcher.terminal import tell


def open_browser(address: str, *, wanted: bool = True, label: str = "Console") -> None:
    """Print an address behind a label, and open it if there is a display."""
    tell(f"{label:<10} {address}")
    opener = shutil.which("xdg-open")
    if wanted and opener and (os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY")):
        subprocess.Popen(
            [opener, address],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
        )
