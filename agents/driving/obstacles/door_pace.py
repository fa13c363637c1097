"""A robot crawls wherever its path is nearer to a wall than its whole margin allows, and steers by the jambs there.

These are the conditions on which its door margin holds (:mod:`planning.world.door_radii`). The robot finds the narrow
places itself, in its own map, whatever the leader has planned. A door is seldom just where the map has it, so each
scan tells the robot how far the middle of the opening is beside its path, and whether the opening is wide enough.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final, NamedTuple

import numpy as np
import shapely
from msgspec import structs

from agents.driving.braking import Braking
from agents.driving.path_follower import STANDING, Leg, slowed
from agents.mission import Mission
from planning.arrays import Floats
from planning.environment import Environment
from protocol.messages import Point

CRAWL_M_S: Final = 0.4
"""Up to this speed a robot on wheels keeps within 0.05 m of its path."""

STEP_M: Final = 0.1
"""The path is compared with the walls at this spacing."""

ROUNDING_M: Final = 0.005
"""A path that leads around a corner at just the clear radius is not narrow."""

AHEAD_M: Final = 0.8
"""A robot steers by the jambs from so far before them. From farther away, one jamb can hide behind a corner."""

JAMB_HITS: Final = 3
"""A jamb is where so many hits are that lie nearest to the path."""

SCATTER_M: Final = 0.09
"""The hits nearest to the path are those that noise has shortened most, so a door seems up to so much narrower."""


class Doorway(NamedTuple):
    """What a scan shows of the narrow door that a robot is at."""

    aside: Point = (0.0, 0.0)
    """From the path to the middle of the opening, metres; no longer than the margin exceeds the door margin."""
    barred_at: Point | None = None
    """The position on the path at which the door ahead is too narrow; None if it is not."""


class DoorPace:
    """Slows a robot's legs, and finds the middle of the door, as the module says.

    Args:
        mission: as this robot sees it: radii, speed, braking and rate.
        floor: where wheels can be.
    """

    def __init__(self, mission: Mission, floor: Environment) -> None:
        self._clear_m = mission.clear_radius_m - ROUNDING_M
        self._door_m = mission.door_radii.least_m(mission.clear_radius_m)
        self._aside_m = mission.clear_radius_m - self._door_m
        """A robot that leaves its path by this much at a crawl is still within its margin."""
        self._braking, self._step_s = Braking(mission), 1.0 / mission.control_hz
        self._looks_m = max(mission.braking_m + 2.0 * (self._step_s * mission.robot_speed_m_s + STEP_M), AHEAD_M)
        self._door: tuple[Floats, Floats, float] | None = None
        """The narrowest place of the path nearby, the path's direction there, and how far ahead it is."""
        self.use_map(floor)

    def use_map(self, floor: Environment) -> None:
        """Go by the walls of this floor."""
        self._walls = shapely.STRtree(np.asarray(shapely.linestrings(floor.walls)))

    def grant(self, leg: Leg, position: Point, place: Point) -> Leg:
        """The leg, no faster than lets the robot crawl where its path is narrow.

        Args:
            leg: from ``position`` on.
            position: the body's pose; metres, map frame.
            place: the nearest point of its path.
        """
        if leg == STANDING:
            return leg
        (x, y), (u, v) = position, leg.velocity
        way = leg.way or ((x + u * leg.lasts_s, y + v * leg.lasts_s),)
        if math.dist(position, place) > math.dist(place, way[-1]):  # the leg leads back onto the path
            place = position
        roomy_m = self._look((place, *way))
        if roomy_m == math.inf:
            return leg
        safe_m_s = max(CRAWL_M_S, self._braking.speed_within(roomy_m, 2.0 * self._step_s))
        if safe_m_s < math.hypot(u, v):
            leg = slowed(leg, position, safe_m_s / math.hypot(u, v), self._step_s)
        # A driver heads straight for the next waypoint. One on the path close by leads it onto the path first.
        if (next_m := math.dist(place, way[0])) > 2.0 * STEP_M:
            (a, b), (c, d), share = place, way[0], STEP_M / next_m
            leg = structs.replace(leg, way=((a + share * (c - a), b + share * (d - b)), *way))
        return leg

    def measure(self, hits: Floats) -> Doorway:
        """The door in the hits (n, 2) of a scan, metres in the map frame. It takes hits on both jambs."""
        if self._door is None:
            return Doorway()
        place, (u, v), ahead_m = self._door
        along_m, left_m = (hits - place) @ (u, v), (hits - place) @ (-v, u)
        left_m = np.sort(left_m[(np.abs(along_m) < 0.5 * AHEAD_M) & (np.abs(left_m) < self._clear_m + self._aside_m)])
        right, left = left_m[left_m < 0.0][-JAMB_HITS:], left_m[left_m >= 0.0][:JAMB_HITS]
        if len(right) + len(left) < 2 * JAMB_HITS:
            return Doorway()
        aside_m = min(max(0.5 * float(right.mean() + left.mean()), -self._aside_m), self._aside_m)
        # A robot that is in the door already has to get out of it.
        is_barred = left.mean() - right.mean() < 2.0 * self._door_m - SCATTER_M and ahead_m > 2.0 * STEP_M
        x, y = place.tolist()
        return Doorway((float(-v * aside_m), float(u * aside_m)), (x, y) if is_barred else None)

    def _look(self, way: Sequence[Point]) -> float:
        """Note the door ahead. Returns for how far a path has room for the whole margin; infinite: far enough."""
        line, self._door = shapely.LineString(way), None
        end_m = min(line.length, self._looks_m)
        along_m = np.append(np.arange(0.0, end_m, STEP_M), end_m)
        places = shapely.line_interpolate_point(line, along_m)
        (narrow, _), gaps_m = self._walls.query_nearest(places, self._clear_m, return_distance=True, all_matches=False)
        if not len(narrow):
            return math.inf
        if (is_near := along_m[narrow] <= AHEAD_M).any() and end_m > 0.0:
            at_m = along_m[narrow[is_near][gaps_m[is_near].argmin()]]
            around_m = np.clip([at_m - STEP_M, at_m, at_m + STEP_M], 0.0, line.length)
            before, place, after = shapely.get_coordinates(shapely.line_interpolate_point(line, around_m))
            self._door = place, (after - before) / max(math.dist(before, after), 1e-9), float(at_m)
        return max(float(along_m[narrow.min()]) - STEP_M, 0.0)
