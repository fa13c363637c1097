"""Makes the tasks of robots that steer themselves from the goals of any planner.

The escorts follow their persons (:mod:`agents.leader.planner.escorts`). All other robots drive to their goals.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping

from msgspec import structs

from agents.core.naming import Naming
from agents.core.wording import AS_SPARE
from agents.leader.drives.travel_time import AT_POST_M
from agents.leader.planner.escorts import escort_at_gap, escort_by_plan
from agents.leader.planner.gap import Goal
from agents.policies.assignment import Assignment, assign
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import Mode
from protocol.messages import Plan, Point


def make_tasks(
    roadmap: Roadmap,
    request: PlanRequest,
    plan: Plan,
    sent: Collection[str],
    attended: Collection[str],
    mode: Mode,
) -> tuple[Assignment, ...]:
    """The task of each robot of a plan, by falling right of way.

    Args:
        roadmap: has the kinds of the robots.
        request: the request that the plan answers.
        plan: has a goal for each robot that takes part.
        sent: the robots that operators, or empty batteries, have sent somewhere.
        attended: the persons beside whom the planner posts robots itself.
        mode: the mode of the robots that simply drive to their goals.
    """
    goals = {one.robot: one.position for one in plan.placements}
    escorts = escort_by_plan(roadmap, request, plan, sent, attended)

    places = request.onset.places
    if any(one.robot not in escorts and math.dist(places[one.robot], one.position) > AT_POST_M for one in plan.relays):
        # The policy has planned without the robots that are to charge, so they stay until the new chain stands.
        goals |= {name: places[name] for name in sent if name in request.homeward}

    others = (
        send(name, goal, request)
        if name in sent or name in request.homeward
        else assign(name, mode, goal, _explain(name, plan, roadmap.team.naming))
        for name, goal in goals.items()
        if name not in escorts
    )

    # The plan lists relays from the base station outward. Those farther out have less time, so they get right of way.
    relays_last = sorted(others, key=lambda one: (one.insists, one.robot in {relay.robot for relay in plan.relays}))
    return (*sorted(escorts.values(), key=lambda one: one.behind), *reversed(relays_last))


def make_gap_tasks(roadmap: Roadmap, request: PlanRequest, goals: Mapping[str, Goal]) -> tuple[Assignment, ...]:
    """The task of each robot that has a goal from the mender or the ladder, by falling right of way."""
    escorts = escort_at_gap(roadmap, request, goals)
    others = {name: _drive_to(name, goal) for name, goal in goals.items() if name not in escorts}
    return (
        *(one for one in escorts.values() if one.is_first_escort),
        *(one for name, one in others.items() if not goals[name].is_spare),
        *(one for one in escorts.values() if one.behind),
        *(one for name, one in others.items() if goals[name].is_spare),
    )


def send(robot: str, goal: Point, request: PlanRequest) -> Assignment:
    """The task of a robot that is sent to charge, or that an operator has sent somewhere."""
    if robot in request.homeward:
        return assign(robot, Mode.CHARGING, goal)
    return assign(robot, Mode.RECALLED if robot in request.recalled else Mode.SENT, goal, insists=True)


def _drive_to(robot: str, goal: Goal) -> Assignment:
    """The task of a robot that drives to its goal at a gap.

    A robot that drives back ignores the predicted links, which have failed. Otherwise it would stop where it last sees
    the person.
    """
    detail = "its own link" if goal.mode is Mode.RETURNING else ""
    task = assign(robot, goal.mode, goal.position, detail, insists=goal.insists)
    return structs.replace(task, ignores_links=goal.mode in (Mode.RETURNING, Mode.SEEKING_BASE))


def _explain(robot: str, plan: Plan, naming: Naming) -> str:
    """The reason for a robot's goal, as operators read it."""
    if served := [far for near, far in plan.edges if near == robot]:
        return f"relays to {naming.call(served[0])}"
    if robot in plan.second:
        return "holds the second chain"
    if plan.why is not None and plan.why.searches:
        return f"looks for {naming.the}"
    return "extends the chain" if any(one.robot == robot for one in plan.relays) else f"gets ready {AS_SPARE}"
