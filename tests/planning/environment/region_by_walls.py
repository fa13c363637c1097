"""The region in sight, by the wall that each direction meets first: a reference for tests and benchmarks."""

from __future__ import annotations

import math

import numpy as np
import shapely

from planning.arrays import Floats
from planning.environment import Environment


def region_by_walls(environment: Environment, place: tuple[float, float]) -> shapely.Polygon:
    """The region, metres. Between the directions of two neighbouring vertices, a single wall bounds the sight."""
    walls = environment.walls
    begins = walls[:, 0] - place
    along = walls[:, 1] - walls[:, 0]
    angles = np.unique(np.arctan2(begins[:, 1], begins[:, 0]))
    ends = np.append(angles[1:], angles[0] + 2.0 * math.pi)
    middles = 0.5 * (angles + ends)
    reach = _reach(middles, begins, along)
    nearest = np.argmin(reach, axis=1)
    far = reach[np.arange(len(middles)), nearest]
    wide = ends - angles > _NARROW
    sees = wide & np.isfinite(far)
    # From a place on a wall, some directions lead into the wall.
    halfway = 0.5 * far[sees, None] * np.stack([np.cos(middles[sees]), np.sin(middles[sees])], axis=1)
    sees[sees] = environment.contains(halfway + place)
    if not sees.any():
        return shapely.Polygon()
    corners = np.zeros((len(angles), 2, 2))
    seen = nearest[sees]
    corners[sees] = _meet(np.stack([angles[sees], ends[sees]], axis=1), begins[seen], along[seen])
    corners = corners[wide].reshape(-1, 2) + place
    region = shapely.Polygon(corners)
    return region if region.is_valid else shapely.buffer(region, 0.0)


_NARROW = 1e-12
"""Radians; narrower sectors are ignored."""

_TOUCHING_M = 1e-12
"""The place lies on walls that are no farther than this."""


def _reach(angles: Floats, begins: Floats, along: Floats) -> Floats:
    """(a, w) float: distance of each wall in each direction, metres; inf if the direction misses it."""
    u = np.cos(angles)[:, None]
    v = np.sin(angles)[:, None]
    with np.errstate(divide="ignore", invalid="ignore"):
        across = u * along[:, 1] - v * along[:, 0]
        far = (begins[:, 0] * along[:, 1] - begins[:, 1] * along[:, 0]) / across
        share = (begins[:, 0] * v - begins[:, 1] * u) / across
    met = (far > _TOUCHING_M) & (share >= 0.0) & (share <= 1.0)
    return np.where(met, far, math.inf)


def _meet(sides: Floats, begins: Floats, along: Floats) -> Floats:
    """(n, 2, 2) float: where rays in two directions (n, 2) from the place meet the line of a wall (n,)."""
    u = np.cos(sides)
    v = np.sin(sides)
    across = u * along[:, 1:] - v * along[:, :1]
    far = (begins[:, :1] * along[:, 1:] - begins[:, 1:] * along[:, :1]) / across
    return np.stack([u * far, v * far], axis=-1)
