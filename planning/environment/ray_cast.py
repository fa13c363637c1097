"""Casts rays from a point in all directions, among walls and discs."""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats, Ints
from planning.kernel import borrowing, callee, kernel

_ROUGH_RAD: Final = 0.004
"""The greatest error of :func:`_rough_direction`."""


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
        np.require(walls, np.float64, ("C", "W")).reshape(-1, 4),
        np.array(discs, dtype=np.float64, order="C").reshape(-1, 3),
        np.zeros(count) if after_m is None else after_m,
    )
    return ranges_m


@kernel
def cast_among(
    x: float, y: float, first: float, count: int, reach: float, walls: Floats, discs: Floats, after: Floats
) -> Floats:
    """:func:`cast_rays` for kernels. The walls are (w, 4), or capsules (w, 5) whose radii are ignored."""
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
        if max(min(ax, bx), -max(ax, bx), min(ay, by), -max(ay, by)) <= reach and ax * by - ay * bx > 0.0:
            _cast_on_wall(ranges, us, vs, after, reach, ax, ay, bx, by)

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


@borrowing
@callee
def _cast_on_wall(
    ranges: Floats, us: Floats, vs: Floats, after: Floats, reach: float, ax: float, ay: float, bx: float, by: float
) -> None:
    """Shorten the rays with the directions (u, v) that hit the wall from a to b. It faces the origin."""
    count = len(ranges)
    per_rad = count / (2.0 * math.pi)
    begins = _rough_direction(ax * us[0] + ay * vs[0], ay * us[0] - ax * vs[0]) - _ROUGH_RAD
    ends = _rough_direction(bx * us[0] + by * vs[0], by * us[0] - bx * vs[0]) + _ROUGH_RAD
    if ends < begins:
        begins -= 2.0 * math.pi

    area = ax * by - ay * bx
    # Neighbouring walls overlap slightly, so that rounding lets no ray slip through their common corner.
    overlap = 1e-11 * (abs(ax) + abs(ay) + abs(bx) + abs(by))
    for turn in range(math.ceil(begins * per_rad), math.floor(ends * per_rad) + 1):
        ray = turn if abs(turn) < count else turn % count  # an index below 0 counts from the end
        across = us[ray] * (by - ay) - vs[ray] * (bx - ax)
        if not (across > 0.0 and after[ray] * across <= area <= min(ranges[ray], reach) * across):
            continue  # most walls are hidden by those before
        if min(ax * vs[ray] - ay * us[ray], us[ray] * by - vs[ray] * bx) >= -overlap:
            ranges[ray] = min(ranges[ray], area / across)


@callee
def _rough_direction(x: float, y: float) -> float:
    """The direction of a vector other than zero, from −π to π. It costs a fraction of ``atan2``."""
    slope = min(abs(x), abs(y)) / max(abs(x), abs(y))
    angle = slope * (0.25 * math.pi + 0.273 * (1.0 - slope))
    angle = 0.5 * math.pi - angle if abs(y) > abs(x) else angle
    return math.copysign(math.pi - angle if x < 0.0 else angle, y)


@kernel
def find_hits(starts: Floats, angles_rad: Floats, ranges_m: Floats) -> Floats:
    """The ends (m, 2) of the rays whose range is finite. The n rays begin at ``starts`` (n, 2); metres."""
    hits = np.empty((len(ranges_m), 2))
    count = 0
    for ray in range(len(ranges_m)):
        if math.isfinite(ranges_m[ray]):
            hits[count, 0] = starts[ray, 0] + ranges_m[ray] * math.cos(angles_rad[ray])
            hits[count, 1] = starts[ray, 1] + ranges_m[ray] * math.sin(angles_rad[ray])
            count += 1
    return hits[:count]


@kernel
def find_aimed_rays(x: float, y: float, angles_rad: Floats, points: Floats) -> Ints:
    """Which (p,) of the rays (r,) from (x, y) is aimed nearest to each of some points (p, 2); r ≥ 1."""
    rays = np.zeros(len(points), np.int64)
    ahead_m = np.empty(len(points))
    for ray in range(len(angles_rad) if len(points) else 0):
        u, v = math.cos(angles_rad[ray]), math.sin(angles_rad[ray])
        for p in range(len(points)):
            along_m = u * (points[p, 0] - x) + v * (points[p, 1] - y)
            if ray == 0 or along_m > ahead_m[p]:
                rays[p] = ray
                ahead_m[p] = along_m
    return rays
