"""The errors of each radio's ranges, as all other radios see them.

A filter that follows a target follows lasting errors, too, so what it leaves of them says too little. Here each radio
has a filter of its own, which takes the ranges of all others. It tells how far the target is from that radio, and how
sure that is. What the radio reads besides is its own error, whether it lasts or not.

What is off for a while in the others' ranges moves the place that they tell, and that seems to be this radio's error,
too. So of what lasts, only the share counts that is its own if all radios are alike.

All filters read ranges by the same common error (:mod:`estimation.measurements.common_error`). Errors that make the
target seem elsewhere to all radios alike stay unseen, so a little is allowed for them.

Source: errors of prediction by the rest of the data (M. Stone, "Cross-validatory choice and assessment of statistical
predictions", 1974), with one radio's ranges left out instead of one range. Their own share is that of studentised
residuals (D. Belsley, E. Kuh and R. Welsch, *Regression Diagnostics*, 1980).
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

import numpy as np

from estimation.arrays import Floats
from estimation.measurements.calibration import count_outliers
from estimation.measurements.common_error import (
    FAR,
    KEPT,
    LASTING_M,
    LEAST_M,
    SCATTER_OF,
    START_M,
    USUAL,
    VAGUE_M,
    CommonError,
)
from estimation.measurements.target_motion import motion

KNOWN: Final = 0.5
"""Errors count if they make up more than this share of what a range is off; the rest is the place's."""

LASTING_OF: Final = 3.0
"""What lasts is a mean over about so many last errors of a radio."""

ENOUGH: Final = 64
"""Number of errors that it takes to judge."""

MARGIN: Final = 1.25
"""Factor on the errors seen, because later ones may be larger."""


class OwnErrors:
    """The last errors of ranges from places that are known, to a target that moves."""

    def __init__(self, speed_m_s: float) -> None:
        self.speed_m_s = speed_m_s
        """Greatest speed of the target; may rise."""
        self._rows: dict[str, int] = {}
        self._time_s = math.inf
        self._means = np.zeros((0, 4))
        self._covariances = np.zeros((0, 4, 4))
        self._scatter_m2 = LEAST_M**2
        self._errors: deque[float] = deque(maxlen=KEPT)
        self._along = np.zeros((0, 2))
        self._lasting_m = np.zeros(0)

    def take(self, radio: str, time_s: float, anchor: tuple[float, float], range_m: float, common: CommonError) -> None:
        """Take a range into account. O(r) for r radios.

        Args:
            radio: which one measured it.
            time_s: when it was measured.
            anchor: from where, metres.
            range_m: as it was read.
            common: the error in common, and where the target is as far as all radios together tell.
        """
        step, noise = motion(max(0.0, time_s - self._time_s), self.speed_m_s)
        means = self._means @ step.T
        covariances = step @ self._covariances @ step.T + noise
        self._time_s = time_s
        if radio not in self._rows:
            self._rows[radio] = len(means)
            mean, covariance = _start(common)
            means = np.append(means, [mean], axis=0)
            covariances = np.append(covariances, [covariance], axis=0)
            self._along = np.append(self._along, [(0.0, 0.0)], axis=0)
            self._lasting_m = np.append(self._lasting_m, 0.0)
        own = self._rows[radio]
        away = means[:, :2] - anchor
        distances = np.maximum(np.hypot(*away.T), LEAST_M)
        along = away / distances[:, None]
        across = np.column_stack([-along[:, 1], along[:, 0]])
        bends = 0.5 * np.einsum("ni,nij,nj->n", across, covariances[:, :2, :2], across) / distances
        distances += bends
        known = np.einsum("nij,nj->ni", covariances[:, :, :2], along)
        spreads = np.maximum(np.einsum("ni,ni->n", known[:, :2], along), 0.0) + 2.0 * bends**2
        off = range_m - distances * (1.0 + common.mean[5]) - common.mean[4]
        self._along[own] = along[own]
        self._judge(own, float(off[own]), float(spreads[own]), common)
        variances = spreads + self._scatter_m2
        far = np.maximum(1.0, off**2 / variances / FAR**2)
        gains = known / (variances * far)[:, None]
        gains[own] = 0.0
        left = np.tile(np.eye(4), (len(means), 1, 1))
        left[:, :, :2] -= gains[:, :, None] * along[:, None, :]
        variances = self._scatter_m2 + variances * (far - 1.0)
        self._means = means + gains * off[:, None]
        self._covariances = left @ covariances @ left.transpose(0, 2, 1)
        self._covariances += variances[:, None, None] * gains[:, :, None] * gains[:, None, :]
        self._begin_again(common)

    def _judge(self, own: int, off_m: float, spread: float, common: CommonError) -> None:
        variance = spread + self._scatter_m2
        share = self._scatter_m2 / variance
        lasting_share = self._share(own)
        lasting_m = self._lasting_m[own] = self._lasting_m[own] + (off_m - self._lasting_m[own]) / LASTING_OF
        if min(share, lasting_share) > KNOWN**2:
            self._errors.append(float(lasting_m * math.sqrt(lasting_share) + (off_m - lasting_m) * math.sqrt(share)))
        usual = off_m**2 <= FAR**2 * variance
        # The likeliest scatter, after each range (expectation maximisation).
        news = share * (off_m**2 / variance - 1.0) / SCATTER_OF if usual else 0.0
        self._scatter_m2 = max(common.scatter_m2, self._scatter_m2 * (1.0 + news))

    def _share(self, own: int) -> float:
        """Which share of what lasts is this radio's own, if all are alike."""
        along = self._along[own]
        others = np.delete(self._along, own, axis=0)
        moved = np.linalg.solve(others.T @ others + LEAST_M**2 * np.eye(2), along)
        return 1.0 / (1.0 + float(along @ moved))

    def _begin_again(self, common: CommonError) -> None:
        """Begin again where the others do not know the target, or have lost it."""
        sizes = np.trace(self._covariances[:, :2, :2], axis1=1, axis2=2)
        size = float(np.trace(common.covariance[:2, :2]))
        away = np.hypot(*(self._means[:, :2] - common.mean[:2]).T)
        lost = (away > START_M) & (away > FAR * np.sqrt(sizes + size))
        for row in np.flatnonzero(lost | (sizes > VAGUE_M**2 + 2.0 * size)):
            self._means[row], self._covariances[row] = _start(common)

    def width_m(self) -> float | None:
        """How far ranges may be off; None if the others know too little of the target."""
        if len(self._errors) < ENOUGH:
            return None
        errors = np.sort(np.abs(np.array(self._errors)))
        usual_m = float(np.quantile(errors[: len(errors) - count_outliers(errors)], USUAL))
        return MARGIN * usual_m + LASTING_M


def _start(common: CommonError) -> tuple[Floats, Floats]:
    return common.mean[:4], common.covariance[:4, :4] + np.diag([START_M**2, START_M**2, 0.0, 0.0])
