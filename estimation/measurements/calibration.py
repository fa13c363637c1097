"""Calibration: finds the correction and the error bound of a radio, from ranges between known positions.

A range z is read as r = scale · z + offset, and the bound ε is such that |r − distance| ≤ ε. The set filters contain
the target only if ε holds. A large ε makes their sets large. With too small an ε a set can lose the target, and an
ellipsoid is so loose that it hides the problem (see :mod:`estimation.measurements.containment_monitor`). So ε is
measured, not guessed.

There are two lines for two purposes:

- ``"unbiased"``: least squares. Its errors average to zero, which suits the centre of a set and least-squares
  positions. On the data set Plaza 1, with each beacon calibrated on the other beacons, this line gives a position error
  of 0.04 m, and the other 0.09 m.
- ``"narrowest"``: the line with the least possible ε, which gives the smallest sets. It solves a linear programme in
  (scale, offset, ε): minimise ε subject to |scale · zᵢ + offset − dᵢ| ≤ ε. Three extreme ranges decide it.

Both resist outliers in the same way. With ``coverage`` below 1, ε bounds that share of the ranges and the rest may be
outliers: fit, keep the share that fits best, fit again, until the same ranges are kept (concentration steps, P.
Rousseeuw and K. Van Driessen, doi:10.1007/s10618-005-0024-4; each step lowers the criterion, and the end is a local
minimum). The start is the repeated-median line, which half of the data cannot mislead (A. Siegel,
doi:10.1093/biomet/69.1.242).

If the share of outliers is unknown (``coverage=None``), the data decide. A range is then rejected if its error exceeds
:data:`OUTLIER_MEDIANS` times the median error. At most every fifth range is rejected: more frequent errors are typical
of the radio, and ε has to bound them.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from statistics import median
from typing import Literal, get_args

import numpy as np
from numpy.typing import ArrayLike, NDArray

from estimation.arrays import Floats

CalibrationLine = Literal["unbiased", "narrowest"]

_MOST_MEDIANS = 400
"""Most ranges that the repeated median uses, because it looks at all pairs. More ranges are sampled evenly."""

OUTLIER_MEDIANS = 8.0
"""An error above this multiple of the median error is an outlier.

For normal errors, the threshold is 5.4 σ. For errors that are uniform in ±ε, it is 4 ε.
"""

_LEAST_MEDIAN_M = 0.02
"""Least value of the median error. Ranges rounded to centimetres can have a median error of zero."""

MOST_REJECTED = 0.2
"""Greatest share of ranges that are rejected as outliers if no coverage is given."""


class NotCalibrated(ValueError):
    """The data give no calibration. The message says why, and what to do."""


@dataclass(frozen=True)
class Calibration:
    """The linear correction of a radio's ranges, and the bound of the error that remains.

    Attributes:
        scale: true metres per measured metre.
        offset_m: added after scaling.
        bound_m: ε, the greatest error of the kept ranges.
        kept: number of ranges that ε bounds.
        left_out: number of ranges that ε does not bound (0 when the coverage is 1).
        rejected: the indices of the ranges left out, ascending.
    """

    scale: float
    offset_m: float
    bound_m: float
    kept: int
    left_out: int
    rejected: tuple[int, ...] = ()

    def read(self, ranges: ArrayLike) -> Floats:
        """True distances for measured ranges: (...) float, metres, at least 0."""
        return np.maximum(0.0, self.scale * np.asarray(ranges, dtype=np.float64) + self.offset_m)

    @property
    def risk(self) -> float:
        """Chance that the next range, drawn like the others, is outside ε.

        Each of n + 1 exchangeable ranges is equally likely to have the greatest error. So the chance is 1/(n + 1),
        whatever the distribution. Every range that was left out adds another 1/(n + 1). Successive ranges are not
        exchangeable, so this is an order of magnitude.
        """
        return (self.left_out + 1) / (self.kept + self.left_out + 1)


def calibrate(
    distances: ArrayLike,
    ranges: ArrayLike,
    *,
    line: CalibrationLine = "unbiased",
    scale: float | None = None,
    coverage: float | None = 1.0,
) -> Calibration:
    """Scale, offset and bound of ranges, from data with known positions.

    Args:
        distances: (n,) float, metres: true distances.
        ranges: (n,) float, metres: measured ranges.
        line: ``"unbiased"`` fits by least squares, and ``"narrowest"`` gives the least bound.
        scale: a known scale, so that only the offset is learned. Give it if the data have too few distances.
        coverage: share of the ranges that ε is to bound, in (0.5, 1]; None: all but the outliers that the data show.

    Raises:
        NotCalibrated: fewer than 3 ranges, different numbers of them, a number that is not finite, a coverage outside
            (0.5, 1], an unknown line, or no given scale while all ranges are equal.

    Complexity: O(n) per step; the narrowest line O(n log n) or so (HiGHS).
    """
    d = np.asarray(distances, dtype=np.float64)
    z = np.asarray(ranges, dtype=np.float64)
    if d.shape != z.shape or d.ndim != 1 or len(d) < 3:
        raise NotCalibrated(
            f"calibration takes as many distances as ranges, and at least 3, not {d.shape} and {z.shape}"
        )
    if not (np.isfinite(d).all() and np.isfinite(z).all()):
        raise NotCalibrated("a distance or range is not a finite number: leave that measurement out")
    if line not in get_args(CalibrationLine):
        raise NotCalibrated(f"the line is one of {', '.join(get_args(CalibrationLine))}, not {line!r}")
    if coverage is not None and not 0.5 < coverage <= 1:
        raise NotCalibrated(f"the coverage must be above 0.5 and at most 1, not {coverage}: most data must be right")
    if scale is None and np.ptp(z) < 1e-6 * (1 + np.abs(z).max()):
        raise NotCalibrated(
            "all ranges are equal, so the scale cannot be estimated: give the scale, or move between ranges"
        )

    # Choose the ranges to start with.
    fit = _fit_least_squares if line == "unbiased" else _fit_narrowest
    keep = np.arange(len(z))
    kept_count = len(z)
    if coverage != 1.0:
        start = _repeated_median(d, z, scale)
        kept_count = (
            len(z) - count_outliers(start[0] * z + start[1] - d) if coverage is None else math.ceil(coverage * len(z))
        )
        if kept_count < len(z):
            keep = _best(d, z, start, kept_count)

    # Concentration steps.
    for _ in range(100):
        slope, offset = fit(d[keep], z[keep], scale)
        best = _best(d, z, (slope, offset), kept_count)
        if np.array_equal(best, keep):
            break
        keep = best

    bound = float(np.abs(slope * z[keep] + offset - d[keep]).max())
    rejected = tuple(np.setdiff1d(np.arange(len(z)), keep).tolist())
    return Calibration(slope, offset, bound, kept_count, len(z) - kept_count, rejected)


def count_outliers(errors: Floats, most: float = MOST_REJECTED) -> int:
    """Number of outliers among errors (n,), in metres; at most the share ``most`` of all."""
    off = np.abs(errors)
    far = int((off > OUTLIER_MEDIANS * max(median(off.tolist()), _LEAST_MEDIAN_M)).sum())
    return min(far, math.floor(most * len(off)))


def _best(d: Floats, z: Floats, fit: tuple[float, float], count: int) -> NDArray[np.intp]:
    """Indices of the ranges that fit best, ascending."""
    off = np.abs(fit[0] * z + fit[1] - d)
    return np.sort(np.argsort(off, kind="stable")[:count])


def _fit_least_squares(d: Floats, z: Floats, scale: float | None) -> tuple[float, float]:
    """Scale and offset of the least-squares line from ranges z to distances d. A given scale is kept."""
    if scale is not None:
        return scale, float(np.mean(d - scale * z))
    middle = z.mean()
    slope = float((z - middle) @ d / ((z - middle) @ (z - middle)))
    return slope, float(d.mean() - slope * middle)


def _fit_narrowest(d: Floats, z: Floats, scale: float | None) -> tuple[float, float]:
    """Scale and offset of the line that minimises the greatest error. A given scale is kept."""
    if scale is not None:
        off = d - scale * z
        return scale, float(0.5 * (off.min() + off.max()))
    from scipy.optimize import linprog

    # Fit d − z against z − mean(z). These numbers are small enough for the tolerances of the solver.
    middle = float(z.mean())
    off = d - z
    ones = np.ones((len(z), 1))
    side = np.hstack([z[:, None] - middle, ones])
    constraints = np.vstack([np.hstack([side, -ones]), np.hstack([-side, -ones])])
    answer = linprog([0, 0, 1], A_ub=constraints, b_ub=np.concatenate([off, -off]), bounds=[(None, None)] * 3)
    slope, shift, _ = np.asarray(answer.x)
    return 1 + float(slope), float(shift - slope * middle)


def _repeated_median(d: Floats, z: Floats, scale: float | None) -> tuple[float, float]:
    """Scale and offset of Siegel's repeated-median line. A given scale is kept."""
    if scale is None:
        some = np.linspace(0, len(z) - 1, min(len(z), _MOST_MEDIANS)).astype(int)
        across = z[some] - z[some][:, None]
        up = d[some] - d[some][:, None]
        slopes = np.full(across.shape, np.nan)
        np.divide(up, across, out=slopes, where=across != 0)
        some_differ = ~np.isnan(slopes).all(axis=1)
        scale = float(np.median(np.nanmedian(slopes[some_differ], axis=1)))
    return scale, float(np.median(d - scale * z))
