"""The kinematic limits of differential drives, and the values for the built-in drive."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

TURN_RAD_S: Final = 3.0
"""Greatest turning rate. Like the angular acceleration, it lies between a Clearpath Husky's and a Jackal's."""

GAIN_M_S2: Final = 3.0
"""Greatest acceleration and deceleration, as for a Clearpath Husky."""

TURN_GAIN_RAD_S2: Final = 12.0
"""Greatest change of the turning rate."""


@dataclass(frozen=True, slots=True)
class WheelLimits:
    """The kinematic limits of a differential drive."""

    gain_m_s2: float = GAIN_M_S2
    """Greatest acceleration. Without ``brake_m_s2``, it is also the deceleration."""
    turning_rad_s: float = TURN_RAD_S
    """Greatest turning rate."""
    turn_gain_rad_s2: float = TURN_GAIN_RAD_S2
    """Greatest angular acceleration."""
    latency_s: float | None = None
    """The usual time from a command until the pose shows its effect. If this is None, a little less than the scenario's
    ``latency_s`` is used."""
    wheel_m_s: float | None = None
    """Greatest speed of each wheel; None: only the robot's own speed is limited."""
    axle_m: float | None = None
    """Distance between the wheels, which ``wheel_m_s`` needs."""
    reverses: bool = True
    """Whether the robot may drive backwards."""
    timeout_s: float = 0.0
    """The longest time for which the base keeps the last commanded velocity if the driver's process or computer dies.
    The time counts from that command. Leave it at 0 if the base itself ends each command after its ``valid_for_s``."""
    brake_m_s2: float | None = None
    """The deceleration that the robot always reaches, if it differs from the acceleration."""

    @property
    def deceleration_m_s2(self) -> float:
        """The deceleration that the robot always reaches."""
        return self.brake_m_s2 or self.gain_m_s2

    def within_wheels(self, speed_m_s: float, turning_rad_s: float) -> tuple[float, float]:
        """Return the speed and the turning rate, reduced to the wheels' limits. Turning takes precedence."""
        speed_m_s = speed_m_s if self.reverses else max(speed_m_s, 0.0)
        if self.wheel_m_s is None or self.axle_m is None:
            return speed_m_s, turning_rad_s
        most_rad_s = 2.0 * self.wheel_m_s / self.axle_m
        turning_rad_s = max(-most_rad_s, min(turning_rad_s, most_rad_s))
        most_m_s = max(self.wheel_m_s - 0.5 * self.axle_m * abs(turning_rad_s), 0.0)
        return max(-most_m_s, min(speed_m_s, most_m_s)), turning_rad_s


BUILT_IN_LIMITS: Final = WheelLimits()

TICK_S: Final = 0.02
"""Time between two decisions of the built-in body's controller."""

LATENCY: Final = 5
"""Ticks until a decision takes effect: 0.1 s."""

LATE_S: Final = (LATENCY + 2) * TICK_S
"""Time until the body begins to do what it is told, in whole ticks."""

USUAL_DELAY: Final = 0.8
"""The usual latency of a body as a share of its longest latency, unless the usual latency is stated."""

OFF_M: Final = 0.1
"""Greatest distance between a body and its path, if the pose is exact and the wheels do not slip."""


def braking_s(speed_m_s: float) -> float:
    """Return the longest time that a body with this top speed needs to stop."""
    return LATE_S + speed_m_s / GAIN_M_S2


def braking_m(speed_m_s: float) -> float:
    """Return the greatest distance that a body with this top speed covers after a command to stop."""
    return speed_m_s * (LATE_S + 0.5 * speed_m_s / GAIN_M_S2)
