"""Connects a joining launcher to the main launcher, directly or through the launchers in between.

A request names its whole route (:mod:`launcher.run.hosts.route_choice`), and its reply comes back on the same route.
Request and reply keep their senders' signatures. So a host in between can lose or delay them, but cannot alter them.
The clocks are compared from end to end as well, so the delay of all hops is part of the error bound.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Annotated, Final

import msgspec

from agents.mission import Mission
from agents.peer.team_identity import identity_of
from launcher.run.hosts.host_messages import LEASE_MS, LONGEST_WAIT_S, errand_key, offer_key
from launcher.run.hosts.places import launcher_endpoints
from launcher.run.hosts.route_choice import HostRoute, RouteChoice
from protocol.buses.questions import QuestionBus, SignedWords
from protocol.credentials.holders import LAUNCHER, Speaker
from protocol.messages import Name

OFFERS_WITHIN_S: Final = 0.5
"""Longest wait for the neighbours' offers. The wait takes this long only if a neighbour has just gone."""

_Route = Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)]


class Errand(msgspec.Struct, frozen=True, kw_only=True):
    """A request that is being forwarded to the main launcher."""

    question: SignedWords
    over: _Route
    """The launchers that still have to forward the request."""
    within_s: Annotated[float, msgspec.Meta(gt=0, le=LONGEST_WAIT_S)]
    """Time for which the sender waits for the reply."""


class Uplink:
    """Keeps this host's launcher connected with the main launcher.

    Until :meth:`close` is called, the uplink also forwards the requests of other hosts.

    Args:
        mission: the mission, with endpoints on several hosts.
        names: the peers that this launcher runs.

    Raises:
        BusUnavailable: the launchers' port is taken, or the address is not this machine's.
    """

    def __init__(self, mission: Mission, names: Sequence[str]) -> None:
        self._team = mission.team
        self._name = names[0]
        self._choice = RouteChoice(self._name)
        self._withdraw: Callable[[], None] | None = None
        identity = identity_of(mission, self._name, time.time)
        self._bus = QuestionBus(*launcher_endpoints(mission, names), identity, LEASE_MS)
        self._bus.answer(errand_key(self._team, self._name), self._pass_on, waits=True)

    def find_route(self) -> HostRoute:
        """Choose the route for the next requests, and return it. Call it several times a second, from one thread."""
        # Only a launcher with a route listens to requests for offers, so robots that wait for a run send nothing.
        if self._choice.works and self._withdraw is None:
            self._withdraw = self._bus.answer(offer_key(self._team, self._name), self._offer)
        elif not self._choice.works and self._withdraw is not None:
            self._withdraw()
            self._withdraw = None
        if self._choice.is_due(time.monotonic()):
            offers = []
            for offer in self._bus.ask(offer_key(self._team, "*"), b"", OFFERS_WITHIN_S).values():
                with suppress(msgspec.DecodeError):
                    offers.append(msgspec.json.decode(offer, type=_Route))
            self._choice.choose(offers, time.monotonic())
        return self._choice.route

    def ask(self, key: str, question: bytes, within_s: float) -> bytes | None:
        """Ask the main launcher, from any thread. Return its reply; None if no authentic reply comes in time."""
        route = self._choice.route
        asked = self._bus.sign(key, question)
        answers = self._carry(Errand(question=asked, over=route, within_s=within_s))
        said = next(
            (one.content for one in answers if one.key == key and self._bus.is_answer(one, asked, LAUNCHER)), None
        )
        self._choice.note(route, time.monotonic(), answered=said is not None)
        return said

    def close(self) -> None:
        """Close the connection. Returns within a second."""
        self._bus.close()

    def _carry(self, errand: Errand) -> list[SignedWords]:
        """Send a request to the next hop, and return the replies unchecked."""
        if not errand.over:
            return self._bus.ask_signed(errand.question, errand.within_s)
        rest = msgspec.msgpack.encode(msgspec.structs.replace(errand, over=errand.over[1:]))
        for answers in self._bus.ask(errand_key(self._team, errand.over[0]), rest, errand.within_s).values():
            with suppress(msgspec.DecodeError):
                return msgspec.msgpack.decode(answers, type=list[SignedWords])
        return []

    def _pass_on(self, asked: bytes, _: Speaker) -> bytes | None:
        try:
            errand = msgspec.msgpack.decode(asked, type=Errand)
        except msgspec.DecodeError:
            return None
        return msgspec.msgpack.encode(self._carry(errand))

    def _offer(self, _asked: bytes, _: Speaker) -> bytes | None:
        offer = self._choice.offer
        return None if offer is None else msgspec.json.encode(offer)
