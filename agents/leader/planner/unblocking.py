"""Swaps goals between robots, so that each robot can reach its goal, and no two have to pass in a narrow passage.

The *heir* of a robot is the robot that takes over its goal.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import permutations
from typing import Final

import numpy as np
import scipy
from msgspec import structs
from scipy.spatial.distance import cdist

from agents.leader.drives.detours import Blocked, find_detours
from agents.leader.drives.travel_time import drive_m
from agents.leader.planner.result import PlanResult
from agents.policies.fleet import Fleet, RobotKind
from agents.policies.request import PlanRequest
from planning.arrays import Floats
from planning.paths.polyline import length, walk
from protocol.messages import Plan, Point, RobotTask

UNREACHABLE_M: Final = 1e4
"""Path length that is used for an unreachable goal, because the assignment needs finite costs."""

SPARE_WEIGHT: Final = 0.01
"""Weight of a spare's goal in the assignment, where a relay's goal has the weight 1."""

ALONG_M = 0.25
"""Spacing of the sample points along a path."""

ACROSS_M = 0.05
"""Spacing of the sample points across a path, which measure the width of a passage."""

NARROW_POINTS: Final = 6
"""Number of narrow sample points in a row that make a passage. A door has fewer such points. It needs no swap, because
one robot can wait in front of it."""

GAIN_M: Final = 0.2
"""Least distance that a swap has to save, so that the noise of poses does not undo the swap."""


def hand_over_posts(plan: Plan, request: PlanRequest, fleet: Fleet) -> Plan:
    """The plan with its goals reassigned, if a blocked area keeps a robot from its goal.

    The assignment minimises Σ weight * length_m², over the paths of all robots. A robot for which no reachable goal is
    left stays where it is.
    """
    names = [one.robot for one in plan.placements]
    places = request.onset.places
    if not any(find_detours(fleet[name], request.blocked) for name in names):
        return plan

    lengths_m = np.array(
        [
            [drive_m(fleet[name], places[name], one.position, request.blocked) for one in plan.placements]
            for name in names
        ]
    )
    if np.diag(lengths_m).max() < math.inf:
        return plan

    weights = [SPARE_WEIGHT if one.spare else 1.0 for one in plan.placements]
    posts, rows = scipy.optimize.linear_sum_assignment((np.square(np.minimum(lengths_m, UNREACHABLE_M)) * weights).T)
    heirs = {names[post]: names[row] for post, row in zip(posts, rows, strict=True)}
    placements = (
        placement if lengths_m[row, post] < math.inf else structs.replace(placement, position=places[names[row]])
        for post, (placement, row) in enumerate(zip(plan.placements, rows, strict=True))
    )
    return _with_heirs(structs.replace(plan, placements=tuple(placements)), heirs)


def swap_posts(plan: Plan, request: PlanRequest, fleet: Fleet) -> Plan:
    """The plan with swapped posts wherever two robots would have to pass each other in a passage that is too narrow.

    A parked relay then moves on, and the robot behind it takes its place. A robot on its way to charge keeps its goal.
    """
    heirs = _find_heirs({one.robot: one.position for one in plan.placements}, request, fleet)
    return _with_heirs(plan, heirs) if heirs else plan


def swap_closers(result: PlanResult, request: PlanRequest, fleet: Fleet) -> PlanResult:
    """The result of a plan that closes a gap, with swapped tasks wherever two robots could not pass each other."""
    assert result.gap is not None
    heirs = find_task_swaps([one for one in result.tasks if one.robot not in request.sent], request, fleet)

    swapped = tuple(
        structs.replace(task, robot=heir, goal=request.onset.places[heir] if task.escorts else task.goal)
        if (heir := heirs.get(task.robot))
        else task
        for task in result.tasks
    )
    closing = {
        person: ({heirs.get(name, name): post for name, post in posts.items()}, end)
        for person, (posts, end) in result.memory.closing.items()
    }
    gap = structs.replace(result.gap, closers=tuple(heirs.get(name, name) for name in result.gap.closers))
    return replace(result, tasks=swapped, gap=gap, memory=replace(result.memory, closing=closing))


def find_task_swaps(tasks: Sequence[RobotTask], request: PlanRequest, fleet: Fleet) -> dict[str, str]:
    """The swaps among the tasks that close a gap: each robot that gives its task away → the robot that takes it.

    An escort's goal is its person. No robots swap if an escort would hand over to a slower robot.
    """
    persons = {one.name: one.next_position for one in request.targets if one.position}
    heirs = _find_heirs({one.robot: persons.get(one.escorts or "", one.goal) for one in tasks}, request, fleet)
    escorts = (one.robot for one in tasks if one.escorts and one.robot in heirs)
    return {} if any(fleet[heirs[name]].speed_m_s < fleet[name].speed_m_s for name in escorts) else heirs


def _find_heirs(goals: Mapping[str, Point], request: PlanRequest, fleet: Fleet) -> dict[str, str]:
    """Each robot that gives its goal away → the robot that takes it.

    Two robots swap if three conditions hold. They would meet in a narrow passage. Each robot fits at the other's goal.
    And the swap lowers √(a² + b²) by more than :data:`GAIN_M`, where a and b are the lengths of their paths.
    """
    places = request.onset.places
    owners = {name: name for name in goals if name not in request.homeward}
    paths = {name: _sample_path(fleet[name], places[name], goals[name], request.blocked) for name in owners}

    def drives_m(*pairs: tuple[str, str]) -> float:
        return math.hypot(*(drive_m(fleet[a], places[a], goals[owners[b]], request.blocked) for a, b in pairs))

    def should_swap(robot: str, other: str) -> bool:
        swapped = ((robot, other), (other, robot))
        apart_m = fleet[robot].clear_radius_m + fleet[other].clear_radius_m
        if not _meet_in_passage(fleet[robot], paths[robot], paths[other], apart_m):
            return False
        both_fit = all(fleet[a] is fleet[b] or fleet[a].graph.free.contains([goals[owners[b]]])[0] for a, b in swapped)
        return both_fit and drives_m(*swapped) < drives_m((robot, robot), (other, other)) - GAIN_M

    def swap_pairs() -> bool:
        has_swapped = False
        for robot, other in permutations(owners, 2):
            if should_swap(robot, other):
                has_swapped = True
                owners[robot], owners[other] = owners[other], owners[robot]
                for name in (robot, other):
                    paths[name] = _sample_path(fleet[name], places[name], goals[owners[name]], request.blocked)
        return has_swapped

    if swap_pairs():
        swap_pairs()  # one swap can call for another
    return {owner: name for name, owner in owners.items() if owner != name}


def _sample_path(kind: RobotKind, start: Point, goal: Point, blocked: Blocked) -> Floats:
    """Evenly spaced points (n, 2) of a robot's shortest path; only the start if it stays, or has no path."""
    geodesics = kind.graph.geodesics if (detours := find_detours(kind, blocked)) is None else detours.paths_from(start)
    if math.dist(start, goal) < ALONG_M or not geodesics.joins(start, goal):
        return np.array([start])
    path = geodesics.path(geodesics.nearest(start), geodesics.nearest(goal))
    return walk(path, np.arange(0.0, length(path) + 1e-9, ALONG_M))


def _meet_in_passage(kind: RobotKind, path: Floats, other: Floats, apart_m: float) -> bool:
    """Whether two paths, (n, 2) and (m, 2), share a passage too narrow for robots' centres ``apart_m`` apart."""
    if len(path) <= NARROW_POINTS:
        return False
    is_narrow = cdist(path[1:], other).min(axis=1) < math.hypot(apart_m, 0.5 * NARROW_POINTS * ALONG_M)
    if is_narrow.sum() < NARROW_POINTS:
        return False

    # Where the paths are close, measure the free width across the first path.
    lefts = np.diff(path, axis=0)[is_narrow, ::-1] * (-1.0, 1.0) / ALONG_M
    beside = path[1:][is_narrow] + np.arange(-apart_m, apart_m + 2.0 * ACROSS_M, ACROSS_M)[:, None, None] * lefts
    free_m = ACROSS_M * kind.graph.free.contains(beside.reshape(-1, 2)).reshape(beside.shape[:2]).sum(axis=0)
    is_narrow[is_narrow.copy()] = free_m < apart_m - ACROSS_M
    return bool(np.convolve(is_narrow, np.ones(NARROW_POINTS)).max() >= NARROW_POINTS)


def _with_heirs(plan: Plan, heirs: Mapping[str, str]) -> Plan:
    """The plan in which each robot in ``heirs`` has left its post, its links and its branch to its heir."""
    return structs.replace(
        plan,
        placements=tuple(structs.replace(one, robot=heirs.get(one.robot, one.robot)) for one in plan.placements),
        edges=tuple((heirs.get(one, one), heirs.get(other, other)) for one, other in plan.edges),
        second=tuple(heirs.get(one, one) for one in plan.second),
        branches=tuple(
            structs.replace(one, robots=tuple(heirs.get(name, name) for name in one.robots)) for one in plan.branches
        ),
    )
