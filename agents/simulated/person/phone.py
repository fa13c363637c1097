"""The steps that a simulated person's phone counts. It errs as real phones do, and shares nothing with the filter.

The errors are set so that legs of 5 m or more err as those of surveyors' walks with a phone in the hand do
(location-competition/indoor-location-competition-20): their length by 5 to 7 % in the median, their turns by 5 to 12°,
and their direction by the compass by 6 to 11°. The 95th percentiles are 20 to 32 %, 26 to 30°, and 20 to 31°. These
figures include the errors of the surveyors' marks. Missed and false steps, and the turns in the hand, are chosen.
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
"""People's steps are between these lengths at a usual pace."""

REPORTED_M: Final = 0.7
"""The phone reports this length for a step at that pace, whoever makes it."""

USUAL_M_S: Final = 1.3
SHORTENS: Final = 0.42
FELT_SHORTENS: Final = 0.25
"""A step's length goes with this power of the speed. The phone feels only the lesser power."""

TREAD_M: Final = 0.29

LENGTH_SHARE: Final = 0.112
COURSE_RAD: Final = math.radians(12.9)
COMPASS_RAD: Final = math.radians(4.0)
ALIKE_M: Final = 5.0
"""The scales of the errors that stay alike over this distance: of the length, of the direction in which the phone
points, and of the compass."""

COURSE_TAIL: Final = 1.5
"""The error of the direction is this power of a normal one: a phone mostly points ahead, and now and then far aside."""

SWINGS_M: Final = 1.5
"""The hand takes about this distance to follow that error."""

BIAS_RAD: Final = math.radians(3.5)
"""The standard deviation of the compass's error that lasts for a whole walk."""

WOBBLES_RAD: Final = math.radians(5.0)
"""The standard deviation of the direction from one step to the next."""

GAIN_SHARE: Final = 0.02
DRIFT_RAD_S: Final = math.radians(0.12)
"""The standard deviations of the gyroscope's gain and of its drift."""

STEEL_M: Final = 50.0
STEEL_RAD: Final = math.radians(40.0)
PASSED_M: Final = 4.0
"""Once in the first distance, steel turns the compass by about this angle. That fades over the second."""

MISSED_SHARE: Final = 0.03
FIDGETS_S: Final = 20.0
"""The phone misses this share of the steps. A person who stands shakes it into one to three false ones once in this
time, and a walker into one as often."""

TURNED_S: Final = 120.0
TURNED_RAD: Final = (math.radians(30.0), math.radians(180.0))
NOTICED_SHARE: Final = 0.5
"""Once in this time the phone is turned in the hand, by an angle between these. It notices that just if it is also
tilted."""

CONFIRMS_S: Final = 0.3
"""Delay with which the phone knows of a step."""


class SimulatedPhone:
    """The phone of one person. Equal seeds give equal steps.

    Args:
        seed: of its errors.
        north_rad: the true direction of north, counter-clockwise from the map's x axis; None: any, by the seed.
        space: of the positions.
    """

    def __init__(self, seed: str, north_rad: float | None = None, space: Space = ONE_FLOOR) -> None:
        self._chance = chance = Random(seed)
        self._space = space
        self._step_m = chance.uniform(*STEPS_M)
        anywhere_rad = chance.uniform(-math.pi, math.pi)
        self._east_rad = anywhere_rad if north_rad is None else north_rad - 0.5 * math.pi
        self._east_rad += chance.gauss(0.0, BIAS_RAD)
        self._gain = chance.gauss(1.0, GAIN_SHARE)
        self._drift_rad_s = chance.gauss(0.0, DRIFT_RAD_S)
        self._errors = [chance.gauss(0.0, 1.0) for _ in range(3)]
        """Of the length, the direction and the compass, in standard deviations."""
        self._course_rad = self._held_rad = self._aside_rad = self._steel_rad = 0.0
        """Where the person faces, and how the phone is turned against that. Neither is wrapped."""
        self._zero_rad = chance.uniform(-math.pi, math.pi)
        self._is_regripped = False
        self._last: tuple[Point, float] | None = None
        self._since = 0.0j
        """The person's displacement since their last step."""
        self._walked_m = 0.0
        self._until_s = math.inf
        self._steps: list[Step] = []
        """Those that the phone has yet to confirm."""

    def read(self, position: Point, now_s: float) -> list[Strides]:
        """What the phone has found since the last call, given where the person truly is at a mission time."""
        before, before_s = self._last or (position, now_s)
        self._last = (position, now_s)
        if now_s > before_s:
            self._live(before, position, now_s - before_s, now_s)
        since_s = min(self._until_s, now_s - CONFIRMS_S)
        self._until_s = now_s - CONFIRMS_S
        confirmed = tuple(step for step in self._steps if step.time_s <= self._until_s)
        self._steps = self._steps[len(confirmed) :]
        return [Strides(since_s, self._until_s, confirmed)]

    def _live(self, before: Point, position: Point, passed_s: float, now_s: float) -> None:
        chance = self._chance
        move = complex(*self._space.project(position, before)) - complex(*before)
        if chance.random() < passed_s / TURNED_S:
            self._held_rad += chance.choice((-1.0, 1.0)) * chance.uniform(*TURNED_RAD)
            self._is_regripped |= chance.random() < NOTICED_SHARE
        if chance.random() < passed_s / FIDGETS_S:
            for number in range(1 if move else chance.randint(1, 3)):
                self._count(now_s + 0.5 * number, 0.8 * REPORTED_M)
        pace = min(max(abs(move) / passed_s / USUAL_M_S, 0.25), 2.0)
        is_climbing = self._space.building is not None and bool(self._space.are_on_steps([position])[0])
        step_m = TREAD_M if is_climbing else self._step_m * pace**SHORTENS
        self._since = self._since + move
        self._walked_m = self._walked_m + abs(move)
        if move and self._walked_m >= step_m:
            self._walked_m -= step_m
            self._course_rad += math.remainder(cmath.phase(self._since) - self._course_rad, math.tau)
            self._since = 0.0j
            self._wander(step_m)
            if chance.random() >= MISSED_SHARE:
                felt_m = REPORTED_M * (1.0 if is_climbing else pace**FELT_SHORTENS)
                self._count(now_s - min(self._walked_m / abs(move), 1.0) * passed_s, felt_m)

    def _wander(self, step_m: float) -> None:
        chance = self._chance
        kept = math.exp(-step_m / ALIKE_M)
        self._errors = [kept * one + chance.gauss(0.0, math.sqrt(1.0 - kept**2)) for one in self._errors]
        aside_rad = COURSE_RAD * math.copysign(abs(self._errors[1]) ** COURSE_TAIL, self._errors[1])
        self._aside_rad = aside_rad + (self._aside_rad - aside_rad) * math.exp(-step_m / SWINGS_M)
        self._steel_rad *= math.exp(-step_m / PASSED_M)
        if chance.random() < step_m / STEEL_M:
            self._steel_rad += chance.gauss(0.0, STEEL_RAD)

    def _count(self, time_s: float, felt_m: float) -> None:
        length, _, compass = self._errors
        points_rad = self._course_rad + self._held_rad + self._aside_rad + self._chance.gauss(0.0, WOBBLES_RAD)
        step = Step(
            time_s,
            felt_m * math.exp(LENGTH_SHARE * length),
            self._zero_rad + self._gain * points_rad + self._drift_rad_s * time_s,
            points_rad - self._east_rad + COMPASS_RAD * compass + self._steel_rad,
            self._is_regripped,
        )
        self._steps = sorted([*self._steps, step])
        self._is_regripped = False
