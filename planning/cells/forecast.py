"""Forecasts the cost of a map: number of cells, and time and memory for their mutual visibility.

The critical lines are cheap to find. A sample of their pairs gives the number of crossings, from which Euler's formula
gives the number of cells (counts as in the thesis' Table 1, in general position):

    N = 1 + I − H − V − Lr + 2 r + La / 3        I = V + ends of lines in walls + crossings

On maps drawn on a grid, many crossings coincide, and the estimate is somewhat too high.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from scipy.spatial import KDTree

from planning.arrays import Floats
from planning.cells.critical_lines import NONE, CriticalLines
from planning.cells.decomposition import CellKind, draw_lines
from planning.environment import Environment

PAIRS = 100_000
"""Number of sampled pairs of lines. With this many, the number of crossings is right to a few per cent."""

SECONDS_PER_PAIR_OF_CELLS = 2.5e-7
"""Time for mutual visibility, measured on maps of 50 to 820 vertices. It is half as much on some maps, and twice as
much on others."""
VERTICES_MEASURED = 800
"""Number of vertices above which the time for mutual visibility grows in proportion to the vertices."""

SECONDS_PER_PAIR_OF_LINES = 4e-8
SECONDS_PER_CELL = 1e-5
"""Times for the decomposition."""

BYTES_PER_PAIR_OF_CELLS = 30
"""Memory for the graph, its weights and their intermediate results."""


@dataclass(frozen=True, slots=True)
class Forecast:
    """The expected cost of a decomposition and its mutual visibility graph.

    Attributes:
        lines: number of critical lines: rays and bitangents. Exact.
        cells: approximate number of cells.
        decomposition_s: seconds for the cells, roughly, on one core.
        visibility_s: seconds for the mutual visibility graph.
        memory_bytes: memory for the graph and its weights.
    """

    lines: int
    cells: int
    decomposition_s: float
    visibility_s: float
    memory_bytes: float

    @property
    def seconds(self) -> float:
        """The total time, in seconds."""
        return self.decomposition_s + self.visibility_s


def forecast_cells(environment: Environment, kind: CellKind, max_bitangent_m: float | None = None) -> Forecast:
    """Forecast `decompose` with these arguments, and `mutual_visibility` of its cells.

    Complexity: O(r² V) at worst for r reflex vertices, for the critical lines. Deterministic: the same map gives the
    same sample.
    """
    frame, vertices, _, lines = draw_lines(environment, kind, max_bitangent_m)
    number = len(lines.base)
    crossings = _estimate_crossings(lines, vertices, frame.tolerance)
    ends = int(np.count_nonzero(lines.end_wall != NONE))
    cells = round(
        1
        + ends
        + crossings
        - len(environment.holes)
        - lines.ray_count
        + 2 * len(environment.reflex_vertices)
        + lines.bitangent_count
    )
    return Forecast(
        lines=number,
        cells=max(cells, 1),
        decomposition_s=SECONDS_PER_PAIR_OF_LINES * number**2 + SECONDS_PER_CELL * cells,
        visibility_s=SECONDS_PER_PAIR_OF_CELLS * cells**2 * max(1.0, len(vertices) / VERTICES_MEASURED),
        memory_bytes=BYTES_PER_PAIR_OF_CELLS * float(cells) ** 2,
    )


def _estimate_crossings(lines: CriticalLines, vertices: Floats, tolerance: float) -> float:
    """Estimated number of pairs of lines that cross, other than at a vertex of the map."""
    number = len(lines.base)
    pairs = number * (number - 1) // 2
    if pairs <= PAIRS:
        first, second = np.triu_indices(number, 1)
    else:
        first, second = np.random.default_rng(0).integers(0, number, (2, PAIRS))
        different = first != second
        first, second = first[different], second[different]

    offset = vertices[lines.base[second]] - vertices[lines.base[first]]
    u, v = lines.direction[first], lines.direction[second]
    sine = u[:, 0] * v[:, 1] - u[:, 1] * v[:, 0]
    with np.errstate(divide="ignore", invalid="ignore"):
        s = (offset[:, 0] * v[:, 1] - offset[:, 1] * v[:, 0]) / sine
        t = (offset[:, 0] * u[:, 1] - offset[:, 1] * u[:, 0]) / sine
        back, ahead = lines.reach[first].T
        back_too, ahead_too = lines.reach[second].T
        crosses = (back <= s) & (s <= ahead) & (back_too <= t) & (t <= ahead_too) & (np.abs(sine) > 1e-14)

    places = vertices[lines.base[first[crosses]]] + s[crosses, None] * u[crosses]
    distances, _ = KDTree(vertices).query(places)
    return float(np.count_nonzero(distances > tolerance)) * (pairs / max(len(first), 1))
