"""Where a ranged person may be near stairs without showing in a robot's scan.

A scanner sees steps, and the floor at the foot of a flight, as it sees a wall. A body at them or behind them does not
show. Beyond a gate it may also look over heads. Positions are metres in the robot's layer.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely
from numpy.typing import NDArray

from agents.scene.passers_by import BLIND_RAD, Sweep
from agents.scene.vicinity import Vicinity
from planning.arrays import Floats

OVER_HEADS_M: Final = 1.0
"""Up to this distance, even the steepest stairs take no scanner's plane over the head of somebody who walks."""

BLIND_M: Final = np.arange(0.3, 3.0, 0.15)
"""The distances of the points that stand for a sector without rays."""

SAME_RAY_RAD: Final = 0.05
"""A point lies along a ray if its direction differs by less."""


def find_unshown(
    sweep: Sweep,
    floor_arms: Floats,
    near: Vicinity,
    region: shapely.Geometry,
    beyond: Floats,
    margin_m: float,
    walked_m: float,
) -> Floats:
    """The places (u, 2) of a feasible set that are in a robot's sight, and at which a scan would not show a body.

    Args:
        sweep: the scan, without its rays that have ended on steps or floor.
        floor_arms: (f, 2): from the scanner to the ends of those rays.
        near: the robot's vicinity.
        region: the set, in all layers.
        beyond: (k, 2): the points of its outline that are in sight beyond a gate.
        margin_m: a body shows if its centre is no farther than this inside a sector without rays.
        walked_m: how far the person may have come since the scan.
    """
    arms = _sample_blind_sectors(sweep, margin_m)
    floors = floor_arms @ (1.0, 1.0j)
    is_along = np.abs(np.angle(arms[:, None] * floors.conj())) < SAME_RAY_RAD
    free_m = np.where(is_along, np.abs(floors), math.inf).min(axis=1, initial=math.inf)
    arms = arms[np.isinf(free_m) | (np.abs(arms) >= free_m - walked_m)]
    blind = (sweep.origin if len(sweep.starts) else near.position) + np.column_stack([arms.real, arms.imag])
    blind = blind[near.sees(blind)]
    is_in_set = shapely.dwithin(shapely.points(near.space.settle_all(blind)), region, margin_m)
    return np.vstack([blind[is_in_set], beyond[np.hypot(*(beyond - near.position).T) > OVER_HEADS_M]])


def _sample_blind_sectors(sweep: Sweep, margin_m: float) -> NDArray[np.complex128]:
    """From the scanner to points all over the sectors that a sweep leaves out, with a margin to their edges."""
    arms = [np.empty(0, np.complex128)]
    for first_rad, width_rad in sweep.blind_sectors:
        half_rad = np.maximum(0.5 * width_rad - np.arctan2(margin_m, BLIND_M), 0.0)
        shares = np.linspace(-1.0, 1.0, math.ceil(width_rad / BLIND_RAD) + 1)
        arms.append((BLIND_M * np.exp(1j * (first_rad + 0.5 * width_rad + np.outer(shares, half_rad)))).ravel())
    return np.concatenate(arms)
