"""All that a robot's pilot knows in one control period, as immutable values. Positions are metres in the map frame."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from typing import NamedTuple

import numpy as np

from agents.steering.stairs import Clearing, Stairs
from planning.arrays import Floats
from planning.environment import Environment
from planning.guard.body import BodyState
from planning.guard.scene import Scene
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from planning.segments import NO_CAPSULES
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
    """The links with members that a robot tries to keep, with room to spare."""
    mate_links: LinkModel
    """The links between others that it counts on. They have no more room than the planner gives them."""
    person_links: LinkModel
    """The links between a member and a person."""
    possible: Environment
    """All that is not known to be wall. Furniture and doors never shrink where a person may be."""
    corners: Floats
    """(r, 3, 2): its reflex vertices, each between its neighbours."""
    doors: Doors

    def as_measured(self, team_links: LinkModel) -> SteeredFloor:
        """The same floor with these ``team_links``, and with all that they know in the other two models."""
        dead = team_links.dead
        silent = team_links.silent_routers
        mate_links = replace(team_links, sight=self.mate_links.sight)
        radio = self.person_links.radio and team_links.radio
        person_links = replace(self.person_links, dead=dead, silent_routers=silent, radio=radio)
        return replace(self, team_links=team_links, mate_links=mate_links, person_links=person_links)


class Teammate(NamedTuple):
    """Another robot."""

    name: str
    intention: Floats
    """(MOMENTS, 2): where it wants to be at each moment of a rollout that begins now."""
    ground_m: float
    """The radius of the ground that it needs."""
    stands: bool
    task: RobotTask | None
    goes_first: bool
    """Whether it has the right of way before this robot."""
    clears: FlightCleared | None = None


class PersonForecast(NamedTuple):
    """Where a person or a passer-by will probably walk. It guides the robot, and no limit rests on it."""

    paths: Floats
    """(p, MOMENTS, 2): the positions at each moment of a rollout that begins now."""
    likely: Floats
    """(STEPS, 8): the likeliest path, as :func:`planning.steering.rollouts.roll_out` takes it."""
    radius_m: float
    is_lost: bool = False
    """Whether no peer that this robot hears ranges the person."""


class Yielding(NamedTuple):
    """How a robot leaves a door to somebody (:mod:`agents.steering.door_yielding`)."""

    who: str | None
    """The person; None for a teammate that the robot does not hear."""
    bay: Point | None = None
    """Where it waits; None if it keeps its goal."""
    way_back: Floats | None = None
    """(m, 2): the path from the robot on along which it backs out first; None if it does not."""
    is_cornered: bool = False


@dataclass(frozen=True, eq=False, kw_only=True)
class Snapshot:
    """What the pilot of one robot goes by."""

    time_s: float
    position: Point
    state: BodyState
    """Where its rollouts begin."""
    scene: Scene
    """What its guard will judge by."""
    floor: SteeredFloor
    base: Point
    task: RobotTask
    teammates: Sequence[Teammate] = ()
    """The teammates that are heard, or were a moment ago."""
    silent: Floats = field(default_factory=lambda: NO_CAPSULES)
    """(s, 5): the ground of robots that will not make way, and routers that lie in the open."""
    wrecks: Floats | None = None
    """(w, 5): the routers in ``silent``, and the bodies that the leader plans round; None: it plans round all."""
    forecasts: Mapping[str, PersonForecast] = field(default_factory=dict)
    """The forecasts of the persons who are near, or whom this robot escorts."""
    passers_by: Sequence[PersonForecast] = ()
    stairs: Stairs | None = None
    """None on a single floor."""
    clearing: Clearing | None = None
    yielding: Yielding | None = None
    things: Floats = field(default_factory=lambda: NO_CAPSULES)
    """(t, 5): the hits of the last scan that are neither on the map nor on a known or moving body."""
    is_wary: bool = False
    """Whether a passer-by may be a teammate (:mod:`agents.scene.strangers`)."""
    may_part: bool = False
    """Whether the robot drives on when it is cut off from its leader."""
