"""How near to walls the paths of a team's robots may lead in narrow doors.

A robot's margin covers its errors at full speed. In a door it can do with less, its *door margin*: both jambs are
within arm's length of its scanner, and it crawls. Its *door radius* is its radius and that margin.
Between robots, and for lines of sight, the whole margin counts everywhere.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final

DOOR_MARGIN_M: Final = 0.1
"""The least door margin: 0.05 m for the pose across the door, and as much for tracking at a crawl."""

BEYOND_SIGHT: Final = 1.2
"""A path keeps so many of the team's margins from walls, so that it lies well inside the map of lines of sight."""

OUTLINE_M: Final = 0.06
"""A scanned outline shows a door up to twice this narrower than it is. So robots try a door on scanned floor that seems
too narrow by as much, and their scanners decide in front of it."""

SAME_M: Final = 1e-9
"""Radii that differ by less differ by rounding."""


@dataclass(frozen=True, slots=True)
class DoorRadii:
    """The radii of a team's robots."""

    sizes: tuple[tuple[float, float], ...] = ()
    """The clear radius and the door radius of each size of robot, metres; empty if no robot has a door margin."""
    scanned: DoorRadii | None = None
    """The same for floor that the plan lacks, if all robots have door margins."""

    @classmethod
    def of(cls, robots: Iterable[tuple[float, float, float | None]]) -> DoorRadii:
        """For robots that are each given by radius, margin and door margin, metres; None for no door margin."""
        given = set(robots)
        if all(door_m is None for _, _, door_m in given):
            return cls()
        least_m = BEYOND_SIGHT * max(margin_m for _, margin_m, _ in given)

        def sizes(less_m: float) -> tuple[tuple[float, float], ...]:
            found = set()
            for radius_m, margin_m, door_m in given:
                door_radius_m = math.inf
                if door_m is not None and door_m < margin_m:
                    door_radius_m = max(radius_m + door_m - less_m, least_m)
                found.add((radius_m + margin_m, min(radius_m + margin_m, door_radius_m)))
            return tuple(sorted(found))

        return cls(sizes(0.0), cls(sizes(OUTLINE_M)) if all(door_m is not None for _, _, door_m in given) else None)

    def least_m(self, clear_radius_m: float) -> float:
        """Half the width of the narrowest door that robots of this clear radius are sent through.

        The planners need the space of a wider robot to lie within that of each narrower one. So no robot passes a door
        that stops a robot with a smaller clear radius.
        """
        narrower = (door_m for clear_m, door_m in self.sizes if clear_m <= clear_radius_m + SAME_M)
        return max(narrower, default=clear_radius_m)

    def lanes(self, clear_radius_m: float) -> tuple[tuple[float, float], ...]:
        """Door radius and clear radius of the lanes that such robots use: their own, and those of wider robots."""
        wider = (clear_m for clear_m, _ in self.sizes if clear_m > clear_radius_m + SAME_M)
        pairs = ((self.least_m(clear_m), clear_m) for clear_m in dict.fromkeys((clear_radius_m, *wider)))
        return tuple((door_m, clear_m) for door_m, clear_m in pairs if door_m < clear_m - SAME_M)


NO_LANES: Final = DoorRadii()
"""Of a team without door margins, and of persons."""
