"""The thesis' scheduling by a search on the grid of the coordination diagram, but with exact lines of sight.

The search of the coordination diagram's grid is complete (`planning.scheduling.diagram_search`): if it ends without a
result, no schedule exists on the grid. The grid grows exponentially with the number of robots. So this method suits a
few robots, and serves as a reference for methods that scale better.

A box is larger than the collision region in it. For two robots that follow each other along a corridor, the box is the
whole corridor, and the second robot waits until the first has left it. So paths are also cut into short pieces, whose
boxes are small.

If sight is required, paths are also cut at *critical points*, where a robot enters or leaves the sight of another that
stands at one of its limits (`planning.environment.visible_interval`). Two pieces see each other only if all of their
points do. Thesis §4.3.5 uses visibility cells for this (`planning.scheduling.hybrid_schedule`), which forbids more.

Thesis §4.3.2–4.3.3.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from itertools import combinations
from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats, Ints
from planning.environment import Environment
from planning.environment.visible_interval import visible_intervals
from planning.motion_plan import Schedule
from planning.scheduling.coordination_diagram import CoordinationDiagram, Pair, measure_path
from planning.scheduling.diagram_schedule import DiagramTeam, schedule_in
from planning.scheduling.no_schedule import NoSchedule
from planning.scheduling.pair_sight import mark_sight

LONGEST_PIECES_M: Final = (np.inf, 1.0)
"""Greatest lengths of pieces. They are tried in turn, until a schedule is found in which nobody has to wait. The
schedule that ends first is chosen."""

MOST_NODES: Final = 1_000_000
"""Greatest number of successors in the search for each length of pieces."""

_NO_LATER: Final = 1e-9
"""Tolerance for rounding, as a share of the time that the slowest robot needs."""


def grid_schedule(
    paths: Sequence[ArrayLike],
    radius_m: Floats,
    env: Environment | None = None,
    links: Collection[Pair] | None = None,
    *,
    joined: Collection[int] | None = None,
    members: Sequence[str],
    speed_m_s: Floats,
    unscheduled: Collection[int] = (),
    most_nodes: int = MOST_NODES,
) -> Schedule:
    """A schedule of k robots on given paths, by search on the grid of their coordination diagram.

    Args:
        paths: k arrays (m, 2) float, metres, map frame; a single point for a robot that stands.
        radius_m: (k,) float; a robot of radius 0 is in nobody's way.
        env: the map as drawn, through which robots see each other. None: sight does not matter.
        links: pairs of rows that must see each other throughout; empty: no connection is required. If a map is given,
            and both this and ``joined`` are None, the whole team must be one network, by any links.
        joined: rows that must be in one network throughout, through any others.
        members: k names.
        speed_m_s: (k,) float, positive and finite.
        unscheduled: rows of robots that may be anywhere on their paths at any time.
        most_nodes: limit of the search for each length of pieces; see
            `planning.scheduling.diagram_search.search_diagram`.

    Returns:
        A schedule that follows a clock, from 0 s on.

    Raises:
        NoSchedule: none exists on the grid (``proven``), or the search gave up.

    Complexity: exponential in k.
    """
    team = DiagramTeam(members, radius_m, speed_m_s, unscheduled)
    points = [np.array(path, dtype=np.float64).reshape(-1, 2) for path in paths]
    required, together = choose_demand(len(points), env is not None, links, joined)
    pairs = list(combinations(range(len(points)), 2)) if together else sorted(required)

    critical: list[Floats] = [np.zeros(0) for _ in points]
    if env is not None and pairs:
        bends = [measure_path(path) for path in points]
        coarse = CoordinationDiagram.of(points, radius_m, cuts_m=bends, anywhere=unscheduled)
        critical = _find_critical_points(coarse, env, pairs, bends)

    fastest = max(float(measure_path(path)[-1]) / speed for path, speed in zip(points, speed_m_s, strict=True))
    found: list[Schedule] = []
    refusals: list[NoSchedule] = []
    for longest_m in LONGEST_PIECES_M:
        cuts = [np.append(_divide(path, longest_m), at) for path, at in zip(points, critical, strict=True)]
        diagram = CoordinationDiagram.of(points, radius_m, cuts_m=cuts, anywhere=unscheduled)
        if env is not None and pairs:
            seen = {pair: _find_sight(diagram, env, pair) for pair in pairs}
            diagram = diagram.with_sight(seen, required, together)
        try:
            found.append(schedule_in(diagram, team, most_nodes))
        except NoSchedule as refusal:
            refusals.append(refusal)
        if found and found[-1].end_s <= fastest * (1.0 + _NO_LATER):
            break

    if not found:
        raise refusals[-1]
    return min(found, key=lambda schedule: schedule.end_s)


def choose_demand(
    robots: int, sight: bool, links: Collection[Pair] | None, joined: Collection[int] | None
) -> tuple[set[Pair], Collection[int]]:
    """The pairs i < j that must see each other, and the robots that must be in one network; see `grid_schedule`."""
    required = {(min(link), max(link)) for link in links or ()}
    if joined is None:
        joined = range(robots) if sight and links is None else ()
    return required, joined if len(joined) > 1 else ()


def _divide(path: Floats, longest_m: float) -> Floats:
    """The bends of a path, and cuts between them into equal pieces of at most ``longest_m``, in metres of path."""
    covered = measure_path(path)
    counts = np.maximum(np.ceil(np.diff(covered) / longest_m), 1.0).astype(np.int64)
    cuts = [np.linspace(a, b, n, endpoint=False) for a, b, n in zip(covered, covered[1:], counts, strict=False)]
    return np.concatenate([*cuts, covered[-1:]])


def _find_critical_points(
    diagram: CoordinationDiagram, env: Environment, pairs: Collection[Pair], bends: Sequence[Floats]
) -> list[Floats]:
    """Where each robot enters or leaves the sight of another that stands at a limit, metres of path."""
    found: list[list[float]] = [[] for _ in range(len(diagram))]
    for pair in pairs:
        for mover, watcher in (pair, pair[::-1]):
            posts = diagram.places(watcher, np.union1d(diagram.limits_m[watcher], bends[watcher]))
            path = diagram.paths[mover]
            for leg, (start, end) in enumerate(zip(bends[mover], bends[mover][1:], strict=False)):
                for post in posts:
                    shares = visible_intervals(env, path[leg : leg + 2], [post, post]).ravel()
                    found[mover] += [start + share * (end - start) for share in shares if 0.0 < share < 1.0]
    return [np.array(at) for at in found]


def _find_sight(diagram: CoordinationDiagram, env: Environment, pair: Pair) -> Bools:
    """Elements of two robots i < j that see each other throughout: (2 n_i − 1, 2 n_j − 1). All bends are limits."""
    (nodes_i, corners_i), (nodes_j, corners_j) = (_list_nodes(diagram, robot) for robot in pair)
    table = np.zeros((2 * len(nodes_i) - 1, 2 * len(nodes_j) - 1), dtype=np.uint8)
    mark_sight(nodes_i, corners_i, nodes_j, corners_j, env.triangles, table, 1)
    for axis, robot in enumerate(pair):
        if len(diagram.limits_m[robot]) == 1:
            table = np.minimum.reduce(table, axis=axis, keepdims=True)
    return table.astype(np.bool_)


def _list_nodes(diagram: CoordinationDiagram, robot: int) -> tuple[Floats, Ints]:
    """Places of a robot's limits (n, 2), metres, and which of them are bends or ends.

    A robot that may be anywhere has one limit; its nodes are all bends of its path.
    """
    limits = diagram.limits_m[robot]
    bends = measure_path(diagram.paths[robot])
    nodes = limits if len(limits) > 1 or bends[-1] == 0.0 else bends
    return diagram.places(robot, nodes), np.unique(np.searchsorted(0.5 * (nodes[1:] + nodes[:-1]), bends))
