"""The leader's planning job: where every robot should stand, and how it gets there.

The job runs beside the control loop. It asks the mission's policy for goals, whichever policy that is. Only a person
who has been lost for long is not the policy's: then all robots search. The goals become the robots' tasks
(:mod:`agents.leading.planner.tasks`), or a certified motion in stages (:mod:`agents.thesis.stages.motion_planner`).
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

import numpy as np
import shapely
from msgspec import structs

from agents.leading.planner.constants import MOTION
from agents.leading.planner.plausibility import make_plausible, nearest_free
from agents.leading.planner.result import PlanResult, last_relay, with_sent_robots
from agents.leading.planner.tasks import make_tasks
from agents.policies.expectation import expect_whereabouts
from agents.policies.loading import build_policy, policy_of
from agents.policies.policy import PlannedPosts, Situation
from agents.policies.policy_planner import PolicyPlanner
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.site import Site
from agents.tracking.constants import SEARCH
from agents.tracking.search_map import SearchMap
from agents.tracking.target import Target
from agents.wording import describe_place
from planning.arrays import Floats
from planning.paths.reach_in_sight import time_in_sight
from protocol.messages import Offer, Plan, Point

if TYPE_CHECKING:
    from agents.thesis.deployments.auction_lot import AuctionLot


class TeamPlanner:
    """Answers plan requests for one world and one kind of robots. Every result is a function of the request alone.

    Args:
        roadmap: the tables of that world.

    Raises:
        ValueError: the map cannot be planned on. Building the policy may raise anything.
    """

    def __init__(self, roadmap: Roadmap) -> None:
        self._roadmap, self._mission, self._site = roadmap, roadmap.mission, Site.of(roadmap)
        self._base, self._motions = roadmap.mission.base_station.name, None
        if roadmap.mission.motion == "stages":
            from agents.thesis.stages.certificate_judge import certificate_judge
            from agents.thesis.stages.motion_planner import MotionPlanner

            judge = certificate_judge(roadmap.mission, roadmap.world)
            self._motions = MotionPlanner(roadmap.mission, roadmap.links.sight, roadmap.graph, judge)
        policy = build_policy(policy_of(roadmap.mission), self._site)
        self._policy, self._pursues_s = PolicyPlanner(policy, self._site), getattr(policy, "pursues_s", SEARCH.leave_s)
        if not roadmap.mission.announces:
            _ = roadmap.search_maps  # built now, so that the plan after the person is lost does not come late

    def plan(self, request: PlanRequest) -> PlanResult:
        """A plan, with the robots' tasks or with a motion for the moment at which they can begin a new one.

        The plan leaves out robots that claim to be where no robot can be, and those that touch something and have no
        room to come clear. The result names them.
        """
        request, left_out, hemmed_in = make_plausible(request, self._roadmap, self._motions)
        situation, sent = self._situate(self._look(request))
        posts = self._ask(situation)
        plan = _without_last_link(posts.plan, situation.plan_request)
        if self._motions is not None:
            from agents.thesis.stages.staged_plan import plan_stages

            result = plan_stages(self._motions, self._site.base, situation, plan, sent, posts.short_moves)
        else:
            result = self._give_tasks(situation.plan_request, with_sent_robots(plan, sent), sent, posts.attended)
        return replace(
            result,
            left_out=left_out,
            hemmed_in=hemmed_in,
            costs=posts.costs,
            in_sight_s=min(
                self._time_in_sight(posts.plan.for_person(one.name), request, one) for one in request.targets
            ),
            memory=replace(situation.plan_request.memory, of_policy=posts.memory),
        )

    def auction_lot(self, request: PlanRequest) -> AuctionLot:
        """What to auction before :meth:`plan` gets the same request."""
        situation, _ = self._situate(self._look(make_plausible(request, self._roadmap, self._motions).request))
        asked = situation.whereabouts, situation.robots, situation.previous, situation.obstacles
        return self._roadmap.deployments.auction_lot(*asked)

    def bid(self, auction_lot: AuctionLot, bidder: str) -> tuple[Offer, ...]:
        """The offers of one bidder in an auction."""
        return self._roadmap.deployments.bid(auction_lot, bidder)

    def object_to(self, place: Point, robot: str | None) -> str:
        """Why a robot cannot be sent to a position, or no robot if none is named; empty if it can."""
        if nearest_free(self._roadmap.graph, place) is None:
            return f"no robot can reach {describe_place(place)}: it is inside a wall, or no path leads there"
        if robot is not None and nearest_free(self._roadmap.fleet[robot].graph, place) is None:
            return f"{robot} is too wide to reach {describe_place(place)}: send a smaller robot"
        return ""

    def _look(self, request: PlanRequest) -> PlanRequest:
        """The request with what the team knows from the silence of its peers, which are where they will be."""
        memory = request.memory
        if not self._mission.crew:
            return replace(
                request, memory=replace(memory, search_map=self._search(request, request.target, memory.search_map))
            )
        maps = {one.name: self._search(request, one, memory.search_maps.get(one.name)) for one in request.targets}
        return replace(request, memory=replace(memory, search_maps={name: one for name, one in maps.items() if one}))

    def _search(self, request: PlanRequest, target: Target, known: SearchMap | None) -> SearchMap | None:
        if target.announced_path:
            return None
        eyes = [position for name, position in request.onset.places.items() if name not in target.without_radio]
        return self._roadmap.search_maps.update(known, target.region, np.reshape(eyes, (-1, 2)), request.time_s)

    def _situate(self, request: PlanRequest) -> tuple[Situation, dict[str, Point]]:
        """What the policy is told, and the goals of the robots that operators have sent somewhere."""
        fleet, positions = self._roadmap.fleet, request.onset.places
        asked = {
            name: nearest_free(fleet[name].graph, goal)
            for name, goal in request.sent.items()
            if name in positions and name in fleet
        }
        sent = {name: goal for name, goal in asked.items() if goal is not None}
        robots = {name: position for name, position in positions.items() if name not in {self._base, *sent}}
        obstacles = [*sent.values(), *((x, y) for path in request.lost.values() for x, y in path.tolist())]
        whereabouts = partial(expect_whereabouts, self._roadmap, request)
        return Situation(whereabouts, robots, request.previous, obstacles, request.memory.notes, request), sent

    def _ask(self, situation: Situation) -> PlannedPosts:
        """The posts of the policy, or of a search if the person has been missed for too long."""
        request = situation.plan_request
        if self._mission.crew:  # the others have to be held meanwhile, so the planner itself searches
            return self._policy.plan(situation)
        patience_s = SEARCH.leave_s if request.target.track is None else self._pursues_s
        if self._mission.leave_chain_to_find and situation.robots and request.lost_for_s >= patience_s:
            return self._site.search(situation, keeps_relays=False)
        return self._policy.plan(situation)

    def _give_tasks(
        self, request: PlanRequest, plan: Plan, sent: Mapping[str, Point], attended: Collection[str]
    ) -> PlanResult:
        """The plan with the tasks of robots that steer themselves, and the paths that they will probably take."""
        fleet, speeds_m_s = (
            self._roadmap.fleet,
            {name: one.speed_m_s for name, one in self._mission.person_traits.items()},
        )
        tasks, paths = make_tasks(plan, request, fleet, speeds_m_s, sent, attended), {}
        for task in tasks:
            geodesics = fleet[task.robot].graph.geodesics
            path = geodesics.path(geodesics.nearest(request.onset.places[task.robot]), geodesics.nearest(task.goal))
            paths[task.robot] = tuple((x, y) for x, y in path.round(2).tolist())
        return PlanResult(plan, None, tasks=tasks, paths=paths)

    def _time_in_sight(self, plan: Plan, request: PlanRequest, target: Target) -> float:
        """How long after the onset the end of the chain keeps seeing the person, who may go anywhere from now on."""
        speed_m_s = self._mission.agent_speed_m_s
        possible = np.array(target.announced_path[:1]) if target.region is None else _hull(target.region.samples)
        if not len(possible):
            return 0.0
        watcher, gone_m = request.onset.places[last_relay(plan) or self._base], request.lead_s * speed_m_s
        in_reach_m = request.links.max_length_m - float(np.hypot(*(possible - watcher).T).max()) - gone_m
        in_sight_s = time_in_sight(request.links.sight, watcher, possible, speed_m_s, gone_m)
        return min(MOTION.in_sight_s, in_sight_s, max(in_reach_m, 0.0) / speed_m_s)


def _without_last_link(plan: Plan, request: PlanRequest) -> Plan:
    """The plan without the link to a person whose chain is made to a meeting place that they have yet to reach."""
    expected = {target.name for target in request.targets if target.is_meeting_place}
    if not expected or plan.why is None:
        return plan
    edges = tuple(edge for edge in plan.edges if expected.isdisjoint(edge))
    return structs.replace(plan, edges=edges, why=structs.replace(plan.why, meets=True))


def _hull(positions: Collection[Point]) -> Floats:
    """Corners of the convex hull, (n, 2) float."""
    return np.asarray(shapely.get_coordinates(shapely.convex_hull(shapely.multipoints([*positions]))))
