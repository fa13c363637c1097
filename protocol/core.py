"""The interface of the protocol's pure state machines: events and the time go in, effects come out.

Such a state machine is called a *core* (:mod:`protocol.election`, :mod:`protocol.election.membership`). A core uses no
bus, clock, thread or file. A peer's role passes the relevant events to the core, and carries out the core's effects.
``now_s`` is read from this peer's own monotonic clock, whose origin does not matter. That clock must keep running while
the machine is suspended (``CLOCK_BOOTTIME``, not ``CLOCK_MONOTONIC``).
"""

from __future__ import annotations

from typing import Literal

import msgspec

from protocol.messages import AnyBody


class Tick(msgspec.Struct, frozen=True):
    """Time has passed. A tick must come by the time that the last :class:`TickAt` names. Extra ticks do no harm."""


class PeerSaid(msgspec.Struct, frozen=True):
    """A well-formed message has arrived, and its zenoh key matches its sender."""

    peer: str
    incarnation: int
    """The sender's incarnation."""
    body: AnyBody


class Written(msgspec.Struct, frozen=True):
    """A :class:`Persist` has been carried out, or has failed."""

    token: int
    failure: str = ""
    """Why the write has failed. If this is empty, the content is on disk, and survives a power failure."""


class Say(msgspec.Struct, frozen=True):
    """Asks to publish a message to all peers, or to its addressee (:func:`protocol.messages.addressee_of`)."""

    body: AnyBody


class Persist(msgspec.Struct, frozen=True):
    """Asks to replace the file's content. Once the content is on disk, :class:`Written` answers with the same token.

    The write is atomic. A new file is written beside the old file and synchronised. Then the new file is renamed, and
    the folder is synchronised. Writes are carried out one after the other.
    """

    content: bytes
    token: int


class TickAt(msgspec.Struct, frozen=True):
    """Asks for a :class:`Tick` at this time, and cancels the previous request. An infinite time asks for no tick."""

    time_s: float


class Note(msgspec.Struct, frozen=True):
    """One sentence for the log."""

    level: Literal["info", "warning", "error"]
    text: str
