"""Finds positions side by side for members whose goals coincide, or whose goal is occupied by another member."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Iterator

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats

REACH = 4
"""Number of grid steps in each direction within which a free position is sought. A step is a little longer than the
diameter of the largest disc."""

_AROUND = np.stack(np.meshgrid(*2 * [np.arange(-REACH, REACH + 1)]), axis=-1).reshape(-1, 2)
_NEAREST_FIRST = _AROUND[np.argsort(np.hypot(*_AROUND.T), kind="stable")]


def stand_apart(
    places: ArrayLike, settled: Iterable[int], radii_m: ArrayLike, fits: Callable[[int, Floats, Floats], bool]
) -> Floats:
    """Move members that would overlap to positions beside each other.

    Args:
        places: (k, 2) float, metres, map frame: the goals of all members.
        settled: rows that must not move.
        radii_m: (k,) float, metres. A member with the radius 0 takes no room.
        fits: says whether the member of a row can stand at a position (2,), given all positions (k, 2). It is not
            called for the member's own goal.

    Returns:
        (k, 2) float. A member without a free position nearby keeps its goal.

    Complexity: O(k²) calls of ``fits`` at most.
    """
    chosen = np.array(places, dtype=np.float64)
    radii = np.asarray(radii_m, dtype=np.float64)
    done = [*settled]
    for row in sorted({*range(len(chosen))} - {*done}):
        others = [other for other in done if min(radii[row], radii[other]) > 0.0]
        for place in _look_around(chosen[row], 2.1 * float(radii[[row, *others]].max())):
            if all(math.dist(place, chosen[other]) >= radii[row] + radii[other] for other in others) and (
                np.array_equal(place, chosen[row]) or fits(row, place, chosen)
            ):
                chosen[row] = place
                break
        done.append(row)
    return chosen


def overlapping(places: Floats, radii_m: Floats) -> Iterator[tuple[int, int]]:
    """Pairs of rows whose discs overlap."""
    for one in range(len(places)):
        for other in range(one):
            apart = radii_m[one] + radii_m[other]
            if min(radii_m[one], radii_m[other]) > 0.0 and math.dist(places[one], places[other]) < apart:
                yield other, one


def _look_around(place: Floats, step_m: float) -> Floats:
    """A position and the grid around it, nearest first: (n, 2)."""
    around: Floats = place + step_m * _NEAREST_FIRST
    return around
