"""Makes a team's keys, and waits for its sessions."""

from __future__ import annotations

import time
from collections.abc import Callable
from pathlib import Path

from protocol.credentials.key_folder import KeyFolder

PATIENCE_S = 20.0


def wait_for(holds: Callable[[], object], what: object) -> None:
    until_s = time.monotonic() + PATIENCE_S
    while not holds():
        assert time.monotonic() < until_s, what
        time.sleep(0.01)


def keys_in(path: Path, *names: str, days: float = 1.0) -> KeyFolder:
    folder = KeyFolder(path)
    folder.create()
    for name in names:
        folder.add(name, days)
    return folder
