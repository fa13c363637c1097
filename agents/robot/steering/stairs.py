"""Adapts a robot's path to the stairs of a building, and decides when the robot waits in front of them.

:mod:`planning.building` has the layers, and the gates between them.

A robot steers within its own layer, whose floor reaches a little beyond each gate. It follows its path up to the first
gate. It follows a person onto the flight, but waits in front of the gate while it expects the person to be in its way.
A robot that cannot climb also waits there when its person has taken the stairs.
:mod:`agents.robot.steering.flight_clearing` decides when a robot leaves a flight to a person.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Final, Literal, NamedTuple

import numpy as np

from planning.arrays import Floats
from planning.building import Building, Gate
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import length
from planning.space import Space
from protocol.messages import FlightCleared, Point

BEYOND_M: Final = 0.7
"""A robot heads for a position this far beyond a gate, until it has crossed the gate."""

WAITS_M: Final = 1.3
"""Distance in front of a gate at which a robot waits. From there it sees along the flight."""

COMES_M: Final = 0.4
"""A person is coming towards a gate if their forecast gets this much nearer to it."""

MOUTH_M: Final = (3.0, 1.2)
"""How far the mouth of a gate reaches: in line with the flight, and in any other direction. A robot in the mouth is in
the way of a person who comes off the flight."""


class Clearing(NamedTuple):
    """A flight that a robot leaves, or stays away from, so that a person can pass."""

    gate: Gate
    """The gate by which the person will come out."""
    who: str
    bay: Point
    """Where the robot waits, on that gate's storey; metres."""
    said: FlightCleared | None
    """What the robot announces to its teammates; None if it has not noticed the person itself. Otherwise the robots
    would repeat each other's announcements for ever."""


class Stairs(NamedTuple):
    """What a robot knows of the stairs in one control period."""

    building: Building
    layer: int
    """The layer that the robot is in."""
    barred: Mapping[int, str]
    """The flights in front of which the robot waits: the flight's layer → the person who is in the way there."""


class LocalPath(NamedTuple):
    """The part of a path that a robot steers along now."""

    points: Floats
    """(m, 2), metres, in the robot's layer."""
    rest_m: float = 0.0
    """The length of the path after ``points``."""
    waits_for: str | None = None
    """The person on the flight, if ``points`` ends in front of a flight to wait for them."""


def is_in_the_way(building: Building, gate: Gate, paths: Floats) -> bool:
    """Whether a robot should wait in front of a gate for a person with the equally likely paths (p, t, 2), metres.

    A path blocks the robot if the person is on the first steps, or comes along the flight. For a robot on its way down,
    the whole straight run below it counts, because the robot could fall onto the person. The robot waits if at least
    half of the paths block it.
    """
    flight = building.flight_of(gate.flight)
    assert flight is not None
    on_flight = paths[building.layers_of(paths[:, 0]) == gate.flight]
    is_head = gate.storey == flight.head
    now_m, later_m = (depths_m(building, gate, on_flight[:, moment]) for moment in (0, -1))
    kept_m = building.straight_m(gate) if is_head and not flight.is_ramp else building.first_steps_m(gate)
    return 2 * int(np.count_nonzero((now_m <= kept_m) | (later_m <= now_m - COMES_M))) >= len(paths)


def depths_m(building: Building, gate: Gate, positions: Floats) -> Floats:
    """How far positions (n, 2) lie behind a gate, along its flight and on over the next storey: (n,), metres.

    The depth is negative on the gate's own storey, and NaN in any layer that the flight does not join.
    """
    flight = building.flight_of(gate.flight)
    layers = building.layers_of(positions)
    assert flight is not None
    (other,) = {*building.gates_of[gate.flight]} - {gate}
    along_m = building.along_m(gate.flight, positions)
    return np.select(
        [layers == gate.storey, layers == gate.flight, layers == other.storey],
        [
            -np.hypot(*(positions - gate.at(gate.storey)).T),
            along_m if gate.storey == flight.foot else flight.length_m - along_m,
            flight.length_m + np.hypot(*(positions - other.at(other.storey)).T),
        ],
        math.nan,
    )


def direction_to(building: Building, gate: Gate) -> Literal["down", "up"]:
    """The direction in which a robot on a flight gets to one of its gates."""
    return "down" if gate == building.gates_of[gate.flight][0] else "up"


def in_mouth_m(gate: Gate, positions: Floats, clear_m: float) -> Floats:
    """How deep a robot with this clearance is in a gate's mouth, at positions (n, 2) of its storey: (n,), metres."""
    arms = positions - gate.at(gate.storey)
    u, v = gate.inward
    is_in_line = (np.abs(arms @ (-v, u)) < 0.5 * gate.width_m + clear_m) & (arms @ (u, v) < clear_m)
    return np.asarray(np.maximum(np.where(is_in_line, *MOUTH_M) - np.hypot(*arms.T), 0.0))


def nearest_goal(routes: GeodesicMap, stairs: Stairs, position: Point, goal: Point) -> Point:
    """The goal itself if the robot can get there, and otherwise the nearest substitute. Metres.

    For a goal on a flight that begins on the robot's storey, the substitute is in front of that flight. For any other
    goal, it is the position on the robot's level that lies above or below the goal.
    """
    layer = stairs.building.layer_of(goal)
    if layer == stairs.layer or routes.leads_into(position, goal):
        return goal
    gates = [gate for gate in stairs.building.gates_of[stairs.layer] if gate.flight == layer]
    return gates[0].at(stairs.layer, -WAITS_M) if gates else Space.of(stairs.building).project(goal, position)


def localise(path: Floats, routes: GeodesicMap, stairs: Stairs) -> LocalPath:
    """The part of a robot's shortest path (m, 2), metres, up to just beyond its first gate, or to where it waits."""
    if not (jumps := Space.of(stairs.building).find_transitions(path)):
        return LocalPath(path)

    near = path[: jumps[0] + 1]
    layer = stairs.layer
    gate = min(stairs.building.gates_of[layer], key=lambda one: math.dist(one.at(layer), near[-1]))
    rest_m = length(path[jumps[0] :])
    if gate.flight in stairs.barred:
        there = routes.nearest(gate.at(layer, -WAITS_M))
        return LocalPath(routes.path(path[0], there), rest_m + WAITS_M, stairs.barred[gate.flight])

    beyond_m = BEYOND_M if layer == gate.storey else -BEYOND_M
    if math.dist(path[0], near[-1]) < BEYOND_M and routes.environment.line_of_sight(path[0], gate.at(layer, beyond_m)):
        near = path[:1]  # the robot need not pass the exact middle of the gate
    return LocalPath(np.vstack([near, routes.nearest(gate.at(layer, beyond_m))]), max(rest_m - BEYOND_M, 0.0))
