"""The leader's planning job: where every robot should stand, and how it gets there.

The job runs beside the control loop. One planner gives the goals (:mod:`agents.leading.planner.who_plans`), and they
become tasks (:mod:`agents.leading.planner.tasks`). Then the robots of a failed route go back, and the leash holds the
others within their links.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from functools import cached_property, partial
from typing import Final

import numpy as np
import shapely
from msgspec import structs

from agents.leading.planner.door_check import DoorCheck
from agents.leading.planner.going_back import go_back
from agents.leading.planner.ladder import climb, keep_rung
from agents.leading.planner.leash import hold_on_leash
from agents.leading.planner.mender import Mending, finish_closing, mend
from agents.leading.planner.plausibility import PlausibleRequest, make_plausible, nearest_free
from agents.leading.planner.result import PlanResult, last_relay, with_sent_robots
from agents.leading.planner.tasks import close_files, make_tasks, send
from agents.leading.planner.unblocking import hand_over_posts, swap_posts
from agents.leading.planner.who_plans import Planner, is_long_missed, list_planners, note_need_of_posts
from agents.policies.assignment import date_modes
from agents.policies.checked_posts import ask_policy
from agents.policies.covering.covering import Covering
from agents.policies.covering.memory import list_covered
from agents.policies.detours import find_path
from agents.policies.expectation import expect_whereabouts
from agents.policies.loading import policy_of
from agents.policies.policy import Policy, build_policy
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import Transition
from agents.policies.site import Site
from agents.policies.situation import PlannedPosts, Situation
from agents.tracking.search_map import SearchMap
from agents.tracking.target import Target
from agents.wording import describe_place
from planning.arrays import Floats
from planning.paths.reach_in_sight import time_in_sight
from protocol.messages import Plan, Point, RobotTask

LONGEST_SIGHT_S: Final = 60.0
"""Longest time in sight that the leader reports."""

NO_PLAN: Final = Plan(placements=(), edges=(), cost=0.0, relays_needed=0)


class TeamPlanner:
    """Answers the plan requests for one world. Every result is a function of the request alone.

    Its methods take long at first, so jobs call them. They raise ValueError if the map cannot be planned on, and
    building the policy may raise anything.

    Args:
        roadmap: the tables of that world.
    """

    def __init__(self, roadmap: Roadmap) -> None:
        self.roadmap, self._team, self._covering = roadmap, roadmap.team, Covering(roadmap)
        self._door_check = DoorCheck(roadmap)

    @cached_property
    def _site(self) -> Site:
        return Site.of(self.roadmap)

    @cached_property
    def _policy(self) -> Policy:
        policy = build_policy(policy_of(self.roadmap.briefing.planning), self._site)
        if not self._team.all_announce:
            _ = self.roadmap.search_maps  # built now, so that the plan after a person is lost does not come late
        return policy

    def prepare(self) -> None:
        """Build or load all that planning needs."""
        _ = self._policy

    def plan(self, request: PlanRequest) -> PlanResult:
        """A plan, with the robots' tasks.

        The plan leaves out robots that claim to be where no robot can be. The result names them.
        """
        request, left_out, hemmed_in = self._make_plausible(request)
        situation, sent = self._situate(self._look(request))
        request, rung = situation.plan_request, keep_rung(request)
        for planner in list_planners(self.roadmap, request):
            if planner == "ladder":
                mending, rung = climb(self.roadmap, request, situation.robots)
            elif planner == "mender":
                mending = mend(self.roadmap, request, situation.robots)
            else:
                result = replace(self._deploy(planner, situation, sent), hemmed_in=hemmed_in)
                break
            if mending is not None:
                result = self._close_gap(mending, request, sent)
                break
        hears_base = self._team.base not in request.unheard
        tasks, keeps_links = result.tasks, hears_base and request.links.radio is not None
        if keeps_links or (hears_base and planner == "posts"):
            covered = list_covered(request, result.memory.of_posts if planner == "posts" else None)
            tasks, relays = go_back(self.roadmap, request, tasks), [one.robot for one in result.plan.relays]
            tasks = hold_on_leash(self.roadmap, request, tasks, relays, *covered)
            tasks = close_files(finish_closing(request, tasks), self._team.naming)
        if keeps_links:  # a first escort still minds its sight of the person, for the ranges
            tasks = tuple(structs.replace(one, ignores_links=not one.is_first_escort) for one in tasks)
        tasks = date_modes(tasks, request.assignments, request.time_s)
        memory = replace(result.memory, rung=rung, keeps_links=keeps_links)
        return replace(result, left_out=left_out, tasks=tasks, paths=self._find_paths(tasks, request), memory=memory)

    def _deploy(self, planner: Planner, situation: Situation, sent: Mapping[str, Point]) -> PlanResult:
        request, memory = situation.plan_request, replace(situation.plan_request.memory, closing={}, of_policy=None)
        if planner == "policy" or not situation.robots:
            posts = ask_policy(self._policy, self._site, situation)
            memory, why = replace(memory, of_policy=posts.memory), Transition.POLICY_PLANS
        elif planner == "posts":
            posts = self._covering.plan(situation)
            memory, why = replace(memory, of_posts=posts.memory), memory.posts_why
        else:
            keeps_relays = request.has_contact or not is_long_missed(self.roadmap, request)
            posts, why = self._site.search(situation, keeps_relays=keeps_relays), Transition.PERSON_LOST
        in_sight_s = min(self._time_in_sight(posts.plan.for_person(one.name), request, one) for one in request.targets)
        result = self._move(situation, _without_last_link(posts.plan, request), sent, replace(posts, why=why))
        result = replace(result, costs=posts.costs, in_sight_s=in_sight_s, memory=memory)
        return result if planner == "search" else self._door_check.send_spare(request, result)

    def situation_of(self, request: PlanRequest) -> Situation:
        """What :meth:`plan` would tell the policy."""
        return self._situate(self._look(self._make_plausible(request).request))[0]

    def object_to(self, place: Point, robot: str | None = None) -> str:
        """Why a robot cannot be sent to a position, or no robot if none is named; empty if it can."""
        where = describe_place(place, self.roadmap.graph.free.rooms)
        if nearest_free(self.roadmap.graph, place) is None:
            return f"no robot can reach {where}: it is inside a wall, or no path leads there"
        if robot is not None and nearest_free(self.roadmap.fleet[robot].graph, place) is None:
            return f"{robot} is too wide to reach {where}: send a smaller robot"
        if robot is not None and not self.roadmap.fleet[robot].graph.geodesics.joins(self._team.starts[robot], place):
            return f"{robot} cannot leave its storey, and {where} is on another: send a robot that climbs"
        return ""

    def _make_plausible(self, request: PlanRequest) -> PlausibleRequest:
        return make_plausible(request, self.roadmap)

    def _look(self, request: PlanRequest) -> PlanRequest:
        """The request with what the team knows from the silence of its peers, which are where they will be."""
        heard = {one.name: request.time_s for one in request.targets if one.name in request.margins.routes_db}
        memory = replace(request.memory, contact_s={**request.memory.contact_s, **heard})
        maps = {
            one.name: found
            for one in request.targets
            if (found := self._search(request, one, memory.search_maps.get(one.name, memory.search_map)))
        }
        only = maps.get(self._team.first_person.name) if len(self._team.persons) == 1 else None
        return replace(request, memory=replace(memory, search_map=only, search_maps=maps))

    def _search(self, request: PlanRequest, target: Target, known: SearchMap | None) -> SearchMap | None:
        if target.announced_path:
            return None
        excused = {*target.without_radio, *request.unheard}
        eyes = [position for name, position in request.onset.places.items() if name not in excused]
        return self.roadmap.search_maps.update(known, target.region, np.reshape(eyes, (-1, 2)), request.time_s)

    def _situate(self, request: PlanRequest) -> tuple[Situation, dict[str, Point]]:
        """What the policy is told, and the goals of the robots that operators have sent somewhere."""
        fleet, positions = self.roadmap.fleet, request.onset.places
        asked = {
            name: nearest_free(fleet[name].graph, goal)
            for name, goal in request.sent.items()
            if name in positions and name in fleet
        }
        sent = {name: goal for name, goal in asked.items() if goal is not None}
        robots = {name: position for name, position in positions.items() if name not in {self._team.base, *sent}}
        obstacles = [*sent.values(), *((x, y) for path in request.lost.values() for x, y in path.tolist())]
        whereabouts = partial(expect_whereabouts, self.roadmap, request)
        notes, space = request.memory.notes, self._site.space
        if robots and self.roadmap.has_default_policy:
            request = replace(request, memory=note_need_of_posts(self._covering, request, robots))
        return Situation(whereabouts, robots, request.previous, obstacles, notes, request, space), sent

    def _move(self, situation: Situation, plan: Plan, sent: Mapping[str, Point], posts: PlannedPosts) -> PlanResult:
        """The plan with the robots' tasks."""
        request, fleet = situation.plan_request, self.roadmap.fleet
        plan = with_sent_robots(swap_posts(hand_over_posts(plan, request, fleet), request, fleet), sent)
        speeds_m_s = {name: one.speed_m_s for name, one in self._team.persons.items()}
        tasks = make_tasks(plan, request, fleet, speeds_m_s, sent, posts.attended, posts.why, self._team.naming)
        return PlanResult(plan, None, tasks=tasks)

    def _close_gap(self, mending: Mending, request: PlanRequest, sent: Mapping[str, Point]) -> PlanResult:
        ordered = (send(name, at, request) for name, at in sent.items())
        tasks, memory = (*mending.tasks, *ordered), replace(request.memory, closing=mending.closing)
        return PlanResult(request.previous or NO_PLAN, None, memory=memory, tasks=tasks, gap=mending.gap)

    def _find_paths(self, tasks: Sequence[RobotTask], request: PlanRequest) -> dict[str, tuple[Point, ...]]:
        paths = {}
        for task in tasks:
            kind = self.roadmap.fleet[task.robot]
            start = request.onset.places[task.robot]
            if kind.graph.geodesics.joins(start, task.goal):
                path = find_path(kind, start, task.goal, request.blocked)
                paths[task.robot] = tuple((x, y) for x, y in path.round(2).tolist())
        return paths

    def _time_in_sight(self, plan: Plan, request: PlanRequest, target: Target) -> float:
        """How long after the onset the end of the chain keeps seeing the person, who may go anywhere from now on."""
        speed_m_s = self._team.person_speed_m_s
        possible = np.array(target.announced_path[:1]) if target.region is None else _hull(target.region.samples)
        if not len(possible):
            return 0.0
        watcher, gone_m = request.onset.places[last_relay(plan) or self._team.base], request.lead_s * speed_m_s
        in_reach_m = request.links.max_length_m - float(np.hypot(*(possible - watcher).T).max()) - gone_m
        in_sight_s = time_in_sight(request.links.sight, watcher, possible, speed_m_s, gone_m)
        return min(LONGEST_SIGHT_S, in_sight_s, max(in_reach_m, 0.0) / speed_m_s)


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
