"""Detects dead links: two peers should be linked, and yet one does not hear the other directly.

Other peers may relay the messages of both, so neither peer need be missing. Ranges and drivers' reports count like
received messages (:mod:`agents.belief.links.link_meter`). A link that is not measured never counts as dead. Every voter
watches the chain's links, so that a new leader knows what was measured.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, replace
from typing import Final, TypeAlias

from agents.belief.links.router_monitor import RouterWatch
from agents.belief.links.team_links import LinkFinding
from planning.links.link_model import LinkModel
from protocol.messages import NamedEdge, Point

PlacePair: TypeAlias = tuple[Point, Point]

PATIENCE_S: Final = 2.5
"""A link is dead when its two ends have stood in sight of each other for this time without hearing each other. Once a
second, each peer reports which peers it has heard in the last second."""

STOOD_M: Final = 0.5
"""A peer that has moved less than this distance counts as standing. Positions are rounded to this spacing, so that the
same link is not measured twice."""

LOOKED_S: Final = 1.0
"""A pair of peers that has not been checked for this time may have been out of sight."""

TRIED_AGAIN_S: Final = 120.0
"""Time for which plans avoid a dead link. After this time, the obstacle may have been moved away. The link is cleared
earlier if two peers at its ends hear each other."""

MOST: Final = 8
"""Greatest number of dead links that plans avoid. The links that were found last are kept."""


@dataclass(slots=True)
class _Silence:
    """A silence between two members that see each other."""

    places: PlacePair
    """The positions at which the two members have stood."""
    since_s: float
    """The time since which they have stood there."""
    looked_s: float
    dead: bool = False


class LinkWatch:
    """Finds the pairs of peers that see each other but do not hear each other.

    Args:
        peers: names on the roster. Links of routers are watched by :attr:`routers`.
        hears: returns the peers that a peer hears directly; None if it has not reported them.
        measured: returns the measurement of the link between two peers at a time; None if there is none.
        inform: returns a link model with what the team has learned about its radio.
        missed: returns the routers that run Sightline and are unheard, although they should be heard.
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
        """The ends of each dead link → the last time at which it was dead."""

    def is_peer(self, name: str) -> bool:
        """Whether a member of a chain is on the roster; all others are routers."""
        return name in self._peers

    def note(self, ends: NamedEdge, places: PlacePair, now_s: float) -> bool:
        """Note that two members see each other from these positions (metres). Return whether their link is dead.

        Complexity: O(1).
        """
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
        """Return the ends of the links that plans should avoid at present, in a fixed order."""
        self._found_s = {ends: at_s for ends, at_s in self._found_s.items() if now_s < at_s + TRIED_AGAIN_S}
        return tuple(sorted([*self._found_s][-MOST:]))

    def measure(self, links: LinkModel, routers: Mapping[str, Point], now_s: float) -> LinkModel:
        """Return a link model with these routers and the present measurements.

        If ``links`` is up to date, the same object is returned, so that its tables are kept.
        """
        links = self._inform(links)
        silent = self.routers.silent(now_s).union(routers.keys() & self._missed())
        placed = tuple(routers.items())
        dead = self.places(now_s)
        if (placed, dead, silent) == (links.routers, links.dead, links.silent_routers):
            return links
        return replace(links, routers=placed, dead=dead, silent_routers=silent)

    def _hear(self, one: str, other: str) -> bool:
        """Whether two peers hear each other, as far as they have reported."""
        first = self._hears(one)
        second = self._hears(other)
        return (first is None or other in first) and (second is None or one in second)


def _link(places: PlacePair) -> PlacePair:
    """The ends of a link, rounded as they are published, in a fixed order."""
    one, other = sorted((STOOD_M * round(x / STOOD_M), STOOD_M * round(y / STOOD_M)) for x, y in places)
    return one, other
