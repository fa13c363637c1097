"""Follows a shortest path: drives straight to the next corner, arrives exactly, and heads for the following corner."""

from __future__ import annotations

import math
from collections.abc import Sequence
from contextlib import suppress
from itertools import pairwise, product
from typing import Final, Protocol

import msgspec
import numpy as np
from numpy.typing import NDArray

from planning.building import Building
from planning.space import Space
from protocol.messages import Point

ROUNDING_M: Final = 1e-9
"""Distance by which rounding may put a body outside its free space."""

ARRIVED_M: Final = 1e-3
"""Distance within which a corner counts as passed, and a target as reached."""

PASSED_M = 1e-7
"""Distance within which a body without errors has reached a waypoint of a motion. The certificate of a motion has this
precision."""

BESIDE_M = 0.3
"""Distance within which a body with inertia cuts corners. If a waypoint is farther away than this, the body has passed
it only if the body is also this far from the path to that waypoint. That can happen, because the body drives on for a
while when its peer hangs."""

TIP_M = 0.05
"""The tip of a hairpin bend counts as passed when a body with inertia is within this distance. The body's controller
turns back when the tip is a little nearer than this. If the tip still counted as ahead at that moment, the body would
rock back and forth for ever."""

ASTRAY_M = 0.01
"""Distance from its path at which a body without errors has left the path. The certificate of the motion then does not
cover the body's position."""


class Routes(Protocol):
    """Shortest paths in free space: the part of :class:`planning.paths.geodesic.GeodesicMap` that is used here."""

    def path(self, p: Point, q: Point) -> NDArray[np.float64]:
        """Corners from ``p`` to ``q``, (m, 2), metres. Raises ValueError if ``p`` or ``q`` is not in free space."""


class Unreachable(ValueError):
    """There is no path from here to the target. The text says why."""


class Leg(msgspec.Struct, frozen=True):
    """The straight piece of a path that a body drives next."""

    velocity: Point
    lasts_s: float
    """Time until the body reaches the leg's end; 0 for a body that stands."""
    way: tuple[Point, ...] = ()
    """The leg's end, and the waypoints after it for a body with inertia; empty if the body stops at the end."""
    at_most_s: float = math.inf
    """After this time a body with inertia has to brake, wherever it is."""


STANDING = Leg((0.0, 0.0), 0.0)


def nearest_between(a: Point, b: Point, position: Point) -> Point:
    """Return the point of the segment from ``a`` to ``b`` that is nearest to a position."""
    dx, dy = b[0] - a[0], b[1] - a[1]
    along = (position[0] - a[0]) * dx + (position[1] - a[1]) * dy
    share = min(1.0, max(0.0, along / ((dx * dx + dy * dy) or 1.0)))
    return a[0] + share * dx, a[1] + share * dy


def distance_off(a: Point, b: Point, position: Point) -> float:
    """Return the distance of a position from the segment from ``a`` to ``b``, metres."""
    return math.dist(position, nearest_between(a, b, position))


def straight_to(place: Point, position: Point, speed_m_s: float, *then: Point) -> Leg:
    """Return the leg from ``position`` to ``place``. ``then`` are the waypoints after it."""
    distance_m = math.dist(position, place)
    scale = speed_m_s / max(distance_m, PASSED_M)
    velocity = (place[0] - position[0]) * scale, (place[1] - position[1]) * scale
    return Leg(velocity, distance_m / speed_m_s, (place, *then) if then else ())


def slowed(leg: Leg, position: Point, share: float, for_s: float) -> Leg:
    """Return a part of a leg, driven at a share of the leg's speed. A body with inertia still gets the leg's end."""
    x, y = position
    u, v = leg.velocity
    way = leg.way or ((x + u * leg.lasts_s, y + v * leg.lasts_s),)
    lasts_s = min(for_s, leg.lasts_s / share)
    return msgspec.structs.replace(leg, velocity=(share * u, share * v), lasts_s=lasts_s, way=way, at_most_s=for_s)


def passed(start: Point, ahead: Sequence[Point], position: Point, within_m: float) -> int:
    """Return how many waypoints a body with inertia has passed.

    The body has passed a waypoint if it is at that waypoint, or is nearer to the path after the waypoint than to the
    path before. A body may stop anywhere near the end of its path. So all waypoints count as passed as soon as all
    remaining waypoints are near.

    Args:
        start: the start of the path to the first waypoint.
        ahead: the waypoints, metres.
        position: the body's position.
        within_m: greatest distance at which the body is at a waypoint. A body that is not at the waypoint must be
            nearer to the path after it by half of this distance.
    """
    count = 0
    off_m = distance_off(start, ahead[0], position)
    for number, (a, b) in enumerate(pairwise(ahead), start=1):
        if off_m <= BESIDE_M < math.dist(position, a):
            return count
        aside_m = distance_off(a, b, position)
        # Where a path doubles back, the body is equally near to both parts. So it has to be at the turning point.
        turns_back = math.dist(position, a) <= TIP_M and _is_hairpin(ahead[number - 2] if number > 1 else start, a, b)
        at_it = (turns_back or aside_m <= off_m + ARRIVED_M) and _is_at(ahead[count:number], position, within_m)
        if at_it or aside_m <= off_m - 0.5 * within_m:
            count = number
            off_m = aside_m
    return len(ahead) if _is_at(ahead[count:], position, within_m) else count


def _is_hairpin(before: Point, tip: Point, after: Point) -> bool:
    return (tip[0] - before[0]) * (after[0] - tip[0]) + (tip[1] - before[1]) * (after[1] - tip[1]) < 0.0


def _is_at(places: Sequence[Point], position: Point, within_m: float) -> bool:
    return all(math.dist(position, place) <= within_m for place in places)


class PathFollower:
    """Follows one path at a time, at full speed, without cutting a corner and without overshooting."""

    def __init__(self, routes: Routes, speed_m_s: float, building: Building | None = None) -> None:
        self._routes = routes
        self._space = Space.of(building)
        self._speed_m_s = speed_m_s
        self._ahead: list[Point] = []
        self.target: Point | None = None
        """The position to which the body goes, or at which it stands; None before the first target and after
        :meth:`stop`."""

    @property
    def arrived(self) -> bool:
        """Whether the target has been reached."""
        return self.target is not None and not self._ahead

    def go(self, position: Point, target: Point) -> None:
        """Plan the path from a position to a new target. On failure the follower stops.

        Raises:
            Unreachable: the position or the target is not in free space.
        """
        self.stop()
        try:
            path = self._find_path(position, target)
        except ValueError as problem:
            raise Unreachable(str(problem)) from problem
        self.target = target
        self._ahead = [(float(x), float(y)) for x, y in path[1:]]
        self._pass(position)

    def _find_path(self, position: Point, target: Point) -> NDArray[np.float64]:
        """Find a path, also for a body that rounding or a cut corner has put just outside its free space."""
        nudges = (one for by_m in (ROUNDING_M, ARRIVED_M) for one in product((-by_m, by_m), repeat=2))
        for dx, dy in ((0.0, 0.0), *nudges):
            with suppress(ValueError):
                return self._routes.path((position[0] + dx, position[1] + dy), target)
        return self._routes.path(position, target)

    def take(self, way: Sequence[Point]) -> None:
        """Take another path (m ≥ 2 points) to the target, from the present position on."""
        self._ahead = list(way[1:])

    def stop(self) -> None:
        """Forget the target."""
        self.target = None
        self._ahead = []

    def steer(self, position: Point) -> Leg:
        """The leg to drive from here. O(1) amortised."""
        self._pass(position)
        if not self._ahead or self.rides_to(position) is not None:
            return STANDING
        x, y = self._space.project(self._ahead[0], position)
        dx, dy = x - position[0], y - position[1]
        distance_m = math.hypot(dx, dy)
        scale = self._speed_m_s / distance_m
        return Leg((dx * scale, dy * scale), distance_m / self._speed_m_s)

    def remaining(self, position: Point) -> tuple[Point, ...]:
        """The rest of the path, from ``position`` on; empty for a body that stands."""
        if not self._ahead:
            return ()
        here = self._space.project(position, self._ahead[0])
        return (position, *self._ahead) if here == position else (position, here, *self._ahead)

    def rides_to(self, position: Point) -> Point | None:
        """Return the position after the ride, in metres, if the body is in a lift that its path takes; else None."""
        space = self._space
        if not self._ahead or space.share_level(position, there := self._ahead[0]):
            return None
        return None if space.is_on_stairs(position) or space.is_on_stairs(there) else there

    def _pass(self, position: Point) -> None:
        while self._ahead and self.rides_to(position) is None:
            if math.dist(position, self._space.project(self._ahead[0], position)) >= ARRIVED_M:
                break
            del self._ahead[0]
