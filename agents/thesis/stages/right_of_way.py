"""The person has the right of way over a robot that drives in stages.

The rule is the same as for robots that steer themselves: a robot always stops before the person can touch its front
(:mod:`agents.robot.perception.hazards`). But a robot that drives in stages has to keep to its certified path. So it
only slows down or waits, and never makes way.
"""

from __future__ import annotations

import math
from dataclasses import replace

import numpy as np

from agents.core.briefing import Rates
from agents.driver import patience_s
from agents.hardware.path_follower import STANDING, Leg, slowed
from agents.robot.perception.body import SteeredBody
from agents.robot.perception.hazards import HazardFinder
from agents.robot.perception.vicinity import Vicinity
from agents.robot.steering.snapshot import SteeredFloor
from planning.guard.limits import yield_to
from planning.guard.stopping import StoppingTracks, list_speeds, stop_along
from protocol.messages import Point


class RightOfWay:
    """Slows one robot down for one person.

    Args:
        body: this robot's body.
        rates: gives the rate of the robot's commands.
        floor: gives the corners round which the person may come.
        hazards: finds the directions from which the person may come.
    """

    def __init__(self, body: SteeredBody, rates: Rates, floor: SteeredFloor, hazards: HazardFinder) -> None:
        self._floor = floor
        self._hazards = hazards
        self._body = body
        self._unhindered = replace(self._body, lasts_s=patience_s(rates.control_hz))
        """The body as it behaves while the person is far away. Each command then lasts longer."""
        self._commanded: list[tuple[float, float]] = []
        """The earlier commanded speeds from which the body may still be braking, each with the time at which its
        command ended."""
        self._speed_m_s = 0.0
        self.waits = False
        """Whether the person has just kept the robot from moving."""

    def grant(self, leg: Leg, position: Point, now_s: float) -> Leg:
        """Return the leg, or a short and slower part of it, or ``STANDING``. Call this at every step.

        Args:
            leg: the leg that the robot wants to drive.
            position: the robot's pose; metres, map frame.
            now_s: the present time.
        """
        body = self._body
        before_m_s = self._fastest_m_s(now_s)
        granted = leg
        hazards = self._hazards.find(Vicinity(self._floor, position), self._unhindered, now_s).hazards

        if leg != STANDING and hazards:
            wished_m_s = math.hypot(*leg.velocity)
            step = slowed(leg, position, 1.0, body.lasts_s)
            path = np.array([[position, *step.way]])
            speeds = list_speeds(0.0, np.array([wished_m_s]), body.dynamics, math.inf)
            found = stop_along(
                path, before_m_s, before_m_s, body.dynamics.brake_m_s2, speeds, body.late_s, body.lasts_s
            )
            permits = [yield_to(hazard, StoppingTracks(speeds, *found)) for hazard in hazards]
            permitted = speeds[np.all([speeds > 0.0, *permits], axis=0)].tolist()
            granted = slowed(leg, position, permitted[0] / wished_m_s, body.lasts_s) if permitted else STANDING

        self._speed_m_s = math.hypot(*granted.velocity)
        self.waits = granted == STANDING != leg
        return granted

    def _fastest_m_s(self, now_s: float) -> float:
        """The greatest speed that the body can have now. The body obeys with a delay, and then brakes steadily."""
        late_s = self._body.late_s
        brake_m_s2 = self._body.dynamics.brake_m_s2
        if brake_m_s2 == math.inf:
            return 0.0
        commanded = (*self._commanded, (self._speed_m_s, now_s))
        self._commanded = [(m_s, until_s) for m_s, until_s in commanded if now_s < until_s + late_s + m_s / brake_m_s2]
        return max(
            (m_s - brake_m_s2 * max(now_s - until_s - late_s, 0.0) for m_s, until_s in self._commanded), default=0.0
        )
