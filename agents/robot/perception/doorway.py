"""Measures the narrow door that a robot is at, over several scans (see :mod:`planning.local_grid.door_openings`).

A door is seldom just where the map has it. A robot with a *door margin* (a smaller clearance from walls, for narrow
doors) has no room for that error, so it steers by the jambs as its scanner sees them. A *hit* is a point of a scan.
Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.robot.perception.body import SteeredBody
from planning.arrays import Bools, Floats
from planning.local_grid.door_openings import (
    JAMB_DEPTH_M,
    DoorOpening,
    find_doorway,
    find_leaf,
    locate_in_door,
    measure_jambs,
    move_jambs,
)
from planning.segments import NO_CAPSULES
from planning.world.door_radii import OUTLINE_M
from protocol.messages import Point

MOST_SHIFT_M = 0.1
"""The measured sideways shift of a door from its position on the map is limited to this distance."""

SCAN_WEIGHT = 0.4
"""Weight of each new scan in the running mean of a door's shift and width."""

SCATTER_M: Final = 0.09
"""A door may seem this much narrower than it is, because the innermost hits tend to have the largest errors."""

IN_DOOR_M: Final = 0.2
"""A robot within this distance of a door's narrowest line has to drive out, however narrow the door seems."""


class DoorWatch:
    """Measures the door that one robot is at, over several scans."""

    def __init__(self) -> None:
        self._way: DoorOpening | None = None
        self._shift = 0j
        """The vector x + iy from the door's middle on the map to its measured middle."""
        self._width_m = 0.0
        """The door's measured width."""

    def look(
        self, walls: Floats, origin: Point, hits: Floats, on_bodies: Bools, body: SteeredBody
    ) -> tuple[Floats, float, Floats]:
        """Measure the nearest door in the hits (h, 2) of a scan from ``origin``, without those ``on_bodies`` (h,).

        Returns:
            Three values. The first is the walls (w, 5), with the jambs moved to where the hits show them. The second is
            how much nearer the robot may come to walls, in metres. The third is a disc (1, 5) that blocks the door if
            the door is too narrow, and is empty otherwise.
        """
        needed_m = 2.0 * body.box.side_m + 4.0 * (body.door_m - body.radius_m)
        has_margin = body.door_m < body.wall_m
        door = find_doorway(walls, origin, needed_m - 2.0 * OUTLINE_M, 2.0 * body.clear_m) if has_margin else None
        if door is None or (self._way is not None and math.dist(self._way.middle, door.middle) > JAMB_DEPTH_M):
            self._way = None
        if door is not None:
            self._measure(door, origin, *measure_jambs(door, hits, on_bodies))
        if (door := self._way) is None:
            return walls, 0.0, NO_CAPSULES

        plug = NO_CAPSULES
        if self._width_m < needed_m - SCATTER_M and locate_in_door(door, *origin)[1] > IN_DOOR_M:
            middle = complex(*door.middle) + self._shift
            plug = np.array([(middle.real, middle.imag, middle.real, middle.imag, body.radius_m + SCATTER_M)])

        moved = walls.copy()
        move_jambs(door, moved, self._shift.real * door.across[0] + self._shift.imag * door.across[1])
        return moved, body.wall_m - body.door_m, plug

    def find_leaf(self, hits: Floats) -> Bools:
        """Which hits (h, ≥ 2) lie where an open leaf of the measured door would stand."""
        return np.zeros(len(hits), np.bool_) if self._way is None else find_leaf(self._way, hits)

    def _measure(self, door: DoorOpening, origin: Point, first_m: float, second_m: float) -> None:
        """Take the distances of a door's jambs from its middle, if a scan from ``origin`` shows enough of them.

        A robot that begins inside the door may have one jamb behind its scanner. The width is then that of the map.
        """
        is_inside = self._way is None and math.dist(door.middle, origin) < JAMB_DEPTH_M
        if is_inside and first_m == math.inf:
            first_m = door.width_m - second_m
        elif is_inside and second_m == math.inf:
            second_m = door.width_m - first_m
        if not math.isfinite(width_m := first_m + second_m):
            return

        aside_m = min(max(0.5 * (second_m - first_m), -MOST_SHIFT_M), MOST_SHIFT_M)
        weight = 1.0 if self._way is None else SCAN_WEIGHT
        self._shift += weight * (aside_m * complex(*door.across) - self._shift)
        self._width_m += weight * (width_m - self._width_m)
        self._way = door
