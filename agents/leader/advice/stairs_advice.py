"""The advice and the warning for a person at stairs.

Robots are slower on stairs than people. So a person who takes the stairs ahead of the robots is told to wait on the
landing at the far end, in line with the flight. This advice is given only if the robots behind still reach the person
there. A person who walks towards a robot on a flight is warned, since a flight leaves little room and a turn hides the
robot.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from typing import Final, NamedTuple

import numpy as np

from planning.building import Building, Gate
from planning.environment.sight_across import LANDING_M
from protocol.messages import Point

WAIT_BEYOND_M: Final = 1.5
"""The person waits this far beyond the end of the flight. From there, ranges show that the flight is free."""

HAS_COME_M: Final = 1.2
"""A robot on the flight within this distance of its end sees most of the landing."""

HEADING_M_S: Final = 0.25
"""A person who moves faster than this along a flight, or towards it, is heading that way."""

WARN_WITHIN_M: Final = 3.0
"""A person who walks towards a flight is warned within this distance of it."""

SETS_OFF_S: Final = 2.0
"""Time that a robot which has waited in front of a flight needs to drive onto it."""


class StairsAdvice(NamedTuple):
    """The advice to wait on a landing."""

    text: str
    for_s: float | None
    """The expected length of the wait; None if it is unknown."""
    place: Point
    """The position at which to wait, metres."""


def advise_at_stairs(
    building: Building,
    person: Point,
    velocity: Point,
    robots: Sequence[Point],
    climb_m_s: float | None,
    are_linked: Callable[[Point, Point], bool],
) -> StairsAdvice | None:
    """The advice for a person who has taken the stairs ahead of the robots; None for any other person.

    Args:
        building: has the flights. A *gate* is one end of a flight. All positions are in metres.
        person: the person's likeliest position.
        velocity: of the person, m/s.
        robots: the positions of the robots.
        climb_m_s: the speed of the robots on stairs; None while they all stand, so that no time is named.
        are_linked: says whether two positions have a link.
    """
    layer = building.layer_of(person)
    near = [one for one in building.gates_of[layer] if layer == one.flight or _is_near(one, person, LANDING_M)]
    for gate in near:
        flight = building.flight_of(gate.flight)
        (far_gate,) = {*building.gates_of[gate.flight]} - {gate}
        assert flight is not None
        if layer == gate.flight and velocity[0] * gate.inward[0] + velocity[1] * gate.inward[1] > HEADING_M_S:
            continue  # the person is going the other way

        left_to_climb_m = [
            math.dist(one, gate.at(gate.flight)) for one in robots if building.layer_of(one) == gate.flight
        ]
        is_robot_on_landing = any(_is_near(gate, one, 2.0 * LANDING_M) for one in robots)
        has_come = is_robot_on_landing or min(left_to_climb_m, default=9.0) < HAS_COME_M
        if not has_come and (left_to_climb_m or any(_is_near(far_gate, one, 2.0 * LANDING_M) for one in robots)):
            end = "bottom" if gate.storey == flight.foot else "top"
            place = gate.at(gate.storey, -WAIT_BEYOND_M)
            if not any(are_linked(one, place) for one in (far_gate.at(far_gate.storey, -WAIT_BEYOND_M), *robots)):
                continue

            if climb_m_s is None:
                return StairsAdvice(f"Wait at the {end}.", None, place)
            for_s = min(left_to_climb_m) / climb_m_s if left_to_climb_m else SETS_OFF_S + flight.length_m / climb_m_s
            return StairsAdvice(f"Wait at the {end}, about {max(round(for_s), 1)} s.", round(for_s, 1), place)
    return None


def warn_of_robot(building: Building, person: Point, velocity: Point, robots: Sequence[Point]) -> str:
    """The warning for a person who has a robot on the flight ahead; empty for any other person.

    The arguments are those of :func:`advise_at_stairs`.
    """
    layer = building.layer_of(person)
    for gate in building.gates_of[layer]:
        flight = building.flight_of(gate.flight)
        assert flight is not None
        if not (on_flight := [one for one in robots if building.layer_of(one) == gate.flight]):
            continue

        if layer == gate.flight:
            own_m, *robots_m = building.along_m(layer, np.array([person, *on_flight])).tolist()
            up_m_s = float(np.dot(velocity, flight.course_at(own_m)[1]))
            is_ahead = abs(up_m_s) > HEADING_M_S and any((one_m - own_m) * up_m_s > 0.0 for one_m in robots_m)
        else:
            to_flight = np.subtract(gate.at(layer, 0.5), person)
            is_ahead = _is_near(gate, person, WARN_WITHIN_M) and float(to_flight @ velocity) > HEADING_M_S * float(
                np.hypot(*to_flight)
            )
        if is_ahead:
            return f"Robot on the {'ramp' if flight.is_ramp else 'stairs'} ahead."
    return ""


def _is_near(gate: Gate, position: Point, within_m: float) -> bool:
    """Whether a position is on the storey of a gate, and within ``within_m`` of that gate."""
    return math.dist(gate.at(gate.storey), position) <= within_m
