"""The reference policy that plans whole deployments, with the thesis' trees, cells and auction."""

from __future__ import annotations

from agents.leader.drives.stop_graph import StopGraph
from agents.leader.planner.search import plan_search
from agents.policies.site import Site
from agents.policies.situation import PlannedPosts, Situation
from agents.thesis.deployments.of_roadmap import deployments_of


class WholeDeployments:
    """Sends relays to the cheapest chain that holds longest (:mod:`agents.thesis.deployments.deployment_planner`)."""

    def __init__(self, site: Site) -> None:
        self._site = site
        self._planner = deployments_of(site.roadmap)

    def plan(self, situation: Situation) -> PlannedPosts:
        """Plan a deployment that avoids dead links and silent routers.

        They are used only if no other chain reaches the person. While nobody ranges the person, the relays stay and the
        other robots search.
        """
        request = situation.plan_request
        previous = situation.previous
        stands = previous is not None and previous.serves and len(situation.relays) == len(previous.relays)
        if request.memory.search_map is not None and stands and situation.robots:
            return plan_search(StopGraph(self._site.roadmap, request), situation, keeps_relays=True)

        links = request.links
        arguments = (situation.whereabouts, situation.robots, previous, situation.obstacles)
        planner = self._planner.among(dict(links.routers))
        if links != links.unmeasured:  # bidders do not know what was measured
            plan = planner.among(links.working_routers, links.dead).plan(*arguments)
            if plan.serves:
                return PlannedPosts.of(plan)
        return PlannedPosts.of(planner.plan(*arguments, request.bids))
