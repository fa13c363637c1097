"""The baseline of a comparison: robots that stand still."""

from __future__ import annotations

from agents.policies.abilities import Abilities
from agents.policies.site import Site
from agents.policies.situation import Posts, Situation


class Still:
    """Gives no robot a goal, so each keeps its position. With ``without = "all"``, no other planner moves it either."""

    abilities = Abilities(crews=True)

    def __init__(self, site: Site) -> None:
        pass

    def plan(self, situation: Situation) -> Posts:
        """Leave every robot out, and ask for no escort."""
        persons = () if situation.request is None else situation.request.targets
        return Posts({}, attended=[one.name for one in persons])
