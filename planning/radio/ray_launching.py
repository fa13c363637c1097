"""Follows the rays of one transmitter over a floor, and adds up the power that reaches each receiver.

A ray splits at a wall into a reflected and a transmitted part. After :data:`SPLITS` walls, the ray no longer splits. It
takes one of the two directions at random, with the power of both parts. That keeps the mean power, and bounds the work
however thin the walls are.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from maps.compilation.kernel import callee, kernel
from planning.arrays import Floats, Ints

STEP_M: Final = 0.25
"""The side of a pixel, and the distance between two samples of a ray."""

RAYS: Final = 360
SPLITS: Final = 5

MOST_WALLS: Final = 100
"""A ray ends after this many walls, even if it is caught in a corner."""

_MODULUS = 2**31 - 1
_MULTIPLIER = 48271
"""Modulus and multiplier of Park and Miller's random number generator, which gives the same numbers on every host."""


class RayScene(NamedTuple):
    """A floor as pixels, in metres from their lower left corner. Pixel (i, j) has the number ``i * rows + j``."""

    columns: int
    rows: int
    walls: Floats
    """(w, 5): the start, the unit direction and the length of each face of a wall. Free space is on its left."""
    first: Ints
    listed: Ints
    """``listed[first[k]:first[k + 1]]`` are the walls within a step of pixel k."""
    receivers: Ints
    """(pixels,): the receiver to which each pixel belongs; -1: none."""
    kept: Floats
    """(pixels,): the share of power that is left after a step outside walls; below 1 in furniture."""
    kept_in_wall: float
    reflected: Floats
    transmitted: Floats
    """Each (a,): shares of power at a wall, for cosines of the angle of incidence, spread evenly over 0 to 1."""
    gains: Floats
    """(s,): the share of power that arrives after each number of steps without walls. Rays end after s steps."""
    least_gain: float
    """A ray ends when its gain falls below this value."""


@kernel
def launch_rays(scene: RayScene, from_x: float, from_y: float, seed: int, sums: Floats) -> None:
    """Add to ``sums`` (receivers,) the path gain of each of a receiver's pixels. ``seed`` is 0 or more."""
    walls = scene.walls
    first = scene.first
    listed = scene.listed
    gains = scene.gains
    receivers = scene.receivers
    kept = scene.kept
    reflected = scene.reflected
    transmitted = scene.transmitted

    waiting = np.empty((SPLITS + 1, 7))
    random_state = (seed + 1) * 1_327_217_885 % _MODULUS
    turn = random_state / _MODULUS
    between_rad = 2.0 * math.pi / RAYS

    for ray in range(RAYS):
        angle = between_rad * (ray + turn)
        count = 1
        _put(waiting, 0, (from_x, from_y, math.cos(angle), math.sin(angle), 1.0, 0.0, 0.0))
        while count:
            count = count - 1
            random_state = random_state * _MULTIPLIER % _MODULUS

            x, y = waiting[count, 0], waiting[count, 1]
            dx, dy = waiting[count, 2], waiting[count, 3]
            power = waiting[count, 4]
            path_m = waiting[count, 5]
            walls_met = waiting[count, 6]
            in_wall = False
            left_m = STEP_M * random_state / _MODULUS

            while walls_met < MOST_WALLS and 0.0 <= x < STEP_M * scene.columns and 0.0 <= y < STEP_M * scene.rows:
                pixel = int(x / STEP_M) * scene.rows + int(y / STEP_M)
                steps = int(path_m / STEP_M)
                if steps >= len(gains) or power * gains[steps] < scene.least_gain:
                    break
                if left_m <= 0.0:
                    left_m = STEP_M
                    power = power * (scene.kept_in_wall if in_wall else kept[pixel])
                    if not in_wall and receivers[pixel] >= 0:  # a sample stands for the area between two rays
                        sums[receivers[pixel]] += power * gains[steps] * path_m * between_rad / STEP_M

                # Find the first wall within the rest of this step.
                hit = -1
                ahead_m = left_m
                for entry in range(first[pixel], first[pixel + 1]):
                    wall = listed[entry]
                    ax, ay = walls[wall, 0] - x, walls[wall, 1] - y
                    ux, uy = walls[wall, 2], walls[wall, 3]
                    inward = dx * uy - dy * ux
                    if (-inward if in_wall else inward) > 1e-9:
                        far_m = (ax * uy - ay * ux) / inward
                        along_m = (ax * dy - ay * dx) / inward
                        if -1e-9 <= far_m <= ahead_m and 0.0 <= along_m <= walls[wall, 4]:
                            hit = wall
                            ahead_m = max(far_m, 0.0)

                x, y = x + ahead_m * dx, y + ahead_m * dy
                path_m = path_m + ahead_m
                left_m = left_m - ahead_m
                if hit < 0:
                    continue

                # On entering a wall, the ray splits, or takes one of the two directions at random.
                in_wall = not in_wall
                if in_wall:
                    cosine = dx * walls[hit, 3] - dy * walls[hit, 2]
                    walls_met = walls_met + 1.0
                    back_x, back_y = dx - 2.0 * cosine * walls[hit, 3], dy + 2.0 * cosine * walls[hit, 2]
                    slant = min(int(cosine * len(reflected)), len(reflected) - 1)
                    back = reflected[slant]
                    through = transmitted[slant]
                    if walls_met <= SPLITS:
                        _put(waiting, count, (x, y, back_x, back_y, power * back, path_m, walls_met))
                        count = count + 1
                        power = power * through
                    else:
                        power = power * (back + through)
                        random_state = random_state * _MULTIPLIER % _MODULUS
                        if random_state / _MODULUS * (back + through) < back:
                            dx, dy = back_x, back_y
                            in_wall = False


@callee
def _put(waiting: Floats, row: int, ray: tuple[float, ...]) -> None:
    """Keep a ray for later: its position, direction, power, length so far, and the number of walls that it has met."""
    for column in range(len(ray)):
        waiting[row, column] = ray[column]
