"""Where bodies truly are in a building, and whether they can meet there.

A position (:mod:`planning.space`) stands for a point in space: x and y in the building's frame, and the elevation of
the floor or the step there. Two bodies *meet* if they overlap as seen from above, their floors differ by less than
:data:`BODY_HEIGHT_M`, and neither a ceiling nor the side of a flight is between them. The last condition holds if the
straight line between the bodies passes from a storey to a flight, or back, only over a first or last step. The line may
do so any number of times.

This module uses only the description of a building. It shares no geometry with the robots.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely

from planning.arrays import Floats
from planning.building import Building, Gate
from planning.space import Space
from protocol.messages import Point

BODY_HEIGHT_M: Final = 1.8
"""Height of a person. No robot is taken to be higher."""

_EDGE_M: Final = 1e-6
"""A point that is within this distance of a first or last step counts as lying on both sides of that step."""


def can_meet(one: Point, other: Point, building: Building | None, near: tuple[Point, Point] | None = None) -> bool:
    """Whether bodies at two positions of the plane, metres, would touch if they were wide enough.

    Args:
        one: a position. It may lie beyond the ends of its layer, as a reserved area or a late pose can.
        other: a second position of the same kind.
        building: the building; None for a single floor.
        near: for each of the two positions, the position of the robot whose reserved area contains that position.
    """
    if building is None:
        return True
    first, second = (_locate(*both, building) for both in zip((one, other), near or (one, other), strict=True))
    low_m, high_m = sorted(building.elevations_m([first, second]).tolist())
    if high_m - low_m >= BODY_HEIGHT_M:  # also on the two runs of one turning flight
        return False
    return building.layer_of(first) == building.layer_of(second) or _leads_to(first, second, building)


def arms_between(ones: Floats, others: Floats, building: Building | None, within_m: float) -> Floats:
    """Return the vectors (n, 2) from ``ones[i]`` to ``others[i]``, each (n, 2) metres in the plane, as seen from above.

    Bodies in different layers stay hundreds of metres apart, unless they can meet and are within ``within_m``.
    """
    arms = others - ones
    if building is not None:
        level = Space.of(building).offsets(ones, others)
        is_near = (building.layers_of(ones) != building.layers_of(others)) & (np.hypot(*level.T) <= within_m)
        for row in np.flatnonzero(is_near).tolist():
            x, y = ones[row].tolist()
            u, v = others[row].tolist()
            if can_meet((x, y), (u, v), building):
                arms[row] = level[row]
    return arms


def touch(one: Point, other: Point, within_m: float, building: Building | None) -> bool:
    """Whether two bodies meet at two positions of the plane, if their radii add up to ``within_m``; metres."""
    if building is None or building.layer_of(one) == building.layer_of(other):
        return math.dist(one, other) < within_m
    return Space.of(building).from_above_m(one, other) < within_m and can_meet(one, other, building)


def layers_along(start: Point, end: Point, building: Building) -> list[tuple[float, int]]:
    """Return the layers that a straight walk passes, as seen from above.

    Each layer comes with the share of the line at which that layer begins.

    The walk begins in the layer of ``start``. Both ends are metres in the plane.
    """
    first = building.in_frame(start)
    last = building.in_frame(end)
    crossings = ((_crossing(gate, first, last), gate) for gate in building.gates)
    passed = [(0.0, building.layer_of(start))]
    for share, gate in sorted((share, gate) for share, gate in crossings if share is not None):
        onto_flight = (last[0] - first[0]) * gate.inward[0] + (last[1] - first[1]) * gate.inward[1] > 0.0
        before, after = (gate.storey, gate.flight) if onto_flight else (gate.flight, gate.storey)
        if passed[-1][1] == before:
            passed.append((share, after))
    return passed


def _locate(position: Point, near: Point, building: Building) -> Point:
    """Return the same point, placed in the layer whose floor or steps are under it.

    ``near`` is the position from which the body came.
    """
    layer = building.layer_of(position)
    point = building.in_frame(position)
    if building.flight_of(layer) is not None:
        if _is_on_steps(point, layer, building):
            return position
        height_m = float(building.elevations_m([near])[0])
        layer = min(
            (gate.storey for gate in building.gates_of[layer]),
            key=lambda storey: abs(building.storeys[storey].elevation_m - height_m),
        )
    # The first steps of a flight take the place of a storey's floor. If that holds for two flights, the flight with the
    # nearer end is chosen.
    floor_m = building.storeys[layer].elevation_m
    gates = [
        gate
        for gate in building.gates_of[layer]
        if _is_on_steps(point, gate.flight, building)
        and abs(building.elevations_m([building.place(point, gate.flight)])[0] - floor_m) < BODY_HEIGHT_M
    ]
    entered = min(gates, key=lambda gate: math.dist(gate.middle, point), default=None)
    return building.place(point, layer if entered is None else entered.flight)


def _is_on_steps(point: Point, flight: int, building: Building) -> bool:
    return bool(shapely.contains_xy(building.steps_of(flight), *building.place(point, flight)))


def _leads_to(start: Point, end: Point, building: Building) -> bool:
    """Whether a walk along the straight line from one position, as seen from above, arrives in the layer of another."""
    return any(layer == building.layer_of(end) for _, layer in layers_along(start, end, building))


def _crossing(gate: Gate, first: Point, last: Point) -> float | None:
    """Return the share of a line, in the building's frame, at which it passes over or under a gate, or None."""
    start, end = ((complex(*point) - complex(*gate.middle)) / complex(*gate.inward) for point in (first, last))
    if min(start.real, end.real) > _EDGE_M or max(start.real, end.real) < -_EDGE_M or start.real == end.real:
        return None
    share = start.real / (start.real - end.real)
    return share if abs((start + share * (end - start)).imag) <= 0.5 * gate.width_m else None
