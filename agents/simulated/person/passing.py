"""Steers the simulated person round robots that stand in the way, as people do.

The simulated person knows only what a real person would know: the positions of the robots that are near and in sight.
These positions come from the robots' ``state`` messages. The person takes no step that ends in a robot. If there is no
detour, the person waits, and after a while steps aside and tries again. The person's manners can make them keep a
distance from robots, or wait without stepping aside.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from itertools import pairwise
from typing import Final

import numpy as np
import shapely

from agents.core.briefing import Team
from agents.hardware.path_follower import STANDING, Leg, PathFollower, distance_off
from agents.mission import PersonTraits
from planning.environment import Environment
from planning.environment.polygon_validation import InvalidEnvironment
from planning.paths.carving import carve
from planning.paths.geodesic import GeodesicMap, NotInFreeSpace
from planning.paths.polyline import length, tail, walk
from protocol.messages import Point, State

NOTICE_RADIUS_M: Final = 3.0
"""The person notices robots that are nearer than this."""

GAP_M: Final = 0.05
"""Room that the person leaves to a robot that they walk round."""

AGAIN_S: Final = 0.5
"""Least time between two searches for a detour."""

STEP_S: Final = 0.2
"""Time for which the person looks ahead, to see whether they would walk into somebody."""

PATIENCE_S: Final = 2.0
"""Time for which the person waits for a robot before stepping aside."""

ASIDE_M: Final = (1.5, 0.75)
"""Distances by which the person tries to step aside, in this order."""

_SPACING_M: Final = 0.25
_ANGLES: Final = np.arange(16) * 2.0 * np.pi / 16
_DIRECTIONS: Final = np.column_stack([np.cos(_ANGLES), np.sin(_ANGLES)])


class Passing:
    """Steers the person past robots.

    Args:
        person: gives the radius and the manners.
        team: gives the robots' size and the name of the base station. The base station is no obstacle.
        environment: the map as drawn; walls hide robots.
        free: where the centre of the person can be.
        crew: returns the positions of the other persons in the building. The person avoids them like robots.
    """

    def __init__(
        self,
        person: PersonTraits,
        team: Team,
        environment: Environment,
        free: Environment,
        crew: Callable[[], Sequence[Point]] = tuple,
    ) -> None:
        self._crew = crew
        self._persons = list[Point]()
        self._beside_m = 2.0 * person.radius_m
        self._environment = environment
        self._free = free
        self.robot_apart_m = team.envelope.radius_m + person.radius_m + person.manners.personal_distance_m
        """The distance that the person keeps from a robot's centre."""
        self._manners = person.manners
        self._base = team.base
        self._robots: dict[str, tuple[State, float]] = {}
        """The last report of each robot, and its time of arrival."""
        self._next_search_s = -math.inf
        """The time from which the person may search for a detour again."""
        self._waits_since_s = math.inf
        self.waits_for_robot = False
        """Whether a robot blocked the last step that the person wanted to take."""

    def team(self) -> list[Point]:
        """Return the last reported positions of the base station and the robots, whether in sight or not."""
        return [state.position for state, _ in self._robots.values()]

    def robots(self) -> list[Point]:
        """Return the last reported positions of the robots, whether in sight or not."""
        return [state.position for name, (state, _) in self._robots.items() if name != self._base]

    def is_taken(self, place: Point) -> bool:
        """Whether a robot leaves the person no room to stand at a position."""
        return any(math.dist(robot, place) < self.robot_apart_m + GAP_M for robot in self.robots())

    def hear(self, robot: str, state: State, now_s: float) -> None:
        """Note where a robot is."""
        self._robots[robot] = state, now_s

    def steer(self, follower: PathFollower, position: Point, now_s: float) -> Leg:
        """Return the next leg of the person's path; ``STANDING`` if they must wait. A blocked path gets a detour."""
        leg = follower.steer(position)
        others = self._seen(position, now_s) if leg != STANDING else []
        if others and now_s >= self._next_search_s and self._is_barred(follower.remaining(position), others):
            self._next_search_s = now_s + AGAIN_S
            follower.take(self._detour(follower.remaining(position), others))
            leg = follower.steer(position)

        barring = [other for other in others if _nears(position, leg, other, self._apart_m(other))]
        self.waits_for_robot = any(other not in self._persons for other in barring)
        if not barring:
            self._waits_since_s = math.inf
            return leg
        self._waits_since_s = min(self._waits_since_s, now_s)
        return STANDING

    def stop_waiting(self) -> None:
        """Note that the person stands for a reason of their own, and so does not run out of patience with a robot."""
        self._waits_since_s = math.inf

    def step_aside(self, position: Point, now_s: float) -> Point | None:
        """Return a position away from the robots if the person has waited too long, and None otherwise."""
        if now_s < self._waits_since_s + PATIENCE_S or (self.waits_for_robot and not self._manners.steps_aside):
            return None
        self._waits_since_s = math.inf

        seen = self._seen(position, now_s)
        others = np.array(seen).reshape(-1, 1, 2)
        for distance_m in ASIDE_M:
            places = position + distance_m * _DIRECTIONS
            legs = (Leg((x - position[0], y - position[1]), 1.0) for x, y in places.tolist())
            barred = [any(_nears(position, leg, other, self._apart_m(other), 1.0) for other in seen) for leg in legs]
            places = places[self._free.line_of_sight(np.array(position), places) & ~np.array(barred)]
            if len(places):
                room_m = np.hypot(*(places - others).transpose(2, 0, 1)).min(axis=0, initial=math.inf)
                x, y = places[np.argmax(room_m)].tolist()
                return x, y
        return None

    def _apart_m(self, other: Point) -> float:
        """The distance kept from somebody's centre."""
        if other in self._persons:
            return self._beside_m
        return self.robot_apart_m

    def _seen(self, position: Point, now_s: float) -> list[Point]:
        """The positions of the robots and other persons that this person sees."""
        near = (
            other for one in self._crew() if math.dist(other := self._as_met(one, position), position) < NOTICE_RADIUS_M
        )
        self._persons = [other for other in near if self._environment.line_of_sight(position, other)]
        places = [*self._persons]
        for state, heard_s in (report for name, report in self._robots.items() if name != self._base):
            x, y = state.position
            u, v = state.velocity
            age_s = min(now_s - heard_s, STEP_S)
            place = self._as_met((x + u * age_s, y + v * age_s), position)
            if math.dist(place, position) < NOTICE_RADIUS_M and self._environment.line_of_sight(position, place):
                places.append(place)
        return places

    def _as_met(self, other: Point, position: Point) -> Point:
        """The position of another body. A body just beyond a gate is mapped onto the person's own layer."""
        x, y = self._free.space.mirror(np.array(other), position).tolist()
        return x, y

    def _is_barred(self, way: Sequence[Point], others: Sequence[Point]) -> bool:
        if jumps := (space := self._free.space).find_transitions(way):
            way = [*way[: jumps[0] + 1], *(space.project(point, way[0]) for point in way[jumps[0] + 2 : jumps[0] + 3])]
        return any(distance_off(a, b, other) < self._apart_m(other) for a, b in pairwise(way) for other in others)

    def _detour(self, way: Sequence[Point], others: Sequence[Point]) -> Sequence[Point]:
        """Return the path with its first part replaced by the shortest detour round ``others``, if a detour exists."""
        here = shapely.Point(way[0])
        near = shapely.get_parts(self._free.free_part(shapely.buffer(here, NOTICE_RADIUS_M)))
        region = near[np.argmin(shapely.distance(near, here))]

        line = np.array(way)
        ahead_m = np.arange(_SPACING_M, min(length(line), NOTICE_RADIUS_M), _SPACING_M)

        try:
            room = Environment(region.exterior.coords, [hole.coords for hole in region.interiors])
            discs = [(other, self._apart_m(other) + GAP_M) for other in others]
            back = self._step_back(way[0], others)
            start = np.array(back or way[:1])
            routes = carve(GeodesicMap(room), discs, 0.0, start)
            for there_m in (length(line), *reversed(ahead_m.tolist())):
                place = walk(line, np.array([there_m]))[0]
                if routes.environment.contains([place])[0]:
                    if back and self._is_barred([(x, y) for x, y in tail(line, there_m).tolist()], others):
                        break  # the step back would lead to no detour
                    path = np.concatenate([line[: len(back)], routes.path(start[0], place), tail(line, there_m)[1:]])
                    return [(float(x), float(y)) for x, y in path]
        except (InvalidEnvironment, NotInFreeSpace):
            pass
        return way

    def _step_back(self, position: Point, others: Sequence[Point]) -> list[Point]:
        """Return a position to step back to if a robot is within the personal distance.

        The list is empty if no robot is that near, or if there is no room.
        """
        lacks_m = max(self._apart_m(other) - math.dist(position, other) for other in others)
        if lacks_m <= 0.0 or not self._manners.personal_distance_m:
            return []
        for step_m in (lacks_m + GAP_M, 2.0 * (lacks_m + GAP_M)):
            places = position + step_m * _DIRECTIONS
            for x, y in places[self._free.line_of_sight(np.array(position), places)].tolist():
                leg = Leg((x - position[0], y - position[1]), 1.0)
                if all(
                    math.dist((x, y), other) > self._apart_m(other)
                    and not _nears(position, leg, other, self._apart_m(other), 1.0)
                    for other in others
                ):
                    return [(x, y)]
        return []


def _nears(position: Point, leg: Leg, other: Point, apart_m: float, for_s: float = STEP_S) -> bool:
    """Whether a step leads into a robot. A step away from the robot is allowed, even if the robot is too near."""
    x, y = position
    u, v = leg.velocity
    step_s = min(leg.lasts_s, for_s)
    towards = (other[0] - x) * u + (other[1] - y) * v > 0.0
    return towards and distance_off(position, (x + u * step_s, y + v * step_s), other) < apart_m
