"""The steps that a simulated person's phone counts. The errors follow real phones, and not the filter's model.

The errors are fitted to surveyors' walks with a phone in the hand
(location-competition/indoor-location-competition-20). For legs of 5 m or more, the errors are:

- Length: 5 to 7 % in the median, and 20 to 32 % at the 95th percentile.
- Turns: 5 to 12° in the median, and 26 to 30° at the 95th percentile.
- Direction by the compass: 6 to 11° in the median, and 20 to 31° at the 95th percentile.

These figures include the errors of the surveyors' marks. The rates of missed steps, false steps and turns of the phone
in the hand are chosen, and not measured.
"""

from __future__ import annotations

import cmath
import math
from random import Random
from typing import Final

from estimation.steps.step import Step, Strides
from planning.space import ONE_FLOOR, Space
from protocol.messages import Point

STEPS_M: Final = (0.60, 0.79)
"""Least and greatest length of people's steps at a usual pace."""

REPORTED_M: Final = 0.7
"""Length that the phone reports for any person's step at a usual pace."""

USUAL_M_S: Final = 1.3

LENGTH_EXPONENT: Final = 0.42
"""A step's true length is proportional to this power of the speed."""

REPORTED_LENGTH_EXPONENT: Final = 0.25
"""A step's reported length is proportional to this power of the speed."""

TREAD_M: Final = 0.29

LENGTH_SHARE: Final = 0.112
"""Scale of the relative error of a step's length."""

COURSE_RAD: Final = math.radians(12.9)
"""Scale of the error of the direction in which the phone points."""

COMPASS_RAD: Final = math.radians(4.0)
"""Scale of the compass's error."""

CORRELATION_M: Final = 5.0
"""Correlation distance of the errors of length, direction and compass."""

COURSE_TAIL: Final = 1.5
"""The direction's error is a normal variable raised to this power. A phone mostly points ahead, but sometimes far to
one side."""

SWINGS_M: Final = 1.5
"""Walked distance over which the hand follows a change of the direction's error."""

BIAS_RAD: Final = math.radians(3.5)
"""The standard deviation of the compass's bias, which is constant during a walk."""

WOBBLES_RAD: Final = math.radians(5.0)
"""The standard deviation of the direction from one step to the next."""

GAIN_SHARE: Final = 0.02
DRIFT_RAD_S: Final = math.radians(0.12)
"""The standard deviations of the gyroscope's gain and of its drift."""

STEEL_M: Final = 50.0
"""Mean distance between two disturbances of the compass by steel."""

STEEL_RAD: Final = math.radians(40.0)
"""Standard deviation of the angle by which steel turns the compass."""

STEEL_FADE_M: Final = 4.0
"""Distance over which a disturbance by steel fades."""

MISSED_SHARE: Final = 0.03
"""Share of the steps that the phone misses."""

FIDGETS_S: Final = 20.0
"""Mean time between two shakes of the phone. A shake gives one to three false steps while the person stands, and one
while they walk."""

TURNED_S: Final = 120.0
"""Mean time between two turns of the phone in the hand."""

TURNED_RAD: Final = (math.radians(30.0), math.radians(180.0))
"""Least and greatest angle of a turn in the hand."""

NOTICED_SHARE: Final = 0.5
"""Share of the turns in the hand that the phone notices. The phone notices a turn only if the hand also tilts the
phone."""

CONFIRMS_S: Final = 0.3
"""Delay with which the phone confirms a step."""


class SimulatedPhone:
    """The phone of one person. Equal seeds give equal steps.

    Args:
        seed: determines the phone's errors.
        north_rad: the true direction of north, counter-clockwise from the map's x axis. If None, it is drawn at random.
        space: the space in which the positions lie.
    """

    def __init__(self, seed: str, north_rad: float | None = None, space: Space = ONE_FLOOR) -> None:
        self._rng = rng = Random(seed)
        self._space = space
        self._step_m = rng.uniform(*STEPS_M)

        anywhere_rad = rng.uniform(-math.pi, math.pi)
        self._east_rad = anywhere_rad if north_rad is None else north_rad - 0.5 * math.pi
        self._east_rad += rng.gauss(0.0, BIAS_RAD)
        self._gain = rng.gauss(1.0, GAIN_SHARE)
        self._drift_rad_s = rng.gauss(0.0, DRIFT_RAD_S)

        self._errors = [rng.gauss(0.0, 1.0) for _ in range(3)]
        """The present errors of the length, the direction and the compass, in standard deviations."""
        self._course_rad = self._held_rad = self._aside_rad = self._steel_rad = 0.0
        """The direction in which the person faces, and the angles that a reading adds to that direction. These angles
        are not wrapped."""
        self._zero_rad = rng.uniform(-math.pi, math.pi)
        self._is_regripped = False

        self._last: tuple[Point, float] | None = None
        self._displacement = 0.0j
        """The person's displacement since their last step."""
        self._walked_m = 0.0
        self._until_s = math.inf
        self._steps: list[Step] = []
        """The steps that the phone has yet to confirm."""

    def read(self, position: Point, now_s: float) -> list[Strides]:
        """Return the steps confirmed since the last call, given the person's true position at a mission time."""
        before, before_s = self._last or (position, now_s)
        self._last = (position, now_s)
        if now_s > before_s:
            self._advance(before, position, now_s - before_s, now_s)

        since_s = min(self._until_s, now_s - CONFIRMS_S)
        self._until_s = now_s - CONFIRMS_S
        confirmed = tuple(step for step in self._steps if step.time_s <= self._until_s)
        self._steps = self._steps[len(confirmed) :]
        return [Strides(since_s, self._until_s, confirmed)]

    def _advance(self, before: Point, position: Point, passed_s: float, now_s: float) -> None:
        rng = self._rng
        move = complex(*self._space.project(position, before)) - complex(*before)

        if rng.random() < passed_s / TURNED_S:
            self._held_rad += rng.choice((-1.0, 1.0)) * rng.uniform(*TURNED_RAD)
            self._is_regripped |= rng.random() < NOTICED_SHARE
        if rng.random() < passed_s / FIDGETS_S:
            for number in range(1 if move else rng.randint(1, 3)):
                self._count(now_s + 0.5 * number, 0.8 * REPORTED_M)

        pace = min(max(abs(move) / passed_s / USUAL_M_S, 0.25), 2.0)
        is_climbing = self._space.building is not None and bool(self._space.are_on_steps([position])[0])
        step_m = TREAD_M if is_climbing else self._step_m * pace**LENGTH_EXPONENT

        self._displacement = self._displacement + move
        self._walked_m = self._walked_m + abs(move)
        if move and self._walked_m >= step_m:
            self._walked_m -= step_m
            self._course_rad += math.remainder(cmath.phase(self._displacement) - self._course_rad, math.tau)
            self._displacement = 0.0j
            self._wander(step_m)
            if rng.random() >= MISSED_SHARE:
                felt_m = REPORTED_M * (1.0 if is_climbing else pace**REPORTED_LENGTH_EXPONENT)
                self._count(now_s - min(self._walked_m / abs(move), 1.0) * passed_s, felt_m)

    def _wander(self, step_m: float) -> None:
        rng = self._rng
        kept = math.exp(-step_m / CORRELATION_M)
        self._errors = [kept * one + rng.gauss(0.0, math.sqrt(1.0 - kept**2)) for one in self._errors]
        aside_rad = COURSE_RAD * math.copysign(abs(self._errors[1]) ** COURSE_TAIL, self._errors[1])
        self._aside_rad = aside_rad + (self._aside_rad - aside_rad) * math.exp(-step_m / SWINGS_M)
        self._steel_rad *= math.exp(-step_m / STEEL_FADE_M)
        if rng.random() < step_m / STEEL_M:
            self._steel_rad += rng.gauss(0.0, STEEL_RAD)

    def _count(self, time_s: float, felt_m: float) -> None:
        length, _, compass = self._errors
        points_rad = self._course_rad + self._held_rad + self._aside_rad + self._rng.gauss(0.0, WOBBLES_RAD)
        step = Step(
            time_s=time_s,
            length_m=felt_m * math.exp(LENGTH_SHARE * length),
            turned_rad=self._zero_rad + self._gain * points_rad + self._drift_rad_s * time_s,
            compass_rad=points_rad - self._east_rad + COMPASS_RAD * compass + self._steel_rad,
            is_regripped=self._is_regripped,
        )
        self._steps = sorted([*self._steps, step])
        self._is_regripped = False
