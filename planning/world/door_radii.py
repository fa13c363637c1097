"""The least distance from walls at which the paths of a team's robots may lead through narrow doors.

A robot's margin covers its errors at full speed. In a door, the robot slows down, and both jambs are close to its
scanner. So a smaller margin suffices there, the *door margin*. A robot's *door radius* is half its width plus its door
margin. Its *clear radius* is its radius plus its whole margin. Between robots, and for lines of sight, the whole margin
counts everywhere.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final, NamedTuple

from planning.footprint import Box

DOOR_MARGIN_M: Final = 0.1
"""The least door margin. It allows 0.05 m for the error of the pose across the door, and 0.05 m for the tracking error
at a crawl."""

BEYOND_SIGHT: Final = 1.2
"""A path keeps this multiple of the team's margin from walls, so that it lies well inside the map of lines of sight."""

OUTLINE_M: Final = 0.06
"""A scanned outline shows a door narrower than it is, by up to twice this distance. So on scanned floor, robots try a
door that seems too narrow by that much, and their scanners decide in front of it."""

SAME_M: Final = 1e-9
"""Tolerance for rounding when radii are compared."""


class LaneSize(NamedTuple):
    """The clearance that one size of robot needs."""

    clear_m: float
    door_m: float
    """``clear_m`` is the robot's clear radius, and ``door_m`` is its door radius."""
    box: Box


@dataclass(frozen=True, slots=True)
class DoorRadii:
    """The radii of a team's robots."""

    sizes: tuple[LaneSize, ...] = ()
    """One entry for each size of robot; empty if all are discs without a door margin."""
    scanned: DoorRadii | None = None
    """The radii for floor that the plan lacks, if all robots have door margins."""

    @classmethod
    def of(cls, robots: Iterable[tuple[Box, float, float | None]]) -> DoorRadii:
        """Return the radii of robots, each given by box, margin and door margin, metres; None for no door margin."""
        given = set(robots)
        if all(door_m is None and box.is_disc for box, _, door_m in given):
            return cls()
        least_m = BEYOND_SIGHT * max(margin_m for _, margin_m, _ in given)

        def sizes(less_m: float) -> tuple[LaneSize, ...]:
            found = set()
            for box, margin_m, door_m in given:
                beside_m = door_m - less_m if door_m is not None and door_m < margin_m else margin_m
                clear_m = box.radius_m + margin_m
                found.add(LaneSize(clear_m, min(clear_m, max(box.side_m + beside_m, least_m)), box))
            return tuple(sorted(found))

        return cls(sizes(0.0), cls(sizes(OUTLINE_M)) if all(door_m is not None for _, _, door_m in given) else None)

    def least_m(self, clear_radius_m: float) -> float:
        """Half the width of the narrowest door that robots of this clear radius are sent through.

        The planners need the space of a wider robot to lie within that of each narrower one. So no robot passes a door
        that stops a robot with a smaller clear radius.
        """
        narrower = (one.door_m for one in self.sizes if one.clear_m <= clear_radius_m + SAME_M)
        return max(narrower, default=clear_radius_m)

    def lanes(self, clear_radius_m: float) -> tuple[LaneSize, ...]:
        """The sizes of the lanes that robots of this clear radius use: their own, and those of wider robots."""
        own = [one._replace(clear_m=clear_radius_m) for one in self.sizes if one.clear_m <= clear_radius_m + SAME_M]
        wider = [one for one in self.sizes if one.clear_m > clear_radius_m + SAME_M]
        sizes = (one._replace(door_m=self.least_m(one.clear_m)) for one in own[-1:] + wider)
        return tuple(one for one in sizes if one.door_m < one.clear_m - SAME_M)


NO_LANES: Final = DoorRadii()
"""The radii of a team without door margins, and of persons."""
