"""How the planners see each robot: its speed, its size, and the placements that it can reach."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from typing import TypeAlias

from agents.mission import Mission
from planning.placements.placement_graph import PlacementGraph
from planning.placements.wider_placements import widen
from planning.world.door_radii import SAME_M
from planning.world.world import World


@dataclass(frozen=True)
class RobotKind:
    """Robots that the planners cannot tell apart."""

    speed_m_s: float
    clear_radius_m: float
    """Its radius and its margin."""
    braking_s: float
    graph: PlacementGraph
    """Where it can drive. The placements of all kinds of a team have the same numbers."""


Fleet: TypeAlias = Mapping[str, RobotKind]
"""Name of each robot → its kind."""


def alike(mission: Mission, graph: PlacementGraph) -> Fleet:
    """The robots of a mission as if each were the largest and the slowest, on a graph that is made for that size."""
    kind = RobotKind(mission.least_speed_m_s, mission.clear_radius_m, mission.braking_s, graph)
    return dict.fromkeys((robot.name for robot in mission.robots), kind)


def each_its_own(mission: Mission, graph: PlacementGraph, world: World) -> Fleet:
    """The robots of a mission as they are, given the graph of the smallest on the map of the team's lines of sight.

    Raises:
        NothingLeft: a robot has no room near the base station.
    """

    @cache
    def graph_for(clear_radius_m: float) -> PlacementGraph:
        more_m = clear_radius_m - mission.margin_m - graph.radius_m
        if more_m <= SAME_M:
            return graph
        return widen(graph, more_m, mission.base_station.start, world.lanes(mission.door_radii, clear_radius_m))

    views = {robot.name: mission.for_robot(robot.name) for robot in mission.robots}
    return {
        name: RobotKind(own.robot_speed_m_s, own.clear_radius_m, own.braking_s, graph_for(own.clear_radius_m))
        for name, own in views.items()
    }
