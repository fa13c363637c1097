"""The input of the guard (a robot's collision monitor) in one control period: the scene, and the commands to judge.

Positions are true metres in one plane around the robot. Whatever lies beyond the stairs of a building has been unfolded
into that plane. Obstacles and reserved areas are capsules (:mod:`planning.segments`). A field of a scene that is left
at its default either forbids all motion, or means that the robot has no such sensor or no stairs nearby.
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
    """How the body moves: as its poses show, or as fast as its last commands allow if that is faster."""

    state: BodyState
    """The state at the time when a new command takes effect. For a body on a path, only the speed counts."""
    fastest_m_s: float = 0.0
    """The body's greatest speed until a new command takes effect."""
    sideways_m_s: float = 0.0
    """How fast the body slides to the left of its heading."""
    astray_m: float = 0.0
    """How far the body may stray from a track beyond its margins, because it turns sooner or later than usual."""
    trusted_m_s: float = math.inf
    """Speed limit for a body whose poses have not confirmed its commands. At 0, the body may not even turn."""


class Hazard(NamedTuple):
    """The n positions from which a person or a passer-by may walk towards the robot."""

    who: str | None
    """The name of a person; None for a passer-by."""
    places: Floats
    """(n, 2): the positions."""
    touch_m: Floats
    """(n,): distance from each position at which the robot's centre touches the person; negative if the person is still
    far behind that position."""
    away_m_s: Floats
    """(n,): how fast the person was walking away from the robot; ``-top_m_s`` if that is not known."""
    age_s: float
    """Age of the positions and speeds."""
    top_m_s: float
    """The person's greatest speed."""
    creep_m_s: float = 0.0
    """A command up to this speed may ignore the hazard."""
    overtakes: bool = False
    """Whether the person may come round the robot from behind. If not, the robot may always drive away from them."""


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
    """(f, 5): wider discs around unmapped obstacles, which allow for a jump of the pose. The robot crawls in them."""
    sighted_m_s: float = math.inf
    """The greatest speed that the scanner's range allows."""
    frames: Floats = NO_CAPSULES
    """(n, 5): discs around hits on door leaves and on what stands out from walls. A door's slack applies to them."""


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


@dataclass(frozen=True, eq=False, slots=True, kw_only=True)
class Scene:
    """One robot and its surroundings, as far as its stopping distance plus the distance that others can cover."""

    body: Body
    motion: Motion
    lease_s: float = 0.0
    """For how much longer the robot may drive."""
    is_held: bool = True
    """Whether the robot has no task, or an operator has stopped it."""
    walls: Floats = field(default_factory=lambda: NO_CAPSULES)
    """(w, 5): all on the map that stops wheels, which includes drops, closed areas and routers on the floor."""
    door_slack_m: float = 0.0
    """By how much the robot may come nearer to walls at a crawl, because its scanner shows it a narrow door."""
    scan: ScanScene | None = None
    """None for a robot without a scanner."""
    persons: Sequence[Hazard] = ()
    flights: Sequence[FlightEntry] = ()
    pace_m_s: float = math.inf
    """The speed limit at the robot's position, which is finite on a flight of stairs."""
    ground: Floats = field(default_factory=lambda: NO_CAPSULES)
    """(g, 5): the capsules of the area that is reserved for the robot."""
    fresh_track: Floats = field(default_factory=lambda: NOWHERE)
    """(n, 2): the path that the robot has just driven forwards, the latest point first."""


class Commands(NamedTuple):
    """The n commands that a pilot proposes. The guard does not assume that their values are valid."""

    speeds_m_s: Floats
    """(n,): the requested speed of each command."""
    turnings_rad_s: Floats
    """(n,): the requested turning rates, for a body that takes velocities."""
    paths: Floats | None = None
    """(n, m, 2), m ≥ 2: the paths from the body's position on, for a body that takes no velocities."""
