"""Weighs each link by the expected number of transmissions that a packet needs.

ETX after D. De Couto, D. Aguayo, J. Bicket and R. Morris, A High-Throughput Path Metric for Multi-Hop Wireless Routing
(MobiCom 2003), with the same share of packets in both directions and no acknowledgement. Costs add up along a chain, so
two good links can be cheaper than a poor one.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Final

import numpy as np

from planning.arrays import Floats
from planning.placements.placement_graph import PlacementGraph
from planning.placements.placement_sight import PointSight
from planning.radio.path_loss import path_loss_db, surviving_share
from planning.radio.radio_model import RadioModel

GREATEST: Final = 100.0
"""Cost of a link in sight that carries hardly anything. Such a link is taken only if there is no other route."""


def transmissions(radio: RadioModel, distances_m: Floats) -> Floats:
    """Transmissions per packet that arrives over a distance in sight, of the same shape: 1 to :data:`GREATEST`."""
    loss_db = path_loss_db(radio, distances_m, np.zeros(distances_m.shape, dtype=np.int64))
    share = surviving_share(radio.budget_db - loss_db)
    return 1.0 / np.maximum(share, 1.0 / GREATEST)


@dataclass(frozen=True, eq=False)
class RadioSight(PointSight):
    """Lines of sight that cost transmissions."""

    radio: RadioModel

    def weigh(self, distances: Floats) -> Floats:
        """Transmissions over these distances, metres."""
        return transmissions(self.radio, distances)


def weighed_by_radio(graph: PlacementGraph, radio: RadioModel) -> PlacementGraph:
    """The same placements on points, whose links cost :func:`transmissions`. O(N²).

    Raises:
        ValueError: the placements are cells. A link between cells has no definite length.
    """
    known = graph.sight
    if not isinstance(known, PointSight):
        raise ValueError("radio weighs links between points, and these placements are cells: use points")
    sight = RadioSight(known.environment, known.free, known.positions, known.greatest_m, radio)
    distances_m = np.hypot(*(graph.positions[:, None] - graph.positions).transpose(2, 0, 1))
    weights = np.where(graph.visible, sight.weigh(distances_m), np.inf)
    np.fill_diagonal(weights, 0.0)
    return replace(graph, sight=sight, weights=weights)
