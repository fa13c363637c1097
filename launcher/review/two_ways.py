"""Whether the chain of a mission depended on a single relay."""

from __future__ import annotations

import numpy as np

from planning.arrays import Bools, Floats


def outlives(joined: Bools, sights: Bools, lengths_s: Floats) -> float:
    """Share of the time in which base station and agent, the first two members, stay joined without any one other."""
    for member in range(2, sights.shape[1]):
        others = np.delete(np.delete(sights, member, axis=1), member, axis=2)
        reached = others[:, 0]
        for _ in range(others.shape[1] - 2):
            reached = np.any(others & reached[:, :, None], axis=1)
        joined = joined & reached[:, 1]
    return float(joined @ lengths_s / lengths_s.sum())
