"""The geometric tests behind the guard's limit for speed zones. A zone's *border* (b, 5) is all edges of its rings."""

from __future__ import annotations

import numpy as np

from planning.arrays import Bools, Floats
from planning.guard.stopping import POINTS, SPEEDS
from planning.kernel import kernel
from planning.segments import distance_to_capsules, gap_between


@kernel
def may_be_within(x: float, y: float, border: Floats, margin_m: float) -> bool:
    """Whether a point lies inside a border, or within a margin of it. It counts the edges to the right of the point."""
    is_inside = False
    for edge in range(len(border)):
        ax, ay, bx, by, _ = border[edge]
        if (ay > y) != (by > y) and x < ax + (y - ay) * (bx - ax) / (by - ay):
            is_inside = not is_inside
    return is_inside or distance_to_capsules(x, y, border) <= margin_m


@kernel
def arrive_slowly(places: Floats, speeds_m_s: Floats, border: Floats, margin_m: float, limit_m_s: float) -> Bools:
    """On which tracks (n, SPEEDS) a body keeps to a speed limit wherever it is within a margin of a border.

    ``places`` and ``speeds_m_s`` are the fields of :class:`planning.guard.stopping.StoppingTracks`.
    """
    permitted = np.ones(places.shape[:2], np.bool_)
    for i in range(len(places)):
        for k in range(SPEEDS):
            for point in range(1, POINTS):
                if max(speeds_m_s[i, k, point - 1], speeds_m_s[i, k, point]) <= limit_m_s + 1e-9:
                    continue

                px, py = places[i, k, point - 1]
                qx, qy = places[i, k, point]
                for edge in range(len(border) if permitted[i, k] else 0):
                    ax, ay, bx, by, radius_m = border[edge]
                    if gap_between(px, py, qx, qy, ax, ay, bx, by) <= radius_m + margin_m:
                        permitted[i, k] = False
                        break
    return permitted
