"""A lower bound on the number of relays that a team needs, wherever its robots stand.

Think of the base station as a lamp that lights what it sees. A relay in the light lights what it sees in turn. Ground
that is dark after i relays cannot be connected by i relays. Lines of sight leave the lit region only across its
*windows*, the pieces of its border that are no wall. So it suffices to look from the windows. The lit region is always
a little too large, never too small (:func:`~planning.environment.visible_region.seen_from_lines`). So the bound holds
for all positions, and not only for a sample.
"""

from __future__ import annotations

import math
from typing import Final

import shapely

from planning.environment import Environment
from planning.environment.visible_region import seen_from_lines, visible_region

STRIP_M: Final = 0.02
"""Strips of ground that are narrower than this do not count as positions of the agent."""

VIEWS: Final = 2000
"""Number of viewpoints on the windows, for each relay."""

LEAST_SHARE: Final = 1e-4
"""Least distance between two viewpoints, as a share of the map's size."""


def count_surely_needed(
    environment: Environment, ground: Environment, base: tuple[float, float], views: int = VIEWS
) -> int:
    """Count the relays without which some place of the agent cannot be joined to the base station.

    Args:
        environment: the map as drawn.
        ground: where the agent can be.
        base: (x, y), metres, map frame.
        views: number of viewpoints for each relay. More make the bound sharper, above all with thin walls.

    Returns:
        A lower bound. With many views it equals the true minimum, unless the minimum depends on a few centimetres.

    Complexity: one visible region for each view and each relay.
    """
    lit: shapely.Geometry = visible_region(environment, base)
    old: shapely.Geometry = shapely.Polygon()
    inside = shapely.buffer(environment.polygon, -10.0 * environment.tolerance_m)
    least_m = LEAST_SHARE * math.sqrt(environment.area)
    relays = 0

    while not is_strip(shapely.difference(ground.polygon, lit)):
        windows = shapely.difference(shapely.intersection(shapely.boundary(lit), inside), old)
        distance_m = max(least_m, shapely.length(windows) / (2.0 * views))
        old = lit
        lit = shapely.union(lit, seen_from_lines(environment, windows, distance_m))
        if shapely.area(lit) <= shapely.area(old):  # no chain reaches the rest
            break
        relays += 1
    return relays


def is_strip(region: shapely.Geometry) -> bool:
    """Whether no place of a region is farther than half a strip's width from its border."""
    return bool(shapely.is_empty(shapely.buffer(region, -0.5 * STRIP_M)))
