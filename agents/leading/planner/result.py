"""What the planning job answers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from msgspec import structs

from agents.policies.assignment import Assignment
from agents.policies.request import PlanMemory
from protocol.messages import Gap, OrderedMotion, Placement, Plan, Point


@dataclass(frozen=True, eq=False)
class Option:
    """Goals to which the robots could go."""

    goals: Mapping[str, Point]
    """The goal of each robot that takes part."""
    ends: Sequence[str]
    """Last relays of the deployments before and after; fewer where there are none."""


@dataclass(frozen=True, eq=False)
class PlannedMotion:
    """A motion in stages that can be ordered."""

    motion: OrderedMotion
    """From its onset on, behind the released stages of the motion under way."""
    option: Option
    """The goals to which it leads."""
    arrives: bool
    """Whether all robots reach them."""
    reason: str = ""
    """A sentence that says why some do not arrive, or lose sight of each other."""
    barred: tuple[str, str] | None = None
    """Two members that cannot get past each other, if that is why some do not arrive."""


@dataclass(frozen=True, eq=False)
class PlanResult:
    """A plan, and the motion that leads to it."""

    plan: Plan
    motion: PlannedMotion | None
    """None if the motion under way leads there already, or none was found."""
    failure: str = ""
    """Why no motion was found; empty if one was, or none is needed."""
    left_out: Mapping[str, Point] = field(default_factory=dict)
    """Robots that say that they are where no robot can be, and where that is."""
    hemmed_in: Mapping[str, Point] = field(default_factory=dict)
    """Robots that touch somebody or a wall and have no room to come clear, and where they are."""
    short_moves: bool = False
    """Whether the plan is for the next seconds only, and cannot wait for its tree to have rested."""
    costs: Mapping[str, Mapping[str, float]] = field(default_factory=dict)
    """Robot → name of each cost term → its cost of the chosen move; empty if the policy names no costs."""
    in_sight_s: float = 0.0
    """How long after the onset the last relay, standing still, keeps seeing the person wherever they go; at most a
    minute."""
    memory: PlanMemory = field(default_factory=PlanMemory)
    """For the next request."""
    tasks: tuple[Assignment, ...] = ()
    """For robots that steer themselves, in place of a motion."""
    paths: Mapping[str, tuple[Point, ...]] = field(default_factory=dict)
    """The shortest path of each such robot to its goal."""
    gap: Gap | None = None
    """The gap that the tasks are to close. Then no policy was asked, and ``plan`` is the one before."""


def with_sent_robots(plan: Plan, sent: Mapping[str, Point]) -> Plan:
    """The plan with the robots that go where operators have sent them."""
    placements = (Placement(robot=name, position=goal, spare=True) for name, goal in sent.items())
    return structs.replace(plan, placements=(*plan.placements, *placements))


def last_relay(plan: Plan) -> str | None:
    """The robot at the end of the chain; None if there is no relay."""
    return plan.relays[-1].robot if plan.relays else None
