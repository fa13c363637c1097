"""How many relays no team can do without, wherever its robots stand.

The base station lights what it sees. A relay in the light lights what it sees in turn, and so on. What is dark after i
relays cannot be joined by i relays. Sight lines leave the light only across its *windows*, the pieces of its border
that are no wall, so it suffices to look from there. The light is always a little too large, never too small
(:func:`~planning.environment.visible_region.seen_from_lines`): so the bound holds for all places, not for a sample.
"""

from __future__ import annotations

import math
from typing import Final

import shapely

from planning.environment import Environment
from planning.environment.visible_region import seen_from_lines, visible_region

STRIP_M: Final = 0.02
"""Strips of ground that are narrower do not count as places where the agent can be."""

VIEWS: Final = 2000
"""Places from which windows are looked through, for each relay."""

LEAST_SHARE: Final = 1e-4
"""Of the map's size: two such places are not nearer."""


def count_surely_needed(
    environment: Environment, ground: Environment, base: tuple[float, float], views: int = VIEWS
) -> int:
    """Count the relays without which some place of the agent cannot be joined to the base station.

    Args:
        environment: the map as drawn.
        ground: where the agent can be.
        base: (x, y), metres, map frame.
        views: places that are looked from, for each relay. More make the bound sharper, above all with thin walls.

    Returns:
        A lower bound. With many views it is the least number wherever that does not hang on a few centimetres.

    Complexity: that of as many regions in sight as there are views, for each relay.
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
