"""The convoy policy: the cheapest chain to the person's current position, while all other robots follow the person."""

from __future__ import annotations

from agents.policies.site import Site
from agents.policies.situation import Posts, Situation
from protocol.messages import Point


class Convoy:
    """A policy without a forecast. All spares follow the person.

    So a spare is at hand at each corner, and can become a relay there.
    """

    def __init__(self, site: Site) -> None:
        self._site = site

    def plan(self, situation: Situation) -> Posts:
        """Place the cheapest chain's relays, or keep the current relays if there is no chain. The spares follow."""
        relays = self._site.chain(situation, situation.agent)
        if relays is None:
            relays = self._find_joined(situation)
        return Posts(relays, {name: situation.agent for name in situation.robots if name not in relays})

    def _find_joined(self, situation: Situation) -> dict[str, Point]:
        """The current relays up to the first gap. A failed relay or a new wall may have opened such a gap."""
        joined = {}
        last = self._site.base
        for name, position in situation.relays.items():
            if not self._site.joins(last, position):
                break
            joined[name] = last = position
        return joined
