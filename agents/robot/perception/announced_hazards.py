"""Finds the hazards of a person who announces their position.

A *hazard* is a group of positions from which the person may walk at the robot. To *creep* is to drive on slowly
although a hazard would stop the robot (:mod:`agents.robot.perception.hazards`).

In sight, the person starts at the announced velocity, and may turn round as quickly as people can. Out of sight, they
come round the corners that hide them. A person who is lost in a radio shadow may be anywhere that they can have walked
to. A robot in that area may creep, but not into the position at which the person last stood. Robots elsewhere drive on.

The followed agent may itself be a robot, which also falls silent when its pose updates stop. If no radio shadow
explains the silence, no robot creeps. If a shadow explains it, robots crawl at the corners where the agent was last
heard, because the agent may come back there.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.belief.locating.announced_place import AnnouncedPlace
from agents.belief.locating.silent_radio import FAILED_S
from agents.core.briefing import Person, Ranging, RobotTraits
from agents.robot.perception.flight_monitor import may_have_walked_onto
from agents.robot.perception.hazards import AROUND, LOST_M, HazardFinder, PersonHazards
from agents.robot.perception.passers_by import Mover
from agents.robot.perception.scan_view import ScanView
from agents.robot.perception.vicinity import Vicinity
from planning.building import Building, Gate
from planning.environment.certain_sight import pulled_inside
from planning.guard.body import Body
from planning.guard.scene import Hazard
from protocol.messages import Point

SAME_M: Final = 0.35
"""A body in a scan within this distance of the announced position is the person. Anybody else's centre is farther."""

SWEPT_S: Final = 0.05
"""Typical time by which the scan points on a body are older than the time of their scan."""

LEFT_BY_M: Final = 2.0
"""A silent agent is assumed to have gone round a corner within this distance of its last position."""

_RING: Final = np.column_stack([f(np.linspace(0.0, math.tau, 24, endpoint=False)) for f in (np.cos, np.sin)])
"""(24, 2): points on the unit circle."""


class AnnouncedHazards(HazardFinder):
    """Finds the hazards of one announcing person. It takes the arguments of :class:`HazardFinder`, and two more.

    Args:
        source: has the last announcement.
        has_shadows: whether the person may be silent just because nobody is near.
    """

    def __init__(
        self, robot: RobotTraits, person: Person, ranging: Ranging, source: AnnouncedPlace, *, has_shadows: bool
    ) -> None:
        super().__init__(robot, person, ranging)
        self._source = source
        self._has_shadows = has_shadows
        self._touch_m += person.pose_error_m
        self._verdict = -math.inf, False
        """The time of the last report before a silence, and whether that silence began in plain sight."""
        self._body: Mover | None = None
        """The person's body in the last scan; None if the scan does not show them."""
        self._scanned_s = -math.inf
        """The time of the scan in which the person's body was last looked for."""

    def _find(self, near: Vicinity, body: Body, now_s: float, scans: ScanView | None) -> PersonHazards:
        latest = self._source.latest
        position = near.position
        is_lost = latest is None or 2.0 * self._speed_m_s * (now_s - latest[1]) >= LOST_M
        if self._has_shadows and is_lost and not self._has_failed(near, body, now_s):
            if not self._can_have_come(near, body, now_s):
                return PersonHazards()
            return PersonHazards((*self._unheard(position, now_s), *self._of_silent_robot(near, body)))
        if latest is None:
            return PersonHazards((self._walking(position + AROUND, 0.0),))

        place = latest[0]
        age_s = now_s - latest[1]
        places = np.array([place])
        reach_m = self._reach_m(body, age_s)
        hazards: tuple[Hazard, ...] = ()
        if len(beyond := near.beyond_gates(places, reach_m)):
            hazards = (self._walking(beyond, age_s),)
            place = (float(beyond[0, 0]), place[1])
        elif math.dist(place, position) <= reach_m:
            receding = self._source.receding(position, now_s)
            if near.sees(places)[0]:
                away_m_s = None if receding is None else max(receding.away_m_s, -self._speed_m_s)
                hazards = (self._walking(places, age_s, away_m_s=away_m_s),)
            else:
                hazards = (self._round_corners(near, places, reach_m, age_s),)
        return PersonHazards(hazards, None if scans is None else self._find_body(scans, place, latest[1]))

    def may_be_within(self, distance_m: float, near: Vicinity, now_s: float) -> bool:  # noqa: ARG002 - no more is known
        """As :meth:`HazardFinder.may_be_within`."""
        if (latest := self._source.latest) is None:
            return False
        distance_m += self._person.pose_error_m
        is_beyond = len(near.beyond_gates(np.array([latest[0]]), distance_m)) > 0
        return is_beyond or math.dist(latest[0], near.position) <= distance_m

    def may_be_on(self, building: Building, gate: Gate, position: Point, now_s: float) -> bool:  # noqa: ARG002
        """As :meth:`HazardFinder.may_be_on`."""
        said = self._source.latest
        return said is not None and may_have_walked_onto(building, gate, said[0], now_s - said[1], self._speed_m_s)

    def _find_body(self, scans: ScanView, place: Point, time_s: float) -> Mover | None:
        """The person's body in the last scan, given their position at a time. Two people side by side do not count.

        This is decided once for each scan. Later, the person may have walked to where somebody else was.
        """
        if (sweep := scans.latest) is not None and sweep.time_s != self._scanned_s:
            same_m = SAME_M + self._person.pose_error_m
            near = (one for one in scans.movers if math.dist(one.expected(time_s + SWEPT_S), place) < same_m)
            self._body = next((one for one in near if one.is_one_person(self._person.radius_m)), None)
            self._scanned_s = sweep.time_s
        return self._body

    def _has_failed(self, near: Vicinity, body: Body, now_s: float) -> bool:
        """Whether the followed agent is a robot that seems to have failed.

        That is so if it has lately fallen silent nearby, and all positions that it can have reached are in sight.
        """
        if not self._person.is_robot or (latest := self._source.latest) is None or now_s > latest[1] + FAILED_S:
            return False

        place, said_s = latest
        floor = near.floor.possible
        if self._verdict[0] != said_s:
            driven_m = self._speed_m_s * (now_s - said_s) + self._person.pose_error_m
            ends = np.vstack([place, place + 0.5 * driven_m * _RING, place + driven_m * _RING])
            ends = ends[floor.sees(pulled_inside(floor, place)[0], ends)]
            is_near = math.dist(place, near.position) <= self._reach_m(body, now_s - said_s)
            self._verdict = said_s, is_near and bool(near.sees(ends).all())
        return self._verdict[1]

    def _can_have_come(self, near: Vicinity, body: Body, now_s: float) -> bool:
        """Whether a silent person can reach the robot before the robot has stopped."""
        if (latest := self._source.latest) is None:
            return True
        reach_m = self._reach_m(body, now_s - latest[1])
        return near.space.from_above_m(latest[0], near.position) <= reach_m

    def _unheard(self, position: Point, now_s: float) -> tuple[Hazard, ...]:
        """The hazards of a silent person: they may be on any side of the robot, or still where they last stood."""
        latest = self._source.latest
        anywhere = self._walking(position + AROUND, 0.0, creep_m_s=self._creep_m_s)
        if latest is None or (receding := self._source.receding(position, now_s)) is None or receding.away_m_s:
            return (anywhere,)
        return anywhere, self._walking(np.array([latest[0]]), 0.0, away_m_s=0.0)

    def _of_silent_robot(self, near: Vicinity, body: Body) -> tuple[Hazard, ...]:
        """The hazard of a followed robot that fell silent behind a corner, and may come back round that corner."""
        if not self._person.is_robot or (latest := self._source.latest) is None:
            return ()
        corners = near.blind_corners(self._reach_m(body, self._period_s))
        corners = corners[np.hypot(*(corners - latest[0]).T) <= LEFT_BY_M + self._person.pose_error_m]
        return (self._coming_back(corners, 0.0, body),) if len(corners) else ()
