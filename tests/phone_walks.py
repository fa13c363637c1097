"""Readings of a phone that is held flat: a made-up walk, and a real one if ``SIGHTLINE_PHONE_WALK`` names its file."""

from __future__ import annotations

import math
import os
from pathlib import Path

import numpy as np

from agents.sensor import MotionReading
from estimation.steps.detector import StepDetector

STEPS_HZ = 1.8


def made_up_walk(since_s: float, until_s: float, turns_s: float = math.inf) -> list[MotionReading]:
    """50 readings a second of a walk to the east, which turns left by a right angle in the second after ``turns_s``."""
    readings = []
    for tick in range(round(50 * since_s), round(50 * until_s)):
        time_s = tick / 50
        force_m_s2 = 0.0, 0.0, 9.81 + 2.5 * math.sin(math.tau * STEPS_HZ * time_s)
        turning_rad_s = 0.0, 0.0, 0.5 * math.pi * (turns_s <= time_s < turns_s + 1.0)
        readings.append(
            MotionReading(time_s, force_m_s2, turning_rad_s, 90.0 - 90.0 * min(max(time_s - turns_s, 0), 1))
        )
    return readings


def step_times_s(readings: list[MotionReading]) -> list[float]:
    """When the detector finds steps if it gets the readings directly."""
    return [step.time_s for strides in StepDetector().feed(readings) for step in strides.steps]


def walk_with_a_corner(lasts_s: float) -> tuple[list[MotionReading], tuple[float, float]]:
    """The readings of a walk's beginning, and how far east and north of its start it ends, metres.

    The real walk is a file NAME_motion.csv with the columns t, ax, ay, az, gx, gy, gz and compass. NAME_path.csv beside
    it has the surveyor's marks: t, x to the east, and y to the north.
    """
    if not (file := os.environ.get("SIGHTLINE_PHONE_WALK")):
        leg_m = 0.7 * STEPS_HZ * lasts_s / 2.0
        return made_up_walk(0.0, lasts_s, lasts_s / 2.0 - 0.5), (leg_m, leg_m)
    rows = np.loadtxt(file, delimiter=",", skiprows=1).tolist()
    times_s, *marks_m = np.loadtxt(Path(file.replace("_motion.", "_path.")), delimiter=",", skiprows=1).T
    east_m, north_m = (float(np.interp(lasts_s, times_s, column) - column[0]) for column in marks_m)
    readings = [MotionReading(row[0], tuple(row[1:4]), tuple(row[4:7]), row[7]) for row in rows if row[0] <= lasts_s]
    return readings, (east_m, north_m)
