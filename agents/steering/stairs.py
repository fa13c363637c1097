"""How a robot deals with the stairs of a building.

A robot steers within its own layer, whose floor reaches a little beyond each gate. It follows its path up to the first
gate. It follows a person onto the flight, but waits in front of the gate while it expects the person to be in its way.
So does a robot on wheels whose person has taken the stairs.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Floats
from planning.building import Building, Gate
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import length
from planning.space import Space
from protocol.messages import Point

BEYOND_M: Final = 0.7
"""A robot heads for a position so far beyond a gate, until it has crossed."""

WAITS_M: Final = 1.3
"""It waits so far in front of a gate, from where it sees along the flight."""

COMES_M: Final = 0.4
"""A person whose forecast gets so much nearer to a gate is coming towards it."""


class Stairs(NamedTuple):
    """What a robot knows of the stairs in one control period."""

    building: Building
    layer: int
    """The one that the robot is in."""
    barred: Mapping[int, str]
    """The layer of each flight in front of which it waits → the person who is in its way there."""


class LocalPath(NamedTuple):
    """The part of a path that a robot steers along now."""

    points: Floats
    """(m, 2), metres, in the robot's layer."""
    rest_m: float = 0.0
    """The length of the path after that part."""
    waits_for: str | None = None
    """The person on the flight in front of which that part ends."""


def is_in_the_way(building: Building, gate: Gate, paths: Floats) -> bool:
    """Whether a robot should wait in front of a gate for a person with some equally likely paths (p, t, 2), metres.

    It waits for a person who is on the first steps, or who comes along the flight. On the way down, it also waits
    while the person is on the run below, onto whom it could fall.
    """
    flight = building.flight_of(gate.flight)
    assert flight is not None
    ends = paths[building.layers_of(paths[:, 0]) == gate.flight][:, [0, -1]]
    is_head, points = gate.storey == flight.head, ends.reshape(-1, 2)
    along_m, layers = building.along_m(gate.flight, points), building.layers_of(points)
    inside_m = flight.length_m - along_m if is_head else along_m
    now_m, later_m = (
        np.where(layers == gate.flight, inside_m, np.where(layers == gate.storey, 0.0, math.inf)).reshape(-1, 2).T
    )
    kept_m = building.straight_m(gate) if is_head and not flight.is_ramp else building.first_steps_m(gate)
    return 2 * int(np.count_nonzero((now_m <= kept_m) | (later_m <= now_m - COMES_M))) >= len(paths)


def nearest_goal(routes: GeodesicMap, stairs: Stairs, position: Point, goal: Point) -> Point:
    """A goal, metres, if the robot can get there. Else the stairs that it is on, or the place above or below it."""
    layer = stairs.building.layer_of(goal)
    if layer == stairs.layer or routes.leads_into(position, goal):
        return goal
    gates = [gate for gate in stairs.building.gates_of[stairs.layer] if gate.flight == layer]
    return gates[0].at(stairs.layer, -WAITS_M) if gates else Space.of(stairs.building).project(goal, position)


def localise(path: Floats, routes: GeodesicMap, stairs: Stairs) -> LocalPath:
    """The part of a robot's shortest path (m, 2), metres, up to just beyond its first gate, or to where it waits."""
    if not (jumps := Space.of(stairs.building).find_transitions(path)):
        return LocalPath(path)
    near, layer = path[: jumps[0] + 1], stairs.layer
    gate = min(stairs.building.gates_of[layer], key=lambda one: math.dist(one.at(layer), near[-1]))
    rest_m = length(path[jumps[0] :])
    if gate.flight in stairs.barred:
        there = routes.nearest(gate.at(layer, -WAITS_M))
        return LocalPath(routes.path(path[0], there), rest_m + WAITS_M, stairs.barred[gate.flight])
    beyond_m = BEYOND_M if layer == gate.storey else -BEYOND_M
    if math.dist(path[0], near[-1]) < BEYOND_M and routes.environment.line_of_sight(path[0], gate.at(layer, beyond_m)):
        near = path[:1]  # it need not pass the very middle
    return LocalPath(np.vstack([near, routes.nearest(gate.at(layer, beyond_m))]), max(rest_m - BEYOND_M, 0.0))
