"""The convoy: the cheapest chain for where the agent is now, and all other robots go along with the agent."""

from __future__ import annotations

from agents.policies.policy import Posts, Situation
from agents.policies.site import Site
from protocol.messages import Point


class Convoy:
    """Knows nothing of where the agent may go. At each corner a robot is there that can become the next relay."""

    def __init__(self, site: Site) -> None:
        self._site = site

    def plan(self, situation: Situation) -> Posts:
        """The relays of the cheapest chain, or those that stand while there is none; the others to the agent."""
        relays = self._site.chain(situation, situation.agent)
        if relays is None:
            relays = self._find_joined(situation)
        return Posts(relays, {name: situation.agent for name in situation.robots if name not in relays})

    def _find_joined(self, situation: Situation) -> dict[str, Point]:
        """The present relays up to the first gap, which a relay that has dropped out or a new wall may have left."""
        joined, last = {}, self._site.base
        for name, position in situation.relays.items():
            if not self._site.joins(last, position):
                break
            joined[name] = last = position
        return joined
