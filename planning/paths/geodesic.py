"""Exact shortest paths among walls (thesis §4.2.1, algorithm 8).

A shortest path is straight, or leads from its start to a reflex vertex, from vertex to vertex, and to its end. Its
first and last segments are its *legs* (`planning.paths.legs`). A query takes the best pair of legs, using the known
lengths between vertices (`planning.paths.corner_paths`). The candidate legs are known for each triangle of the map. A
candidate's visibility is tested only if the path over it would be the shortest so far.

In a building, a path also bends at the ends of portals, and jumps from one to the other (:mod:`planning.plane`).
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats, Int32s, Ints
from planning.environment import Environment
from planning.environment.line_of_sight import points_see, sees_from
from planning.environment.polygon_validation import name_place
from planning.environment.triangulation import Triangulation, find_triangle, find_wall, point_is_free
from planning.kernel import borrowing, kernel
from planning.paths.corner_paths import (
    CornerPaths,
    find_all_paths,
    find_paths_from,
    list_bends,
    prepare_corner_paths,
    search_from,
)
from planning.paths.legs import find_all_legs, find_legs, list_legs
from planning.space import ONE_FLOOR

NO_WAY_M: Final = 1e6
"""A finite substitute for the infinite length between two unconnected storeys, for use where lengths are subtracted."""


class NotInFreeSpace(ValueError):
    """A path cannot start or end at this point; the text is one sentence that names the point."""


class NoPath(ValueError):
    """Both points are free, but lie in layers of a building that are not connected."""


class GeodesicMap:
    """Shortest paths in an environment, which the caller has inflated by the robot's radius.

    The first query finds the tangent segments between the r reflex vertices, in O(r s) for the s triangles that a
    vertex sees. Paths from a vertex are computed when a query needs them, and kept in O(r²) memory. Lengths are exact
    up to rounding and the environment's tolerance.

    Args:
        environment: the space where the robot's centre may be, walls included.
        corner_paths: :attr:`corner_paths` of another map of the same environment, if known.
    """

    def __init__(self, environment: Environment, corner_paths: tuple[Floats, Int32s] | None = None) -> None:
        self.environment = environment
        self._known = corner_paths
        self._paths: CornerPaths | None = None
        self.corners: Floats = list_bends(environment)
        """(r, 3, 2) float, metres: each reflex vertex between its neighbours, and then the ends of any portals."""

    def path(self, p: ArrayLike, q: ArrayLike) -> Floats:
        """The shortest path from p to q, each (2,), metres: (m, 2), m ≥ 2, from p through the bends to q.

        Raises:
            NotInFreeSpace: p or q is no point of the environment.

        Complexity: O(s + t²) for s triangles in sight of p and q and t legs; O(s) if p sees q.
        """
        found: Floats = find_path(*self._read_point(p), *self._read_point(q), self.environment.triangles, self.paths)
        if len(found) == 0:
            raise self._explain(p, q)
        return found

    def length(self, p: ArrayLike, q: ArrayLike) -> float:
        """Length of the shortest path from p to q, each (2,), metres.

        Raises the same errors as `path`, at the same cost. Between unconnected layers the length is inf.
        """
        start = self._read_point(p)
        end = self._read_point(q)
        found = find_bends(*start, *end, self.environment.triangles, self.paths)[0]
        if found < 0.0 or (found == math.inf and self.environment.building is None):
            raise self._explain(p, q)
        return float(found)

    def joins(self, p: ArrayLike, q: ArrayLike) -> bool:
        """Whether a path joins p and q, each (2,), metres. Each is first moved to its nearest free point."""
        if self.environment.building is None:
            return True
        return self.length(self.nearest_point(p), self.nearest_point(q)) < math.inf

    def leads_into(self, p: ArrayLike, q: ArrayLike) -> bool:
        """As :meth:`joins`, but False if q is in a layer of a building that has no free point."""
        building = self.environment.building
        return building is None or (building.layers_of(self.nearest(q)) == building.layers_of(q) and self.joins(p, q))

    def lengths(self, p: ArrayLike, points: ArrayLike, within_m: float = math.inf) -> Floats:
        """Lengths of the shortest paths from p (2,) to each of ``points`` (n, 2), metres: (n,) float.

        A length above ``within_m`` may be overstated, which saves time.

        Raises:
            NotInFreeSpace: p or one of the points is no point of the environment.

        Complexity: O(e log e + n (s + t)) for e tangent segments, as all points share the search from p.
        """
        x, y = self._read_point(p)
        ends = np.array(points, dtype=np.float64, order="C").reshape(-1, 2)
        self.check_free(np.concatenate(([(x, y)], ends)))
        found: Floats = np.hypot(ends[:, 0] - x, ends[:, 1] - y)
        is_seen = np.asarray(self.environment.line_of_sight((x, y), ends))
        if not is_seen.all():
            hidden = ends[~is_seen]
            triangles = self.environment.triangles
            legs = find_all_legs(hidden, *self.paths[:2], triangles)
            reached = reach_corners(x, y, triangles, self.paths, float(within_m))
            none_in_view = np.zeros(len(hidden), np.bool_)
            found[~is_seen] = finish(x, y, hidden, none_in_view, *legs, reached, triangles)
        return found

    def check_free(self, points: Floats) -> None:
        """Raise NotInFreeSpace for the first of ``points`` (n, 2), metres, that is outside the environment. O(n)."""
        free = self.environment.contains(points)
        if not free.all():
            raise self._refuse(points[np.argmin(free)])

    def nearest(self, p: ArrayLike) -> Floats:
        """The point of the environment nearest to p (2,), metres: p itself if it is inside. (2,) float. O(w)."""
        return np.array(self.nearest_point(p))

    def nearest_point(self, p: ArrayLike) -> tuple[float, float]:
        """:meth:`nearest` as a pair of floats, which the queries take at less cost."""
        x, y = self._read_point(p)
        is_free = point_is_free(x, y, self.environment.triangles)
        return (x, y) if is_free else _find_on_wall(x, y, self.environment.walls)

    @property
    def paths(self) -> CornerPaths:
        """The paths between reflex vertices, as kernels take them."""
        if self._paths is None:
            self._paths = prepare_corner_paths(self.environment, self._known)
        return self._paths

    @property
    def corner_paths(self) -> tuple[Floats, Int32s]:
        """Lengths (metres) and predecessors of the shortest paths between reflex vertices, both (r, r).

        Computed on first use.
        """
        find_all_paths(self.paths)
        return self.paths[2], self.paths[3]

    def _read_point(self, p: ArrayLike) -> tuple[float, float]:
        x, y = p if isinstance(p, tuple) else np.asarray(p, dtype=np.float64).reshape(2).tolist()
        return float(x), float(y)

    def _explain(self, *points: ArrayLike) -> ValueError:
        """Return the error that says why there is no path between two points."""
        for point in np.array(points, dtype=np.float64).reshape(-1, 2):
            if not self.environment.contains(point)[0]:
                return self._refuse(point)
        if self.environment.building is not None:
            return NoPath("no stairs that are wide enough lead there")
        return ValueError("the free space of this environment is in several parts: build it with validate=True")

    def _refuse(self, point: Floats) -> NotInFreeSpace:
        name = f" of the map {self.environment.name!r}" if self.environment.name else ""
        space = self.environment.space
        position = (point[0], point[1])
        if not math.isfinite(position[0]):
            space = ONE_FLOOR
        place = name_place(*space.in_frame(position)) + space.describe_level(position)
        return NotInFreeSpace(f"{place} is not in the free space{name}: move it away from the walls")


@kernel
def find_bends(
    px: float, py: float, qx: float, qy: float, triangles: Triangulation, paths: CornerPaths
) -> tuple[float, int, int]:
    """The shortest path's length, first bend and last bend (-1: none). The length is -1 if an end is not free."""
    t = find_triangle(px, py, triangles[0], triangles[2], triangles[3])
    u = find_triangle(qx, qy, triangles[0], triangles[2], triangles[3])
    if (t < 0 and find_wall(px, py, triangles) < 0) or (u < 0 and find_wall(qx, qy, triangles) < 0):
        return -1.0, -1, -1
    if sees_from(t, px, py, qx, qy, triangles):
        return math.hypot(qx - px, qy - py), -1, -1

    corners, numbers, lengths, _, known, _, _, _, possible = paths
    firsts, before, least = list_legs(t, px, py, qx, qy, corners, numbers, possible, triangles)
    lasts, after, least_after = list_legs(u, qx, qy, px, py, corners, numbers, possible, triangles)

    # Try the first legs in the order of their lower bounds, until none can beat the best path.
    best = np.inf
    first, last = -1, -1
    for _ in range(len(firsts)):
        k = 0
        for other in range(1, len(least)):
            k = other if least[other] < least[k] else k
        if least[k] >= best:
            break
        least[k] = np.inf
        i = max(firsts[k], -1 - firsts[k])
        is_leg = firsts[k] >= 0
        if not known[i]:
            if not (is_leg or sees_from(t, px, py, corners[i, 1, 0], corners[i, 1, 1], triangles)):
                continue
            is_leg = True
            find_paths_from(i, paths)
        for m in range(len(lasts)):
            j = max(lasts[m], -1 - lasts[m])
            if least_after[m] >= best or before[k] + lengths[i, j] + after[m] >= best:
                continue
            if not (is_leg or sees_from(t, px, py, corners[i, 1, 0], corners[i, 1, 1], triangles)):
                break
            is_leg = True
            if not (lasts[m] >= 0 or sees_from(u, qx, qy, corners[j, 1, 0], corners[j, 1, 1], triangles)):
                least_after[m] = np.inf
                continue
            lasts[m] = j
            best = before[k] + lengths[i, j] + after[m]
            first, last = i, j
    return best, first, last


@kernel
def find_path(px: float, py: float, qx: float, qy: float, triangles: Triangulation, paths: CornerPaths) -> Floats:
    """Return the shortest path (m, 2), metres, without repeated points; empty if there is none."""
    length, first, last = find_bends(px, py, qx, qy, triangles, paths)
    if not 0.0 <= length < np.inf:
        return np.empty((0, 2))

    corners = paths[0]
    tolerance = triangles[4]
    n = 2
    bend = last
    while bend >= 0:
        n = n + 1
        bend = paths[3][first, bend]

    path = np.empty((n, 2))
    path[0, 0], path[0, 1] = px, py
    path[n - 1, 0], path[n - 1, 1] = qx, qy
    for k in range(n - 2, 0, -1):
        path[k, 0], path[k, 1] = corners[last, 1]
        last = paths[3][first, last]

    # Drop the bends that repeat the previous point.
    m = 1
    for k in range(1, n):
        if math.hypot(path[k, 0] - path[m - 1, 0], path[k, 1] - path[m - 1, 1]) > tolerance:
            path[m, 0], path[m, 1] = path[k, 0], path[k, 1]
            m += 1
    if m == 1 or path[m - 1, 0] != qx or path[m - 1, 1] != qy:  # the end is next to the last bend, or to the start
        m = max(m, 2)
        path[m - 1, 0], path[m - 1, 1] = qx, qy
    return path[:m]


@kernel
def reach_corners(px: float, py: float, triangles: Triangulation, paths: CornerPaths, within: float) -> Floats:
    """Lengths (r,) of the shortest paths from a free point that bend at each reflex vertex, metres. O(e log e).

    Lengths above ``within``, metres, may come out too great.
    """
    corners, numbers, _, _, _, starts, ends, spans, _ = paths
    bends, legs = find_legs(px, py, corners, numbers, triangles)
    length = np.empty(len(corners))
    before = np.empty(len(corners), np.int32)
    search_from(bends, legs, length, before, starts, ends, spans, within)
    return length


@kernel
def finish(
    px: float,
    py: float,
    places: Floats,
    in_view: Bools,
    starts: Ints,
    bends: Ints,
    legs: Floats,
    reached: Floats,
    triangles: Triangulation,
) -> Floats:
    """Return the lengths (n,) of the shortest paths from a free point to places whose legs are known, metres.

    ``reached`` has the lengths to all reflex vertices, and ``in_view`` (n,) says which places the point may see.
    O(v s + n t) for v places in view and the s triangles that a line of sight passes.
    """
    lengths = np.empty(len(places))
    for i in range(len(places)):
        if in_view[i] and points_see(px, py, places[i, 0], places[i, 1], triangles):
            lengths[i] = math.hypot(places[i, 0] - px, places[i, 1] - py)
            continue
        lengths[i] = np.inf
        for k in range(starts[i], starts[i + 1]):
            lengths[i] = min(lengths[i], reached[bends[k]] + legs[k])
    return lengths


@borrowing
@kernel
def _find_on_wall(x: float, y: float, walls: Floats) -> tuple[float, float]:
    """The point on a wall that is nearest to (x, y)."""
    nearest = x, y
    best = np.inf
    for i in range(walls.shape[0]):
        ax, ay = walls[i, 0, 0], walls[i, 0, 1]
        wx, wy = walls[i, 1, 0] - ax, walls[i, 1, 1] - ay
        if max(abs(x - ax) - abs(wx), abs(y - ay) - abs(wy)) > best:
            continue

        t = min(1.0, max(0.0, ((x - ax) * wx + (y - ay) * wy) / (wx * wx + wy * wy)))
        distance = math.hypot(ax + t * wx - x, ay + t * wy - y)
        if distance < best:
            best = distance
            nearest = ax + t * wx, ay + t * wy
    return nearest
