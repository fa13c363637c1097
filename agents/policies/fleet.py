"""The planners' model of each robot: its speed, its size, and the placements that it can reach.

A *placement* is a candidate position for a relay.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from typing import Final, TypeAlias

from agents.core.briefing import Team
from planning.placements.placement_graph import PlacementGraph
from planning.placements.wider_placements import widen
from planning.world.door_radii import SAME_M
from planning.world.world import World
from planning.world.zones import NO_ZONES, Zones

KEEPS_UP: Final = 0.75
"""A robot can escort a person only if its top speed is at least this share of the person's top speed."""


@dataclass(frozen=True)
class RobotKind:
    """The properties of a group of robots that the planners treat as equal."""

    speed_m_s: float
    clear_radius_m: float
    """The robot's radius plus its safety margin."""
    braking_s: float
    graph: PlacementGraph
    """Where the robot can drive. A placement has the same index in the graphs of all kinds of a team."""
    climb_m_s: float | None = None
    """The robot's speed on stairs; None if it cannot climb stairs."""
    zones: Zones = NO_ZONES
    """Has the speed zones that slow the robot."""

    @property
    def stretch(self) -> float:
        """The extra time for a metre of stairs, divided by the time for a metre of level floor."""
        return 0.0 if self.climb_m_s is None else max(self.speed_m_s / self.climb_m_s - 1.0, 0.0)


Fleet: TypeAlias = Mapping[str, RobotKind]
"""Name of each robot → its kind."""


def alike(team: Team, graph: PlacementGraph, world: World) -> Fleet:
    """The fleet in which every robot counts as the largest and the slowest. ``graph`` is made for that size."""
    paces_m_s = [one.climb_m_s for one in team.robots.values()]
    clear_m = team.envelope.clear_radius_m
    climb_m_s = None if None in paces_m_s else min(filter(None, paces_m_s), default=None)

    if graph.free.building is not None and climb_m_s is None:
        graph = widen(graph, 0.0, team.base_position, wheels_m=clear_m)
    kind = RobotKind(team.least_robot_speed_m_s, clear_m, team.envelope.braking_s, graph, climb_m_s, world.zones)
    return dict.fromkeys(team.robots, kind)


def each_its_own(team: Team, graph: PlacementGraph, world: World) -> Fleet:
    """The fleet in which every robot has its own size and speed.

    ``graph`` is the graph of the smallest robot. It lies on the map that is used for planning lines of sight.

    Raises:
        NothingLeft: a robot has no room near the base station.
    """

    @cache
    def graph_for(clear_radius_m: float, on_wheels: bool) -> PlacementGraph:
        more_m = clear_radius_m - team.envelope.margin_m - graph.radius_m
        if more_m <= SAME_M and not on_wheels:
            return graph

        lanes = world.lanes(team.door_radii, clear_radius_m)
        wheels_m = clear_radius_m if on_wheels else None
        return widen(graph, more_m * (more_m > SAME_M), team.base_position, lanes, wheels_m)

    has_stairs = graph.free.building is not None
    return {
        name: RobotKind(
            own.speed_m_s,
            own.clear_radius_m,
            own.braking_s,
            graph_for(own.clear_radius_m, has_stairs and own.climb_m_s is None),
            own.climb_m_s,
            world.zones,
        )
        for name, own in team.robots.items()
    }
