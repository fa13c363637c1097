"""Shortest paths in different homotopy classes, e.g. left of a pillar, right of it, and around the next one.

Two paths with the same ends are in one class if one can be deformed into the other without crossing a hole. From a
point inside each hole h a ray runs straight up (towards +y). The *word* of a path is the sequence of rays that it
crosses, h to the right and −h to the left. Two successive crossings of the same ray in opposite directions cancel. Two
paths have the same reduced word exactly if they are in one class: the rays cut the plane without its holes into a
simply connected piece, and crossings generate a free group.

The shortest path of a class is taut: its pieces are edges of the tangent visibility graph (`planning.paths.geodesic`).
So a best-first search over pairs of reflex vertex and word finds one path for each class, the shortest first. The
shortest path of any class bounds the remaining length from below.

S. Bhattacharya, M. Likhachev, V. Kumar, Topological constraints in search-based robot path planning, 2012,
doi:10.1007/s10514-012-9304-1. Words replace that paper's complex integrals, which do not distinguish all classes.
"""

from __future__ import annotations

import heapq
from collections.abc import Iterator
from typing import TypeAlias

import numpy as np
import shapely
from numpy.typing import ArrayLike

from planning.arrays import Floats
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap, reach_corners
from planning.paths.geodesic_table import GeodesicTable

HomotopyWord: TypeAlias = tuple[int, ...]


class TautPaths:
    """Shortest paths class by class.

    Args:
        geodesics: the shortest paths in the space where the robot's centre may be.

    Complexity: O(n) for n holes, besides the geodesics; O(d n) for each vertex of degree d that a search expands first.
    """

    def __init__(self, geodesics: GeodesicMap) -> None:
        self._geodesics = geodesics
        self._rays = _place_rays(geodesics.environment)
        self._corners: Floats = np.ascontiguousarray(geodesics.corners[:, 1])
        self._edges: dict[int, list[tuple[int, float, HomotopyWord]]] = {}

    def word(self, path: ArrayLike) -> HomotopyWord:
        """The reduced word of a path (m, 2), metres, m ≥ 1; holes count from 1. O(m n log n)."""
        points = np.asarray(path, dtype=np.float64).reshape(-1, 2)
        word: HomotopyWord = ()
        for crossed in _write_words(points[:-1], points[1:], self._rays):
            word = _append(word, crossed)
        return word

    def paths(
        self, p: ArrayLike, q: ArrayLike, count: int = 3, *, longest: float = 2.0, effort: int = 4000
    ) -> list[Floats]:
        """The shortest paths of up to ``count`` classes, shortest first; leaves out paths that cross themselves.

        Args:
            p: (2,) metres, map frame.
            q: (2,) metres.
            count: number of classes, at least 1.
            longest: leave out paths longer than this many times the shortest.
            effort: greatest number of vertices of the graph to expand, each counted once per class.

        Returns:
            One or more (m, 2) float arrays, metres, m ≥ 2, from p to q.

        Raises:
            NotInFreeSpace: p or q is no point of the space.

        Complexity: O(s d log s) for s expanded vertices of degree d, besides one geodesic.
        """
        start, end = (np.array(point, dtype=np.float64).reshape(2) for point in (p, q))
        shortest = self._geodesics.path(start, end)
        bound = longest * float(np.hypot(*np.diff(shortest, axis=0).T).sum()) + self._geodesics.environment.tolerance_m
        found = [shortest]
        known = {self.word(shortest)}
        for bends in self._search(start, end, bound, effort):
            if len(found) >= count:
                break
            path = _without_repeats(
                np.array([start, *self._corners[bends], end]), self._geodesics.environment.tolerance_m
            )
            word = self.word(path)
            # A path that circles a hole completely is useless.
            if word not in known and shapely.LineString(path).is_simple:
                known.add(word)
                found.append(path)
        return found

    def _search(self, start: Floats, end: Floats, bound: float, effort: int) -> Iterator[list[int]]:
        """The bends of the shortest path of each class, in order of length; skips paths without bends."""
        geodesics = self._geodesics
        starts, bends, lengths = GeodesicTable(geodesics, [start, end]).legs
        to_go = reach_corners(end[0], end[1], geodesics.environment.triangles, geodesics.paths, np.inf)
        finals = dict(zip(bends[starts[1] :].tolist(), lengths[starts[1] :].tolist(), strict=True))
        last_words = dict(
            zip(
                finals,
                _write_words(self._corners[list(finals)], np.broadcast_to(end, (len(finals), 2)), self._rays),
                strict=True,
            )
        )

        firsts = bends[: starts[1]]
        # An entry has a lower bound, the length covered, a vertex (-1: the end), a word, and the previous trail entry.
        queue: list[tuple[float, float, int, HomotopyWord, int]] = []
        words = _write_words(np.broadcast_to(start, (len(firsts), 2)), self._corners[firsts], self._rays)
        for i, covered, word in zip(firsts.tolist(), lengths[: starts[1]].tolist(), words, strict=True):
            heapq.heappush(queue, (covered + to_go[i], covered, i, word, -1))

        settled: set[tuple[int, HomotopyWord]] = set()
        trail: list[tuple[int, int]] = []  # vertex, and the entry from which it was reached
        while queue and len(trail) < effort:
            _, covered, i, word, came_from = heapq.heappop(queue)
            if (i, word) in settled:
                continue
            settled.add((i, word))
            if i < 0:
                yield list(reversed([*_trace(trail, came_from)]))
                continue

            trail.append((i, came_from))
            if i in finals and covered + finals[i] <= bound:
                total = covered + finals[i]
                heapq.heappush(queue, (total, total, -1, _append(word, last_words[i]), len(trail) - 1))
            for j, length, crossed in self._edges_from(i):
                further = covered + length
                if further + to_go[j] <= bound:
                    onward = _append(word, crossed)
                    if (j, onward) not in settled:
                        heapq.heappush(queue, (further + to_go[j], further, j, onward, len(trail) - 1))

    def _edges_from(self, i: int) -> list[tuple[int, float, HomotopyWord]]:
        """The tangent edges from a vertex: the other vertex, the length in metres, and the rays crossed."""
        if i not in self._edges:
            starts, tos, spans = self._geodesics.paths[5:8]
            own = slice(starts[i], starts[i + 1])
            here = np.broadcast_to(self._corners[i], (starts[i + 1] - starts[i], 2))
            words = _write_words(here, self._corners[tos[own]], self._rays)
            self._edges[i] = list(zip(tos[own].tolist(), spans[own].tolist(), words, strict=True))
        return self._edges[i]


def _trace(trail: list[tuple[int, int]], entry: int) -> Iterator[int]:
    while entry >= 0:
        vertex, entry = trail[entry]
        yield vertex


def _place_rays(environment: Environment) -> Floats:
    """Start of each hole's ray: (n, 2)."""
    points = [shapely.Polygon(hole).representative_point().coords[0] for hole in environment.holes]
    return np.array(points, dtype=np.float64).reshape(-1, 2)


def _write_words(froms: Floats, tos: Floats, rays: Floats) -> list[HomotopyWord]:
    """Rays that segments from (n, 2) to (n, 2) cross, in order.

    Points exactly above a ray's start count as right of it.
    """
    if len(rays) == 0:
        return [()] * len(froms)
    right_before = froms[:, :1] >= rays[:, 0]
    right_after = tos[:, :1] >= rays[:, 0]
    passes = right_before != right_after
    width = tos[:, :1] - froms[:, :1]
    share = np.divide(rays[:, 0] - froms[:, :1], width, out=np.zeros_like(passes, dtype=np.float64), where=passes)
    crosses = passes & (froms[:, 1:] + share * (tos[:, 1:] - froms[:, 1:]) > rays[:, 1])
    order = np.argsort(rays[:, 0], kind="stable")
    words: list[HomotopyWord] = [()] * len(froms)
    for n in np.flatnonzero(crosses.any(axis=1)):
        crossed = [int(ray) + 1 for ray in order[crosses[n, order]]]
        words[n] = tuple(crossed) if width[n, 0] > 0.0 else tuple(-ray for ray in reversed(crossed))
    return words


def _append(word: HomotopyWord, crossed: HomotopyWord) -> HomotopyWord:
    """The reduced word of a path and its continuation: opposite crossings at their junction cancel."""
    n = 0
    while n < min(len(word), len(crossed)) and word[len(word) - 1 - n] == -crossed[n]:
        n += 1
    return word[: len(word) - n] + crossed[n:]


def _without_repeats(path: Floats, tolerance: float) -> Floats:
    """The path without bends that repeat the previous point; both ends stay."""
    apart = np.hypot(*np.diff(path, axis=0).T) > tolerance
    kept = np.append(True, apart)
    kept[-1] = True
    if not apart[-1] and kept[:-1].sum() > 1:
        kept[np.flatnonzero(kept[:-1])[-1]] = False
    thinned: Floats = path[kept]
    return thinned
