"""Notices dead links: two peers should be linked, and yet one does not hear the other straight.

Others may pass on the words of both, so nobody is missing. Ranges and drivers' reports count as hearing does
(:mod:`agents.team.link_meter`). Where nothing is measured, no link is dead. Every voter watches the chain's links, so
that a new leader knows what was measured.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, replace
from typing import Final, TypeAlias

from agents.team.router_watch import RouterWatch
from agents.team.team_links import LinkFinding
from planning.links.link_model import LinkModel
from protocol.messages import NamedEdge, Point

PlacePair: TypeAlias = tuple[Point, Point]

PATIENCE_S: Final = 2.5
"""A link is dead after both ends have stood this long in sight and in silence. Peers count a second back, and say once
a second whom they hear."""

STOOD_M: Final = 0.5
"""A peer that has moved less than this counts as standing. Positions are rounded to it, so that one link is measured
once."""

LOOKED_S: Final = 1.0
"""A pair of peers that has not been checked for this time may have been out of sight."""

TRIED_AGAIN_S: Final = 120.0
"""Time for which plans do without a dead link, unless two peers hear each other from its ends before. By then something
may have been moved out of its way."""

MOST: Final = 8
"""Dead links that plans do without, the latest."""


@dataclass(slots=True)
class _Silence:
    """A silence between two members that see each other."""

    places: PlacePair
    """The positions at which the two have stood."""
    since_s: float
    """The time since which they have stood there."""
    looked_s: float
    dead: bool = False


class LinkWatch:
    """Finds the pairs of peers that see each other but do not hear each other.

    Args:
        peers: names on the roster. Links of routers are watched by :attr:`routers`.
        hears: says whom a peer hears straight; None: it has not said so.
        measured: says what has been measured of the link between two peers by a time; None: nothing.
        inform: gives a link model what the team has learned of its radio.
        missed: returns the routers that run Sightline, should be heard, and are not.
    """

    def __init__(
        self,
        peers: Collection[str],
        hears: Callable[[str], frozenset[str] | None],
        measured: Callable[[str, str, float], LinkFinding | None] = lambda *_: None,
        inform: Callable[[LinkModel], LinkModel] = lambda links: links,
        missed: Callable[[], Collection[str]] = tuple,
    ) -> None:
        self._missed = missed
        self._peers = frozenset(peers)
        self._hears = hears
        self._measured = measured
        self._inform = inform
        self.routers = RouterWatch(peers, hears)
        self._silences: dict[frozenset[str], _Silence] = {}
        self._found_s: dict[PlacePair, float] = {}
        """Ends of dead links → when each was dead last."""

    def is_peer(self, name: str) -> bool:
        """Whether a member of a chain is on the roster; all others are routers."""
        return name in self._peers

    def note(self, ends: NamedEdge, places: PlacePair, now_s: float) -> bool:
        """Take note that two members see each other from these places, metres; whether their link is dead. O(1)."""
        key = frozenset(ends)
        if not key <= self._peers:
            return False
        found = self._measured(*ends, now_s)
        if self._hear(*ends) if found is None else found.holds:
            self._silences.pop(key, None)
            if self._found_s and now_s >= self._found_s.get(_link(places), math.inf) + PATIENCE_S:
                del self._found_s[_link(places)]
            return False
        places = places if ends[0] < ends[1] else places[::-1]
        silence = self._silences.get(key)
        if silence is None or now_s > silence.looked_s + LOOKED_S:
            silence = self._silences[key] = _Silence(places, now_s, now_s)
        elif any(math.dist(*pair) > STOOD_M for pair in zip(silence.places, places, strict=True)):
            silence.places = places
            silence.since_s = now_s
        silence.looked_s = now_s
        if now_s >= silence.since_s + PATIENCE_S:
            silence.dead = True
            link = _link(silence.places)
            self._found_s.pop(link, None)
            self._found_s[link] = now_s
        return silence.dead

    def places(self, now_s: float) -> tuple[PlacePair, ...]:
        """Ends of the links that plans should do without at present, in a fixed order."""
        self._found_s = {ends: at_s for ends, at_s in self._found_s.items() if now_s < at_s + TRIED_AGAIN_S}
        return tuple(sorted([*self._found_s][-MOST:]))

    def measure(self, links: LinkModel, routers: Mapping[str, Point], now_s: float) -> LinkModel:
        """A link model with these routers and what is measured now; the same object, with its tables, if it has all."""
        links = self._inform(links)
        silent = self.routers.silent(now_s).union(routers.keys() & self._missed())
        known = tuple(routers.items()), self.places(now_s), silent
        if known == (links.routers, links.dead, links.silent_routers):
            return links
        return replace(links, routers=known[0], dead=known[1], silent_routers=known[2])

    def _hear(self, one: str, other: str) -> bool:
        """Whether both hear each other, as far as they say."""
        first = self._hears(one)
        second = self._hears(other)
        return (first is None or other in first) and (second is None or one in second)


def _link(places: PlacePair) -> PlacePair:
    """The ends of a link, rounded as they are published, in a fixed order."""
    one, other = sorted((STOOD_M * round(x / STOOD_M), STOOD_M * round(y / STOOD_M)) for x, y in places)
    return one, other
