"""Adds a certified motion in stages to a plan."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from functools import cached_property

from agents.leader.planner.plausibility import PlausibleRequest, make_plausible
from agents.leader.planner.result import Option, PlanResult, last_relay, with_sent_robots
from agents.leader.planner.team_planner import Draft, Passes, TeamPlanner
from agents.policies.request import PlanRequest
from agents.policies.situation import Situation
from agents.thesis.stages.certificate_judge import certificate_judge
from agents.thesis.stages.exchange import exchange_goals, rename_robots
from agents.thesis.stages.motion_planner import MotionPlanner
from planning.links.link_model import LinkModel
from protocol.messages import Plan, Point


def plan_motion(planner: TeamPlanner, draft: Draft) -> Draft:
    """Add the certified motion to the goals. That motion keeps the links, so no other pass is needed."""
    assert isinstance(planner, StagedPlanner)
    goals = draft.result
    base = planner.site.base
    result = _plan_stages(planner.motions, base, draft.situation, goals.plan, draft.sent, goals.short_moves)
    return replace(draft, result=replace(result, costs=goals.costs, in_sight_s=goals.in_sight_s, memory=goals.memory))


class StagedPlanner(TeamPlanner):
    """A team planner whose result has a certified motion in place of tasks.

    The planner leaves out robots that touch something and have no room to move away.
    """

    @cached_property
    def motions(self) -> MotionPlanner:
        """The planner of certified motions."""
        roadmap = self.roadmap
        judge = certificate_judge(roadmap.briefing, roadmap.world)
        return MotionPlanner(roadmap.briefing, roadmap.links.sight, roadmap.graph, judge)

    def prepare(self) -> None:
        """Build or load all that planning needs."""
        _ = self.motions, self.policy

    def _list_passes(self, draft: Draft) -> Passes:
        return {"motion": plan_motion} if draft.choice.mending is None else {}

    def _make_plausible(self, request: PlanRequest) -> PlausibleRequest:
        return make_plausible(request, self.roadmap, self.motions.clear)


def _plan_stages(
    motions: MotionPlanner, base: Point, situation: Situation, plan: Plan, sent: Mapping[str, Point], short_moves: bool
) -> PlanResult:
    """Return the plan with the motion to its goals. Robots may exchange their goals if that improves the motion."""
    request = situation.plan_request
    robots = situation.robots
    held_up = short_moves and motions.find_late(request.onset)
    if not (robots or sent) or ({**_goals(plan), **sent} == request.heading and not held_up):
        return PlanResult(with_sent_robots(plan, sent), None)

    searches = plan.why is not None and plan.why.searches
    plans = [plan]
    if not short_moves and (plan.edges or not searches):
        going = {name: robots[name] for name, goal in _goals(plan).items() if goal != robots[name]}
        plans += [exchange_goals(plan, motions.geodesics, some, request.previous) for some in (going, robots)]

    # Short moves need the target's whereabouts only to keep the link to an announced path.
    agent = situation.whereabouts if not short_moves or request.target.announced_path else None
    links = _links_of(plan, request, base)

    def attempt(choices: Collection[Plan]) -> PlanResult:
        with_sent = [with_sent_robots(choice, sent) for choice in choices]
        options = {_option(choice, request.previous, robots): choice for choice in with_sent}
        motion = motions.plan(
            request.onset, [*options], agent, request.lost, links=links, searches=searches, hasty=short_moves
        )
        return PlanResult(options[motion.option], motion, short_moves=short_moves)

    try:
        result = attempt(dict.fromkeys(plans))
        barred = None if result.motion is None else result.motion.barred
        # If a robot stays and blocks another robot's only path, it would do so in every plan. So the two exchange their
        # goals.
        if short_moves and barred and robots.keys() >= set(barred):
            instead = attempt([rename_robots(plan, dict([barred, barred[::-1]]))])
            return instead if instead.motion is not None and instead.motion.arrives else result
    except ValueError as problem:
        return PlanResult(with_sent_robots(plan, sent), None, str(problem))
    return result


def _links_of(plan: Plan, request: PlanRequest, base: Point) -> LinkModel:
    """The links for the motion: as measured, unless the plan itself has to rely on a dead link or a silent router."""
    links = request.links
    routers = {router.name: router.position for router in plan.routers}
    positions = {**routers, **_goals(plan)}
    persons = {target.name for target in request.targets}
    ends = [[positions.get(name, base) for name in edge] for edge in plan.edges if persons.isdisjoint(edge)]
    relies = not links.silent_routers.isdisjoint(routers) or not all(links.carries(*pair) for pair in ends)
    return links.unmeasured if relies else links


def _goals(plan: Plan) -> dict[str, Point]:
    return {placement.robot: placement.position for placement in plan.placements}


def _option(plan: Plan, before: Plan | None, robots: Collection[str]) -> Option:
    relays = [last_relay(known) for known in (plan, before) if known is not None]
    return Option(_goals(plan), [name for name in dict.fromkeys(relays) if name is not None and name in robots])
