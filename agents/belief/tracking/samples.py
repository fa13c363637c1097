"""Picks a few sample positions that represent the person's feasible set, or the whole floor."""

from __future__ import annotations

import math

import numpy as np

from agents.belief.tracking.constants import SEARCH
from planning.arrays import Floats
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from protocol.messages import Point


def sample(geodesics: GeodesicMap, center: Point | Floats, places: Floats) -> Floats:
    """A few well-spaced positions out of ``center`` and ``places`` (m, 2), metres, moved into free space.

    The first of them is the centre.
    """
    points = np.concatenate([np.reshape(center, (1, 2)), places])
    for row in np.flatnonzero(~geodesics.environment.contains(points)):
        points[row] = geodesics.nearest(points[row])
    return thin(points, SEARCH.samples, SEARCH.pitch_m)


def thin(points: Floats, number: int, pitch_m: float = 0.0) -> Floats:
    """Farthest-point sampling: at most ``number`` of the points (m, 2), beginning with the first point.

    The sampling ends early when every point is within ``pitch_m`` of a chosen point.
    """
    chosen = [0]
    gaps = np.hypot(*(points - points[0]).T)
    while len(chosen) < number and gaps.max() > pitch_m:
        chosen.append(int(gaps.argmax()))
        gaps = np.minimum(gaps, np.hypot(*(points - points[chosen[-1]]).T))
    return points[chosen]


def spread(geodesics: GeodesicMap) -> GeodesicTable:
    """The table of shortest paths to positions that represent the whole map.

    The positions are a grid, and the convex corners of the free space, which are hard to see into.
    """
    free = geodesics.environment
    storeys = 1 if free.building is None else len(free.building.storeys)
    # The table grows with the square of the number of positions, so that number grows only with √storeys.
    spacing_m = math.sqrt(free.area / (SEARCH.nodes * math.sqrt(storeys)))

    low = np.array(free.bounds[:2])
    high = np.array(free.bounds[2:])
    numbers = np.floor((high - low) / spacing_m).astype(int) + 1
    first = low + 0.5 * (high - low - (numbers - 1) * spacing_m)
    grid = np.stack(np.meshgrid(*(np.arange(number) for number in numbers), indexing="ij"), axis=-1).reshape(-1, 2)
    points = first + grid * spacing_m

    places = np.concatenate([free.vertices[~free.is_reflex], points[free.contains(points)]])
    if free.building is not None:  # nobody's goal is on the stairs
        on_storeys = [(x, y) for x, y in places[~free.space.are_on_stairs(places)].tolist()]
        places = np.array([place for place in on_storeys if free.space.settle(place) == place])
    return GeodesicTable(geodesics, places)
