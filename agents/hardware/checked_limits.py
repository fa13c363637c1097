"""Validates the wheel limits that a driver reports."""

from __future__ import annotations

from numbers import Real
from typing import Any, Final

from agents.core.wheel_limits import WheelLimits
from agents.driver import Driver, Pose
from agents.hardware.checked_answers import Wrong

RANGES: Final = {
    "gain_m_s2": (0.01, 100.0),
    "brake_m_s2": (0.01, 100.0),
    "turning_rad_s": (0.01, 100.0),
    "turn_gain_rad_s2": (0.01, 1000.0),
    "latency_s": (0.0, 2.0),
    "wheel_m_s": (0.01, 100.0),
    "axle_m": (0.01, 10.0),
    "timeout_s": (0.0, 2.0),
}
"""The least and the greatest value of each field."""

OPTIONAL: Final = ("brake_m_s2", "latency_s", "wheel_m_s", "axle_m")


def checked_limits(answer: Any, driver: object, pose: Pose) -> WheelLimits | Wrong | None:
    """Return the result of ``wheel_limits()`` if it is usable, or its fault; None if the driver wants only paths."""
    if answer is None or isinstance(answer, Wrong):
        return answer
    if not isinstance(answer, WheelLimits):
        return Wrong(f"wheel_limits() returned {type(answer).__name__}, not WheelLimits or None")
    for field, (least, most) in RANGES.items():
        value = getattr(answer, field)
        if value is None and field in OPTIONAL:
            continue
        if not (isinstance(value, Real) and least <= float(value) <= most):
            return Wrong(f"wheel_limits() gave {field} = {value!r:.40}, which is not from {least:g} to {most:g}")
    if answer.reverses not in (True, False):
        return Wrong(f"wheel_limits() gave reverses = {answer.reverses!r:.40}, which is neither True nor False")
    if (answer.wheel_m_s is None) != (answer.axle_m is None):
        return Wrong("wheel_limits() gave only one of wheel_m_s and axle_m")
    if getattr(type(driver), "set_velocity", Driver.set_velocity) is Driver.set_velocity:
        return Wrong("the driver has wheel_limits() and no set_velocity()")
    if pose.heading_rad is None:
        return Wrong("set_velocity() needs poses with a heading, and the first pose has none")
    return answer
