"""Kernels that bound the Minkowski sum of two ellipsoids in three dimensions by an ellipsoid of least volume.

The ellipsoids are given by their *factors* L and D. The sum of {L v} and {D v}, |v| ≤ 1, is bounded by (1 + 1/p) L Lᵀ +
(1 + p) D Dᵀ for every p > 0. The volume of that bound is least where 3/(p(p + 1)) = Σ λᵢ/(1 + pλᵢ), λᵢ the eigenvalues
of A Aᵀ with A = L⁻¹ D. (Kurzhanskiy and Varaiya, "Ellipsoidal Toolbox", section 2.2.)
"""

from __future__ import annotations

import math

import numpy as np

from estimation.arrays import Floats
from estimation.ellipsoids.fusion import PADDING
from estimation.kernel import borrowing, callee, kernel


@callee
def enlarge(L: Floats, D: Floats) -> None:
    """Replace the factor L in place by a lower triangular factor of the bound.

    L (3, 3) must be regular. D (3,) holds the diagonal of the other factor, and must be positive.
    """
    p = summing_parameter(L, D)
    stacked = np.zeros((6, 3))
    for i in range(3):
        for j in range(3):
            stacked[j, i] = math.sqrt(1.0 + 1.0 / p) * L[i, j]
        stacked[3 + i, i] = math.sqrt(1.0 + p) * D[i]
    _triangularise(stacked)
    for i in range(3):
        for j in range(3):
            L[i, j] = (1.0 + PADDING) * stacked[j, i] if j <= i else 0.0


@borrowing
@kernel
def summing_parameter(L: Floats, D: Floats) -> float:
    """The p of least volume; λᵢ are the eigenvalues of A Aᵀ, A = L⁻¹ D with a diagonal D (3,).

    Let E₁, E₂, E₃ be the elementary symmetric functions of λ. They are sums of squared minors of A. The condition then
    reads 3E₃p⁴ + 2E₂p³ + (E₁ − E₂)p² − 2E₁p − 3 = 0. Its coefficients change their sign once, so it has one positive
    root. The minors of A are those of L⁻¹ times entries of D: cofactors of L for one row and column, entries of L for
    two.
    """
    determinant = 0.0
    E1 = 0.0
    E2 = 0.0
    for i in range(3):
        for j in range(3):
            a = (i + 1) % 3
            b = (i + 2) % 3
            c = (j + 1) % 3
            d = (j + 2) % 3
            cofactor = L[a, c] * L[b, d] - L[a, d] * L[b, c]
            if i == 0:
                determinant += L[0, j] * cofactor
            E1 += (cofactor * D[i]) ** 2
            E2 += (L[i, j] * D[a] * D[b]) ** 2

    square = determinant * determinant
    E1 = E1 / square
    E2 = E2 / square
    E3 = (D[0] * D[1] * D[2]) ** 2 / square

    # Find the root by bisection over log p.
    low = -60.0
    high = 60.0
    for _ in range(52):
        middle = 0.5 * (low + high)
        p = math.exp(middle)
        if (((3.0 * E3 * p + 2.0 * E2) * p + E1 - E2) * p - 2.0 * E1) * p > 3.0:
            high = middle
        else:
            low = middle
    return math.exp(0.5 * (low + high))


@callee
def _triangularise(A: Floats) -> None:
    """Householder QR of (m, n) in place: R above the diagonal, zeros below. Stable column by column."""
    m, n = A.shape
    v = np.empty(m)
    for k in range(n):
        length = 0.0
        for i in range(k, m):
            v[i] = A[i, k]
            length += v[i] * v[i]
        length = math.sqrt(length)
        v[k] += length if v[k] >= 0.0 else -length
        square = 0.0
        for i in range(k, m):
            square += v[i] * v[i]

        for j in range(k, n):
            along = 0.0
            for i in range(k, m):
                along += v[i] * A[i, j]
            along *= 2.0 / square
            for i in range(k, m):
                A[i, j] -= along * v[i]
