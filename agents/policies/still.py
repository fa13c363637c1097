"""The baseline policy for comparisons: all robots stand still."""

from __future__ import annotations

from agents.policies.abilities import Abilities
from agents.policies.site import Site
from agents.policies.situation import PlannedPosts, Posts, Situation
from protocol.messages import Placement, Plan


class Still:
    """Gives no robot a goal, so each keeps its position. With ``without = "all"``, no other planner moves it either."""

    abilities = Abilities(crews=True)

    def __init__(self, site: Site) -> None:
        pass

    def plan(self, situation: Situation) -> Posts:
        """Leave every robot out, and ask for no escort."""
        persons = [] if situation.request is None else [one.name for one in situation.request.targets]
        if len(persons) > 1:  # with several persons, the leader cannot complete plain goals to a plan
            return PlannedPosts.of(_keep_goals(situation), attended=persons)
        return Posts({}, attended=persons)


def _keep_goals(situation: Situation) -> Plan:
    """A plan without links, in which each robot keeps its last goal, or its position if it had no goal."""
    before = () if situation.previous is None else situation.previous.placements
    goals = {one.robot: one.position for one in before}
    placements = tuple(
        Placement(robot=name, position=goals.get(name, position), spare=True)
        for name, position in situation.robots.items()
    )
    return Plan(placements=placements, edges=(), cost=0.0, relays_needed=0)
