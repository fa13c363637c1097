"""Tracks where the robots may be that the leader does not hear. No other robot is sent there.

Until its lease has ended, a lost robot may still drive to the end of the released stages. During that time, it may be
anywhere on its path. After that time the robot stands, and it cannot be where other robots stand. So the positions of
the other robots are cut out of its path, and pieces of the path remain. If no piece remains, the lost robot touches
another robot. It is then assumed to be at the point of its path with the most room.

A robot that has had no leader for a long time goes back along its past path (:mod:`agents.thesis.stages.retreat`). It
never goes to a position where it may meet a robot that it does not hear. So its path back is kept clear too, up to the
first robot that stands on that path.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from dataclasses import dataclass
from itertools import pairwise
from typing import Final, Protocol

import numpy as np
import shapely

from agents.hardware.path_follower import ASTRAY_M
from agents.thesis.stages.movement_authority import MovementAuthority
from agents.thesis.stages.unheard_members import APART
from planning.arrays import Floats
from planning.paths.polyline import TINY, distance
from protocol.election import LEASE_S
from protocol.messages import Point, State

PASSABLE: Final = 0.99
"""Least distance between a certified path and a standing robot's centre, as a share of a disc's diameter."""

TOUCHING: Final = 0.5
"""Two bodies cannot be nearer than this share of :data:`APART`, even if one has been pushed against the other."""

NOBODY: Final[Floats] = np.empty((0, 2))
"""An empty array of positions."""

_QUARTER: Final = 64
"""Number of sides for a quarter of a circle. The polygon then deviates from the circle by less than 0.01 % of the
radius."""


@dataclass(frozen=True, slots=True)
class LostWay:
    """The paths on which a lost robot may be, according to its reports."""

    ahead: Floats
    """The path from the robot's last position to the farthest position that it may have reached, (m, 2) float,
    metres."""
    behind: Floats
    """The robot's past path, the latest position first, (n, 2)."""

    def among(self, others: Floats, diameter_m: float) -> Floats:
        """Return the whole path, rear end first. The past path is cut off at the first robot that stands on it.

        Args:
            others: the positions of the other robots, (k, 2).
            diameter_m: the diameter of the robots' discs.

        Complexity: O(n k).
        """
        back = _before(np.vstack([self.ahead[:1], self.behind]), others, PASSABLE * diameter_m)
        return np.vstack([back[:0:-1], self.ahead])


class Earlier(Protocol):
    """The known paths of robots, as :class:`agents.thesis.stages.earlier_plans.EarlierPlans` gives them."""

    def way(self, robot: str) -> LostWay:
        """Return where a robot may be, if it has followed no plan of this leader."""

    def behind(self, robot: str) -> Floats:
        """Return a robot's past path, the latest position first, (n, 2) float, metres."""


class LostRobots:
    """Tells where each robot may be that the leader does not hear.

    Args:
        robots: the robots of the roster. All are lost until they are heard.
        earlier: gives the paths of robots that have followed no plan of this leader, and the past path of any robot.
        robot_radius_m: radius of the robots' discs.
        braking_s: longest time that a robot needs to stand after its lease.
        now_s: the time at which the leader's term begins. The previous leader's leases have ended by then.
    """

    def __init__(
        self,
        robots: Iterable[str],
        earlier: Earlier,
        robot_radius_m: float,
        braking_s: float = 0.0,
        now_s: float = -math.inf,
    ) -> None:
        self._braking_s = braking_s
        self._earlier = earlier
        self._diameter_m = 2.0 * robot_radius_m
        self._ways = {robot: earlier.way(robot) for robot in robots}
        """The paths of the robots that were lost since the last plan began, or before the first plan."""
        self._pieces = {robot: [way.among(NOBODY, 0.0)] for robot, way in self._ways.items()}
        """Lost robot → the pieces of its path on which it may be."""
        self._names = frozenset(self._pieces)
        self._open = set(self._pieces)
        """Robots that have followed no plan of this leader. Until a plan begins, more may become known of them."""
        self._stands_s = dict.fromkeys(self._pieces, now_s + braking_s)
        """The time at which each robot will surely stand, unless it goes back."""

    @property
    def places(self) -> dict[str, Floats]:
        """Lost robot → positions where it may be, (m, 2) float, metres. Each extra piece of path gets its own name."""
        places: dict[str, Floats] = {}
        for robot, pieces in self._pieces.items():
            for number, piece in enumerate(pieces):
                name = robot
                while number and (name in self._names or name in places):
                    name = f"{robot[:27]}_{number + 1}"
                    number = number + 1
                places[name] = piece
        return places

    def find(self, robot: str) -> None:
        """Note that a robot is heard, and so is no longer lost."""
        del self._pieces[robot]
        self._open.discard(robot)
        self._ways.pop(robot, None)
        self._stands_s.pop(robot, None)

    def may_be_at(self, robot: str, place: Point) -> bool:
        """Whether a position is among those where a lost robot may be, and of which the other robots keep clear."""
        return any(distance(piece, place) <= ASTRAY_M for piece in self._pieces[robot])

    def lose(self, robot: str, state: State, plan: MovementAuthority | None, now_s: float) -> None:
        """Note that a robot is no longer heard.

        Args:
            robot: the robot's name.
            state: the robot's last report.
            plan: the plan of this leader that the robot followed; None if it followed none.
            now_s: the present time. From now on the leader does not hear the robot, or gives it no more orders.
        """
        if plan is None:
            self._open.add(robot)
            way = self._earlier.way(robot)
        elif state.progress is not None and state.progress.retreat is not None:
            way = LostWay(np.array([state.position, *state.path]), NOBODY)
        else:
            place = state.position
            ahead = [place, *(other for other in plan.way(robot) if other != place)]
            way = LostWay(np.array(ahead), self._earlier.behind(robot))
            self._stands_s[robot] = now_s + LEASE_S + self._braking_s
        self._ways[robot] = way
        self._pieces[robot] = [way.among(NOBODY, 0.0)]

    def settle(self, standing: Iterable[Point], now_s: float) -> bool:
        """Narrow down where the lost robots may be, now that all others stand.

        Args:
            standing: the positions of the other robots.
            now_s: the present time.

        Returns:
            True if it is done. False if a robot stands where a lost robot may still drive; call again soon.
        """
        self._ways |= {robot: self._earlier.way(robot) for robot in self._open}
        others = np.array([*standing]).reshape(-1, 2)
        apart_m = APART * self._diameter_m
        for robot, way in self._ways.items():
            if now_s < self._stands_s.get(robot, -math.inf) and distance(way.ahead, others) < apart_m:
                return False

        self._pieces |= {robot: [way.among(others, self._diameter_m)] for robot, way in self._ways.items()}
        for robot, pieces in self._pieces.items():
            if any(distance(piece, others) < apart_m for piece in pieces):
                left = [rest for piece in pieces for rest in _cut(piece, others, apart_m)]
                self._pieces[robot] = left or _touching(np.vstack(pieces), others, TOUCHING * apart_m)
        return True

    def begin(self) -> None:
        """Note that a plan begins. It keeps clear of the present positions of the lost robots."""
        self._open.clear()
        self._ways.clear()


def _before(way: Floats, others: Floats, apart_m: float) -> Floats:
    """The beginning of a path (m, 2), up to where it comes nearer than ``apart_m`` to one of ``others`` (k, 2)."""
    for number, (place, after) in enumerate(pairwise(way)):
        step = after - place
        off = place - others
        # Solve |off + share step| = apart_m for the least share.
        square = max(float(step @ step), TINY)
        half = off @ step
        root = half**2 - square * ((off**2).sum(axis=1) - apart_m**2)
        enters = np.where(root > 0.0, (-half - np.sqrt(np.maximum(root, 0.0))) / square, np.inf)
        leaves = np.where(root > 0.0, (-half + np.sqrt(np.maximum(root, 0.0))) / square, -np.inf)
        near = enters[(enters < 1.0) & (leaves > 0.0)]
        if len(near):
            return np.vstack([way[: number + 1], place + max(float(near.min()), 0.0) * step])
    return way


def _touching(places: Floats, others: Floats, least_m: float) -> list[Floats]:
    """The position among (m, 2) that is farthest from the others (n, 2); none if its distance is below ``least_m``."""
    gaps_m = np.hypot(*(places[:, None] - others).transpose(2, 0, 1)).min(axis=1)
    return [places[np.argmax(gaps_m)][None]] if gaps_m.max() >= least_m else []


def _cut(way: Floats, others: Floats, apart_m: float) -> list[Floats]:
    """The pieces of a path (m, 2) that are at least ``apart_m`` from all others (n, 2)."""
    points = np.unique(way, axis=0)
    line = shapely.Point(points[0]) if len(points) == 1 else shapely.LineString(way)
    left = line.difference(shapely.union_all(shapely.buffer(shapely.points(others), apart_m, quad_segs=_QUARTER)))
    if isinstance(left, shapely.MultiLineString):
        left = shapely.line_merge(left)
    return [np.asarray(shapely.get_coordinates(part)) for part in shapely.get_parts(left) if not part.is_empty]
