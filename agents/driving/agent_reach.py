"""Where the agent can get by some time, from where a robot last knew it to be."""

from __future__ import annotations

import math
import struct
from typing import Final

import numpy as np
import shapely

from agents.driving.agent_source import AgentSource, PossiblePlaces
from agents.mission import Mission
from planning.environment import Environment
from protocol.messages import Point

LOST_M2: Final = 4.0
"""An agent that may be anywhere on a larger area, m², is lost. One that was just ranged from within 1 m never is."""

ROUNDING_M: Final = 1e-6
"""Two distances that differ by less may be equal."""

_QUARTER: Final = 4
"""Number of sides of a quarter circle."""

OUTWARDS: Final = 1.0 / math.cos(0.25 * np.pi / _QUARTER)
"""A polygon with so many sides lies around the unit circle if its corners are at this distance."""

_FRONT: Final = [
    (OUTWARDS * math.sin(turn), -OUTWARDS * math.cos(turn))
    for turn in np.linspace(0.0, np.pi, 2 * _QUARTER + 1).tolist()
]
"""Corners of a polygon around the front half of the unit disc, from right to left; it is driving along x."""

_POLYGON: Final = struct.Struct(f"<BIII{2 * len(_FRONT) + 6}d")
"""Well-known binary of a polygon with two corners more. Shapely takes four times as long to make one of an array."""


def ahead(place: Point, velocity: Point, for_s: float, apart_m: float) -> shapely.Geometry:
    """Where the agent's centre would be in front of a robot and in touch with it, at any moment of a step.

    Args:
        place: where the robot is, metres, map frame.
        velocity: of the step, m/s; not zero.
        for_s: how long it lasts.
        apart_m: distance between the centres of two bodies in touch.

    Returns:
        A polygon that contains all such places, and reaches at most 2 % of ``apart_m`` farther.
    """
    speed_m_s = math.hypot(*velocity)
    u, v = velocity[0] / speed_m_s, velocity[1] / speed_m_s
    (x, y), length_m = place, speed_m_s * for_s
    right, left = (0.0, apart_m * _FRONT[0][1]), (0.0, apart_m * _FRONT[-1][1])
    ring = (right, *[(length_m + apart_m * forth, apart_m * aside) for forth, aside in _FRONT], left, right)
    numbers = [number for forth, aside in ring for number in (x + forth * u - aside * v, y + forth * v + aside * u)]
    polygon: shapely.Geometry = shapely.from_wkb(_POLYGON.pack(1, 3, 1, len(ring), *numbers))
    return polygon


def ground_near(floor: Environment, shape: shapely.Geometry, reach_m: float, position: Point) -> shapely.Geometry:
    """The ground within reach of a shape that is not behind walls for somebody at a position. Metres, map frame.

    If the floor has no ground there at all, it is wrong, and its walls do not count.
    """
    around = shapely.buffer(shape, OUTWARDS * reach_m, quad_segs=_QUARTER)
    if floor.surrounds(around) or shapely.is_empty(free := floor.free_part(around)):
        return around
    parts = shapely.get_parts(free)
    here: shapely.Geometry = parts[np.argmin(shapely.distance(parts, shapely.points(position)))]
    return here


class AgentReach:
    """Answers for one robot. :meth:`may_reach` comes first: the other tests use the region that it has looked up.

    Args:
        mission: radii, and the agent's speed.
        environment: has the walls that the agent cannot pass.
        agent: what the robot knows of the agent's place.
    """

    def __init__(self, mission: Mission, environment: Environment, agent: AgentSource) -> None:
        self._environment, self._agent = environment, agent
        self._apart_m, self._agent_speed_m_s = mission.clear_radius_m + mission.agent_radius_m, mission.agent_speed_m_s
        self._known: tuple[PossiblePlaces, float] | None = None

    def use_walls(self, environment: Environment) -> None:
        """Take other walls for those that the agent cannot pass."""
        self._environment = environment

    @property
    def was_found(self) -> bool:
        """Whether anything was known of the agent at the last look."""
        return self._known is not None

    def may_reach(self, shape: shapely.Geometry | Point, until_s: float, now_s: float, reach_m: float = 0.0) -> bool:
        """Whether the agent can get within reach of a shape or place by some time if there are no walls."""
        self._known = self._agent.where(now_s)
        return self._known is not None and self._may_be_near(shape, until_s, reach_m)

    def _may_be_near(self, shape: shapely.Geometry | Point, until_s: float, reach_m: float) -> bool:
        assert self._known is not None
        distance_m = self._walks_m(until_s) + reach_m
        if isinstance(shape, tuple):
            return self._known[0].is_near(distance_m, shape)
        return self._known[0].is_within(distance_m, shape)

    def is_far_from_way(self, start: Point, velocity: Point, lasts_s: float, until_s: float) -> bool:
        """Whether the agent clearly cannot get :func:`ahead` by some time: a rectangle and a circle tell."""
        assert self._known is not None
        if (circle := self._known[0].circle) is None:
            return False
        (x, y), radius_m = circle
        speed_m_s, reach_m = math.hypot(*velocity), OUTWARDS * self._apart_m
        dx, dy = (x - start[0]) / speed_m_s, (y - start[1]) / speed_m_s
        along_m, aside_m = dx * velocity[0] + dy * velocity[1], abs(dy * velocity[0] - dx * velocity[1])
        beyond_m = max(0.0, -along_m, along_m - reach_m - speed_m_s * lasts_s)
        off_m = math.hypot(beyond_m, max(0.0, aside_m - reach_m))
        return off_m > self._walks_m(until_s) + radius_m + ROUNDING_M

    def comes_in_sight(self, front: shapely.Geometry, until_s: float, position: Point) -> bool:
        """Whether the robot sees a place from where the agent can get in front of it. Then :meth:`may_come` is sure.

        All within reach of the front is convex, and the robot is in it. So the line of sight lies there, too.
        """
        assert self._known is not None
        place, goal = self._known[0].shortest_line(front)
        near = math.dist(place, goal) <= self._walks_m(until_s)
        return near and self._environment.line_of_sight(position, place)

    def may_come(self, front: shapely.Geometry, until_s: float, position: Point) -> bool:
        """Whether the agent can get in front of the robot by some time round the walls."""
        assert self._known is not None
        return self._known[0].is_within(0.0, self.ground(front, self._walks_m(until_s), position))

    def middle(self, now_s: float) -> Point:
        """The middle of where the agent may be; far away if it was never found."""
        known = self._agent.where(now_s)
        if known is None:
            return math.inf, math.inf
        x, y = shapely.get_coordinates(shapely.centroid(known[0].shape))[0].tolist()
        return x, y

    def ground(self, shape: shapely.Geometry, reach_m: float, position: Point) -> shapely.Geometry:
        """The ground within reach of a shape that is not behind walls for somebody at a position."""
        return ground_near(self._environment, shape, reach_m, position)

    def _walks_m(self, until_s: float) -> float:
        """How far the agent can have walked by some time from where it was known to be."""
        assert self._known is not None
        return self._agent_speed_m_s * max(0.0, until_s - self._known[1])

    def is_lost(self, now_s: float) -> bool:
        """Whether nobody sees the agent, or it may be anywhere on more than :data:`LOST_M2`."""
        if self._known is None or self._agent.is_out_of_sight(now_s):
            return True
        region, walks_m = self._known[0].shape, self._walks_m(now_s)
        # Its area once it has grown by that; exact for a convex region.
        return float(shapely.area(region) + walks_m * shapely.length(region) + math.pi * walks_m**2) > LOST_M2
