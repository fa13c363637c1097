"""The values that go into the step detector, and those that come out."""

from __future__ import annotations

from typing import Final, NamedTuple

GAP_S: Final = 0.5
"""More than this time between two readings is a *gap*. In a shorter pause, at most one step can be missed."""


class MotionReading(NamedTuple):
    """One reading of a phone or another inertial sensor, in its own right-handed axes."""

    time_s: float
    """The time of the reading, by any clock that does not jump."""
    force_m_s2: tuple[float, float, float]
    """What the accelerometer reads, with gravity: 9.81 along the axis that points up while the sensor rests."""
    turning_rad_s: tuple[float, float, float]
    """What the gyroscope reads: counter-clockwise about each axis."""
    compass_deg: float | None = None
    """The bearing of the y axis, which is a phone's top, clockwise from north; None without a compass."""


class Step(NamedTuple):
    """One step of the person."""

    time_s: float
    length_m: float
    """The estimated length of the step, for an average person on a level floor."""
    turned_rad: float
    """How far the sensor has turned about the vertical since its first reading, counter-clockwise."""
    compass_rad: float | None = None
    """The sensor's heading by its compass, counter-clockwise from east; None without a usable reading."""
    is_regripped: bool = False
    """Whether the sensor has been tilted or pocketed since the last step, and so may point elsewhere on the body."""


class Strides(NamedTuple):
    """All steps within a span of time for which the sensor has given readings."""

    since_s: float
    until_s: float
    steps: tuple[Step, ...] = ()
