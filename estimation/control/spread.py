"""Points spread evenly over a set in the plane, which stand for the set in :mod:`estimation.control.look_ahead`."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np

from estimation.arrays import Floats

_PLASTIC = 1.32471795724474602596
"""The plastic number.

Multiples of its powers fill the unit square as evenly as any known sequence (M. Roberts, 2018).
"""


def spread_points(polygons: Sequence[Floats], count: int) -> Floats:
    """Points spread evenly over polygons; equal polygons always give equal points.

    The function cuts each polygon into a fan of triangles and gives each triangle its share by area, so that bands far
    thinner than the distance between two points fill as evenly as squares.

    Args:
        polygons: convex, each (m, 2) float, counter-clockwise, metres, such as those of a tight set. Where two overlap,
            points are twice as dense.
        count: how many points.

    Returns:
        (count, 2) float, metres; (0, 2) when there is no area.
    """
    corners = [
        np.stack([np.broadcast_to(ring[0], ring[2:].shape), ring[1:-1], ring[2:]], axis=1)
        for ring in (np.asarray(polygon, dtype=np.float64) for polygon in polygons)
        if len(ring) > 2
    ]
    if not corners:
        return np.empty((0, 2))

    triangles = np.concatenate(corners)
    first = triangles[:, 0]
    side_b = triangles[:, 1] - triangles[:, 0]
    side_c = triangles[:, 2] - triangles[:, 0]
    areas = 0.5 * np.abs(side_b[:, 0] * side_c[:, 1] - side_b[:, 1] * side_c[:, 0])
    ends = np.cumsum(areas)
    if ends[-1] <= 0:
        return np.empty((0, 2))

    # Choose a triangle for each point by area, and a position in the unit square.
    chosen = np.searchsorted(ends, ends[-1] * (np.arange(count) + 0.5) / count)
    steps = np.arange(1, count + 1)[:, None] * np.array([1 / _PLASTIC, 1 / _PLASTIC**2])
    s, t = np.mod(steps + 0.5, 1).T
    # Half of the square is folded onto the triangle.
    flip = s + t > 1
    s = np.where(flip, 1 - s, s)
    t = np.where(flip, 1 - t, t)
    return np.asarray(first[chosen] + s[:, None] * side_b[chosen] + t[:, None] * side_c[chosen])
