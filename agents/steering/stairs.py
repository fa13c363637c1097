"""How a robot deals with the stairs of a building.

A robot steers within its own layer, whose floor reaches a little beyond each gate. It follows its path up to the first
gate. It waits in front of the gate while a person may be on the flight, and so does a robot on wheels whose person has
taken the stairs.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Floats
from planning.building import Building
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import length
from planning.plane import beside, find_jumps
from protocol.messages import Point

BEYOND_M: Final = 0.7
"""A robot heads for a position so far beyond a gate, until it has crossed."""

WAITS_M: Final = 1.3
"""It waits so far in front of a gate, from where it sees along the flight."""


class Stairs(NamedTuple):
    """What a robot knows of the stairs in one control period."""

    building: Building
    layer: int
    """The one that the robot is in."""
    climb_m_s: float | None
    """The robot's pace on a flight; None if it takes none."""
    barred: Mapping[int, str]
    """The layer of each flight that it must not enter → the person who may be on it."""

    @property
    def is_on_flight(self) -> bool:
        """Whether the robot is on a flight."""
        return self.layer >= len(self.building.storeys)


class LocalPath(NamedTuple):
    """The part of a path that a robot steers along now."""

    points: Floats
    """(m, 2), metres, in the robot's layer."""
    rest_m: float = 0.0
    """The length of the path after that part."""
    waits_for: str | None = None
    """The person on the flight in front of which that part ends."""


def nearest_goal(routes: GeodesicMap, stairs: Stairs, position: Point, goal: Point) -> Point:
    """A goal, metres, if the robot can get there. Else the stairs that it is on, or the place above or below it."""
    layer = stairs.building.layer_of(goal)
    if layer == stairs.layer or (stairs.climb_m_s is not None and routes.joins(position, goal)):
        return goal
    gates = [gate for gate in stairs.building.gates_of[stairs.layer] if gate.flight == layer]
    return gates[0].at(stairs.layer, -WAITS_M) if gates else beside(goal, position)


def localise(path: Floats, routes: GeodesicMap, stairs: Stairs) -> LocalPath:
    """The part of a robot's shortest path (m, 2), metres, up to just beyond its first gate, or to where it waits."""
    if not (jumps := find_jumps(path)):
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
