"""Finds obstacles between a radio and the person that the floor plan lacks, such as furniture (``things`` in the code).

A range through such an obstacle reads too long, as through a wall, although the floor plan shows a line of sight.
Scanners find the obstacles, but peers learn of them at different times, and the feasible sets of all peers have to be
equal. So only the peer that measures a range looks the obstacles up. With the range, it sends the distance to the
nearest obstacle that may hide the person.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely
from numpy.typing import NDArray

from agents.belief.locating.one_sided_set import AROUND, disc
from agents.belief.locating.walkable_ground import widened
from agents.belief.locating.walked_region import WalkedRegion
from protocol.messages import Point

UNSCANNED_M: Final = 0.1
"""An obstacle may reach this far beyond its outline on the map, since scanners seldom see all of its sides."""

NO_THINGS: Final[NDArray[np.object_]] = np.empty(0, dtype=np.object_)


def find_clear_m(
    things: NDArray[np.object_],
    anchor: Point,
    pose_error_m: float,
    least_m: float,
    region: WalkedRegion | None,
    walked_m: float,
) -> float:
    """The distance from a radio to the nearest obstacle that may hide the person. Metres, map frame.

    Args:
        things: (n,) shapes that block sight, and that the floor plan lacks.
        anchor: the position of the radio.
        pose_error_m: the greatest error of that position.
        least_m: the least distance that the range allows in line of sight. Farther obstacles do not matter, because
            this lower bound excludes no position behind them.
        region: where the person was a moment ago; None: anywhere.
        walked_m: how far the person may have walked since.

    Returns:
        The distance, rounded down to centimetres; infinite if no obstacle hides a position that the range would
        exclude.
    """
    slack_m = UNSCANNED_M + pose_error_m
    away_m = np.maximum(shapely.distance(things, shapely.points(anchor)) - slack_m, 0.0)
    things = things[away_m < least_m]
    away_m = away_m[away_m < least_m]

    # Keep the obstacles that lie between the radio and a part of the region that the range would exclude.
    if len(things) and region is not None:
        too_near = shapely.intersection(widened(region.shape, walked_m), disc(anchor, AROUND * least_m))
        parts = shapely.get_parts(too_near)
        views = shapely.convex_hull(shapely.union(parts[~shapely.is_empty(parts)], shapely.points(anchor)))
        away_m = away_m[shapely.dwithin(things[:, None], views, slack_m).any(axis=1)]
    return math.floor(100.0 * away_m.min()) / 100.0 if len(away_m) else math.inf
