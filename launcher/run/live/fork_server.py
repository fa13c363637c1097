"""A process that forks peers for a running launcher, with everything imported and built. Linux.

Once its team runs, a launcher has threads, a bus and an event loop, and must not fork. So it forks this server
beforehand. The server does nothing but fork peers on request. A restarted peer therefore begins as quickly as the first
peers, and does not spend two seconds on imports.

Each peer is forked by an intermediate process that ends at once. The launcher adopts the orphaned peer
(``PR_SET_CHILD_SUBREAPER``), and can wait for it as for any child. The peer dies when the launcher dies. The launcher
asks for a peer in one packet. The peer answers with its process id once it is tied to the launcher.
"""

from __future__ import annotations

import contextlib
import ctypes
import os
import pickle
import signal
import socket
import time
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final, NoReturn, TypeAlias

from agents.peer.runtime import call_oneself, tie_to
from launcher.run.live.processes import be_peer, leave_launcher

if TYPE_CHECKING:
    from agents.peer.composition import Casting

NAME: Final = "sightline-forks"
"""Name of the process in ``ps``; the kernel keeps 15 characters."""

ANSWER_WITHIN_S: Final = 3.0
"""Longest wait for a fork. It takes milliseconds, but on a busy machine the server has to wait for its turn."""

MOST_BYTES: Final = 65536
"""The greatest length of a packet."""

Task: TypeAlias = Callable[["Casting | None"], object]
"""The function that a fork calls with the team's factory of peers. It is sent by pickle."""

_PR_SET_CHILD_SUBREAPER = 36
_MOST_DESCRIPTORS = 2
_ADOPTION_POLL_S = 5e-4


class ServerGone(Exception):
    """The fork server has ended or does not answer, and has not forked."""


class ForkServer:
    """The launcher's handle of the server. Create it after forking the first peers, so that no peer inherits it.

    Args:
        casting: the factory of all peers; None on a router's host.

    Raises:
        OSError: the launcher cannot adopt peers, or the system has no process left.
    """

    def __init__(self, casting: Casting | None) -> None:
        libc = ctypes.CDLL(None, use_errno=True)
        if libc.prctl(_PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0:
            raise OSError(ctypes.get_errno(), "the launcher cannot adopt processes")

        self._socket, theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        with theirs:
            self.pid = self._start(theirs, casting)
        self._socket.settimeout(ANSWER_WITHIN_S)

    def fork_peer(self, arguments: list[str], log: Path) -> int:
        """Fork a peer; see :func:`.processes.fork_peer`. Returns and raises as :meth:`fork`."""
        return self.fork(partial(be_peer, arguments, log))

    def fork(self, task: Task) -> int:
        """Fork a child of this process for a task. Return its process id.

        Raises:
            ServerGone: the server is closed; start peers in another way from now on.
        """
        return self._request(task, [])

    def _start(self, theirs: socket.socket, casting: Casting | None) -> int:
        """Start the server, and return its process id."""
        launcher = os.getpid()
        if pid := os.fork():
            return pid
        try:
            self._socket.close()
            leave_launcher(Path(os.devnull))
            serve_forks(theirs, launcher, lambda: casting)
        finally:
            os._exit(1)  # whatever happens, this is not the launcher any more

    def _request(self, task: Callable[..., object], descriptors: Sequence[int]) -> int:
        """As :meth:`fork`. The task's arguments are the factory and its own copies of the file descriptors."""
        answer = b""
        with contextlib.suppress(OSError):  # includes a timeout
            socket.send_fds(self._socket, [pickle.dumps(task)], descriptors)
            answer = self._socket.recv(MOST_BYTES)
        if not answer:
            with contextlib.suppress(OSError):
                self._socket.shutdown(socket.SHUT_RDWR)  # a late peer cannot answer any more, and ends
                answer = self._socket.recv(MOST_BYTES)
        if not answer:
            self.close()
            raise ServerGone
        return int(answer)

    def close(self) -> None:
        """End the server. The peers keep running."""
        if self._socket.fileno() < 0:
            return
        self._socket.close()
        os.kill(self.pid, signal.SIGKILL)  # the process is not reaped yet, so its id is still valid
        os.waitpid(self.pid, 0)


def serve_forks(asked: socket.socket, launcher: int, prepare: Callable[[], Casting | None]) -> None:
    """Run the server: get the factory, and fork until the launcher is gone or a fork fails."""
    tie_to(launcher)
    call_oneself(NAME)
    casting = prepare()

    while True:
        packet, descriptors, _, _ = socket.recv_fds(asked, MOST_BYTES, _MOST_DESCRIPTORS)
        if not packet:
            return

        task = partial(pickle.loads(packet), casting, *descriptors)
        if (intermediate := os.fork()) == 0:
            _fork_orphan(task, asked, launcher)
        for descriptor in descriptors:
            os.close(descriptor)
        if os.waitstatus_to_exitcode(os.waitpid(intermediate, 0)[1]) != 0:
            return


def _fork_orphan(task: Callable[[], object], asked: socket.socket, launcher: int) -> NoReturn:
    """Fork a process for a task, and end, so that the launcher adopts that process."""
    parent = os.getpid()
    try:
        if os.fork():
            os._exit(0)
        while os.getppid() == parent:
            time.sleep(_ADOPTION_POLL_S)

        # Tie only after the adoption. Otherwise the end of the intermediate parent would kill this process.
        tie_to(launcher)
        asked.send(str(os.getpid()).encode())
        asked.close()
        task()
    finally:
        os._exit(1)  # whatever happens, this is not the server any more
