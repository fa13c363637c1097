"""Finding a UDP socket while other threads of the process open and close descriptors."""

import os
import socket

import pytest

from protocol.buses import udp_sockets

CLOSED = 1_000_000
"""No open descriptor has this number."""


@pytest.mark.parametrize("race", ["a copy is closed", "a number is used again"])
def test_the_socket_is_found_although_the_list_of_descriptors_is_out_of_date(monkeypatch, race):
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as listener, listener.dup() as copy:
        listener.bind(("127.0.0.1", 0))
        name = udp_sockets.open_sockets()[listener.fileno()]
        stale = {CLOSED: name} if race == "a copy is closed" else {copy.fileno(): "socket:[0]"}
        monkeypatch.setattr(udp_sockets, "open_sockets", lambda: {listener.fileno(): name, **stale})

        found = udp_sockets.find_socket(f"udp/127.0.0.1:{listener.getsockname()[1]}", earlier=())

        assert found is not None
        with found:
            assert os.path.sameopenfile(found.fileno(), listener.fileno())
