"""The edges of the thesis' maps: all pairs of cells that see each other, weighed by each measure of thesis §3.3.1."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

import numpy as np
from scipy.optimize import brentq
from scipy.stats import kurtosis, skew

import maps
from launcher.simulate.studies.complexity.thesis_tables import EXPONENTIAL_AREA
from planning import Cells, Environment, decompose, mutual_visibility, virtual_weights
from planning.arrays import Floats, Ints
from planning.cells.decomposition import CellKind

MEASURES = {
    "distance": "centroid distance, eq. 20",
    "inverse area": "1 / area + 1 / area, eq. 21",
    "exponential area": "exp(−area) + exp(−area), eq. 22",
    "normalised": "mean of both costs, each divided by its greatest, eq. 25 without 1.01",
}


@dataclass(frozen=True, slots=True, eq=False)
class Weighed:
    """The pairs of cells of one map that see each other, and their costs by each measure."""

    map: str
    kind: CellKind
    unit: str
    """The unit of length: ``metres``, or ``thesis`` for the scale of fig. 26."""
    scale: float
    """The factor by which the lengths of the packaged map were multiplied."""
    cells: Cells
    pairs: tuple[Ints, Ints]
    """Different cells that see each other, each pair once."""
    costs: Mapping[str, Floats]
    """The costs by each measure, (pairs,) float."""
    distance: Floats
    """(N, N) float: weights by the first measure; inf if two cells do not see each other, 0 on the diagonal."""

    @property
    def name(self) -> str:
        """Name in titles."""
        return f"{self.map}, {self.kind} cells"


def weigh(name: str, kind: CellKind) -> tuple[Weighed, Weighed]:
    """Weigh the edges of a map in metres, and at the scale of fig. 26."""
    environment = Environment.load(maps.path(name))
    cells = decompose(environment, kind)
    metres = _weigh_cells(name, kind, "metres", 1.0, cells)
    scale = find_scale(cells.areas, metres.pairs)
    holes = [hole * scale for hole in environment.holes]
    scaled = decompose(Environment(environment.outer * scale, holes, environment.name), kind)
    return metres, _weigh_cells(name, kind, "thesis", scale, scaled)


def find_scale(areas: Floats, pairs: tuple[Ints, Ints]) -> float:
    """The factor on lengths at which exp(−area) + exp(−area) has the mean of fig. 26."""

    def excess(logarithm: float) -> float:
        costs = np.exp(-areas * np.exp(2.0 * logarithm))
        return float((costs[pairs[0]] + costs[pairs[1]]).mean()) - EXPONENTIAL_AREA[0]

    return float(np.exp(brentq(excess, -20.0, 20.0, xtol=1e-12)))


def describe(costs: Floats) -> tuple[float, float, float, float, float]:
    """Return the mean, standard deviation, skewness, excess kurtosis and maximum of some costs."""
    return float(costs.mean()), float(costs.std()), float(skew(costs)), float(kurtosis(costs)), float(costs.max())


def _weigh_cells(name: str, kind: CellKind, unit: str, scale: float, cells: Cells) -> Weighed:
    seen = mutual_visibility(cells)
    first, second = seen.nonzero()
    once = first < second
    pairs = first[once].astype(np.int64), second[once].astype(np.int64)
    distance = virtual_weights(cells, seen, form="combined", area_weight=0.0)
    costs = {
        "distance": distance[pairs],
        # This is the formula as printed. `virtual_weights` would treat the smallest cells as larger than they are.
        "inverse area": 1.0 / cells.areas[pairs[0]] + 1.0 / cells.areas[pairs[1]],
        "exponential area": virtual_weights(cells, seen, form="combined", distance_weight=0.0)[pairs],
        "normalised": virtual_weights(cells, seen, robot_penalty=0.0)[pairs],
    }
    return Weighed(name, kind, unit, scale, cells, pairs, costs, distance)
