"""Key expressions: ``<team>/v1/<peer>/<kind>``, and ``<team>/v1/operator/<name>/<kind>`` for people and their programs.

Each peer or operator publishes under its own prefix, so that a certificate can be tied to a key. The key of a message
for one peer ends with that peer's name, ``<team>/v1/<peer>/<kind>/<to>``, so the other peers need not receive it.
The key of a message about one person of a crew ends with that person's name. So such a message never replaces a message
about another person.

Everything under ``<team>/v1`` is JSON. The binary frames of relaying are under ``<team>/@relay2/<peer>/hop/<to>``.
No wildcard of zenoh matches a chunk that begins with ``@``, so a program gets frames only if it asks for them by name.

Programs put and get users' data under ``<team>/data/<sender>/<channel>``. Between peers, the data travels in the frames
of relaying. If the peers do not relay, it travels under ``<team>/@carry1/<peer>/carry/<to>``
(:mod:`protocol.carrying`).
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from functools import lru_cache

VERSION = "v1"
OPERATOR = "operator"
"""The prefix of the operators; no peer may have this name."""

ALIVE = "alive"
"""Kind of a liveliness token."""

HOP = "hop"
"""Kind of the frames that neighbours send each other in a team whose peers relay (:mod:`protocol.relaying`)."""

RELAY = "@relay2"
"""Stands in place of :data:`VERSION` in the keys of frames (:data:`HOP`)."""

CARRY = "carry"
"""Kind of the packets in which a peer passes users' data on to the next peer."""

CARRYING = "@carry1"
"""Stands in place of :data:`VERSION` in the keys of packets with users' data (:data:`CARRY`)."""

DATA = "data"
"""Stands in place of :data:`VERSION` in the keys under which programs put and get users' data."""

PEERS = "@peers1"
"""Stands in place of :data:`VERSION` in the keys under which peers get each other's :data:`REPEATED_KINDS`."""

OWN = "@own1"
"""Stands in place of :data:`VERSION` in the keys under which a peer publishes only its own messages."""

REPEATED_KINDS = frozenset({"state", "confirmation", "range_digest"})
"""Kinds that every voter repeats at a fixed rate, for programs that watch the team. The other peers receive only
changes and infrequent repetitions. So a robot that stands still causes little work for them."""

ADDRESSED_KINDS = frozenset({"vote", "range_reply"})
"""Kinds that are addressed to one peer. A listener on all keys receives them too."""

PERSONAL_KINDS = frozenset(
    {"range_request", "ranges", "range_digest", "range_base", "estimate", "advice", "tag_radios", "lying"}
)
"""Kinds that are about one person. In the key, that person's name follows the kind, unless the name is
:data:`AGENT`."""

AGENT = "agent"
"""The name of the person in a mission that has no crew."""

_NAME = re.compile(r"[a-z][a-z0-9_]{0,31}\Z")


@dataclass(frozen=True, slots=True)
class Address:
    """The meaning of a key: speaker, kind and addressee."""

    team: str
    speaker: str
    kind: str
    operator: bool = False
    to: str = ""
    """The addressee, if the kind is one of the :data:`ADDRESSED_KINDS`. It is empty in a message for all peers."""
    about: str = ""
    """The person whom the message is about, if the kind is one of the :data:`PERSONAL_KINDS`. It is empty for the
    person named :data:`AGENT`."""

    @property
    def key(self) -> str:
        """The key expression."""
        if self.kind == HOP and not self.operator:
            return f"{self.team}/{RELAY}/{self.speaker}/{HOP}/{self.to}"
        if self.kind == CARRY:
            return f"{self.team}/{CARRYING}/{self.speaker}/{CARRY}/{self.to}"

        middle = f"{OPERATOR}/{self.speaker}" if self.operator else self.speaker
        last = self.to or self.about
        return f"{self.team}/{VERSION}/{middle}/{self.kind}" + (f"/{last}" if last else "")


def is_name(text: str) -> bool:
    """Whether a text can be the name of a team, a peer or an operator."""
    return _NAME.match(text) is not None and text != OPERATOR


def among_peers(key: str) -> str:
    """Convert a key under which programs receive messages to the key under which peers receive them."""
    return key.replace(f"/{VERSION}/", f"/{PEERS}/", 1)


def without_echoes(key: str) -> str:
    """Convert a key to the key that carries only the sender's own messages, without the copies from relays."""
    team, _, rest = key.split("/", 2)
    return f"{team}/{OWN}/{rest}"


def for_programs(key: str) -> str:
    """The reverse of :func:`among_peers` and :func:`without_echoes`; any other key stays as it is."""
    return key.replace(f"/{PEERS}/", f"/{VERSION}/", 1).replace(f"/{OWN}/", f"/{VERSION}/", 1)


def everything(team: str) -> str:
    """Expression that matches all messages of a team and its operators."""
    return f"{team}/{VERSION}/**"


def tokens(team: str) -> str:
    """Expression that matches the liveliness tokens of a team's peers."""
    return f"{team}/{VERSION}/*/{ALIVE}"


@lru_cache(maxsize=1024)  # the same few keys recur
def parse(key: str) -> Address | None:
    """Address of a key, or None if the key does not follow this scheme."""
    chunks = key.split("/")
    if len(chunks) == 4 and chunks[1] == VERSION and chunks[3] != HOP and chunks[2] != OPERATOR:
        return Address(chunks[0], chunks[2], chunks[3])
    if len(chunks) == 5 and chunks[1] == VERSION and chunks[2] == OPERATOR:
        return Address(chunks[0], chunks[3], chunks[4], operator=True)
    if len(chunks) == 5 and chunks[1] == VERSION and chunks[3] in ADDRESSED_KINDS and chunks[4]:
        return Address(chunks[0], chunks[2], chunks[3], to=chunks[4])
    if len(chunks) == 5 and chunks[1] == VERSION and chunks[3] in PERSONAL_KINDS and chunks[4]:
        return Address(chunks[0], chunks[2], chunks[3], about=chunks[4])
    if len(chunks) == 5 and (chunks[1], chunks[3]) in ((CARRYING, CARRY), (RELAY, HOP)) and chunks[4]:
        return Address(chunks[0], chunks[2], chunks[3], to=chunks[4])
    return None


def data_key(team: str, sender: str, channel: str, agent: str = "") -> str:
    """Return the key under which a program puts data. Programs at the chain's other end get it under the same key.

    A program at the base station gives ``agent`` to address one person of a crew.
    """
    return f"{team}/{DATA}/{sender}/{channel}" + (f"/{agent}" if agent else "")


def receipt_key(team: str, sender: str, channel: str) -> str:
    """Return the key under which a peer reports what has happened to the data that a program has put."""
    return f"{team}/receipt/{sender}/{channel}"


def capacity_key(team: str, peer: str, agent: str = "") -> str:
    """Return the key under which an end of the chain publishes the chain's capacity.

    The base station of a crew publishes one capacity for each person. ``agent`` is that person's name.
    """
    return f"{team}/capacity/{peer}" + (f"/{agent}" if agent else "")


def texts_key(team: str, peer: str) -> str:
    """The key under which a peer answers queries with the latest texts that it has sent and received."""
    return f"{team}/texts/{peer}"


def parse_data(key: str) -> tuple[str, str] | None:
    """Return the sender and channel of a :func:`data_key`, or None for any other key."""
    chunks = key.split("/")
    return (chunks[2], chunks[3]) if len(chunks) in (4, 5) and chunks[1] == DATA else None


@lru_cache(maxsize=1024)
def route(key: str) -> tuple[str, str]:
    """Return the kind and addressee of a key, which is all that a bus needs. An empty addressee means all peers.

    Unlike :func:`parse`, this accepts any text.
    """
    chunks = key.rsplit("/", 4)
    if len(chunks) >= 4 and chunks[1] == DATA:
        return DATA, ""
    if len(chunks) == 5 and chunks[1] in (CARRYING, RELAY):
        return chunks[3], chunks[4]
    if len(chunks) == 5 and chunks[3] in ADDRESSED_KINDS and chunks[2] != OPERATOR:
        return chunks[3], chunks[4]
    if len(chunks) == 5 and chunks[3] in PERSONAL_KINDS and chunks[2] != OPERATOR:
        return chunks[3], ""
    return chunks[-1], ""
