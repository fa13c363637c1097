"""Finds steps and turns in the readings of an accelerometer and a gyroscope, however these are tilted.

:mod:`estimation.steps.peaks` finds the peaks of force, :mod:`estimation.steps.rhythm` the steps among them, and
:mod:`estimation.steps.attitude` the turns. This module drops faulty readings, divides the others into spans without a
gap, and gives each step its heading.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Final

from estimation.steps.attitude import Attitude
from estimation.steps.peaks import APART_S, StepPeaks
from estimation.steps.rhythm import Rhythm
from estimation.steps.step import GAP_S, MotionReading, Step, Strides

MOST_M_S2: Final = 160.0
"""A greater force is faulty: 16 g is the widest range of common accelerometers."""
MOST_RAD_S: Final = 35.0
"""A greater turn rate is faulty: 2000 degrees a second is the widest range of common gyroscopes."""

LEAST_M_S2: Final = 4.0
"""Forces that stay below this lack gravity, or have another unit. They must not be mistaken for a standing person."""

MIRRORED_RAD2: Final = 0.5
"""The gyroscope's turns count as mirrored when the *agreement* is at most −``MIRRORED_RAD2``.

The agreement is a sum over steps. It rises when gyroscope and compass turn the same way, and falls when they turn
opposite ways.
"""

TRUSTED_RAD2: Final = 5.0
"""Upper limit of the agreement between gyroscope and compass, so that contrary turns can still outweigh it."""

MOST_TURN_RAD: Final = 0.7
"""The turn of one step is clipped to this angle before it counts in the agreement between gyroscope and compass."""


class StepDetector:
    """Finds the steps in the readings of one sensor, which may come in batches of any size.

    It needs 15 readings a second or more, at any spacing. It reports a step about 0.3 s after the greatest force of
    that step. The gyroscope must be calibrated, as a phone's is. The time and the memory for a reading are constant.

    If the sensor is being tilted and the person was not walking, steps are reported only when six have come at an even
    pace. So the jolts of stowing a phone are mostly left out.

    An accelerometer with the opposite sign gives the same steps with mirrored turns. Only a compass can reveal that.
    With a compass, the detector corrects the turns after a few sharp corners. It sets ``is_regripped`` in the step at
    which it does so.
    """

    def __init__(self) -> None:
        self._span: _Span | None = None
        self._after_gap: MotionReading | None = None
        """The first reading after a gap.

        It begins a span only if a second reading follows soon. So a single wrong time stamp does no harm.
        """
        self._read_s = -math.inf
        self._heading = _Heading()

    def feed(self, readings: Iterable[MotionReading]) -> list[Strides]:
        """The steps that some further readings confirm: one item for each span without a gap, the oldest first.

        Times are those of the readings' clock. Each step lies within its span. Without a gap, a span begins at the end
        of the span that the last call returned. A reading is dropped if it is not later than the last one, if it is not
        finite, or if it is beyond any sensor's range. Nothing is raised.
        """
        found: list[Strides] = []
        for reading in readings:
            if not (self._read_s < reading.time_s < math.inf and _is_plausible(reading)):
                continue

            if self._span is None or reading.time_s > self._read_s + GAP_S:
                first = self._after_gap
                self._after_gap = reading
                if first is None or not first.time_s < reading.time_s <= first.time_s + GAP_S:
                    continue
                found += self._span.report() if self._span else ()
                self._span = _Span(first, self._heading)

            self._read_s = reading.time_s
            self._after_gap = None
            if not self._span.advance(reading):
                found += self._span.report()
                self._span = None
        return found + (self._span.report() if self._span else [])


def _is_plausible(reading: MotionReading) -> bool:
    return 0.0 < math.hypot(*reading.force_m_s2) <= MOST_M_S2 and math.hypot(*reading.turning_rad_s) <= MOST_RAD_S


class _Heading:
    """The sum of the sensor's turns, in the sense of rotation that its compass confirms.

    The *agreement* is a sum over steps. Each step adds the square of the smaller of the two turns, by gyroscope and by
    compass. The square is negative if the turns have opposite signs.
    """

    def __init__(self) -> None:
        self.turned_rad = 0.0
        self._sense = 1.0
        self._agreement_rad2 = 0.0

    def turn(self, angle_rad: float) -> None:
        self.turned_rad += self._sense * angle_rad

    def compare(self, before: Step, step: Step) -> bool:
        """Compare the turn between two steps with that of the compass. Return whether that reverses the sense."""
        if before.compass_rad is None or step.compass_rad is None or before.is_regripped or step.is_regripped:
            return False

        turns_rad = step.turned_rad - before.turned_rad, math.remainder(step.compass_rad - before.compass_rad, math.tau)
        # Only the smaller turn counts, so a compass that jumps on a straight path has no effect.
        both_rad = min(*map(abs, turns_rad), MOST_TURN_RAD)
        self._agreement_rad2 = min(
            self._agreement_rad2 + math.copysign(both_rad**2, math.prod(turns_rad)), TRUSTED_RAD2
        )
        if self._agreement_rad2 > -MIRRORED_RAD2:
            return False

        self._sense = -self._sense
        self._agreement_rad2 = -self._agreement_rad2
        self.turned_rad = 2.0 * step.turned_rad - self.turned_rad
        return True


class _Span:
    """The readings between two gaps."""

    def __init__(self, first: MotionReading, heading: _Heading) -> None:
        self._peaks = StepPeaks(math.hypot(*first.force_m_s2))
        self._rhythm = Rhythm()
        self._attitude = Attitude(first.force_m_s2, first.turning_rad_s)
        self._heading = heading
        self._read_s = self._since_s = self._until_s = first.time_s
        """Three times: that of the last reading, and the start and end of the next report.

        The steps between that start and end can no longer change.
        """
        self._steps: list[Step] = []
        self._at_peak = self._last = Step(first.time_s, 0.0, heading.turned_rad)
        self._regrips = 0
        """How often the person has changed the way they carry the sensor, up to the last peak."""

    def advance(self, reading: MotionReading) -> bool:
        """Take the next reading. Return False if the readings do not show gravity."""
        time_s, force_m_s2, turning_rad_s, compass_deg = reading
        lasts_s = time_s - self._read_s
        self._read_s = time_s
        self._heading.turn(self._attitude.advance(lasts_s, force_m_s2, turning_rad_s))

        length_m = self._peaks.advance(time_s, lasts_s, math.hypot(*force_m_s2))
        if self._peaks.level_m_s2 < LEAST_M_S2:
            return False
        if length_m is not None:
            self._confirm(length_m)

        if (peak_s := self._peaks.peak_s) is None:
            self._rhythm.wait(time_s)
            self._until_s = max(self._until_s, min(time_s, self._rhythm.held_s - APART_S))
        elif peak_s == time_s:
            self._at_peak = Step(time_s, 0.0, self._heading.turned_rad, self._read_compass_rad(compass_deg))
        return True

    def report(self) -> list[Strides]:
        """The steps that have become final since the last report, as one item. Empty if the item would span no time."""
        strides = Strides(self._since_s, self._until_s, tuple(self._steps))
        self._since_s = self._until_s
        self._steps = []
        return [strides] if strides.until_s > strides.since_s else []

    def _confirm(self, length_m: float) -> None:
        """Pass the confirmed peak to the rhythm, which decides whether it is a step."""
        step = self._at_peak._replace(length_m=length_m, is_regripped=self._attitude.regrips > self._regrips)
        if self._heading.compare(self._last, step):
            step = step._replace(is_regripped=True)
        self._last = step
        self._regrips = self._attitude.regrips
        self._steps += self._rhythm.add(step, is_tilting=self._attitude.is_tilting)

    def _read_compass_rad(self, compass_deg: float | None) -> float | None:
        if compass_deg is None or not abs(compass_deg) <= 360.0 or self._attitude.is_upright:
            return None
        return math.remainder(math.radians(90.0 - compass_deg), math.tau)
