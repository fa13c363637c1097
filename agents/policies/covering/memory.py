"""What one plan of posts hands on to the next: which posts to keep, which to avoid, and whom to keep covered."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from itertools import takewhile
from typing import Final

from agents.policies.covering.demand import Demand, guess_positions
from agents.policies.request import PlanRequest
from agents.policies.robot_modes import Mode
from agents.team.link_margins import FAILING_DB
from agents.tracking.target import Target
from planning.arrays import Floats
from protocol.messages import Point, RobotTask

STALLS_S: Final = 3.0
"""Posts count as unreachable when the leash has held all robots for so long."""

AVOIDED_S: Final = 40.0
"""Unreachable posts are avoided for so long."""

LEFT_M: Final = 8.0
"""A post is remembered if its robot gives it up for one that is so far away."""

LEFT_S: Final = 10.0
"""It is remembered for so long."""

AT_GOAL_M: Final = 0.4
"""A robot that is so near to the goal of its task has arrived."""


@dataclass(frozen=True, eq=False)
class CoverMemory:
    """What one plan hands on to the next. Times are mission time."""

    demands: Mapping[str, Demand] = field(default_factory=dict)
    """Of each person, by falling priority."""
    posts: Mapping[str, Point] = field(default_factory=dict)
    left: Mapping[str, tuple[Point, float]] = field(default_factory=dict)
    """Robot → the post that it has lately given up for a distant one, and when."""
    barred: Mapping[Point, float] = field(default_factory=dict)
    """A post that a robot could not reach without a break → when."""
    moved_s: float = 0.0
    """When the leash last let the team get on."""
    weak_s: float = -math.inf
    """When the first person's own link last had no margin to spare."""


def recall(request: PlanRequest) -> CoverMemory:
    """The memory of the last plan of posts, with the posts that the robots have really been given."""
    memory = request.memory.of_posts if isinstance(request.memory.of_posts, CoverMemory) else CoverMemory()
    if not any(request.time_s < one.time_s + STALLS_S for one in memory.demands.values()):  # another has planned since
        posts = {one.robot: one.goal for one in request.in_mode(Mode.AT_POST)}
        return CoverMemory(posts=posts, barred=memory.barred, moved_s=request.time_s)
    # Robots that cannot pass each other may have swapped their posts.
    placements = () if request.previous is None else request.previous.placements
    taken = {one.robot: one.position for one in placements if one.robot in memory.posts}
    return replace(memory, posts=taken) if {*taken.values()} == {*memory.posts.values()} else memory


def is_linked(person: Target, request: PlanRequest) -> bool:
    """Whether a person has contact, as far as the leader can tell."""
    if request.links.radio is None:
        return bool(person.ranged_by or person.announced_path)
    return request.margins.routes_db.get(person.name, -math.inf) >= FAILING_DB


def is_driving(task: RobotTask, request: PlanRequest) -> bool:
    """Whether a robot has yet to reach the goal of its task."""
    return math.dist(task.goal, request.onset.places.get(task.robot, task.goal)) > AT_GOAL_M


def all_stand(request: PlanRequest) -> bool:
    """Whether all robots have reached the goals of their tasks."""
    return not any(is_driving(one, request) for one in request.tasks)


def note_posts(memory: CoverMemory, posts: Mapping[str, Point], now_s: float) -> CoverMemory:
    """The memory with the robots' new posts; metres, map frame."""
    left = {name: one for name, one in memory.left.items() if now_s < one[1] + LEFT_S}
    left |= {name: (at, now_s) for name, at in memory.posts.items() if math.dist(at, posts.get(name, at)) > LEFT_M}
    return replace(memory, posts=posts, left=left)


def bar_posts(memory: CoverMemory, request: PlanRequest) -> CoverMemory:
    """The memory with the posts that cannot be reached: those of robots which the leash holds while no other drives."""
    now_s = request.time_s
    barred = {post: at_s for post, at_s in memory.barred.items() if now_s < at_s + AVOIDED_S}
    held = [memory.posts[one.robot] for one in request.in_mode(Mode.HELD) if one.robot in memory.posts]
    if not held or not all_stand(request):
        return replace(memory, barred=barred, moved_s=now_s)
    if now_s > memory.moved_s + STALLS_S:
        return replace(memory, barred=barred | dict.fromkeys(held, now_s), moved_s=now_s)
    return memory


def list_covered(request: PlanRequest, memory: object) -> list[Floats]:
    """The groups of positions (m, 2) that must stay covered, given the memory of a plan of posts, if that is in force.

    Nobody holds robots back from a person before them who is in need.
    """
    if not isinstance(memory, CoverMemory) or any(one.name not in memory.demands for one in request.targets):
        persons = takewhile(lambda one: is_linked(one, request) and not one.is_meeting_place, request.targets)
        return [guess_positions(one) for one in persons if one.track or one.announced_path]
    kept: list[Floats] = []
    for person in request.targets:
        kept += (demand := memory.demands[person.name]).kept
        if demand.is_overdue or (person.has_called and not is_linked(person, request)):
            break
    return kept
