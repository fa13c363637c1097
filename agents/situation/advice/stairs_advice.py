"""What the stairs change in the advice.

Robots are slower on stairs than people. So a person who takes the stairs ahead of the robots is told to wait on the
landing at the far end, in line with the flight, if the robots behind still reach them there. A person who walks towards
a robot on a flight is warned, since a flight leaves little room and a turn hides the robot.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from typing import Final, NamedTuple

import numpy as np

from planning.building import Building, Gate
from planning.environment.sight_across import LANDING_M
from protocol.messages import Point

WAITS_M: Final = 1.5
"""The person waits so far beyond the flight. From there, ranges show that the flight is free."""

HAS_COME_M: Final = 1.2
"""A robot on the flight that is so near to its end sees most of the landing."""

HEADS_M_S: Final = 0.25
"""A person who is so fast along a flight is heading for one of its ends."""

WARNS_M: Final = 3.0
"""A person who walks towards a flight is warned from so near."""

SETS_OFF_S: Final = 2.0
"""A robot that has waited in front of a flight needs about so long to be on it."""


class StairsAdvice(NamedTuple):
    """To wait at a place."""

    text: str
    for_s: float | None
    place: Point
    """Metres."""


def advise_at_stairs(
    building: Building,
    person: Point,
    velocity: Point,
    robots: Sequence[Point],
    climb_m_s: float | None,
    are_linked: Callable[[Point, Point], bool],
) -> StairsAdvice | None:
    """The advice for a person who has taken the stairs ahead of the robots; None for any other.

    Args:
        building: in which all positions are; metres.
        person: the likeliest position.
        velocity: of the person, m/s.
        robots: their positions.
        climb_m_s: the pace of the robots on stairs; None while they all stand, so that no time is named.
        are_linked: says whether two positions have a link.
    """
    layer = building.layer_of(person)
    near = [one for one in building.gates_of[layer] if layer == one.flight or _is_near(one, person, LANDING_M)]
    for gate in near:
        flight = building.flight_of(gate.flight)
        (other,) = {*building.gates_of[gate.flight]} - {gate}
        assert flight is not None
        if layer == gate.flight and velocity[0] * gate.inward[0] + velocity[1] * gate.inward[1] > HEADS_M_S:
            continue  # the person is going the other way
        climbing = [math.dist(one, gate.at(gate.flight)) for one in robots if building.layer_of(one) == gate.flight]
        has_come = (
            any(_is_near(gate, one, 2.0 * LANDING_M) for one in robots) or min(climbing, default=9.0) < HAS_COME_M
        )
        if not has_come and (climbing or any(_is_near(other, one, 2.0 * LANDING_M) for one in robots)):
            end = "bottom" if gate.storey == flight.foot else "top"
            place = gate.at(gate.storey, -WAITS_M)
            if not any(are_linked(one, place) for one in (other.at(other.storey, -WAITS_M), *robots)):
                continue
            if climb_m_s is None:
                return StairsAdvice(f"Wait at the {end}.", None, place)
            for_s = min(climbing) / climb_m_s if climbing else SETS_OFF_S + flight.length_m / climb_m_s
            return StairsAdvice(f"Wait at the {end}, about {max(round(for_s), 1)} s.", round(for_s, 1), place)
    return None


def warn_of_robot(building: Building, person: Point, velocity: Point, robots: Sequence[Point]) -> str:
    """The warning for a person who has a robot on the flight ahead; empty for any other. Arguments as above."""
    layer = building.layer_of(person)
    for gate in building.gates_of[layer]:
        flight = building.flight_of(gate.flight)
        assert flight is not None
        if not (on_it := [one for one in robots if building.layer_of(one) == gate.flight]):
            continue
        if layer == gate.flight:
            own_m, *robots_m = building.along_m(layer, np.array([person, *on_it])).tolist()
            up_m_s = float(np.dot(velocity, flight.course_at(own_m)[1]))
            is_ahead = abs(up_m_s) > HEADS_M_S and any((one_m - own_m) * up_m_s > 0.0 for one_m in robots_m)
        else:
            arm = np.subtract(gate.at(layer, 0.5), person)
            is_ahead = _is_near(gate, person, WARNS_M) and float(arm @ velocity) > HEADS_M_S * float(np.hypot(*arm))
        if is_ahead:
            return f"Robot on the {'ramp' if flight.is_ramp else 'stairs'} ahead."
    return ""


def _is_near(gate: Gate, position: Point, within_m: float) -> bool:
    """Whether a position is on the storey of a gate, and so near to it."""
    return math.dist(gate.at(gate.storey), position) <= within_m
