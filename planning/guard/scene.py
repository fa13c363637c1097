"""The input of the guard (a robot's collision monitor) in one control period: the scene, and the commands to judge.

Positions are true metres in one plane around the robot. Whatever lies beyond the stairs of a building has been unfolded
into that plane. Obstacles are capsules (:mod:`planning.segments`), and so is the area that the leader has reserved for
the robot.

The default of a scene's field either forbids all motion, or means that the robot has no such sensor or no stairs
nearby.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Floats
from planning.guard.body import Body, BodyState
from planning.segments import NO_CAPSULES

NOWHERE: Final[Floats] = np.empty((0, 2))
"""An empty array of positions."""


class Motion(NamedTuple):
    """How the body moves, as its poses show. If its last commands allow a higher speed, that speed is assumed."""

    state: BodyState
    """The state at the time when a new command takes effect. For a body on a path, only the speed counts."""
    fastest_m_s: float = 0.0
    """The body's greatest speed until a new command takes effect."""
    sideways_m_s: float = 0.0
    """How fast the body slides to the left of its heading."""
    astray_m: float = 0.0
    """Extra distance by which the body may leave its predicted path, because it turns sooner or later than usual. This
    distance is added to the margins."""
    trusted_m_s: float = math.inf
    """Speed limit for a body whose poses have not confirmed its commands. At 0, the body may not even turn."""


class Hazard(NamedTuple):
    """The n positions from which a person or a passer-by may walk towards the robot."""

    who: str | None
    """The name of a person; None for a passer-by."""
    places: Floats
    """(n, 2): the positions."""
    touch_m: Floats
    """(n,): the robot touches the person when its centre is this near to the position. The distance is negative if the
    person is still far behind that position."""
    away_m_s: Floats
    """(n,): how fast the person was walking away from the robot; ``-top_m_s`` if that is not known."""
    age_s: float
    """Age of the positions and speeds."""
    top_m_s: float
    """The person's greatest speed."""
    creep_m_s: float = 0.0
    """A command up to this speed may ignore the hazard."""
    overtakes: bool = False
    """Whether the person may come round the robot from behind. If not, the robot may always drive away from the
    person."""


def for_each(places: Floats, value: Floats | float) -> Floats:
    """A field (n,) of a hazard with some positions (n, 2), from one number for all of them, or from one for each."""
    values = np.empty(len(places))
    values[:] = value
    return values


class ScanScene(NamedTuple):
    """What the last scan shows."""

    age_s: float
    """Time since the last ray of the scan was measured; infinite before the first scan."""
    hits: Floats = NO_CAPSULES
    """(n, 5): discs around the scan's hits. The robot's centre has to stay out of them."""
    passers_by: Sequence[Hazard] = ()
    unseen: Floats = NOWHERE
    """(u, 2): floor that no ray has lately shown free, although nothing hides it."""
    blind: Floats = NOWHERE
    """(b, 2): floor that the scanner cannot show, because it has no working rays in that direction."""
    covered: Hazard | None = None
    """A passer-by whom failed rays may hide."""
    is_overdue: bool = False
    """Whether the next scan should have come by now."""
    fringes: Floats = NO_CAPSULES
    """(f, 5): discs around unmapped obstacles, widened in case the pose jumps. The robot crawls inside these discs."""
    sighted_m_s: float = math.inf
    """The greatest speed that the scanner's range allows."""
    frames: Floats = NO_CAPSULES
    """(n, 5): discs around hits on door leaves, and on objects that protrude from walls. In a narrow door, the robot
    may come nearer to these discs by :attr:`Scene.door_slack_m`."""
    has_legs_beside: bool = False
    """Whether something stands within a step of the robot that may be somebody's legs."""


class FlightEntry(NamedTuple):
    """The first step of a flight of stairs that the robot may reach."""

    middle: tuple[float, float]
    inward: tuple[float, float]
    """The unit vector that points onto the flight."""
    width_m: float
    pace_m_s: float
    """The robot's greatest speed on the flight."""
    barred_by: str | None = None
    """A person who may be on the flight's first steps."""


class SpeedZone(NamedTuple):
    """The area in which a robot's centre has one speed limit."""

    border: Floats
    """(b, 5): the edges of all its rings. Their radius is the error of a pose that the robot's margin lacks."""
    limit_m_s: float


@dataclass(frozen=True, eq=False, slots=True, kw_only=True)
class Scene:
    """One robot and its surroundings.

    The scene reaches as far as the robot's stopping distance, plus the distance that others can move meanwhile.
    """

    body: Body
    motion: Motion
    lease_s: float = 0.0
    """For how much longer the robot may drive."""
    is_held: bool = True
    """Whether the robot has no task, or an operator has stopped it."""
    walls: Floats = field(default_factory=lambda: NO_CAPSULES)
    """(w, 5): all obstacles of the map. They include edges where the floor drops, closed areas, and routers on the
    floor."""
    door_slack_m: float = 0.0
    """By how much the robot may come nearer to walls at a crawl, because its scanner shows it a narrow door."""
    scan: ScanScene | None = None
    """None for a robot without a scanner."""
    persons: Sequence[Hazard] = ()
    flights: Sequence[FlightEntry] = ()
    pace_m_s: float = math.inf
    """The speed limit at the robot's position, which is finite on a flight of stairs."""
    barriers: Floats = field(default_factory=lambda: NO_CAPSULES)
    """(b, 5): the lines on which the robot could cross into a keep-out zone. Their radius is as in a speed zone."""
    is_in_keep_out: bool = False
    """Whether the robot has been pushed into a keep-out zone, and has not left it yet."""
    speed_zones: Sequence[SpeedZone] = ()
    ground: Floats = field(default_factory=lambda: NO_CAPSULES)
    """(g, 5): the capsules of the area that is reserved for the robot."""
    fresh_track: Floats = field(default_factory=lambda: NOWHERE)
    """(n, 2): the path that the robot has just driven forwards, the latest point first."""


class Commands(NamedTuple):
    """The n commands that a pilot proposes. The guard does not assume that their values are valid."""

    speeds_m_s: Floats
    """(n,): the requested speed of each command."""
    turnings_rad_s: Floats
    """(n,): the requested turning rates, for a body that accepts velocity commands."""
    paths: Floats | None = None
    """(n, m, 2), m ≥ 2: the paths from the body's position on, for a body that accepts no velocity commands."""
