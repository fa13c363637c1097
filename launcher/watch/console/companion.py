"""Companions: processes that run beside a launcher at a lower priority than the peers, and end with the launcher."""

from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Final

from agents.peer.runtime import call_oneself
from launcher.describe.scenario_file.run_folder import RunFolder

NICENESS: Final = 5
"""A companion's niceness. The peers get the processor first, but the operator can still follow the mission on a busy
machine."""

END_WITHIN_S: Final = 3.0

RESTART_WAITS_S: Final = (0.25, 30.0)
"""Least and greatest wait before a companion is restarted. The wait doubles while the companion keeps ending soon after
its start."""

LAUNCHER: Final = "SIGHTLINE_LAUNCHER"
"""Environment variable with the launcher's process id. The launcher may be gone before its companion can look up its
parent."""


class Companion:
    """The present process as a companion of the one that started it.

    Args:
        name: the process name that ``ps`` and ``top`` show.
    """

    def __init__(self, name: str) -> None:
        self._launcher = int(os.environ[LAUNCHER])
        call_oneself(name)
        os.nice(NICENESS)
        if os.getsid(0) == os.getpid():  # many systems schedule by session before they look at niceness
            with contextlib.suppress(OSError):
                Path("/proc/self/autogroup").write_text(str(NICENESS), encoding="ascii")

    def is_alone(self) -> bool:
        """Whether the companion's launcher is gone."""
        return os.getppid() != self._launcher


@contextlib.contextmanager
def companion(
    module: str,
    folder: RunFolder,
    *words: str,
    descriptors: tuple[int, ...] = (),
    log_name: str = "",
    environment: Mapping[str, str] | None = None,
    revived: Callable[[int], None] | None = None,
) -> Iterator[None]:
    """Run a module beside this process until the block ends.

    Args:
        module: the module to run. Its arguments are the run's folder and ``words``.
        folder: the folder of the run. The module's output goes to a log there.
        words: further arguments.
        descriptors: open files that the new process inherits.
        log_name: the log's name without its suffix. The default is the last part of the module's name.
        environment: further environment variables for the new process.
        revived: if it is given, a process that ends is restarted, and ``revived`` is called with its exit status from
            another thread. The descriptors must then stay open.
    """

    def start() -> subprocess.Popen[bytes]:
        with (folder.path / "logs" / f"{log_name or module.rpartition('.')[2]}.log").open("ab") as log:
            return subprocess.Popen(
                [sys.executable, "-m", module, str(folder.path), *words],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                pass_fds=descriptors,
                start_new_session=True,  # Ctrl-C reaches only the launcher, which then ends its companions
                env={**os.environ, **(environment or {}), "OPENBLAS_NUM_THREADS": "1", LAUNCHER: str(os.getpid())},
            )

    process = start()
    over = threading.Event()

    def revive(tell: Callable[[int], None]) -> None:
        nonlocal process
        pause_s = 0.0
        started_s = time.monotonic()
        while not over.wait(RESTART_WAITS_S[0]):
            if (status := process.poll()) is not None:
                tell(status)
                pause_s = pause_s if time.monotonic() < started_s + RESTART_WAITS_S[1] else 0.0
                if over.wait(pause_s):
                    return
                with contextlib.suppress(OSError):  # after a lack of memory, for example, the next round tries again
                    process = start()
                pause_s = min(max(2.0 * pause_s, RESTART_WAITS_S[0]), RESTART_WAITS_S[1])
                started_s = time.monotonic()

    watch = None if revived is None else threading.Thread(target=revive, args=(revived,), name=module, daemon=True)
    if watch is not None:
        watch.start()
    try:
        yield
    finally:
        over.set()
        if watch is not None:
            watch.join()
        process.send_signal(signal.SIGTERM)
        try:
            process.wait(END_WITHIN_S)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()
