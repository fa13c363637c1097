"""Finds the UDP sockets of zenoh's sessions through Linux's ``/proc``, because zenoh gives no access to them.

:mod:`protocol.buses.listener` says why the sockets are needed.
"""

from __future__ import annotations

import os
import socket
from collections.abc import Collection
from contextlib import suppress
from typing import Final

CLOSE: Final = b"\x03\x00"
"""zenoh's transport message Close, with the generic reason."""


def open_sockets() -> dict[int, str]:
    """File descriptor → Linux's name of the socket, for each socket of this process."""
    targets = {}
    for descriptor in os.listdir("/proc/self/fd"):  # noqa: PTH208
        with suppress(OSError):  # another thread has closed it
            targets[int(descriptor)] = os.readlink(f"/proc/self/fd/{descriptor}")  # noqa: PTH115
    return {descriptor: name for descriptor, name in targets.items() if name.startswith("socket:")}


def find_socket(endpoint: str, earlier: Collection[str], *, is_client: bool = False) -> socket.socket | None:
    """A second descriptor of the UDP socket that zenoh has just opened; None unless exactly one socket fits.

    Args:
        endpoint: ``PROTOCOL/HOST:PORT``, at whose port the socket listens.
        earlier: the names from :func:`open_sockets` before the session was opened.
        is_client: whether the socket is connected to that port, and does not listen there.
    """
    port = int(endpoint.partition("?")[0].partition("#")[0].rpartition(":")[2])
    descriptors = [descriptor for descriptor, name in open_sockets().items() if name not in earlier]

    # Other threads close descriptors and reuse their numbers, so all are tried, and the inode tells sockets apart.
    fitting: dict[int, socket.socket] = {}
    for descriptor in descriptors:
        # The descriptor may be closed by now, and a listener's socket has no peer.
        with suppress(OSError), socket.socket(fileno=os.dup(descriptor)) as found:
            inode = os.fstat(found.fileno()).st_ino
            is_udp = found.type == socket.SOCK_DGRAM and found.family in (socket.AF_INET, socket.AF_INET6)
            if not is_udp or inode in fitting:
                continue
            if (found.getpeername() if is_client else found.getsockname())[1] == port:
                found.setblocking(False)
                fitting[inode] = found.dup()

    if len(fitting) == 1:
        return fitting.popitem()[1]
    for found in fitting.values():
        found.close()
    return None


def free_port(shared: socket.socket) -> None:
    """Close a listener's socket that zenoh holds too. zenoh's descriptor then leads to an unbound socket."""
    sockets = open_sockets()
    with shared, socket.socket(shared.family, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK) as unbound:
        for descriptor, name in sockets.items():
            if name == sockets[shared.fileno()]:
                os.dup2(unbound.fileno(), descriptor, inheritable=False)


def hang_up(shared: socket.socket) -> None:
    """Send the listener a single Close for a client's session, and close this descriptor of the client's socket.

    The socket is first connected to itself, so nothing that zenoh sends later reaches the listener.
    """
    with shared, suppress(OSError):  # the listener's lease then ends the session, as if the datagram were lost
        listener = shared.getpeername()
        shared.connect(shared.getsockname())
        shared.sendto(CLOSE, listener)
