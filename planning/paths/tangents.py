"""Finds the tangent segments between the reflex vertices of a map, and the triangles that each vertex sees.

Sight is expanded from each vertex as in `planning.environment.expansion`, but only in directions from which a path can
bend at the vertex. So one expansion finds the vertex's tangent segments, and all triangles from which a leg may lead to
the vertex.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Floats, Int32s, Ints
from planning.environment.expansion import enter, find_doors, grow, grow_views
from planning.environment.triangulation import Triangulation
from planning.kernel import callee, kernel
from planning.paths.legs import Legs, is_tangent

_MOST_LISTED: Final = 200
"""Greatest number of vertices in a triangle's list. A triangle that more vertices may see gets no list, because
expanding sight from a point in it is then faster."""


@kernel
def find_tangents(corners: Floats, numbers: Int32s, triangles: Triangulation) -> tuple[Legs, Int32s]:
    """Return the tangent segments between reflex vertices, and the vertices that each triangle may see.

    Args:
        corners: (r, 3, 2) float, metres: each reflex vertex between its neighbours.
        numbers: (V,) int: which reflex vertex a vertex is, or -1.
        triangles: the map.

    Returns:
        The segments from each vertex, tangent at both ends, and the array ``possible`` of
        :data:`~planning.paths.corner_paths.CornerPaths`.

    Complexity: O(r s) for the s triangles that a vertex sees.
    """
    starts = np.zeros(len(corners) + 1, np.int64)
    ends = np.empty(256, np.int64)
    spans = np.empty(256)
    entries = np.empty(1024, np.int32)
    entries_of = np.zeros(len(corners) + 1, np.int64)
    latest = np.full(len(triangles[0]) // 3, -1, np.int32)
    n = m = 0

    for i in range(len(corners)):
        x, y = corners[i, 1]
        seen, passed = _look_past(i, corners, triangles, latest)
        for half_edge in seen:
            j = numbers[triangles[1][half_edge, 1]]
            if (
                (j >= 0 and j != i and (n == starts[i] or ends[n - 1] != j))
                and is_tangent(x, y, corners, j, triangles[4])
                and is_tangent(corners[j, 1, 0], corners[j, 1, 1], corners, i, triangles[4])
            ):
                if n == len(ends):
                    ends = grow(ends)
                    spans = grow(spans)
                ends[n], spans[n] = j, math.hypot(corners[j, 1, 0] - x, corners[j, 1, 1] - y)
                n += 1

        while m + len(passed) > len(entries):
            entries = grow(entries)
        for k in range(len(passed)):
            entries[m + k] = passed[k]
        m += len(passed)
        starts[i + 1] = n
        entries_of[i + 1] = m

    return (starts, ends[:n].copy(), spans[:n].copy()), _sort_by_triangle(entries, entries_of, len(latest))


@callee
def _look_past(i: int, corners: Floats, triangles: Triangulation, latest: Int32s) -> tuple[Ints, Int32s]:
    """Expand sight from reflex vertex i in the directions in which paths can bend around it, and perhaps some more.

    ``latest`` (t,) has the last vertex that has seen each triangle. Returns half-edges that start at visible vertices,
    which may repeat, and triangles.
    """
    ends = triangles[0]
    links = triangles[1]
    tolerance = triangles[4]
    seen = np.empty(128, np.int64)
    passed = np.empty(128, np.int32)
    edges = np.empty(64, np.int64)
    views = np.empty((64, 4))
    n = m = 0

    t, px, py = enter(corners[i, 1, 0], corners[i, 1, 1], triangles)
    for door in find_doors(t, px, py, triangles):
        if n == len(seen):
            seen = grow(seen)
        seen[n] = door if door >= 0 else -1 - door
        n += 1
        if door < 0:
            continue

        edge = door
        end = door + 1 if door % 3 < 2 else door - 2
        rx, ry = ends[door]
        lx, ly = ends[end]
        t = door // 3
        waiting = 0
        while True:
            # If no path bends along either border of the cone, none bends along a direction between them.
            twin = -1
            if is_tangent(rx, ry, corners, i, tolerance) or is_tangent(lx, ly, corners, i, tolerance):
                if latest[t] != i:
                    if m == len(passed):
                        passed = grow(passed)
                    passed[m] = t
                    latest[t] = i
                    m += 1
                twin = links[edge, 0]

            if twin < 0:
                if waiting == 0:
                    break
                waiting -= 1
                edge = edges[waiting]
                rx, ry = views[waiting, 0], views[waiting, 1]
                lx, ly = views[waiting, 2], views[waiting, 3]
                t = edge // 3
                continue

            t = twin // 3
            right = 3 * t + (twin + 1) % 3
            left = 3 * t + (twin + 2) % 3
            x, y = ends[left]
            if (x - px) * (ly - py) - (y - py) * (lx - px) < 0.0:  # the far corner is left of the cone
                edge = right
            elif (rx - px) * (y - py) - (ry - py) * (x - px) < 0.0:
                edge = left
            else:
                if n == len(seen):
                    seen = grow(seen)
                seen[n] = left
                n += 1
                if waiting == len(edges):
                    edges = grow(edges)
                    views = grow_views(views)
                edges[waiting] = left
                views[waiting, 0], views[waiting, 1] = x, y
                views[waiting, 2], views[waiting, 3] = lx, ly
                waiting += 1
                edge = right
                lx, ly = x, y
    return seen[:n], passed[:m]


@callee
def _sort_by_triangle(entries: Int32s, starts: Ints, number: int) -> Int32s:
    """Turn the list of triangles of each vertex into a list of vertices for each triangle.

    The triangles of vertex i are the entries ``starts[i]`` to ``starts[i + 1]``.
    """
    places = np.zeros(number + 1, np.int64)
    for k in range(starts[-1]):
        places[entries[k]] += 1
    end = len(places)
    for t in range(len(places)):
        places[t], end = end, end + (places[t] if places[t] <= _MOST_LISTED else 0)
    lists = np.empty(end, np.int32)
    for t in range(len(places)):
        lists[t] = places[t]
    for i in range(len(starts) - 1):
        for k in range(starts[i], starts[i + 1]):
            t = entries[k]
            if lists[t] < lists[t + 1]:
                lists[places[t]] = i
                places[t] += 1
    return lists
