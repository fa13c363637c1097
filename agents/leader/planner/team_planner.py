"""The leader's planning job: where every robot should stand, and how it gets there.

The job runs in the background. The partition's state selects one *planner*, which gives goals to all robots
(:mod:`agents.leader.planner.who_plans`). Each *pass* then changes these goals or the tasks. A scenario can switch off
the planners and passes that overrule the policy (:mod:`agents.core.optional_planners`).
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, partial
from typing import Final, TypeAlias

import numpy as np
import shapely
from msgspec import structs

from agents.belief.tracking.search_map import SearchMap
from agents.belief.tracking.target import Target
from agents.core.wording import describe_place
from agents.leader.covering.covering import Covering
from agents.leader.covering.memory import list_in_contact
from agents.leader.drives.detours import find_path
from agents.leader.drives.stop_graph import StopGraph
from agents.leader.planner.door_check import DoorCheck
from agents.leader.planner.escorts import close_files
from agents.leader.planner.expectation import expect_whereabouts
from agents.leader.planner.gap import doubt_closers
from agents.leader.planner.going_back import go_back
from agents.leader.planner.leash import hold_on_leash
from agents.leader.planner.mender import finish_closing
from agents.leader.planner.plausibility import PlausibleRequest, make_plausible, nearest_free
from agents.leader.planner.result import PlanResult, last_relay, with_sent_robots
from agents.leader.planner.search import plan_search
from agents.leader.planner.tasks import make_gap_tasks, make_tasks, send
from agents.leader.planner.unblocking import hand_over_posts, swap_closers, swap_posts
from agents.leader.planner.who_plans import Choice, choose_planner, is_long_missed
from agents.policies.assignment import Assignment, date_modes
from agents.policies.checked_posts import ask_policy
from agents.policies.loading import policy_of
from agents.policies.policy import Policy, build_policy
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import Mode
from agents.policies.site import Site
from agents.policies.situation import Situation
from agents.policies.team_state import Planner
from agents.policies.weights import Weights
from planning.arrays import Floats
from planning.paths.reach_in_sight import time_in_sight
from planning.world.zones import zone_at
from protocol.messages import Plan, Point, RobotTask

LONGEST_SIGHT_S: Final = 60.0
"""Upper limit of the reported time for which the last relay is sure to keep seeing the person."""

NO_PLAN: Final = Plan(placements=(), edges=(), cost=0.0, relays_needed=0)
"""The empty plan. It stands for the previous plan if a gap opens before the first."""

MODES: Final = {Planner.SEARCH: Mode.SEARCHING, Planner.POSTS: Mode.AT_POST, Planner.POLICY: Mode.DEPLOYED}
"""Planner → the mode of the robots that drive to the goals of its plan."""


@dataclass(frozen=True, eq=False)
class Draft:
    """An unfinished plan, which each pass hands to the next."""

    situation: Situation
    """The robots that planners may place, and the request."""
    sent: Mapping[str, Point]
    """The goals of the robots that an operator or a low battery has sent somewhere."""
    choice: Choice
    """Who has given the goals."""
    result: PlanResult
    """The result as it stands."""
    attended: Collection[str] = ()
    """The persons beside whom the planner places robots itself."""
    covered: Sequence[Floats] | None = None
    """The groups of positions (m, 2) that the planner wants to stay covered; None: those of the persons in contact."""

    @property
    def request(self) -> PlanRequest:
        """The request that the plan answers."""
        return self.situation.plan_request

    def with_tasks(self, tasks: tuple[Assignment, ...]) -> Draft:
        """The draft with other tasks."""
        return replace(self, result=replace(self.result, tasks=tasks))


def swap_goals(planner: TeamPlanner, draft: Draft) -> Draft:
    """Swap the goals of robots that cannot pass each other, and hand over a goal that its robot cannot reach."""
    fleet = planner.roadmap.fleet
    plan = hand_over_posts(draft.result.plan, draft.request, fleet)
    plan = swap_posts(plan, draft.request, fleet)
    return replace(draft, result=replace(draft.result, plan=plan))


def give_tasks(planner: TeamPlanner, draft: Draft) -> Draft:
    """Make the tasks, with escorts. No pass redirects a robot that an operator or an overdue battery has sent."""
    plan = with_sent_robots(draft.result.plan, draft.sent)
    tasks = make_tasks(planner.roadmap, draft.request, plan, draft.sent, draft.attended, MODES[draft.choice.planner])
    return replace(draft, result=replace(draft.result, plan=plan, tasks=tasks))


def give_gap_tasks(planner: TeamPlanner, draft: Draft) -> Draft:
    """Make the tasks at a gap, with escorts."""
    assert draft.choice.mending is not None
    tasks = make_gap_tasks(planner.roadmap, draft.request, draft.choice.mending.goals)
    return draft.with_tasks((*tasks, *(send(name, goal, draft.request) for name, goal in draft.sent.items())))


def swap_gap_tasks(planner: TeamPlanner, draft: Draft) -> Draft:
    """Swap the tasks of robots that cannot pass each other on their way to a gap."""
    return replace(draft, result=swap_closers(draft.result, draft.request, planner.roadmap.fleet))


def check_door(planner: TeamPlanner, draft: Draft) -> Draft:
    """Send a spare of the default policy to check a shut door. A robot that goes to charge is not sent."""
    return replace(draft, result=planner.door_check.send_spare(draft.request, draft.result))


def return_to_route(planner: TeamPlanner, draft: Draft) -> Draft:
    """Send the robots of a failed radio route back. A robot that goes to charge is not sent back."""
    return draft.with_tasks(go_back(planner.roadmap, draft.request, draft.result.tasks))


def hold_back(planner: TeamPlanner, draft: Draft) -> Draft:
    """Hold a robot before it loses a link. A returning robot is never held, but a robot with a low battery may be."""
    relays = [one.robot for one in draft.result.plan.relays]
    covered = list_in_contact(draft.request) if draft.covered is None else draft.covered
    return draft.with_tasks(hold_on_leash(planner.roadmap, draft.request, draft.result.tasks, relays, *covered))


def finish_mending(_: TeamPlanner, draft: Draft) -> Draft:
    """Let a robot that has closed a gap drive on until its radio route is good, unless the robot goes to charge."""
    return draft.with_tasks(finish_closing(draft.request, draft.result.tasks))


Passes: TypeAlias = Mapping[str, Callable[["TeamPlanner", Draft], Draft]]
"""Passes in the order in which they run. The scenario key ``without`` switches a pass off by its name."""

GOAL_PASSES: Final[Passes] = {"swap": swap_goals, "tasks": give_tasks, "door": check_door}
"""The passes that turn the goals of a plan into tasks."""

GAP_PASSES: Final[Mapping[Planner, Passes]] = {
    Planner.MENDER: {"tasks": give_gap_tasks, "swap": swap_gap_tasks},
    Planner.LADDER: {"tasks": give_gap_tasks},
}
"""The passes that take their place at a gap. The ladder's deadline is for one robot, so that robot keeps its goal."""

LINK_PASSES: Final[Passes] = {"return": return_to_route, "leash": hold_back, "mender": finish_mending}
"""The passes that keep the links."""


class TeamPlanner:
    """Answers the plan requests for one world. Every result is a function of the request alone.

    The first call of a method takes long, so the methods are called in jobs. They raise ValueError if the map cannot be
    planned on. Building the policy may raise any exception.

    Args:
        roadmap: the tables of that world.
    """

    def __init__(self, roadmap: Roadmap) -> None:
        self.roadmap = roadmap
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

    @cached_property
    def _covering(self) -> Covering:
        """The planner of posts. Only the default policy has posts, so the policy's options are weights."""
        return Covering(self.roadmap, Weights(self.site, policy_of(self.roadmap.briefing.planning).options))

    def prepare(self) -> None:
        """Build or load all that planning needs."""
        _ = self.policy

    def plan(self, request: PlanRequest) -> PlanResult:
        """A plan, with the robots' tasks.

        The plan leaves out robots that claim to be where no robot can be. The result names them.
        """
        request, left_out, hemmed_in = self._make_plausible(request)
        draft = self._give_goals(*self._situate(self._look(request)))

        for name, run in self._list_passes(draft).items():
            if self.roadmap.runs(name):
                draft = run(self, draft)

        return replace(self._conclude(draft), left_out=left_out, hemmed_in=hemmed_in)

    def _give_goals(self, situation: Situation, sent: Mapping[str, Point]) -> Draft:
        """The draft with the goals of the planner that the partition's state selects."""
        roadmap = self.roadmap
        request = situation.plan_request
        stops = StopGraph(roadmap, request)
        choice = choose_planner(stops, situation.robots)
        memory = replace(request.memory, progress=choice.progress)
        if (mending := choice.mending) is not None:  # the ladder and the mender keep the previous plan
            memory = replace(memory, closing=mending.closing)
            result = PlanResult(request.previous or NO_PLAN, None, memory=memory, gap=mending.gap)
            return Draft(situation, sent, choice, result)

        memory = replace(memory, closing={}, of_policy=None)
        covered = None
        if choice.planner is Planner.SEARCH:
            keeps_relays = request.has_contact or not is_long_missed(roadmap, request)
            posts = plan_search(stops, situation, keeps_relays=keeps_relays)
        elif choice.planner is Planner.POSTS:
            posts, covered = self._covering.plan(stops, situation)
            memory = replace(memory, of_posts=posts.memory)
        else:
            posts = ask_policy(self.policy, self.site, situation, moves_kept_goals=roadmap.runs("swap"))
            memory = replace(memory, of_policy=posts.memory)

        plan = posts.plan
        in_sight_s = min(_time_in_sight(roadmap, plan.for_person(one.name), request, one) for one in request.targets)
        plan = _without_last_link(plan, request)
        result = PlanResult(
            plan, None, short_moves=posts.short_moves, costs=posts.costs, in_sight_s=in_sight_s, memory=memory
        )
        return Draft(situation, sent, choice, result, posts.attended, covered)

    def _list_passes(self, draft: Draft) -> Passes:
        goal_passes = GAP_PASSES.get(draft.choice.planner, GOAL_PASSES)
        link_passes = LINK_PASSES if _are_links_checked(self.roadmap, draft) else {}
        return {**goal_passes, **link_passes}

    def _conclude(self, draft: Draft) -> PlanResult:
        """The result of a draft that has been through all passes. Each task says whether its robot ignores links."""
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
        gap = draft.result.gap and doubt_closers(draft.result.gap, request)
        return replace(draft.result, tasks=tasks, gap=gap, paths=self._find_paths(tasks, request))

    def situation_of(self, request: PlanRequest) -> Situation:
        """What :meth:`plan` would tell the policy."""
        return self._situate(self._look(self._make_plausible(request).request))[0]

    def object_to(self, place: Point, robot: str | None) -> str:
        """Why ``robot`` cannot be sent to a position; empty if it can. Without ``robot``: why no robot can."""
        where = describe_place(place, self.roadmap.graph.free.rooms)
        if (zone := zone_at(self.roadmap.briefing.zones, place)) is not None:
            return f"{where} is in the keep-out zone '{zone.name}', which no order lifts: choose a position outside it"
        if self.roadmap.is_barred(place):
            return f"a keep-out zone cuts the robots off from {where}: choose a position on their side of it"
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


def _are_links_checked(roadmap: Roadmap, draft: Draft) -> bool:
    """Whether the passes that keep links apply. They apply only while the base station is heard.

    With radio links, every plan is checked. With links by sight, only the goals of the planner ``posts`` are checked.
    """
    request = draft.request
    has_posts = draft.choice.planner is Planner.POSTS
    return roadmap.team.base not in request.unheard and (request.links.radio is not None or has_posts)


def _time_in_sight(roadmap: Roadmap, plan: Plan, request: PlanRequest, target: Target) -> float:
    """For how many seconds the last relay, standing at its start position, sees the person wherever they go."""
    speed_m_s = roadmap.team.person_speed_m_s
    possible = np.array(target.announced_path[:1]) if target.region is None else _hull(target.region.samples)
    if not len(possible):
        return 0.0

    watcher = request.onset.places[last_relay(plan) or roadmap.team.base]
    gone_m = request.lead_s * speed_m_s
    in_reach_m = request.links.max_length_m - float(np.hypot(*(possible - watcher).T).max()) - gone_m

    # `time_in_sight` takes long, even to find that the person may be hidden already.
    sight = request.links.sight
    if in_reach_m <= 0.0 or not np.all(sight.line_of_sight(watcher, possible[sight.contains(possible)])):
        return 0.0
    return min(LONGEST_SIGHT_S, time_in_sight(sight, watcher, possible, speed_m_s, gone_m), in_reach_m / speed_m_s)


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
