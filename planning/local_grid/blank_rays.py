"""Decides whether *blank* rays, which have no echo, show free floor or have failed. Metres, radians, map frame."""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats
from planning.environment.ray_cast import cast_rays
from planning.kernel import kernel

DUE = 0.8
GRAZING_RAD = math.radians(20.0)
"""An echo is expected from a wall within the share `DUE` of the scanner's reach, unless the ray meets the wall at an
angle below `GRAZING_RAD`."""

MOST_DUE: Final = 0.25
"""The floor plan explains a run of blank rays if echoes are expected for at most this share of them."""

WIDE_RAD: Final = math.radians(35.0)
"""Widest run of blank rays that grazing angles can explain."""

LEG_M: Final = 0.12
"""Width of a leg. A narrower gap between two rays hides nobody. A wider gap is sampled at this spacing."""

BODY_M: Final = 0.3
"""A gap that is this wide may hide both legs of a walker."""

_STEP_RAD: Final = math.radians(1.0)


def explain_blanks(
    origin: tuple[float, float], angles_rad: Floats, ranges_m: Floats, walls: Floats, reach_m: float
) -> Floats:
    """Return how far (r,) each ray shows free floor, if infinite ranges may be failures; NaN if it shows nothing.

    ``walls`` (w, 5) come from the floor plan. A scan without any echo shows nothing, since the scanner may be covered.
    """
    if not np.isfinite(ranges_m).any():
        return np.full(len(ranges_m), np.nan)
    plan_m = np.minimum(cast_rays(origin, 0.0, 360, reach_m, walls[:, :4].reshape(-1, 2, 2), ()), reach_m)
    return _explain(angles_rad, ranges_m, plan_m, reach_m)


@kernel
def _explain(angles_rad: Floats, ranges_m: Floats, plan_m: Floats, reach_m: float) -> Floats:
    free_m = ranges_m.copy()
    rays = len(ranges_m)
    begin = 0
    blank = 0
    near = 0
    due = 0
    step_rad = abs(angles_rad[min(1, rays - 1)] - angles_rad[0])

    while begin < rays and ranges_m[begin] == math.inf:  # a run may go on over the end of the scan
        begin += 1

    for step in range(begin, begin + rays + 1):
        if step < begin + rays and ranges_m[step % rays] == math.inf:
            degree = round(angles_rad[step % rays] / _STEP_RAD) % 360
            free_m[step % rays] = wall_m = plan_m[degree]
            is_steep = abs(plan_m[(degree + 1) % 360] - wall_m) * math.tan(GRAZING_RAD) < wall_m * _STEP_RAD
            is_near = wall_m < DUE * reach_m
            blank = blank + 1
            near = near + int(is_near)
            due = due + int(is_near and is_steep)
        else:
            due = near if blank * step_rad > WIDE_RAD else due
            for back in range(blank if due > MOST_DUE * blank else 0):
                free_m[(step - 1 - back) % rays] = math.nan
            blank = near = due = 0
    return free_m


def find_cover(origin: tuple[float, float], angles_rad: Floats, fails: Bools, walls: Floats, reach_m: float) -> Floats:
    """Return the positions (c, 2) at which a run of failed rays could hide a walker.

    ``fails`` (r,) marks the failed rays. Only positions within ``reach_m`` and in front of all walls (w, 5) count.
    """
    if not fails.any():
        return np.empty((0, 2))
    order = np.roll(np.arange(len(fails)), -int(fails.argmin()))  # a run may go on over the end of the scan
    runs = np.cumsum(~fails[order])[fails[order]]
    widths_rad = np.bincount(runs)[runs] * np.median(np.abs(angles_rad - np.roll(angles_rad, 1)))
    failed_rad = angles_rad[order[fails[order]]]

    away_m = np.arange(BODY_M, reach_m, LEG_M)[:, None]
    plan_m = cast_rays(origin, 0.0, 360, reach_m, walls[:, :4].reshape(-1, 2, 2), ())
    fits = (away_m * widths_rad >= BODY_M) & (
        away_m + BODY_M < plan_m[np.rint(failed_rad / _STEP_RAD).astype(int) % 360]
    )
    arms = 2.0 * LEG_M * np.unique(np.round((away_m * np.exp(1j * failed_rad))[fits] / (2.0 * LEG_M)))
    return np.asarray(origin + np.column_stack([arms.real, arms.imag]))


def sample_gaps(
    origin: tuple[float, float], angles_rad: Floats, from_m: float, until_m: float, least_rad: float = 0.0
) -> Floats:
    """Return points (p, 2) that fill the gaps between rays (r,), from ``from_m`` to ``until_m`` away.

    Gaps narrower than ``least_rad`` are left out.
    """
    in_turn = np.sort(angles_rad % math.tau) if len(angles_rad) else np.zeros(1)
    return np.asarray(origin + _sample_gaps(in_turn, from_m, until_m, least_rad))


@kernel
def _sample_gaps(angles_rad: Floats, from_m: float, until_m: float, least_rad: float) -> Floats:
    rings = max(int((until_m - from_m) / LEG_M) + 1, 0)
    points = np.empty((rings * (int(2.0 * math.pi * until_m / LEG_M) + 1), 2))
    count = 0
    for ray in range(len(angles_rad)):
        next_rad = angles_rad[ray + 1] if ray + 1 < len(angles_rad) else angles_rad[0] + 2.0 * math.pi
        gap_rad = next_rad - angles_rad[ray]
        for ring in range(rings if gap_rad >= least_rad and gap_rad * until_m >= LEG_M else 0):
            away_m = from_m + ring * LEG_M
            across = int(gap_rad * away_m / LEG_M)
            for step in range(across):
                angle_rad = angles_rad[ray] + gap_rad * (step + 0.5) / across
                points[count, 0], points[count, 1] = away_m * math.cos(angle_rad), away_m * math.sin(angle_rad)
                count += 1
    return points[:count].copy()
