"""A policy of one's own: the spares watch the corners round which the agent may go next.

    sightline simulate examples/corner_watch.toml

The relays are those of the cheapest chain for where the agent is now. Each spare goes to a place in sight of the last
relay, from where it sees most of what that one does not see near the agent. docs/reference/policies.md tells more.
"""

import numpy as np

from agents.policies import Posts, Site, Situation


class CornerWatch:
    """Keeps a robot beyond each corner near the agent. The agent may soon be anywhere within ``near_m``."""

    def __init__(self, site: Site, near_m: float = 10.0) -> None:
        self.site = site
        self.near_m = near_m

    def plan(self, situation: Situation) -> Posts:
        """The cheapest chain now, and the spares where they see most that it does not."""
        relays = self.site.chain(situation, situation.agent)
        if relays is None:  # the robots cannot reach the agent: go on as before
            return Posts(situation.relays)
        places = self.site.placements
        last = [self.site.base, *relays.values()][-1]
        seen = places.sees(last)
        near = places.distances_from(self.site.inside(situation.agent)) < self.near_m
        spares = {}
        for name, here in situation.robots.items():
            if name in relays:
                continue
            gain = (places.visible & near & ~seen).sum(axis=1)  # for each place: what only it would see
            worth = np.where(places.sees(last), gain - 0.5 * places.distances_from(self.site.inside(here)), -np.inf)
            best = int(worth.argmax())
            if gain[best] == 0:
                break  # nothing is left to watch: the others stay
            spares[name] = tuple(places.positions[best].tolist())
            seen = seen | places.visible[best]
        return Posts(relays, spares)
