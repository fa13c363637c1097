"""A roadmap for whole teams: places, straight moves between them, and the places that see each move.

A *move* takes one robot along an edge while all others stand at places. A standing robot sees the mover throughout if
no wall enters the triangle of its place and the edge. This is computed once for each place and edge.

There are three kinds of places. The first are placements. The second are the *mitres* of corners. A mitre is the point
where the two walls of a corner would meet if they were grown by the robot's radius. A robot there sees along both
walls. The third are added by a task: starts, goals, and a ring around each disc that may be in the way. Two places that
see each other in the robots' free space are joined unless a third place w is almost on the way,

    |u w|² + |w v|² < 0.6 |u v|².

So robots stop where others can take over, and the graph stays sparse. (With 1 instead of 0.6 it would be the Gabriel
graph of mutually visible places, which contains a shortest tree.)

Gabriel, Sokal, A new statistical approach to geographic variation analysis, 1969, doi:10.2307/2412323.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

import numpy as np
from scipy.sparse import csr_array
from scipy.sparse.csgraph import dijkstra

from planning.arrays import Bools, Floats, Int8s, Ints
from planning.environment import Environment
from planning.environment.line_of_sight import points_see
from planning.environment.triangulation import Triangulation
from planning.kernel import borrowing, callee, kernel
from planning.links.link_model import LinkModel
from planning.scheduling.pair_sight import mark_sight

_NEIGHBOURS: Final = 24
"""Number of nearest visible places to which each place may be joined."""

_WIDEST_TURN: Final = math.radians(100.0)
"""Greatest turn of a corner with a single mitre."""

_RING: Final = 6
"""Number of places around a disc."""

_LOOSE: Final = 1.001
"""Distance of places from walls and discs, as a multiple of the necessary one."""

_ASIDE: Final = 0.6
"""A place w prevents the edge from u to v if |u w|² + |w v|² is less than this share of |u v|²."""


@dataclass(frozen=True, slots=True, eq=False)
class TeamRoadmap:
    """N places and E edges.

    Attributes:
        links: says which positions are linked.
        places: (N, 2) float, metres, map frame.
        visible: (N, N) bool: which places are linked.
        edges: (E, 2) int: the ends of each edge, the lower one first.
        starts: (N + 1,) int: the edges at place i are ``at[starts[i]:starts[i + 1]]``.
        at: (2 E,) int: the edges at each place, one place after the other.
        watched: (E, N) int8: whether a place sees an edge throughout; -1 if not computed yet.
    """

    links: LinkModel
    places: Floats
    visible: Bools
    edges: Ints
    starts: Ints
    at: Ints
    watched: Int8s

    def lengths_to(self, places: Sequence[int]) -> Floats:
        """Lengths of the shortest paths to some places: (m, N) float, metres, inf if there is none. O(m E log N)."""
        spans = np.hypot(*(self.places[self.edges[:, 0]] - self.places[self.edges[:, 1]]).T)
        n = len(self.places)
        graph = csr_array((spans, (self.edges[:, 0], self.edges[:, 1])), shape=(n, n))
        found: Floats = dijkstra(graph, directed=False, indices=list(places))
        return found

    def watch_path(self, path: Floats) -> tuple[Bools, Bools]:
        """Which places (N,) and which edges (E,) see all of a path (m, 2), metres, throughout. O((N + E) m w)."""
        by_place, by_edge = _watch_path(self.places, self.edges, path, self.links.sight.triangles)
        if self.links.is_limited:
            by_place &= self.links.carries(self.places[:, None], path).all(axis=1)
            by_edge &= by_place[self.edges].all(axis=1)
        return by_place, by_edge


def make_roadmap(links: LinkModel, free: Environment, places: Floats) -> TeamRoadmap:
    """Make a roadmap by joining places.

    Args:
        links: the link model.
        free: where the robots' centres can be.
        places: (N, 2) float, metres; places outside of ``free`` have no edges.

    Complexity: O(N² + N v s) for v places in view and the s triangles that a line of sight passes.
    """
    return _build(links, free, places, links.matrix(places), np.zeros((0, 2), dtype=np.int64), 0)


def extend_roadmap(roadmap: TeamRoadmap, free: Environment, places: Floats) -> TeamRoadmap:
    """A roadmap with additional places (n, 2), numbered after the present ones; keeps all cached results.

    O(n (N + v s)) for v places in view and the s triangles that a line of sight passes.
    """
    links = roadmap.links
    known = len(roadmap.places)
    every = np.concatenate([roadmap.places, places])
    visible = np.empty((len(every), len(every)), dtype=np.bool_)
    visible[:known, :known] = roadmap.visible
    visible[known:] = links.between(places, every)
    visible[:, known:] = visible[known:].T
    extended = _build(links, free, every, visible, roadmap.edges, known)
    extended.watched[: len(roadmap.edges), :known] = roadmap.watched
    return extended


def see_throughout(links: LinkModel, path: Floats, other: Floats) -> bool:
    """Whether every point of a path (m, 2), metres, is linked with every point of another (n, 2). O(m n w)."""
    table = np.zeros((2 * len(path) - 1, 2 * len(other) - 1), dtype=np.uint8)
    mark_sight(path, np.arange(len(path)), other, np.arange(len(other)), links.sight.triangles, table, 1)
    return bool(table.all() and (not links.is_limited or links.carries(path[:, None], other).all()))


def find_mitres(environment: Environment, free: Environment, radius_m: float) -> Floats:
    """Places (n, 2), metres, at the map's reflex vertices, from which a robot can drive along both walls.

    A corner that turns by up to 100° gets one place. A sharper corner gets two places, which share the turn. Places
    without room for the robot are left out. O(r w) for r reflex vertices.
    """
    vertices = environment.vertices
    after = environment.walls[:, 1]
    before = np.empty_like(vertices)
    before[environment.successors] = vertices
    found = []
    for corner in np.flatnonzero(environment.is_reflex):
        into = vertices[corner] - before[corner]
        out = after[corner] - vertices[corner]
        turn = math.atan2(out[0] * into[1] - out[1] * into[0], into @ out)
        step = turn / math.ceil(turn / _WIDEST_TURN)
        # The normal of the previous wall, on its free side, turns clockwise to that of the next wall.
        first = math.atan2(into[0], -into[1])
        for angle in np.arange(first - 0.5 * step, first - turn, -step):
            reach = radius_m * _LOOSE / math.cos(0.5 * step)
            found.append(vertices[corner] + reach * np.array([math.cos(angle), math.sin(angle)]))
    mitres = np.array(found, dtype=np.float64).reshape(-1, 2)
    return mitres[free.contains(mitres)]


def ring(place: Floats, separation_m: float, free: Environment) -> Floats:
    """Places (n, 2) in ``free`` around a disc, such that straight moves between neighbours keep the separation."""
    angles = np.arange(_RING) * 2.0 * np.pi / _RING
    reach = separation_m * _LOOSE / math.cos(math.pi / _RING)
    around: Floats = place + reach * np.column_stack([np.cos(angles), np.sin(angles)])
    return around[free.contains(around)]


def _build(
    links: LinkModel, free: Environment, places: Floats, visible: Bools, known_edges: Ints, known: int
) -> TeamRoadmap:
    added = _join_places(places, visible, free.contains(places), known, free.triangles)
    edges = np.concatenate([known_edges, added])
    both = np.concatenate([edges[:, 0], edges[:, 1]])
    order = np.argsort(both, kind="stable")
    starts = np.searchsorted(both[order], np.arange(len(places) + 1))
    watched = np.full((len(edges), len(places)), -1, dtype=np.int8)
    return TeamRoadmap(links, places, visible, edges, starts, order % max(len(edges), 1), watched)


@kernel
def _join_places(places: Floats, visible: Bools, inside: Bools, known: int, triangles: Triangulation) -> Ints:
    """The edges (e, 2) with at least one end beyond the first ``known`` places."""
    n = places.shape[0]
    reach = np.zeros((n, n), np.bool_)
    squares = np.empty(n)
    others = np.empty(n, np.int64)

    # Find the nearest places to which a robot can drive straight from each new place.
    for u in range(known, n):
        if not inside[u]:
            continue
        m = 0
        for v in range(n):
            if visible[u, v] and inside[v] and u != v:
                dx, dy = places[v, 0] - places[u, 0], places[v, 1] - places[u, 1]
                squares[m] = dx * dx + dy * dy
                others[m] = v
                m += 1

        count = 0
        for k in np.argsort(squares[:m], kind="mergesort"):  # equally far places keep their order
            if count == _NEIGHBOURS:
                break
            v = others[k]
            if not reach[u, v]:
                reach[u, v] = reach[v, u] = points_see(
                    places[u, 0], places[u, 1], places[v, 0], places[v, 1], triangles
                )
            count += reach[u, v]

    # Keep the edges that have no third place almost on the way.
    edges = np.empty(((n - known) * n, 2), np.int64)
    count = 0
    for v in range(known, n):
        m = 0
        for w in range(n):
            if reach[v, w]:
                others[m] = w
                m += 1
        for u in others[:m]:
            if u >= v:
                break
            dx, dy = places[v, 0] - places[u, 0], places[v, 1] - places[u, 1]
            limit = _ASIDE * (dx * dx + dy * dy)
            between = False
            for w in others[:m]:
                if reach[u, w]:
                    ax, ay = places[w, 0] - places[u, 0], places[w, 1] - places[u, 1]
                    bx, by = places[w, 0] - places[v, 0], places[w, 1] - places[v, 1]
                    if ax * ax + ay * ay + bx * bx + by * by < limit:
                        between = True
                        break
            if not between:
                edges[count, 0], edges[count, 1] = u, v
                count += 1
    return edges[:count].copy()


@borrowing
@kernel
def watches(
    edge: int,
    place: int,
    places: Floats,
    visible: Bools,
    edges: Ints,
    vertices: Floats,
    tolerance: float,
    watched: Int8s,
) -> bool:
    """Whether a place sees an edge throughout; cached in ``watched``. O(1), but O(w) the first time.

    The ends of the edge see each other. So the triangle of edge and place is free if both ends see the place, and no
    vertex of a wall lies deeper in the triangle than the tolerance.
    """
    if watched[edge, place] < 0:
        u, v = edges[edge, 0], edges[edge, 1]
        free = bool(visible[u, place] and visible[v, place])
        if free and place not in (u, v):
            free = not _holds_vertex(places[place], places[u], places[v], vertices, tolerance)
        watched[edge, place] = 1 if free else 0
    return bool(watched[edge, place] == 1)


@callee
def _holds_vertex(a: Floats, b: Floats, c: Floats, vertices: Floats, tolerance: float) -> bool:
    """Whether one of ``vertices`` (w, 2) lies in a triangle deeper than the tolerance."""
    turn = (b[0] - a[0]) * (c[1] - a[1]) - (b[1] - a[1]) * (c[0] - a[0])
    if turn < 0.0:
        b, c = c, b
    ab = np.hypot(b[0] - a[0], b[1] - a[1])
    bc = np.hypot(c[0] - b[0], c[1] - b[1])
    ca = np.hypot(a[0] - c[0], a[1] - c[1])
    for k in range(vertices.shape[0]):
        x, y = vertices[k, 0], vertices[k, 1]
        if (
            (b[0] - a[0]) * (y - a[1]) - (b[1] - a[1]) * (x - a[0]) > tolerance * ab
            and (c[0] - b[0]) * (y - b[1]) - (c[1] - b[1]) * (x - b[0]) > tolerance * bc
            and (a[0] - c[0]) * (y - c[1]) - (a[1] - c[1]) * (x - c[0]) > tolerance * ca
        ):
            return True
    return False


@kernel
def _watch_path(places: Floats, edges: Ints, path: Floats, triangles: Triangulation) -> tuple[Bools, Bools]:
    corners = np.arange(path.shape[0])
    size = 2 * path.shape[0] - 1
    by_place = np.ones(places.shape[0], np.bool_)
    by_edge = np.ones(edges.shape[0], np.bool_)
    for i in range(places.shape[0]):
        table = np.zeros((1, size), np.uint8)
        mark_sight(places[i : i + 1], corners[:1], path, corners, triangles, table, 1)
        for e in range(size):
            by_place[i] = by_place[i] and table[0, e] == 1

    ends = np.empty((2, 2))
    for i in range(edges.shape[0]):
        by_edge[i] = by_place[edges[i, 0]] and by_place[edges[i, 1]]
        if by_edge[i]:
            ends[0], ends[1] = places[edges[i, 0]], places[edges[i, 1]]
            table = np.zeros((3, size), np.uint8)
            mark_sight(ends, np.arange(2), path, corners, triangles, table, 1)
            for e in range(size):
                by_edge[i] = by_edge[i] and table[1, e] == 1
    return by_place, by_edge
