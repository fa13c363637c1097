"""The error that all ranges to a target have in common, such as that of the target's own radio, which no check shows.

If all ranges read 0.35 m too long, no single one can tell. But peers on different sides of the target then see it in
different places, and as everybody moves on, only the true error makes its places agree with its speed. So a Kalman
filter follows the target's place and velocity, and with them two numbers that stay as they are: an offset, and a share
of the distance. It begins in the middle of the feasible set, and measures by itself how much ranges scatter.

How sure it is follows from the places of measuring. With a single observer, it learns nothing of the offset.

Source: to let the state include what a sensor is off is the textbook's way (Y. Bar-Shalom, X. Li and T. Kirubarajan,
*Estimation with Applications to Tracking and Navigation*, "augmented state"). Two things are added: the distance to an
uncertain place is longer than that to its middle, and ranges count the less the farther off they are.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import chain
from typing import Final, NamedTuple

import numpy as np

from estimation.arrays import Floats
from estimation.measurements.calibration import count_outliers
from estimation.measurements.target_motion import motion

OFFSET_M: Final = 0.5
"""Standard deviation of the offset before any range. Chosen: delays of antennas make some decimetres."""

SCALE: Final = 0.05
"""The same of the share of the distance,"""

CHECKED_SCALE: Final = 0.005
"""and if the radios have been checked, which would show a wrong scale."""

START_M: Final = 1.0
"""The filter begins when the set has become so narrow (standard deviation). It may be off by so much, too."""

LEAST_M: Final = 0.03
"""Ranges are taken to scatter by so much at least, however well they agree."""

LASTING_M: Final = 0.1
"""Ranges may be off by so much more for a while, with the direction of an antenna or what is around it.

That looks like motion, so scatter does not show it. Only ranges from many sides tell an offset apart from it."""

LASTS: Final = 20.0
"""It stays the same for about so many ranges,"""

CHECKED_LASTS: Final = 1.0
"""and for one if the radios have been checked: then only the target's own can be off."""

SCATTER_OF: Final = 64.0
"""Their scatter is a mean over about so many last ones."""

FAR: Final = 3.0
"""Ranges that are off by more standard deviations count less."""

LOST: Final = 12
"""After so many of them in a row the filter has lost the target."""

VAGUE_M: Final = 2.0 * START_M
"""A filter that is less sure of its place (standard deviation) hardly knows where the target is."""

KEPT: Final = 512
"""Number of ranges whose errors are kept."""

ENOUGH: Final = 16
"""Number of ranges that it takes to judge."""

BROKEN: Final = 3
"""A bound is broken by so many ranges that are no outliers."""

LIKELY: Final = 0.25
"""Ranges of checked radios break a bound if they are beyond it by so many standard deviations of the common error, and
those of others if they seem to be beyond it. More leaves the target outside of its set for longer where all see it from
one side. With less, the sets of radios that keep their bound are twice as large."""

GONE: Final = 1.5
"""The stated bound is in force again once no range is beyond it, if the common error is as large as so many allow."""

RIGHT: Final = 4.0
"""It is in force again, too, once it has become so many times likelier than before any range that checked radios have
no error in common. Outliers can feign one that is as uncertain as it is large, and then nothing else disproves it."""

BENT_M: Final = 0.3
"""The filter reckons with straight lines. So it leaves out ranges of checked radios whose rings bend by more than this
where the target may be.

If only a robot near by ranged the target, the filter would else be sure of a place on the wrong side, and take for a
common error what others range later. Chosen: about the bound of usual radios."""

TELLS: Final = 0.5
"""While two checked radios measure and nobody moves, a range tells of the offset only if it shows this share of it.

Two radios cannot tell an offset from another place of a target that stands. But the filter's place wavers with each
range, which it would take for new directions, until it is sure of an offset that is not there."""

SAME_M: Final = 0.2
"""The filter's distances to a target that stands waver by less, on average."""

CERTAIN: Final = 3.0
"""It is off by no more than so many."""

USUAL: Final = 0.99
"""Share of the remaining errors that their width is taken from."""

SURER: Final = 0.8
"""A correction gives way to one that allows for so much less,"""

NEWS_M: Final = 0.02
"""or for something else, unless it is only so much beyond."""


class Middle(NamedTuple):
    """Middle and covariance of a feasible set; metres, metres²."""

    x: float
    y: float
    xx: float
    xy: float
    yy: float


class Correction(NamedTuple):
    """How to read ranges that have an error in common. As it is by default, it changes nothing."""

    offset_m: float = 0.0
    scale: float = 0.0
    """They are too long by the offset and this share of the distance."""
    wider_m: float = 0.0
    """By how much they may be further off than the radios' own errors are."""

    def error_m(self, range_m: float) -> float:
        """How much too long such a range is."""
        return (self.offset_m + self.scale * range_m) / (1.0 + self.scale)

    def includes(self, other: Correction, ranges_m: tuple[float, float]) -> bool:
        """Whether it allows for all errors that another one allows for, from the shortest to the longest range."""
        apart_m = max(abs(self.error_m(range_m) - other.error_m(range_m)) for range_m in ranges_m)
        return apart_m <= self.wider_m - other.wider_m + NEWS_M


class Remainder(NamedTuple):
    """What a range was off besides the common error, and besides what the target may have moved meanwhile."""

    distance_m: float
    error_m: float
    """Scaled, so that it scatters as the errors of ranges do."""
    share: float
    """How much of it is the range's error for certain, and not the filter's; 0 to 1."""


@dataclass(frozen=True, slots=True, eq=False)
class CommonError:
    """The state of the filter; a value.

    Attributes:
        time_s: of the last range.
        mean: (6,) float: place, velocity, offset, and share of the distance; metres and seconds, map frame.
        covariance: (6, 6) float.
        scatter_m2: variance of the errors of single ranges.
        remainders: of the last ranges.
        surprises: number of ranges in a row that were far off.
    """

    time_s: float
    mean: Floats
    covariance: Floats
    scatter_m2: float
    remainders: tuple[Remainder, ...] = ()
    surprises: int = 0

    @classmethod
    def begin(
        cls,
        time_s: float,
        middle: Middle,
        correction: Correction,
        bound_m: float,
        speed_m_s: float,
        checked: bool = False,
        lost: CommonError | None = None,
    ) -> CommonError | None:
        """The filter in the middle of a feasible set; None if that is too wide.

        Args:
            time_s: now.
            middle: of the set.
            correction: as far as it is known.
            bound_m: stated bound of a range.
            speed_m_s: greatest speed of the target.
            checked: whether the radios' scales are known.
            lost: a filter that is outside of the set. Most such have followed the target's mirror image, from where
                ranges are the same. So what it knows of the common error is kept, though half as sure.
        """
        x, y, xx, xy, yy = middle
        if xx + yy > START_M**2:
            return None
        pace = 0.5 * speed_m_s**2
        scale = CHECKED_SCALE if checked else SCALE
        covariance = np.diag([xx + START_M**2, yy + START_M**2, pace, pace, OFFSET_M**2, scale**2])
        covariance[0, 1] = covariance[1, 0] = xy
        mean = np.array([x, y, 0.0, 0.0, correction.offset_m, correction.scale])
        if lost is None or 4.0 * lost.covariance[4, 4] >= OFFSET_M**2:
            return cls(time_s, mean, covariance, max(bound_m**2 / 3.0, LEAST_M**2))
        mean[4:] = lost.mean[4:]
        covariance[4:, 4:] = 4.0 * lost.covariance[4:, 4:]
        return cls(time_s, mean, covariance, lost.scatter_m2)

    def follow(
        self,
        time_s: float,
        anchor: tuple[float, float],
        range_m: float,
        speed_m_s: float,
        late_m: float = 0.0,
        moved_m: float = 0.0,
        *,
        checked: bool = False,
        learns: bool = True,
    ) -> CommonError | None:
        """The state after a range; None if the target is lost, so that the filter has to begin again. O(1).

        Args:
            time_s: when it was measured.
            anchor: from where, metres.
            range_m: without what is known of the radio that measured it.
            speed_m_s: greatest speed of the target.
            late_m: how much too long the range may be for having passed a wall. Such a range tells nothing of the
                common error, and where the target is only if that is known worse.
            moved_m: how far the target may have gone while it was measured.
            checked: whether the radios that measure have been checked.
            learns: whether the range may change the common error, too.
        """
        mean, covariance, along, distance_m, bend_m, spread = _predicted(self, time_s, anchor, speed_m_s)
        if checked and bend_m > BENT_M:
            return replace(self, time_s=time_s, mean=mean, covariance=covariance)
        known = covariance @ along
        off_m = range_m - distance_m - float(mean[4]) - float(mean[5]) * distance_m
        if late_m > 0.0:
            return self._seek(time_s, mean, covariance, along, off_m - 0.5 * late_m, late_m)
        variance = spread + self.scatter_m2
        deviations = abs(off_m) / math.sqrt(variance)
        surprises = self.surprises + 1 if deviations > FAR else 0
        if surprises == LOST:
            return None
        share = math.sqrt(self.scatter_m2 / variance)
        # Those that are far off tell nothing of the others' scatter.
        scatter_m2 = self.scatter_m2 * (1.0 + (deviations**2 - 1.0) / SCATTER_OF if deviations <= FAR else 1.0)
        far = max(1.0, deviations / FAR) ** 2
        gain = known / (variance * far)
        left_m = math.copysign(max(0.0, abs(off_m) - moved_m), off_m)
        # What lasts counts as noise for the common error alone: there it does not average out.
        lasting = (CHECKED_LASTS if checked else LASTS) * LASTING_M**2
        shown = abs(along[4:] @ known[4:])
        unknown = along[4:] @ covariance[4:, 4:] @ along[4:]
        is_blind = checked and shown < TELLS * unknown and self._is_at_rest()
        gain[4:] = known[4:] / ((variance + lasting) * far) if learns and not is_blind else 0.0
        left = _SAME - np.outer(gain, along)
        noise = (self.scatter_m2 + variance * (far - 1.0)) * np.outer(gain, gain)
        noise[4:, 4:] += lasting * far * np.outer(gain[4:], gain[4:])
        return CommonError(
            time_s,
            mean + gain * off_m,
            left @ covariance @ left.T + noise,
            max(scatter_m2, LEAST_M**2),
            (*self.remainders, Remainder(distance_m, left_m * share, share))[-KEPT:],
            surprises,
        )

    def _is_at_rest(self) -> bool:
        """Whether the last ranges measured only two distances, as those of two radios do while nobody moves."""
        last = sorted(one.distance_m for one in self.remainders[-ENOUGH:])
        if len(last) < ENOUGH:
            return False
        near_m = last[ENOUGH // 4]
        far_m = last[-ENOUGH // 4]
        return sum(min(abs(one - near_m), abs(one - far_m)) for one in last) < ENOUGH * SAME_M

    def doubts(self, time_s: float, anchor: tuple[float, float], range_m: float, speed_m_s: float) -> bool:
        """Whether a range is far off from what all others tell; arguments as for :meth:`follow`."""
        mean, _, _, distance_m, _, spread = _predicted(self, time_s, anchor, speed_m_s)
        off_m = range_m - distance_m - float(mean[4]) - float(mean[5]) * distance_m
        return abs(off_m) > FAR * math.sqrt(spread + self.scatter_m2)

    def _seek(
        self, time_s: float, mean: Floats, covariance: Floats, along: Floats, off_m: float, late_m: float
    ) -> CommonError:
        """The state after a range that may be late: place and velocity follow it, and the common error stays.

        A Kalman filter that considers some numbers without changing them (S. F. Schmidt).
        """
        if along[:2] @ covariance[:2, :2] @ along[:2] > late_m**2:
            known = covariance @ along
            gain = known / (float(along @ known) + late_m**2)
            gain[4:] = 0.0
            left = _SAME - np.outer(gain, along)
            mean = mean + gain * off_m
            covariance = left @ covariance @ left.T + late_m**2 * np.outer(gain, gain)
        return CommonError(time_s, mean, covariance, self.scatter_m2, self.remainders, self.surprises)

    @property
    def is_vague(self) -> bool:
        """Whether it hardly knows where the target is."""
        return bool(self.covariance[0, 0] + self.covariance[1, 1] > VAGUE_M**2)

    def knows_less(self, middle: Middle) -> bool:
        """Whether a feasible set tells far more of the target's place, so that the filter had better begin there."""
        return bool(self.covariance[0, 0] + self.covariance[1, 1] > 2.0 * (middle.xx + middle.yy + START_M**2))

    def is_lost(self, middle: Middle) -> bool:
        """Whether the filter is outside of a feasible set, almost for certain: it has lost the target."""
        away = self.mean[:2] - middle[:2]
        spread = self.covariance[:2, :2] + np.array([[middle.xx, middle.xy], [middle.xy, middle.yy]])
        return bool(away @ np.linalg.solve(spread + LEAST_M**2 * np.eye(2), away) > CERTAIN**2)

    def outline(self, time_s: float, speed_m_s: float) -> Floats:
        """Where the target is then, almost for certain: corners of an ellipse, (8, 2) metres."""
        mean, covariance = _moved(self, time_s, speed_m_s)
        sizes, axes = np.linalg.eigh(covariance[:2, :2])
        corners: Floats = mean[:2] + CERTAIN * (_CIRCLE * np.sqrt(np.maximum(sizes, 0.0))) @ axes.T
        return corners

    @property
    def distances_m(self) -> tuple[float, float]:
        """The least and the greatest distance that was measured."""
        distances = [one.distance_m for one in self.remainders]
        return min(distances, default=0.0), max(distances, default=0.0)

    def judge(
        self,
        allowed: tuple[float, float],
        margin: float,
        most_outliers: float,
        before: Correction,
        *,
        checked: bool = False,
        width_m: float | None = None,
    ) -> Correction:
        """How to read ranges from now on.

        Args:
            allowed: the errors of the radios that measure, least and greatest, metres.
            margin: factor on the width of the remaining errors.
            most_outliers: greatest share of ranges that are left out because they are far off.
            before: the present correction; it stays while it allows for what is seen, and not for much more.
            checked: whether the radios that measure have been checked.
            width_m: how far ranges may be off besides, if that is known better than from what this filter leaves.
        """
        if len(self.remainders) < ENOUGH:
            return before
        distances, left, share = np.fromiter(chain.from_iterable(self.remainders), np.float64).reshape(-1, 3).T
        count = len(left) - count_outliers(left, most_outliers)
        kept = np.argsort(np.abs(left), kind="stable")[:count]
        common = self.mean[4] + self.mean[5] * distances[kept]
        (offset, both), (_, scale) = self.covariance[4:, 4:].tolist()
        deviations = np.sqrt(np.maximum(offset + 2.0 * both * distances + scale * distances**2, 0.0))[kept]
        errors = common + (left * share)[kept]
        beyond = np.maximum(errors - allowed[1], allowed[0] - errors)
        if not checked and len(left) >= SCATTER_OF:
            # A range that is off draws the filter after it, so what is left understates errors. Their scatter does not:
            # even errors reach √3 times as far.
            reach = np.abs(common - 0.5 * (allowed[0] + allowed[1])) + math.sqrt(3.0 * self.scatter_m2)
            beyond = np.maximum(beyond, reach - 0.5 * (allowed[1] - allowed[0]) - LIKELY * deviations)
        if checked and before != Correction() and self._is_right():
            return Correction()
        # Radios that only see each other's errors may be off alike. So that counts until it is known to be little.
        deviations_off = LIKELY * checked if before == Correction() and width_m is None else -GONE
        # Those that are far off narrow no set, so they need no correction. If there is one, it allows for them, too.
        usual = np.abs(left[kept]) <= FAR * math.sqrt(self.scatter_m2)
        if (usual & (beyond > deviations_off * deviations)).sum() < BROKEN:
            return Correction()
        if width_m is None:
            width_m = margin * float(np.quantile(np.abs(left[kept]), USUAL))
        wider_m = CERTAIN * float(deviations.max()) + max(0.0, width_m - 0.5 * (allowed[1] - allowed[0]))
        now = Correction(float(self.mean[4]), float(self.mean[5]), wider_m)
        stays = wider_m > SURER * before.wider_m and before.includes(now, self.distances_m)
        return before if stays else now

    def _is_right(self) -> bool:
        """Whether the ranges speak for no offset at all: the density there has grown so much (J. M. Dickey, 1971)."""
        offset_m = float(self.mean[4])
        deviation_m = math.sqrt(float(self.covariance[4, 4]))
        return OFFSET_M / deviation_m * math.exp(-0.5 * (offset_m / deviation_m) ** 2) > RIGHT


_SAME: Final = np.eye(6)

_CIRCLE: Final = np.array([(math.cos(turn), math.sin(turn)) for turn in np.arange(8) * math.pi / 4])


@lru_cache(maxsize=1)  # each range is doubted before it is followed
def _predicted(
    before: CommonError, time_s: float, anchor: tuple[float, float], speed_m_s: float
) -> tuple[Floats, Floats, Floats, float, float, float]:
    """Mean and covariance at a time, how a range changes with them, the distance, its bend, and the range's variance.

    The bend is by how much the ring of equal distances departs from a straight line where the target may be, metres.
    """
    mean, covariance = _moved(before, time_s, speed_m_s)
    x = float(mean[0]) - anchor[0]
    y = float(mean[1]) - anchor[1]
    distance_m = max(math.hypot(x, y), LEAST_M)
    across = np.array([-y, x]) / distance_m
    bend_m = 0.5 * float(across @ covariance[:2, :2] @ across) / distance_m
    along = np.array([x / distance_m, y / distance_m, 0.0, 0.0, 1.0, distance_m])
    spread = max(float(along @ covariance @ along), 0.0) + 2.0 * bend_m**2
    return mean, covariance, along, distance_m + bend_m, bend_m, spread


@lru_cache(maxsize=1)
def _moved(before: CommonError, time_s: float, speed_m_s: float) -> tuple[Floats, Floats]:
    """Mean and covariance at a later time, when the target has walked; nobody may change them."""
    step = _SAME.copy()
    step[:4, :4], noise = motion(max(0.0, time_s - before.time_s), speed_m_s)
    after = step @ before.covariance @ step.T
    after[:4, :4] += noise
    return step @ before.mean, after
