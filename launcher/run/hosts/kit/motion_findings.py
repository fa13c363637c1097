"""Judges the IMU that counts a person's steps. The person stands still, so the IMU measures only gravity."""

from __future__ import annotations

from typing import Final

from launcher.run.hosts.finding import Finding
from launcher.run.hosts.kit.devices import Device
from launcher.run.hosts.kit.survey import DeviceSurvey

WHAT: Final = "steps"

LEAST_HZ: Final = 14.5
"""Least rate of readings. The step detector needs 15 Hz, but a survey may miss a few readings at its start and end."""

GRAVITY_M_S2: Final = 9.81

GRAVITY_TOLERANCE_M_S2: Final = 2.0
"""Greatest deviation from gravity. An accelerometer's offset is less than this, so a larger deviation means a wrong
scale."""


def judge_motion(device: Device, survey: DeviceSurvey) -> Finding:
    """The finding of one IMU."""
    if (series := survey.force_m_s2) is None:
        return Finding(WHAT, f"{device} gives no readings of motion", "connect its IMU, or remove the sensor")
    text = f"{device} reads {series.median:.1f} m/s² at {series.rate_hz:.1f} Hz"
    if series.rate_hz < LEAST_HZ:
        return Finding(WHAT, f"{text}, which is too seldom", "have motion() return 15 readings a second or more")
    if abs(series.median - GRAVITY_M_S2) > GRAVITY_TOLERANCE_M_S2:
        return Finding(WHAT, f"{text}, and gravity is {GRAVITY_M_S2:g}", "give forces in m/s², with gravity")
    if series.distinct == 1:
        return Finding(WHAT, f"{text}, and repeats itself", "check the IMU's wiring, and reload its driver")
    return Finding(WHAT, text)
