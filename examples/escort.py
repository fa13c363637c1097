"""A policy of your own: the cheapest chain to the person, whom all other robots follow."""

from agents.policies import Posts, Site, Situation


class Escort:
    """The cheapest chain to the person. All other robots follow the person."""

    def __init__(self, site: Site) -> None:
        self.site = site

    def plan(self, situation: Situation) -> Posts:
        """Give each robot a goal."""
        relays = self.site.chain(situation, situation.agent)
        if relays is None:  # no chain reaches the person
            relays = situation.relays
        spares = {name: situation.agent for name in situation.robots if name not in relays}
        return Posts(relays, spares)
