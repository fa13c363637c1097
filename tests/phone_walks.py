"""Readings of a phone that is held flat: a made-up walk, and a real one if the shared data are there."""

from __future__ import annotations

import math
from typing import NamedTuple

import numpy as np

from agents.sensor import MotionReading
from estimation.steps.detector import StepDetector
from planning.environment import Environment
from protocol.messages import Point
from tests.places import SHARED

STEPS_HZ = 1.8

FLOOR = SHARED / "data" / "phone_walks" / "site1_F4"
"""Holds real walks, as tests/campaigns/real_walks.py describes them."""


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


class Walk(NamedTuple):
    """A walk on a floor whose y axis points north. Positions are in metres."""

    floor: Environment
    start: Point
    end: Point
    readings: list[MotionReading]


def walk_with_a_corner(lasts_s: float) -> Walk:
    """The first seconds of the first real walk, or else of a made-up one."""
    if (file := min(FLOOR.glob("*_motion.csv"), default=None)) is None:
        leg_m = 0.7 * STEPS_HZ * lasts_s / 2.0
        west_m = leg_m - 1.5
        east_m = leg_m + 1.5
        floor = Environment([(-2, -1.5), (east_m, -1.5), (east_m, 30), (west_m, 30), (west_m, 1.5), (-2, 1.5)])
        return Walk(floor, (0.0, 0.0), (leg_m, leg_m), made_up_walk(0.0, lasts_s, lasts_s / 2.0 - 0.5))
    rows = np.loadtxt(file, delimiter=",", skiprows=1).tolist()
    times_s, *marks_m = np.loadtxt(str(file).replace("_motion.", "_path."), delimiter=",", skiprows=1).T
    start, end = (tuple(float(np.interp(at_s, times_s, column)) for column in marks_m) for at_s in (0.0, lasts_s))
    readings = [MotionReading(row[0], tuple(row[1:4]), tuple(row[4:7]), row[7]) for row in rows if row[0] <= lasts_s]
    return Walk(Environment.load(FLOOR / "floor.json"), start, end, readings)
