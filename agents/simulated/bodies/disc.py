"""A simulated disc without inertia, and how a wall or an obstacle ends the step of a simulated body."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from random import Random
from typing import TYPE_CHECKING, TypeAlias

from agents.core.scanned import Scanned
from agents.driver import Ranged
from agents.simulated.bodies.localisation import Localisation
from protocol.messages import Point

if TYPE_CHECKING:
    from agents.simulated.bodies.scanner import SimulatedScanner
    from planning.environment import Environment

Passes: TypeAlias = Callable[[Point, Point, float], bool]
"""Says whether the segment between two positions (metres, map frame) is free of obstacles at a mission time."""


class DiscDriver:
    """A disc without inertia that turns on the spot and never leaves its environment.

    Args:
        position: the start position; metres, map frame.
        speed_limit_m_s: a faster command is scaled down to this speed.
        free: the free space of the disc's centre, with walls inflated by the disc's radius; None: no walls.
        localisation: gives the pose that the peer sees; None: the pose is exact.
        slip: greatest share of a commanded distance that is lost, 0 to 1.
        seed: seeds the random slip.
        scanner: the disc's laser scanner; None if it has none.
        passes: tests a step against obstacles; None if there are no obstacles.
    """

    def __init__(
        self,
        position: Point,
        speed_limit_m_s: float,
        free: Environment | None = None,
        localisation: Localisation | None = None,
        *,
        slip: float = 0.0,
        seed: str = "",
        scanner: SimulatedScanner | None = None,
        passes: Passes | None = None,
    ) -> None:
        self._scanner = scanner
        self._passes = passes
        self.is_blocked = False
        """Whether a wall or an obstacle has stopped the disc's last step."""
        self._localisation = localisation
        self._slip = slip
        self._random = Random(seed)
        self.pace = 1.0
        """The share of the commanded speed at which the disc really drives; 0 for a body that is stuck."""
        self._position = position
        self._speed_limit_m_s = speed_limit_m_s
        self._free = free
        self._velocity: Point = (0.0, 0.0)
        self._drives_until_s = -math.inf
        self._now_s = -math.inf

    def advance(self, now_s: float) -> None:
        """Integrate the command until ``now_s``; stop at the border of the free space. O(walls)."""
        wanted = self._wanted_at(now_s)
        self._position = step_end(self._free, self._passes, self._position, wanted, now_s)
        if now_s > self._now_s:
            self.is_blocked = wanted != self._position
        self._position = settled(self._free, self._position)
        self._now_s = max(now_s, self._now_s)

    def place_at(self, time_s: float) -> Point:
        """Predict the true position at a time, now or later, under the present command. The state does not change."""
        wanted = self._wanted_at(time_s)
        return settled(self._free, step_end(self._free, self._passes, self._position, wanted, time_s))

    def ride(self, to: Point) -> None:
        """Move to ``to``, which is the same position in the lift but on another storey; metres."""
        self._position = to

    def _wanted_at(self, time_s: float) -> Point:
        """Return the position that the present command reaches by a time if no wall is in the way."""
        moves_s = self.pace * (min(time_s, self._drives_until_s) - self._now_s)
        if moves_s <= 0.0 or self._velocity == (0.0, 0.0):
            return self._position
        x, y = self._position
        u, v = self._velocity
        return x + u * moves_s, y + v * moves_s

    def pose(self) -> Point:
        """Return the estimated position of the disc's centre, at the time of the last :meth:`advance`."""
        if self._localisation is None:
            return self._position
        return self._localisation.pose(self._position, self._now_s)

    @property
    def place(self) -> Point:
        """The true position of the disc's centre, at the time of the last :meth:`advance`."""
        return self._position

    def ranges(self) -> Sequence[Ranged]:
        """Return no ranges. The person's process simulates the radio (:mod:`agents.belief.locating.ranging`)."""
        return ()

    def scan(self) -> Scanned | None:
        """Return the newest scan; None without a scanner, or if there is no scan since the last call."""
        return None if self._scanner is None else self._scanner.scan(self._position, self.pose, self._now_s)

    def drive(self, velocity: Point, for_s: float) -> None:
        """Replace the command, from the time of the last :meth:`advance` on."""
        speed = math.hypot(*velocity)
        scale = min(1.0, self._speed_limit_m_s / speed) if speed > 0.0 else 0.0
        scale *= 1.0 - self._slip * self._random.random() if self._slip else 1.0
        self._velocity = (velocity[0] * scale, velocity[1] * scale)
        self._drives_until_s = self._now_s + for_s


def settled(free: Environment | None, place: Point) -> Point:
    """Return the position that a body has just reached. If the body has crossed a gate, use the next layer."""
    return place if free is None else free.space.settle(place)


def step_end(free: Environment | None, passes: Passes | None, start: Point, end: Point, time_s: float) -> Point:
    """Return where a step from ``start`` ends at a mission time: at ``end``, or at the first wall or obstacle."""
    if end == start:
        return end
    if free is not None and not free.line_of_sight(start, end):
        end = last_visible(free, start, end)
    if passes is None or passes(start, end, time_s):
        return end
    return _farthest(lambda place: passes(start, place, time_s), start, end)


def last_visible(free: Environment, start: Point, end: Point) -> Point:
    """Return the farthest point towards ``end`` that is visible from ``start``.

    ``end`` itself must be hidden. The result is exact to 2⁻³² of the distance.
    """
    return _farthest(lambda place: free.line_of_sight(start, place), start, end)


def _farthest(is_reached: Callable[[Point], bool], start: Point, end: Point) -> Point:
    near, far = 0.0, 1.0
    for _ in range(32):
        middle = 0.5 * (near + far)
        if is_reached(_between(start, end, middle)):
            near = middle
        else:
            far = middle
    return _between(start, end, near)


def _between(start: Point, end: Point, share: float) -> Point:
    return start[0] + share * (end[0] - start[0]), start[1] + share * (end[1] - start[1])
