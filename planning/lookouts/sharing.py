"""Decides which lookouts one robot can occupy in turn, so that it is always there before the agent.

A robot drives ρ times as fast as the agent walks. The robot serves several lookouts p, and must stand at p while the
agent is in the region U_p. It drives only on the paths of one tree, on which the lookouts are d(p, q) apart. It is
always in time if and only if, for all pairs of lookouts,

    d(p, q) ≤ ρ · D(U_p, U_q)

where D is how far the agent has to walk from one region to the other. "Only if" is clear. For "if", let the agent be at
x. The robot is in time if it is in the ball of radius ρ · D(x, U_p) around each p. These balls meet pairwise, by the
triangle inequality. Balls in a tree that meet pairwise have a point in common. Now let the agent walk on by a step s.
By the same inequality, the ball of radius ρ · s around the robot meets each of the new balls. So the robot can always
reach a point that lies in all of them.

Lookouts that are needed at the same time conflict, because their regions overlap. The fewest robots are found by
colouring the graph of conflicts.
"""

from __future__ import annotations

from typing import Final

import numpy as np
import shapely
from scipy.sparse.csgraph import dijkstra, minimum_spanning_tree

from planning.arrays import Bools, Floats, Ints
from planning.lookouts.overview import Overview
from planning.lookouts.zones import Zones

MOST_STEPS: Final = 3000
"""Greatest number of steps of the search for fewer colours."""

_ROUNDS = 2


def draw_nearer(overview: Overview, zones: Zones, ratio: float) -> Ints:
    """Move lookouts to places that cover the same zone, but that robots reach in time from more of the other lookouts.

    Args:
        overview: the places.
        zones: the zones of the lookouts.
        ratio: how many times as fast as the agent the robots are.

    Returns:
        (m,) int: the lookouts, each with the same zone and chain.
    """
    lookouts = zones.lookouts.copy()
    regions = shapely.buffer(overview.regions, 1e-6)
    shapely.prepare(regions)
    able = [shapely.covers(regions, polygon) | shapely.is_empty(polygon) for polygon in zones.polygons]

    for lookout in list(range(len(lookouts))) * _ROUNDS:
        parent = zones.parents[lookout]
        children = lookouts[zones.parents == lookout]
        joined = overview.from_base if parent < 0 else overview.visible[lookouts[parent]]
        others = np.delete(lookouts, lookout)
        free = able[lookout] & joined & overview.visible[:, children].all(axis=1) & ~overview.near[others].any(axis=0)
        choices = np.flatnonzero(free)
        late = overview.distances[np.ix_(choices, others)] - ratio * np.delete(zones.apart[lookout], lookout)
        if len(choices):
            cost = np.count_nonzero(late > 0.0, axis=1) + 1e-3 * np.maximum(late, 0.0).sum(axis=1)
            lookouts[lookout] = choices[cost.argmin()]
    return lookouts


class Shifts:
    """Tells which lookouts one robot can occupy in turn.

    Args:
        distances: (m, m) metres: the lengths of the shortest paths between lookouts.
        limits: (m, m) metres: how far a robot can drive while the agent walks from the region that needs one lookout to
            the region that needs the other.
    """

    def __init__(self, distances: Floats, limits: Floats) -> None:
        self._distances = distances
        self._limits = limits
        self.conflicts: Bools = distances > limits
        """(m, m): the pairs of lookouts that cannot share a robot."""
        np.fill_diagonal(self.conflicts, False)
        self._known: dict[frozenset[int], bool] = {}

    def suit(self, members: frozenset[int]) -> bool:
        """Whether one robot can occupy all these lookouts in turn, on the shortest tree of paths that joins them."""
        if members not in self._known:
            chosen = np.array(sorted(members))
            self._known[members] = not self.conflicts[np.ix_(chosen, chosen)].any() and (
                len(chosen) < 3 or self._tree_suits(chosen)
            )
        return self._known[members]

    def _tree_suits(self, chosen: Ints) -> bool:
        distances = self._distances[np.ix_(chosen, chosen)]
        along = dijkstra(minimum_spanning_tree(distances), directed=False)
        return bool(np.all(along <= self._limits[np.ix_(chosen, chosen)] + np.diag(np.full(len(chosen), np.inf))))


def assign_robots(shifts: Shifts) -> Ints:
    """Assign a robot to each lookout, with as few robots as the search finds: (m,) int, from 0.

    This is graph colouring, with backtracking for up to :data:`MOST_STEPS` steps. The lookout that conflicts
    with most robots comes first (D. Brélaz 1979, doi:10.1145/359094.359101).
    """
    conflicts = shifts.conflicts
    best = np.arange(len(conflicts))
    manned: list[frozenset[int]] = []
    robots = np.full(len(conflicts), -1)
    steps = 0

    def go_on() -> None:
        nonlocal best, steps
        steps += 1
        if not (left := np.flatnonzero(robots < 0).tolist()):
            best = robots.copy()
            return
        fitting = {i: [r for r, members in enumerate(manned) if shifts.suit(members | {i})] for i in left}
        first = min(left, key=lambda i: (len(fitting[i]), -np.count_nonzero(conflicts[i])))
        for robot in [*fitting[first], len(manned)]:
            if max(robot + 1, len(manned)) > best.max() or steps > MOST_STEPS:
                return
            before = manned[robot] if robot < len(manned) else None
            manned[robot : robot + 1] = [(before or frozenset()) | {first}]
            robots[first] = robot
            go_on()
            robots[first] = -1
            manned[robot : robot + 1] = [] if before is None else [before]

    go_on()
    return best


def man_most(shifts: Shifts, zones: Zones, robots: int) -> Ints:
    """Occupy as many lookouts as the robots can, first those near the base station, then those with large zones.

    Returns:
        (m,) int, from 0: the robot of each lookout; -1 for a lookout that is left out, and for all that depend on it.
    """
    areas = shapely.area(zones.polygons)
    manned = [frozenset[int]()] * robots
    found = np.full(len(areas), -1)
    for lookout in sorted(range(len(areas)), key=lambda i: (_depth(zones.parents, i), -areas[i])):
        parent = zones.parents[lookout]
        fitting = [robot for robot, members in enumerate(manned) if shifts.suit(members | {lookout})]
        if fitting and (parent < 0 or found[parent] >= 0):
            found[lookout] = fitting[0]
            manned[fitting[0]] |= {lookout}
    return found


def _depth(parents: Ints, lookout: int) -> int:
    return 0 if parents[lookout] < 0 else 1 + _depth(parents, parents[lookout])
