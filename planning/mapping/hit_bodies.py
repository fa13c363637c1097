"""Measures the bodies that a scan has hit, and picks the hits on a body of known size. Metres, map frame.

A *run* is a group of neighbouring hits. The scanner is at (x, y).
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.extremes import find_bounds, find_least
from planning.kernel import borrowing, callee, kernel
from planning.mapping.moved_hits import find_runs, group
from planning.segments import distance_to_segment

DEPTH_M: Final = 0.15
"""The centre of a body lies this far behind its hits."""

JOINED_M: Final = 0.12
"""Greatest gap between neighbouring hits on one teammate."""

SMEAR_M: Final = 0.25
"""Noise and motion during a sweep make a body seem this much wider."""


@borrowing
@kernel
def width_m(hits: Floats) -> float:
    """The diagonal of the box around some hits (h, 2), h ≥ 1."""
    left, bottom, right, top = find_bounds(hits)
    return math.hypot(right - left, top - bottom)


@borrowing
@kernel
def centre_of(hits: Floats, x: float, y: float) -> tuple[float, float]:
    """The centre of the body that the scanner has hit at (h, 2), h ≥ 1."""
    left, bottom, right, top = find_bounds(hits)
    dx = 0.5 * (left + right) - x
    dy = 0.5 * (bottom + top) - y
    stretch = 1.0 + DEPTH_M / max(math.hypot(dx, dy), DEPTH_M)
    return x + dx * stretch, y + dy * stretch


@kernel
def find_disc_centres(hits: Floats, x: float, y: float, radius_m: float, gap_m: float, widest_m: float) -> Floats:
    """The centres (b, 2) of the discs of a radius that the scanner may have hit at (h, 2), in the order of the rays.

    Each run that has several hits, no gap above ``gap_m``, and a width of at most ``widest_m`` is one disc.
    """
    runs, widths_m = find_runs(hits, gap_m)
    centres = np.empty((len(widths_m), 2))
    found = 0
    count = 0
    sum_x, sum_y = 0.0, 0.0

    for hit in range(len(hits)):
        count += 1
        sum_x += hits[hit, 0]
        sum_y += hits[hit, 1]
        if hit + 1 < len(hits) and runs[hit + 1] == runs[hit]:
            continue

        if count > 1 and widths_m[runs[hit]] <= widest_m:
            dx, dy = sum_x / count - x, sum_y / count - y
            # On average, the hits on a disc are nearer than its centre by π/4 of its radius.
            stretch = 1.0 + 0.25 * math.pi * radius_m / max(math.hypot(dx, dy), radius_m, 1e-12)
            centres[found, 0], centres[found, 1] = x + dx * stretch, y + dy * stretch
            found += 1
        count = 0
        sum_x, sum_y = 0.0, 0.0
    return centres[:found]


@kernel
def find_teammates(hits: Floats, x: float, y: float, discs: Floats, radii_m: Floats, walkers: Floats) -> Bools:
    """Which hits (h, 2) lie on t teammates.

    Each teammate gets the nearest runs that fit its body. It does not get a run that is nearer to a walker.
    ``discs`` (t, 5) are capsules that contain the teammates, and ``radii_m`` (t,) the radii of their bodies.
    ``walkers`` (w, 2) are the walkers' centres.
    """
    is_taken = np.zeros(len(hits), np.bool_)
    rows = np.empty(len(hits), np.int64)
    near = np.empty((len(hits), 2))
    for mate in range(len(discs)):
        ax, ay = discs[mate, 0], discs[mate, 1]
        bx, by = discs[mate, 2], discs[mate, 3]
        count = 0
        for hit in range(len(hits)):
            if not is_taken[hit] and distance_to_segment(hits[hit, 0], hits[hit, 1], ax, ay, bx, by) <= discs[mate, 4]:
                rows[count] = hit
                near[count, 0], near[count, 1] = hits[hit, 0], hits[hit, 1]
                count += 1

        is_own = _find_teammate(near[:count], x, y, ax, ay, radii_m[mate], walkers)
        for row in range(count):
            is_taken[rows[row]] = is_own[row]
    return is_taken


@callee
def _find_teammate(
    hits: Floats, x: float, y: float, mate_x: float, mate_y: float, radius_m: float, walkers: Floats
) -> Bools:
    """Which hits (h, 2) lie on the teammate that has reported the position (mate_x, mate_y)."""
    runs = group(hits, JOINED_M)
    body = np.empty((len(hits), 2))
    away_m = np.empty(len(hits))  # for the first hit of each run that the teammate may still get; otherwise infinite
    for first in range(len(hits)):
        away_m[first] = math.inf
        if runs[first] == first:
            u, v = centre_of(body[: _append_run(body, 0, hits, runs, first)], x, y)
            away_m[first] = math.hypot(u - mate_x, v - mate_y)
            for walker in range(len(walkers)):
                if math.hypot(u - walkers[walker, 0], v - walkers[walker, 1]) < away_m[first]:
                    away_m[first] = math.inf

    is_own = np.zeros(len(hits), np.bool_)
    count = 0
    for _ in range(len(hits)):
        nearest = find_least(away_m)
        if away_m[nearest] == math.inf:
            break

        away_m[nearest] = math.inf
        with_run = _append_run(body, count, hits, runs, nearest)
        if width_m(body[:with_run]) <= 2.0 * radius_m + SMEAR_M:
            count = with_run
            for hit in range(len(hits)):
                is_own[hit] |= runs[hit] == nearest
        elif count == 0:  # the teammate touches somebody, or an obstacle
            for hit in range(len(hits)):
                is_own[hit] = math.hypot(hits[hit, 0] - mate_x, hits[hit, 1] - mate_y) <= radius_m + 0.5 * SMEAR_M
            break
    return is_own


@borrowing
@callee
def _append_run(body: Floats, count: int, hits: Floats, runs: Ints, first: int) -> int:
    """Write the run that begins with a hit after the ``count`` rows of ``body`` (h, 2). Return the new count."""
    for hit in range(first, len(hits)):
        if runs[hit] == first:
            body[count, 0], body[count, 1] = hits[hit, 0], hits[hit, 1]
            count += 1
    return count
