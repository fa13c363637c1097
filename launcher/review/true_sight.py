"""Who truly saw whom at each moment of a mission, and whether the chain depended on a single relay."""

from __future__ import annotations

from itertools import combinations

import numpy as np

from planning.arrays import Bools, Floats
from planning.environment import Environment


def find_sights(places: Floats, there: Bools, environment: Environment) -> Bools:
    """Who saw whom, (t, n, n), from places (t, n, 2), metres, while there, (t, n). True on the diagonal."""
    t, n = there.shape
    sights = np.zeros((t, n, n), dtype=np.bool_)
    sights[:, range(n), range(n)] = True
    for i, j in combinations(range(n), 2):
        both = there[:, i] & there[:, j]
        seen = np.asarray(environment.line_of_sight(places[both, i], places[both, j]))
        sights[both, i, j] = seen
        sights[both, j, i] = seen
    return sights


def outlives(joined: Bools, sights: Bools, lengths_s: Floats) -> float:
    """Share of the time in which base station and agent, the first two members, stay joined without any one other."""
    for member in range(2, sights.shape[1]):
        others = np.delete(np.delete(sights, member, axis=1), member, axis=2)
        reached = others[:, 0]
        for _ in range(others.shape[1] - 2):
            reached = np.any(others & reached[:, :, None], axis=1)
        joined = joined & reached[:, 1]
    return float(joined @ lengths_s / lengths_s.sum())
