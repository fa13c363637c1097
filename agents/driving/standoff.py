"""Notices that a robot and the agent have been in each other's way for so long that the leader has to plan anew."""

from __future__ import annotations

import math
from typing import Final

import shapely

from agents.driving.agent_reach import AgentReach
from agents.mission import Mission
from planning.environment import Environment
from protocol.messages import Point

PATIENCE_S: Final = 1.5
"""Robot and agent may be in each other's way for so long before the leader is asked for another plan …"""

WAITS_S: Final = 3.0
"""… or so long, if the agent can pass, and the robot gets new ways from where it stands."""

WALKED_M: Final = 0.5
"""An agent that has got so far meanwhile is on its way. Its place is known to some decimetres."""

BESIDE_M: Final = 0.3
"""A robot and an agent with no more room than this between them may be in each other's way."""

SAME_PLACE_M: Final = 0.05
"""A robot that stands moves by no more, but for the errors of its pose."""


class Standoff:
    """Watches one robot.

    Args:
        mission: radii.
        environment: the map as drawn.
        reach: where the agent can be.
    """

    def __init__(self, mission: Mission, environment: Environment, reach: AgentReach) -> None:
        self._environment, self._reach, self._agent_radius_m = environment, reach, mission.agent_radius_m
        self._apart_m = mission.clear_radius_m + mission.agent_radius_m
        self._met_s = self._hindered_s = math.inf
        """Since when and until when robot and agent have been in each other's way."""
        self._met_at: Point = (math.nan, math.nan)
        """Where the agent was then, about."""
        self._stood: tuple[Point, bool] = ((math.nan, math.nan), False)
        """Where the robot stood when that was last asked, and whether the agent cannot pass it there."""

    def use_map(self, environment: Environment) -> None:
        """Judge by a corrected map where the robot bars the agent."""
        self._environment, self._stood = environment, ((math.nan, math.nan), False)

    def is_stuck(self, position: Point, now_s: float, *, waits: bool, stands: bool, patient: bool) -> bool:
        """Whether robot and agent have been in each other's way for so long that others must plan.

        Either the robot waits for the agent, or it stands beside the agent in a passage that is too narrow for two. To
        be asked after each step. The time begins anew after each yes.

        Args:
            position: where the robot is.
            now_s: the present time.
            waits: whether it waits for the agent.
            stands: whether it stands.
            patient: whether it can hand back its way, and so gets another without everybody holding.
        """
        if not (waits or (stands and self._is_beside(position, now_s) and self._bars(position))):
            if not (patient and stands and now_s <= self._hindered_s + PATIENCE_S):  # it may wait for its next way
                self._met_s = math.inf
            return False
        self._hindered_s = now_s
        if self._met_s == math.inf:
            self._met_s, self._met_at = now_s, self._reach.middle(now_s)
        if now_s < self._met_s + (WAITS_S if patient and not self._bars(position) else PATIENCE_S):
            return False
        self._met_s = math.inf
        # One that walks on gets out of the way by itself.
        return math.dist(self._reach.middle(now_s), self._met_at) < WALKED_M

    def _is_beside(self, position: Point, now_s: float) -> bool:
        near = self._reach.may_reach(position, now_s, now_s, self._apart_m + BESIDE_M)
        return near and not self._reach.is_lost(now_s)

    def _bars(self, position: Point) -> bool:
        """Whether the agent cannot pass a robot that stands here."""
        if not math.dist(position, self._stood[0]) <= SAME_PLACE_M:
            self._stood = position, self._parts_ground(position)
        return self._stood[1]

    def _parts_ground(self, position: Point) -> bool:
        """Whether a robot parts the ground around it into pieces between which the agent cannot walk."""
        here = shapely.points(position)
        disc = shapely.buffer(here, 3.0 * self._apart_m)
        if self._environment.surrounds(disc):
            return False  # as in most places: all around it is free
        around = self._environment.free_part(disc)
        ground = shapely.buffer(around, -self._agent_radius_m)
        left = shapely.difference(ground, shapely.buffer(here, self._apart_m))
        return len(shapely.get_parts(left)) > len(shapely.get_parts(ground))
