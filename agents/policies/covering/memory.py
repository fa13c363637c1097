"""What one plan of posts hands on to the next: which posts to keep, and whom to keep covered."""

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

RECALLED_S: Final = 3.0
"""An older memory is void, because another planner has given the goals since."""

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
    weak_s: float = -math.inf
    """When the first person's own link last had no margin to spare."""


def recall(request: PlanRequest) -> CoverMemory:
    """The memory of the last plan of posts, with the posts that the robots have really been given."""
    memory = request.memory.of_posts if isinstance(request.memory.of_posts, CoverMemory) else CoverMemory()
    if not any(request.time_s < one.time_s + RECALLED_S for one in memory.demands.values()):
        return CoverMemory(posts={one.robot: one.goal for one in request.in_mode(Mode.AT_POST)})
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
