"""Assigns robots to positions. The robots are interchangeable, so no robot has to overtake another."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence

import numpy as np

from agents.thesis.deployments.constants import SPARES
from planning.paths.geodesic import GeodesicMap
from planning.trees.deployment import identify_robots
from protocol.messages import Point


def assign(
    geodesics: GeodesicMap, robots: Mapping[str, Point], places: Sequence[Point], before: Mapping[str, Point]
) -> list[str]:
    """Return the robot for each position, so that the sum of squared distances is least.

    The plain sum of distances would not do: for robots on one path, that sum is the same whether or not a robot
    overtakes. The sum of squares is least if no robot overtakes.

    Args:
        geodesics: shortest paths of the robots.
        robots: the robots' positions; at least as many as ``places``.
        places: the positions to fill.
        before: the last goal of each robot. A robot is preferred for a position near its last goal.

    Complexity: O(k n²) for k robots and n places, and a search for each robot.
    """
    chosen = SPARES
    names = list(robots)
    costs = np.zeros((len(names), len(places)))
    for row, name in enumerate(names):
        costs[row] = geodesics.lengths(robots[name], places) ** 2
        if name in before:
            costs[row] -= [chosen.keeping_m2 * (math.dist(before[name], place) < chosen.kept_m) for place in places]
    return [names[row] for row in identify_robots(costs)]
