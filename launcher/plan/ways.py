"""The paths of robots to placements, and their lengths, for each kind of movement."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Literal, TypeAlias

import numpy as np
from numpy.typing import ArrayLike, NDArray

from planning.placements.adjacency_path import AdjacencyPaths
from planning.placements.physical_weights import adjacency_path_weights, euclidean_weights, geodesic_weights

if TYPE_CHECKING:
    from planning.cells.decomposition import Cells
    from planning.placements.placement_graph import PlacementGraph
    from protocol.messages import Point

Polyline: TypeAlias = tuple["Point", ...]


class Ways:
    """Paths of robots to the placements of a graph.

    Args:
        robots: the robots' positions, metres.
        graph: the placements.
        movement: whether paths lead around walls, straight through walls, or through adjacent cells.
        cells: the cells that the placements stand for; needed for ``adjacency``.
        jump_penalty_m: for ``adjacency``: the cost of each jump from one cell to the next, in metres of path.
    """

    def __init__(
        self,
        robots: Sequence[Point],
        graph: PlacementGraph,
        movement: Literal["geodesic", "euclidean", "adjacency"],
        cells: Cells | None = None,
        jump_penalty_m: float = 0.0,
    ) -> None:
        self._robots = robots
        self._graph = graph
        self._movement = movement
        self._adjacency = None
        if movement == "adjacency" and cells is not None:
            self._adjacency = AdjacencyPaths(cells, graph.free, jump_penalty_m)

    def lengths(self) -> NDArray[np.float64]:
        """Lengths of all paths: (k, N) float, metres; inf if a robot cannot get there.

        A path through adjacent cells is measured from a fixed point in the robot's cell, the cell's *stop*. The robot's
        own position in that cell does not count (thesis §3.4.1).
        """
        if self._adjacency is not None:
            return adjacency_path_weights(self._adjacency, self._robots)[:, self._graph.cells]
        if self._movement == "euclidean":
            return euclidean_weights(self._robots, self._graph.positions)
        return geodesic_weights(self._graph.geodesics, self._robots, self._graph.positions)

    def line(self, robot: int, placement: int) -> Polyline:
        """The path of a robot to a placement that it can reach, both ends included."""
        start = self._robots[robot]
        end = self._graph.positions[placement]
        if self._adjacency is not None:
            before = int(self._adjacency.cells.locate([start])[0])
            path = self._adjacency.path(before, int(self._graph.cells[placement]))
            to_stop = self._graph.geodesics.path(start, path.points[0])
            return _line(np.concatenate([to_stop, path.points[1:]]))
        if self._movement == "euclidean":
            return _line([start, end])
        return _line(self._graph.geodesics.path(start, end))


def _line(points: ArrayLike) -> Polyline:
    return tuple((float(x), float(y)) for x, y in np.asarray(points))
