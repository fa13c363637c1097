"""What the stairs change in the advice. No robot enters a flight while the person is on it, so nobody waits there."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

from agents.situation.advice.advice_words import Counsel
from planning.building import Building, Gate
from planning.environment.sight_across import LANDING_M
from protocol.messages import Point

CLEARS_M: Final = 0.7
"""A person is told to wait only this far beyond a flight. From there, ranges show that the flight is free."""

SETS_OFF_S: Final = 2.0
"""A robot that has waited in front of a flight needs about so long to be on it."""


def advise_at_stairs(
    building: Building, counsel: Counsel, person: Point, robots: Sequence[Point], climb_m_s: float | None
) -> tuple[Counsel, str, float | None] | None:
    """The counsel, its words and the seconds to wait for a person who has taken the stairs ahead of the robots.

    Args:
        building: in which all positions are; metres.
        counsel: as the links alone would have it.
        person: the likeliest position.
        robots: their positions.
        climb_m_s: the pace of the slowest robot that climbs; None if none does.

    Returns:
        None if the stairs change nothing.
    """
    if climb_m_s is None or counsel in ("go", "back") or not robots:
        return None
    layer, layers = building.layer_of(person), {building.layer_of(robot) for robot in robots}
    gates = building.gates_of[layer]
    if building.flight_of(layer) is not None:
        behind = min(gates, key=lambda gate: min(math.dist(gate.at(gate.storey), robot) for robot in robots))
        ahead = gates[1] if behind is gates[0] else gates[0]
        return "slow", f"Go on to the {_name_end(building, ahead)} of the stairs.", None
    gate = min(gates, key=lambda one: math.dist(one.at(layer), person), default=None)
    if gate is None or math.dist(gate.at(layer), person) > LANDING_M + CLEARS_M:
        return None
    flight, (far,) = building.flight_of(gate.flight), {*building.gates_of[gate.flight]} - {gate}
    assert flight is not None
    if any(math.dist(robot, person) < 2.0 * LANDING_M for robot in robots) or not layers & {gate.flight, far.storey}:
        return None
    if gate.measure(person, layer)[0] > -CLEARS_M and gate.flight not in layers:
        return "slow", "Take one more step away from the stairs.", None
    climbing = [math.dist(robot, gate.at(gate.flight)) for robot in robots if building.layer_of(robot) == gate.flight]
    for_s = min(climbing) / climb_m_s if climbing else SETS_OFF_S + flight.length_m / climb_m_s
    return "wait", f"Wait at the {_name_end(building, gate)}, about {max(round(for_s), 1)} s.", round(for_s, 1)


def _name_end(building: Building, gate: Gate) -> str:
    return "bottom" if gate == building.gates_of[gate.flight][0] else "top"
