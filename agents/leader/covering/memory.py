"""The state that one plan of posts passes to the next: which posts to keep, and which persons to keep covered."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from itertools import takewhile
from typing import Final

from agents.belief.links.link_margins import FAILING_DB
from agents.belief.tracking.demand import Demand, guess_positions
from agents.belief.tracking.target import Target
from agents.leader.drives.travel_time import AT_GOAL_M
from agents.policies.request import PlanRequest
from agents.policies.robot_modes import Mode
from planning.arrays import Floats
from protocol.messages import Point, RobotTask

MOST_AGE_S: Final = 3.0
"""Greatest age of a memory. An older memory is discarded, because another planner has given the goals since."""

DISTANT_POST_M: Final = 8.0
"""An abandoned post is remembered only if the distance to the robot's new post exceeds this value."""

ABANDONED_POST_S: Final = 10.0
"""Time for which an abandoned post is remembered."""


@dataclass(frozen=True, eq=False)
class CoverMemory:
    """The state that one plan of posts passes to the next. Times are mission time."""

    demands: Mapping[str, Demand] = field(default_factory=dict)
    """Person → their demand, by falling priority."""
    posts: Mapping[str, Point] = field(default_factory=dict)
    """Robot → its post; metres, map frame."""
    left: Mapping[str, tuple[Point, float]] = field(default_factory=dict)
    """Robot → the post that it has lately abandoned for a distant post, and when."""
    weak_s: float = -math.inf
    """The last time at which the link of the person with the highest priority was weak."""


def recall(request: PlanRequest) -> CoverMemory:
    """The memory of the last plan of posts, with the posts that the robots have really been given."""
    memory = request.memory.of_posts if isinstance(request.memory.of_posts, CoverMemory) else CoverMemory()
    if not any(request.time_s < one.time_s + MOST_AGE_S for one in memory.demands.values()):
        return CoverMemory(posts={one.robot: one.goal for one in request.in_mode(Mode.AT_POST)})

    # Robots that cannot pass each other may have swapped their posts.
    placements = () if request.previous is None else request.previous.placements
    return replace(memory, posts={one.robot: one.position for one in placements if one.robot in memory.posts})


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
    left = {name: one for name, one in memory.left.items() if now_s < one[1] + ABANDONED_POST_S}
    left |= {
        name: (at, now_s) for name, at in memory.posts.items() if math.dist(at, posts.get(name, at)) > DISTANT_POST_M
    }
    return replace(memory, posts=posts, left=left)


def list_in_contact(request: PlanRequest) -> list[Floats]:
    """The positions (m, 2) of each person, up to the first who has no contact.

    So persons of lower priority do not hold back the robots that could help that person.
    """
    persons = takewhile(lambda one: is_linked(one, request) and not one.is_meeting_place, request.targets)
    return [guess_positions(one) for one in persons if one.track or one.announced_path]


def list_covered(request: PlanRequest, demands: Mapping[str, Demand]) -> list[Floats]:
    """The groups of positions (m, 2) that posts keep covered, up to the first person who needs help."""
    kept: list[Floats] = []
    for person in request.targets:
        kept += (demand := demands[person.name]).kept
        if demand.is_overdue or (person.has_called and not is_linked(person, request)):
            break
    return kept
