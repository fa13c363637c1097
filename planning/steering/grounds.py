"""The geometry of reserved areas: how much of a claim is free, and which capsules a robot still needs.

A reserved area is an array of capsules (:mod:`planning.segments`), in metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats
from planning.kernel import borrowing, callee, kernel
from planning.paths.polyline import find_nearest_point
from planning.segments import distance_to_capsules, distance_to_segment, gaps_to_capsules

LEEWAY_M: Final = 0.15
"""Extra width that a robot is granted on either side of its claim, where that space is free. It lets the robot change
its path."""

LEAST_LEEWAY_M: Final = 0.04
"""Least leeway of a grant that does not lead out of another robot's ground. With less, a robot with a noisy pose could
not use the grant."""

THINNEST_M: Final = 0.005
"""Least leeway of a path out of another robot's ground."""

ROUNDED_M: Final = 0.0013
"""A capsule whose radius has grown by this covers the original, even after both its ends and its radius are rounded."""


@kernel
def grant_claim(claim: Floats, radius_m: float, taken: Floats, bounds: Floats) -> Floats:
    """The capsules (g, 5) of the first part of a claim that is free.

    A robot may already be at the edge of another robot's ground, or inside it after a push. It is then granted a path
    out. This path is the part of its claim that leads no nearer to that ground, with all leeway on the far side.
    Between the grounds of two robots, the path out begins up to :data:`planning.guard.tracks.ONTO_M` beside the robot.

    Args:
        claim: (k, 2), k ≥ 2: a path from the robot's position on.
        radius_m: the radius of the ground that the robot needs around each position.
        taken: (t, 5): the ground of all other robots.
        bounds: (b, 5): capsules, each of which has to contain all that is granted.
    """
    granted = np.empty((len(claim) - 1, 5))
    at_start = gaps_to_capsules(claim[0, 0], claim[0, 1], claim[0, 0], claim[0, 1], taken) - radius_m
    for k in range(len(granted)):
        ax, ay = claim[k, 0], claim[k, 1]
        bx, by = claim[k + 1, 0], claim[k + 1, 1]
        capsule = _widen(ax, ay, bx, by, radius_m, taken, at_start, bounds)
        cuts = 0
        while capsule[4] < 0.0 and cuts < 2:
            bx, by = 0.5 * (ax + bx), 0.5 * (ay + by)
            cuts = cuts + 1
            capsule = _widen(ax, ay, bx, by, radius_m, taken, at_start, bounds)
        for column in range(5):
            granted[k, column] = capsule[column]
        if cuts:
            return granted[: k + (capsule[4] >= 0.0)]
    return granted


@callee
def _widen(
    ax: float, ay: float, bx: float, by: float, radius_m: float, taken: Floats, at_start: Floats, bounds: Floats
) -> tuple[float, float, float, float, float]:
    """The capsule that can be granted for a segment; its radius is below 0 if the segment is not free."""
    gaps = gaps_to_capsules(ax, ay, bx, by, taken) - radius_m
    for t in range(len(taken)):
        if gaps[t] < min(LEAST_LEEWAY_M, at_start[t] - 0.001):
            return ax, ay, bx, by, -1.0

    # Shift the segment by (u, v). The iterations approach a shift that leaves LEAST_LEEWAY_M on all sides.
    u, v = 0.0, 0.0
    for _ in range(3):
        for t in range(len(taken)):
            if gaps[t] < LEAST_LEEWAY_M:
                away_x, away_y = _away_from(taken[t], ax, ay)
                lacks_m = max(LEAST_LEEWAY_M - max(gaps[t], 0.0) - u * away_x - v * away_y, 0.0)
                u, v = u + lacks_m * away_x, v + lacks_m * away_y
    if u != 0.0 or v != 0.0:
        share = min(LEAST_LEEWAY_M / math.sqrt(u * u + v * v), 1.0)
        ax, ay = round(ax + share * u, 3), round(ay + share * v, 3)
        bx, by = round(bx + share * u, 3), round(by + share * v, 3)
        gaps = gaps_to_capsules(ax, ay, bx, by, taken) - radius_m

    leeway_m = LEEWAY_M
    for t in range(len(taken)):
        room_m = gaps[t] - min(at_start[t], 0.0)
        leeway_m = min(leeway_m, max(room_m - LEAST_LEEWAY_M, min(room_m, LEAST_LEEWAY_M)))
    for b in range(len(bounds)):
        inside_m = -max(
            distance_to_capsules(ax, ay, bounds[b : b + 1]), distance_to_capsules(bx, by, bounds[b : b + 1])
        )
        leeway_m = min(leeway_m, inside_m - radius_m) if inside_m >= radius_m + LEAST_LEEWAY_M else -1.0
    return ax, ay, bx, by, math.floor(1e3 * (radius_m + leeway_m)) / 1e3 if leeway_m >= THINNEST_M else -1.0


@borrowing
@callee
def _away_from(capsule: Floats, x: float, y: float) -> tuple[float, float]:
    """The unit vector from the nearest point of a capsule's axis to a position; zero on the axis."""
    u, v = capsule[2] - capsule[0], capsule[3] - capsule[1]
    x, y = x - capsule[0], y - capsule[1]
    share = min(max((u * x + v * y) / max(u * u + v * v, 1e-18), 0.0), 1.0)
    x, y = x - share * u, y - share * v
    off_m = max(math.sqrt(x * x + y * y), 1e-12)
    return x / off_m, y / off_m


@kernel
def enclose(capsules: Floats) -> Floats:
    """One capsule (5,) that contains some others (n, 5), n ≥ 1. Its ends are rounded to centimetres."""
    # The axis joins the two ends that are farthest apart.
    around = np.zeros(5)
    longest = -1.0
    for i in range(2 * len(capsules)):
        for j in range(i + 1):
            ax, ay = capsules[i // 2, 2 * (i % 2)], capsules[i // 2, 2 * (i % 2) + 1]
            bx, by = capsules[j // 2, 2 * (j % 2)], capsules[j // 2, 2 * (j % 2) + 1]
            if (ax - bx) ** 2 + (ay - by) ** 2 > longest:
                longest = (ax - bx) ** 2 + (ay - by) ** 2
                around[0], around[1] = ax, ay
                around[2], around[3] = bx, by

    for k in range(4):
        around[k] = math.floor(100.0 * around[k] + 0.5) / 100.0
    for i in range(2 * len(capsules)):
        x, y = capsules[i // 2, 2 * (i % 2)], capsules[i // 2, 2 * (i % 2) + 1]
        off_m = distance_to_segment(x, y, around[0], around[1], around[2], around[3])
        around[4] = max(around[4], math.ceil(100.0 * (off_m + capsules[i // 2, 4])) / 100.0)
    return around


@kernel
def round_held(x: float, y: float, radius_m: float, capsules: Floats, largest_m: float) -> Floats:
    """A disc and then some capsules (n, 5) for a report: (n + 1, 5), in whole millimetres, up to ``largest_m``."""
    held = np.empty((len(capsules) + 1, 5))
    disc = x, y, x, y, radius_m
    for i in range(len(held)):
        for k in range(5):
            value_m = capsules[i - 1, k] if i else disc[k]
            value_m += ROUNDED_M if k == 4 else 0.0
            held[i, k] = min(np.rint(1e3 * value_m) / 1e3, largest_m)
    return held


@kernel
def from_here_on(chain: Floats, x: float, y: float) -> Floats:
    """The rest of a chain of capsules (n, 5) from the point of its axis that is nearest to a position."""
    first = 0
    least = math.inf
    for i in range(len(chain)):
        off_m = distance_to_segment(x, y, chain[i, 0], chain[i, 1], chain[i, 2], chain[i, 3])
        if off_m < least - 1e-9:
            first, least = i, off_m
    rest = chain[first:].copy()
    if len(rest):
        u, v = rest[0, 2] - rest[0, 0], rest[0, 3] - rest[0, 1]
        share = min(max((u * (x - rest[0, 0]) + v * (y - rest[0, 1])) / max(u * u + v * v, 1e-18), 0.0), 1.0)
        rest[0, 0], rest[0, 1] = rest[0, 0] + share * u, rest[0, 1] + share * v
    return rest


@kernel
def needed_capsules(track: Floats, x: float, y: float, capsules: Floats, radius_m: float) -> Bools:
    """Which capsules (n,) a disc needs on the rest of a track (m, 2) from a position on. Earlier ones are preferred."""
    needed = np.zeros(len(capsules), np.bool_)
    first, _ = find_nearest_point(track, x, y)
    for k in range(first, len(track)):
        for i in range(len(capsules)):
            ax, ay = capsules[i, 0], capsules[i, 1]
            bx, by = capsules[i, 2], capsules[i, 3]
            if distance_to_segment(track[k, 0], track[k, 1], ax, ay, bx, by) - capsules[i, 4] <= 1e-9 - radius_m:
                needed[i] = True
                break
    return needed
