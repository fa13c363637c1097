"""Ends a program and all its children when the program's parent process ends. Linux."""

import contextlib
import fcntl
import os
import signal


def tie_group(leader: int, held: int) -> None:
    """Make the kernel kill a process group when a pipe's writing end closes. This works even if the writer is killed.

    ``held`` is the pipe's reading end, which the group's leader has inherited.
    """
    with contextlib.suppress(ProcessLookupError):
        fcntl.fcntl(held, fcntl.F_SETOWN, -leader)
        fcntl.fcntl(held, fcntl.F_SETSIG, signal.SIGKILL)
        fcntl.fcntl(held, fcntl.F_SETFL, os.O_ASYNC)
