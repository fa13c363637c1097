"""Makes the tasks of robots that steer themselves from the goals of any policy.

Each person gets an escort: the nearest robot that can keep up, and that the policy does not need elsewhere. Further
robots that the policy leaves near the person follow in single *file*. All other robots drive to their goals. The
default policy's file has two robots at most.

A person who announces their walking paths needs an escort only while walking, and only if links are by sight. No escort
is needed either if the policy itself places robots beside the person.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping, Sequence
from typing import Final

import numpy as np

from agents.belief.tracking.target import Target
from agents.core.naming import PERSONS, Naming
from agents.core.wording import AS_SPARE
from agents.leader.drives.detours import Blocked, find_detours
from agents.leader.planner.gap_stops import AT_POST_M
from agents.policies.assignment import Assignment, assign
from agents.policies.fleet import KEEPS_UP, Fleet, RobotKind
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import Transition
from protocol.messages import Plan, Point

NEAR_M: Final = 4.0
"""A spare follows a person if the path from its goal to the person is shorter than this distance."""

FILE_M: Final = 2.0
"""Distance that is added to :data:`NEAR_M` for each escort ahead of the spare."""

MOST_ESCORTS: Final = 2
"""Greatest number of robots that follow a person under the default policy. A longer file bunches at each door, and its
robots are missing at the corners to which the policy has sent them."""

SOON_S: Final = 0.4
"""Time between the estimate of a person's position and the arrival of the tasks at the robots."""

RANK_HYSTERESIS_M: Final = 0.6
"""A robot keeps its rank in the file until another robot is nearer to the person by this distance."""


def make_tasks(
    roadmap: Roadmap,
    request: PlanRequest,
    plan: Plan,
    sent: Collection[str],
    attended: Collection[str],
    why: Transition,
) -> tuple[Assignment, ...]:
    """The task of each robot of a plan, by falling right of way.

    Args:
        roadmap: has the kinds of the robots.
        request: the request that the plan answers.
        plan: has a goal for each robot that takes part.
        sent: the robots that operators, or empty batteries, have sent somewhere.
        attended: the persons beside whom the planner posts robots itself.
        why: the transition of the robots that simply drive to their goals.
    """
    goals = {one.robot: one.position for one in plan.placements}
    escorts = _choose_escorts(roadmap, request, plan, sent, attended)

    places = request.onset.places
    if any(one.robot not in escorts and math.dist(places[one.robot], one.position) > AT_POST_M for one in plan.relays):
        # The policy has planned without the robots that are to charge, so they stay until the new chain stands.
        goals |= {name: places[name] for name in sent if name in request.homeward}

    others = (
        send(name, goal, request)
        if name in sent or name in request.homeward
        else assign(name, why, goal, _explain(name, plan, roadmap.team.naming))
        for name, goal in goals.items()
        if name not in escorts
    )

    # The plan lists relays from the base station outward. Those farther out have less time, so they get right of way.
    relays_last = sorted(others, key=lambda one: (one.insists, one.robot in {relay.robot for relay in plan.relays}))
    return (*sorted(escorts.values(), key=lambda one: one.behind), *reversed(relays_last))


def _choose_escorts(
    roadmap: Roadmap, request: PlanRequest, plan: Plan, sent: Collection[str], attended: Collection[str]
) -> dict[str, Assignment]:
    """The task of each robot that follows a person, instead of driving to its goal in the plan."""
    relays = {one.robot for one in plan.relays}
    goals = {one.robot: one.position for one in plan.placements}
    escorts: dict[str, Assignment] = {}

    # Some robots are needed at their posts: for a second chain, or as relays of a person with a higher priority.
    needed = set(plan.second)
    if plan.second and all(not one.spare or one.robot in plan.second for one in plan.placements):
        needed |= set(goals)
    for target in request.targets:
        own = plan.for_person(target.name)
        busy = {*sent, *request.homeward, *escorts, *needed}
        needed |= {one.robot for one in own.relays}
        if target.is_meeting_place or (own.why is not None and own.why.searches) or target.position is None:
            continue
        if target.name in attended:
            continue
        if not target.ranged_by and any(one.may_escort == target.name for one in request.unheard.values()):
            busy |= relays  # a relay that left its post would only be cut off too

        free = [one.robot for one in own.placements if one.robot not in busy]
        file = line_up(roadmap, request, target, free, relays, goals)
        escorts |= {one.robot: one for one in file[: count_escorts(roadmap)]}
    return escorts


def count_escorts(roadmap: Roadmap) -> int | None:
    """The greatest number of robots that follow one person; None if the policy's goals alone decide.

    A chain of sight needs its robots at the corners, so it gets one escort. A worn tag and the persons of a crew need
    the second escort's ranges.
    """
    if not roadmap.has_default_policy:
        return None

    briefing = roadmap.briefing
    is_plain = not briefing.radio.links_by_radio and briefing.ranging.tag is None and len(roadmap.team.persons) == 1
    return 1 if is_plain else MOST_ESCORTS


def send(robot: str, goal: Point, request: PlanRequest) -> Assignment:
    """The task of a robot that is sent to charge, or that an operator has sent somewhere."""
    if robot in request.homeward:
        return assign(robot, Transition.BATTERY_LOW, goal)
    why = Transition.BATTERY_OVERDUE if robot in request.recalled else Transition.ORDERED
    return assign(robot, why, goal, insists=True)


def follow(robot: str, goal: Point, person: str | None, behind: int, naming: Naming = PERSONS) -> Assignment:
    """The task of an escort. ``behind`` is the number of other escorts between it and the person."""
    whom = AS_SPARE if behind else naming.the
    return assign(robot, Transition.PERSON_NEAR, goal, whom, escorts=person, behind=behind)


def close_files(tasks: Sequence[Assignment], naming: Naming = PERSONS) -> tuple[Assignment, ...]:
    """The tasks, with the escorts of each file renumbered. So a robot that has left the file leaves no empty rank."""
    return tuple(
        follow(task.robot, task.goal, task.escorts, sum(other.escorts == task.escorts for other in tasks[:row]), naming)
        if task.escorts
        else task
        for row, task in enumerate(tasks)
    )


def _explain(robot: str, plan: Plan, naming: Naming) -> str:
    """The reason for a robot's goal, as operators read it."""
    if served := [far for near, far in plan.edges if near == robot]:
        return f"relays to {naming.call(served[0])}"
    if robot in plan.second:
        return "holds the second chain"
    if plan.why is not None and plan.why.searches:
        return f"looks for {naming.the}"
    return "extends the chain" if any(one.robot == robot for one in plan.relays) else f"gets ready {AS_SPARE}"


def _needs_escort(target: Target, request: PlanRequest) -> bool:
    return not target.is_foretold or (target.has_route and request.links.radio is None)


def _can_follow(robot: str, target: Target, speed_m_s: float, request: PlanRequest, fleet: Fleet) -> bool:
    """Whether a robot is fast enough to follow a person, and can get to them. Stairs stop a robot on wheels."""
    kind = fleet[robot]
    position = request.onset.places[robot]
    if kind.speed_m_s < KEEPS_UP * speed_m_s:
        return False
    if kind.graph.free.building is not None and kind.climb_m_s is None:
        if not kind.graph.geodesics.leads_into(position, locate(target)):
            return False
    elif kind.graph.free.building is None and not request.blocked:
        return True
    return drive_m(kind, position, locate(target), request.blocked) < math.inf


def drive_m(kind: RobotKind, start: Point, goal: Point, blocked: Blocked) -> float:
    """How far a robot has to drive between the free points nearest to two positions, metres; inf if it cannot."""
    if (detours := find_detours(kind, blocked)) is not None:
        return detours.length_m(start, goal)
    geodesics = kind.graph.geodesics
    return geodesics.length(geodesics.nearest(start), geodesics.nearest(goal))


def line_up(
    roadmap: Roadmap,
    request: PlanRequest,
    target: Target,
    robots: Collection[str],
    relays: Collection[str],
    goals: Mapping[str, Point],
) -> list[Assignment]:
    """The tasks of the robots that escort a person, the nearest first; empty if the person needs no escort.

    Every planner gets its escorts here. The nearest of ``robots`` that can follow always escorts. Each further robot
    escorts if it is not a relay, and its goal is near the person.
    """
    if not (roadmap.runs("escort") and _needs_escort(target, request)):
        return []

    fleet = roadmap.fleet
    speed_m_s = roadmap.team.persons[target.name].speed_m_s
    able = [name for name in robots if _can_follow(name, target, speed_m_s, request, fleet)]
    person = locate(target)
    before = {one.robot: one.behind for one in request.tasks if one.escorts == target.name}

    def away_m(name: str, position: Point) -> float:
        return drive_m(fleet[name], person, position, request.blocked)

    file: list[Assignment] = []
    for name in sorted(
        able,
        key=lambda one: away_m(one, request.onset.places[one]) + RANK_HYSTERESIS_M * before.get(one, len(before)),
    ):
        if not file or (name not in relays and away_m(name, goals[name]) < NEAR_M + FILE_M * len(file)):
            file.append(follow(name, goals[name], target.name, len(file), roadmap.team.naming))
    return file


def locate(target: Target) -> Point:
    """Where a person will most likely be when the robots get their tasks; metres, map frame."""
    if target.track is None:
        assert target.position is not None
        return target.position
    places = target.track.places + SOON_S * target.track.velocities
    x, y = places[np.abs(places - np.median(places, axis=0)).sum(axis=1).argmin()].tolist()
    return x, y
