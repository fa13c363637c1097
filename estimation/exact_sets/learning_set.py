"""A tight set for radios that nobody has calibrated: it finds out what bound holds.

See :mod:`estimation.measurements.learned_bounds` for how. A running team does the same with its shared log.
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
from estimation.measurements.common_error import KEPT, OFFSET_M, Correction, Middle
from estimation.measurements.learned_bounds import WINDOW, AnchoredRange, Check, LearnedBounds
from estimation.measurements.learned_speed import WALK_M_S, LearnedSpeed
from estimation.measurements.own_errors import OwnErrors

TOUCH_M: Final = 0.01
"""Pieces of a set that are no farther apart belong together."""


def middle_of(held: TightSet) -> Middle | None:
    """Middle and covariance of a set; None before its first range."""
    if not held.started:
        return None
    x, y = held.centroid.tolist()
    (xx, xy), (_, yy) = held.covariance.tolist()
    return Middle(x, y, xx, xy, yy)


def middle_to_begin(held: TightSet, known: LearnedBounds) -> Middle | None:
    """From where the filter of the common error can begin; None if it has to wait, or has begun.

    From places on a line, ranges leave the target and its mirror image for good. They are the same to both, so the
    filter learns the same of them whichever it follows. After few ranges, parts that lie apart are no such images yet.
    """
    if known.common is not None or not held.started:
        return None
    parts = _parts(held)
    if len(parts) > 1 and known.counted < WINDOW:
        return None
    return middle_of(max(parts, key=lambda part: part.area_m2))


def freed(held: TightSet, known: LearnedBounds) -> LearnedBounds:
    """What is known without a filter that is caught between the target and its mirror image.

    Ranges tell nothing there of the direction in which both lie. So it does not get away, and takes the way to them for
    a common error.
    """
    common = known.common
    if common is None or not common.is_vague or not held.started or held.contains(common.mean[:2]):
        return known
    return replace(known, common=None) if len(_parts(held)) > 1 else known


def _parts(held: TightSet) -> list[TightSet]:
    """The parts of a set whose bounding boxes lie apart. O(m²) for m pieces."""
    corners, starts = held.corners
    low = np.minimum.reduceat(corners, starts[:-1])
    high = np.maximum.reduceat(corners, starts[:-1])
    reach = np.all(low[:, None] <= high + TOUCH_M, axis=2)
    touch = reach & reach.T
    left = np.ones(len(low), dtype=np.bool_)
    parts = []
    while left.any():
        part = touch[np.argmax(left)]
        while (more := touch[part].any(axis=0)).sum() > part.sum():
            part = more
        if part.all():
            return [held]
        left &= ~part
        parts.append(deepcopy(held))
        parts[-1].keep(part)
    return parts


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
        """The greatest speed as it is known; read only."""
        self._bound_m = bound_m
        self._last_s = math.inf
        self._own_errors = OwnErrors(self.speed_m_s)
        self.known = LearnedBounds(bound_m, self.speed_m_s)
        """What the ranges tell of their radios; read only."""
        self._held = TightSet()
        self._slices: ErrorSlices | None = None
        self._first: TightSet | None = TightSet()
        """As ``_held``, for radios that may be off by anything usual; None once they have been judged."""
        self._heard = 0

    @property
    def held(self) -> TightSet:
        """Where the target can be; read only."""
        return self._held if self._first is None else self._first

    @property
    def parts(self) -> tuple[TightSet, ...]:
        """Of :attr:`held`, only what is in one of these sets can be the target's place. They overlap. Read only."""
        if self._first is None and self._slices is not None and self._slices.sets:
            return self._slices.sets
        return (self.held,)

    def measure(
        self, time_s: float, anchor_xy: ArrayLike, range_m: float, radio: str = "", checks: tuple[Check, ...] = ()
    ) -> TightReport:
        """Update the estimated region and the radios' error bounds with one range.

        Args:
            time_s: when it was measured; it never decreases.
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
        correction = self.known.correction
        self._learn(self.known.checked(radio, checks))
        x, y = np.asarray(anchor_xy, dtype=np.float64).tolist()
        placed = AnchoredRange(time_s, x, y, range_m)
        # Where a range was wrong, the next one often is, too. After two, the set may be what is wrong.
        settled = self._held.started and self._held.rejections < 2
        before = deepcopy(self._held) if settled and self.known.doubts(radio, placed) else None
        report = self._cut(anchor_xy, range_m, radio)
        if before is not None and not report.empty:
            self._held = before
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
        self._begin(anchor_xy, range_m, radio, moved_m, judged=width_m is not None)
        if report.restarted or self.known.correction != correction:
            self._slices = None
        self._slice(anchor_xy, range_m, radio, doubted=before is not None)
        return report

    def _begin(self, anchor_xy: ArrayLike, range_m: float, radio: str, moved_m: float, judged: bool) -> None:
        """Take a range into account in the first set, as long as there is one.

        Nothing is known of the radios then, and the stated bound is often false. That counts in ranges, not in seconds:
        a log can pause after the first.
        """
        self._heard += 1
        if self._first is None or judged or self._heard > KEPT:
            self._first = None
            return
        self._first.predict(moved_m)
        read_m, bounds_m = self.known.read(radio, range_m, (self._bound_m, self._bound_m))
        self._first.measure(anchor_xy, read_m, max(*bounds_m, self._bound_m + OFFSET_M))

    def _slice(self, anchor_xy: ArrayLike, range_m: float, radio: str, doubted: bool) -> None:
        """Take a range into account in the sets for parts of the common error, or begin with these."""
        read_m, (bound_m, _) = self.known.read(radio, range_m, (self._bound_m, self._bound_m))
        if self._slices is not None and self._slices.sets:
            if not doubted:
                self._slices.measure(anchor_xy, read_m, bound_m, self._bound_m)
            return
        common = self.known.common
        if self._held.started and self.known.correction != Correction() and common is not None and common.remainders:
            self._slices = ErrorSlices(self._held, common, read_m)

    def _go_faster(self, speed_m_s: float) -> None:
        """Begin again, as the set was made for a slower target."""
        self.speed_m_s = self._own_errors.speed_m_s = speed_m_s
        self.known = replace(self.known, speed_m_s=speed_m_s)
        self._forget()

    def _learn(self, known: LearnedBounds) -> bool:
        """Go on with what is now known; returns whether the set has begun again."""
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
