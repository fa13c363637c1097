"""Measures polylines, and finds at which times lines of sight join a team in motion."""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats, Int8s
from planning.environment import Environment
from planning.environment.line_of_sight import points_see
from planning.environment.triangulation import Triangulation
from planning.kernel import kernel

TINY: Final = float(np.finfo(np.float64).tiny)
"""Least squared length of a piece that is divided by."""

UNKNOWN, SEEN, HIDDEN = 0, 1, -1
"""What is known of the line of sight between two members."""


def length(way: ArrayLike) -> float:
    """Length of a polyline (m, 2), metres."""
    return float(_pieces(_read(way)).sum())


def walk(way: ArrayLike, lengths_m: ArrayLike) -> Floats:
    """Places on a polyline (m, 2) after the given lengths (t,), or at its end if it is shorter: (t, 2) float."""
    places: Floats = walk_points(_read(way), np.array(lengths_m, dtype=np.float64, order="C"))
    return places


def head(way: ArrayLike, length_m: float) -> Floats:
    """The first ``length_m`` of a polyline (m, 2), or all of it if shorter: (n, 2) float."""
    first: Floats = _cut(_read(way), float(length_m))[0]
    return first


def tail(way: ArrayLike, length_m: float) -> Floats:
    """The rest of a polyline (m, 2) after its first ``length_m``, at least its end: (n, 2) float."""
    rest: Floats = _cut(_read(way), float(length_m))[1]
    return rest


def distance(way: ArrayLike, places: ArrayLike) -> float:
    """Least distance between places (n, 2) and a polyline (m, 2), metres; inf without places. O(m n)."""
    return float(_distance(_read(way), _read(places)))


def distances(way: ArrayLike, places: ArrayLike) -> Floats:
    """Distance of each of some places (n, 2) from a polyline (m, 2), metres: (n,) float. O(m n)."""
    found: Floats = _distances(_read(way), _read(places))
    return found


def _read(points: ArrayLike) -> Floats:
    return np.array(points, dtype=np.float64, order="C").reshape(-1, 2)


@kernel
def _pieces(points: Floats) -> Floats:
    """Length of each piece of a polyline (m, 2): (m - 1,) float, metres."""
    pieces = np.empty(len(points) - 1)
    for i in range(len(pieces)):
        pieces[i] = math.hypot(points[i + 1, 0] - points[i, 0], points[i + 1, 1] - points[i, 1])
    return pieces


@kernel
def _passed(points: Floats) -> Floats:
    """Length of a polyline (m, 2) up to each of its points: (m,) float, metres."""
    passed = np.zeros(len(points))
    passed[1:] = np.cumsum(_pieces(points))
    return passed


@kernel
def walk_points(points: Floats, lengths: Floats) -> Floats:
    """As :func:`walk`, for kernels."""
    passed, last = _passed(points), len(points) - 1
    places = np.empty((len(lengths), 2))
    for i in range(len(lengths)):
        walked, j = max(lengths[i], 0.0), 0
        while j < last and passed[j + 1] <= walked:
            j += 1
        places[i] = points[j]
        if j < last:
            for k in range(2):
                slope = (points[j + 1, k] - points[j, k]) / (passed[j + 1] - passed[j])
                places[i, k] = slope * (walked - passed[j]) + points[j, k]
    return places


@kernel
def _cut(points: Floats, length: float) -> tuple[Floats, Floats]:
    """What comes before and after a length; both contain the place where it ends."""
    passed, place = _passed(points), walk_points(points, np.array([length]))
    return np.concatenate((points[passed < length], place)), np.concatenate((place, points[passed > length]))


@kernel
def _distance(points: Floats, places: Floats) -> float:
    least = np.inf
    for away in _distances(points, places):
        least = min(least, away)
    return least


@kernel
def _distances(points: Floats, places: Floats) -> Floats:
    least = np.full(len(places), np.inf)
    for i in range(max(len(points) - 1, 1)):
        x, y = points[i]
        ux, uy = points[min(i + 1, len(points) - 1)] - points[i]
        square = max(ux * ux + uy * uy, TINY)
        for k in range(len(places)):
            ox, oy = places[k, 0] - x, places[k, 1] - y
            share = min(max((ox * ux + oy * uy) / square, 0.0), 1.0)
            least[k] = min(least[k], math.hypot(ox - share * ux, oy - share * uy))
    return least


def chain_holds(environment: Environment, team: Floats, agents: Floats, blind: int = 0) -> Bools:
    """Whether lines of sight join a team's first member to an agent, directly or through others.

    Args:
        environment: the map as drawn.
        team: (t, k, 2) float, metres, map frame: positions of the k members at each time, all in free space.
        agents: (p, t, 2) float, likewise: positions of an agent on each of p ways.
        blind: so many members, the last ones, join others, but not the agent.

    Returns:
        (p, t) bool.

    Complexity: O(t k (k + p) s) at worst for the s triangles that a line passes. Who stands is not looked at again.
    """
    holds: Bools = _chain_holds(np.ascontiguousarray(team), np.ascontiguousarray(agents), environment.triangles, blind)
    return holds


@kernel
def _chain_holds(team: Floats, agents: Floats, triangles: Triangulation, blind: int) -> Bools:
    times, members, _ = team.shape
    seeing = members - blind
    holds = np.zeros((len(agents), times), dtype=np.bool_)
    sight = np.zeros((members, members), dtype=np.int8)
    joined = np.zeros(members, dtype=np.bool_)
    watchers = np.zeros(len(agents), dtype=np.int64)  # who saw the agent last; as a rule he still does
    for t in range(times):
        moved = t == 0
        for i in range(members):
            if t > 0 and (team[t, i, 0] != team[t - 1, i, 0] or team[t, i, 1] != team[t - 1, i, 1]):
                moved = True
                sight[i, :] = sight[:, i] = UNKNOWN
        if moved:
            _join(team[t], sight, joined, triangles)
        for p in range(len(agents)):
            x, y = agents[p, t]
            if not moved and x == agents[p, t - 1, 0] and y == agents[p, t - 1, 1]:
                holds[p, t] = holds[p, t - 1]
                continue
            for k in range(seeing):
                i = (watchers[p] + k) % seeing
                if joined[i] and points_see(x, y, team[t, i, 0], team[t, i, 1], triangles):
                    holds[p, t] = True
                    watchers[p] = i
                    break
    return holds


@kernel
def _join(team: Floats, sight: Int8s, joined: Bools, triangles: Triangulation) -> None:
    """Mark the members joined to the first. Look for lines of sight only where they are unknown, and note them."""
    waiting = np.empty(len(team), dtype=np.int64)
    joined[:] = False
    joined[0] = True
    waiting[0], size = 0, 1
    while size > 0:
        size -= 1
        i = waiting[size]
        for j in range(len(team)):
            if joined[j]:
                continue
            if sight[i, j] == UNKNOWN:
                sees = points_see(team[i, 0], team[i, 1], team[j, 0], team[j, 1], triangles)
                sight[i, j] = sight[j, i] = SEEN if sees else HIDDEN
            if sight[i, j] == SEEN:
                joined[j] = True
                waiting[size] = j
                size += 1
