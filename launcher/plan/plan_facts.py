"""The result of ``plan``. Its first part names the members to join. Its second part is a tree or a redeployment.

``--json`` merges the fields of both parts into one object. Positions are in metres, map frame.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Literal

from msgspec import Struct

from launcher.plan.plan_request import SearchOption
from protocol.messages import Point


class RelayDemand(Struct, frozen=True, kw_only=True):
    """The members to join, their map, and the number of relays that are needed to join them."""

    map: str
    """Path of the map file."""
    base: Point
    agents: tuple[Point, ...]
    agent_names: tuple[str, ...] = ()
    """The persons' names, in the order of ``agents``; empty if they have none."""
    routers: tuple[Point, ...] = ()
    placements: Literal["cells", "points"]
    decomposition: Literal["inflection", "aspect"] | None
    """Kind of the cells; None for points."""
    robot_radius_m: float
    relays_needed: int
    """This many relays join all agents to the base station."""
    relays_needed_is_least: bool
    """Whether ``relays_needed`` is proven to be the least number."""
    most_relays_needed: int
    """The number of relays that an agent needs at the worst placement."""
    links_by: Literal["sight", "radio"] = "sight"


class TreeFacts(Struct, frozen=True, kw_only=True):
    """Where relays are to stand."""

    relays: tuple[Point, ...]
    """The relays' positions, from the base station outwards."""
    links: tuple[tuple[Point, Point], ...]
    """Both ends of each line of sight."""
    cost: float
    """The virtual cost of the links, without unit."""
    spares: int | None
    """Number of robots that the tree does not need; None if the number of robots is not given."""
    crowds: tuple[tuple[str, ...], ...]
    """Groups of names of members that share a position, or stand too near to each other."""


class SentRobot(Struct, frozen=True, kw_only=True, rename={"start": "from", "end": "to"}):
    """Where one robot goes."""

    start: Point
    end: Point | None
    """The robot's goal; None if it idles."""
    way: tuple[Point, ...]


class MoveFacts(Struct, frozen=True, kw_only=True):
    """A drive of one member; see :class:`launcher.plan.move_order.Move`."""

    member: str
    stages: tuple[int, int]
    length_m: float
    begin_s: float
    end_s: float
    waits_s: float
    waits_for: tuple[str, ...]


class PathFacts(Struct, frozen=True, kw_only=True):
    """The path of one member of a schedule."""

    member: str
    radius_m: float
    waypoints: list[Point]
    times_s: list[float]
    """When the member passes each waypoint if nobody is late."""
    stages: list[int]
    """The index of the waypoint at which each stage begins, followed by the index of the last waypoint."""


class MotionFacts(Struct, frozen=True, kw_only=True):
    """The team's motion to its goals; see :class:`planning.motion.Motion`."""

    way: Literal["direct", "detour", "stepwise", "bridge", "parted"]
    arrives: bool
    reason: str
    proven: bool
    between: tuple[str, str] | None
    break_s: float
    certified: bool
    violations: tuple[str, ...]
    """Faults that the certificate finds, a sentence each."""
    joined: tuple[str, ...]
    """Members that stay in one network throughout."""
    speed_m_s: float
    duration_s: float
    length_m: float
    geodesic_m: float
    moves: tuple[MoveFacts, ...]
    schedule: tuple[PathFacts, ...]

    @property
    def fault(self) -> str:
        """Why the motion fails: the team does not arrive, or the certificate finds a fault. Empty on success."""
        if self.arrives and self.certified:
            return ""
        return self.reason if self.way == "parted" or not self.arrives else self.violations[0]


class RedeploymentFacts(Struct, frozen=True, kw_only=True):
    """Which robot goes where, and how."""

    robots: tuple[SentRobot, ...]
    relays: tuple[Point, ...]
    links: tuple[tuple[Point, Point], ...]
    """Both ends of each line of sight."""
    movement: float
    """Cost of driving to the goals, in ``unit``."""
    virtual: float
    """Cost of the links, without unit."""
    cost: float
    """``movement`` + ``mu`` · ``virtual``."""
    mu: float
    unit: Literal["m", "s"]
    lower_bound: float | None
    """A lower bound on the cost of any plan of this kind; None if the search gives none."""
    search: SearchOption
    present_tree: list[str] | None
    """Links of the tree from which the search starts, as ``A-B``."""
    motion: MotionFacts
    crowds: tuple[tuple[str, ...], ...]
    """Groups of names of members that share a position, or stand too near to each other."""


def name_agents(agents: Sequence[Point], names: Sequence[str] = ()) -> list[tuple[str, Point]]:
    """The name of each agent in the output, with its position."""
    if names:
        return list(zip(names, agents, strict=True))
    if len(agents) == 1:
        return [("agent", agents[0])]
    return [(f"agent {number}", place) for number, place in enumerate(agents, 1)]


def name_routers(routers: Sequence[Point]) -> list[tuple[str, Point]]:
    """The name of each router in the output, with its position."""
    return [(f"router {number}", place) for number, place in enumerate(routers, 1)]


def find_crowds(
    agents: Sequence[tuple[str, Point]], robots: Sequence[tuple[str, Point]], radius_m: float
) -> tuple[tuple[str, ...], ...]:
    """Find the groups of members whose discs would overlap, and return their names. Each group includes a robot.

    Robots may share a placement, and a placement may lie where somebody already stands. A plan only counts robots and
    says what they see. The robots themselves have to keep apart. The base station takes no room.

    Complexity: O((a + r)²) for a agents and r robots.
    """
    standing = [*agents, *robots]
    apart_m = max(2 * radius_m, 1e-6)
    group = list(range(len(standing)))
    for one, (_, place) in enumerate(standing):
        for other in range(max(one + 1, len(agents)), len(standing)):
            if math.dist(place, standing[other][1]) < apart_m and group[one] != group[other]:
                joined, gone = sorted((group[one], group[other]))
                group = [joined if number == gone else number for number in group]
    crowds: dict[int, list[str]] = {}
    for (name, _), number in zip(standing, group, strict=True):
        crowds.setdefault(number, []).append(name)
    return tuple(tuple(crowds[number]) for number in sorted(crowds) if len(crowds[number]) > 1)
