"""Finds the distances and links that hold in a window of two stages, wherever each member is on its piece of path.

Part of the certificate; independent of all planners. Pieces are ranges of one list of points (p, 2): in window w,
member i is between ``points[first[i, w]]`` and ``points[last[i, w]]``, which may be the same point.
"""

from __future__ import annotations

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.certificate.clearance import approach
from planning.certificate.hull import find_bounds, see_throughout
from planning.kernel import borrowing, callee, kernel


@borrowing
@callee
def _stands(points: Floats, start: int) -> bool:
    """Whether a point of a list equals the next one."""
    return bool(points[start, 0] == points[start + 1, 0] and points[start, 1] == points[start + 1, 1])


@kernel
def time_stages(times: Floats, points: Floats, stages: Ints, start: float) -> tuple[Floats, Floats, Floats]:
    """When members begin and finish their stages on the nominal clock, each as early as allowed.

    A stage begins when its member leaves the stage's first place, and is finished when the member reaches the last. So
    a stop between two stages belongs to neither. A stage without motion never begins. It is finished as soon as the
    member has finished the previous stage, and all members have finished the stage before that.

    Args:
        times: (p,) float, seconds: the times of all waypoints.
        points: (p, 2) float, metres.
        stages: (k, n + 1) int: the waypoints at which each stage begins and the last one ends.
        start: the start of the schedule, seconds.

    Returns:
        begun: (k, n) float, seconds: when each member begins each stage; NaN for never.
        finished: (k, n) float, seconds: when each member has finished each stage.
        barriers: (n,) float, seconds: when all have finished each stage.

    Complexity: O(k n + p).
    """
    members = stages.shape[0]
    count = stages.shape[1] - 1
    begun = np.full((members, count), np.nan)
    finished = np.empty((members, count))
    barriers = np.full(count, start)
    for n in range(count):
        for i in range(members):
            leaves = stages[i, n]
            comes = stages[i, n + 1]
            while leaves < comes and _stands(points, leaves):
                leaves += 1
            while comes > leaves and _stands(points, comes - 1):
                comes -= 1
            if leaves < comes:
                begun[i, n], finished[i, n] = times[leaves], times[comes]
            else:
                finished[i, n] = max(finished[i, n - 1] if n > 0 else start, barriers[n - 2] if n > 1 else start)
            barriers[n] = max(barriers[n], finished[i, n])
    return begun, finished, barriers


@kernel
def bound_pieces(points: Floats, first: Ints, last: Ints) -> Floats:
    """Least and greatest x, least and greatest y of every piece: (k, w, 4) float, metres."""
    bounds = np.empty((first.shape[0], first.shape[1], 4))
    for i in range(first.shape[0]):
        for w in range(first.shape[1]):
            left, right, low, high = find_bounds(points, first[i, w], last[i, w] + 1)
            bounds[i, w, 0], bounds[i, w, 1] = left, right
            bounds[i, w, 2], bounds[i, w, 3] = low, high
    return bounds


@borrowing
@callee
def _approach(points: Floats, i: int, i_last: int, j: int, j_last: int) -> tuple[float, float, float]:
    """The least distance between two pieces, and the place on the first where it occurs."""
    nearest = np.inf
    x, y = np.nan, np.nan
    for s in range(i, max(i + 1, i_last)):
        for t in range(j, max(j + 1, j_last)):
            r = min(s + 1, i_last)
            u = min(t + 1, j_last)
            found = approach(
                points[s, 0],
                points[s, 1],
                points[r, 0],
                points[r, 1],
                points[t, 0],
                points[t, 1],
                points[u, 0],
                points[u, 1],
            )
            if found[0] < nearest:
                nearest, x, y = found
    return nearest, x, y


@kernel
def find_distances(points: Floats, first: Ints, last: Ints, bounds: Floats, radii: Floats) -> Floats:
    """Least distances between members with bodies.

    Args:
        points: (p, 2) float, metres.
        first: (k, w) int: the point at which each member's piece begins in each window.
        last: (k, w) int: the point at which it ends.
        bounds: (k, w, 4) float, metres: the bounds of the pieces.
        radii: (k,) float, metres.

    Returns:
        (k, k, w, 3) float, metres, for members i < j: their least distance, and the place (x, y) of i where it occurs;
        inf if they are farther apart than the sum of their radii, or one has no body.

    Complexity: O(k² w) if all keep clear of each other, else O(m²) more for pieces of m points each.
    """
    members, windows = first.shape
    found = np.full((members, members, windows, 3), np.inf)
    for i in range(members):
        for j in range(i + 1, members):
            reach = radii[i] + radii[j]
            if radii[i] == 0.0 or radii[j] == 0.0:
                continue
            for w in range(windows):
                a = bounds[i, w]
                b = bounds[j, w]
                if a[0] - b[1] > reach or b[0] - a[1] > reach or a[2] - b[3] > reach or b[2] - a[3] > reach:
                    continue
                nearest, x, y = _approach(points, first[i, w], last[i, w], first[j, w], last[j, w])
                found[i, j, w, 0] = nearest
                found[i, j, w, 1], found[i, j, w, 2] = x, y
    return found


@borrowing
@callee
def _sees(points: Floats, first: Ints, last: Ints, w: int, i: int, j: int, walls: Floats, reach: float) -> bool:
    # Distance is convex, so two pieces are nowhere farther apart than two of their corners.
    for s in range(first[i, w], last[i, w] + 1):
        for t in range(first[j, w], last[j, w] + 1):
            if (points[s, 0] - points[t, 0]) ** 2 + (points[s, 1] - points[t, 1]) ** 2 > reach * reach:
                return False
    return see_throughout(points[first[i, w] : last[i, w] + 1], points[first[j, w] : last[j, w] + 1], walls)


@kernel
def find_link(points: Floats, first: Ints, last: Ints, i: int, j: int, walls: Floats, reach: float) -> Bools:
    """Windows in which every point of i's piece certainly sees every point of j's, within ``reach``: (w,) bool."""
    held = np.empty(first.shape[1], np.bool_)
    for w in range(first.shape[1]):
        held[w] = _sees(points, first, last, w, i, j, walls, reach)
    return held


@kernel
def find_networks(
    points: Floats, first: Ints, last: Ints, pairs: Ints, asked: Ints, walls: Floats, reach: float
) -> tuple[Ints, Ints]:
    """Components of the network in each window, by links that hold wherever the members are.

    Checks links only until the required members are joined, starting with those that joined them in the previous
    window.

    Args:
        points: (p, 2) float, metres.
        first: (k, w) int: the point at which each member's piece begins in each window.
        last: (k, w) int: the point at which it ends.
        pairs: (w, n, 2) int: all pairs of members, in the order in which to check them in each window.
        asked: members that must be joined.
        walls: (v, 2, 2) float, metres: the receded walls.
        reach: greatest length of a link, metres.

    Returns:
        parts: (w, k) int: lowest member of each member's component. Once the required members are joined, others may be
            left apart.
        links: (w, k − 1, 2) int: a spanning forest of the components, padded with −1.

    Complexity: in each window O(k) links if the last ones still hold, else O(k²).
    """
    members, windows = first.shape
    parts = np.empty((windows, members), np.int64)
    links = np.full((windows, members - 1, 2), -1, np.int64)

    for w in range(windows):
        root = parts[w]
        for i in range(members):
            root[i] = i

        found = 0
        kept = members - 1 if w > 0 else 0
        for k in range(kept + pairs.shape[1]):
            i, j = (
                (links[w - 1, k, 0], links[w - 1, k, 1]) if k < kept else (pairs[w, k - kept, 0], pairs[w, k - kept, 1])
            )
            if i < 0 or root[i] == root[j] or not _sees(points, first, last, w, i, j, walls, reach):
                continue
            _join(root, i, j)
            links[w, found, 0], links[w, found, 1] = i, j
            found += 1
            if _are_joined(root, asked):
                break
    return parts, links


@borrowing
@callee
def _join(root: Ints, i: int, j: int) -> None:
    """Merge two components, under the lower of their lowest members."""
    low, high = min(root[i], root[j]), max(root[i], root[j])
    for member in range(root.shape[0]):
        if root[member] == high:
            root[member] = low


@borrowing
@callee
def _are_joined(root: Ints, asked: Ints) -> bool:
    joined = True
    for member in asked:
        joined = joined and root[member] == root[asked[0]]
    return joined
