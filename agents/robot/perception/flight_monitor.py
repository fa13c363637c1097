"""Decides whether a person may be on the first steps of a flight of stairs that a robot wants to enter.

Farther along the flight, the person has the right of way as in a corridor. The feasible set often still reaches the
first steps after the person has walked on. So a robot also uses the barometers. It uses its own ranges too, once it
sees these steps.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

import numpy as np
import shapely

from planning.building import Building, Gate
from planning.environment.sight_across import LANDING_M
from planning.space import Space
from planning.unfolding import Unfolding
from protocol.messages import Point

SLOWEST_M_S: Final = 0.3
"""A silent person is assumed to walk along a flight at least at this speed, and then to leave the flight."""

OVERRULES_M: Final = 1.0
"""A range overrules the barometers if it is this much shorter than the distance to the far end of the first steps."""


def may_be_ranged_on(
    building: Building,
    gate: Gate,
    region: shapely.Geometry | None,
    heights_m: tuple[float, float],
    position: Point,
    own_m: Sequence[float] | None,
) -> bool:
    """Whether a person may be on the first steps behind a gate, if the team has only ranges to them.

    Args:
        building: the building in which all positions lie, in metres.
        gate: the gate that the robot would pass.
        region: the feasible set; None before the first range.
        heights_m: the lowest and the highest elevation that the barometers allow.
        position: the robot's position.
        own_m: the least distance that each of the robot's latest ranges allows. It is None if the robot has no such
            range, and might get none even from a person in sight.
    """
    steps = gate.strip(gate.flight, 0.0, building.first_steps_m(gate))
    on_steps = shapely.get_coordinates(steps if region is None else shapely.intersection(region, steps))
    if not len(on_steps):
        return False

    farthest_m = float(np.hypot(*(building.as_seen_from(position, shapely.get_coordinates(steps)) - position).T).max())
    nearest_m = min(own_m or (), default=math.inf)
    is_near = Space.of(building).from_above_m(position, gate.at(gate.storey)) <= LANDING_M
    elevations_m = building.elevations_m(on_steps)
    if heights_m[1] < elevations_m.min() or heights_m[0] > elevations_m.max():
        return is_near and nearest_m <= farthest_m - OVERRULES_M  # a stairwell under pressure misleads barometers

    # A robot in line with the flight sees all first steps, so it would range a person on them.
    is_in_line = abs(gate.measure(position, building.layer_of(position))[1]) <= 0.5 * gate.width_m
    return own_m is None or not (is_near and is_in_line) or nearest_m <= farthest_m


def may_have_walked_onto(building: Building, gate: Gate, said: Point, age_s: float, speed_m_s: float) -> bool:
    """Whether a person who announced the position ``said`` may be on the first steps behind a gate, ``age_s`` later."""
    flight = building.flight_of(gate.flight)
    around = Unfolding(building, said)
    first_m = building.first_steps_m(gate)
    assert flight is not None

    if around.layer == gate.flight:
        away_m = max(around.walk_to_gate_m(gate) - first_m, 0.0)
    else:
        (other,) = {*building.gates_of[gate.flight]} - {gate}
        through_m = Unfolding(building, other.at(gate.flight)).walk_to_gate_m(gate) - 0.5 * gate.width_m - first_m
        away_m = min(around.walk_to_gate_m(gate), around.walk_to_gate_m(other) + max(through_m, 0.0))

    return away_m / speed_m_s <= max(age_s, 0.0) <= away_m / speed_m_s + flight.length_m / SLOWEST_M_S
