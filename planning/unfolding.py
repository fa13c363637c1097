"""Unfolds the layers of a building around one position. Only this module turns layers into true distances again.

Layers lie side by side in the plane (:mod:`planning.plane`), so a distance between two layers means nothing. This
module takes the points within a short walk of a position, also across gates, and moves them into that position's layer.
Points that lie above or below the position, but are far away on foot, are left out. The guard's scene and the book of
reserved areas both rely on this.
"""

from __future__ import annotations

import math
from functools import cached_property, lru_cache
from typing import Final

import numpy as np

from planning.arrays import Floats, Ints
from planning.building import Building, Gate, Position
from planning.plane import APART_M, PITCH_M, all_beside, into_layer_of

ON_GATE_M: Final = 0.1
"""Tolerance at a gate: a point of the layer behind the gate may lie this far in front of the gate."""


class Unfolding:
    """The layers of a building around one position. All positions are metres in the plane.

    Args:
        building: the building that contains the position.
        position: the position of a robot or a person.
    """

    def __init__(self, building: Building, position: Position) -> None:
        self.building = building
        self.position = position
        self.layer = building.layer_of(position)

    @cached_property
    def _to_gates_m(self) -> Floats:
        """(g,): a lower bound on the walking distance from the position to each gate of the building."""
        building = self.building
        here = np.array([self.position])
        own = [(building.gates.index(gate), gate) for gate in building.gates_of[self.layer]]
        walks_m = [
            _between_gates_m(building)[row] + _from_gate_m(building, gate, self.layer, here) for row, gate in own
        ]
        return np.min(walks_m, axis=0) if own else np.full(len(building.gates), math.inf)

    def gates_within(self, reach_m: float) -> list[Gate]:
        """Return the gates that may be within a walking distance of ``reach_m``."""
        return [gate for gate, walk_m in zip(self.building.gates, self._to_gates_m, strict=True) if walk_m <= reach_m]

    def walk_to_gate_m(self, gate: Gate) -> float:
        """Return a lower bound on the walking distance to a gate; infinite if no stairs lead there."""
        return float(self._to_gates_m[self.building.gates.index(gate)])

    def walks_m(self, points: Floats) -> Floats:
        """Return a lower bound (n,) on the walking distance to each point (n, 2); infinite where no stairs lead."""
        building = self.building
        layers = self.building.layers_of(points)
        straight_m = np.hypot(*(self.bring(points) - self.position).T)
        walks_m = np.full(len(points), math.inf)
        for layer in np.unique(layers[layers != self.layer]).tolist():
            rows = layers == layer
            for gate in building.gates_of[layer]:
                by_gate_m = self.walk_to_gate_m(gate) + _from_gate_m(building, gate, layer, points[rows])
                walks_m[rows] = np.minimum(walks_m[rows], by_gate_m)
        return np.asarray(np.where(layers == self.layer, straight_m, np.maximum(walks_m, straight_m)))

    def bring(self, points: Floats) -> Floats:
        """Return points (..., 2) moved straight up or down into this position's layer."""
        return all_beside(points, self.position)

    def beyond(self, points: Floats, reach_m: float, *, is_straight: bool = False) -> Floats:
        """Return the points (n, 2) of other layers that are within a walk of ``reach_m``, moved into this layer.

        With ``is_straight``, a point counts only if the straight line to it passes through the gates between the
        layers. That leaves out the floor beside a flight.
        """
        if not self.gates_within(reach_m):
            return points[:0]
        others = points[self.building.layers_of(points) != self.layer]
        brought = self.bring(others := others[self.walks_m(others) <= reach_m])
        if not is_straight:
            return brought

        arms = brought - self.position
        starts = np.full_like(brought, self.position)
        layers = self.follow_rays(starts, np.arctan2(arms[:, 1], arms[:, 0]), np.hypot(*arms.T) + ON_GATE_M)
        return np.asarray(brought[layers == self.building.layers_of(others)])

    def soon_met(self, points: Floats, reach_m: float, stairs_pace: float) -> Floats:
        """Return a person's positions (n, 2), with those within a walk of ``reach_m`` moved into this layer.

        All other positions are moved far away. On stairs, the reach is multiplied by ``stairs_pace``, because people
        are slower there.
        """
        building = self.building
        layers = self.building.layers_of(points)
        walks_m = self.walks_m(points)
        if building.flight_of(self.layer) is not None:  # the runs of a flight that turns lie side by side
            along_m = building.along_m(self.layer, np.vstack([self.position, points[layers == self.layer]]))
            walks_m[layers == self.layer] = np.abs(along_m[1:] - along_m[0])
        is_near = walks_m <= np.where(building.has_steps[layers], stairs_pace, 1.0) * reach_m
        return np.where(is_near[:, None], self.bring(points), np.add(self.position, APART_M))

    def follow_rays(self, starts: Floats, angles_rad: Floats, lengths_m: Floats) -> Ints:
        """Return the layer (n,) in which each of n rays ends. The starts (n, 2) are near the position, in its layer."""
        layers = np.full(len(starts), self.layer)
        passed_m = np.full(len(starts), -math.inf)
        waiting = [self.layer]
        while waiting:
            layer = waiting.pop()
            there = starts + np.array([(layer - self.layer) * PITCH_M, 0.0])
            for gate in self.building.gates_of[layer]:
                gate_m = gate.leaving_m(layer, there, angles_rad)
                if (leaves := (layers == layer) & (passed_m < gate_m) & (gate_m < lengths_m)).any():
                    layers[leaves], passed_m[leaves] = gate.other(layer), gate_m[leaves]
                    waiting.append(gate.other(layer))
        return layers

    def met(self, ground: Floats, reach_m: float) -> Floats:
        """Return a robot's reserved area, capsules (g, 5), moved into this layer if within a walk of ``reach_m``.

        The whole area is stored in the layer of its robot, even a part that reaches beyond a gate. So the area is moved
        as a whole, or not at all. An area that is out of reach stays in its own layer, hundreds of metres away.
        """
        ends = ground[:, :4].reshape(-1, 2)
        if not len(ground) or (self.building.layers_of(ends) == self.layer).all():
            return ground
        extent_m = float(np.hypot(*np.ptp(self.bring(ends), axis=0)) + ground[:, 4].max())
        if not self.gates_within(reach_m + extent_m) or self.walks_m(ends).min() > reach_m + extent_m:
            return ground
        return into_layer_of(ground, self.position[0])


def _from_gate_m(building: Building, gate: Gate, layer: int, points: Floats) -> Floats:
    """Return a lower bound (n,) on the walking distance within a layer from one of its gates to each point (n, 2)."""
    arms = points - gate.at(layer)
    u, v = gate.inward
    straight_m: Floats = np.hypot(arms @ (u, v), np.maximum(np.abs(arms @ (-v, u)) - 0.5 * gate.width_m, 0.0))
    if (flight := building.flight_of(layer)) is None or len(flight.path) == 2:
        return straight_m
    # The runs of a turning flight lie side by side. At each right angle, the inner edge saves one flight width.
    along_m = np.abs(building.along_m(layer, points) - (0.0 if gate.storey == flight.foot else flight.length_m))
    return np.maximum(straight_m, along_m - max(len(flight.path) - 2, 2) * flight.width_m)


@lru_cache(maxsize=8)
def _between_gates_m(building: Building) -> Floats:
    """Return a lower bound (g, g) on the walking distance between each two gates."""
    gates = building.gates
    walks_m = np.full((len(gates), len(gates)), math.inf)
    for row, gate in enumerate(gates):
        for column, other in enumerate(gates):
            for layer in {gate.storey, gate.flight} & {other.storey, other.flight}:
                across = np.array([other.at(layer, 0.0, share * other.width_m) for share in np.linspace(-0.5, 0.5, 21)])
                least_m = float(_from_gate_m(building, gate, layer, across).min()) - 0.025 * other.width_m
                walks_m[row, column] = min(walks_m[row, column], max(least_m, 0.0))
    # Floyd–Warshall.
    for over in range(len(gates)):
        walks_m = np.minimum(walks_m, walks_m[:, over, None] + walks_m[over])
    return walks_m
