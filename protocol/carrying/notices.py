"""A peer's notices to the programs that send data through it. All are published as JSON (docs/reference/data.md)."""

from __future__ import annotations

from hashlib import sha256
from typing import Literal

import msgspec


class Receipt(msgspec.Struct, frozen=True, kw_only=True):
    """The state of one message that a program has sent."""

    sender: str
    channel: str
    digest: str
    """Names the message by its payload (:func:`digest_of`)."""
    state: Literal["accepted", "delivered", "refused"]
    """``delivered`` means that the peer at the other end has the message. Messages of the kinds ``voice`` and
    ``latest`` get a receipt only if they are refused."""
    reason: str = ""
    """Why the message was refused, and what to do."""
    agent: str = ""
    """At the base station of a crew: the person whom this receipt is about."""


class Capacity(msgspec.Struct, frozen=True, kw_only=True):
    """The chain's present capacity from one end to the other."""

    route: tuple[str, ...]
    """The peers that the last probe has passed; empty: the other end does not answer."""
    round_trip_s: float | None
    at_least_bit_s: int
    """A rate that the chain has just carried. It is a lower bound on the capacity. While nobody sends bulk, the true
    capacity may be much higher."""
    waiting_bytes: dict[str, int]
    """Channel → length of the messages that have not arrived yet."""
    agent: str = ""
    """At the base station of a crew: the person at the other end."""


class PastText(msgspec.Struct, frozen=True, kw_only=True):
    """A message of a text channel that a peer has sent or received."""

    sender: str
    channel: str
    text: str
    """The message's payload, read as UTF-8."""
    at_s: float
    """Mission time at which the sender's peer accepted the message."""
    state: Literal["waiting", "delivered", "received"]
    agent: str = ""
    """At the base station of a crew: the person who has sent the text, or who is to receive it. Empty if the text is
    for all persons."""
    waits_for: tuple[str, ...] = ()
    """The persons of a crew who do not have the text yet."""


def digest_of(payload: bytes) -> str:
    """The first 16 hexadecimal digits of the SHA-256 of a payload."""
    return sha256(payload).hexdigest()[:16]
