"""The region that a person can have walked to by now, computed only as far as a query needs it.

A robot asks at every step whether the person may be near. Mostly the person is clearly far away or clearly near. Both
cases can be decided from the region in which the walk began. The exact region round the walls costs a hundred times as
much.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from typing import Final

import numpy as np
import shapely

from agents.belief.locating.walkable_ground import OUTWARDS, ROUNDING_M
from planning.environment import Environment
from planning.environment.piece_distance import JoinedPolygons, shortest_line
from protocol.messages import Point

SURE_M: Final = 1e-6
"""Tolerance for rounding errors. If a quick test is within this of its threshold, the exact region decides instead."""


def can_walk(walls: Environment, room: Environment, anchor: Point | None, start: Point, end: Point) -> bool:
    """Whether the straight path from ``start`` to ``end`` is free in ``room``.

    If an ``anchor`` (the position of a radio) is given, it must also see ``start``.
    """
    return room.line_of_sight(start, end) and (anchor is None or walls.line_of_sight(anchor, start))


def _decide(distance_m: float, least_m: float, most_m: float) -> bool | None:
    """Whether a gap between two bounds is at most a distance; None if the bounds do not tell."""
    if least_m > distance_m:
        return False
    return True if most_m <= max(distance_m - SURE_M, 0.0) else None


class WalkedRegion:
    """A region of free space, metres, map frame, that may be computed later.

    Args:
        find: computes the region.
        begin: computes the region in which the walk began, which lies inside the result; None if it is not known.
        walked_m: greatest length of the walk.
        hull: convex pieces that contain all positions where the walk may have begun; None if they are not known.
        hull_walked_m: greatest length of the walk from the hull.
        circle: centre and radius of a circle around the region; None: it is computed from the hull, if there is one.
        can_walk: says whether a walk may have begun at a position of the hull, and led straight to another position;
            None if that is not known.
        may_jump: whether the region may reach into another layer of a building, outside of the circle.
    """

    def __init__(
        self,
        find: Callable[[], shapely.Geometry],
        begin: Callable[[], shapely.Geometry] | None = None,
        walked_m: float = 0.0,
        hull: JoinedPolygons | None = None,
        hull_walked_m: float = 0.0,
        circle: tuple[Point, float] | None = None,
        can_walk: Callable[[Point, Point], bool] | None = None,
        may_jump: bool = False,
    ) -> None:
        self._find = find
        self._begin = begin
        self._hull = hull
        self._reach_m = OUTWARDS * walked_m + SURE_M
        self._hull_reach_m = OUTWARDS * hull_walked_m + 2.0 * ROUNDING_M
        self._shape: shapely.Geometry | None = None
        self._may_jump = may_jump
        self._circle = circle
        self._can_walk = can_walk
        self._hull_walked_m = hull_walked_m
        self._gaps: tuple[Point, tuple[float, float]] | None = None
        """The last position that was asked about, and its :meth:`_bound_gap_m`. A robot asks several times a step."""

    @property
    def shape(self) -> shapely.Geometry:
        """The region itself."""
        if self._shape is None:
            self._shape = self._find()
        return self._shape

    @property
    def circle(self) -> tuple[Point, float] | None:
        """Centre and radius, metres, of a circle around the region, not the smallest one; None: not known."""
        if self._circle is None and self._hull is not None:
            xs, ys = self._hull[0].T.tolist()
            x0, y0, x1, y1 = min(xs), min(ys), max(xs), max(ys)
            radius_m = 0.5 * math.hypot(x1 - x0, y1 - y0)
            self._circle = (0.5 * (x0 + x1), 0.5 * (y0 + y1)), radius_m + self._hull_reach_m
        return self._circle

    def is_near(self, distance_m: float, place: Point) -> bool:
        """Whether any position of the region is within a distance of ``place``. Mostly the circle decides that."""
        if not self._may_jump and (circle := self.circle) is not None:
            centre, radius_m = circle
            gap_m = math.dist(centre, place)
            if gap_m > distance_m + radius_m + SURE_M:
                return False
            if gap_m < distance_m - radius_m - SURE_M:
                return True

        gaps = self._gaps
        if gaps is None or gaps[0] != place:
            gaps = self._gaps = place, self._bound_gap_m(place)
        sure = _decide(distance_m, *gaps[1])
        if sure is None and self._hull is not None and self._shape is None and self._begin is not None:
            sure = _decide(distance_m, *self._bound_by_begin_m(self._begin(), place))
        return bool(shapely.dwithin(self.shape, shapely.points(place), distance_m)) if sure is None else sure

    def _bound_gap_m(self, place: Point) -> tuple[float, float]:
        """The least and the greatest distance that the region may have from a position, by the cheapest means."""
        if self._hull is None:
            return (0.0, math.inf) if self._begin is None else self._bound_by_begin_m(self._begin(), place)

        x, y, u, v = shortest_line(*self._hull, np.array([place]))
        reached = self._walk_towards((x, y), (u, v))
        most_m = math.inf if reached is None else math.dist(reached, (u, v))
        return math.hypot(u - x, v - y) - self._hull_reach_m, most_m

    def _bound_by_begin_m(self, begin: shapely.Geometry, place: Point) -> tuple[float, float]:
        """As :meth:`_bound_gap_m`, by the region in which the walk began."""
        gap_m = float(shapely.distance(begin, shapely.points(place)))
        return gap_m - self._reach_m, gap_m

    def _walk_towards(self, start: Point, end: Point) -> Point | None:
        """The position nearest to ``end`` that a straight walk from ``start`` reaches; None if it may be blocked."""
        length_m = math.dist(start, end)
        if length_m > self._hull_walked_m:
            share = self._hull_walked_m / length_m
            end = start[0] + share * (end[0] - start[0]), start[1] + share * (end[1] - start[1])
        return end if self._can_walk is not None and self._can_walk(start, end) else None
