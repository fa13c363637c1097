"""Estimates how large the errors of single ranges are, by comparing each radio with all other radios.

A filter that takes all ranges also follows their *lasting* errors, which stay the same for many ranges. So its
residuals underestimate these errors. Here each radio has an extended Kalman filter that takes only the ranges of the
*other* radios. That filter predicts the radio's range. The difference from the measured range is the radio's *own
error*, whether it lasts or not.

All filters use the ``offset`` and ``scale`` of the *common error*, the error that all ranges to the target share
(:mod:`estimation.measurements.common_error`). Errors that displace the target alike for all radios cannot be seen, so
``LASTING_M`` is added to the result for them.

*Filter.* The state x is the target's position and velocity, with the covariance P. Between ranges, x ← F x and P ← F P
Fᵀ + Q (:mod:`estimation.measurements.target_motion`). A range z then updates the filter of every other radio. Let d be
the distance from the anchor (the radio's position) to the estimated position, ``along`` the unit vector in that
direction, ``across`` its normal, H = [alongᵀ 0 0], and R the variance of a range's error (the *scatter*):

    bend       = acrossᵀ P across / 2d              by this, the mean distance exceeds d
    innovation = z − (d + bend) (1 + scale) − offset
    spread     = H P Hᵀ + 2 bend²                   variance of the predicted distance
    variance   = spread + R                         variance of the innovation
    inflation  = max(1, innovation² / (variance · FAR_OFF_SIGMAS²))       outliers count less
    gain       = P Hᵀ / (variance · inflation)
    x ← x + gain · innovation
    P ← (I − gain H) P (I − gain H)ᵀ + (R + variance · (inflation − 1)) gain gainᵀ

*Own error.* The innovation of the measuring radio's filter also contains that filter's position error. Lasting errors
of the other radios displace that position, too. So only a share of the innovation belongs to this radio. The lasting
part and the rest each have their own share, which assumes that all radios are equally good. The rows of U are the last
``along`` of the other radios:

    lasting ← lasting + (innovation − lasting) / LASTING_MEAN_RANGES
    share         = R / variance
    lasting_share = 1 / (1 + alongᵀ (UᵀU)⁻¹ along)
    error         = lasting · √lasting_share + (innovation − lasting) · √share
    R ← R · (1 + share · (innovation² / variance − 1) / SCATTER_MEAN_RANGES)      not for outliers

R is never less than the scatter that the filter of the common error has found.

Sources: M. Stone, "Cross-validatory choice and assessment of statistical predictions", 1974, with one radio's ranges
left out instead of one range. The shares are those of studentised residuals (D. Belsley, E. Kuh and R. Welsch,
*Regression Diagnostics*, 1980).
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

import numpy as np

from estimation.arrays import Floats
from estimation.measurements.calibration import count_outliers
from estimation.measurements.common_error import (
    FAR_OFF_SIGMAS,
    KEPT_RANGES,
    LASTING_M,
    LEAST_SCATTER_M,
    SCATTER_MEAN_RANGES,
    START_M,
    VAGUE_M,
    WIDTH_QUANTILE,
    CommonError,
)
from estimation.measurements.target_motion import motion

LEAST_ERROR_SHARE: Final = 0.5
"""An own error is recorded only if both √share and √lasting_share exceed this (see the equations above).

Otherwise the innovation mostly shows the error of the filter's position.
"""

LASTING_MEAN_RANGES: Final = 3.0
"""The lasting error of a radio is a running mean over about this many of its ranges."""

LEAST_ERRORS: Final = 64
"""Number of errors that are needed to estimate their width."""

WIDTH_FACTOR: Final = 1.25
"""Safety factor for the errors seen, because later errors may be larger."""


class OwnErrors:
    """Collects the latest errors of ranges from known positions to a moving target, with one filter for each radio."""

    def __init__(self, speed_m_s: float) -> None:
        self.speed_m_s = speed_m_s
        """Greatest speed of the target. The caller may raise it."""
        self._rows: dict[str, int] = {}
        """For each radio, the row of its filter in the arrays below."""
        self._time_s = math.inf
        self._means = np.zeros((0, 4))
        self._covariances = np.zeros((0, 4, 4))
        self._scatter_m2 = LEAST_SCATTER_M**2
        self._errors: deque[float] = deque(maxlen=KEPT_RANGES)
        self._along = np.zeros((0, 2))
        """(r, 2): for each radio, the unit vector towards the target at its last range."""
        self._lasting_m = np.zeros(0)
        """(r,): the lasting error of each radio."""

    def take(self, radio: str, time_s: float, anchor: tuple[float, float], range_m: float, common: CommonError) -> None:
        """Take a range into account. O(r) for r radios.

        Args:
            radio: the name of the radio that measured the range.
            time_s: the time of the measurement.
            anchor: the position of the radio, metres.
            range_m: the measured range, uncorrected.
            common: the filter that takes the ranges of all radios. It gives the common error and a first position.
        """
        # Predict all filters to the time of the range.
        transition, noise = motion(max(0.0, time_s - self._time_s), self.speed_m_s)
        means = self._means @ transition.T
        covariances = transition @ self._covariances @ transition.T + noise
        self._time_s = time_s

        if radio not in self._rows:
            self._rows[radio] = len(means)
            mean, covariance = _start(common)
            means = np.append(means, [mean], axis=0)
            covariances = np.append(covariances, [covariance], axis=0)
            self._along = np.append(self._along, [(0.0, 0.0)], axis=0)
            self._lasting_m = np.append(self._lasting_m, 0.0)
        own = self._rows[radio]

        # Predict the range in each filter.
        away = means[:, :2] - anchor
        distances = np.maximum(np.hypot(*away.T), LEAST_SCATTER_M)
        along = away / distances[:, None]
        across = np.column_stack([-along[:, 1], along[:, 0]])
        bends = 0.5 * np.einsum("ni,nij,nj->n", across, covariances[:, :2, :2], across) / distances
        distances += bends
        cross_covariances = np.einsum("nij,nj->ni", covariances[:, :, :2], along)
        spreads = np.maximum(np.einsum("ni,ni->n", cross_covariances[:, :2], along), 0.0) + 2.0 * bends**2
        innovations = range_m - distances * (1.0 + common.mean[5]) - common.mean[4]

        self._along[own] = along[own]
        self._judge(own, float(innovations[own]), float(spreads[own]), common)

        # Update all filters but that of the measuring radio.
        variances = spreads + self._scatter_m2
        inflations = np.maximum(1.0, innovations**2 / variances / FAR_OFF_SIGMAS**2)
        gains = cross_covariances / (variances * inflations)[:, None]
        gains[own] = 0.0
        i_minus_kh = np.tile(np.eye(4), (len(means), 1, 1))
        i_minus_kh[:, :, :2] -= gains[:, :, None] * along[:, None, :]
        noise_m2 = self._scatter_m2 + variances * (inflations - 1.0)
        self._means = means + gains * innovations[:, None]
        self._covariances = i_minus_kh @ covariances @ i_minus_kh.transpose(0, 2, 1)
        self._covariances += noise_m2[:, None, None] * gains[:, :, None] * gains[:, None, :]

        self._begin_again(common)

    def _judge(self, own: int, innovation_m: float, spread: float, common: CommonError) -> None:
        """Record the own error of the radio in row ``own``, and update the scatter."""
        variance = spread + self._scatter_m2
        share = self._scatter_m2 / variance
        lasting_share = self._share(own)
        lasting_m = self._lasting_m[own] + (innovation_m - self._lasting_m[own]) / LASTING_MEAN_RANGES
        self._lasting_m[own] = lasting_m
        if min(share, lasting_share) > LEAST_ERROR_SHARE**2:
            error_m = lasting_m * math.sqrt(lasting_share) + (innovation_m - lasting_m) * math.sqrt(share)
            self._errors.append(float(error_m))

        is_inlier = innovation_m**2 <= FAR_OFF_SIGMAS**2 * variance
        # One step of expectation maximisation towards the most likely scatter.
        growth = share * (innovation_m**2 / variance - 1.0) / SCATTER_MEAN_RANGES if is_inlier else 0.0
        self._scatter_m2 = max(common.scatter_m2, self._scatter_m2 * (1.0 + growth))

    def _share(self, own: int) -> float:
        """The radio's own share of the variance of a lasting innovation, if all radios are equally good."""
        along = self._along[own]
        others = np.delete(self._along, own, axis=0)
        moved = np.linalg.solve(others.T @ others + LEAST_SCATTER_M**2 * np.eye(2), along)
        return 1.0 / (1.0 + float(along @ moved))

    def _begin_again(self, common: CommonError) -> None:
        """Restart each filter that has lost the target or is too uncertain, from the filter of the common error."""
        variances = np.trace(self._covariances[:, :2, :2], axis1=1, axis2=2)
        common_variance = float(np.trace(common.covariance[:2, :2]))
        apart_m = np.hypot(*(self._means[:, :2] - common.mean[:2]).T)
        is_lost = (apart_m > START_M) & (apart_m > FAR_OFF_SIGMAS * np.sqrt(variances + common_variance))
        is_vague = variances > VAGUE_M**2 + 2.0 * common_variance
        for row in np.flatnonzero(is_lost | is_vague):
            self._means[row], self._covariances[row] = _start(common)

    def width_m(self) -> float | None:
        """The bound of a range's error without the common error, in metres. None while too few errors are known."""
        if len(self._errors) < LEAST_ERRORS:
            return None
        errors = np.sort(np.abs(np.array(self._errors)))
        usual_m = float(np.quantile(errors[: len(errors) - count_outliers(errors)], WIDTH_QUANTILE))
        return WIDTH_FACTOR * usual_m + LASTING_M


def _start(common: CommonError) -> tuple[Floats, Floats]:
    """Mean (4,) and covariance (4, 4) of a new filter: those of the common filter, with a less certain position."""
    return common.mean[:4], common.covariance[:4, :4] + np.diag([START_M**2, START_M**2, 0.0, 0.0])
