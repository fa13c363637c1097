"""Learns the error bounds of radios: notices that they break the stated bound, and finds a bound that holds.

*Checks.* A check is a range to a known position. It shows the radio's error: the range minus the true distance. These
checks travel with the ranges to the target (:class:`estimation.measurements.range_log.TimedRange`). While their errors
are within the stated bound, nothing changes. If the errors break the bound, that radio gets a *span*: an interval
around the errors seen. Its errors are then assumed to lie in the span, which is at least as wide as the stated
interval. So a radio that reads 0.35 m long is corrected, and one that scatters gets a wider bound.

*Walls.* A radio can also be right in the open and wrong behind walls. It is not known beforehand whether its signal
passes walls at all. So a range counts as in sight only if its radio sees all positions where the target can be. Any
other range may be :data:`LATE_M` too long, because waves that pass a wall or go around it arrive late. That extra
margin ends when enough checks through walls have shown the real errors. These errors are then assumed for all radios.
If no such check is answered, walls are assumed to block the signal.

*The target's own radio* takes part in no check. Its error is in all ranges (the *common error*), and a Kalman filter
estimates it (:mod:`estimation.measurements.common_error`). As soon as that error is likely to make ranges break their
bound, the ranges are corrected. Their bound widens by the uncertainty of the correction, and narrows as more is known.
Without checks, the same filter also gives the scatter of ranges; :mod:`estimation.measurements.own_errors` estimates it
more exactly.

*Contradictions* are ranges that agree with no point of the set of the target's possible positions. If there are more
contradictions than outliers explain, an answer from the target no longer counts as proof of a line of sight.

The state is immutable. It follows from the ranges alone, in the order of the shared log, so that peers with equal logs
correct ranges alike.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from dataclasses import dataclass, replace
from statistics import median
from typing import Final, NamedTuple

import numpy as np

from estimation.measurements.calibration import MOST_REJECTED, count_outliers
from estimation.measurements.common_error import CommonError, Correction, Middle
from estimation.measurements.containment_monitor import binomial_tail

KEPT_CHECKS: Final = 32
"""Number of the latest checks that are kept in each list.

Each radio has a list of its checks in line of sight. All radios share one list of checks through walls.
"""

ENOUGH: Final = 8
"""Number of checks that are needed to judge a radio, or the effect of walls."""

BREAKING_CHECKS: Final = 3
"""A bound is broken if this many checks exceed it, not counting outliers.

The same number of answered checks through walls shows that ranges pass walls.
"""

WIDTH_FACTOR: Final = 1.5
"""Safety factor for the width of the errors seen, because later errors may be larger."""

UNCHECKED_WIDTH_FACTOR: Final = 3.2
"""Safety factor for the width of the errors seen, if no radio was checked.

It is larger than :data:`WIDTH_FACTOR` because errors are normal rather than uniform, and because lasting errors look
like motion.
"""

WIDTH_QUANTILE: Final = 0.99
"""The width of the errors seen is the distance between their quantiles 1 − q and q, where q is this value."""

LATE_M: Final = 0.5
"""A range through walls may be too long by this much more than its bound, until checks show the real errors.

The value is chosen for two thick walls.
"""

LEAST_GROWTH_M: Final = 0.02
"""A span that would grow by less than this stays as it is."""

WINDOW: Final = 48
"""Number of the latest ranges among which contradictions are counted."""

FALSE_ALARM: Final = 1e-4
"""Ranges count as ``distrusted`` if outliers alone would cause this many contradictions with a lower probability."""

PAUSE_S: Final = 0.5
"""Time between two decisions on how to correct ranges for the common error."""


class Check(NamedTuple):
    """A range to a known position, with the true distance."""

    range_m: float
    distance_m: float
    hidden: bool = False
    """Whether a wall is between the two radios."""
    answered: bool = True
    """Whether the other radio answered. If not, ``range_m`` has no meaning."""


class Span(NamedTuple):
    """The interval of a radio's errors (measured range minus true distance), in metres."""

    low: float
    high: float


class AnchoredRange(NamedTuple):
    """A range to the target, with the position from which it was measured; metres, seconds."""

    time_s: float
    x: float
    y: float
    range_m: float
    moved_m: float = 0.0
    """How far the target may have moved during the measurement. The range may seem to be off by as much."""


@dataclass(frozen=True, slots=True, eq=False)
class LearnedBounds:
    """What a log of ranges has shown about the errors of its radios.

    Attributes:
        bound_m: the stated bound ε: every radio's errors lie in [−ε, ε] until it shows otherwise.
        speed_m_s: greatest speed of the target.
        outliers: share of ranges that may be wrong by any amount.
        pose_error_m: greatest error of the radios' positions. Ranges may seem to be off by as much.
        told_of_walls: whether the user states that the signal passes walls, and ε bounds these ranges, too.
        errors: (radio, errors of its latest checks in sight), the oldest error first.
        hidden: errors of the last checks through walls.
        silences: number of checks through walls without an answer; no more than :data:`ENOUGH` are counted.
        spans: (radio, span) of radios that have broken their bound.
        wall_span: the span of ranges through walls, if they break the bound.
        unseen: whether a range came from a position that sees no part of the set.
        contradictions: a bit for each of the last ranges, the newest lowest: 1 if it agrees with no point of the set.
        counted: number of these bits.
        distrusted: whether there have been more contradictions than outliers explain.
        common: the filter of the common error; None until it has started.
        correction: how ranges are corrected for the common error.
        misread: how often a new correction has covered errors that the previous correction did not cover.
        next_s: the time of the next decision on the correction.
        longer_m: a stated extra margin: a range in line of sight may be too long by ε + ``longer_m``.
    """

    bound_m: float
    speed_m_s: float = 0.0
    outliers: float = 0.05
    pose_error_m: float = 0.0
    told_of_walls: bool = False
    errors: tuple[tuple[str, tuple[float, ...]], ...] = ()
    hidden: tuple[float, ...] = ()
    silences: int = 0
    spans: tuple[tuple[str, Span], ...] = ()
    wall_span: Span | None = None
    unseen: bool = False
    contradictions: int = 0
    counted: int = 0
    distrusted: bool = False
    common: CommonError | None = None
    correction: Correction = Correction()  # noqa: RUF009 - never changes
    misread: int = 0
    next_s: float = -1e6
    longer_m: float = 0.0

    @property
    def through_walls(self) -> bool:
        """Whether ranges pass walls, or may do so. Then an answer does not prove a line of sight."""
        return self.told_of_walls or self.distrusted or self._passes_walls

    @property
    def stopped_by_walls(self) -> bool:
        """Whether many checks through walls were tried and none was answered. Then an answer proves a line of sight."""
        return self.silences >= ENOUGH and not self.hidden and not self.through_walls

    @property
    def _passes_walls(self) -> bool:
        return len(self.hidden) >= BREAKING_CHECKS or self.unseen

    @property
    def _walls_known(self) -> bool:
        """Whether it is known what walls do to ranges."""
        limit_m = self.bound_m + 2.0 * self.pose_error_m
        shown = len(self.hidden) >= ENOUGH and (self.wall_span is not None or max(self.hidden) <= limit_m)
        return self.told_of_walls or shown

    def _span(self, own: Span, in_sight: bool | None) -> Span:
        """The span of a range's error, without the common error. ``own`` is its radio's span in line of sight."""
        if in_sight or (in_sight is None and not self._passes_walls):
            return own
        walls = self.wall_span or own
        late_m = 0.0 if self._walls_known else LATE_M
        return Span(min(own.low, walls.low), max(own.high + late_m, walls.high))

    def _usual_m(self, radio: str) -> float:
        """The bias of a radio by its latest checks, in metres; 0 while it keeps its bound.

        The middle of the radio's span is less exact, because a span begins with few checks and then only grows.
        Accuracy matters if all radios are on one side of the target. Biases that differ by some centimetres then look
        like a common error of some decimetres.
        """
        span = dict(self.spans).get(radio)
        if span is None:
            return 0.0
        usual = [error for error in dict(self.errors)[radio] if span.low <= error <= span.high]
        return 0.5 * (min(usual) + max(usual)) if usual else _middle(span)

    def _own_span(self, radio: str) -> Span:
        for name, span in self.spans:
            if name == radio:
                return span
        return Span(-self.bound_m, self.bound_m)

    def read(
        self, radio: str, range_m: float, bound_m: tuple[float, float], in_sight: bool | None = None
    ) -> tuple[float, tuple[float, float]]:
        """The corrected range and bound (below, above), in metres. They are unchanged while the stated bound holds.

        ``bound_m`` may exceed ε by a margin for motion or pose errors. The same margin is added to the learned span.

        Args:
            radio: the name of the radio that measured the range.
            range_m: the measured range.
            bound_m: the stated bound (below, above).
            in_sight: whether it is certain that no wall is between radio and target; None without a map.
        """
        low, high = self._span(self._own_span(radio), in_sight)
        bound_m = bound_m[0] + self.longer_m, bound_m[1]
        if (low, high) == (-self.bound_m, self.bound_m) and self.correction == _NO_CORRECTION:
            return range_m, bound_m

        error_m = self.correction.error_m(range_m)
        wider_m = self.correction.wider_m
        if self.errors and abs(error_m) > wider_m:
            # A filter that follows the target's mirror image is sure of an error that does not exist. The set must
            # contain the target if radios keep their bounds. So the corrected bound still includes a common error of
            # zero.
            wider_m = 0.5 * (abs(error_m) + wider_m)
            error_m = math.copysign(wider_m, error_m)

        middle = 0.5 * (low + high) + error_m
        wider = 0.5 * (high - low) - self.bound_m + wider_m
        return range_m - middle, (bound_m[0] + wider, bound_m[1] + wider)

    def checked(self, radio: str, checks: Iterable[Check], slack_m: float = 0.0) -> LearnedBounds:
        """Learn from checks of a radio.

        Args:
            radio: the name of the radio.
            checks: its new checks, the oldest first.
            slack_m: greatest error of the checks' true distances.
        """
        seen = {False: [], True: []}  # type: dict[bool, list[float]]
        silences = self.silences
        for check in checks:
            if check.answered:
                seen[check.hidden].append(check.range_m - check.distance_m)
            else:
                silences = min(silences + check.hidden, ENOUGH)
        after = self if silences == self.silences else replace(self, silences=silences)

        if seen[True]:
            hidden = (*self.hidden, *seen[True])[-KEPT_CHECKS:]
            span = self._broken(hidden, slack_m, BREAKING_CHECKS)
            after = replace(after, hidden=hidden, wall_span=_joined(self.wall_span, span))

        if seen[False]:
            errors = dict(self.errors)
            spans = dict(self.spans)
            own = errors[radio] = (*errors.get(radio, ()), *seen[False])[-KEPT_CHECKS:]
            span = _joined(spans.get(radio), self._broken(own, slack_m, ENOUGH))
            if span is not None:
                if radio not in spans:
                    # The filter has mistaken this radio's uncorrected error for a displacement and a common error.
                    after = replace(after, common=None, correction=_NO_CORRECTION)
                spans[radio] = span
            after = replace(after, errors=tuple(sorted(errors.items())), spans=tuple(sorted(spans.items())))
        return after

    def _broken(self, seen: tuple[float, ...], slack_m: float, enough: int) -> Span | None:
        """The span around the errors of checks, if there are enough and they break the stated bound; else None."""
        if len(seen) < enough:
            return None
        limit_m = self.bound_m + slack_m
        if sum(abs(error) > limit_m for error in seen) < BREAKING_CHECKS:
            return None  # the usual case, which needs no search for outliers

        errors = np.array(seen)
        from_middle = np.abs(errors - median(seen))
        outlier_count = count_outliers(from_middle, max(self.outliers, MOST_REJECTED))
        kept = errors[np.argsort(from_middle, kind="stable")[: len(errors) - outlier_count]]
        if (np.abs(kept) > limit_m).sum() < BREAKING_CHECKS:
            return None

        low, high = np.quantile(kept, (1.0 - WIDTH_QUANTILE, WIDTH_QUANTILE)).tolist()
        half = max(self.bound_m, 0.5 * WIDTH_FACTOR * (high - low))
        return Span(0.5 * (low + high) - half, 0.5 * (low + high) + half)

    def ranged(
        self,
        radio: str,
        placed: AnchoredRange,
        contradicts: bool,
        unseen: bool = False,
        middle: Middle | None = None,
        in_sight: bool | None = None,
        width_m: float | None = None,
        located: bool = True,
    ) -> LearnedBounds:
        """Learn from a range to the target.

        Args:
            radio: the name of the radio that measured the range.
            placed: the measured range, uncorrected.
            contradicts: whether the range agrees with no point of the set.
            unseen: whether all of the set is hidden from the radio.
            middle: centroid and covariance of the set. Needed while ``common`` is None, and now and then to see whether
                that filter has lost the target.
            in_sight: whether it is certain that no wall is between the radio and the position that ``common``
                estimates; None without a map. A range that may have passed a wall does not change the common error.
            width_m: the bound of a range's error without the common error, if known
                (:mod:`estimation.measurements.own_errors`).
            located: whether the set is so narrow that ``common`` cannot be following a mirror image of the target.
                Moving radios make that image move faster than a target can, which would look like a common error.
        """
        window_mask = (1 << WINDOW) - 1
        late_m = LATE_M if in_sight is False else 0.0
        common = self._follow(placed, placed.range_m - self._usual_m(radio), middle, late_m, located)
        after = replace(
            self,
            unseen=self.unseen or unseen,
            contradictions=(self.contradictions << 1 | contradicts) & window_mask,
            counted=min(self.counted + 1, WINDOW),
            common=common,
        )

        is_early = bool(after.errors) and after.misread == 0 and after.counted < WINDOW
        if is_early and after.contradictions & 0b111 == 0b110:
            # After two contradictions, the third range has started a new set. The radios are checked, so the old set
            # was wrong, and so is the filter that started in it. Later in a log, a common error can be the cause.
            common = None
            after = replace(after, common=None)

        if common is not None and in_sight is not False and placed.time_s >= self.next_s:
            after = after._judged(common, placed.time_s, in_sight, width_m)

        count = after.contradictions.bit_count()
        if not contradicts or binomial_tail(count, after.counted, self.outliers) >= FALSE_ALARM:
            return after
        return replace(after, distrusted=True)

    def doubts(self, radio: str, placed: AnchoredRange) -> bool:
        """Whether a range is far off from what the common error's filter predicts, and should not narrow the set."""
        if self.common is None:
            return False
        range_m = placed.range_m - self._usual_m(radio)
        return self.common.doubts(placed.time_s, (placed.x, placed.y), range_m, self.speed_m_s)

    def _follow(
        self, placed: AnchoredRange, range_m: float, middle: Middle | None, late_m: float, located: bool
    ) -> CommonError | None:
        """The filter of the common error after a range. It starts or restarts at ``middle`` where that is needed."""
        common = self.common
        anchor = (placed.x, placed.y)
        is_contradicted = self.contradictions % (1 << ENOUGH) != 0  # by one of the last ENOUGH ranges
        if common is not None and self.errors and is_contradicted and not common.surprises:
            middle = None  # the ranges agree with the filter and contradict the set, so the set is wrong

        if common is None or (middle is not None and common.is_lost(middle)):
            return None if middle is None else self._begin(placed.time_s, middle)
        if self.errors and middle is not None and common.knows_less(middle):
            begun = self._begin(placed.time_s, middle)
            if begun is not None:
                return begun

        learns = (
            located or self.correction != _NO_CORRECTION
        )  # a correction widens the set, and must be able to narrow again
        return common.follow(
            placed.time_s,
            anchor,
            range_m,
            self.speed_m_s,
            late_m,
            placed.moved_m,
            checked=bool(self.errors),
            learns=learns,
        )

    def _begin(self, time_s: float, middle: Middle) -> CommonError | None:
        """A new filter of the common error at the set's centroid, with what the previous filter has learned."""
        return CommonError.begin(
            time_s, middle, self.correction, self.bound_m, self.speed_m_s, bool(self.errors), lost=self.common
        )

    def _judged(
        self, common: CommonError, time_s: float, in_sight: bool | None, width_m: float | None
    ) -> LearnedBounds:
        """The state with a new correction. Ranges are corrected if the common error breaks the bounds of the radios."""
        half = max([self.bound_m, *(0.5 * (span.high - span.low) for _, span in self.spans)]) + self.pose_error_m
        checked = bool(self.errors)
        most_outliers = max(self.outliers, MOST_REJECTED)
        correction = common.judge(
            self._span(Span(-half, half), in_sight),
            WIDTH_FACTOR if checked else UNCHECKED_WIDTH_FACTOR,
            most_outliers,
            self.correction,
            checked=checked,
            width_m=width_m,
        )

        after = replace(self, correction=correction, next_s=time_s + PAUSE_S)
        if self.correction.includes(correction, common.distances_m):
            return after
        # The contradictions so far are explained.
        return replace(after, misread=self.misread + 1, contradictions=0, counted=0)

    def changes(self, after: LearnedBounds) -> bool:
        """Whether the state ``after`` permits range errors that this state excludes.

        Then a set that was made with this state's bounds may have lost the target, and has to restart.
        """
        if after.misread > self.misread or (after.through_walls and not self.through_walls):
            return True
        if (self.spans, self.wall_span, self._walls_known) == (after.spans, after.wall_span, after._walls_known):
            return False

        spans = [
            (self._span(self._own_span(radio), in_sight), after._span(after._own_span(radio), in_sight))
            for radio in ("", *dict(after.spans))
            for in_sight in (True, False)
        ]
        return any(now.low < before.low or now.high > before.high for before, now in spans)


_NO_CORRECTION: Final = Correction()


def _middle(span: Span) -> float:
    return 0.5 * (span.low + span.high)


def _joined(before: Span | None, now: Span | None) -> Span | None:
    """The span that contains both spans. If it is hardly wider than ``before``, ``before`` is returned."""
    if now is None or before is None:
        return before or now
    if now.low > before.low - LEAST_GROWTH_M and now.high < before.high + LEAST_GROWTH_M:
        return before
    return Span(min(before.low, now.low), max(before.high, now.high))
