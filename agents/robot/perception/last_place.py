"""Finds the *last place*: where a person stood when their ranges ended. Their radio may have failed there.

A radio that needs sight falls silent whenever the person walks round a corner, so such a silence proves no failure
(:mod:`agents.belief.locating.silent_radio`). But the radio may also have failed at that corner. A robot without a
scanner therefore passes the last place only at a crawl, while nobody ranges the person. That place has two parts:

- The *shadow* is the part of the feasible set that was hidden from all radios at their first unanswered request. The
  robot can always slow to a crawl before it. That costs little time, because a robot that rounds the corner widely gets
  a range before it has to brake.
- The *rim* is the floor within a step of the shadow. A radio that works would have answered from there. So the rim
  counts only once the robot has looked into the shadow, and has still got no range.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely

from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.locating.silent_radio import FAILED_S
from agents.belief.locating.walked_region import WalkedRegion
from agents.robot.perception.vicinity import Vicinity
from planning.arrays import Floats
from planning.guard.scene import NOWHERE
from protocol.messages import Point

SPACING_M: Final = 0.2
"""The distance between two of the points that represent the last place."""

RIM_M: Final = 0.7
"""The width of the rim."""

LOOKED_SHARE: Final = 0.5
"""A robot has looked into the shadow once it has seen this share of the shadow at one time."""


class LastPlace:
    """The last place of one person, as one robot sees it. Positions are metres in the map frame.

    Args:
        estimate: has the team's ranges and the feasible set.
        period_s: the time between two ranges of one radio.
    """

    def __init__(self, estimate: SharedEstimate, period_s: float) -> None:
        self._estimate = estimate
        self._period_s = period_s
        self._ranged_s = -math.inf
        """The time of the team's last range."""
        self._anchors: tuple[Point, ...] = ()
        """The positions of the radios that measured the last ranges to the person."""
        self._region: tuple[WalkedRegion, float] | None = None
        """The feasible set when the radios at ``_anchors`` first got no answer, and the time of that set."""
        self._parts: tuple[Floats, Floats] | None = None
        """The shadow (s, 2) and the rim (r, 2) of that set, once a robot has needed them."""
        self._looked_s = math.inf
        """When the robot first looked into the shadow."""

    def follow(self, region: WalkedRegion, region_s: float, now_s: float) -> None:
        """Take the feasible set of one control period, and the time at which it holds."""
        if self._estimate.newest_s != self._ranged_s:
            self._ranged_s = self._estimate.newest_s
            self._region = None
            self._looked_s = math.inf

        missed_s = self._ranged_s + self._period_s
        if now_s > missed_s and (self._region is None or self._region[1] < min(region_s, missed_s)):
            self._anchors = self._estimate.latest(self._ranged_s, 2.0 * self._period_s).anchors
            self._region = region, region_s
            self._parts = None

    def find(self, near: Vicinity, reach_m: float, now_s: float) -> Floats:
        """The points (n, 2) that the robot may pass only at a crawl. Only points within ``reach_m`` are returned."""
        if self._region is None or now_s > self._ranged_s + FAILED_S:
            return NOWHERE
        if not self._region[0].is_near(reach_m, near.position):
            return NOWHERE

        if self._parts is None:
            self._parts = self._divide(self._region[0], near)
        shadow, rim = self._parts

        if len(shadow) and self._looked_s == math.inf and near.sees(shadow).mean() >= LOOKED_SHARE:
            self._looked_s = now_s
        has_asked_there = now_s > self._looked_s + self._period_s

        points = np.vstack([shadow, rim]) if has_asked_there else shadow
        return np.asarray(points[np.hypot(*(points - near.position).T) < reach_m])

    def _divide(self, region: WalkedRegion, near: Vicinity) -> tuple[Floats, Floats]:
        """The shadow (s, 2) and the rim (r, 2) of a feasible set."""
        points = _sample(region.shape)
        is_hidden = np.ones(len(points), np.bool_)
        for anchor in self._anchors:
            is_hidden &= ~Vicinity(near.floor, anchor).sees(points)

        shadow = points[is_hidden]
        around = shapely.union_all(shapely.buffer(shapely.points(shadow), RIM_M, quad_segs=3))
        return shadow, _sample(shapely.intersection(around, near.floor.possible.polygon))


def _sample(shape: shapely.Geometry) -> Floats:
    """Points (n, 2) on the outline of a region, and on a grid inside it."""
    if shapely.is_empty(shape):
        return NOWHERE

    outline = shapely.get_coordinates(shapely.segmentize(shapely.simplify(shape, 0.1 * SPACING_M), SPACING_M))
    points = [outline]
    for part in shapely.get_parts(shape):  # the parts on different storeys lie far apart
        x0, y0, x1, y1 = part.bounds
        x, y = np.meshgrid(np.arange(x0, x1, SPACING_M), np.arange(y0, y1, SPACING_M))
        is_inside = shapely.contains_xy(part, x, y)
        points.append(np.column_stack([x[is_inside], y[is_inside]]))
    return np.vstack(points)
