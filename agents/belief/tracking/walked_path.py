"""Keeps the path that a person has probably walked, if their phone reports their steps.

The path is the history of a likely particle, and not the series of past estimates. So it leads through doors, and is
corrected when a later turn shows which corridor the person had taken. Each particle keeps its recent positions as its
*trail*. For the time before the trails, all particles share one path.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

import numpy as np
import shapely

from agents.belief.tracking.track import Gait
from planning.arrays import Floats
from planning.space import Space
from protocol.messages import Point

PITCH_M: Final = 1.0
"""The distance that the person walks between two positions of a trail."""

TRAIL_POSITIONS: Final = 24
"""Number of positions in each particle's trail. Most particles agree on older positions, so those are kept only for the
likeliest particle."""

MOST_PATH_POSITIONS: Final = 300
"""Greatest number of positions in the shared path from before the trails."""

WITHIN_M: Final = 0.4
"""Greatest distance of a simplified path from the positions that it replaces."""


def extend_trails(gait: Gait, places: Floats, walked_m: float) -> Gait:
    """The gait after a walk of ``walked_m``. Once in ``PITCH_M``, ``places`` (n, 2) are added to the trails."""
    if gait.trailed_m + walked_m < PITCH_M:
        return replace(gait, trailed_m=gait.trailed_m + walked_m)

    trails = np.concatenate([gait.trails, places[:, None]], axis=1)
    path = gait.path
    if trails.shape[1] > TRAIL_POSITIONS:
        x, y = trails[gait.log_weights.argmax(), 0].tolist()
        trails = trails[:, 1:]
        path = (*path[1 - MOST_PATH_POSITIONS :], (x, y))
    return replace(gait, trails=trails, path=path, trailed_m=0.0)


def trace_path(gait: Gait, places: Floats, position: Point, most: int, space: Space) -> tuple[Point, ...]:
    """The last ``most`` corners of the path to ``position``, along the trail of the nearest of ``places`` (n, 2)."""
    trail = gait.trails[np.hypot(*(places - position).T).argmin()]
    points = np.vstack([np.reshape(gait.path, (-1, 2)), trail, position])
    corners = [point for piece in space.split(points) for point in _thin(piece).tolist()]
    return tuple((round(x, 1), round(y, 1)) for x, y in corners[-most:])


def _thin(points: Floats) -> Floats:
    if len(points) < 3:
        return points
    return shapely.get_coordinates(shapely.simplify(shapely.LineString(points), WITHIN_M, preserve_topology=False))
