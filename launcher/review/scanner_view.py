"""Tells from the true world whether a walker was in view of a robot's simulated scanner.

It casts its own lines, and reads nothing that the robot has scanned or believed.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

import numpy as np

from agents.hardware.simulated_scanner import REACH_M
from planning.arrays import Bools, Floats
from protocol.messages import Point

_ACROSS: Final = np.linspace(-0.9, 0.9, 9)
"""Where lines of sight end on the diameter of a disc, in radii from its centre."""


class Disc(NamedTuple):
    """A body as seen from above."""

    radius_m: float
    place: Callable[[float], Point | None]
    """Returns its true position at a mission time, metres in the plane; None while it is not in the building."""


@dataclass(frozen=True, eq=False)
class ScannerView:
    """What can hide a walker from one robot. A simulated scanner sees only its own storey or flight."""

    walls: Callable[[float], Floats]
    """Returns all sides (w, 2, 2), metres in the plane, that stop rays at a mission time."""
    bodies: Sequence[Disc] = ()
    """All bodies but the robot and the walker."""

    def shows(self, origin: Point, centre: Point, radius_m: float, time_s: float) -> bool:
        """Whether a scanner at ``origin`` sees more than half the width of a disc; metres in the plane. O(walls)."""
        arm = np.subtract(centre, origin)
        if not 0.0 < (away_m := float(np.hypot(*arm))) <= REACH_M:
            return False
        lines = arm + np.outer(_ACROSS * radius_m / away_m, (-arm[1], arm[0]))
        is_hidden = _cross_walls(lines, self.walls(time_s) - origin)
        for body in self.bodies:
            if (place := body.place(time_s)) is not None:
                is_hidden |= _pass_within(lines, np.subtract(place, origin), body.radius_m)
        return bool(is_hidden.mean() < 0.5)


def _cross_walls(lines: Floats, walls: Floats) -> Bools:
    """Which lines from the origin to some ends (k, 2) meet any of some walls (w, 2, 2): (k,) bool."""
    first, second, ends = walls[:, 0], walls[:, 1], lines[:, None]
    along = second - first
    is_between = _cross(ends, first) * _cross(ends, second) <= 0.0
    is_beyond = _cross(along, -first) * _cross(along, ends - first) < 0.0
    return np.asarray((is_between & is_beyond).any(axis=1))


def _pass_within(lines: Floats, centre: Floats, radius_m: float) -> Bools:
    """Which lines from the origin to some ends (k, 2) meet a disc: (k,) bool."""
    shares = np.clip(lines @ centre / (lines**2).sum(axis=1), 0.0, 1.0)
    return np.asarray(np.hypot(*(shares[:, None] * lines - centre).T) < radius_m)


def _cross(one: Floats, other: Floats) -> Floats:
    return np.asarray(one[..., 0] * other[..., 1] - one[..., 1] * other[..., 0])
