"""The result of the leader's planning job."""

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
    """The last relay of the deployment before the motion, and of the deployment after it, if they have relays."""


@dataclass(frozen=True, eq=False)
class PlannedMotion:
    """A motion in stages that can be ordered."""

    motion: OrderedMotion
    """The new motion. It begins after those stages of the present motion that the robots may already drive."""
    option: Option
    """The goals to which the motion leads."""
    arrives: bool
    """Whether all robots reach their goals."""
    reason: str = ""
    """A sentence that says why some robots do not arrive, or lose sight of each other."""
    barred: tuple[str, str] | None = None
    """Two members that cannot get past each other, if that is why some robots do not arrive."""


@dataclass(frozen=True, eq=False)
class PlanResult:
    """A plan, and the motion that leads to it."""

    plan: Plan
    motion: PlannedMotion | None
    """The new motion in stages; None if the motion under way leads to the plan already, or no motion was found."""
    failure: str = ""
    """Why no motion was found; empty if one was, or none is needed."""
    left_out: Mapping[str, Point] = field(default_factory=dict)
    """The robots that report a position where no robot can be, and those positions."""
    hemmed_in: Mapping[str, Point] = field(default_factory=dict)
    """The robots that touch a body or a wall and have no room to move away, and their positions."""
    short_moves: bool = False
    """Whether the plan covers only the next seconds. Such a plan cannot wait for the usual pause between two changes of
    the tree of links."""
    costs: Mapping[str, Mapping[str, float]] = field(default_factory=dict)
    """Robot → name of each cost term → its cost of the chosen goal; empty if the planner names no costs."""
    in_sight_s: float = 0.0
    """Time for which the last relay, standing at its start position, is sure to keep seeing the person; at most a
    minute."""
    memory: PlanMemory = field(default_factory=PlanMemory)
    """What this plan hands on to the next request."""
    tasks: tuple[Assignment, ...] = ()
    """The tasks of robots that steer themselves. They take the place of :attr:`motion`."""
    paths: Mapping[str, tuple[Point, ...]] = field(default_factory=dict)
    """Robot with a task → its shortest path to its goal."""
    gap: Gap | None = None
    """The gap in the chain that the tasks are to close, if any. With a gap, no policy was asked, and ``plan`` is the
    previous plan."""


def with_sent_robots(plan: Plan, sent: Mapping[str, Point]) -> Plan:
    """The plan with the robots that go where operators have sent them."""
    placements = (Placement(robot=name, position=goal, spare=True) for name, goal in sent.items())
    return structs.replace(plan, placements=(*plan.placements, *placements))


def last_relay(plan: Plan) -> str | None:
    """The robot at the end of the chain; None if there is no relay."""
    return plan.relays[-1].robot if plan.relays else None
