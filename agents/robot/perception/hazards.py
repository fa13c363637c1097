"""Finds *hazards*: the positions from which a person may walk in front of a robot.

The guard's limit ``person`` keeps the robot able to stop before such a person reaches it. This module has what
:mod:`agents.robot.perception.announced_hazards` and :mod:`agents.robot.perception.ranged_hazards` share. Some hazards
let a robot *creep*: it may drive on slowly, without the guarantee that it stops in time. Otherwise no robot could
follow round a corner, or search. The slowest creeping is a *crawl*. No guarantee rests on the particles of the person's
track.

At the default rate of ranges, a robot may always pass a blind corner at about these speeds:

- 0.2 m/s where a hidden person may come round it (:mod:`agents.robot.perception.hidden_person`), where the scans
  have lost a walker (:mod:`agents.robot.perception.vanished_walkers`), or where the followed agent is a robot and was
  last heard. That is a Jackal's crawl; a robot that stops at once crawls at 0.5 m/s.
- 0.4 m/s where the person was last ranged, if it has no scanner (:mod:`agents.robot.perception.last_place`).
- 0.8 m/s at other corners that a lost person can have reached. With a scanner, it slows only right at these corners,
  until the person has been lost for 20 s.

After a mayday, the person may lie behind a corner. A robot without a scanner then keeps a body's length from each such
corner, while it ranges a worn tag within 6 m.
"""

from __future__ import annotations

import math
from abc import ABC, abstractmethod
from collections.abc import Callable
from typing import Final, NamedTuple

import numpy as np
from scipy.spatial.distance import cdist

from agents.belief.locating.lying_detector import BODY_M
from agents.core.briefing import Person, Ranging, RobotTraits
from agents.robot.perception.passers_by import Mover
from agents.robot.perception.scan_view import ScanView
from agents.robot.perception.vicinity import Vicinity
from planning.arrays import Floats
from planning.building import Building, Gate
from planning.guard.body import Body
from planning.guard.scene import Hazard, for_each
from protocol.messages import Point

PITCH_M: Final = 0.1
"""Spacing of the points that represent the outline of a region."""

LOST_M: Final = 2.5
"""A person out of sight counts as lost if the region of their possible positions is wider than this."""

CREEP_M: Final = 0.2
"""Distance that a creeping robot covers in one ranging period."""

CRAWL_M: Final = 0.2
"""Distance that a crawling robot covers from the moment at which somebody appears until it stands."""

FOOTPRINT_CRAWL_M: Final = 0.16
"""That distance for a robot with a footprint, whose corners move faster than its centre in a turn."""

SHADOW_M: Final = np.array([0.0, 0.15, 0.3, 0.5, 0.8, 1.2, 1.8])
"""Distances from a corner to the points that represent the edge of its *shadow*: the area that the corner hides."""

ASIDE_RATIO: Final = 1.4
"""A lying person gets an extra hazard point on each side of their tag, so that the robot can only drive straight back.
Each point is this far from the tag, as a multiple of the distance between tag and robot."""

AROUND: Final = PITCH_M * np.array([(1.0, 0.0), (0.0, 1.0), (-1.0, 0.0), (0.0, -1.0)])
"""(4, 2): offsets of four points around a robot. They represent a person who may be on any side of the robot."""


class PersonHazards(NamedTuple):
    """The hazards of one person for one robot, and the person's body in its scans."""

    hazards: tuple[Hazard, ...] = ()
    """Empty if the person cannot get near."""
    body: Mover | None = None
    """The person in the robot's scans. That body is no passer-by."""


class HazardFinder(ABC):
    """The hazards of one person for one robot. Positions are metres in the map frame.

    Args:
        robot: the robot's traits.
        person: the person to keep clear of.
        ranging: has the rate of ranges.
    """

    def __init__(self, robot: RobotTraits, person: Person, ranging: Ranging) -> None:
        self._person = person
        self._pose_error_m = robot.pose_error_m
        self._touch_m = robot.radius_m + person.radius_m + robot.pose_error_m
        self._matched_m = robot.pose_error_m - robot.wall_error_m
        """By this much, the robot knows its distance from a corner better than its position."""
        self._speed_m_s = float(person.speed_m_s)
        self._period_s = 1.0 / ranging.rate_hz
        self._creep_m_s = CREEP_M / self._period_s
        self.may_lie: Callable[[float], bool] = lambda _: False
        """Says whether the person may be lying at a mission time."""
        self.has_called: Callable[[], bool] = lambda: False
        """Says whether the person has called mayday, and does not walk."""
        self._lies = False

    def find(self, near: Vicinity, body: Body, now_s: float, scans: ScanView | None = None) -> PersonHazards:
        """The hazards for a robot with this body, at the position of a vicinity."""
        self._lies = self.may_lie(now_s)
        found = self._find(near, body, now_s, scans)
        if not self._lies:
            return found
        return found._replace(hazards=(*found.hazards, *(_lying(one, near.position) for one in found.hazards)))

    @abstractmethod
    def _find(self, near: Vicinity, body: Body, now_s: float, scans: ScanView | None) -> PersonHazards:
        """The hazards of the person, assuming that they are upright."""

    @abstractmethod
    def may_be_within(self, distance_m: float, near: Vicinity, now_s: float) -> bool:
        """Whether the person may be within a distance of the robot; False if they have never been located."""

    @abstractmethod
    def may_be_on(self, building: Building, gate: Gate, position: Point, now_s: float) -> bool:
        """Whether the person may be on the first steps behind a *gate*: the entrance of a flight of stairs."""

    def _reach_m(self, body: Body, age_s: float) -> float:
        """The distance beyond which a person, located ``age_s`` ago, cannot touch the robot before it has stopped."""
        touch_m = self._touch_m + BODY_M * self._lies
        return touch_m + body.stopping_m(body.top_m_s) + self._speed_m_s * (body.stands_after_s + age_s)

    def _walking(
        self,
        places: Floats,
        age_s: float,
        behind_m: Floats | float = 0.0,
        creep_m_s: float = 0.0,
        away_m_s: Floats | float | None = None,
    ) -> Hazard:
        """The hazard of a person who was ``behind_m`` behind some points (n, 2), ``age_s`` ago.

        By default, the person walks at the robot at full speed. No ``away_m_s`` may say that they come faster.
        """
        touch_m = for_each(places, self._touch_m - behind_m)
        away_m_s = for_each(places, -self._speed_m_s if away_m_s is None else away_m_s)
        return Hazard(self._person.name, places, touch_m, away_m_s, max(age_s, 0.0), self._speed_m_s, creep_m_s)

    def _standing(self, places: Floats, behind_m: Floats | float, creep_m_s: float) -> Hazard:
        """The hazard of a person who stays ``behind_m`` behind some points (n, 2)."""
        touch_m = for_each(places, self._touch_m - behind_m)
        return Hazard(self._person.name, places, touch_m, np.zeros(len(places)), 0.0, 0.0, creep_m_s)

    def _coming_back(self, corners: Floats, behind_m: Floats | float, body: Body) -> Hazard:
        """The hazard of a person who may come round some corners (n, 2) at full speed, from ``behind_m`` behind them.

        The robot may always crawl.
        """
        crawl_m_s = measure_crawl_m_s(body, self._period_s)
        if self._lies:  # their body reaches out from wherever they get to meanwhile
            behind_m = behind_m - self._speed_m_s * CRAWL_M / crawl_m_s
        return self._walking(corners, self._period_s, behind_m + self._matched_m, crawl_m_s)

    def _round_corners(self, near: Vicinity, hidden: Floats, reach_m: float, age_s: float) -> Hazard:
        """The hazard of a person who walks at the robot from any of some hidden positions (n, 2).

        The person comes into sight on the edge of a corner's shadow. The corner alone would be enough only if the robot
        stayed in front of the corner.
        """
        corners = near.blind_corners(reach_m)
        arms = corners - near.position
        onward = arms / np.maximum(np.hypot(*arms.T), 1e-9)[:, None]
        edges = (corners + SHADOW_M[:, None, None] * onward).reshape(-1, 2)
        return self._walking(edges, age_s, cdist(edges, hidden).min(axis=1, initial=math.inf))


def measure_crawl_m_s(body: Body, unnoticed_s: float) -> float:
    """The speed at which a robot stands within :data:`CRAWL_M`, if it notices somebody after ``unnoticed_s``."""
    crawl_m = CRAWL_M if body.outline is None else FOOTPRINT_CRAWL_M
    rough_m_s = 0.5 * crawl_m / unnoticed_s
    return crawl_m / (unnoticed_s + body.stopping_m(rough_m_s) / rough_m_s)


def _lying(upright: Hazard, position: Point) -> Hazard:
    """The hazard of a lying person, for a robot at a position. The body may point in any direction from ``upright``.

    If the robot is already within a body's length, the legs may lie beside it. It may then only drive straight away
    from the tag.
    """
    places = upright.places
    touch_m = upright.touch_m + BODY_M
    arms = places - position
    lengths_m = np.hypot(*arms.T)

    if not upright.creep_m_s and (is_within := lengths_m < touch_m).any():
        near = places[is_within]
        aside = ASIDE_RATIO * arms[is_within, ::-1] * (-1.0, 1.0)
        beside_m = math.hypot(1.0, ASIDE_RATIO) * lengths_m[is_within] + PITCH_M
        places = np.vstack([places, near + aside, near - aside])
        touch_m = np.concatenate([touch_m, beside_m, beside_m])
    return Hazard(upright.who, places, touch_m, np.zeros(len(places)), 0.0, 0.0, upright.creep_m_s)
