"""Estimates the *common error*: the error that all ranges to a target share, such as that of the target's own radio.

If all ranges read 0.35 m too long, no single range shows it. But radios on different sides of the target then place the
target at different positions. As everybody moves, only the true error makes these positions agree with the target's
speed. So an extended Kalman filter estimates the target's position and velocity, and with them two constants: an
``offset`` in metres, and a ``scale``, the error as a share of the distance. The filter starts at the centroid of the
feasible set. With a single radio, it learns nothing about the offset.

Radios are *checked* if they have also measured ranges to known positions
(:mod:`estimation.measurements.learned_bounds`). Such checks do not involve the target's radio.

*Filter.* The state is x = (position, velocity, offset, scale), with the covariance P. Between ranges, x ← F x and P ← F
P Fᵀ + Q (:mod:`estimation.measurements.target_motion`). For a range z, let d be the distance from the anchor (the
radio's position) to the estimated position, u the unit vector in that direction, and ``across`` its normal. R is the
variance of a range's error (the *scatter*), which the filter estimates, too:

    jacobian   = H = [uᵀ 0 0 1 d]
    bend       = acrossᵀ P across / 2d              by this, the mean distance exceeds d
    innovation = z − (d + bend) (1 + scale) − offset
    spread     = H P Hᵀ + 2 bend²                   variance of the predicted range
    variance   = spread + R                         variance of the innovation
    inflation  = max(1, innovation² / (variance · FAR_OFF_SIGMAS²))       outliers count less
    gain       = P Hᵀ / (variance · inflation)
    x ← x + gain · innovation
    P ← (I − gain H) P (I − gain H)ᵀ + (R + variance · (inflation − 1)) gain gainᵀ
    R ← R · (1 + (innovation² / variance − 1) / SCATTER_MEAN_RANGES)      not for outliers

Errors that last for several ranges do not average out. So the gain of offset and scale has ``variance + lasting`` in
the place of ``variance``, with lasting = LASTING_RANGES · LASTING_M², and their block of P also receives lasting ·
inflation · gain gainᵀ.

Source: the "augmented state" of Y. Bar-Shalom, X. Li and T. Kirubarajan, *Estimation with Applications to Tracking and
Navigation*. The bend and the inflation are additions.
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
"""Standard deviation of the offset before any range. Chosen: antenna delays cause some decimetres."""

SCALE_DEVIATION: Final = 0.05
"""Standard deviation of the scale before any range."""

CHECKED_SCALE_DEVIATION: Final = 0.005
"""Standard deviation of the scale before any range, for checked radios. Checks would show a wrong scale."""

START_M: Final = 1.0
"""The filter starts when the feasible set's standard deviation is at most this.

The filter also assumes a start position that may be off by this distance.
"""

LEAST_SCATTER_M: Final = 0.03
"""Least standard deviation of a range's error, however well ranges agree.

It also serves as the least distance that the filter divides by.
"""

LASTING_M: Final = 0.1
"""Size of a *lasting* error, which stays for many ranges. An antenna's direction or surroundings cause it.

Such an error looks like motion, so the scatter does not show it. Only ranges from many sides distinguish it from an
offset.
"""

LASTING_RANGES: Final = 20.0
"""Number of ranges for which a lasting error stays about the same."""

CHECKED_LASTING_RANGES: Final = 1.0
"""Number of ranges for which a lasting error stays, for checked radios. Only the target's radio can then be off."""

SCATTER_MEAN_RANGES: Final = 64.0
"""The scatter is a running mean over about this many ranges."""

FAR_OFF_SIGMAS: Final = 3.0
"""A range whose innovation exceeds this many standard deviations is *far off*, and counts less."""

LOST_AFTER_RANGES: Final = 12
"""The filter has lost the target after this many ranges in a row that are far off."""

VAGUE_M: Final = 2.0 * START_M
"""A filter whose position has a greater standard deviation than this hardly knows where the target is."""

KEPT_RANGES: Final = 512
"""Number of the latest ranges whose errors are kept."""

LEAST_RANGES: Final = 16
"""Number of ranges that are needed to choose a correction, or to tell that nobody moves."""

BREAKING_RANGES: Final = 3
"""A bound counts as broken if this many ranges exceed it, not counting outliers."""

BREAKING_SIGMAS: Final = 0.25
"""Margin by which the error of a checked radio must exceed its bound, in standard deviations of the common error.

Only then does the range count as breaking the bound. For unchecked radios, any excess counts. With a greater value, the
target stays outside the feasible set for longer when all radios are on one side of the target. With a smaller value,
the set doubles in size even though the radios keep their bound.
"""

RELEASING_SIGMAS: Final = 1.5
"""A correction ends when ranges keep their bound by a margin of this many standard deviations of the common error."""

NO_OFFSET_ODDS: Final = 4.0
"""A correction of checked radios also ends when the ranges have made a zero offset this many times more likely.

Outliers can cause a false offset whose uncertainty is as large as the offset itself. No other test disproves such an
offset.
"""

MOST_BEND_M: Final = 0.3
"""The filter ignores a range of a checked radio if its ``bend`` exceeds this, about the bound of usual radios.

The filter approximates the circle of a range by a straight line, and the bend is the error of that approximation.
Without this limit, ranges from one nearby robot would make the filter sure of a position on the wrong side. The filter
would then mistake the later ranges of other radios for a common error.
"""

LEAST_OBSERVED_SHARE: Final = 0.5
"""Least share of the common error that a range must observe to update it, for checked radios while nobody moves.

The share is |Cov(predicted range, common error)| / Var(common error).

Two radios cannot tell an offset from another position of a standing target. But the estimated position jitters with
each range. The filter would mistake that jitter for ranges from new directions, and become sure of an offset that does
not exist.
"""

AT_REST_M: Final = 0.2
"""The target counts as standing if its estimated distances from the radios vary by less than this, on average."""

CERTAIN_SIGMAS: Final = 3.0
"""An estimate of the filter is assumed to be off by at most this many standard deviations."""

WIDTH_QUANTILE: Final = 0.99
"""The width of the remaining errors is this quantile of their absolute values."""

NARROWER_SHARE: Final = 0.8
"""A new correction replaces the present one if its ``wider_m`` is at most this share of the present one's."""

LEAST_CHANGE_M: Final = 0.02
"""A new correction also replaces the present one if its interval of errors reaches farther by more than this."""


class Middle(NamedTuple):
    """Centroid and covariance of a feasible set, in metres and square metres."""

    x: float
    y: float
    xx: float
    xy: float
    yy: float


class Correction(NamedTuple):
    """How to correct ranges for their common error. The default changes nothing."""

    offset_m: float = 0.0
    scale: float = 0.0
    """Ranges are too long by ``offset_m`` plus this share of the distance."""
    wider_m: float = 0.0
    """By how much the bound of a corrected range is wider than that of its radio."""

    def error_m(self, range_m: float) -> float:
        """By how much a measured range is too long, in metres."""
        return (self.offset_m + self.scale * range_m) / (1.0 + self.scale)

    def includes(self, other: Correction, ranges_m: tuple[float, float]) -> bool:
        """Whether this correction's interval of errors contains the other's, at the shortest and the longest range."""
        apart_m = max(abs(self.error_m(range_m) - other.error_m(range_m)) for range_m in ranges_m)
        return apart_m <= self.wider_m - other.wider_m + LEAST_CHANGE_M


class Remainder(NamedTuple):
    """The residual of a range: its error without the common error and without the target's motion while measuring."""

    distance_m: float
    error_m: float
    """The residual times ``share``, so that it has the variance of a range's error."""
    share: float
    """√(scatter / variance of the innovation), 0 to 1: the share that is the range's error, and not the filter's."""


@dataclass(frozen=True, slots=True, eq=False)
class CommonError:
    """The state of the Kalman filter of the common error. It is immutable: each update returns a new state.

    Attributes:
        time_s: the time of the last range.
        mean: (6,) float: x, y, their velocities, offset and scale; metres and seconds, map frame.
        covariance: (6, 6) float.
        scatter_m2: variance of the errors of single ranges.
        remainders: the residuals of the latest ranges, the oldest first.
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
        """A new filter at the centroid of a feasible set; None if the set is too wide.

        Args:
            time_s: the present time.
            middle: centroid and covariance of the set.
            correction: the present correction, which gives the first offset and scale.
            bound_m: stated bound of a range.
            speed_m_s: greatest speed of the target.
            checked: whether the radios' scales are known.
            lost: the previous filter, if any. Most lost filters have followed the target's mirror image, which has the
                same ranges. So that filter's common error is kept, with twice the standard deviation.
        """
        x, y, xx, xy, yy = middle
        if xx + yy > START_M**2:
            return None

        velocity_variance = 0.5 * speed_m_s**2
        scale = CHECKED_SCALE_DEVIATION if checked else SCALE_DEVIATION
        covariance = np.diag(
            [xx + START_M**2, yy + START_M**2, velocity_variance, velocity_variance, OFFSET_M**2, scale**2]
        )
        covariance[0, 1] = covariance[1, 0] = xy
        mean = np.array([x, y, 0.0, 0.0, correction.offset_m, correction.scale])
        if lost is None or 4.0 * lost.covariance[4, 4] >= OFFSET_M**2:
            return cls(time_s, mean, covariance, max(bound_m**2 / 3.0, LEAST_SCATTER_M**2))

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
        """The state after a range; None if the target is lost, so that the filter has to restart. O(1).

        Args:
            time_s: the time of the measurement.
            anchor: the position of the radio, metres.
            range_m: the range, corrected for the known error of its radio.
            speed_m_s: greatest speed of the target.
            late_m: by how much a wall may have lengthened the range. If above 0, the range does not change the common
                error, and changes the position only if its standard deviation along the range exceeds ``late_m``.
            moved_m: how far the target may have moved during the measurement.
            checked: whether the radios that measure have been checked.
            learns: whether the range may change the common error, too.
        """
        mean, covariance, jacobian, distance_m, bend_m, spread = _predicted(self, time_s, anchor, speed_m_s)
        if checked and bend_m > MOST_BEND_M:
            return replace(self, time_s=time_s, mean=mean, covariance=covariance)

        cross_covariance = covariance @ jacobian
        innovation_m = range_m - distance_m - float(mean[4]) - float(mean[5]) * distance_m
        if late_m > 0.0:
            return self._seek(time_s, mean, covariance, jacobian, innovation_m - 0.5 * late_m, late_m)

        variance = spread + self.scatter_m2
        sigmas = abs(innovation_m) / math.sqrt(variance)
        surprises = self.surprises + 1 if sigmas > FAR_OFF_SIGMAS else 0
        if surprises == LOST_AFTER_RANGES:
            return None

        share = math.sqrt(self.scatter_m2 / variance)
        # A range that is far off does not change the scatter.
        growth = 1.0 + (sigmas**2 - 1.0) / SCATTER_MEAN_RANGES if sigmas <= FAR_OFF_SIGMAS else 1.0
        scatter_m2 = self.scatter_m2 * growth

        inflation = max(1.0, sigmas / FAR_OFF_SIGMAS) ** 2
        gain = cross_covariance / (variance * inflation)
        residual_m = math.copysign(max(0.0, abs(innovation_m) - moved_m), innovation_m)

        # A lasting error counts as noise only for offset and scale, because there it does not average out.
        lasting = (CHECKED_LASTING_RANGES if checked else LASTING_RANGES) * LASTING_M**2
        is_blind = checked and _observes_little(covariance, jacobian, cross_covariance) and self._is_at_rest()
        gain[4:] = cross_covariance[4:] / ((variance + lasting) * inflation) if learns and not is_blind else 0.0

        i_minus_kh = _IDENTITY - gain[:, None] * jacobian
        gains = gain[:, None] * gain
        noise = (self.scatter_m2 + variance * (inflation - 1.0)) * gains
        noise[4:, 4:] += lasting * inflation * gains[4:, 4:]
        return CommonError(
            time_s,
            mean + gain * innovation_m,
            i_minus_kh @ covariance @ i_minus_kh.T + noise,
            max(scatter_m2, LEAST_SCATTER_M**2),
            (*self.remainders[1 - KEPT_RANGES :], Remainder(distance_m, residual_m * share, share)),
            surprises,
        )

    def _is_at_rest(self) -> bool:
        """Whether the last ranges measured only two distances, as those of two radios do while nobody moves."""
        last = sorted(one.distance_m for one in self.remainders[-LEAST_RANGES:])
        if len(last) < LEAST_RANGES:
            return False
        near_m = last[LEAST_RANGES // 4]
        far_m = last[-LEAST_RANGES // 4]
        return sum(min(abs(one - near_m), abs(one - far_m)) for one in last) < LEAST_RANGES * AT_REST_M

    def doubts(self, time_s: float, anchor: tuple[float, float], range_m: float, speed_m_s: float) -> bool:
        """Whether a range is far off from the filter's prediction. The arguments are those of :meth:`follow`."""
        mean, _, _, distance_m, _, spread = _predicted(self, time_s, anchor, speed_m_s)
        innovation_m = range_m - distance_m - float(mean[4]) - float(mean[5]) * distance_m
        return abs(innovation_m) > FAR_OFF_SIGMAS * math.sqrt(spread + self.scatter_m2)

    def _seek(
        self, time_s: float, mean: Floats, covariance: Floats, jacobian: Floats, innovation_m: float, late_m: float
    ) -> CommonError:
        """The state after a range that a wall may have lengthened. Only position and velocity change.

        This is the update of a Schmidt–Kalman filter (S. F. Schmidt), with the noise variance ``late_m``². It is left
        out while the position is known better than to ``late_m`` in the direction of the range.
        """
        if jacobian[:2] @ covariance[:2, :2] @ jacobian[:2] > late_m**2:
            cross_covariance = covariance @ jacobian
            gain = cross_covariance / (float(jacobian @ cross_covariance) + late_m**2)
            gain[4:] = 0.0
            i_minus_kh = _IDENTITY - np.outer(gain, jacobian)
            mean = mean + gain * innovation_m
            covariance = i_minus_kh @ covariance @ i_minus_kh.T + late_m**2 * np.outer(gain, gain)
        return CommonError(time_s, mean, covariance, self.scatter_m2, self.remainders, self.surprises)

    @property
    def is_vague(self) -> bool:
        """Whether the filter hardly knows where the target is."""
        return bool(self.covariance[0, 0] + self.covariance[1, 1] > VAGUE_M**2)

    def knows_less(self, middle: Middle) -> bool:
        """Whether a feasible set locates the target far better than the filter, which should then restart there."""
        return bool(self.covariance[0, 0] + self.covariance[1, 1] > 2.0 * (middle.xx + middle.yy + START_M**2))

    def is_lost(self, middle: Middle) -> bool:
        """Whether the filter's position is almost certainly outside a feasible set, so that it has lost the target."""
        x = float(self.mean[0]) - middle.x
        y = float(self.mean[1]) - middle.y
        xx = float(self.covariance[0, 0]) + middle.xx + LEAST_SCATTER_M**2
        xy = float(self.covariance[0, 1]) + middle.xy
        yy = float(self.covariance[1, 1]) + middle.yy + LEAST_SCATTER_M**2
        return yy * x * x - 2.0 * xy * x * y + xx * y * y > CERTAIN_SIGMAS**2 * (xx * yy - xy * xy)

    def outline(self, time_s: float, speed_m_s: float) -> Floats:
        """Points on the ellipse in which the target almost certainly is at a time: (8, 2) float, metres."""
        mean, covariance = _moved(self, time_s, speed_m_s)
        sizes, axes = np.linalg.eigh(covariance[:2, :2])
        corners: Floats = mean[:2] + CERTAIN_SIGMAS * (_CIRCLE * np.sqrt(np.maximum(sizes, 0.0))) @ axes.T
        return corners

    @property
    def distances_m(self) -> tuple[float, float]:
        """The least and the greatest estimated distance among the kept ranges."""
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
        """The correction for the next ranges. While ranges keep their bound, it changes nothing.

        Args:
            allowed: the least and the greatest error that the radios' bounds allow, metres.
            margin: safety factor for the width of the remaining errors.
            most_outliers: greatest share of ranges that are left out because they are far off.
            before: the present correction. It stays while it covers the errors seen, and is not much wider than needed.
            checked: whether the radios that measure have been checked.
            width_m: the bound of a range's error without the common error. If None, the filter's residuals give it.
        """
        if len(self.remainders) < LEAST_RANGES:
            return before

        # Estimate by how much the error of each kept range exceeds the bound.
        distances, residuals, share = np.fromiter(chain.from_iterable(self.remainders), np.float64).reshape(-1, 3).T
        count = len(residuals) - count_outliers(residuals, most_outliers)
        kept = np.argsort(np.abs(residuals), kind="stable")[:count]
        common = self.mean[4] + self.mean[5] * distances[kept]
        (offset_variance, cross), (_, scale_variance) = self.covariance[4:, 4:].tolist()
        deviations = np.sqrt(
            np.maximum(offset_variance + 2.0 * cross * distances + scale_variance * distances**2, 0.0)
        )[kept]
        errors = common + (residuals * share)[kept]
        excess_m = np.maximum(errors - allowed[1], allowed[0] - errors)
        if not checked and len(residuals) >= SCATTER_MEAN_RANGES:
            # A wrong range pulls the filter towards it, so the residuals underestimate the errors. So use the scatter,
            # too, which has no such bias. Uniform errors reach √3 standard deviations.
            reach = np.abs(common - 0.5 * (allowed[0] + allowed[1])) + math.sqrt(3.0 * self.scatter_m2)
            excess_m = np.maximum(excess_m, reach - 0.5 * (allowed[1] - allowed[0]) - BREAKING_SIGMAS * deviations)

        if checked and before != Correction() and self._is_right():
            return Correction()

        # Radios that are only compared with each other may all be off alike. So the common error counts until it is
        # known to be small. The same holds once there is a correction.
        needs_proof = before == Correction() and width_m is None
        threshold_sigmas = BREAKING_SIGMAS * checked if needs_proof else -RELEASING_SIGMAS
        # Ranges that are far off narrow no set, so they are no reason for a correction. But if there is a correction,
        # its width below covers these ranges, too.
        is_inlier = np.abs(residuals[kept]) <= FAR_OFF_SIGMAS * math.sqrt(self.scatter_m2)
        if (is_inlier & (excess_m > threshold_sigmas * deviations)).sum() < BREAKING_RANGES:
            return Correction()

        # The bound is broken: widen it by the uncertainty of the correction, and by the excess of the residuals.
        if width_m is None:
            width_m = margin * float(np.quantile(np.abs(residuals[kept]), WIDTH_QUANTILE))
        wider_m = CERTAIN_SIGMAS * float(deviations.max()) + max(0.0, width_m - 0.5 * (allowed[1] - allowed[0]))
        now = Correction(float(self.mean[4]), float(self.mean[5]), wider_m)
        stays = wider_m > NARROWER_SHARE * before.wider_m and before.includes(now, self.distances_m)
        return before if stays else now

    def _is_right(self) -> bool:
        """Whether the ranges show that the offset is zero.

        The test is the ratio of the posterior to the prior density at an offset of zero (J. M. Dickey, 1971).
        """
        offset_m = float(self.mean[4])
        deviation_m = math.sqrt(float(self.covariance[4, 4]))
        return OFFSET_M / deviation_m * math.exp(-0.5 * (offset_m / deviation_m) ** 2) > NO_OFFSET_ODDS


_IDENTITY: Final = np.eye(6)

_CIRCLE: Final = np.array([(math.cos(turn), math.sin(turn)) for turn in np.arange(8) * math.pi / 4])
"""(8, 2): evenly spaced points on the unit circle."""


def _observes_little(covariance: Floats, jacobian: Floats, cross_covariance: Floats) -> bool:
    """Whether a range observes less than :data:`LEAST_OBSERVED_SHARE` of the common error."""
    distance_m = float(jacobian[5])
    with_offset, with_scale = cross_covariance[4:].tolist()
    (offset_variance, cross), (_, scale_variance) = covariance[4:, 4:].tolist()
    common_variance = offset_variance + 2.0 * cross * distance_m + scale_variance * distance_m**2
    return bool(abs(with_offset + distance_m * with_scale) < LEAST_OBSERVED_SHARE * common_variance)


@lru_cache(maxsize=1)  # `doubts` and then `follow` predict the same range
def _predicted(
    before: CommonError, time_s: float, anchor: tuple[float, float], speed_m_s: float
) -> tuple[Floats, Floats, Floats, float, float, float]:
    """Predict a range: returns mean, covariance, Jacobian, distance with its bend, bend, and spread.

    The bend is how far the range's circle departs from a straight line where the target may be, in metres. The spread
    is the variance of the predicted range, in m².
    """
    mean, covariance = _moved(before, time_s, speed_m_s)
    x = float(mean[0]) - anchor[0]
    y = float(mean[1]) - anchor[1]
    distance_m = max(math.hypot(x, y), LEAST_SCATTER_M)
    (xx, xy), (yx, yy) = covariance[:2, :2].tolist()
    bend_m = 0.5 * (y * y * xx - x * y * (xy + yx) + x * x * yy) / distance_m**3
    jacobian = np.array([x / distance_m, y / distance_m, 0.0, 0.0, 1.0, distance_m])
    spread = max(float(jacobian @ covariance @ jacobian), 0.0) + 2.0 * bend_m**2
    return mean, covariance, jacobian, distance_m + bend_m, bend_m, spread


@lru_cache(maxsize=1)
def _moved(before: CommonError, time_s: float, speed_m_s: float) -> tuple[Floats, Floats]:
    """Mean and covariance predicted to a later time. They are cached, so callers must not change them."""
    transition = _IDENTITY.copy()
    transition[:4, :4], noise = motion(max(0.0, time_s - before.time_s), speed_m_s)
    after = transition @ before.covariance @ transition.T
    after[:4, :4] += noise
    return transition @ before.mean, after
