"""Estimates the offset between two barometers: their difference at the same height, in metres of height.

The offset is measured where the team knows the storey. It is not constant: a sensor drifts with its temperature (a
BMP280 by 1.5 Pa/K), and the door of a pressurised stairwell adds as much as a storey does. So there are two offsets:

- The *calibrated* offset treats every change of pressure as a change of height.
- The *followed* offset absorbs each change of pressure that no walk explains. That is a jump (quicker than a climb), a
  drift (slower than a climb), or a change that needs stairs outside the feasible set.

Either offset may be wrong, so the person is anywhere between the two heights that they give. If the feasible set
contradicts both, the barometers are ignored until they have followed the person from one known storey to another.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Sequence
from statistics import median
from typing import Final, NamedTuple

WITHIN_M: Final = 1.2
"""The bound of the error of a height: three standard deviations of a reading and of the offset together."""

KNOWN_READINGS = 120
"""The calibrated offset is the median of at most this many readings on a known storey."""

LEAST_READINGS = 3
"""Least number of readings that are needed to calibrate the offset, or to reject it as wrong."""

CLIMB_SPEED_M_S = 0.7
"""Greatest vertical speed of a person on stairs."""

NOISE_M = 0.7
"""A change of height counts as a jump of the pressure if it exceeds the fastest climb by more than this."""

RECENT_S = 3.0
"""Length of the time window in which a jump of the pressure is looked for."""

SETTLES_S: Final = 1.1
"""For this long after a jump is noticed, further changes count as part of that jump."""

MOST_DRIFT_M_S: Final = 0.1
"""The quickest drift that is followed near stairs: 1.2 Pa/s, or a BMP280 that warms by 0.8 K/s."""

LEVEL_M: Final = 0.9
"""A height within this distance of a storey's elevation counts as being on that storey."""

GAP_S: Final = 2.0
"""If more than this time passes between two readings, the person may have used stairs unnoticed."""


class Reach(NamedTuple):
    """The elevations that the feasible set allows, and whether it covers stairs or a lift."""

    spans_m: Sequence[tuple[float, float]]
    """The lowest and the highest elevation of each part of the set."""
    has_stairs: bool = False
    has_lift: bool = False


class BarometerOffset:
    """Follows the offset between the barometers of one person and of the base station.

    Args:
        storeys_m: the elevation of each storey.
    """

    def __init__(self, storeys_m: Sequence[float]) -> None:
        self._storeys_m = storeys_m
        self._known_m: deque[float] = deque(maxlen=KNOWN_READINGS)
        self._calibrated_m = self._followed_m = self._height_m = math.nan
        self._recent: deque[tuple[float, float]] = deque()
        """The times of the last readings, and their elevations by the followed offset."""
        self._drawn_m = 0.0
        """The change that has been absorbed as drift since the height was last level with a storey."""
        self._jumped_s = -math.inf
        self._contradictions = 0
        self._proven_m: set[float] | None = None
        """The elevations of the known storeys on which the offset has been calibrated since the feasible set
        contradicted the barometers. None if the set has never contradicted them."""

    @property
    def is_refuted(self) -> bool:
        """Whether the feasible set has contradicted the barometers, and fewer than two storeys were known since."""
        return self._proven_m is not None and len(self._proven_m) < 2

    @property
    def elevations_m(self) -> tuple[float, float] | None:
        """The person's elevation at the last reading, by the calibrated and the followed offset; None: unknown."""
        if math.isnan(self._calibrated_m) or self.is_refuted:
            return None
        return self._height_m - self._calibrated_m, self._height_m - self._followed_m

    def note(self, height_m: float, reach: Reach, now_s: float) -> None:
        """Update both offsets. ``height_m`` is the person's barometric height above the base station, uncorrected."""
        self._height_m = height_m
        if not math.isnan(self._calibrated_m):
            if not reach.has_lift:
                self._take_up_jump(now_s)
            if self._is_contradicted(reach):
                self._remember(now_s)
                return

        # The storey is known if the whole set lies at one elevation.
        if not reach.has_stairs and len(levels_m := {low_m for low_m, _ in reach.spans_m}) == 1:
            self._calibrate(*levels_m)
        if math.isnan(self._calibrated_m):
            return

        if self._recent:
            self._take_up_drift(now_s - self._recent[-1][0])
        if reach.spans_m and not reach.has_lift:
            self._keep_to_set(reach, now_s)
        self._remember(now_s)

    def _calibrate(self, elevation_m: float) -> None:
        self._known_m.append(self._height_m - elevation_m)
        if len(self._known_m) < LEAST_READINGS:
            return
        is_first = math.isnan(self._calibrated_m)
        self._calibrated_m = median(self._known_m)
        self._followed_m = self._calibrated_m if is_first else self._followed_m
        if self._proven_m is not None:
            self._proven_m.add(elevation_m)

    def _take_up_jump(self, now_s: float) -> None:
        """Absorb a change of height that is quicker than a climb into the followed offset."""
        elevation_m = self._height_m - self._followed_m
        excess_m, before_m = max(
            (abs(elevation_m - m) - CLIMB_SPEED_M_S * (now_s - at_s), m) for at_s, m in self._recent
        )
        if now_s < self._jumped_s + SETTLES_S:
            before_m = self._recent[-1][1]
        elif excess_m > NOISE_M:
            self._jumped_s = now_s
        else:
            return

        self._followed_m = self._height_m - before_m
        self._recent = deque([(now_s, before_m)])

    def _take_up_drift(self, passed_s: float) -> None:
        """Absorb drift: shift the followed offset so that the height approaches a nearby storey.

        If the height leaves that storey anyway, the change was a climb, and the shift is undone, up to :data:`LEVEL_M`.
        """
        off_m = min((self._height_m - self._followed_m - storey_m for storey_m in self._storeys_m), key=abs)
        if abs(off_m) <= LEVEL_M:
            step_m = math.copysign(min(abs(off_m), MOST_DRIFT_M_S * passed_s), off_m)
            self._followed_m += step_m
            goes_on = step_m != off_m and step_m * self._drawn_m >= 0.0
            self._drawn_m = self._drawn_m + step_m if goes_on else 0.0
        elif self._drawn_m:
            # A drift that is too quick to follow also leaves the storey in the end, so only a part is given back.
            back_m = math.copysign(min(abs(self._drawn_m), LEVEL_M), self._drawn_m)
            self._followed_m = self._followed_m - back_m
            self._drawn_m = 0.0
            self._recent = deque((at_s, elevation_m + back_m) for at_s, elevation_m in self._recent)

    def _keep_to_set(self, reach: Reach, now_s: float) -> None:
        """Shift the followed offset so that the height stays within the elevations of the feasible set.

        The set may have gaps in elevation. The height cannot cross such a gap, unless readings were missing meanwhile.
        """
        elevation_m = self._height_m - self._followed_m
        before_m = self._recent[-1][1] if self._recent and now_s < self._recent[-1][0] + GAP_S else elevation_m
        low_m, high_m = min(_joined(reach.spans_m), key=lambda span_m: max(span_m[0] - before_m, before_m - span_m[1]))
        slack_m = NOISE_M if high_m > low_m else 0.0  # the set is a moment old
        self._followed_m = self._height_m - min(max(elevation_m, low_m - slack_m), high_m + slack_m)

    def _is_contradicted(self, reach: Reach) -> bool:
        """Whether no part of the set lies at the measured height. If that lasts, the offsets are calibrated anew."""
        low_m, high_m = sorted((self._height_m - self._calibrated_m, self._height_m - self._followed_m))
        agrees = any(low <= high_m + WITHIN_M and low_m - WITHIN_M <= high for low, high in reach.spans_m)
        self._contradictions = 0 if agrees or reach.has_lift or not reach.spans_m else self._contradictions + 1
        if self._contradictions < LEAST_READINGS:
            return self._contradictions > 0

        self._known_m.clear()
        self._calibrated_m = math.nan
        self._proven_m = set()
        self._contradictions = 0
        return True

    def _remember(self, now_s: float) -> None:
        if math.isnan(self._calibrated_m):
            self._recent.clear()
            return
        self._recent.append((now_s, self._height_m - self._followed_m))
        while self._recent[0][0] < now_s - RECENT_S:
            self._recent.popleft()


def _joined(spans_m: Sequence[tuple[float, float]]) -> list[tuple[float, float]]:
    """Merge spans of elevation that overlap, or that are only a few stair steps apart."""
    joined: list[tuple[float, float]] = []
    for low_m, high_m in sorted(spans_m):
        if joined and low_m <= joined[-1][1] + NOISE_M:
            joined[-1] = joined[-1][0], max(joined[-1][1], high_m)
        else:
            joined.append((low_m, high_m))
    return joined
