"""Starts the process of a peer, by fork or from scratch, and notices its end. Linux.

A launcher that has checked a scenario has imported almost everything that a peer needs. It has also loaded the compiled
kernels, and built the planners. Forks inherit all this work, whereas a process from scratch needs two seconds to repeat
it.

A fork is safe only while the launcher runs no event loop, bus, recording or thread of its own. (The idle threads that
rerun and pyarrow start on import handle forks themselves.) Later peers are forked by a server that runs none of these
(:mod:`launcher.run.live.fork_server`). Without that server, later peers start from scratch. A launcher that has loaded
a user's code forks no peer itself (:mod:`launcher.run.live.clean_server`).
"""

from __future__ import annotations

import asyncio
import os
import sys
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, NoReturn

from agents.core.scenario_modules import path_environment
from agents.peer import runtime

if TYPE_CHECKING:
    from agents.peer.composition import Casting

_LOOK_S = 0.05
"""Polling period for the end of a process, where the system gives no notification."""

_ENVIRONMENT = {"OPENBLAS_NUM_THREADS": "1", "OMP_NUM_THREADS": "1"}
"""Settings for one thread in each process, unless the user sets these variables. A team already has a process for each
peer."""


def fork_peer(arguments: list[str], log: Path, casting: Casting | None) -> int:
    """Fork a peer into a session of its own, and return its process id. The peer's output goes only to the log.

    Args:
        arguments: the arguments of :func:`agents.peer.runtime.main`.
        log: the file to which the output is appended.
        casting: the factory of peers, with everything that the launcher has built; None on a router's host.
    """
    sys.stdout.flush()
    sys.stderr.flush()
    pid = os.fork()
    if pid == 0:
        be_peer(arguments, log, casting)
    return pid


def be_peer(arguments: list[str], log: Path, casting: Casting | None) -> NoReturn:
    """Run a peer until it ends, in a process that has just been forked. The arguments are as for :func:`fork_peer`."""
    try:
        leave_launcher(log)
        runtime.main(arguments, casting)
    finally:
        os._exit(1)  # whatever happens, this is not the launcher any more


def leave_launcher(log: Path) -> None:
    """Begin a session, and write to the log instead of the launcher's terminal."""
    os.setsid()
    for path, flags, descriptors in (
        (os.devnull, os.O_RDONLY, (0,)),
        (str(log), os.O_WRONLY | os.O_APPEND | os.O_CREAT, (1, 2)),
    ):
        opened = os.open(path, flags, 0o644)
        for descriptor in descriptors:
            os.dup2(opened, descriptor)
        os.close(opened)


def spawn(command: list[str], log: Path) -> int:
    """Start a program in a session of its own, and return its process id. Its output goes only to the log."""
    start = partial(
        os.posix_spawn,
        command[0],
        command,
        _ENVIRONMENT | path_environment(),
        file_actions=[
            (os.POSIX_SPAWN_OPEN, 0, os.devnull, os.O_RDONLY, 0),
            (os.POSIX_SPAWN_OPEN, 1, str(log), os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644),
            (os.POSIX_SPAWN_DUP2, 1, 2),
        ],
    )
    try:
        return start(setsid=True)
    except NotImplementedError:  # as in conda's Python; a new process group also keeps the terminal's signals away
        return start(setpgroup=0)


async def wait_for_end(pid: int) -> int:
    """Wait for a child process, and return its exit status. A negative status is minus the number of a signal."""
    loop = asyncio.get_running_loop()
    ended = asyncio.Event()
    try:
        descriptor = os.pidfd_open(pid)
    except (AttributeError, OSError):  # pidfd_open is missing in conda's Python, and before Linux 5.3
        while (found := os.waitpid(pid, os.WNOHANG))[0] == 0:
            await asyncio.sleep(_LOOK_S)
        return os.waitstatus_to_exitcode(found[1])
    loop.add_reader(descriptor, ended.set)
    try:
        await ended.wait()
    finally:
        loop.remove_reader(descriptor)
        os.close(descriptor)
    return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
