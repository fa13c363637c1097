"""The interface of the protocol's pure state machines: events and the time go in, effects come out.

A core (:mod:`protocol.election`, :mod:`protocol.election.membership`) uses no bus, clock, thread or file. A role hands
it the events that concern it and passes on its effects. ``now_s`` is read from this peer's own monotonic clock, whose
origin does not matter. That clock must go on while the machine is suspended (``CLOCK_BOOTTIME``, not
``CLOCK_MONOTONIC``).
"""

from __future__ import annotations

from typing import Literal

import msgspec

from maps.former_names import add_former_classes
from protocol.messages import AnyBody


class Tick(msgspec.Struct, frozen=True):
    """Time has passed. A tick is due by the time of the last :class:`TickAt`, and is harmless at any other moment."""


class PeerSaid(msgspec.Struct, frozen=True):
    """A well-formed message arrived, and its key names its sender."""

    peer: str
    incarnation: int
    """The sender's incarnation."""
    body: AnyBody


class Written(msgspec.Struct, frozen=True):
    """A :class:`Persist` has been carried out, or has failed."""

    token: int
    failure: str = ""
    """Why the content may not be on disk. If this is empty, the content is on disk, and survives a power failure."""


class Say(msgspec.Struct, frozen=True):
    """Asks to publish a message to all peers, or to its addressee (:func:`protocol.messages.addressee_of`)."""

    body: AnyBody


class Persist(msgspec.Struct, frozen=True):
    """Asks to replace the file's content, and to send :class:`Written` with the same token once that is on disk.

    The write is atomic: write a file beside the old one, synchronise it, rename it, synchronise the folder. Writes are
    carried out one after the other.
    """

    content: bytes
    token: int


class TickAt(msgspec.Struct, frozen=True):
    """Asks for a :class:`Tick` at this time, in place of the previous request. An infinite time asks for none."""

    time_s: float


class Note(msgspec.Struct, frozen=True):
    """One sentence for the log."""

    level: Literal["info", "warning", "error"]
    text: str


add_former_classes(__name__)
