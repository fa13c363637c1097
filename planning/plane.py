"""The plane in which the layers of a building lie side by side, so that a position needs no third coordinate.

Layer k is drawn in the building's frame, and then moved along x by k times :data:`PITCH_M`. So a step from one layer to
another is a *jump* by a multiple of that distance. A jump adds nothing to the length of a path. A single floor is layer
0, and is not moved.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats

PITCH_M: Final = 1009.0
"""Distance between two layers. It is not a round number, so no straight path on a long floor looks like a jump."""

APART_M: Final = 0.5 * PITCH_M
"""In a building, two positions are in different layers if their x coordinates differ by more than this."""

JUMP_M: Final = 1e-6
"""Tolerance within which the two ends of a jump count as the same point."""

_ALONG_X: Final = np.array([PITCH_M, 0.0])


def shift_m(from_x: float, to_x: float) -> float:
    """Return the shift along x, in metres, that brings ``from_x`` into the layer of ``to_x``."""
    return PITCH_M * math.floor((to_x - from_x) / PITCH_M + 0.5)


def beside(position: tuple[float, float], other: tuple[float, float]) -> tuple[float, float]:
    """Return a position moved straight up or down into the layer of another position, metres."""
    return position[0] + shift_m(position[0], other[0]), position[1]


def all_beside(points: ArrayLike, others: ArrayLike) -> Floats:
    """:func:`beside` for points (..., 2) and others (..., 2), metres, whose shapes broadcast: a new array."""
    places = np.asarray(points, dtype=np.float64)
    near = np.asarray(others, dtype=np.float64)
    return np.asarray(places + np.floor((near[..., :1] - places[..., :1]) / PITCH_M + 0.5) * _ALONG_X)


def into_layer_of(capsules: Floats, x_m: float) -> Floats:
    """Return capsules (n, 5) moved into the layer that contains the x coordinate ``x_m``; metres."""
    shifts_m = PITCH_M * np.floor((x_m - capsules[:, :1]) / PITCH_M + 0.5)
    return capsules + shifts_m * (1.0, 0.0, 1.0, 0.0, 0.0) if shifts_m.any() else capsules


def step_m(start: tuple[float, float], end: tuple[float, float]) -> float:
    """The length of a short step as seen from above, metres, even if it leads into another layer."""
    return math.dist(start, beside(end, start))


def between(start: ArrayLike, end: ArrayLike, share: ArrayLike) -> Floats:
    """Interpolate along short steps: return the positions (..., 2) at the fractions ``share`` (...) of the steps.

    If a step leads into another layer, the layer changes half way.
    """
    first = np.asarray(start, dtype=np.float64)
    last = np.asarray(end, dtype=np.float64)
    shares = np.asarray(share, dtype=np.float64)[..., None]
    return all_beside(first + shares * (all_beside(last, first) - first), np.where(shares < 0.5, first, last))


def mean_place(points: Floats, weights: Floats | None = None) -> Floats:
    """Return the mean (2,) of those points (n, 2), metres, that lie in the layer with the greatest total weight.

    The weights (n,) add up to 1.
    """
    if np.ptp(points[:, 0]) <= APART_M:
        return np.asarray(points.mean(axis=0) if weights is None else weights @ points)
    layers = np.floor((points[:, 0] - points[:, 0].min()) / PITCH_M + 0.5).astype(np.int64)
    is_in = layers == np.bincount(layers, weights).argmax()
    return np.asarray(np.average(points[is_in], axis=0, weights=None if weights is None else weights[is_in]))


def find_jumps(path: ArrayLike) -> list[int]:
    """The indices i at which a path (m, 2), metres, jumps from its point i to its point i + 1."""
    steps = np.diff(np.asarray(path, dtype=np.float64).reshape(-1, 2), axis=0)
    layers = np.round(steps[:, 0] / PITCH_M)
    is_jump = (layers != 0.0) & (np.abs(steps[:, 0] - PITCH_M * layers) + np.abs(steps[:, 1]) <= JUMP_M)
    return [int(index) for index in np.flatnonzero(is_jump)]


def split_at_layers(track: ArrayLike) -> list[Floats]:
    """Split a path, or a track of short steps, (m, 2), metres, into pieces (k, 2) that each lie in one layer."""
    points = np.asarray(track, dtype=np.float64).reshape(-1, 2)
    steps = np.diff(points, axis=0)
    layers = np.round(steps[:, 0] / PITCH_M)
    changes = (layers != 0.0) & (np.hypot(steps[:, 0] - PITCH_M * layers, steps[:, 1]) < 0.02 * PITCH_M)
    return np.split(points, np.flatnonzero(changes) + 1)
