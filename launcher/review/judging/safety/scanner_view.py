"""Tells from the true world whether a walker was in view of a robot's simulated scanner.

This module casts its own rays, and reads nothing that the robot has scanned or believed.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

import numpy as np

from agents.simulated.bodies.scanner import REACH_M
from launcher.review.trace.true_space import arms_between, layers_along
from planning.arrays import Bools, Floats
from planning.building import Building
from planning.environment.floor_cast import cast_on_floor
from protocol.messages import Point

_BEFORE_STEP_M: Final = 0.3
"""A scan cannot distinguish a body from a stair step that is less than this distance behind the body's centre."""

_ACROSS: Final = np.linspace(-0.9, 0.9, 9)
"""The points on the diameter of a disc at which lines of sight end, in radii from the disc's centre."""


class Disc(NamedTuple):
    """A body as seen from above."""

    radius_m: float
    place: Callable[[float], Point | None]
    """Returns the body's true position at a mission time, metres in the plane; None while it is not in the building."""


@dataclass(frozen=True, eq=False)
class ScannerView:
    """The walls and bodies that can hide a walker from one robot.

    Across the first or last step of a flight, a scanner sees the bodies that its robot could meet.
    """

    walls: Callable[[float], Floats]
    """Returns all sides (w, 2, 2), metres in the plane, that stop rays at a mission time."""
    bodies: Sequence[Disc] = ()
    """All bodies but the robot and the walker."""
    building: Building | None = None
    reach_m: float = REACH_M
    field_deg: float = 360.0
    heading: Callable[[float], float | None] | None = None
    """Returns the direction of the middle of the field of view at a mission time, in radians. If this is None, the
    field of view hides nobody."""

    def shows(self, origin: Point, centre: Point, radius_m: float, time_s: float) -> bool:
        """Whether a scanner at ``origin`` sees more than half the width of a disc; metres in the plane. O(walls)."""
        return self.measure_shown(origin, centre, radius_m, time_s) > 0.5

    def measure_shown(self, origin: Point, centre: Point, radius_m: float, time_s: float) -> float:
        """Return the share of a disc's width that a scanner at ``origin`` sees, from 0 to 1."""
        arm = self._arm(origin, centre)
        if not 0.0 < (away_m := float(np.hypot(*arm))) <= self.reach_m:
            return 0.0

        lines = arm + np.outer(_ACROSS * radius_m / away_m, (-arm[1], arm[0]))
        is_hidden = np.zeros(len(lines), np.bool_)
        walls = self.walls(time_s)
        if self.field_deg < 360.0 and self.heading is not None and (heading_rad := self.heading(time_s)) is not None:
            is_hidden |= np.cos(np.arctan2(*lines.T[::-1]) - heading_rad) < np.cos(np.radians(0.5 * self.field_deg))
        for from_share, to_share, start in self._pieces(origin, centre):
            is_hidden |= _cross_walls(from_share * lines, to_share * lines, walls - start)
        if self.building is not None:
            is_hidden |= cast_on_floor(self.building, origin, np.arctan2(*lines.T[::-1])) < away_m + _BEFORE_STEP_M
        for body in self.bodies:
            if (place := body.place(time_s)) is not None:
                is_hidden |= _pass_within(lines, self._arm(origin, place), body.radius_m)
        return 1.0 - float(is_hidden.mean())

    def _arm(self, origin: Point, place: Point) -> Floats:
        """Return the vector (2,) from a scanner to a body. It is hundreds of metres long if the two cannot meet."""
        return np.asarray(arms_between(np.array([origin]), np.array([place]), self.building, self.reach_m)[0])

    def _pieces(self, origin: Point, centre: Point) -> list[tuple[float, float, Point]]:
        """Split the line from a scanner to a body into one piece for each layer.

        A piece has the shares of the line at which it begins and ends, and the scanner's position in that layer.
        """
        if (building := self.building) is None or building.layer_of(origin) == building.layer_of(centre):
            return [(0.0, 1.0, origin)]
        passed = layers_along(origin, centre, building)
        point = building.in_frame(origin)
        ends = [*(share for share, _ in passed[1:]), 1.0]
        return [(share, end, building.place(point, layer)) for (share, layer), end in zip(passed, ends, strict=True)]


def _cross_walls(starts: Floats, ends: Floats, walls: Floats) -> Bools:
    """Return (k,) bool: whether each line between ``starts`` and ``ends``, both (k, 2), meets a wall (w, 2, 2)."""
    first = walls[:, 0] - starts[:, None]
    second = walls[:, 1] - starts[:, None]
    ends = (ends - starts)[:, None]
    along = second - first
    is_between = _cross(ends, first) * _cross(ends, second) <= 0.0
    is_beyond = _cross(along, -first) * _cross(along, ends - first) < 0.0
    return np.asarray((is_between & is_beyond).any(axis=1))


def _pass_within(lines: Floats, centre: Floats, radius_m: float) -> Bools:
    """Return (k,) bool: whether each line from the origin to one of the ends ``lines`` (k, 2) meets a disc."""
    shares = np.clip(lines @ centre / (lines**2).sum(axis=1), 0.0, 1.0)
    return np.asarray(np.hypot(*(shares[:, None] * lines - centre).T) < radius_m)


def _cross(one: Floats, other: Floats) -> Floats:
    return np.asarray(one[..., 0] * other[..., 1] - one[..., 1] * other[..., 0])
