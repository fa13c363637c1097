"""A tight set for radios that nobody has calibrated: it learns their error bound from the ranges.

A *tight set* is a union of convex polygons (*pieces*) that contains the target.
:mod:`estimation.measurements.learned_bounds` describes the learning, and a running team does the same with its shared
log. The *common error* is the error that all ranges share; a Kalman filter estimates it
(:mod:`estimation.measurements.common_error`).
"""

from __future__ import annotations

import math
from copy import deepcopy
from dataclasses import replace
from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from estimation.exact_sets.error_slices import ErrorSlices
from estimation.exact_sets.tight_set import TightReport, TightSet
from estimation.measurements.common_error import KEPT_RANGES, OFFSET_M, Correction, Middle
from estimation.measurements.learned_bounds import WINDOW, AnchoredRange, Check, LearnedBounds
from estimation.measurements.learned_speed import WALK_M_S, LearnedSpeed
from estimation.measurements.own_errors import OwnErrors

TOUCH_M: Final = 0.01
"""Pieces of a set belong to one part if their bounding boxes are no farther apart than this."""


def middle_of(held: TightSet) -> Middle | None:
    """Centroid and covariance of a set; None before its first range."""
    return Middle(*held.middle) if held.started else None


def middle_to_begin(held: TightSet, known: LearnedBounds) -> Middle | None:
    """The centroid and covariance at which the filter of the common error can start.

    None if the filter must wait, or has already started.

    Ranges from positions on one line never tell the target from its mirror image. Both have the same ranges, so the
    filter learns the same error whichever it follows. The filter therefore starts in the largest part of the set. But
    after only a few ranges, separate parts of the set need not be mirror images, so the filter waits.
    """
    if known.common is not None or not held.started:
        return None
    parts = held.split(TOUCH_M)
    if len(parts) > 1 and known.counted < WINDOW:
        return None
    return middle_of(max(parts, key=lambda part: part.area_m2))


def freed(held: TightSet, known: LearnedBounds) -> LearnedBounds:
    """The learned bounds, with the filter of the common error removed if that filter is stuck.

    The filter can get stuck midway between the target and its mirror image. At that position, ranges carry no
    information about the direction towards the target. So the filter stays there, and mistakes its position error for a
    common error.
    """
    common = known.common
    if common is None or not common.is_vague or not held.started or held.contains(common.mean[:2]):
        return known
    return replace(known, common=None) if len(held.split(TOUCH_M)) > 1 else known


class LearningSet:
    """The set of positions that agree with the ranges. It widens the error bound if the ranges contradict it.

    Args:
        bound_m: the initial bound on the error of a range, metres.
        speed_m_s: greatest speed of the target. Between ranges, the estimated region grows by how far the target can
            have moved. With None, the speed is learned from the ranges (:mod:`estimation.measurements.learned_speed`).
    """

    def __init__(self, bound_m: float = 0.2, speed_m_s: float | None = None) -> None:
        self._learned_speed = LearnedSpeed() if speed_m_s is None else None
        self.speed_m_s: float = WALK_M_S if speed_m_s is None else speed_m_s
        """The greatest speed of the target, as stated or as learned so far; read only."""
        self._bound_m = bound_m
        self._last_s = math.inf
        self._own_errors = OwnErrors(self.speed_m_s)
        self.known = LearnedBounds(bound_m, self.speed_m_s)
        """What the ranges have shown about the errors of their radios; read only."""
        self._held = TightSet()
        self._slices: ErrorSlices | None = None
        self._first: TightSet | None = TightSet()
        """A set for the first ranges, whose bound is widened by a typical offset of uncalibrated radios.

        None once the size of the radios' errors has been estimated, or after ``KEPT_RANGES`` ranges.
        """
        self._heard = 0

    @property
    def held(self) -> TightSet:
        """The set of positions where the target can be; read only."""
        return self._held if self._first is None else self._first

    @property
    def parts(self) -> tuple[TightSet, ...]:
        """Overlapping sets, at least one of which contains the target; read only. The target is in :attr:`held` too."""
        if self._first is None and self._slices is not None and self._slices.sets:
            return self._slices.sets
        return (self.held,)

    def measure(
        self, time_s: float, anchor_xy: ArrayLike, range_m: float, radio: str = "", checks: tuple[Check, ...] = ()
    ) -> TightReport:
        """Update the estimated region and the radios' error bounds with one range.

        Args:
            time_s: the time of the measurement; it never decreases.
            anchor_xy: (2,) float, metres, the position of the radio.
            range_m: the measured range, metres.
            radio: the name of the radio.
            checks: that radio's new ranges to known positions.

        Raises:
            BadRange: a number is not finite.
        """
        moved_m = self.speed_m_s * max(0.0, time_s - self._last_s)
        self._held.predict(moved_m)
        if self._slices is not None:
            self._slices.predict(moved_m)
        self._last_s = time_s

        # Learn from the checks, and cut the set.
        correction = self.known.correction
        self._learn(self.known.checked(radio, checks))
        x, y = np.asarray(anchor_xy, dtype=np.float64).tolist()
        placed = AnchoredRange(time_s, x, y, range_m)
        # A range that is far from the filter's prediction does not narrow the set. This rule is skipped after two
        # rejections, because the set itself may then be wrong.
        settled = self._held.started and self._held.rejections < 2
        before = deepcopy(self._held) if settled and self.known.doubts(radio, placed) else None
        report = self._cut(anchor_xy, range_m, radio)
        if before is not None and not report.empty:
            self._held = before

        # Learn from the range. If that restarts the set, the range is applied again.
        self.known = freed(self._held, self.known)
        middle = middle_to_begin(self._held, self.known)
        width_m = None
        if self.known.common is not None and not self.known.errors:
            self._own_errors.take(radio, time_s, (x, y), range_m, self.known.common)
            width_m = self._own_errors.width_m() if time_s >= self.known.next_s else None
        if self._learn(self.known.ranged(radio, placed, report.empty, middle=middle, width_m=width_m)):
            self._cut(anchor_xy, range_m, radio)
        if self._learned_speed is not None and self._learned_speed.take(self.known.common):
            self._go_faster(self._learned_speed.speed_m_s)
            self._cut(anchor_xy, range_m, radio)

        # Update the wider first set and the slices.
        self._begin(anchor_xy, range_m, radio, moved_m, judged=width_m is not None)
        if report.restarted or self.known.correction != correction:
            self._slices = None
        self._slice(anchor_xy, range_m, radio, doubted=before is not None)
        return report

    def _begin(self, anchor_xy: ArrayLike, range_m: float, radio: str, moved_m: float, judged: bool) -> None:
        """Apply a range to the wider first set, or drop that set once the radios' errors have been estimated.

        At first nothing is known about the radios, and the stated bound is often wrong. This phase is limited by a
        number of ranges and not by a time, because a log can pause after its first range.
        """
        self._heard += 1
        if self._first is None or judged or self._heard > KEPT_RANGES:
            self._first = None
            return
        self._first.predict(moved_m)
        read_m, bounds_m = self.known.read(radio, range_m, (self._bound_m, self._bound_m))
        self._first.measure(anchor_xy, read_m, max(*bounds_m, self._bound_m + OFFSET_M))

    def _slice(self, anchor_xy: ArrayLike, range_m: float, radio: str, doubted: bool) -> None:
        """Apply a range to the sets for the slices of the common error, or start these sets."""
        read_m, (bound_m, _) = self.known.read(radio, range_m, (self._bound_m, self._bound_m))
        if self._slices is not None and self._slices.sets:
            if not doubted:
                self._slices.measure(anchor_xy, read_m, bound_m, self._bound_m)
            return

        common = self.known.common
        is_corrected = self.known.correction != Correction()
        if self._held.started and is_corrected and common is not None and common.remainders:
            self._slices = ErrorSlices(self._held, common, read_m)

    def _go_faster(self, speed_m_s: float) -> None:
        """Restart with a higher speed, because the set was made for a slower target."""
        self.speed_m_s = self._own_errors.speed_m_s = speed_m_s
        self.known = replace(self.known, speed_m_s=speed_m_s)
        self._forget()

    def _learn(self, known: LearnedBounds) -> bool:
        """Adopt newly learned bounds. Return whether the set had to restart for them."""
        changes = self.known.changes(known)
        self.known = known
        if changes:
            self._forget()
        return changes

    def _forget(self) -> None:
        self._held = TightSet()
        self._slices = None
        self._first = None if self._first is None else TightSet()

    def _cut(self, anchor_xy: ArrayLike, range_m: float, radio: str) -> TightReport:
        return self._held.measure(anchor_xy, *self.known.read(radio, range_m, (self._bound_m, self._bound_m)))
