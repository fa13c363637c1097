"""Decides whether *blank* rays, which have no echo, show free floor or have failed. Metres, radians, map frame."""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.environment.ray_cast import cast_among
from planning.kernel import borrowing, callee, kernel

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
_LATTICE_M: Final = 2.0 * LEG_M


@kernel
def explain_blanks(x: float, y: float, angles_rad: Floats, ranges_m: Floats, walls: Floats, reach_m: float) -> Floats:
    """Return how far (r,) each ray from (x, y) shows free floor, if infinite ranges may be failures; NaN if not at all.

    ``walls`` (w, 5) come from the floor plan. A scan without any echo shows nothing, since the scanner may be covered.
    """
    has_echo = False
    for ray in range(len(ranges_m)):
        has_echo |= math.isfinite(ranges_m[ray])
    free_m = np.empty(len(ranges_m))
    for ray in range(len(ranges_m)):
        free_m[ray] = ranges_m[ray] if has_echo else math.nan

    if has_echo:
        _explain(free_m, angles_rad, ranges_m, _cast_on_plan(x, y, walls, reach_m), reach_m)
    return free_m


@callee
def _cast_on_plan(x: float, y: float, walls: Floats, reach_m: float) -> Floats:
    """The distance (360,) to the first wall (w, 5) for each whole degree; infinite beyond the reach."""
    return cast_among(x, y, 0.0, 360, reach_m, walls, np.empty((0, 3)), np.zeros(360))


@borrowing
@callee
def _explain(free_m: Floats, angles_rad: Floats, ranges_m: Floats, plan_m: Floats, reach_m: float) -> None:
    """Fill in ``free_m`` (r,) for each run of blank rays: as far as the plan's walls, or NaN if the run has failed."""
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
            free_m[step % rays] = wall_m = min(plan_m[degree], reach_m)
            beside_m = min(plan_m[(degree + 1) % 360], reach_m)
            is_steep = abs(beside_m - wall_m) * math.tan(GRAZING_RAD) < wall_m * _STEP_RAD
            is_near = wall_m < DUE * reach_m
            blank = blank + 1
            near = near + int(is_near)
            due = due + int(is_near and is_steep)
        else:
            due = near if blank * step_rad > WIDE_RAD else due
            for back in range(blank if due > MOST_DUE * blank else 0):
                free_m[(step - 1 - back) % rays] = math.nan
            blank = near = due = 0


@kernel
def find_cover(
    x: float, y: float, angles_rad: Floats, step_rad: float, fails: Bools, walls: Floats, reach_m: float
) -> Floats:
    """Return the positions (c, 2) at which a run of failed rays could hide a walker, on a lattice around (x, y).

    The rays (r,) are ``step_rad`` apart, and ``fails`` (r,) marks the failed ones. Only positions within ``reach_m``
    and in front of all walls (w, 5) count.
    """
    runs = _count_runs(fails)
    longest = 0
    for ray in range(len(runs)):
        longest = max(longest, runs[ray])
    if reach_m * longest * step_rad < BODY_M:
        return np.empty((0, 2))

    plan_m = _cast_on_plan(x, y, walls, reach_m)
    middle = math.ceil(reach_m / _LATTICE_M)
    is_cover = np.zeros((2 * middle + 1, 2 * middle + 1), np.bool_)
    for ray in range(len(runs)):
        if not fails[ray]:
            continue
        dx, dy = math.cos(angles_rad[ray]) / _LATTICE_M, math.sin(angles_rad[ray]) / _LATTICE_M
        wall_m = plan_m[round(angles_rad[ray] / _STEP_RAD) % 360]
        for ring in range(math.ceil((reach_m - BODY_M) / LEG_M)):
            away_m = BODY_M + ring * LEG_M
            if away_m * runs[ray] * step_rad >= BODY_M and away_m + BODY_M < wall_m:
                is_cover[middle + round(away_m * dx), middle + round(away_m * dy)] = True

    cover = np.empty((is_cover.size, 2))
    count = 0
    for i in range(len(is_cover)):
        for j in range(len(is_cover)):
            if is_cover[i, j]:
                cover[count, 0], cover[count, 1] = x + _LATTICE_M * (i - middle), y + _LATTICE_M * (j - middle)
                count += 1
    return cover[:count]


@callee
def _count_runs(fails: Bools) -> Ints:
    """The number (r,) of rays in the run of each failed ray; 0 for the others."""
    rays = len(fails)
    runs = np.zeros(rays, np.int64)
    begin = 0
    while begin < rays and fails[begin]:  # a run may go on over the end of the scan
        begin += 1

    run = 0
    for ray in range(begin - rays, begin + 1):  # an index below 0 counts from the end
        if ray < begin and fails[ray]:
            run += 1
        else:
            for back in range(run):
                runs[ray - 1 - back] = run
            run = 0
    return runs


def sample_gaps(
    origin: tuple[float, float], angles_rad: Floats, from_m: float, until_m: float, least_rad: float = 0.0
) -> Floats:
    """Return points (p, 2) that fill the gaps between rays (r,), from ``from_m`` to ``until_m`` away.

    Gaps narrower than ``least_rad`` are left out.
    """
    in_turn = np.sort(angles_rad % math.tau) if len(angles_rad) else np.zeros(1)
    return _sample_gaps(float(origin[0]), float(origin[1]), in_turn, from_m, until_m, least_rad)


@kernel
def _sample_gaps(x: float, y: float, angles_rad: Floats, from_m: float, until_m: float, least_rad: float) -> Floats:
    rings = max(int((until_m - from_m) / LEG_M) + 1, 0)
    points = np.empty((rings * (int(2.0 * math.pi * until_m / LEG_M) + 1), 2))
    count = 0
    for ray in range(len(angles_rad)):
        next_rad = angles_rad[ray + 1] if ray + 1 < len(angles_rad) else angles_rad[0] + 2.0 * math.pi
        gap_rad = next_rad - angles_rad[ray]
        for ring in range(rings if gap_rad >= least_rad and gap_rad * until_m >= LEG_M else 0):
            away_m = from_m + ring * LEG_M
            across = int(gap_rad * away_m / LEG_M)
            if across == 0:
                continue

            # Each point is the one before, turned about the scanner. That costs far less than a sine and a cosine.
            step_rad = gap_rad / across
            cos, sin = math.cos(step_rad), math.sin(step_rad)
            dx = away_m * math.cos(angles_rad[ray] + 0.5 * step_rad)
            dy = away_m * math.sin(angles_rad[ray] + 0.5 * step_rad)
            for _ in range(across):
                points[count, 0], points[count, 1] = x + dx, y + dy
                dx, dy = cos * dx - sin * dy, sin * dx + cos * dy
                count += 1
    return points[:count]
