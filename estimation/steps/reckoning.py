"""Dead reckoning: adds steps up to a path in the sensor's own frame.

That frame begins at the first reading. With a compass its y axis points north, and otherwise its direction is unknown.
A *mark* is a point of the path. It holds totals since the start, so any two marks tell what has happened between them,
even if the marks in between are missing.

Each step moves the position by its length, in the direction ``turned_rad + north``. The n-th step with a compass
reading corrects north:

    north ← north + (compass_rad − turned_rad − north) / min(n, COMPASS_STEPS)
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final, NamedTuple

import numpy as np

from estimation.steps.step import GAP_S, Step, Strides

STEP_S: Final = 0.6
"""Assumed duration of the first step after a rest."""

RESTS_S: Final = 1.0
"""A person counts as resting after this time without a step."""

MARKED_S: Final = 0.25
"""Interval between the marks of a standing person.

Each such mark is also dated back by this time, because a step may have begun since.
"""

COMPASS_STEPS: Final = 40
"""Number of steps over which compass readings are averaged. Steel disturbs a compass for some metres at a time."""

COMPASS_RAD: Final = 0.5
"""The difference between a compass reading and the present heading is clipped to this angle.

The first reading is not clipped.
"""

PACE_M_S: Final = 0.7
"""Weight of ``dark_s`` in :func:`thin_marks`: a second without readings counts as this many metres of error."""


class Mark(NamedTuple):
    """A point of the reckoned path."""

    time_s: float
    x_m: float
    y_m: float
    grips: int = 0
    """How often the direction of the frame has become uncertain: the sensor was tilted, or its readings paused."""
    dark_s: float = 0.0
    """The total time for which the sensor has given no readings."""


class DeadReckoning:
    """Adds up the steps of one person, from the time ``begun_s`` on."""

    def __init__(self, begun_s: float) -> None:
        self._last = Mark(begun_s, 0.0, 0.0)
        self._read_s = begun_s
        self._north_rad = 0.0
        """The angle that turns a heading by the gyroscope into a heading by the compass."""
        self._compassed = 0
        """The number of compass readings that ``_north_rad`` was computed from."""
        self._stepped_s = -math.inf
        self.count = 0
        """The number of steps so far."""

    @property
    def has_north(self) -> bool:
        """Whether a compass has set the direction of the frame."""
        return self._compassed > 0

    @property
    def stands(self) -> bool:
        """Whether the person has made no step for twice :data:`RESTS_S`."""
        return self._read_s > self._stepped_s + 2.0 * RESTS_S

    def add(self, strides: Strides) -> list[Mark]:
        """Add steps to the path, and return the new marks, the oldest first."""
        marks = self.miss(strides.since_s) if strides.since_s > self._read_s + GAP_S else []
        for step in strides.steps:
            if step.time_s > self._last.time_s + RESTS_S:
                marks.append(self._mark(time_s=step.time_s - STEP_S))
            if step.time_s > self._last.time_s:
                marks.append(self._take(step))
        self._read_s = max(self._read_s, strides.until_s)
        if self._read_s > max(self._stepped_s + RESTS_S, self._last.time_s + 2.0 * MARKED_S):
            marks.append(self._mark(time_s=self._read_s - MARKED_S))
        return marks

    def miss(self, until_s: float) -> list[Mark]:
        """Note that the sensor has given no readings up to a time, and return the new marks."""
        if until_s <= self._read_s:
            return []
        last = self._last
        self._read_s = until_s
        self._compassed = 0
        return [self._mark(time_s=until_s, grips=last.grips + 1, dark_s=last.dark_s + until_s - last.time_s)]

    def _take(self, step: Step) -> Mark:
        if step.is_regripped:  # the compass follows an axis that points elsewhere now
            self._compassed = 0
        finds_north = step.compass_rad is not None and self.count > 0 and not self._compassed
        if step.compass_rad is not None:
            off_rad = math.remainder(step.compass_rad - step.turned_rad - self._north_rad, math.tau)
            off_rad = min(max(off_rad, -COMPASS_RAD), COMPASS_RAD) if self._compassed else off_rad
            self._compassed += 1
            self._north_rad += off_rad / min(self._compassed, COMPASS_STEPS)

        self.count = self.count + 1
        self._stepped_s = step.time_s
        last = self._last
        heading_rad = step.turned_rad + self._north_rad
        x_m = last.x_m + step.length_m * math.cos(heading_rad)
        y_m = last.y_m + step.length_m * math.sin(heading_rad)
        self._last = Mark(step.time_s, x_m, y_m, last.grips + (step.is_regripped or finds_north), last.dark_s)
        return self._last

    def _mark(self, time_s: float, grips: int | None = None, dark_s: float | None = None) -> Mark:
        """Add a mark at the position of the last mark."""
        last = self._last
        self._last = Mark(time_s, last.x_m, last.y_m, grips or last.grips, dark_s or last.dark_s)
        return self._last


def thin_marks(marks: Sequence[Mark], most: int, within_m: float) -> list[Mark]:
    """A few of the marks, the first and last included, whose path passes within ``within_m`` of all marks.

    Marks are added one by one, always the mark that is farthest from the path so far. No more than ``most`` marks are
    kept, even if the path then misses some marks by more. O(n ``most``) for n marks.
    """
    if len(marks) <= 2:
        return [*marks]

    table = np.array(marks, dtype=np.float64)
    times_s = table[:, 0]
    values = table[:, 1:] * (1.0, 1.0, 2.0 * within_m, PACE_M_S)

    kept = [0, len(marks) - 1]
    while len(kept) < most:
        between = np.column_stack([np.interp(times_s, times_s[kept], column[kept]) for column in values.T])
        off_m = np.linalg.norm(values - between, axis=1)
        if off_m.max() <= within_m:
            break
        kept = sorted([*kept, int(off_m.argmax())])
    return [marks[row] for row in kept]
