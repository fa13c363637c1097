"""The leader's planning job: where every robot should stand, and how it gets there.

The job runs in the background, and goes through the list :data:`STEPS`. The first *planner* in that list that has goals
gives them to all robots. Each *pass* after the planners then changes these goals or the tasks. A scenario can switch
off the steps that overrule the policy (:mod:`agents.core.optional_planners`).

The first paragraph of each step's docstring is published in the manual (:mod:`agents.leader.planner.mode_reference`).
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, partial
from typing import Any, ClassVar, Final, NamedTuple

import numpy as np
import shapely
from msgspec import structs

from agents.belief.tracking.search_map import SearchMap
from agents.belief.tracking.target import Target
from agents.core.wording import describe_place
from agents.leader.covering.covering import Covering
from agents.leader.covering.memory import list_covered
from agents.leader.drives.detours import find_path
from agents.leader.planner.door_check import DoorCheck
from agents.leader.planner.expectation import expect_whereabouts
from agents.leader.planner.going_back import go_back
from agents.leader.planner.ladder import climb, keep_rung
from agents.leader.planner.leash import hold_on_leash
from agents.leader.planner.mender import Mending, finish_closing, mend
from agents.leader.planner.plausibility import PlausibleRequest, make_plausible, nearest_free
from agents.leader.planner.result import PlanResult, last_relay, with_sent_robots
from agents.leader.planner.tasks import close_files, count_escorts, make_tasks, send
from agents.leader.planner.unblocking import hand_over_posts, swap_posts
from agents.leader.planner.who_plans import (
    are_posts_due,
    is_long_missed,
    is_mending_due,
    is_search_due,
    note_need_of_posts,
)
from agents.policies.assignment import Assignment, date_modes
from agents.policies.checked_posts import ask_policy
from agents.policies.loading import policy_of
from agents.policies.policy import Policy, build_policy
from agents.policies.request import PlanRequest, Rung
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import Transition
from agents.policies.site import Site
from agents.policies.situation import PlannedPosts, Situation
from planning.arrays import Floats
from planning.paths.reach_in_sight import time_in_sight
from protocol.messages import Plan, Point, RobotTask

LONGEST_SIGHT_S: Final = 60.0
"""Upper limit of the reported time for which the last relay is sure to keep seeing the person."""

NO_PLAN: Final = Plan(placements=(), edges=(), cost=0.0, relays_needed=0)
"""The empty plan. It is a placeholder until a planner has given goals."""


@dataclass(frozen=True, eq=False)
class Draft:
    """An unfinished plan, which each step hands to the next."""

    situation: Situation
    """The robots that planners may place, and the request."""
    sent: Mapping[str, Point]
    """The goals of the robots that an operator or a low battery has sent somewhere."""
    rung: Rung | None
    """The state of the ladder."""
    result: PlanResult
    """The result as it stands."""
    has_goals: bool = False
    """Whether a planner has given the goals, so that no further planner is asked."""
    posts: PlannedPosts | None = None
    """The result of the planner that has given the goals. None for the ladder and the mender, which give whole
    tasks."""
    escorted: Collection[str] = ()
    """The persons who may get escorts."""

    @property
    def request(self) -> PlanRequest:
        """The request that the plan answers."""
        return self.situation.plan_request

    def with_tasks(self, tasks: tuple[Assignment, ...]) -> Draft:
        """The draft with other tasks."""
        return replace(self, result=replace(self.result, tasks=tasks))


def climb_ladder(planner: TeamPlanner, draft: Draft) -> Draft:
    """Leads robots that do not hear the base station back to it. This step tries the mender first."""
    if planner.roadmap.team.base not in draft.request.unheard:
        return draft

    mending, rung = climb(planner.roadmap, draft.request, draft.situation.robots)
    return _take_mending(replace(draft, rung=rung), mending)


def mend_gap(planner: TeamPlanner, draft: Draft) -> Draft:
    """Closes a gap between the robots that are heard and the others."""
    if not is_mending_due(planner.roadmap, draft.request):
        return draft
    return _take_mending(draft, mend(planner.roadmap, draft.request, draft.situation.robots))


def search_person(planner: TeamPlanner, draft: Draft) -> Draft:
    """Searches for a person who is lost. For a crew, the policy does that."""
    request = draft.request
    if not (draft.situation.robots and is_search_due(planner.roadmap, request)):
        return draft

    keeps_relays = request.has_contact or not is_long_missed(planner.roadmap, request)
    posts = planner.site.search(draft.situation, keeps_relays=keeps_relays)
    return _take_posts(planner, draft, replace(posts, why=Transition.PERSON_LOST))


def take_posts(planner: TeamPlanner, draft: Draft) -> Draft:
    """Gives posts to a team that cannot spare an escort. This step replaces only the default policy."""
    if not (draft.situation.robots and are_posts_due(planner.roadmap, draft.request)):
        return draft

    posts = planner.covering.plan(draft.situation)
    why = draft.request.memory.posts_why
    return _take_posts(planner, draft, replace(posts, why=why), of_posts=posts.memory)


def follow_policy(planner: TeamPlanner, draft: Draft) -> Draft:
    """Asks the policy for the goals."""
    moves_kept_goals = planner.roadmap.runs("swap")
    posts = ask_policy(planner.policy, planner.site, draft.situation, moves_kept_goals=moves_kept_goals)
    return _take_posts(planner, draft, replace(posts, why=Transition.POLICY_PLANS), of_policy=posts.memory)


def swap_goals(planner: TeamPlanner, draft: Draft) -> Draft:
    """Swaps the goals of robots that cannot pass each other, and hands over a goal that its robot cannot reach."""
    if draft.posts is None:
        return draft

    fleet = planner.roadmap.fleet
    plan = hand_over_posts(draft.result.plan, draft.request, fleet)
    plan = swap_posts(plan, draft.request, fleet)
    return replace(draft, result=replace(draft.result, plan=plan))


def call_escorts(_: TeamPlanner, draft: Draft) -> Draft:
    """Marks each person whom the policy does not attend to, so that the next step lets the nearest robots follow."""
    if draft.posts is None:
        return draft

    persons = {one.name for one in draft.request.targets}
    return replace(draft, escorted=persons.difference(draft.posts.attended))


def obey_orders(planner: TeamPlanner, draft: Draft) -> Draft:
    """Makes the tasks. No step redirects or holds a robot that an operator or an overdue battery has sent."""
    request = draft.request
    if draft.posts is None:
        ordered = (send(name, goal, request) for name, goal in draft.sent.items())
        return draft.with_tasks((*draft.result.tasks, *ordered))

    team = planner.roadmap.team
    plan = with_sent_robots(draft.result.plan, draft.sent)
    speeds_m_s = {name: one.speed_m_s for name, one in team.persons.items()}
    attended = team.persons.keys() - draft.escorted
    why = draft.posts.why
    most = count_escorts(planner.roadmap)
    tasks = make_tasks(plan, request, planner.roadmap.fleet, speeds_m_s, draft.sent, attended, why, team.naming, most)
    return replace(draft, result=replace(draft.result, plan=plan, tasks=tasks))


def check_door(planner: TeamPlanner, draft: Draft) -> Draft:
    """Sends a spare of the default policy to check a shut door. A robot that goes to charge is not sent."""
    if draft.posts is None or is_search_due(planner.roadmap, draft.request):
        return draft
    return replace(draft, result=planner.door_check.send_spare(draft.request, draft.result))


def return_to_route(planner: TeamPlanner, draft: Draft) -> Draft:
    """Sends the robots of a failed radio route back. A robot that goes to charge is not sent back."""
    if not _are_links_checked(planner.roadmap, draft):
        return draft
    return draft.with_tasks(go_back(planner.roadmap, draft.request, draft.result.tasks))


def hold_back(planner: TeamPlanner, draft: Draft) -> Draft:
    """Holds a robot before it loses a link. A returning robot is never held, but a robot with a low battery may be."""
    if not _are_links_checked(planner.roadmap, draft):
        return draft

    result = draft.result
    relays = [one.robot for one in result.plan.relays]
    covered = list_covered(draft.request, result.memory.of_posts if _has_posts(draft) else None)
    return draft.with_tasks(hold_on_leash(planner.roadmap, draft.request, result.tasks, relays, *covered))


def finish_mending(planner: TeamPlanner, draft: Draft) -> Draft:
    """Lets a robot that has closed a gap drive on until its radio route is good, unless the robot goes to charge."""
    if not _are_links_checked(planner.roadmap, draft):
        return draft
    return draft.with_tasks(finish_closing(draft.request, draft.result.tasks))


class Step(NamedTuple):
    """One planner or pass of the leader."""

    name: str
    """The name by which the scenario key ``without`` switches the step off, if it is an optional planner."""
    run: Callable[[TeamPlanner, Draft], Draft]
    """The function of the step. It returns the draft unchanged if the step has nothing to do."""
    transitions: tuple[Transition, ...] = ()
    """The transitions that the step decides on."""
    is_planner: bool = False
    """Whether the step gives the goals of all robots, and so is skipped once they have goals."""


_LADDER: Final = (
    Transition.MENDING_STALLED,
    Transition.RETURN_FAILED,
    Transition.TEAMMATE_RETURNS,
    Transition.BASE_FAILED,
)
_POSTS: Final = (Transition.POSTS_KEPT, Transition.ESCORT_HELD, Transition.NO_SPARE_ESCORT)
_ORDERS: Final = (Transition.ORDERED, Transition.BATTERY_OVERDUE, Transition.BATTERY_LOW)

STEPS: Final = (
    Step("ladder", climb_ladder, _LADDER, is_planner=True),
    Step("mender", mend_gap, (Transition.GAP_OPEN, Transition.GAP_LEFT), is_planner=True),
    Step("search", search_person, (Transition.PERSON_LOST,), is_planner=True),
    Step("posts", take_posts, _POSTS, is_planner=True),
    Step("policy", follow_policy, (Transition.POLICY_PLANS,), is_planner=True),
    Step("swap", swap_goals),
    Step("escort", call_escorts, (Transition.PERSON_NEAR,)),
    Step("orders", obey_orders, _ORDERS),
    Step("door", check_door, (Transition.DOOR_SHUT,)),
    Step("return", return_to_route, (Transition.ROUTE_FAILED,)),
    Step("leash", hold_back, (Transition.LINK_AT_RISK,)),
    Step("mender", finish_mending, (Transition.GAP_UNFINISHED,)),
)
"""The steps of a plan, in the order in which they run."""


class TeamPlanner:
    """Answers the plan requests for one world. Every result is a function of the request alone.

    The first call of a method takes long, so the methods are called in jobs. They raise ValueError if the map cannot be
    planned on. Building the policy may raise any exception.

    Args:
        roadmap: the tables of that world.
    """

    steps: ClassVar[Sequence[Step]] = STEPS

    def __init__(self, roadmap: Roadmap) -> None:
        self.roadmap = roadmap
        self.covering = Covering(roadmap)
        self.door_check = DoorCheck(roadmap)
        self._team = roadmap.team

    @cached_property
    def site(self) -> Site:
        """The map and the team, as a policy gets them."""
        return Site(self.roadmap)

    @cached_property
    def policy(self) -> Policy:
        """The mission's policy."""
        policy = build_policy(policy_of(self.roadmap.briefing.planning), self.site)
        if not self._team.all_announce:
            _ = self.roadmap.search_maps  # built now, so that the plan after a person is lost does not come late
        return policy

    def prepare(self) -> None:
        """Build or load all that planning needs."""
        _ = self.policy

    def plan(self, request: PlanRequest) -> PlanResult:
        """A plan, with the robots' tasks.

        The plan leaves out robots that claim to be where no robot can be. The result names them.
        """
        request, left_out, hemmed_in = self._make_plausible(request)
        situation, sent = self._situate(self._look(request))
        draft = Draft(situation, sent, keep_rung(request), PlanResult(NO_PLAN, None))

        for step in self.steps:
            if self.roadmap.runs(step.name) and not (step.is_planner and draft.has_goals):
                draft = step.run(self, draft)

        return replace(self._conclude(draft), left_out=left_out, hemmed_in=hemmed_in)

    def _conclude(self, draft: Draft) -> PlanResult:
        """The result of a draft that has passed all steps. Each task says whether its robot ignores links."""
        request = draft.request
        tasks = draft.result.tasks
        if _are_links_checked(self.roadmap, draft):
            tasks = close_files(tasks, self._team.naming)

        has_leash = self.roadmap.runs("leash")
        keeps_links = has_leash and request.links.radio is not None and self._team.base not in request.unheard
        if not has_leash:
            tasks = tuple(structs.replace(one, ignores_links=True) for one in tasks)
        elif keeps_links:  # a first escort still keeps the person in sight, for the ranges
            tasks = tuple(structs.replace(one, ignores_links=not one.is_first_escort) for one in tasks)

        tasks = date_modes(tasks, request.assignments, request.time_s)
        memory = replace(draft.result.memory, rung=draft.rung, keeps_links=keeps_links)
        return replace(draft.result, tasks=tasks, paths=self._find_paths(tasks, request), memory=memory)

    def situation_of(self, request: PlanRequest) -> Situation:
        """What :meth:`plan` would tell the policy."""
        return self._situate(self._look(self._make_plausible(request).request))[0]

    def object_to(self, place: Point, robot: str | None) -> str:
        """Why ``robot`` cannot be sent to a position; empty if it can. Without ``robot``: why no robot can."""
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
        """The request with updated search maps, and with the time of each person's last contact.

        A search map holds the positions where a person can be while no peer measures a range to the person.
        """
        heard = {one.name: request.time_s for one in request.targets if one.name in request.margins.routes_db}
        memory = replace(request.memory, contact_s={**request.memory.contact_s, **heard})
        maps = {
            person.name: found
            for person in request.targets
            if (found := self._search(request, person, memory.search_maps.get(person.name, memory.search_map)))
        }
        only = maps.get(self._team.first_person.name) if len(self._team.persons) == 1 else None
        return replace(request, memory=replace(memory, search_map=only, search_maps=maps))

    def _search(self, request: PlanRequest, target: Target, known: SearchMap | None) -> SearchMap | None:
        """The updated search map of one person; None if the person has announced a path, or is ranged."""
        if target.announced_path:
            return None
        excused = {*target.without_radio, *request.unheard}
        eyes = [position for name, position in request.onset.places.items() if name not in excused]
        return self.roadmap.search_maps.update(known, target.region, np.reshape(eyes, (-1, 2)), request.time_s)

    def _situate(self, request: PlanRequest) -> tuple[Situation, dict[str, Point]]:
        """What the policy is told, and the goals of the robots that operators have sent somewhere."""
        fleet = self.roadmap.fleet
        positions = request.onset.places
        sent: dict[str, Point] = {}
        for name, goal in request.sent.items():
            if name in positions and name in fleet:
                x, y = fleet[name].graph.geodesics.nearest(goal).tolist()  # an obstacle may have covered the goal since
                sent[name] = (x, y)

        robots = {name: position for name, position in positions.items() if name not in {self._team.base, *sent}}
        obstacles = [*sent.values(), *((x, y) for path in request.lost.values() for x, y in path.tolist())]
        whereabouts = partial(expect_whereabouts, self.roadmap, request)
        notes = request.memory.notes
        space = self.site.space
        if robots and self.roadmap.has_default_policy and self.roadmap.runs("posts"):
            request = replace(request, memory=note_need_of_posts(self.covering, request, robots))
        situation = Situation(
            whereabouts,
            robots,
            request.previous,
            obstacles,
            notes,
            request,
            space,
            time_s=request.time_s,
            range_age_s=max((one.range_age_s(request.time_s) for one in request.targets), default=math.inf),
            links=request.links,
            unheard=frozenset(request.unheard.keys() & robots.keys()),
        )
        return situation, sent

    def _find_paths(self, tasks: Sequence[RobotTask], request: PlanRequest) -> dict[str, tuple[Point, ...]]:
        """Robot → its shortest path to the goal of its task. A robot without a path is left out."""
        paths = {}
        for task in tasks:
            kind = self.roadmap.fleet[task.robot]
            start = request.onset.places[task.robot]
            if kind.graph.geodesics.joins(start, task.goal):
                path = find_path(kind, start, task.goal, request.blocked)
                paths[task.robot] = tuple((x, y) for x, y in path.round(2).tolist())
        return paths


def _take_mending(draft: Draft, mending: Mending | None) -> Draft:
    """The draft with the tasks that close a gap, if there are any. The draft then keeps the previous plan."""
    if mending is None:
        return draft

    request = draft.request
    memory = replace(request.memory, closing=mending.closing)
    result = PlanResult(request.previous or NO_PLAN, None, memory=memory, tasks=mending.tasks, gap=mending.gap)
    return replace(draft, result=result, has_goals=True)


def _take_posts(planner: TeamPlanner, draft: Draft, posts: PlannedPosts, **remembered: Any) -> Draft:
    """The draft with a planner's goals. ``remembered`` has the fields of the memory that this planner hands on."""
    request = draft.request
    memory = replace(request.memory, closing={}, of_policy=None)
    memory = replace(memory, **remembered)
    in_sight_s = min(
        _time_in_sight(planner.roadmap, posts.plan.for_person(one.name), request, one) for one in request.targets
    )

    plan = _without_last_link(posts.plan, request)
    result = PlanResult(plan, None, costs=posts.costs, in_sight_s=in_sight_s, memory=memory)
    return replace(draft, result=result, has_goals=True, posts=posts)


def _has_posts(draft: Draft) -> bool:
    """Whether the step ``posts`` has given the goals."""
    return draft.posts is not None and draft.posts.why in _POSTS


def _are_links_checked(roadmap: Roadmap, draft: Draft) -> bool:
    """Whether the passes that keep links apply. They apply only while the base station is heard.

    With radio links, every plan is checked. With links by sight, only the goals of the step ``posts`` are checked.
    """
    request = draft.request
    return roadmap.team.base not in request.unheard and (request.links.radio is not None or _has_posts(draft))


def _time_in_sight(roadmap: Roadmap, plan: Plan, request: PlanRequest, target: Target) -> float:
    """For how many seconds the last relay, standing at its start position, sees the person wherever they go."""
    speed_m_s = roadmap.team.person_speed_m_s
    possible = np.array(target.announced_path[:1]) if target.region is None else _hull(target.region.samples)
    if not len(possible):
        return 0.0

    watcher = request.onset.places[last_relay(plan) or roadmap.team.base]
    gone_m = request.lead_s * speed_m_s
    in_reach_m = request.links.max_length_m - float(np.hypot(*(possible - watcher).T).max()) - gone_m
    in_sight_s = time_in_sight(request.links.sight, watcher, possible, speed_m_s, gone_m)
    return min(LONGEST_SIGHT_S, in_sight_s, max(in_reach_m, 0.0) / speed_m_s)


def _without_last_link(plan: Plan, request: PlanRequest) -> Plan:
    """The plan without its links to persons who have yet to reach their meeting place, where their chain ends."""
    expected = {target.name for target in request.targets if target.is_meeting_place}
    if not expected or plan.why is None:
        return plan
    edges = tuple(edge for edge in plan.edges if expected.isdisjoint(edge))
    return structs.replace(plan, edges=edges, why=structs.replace(plan.why, meets=True))


def _hull(positions: Collection[Point]) -> Floats:
    """Corners of the convex hull, (n, 2) float."""
    return np.asarray(shapely.get_coordinates(shapely.convex_hull(shapely.multipoints([*positions]))))
