"""Describes the person's feasible set by samples and outlines, the form that planning and pictures need."""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Final

import numpy as np
import shapely

from planning.arrays import Floats
from protocol.messages import Point

MOST_CORNERS: Final = 40
"""Greatest number of samples from the outline. If it has more corners, widely spread ones are chosen."""

GRID_POINTS: Final = 32
"""Approximate number of samples inside the set."""

LEAST_SPACING_M: Final = 0.1
"""Least spacing of the grid of samples; a finer grid adds nothing."""

SLIVER_SHARE: Final = 0.1
"""A part of a set counts as a *sliver* if its area is less than this share of the largest part's area."""

RECORD_S: Final = 0.5
"""Period at which each peer records its set."""

MISSED_S: Final = 2.0
"""The errors of a worn tag have no strict bound, so the set may miss the person. A miss that lasts longer than this
counts as a failure."""

SIMPLER_M: Final = 0.01
"""Tolerance by which the outline is simplified before it is sampled and drawn."""

WIDE_M: Final = 500.0
"""In a region wider than this, each part gets a grid of its own. With a single grid, nearly all points would fall
between the parts."""


@dataclass(frozen=True, slots=True)
class TargetSet:
    """The feasible set of the person's positions as samples and outlines. Metres, map frame.

    This is an approximation. The exact set is the ``region`` of the state behind
    :attr:`agents.belief.locating.shared_estimate.SharedEstimate.ranges`.
    """

    time_s: float
    """Mission time at which the set holds. Later the set is larger, because the person may walk."""
    center: Point
    """The most central sample: its greatest distance to any other sample is the least. It is inside the set, and in
    free space."""
    samples: tuple[Point, ...]
    """Corners of the set, and grid points inside it. All are in free space, and none is in a sliver. Never empty."""
    rings: tuple[tuple[Point, ...], ...]
    """Outlines of the set's parts and of their holes. The first point is not repeated at the end."""
    area_m2: float
    newest_s: float
    """Time of the newest range that the set takes into account."""


def describe(region: shapely.Geometry) -> TargetSet:
    """Samples and outlines of a region that is not empty, metres, map frame.

    Args:
        region: all positions where the person may be.

    Returns:
        The set; the caller fills in its times, which are NaN.

    Complexity: O(n²) for n samples, of which there are some dozens.
    """
    simple = shapely.simplify(region, SIMPLER_M)
    outlines = [
        shapely.get_coordinates(ring)[:-1]
        for part in shapely.get_parts(simple)
        if isinstance(part, shapely.Polygon)
        for ring in (part.exterior, *part.interiors)
    ]

    likely = _without_slivers(simple)
    corners = np.array(sorted(set(_points(shapely.get_coordinates(likely)))))  # `np.unique` takes ten times as long
    samples = np.concatenate([_spread(corners, MOST_CORNERS), _grid(likely)])
    between = np.hypot(*(samples[:, None] - samples[None]).transpose(2, 0, 1))
    places = _points(samples)

    return TargetSet(
        time_s=math.nan,
        center=places[int(np.argmin(between.max(axis=1)))],
        samples=places,
        rings=tuple(map(_points, outlines)),
        area_m2=float(shapely.area(region)),
        newest_s=math.nan,
    )


def _without_slivers(region: shapely.Geometry) -> shapely.Geometry:
    """The region without its slivers. They arise where the error bound of a range reaches through a thin wall."""
    parts = shapely.get_parts(region)
    if len(parts) == 1:
        return region
    areas_m2 = shapely.area(parts)
    return shapely.union_all(parts[areas_m2 >= SLIVER_SHARE * areas_m2.max()])


def _spread(points: Floats, most: int) -> Floats:
    """At most ``most`` of the points: the first, then repeatedly the one farthest from the points taken."""
    if len(points) <= most:
        return points
    taken = [0]
    x, y = points.T
    away = np.full(len(points), math.inf)
    while len(taken) < most:
        np.minimum(away, np.hypot(x - x[taken[-1]], y - y[taken[-1]]), out=away)
        taken.append(int(away.argmax()))
    return points[taken]


def _grid(region: shapely.Geometry) -> Floats:
    """Points of a square grid inside the region."""
    pitch = max(math.sqrt(float(shapely.area(region)) / GRID_POINTS), LEAST_SPACING_M)
    x0, _, x1, _ = shapely.bounds(region).tolist()
    if x1 - x0 > WIDE_M and len(parts := shapely.get_parts(region)) > 1:
        return np.concatenate([_lay_grid(part, pitch) for part in parts])
    return _lay_grid(region, pitch)


def _lay_grid(region: shapely.Geometry, pitch: float) -> Floats:
    x0, y0, x1, y1 = shapely.bounds(region).tolist()
    across, up = (np.arange(low + 0.5 * pitch, high, pitch) for low, high in ((x0, x1), (y0, y1)))
    grid = np.column_stack([np.repeat(across, len(up)), np.tile(up, len(across))])
    return grid[shapely.contains_xy(region, grid[:, 0], grid[:, 1])]


def _points(places: Floats) -> tuple[Point, ...]:
    return tuple(zip(*places.T.tolist(), strict=True))
