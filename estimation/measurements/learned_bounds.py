"""Learned bounds: a team notices that its radios break the bound that it was told, and goes on with one that holds.

*Checks.* Who ranges a place that it knows learns its radio's error: what it read, less the distance. These checks
travel with the ranges to the target (:class:`estimation.measurements.range_log.TimedRange`). As long as they keep the
stated bound, nothing changes. If they break it, the errors of that radio are taken to lie in a span about those seen,
at least as wide as the stated one. So a radio that reads 0.35 m long is corrected, and one that scatters gets a wider
bound.

*Walls.* A radio can also be right in the open and wrong behind walls. Nobody knows beforehand whether it is heard there
at all. So a range counts as in sight only if its radio sees all places where the target can be. Any other may be
:data:`LATE_M` too long, for waves that pass a wall or go around it come late. That ends when enough checks through
walls have shown what these do; what one radio reads there holds for all. If none is answered, walls stop ranges.

*The target's own radio* is in no check. What it is off is in all ranges, and follows from how they fit together
(:mod:`estimation.measurements.common_error`). As soon as ranges are likely to break their bound for it,
they are corrected, with a bound as wide as the correction is uncertain. That narrows as more is known. Without checks,
how much ranges scatter is learned in the same way; :mod:`estimation.measurements.own_errors` tells it more exactly.

*Contradictions* are ranges that agree with no point of the set. If there are more than outliers explain, an answer is
no longer taken to prove sight.

The state is a value. It follows from the ranges alone, in their canonical order, so that peers with equal logs read
ranges alike.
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

KEPT: Final = 32
"""Last checks that are kept for each radio, and through walls."""

ENOUGH: Final = 8
"""A radio is judged by so many checks or more."""

BROKEN: Final = 3
"""It has broken its bound if so many checks do that are no outliers, or pass through walls."""

MARGIN: Final = 1.5
"""Factor on the width of the errors seen, because later ones may be larger."""

TAIL: Final = 3.2
"""The same if no radio was checked: errors are normal rather than even, and those that last look like motion."""

USUAL: Final = 0.99
"""Share of the errors seen, from either end, that the width is taken from."""

LATE_M: Final = 0.5
"""Ranges through walls may read so much longer than the bound allows, until checks tell. Chosen: two thick walls."""

NEWS_M: Final = 0.02
"""A span that would grow by less stays as it is."""

WINDOW: Final = 48
"""Contradictions are counted among so many last ranges."""

FALSE_ALARM: Final = 1e-4
"""Chance of so many contradictions while outliers explain them."""

PAUSE_S: Final = 0.5
"""Time between two judgements of the common error."""


class Check(NamedTuple):
    """A range to a place that is known."""

    range_m: float
    distance_m: float
    hidden: bool = False
    """Whether a wall is between."""
    answered: bool = True
    """Whether there was a range at all; if not, ``range_m`` says nothing."""


class Span(NamedTuple):
    """The errors of a radio: what it reads less the true distance, metres."""

    low: float
    high: float


class AnchoredRange(NamedTuple):
    """A range to the target, with the place it was measured from; metres, seconds."""

    time_s: float
    x: float
    y: float
    range_m: float
    moved_m: float = 0.0
    """How far the target may have gone while it was measured, so that it seems to be off by as much."""


@dataclass(frozen=True, slots=True, eq=False)
class LearnedBounds:
    """What a log of ranges tells about its radios.

    Attributes:
        bound_m: the stated bound ε: every radio's errors lie in [−ε, ε] until it shows otherwise.
        speed_m_s: greatest speed of the target.
        outliers: share of ranges that may be wrong by any amount.
        pose_error_m: how far the places may be off from which was measured, so that ranges seem to be off by as much.
        told_of_walls: whether it is stated that radios are heard through walls, and ε bounds these ranges, too.
        errors: (radio, errors) of its last checks in sight, the oldest first.
        hidden: errors of the last checks through walls.
        silences: number of checks through walls without an answer; no more than :data:`ENOUGH` are counted.
        spans: (radio, span) of radios that have broken their bound.
        wall_span: of ranges through walls, if they break the bound.
        unseen: whether a range came from a place that sees nothing of the set.
        contradictions: a bit for each of the last ranges, the newest lowest: 1 if it agrees with no point of the set.
        counted: number of these bits.
        distrusted: whether these were more than outliers explain.
        common: what all ranges have in common, if it is followed already.
        correction: how they are read for it.
        misread: how often that turned out to be false.
        next_s: when it is judged again.
        longer_m: by how much more than ε a range in sight is stated to be too long.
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
        """Whether a radio was heard through walls, or may have been: then an answer proves no sight."""
        return self.told_of_walls or self.distrusted or self._passes_walls

    @property
    def stopped_by_walls(self) -> bool:
        """Whether no radio was ever heard through a wall, although many tried: then an answer proves sight."""
        return self.silences >= ENOUGH and not self.hidden and not self.through_walls

    @property
    def _passes_walls(self) -> bool:
        return len(self.hidden) >= BROKEN or self.unseen

    @property
    def _walls_known(self) -> bool:
        """Whether it is known what walls do to ranges."""
        limit_m = self.bound_m + 2.0 * self.pose_error_m
        shown = len(self.hidden) >= ENOUGH and (self.wall_span is not None or max(self.hidden) <= limit_m)
        return self.told_of_walls or shown

    def _span(self, own: Span, in_sight: bool | None) -> Span:
        """The errors of a range, besides what all ranges have in common; ``own`` are its radio's in sight."""
        if in_sight or (in_sight is None and not self._passes_walls):
            return own
        walls = self.wall_span or own
        late_m = 0.0 if self._walls_known else LATE_M
        return Span(min(own.low, walls.low), max(own.high + late_m, walls.high))

    def _usual_m(self, radio: str) -> float:
        """What a radio reads too long, as well as its last checks tell; 0 while it keeps its bound.

        The span of its errors is not as exact: it begins with few checks, and then only grows. Some centimetres between
        radios make some decimetres of the common error if all are on one side of the target.
        """
        span = dict(self.spans).get(radio)
        if span is None:
            return 0.0
        usual = [error for error in dict(self.errors)[radio] if span.low <= error <= span.high]
        return 0.5 * (min(usual) + max(usual)) if usual else _middle(span)

    def _own_span(self, radio: str) -> Span:
        return next((span for name, span in self.spans if name == radio), Span(-self.bound_m, self.bound_m))

    def read(
        self, radio: str, range_m: float, bound_m: tuple[float, float], in_sight: bool | None = None
    ) -> tuple[float, tuple[float, float]]:
        """Correct a range and its bound (below, above), metres; as they are while the radio keeps the stated bound.

        What the bound allows beyond ε, for motion or poses, is allowed beyond the learned span, too.

        Args:
            radio: which one measured it.
            range_m: as it was read.
            bound_m: as it was stated.
            in_sight: whether no wall can be between; None: nobody has a map.
        """
        low, high = self._span(self._own_span(radio), in_sight)
        bound_m = bound_m[0] + self.longer_m, bound_m[1]
        if (low, high) == (-self.bound_m, self.bound_m) and self.correction == _NONE:
            return range_m, bound_m
        error_m = self.correction.error_m(range_m)
        wider_m = self.correction.wider_m
        if self.errors and abs(error_m) > wider_m:
            # A filter on the target's mirror image is sure of an error that is not there. A team has promised to hold
            # the target if radios keep their bounds, so it goes on to allow for none.
            wider_m = 0.5 * (abs(error_m) + wider_m)
            error_m = math.copysign(wider_m, error_m)
        middle = 0.5 * (low + high) + error_m
        wider = 0.5 * (high - low) - self.bound_m + wider_m
        return range_m - middle, (bound_m[0] + wider, bound_m[1] + wider)

    def checked(self, radio: str, checks: Iterable[Check], slack_m: float = 0.0) -> LearnedBounds:
        """Learn from checks of a radio.

        Args:
            radio: its name.
            checks: the new ones, the oldest first.
            slack_m: how wrong the distances may be.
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
            hidden = (*self.hidden, *seen[True])[-KEPT:]
            span = self._broken(hidden, slack_m, BROKEN)
            after = replace(after, hidden=hidden, wall_span=_joined(self.wall_span, span))
        if seen[False]:
            errors = dict(self.errors)
            spans = dict(self.spans)
            own = errors[radio] = (*errors.get(radio, ()), *seen[False])[-KEPT:]
            span = _joined(spans.get(radio), self._broken(own, slack_m, ENOUGH))
            if span is not None:
                if radio not in spans:
                    # It has followed ranges that were read wrongly, and taken them for another place and common error.
                    after = replace(after, common=None, correction=_NONE)
                spans[radio] = span
            after = replace(after, errors=tuple(sorted(errors.items())), spans=tuple(sorted(spans.items())))
        return after

    def _broken(self, seen: tuple[float, ...], slack_m: float, enough: int) -> Span | None:
        """The span about the errors of checks if they break the stated bound, and are enough to tell; else None."""
        if len(seen) < enough:
            return None
        limit_m = self.bound_m + slack_m
        if sum(abs(error) > limit_m for error in seen) < BROKEN:
            return None  # as with most radios, whichever of them are outliers
        errors = np.array(seen)
        from_middle = np.abs(errors - median(seen))
        far = count_outliers(from_middle, max(self.outliers, MOST_REJECTED))
        kept = errors[np.argsort(from_middle, kind="stable")[: len(errors) - far]]
        if (np.abs(kept) > limit_m).sum() < BROKEN:
            return None
        low, high = np.quantile(kept, (1.0 - USUAL, USUAL)).tolist()
        half = max(self.bound_m, 0.5 * MARGIN * (high - low))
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
            radio: which one measured it.
            placed: the range, as it was read.
            contradicts: whether it agrees with no point of the set.
            unseen: whether all of the set is hidden from where it was measured.
            middle: of the set; needed while ``common`` is None, and now and then to see whether that is lost.
            in_sight: whether no wall can be between the radio and where ``common`` has the target; None: nobody has a
                map. What may have come through a wall tells nothing of the common error.
            width_m: how far ranges may be off besides, if that is known (:mod:`estimation.measurements.own_errors`).
            located: whether the set is so narrow that ``common`` cannot be following a mirror image of the target.
                Radios that move make that image move as nobody can, which would pass for a common error.
        """
        last = (1 << WINDOW) - 1
        late_m = LATE_M if in_sight is False else 0.0
        common = self._follow(placed, placed.range_m - self._usual_m(radio), middle, late_m, located)
        after = replace(
            self,
            unseen=self.unseen or unseen,
            contradictions=(self.contradictions << 1 | contradicts) & last,
            counted=min(self.counted + 1, WINDOW),
            common=common,
        )
        begins = bool(after.errors) and after.misread == 0 and after.counted < WINDOW
        if begins and after.contradictions & 0b111 == 0b110:
            # After two contradictions, the third range has begun a new set: the first one was wrong, as the radios are
            # right. So what began in the old set is false, too. Later, a common error can be the cause.
            common = None
            after = replace(after, common=None)
        if common is not None and in_sight is not False and placed.time_s >= self.next_s:
            after = after._judged(common, placed.time_s, in_sight, width_m)
        count = after.contradictions.bit_count()
        if not contradicts or binomial_tail(count, after.counted, self.outliers) >= FALSE_ALARM:
            return after
        return replace(after, distrusted=True)

    def doubts(self, radio: str, placed: AnchoredRange) -> bool:
        """Whether a range is so far off from what all others tell that it had better not narrow the set."""
        if self.common is None:
            return False
        range_m = placed.range_m - self._usual_m(radio)
        return self.common.doubts(placed.time_s, (placed.x, placed.y), range_m, self.speed_m_s)

    def _follow(
        self, placed: AnchoredRange, range_m: float, middle: Middle | None, late_m: float, located: bool
    ) -> CommonError | None:
        common = self.common
        anchor = (placed.x, placed.y)
        if common is not None and self.errors and self.contradictions % (1 << ENOUGH) and not common.surprises:
            middle = None  # ranges agree with the filter and contradict the set: it is the set that is false
        if common is None or (middle is not None and common.is_lost(middle)):
            return None if middle is None else self._begin(placed.time_s, middle)
        if self.errors and middle is not None and common.knows_less(middle):
            begun = self._begin(placed.time_s, middle)
            if begun is not None:
                return begun
        learns = located or self.correction != _NONE  # a correction widens the set, and must be able to narrow again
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
        """The filter of the common error in the middle of the set, with what it knew before."""
        return CommonError.begin(
            time_s, middle, self.correction, self.bound_m, self.speed_m_s, bool(self.errors), lost=self.common
        )

    def _judged(
        self, common: CommonError, time_s: float, in_sight: bool | None, width_m: float | None
    ) -> LearnedBounds:
        """Judge whether the common error breaks the bounds of the radios."""
        half = max([self.bound_m, *(0.5 * (span.high - span.low) for _, span in self.spans)]) + self.pose_error_m
        checked = bool(self.errors)
        most_outliers = max(self.outliers, MOST_REJECTED)
        correction = common.judge(
            self._span(Span(-half, half), in_sight),
            MARGIN if checked else TAIL,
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
        """Whether ranges may be wrong in ways that were not allowed for before.

        Then a set made of them may be false, and has to begin again.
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


_NONE: Final = Correction()


def _middle(span: Span) -> float:
    return 0.5 * (span.low + span.high)


def _joined(before: Span | None, now: Span | None) -> Span | None:
    """The span that holds both; the very same as before if it would hardly grow."""
    if now is None or before is None:
        return before or now
    if now.low > before.low - NEWS_M and now.high < before.high + NEWS_M:
        return before
    return Span(min(before.low, now.low), max(before.high, now.high))
