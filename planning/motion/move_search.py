"""Searches over whole deployments, moving one robot at a time, and never disconnects the team or lets robots touch.

Here, a deployment is the place of each robot on a `planning.motion.team_roadmap`. A move takes one robot along one
edge. A move is allowed under two conditions. First, the mover's disc must keep clear of all others on the way. Second,
the required members must stay joined. For this, a link of the mover counts only if it holds on the whole edge. So a
robot may move if it is no articulation point of the network. An articulation point may move if it stays in sight of all
components that it joins.

The search is best first, by the distance covered plus, with more weight, the remaining distances. It ends at the goals,
or after a given number of deployments. In that case it returns the deployment that is nearest to the goals. Moves are
reversible, so a bad move only costs time.

E. Stump, N. Michael, V. Kumar, V. Isler, Visibility-based deployment of robot formations for communication maintenance,
2011, doi:10.1109/ICRA.2011.5980179, for searching deployments; the rule on articulation points is folklore.
"""

from __future__ import annotations

import heapq
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Int8s, Ints
from planning.kernel import borrowing, callee, kernel
from planning.links.link_model import LinkModel
from planning.motion.team_roadmap import TeamRoadmap, see_throughout, watches
from planning.scheduling.step_rules import is_joined

GREED: Final = 3.0
"""Weight of a remaining metre, relative to a covered one."""

ASIDE: Final = 0.25
"""Weight of a remaining metre for a robot that only steps aside and returns."""


@dataclass(frozen=True, slots=True, eq=False)
class Crew:
    """The members on the roadmap, and the connection that they must keep.

    Attributes:
        at: (k,) int: start of each member, as a place on the roadmap; movers come first.
        radii_m: (k,) float, metres; 0 for one without a body.
        joined: members, by number, that must be in one component, through any others. The members on ``paths`` have the
            numbers from k on. With fewer than two members, no connection is required.
        paths: the paths of members that may be anywhere on them at any time, each (m, 2) float, metres. These members
            have no bodies.
    """

    at: Ints
    radii_m: Floats
    joined: Sequence[int]
    paths: Sequence[Floats] = ()


@dataclass(frozen=True, slots=True, eq=False)
class FoundMoves:
    """The result of a search.

    Attributes:
        places: (n + 1, m) int: places of the m movers before each move, and after the last one.
        complete: whether all movers end at their goals.
    """

    places: Ints
    complete: bool


def search_moves(roadmap: TeamRoadmap, crew: Crew, goals: Ints, effort: int, greed: float = GREED) -> FoundMoves:
    """Find moves that bring robots to their goals.

    Args:
        roadmap: the places.
        crew: the members and their places.
        goals: (m,) int, m ≤ k: goals of the first m members. The others stand.
        effort: greatest number of deployments to expand.
        greed: see :data:`GREED`; 1 finds a shortest plan on the roadmap if the effort is enough.

    Complexity: O(effort · (m d k + log)) for d edges at a place.
    """
    m = len(goals)
    to_go = roadmap.lengths_to(goals.tolist())
    starts = crew.at[:m]
    # A member that cannot reach its goal at all may be anywhere.
    to_go[np.isinf(to_go[np.arange(m), starts])] = 0.0
    to_go[goals == starts] *= ASIDE

    watched = [roadmap.watch_path(path) for path in crew.paths]
    path_sees = np.array([by_place for by_place, _ in watched], dtype=np.bool_).reshape(-1, len(roadmap.places))
    path_watches = np.array([by_edge for _, by_edge in watched], dtype=np.bool_).reshape(-1, len(roadmap.edges))
    needed = sum(1 << i for i in crew.joined) if len(crew.joined) > 1 else 0

    environment = roadmap.links.sight
    states, best = _search(
        np.asarray(crew.at, dtype=np.int64),
        to_go,
        crew.radii_m,
        needed,
        _link_paths(roadmap.links, crew.paths),
        path_sees,
        path_watches,
        roadmap.places,
        roadmap.visible,
        roadmap.edges,
        roadmap.starts,
        roadmap.at,
        roadmap.watched,
        environment.vertices,
        environment.tolerance_m,
        greed,
        effort,
    )

    trail = []
    while best >= 0:
        trail.append(states[best, :m])
        best = states[best, m]
    places = np.array(trail[::-1], dtype=np.int64)
    return FoundMoves(places, bool(np.array_equal(places[-1], goals)))


def _link_paths(model: LinkModel, paths: Sequence[Floats]) -> Bools:
    """Which members on free paths see each other wherever they are: (p, p) bool."""
    links = [see_throughout(model, one, other) for one in paths for other in paths]
    return np.array(links, dtype=np.bool_).reshape(len(paths), len(paths))


@borrowing
@callee
def _find_slot(state: Ints, known: Ints, slots: Ints) -> int:
    """Slot of a deployment, or a free slot for it, in a hash table of rows of ``known``, -1 if empty."""
    key = np.uint64(0)
    for place in state:
        key = (key ^ np.uint64(place + 1)) * np.uint64(0x9E3779B97F4A7C15)
        key ^= key >> np.uint64(32)
    mask = slots.shape[0] - 1
    slot = int(np.int64(key & np.uint64(mask)))
    while slots[slot] >= 0:
        row = known[slots[slot]]
        same = True
        for i in range(state.shape[0]):
            if row[i] != state[i]:
                same = False
                break
        if same:
            return slot
        slot = (slot + 1) & mask
    return slot


@borrowing
@callee
def _keeps_clear(mover: int, u: Floats, v: Floats, at: Ints, radii: Floats, places: Floats, tolerance: float) -> bool:
    """Whether a mover's disc touches no other on the way from u to v."""
    if radii[mover] == 0.0:
        return True
    wx, wy = v[0] - u[0], v[1] - u[1]
    squared = wx * wx + wy * wy
    for j in range(at.shape[0]):
        if j == mover or radii[j] == 0.0:
            continue
        dx, dy = places[at[j], 0] - u[0], places[at[j], 1] - u[1]
        share = min(1.0, max(0.0, (dx * wx + dy * wy) / squared)) if squared > 0.0 else 0.0
        dx, dy = dx - share * wx, dy - share * wy
        apart = radii[mover] + radii[j] - tolerance
        if dx * dx + dy * dy < apart * apart:
            return False
    return True


@callee
def _look_around(at: Ints, visible: Bools, path_sees: Bools, path_links: Bools, adjacent: Ints) -> None:
    """Write the members that each member sees, as bits, while all robots stand at their places."""
    k = at.shape[0]
    p = path_sees.shape[0]
    adjacent[:] = 0
    for i in range(k + p):
        for j in range(i):
            if i < k:
                sees = visible[at[i], at[j]]
            elif j < k:
                sees = path_sees[i - k, at[j]]
            else:
                sees = path_links[i - k, j - k]
            if sees:
                adjacent[i] |= 1 << j
                adjacent[j] |= 1 << i


@borrowing
@callee
def _stays_joined(mover: int, seen: int, needed: int, adjacent: Ints, trial: Ints) -> bool:
    """Whether the required members are joined while the mover sees only the members ``seen``."""
    if needed == 0 or seen == adjacent[mover]:
        return True
    for j in range(adjacent.shape[0]):
        trial[j] = adjacent[j] & ~(1 << mover) | ((seen >> j & 1) << mover)
    trial[mover] = seen
    return is_joined(trial, needed)


@kernel
def _search(
    start: Ints,
    to_go: Floats,
    radii: Floats,
    needed: int,
    path_links: Bools,
    path_sees: Bools,
    path_watches: Bools,
    places: Floats,
    visible: Bools,
    edges: Ints,
    starts: Ints,
    edges_at: Ints,
    watched: Int8s,
    vertices: Floats,
    tolerance: float,
    greed: float,
    effort: int,
) -> tuple[Ints, int]:
    """Return the visited deployments (n, m + 1), each ending with its predecessor's row, and the best row."""
    k = start.shape[0]
    m = to_go.shape[0]
    size = 1 << 12
    known = np.empty((size, m + 1), np.int64)
    slots = np.full(4 * size, -1, np.int64)
    at = start.copy()
    state = start[:m].copy()
    adjacent = np.zeros(k + path_sees.shape[0], np.int64)
    trial = np.zeros(k + path_sees.shape[0], np.int64)

    known[0, :m] = state
    known[0, m] = -1
    slots[_find_slot(state, known, slots)] = 0
    count = 1
    expanded = 0
    best = 0
    least = _sum_to_go(state, to_go)
    # Of two equally promising deployments, take the one found last.
    queue = [(greed * least, 0, 0.0)]

    while len(queue) > 0 and expanded < effort and least > 0.0:
        _, minus_row, covered = heapq.heappop(queue)
        row = -minus_row
        expanded += 1
        for i in range(m):
            at[i] = state[i] = known[row, i]
        _look_around(at, visible, path_sees, path_links, adjacent)

        for i in range(m):
            u = at[i]
            for e in edges_at[starts[u] : starts[u + 1]]:
                v = edges[e, 0] + edges[e, 1] - u
                state[i] = v
                slot = _find_slot(state, known, slots)
                if slots[slot] >= 0 or not _keeps_clear(i, places[u], places[v], at, radii, places, tolerance):
                    continue

                if needed != 0:
                    seen = 0
                    for j in range(k):
                        if j != i and watches(e, at[j], places, visible, edges, vertices, tolerance, watched):
                            seen |= 1 << j
                    for p in range(path_watches.shape[0]):
                        if path_watches[p, e]:
                            seen |= 1 << (k + p)
                    if not _stays_joined(i, seen, needed, adjacent, trial):
                        continue

                # Double the hash table when it is full.
                if count == size:
                    size *= 2
                    wider = np.empty((size, m + 1), np.int64)
                    wider[:count] = known
                    known = wider
                    slots = np.full(4 * size, -1, np.int64)
                    for other in range(count):
                        slots[_find_slot(known[other, :m], known, slots)] = other
                    slot = _find_slot(state, known, slots)

                known[count, :m] = state
                known[count, m] = row
                slots[slot] = count
                further = covered + np.hypot(places[v, 0] - places[u, 0], places[v, 1] - places[u, 1])
                left = _sum_to_go(state, to_go)
                if left < least:
                    best, least = count, left
                heapq.heappush(queue, (further + greed * left, -count, further))
                count += 1
            state[i] = u
    return known[:count], best


@borrowing
@callee
def _sum_to_go(state: Ints, to_go: Floats) -> float:
    left = 0.0
    for i in range(state.shape[0]):
        left += to_go[i, state[i]]
    return left
