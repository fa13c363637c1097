"""Predicts which share of a set will remain after future ranges, from the positions at which they are measured.

Take a target at the point x_i of the set and noise that is uniform in ±ε. After a range from the position p, another
point x_j then remains in the set with probability max(0, 1 − | |x_j − p| − |x_i − p| | / 2ε), independently at every
step. The mean over i of the sum over j of that probability, divided by the number of points, is the expected share of
the set that is left. The only approximation is that points stand for the set.
"""

from __future__ import annotations

import math

import numpy as np

from estimation.arrays import Floats
from estimation.kernel import kernel


@kernel
def predict_shares(points: Floats, paths: Floats, bound_m: float, worst: bool) -> Floats:
    """For each path, the share of a set that remains after the ranges along it: on average, or at worst.

    Args:
        points: (k, 2) float, metres: the set.
        paths: (m, n, 2) float, metres: where the n ranges are taken, for each path.
        bound_m: ε, metres.
        worst: whether to return an upper bound instead of the mean. The bound takes the worst position of the target,
            and counts every point that can remain for some noise.

    Returns:
        (m,) float in (0, 1].
    """
    k = len(points)
    n = paths.shape[1]
    shares = np.empty(len(paths))
    distances = np.empty((k, n))
    left = np.empty(k)

    for m in range(len(paths)):
        for i in range(k):
            for step in range(n):
                x = points[i, 0] - paths[m, step, 0]
                y = points[i, 1] - paths[m, step, 1]
                distances[i, step] = math.sqrt(x * x + y * y)
            left[i] = 1.0
        for i in range(k):
            for j in range(i):
                stays = 1.0
                for step in range(n):
                    stays *= max(0.0, 1.0 - abs(distances[i, step] - distances[j, step]) / (2.0 * bound_m))
                    if stays == 0.0:
                        break
                if worst and stays > 0.0:
                    stays = 1.0
                left[i] += stays
                left[j] += stays

        shares[m] = (left.max() if worst else left.mean()) / k
    return shares
