"""Finds the narrow door that a robot is at, and measures it in a scan.

A door is seldom just where the map has it. A robot with a door margin has no room for that error, so it steers by the
jambs as it sees them. Positions are metres in the map frame.
"""

from __future__ import annotations

from typing import Final, NamedTuple

import numpy as np
import shapely

from planning.arrays import Bools, Floats
from planning.segments import distance_to_capsules, gaps_to_capsules
from protocol.messages import Point

AHEAD_M: Final = 1.0
"""A robot measures a door whose middle is so near. From farther away, one jamb can hide behind a corner."""

DEEP_M, BESIDE_M = 0.4, 0.2
"""The jambs reach so far before and behind the narrowest place, and so far to either side of the opening."""

JAMB_HITS: Final = 3
"""A jamb is where so many hits are that lie nearest to the middle of the opening."""

NARROWER: Final = 4.0
"""Of two narrow places, a robot takes one that is so many times farther away as it is narrower."""

ROUNDING_M: Final = 0.005


class DoorOpening(NamedTuple):
    """The narrowest place of a door on the map."""

    middle: Floats
    """(2,)."""
    across: Floats
    """(2,): the unit vector from one jamb to the other."""
    width_m: float

    def measure(self, hits: Floats) -> tuple[float, float] | None:
        """How far the opening in some hits (n, 2) lies along :attr:`across`, and its width; None without both jambs."""
        aside_m = np.sort((hits[self.is_at_jambs(hits)] - self.middle) @ self.across)
        one, other = aside_m[aside_m < 0.0][-JAMB_HITS:], aside_m[aside_m >= 0.0][:JAMB_HITS]
        if len(one) + len(other) < 2 * JAMB_HITS:
            return None
        return 0.5 * float(one.mean() + other.mean()), float(other.mean() - one.mean())

    def moved(self, walls: Floats, aside_m: float) -> Floats:
        """Some walls (w, 5), with the corners of this door's jambs moved along :attr:`across`."""
        walls = walls.copy()
        for ends in (walls[:, :2], walls[:, 2:4]):
            ends[self.is_at_jambs(ends)] += aside_m * self.across
        return walls

    def is_at_jambs(self, positions: Floats) -> Bools:
        """Which positions (n, 2) are in the opening or at its jambs."""
        is_beside = np.abs((positions - self.middle) @ self.across) < 0.5 * self.width_m + BESIDE_M
        return np.asarray(is_beside & (np.abs(self.ahead_m(positions)) < DEEP_M))

    def ahead_m(self, positions: Floats) -> Floats:
        """How far positions (n, 2) lie before or behind the line between the jambs; the sign tells the side."""
        return np.asarray((positions - self.middle) @ (-self.across[1], self.across[0]))


def find_doorway(walls: Floats, position: Point, least_m: float, most_m: float) -> DoorOpening | None:
    """The nearest door within :data:`AHEAD_M` of a position; None if there is none.

    Args:
        walls: (w, 5): closed rings of capsules without a radius, with the floor on their left.
        position: of the robot.
        least_m: the least width of a door.
        most_m: its greatest width.

    Complexity: O(w), and O(k²) for the k walls nearby.
    """
    gaps_m = gaps_to_capsules(*position, *position, walls)
    near = walls[gaps_m < AHEAD_M + 0.5 * most_m]
    if not len(near):
        return None
    # The narrowest place between two walls has a corner at one end. A long passage is measured beside the robot.
    nearest = shapely.linestrings(walls[gaps_m.argmin(), :4].reshape(2, 2))
    beside = shapely.get_coordinates(shapely.shortest_line(nearest, shapely.points(position)))[0]
    corners, sides = np.vstack([near[:, :2], beside]), near[:, 2:4] - near[:, :2]
    arms = corners[:, None] - near[:, :2]
    shares = np.clip((arms * sides).sum(axis=2) / np.maximum((sides**2).sum(axis=1), 1e-18), 0.0, 1.0)
    spans = arms - shares[..., None] * sides
    widths_m, middles = np.linalg.norm(spans, axis=2), corners[:, None] - 0.5 * spans
    away_m = np.linalg.norm(middles - position, axis=2)
    is_over_floor = sides[:, 0] * spans[..., 1] - sides[:, 1] * spans[..., 0] > 0.0
    found = (widths_m >= least_m) & (widths_m <= most_m) & (away_m <= AHEAD_M) & is_over_floor
    for corner, wall in np.argwhere(found)[np.argsort((away_m + NARROWER * widths_m)[found], kind="stable")].tolist():
        width_m, (x, y) = float(widths_m[corner, wall]), middles[corner, wall].tolist()
        if distance_to_capsules(x, y, near) > 0.5 * width_m - ROUNDING_M:
            return DoorOpening(middles[corner, wall], spans[corner, wall] / width_m, width_m)
    return None
