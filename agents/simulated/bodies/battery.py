"""The battery of a built-in robot. It drains while the robot is away, and charges while it stands near the base."""

from __future__ import annotations

import math
from typing import Final

from agents.core.briefing import CHARGES_WITHIN_M
from agents.driver import Battery
from agents.mission import Mission
from protocol.messages import Point

STANDING: Final = 0.25
"""The power that a robot uses while it stands, as a share of the power while it drives."""

STANDS_M_S: Final = 0.02
"""Speed below which a robot counts as standing."""


class SimulatedBattery:
    """A battery whose charge follows a body's motion.

    Args:
        battery_s: how long the robot drives on a full charge.
        charge_s: how long an empty battery takes to charge.
        charge: the state of charge at the start, from 0 to 1.
        base: position of the base station, metres, map frame.
    """

    def __init__(self, battery_s: float, charge_s: float, charge: float, base: Point) -> None:
        self.charge = charge
        """The state of charge, from 0 to 1."""
        self._battery_s = battery_s
        self._charge_s = charge_s
        self._base = base
        self._charging = False
        self._last: tuple[Point, float] | None = None

    @classmethod
    def of(cls, mission: Mission, name: str, charge: float | None = None) -> SimulatedBattery | None:
        """The battery of a peer; None unless it is a built-in robot with ``battery_s``.

        Args:
            mission: has the robot's figures.
            name: the peer's name.
            charge: the charge that an earlier process has left; None: the mission's initial charge.
        """
        if mission.battery_s is None or mission.entry(name).role != "robot" or name in mission.drivers:
            return None
        own = mission.build_of(name)
        if own.battery_s is None:
            return None
        return cls(own.battery_s, own.charge_s, own.charge if charge is None else charge, mission.base_station.start)

    def follow(self, position: Point, now_s: float) -> Battery:
        """Update the battery for the body's true position (metres, map frame) at a mission time, and return it."""
        before, then_s = self._last or (position, now_s)
        if (passed_s := now_s - then_s) > 0.0:
            stands = math.dist(before, position) < STANDS_M_S * passed_s
            self._charging = stands and math.dist(position, self._base) <= CHARGES_WITHIN_M
            rate = 1.0 / self._charge_s if self._charging else -(STANDING if stands else 1.0) / self._battery_s
            self.charge = min(max(self.charge + rate * passed_s, 0.0), 1.0)
        self._last = position, now_s
        return Battery(self.charge, self.charge * self._battery_s, self._charging)
