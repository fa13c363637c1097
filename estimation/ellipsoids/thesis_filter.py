"""The range filter of the thesis (§2.2.2, §2.3, eq. 5) with its faults, for comparison. Do not navigate by it.

The filter holds an ellipsoid of possible states. Each measured range confines the state to a *strip*, the points
between two parallel hyperplanes. The filter fuses ellipsoid and strip into a new ellipsoid. The symbols are::

    x*      the state (x, y, s) with s = x² + y², in one fixed frame
    x₀, E   centre and matrix of the ellipsoid (x* − x₀)ᵀ E (x* − x₀) ≤ 1; both are 0 at the start
    r       the rank of E
    z, ε    the measured range, and the bound of its error
    h, m, w direction, middle and half width of the strip m − w ≤ h·x* ≤ m + w
    ĥ       h / w
    λ       the weight of the old ellipsoid, in [0, 1]; the strip has the weight 1 − λ
    X, k    the weighted sum of both matrices, and the number by which that sum is divided

One fusion computes::

    g = ĥᵀE⁻¹ĥ,   ν = m/w − ĥ·x₀
    β(λ) = λ + (1 − λ)g,   N(λ) = β − λ(1 − λ)ν²,   k = N / β
    X = λE + (1 − λ)ĥĥᵀ,   E_new = X / k,   det E_new = det E · λ^(r−1) β^(r+1) / N^r

If r < 3, the inverse and the determinant are taken within the column space of E. The filter chooses the λ that gives
the least volume. The volume is stationary at the roots of this cubic (Ros et al., theorem 3), in which a prime marks
the derivative by λ::

    (r − 1)βN + (r + 1)λβ'N − rλβN' = 0

*The faults that are kept.* If the strip misses the ellipsoid, k is negative. E then becomes negative definite, and
later indefinite, so it describes no ellipsoid. The thesis continues to fuse (figs. 12, 13), and so does this filter. It
shows what the thesis reports: det E falls below zero, small values of λ discard the bad estimate, and det E recovers
without reaching its old value. The sign of det E reveals only an odd number of negative eigenvalues, but ``definite``
detects any number.

The fixed frame causes another fault. The rounding errors of E grow with the square of the distance to the origin. Some
kilometres from the origin, they make the ellipsoid lose the target.

*What is added to the thesis, or differs from it.*

- The least distance that a range allows is max(0, z − ε). The thesis uses z − ε even if that is negative.
- The thesis does not define how to fuse a strip that bounds a new direction while r < 3. Such a strip gets
  λ = r / (r + 1) and k = 1, as in :mod:`estimation.ellipsoids.fusion`.
- If E describes no ellipsoid, the volume has no minimum. So λ is always the stationary point with the greatest absolute
  value of det E_new, or an end of [0, 1] if no such point exists. For a real ellipsoid, this gives the least volume.
"""

from __future__ import annotations

import math
from dataclasses import dataclass

import numpy as np
from numpy.typing import ArrayLike, NDArray

from estimation.arrays import Floats
from estimation.ellipsoids.ellipsoid import Ellipsoid
from estimation.ellipsoids.range_embedding import NotAMeasurement, RangeEmbedding, range_bounds

CROSSING = 1e-9
"""A strip is independent if more than this share of its direction lies outside the span of the earlier directions."""


@dataclass(frozen=True)
class ThesisReport:
    """What one range did to the thesis' filter: the curves of figs. 13, 14, 16 and 18.

    Attributes:
        weight: λ; 1 left the estimate as it was, 0 discarded it.
        k: the k of eq. 5. If it is below 0 and E was definite, the range and the estimate have no common point.
        determinant: det E, 1/m⁸; 0 while fewer than three strips are independent.
        definite: whether E is positive semi-definite, so that the filter holds a set.
    """

    weight: float
    k: float
    determinant: float
    definite: bool


class ThesisRangeFilter:
    """The filter of thesis chapter 2 for one static target, with its faults: it may lose the target.

    Attributes:
        center: (3,) float, x₀: x and y in metres, map frame, and s in square metres.
        inverse_shape: (3, 3) float, E.
    """

    def __init__(self) -> None:
        self.center: Floats = np.zeros(3)
        self.inverse_shape: Floats = np.zeros((3, 3))
        self._spanned: Floats = np.zeros((3, 0))
        """(3, r): an orthonormal basis of the directions that the strips so far have bounded."""
        self._embedding = RangeEmbedding()

    @property
    def definite(self) -> bool:
        """Whether E is positive semi-definite, so that there is a set."""
        within = self._spanned.T @ self.inverse_shape @ self._spanned
        return bool((np.linalg.eigvalsh(within) > 0).all()) if within.size else True

    def measure(self, anchor_xy: ArrayLike, range_m: float, bound_m: float) -> ThesisReport:
        """Fuse one range, even if no set results.

        Args:
            anchor_xy: (2,) float, metres, map frame.
            range_m: z, metres.
            bound_m: ε > 0, metres.

        Raises:
            NotAMeasurement: the range or the anchor is not finite, or the bound not above 0.
        """
        if not bound_m > 0:
            raise NotAMeasurement(f"the bound of a range must be above 0, not {bound_m} m: E would be infinite")
        strip = self._embedding.strip_to_anchor(0, anchor_xy, *range_bounds(range_m, bound_m, bound_m))
        direction = strip.direction / strip.half_width
        middle = strip.middle / strip.half_width

        rank = self._spanned.shape[1]
        across = direction - self._spanned @ (self._spanned.T @ direction)
        length = float(np.linalg.norm(across))
        if rank < 3 and length > CROSSING * float(np.linalg.norm(direction)):
            weight = self._cross(direction, middle, across / length)
            k = 1.0
        else:
            weight, k = self._fuse(direction, middle)

        determinant = float(np.linalg.det(self.inverse_shape)) if self._spanned.shape[1] == 3 else 0.0
        return ThesisReport(weight, k, determinant, self.definite)

    def contains(self, points: ArrayLike) -> NDArray[np.bool_]:
        """Which positions satisfy eq. 10, (..., 2) float metres, map frame; defined even if E bounds no set."""
        away = self._embedding.lift(np.asarray(points, dtype=np.float64)[..., None, :]) - self.center
        return np.asarray(np.einsum("...i,ij,...j->...", away, self.inverse_shape, away) <= 1)

    def ellipsoid(self) -> Ellipsoid | None:
        """The estimate as an ellipsoid, for projections and slices; None if E bounds no set."""
        return Ellipsoid.from_inverse_shape(self.center, self.inverse_shape) if self.definite else None

    def _cross(self, direction: Floats, middle: float, outward: Floats) -> float:
        """Fuse a strip that bounds a direction that was free: λ = r / (r + 1), k = 1."""
        rank = self._spanned.shape[1]
        weight: float = rank / (rank + 1)
        self._spanned = np.column_stack([self._spanned, outward])
        pulled = weight * self.inverse_shape @ self.center + (1 - weight) * middle * direction
        self.inverse_shape = weight * self.inverse_shape + (1 - weight) * np.outer(direction, direction)
        within = self._spanned.T @ self.inverse_shape @ self._spanned
        self.center = self._spanned @ np.linalg.solve(within, self._spanned.T @ pulled)
        return weight

    def _fuse(self, direction: Floats, middle: float) -> tuple[float, float]:
        """Apply eq. 5 to a strip whose direction lies in the column space of E; returns λ and k."""
        within = self._spanned.T @ self.inverse_shape @ self._spanned
        solved = np.linalg.lstsq(within, self._spanned.T @ direction)[0]
        pull = self._spanned @ solved
        g = float(direction @ pull)
        nu = middle - float(direction @ self.center)
        weight = _stationary_weight(g, nu, self._spanned.shape[1])

        beta = weight + (1 - weight) * g
        k = 1 - weight * (1 - weight) * nu * nu / beta
        self.center = self.center + (1 - weight) * nu / beta * pull
        fused = (weight * self.inverse_shape + (1 - weight) * np.outer(direction, direction)) / k
        self.inverse_shape = 0.5 * (fused + fused.T)
        return weight, k


def _stationary_weight(g: float, nu: float, rank: int) -> float:
    """The stationary point λ of det E in (0, 1) with the greatest |det E|. Without one, λ is 0 or 1."""
    # Coefficients by rising powers of λ: β = g + bλ, N = g + cλ + ν²λ².
    b = 1 - g
    square = nu * nu
    c = b - square
    cubic = (rank - 1) * np.array([g * g, g * (b + c), g * square + b * c, b * square])
    cubic[1:] += (rank + 1) * b * np.array([g, c, square])
    cubic[1:] -= rank * np.array([g * c, 2 * g * square + b * c, 2 * b * square])
    roots = np.roots(cubic[::-1])
    real = roots.real[np.abs(roots.imag) <= 1e-9 * np.abs(roots)]
    inside = [float(root) for root in real if 0 < root < 1]

    def logarithm_of_determinant(at: float) -> float:
        beta = g + b * at
        if beta == 0.0:  # at λ = 0 for a direction that the set does not bound in floating point
            return -math.inf
        k = abs((g + c * at + square * at * at) / beta)
        shares: float = abs(beta) * at ** (rank - 1)
        return math.log(shares) - rank * math.log(k) if shares > 0 and k > 0 else -math.inf

    return max(inside or [1.0, 0.0], key=logarithm_of_determinant)
