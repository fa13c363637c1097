"""Builds the overview from which lookouts are chosen."""

from __future__ import annotations

import numpy as np

from planning.environment import Environment
from planning.lookouts.overview import Overview
from planning.placements.placement_graph import PlacementGraph

NONE = np.empty(0, np.int64)


def overview_of(environment: Environment, spacing_m: float) -> Overview:
    graph = PlacementGraph.from_points(environment, 0.1, spacing_m)
    return Overview(graph, (float(graph.positions[-1, 0]), float(graph.positions[-1, 1])))
