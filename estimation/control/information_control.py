"""Control laws that give the direction in which a robot learns most about the target's position (thesis §2.4).

Every law is a pure function

    law(shared, position, limits, …) → direction, a unit vector or zero, (2,) float.

Each robot decides alone. The *shared set* holds all positions of the target that agree with the team's ranges. It
already includes what the others have measured, so robots that look at the same set coordinate without further messages
(thesis §2.5). The two laws here need only a gradient. :mod:`estimation.control.look_ahead` predicts the set itself, and
:mod:`estimation.control.information_filter` has the law of a Gaussian. A direction is only a request: the robot's
motion planner finds the path past walls and other robots.

Symbols, as in the thesis: a the robot's position, u its next move, x̂ the estimate, b = a + u − x̂ the robot as seen
from the estimate, C the covariance of the set.

Judge a path by the spread of the nearly exact set (:class:`estimation.exact_sets.tight_set.TightSet`). The thesis
judges by det E, where E is the ellipsoid's inverse shape matrix. But det E mostly rewards being near the target. So a
straight line through the target scores as high as a law that locates the target.

*Degenerate cases* are decided here once, for all laws, so that replays and peers agree:

===================================  ==================================================================================
no estimate yet, or a single point   zero: there is nothing to aim at, or nothing to gain
the robot cannot move                zero
robot at the estimate (b ≈ 0)        along the long axis of C, towards +x (or +y): any step leads out of the place where
                                     the gradient has no value, and this one measures most
(almost) no pull to either side      circle: at right angles to the line of sight, to the robot's left. By symmetry the
                                     robot is on the mirror line, which it must leave
===================================  ==================================================================================

The look-ahead law needs neither of the last two cases: it compares headings, and takes the first of equally good ones.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import TYPE_CHECKING, Protocol

import numpy as np
from numpy.typing import ArrayLike

from estimation.arrays import Floats

if TYPE_CHECKING:
    from estimation.ellipsoids.range_filter import FilterSnapshot


EMPTY_GRADIENT = 1e-3
"""A gradient's component across the line of sight counts as zero if it is below this share of its upper bound."""

AT_THE_ESTIMATE = 1e-3
"""The robot counts as standing at the estimate if its distance is at most this share of the set's size, √(tr C)."""


class NotAnEstimate(ValueError):
    """Numbers that are no set, position or limits; the text names the fault and the remedy."""


@dataclass(frozen=True)
class Limits:
    """The motion and ranging limits of the robot that chooses a direction.

    Attributes:
        step_m: how far it can drive from one range to the next, metres; 0 if it stands. Gradients only need to know
            whether it can move at all.
        bound_m: ε, the error bound of the robot's ranges, metres. It does not affect the direction of a gradient.
        headings: number of first headings that the look-ahead law tries, evenly spread.

    Raises:
        NotAnEstimate: the step is negative, another number not positive, or one is not finite.
    """

    step_m: float
    bound_m: float
    headings: int = 24

    def __post_init__(self) -> None:
        if not (0 <= self.step_m < math.inf and 0 < self.bound_m < math.inf and self.headings > 0):
            raise NotAnEstimate(
                f"a step must be at least 0, the bound and the number of headings positive, all finite, not {self}"
            )


class EmbeddedSet(Protocol):
    """A set around the target in (x, y, s = x² + y²): a :class:`estimation.ellipsoids.range_filter.RangeFilter`."""

    @property
    def started(self) -> bool:
        """Whether the set has taken a range."""

    def snapshot(self) -> FilterSnapshot:
        """The set as numbers."""


class PlaneSet(Protocol):
    """A set in the plane, such as :class:`estimation.exact_sets.tight_set.TightSet`."""

    @property
    def centroid(self) -> Floats:
        """(2,) float, metres, map frame: the centre of area."""

    @property
    def covariance(self) -> Floats:
        """(2, 2) float, m²: the covariance of a point that is spread evenly over the set."""


def information_gradient(shared: EmbeddedSet, position: ArrayLike, limits: Limits) -> Floats:
    """Direction that makes the next range most informative: the thesis' law, eq. 17, corrected.

    Ĩ(u) = ½ tr(E⁻¹ HᵀRH) with H = [−2(a + u)ᵀ, 1]. Two corrections. The weight of a strip is the inverse *square* of
    its half-width, R = (2rε)⁻². And the predicted range is r = |a + u − x̂|, not the last measured one: with r constant,
    Ĩ is a convex quadratic with no gradient at all after the first range, and the robot sticks to the mirror line and
    then runs away. H E⁻¹ Hᵀ is the variance of |x − a − u|², so only differences count: with P = E⁻¹ in the frame whose
    origin is x̂, Ĩ = (4 bᵀP_xx b − 4 bᵀP_xs + P_ss) / (8 ε²|b|²), and ε does not affect the direction.

    Args:
        shared: the set that the team shares.
        position: (2,) float, metres, map frame: the robot.
        limits: the robot's limits.

    Returns:
        (2,) float: a unit vector, or zero in the cases that the module's table lists.

    Raises:
        NotAnEstimate: the position is not two finite numbers.
    """
    a = check_position(position)
    if not shared.started or limits.step_m == 0:
        return np.zeros(2)

    snapshot = shared.snapshot()
    c = np.array(snapshot.center[:2])
    # Move to the frame whose origin is x̂. Transform the factor L, because its square E⁻¹ would lose digits.
    L = np.array(snapshot.factor).reshape(3, 3)
    L[2] -= 2 * c @ L[:2]
    P = L @ L.T
    Pxx = P[:2, :2]
    Pxs = P[:2, 2]
    Pss = P[2, 2]

    b = (a - snapshot.origin) - c
    if _is_at_estimate(b, Pxx):
        return _leave(Pxx)

    distance_m2 = float(b @ b)
    variance = float(4 * b @ Pxx @ b - 4 * b @ Pxs + Pss)
    gradient = (4 * Pxx @ b - 2 * Pxs) * distance_m2 - variance * b
    greatest = 4 * float(np.trace(Pxx)) * distance_m2**1.5 + variance * distance_m2**0.5

    # The component along the line of sight is never zero, but it cannot lead the robot off a mirror line. So test the
    # component across the line of sight.
    aside = gradient - b * float(gradient @ b) / distance_m2
    if float(np.linalg.norm(aside)) < EMPTY_GRADIENT * greatest:
        return _circle(b)
    return _unit(gradient)


def covariance_direction(shared: PlaneSet | None, position: ArrayLike, limits: Limits) -> Floats:
    """Direction −(I − uuᵀ) C u, which leads the robot around the estimate towards the long axis of the set.

    Here u is the unit vector from the robot to the estimate. The direction is the gradient of the predicted range's
    variance uᵀCu. It equals the thesis' law without its pull towards the target. A range tells only about the direction
    of sight, so the robot should look along the most uncertain axis.

    Args:
        shared: the set that the team shares; None while nothing is known.
        position: (2,) float, metres, map frame: the robot.
        limits: the robot's limits.

    Returns:
        (2,) float: a unit vector, or zero in the cases that the module's table lists. The robot circles when the norm
        is below 1e-3 tr C.

    Raises:
        NotAnEstimate: the position is not two finite numbers.
    """
    a = check_position(position)
    if shared is None or limits.step_m == 0:
        return np.zeros(2)
    return turn_about(shared.centroid, shared.covariance, a)


def turn_about(estimate: Floats, C: Floats, position: Floats) -> Floats:
    """The covariance law for an estimate (2,), metres, its covariance (2, 2), m², and a robot (2,), metres."""
    b = position - estimate
    if _is_at_estimate(b, C):
        return _leave(C)
    u = -_unit(b)
    Cu = C @ u
    direction = -(Cu - u * float(u @ Cu))
    if float(np.linalg.norm(direction)) < EMPTY_GRADIENT * float(np.trace(C)):
        return _circle(b)
    return _unit(direction)


def check_position(position: ArrayLike) -> Floats:
    """A robot's position as (2,) float.

    Raises:
        NotAnEstimate: not two finite numbers.
    """
    a = np.asarray(position, dtype=np.float64)
    if a.shape != (2,) or not np.isfinite(a).all():
        raise NotAnEstimate(f"the robot's position must be two finite numbers in metres, not {position!r}")
    return a


def _is_at_estimate(b: Floats, C: Floats) -> bool:
    """Whether the robot is at the estimate; also true if the set is a point, for which :func:`_leave` is zero."""
    size = float(np.trace(C))
    return size <= 0 or float(b @ b) <= AT_THE_ESTIMATE**2 * size


def _leave(C: Floats) -> Floats:
    """The unit vector along the long axis of C, towards +x, or +y if the axis is upright; zero if C is zero."""
    values, axes = np.linalg.eigh(C)
    if values[1] <= 0:
        return np.zeros(2)
    axis = axes[:, 1]
    first = axis[0] if abs(axis[0]) > 1e-9 else axis[1]
    return np.asarray(axis * np.sign(first))


def _circle(b: Floats) -> Floats:
    """The unit vector at right angles to the line of sight −b, to the robot's left."""
    return _unit(np.array([b[1], -b[0]]))


def _unit(vector: Floats) -> Floats:
    return np.asarray(vector / np.linalg.norm(vector))
