"""Follows the vertical in a sensor's own axes, and how fast the sensor turns about it.

The gyroscope turns the vertical, and the accelerometer corrects it slowly: a complementary filter. Each reading, Δt
after the last, does

    gravity ← g + Δt / (UP_S + Δt) · (force − g),  where g is gravity turned back by rate · Δt,

and ``up`` is the unit vector of gravity. At first, the time since the first reading replaces ``UP_S``. A leg or an arm
swings the sensor about a usual attitude. The *grip* is the vertical of that attitude, in the sensor's axes. The grip
changes when the person holds or stows the sensor differently.

Three running means smooth the vertical. The *mean* vertical follows ``up``, the *steady* vertical follows the mean one,
and the *lagging* vertical follows the steady one.

The sensor's rotation is split into a swing away from the grip and a twist. The twist is the turn of the person. For
unit vectors ``up`` and ``grip``, its rate is ``rate · (up + grip) / (1 + up · grip)``. The plain ``rate · up`` would
drift with each swing that is not flat, by the solid angle that the swing encloses.
"""

from __future__ import annotations

import math
from typing import Final, TypeAlias

Vector: TypeAlias = tuple[float, float, float]

UP_S: Final = 1.5
"""Time constant with which the accelerometer corrects the vertical."""

MEAN_S: Final = 0.4
"""Time constant of the mean and of the steady vertical. Each stage more than halves the amplitude of a swing."""

LAGS_S: Final = 1.0
"""Time constant of the lagging vertical, which is a running mean of the steady vertical."""
TILTING_COS: Final = math.cos(math.radians(10.0))
"""The sensor is being tilted while the cosine of the angle between steady and lagging vertical is below this."""

TILTED_COS: Final = math.cos(math.radians(40.0))
"""The sensor is tilted away from its grip while the cosine between mean vertical and grip is below this."""
TILTED_S: Final = 0.6
"""The grip has changed if the sensor stays tilted away from the old grip for this time."""

SETTLES_S: Final = 2.0
"""A new grip is the mean of the vertical over this time."""

UPRIGHT_SIN: Final = math.sin(math.radians(60.0))
"""Sine of the greatest angle between the y axis and the horizontal at which the compass bearing is useful."""


class Attitude:
    """Follows the vertical through a span of readings without a gap. The first force must not be zero."""

    def __init__(self, force_m_s2: Vector, turning_rad_s: Vector) -> None:
        self._gravity_m_s2 = force_m_s2
        self._turning_rad_s = turning_rad_s
        self._up = self._mean = self._grip = _unit(force_m_s2)
        self._steady = self._lagging = self._up
        """The steady vertical is a running mean of the mean vertical, and swings a seventh as far as ``up``.

        The lagging vertical is a running mean of the steady one.
        """
        self._read_s = self._gripped_s = self._tilted_s = 0.0
        """Three durations: of all readings, of the present grip, and of the present tilt away from that grip."""
        self.regrips = 0
        """How often the grip has changed."""

    @property
    def is_upright(self) -> bool:
        """Whether the y axis is near the present vertical, or near the grip."""
        return max(abs(self._up[1]), abs(self._grip[1])) > UPRIGHT_SIN

    @property
    def is_tilting(self) -> bool:
        """Whether the sensor's tilt is changing steadily, and not only swinging back and forth."""
        return _dot(_unit(self._steady), _unit(self._lagging)) < TILTING_COS

    def advance(self, lasts_s: float, force_m_s2: Vector, turning_rad_s: Vector) -> float:
        """Take a reading ``lasts_s`` after the last. Return the turn between them: radians, counter-clockwise."""
        rate = _mix(self._turning_rad_s, turning_rad_s, 0.5)
        self._turning_rad_s = turning_rad_s
        self._read_s += lasts_s

        share = lasts_s / (min(self._read_s, UP_S) + lasts_s)
        self._gravity_m_s2 = _mix(_turn_back(self._gravity_m_s2, rate, lasts_s), force_m_s2, share)
        before = self._up
        self._up = _unit(self._gravity_m_s2)
        self._follow_grip(lasts_s)

        up = _unit(_mix(before, self._up, 0.5))
        along = _dot(up, self._grip)
        if along < 0.0:  # the twist is singular opposite the grip
            return lasts_s * _dot(rate, up)
        return lasts_s * (_dot(rate, up) + _dot(rate, self._grip)) / (1.0 + along)

    def _follow_grip(self, lasts_s: float) -> None:
        self._mean = _mix(self._mean, self._up, lasts_s / (MEAN_S + lasts_s))
        self._steady = _mix(self._steady, self._mean, lasts_s / (MEAN_S + lasts_s))
        self._lagging = _mix(self._lagging, self._steady, lasts_s / (LAGS_S + lasts_s))

        self._gripped_s += lasts_s
        if self._gripped_s < SETTLES_S:
            self._grip = _unit(_mix(self._grip, self._up, lasts_s / self._gripped_s))
        elif _dot(_unit(self._mean), self._grip) > TILTED_COS:
            self._tilted_s = 0.0
        elif self._tilted_s < TILTED_S:
            self._tilted_s += lasts_s
        else:
            self._grip = self._up
            self._gripped_s = 0.0
            self._tilted_s = 0.0
            self.regrips += 1


def _dot(one: Vector, other: Vector) -> float:
    return one[0] * other[0] + one[1] * other[1] + one[2] * other[2]


def _mix(one: Vector, other: Vector, share: float) -> Vector:
    """The linear interpolation from one vector (share 0) to the other (share 1)."""
    x, y, z = one
    return x + share * (other[0] - x), y + share * (other[1] - y), z + share * (other[2] - z)


def _unit(vector: Vector) -> Vector:
    x, y, z = vector
    size = math.hypot(x, y, z) or 1.0
    return x / size, y / size, z / size


def _turn_back(vector: Vector, rate_rad_s: Vector, lasts_s: float) -> Vector:
    """A vector that is fixed in the world, in the axes of a sensor that has turned for a time: Rodrigues' formula."""
    x, y, z = vector
    u, v, w = _unit(rate_rad_s)
    angle_rad = lasts_s * math.hypot(*rate_rad_s)
    cos = math.cos(angle_rad)
    sin = math.sin(angle_rad)
    along = (1.0 - cos) * (u * x + v * y + w * z)
    return (
        cos * x - sin * (v * z - w * y) + along * u,
        cos * y - sin * (w * x - u * z) + along * v,
        cos * z - sin * (u * y - v * x) + along * w,
    )
