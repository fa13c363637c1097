"""Kernels on the n particles of a filter that follows a walker by ranges."""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Floats, Ints
from planning.kernel import kernel


@kernel
def scatter(x: float, y: float, deviation: float, errors: Floats, most: float) -> Floats:
    """Vectors (n, 2) that differ from (x, y) by ``deviation`` times ``errors`` (n, 2), none longer than ``most``."""
    vectors = np.empty((len(errors), 2))
    for row in range(len(errors)):
        u = x + deviation * errors[row, 0]
        v = y + deviation * errors[row, 1]
        square = u * u + v * v
        share = most / math.sqrt(square) if square > most * most else 1.0
        vectors[row, 0] = share * u
        vectors[row, 1] = share * v
    return vectors


@kernel
def turn(velocities: Floats, turns_rad: Floats, speeds_m_s: Floats) -> Floats:
    """Velocities (n, 2) with the headings of ``velocities`` plus ``turns_rad`` (n,), and with the given speeds (n,).

    A particle at rest heads along x.
    """
    turned = np.empty((len(velocities), 2))
    for row in range(len(velocities)):
        u = velocities[row, 0]
        v = velocities[row, 1]
        speed_m_s = math.sqrt(u * u + v * v)
        u = u / speed_m_s if speed_m_s else 1.0
        v = v / speed_m_s if speed_m_s else 0.0

        cosine = math.cos(turns_rad[row])
        sine = math.sin(turns_rad[row])
        turned[row, 0] = speeds_m_s[row] * (u * cosine - v * sine)
        turned[row, 1] = speeds_m_s[row] * (u * sine + v * cosine)
    return turned


@kernel
def interpolate(paths: Floats, first: int, share: float) -> Floats:
    """The positions (n, 2) on paths (n, t, 2), at a share of the step that follows their position ``first``."""
    places = np.empty((len(paths), 2))
    for row in range(len(paths)):
        for axis in range(2):
            places[row, axis] = (1.0 - share) * paths[row, first, axis] + share * paths[row, first + 1, axis]
    return places


@kernel
def find_agreeing(places: Floats, ranges: Floats, least_share: float) -> Ints:
    """The rows of the places (n, 2) that agree with at least a share of some ranges.

    ``ranges`` is (k, 4), metres: x and y of the radio, the range, and its greatest error.
    """
    rows = np.empty(len(places), np.int64)
    count = 0
    for row in range(len(places)):
        may_agree = len(ranges)
        for k in range(len(ranges)):
            dx = places[row, 0] - ranges[k, 0]
            dy = places[row, 1] - ranges[k, 1]
            if abs(math.sqrt(dx * dx + dy * dy) - ranges[k, 2]) > ranges[k, 3]:
                may_agree -= 1
                if may_agree / len(ranges) < least_share:
                    break
        else:
            rows[count] = row
            count += 1
    return rows[:count]
