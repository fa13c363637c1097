"""Whether a person may be on a flight that a robot wants to enter.

The set of a person who has left a flight still reaches it, as long as no radio is near its far end. So a robot also
believes the barometers, and its own radio where that would get answers from all over the flight.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

import numpy as np
import shapely

from agents.sensing.one_sided_set import WALLS_M
from planning.building import Building, Gate
from planning.environment.sight_across import LANDING_M
from planning.plane import step_m
from planning.unfolding import Unfolding
from protocol.messages import Point

SLOWEST_M_S: Final = 0.3
"""A person who is not heard any more has left a flight after the time that it takes at this pace."""


def may_be_ranged_on(
    building: Building,
    gate: Gate,
    region: shapely.Geometry | None,
    heights_m: tuple[float, float],
    position: Point,
    own_m: Sequence[float] | None,
    *,
    passes_walls: bool,
) -> bool:
    """Whether a person who is only ranged may be on the flight behind a gate.

    Args:
        building: in which all positions are; metres.
        gate: that the robot would pass.
        region: the feasible set; None before the first range.
        heights_m: the lowest and the highest elevation that the barometers allow.
        position: of the robot.
        own_m: the least distance that each of the robot's latest ranges allows; None if its silence proves nothing.
        passes_walls: whether the radios are known to answer through walls, and so from behind a turn of the flight.
    """
    flight, steps = building.flight_of(gate.flight), building.steps_of(gate.flight)
    assert flight is not None
    on_steps = shapely.get_coordinates(steps if region is None else shapely.intersection(region, steps))
    if not len(on_steps):
        return False
    corners = np.array([building.place(corner, gate.flight) for corner in flight.path])
    farthest_m = float(np.hypot(*(building.as_seen_from(position, corners) - position).T).max()) + 0.5 * gate.width_m
    nearest_m, is_near = min(own_m or (), default=math.inf), step_m(position, gate.at(gate.storey)) <= LANDING_M
    elevations_m = building.elevations_m(on_steps)
    if heights_m[1] < elevations_m.min() or heights_m[0] > elevations_m.max():
        return is_near and nearest_m <= farthest_m - LANDING_M  # a stairwell under pressure misleads barometers
    if own_m is None or not is_near:
        return True
    if len(flight.path) == 2:
        return (
            abs(gate.measure(position, building.layer_of(position))[1]) > 0.5 * gate.width_m or nearest_m <= farthest_m
        )
    return not passes_walls or nearest_m <= farthest_m + WALLS_M


def may_have_walked_onto(building: Building, gate: Gate, said: Point, age_s: float, speed_m_s: float) -> bool:
    """Whether a person who has announced a position, metres, so long ago may be on the flight behind a gate."""
    flight = building.flight_of(gate.flight)
    assert flight is not None
    around = Unfolding(building, said)
    away_m = 0.0 if around.layer == gate.flight else min(map(around.walk_to_gate_m, building.gates_of[gate.flight]))
    return away_m / speed_m_s <= max(age_s, 0.0) <= away_m / speed_m_s + flight.length_m / SLOWEST_M_S
