"""Detects that a scanner's mount differs from what the log says, by comparing the scans with the odometry.

With the right mount, the odometry aligns each scan with an earlier one. Positions are complex numbers, in metres.
"""

from __future__ import annotations

import cmath
from itertools import pairwise
from typing import Any, Final, NamedTuple

import numpy as np
from numpy.typing import NDArray
from scipy.spatial import KDTree

from agents.core.frames import Place, composed, inverted
from agents.ros2.body_place import stamp_of
from launcher.simulate.studies.scans.log import LaserLog
from planning.arrays import Floats

APART_M = 0.3
APART_RAD = 0.2
"""Two scans are compared if the scanner has moved or turned this far between them."""

MOST_PAIRS = 40
"""Greatest number of pairs of scans that are compared."""

HITS = 60
"""Least number of hits that a scan needs to be compared."""

MISSES_M: Final = 0.25
"""A hit counts as a whole miss if it is at least this far from all hits of the other scan. A nearer hit counts as a
fraction of a miss."""

CLEARLY: Final = 0.15
"""A pair of scans supports another mount if that mount reduces the share of misses by this much."""

TURNS_DEG: Final = np.arange(0, 360, 15)


class MountError(NamedTuple):
    """The correction that makes the scans agree with the odometry: first the mirroring, then the turn."""

    is_mirrored: bool
    turn_deg: int
    """The turn, counter-clockwise."""


def find_mount_error(log: LaserLog) -> MountError | None:
    """Return the mount's error; None if no other mount is clearly better.

    Mirrored scans can be detected only when the robot turns.
    """
    chosen: list[tuple[Place, NDArray[np.complex128]]] = []
    for _, message in log.scans:
        if not log.poses[0].stamp_s <= (stamp_s := stamp_of(message)) <= log.poses[-1].stamp_s:
            continue
        place = composed(log.odometry_at(stamp_s), log.mount)
        if (not chosen or _are_apart(chosen[-1][0], place)) and len(hits := _find_hits(message)) >= HITS:
            chosen.append((place, hits.conj() if log.is_upside_down else hits))

    if not (pairs := list(pairwise(chosen))[:: 1 + len(chosen) // MOST_PAIRS]):
        return None
    misses = np.array([_count_misses(old, new, composed(inverted(was), now)) for (was, old), (now, new) in pairs])

    found = None
    least = misses[:, 0, 0]
    for side, turn in enumerate(misses.sum(axis=0).argmin(axis=1).tolist()):
        spared = least - misses[:, side, turn]
        if spared.sum() > 0.25 * least.sum() and np.sum(spared > CLEARLY) >= 2 + 4 * np.sum(spared < -CLEARLY):
            found = MountError(bool(side), int(TURNS_DEG[turn]))
            least = misses[:, side, turn]
    return found


def _are_apart(one: Place, other: Place) -> bool:
    x, y, turn_rad = composed(inverted(one), other)
    return abs(complex(x, y)) >= APART_M or abs(turn_rad) >= APART_RAD


def _find_hits(message: Any) -> NDArray[np.complex128]:
    rays = np.flatnonzero((message.ranges > message.range_min) & (message.ranges < message.range_max))
    with np.errstate(invalid="ignore"):
        hits = message.ranges[rays] * np.exp(1j * (message.angle_min + rays * message.angle_increment))
    return np.asarray(hits[np.isfinite(hits)])


def _count_misses(old: NDArray[np.complex128], new: NDArray[np.complex128], step: Place) -> Floats:
    """Return the share of the new hits that miss the old hits after a step, (2, turns).

    The first row is for the scans as they are, and the second for mirrored scans.
    """
    some = new[:: len(new) // HITS]
    turn = cmath.exp(1j * step[2])
    shifts = complex(*step[:2]) * np.exp(-1j * np.radians(TURNS_DEG))[:, None]
    laid = np.array([shifts + turn * some, shifts.conj() + some / turn])
    away_m = KDTree(np.column_stack([old.real, old.imag])).query(np.stack([laid.real, laid.imag], axis=-1))[0]
    return np.asarray(np.minimum(np.divide(away_m, MISSES_M), 1.0).mean(axis=2))
