"""The input of a robot's pilot (its local planner) in one control period, as immutable values.

A *rollout* is a simulated motion of the robot for the next seconds. Its *moments* are the times at which most costs are
computed (:mod:`planning.steering.rollouts`). An intention has a robot's planned positions at these moments. Positions
are metres in the map frame.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from typing import NamedTuple

import numpy as np
from shapely.geometry.base import BaseGeometry

from agents.robot.steering.stairs import Clearing, Stairs
from planning.arrays import Floats
from planning.environment import Environment
from planning.guard.body import BodyState
from planning.guard.scene import Scene, SpeedZone
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from planning.segments import NO_CAPSULES
from planning.steering.narrows import Narrows
from planning.steering.rollouts import MOMENTS
from planning.world.doorways import Doors
from protocol.messages import FlightCleared, Point, RobotTask


@lru_cache(maxsize=64)
def standing_at(position: Point) -> Floats:
    """The intention (MOMENTS, 2) of a member that stays at a position. Callers share it, and must not change it."""
    return np.full((MOMENTS, 2), position)


@dataclass(frozen=True, eq=False)
class SteeredFloor:
    """What a robot needs of one revision of the map."""

    walls: Floats
    """(w, 5): all that stops wheels, as capsules without a radius."""
    routes: GeodesicMap
    """The shortest paths of this robot's centre."""
    team_links: LinkModel
    """The model of the links that this robot tries to keep with other members. It has an extra safety margin."""
    mate_links: LinkModel
    """The model of the links between other members. Its safety margin is at most that of the leader's planner."""
    person_links: LinkModel
    """The model of the links between a member and a person."""
    possible: Environment
    """The area that is not known to be wall. Furniture and doors never shrink the area in which a person may be."""
    corners: Floats
    """(r, 3, 2): the reflex vertices of ``possible``, each between its two neighbours."""
    doors: Doors
    person_m: float
    """The radius of the widest person."""
    passable: Environment
    """The floor within ``walls``."""
    keep_out: BaseGeometry | None
    """The union of the keep-out zones; None if there are none."""
    barriers: Floats
    speed_zones: tuple[SpeedZone, ...]
    """These two are as in a :class:`planning.guard.scene.Scene`."""

    def find_path(self, start: Point | Floats, goal: Point | Floats) -> Floats:
        """The shortest path (m, 2) between the free points nearest to two positions; of length 0 if there is none."""
        first = self.routes.nearest_point(start)
        return self.routes.path(first, self.routes.nearest_point(goal) if self.routes.joins(start, goal) else first)

    def as_measured(self, team_links: LinkModel) -> SteeredFloor:
        """A copy of this floor with new ``team_links``, whose measurements also go into the other two link models."""
        dead = team_links.dead
        silent = team_links.silent_routers
        mate_links = replace(team_links, sight=self.mate_links.sight)
        radio = self.person_links.radio and team_links.radio
        person_links = replace(self.person_links, dead=dead, silent_routers=silent, radio=radio)
        return replace(self, team_links=team_links, mate_links=mate_links, person_links=person_links)


class Teammate(NamedTuple):
    """What a robot knows of another robot."""

    name: str
    intention: Floats
    """(MOMENTS, 2): where the teammate wants to be at each moment of a rollout that begins now."""
    ground_m: float
    """The radius of the reserved area that the teammate needs."""
    stands: bool
    task: RobotTask | None
    goes_first: bool
    """Whether the teammate has the right of way before this robot."""
    clears: FlightCleared | None = None
    is_slowed: bool = False
    """Whether the teammate's guard slows it for anything but its reserved area. It then lags behind its intention."""
    blocked_on: Floats | None = None
    """(m, 2): the teammate's path, if this robot's reserved area has long kept it from driving on; else None."""
    is_awaited: bool = False
    """Whether this robot waits for the teammate's reserved area."""

    @property
    def position(self) -> Point:
        """Where the teammate wants to be at the first moment."""
        return self.intention.item(0, 0), self.intention.item(0, 1)


class PersonForecast(NamedTuple):
    """Where a person or a passer-by will probably walk. Only the pilot uses this; the guard's limits do not."""

    paths: Floats
    """(p, MOMENTS, 2): p equally likely paths, as positions at each moment of a rollout that begins now."""
    likely: Floats
    """(STEPS, 8): the likeliest path, as :func:`planning.steering.rollouts.roll_out` takes it. Columns 0 and 1 are the
    position, 2 and 3 the velocity, 4 the distance at which the robot has to stand, 5 the robot's reaction time, 6 the
    person's top speed, and 7 the greatest speed away from the robot that the guard counts on."""
    radius_m: float
    is_lost: bool = False
    """True if neither this robot nor any peer that it hears measures a range to the person."""

    @property
    def position(self) -> Floats:
        """(2,): where the person most likely is now."""
        return self.likely[0, :2]

    @property
    def top_m_s(self) -> float:
        """The person's top speed."""
        return self.likely.item(0, 6)


class Yielding(NamedTuple):
    """How a robot makes way for a person (:mod:`agents.robot.steering.making_way`), or for a teammate."""

    who: str | None
    """The person; None for a teammate."""
    bay: Point | None = None
    """Where the robot waits; None if it keeps its goal."""
    way_back: Floats | None = None
    """(m, 2): the path along which the robot first backs out, starting at the robot; None if it does not back out."""
    is_cornered: bool = False
    """Whether the robot cannot get out of the way until the person steps back."""
    stands: bool = False
    """Whether the robot stands still on its lane."""


@dataclass(frozen=True, eq=False, kw_only=True)
class Snapshot:
    """All that the pilot of one robot knows in one control period."""

    time_s: float
    position: Point
    state: BodyState
    """The state in which the rollouts begin."""
    scene: Scene
    """The scene by which the guard will judge the command."""
    floor: SteeredFloor
    narrows: Narrows
    """Where this robot bars a person's way."""
    base: Point
    task: RobotTask
    teammates: Sequence[Teammate] = ()
    """The teammates that are heard, or were a moment ago."""
    silent: Floats = field(default_factory=lambda: NO_CAPSULES)
    """(s, 5): the reserved areas of robots that will not make way, and the routers that lie away from walls."""
    wrecks: Floats | None = None
    """(w, 5): the routers in ``silent``, and the robots that the leader plans round. None if the leader plans round all
    of ``silent``."""
    forecasts: Mapping[str, PersonForecast] = field(default_factory=dict)
    """The forecasts of the persons who are near, or whom this robot escorts."""
    passers_by: Sequence[PersonForecast] = ()
    stairs: Stairs | None = None
    """None on a single floor."""
    clearing: Clearing | None = None
    yielding: Yielding | None = None
    things: Floats = field(default_factory=lambda: NO_CAPSULES)
    """(t, 5): discs around the scan points that are neither on the map nor on a known or moving body."""
    is_wary: bool = False
    """Whether a passer-by may be a teammate (:mod:`agents.robot.perception.strangers`)."""
    may_part: bool = False
    """Whether the robot drives on when it is cut off from its leader."""
    way_out: Floats | None = None
    """(m, 2): the robot's path out of a keep-out zone; None unless it is in one."""
