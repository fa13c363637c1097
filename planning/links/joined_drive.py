"""Whether a few robots can drive along their paths while all stay joined to a base station."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np

from planning.arrays import Bools
from planning.environment.connectivity import component_labels


def drive_joined(linked: Bools, paths: Sequence[range]) -> list[int]:
    """The stop at which each robot ends, if they take turns and each steps on whenever that cuts nobody off.

    Args:
        linked: (s, s), of all stops. Stop 0 is the base station.
        paths: the stops of each robot.
    """
    stops, has_moved = np.array([one[0] for one in paths]), True

    def find_joined() -> Bools:
        members = np.append(0, stops)
        return np.asarray(component_labels(linked[members[:, None], members]) == 0)

    is_joined = find_joined()
    while has_moved:
        has_moved = False
        for robot, path in enumerate(paths):
            if stops[robot] < path[-1]:
                stops[robot] += 1
                if ((stays_joined := find_joined()) >= is_joined).all():
                    is_joined, has_moved = stays_joined, True
                else:
                    stops[robot] -= 1
    return [*map(int, stops)]
