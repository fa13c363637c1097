"""Fusion: bounds the intersection of two ellipsoids, by the thesis' one-parameter family (§2.1.2, eq. 5).

For every λ ∈ [0, 1] the points of both sets satisfy λ q₁ + (1 − λ) q₂ ≤ 1, q the quadratics of eq. 4, and this is the
ellipsoid X = λE₁ + (1 − λ)E₂, E = X / k. λ = 1 is the first set alone, λ = 0 the second. Ros, Sabater and Thomas, "An
ellipsoidal calculus based on propagation and fusion", IEEE Trans. SMC B 32(4), pp. 430–442, 2002.

*Emptiness.* k(λ) is convex with k(0) = k(1) = 1, and 1 − min k = max over λ of min over x of λ q₁ + (1 − λ) q₂, which
by the minimax theorem is min over x of max(q₁, q₂). So the two sets have no common point if, and only if, some k(λ) <
0. The search therefore looks for the least k first, and then answers with an EmptyIntersection, never with a matrix E.

*Unbounded sets.* A direction is *free* if a set is unbounded along it. With common free directions (E₁ + E₂ singular;
fewer than n independent strips) the volume is infinite for every λ, and the thesis' choice of λ is undefined. This
module counts the volume without the directions that are free in both, in the r dimensions that are left: it minimises
(r/2) log k − ½ log det of X there. This is the thesis' choice in the quotient by the common free directions, does not
depend on coordinates, and is continuous with the regular case (r = n). It gives what one expects: the whole space fused
with a set is that set, two crossing strips get λ = ½, and r crossing strips fused with one more get λ = r / (r + 1) and
k = 1.

The family does not contain the smallest ellipsoid around an intersection; for a strip,
:func:`estimation.ellipsoids.strip_cut.cut` finds it.
"""

from __future__ import annotations

import math
from typing import Literal, TypeAlias

import numpy as np

from estimation.arrays import Floats
from estimation.ellipsoids.ellipsoid import EPSILON, Ellipsoid, EmptyIntersection, NotAnEllipsoid
from estimation.kernel import borrowing, callee, kernel

Size: TypeAlias = Literal["volume", "trace"]

PADDING = 1e-10
"""Bounding operations enlarge their result by this share, so that rounding errors lose no point."""


def fuse(
    first: Ellipsoid, second: Ellipsoid, weight: float | None = None, *, size: Size = "volume"
) -> Ellipsoid | EmptyIntersection:
    """An ellipsoid that contains every common point of two ellipsoids (thesis eq. 5), unbounded sets included.

    Args:
        first: ε(x₁, E₁) in n dimensions.
        second: ε(x₂, E₂).
        weight: λ, the first set's weight; None chooses the λ that makes the result smallest.
        size: what to minimise: the volume, or the trace of E⁻¹, which is the sum of the squared semi-axes; both without
            the directions that are free in the two sets.

    Returns:
        The ellipsoid, enlarged by :data:`PADDING`; or EmptyIntersection with the λ and k < 0 that prove that the two
        sets have no common point. If λ is given, an ellipsoid may be returned even though the intersection is empty.

    Raises:
        FlatEllipsoid: one of them has a semi-axis of length 0.
        NotAnEllipsoid: different dimensions, or λ outside [0, 1].
    """
    if weight is None:
        choice = choose_weight(first, second, size=size)
        return choice if isinstance(choice, EmptyIntersection) else fuse(first, second, choice)
    if not 0 <= weight <= 1:
        raise NotAnEllipsoid(f"the weight λ of a fusion must lie between 0 and 1, not at {weight}")
    _check_dimensions(first, second)

    # The first centre is the origin of the computation, so that large coordinates cancel only once.
    G2 = second.information
    rows = np.vstack([math.sqrt(weight) * first.information, math.sqrt(1 - weight) * G2])
    offset = second.center - first.center
    away = math.sqrt(1 - weight) * (G2 @ offset)
    fused = Ellipsoid.from_least_squares(rows, np.concatenate([np.zeros(len(rows) - len(away)), away]))
    if isinstance(fused, EmptyIntersection):
        return EmptyIntersection(fused.k, weight)
    return Ellipsoid(first.center + fused.center, fused.axes, fused.semi_axes * (1 + PADDING))


def choose_weight(first: Ellipsoid, second: Ellipsoid, *, size: Size = "volume") -> float | EmptyIntersection:
    """The λ of eq. 5 that gives the smallest ellipsoid, or the proof that two ellipsoids have no common point.

    In the coordinates that make E₁ + E₂ the identity and E₁ diagonal, X is diagonal for all λ, and one evaluation costs
    O(n). A golden-section search over log(λ / (1 − λ)) takes about 170 evaluations. See :func:`fuse` for arguments and
    errors.
    """
    _check_dimensions(first, second)
    G1 = first.information
    G2 = second.information
    left, sigma, right = np.linalg.svd(np.vstack([G1, G2]), full_matrices=False)
    known = sigma > 4 * max(left.shape) * EPSILON * sigma.max(initial=0.0)
    left = left[:, known]
    sigma = sigma[known]
    right = right[known]

    # The cosine-sine split: rows of E₁ and E₂ in these coordinates have squares that add up to the identity.
    _, cosines, turn = np.linalg.svd(left[: len(G1)])
    shares = np.zeros(len(sigma))
    shares[: len(cosines)] = np.minimum(cosines**2, 1.0)
    other = np.sum((left[len(G1) :] @ turn.T) ** 2, axis=0)
    distances = turn @ (sigma * (right @ (second.center - first.center)))
    spreads = np.sum((turn / sigma) ** 2, axis=1)

    weight, k = _search_weight(shares, other, distances**2, spreads, size == "trace")
    if k < -1e-12:
        return EmptyIntersection(k, weight)
    return float(weight)


def _check_dimensions(first: Ellipsoid, second: Ellipsoid) -> None:
    if first.dimension != second.dimension:
        raise NotAnEllipsoid(
            f"ellipsoids of {first.dimension} and {second.dimension} dimensions have no common space: "
            "bring both into one by image or preimage"
        )


@borrowing
@callee
def _k_and_size(
    weight: float, rest: float, first: Floats, second: Floats, squares: Floats, spreads: Floats, trace: bool
) -> tuple[float, float]:
    """The k of eq. 5, and the logarithm of the size, up to a constant, for λ = weight and 1 − λ = rest."""
    k = 1.0
    log_determinant = 0.0
    total = 0.0
    for i in range(len(first)):
        entry = weight * first[i] + rest * second[i]
        if entry <= 0.0:
            return k, np.inf
        k -= weight * rest * squares[i] * first[i] * second[i] / entry
        log_determinant += math.log(entry)
        total += spreads[i] / entry
    if k <= 0.0:
        return k, -np.inf
    if trace:
        return k, math.log(k) + math.log(total) if len(first) > 0 else 0.0
    return k, len(first) * math.log(k) - log_determinant


@borrowing
@callee
def _golden(
    first: Floats, second: Floats, squares: Floats, spreads: Floats, trace: bool, column: int
) -> tuple[float, float]:
    """Least k (column 0) or size (column 1) by golden sections over θ = log(λ / (1 − λ)): θ and the value there.

    k is convex in λ, and the volume has one minimum (Ros et al., theorem 3), so each has a single minimum in θ as well.
    """
    ratio = 0.5 * (math.sqrt(5.0) - 1.0)
    low = -36.0
    high = 36.0
    a = high - ratio * (high - low)
    b = low + ratio * (high - low)
    rest_a = 1.0 / (1.0 + math.exp(a))
    rest_b = 1.0 / (1.0 + math.exp(b))
    at_a = _k_and_size(1.0 / (1.0 + math.exp(-a)), rest_a, first, second, squares, spreads, trace)[column]
    at_b = _k_and_size(1.0 / (1.0 + math.exp(-b)), rest_b, first, second, squares, spreads, trace)[column]

    while high - low > 1e-9:
        if at_a < at_b:
            high = b
            b = a
            at_b = at_a
            a = high - ratio * (high - low)
            rest = 1.0 / (1.0 + math.exp(a))
            at_a = _k_and_size(1.0 / (1.0 + math.exp(-a)), rest, first, second, squares, spreads, trace)[column]
        else:
            low = a
            a = b
            at_a = at_b
            b = low + ratio * (high - low)
            rest = 1.0 / (1.0 + math.exp(b))
            at_b = _k_and_size(1.0 / (1.0 + math.exp(-b)), rest, first, second, squares, spreads, trace)[column]
    if at_a < at_b:
        return a, at_a
    return b, at_b


@borrowing
@kernel
def _search_weight(first: Floats, second: Floats, squares: Floats, spreads: Floats, trace: bool) -> tuple[float, float]:
    """The λ and k of the smallest ellipsoid. If k can be negative, the result is the λ and k at which k is least."""
    middle, least = _golden(first, second, squares, spreads, trace, 0)
    if least < -1e-12:
        return 1.0 / (1.0 + math.exp(-middle)), least

    best, size = _golden(first, second, squares, spreads, trace, 1)
    weight = 1.0 / (1.0 + math.exp(-best))
    k = _k_and_size(weight, 1.0 - weight, first, second, squares, spreads, trace)[0]

    # λ = 1 and λ = 0 give the two sets themselves. One of them is the answer if it lies in the other.
    for end in (1.0, 0.0):
        at_end = _k_and_size(end, 1.0 - end, first, second, squares, spreads, trace)[1]
        if at_end <= size + 1e-12:
            weight = end
            k = 1.0
            size = at_end
    return weight, k
