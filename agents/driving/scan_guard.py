"""A robot stops for what its scanner sees in its way, whatever map, plan and leader say.

It drives no faster than lets it stand before the first hit that its disc would touch. Hits on the walls of the map do
not count: its path is certified to pass those, and the errors of its pose would close every door. A robot may always
drive away from a thing, however near. A robot whose scanner has fallen silent stands.
"""

from __future__ import annotations

import math
from itertools import pairwise
from typing import Final

import numpy as np

from agents.driving.braking import Braking
from agents.driving.path_follower import STANDING, Leg, slowed
from agents.mission import Mission
from planning.arrays import Floats
from planning.environment import Environment
from protocol.messages import Point

SCATTER_M: Final = 0.06
"""Error of a scanner's range: three standard deviations."""

SILENT_S: Final = 0.6
"""An older scan says nothing."""

SLOWEST: Final = 0.1
"""A robot stands rather than drive at less than this share of its speed."""


class ScanGuard:
    """Shortens a robot's steps as the module says.

    Args:
        mission: radius, errors, braking and rate.
        environment: the map as drawn.
    """

    def __init__(self, mission: Mission, environment: Environment) -> None:
        self.obstacle: Point | None = None
        """The hit that has just kept the robot from moving."""
        self.is_blind = False
        """Whether the silence of its scanner has."""
        self._walls, self._braking = environment.walls, Braking(mission)
        self._clear_m = mission.robot_radius_m + max(mission.tracking_error_m, SCATTER_M)
        self._on_wall_m = mission.pose_error_m + SCATTER_M
        self._step_s, self._speed_m_s = 1.0 / mission.control_hz, mission.robot_speed_m_s
        self._looks_m = mission.braking_m + 2.0 * self._step_s * self._speed_m_s + SCATTER_M
        """Nothing that is farther along its way slows it down."""
        self._hits: Floats | None = None
        self._scanned_s = -math.inf

    def see(self, hits: Floats, now_s: float) -> None:
        """Take a scan: where its rays have ended, (n, 2) metres in the map frame."""
        self._hits, self._scanned_s = hits, now_s

    def grant(self, leg: Leg, position: Point, now_s: float) -> Leg:
        """The leg; or one step of it, as fast as is safe; or standing. O(n + k w) for n hits, k in the way, w walls."""
        self.obstacle, self.is_blind = None, False
        if self._hits is None or leg == STANDING:
            return leg
        if now_s > self._scanned_s + max(SILENT_S, 2.0 * self._step_s):
            self.is_blind = True
            return STANDING
        (x, y), (u, v) = position, leg.velocity
        way = (position, *(leg.way or ((x + u * leg.lasts_s, y + v * leg.lasts_s),)))
        free_m, hit = self._first_touch(self._hits, way)
        safe_m_s = self._braking.speed_within(min(max(free_m - SCATTER_M, 0.0), self._looks_m), 2.0 * self._step_s)
        if hit is not None and safe_m_s < SLOWEST * self._speed_m_s:
            self.obstacle = hit
            return STANDING
        share = 1.0 if hit is None else min(safe_m_s / math.hypot(u, v), 1.0)
        return slowed(leg, position, share, self._step_s) if share < 1.0 else leg

    def _first_touch(self, hits: Floats, way: tuple[Point, ...]) -> tuple[float, Point | None]:
        """How far the disc gets along a way until it touches a hit that is no wall of the map, and that hit."""
        hits = hits[np.hypot(*(hits - way[0]).T) <= self._looks_m + self._clear_m]
        driven_m = 0.0
        for start, end in pairwise(way):
            length_m = math.dist(start, end)
            if driven_m > self._looks_m or not len(hits):
                break
            if length_m > 0.0:
                u, v = (end[0] - start[0]) / length_m, (end[1] - start[1]) / length_m
                ahead_m, beside_m = (hits - start) @ (u, v), (hits - start) @ (-v, u)
                touch_m = ahead_m - np.sqrt(np.maximum(self._clear_m**2 - beside_m**2, 0.0))
                rows = np.flatnonzero((ahead_m > 0.0) & (np.abs(beside_m) < self._clear_m) & (touch_m < length_m))
                rows = rows[self._off_walls_m(hits[rows]) > self._on_wall_m] if len(rows) else rows
                if len(rows):
                    first = rows[touch_m[rows].argmin()]
                    return driven_m + max(float(touch_m[first]), 0.0), (float(hits[first, 0]), float(hits[first, 1]))
            driven_m += length_m
        return math.inf, None

    def _off_walls_m(self, points: Floats) -> Floats:
        """The distance (k,) of points (k, 2) from the nearest wall of the map."""
        starts, spans = self._walls[:, 0], self._walls[:, 1] - self._walls[:, 0]
        offsets = points[:, None] - starts
        shares = np.clip((offsets * spans).sum(axis=2) / (spans * spans).sum(axis=1), 0.0, 1.0)
        return np.asarray(np.linalg.norm(offsets - shares[..., None] * spans, axis=2).min(axis=1))
