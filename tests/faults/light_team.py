"""A team whose planning costs next to nothing, so that thousands of missions can be looked at: the roles are complete.

The room is empty and convex, so that everybody sees everybody. Each robot has a lane of its own along the room, and
never leaves it; so every motion is safe. What is planned is who are the relays, and how
far along its lane each robot goes.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from itertools import pairwise
from random import Random
from typing import Any, Final

import numpy as np
from msgspec import structs
from numpy.typing import NDArray

from agents.core.role import Role
from agents.leader.planner.result import Option, PlannedMotion, PlanResult
from agents.mission import Mission
from agents.peer.composition import Casting
from agents.policies.request import PlanRequest
from agents.simulated.bodies.disc import DiscDriver
from planning.environment import Environment
from planning.placements.compiled_map import CompiledMap
from protocol.messages import ChainReason, MemberWay, OrderedMotion, Placement, Plan, Point

WIDTH_M: Final = 24.0
DEPTH_M: Final = 12.0
RADIUS_M: Final = 0.2
BERTH_M: Final = 50.0
"""Radius of the robots in a motion: so large that everybody has to wait for everybody, as in the narrowest place. Where
radio ends at walls, they are as large as they are."""
LINK_M: Final = 5.0
"""Relays are to be no farther apart than this."""
KEPT_M: Final = 1.0
"""Places that are off by less are kept."""
STAGES_M: Final = (0.5, 0.5, 0.2)
"""Lengths of stages; short ones are released several at a time."""


OUTLINE: Final = ((0.0, 0.0), (WIDTH_M, 0.0), (WIDTH_M, DEPTH_M), (0.0, DEPTH_M))


class OpenRoom(Environment):
    """A rectangle with nothing in it: it says at once who sees whom.

    Args:
        walls: rings of walls that stop radio, and nothing else.
    """

    def __init__(self, walls: Sequence[Sequence[Point]] = ()) -> None:
        around = Environment(OUTLINE, walls) if walls else None
        super().__init__(OUTLINE, name="open room", unwalled=around)

    def line_of_sight(self, p: Any, q: Any) -> Any:
        """Always."""
        shape = np.broadcast_shapes(np.shape(p)[:-1], np.shape(q)[:-1])
        return np.ones(shape, dtype=bool) if shape else True

    def visibility_matrix(self, points: Any) -> NDArray[np.bool_]:
        """All of them."""
        return np.ones((len(points), len(points)), dtype=bool)


ROOM: Final = OpenRoom()


def draw_walls(seed: int) -> tuple[tuple[Point, ...], ...]:
    """Walls between some of the lanes, never where robots start: who drives there hears others round their ends."""
    chance = Random(f"{seed}/walls")
    walls = []
    for place in range(1, 9):
        if chance.random() < 0.7:
            west = chance.uniform(2.0, 8.0)
            east = min(west + chance.uniform(4.0, 16.0), WIDTH_M - 1.0)
            walls.append(((west, place + 0.45), (east, place + 0.45), (east, place + 0.55), (west, place + 0.55)))
    return tuple(walls)


_SPACES: Final[list[CompiledMap]] = []
"""The room inflated by the radii, for all missions."""


def lane(robot: int) -> Point:
    """Where a robot starts, the first being number 0: the lanes are a metre apart."""
    return 1.0, 1.0 + robot


class LightPlanner:
    """Relays at equal distances between base station and agent, those first that are far along already.

    Args:
        mission: of the team.
        berth_m: radius of the robots in a motion.
    """

    def __init__(self, mission: Mission, berth_m: float = BERTH_M) -> None:
        self._base = mission.base_station
        self._agent = mission.tracked_agent.name
        self._speed_m_s = mission.robot_speed_m_s
        self._berth_m = berth_m
        self._stage_m = Random(f"{mission.seed}/stages").choice(STAGES_M)

    def prepare(self) -> None:
        """Nothing is wanted."""

    def object_to(self, _place: Point) -> str:
        """Nothing."""
        return ""

    def plan(self, request: PlanRequest) -> PlanResult:
        """Who goes where, and how."""
        robots = {name: place for name, place in request.onset.places.items() if name != self._base.name}
        plan = self._deploy(self._ahead_m(request), robots, request.previous)
        goals = {place.robot: place.position for place in plan.placements}
        if not robots or goals == request.heading:
            return PlanResult(plan, None)
        motion = self._move(request.onset.places, goals, request.lost)
        return PlanResult(plan, PlannedMotion(request.onset.continued(motion), Option(goals, ()), arrives=True))

    def _ahead_m(self, request: PlanRequest) -> float:
        """How far the agent is from the base station, along the lanes."""
        position = request.target.position
        return self._base.start[0] if position is None else position[0]

    def _deploy(self, agent_m: float, robots: Mapping[str, Point], previous: Plan | None) -> Plan:
        base_m = self._base.start[0]
        needed = max(0, math.ceil(abs(agent_m - base_m) / LINK_M) - 1)
        chain = sorted(robots, key=lambda name: (-robots[name][0], name))[:needed]
        chain.reverse()
        before = {place.robot: place.position[0] for place in previous.placements} if previous is not None else {}
        placements = []
        for number, name in enumerate((*chain, *sorted(robots.keys() - set(chain)))):
            spare = number >= len(chain)
            place_m = base_m if spare else base_m + (agent_m - base_m) * (number + 1) / (len(chain) + 1)
            if abs(before.get(name, math.inf) - place_m) < KEPT_M:
                place_m = before[name]
            placements.append(Placement(robot=name, position=(place_m, robots[name][1]), spare=spare))
        names = (self._base.name, *chain, *([self._agent] if len(chain) == needed else []))
        return Plan(
            placements=tuple(placements),
            edges=tuple(pairwise(names)),
            cost=float(needed),
            relays_needed=needed,
            why=ChainReason(agent=(agent_m, self._base.start[1])),
        )

    def _move(
        self, starts: Mapping[str, Point], goals: Mapping[str, Point], lost: Mapping[str, NDArray[np.float64]]
    ) -> OrderedMotion:
        goals = {name: goals.get(name, place) for name, place in starts.items()}
        longest_m = max(math.dist(place, goals[name]) for name, place in starts.items())
        stages = max(1, math.ceil(longest_m / self._stage_m))
        ways = [self._way(name, place, goals[name], stages) for name, place in starts.items()]
        for name, places in lost.items():
            waypoints = tuple(map(_point, places))
            way = structs.replace(self._way(name, waypoints[0], waypoints[0], stages), waypoints=waypoints)
            marks = (0, *[len(waypoints) - 1] * stages)
            ways.append(structs.replace(way, stages=marks, scheduled=False))
        return OrderedMotion(plan=0, revision=0, first_stage=0, released=-1, ways=tuple(ways), connection="none")

    def _way(self, name: str, start: Point, goal: Point, stages: int) -> MemberWay:
        marks = range(stages + 1) if start != goal else (0,) * (stages + 1)
        shares = [mark / stages for mark in dict.fromkeys(marks)]
        ax, ay = start
        bx, by = goal
        waypoints = [(ax + share * (bx - ax), ay + share * (by - ay)) for share in shares]
        waypoints[-1] = goal if start != goal else start
        radius_m = 0.0 if name == self._base.name else self._berth_m
        return MemberWay(
            member=name, radius_m=radius_m, speed_m_s=self._speed_m_s, waypoints=tuple(waypoints), stages=tuple(marks)
        )


class LightCasting(Casting):
    """Casts the roles of the live system, with this planner, and bodies that nothing keeps from going where they go."""

    def __init__(self, mission: Mission, *, walls: bool = False) -> None:
        super().__init__(mission, OpenRoom(draw_walls(mission.seed)) if walls else ROOM)
        vars(self.roadmap.world)["_spaces"] = _SPACES
        if mission.as_run().motion == "stages":
            self.voters.staged_robots.judge = _approve
        self.voters.atlas.plan.planner = LightPlanner(mission, RADIUS_M if walls else BERTH_M)
        self.voters.atlas.plan.particle_filter = lambda _: None  # this planner reads no track

    def cast(self, name: str, **settings: Any) -> tuple[Role, DiscDriver]:
        """Role and body of a peer."""
        role, _ = super().cast(name, **settings)
        entry = self._mission.entry(name)
        speeds = {"robot": self._mission.robot_speed_m_s, "tracked_agent": self._mission.agent_speed_m_s}
        return role, DiscDriver(entry.start, speeds.get(entry.role, 0.0))


def _approve(_motion: OrderedMotion) -> str:
    return ""


def _point(place: Sequence[float] | NDArray[np.float64]) -> Point:
    return float(place[0]), float(place[1])
