"""A process beside a launcher: it leaves the processors to the peers, and ends with its launcher."""

from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from agents.runtime import call_oneself
from launcher.scenario_file.run_folder import RunFolder

BEHIND: Final = 5
"""Niceness: peers go first, and yet the operator sees what happens on a busy machine."""

END_WITHIN_S: Final = 3.0

LAUNCHER: Final = "SIGHTLINE_LAUNCHER"
"""Environment variable with the launcher's process id: it may be gone before its companion can ask for its parent."""


class Companion:
    """The present process as a companion of the one that started it.

    Args:
        name: that ``ps`` and ``top`` show.
    """

    def __init__(self, name: str) -> None:
        self._launcher = int(os.environ[LAUNCHER])
        call_oneself(name)
        os.nice(BEHIND)
        if os.getsid(0) == os.getpid():  # many systems share processors between sessions first
            with contextlib.suppress(OSError):
                Path("/proc/self/autogroup").write_text(str(BEHIND), encoding="ascii")

    def is_alone(self) -> bool:
        """Whether its launcher is gone."""
        return os.getppid() != self._launcher


@contextlib.contextmanager
def companion(
    module: str, folder: RunFolder, *words: str, descriptors: tuple[int, ...] = (), log_name: str = ""
) -> Iterator[None]:
    """Run a module beside this process until the block ends.

    Args:
        module: is told the run's folder and the words.
        folder: of the run; what the module prints goes to a log there.
        words: further arguments.
        descriptors: open files that it inherits.
        log_name: of its log, without the ending; empty: the last part of the module's name.
    """
    with (folder.path / "logs" / f"{log_name or module.rpartition('.')[2]}.log").open("ab") as log:
        process = subprocess.Popen(
            [sys.executable, "-m", module, str(folder.path), *words],
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            pass_fds=descriptors,
            start_new_session=True,  # Ctrl-C is for the launcher, which ends it
            env={**os.environ, "OPENBLAS_NUM_THREADS": "1", LAUNCHER: str(os.getpid())},
        )
    try:
        yield
    finally:
        process.send_signal(signal.SIGTERM)
        try:
            process.wait(END_WITHIN_S)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()
