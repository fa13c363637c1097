"""The path that a person has probably walked.

It is the past of a likely particle, and not the series of past estimates. So it leads through doors, and is corrected
when a later turn shows which corridor the person had taken.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

import numpy as np
import shapely

from agents.tracking.track import Gait
from planning.arrays import Floats
from planning.space import Space
from protocol.messages import Point

PITCH_M: Final = 1.0
"""The distance that the person walks between two positions of a trail."""

TRAILED: Final = 24
"""Each particle keeps so many positions. Most share the older ones, so only the likeliest of these are kept."""

LONGEST: Final = 300
"""At most so many of those are kept."""

WITHIN_M: Final = 0.4
"""A path that is thinned stays so near to its positions."""


def extend_trails(gait: Gait, places: Floats, walked_m: float) -> Gait:
    """The gait of particles that have walked some distance to positions (n, 2), metres."""
    if gait.trailed_m + walked_m < PITCH_M:
        return replace(gait, trailed_m=gait.trailed_m + walked_m)
    trails = np.concatenate([gait.trails, places[:, None]], axis=1)
    path = gait.path
    if trails.shape[1] > TRAILED:
        x, y = trails[gait.log_weights.argmax(), 0].tolist()
        trails = trails[:, 1:]
        path = (*path[1 - LONGEST :], (x, y))
    return replace(gait, trails=trails, path=path, trailed_m=0.0)


def trace_path(gait: Gait, places: Floats, position: Point, most: int, space: Space) -> tuple[Point, ...]:
    """The corners of the path to a position, by the nearest of some particles (n, 2); the last ``most`` of them."""
    trail = gait.trails[np.hypot(*(places - position).T).argmin()]
    points = np.vstack([np.reshape(gait.path, (-1, 2)), trail, position])
    corners = [point for piece in space.split(points) for point in _thin(piece).tolist()]
    return tuple((round(x, 1), round(y, 1)) for x, y in corners[-most:])


def _thin(points: Floats) -> Floats:
    if len(points) < 3:
        return points
    return shapely.get_coordinates(shapely.simplify(shapely.LineString(points), WITHIN_M, preserve_topology=False))
