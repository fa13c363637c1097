"""How far apart two bodies are, if a gate of a building may lie between them."""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Floats
from planning.building import OVERLAP_M, Building
from planning.plane import all_beside
from protocol.messages import Point


def arms_between(ones: Floats, others: Floats, building: Building | None) -> Floats:
    """The vectors (n, 2) from ``ones[i]`` to ``others[i]``, each (n, 2) metres, as bodies meet each other.

    Two bodies in different layers meet only if one is on the end of a flight, and the other on the storey there. All
    other pairs in different layers stay hundreds of metres apart.
    """
    if building is None:
        return others - ones
    meet = np.zeros(len(ones), dtype=np.bool_)
    for climbers, below in ((ones, others), (others, ones)):
        flights, storeys = building.layers_of(climbers), building.layers_of(below)
        for gate in building.gates:
            if (is_pair := (flights == gate.flight) & (storeys == gate.storey)).any():
                meet |= is_pair & (np.hypot(*(climbers - gate.at(gate.flight)).T) <= OVERLAP_M + 0.5 * gate.width_m)
    return np.where(meet[:, None], all_beside(others, ones), others) - ones


def apart_m(one: Point, other: Point, building: Building | None) -> float:
    """The length of :func:`arms_between` for one pair of positions, metres."""
    if building is None or building.layer_of(one) == building.layer_of(other):
        return math.dist(one, other)
    return float(np.hypot(*arms_between(np.array([one]), np.array([other]), building)[0]))


def in_space_m(one: Point, other: Point, building: Building | None) -> float:
    """The distance between two positions as the crow flies, through any ceilings; metres."""
    return math.dist(one, other) if building is None else building.distance_m(one, other)
