"""A robot stops for what its scanner sees in its way, whatever map, plan and leader say.

It drives no faster than lets it stand before the first hit that its disc would touch. It leaves a little room to things
that the map lacks, and more to strangers, who may move. A robot may always drive away from a thing, however near. A
robot whose scanner has fallen silent stands. Corrections of the map that no scanner of its own shows stop it alike.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import pairwise
from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from agents.driving.braking import Braking
from agents.driving.path_follower import STANDING, Leg, slowed
from agents.mission import Mission
from planning.arrays import Bools, Floats
from protocol.messages import Point

SCATTER_M: Final = 0.06
"""Error of a scanner's range: three standard deviations."""

SILENT_S: Final = 0.6
"""An older scan says nothing."""

SLOWEST: Final = 0.1
"""A robot stands rather than drive at less than this share of its speed."""


STRANGER_M: Final = 0.35
"""Room that it leaves to a stranger."""

STRANGER_HITS: Final = 3
"""Fewer hits in cells that were free are noise."""

WALL_MARGIN_M: Final = 0.14
"""Paths with a smaller margin than this pass walls so closely that noise would stop the robot."""

PATIENCE_S: Final = 3.0
"""For so long a robot waits at one place for a thing to go, or for another way. Then it counts as stuck."""

SAME_PLACE_M: Final = 0.2


class ScanGuard:
    """Shortens a robot's steps as the module says.

    Args:
        mission: radius, errors, braking and rate.
        needs_scans: whether the robot may not drive before its first scan.
    """

    def __init__(self, mission: Mission, *, needs_scans: bool = False) -> None:
        self.obstacle: Point | None = None
        """The hit that has just kept the robot from moving."""
        self.is_blind = False
        """Whether the silence of its scanner has."""
        self.shift: Point = (0.0, 0.0)
        """What the walls in the last scan add to the robot's pose, metres."""
        self._braking, self._radius_m = Braking(mission), mission.robot_radius_m
        self._wall_m = mission.robot_radius_m + min(mission.margin_m - WALL_MARGIN_M, 0.0)
        self._step_s, self._speed_m_s = 1.0 / mission.control_hz, mission.robot_speed_m_s
        self._looks_m = mission.braking_m + 2.0 * self._step_s * self._speed_m_s + SCATTER_M
        """Nothing that is farther along its way slows it down."""
        self._seen = self._fence = np.empty((0, 3))
        """Hits, and points around corrections: x, y, and how far the robot's centre keeps from each."""
        self._scanned_s = -math.inf if needs_scans else math.inf
        self._stopped: tuple[Point, float] | None = None
        """Where a thing has stopped the robot, and when that was first."""

    def see(
        self,
        hits: Floats,
        now_s: float,
        *,
        explained: Bools | None = None,
        strangers: Bools | None = None,
        barred_at: Point | None = None,
    ) -> None:
        """Take a scan.

        Args:
            hits: where its rays have ended, (n, 2) metres in the map frame.
            now_s: the present time.
            explained: (n,): which of them the map has.
            strangers: (n,): which of them are where nothing was a moment ago, and no known body.
            barred_at: the middle of a door that the scan shows to be too narrow. It stops the robot like a thing.
        """
        clear_m = np.full(len(hits), self._radius_m + 0.5 * SCATTER_M)
        if explained is not None:
            clear_m[explained] = self._wall_m
        if strangers is not None and np.count_nonzero(strangers) >= STRANGER_HITS:
            clear_m[strangers] = self._radius_m + STRANGER_M
        self._seen, self._scanned_s = np.column_stack([hits, clear_m]), now_s
        if barred_at is not None:
            self._seen = np.vstack([self._seen, (*barred_at, self._radius_m + SCATTER_M)])

    def fence(self, shapes: Sequence[BaseGeometry]) -> None:
        """Keep out of these shapes (metres, map frame), in place of the last ones."""
        points = shapely.get_coordinates(shapely.segmentize(shapes, self._radius_m / 2.0))
        self._fence = np.column_stack([points, np.full(len(points), max(self._wall_m, self._radius_m / 2.0))])

    def is_patient(self, now_s: float) -> bool:
        """Whether a thing has just stopped the robot, and not for long yet."""
        return self.obstacle is not None and self._stopped is not None and now_s < self._stopped[1] + PATIENCE_S

    def grant(self, leg: Leg, position: Point, now_s: float) -> Leg:
        """The leg; or one step of it, as fast as is safe; or standing. O(n) for n hits."""
        self.obstacle, self.is_blind = None, False
        if leg == STANDING or (self._scanned_s == math.inf and not len(self._fence)):
            return leg
        if now_s > self._scanned_s + max(SILENT_S, 2.0 * self._step_s):
            self.is_blind = True
            return STANDING
        if self._stopped is not None and math.dist(position, self._stopped[0]) > SAME_PLACE_M:
            self._stopped = None
        (x, y), (u, v) = position, leg.velocity
        way = (position, *(leg.way or ((x + u * leg.lasts_s, y + v * leg.lasts_s),)))
        free_m, hit = self._first_touch(way)
        safe_m_s = self._braking.speed_within(
            min(max(free_m - 0.5 * SCATTER_M, 0.0), self._looks_m), 2.0 * self._step_s
        )
        if hit is not None and safe_m_s < SLOWEST * self._speed_m_s:
            self.obstacle, self._stopped = hit, self._stopped or (position, now_s)
            return STANDING
        share = 1.0 if hit is None else min(safe_m_s / math.hypot(u, v), 1.0)
        return slowed(leg, position, share, self._step_s) if share < 1.0 else leg

    def _first_touch(self, way: tuple[Point, ...]) -> tuple[float, Point | None]:
        """How far the robot gets along a way until it comes too near to a hit, and that hit."""
        known = np.concatenate([self._seen, self._fence]) if len(self._fence) else self._seen
        known = known[np.hypot(*(known[:, :2] - way[0]).T) <= self._looks_m + known[:, 2]]
        hits, clear_m, driven_m = known[:, :2], known[:, 2], 0.0
        for start, end in pairwise(way):
            length_m = math.dist(start, end)
            if driven_m > self._looks_m or not len(hits):
                break
            if length_m > 0.0:
                u, v = (end[0] - start[0]) / length_m, (end[1] - start[1]) / length_m
                ahead_m, beside_m = (hits - start) @ (u, v), (hits - start) @ (-v, u)
                touch_m = ahead_m - np.sqrt(np.maximum(clear_m**2 - beside_m**2, 0.0))
                rows = np.flatnonzero((ahead_m > 0.0) & (np.abs(beside_m) < clear_m) & (touch_m < length_m))
                if len(rows):
                    first = rows[touch_m[rows].argmin()]
                    return driven_m + max(float(touch_m[first]), 0.0), (float(hits[first, 0]), float(hits[first, 1]))
            driven_m += length_m
        return math.inf, None
