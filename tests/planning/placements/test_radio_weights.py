"""With radio weights a chain takes two good links rather than a poor one."""

from __future__ import annotations

import math

import numpy as np
import pytest
from scipy.sparse.csgraph import shortest_path

from planning import Environment, PlacementGraph, steiner_tree
from planning.placements.radio_weights import transmissions, weighed_by_radio
from planning.radio.radio_model import RadioModel

CORRIDOR = PlacementGraph.from_points(Environment([(0, 0), (60, 0), (60, 3), (0, 3)]), 0.2, 6.0)


@pytest.mark.parametrize(("budget_db", "relays"), [(97.0, 0), (85.0, 1), (76.0, 2)])
def test_a_weak_radio_asks_for_more_relays(budget_db: float, relays: int) -> None:
    graph = weighed_by_radio(CORRIDOR, RadioModel(power_dbm=budget_db, sensitivity_dbm=0.0))
    ends = [int(np.abs(graph.positions[:, 0] - x).argmin()) for x in (4.0, 56.0)]
    tree = steiner_tree(graph.weights, ends)
    assert len(tree.nodes) == 2 + relays
    assert tree.cost == pytest.approx(shortest_path(graph.weights)[ends[0], ends[1]])
    assert steiner_tree(CORRIDOR.weights, ends).nodes.tolist() == sorted(ends), "usual weights take one link"


def test_a_link_costs_its_transmissions_from_wherever() -> None:
    radio = RadioModel(power_dbm=80.0, sensitivity_dbm=0.0)
    graph = weighed_by_radio(CORRIDOR, radio)
    by_hand = math.exp(10.0 ** (-(80.0 - 60.05 - 35.0 * math.log10(3.0)) / 10.0))  # 30 m
    assert transmissions(radio, np.array([30.0])) == pytest.approx([by_hand])
    assert graph.direct_weights((5, 1), [(35, 1)]) == pytest.approx([by_hand])
    place = graph.positions[3]
    assert np.allclose(np.delete(graph.link_weights(place), 3), np.delete(graph.weights[3], 3))
