"""Finds the narrow door that a robot is at, and measures it in a scan.

A door is seldom just where the map has it. A robot with a *door margin* (a smaller clearance from walls, for narrow
doors) has no room for that error, so it steers by the jambs as its scanner sees them. A *hit* is a point of a scan.
Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np
import shapely

from agents.robot.perception.body import SteeredBody
from planning.arrays import Bools, Floats
from planning.segments import NO_CAPSULES, distance_to_capsules, gaps_to_capsules
from planning.world.door_radii import OUTLINE_M
from protocol.messages import Point

AHEAD_M: Final = 1.4
"""A robot measures a door whose middle is within this distance. So it measures before it reaches an open door leaf."""

JAMB_DEPTH_M = 0.4
"""The jambs reach this far in front of and behind the narrowest line of the door."""

JAMB_WIDTH_M = 0.2
"""The jambs reach this far to either side of the opening."""

JAMB_HITS: Final = 3
"""Number of hits whose mean locates a jamb. The hits nearest to the middle of the opening are taken."""

WIDTH_WEIGHT: Final = 4.0
"""Among several openings, a robot takes the opening with the least value of distance + WIDTH_WEIGHT * width."""

ROUNDING_M: Final = 0.005
"""Tolerance of the test that no other wall reaches into an opening."""

MOST_SHIFT_M = 0.1
"""The measured sideways shift of a door from its position on the map is limited to this distance."""

SCAN_WEIGHT = 0.4
"""Weight of each new scan in the running mean of a door's shift and width."""

SCATTER_M: Final = 0.09
"""A door may seem this much narrower than it is, because the innermost hits tend to have the largest errors."""

LEAF_M = 1.1
"""An open leaf reaches this far from its door."""

LEAF_BESIDE_M = 0.12
"""An open leaf stands at a jamb, at right angles to the opening. Its hits lie within this distance of that line."""

IN_DOOR_M: Final = 0.2
"""A robot within this distance of a door's narrowest line has to drive out, however narrow the door seems."""


class DoorOpening(NamedTuple):
    """The narrowest line across a door on the map."""

    middle: Floats
    """(2,): the point halfway between the jambs."""
    across: Floats
    """(2,): the unit vector from one jamb to the other."""
    width_m: float

    def measure(self, hits: Floats, *, is_inside: bool = False) -> tuple[float, float] | None:
        """The opening's shift along :attr:`across` and its width, from hits (n, 2); None unless they show both jambs.

        A robot that ``is_inside`` the door may have one jamb behind its scanner. The width is then that of the map.
        """
        aside_m = np.sort((hits[self.is_at_jambs(hits)] - self.middle) @ self.across)
        first_jamb = aside_m[aside_m < 0.0][-JAMB_HITS:]
        second_jamb = aside_m[aside_m >= 0.0][:JAMB_HITS]
        if len(first_jamb) + len(second_jamb) < 2 * JAMB_HITS:
            if not is_inside or len(jamb := max(first_jamb, second_jamb, key=len)) < JAMB_HITS:
                return None
            return float(jamb.mean()) - math.copysign(0.5 * self.width_m, jamb[0]), self.width_m
        return 0.5 * float(first_jamb.mean() + second_jamb.mean()), float(second_jamb.mean() - first_jamb.mean())

    def moved(self, walls: Floats, aside_m: float) -> Floats:
        """Some walls (w, 5), with the corners of this door's jambs moved along :attr:`across`."""
        walls = walls.copy()
        for ends in (walls[:, :2], walls[:, 2:4]):
            ends[self.is_at_jambs(ends)] += aside_m * self.across
        return walls

    def is_at_jambs(self, positions: Floats) -> Bools:
        """Which positions (n, 2) are in the opening or at its jambs."""
        is_beside = np.abs((positions - self.middle) @ self.across) < 0.5 * self.width_m + JAMB_WIDTH_M
        return np.asarray(is_beside & (np.abs(self.ahead_m(positions)) < JAMB_DEPTH_M))

    def ahead_m(self, positions: Floats) -> Floats:
        """How far positions (n, 2) lie before or behind the line between the jambs; the sign tells the side."""
        return np.asarray((positions - self.middle) @ (-self.across[1], self.across[0]))


class DoorWatch:
    """Measures the door that one robot is at, over several scans."""

    def __init__(self) -> None:
        self._way: DoorOpening | None = None
        self._measured: Floats = np.zeros(3)
        """(3,): the vector from the door's middle on the map to its measured middle, and its measured width."""

    def look(self, walls: Floats, origin: Point, hits: Floats, body: SteeredBody) -> tuple[Floats, float, Floats]:
        """Measure the nearest door in the hits (h, 2) of a scan from ``origin``.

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

        is_inside = door is not None and self._way is None and math.dist(door.middle, origin) < JAMB_DEPTH_M
        if door is not None and (seen := door.measure(hits, is_inside=is_inside)) is not None:
            measured = np.append(min(max(seen[0], -MOST_SHIFT_M), MOST_SHIFT_M) * door.across, seen[1])
            self._measured += (1.0 if self._way is None else SCAN_WEIGHT) * (measured - self._measured)
            self._way = door
        if (door := self._way) is None:
            return walls, 0.0, NO_CAPSULES

        shift = self._measured[:2]
        plug = NO_CAPSULES
        if self._measured[2] < needed_m - SCATTER_M and abs(door.ahead_m(np.array([origin]))[0]) > IN_DOOR_M:
            plug = np.array([(*door.middle + shift, *door.middle + shift, body.radius_m + SCATTER_M)])
        return door.moved(walls, float(shift @ door.across)), body.wall_m - body.door_m, plug

    def find_leaf(self, hits: Floats) -> Bools:
        """Which hits (h, 2) lie where an open leaf of the measured door would stand."""
        if (way := self._way) is None:
            return np.zeros(len(hits), np.bool_)
        beside_m = np.abs((hits - way.middle) @ way.across) - 0.5 * way.width_m
        return np.asarray((np.abs(beside_m) < LEAF_BESIDE_M) & (np.abs(way.ahead_m(hits)) < LEAF_M))


def find_doorway(walls: Floats, position: Point, least_m: float, most_m: float) -> DoorOpening | None:
    """The nearest door within :data:`AHEAD_M` of a position; None if there is none.

    Args:
        walls: (w, 5): closed rings of capsules without a radius, with the floor on their left.
        position: the robot's position.
        least_m: the least width of a door.
        most_m: the greatest width of a door.

    Complexity: O(w), and O(k²) for the k walls nearby.
    """
    gaps_m = gaps_to_capsules(*position, *position, walls)
    near = walls[gaps_m < AHEAD_M + 0.5 * most_m]
    if not len(near):
        return None

    # The narrowest line between two walls has a corner at one end. A long passage is measured beside the robot.
    nearest = shapely.linestrings(walls[gaps_m.argmin(), :4].reshape(2, 2))
    beside = shapely.get_coordinates(shapely.shortest_line(nearest, shapely.points(position)))[0]
    corners = np.vstack([near[:, :2], beside])

    # The shortest line from each corner to each wall.
    sides = near[:, 2:4] - near[:, :2]
    arms = corners[:, None] - near[:, :2]
    shares = np.clip((arms * sides).sum(axis=2) / np.maximum((sides**2).sum(axis=1), 1e-18), 0.0, 1.0)
    spans = arms - shares[..., None] * sides
    widths_m = np.linalg.norm(spans, axis=2)
    middles = corners[:, None] - 0.5 * spans
    away_m = np.linalg.norm(middles - position, axis=2)

    # Take the best line that has a door's width, leads over floor, and has no other wall near its middle.
    is_over_floor = sides[:, 0] * spans[..., 1] - sides[:, 1] * spans[..., 0] > 0.0
    found = (widths_m >= least_m) & (widths_m <= most_m) & (away_m <= AHEAD_M) & is_over_floor
    for corner, wall in np.argwhere(found)[
        np.argsort((away_m + WIDTH_WEIGHT * widths_m)[found], kind="stable")
    ].tolist():
        width_m = float(widths_m[corner, wall])
        x, y = middles[corner, wall].tolist()
        if distance_to_capsules(x, y, near) > 0.5 * width_m - ROUNDING_M:
            return DoorOpening(middles[corner, wall], spans[corner, wall] / width_m, width_m)
    return None
