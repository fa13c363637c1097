"""Which robot takes which place. Robots are alike, so an assignment exists in which nobody overtakes."""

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
    """The robot for each place that makes the sum of squared distances least.

    The sum of distances would not do: for robots on one way it is the same whoever overtakes. The squares are least if
    nobody does.

    Args:
        geodesics: shortest paths of the robots.
        robots: their positions; at least as many as places.
        places: the places to fill.
        before: where each robot was sent last; it is preferred for a place near that.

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
