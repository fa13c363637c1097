"""The convoy: the cheapest chain for where the person is now, and all other robots go along with the person."""

from __future__ import annotations

from agents.policies.site import Site
from agents.policies.situation import Posts, Situation
from protocol.messages import Point


class Convoy:
    """Ignores where the person may go. At each corner, a robot is there that can become the next relay."""

    def __init__(self, site: Site) -> None:
        self._site = site

    def plan(self, situation: Situation) -> Posts:
        """Post the cheapest chain's relays, or keep the present ones if there is none. The others follow the person."""
        relays = self._site.chain(situation, situation.agent)
        if relays is None:
            relays = self._find_joined(situation)
        return Posts(relays, {name: situation.agent for name in situation.robots if name not in relays})

    def _find_joined(self, situation: Situation) -> dict[str, Point]:
        """The present relays up to the first gap, which a relay that has dropped out or a new wall may have left."""
        joined = {}
        last = self._site.base
        for name, position in situation.relays.items():
            if not self._site.joins(last, position):
                break
            joined[name] = last = position
        return joined
