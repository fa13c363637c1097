"""The path that a robot has handed to a driver that takes no velocities.

Such a driver turns, gains speed and brakes by itself. Three rules keep it safe, and spare it needless goals:

1. All of a handed path lies on held ground, because the driver may follow it to its end.
2. A new path continues the old one for as far as the body may need to stand. So no bend comes as a surprise.
3. A path is kept while it serves, and for :data:`LEAST_KEPT_S` at least. Only its speed changes meanwhile.

Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

import numpy as np
import shapely

from agents.steering.body import SteeredBody
from planning.arrays import Floats
from planning.paths.polyline import distance, distances, head, length, tail, walk
from planning.plane import all_beside
from planning.steering.rollouts import BodyState
from planning.steering.segments import distance_to_capsules
from protocol.messages import Point

LEAST_KEPT_S: Final = 0.35
"""A driver gets at most one new path in this time."""

SAME_M, SAME_FOR_S = 0.12, 0.6
"""A path serves while the wished one stays so near to it, for so much of the robot's driving."""

WAYPOINT_M: Final = 0.3
"""Greatest distance between two waypoints. A body that is beside its path has regained it by the next one."""

STRAIGHT_M: Final = 0.015
"""A waypoint is left out if the path changes by no more."""

SAMPLE_M: Final = 0.05
"""A path is compared with the ground at this spacing."""

ARRIVED_M: Final = 0.06
"""No driver is expected to come nearer than this to the end of its path, nor nearer than its tracking error."""


class HandedPath:
    """Follows one driver along its path.

    Args:
        body: of the robot; it stands at first.
    """

    def __init__(self, body: SteeredBody) -> None:
        self._body, self._arrived_m = body, max(body.tracking_m, ARRIVED_M)
        self.rest: Floats = np.zeros((1, 2))
        """(m, 2): what is left of the path, from its point that is nearest to the body."""
        self._shared: Floats = self.rest
        """The first part of that, with which each new path begins."""
        self._handed_s = self._until_s = -math.inf
        self._told_m_s = self._heading_rad = 0.0
        self._speeds: deque[tuple[float, float]] = deque([(-math.inf, 0.0)])
        """The time of each recent period, and the greatest speed of the body when its command took effect."""

    @property
    def speeds_m_s(self) -> tuple[float, float]:
        """The greatest speed of the body until a command of this period takes effect, and at that moment."""
        return max(speed_m_s for _, speed_m_s in self._speeds), self._speeds[-1][1]

    def follow(self, position: Point, heading_rad: float | None, now_s: float) -> BodyState:
        """Take the pose of a new period. Returns the state in which the body may leave its path."""
        body, gain_m_s2 = self._body, self._body.dynamics[2]
        self._note_speed(now_s)
        before_m_s, speed_m_s = self.speeds_m_s
        self.rest = all_beside(self.rest, position)  # it may have crossed a gate
        self.rest = _from_nearest(self.rest, position, body.stopping_m(body.top_m_s) + WAYPOINT_M)
        is_pushed = math.dist(position, self.rest[0]) > self._arrived_m + 2.0 * body.pose_error_m + SAME_M
        if is_pushed or not before_m_s:
            self.rest = np.array([position])
        shared_m, rest_m = before_m_s * body.late_s + 0.5 * speed_m_s**2 / gain_m_s2, length(self.rest)
        self._shared = head(self.rest, shared_m)
        if rest_m > SAMPLE_M:
            shared_m = min(max(shared_m, SAMPLE_M), rest_m)
            (ax, ay), (bx, by) = walk(self.rest, [shared_m - SAMPLE_M, shared_m]).tolist()
            self._heading_rad = math.atan2(by - ay, bx - ax)
        elif heading_rad is not None:
            self._heading_rad = heading_rad
        x, y = self._shared[-1].tolist()
        return x, y, self._heading_rad, min(speed_m_s, math.sqrt(2.0 * gain_m_s2 * max(rest_m - shared_m, 0.0))), 0.0

    def _note_speed(self, now_s: float) -> None:
        # A driver may gain speed at once. It loses speed as the scenario says.
        gain_m_s2, (last_s, last_m_s) = self._body.dynamics[2], self._speeds[-1]
        told_m_s = self._told_m_s - gain_m_s2 * max(now_s - self._until_s, 0.0)
        self._speeds[-1] = last_s, max(last_m_s, self._told_m_s)
        self._speeds.append((now_s, max(last_m_s - gain_m_s2 * (now_s - last_s), told_m_s, 0.0)))
        while len(self._speeds) > 1 and self._speeds[1][0] <= now_s - self._body.late_s:
            self._speeds.popleft()

    def continued(self, track: Floats) -> Floats:
        """The path (m, 2) of a rollout (k, 2) that begins in the state that :meth:`follow` has returned."""
        if length(track) < STRAIGHT_M:
            return self._shared
        line = shapely.simplify(shapely.linestrings(track), STRAIGHT_M, preserve_topology=False)
        return np.vstack([self._shared, shapely.get_coordinates(shapely.segmentize(line, WAYPOINT_M))[1:]])

    def may_change(self, now_s: float) -> bool:
        """Whether the driver may get a new path."""
        return now_s >= self._handed_s + LEAST_KEPT_S

    def is_worth_driving(self, path: Floats) -> bool:
        """Whether a driver would set off on a path (m, 2)."""
        return length(path) > self._arrived_m

    def serves(self, wished: Floats, speed_m_s: float) -> bool:
        """Whether the handed path is as good as a wished one (m, 2) on held ground, for driving at a speed."""
        body, rest_m, wished_m = self._body, length(self.rest), length(wished)
        if rest_m < min(body.stopping_m(speed_m_s) + self._arrived_m + SAMPLE_M, wished_m - SAME_M):
            return False
        compared_m = min(length(self._shared) + max(SAME_FOR_S * speed_m_s, WAYPOINT_M), wished_m, rest_m)
        return bool(distances(self.rest, walk(wished, np.linspace(0.0, compared_m, 6))).max() <= SAME_M)

    def waypoints(self, path: Floats) -> Floats:
        """The waypoints (w, 2) of a path (m, 2), m ≥ 2, less those that the body may pass before it hears of them."""
        reach_m, first = self.speeds_m_s[0] * (self._body.late_s + self._body.period_s) + 2.0 * SAMPLE_M, 1
        while first < len(path) - 1 and math.dist(path[0], path[first]) < reach_m:
            if distances(path[[0, first + 1]], path[1 : first + 1]).max() > 2.0 * STRAIGHT_M:
                break
            first += 1
        return path[first:]

    def hand(self, path: Floats, now_s: float) -> None:
        """Note that the driver gets a path (m, 2), which may be the rest of the one that it has."""
        if distance(path[-1:], self.rest[-1:]) or len(path) != len(self.rest):
            self._handed_s = now_s
        self.rest = path

    def tell(self, speed_m_s: float, for_s: float, now_s: float) -> None:
        """Note the speed of this period's command; 0 to stand."""
        self._told_m_s, self._until_s = speed_m_s, now_s + for_s


def on_ground(path: Floats, ground: Floats, radius_m: float) -> Floats:
    """The first part of a path (m, 2) on which a disc stays within some capsules (g, 5); at least its first point."""
    along_m = np.append(np.arange(0.0, length(path), SAMPLE_M), length(path))
    for step, (x, y) in enumerate(walk(path, along_m[1:]).tolist()):
        if distance_to_capsules(x, y, ground) > 1e-9 - radius_m:
            return head(path, along_m[step]) if step else path[:1]
    return path


def sampled(path: Floats) -> Floats:
    """Positions (n, 2) on all of a path (m, 2), at most :data:`SAMPLE_M` apart."""
    return walk(path, np.append(np.arange(0.0, length(path), SAMPLE_M), length(path)))


def _from_nearest(path: Floats, position: Point, within_m: float) -> Floats:
    """A path (m, 2) from that point of its first metres on which is nearest to a position."""
    if len(path) < 2:
        return path
    return tail(path, float(shapely.LineString(head(path, within_m)).project(shapely.Point(position))))
