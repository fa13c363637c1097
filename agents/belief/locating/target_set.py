"""Describes the person's feasible set by samples and outlines, the form that planning and pictures need."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import accumulate
from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.samples.clouds import find_centre, spread_out
from planning.samples.rings import lay_grid, simplify_ring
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
    """Outlines of the set's parts and of their holes. The first point is not repeated at the end. Outlines may cross
    where the set is thinner than :data:`SIMPLER_M`, so read them with :func:`fill_rings`."""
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
    parts = [region] if isinstance(region, shapely.Polygon) else shapely.get_parts(region).tolist()
    areas_m2: list[float] = shapely.area(parts).tolist()
    least_m2 = SLIVER_SHARE * max(areas_m2)
    likely_m2 = sum(area_m2 for area_m2 in areas_m2 if area_m2 >= least_m2)
    pitch_m = max(math.sqrt(likely_m2 / GRID_POINTS), LEAST_SPACING_M)

    # Slivers get an outline, but no samples. They arise where the error bound of a range reaches through a thin wall.
    outlines: list[Floats] = []
    corners: list[Floats] = []
    grids: list[Floats] = []
    for part, area_m2 in zip(parts, areas_m2, strict=True):
        if area_m2 > 0.0:
            rings = _list_rings(part)
            outlines += (simple := [simplify_ring(ring, SIMPLER_M) for ring in rings])
            if area_m2 >= least_m2:
                corners += simple
                grids.append(lay_grid(np.concatenate(rings), np.array([*accumulate(map(len, rings))]), pitch_m))

    edge = np.concatenate(corners) if corners else shapely.get_coordinates(region)
    if len(edge) > MOST_CORNERS:
        edge = edge[spread_out(edge, MOST_CORNERS)]
    samples = np.concatenate([edge, *grids])
    places = _points(samples)

    return TargetSet(
        time_s=math.nan,
        center=places[find_centre(samples)],
        samples=places,
        rings=tuple(map(_points, outlines)),
        area_m2=sum(areas_m2),
        newest_s=math.nan,
    )


def fill_rings(rings: Sequence[Sequence[Point]]) -> BaseGeometry:
    """The valid region that some outlines enclose, even if they cross. A ring within another is a hole."""
    return shapely.build_area(shapely.union_all([shapely.LinearRing(ring) for ring in rings if len(ring) > 2]))


def _list_rings(polygon: shapely.Polygon) -> list[Floats]:
    """The closed rings (n, 2) of a polygon, the outer one first."""
    rings = shapely.get_rings(polygon) if shapely.get_num_interior_rings(polygon) else [polygon]
    return [shapely.get_coordinates(ring) for ring in rings]


def _points(places: Floats) -> tuple[Point, ...]:
    return tuple(zip(*places.T.tolist(), strict=True))
