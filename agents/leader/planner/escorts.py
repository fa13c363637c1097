"""Chooses the escorts, whichever planner has given the goals.

Each person gets an escort: the nearest robot that can keep up, and that the planner does not need elsewhere. Further
robots whose goals are near the person follow in single *file*. The default policy's file has two robots at most.

A person who announces their walking paths needs an escort only while walking, and only if links are by sight. No escort
is needed either if the planner itself places robots beside the person. Nobody follows a person into a keep-out zone:
the planner's goals serve them from outside.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping, Sequence
from typing import Final

from agents.belief.links.link_margins import FAILING_DB
from agents.belief.tracking.target import Target
from agents.core.naming import PERSONS, Naming
from agents.core.wording import AS_SPARE
from agents.leader.drives.travel_time import drive_m
from agents.leader.planner.gap import RESTORING_MODES, Goal, is_on_this_side
from agents.policies.assignment import Assignment, assign
from agents.policies.fleet import KEEPS_UP, Fleet
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import Mode
from protocol.messages import Plan, Point

NEAR_M: Final = 4.0
"""A spare follows a person if the path from its goal to the person is shorter than this distance."""

FILE_M: Final = 2.0
"""Distance that is added to :data:`NEAR_M` for each escort ahead of the spare."""

WITH_PERSON_M: Final = 6.0
"""At a gap, a robot within this distance of a person counts as being with that person."""

MOST_ESCORTS: Final = 2
"""Greatest number of robots that follow a person under the default policy. A longer file bunches at each door, and its
robots are missing at the corners to which the policy has sent them."""

RANK_HYSTERESIS_M: Final = 0.6
"""A robot keeps its rank in the file until another robot is nearer to the person by this distance."""


def escort_by_plan(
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

        free = {one.robot: one.position for one in own.placements if one.robot not in busy}
        file = _line_up(roadmap, request, target, free, relays)
        escorts |= {one.robot: one for one in file[: count_escorts(roadmap)]}
    return escorts


def escort_at_gap(roadmap: Roadmap, request: PlanRequest, goals: Mapping[str, Goal]) -> dict[str, Assignment]:
    """The task of each spare that follows a person on this side of a gap. Several persons get one escort each."""
    persons = [one for one in request.targets if is_on_this_side(one, request, roadmap.team)]
    most = count_escorts(roadmap) if len(persons) == 1 else 1
    escorts: dict[str, Assignment] = {}
    for person in persons:
        free = {name: one.position for name, one in goals.items() if one.is_spare and name not in escorts}
        escorts |= {one.robot: one for one in _line_up(roadmap, request, person, free, ())[:most]}
    return escorts


def reserve_escort(roadmap: Roadmap, request: PlanRequest, person: Target, robots: Mapping[str, Point]) -> str | None:
    """The robot that a chain across a gap has to spare for a person of this side; None if it may use them all."""
    links_db = request.margins.of(person.name).values()
    if links_db and (max(links_db) >= FAILING_DB or len(robots) == 1):
        return None  # their radio is heard, or an escort would leave no robot for the gap

    apart_m = roadmap.graph.free.space.from_above_m
    near = [name for name, at in robots.items() if apart_m(at, person.next_position) < WITH_PERSON_M]
    bound = {one.robot for one in request.assignments if one.mode in RESTORING_MODES} - request.held_up

    # A robot that cannot get past the person swaps roles with the escort, which then stays a closer.
    names = [name for name in near if name in request.held_up] or [name for name in robots if name not in bound] or near
    file = _line_up(roadmap, request, person, {name: robots[name] for name in names}, names)
    return file[0].robot if file else None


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


def close_files(tasks: Sequence[Assignment], naming: Naming = PERSONS) -> tuple[Assignment, ...]:
    """The tasks, with the escorts of each file renumbered. So a robot that has left the file leaves no empty rank."""
    return tuple(
        _follow(task.robot, task.goal, task.escorts, sum(one.escorts == task.escorts for one in tasks[:row]), naming)
        if task.escorts
        else task
        for row, task in enumerate(tasks)
    )


def _line_up(
    roadmap: Roadmap, request: PlanRequest, target: Target, goals: Mapping[str, Point], relays: Collection[str]
) -> list[Assignment]:
    """The tasks of the robots that escort a person, the nearest first; empty if the person needs no escort.

    Of the robots in ``goals``, the nearest that can follow always escorts. Each further robot escorts if it is not a
    relay, and its goal is near the person.
    """
    if not (roadmap.runs("escort") and _needs_escort(target, request)):
        return []
    if roadmap.is_barred(target.next_position):
        return []

    fleet = roadmap.fleet
    speed_m_s = roadmap.team.persons[target.name].speed_m_s
    able = [name for name in goals if _can_follow(name, target, speed_m_s, request, fleet)]
    before = {one.robot: one.behind for one in request.tasks if one.escorts == target.name}

    def away_m(name: str, position: Point) -> float:
        return drive_m(fleet[name], target.next_position, position, request.blocked)

    def rank_m(name: str) -> float:
        return away_m(name, request.onset.places[name]) + RANK_HYSTERESIS_M * before.get(name, len(before))

    file: list[Assignment] = []
    for name in sorted(able, key=rank_m):
        if not file or (name not in relays and away_m(name, goals[name]) < NEAR_M + FILE_M * len(file)):
            file.append(_follow(name, goals[name], target.name, len(file), roadmap.team.naming))
    return file


def _follow(robot: str, goal: Point, person: str, behind: int, naming: Naming) -> Assignment:
    """The task of an escort. ``behind`` is the number of other escorts between it and the person."""
    whom = AS_SPARE if behind else naming.the
    return assign(robot, Mode.ESCORTING, goal, whom, escorts=person, behind=behind)


def _needs_escort(target: Target, request: PlanRequest) -> bool:
    return not target.is_foretold or (target.has_route and request.links.radio is None)


def _can_follow(robot: str, target: Target, speed_m_s: float, request: PlanRequest, fleet: Fleet) -> bool:
    """Whether a robot is fast enough to follow a person, and can get to them. Stairs stop a robot on wheels."""
    kind = fleet[robot]
    position = request.onset.places[robot]
    if kind.speed_m_s < KEEPS_UP * speed_m_s:
        return False
    if kind.graph.free.building is not None and kind.climb_m_s is None:
        if not kind.graph.geodesics.leads_into(position, target.next_position):
            return False
    elif kind.graph.free.building is None and not request.blocked:
        return True
    return drive_m(kind, position, target.next_position, request.blocked) < math.inf
