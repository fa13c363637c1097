"""Manages the path that a robot has handed to a driver that accepts paths as commands, not velocities.

A *driver* is the software that moves the robot's body. Such a driver turns, accelerates and brakes by itself. These
rules keep it safe, and spare it needless new goals:

1. All of a handed path lies in the robot's reserved area, because the driver may follow the path to its end.
2. A new path continues the old path for the body's stopping distance. So no bend comes as a surprise.
3. A path is kept while it is good enough, and for :data:`LEAST_KEPT_S` at least. Only the speed changes meanwhile.
4. The speed lets the body slow down for each bend, and stop at the end. Few controllers look that far ahead.
5. A driver that has strayed from a path gets a lower speed. Its path ends at the next bend, so that it cannot cut the
   bend.

Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely

from agents.robot.perception.body import SteeredBody
from agents.robot.perception.stray_check import StrayCheck
from planning.arrays import Floats
from planning.guard.body import Body, BodyState
from planning.guard.scene import Scene
from planning.guard.verdict import SAMPLE_M
from planning.paths.polyline import distance, distances, head, length, tail, walk
from planning.space import Space
from protocol.messages import Point

LEAST_KEPT_S: Final = 0.35
"""A driver gets at most one new path in this time."""

SAME_M = 0.12
"""The handed path is good enough while the pilot's preferred path stays within this distance of it."""

SAME_FOR_S = 0.6
"""Driving time over which the handed path is compared with the pilot's preferred path."""

WAYPOINT_M: Final = 0.3
"""Greatest distance between two waypoints. A body that is beside its path is back on the path at the next waypoint."""

STRAIGHT_M: Final = 0.015
"""A waypoint is left out if that moves the path by no more than this distance."""

FARTHEST_M: Final = 30.0
"""A rollout (a simulated motion) is invalid if it moves farther than this in x or in y."""

ARRIVED_M: Final = 0.06
"""A driver has arrived within this distance of the end of its path, or within its tracking error if that is larger."""


class HandedPath:
    """Keeps the path that one driver follows, and the body's progress along it.

    Args:
        body: the robot's body, which stands at first.
        space: the floor or the building in which the positions lie.
    """

    def __init__(self, body: SteeredBody, space: Space) -> None:
        self._space = space
        self._body = body
        self._arrived_m = max(body.tracking_m, ARRIVED_M)
        self.strays = StrayCheck(self._arrived_m, body.top_m_s)
        self.rest: Floats = np.zeros((1, 2))
        """(m, 2): what is left of the path, from its point that is nearest to the body."""
        self._shared: Floats = self.rest
        """The first part of ``rest``, with which each new path begins."""
        self._handed_s = self._told_s = -math.inf
        """When the driver last got a new path, and when it last got any path."""
        self._heading_rad = self._fastest_m_s = 0.0

    def follow(self, scene: Scene, heading_rad: float | None) -> BodyState:
        """Advance along the path with the scene of a new period. Returns the state from which a new path may differ."""
        body = scene.body
        state = scene.motion.state
        brake_m_s2 = scene.body.dynamics.brake_m_s2
        position = (state.x_m, state.y_m)
        self._fastest_m_s = scene.motion.fastest_m_s

        # Drop the part that the body has passed. A body that stands, or was pushed away, has no path left.
        self.rest = self._space.project_all(self.rest, position)  # the robot may have entered or left stairs
        self.rest = _from_nearest(self.rest, position, body.stopping_m(body.top_m_s) + WAYPOINT_M)
        off_m = math.dist(position, self.rest[0])
        self.strays.see(off_m if self._fastest_m_s else 0.0)
        is_pushed = off_m > self._arrived_m + 2.0 * body.pose_error_m + SAME_M
        if is_pushed or not self._fastest_m_s:
            self.rest = np.array([position])

        # Find where the body could stop at the earliest, and its heading and speed there.
        shared_m = self._fastest_m_s * body.late_s + 0.5 * state.speed_m_s**2 / brake_m_s2
        self._shared, rest_m = head(self.rest, shared_m), length(self.rest)
        if rest_m > SAMPLE_M:
            shared_m = min(max(shared_m, SAMPLE_M), rest_m)
            (ax, ay), (bx, by) = walk(self.rest, [shared_m - SAMPLE_M, shared_m]).tolist()
            self._heading_rad = math.atan2(by - ay, bx - ax)
        elif heading_rad is not None:
            self._heading_rad = heading_rad
        x, y = self._shared[-1].tolist()
        speed_m_s = min(state.speed_m_s, math.sqrt(2.0 * brake_m_s2 * max(rest_m - shared_m, 0.0)))
        return BodyState(x, y, self._heading_rad, speed_m_s, 0.0)

    def continued(self, track: Floats) -> Floats:
        """The path (m, 2) of a rollout (k, 2) that begins in the state that :meth:`follow` has returned."""
        if not np.abs(track - self._shared[-1]).max() < FARTHEST_M or length(track) < STRAIGHT_M:
            return self._shared
        line = shapely.simplify(shapely.linestrings(track), STRAIGHT_M, preserve_topology=False)
        return np.vstack([self._shared, shapely.get_coordinates(shapely.segmentize(line, WAYPOINT_M))[1:]])

    def may_change(self, now_s: float) -> bool:
        """Whether the driver may get a new path."""
        return now_s >= self._handed_s + LEAST_KEPT_S

    def is_worth_driving(self, path: Floats) -> bool:
        """Whether a path (m, 2) is long enough for a driver to set off on it."""
        return length(path) > self._arrived_m

    def serves(self, wished: Floats, speed_m_s: float) -> bool:
        """Whether the handed path is as good as ``wished`` (m, 2) at a speed. ``wished`` lies in the reserved area."""
        body = self._body
        rest_m = length(self.rest)
        wished_m = length(wished)
        if rest_m < min(body.stopping_m(speed_m_s) + self._arrived_m + SAMPLE_M, wished_m - SAME_M):
            return False

        compared_m = min(length(self._shared) + max(SAME_FOR_S * speed_m_s, WAYPOINT_M), wished_m, rest_m)
        return bool(distances(self.rest, walk(wished, np.linspace(0.0, compared_m, 6))).max() <= SAME_M)

    def waypoints(self, path: Floats) -> Floats:
        """The waypoints (w, 2) of a path (m, 2), m ≥ 2.

        A waypoint is left out if the body may pass it before the command arrives.
        """
        reach_m = self._fastest_m_s * (self._body.late_s + self._body.period_s) + 2.0 * SAMPLE_M
        first = 1
        while first < len(path) - 1 and math.dist(path[0], path[first]) < reach_m:
            if distances(path[[0, first + 1]], path[1 : first + 1]).max() > 2.0 * STRAIGHT_M:
                break
            first += 1
        return path[first:]

    def entrust(self, path: Floats, body: Body) -> tuple[Floats, float]:
        """The first part (k, 2) of a path (m, 2) that the driver is told, and the greatest speed on it, m/s."""
        if self.strays.has_strayed:
            path = _up_to_bend(path, 0.5 * self._arrived_m, 2.0 * self._arrived_m)
        return path, min(_keepable_m_s(path, body), self.strays.top_m_s)

    def hand(self, path: Floats, now_s: float) -> None:
        """Record that the driver gets a path (m, 2), which may be the rest of its current path."""
        has_stood = now_s > self._told_s + 1.5 * self._body.period_s  # the driver has then dropped its path
        if has_stood or distance(path[-1:], self.rest[-1:]) or len(path) != len(self.rest):
            self._handed_s = now_s
        self.rest = path
        self._told_s = now_s


def sampled(path: Floats) -> Floats:
    """Positions (n, 2) on all of a path (m, 2), at most :data:`SAMPLE_M` apart."""
    return walk(path, np.append(np.arange(0.0, length(path), SAMPLE_M), length(path)))


def _keepable_m_s(path: Floats, body: Body) -> float:
    """The greatest speed from which a body can still slow down for all bends of a path (m, 2), and stand at its end.

    A bend at the distance s allows the speed u = radius * turning rate. With the reaction time t and the deceleration
    b, the speed v solves v t + (v² - u²) / 2b = s, and is at least u.
    """
    end_m = length(path)
    brake_m_s2 = body.dynamics.brake_m_s2

    # Measure the bend at each sample, and the speed u that it allows. At the end of the path, u is 0.
    along_m = np.arange(SAMPLE_M, end_m - SAMPLE_M, SAMPLE_M)
    from_m = np.maximum(along_m - WAYPOINT_M, 0.0)
    to_m = np.minimum(along_m + WAYPOINT_M, end_m)
    before, at, after = (walk(path, one_m) @ np.array([1.0, 1j]) for one_m in (from_m, along_m, to_m))
    turns_rad = np.abs(np.angle((after - at) * np.conj(at - before)))
    there_m_s = np.append(body.dynamics.turning_rad_s * 0.5 * (to_m - from_m) / np.maximum(turns_rad, 1e-6), 0.0)

    # Solve for v.
    lost_m_s = brake_m_s2 * (body.late_s + body.period_s)
    now_m_s = np.sqrt(lost_m_s**2 + there_m_s**2 + 2.0 * brake_m_s2 * np.append(along_m, end_m)) - lost_m_s
    return float(np.maximum(now_m_s, there_m_s).min())


def _up_to_bend(path: Floats, within_m: float, least_m: float) -> Floats:
    """The first part of a path (m, 2) that stays within ``within_m`` of a straight line.

    If that part is shorter than ``least_m``, the first ``least_m`` of the path are returned.
    """
    last = 1
    while last < len(path) - 1 and distances(path[[0, last + 1]], path[1 : last + 1]).max() <= within_m:
        last += 1
    return path[: last + 1] if length(path[: last + 1]) >= least_m else head(path, least_m)


def _from_nearest(path: Floats, position: Point, within_m: float) -> Floats:
    """The rest of a path (m, 2) from the point nearest to a position. Only the first ``within_m`` are searched."""
    if len(path) < 2:
        return path
    return tail(path, float(shapely.LineString(head(path, within_m)).project(shapely.Point(position))))
