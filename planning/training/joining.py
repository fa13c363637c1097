"""Finds which members of each of b teams see each other, and which are joined to their base station."""

from __future__ import annotations

import numpy as np

from planning.arrays import Bools, Floats
from planning.environment.line_of_sight import points_see
from planning.environment.triangulation import Triangulation
from planning.kernel import kernel


@kernel
def find_sight(members: Floats, triangles: Triangulation) -> Bools:
    """The visibility matrices (b, n, n) of the members (b, n, 2), metres, map frame. Their diagonals are True."""
    teams, size, _ = members.shape
    sees = np.ones((teams, size, size), dtype=np.bool_)
    for team in range(teams):
        at = members[team]
        for i in range(size):
            for j in range(i + 1, size):
                sees[team, i, j] = sees[team, j, i] = points_see(at[i, 0], at[i, 1], at[j, 0], at[j, 1], triangles)
    return sees


@kernel
def find_joined(linked: Bools) -> Bools:
    """Which members (b, n) the links (b, n, n) join to the first. The last member is the person, and relays nothing."""
    teams, size, _ = linked.shape
    is_joined = np.zeros((teams, size), dtype=np.bool_)
    waiting = np.empty(size, dtype=np.int64)

    for team in range(teams):
        is_joined[team, 0] = True
        waiting[0] = 0
        count = 1
        while count:
            count -= 1
            relay = waiting[count]
            for other in range(size):
                if linked[team, relay, other] and not is_joined[team, other]:
                    is_joined[team, other] = True
                    if other < size - 1:
                        waiting[count] = other
                        count += 1
    return is_joined
