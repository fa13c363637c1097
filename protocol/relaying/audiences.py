"""Decides which peers get each message of this peer, by the table of :mod:`protocol.messages.traffic`.

Some peers need a kind of message only at intervals. They get the latest message of that kind when their interval is
over, even if no newer message follows.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Iterator
from typing import Final

from protocol.keys import AGENT
from protocol.messages import PERIODIC_KINDS, STANDS_FOR_S
from protocol.messages.traffic import PROGRAMS_S, Audience
from protocol.relaying.members import Members, Peers
from protocol.relaying.parcels import Handling, Parcel
from protocol.relaying.routes import Routes

EARLY_S: Final = 0.06
"""A peer whose interval ends within this time gets a new message at once. Otherwise the peer would get the previous
message."""

FOR_ROUTERS: Final = frozenset({"addresses", "deployment", "map"})
"""Of the kinds of message that go to all peers, routers get only these. Any other kind would waste airtime."""


class Said:
    """The latest message of this peer under one key."""

    __slots__ = ("handling", "others_s", "parcel", "payload", "programs_s", "repeats", "said_s", "told")

    def __init__(self, handling: Handling) -> None:
        self.handling = handling
        self.payload = b""
        self.said_s = -math.inf
        self.repeats = False
        self.parcel: Parcel | None = None
        """The message in the form in which it is sent. None until some peer is due to get the message."""
        self.told: Peers = 0
        self.others_s = self.programs_s = -math.inf
        """The next times at which this message is due: for all peers, and for the peers whose programs subscribe to its
        kind."""


class Audiences:
    """The addressees of one peer's messages. Times are seconds on that peer's own clock.

    Args:
        members: the team's peers.
        routes: the peer's routes, which also list the kinds to which each peer's programs subscribe.
        close: returns the peers that need every state of this peer.
    """

    def __init__(self, members: Members, routes: Routes, close: Callable[[], Iterable[str]]) -> None:
        self._members = members
        self._routes = routes
        self._close = close
        self._said: dict[str, Said] = {}
        self._owed: dict[str, Said] = {}
        """The messages that some peers will get when their interval is over."""

    def say(self, handling: Handling, payload: bytes, now_s: float, *, repeats: bool) -> tuple[Said, Peers]:
        """Take a message, and return it with the peers that get it now.

        ``repeats`` marks a message for programs only.
        """
        said = self._said.get(handling.key) or self._said.setdefault(handling.key, Said(handling))
        said.payload = payload
        said.parcel = None
        said.said_s = now_s
        said.repeats = repeats
        said.told = 0
        return said, self._tell(said, 0 if repeats else self.needing(handling), now_s + EARLY_S, now_s)

    def owed(self, now_s: float) -> Iterator[tuple[Said, Peers]]:
        """Yield each message that has become due, together with the peers that are to get it now."""
        for said in tuple(self._owed.values()):
            if (now_s >= said.others_s or now_s >= said.programs_s) and (to := self._tell(said, 0, now_s, now_s)):
                yield said, to

    def standing(self, now_s: float) -> Iterator[Said]:
        """The latest messages that a newcomer has to know."""
        for said in self._said.values():
            if said.handling.stands and (said.handling.lasts or now_s - said.said_s < STANDS_FOR_S):
                yield said

    def needing(self, handling: Handling) -> Peers:
        """The peers that need every message under a key."""
        members = self._members
        address = handling.address
        assert address is not None  # users' data has no audience
        match handling.audience:
            case Audience.VOTERS:
                return members.voters
            case Audience.CLOSE:
                return members.among(self._close())
            case Audience.ADDRESSEE:
                return members.among((address.to,))
            case Audience.PERSON:
                return members.among((address.about or AGENT,))
            case Audience.BASE:
                return members.base
            case Audience.EVERYBODY:
                return self._everybody(address.kind)
            case Audience.PROGRAMS:
                return 0

    def _everybody(self, kind: str) -> Peers:
        return self._members.everybody & ~(0 if kind in FOR_ROUTERS else self._members.routers)

    def _tell(self, said: Said, to: Peers, due_s: float, now_s: float) -> Peers:
        handling = said.handling
        assert handling.address is not None
        watchers = self._routes.watchers.get(handling.address.kind, 0)
        others = self._everybody(handling.address.kind) if handling.others_s < math.inf and not said.repeats else 0
        if others and due_s >= said.others_s:
            to = others
            said.others_s = now_s + handling.others_s
        if watchers and (due_s >= said.programs_s or not watchers & ~to or handling.address.kind not in PERIODIC_KINDS):
            to = to | watchers
            said.programs_s = now_s + PROGRAMS_S
        to &= ~said.told
        said.told |= to
        if (others | watchers) & ~said.told:
            self._owed[handling.key] = said
        else:
            self._owed.pop(handling.key, None)
        return to
