"""Connects a program that watches a running team, without filling the team's radio."""

from __future__ import annotations

import socket
import threading
import time
from collections.abc import Callable, Collection, Sequence
from functools import partial
from typing import TYPE_CHECKING, Final

from agents.mission import Mission
from launcher.run.hosts.places import address_of
from protocol.buses.bus import Bus, BusEvent, Deliver, PeerAppeared, PeerVanished
from protocol.buses.zenoh_bus import ZenohBus

if TYPE_CHECKING:
    from protocol.credentials.identity import Identity

PATIENCE_S: Final = 2.0
"""Time for which the base station must be unreachable before another peer is dialled instead."""

LOOK_S: Final = 0.5
"""Time between two checks of the link, and the timeout of a test connection."""


def watch_team(mission: Mission, name: str, deliver: Deliver, kinds: Collection[str], identity: Identity | None) -> Bus:
    """Join a team as an operator. On several hosts only one peer is dialled, since each link would load the radio.

    On one host each peer is dialled directly, so no peer has to repeat the messages of others. All partitions of the
    team then stay in view.

    Args:
        mission: the mission of the running team.
        name: the operator's name.
        deliver: is called from other threads with each event.
        kinds: the kinds of messages to receive.
        identity: the operator's identity, if the team has credentials.
    """
    join = partial(ZenohBus.open, mission.team, name, None, operator=True, kinds=kinds, identity=identity)
    if not mission.meeting:
        return join(mission.endpoints, deliver, echoes=not mission.is_relayed)
    return OnePeerBus(join, [entry.endpoint for entry in (mission.base_station, *mission.robots)], deliver)


def listens(endpoint: str, within_s: float) -> bool:
    """Whether somebody accepts connections at ``tcp/HOST:PORT``."""
    try:
        with socket.create_connection(address_of(endpoint), timeout=within_s):
            return True
    except (OSError, ValueError):
        return False


class _Line:
    """A bus to one peer, with the time since which its link is down."""

    def __init__(self, join: Callable[[Sequence[str], Deliver], Bus], endpoint: str, deliver: Deliver) -> None:
        self.down_s: float | None = time.monotonic()
        self._deliver = deliver
        self._peer = ""
        self.bus = join([endpoint], self._note)

    def is_lost(self) -> bool:
        return self.down_s is not None and time.monotonic() > self.down_s + PATIENCE_S

    def close(self) -> None:
        self.bus.close()
        if self.down_s is None:
            self._deliver(PeerVanished(self._peer))

    def _note(self, event: BusEvent) -> None:
        if isinstance(event, PeerAppeared | PeerVanished):
            self._peer = event.peer
            self.down_s = None if isinstance(event, PeerAppeared) else time.monotonic()
        self._deliver(event)


class OnePeerBus:
    """A bus to the first of some endpoints. While that endpoint is unreachable, one other endpoint is used as well.

    Args:
        join: opens a bus, given its endpoints and the function that receives its events.
        endpoints: the peers' endpoints, the preferred one first.
        deliver: receives each event.
    """

    def __init__(
        self, join: Callable[[Sequence[str], Deliver], Bus], endpoints: Sequence[str], deliver: Deliver
    ) -> None:
        self._open = partial(_Line, join, deliver=deliver)
        self._others = endpoints[1:]
        self._first = self._open(endpoints[0])
        self._stand_in: _Line | None = None
        self._ends = threading.Event()
        self._thread = threading.Thread(target=self._keep_linked, name="stand-in", daemon=True)
        self._thread.start()

    def publish(self, key: str, payload: bytes) -> None:
        """Send to the peer that is linked."""
        for line in (self._first, self._stand_in):
            if line is not None:
                line.bus.publish(key, payload)

    def close(self) -> None:
        """Close all links."""
        self._ends.set()
        self._first.bus.close()
        self._thread.join()

    def _keep_linked(self) -> None:
        while not self._ends.wait(LOOK_S):
            if self._stand_in is not None and (self._first.down_s is None or self._stand_in.is_lost()):
                self._stand_in.close()
                self._stand_in = None
            if self._stand_in is None and self._first.is_lost():
                found = next((one for one in self._others if not self._ends.is_set() and listens(one, LOOK_S)), None)
                self._stand_in = None if found is None else self._open(found)
        if self._stand_in is not None:
            self._stand_in.bus.close()
