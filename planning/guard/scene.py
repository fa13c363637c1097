"""All that the guard knows in one control period, and the commands that it is asked about.

Positions are true metres in one plane around the robot: whatever lies beyond the stairs of a building has been unfolded
into it. Obstacles and ground are capsules (:mod:`planning.segments`). A part that is left out forbids all motion, or
stands for a sensor or a stair that the robot does not have.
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


class Motion(NamedTuple):
    """How the body moves: as its poses show, or as its last commands can make it if that is faster."""

    state: BodyState
    """When a command of now takes effect. For a body on a path, only the speed counts."""
    fastest_m_s: float = 0.0
    """Its greatest speed until then."""
    sideways_m_s: float = 0.0
    """How fast it slides to the left of its heading."""
    astray_m: float = 0.0
    """How much farther than its margins allow it may stray from a track, since it turns sooner or later than usual."""
    trusted_m_s: float = math.inf
    """The greatest speed that it may be told, if its poses have not confirmed its commands. At 0 it may not turn."""


class Hazard(NamedTuple):
    """Some positions from which somebody may walk at the robot."""

    who: str | None
    """The name of a person; None for a passer-by."""
    places: Floats
    """(n, 2)."""
    touch_m: Floats
    """(n,): the robot's centre touches them at this distance from each; below 0 if they are still far behind it."""
    away_m_s: Floats
    """(n,): how fast they were walking away from the robot; ``-top_m_s`` if that is not known."""
    age_s: float
    """How long ago that was."""
    top_m_s: float
    """Their greatest speed."""
    creep_m_s: float = 0.0
    """A robot that is told no more may ignore the hazard."""
    overtakes: bool = False
    """Whether they may come round the robot from behind. Else the robot may always drive away from them."""


class ScanScene(NamedTuple):
    """What the last scan shows."""

    age_s: float
    """Since its last ray was measured; infinite before the first."""
    hits: Floats = NO_CAPSULES
    """(n, 5): discs around its hits that the robot's centre has to stay out of."""
    passers_by: Sequence[Hazard] = ()
    unseen: Floats = NOWHERE
    """(u, 2): floor that no ray has lately shown free, although nothing hides it."""
    blind: Floats = NOWHERE
    """(b, 2): floor that the scanner cannot show, because it has no live rays there."""
    covered: Hazard | None = None
    """A passer-by whom failed rays may hide."""
    is_overdue: bool = False
    """Whether the next scan should have come by now."""
    fringes: Floats = NO_CAPSULES
    """(f, 5): wider discs around unmapped obstacles, which allow for a jump of the pose. The robot crawls in them."""
    sighted_m_s: float = math.inf
    """The greatest speed that the scanner's own reach allows."""
    frames: Floats = NO_CAPSULES
    """(n, 5): as ``hits``, around what stands out from walls, and the leaf of a door. They get a door's slack."""


class FlightEntry(NamedTuple):
    """The first step of a flight that the robot may come to."""

    middle: tuple[float, float]
    inward: tuple[float, float]
    """The unit vector onto the flight."""
    width_m: float
    pace_m_s: float
    """The robot's greatest speed on the flight."""
    barred_by: str | None = None
    """A person who may be on the flight's first steps."""


@dataclass(frozen=True, eq=False, slots=True, kw_only=True)
class Scene:
    """One robot, and what lies within its stopping distance plus the reach of others."""

    body: Body
    motion: Motion
    lease_s: float = 0.0
    """For how much longer the robot may drive."""
    is_held: bool = True
    """Whether it has no task, or an operator has stopped it."""
    walls: Floats = field(default_factory=lambda: NO_CAPSULES)
    """(w, 5): all on the map that stops wheels, which includes drops, closed areas and routers on the floor."""
    door_slack_m: float = 0.0
    """By how much the robot may come nearer to walls at a crawl, because its scanner shows it a narrow door."""
    scan: ScanScene | None = None
    """None for a robot without a scanner."""
    persons: Sequence[Hazard] = ()
    flights: Sequence[FlightEntry] = ()
    pace_m_s: float = math.inf
    """The robot's greatest speed where it is: on a flight, its pace there."""
    ground: Floats = field(default_factory=lambda: NO_CAPSULES)
    """(g, 5): the capsules that it holds."""
    fresh_track: Floats = field(default_factory=lambda: NOWHERE)
    """(n, 2): the path that it has just driven forwards, from its end back."""


class Commands(NamedTuple):
    """The n commands that a pilot would like. The guard believes nothing of them."""

    speeds_m_s: Floats
    """(n,): the wished speed of each."""
    turnings_rad_s: Floats
    """(n,): for a body that takes velocities."""
    paths: Floats | None = None
    """(n, m, 2), m ≥ 2: for any other body, from its position on."""
