"""The interface of a bus: publish bytes under a key, and receive publications and the coming and going of peers.

Two buses implement it: :mod:`protocol.buses.zenoh_bus` (processes, sockets, wall clock) and
:mod:`protocol.buses.simulated_bus` (one process, virtual time, a seed). Neither guarantees delivery, order between
speakers, or the absence of duplicates; their users must cope with that.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Protocol, TypeAlias

import msgspec


class Received(msgspec.Struct, frozen=True):
    """A publication arrived."""

    key: str
    payload: bytes
    seal: bytes = b""
    """The sender's signature, in a team with credentials. A peer that relays the publication passes it on too."""


class PeerAppeared(msgspec.Struct, frozen=True):
    """The liveliness token of a peer was seen."""

    peer: str


class PeerVanished(msgspec.Struct, frozen=True):
    """The liveliness token of a peer is gone: its process ended, or its lease ran out."""

    peer: str


class Refused(msgspec.Struct, frozen=True):
    """A publication is not authentic. For each sender and reason, only the first refusal is reported.

    Further refusals are only counted.
    """

    key: str
    why: str


BusEvent: TypeAlias = Received | PeerAppeared | PeerVanished | Refused

Deliver: TypeAlias = Callable[[BusEvent], None]
"""The callback that a bus gets when it opens. The bus calls it from any thread, so the callback must only enqueue the
event. The callback must neither call the bus nor block."""


class Bus(Protocol):
    """An open connection of one peer (or one operator) to its team."""

    def publish(self, key: str, payload: bytes) -> None:
        """Send to all peers that listen. Never blocks for long; drops and counts publications that cannot be sent."""

    def close(self) -> None:
        """Withdraw the liveliness token and leave. Returns within two seconds whatever the network does."""
