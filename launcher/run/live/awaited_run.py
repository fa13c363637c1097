"""Finds a run for a viewer, and waits for the run if the viewer was started first."""

from __future__ import annotations

import errno
import socket
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Final

from launcher.describe.scenario_file.run_folder import RUNS, RunFolder
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.fault_order import CONTROL, shortened

LOOK_S: Final = 0.2
"""Time between two searches for the run."""


def await_run(run: str | None, announce: Callable[[str], None]) -> RunFolder:
    """Wait until the run with this folder or name exists. Without a name, wait until the latest run is live."""
    if (folder := _find(run)) is None:
        awaited = (
            f"a run to start in {RUNS.absolute()}" if run is None else f"the run '{run}', which does not exist yet"
        )
        announce(f"Waiting for {awaited}. Ctrl-C ends it.")
    while folder is None:
        folder = _find(run)
        time.sleep(LOOK_S)  # also after the run is found, because the launcher may still be writing its files
    return folder


def _find(run: str | None) -> RunFolder | None:
    with suppress(ScenarioFault):
        folder = RunFolder(RunFolder.find(run).path.resolve())
        if run is not None or not (folder.recording.exists() or _was_killed(folder)):
            return folder
    return None


def _was_killed(folder: RunFolder) -> bool:
    """Whether the launcher has left its socket behind."""
    with shortened(folder.path) as short, socket.socket(socket.AF_UNIX) as connection:
        connection.setblocking(False)
        return connection.connect_ex(str(short / CONTROL)) == errno.ECONNREFUSED
