"""Casts rays from a point in all directions, among walls and discs."""

from __future__ import annotations

import math

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats
from planning.kernel import kernel


def cast_rays(
    origin: tuple[float, float],
    first_rad: float,
    count: int,
    reach_m: float,
    walls: ArrayLike,
    discs: ArrayLike,
    after_m: Floats | None = None,
) -> Floats:
    """The distance along each ray to the first wall or disc: (count,) float, metres; infinite beyond the reach.

    A wall is seen only from its left, where free space is. So if the origin lies inside an obstacle, the rays pass out
    of that obstacle without a hit.

    Args:
        origin: metres, map frame.
        first_rad: direction of the first ray, counter-clockwise from the x axis. The rays divide a full turn evenly.
        count: number of rays.
        reach_m: the greatest distance.
        walls: (w, 2, 2) metres, map frame.
        discs: (d, 3): x, y and radius, metres.
        after_m: (count,): each ray ignores all hits that are nearer than this; None: no hit is ignored.

    Complexity: O(w + d + h), where h is the number of hits of a ray on a wall or a disc within reach.
    """
    ranges_m: Floats = cast_among(
        float(origin[0]),
        float(origin[1]),
        float(first_rad),
        count,
        float(reach_m),
        np.array(walls, dtype=np.float64, order="C").reshape(-1, 4),
        np.array(discs, dtype=np.float64, order="C").reshape(-1, 3),
        np.zeros(count) if after_m is None else after_m,
    )
    return ranges_m


@kernel
def cast_among(
    x: float, y: float, first: float, count: int, reach: float, walls: Floats, discs: Floats, after: Floats
) -> Floats:
    """:func:`cast_rays` for kernels. The walls are (w, 4)."""
    step = 2.0 * math.pi / count
    ranges = np.empty(count)
    us = np.empty(count)
    vs = np.empty(count)
    for ray in range(count):
        ranges[ray] = math.inf
        us[ray] = math.cos(first + ray * step)
        vs[ray] = math.sin(first + ray * step)

    for wall in range(len(walls)):
        ax = walls[wall, 0] - x
        ay = walls[wall, 1] - y
        bx = walls[wall, 2] - x
        by = walls[wall, 3] - y
        area = ax * by - ay * bx
        if area <= 0.0 or min(ax, bx) > reach or max(ax, bx) < -reach or min(ay, by) > reach or max(ay, by) < -reach:
            continue
        begins = (math.atan2(ay, ax) - first) / step
        ends = begins + math.atan2(area, ax * bx + ay * by) / step
        # Neighbouring walls overlap slightly, so that rounding lets no ray slip through their common corner.
        for turn in range(math.ceil(begins - 1e-9), math.floor(ends + 1e-9) + 1):
            ray = turn % count
            across = us[ray] * (by - ay) - vs[ray] * (bx - ax)
            if across > 0.0 and after[ray] * across <= area <= reach * across:
                ranges[ray] = min(ranges[ray], area / across)

    for disc in range(len(discs)):
        cx = discs[disc, 0] - x
        cy = discs[disc, 1] - y
        radius = discs[disc, 2]
        away = math.sqrt(cx * cx + cy * cy)
        if radius < away <= reach + radius:
            middle = (math.atan2(cy, cx) - first) / step
            half = math.asin(radius / away) / step
            for turn in range(math.ceil(middle - half), math.floor(middle + half) + 1):
                ray = turn % count
                beside = us[ray] * cy - vs[ray] * cx
                hit = us[ray] * cx + vs[ray] * cy - math.sqrt(max(radius * radius - beside * beside, 0.0))
                if after[ray] <= hit <= reach:
                    ranges[ray] = min(ranges[ray], hit)
    return ranges
