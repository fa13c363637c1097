"""The thesis' hybrid scheduling: geodesics cut at cell borders, boxes for collisions, cells for sight.

Each path is cut at its bends and wherever it leaves a cell. A piece lies in one cell, or along the border of two. Two
pieces see each other if they lie in, or border on, mutually visible cells (thesis §4.3.5). This condition is sufficient
for sight but far from necessary, as mutual visibility requires all points of both cells to see each other. So the
method keeps chains that hold from cell to cell. If the topology must change on the way, no schedule with required links
exists.

This problem does not arise if any links may connect the team. Then the cells that the team occupies must be connected
in the mutual visibility graph at every instant. For adjacency paths, this is the visibility chain of §4.3.4.

Collisions are modelled by boxes, for geodesics and for adjacency paths. Each box covers a pair of single pieces, and so
is smaller than the box of two whole segments.

Thesis §4.3.4–4.3.5, and §4.3.3 for the search.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from itertools import combinations

import numpy as np
from numpy.typing import ArrayLike
from scipy.sparse import csr_array

from planning.arrays import Bools, Floats, Ints
from planning.cells.decomposition import Cells
from planning.motion_plan import Schedule, read_points
from planning.placements.adjacency_path import AdjacencyPath
from planning.scheduling.coordination_diagram import (
    CoordinationDiagram,
    Pair,
    measure_path,
    place_on_path,
    spread_pieces,
)
from planning.scheduling.diagram_schedule import DiagramTeam, schedule_in
from planning.scheduling.grid_schedule import MOST_NODES, choose_demand

_ASIDE = 0.5
"""Distance from a piece at which its cells are looked up on both sides, as a share of the tolerance."""


def hybrid_schedule(
    paths: Sequence[ArrayLike],
    radius_m: ArrayLike,
    cells: Cells,
    seen: csr_array,
    links: Collection[Pair] | None = None,
    *,
    joined: Collection[int] | None = None,
    members: Sequence[str],
    speed_m_s: ArrayLike = 1.0,
    unscheduled: Collection[int] = (),
    most_nodes: int = MOST_NODES,
) -> Schedule:
    """A schedule of k robots whose links hold from cell to cell.

    Args:
        paths: k arrays (m, 2) float, metres, map frame, in the free space that the cells cover.
        radius_m: the radii of the discs, one or (k,); a robot of radius 0 blocks nobody.
        cells: the cells of the map as drawn.
        seen: (N, N) bool, see `planning.cells.mutual_visibility.mutual_visibility`.
        links: pairs of rows that must see each other throughout: the deployment's topology. If both this and ``joined``
            are None, the whole team must be one network, by any links.
        joined: rows that must be in one network throughout, over any others.
        members: k names.
        speed_m_s: the greatest speeds, one or (k,), positive and finite.
        unscheduled: rows of robots that may be anywhere on their paths at any time.
        most_nodes: the limit of the search, see `planning.scheduling.diagram_search.search_diagram`.

    Returns:
        A schedule that follows a clock, from 0 s on.

    Raises:
        NoSchedule: none exists on the grid of boxes and cells (``proven``), or the search was given up.

    Complexity: O(k m C) for C corners of cells to cut the paths; the search is exponential in k.
    """
    points = [read_points(path) for path in paths]
    radii, speeds = (np.array(np.broadcast_to(value, len(points)), dtype=float) for value in (radius_m, speed_m_s))
    required, together = choose_demand(len(points), True, links, joined)
    pairs = list(combinations(range(len(points)), 2)) if together else sorted(required)

    cuts = [cut_at_cells(path, cells) for path in points]
    diagram = CoordinationDiagram.of(points, radii, cuts_m=cuts, anywhere=unscheduled)
    occupied = [
        _find_cells(path, cut if robot in unscheduled else limits, cells)
        for robot, (path, cut, limits) in enumerate(zip(points, cuts, diagram.limits_m, strict=True))
    ]

    sight = {}
    for i, j in pairs:
        visible = _find_visible(occupied[i], occupied[j], seen)
        for axis, robot in enumerate((i, j)):
            if robot in unscheduled:
                visible = np.logical_and.reduce(visible, axis=axis, keepdims=True)
        sight[i, j] = ~spread_pieces(~visible, len(diagram.limits_m[i]), len(diagram.limits_m[j]))
    return schedule_in(
        diagram.with_sight(sight, required, together), DiagramTeam(members, radii, speeds, unscheduled), most_nodes
    )


def adjacency_schedule(
    paths: Sequence[AdjacencyPath],
    radius_m: ArrayLike,
    cells: Cells,
    seen: csr_array,
    links: Collection[Pair] | None = None,
    *,
    joined: Collection[int] | None = None,
    members: Sequence[str],
    speed_m_s: ArrayLike = 1.0,
    unscheduled: Collection[int] = (),
    most_nodes: int = MOST_NODES,
) -> Schedule:
    """A schedule of k robots along adjacency paths: from cell to cell, under visibility-chain connectivity.

    A robot sees what its cell sees, wherever it is in the cell. So the coordinates of the diagram are the cells of each
    path (thesis §4.3.4). Robots drive along the polylines of the paths, and keep apart on them.

    Args:
        paths: k adjacency paths through these cells.
        radius_m: the radii of the discs, one or (k,); at most the radii for which the paths were planned.
        cells: the cells of the map as drawn.
        seen: (N, N) bool, the mutual visibility graph.
        links: pairs of rows, see `hybrid_schedule`. If both this and ``joined`` are None, the robots' cells must be
            connected in the mutual visibility graph.
        joined: rows that must be in one network throughout, over any others.
        members: k names.
        speed_m_s: the greatest speeds, one or (k,), positive and finite.
        unscheduled: rows of robots that may be anywhere on their paths at any time.
        most_nodes: the limit of the search.

    Raises:
        NoSchedule: none exists on the grid of boxes and cells (``proven``), or the search was given up.
    """
    lines = [path.points for path in paths]
    return hybrid_schedule(
        lines,
        radius_m,
        cells,
        seen,
        links,
        joined=joined,
        members=members,
        speed_m_s=speed_m_s,
        unscheduled=unscheduled,
        most_nodes=most_nodes,
    )


def cut_at_cells(path: ArrayLike, cells: Cells) -> Floats:
    """Where a path bends or leaves a cell, including its ends: metres of path, rising.

    Args:
        path: (m, 2) float, metres, map frame.
        cells: the cells, with C corners in all.

    Complexity: O(m C).
    """
    points = np.array(path, dtype=np.float64).reshape(-1, 2)
    covered = measure_path(points)
    after = np.arange(1, len(cells.corners) + 1)
    after[cells.starts[1:] - 1] = cells.starts[:-1]
    near = cells.environment.tolerance_m
    cuts = [covered]
    for start, end, base in zip(points, points[1:], covered, strict=False):
        length = float(np.hypot(*(end - start)))
        if length > near:
            along = (end - start) / length
            offset = cells.corners - start
            ahead = offset @ along
            aside = along[0] * offset[:, 1] - along[1] * offset[:, 0]
            crossed = np.flatnonzero((aside > near) & (aside[after] < -near))
            share = aside[crossed] / (aside[crossed] - aside[after[crossed]])
            reached = ahead[crossed] + share * (ahead[after[crossed]] - ahead[crossed])
            # The corners of borders that run along the piece, or end at it.
            at = np.concatenate([reached, ahead[np.abs(aside) <= near]])
            cuts.append(base + np.unique(at[(at > 0.0) & (at < length)]))
    return np.unique(np.concatenate(cuts))


def _find_cells(path: Floats, limits: Floats, cells: Cells) -> Ints:
    """The cells in which each piece between limits (n,) lies, or on which it borders: (n − 1, 8), with repetitions.

    For a robot that stands, which has a single limit, the cells of its place: (1, 8).
    """
    middles = place_on_path(path, 0.5 * (limits[1:] + limits[:-1]) if len(limits) > 1 else limits)
    angles = np.arange(8) * (np.pi / 4.0)
    around = _ASIDE * cells.environment.tolerance_m * np.stack([np.cos(angles), np.sin(angles)], axis=1)
    return cells.locate((middles[:, None] + around).reshape(-1, 2)).reshape(-1, 8)


def _find_visible(occupied_i: Ints, occupied_j: Ints, seen: csr_array) -> Bools:
    """Which pieces, given by their cells (n_i, c) and (n_j, c), have two mutually visible cells: (n_i, n_j)."""
    rows, row = np.unique(occupied_i, return_inverse=True)
    columns, column = np.unique(occupied_j, return_inverse=True)
    dense = seen[rows][:, columns].toarray()
    dense[rows < 0] = False
    dense[:, columns < 0] = False
    row = row.reshape(occupied_i.shape)
    column = column.reshape(occupied_j.shape)
    visible: Bools = np.logical_or.reduce(dense[row[:, None, :, None], column[None, :, None, :]], axis=(2, 3))
    return visible
