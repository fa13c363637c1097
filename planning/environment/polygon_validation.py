"""Turns rings into an environment: cleans, orients and checks them; each refusal is one sentence.

Compiled code is imported only where rings are cleaned or checked, because the import takes a second. A map that is
refused earlier does not need it.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import pairwise

import numpy as np
import shapely
from numpy.typing import ArrayLike

from planning.arrays import Floats, Ints

RELATIVE_TOLERANCE = 1e-9
"""The map's tolerance as a share of its diagonal. Two objects that are nearer to each other touch."""

FARTHEST_M = 1e9
"""Greatest coordinate: floating point still resolves a tenth of a micrometre there."""


class InvalidEnvironment(ValueError):
    """Rings that bound no free space; the text is one sentence with ring, position and remedy."""


class RingsMeet(InvalidEnvironment):
    """Rings touch or cross each other, or a hole lies in a hole. Merged, the rings may still bound a free space."""


def name_ring(index: int) -> str:
    """Name of ring ``index`` in messages: 0 is the outer ring, holes count from 1."""
    return "the outer ring" if index == 0 else f"hole {index}"


def name_place(x: float, y: float) -> str:
    """Format a position for messages, to the millimetre."""
    return f"({x:.3f}, {y:.3f}) m"


def read_ring(points: ArrayLike, index: int) -> Floats:
    """Points of ring ``index`` as (n, 2) float, metres.

    Raises:
        InvalidEnvironment: not a list of [x, y], not finite, beyond `FARTHEST_M`, or fewer than 3 points.
    """
    ring_name = name_ring(index)
    remedy = "give metres in a local frame whose origin is near the map"
    try:
        ring = np.array(points, dtype=np.float64, order="C")
    except OverflowError:
        raise InvalidEnvironment(f"{ring_name} has a coordinate beyond {FARTHEST_M:.0f} m: {remedy}") from None
    except (TypeError, ValueError, RecursionError):
        ring = np.empty(0)
    if ring.ndim != 2 or ring.shape[1] != 2:
        raise InvalidEnvironment(f"{ring_name} is not a list of points: give it as [[x, y], [x, y], ...] in metres")

    if isinstance(points, list | tuple):  # from a file: numpy would accept true as a number
        for row, point in enumerate(points):
            if any(isinstance(value, bool) for value in point):
                ring[row] = np.nan

    largest_m = np.abs(ring).max(initial=0.0)
    if not math.isfinite(largest_m):
        lost = np.flatnonzero(~np.isfinite(ring).all(axis=1))
        raise InvalidEnvironment(
            f"{ring_name} has a coordinate that is not a finite number at its point {lost[0] + 1}: correct or delete it"
        )
    if largest_m > FARTHEST_M:
        far = np.flatnonzero((np.abs(ring) > FARTHEST_M).any(axis=1))
        raise InvalidEnvironment(
            f"{ring_name} has a coordinate beyond {FARTHEST_M:.0f} m at its point {far[0] + 1}: {remedy}"
        )

    if len(ring) < 3:
        raise InvalidEnvironment(f"{ring_name} has {len(ring)} point(s): a ring needs at least 3")
    return ring


def find_tolerance(outer: Floats) -> float:
    """Length in metres below which two things touch, on the map with this outer ring (n, 2).

    The length is a share of the map's diagonal. Far from the origin, it is raised to the precision of the coordinates.
    """
    size = math.hypot(*np.ptp(outer, axis=0))
    return max(RELATIVE_TOLERANCE * size, 16.0 * float(np.spacing(np.abs(outer).max())))


def clean_ring(ring: Floats, tolerance: float) -> Floats:
    """The ring (n, 2) without points that repeat their predecessor or lie on the straight line between neighbours.

    Both tests allow ``tolerance`` metres. A closing point that repeats the first is removed too. The tip of a spike
    stays, as it does not lie *between* its neighbours. The result is empty if fewer than 3 points remain. O(n).
    """
    from planning.environment.ring_conflicts import find_corners

    kept = ring[find_corners(ring, tolerance)]
    return kept if len(kept) >= 3 else kept[:0]


def signed_area(ring: Floats) -> float:
    """Area in m² of a ring (n, 2), positive when counter-clockwise (shoelace about its first point)."""
    x, y = (ring - ring[0]).T  # both begin with 0, so that the last side adds nothing
    return 0.5 * float(x[:-1] @ y[1:] - x[1:] @ y[:-1])


def orient(ring: Floats, *, clockwise: bool) -> Floats:
    """The ring in the given direction, starting at the same point."""
    if (signed_area(ring) < 0.0) == clockwise:
        return ring
    return np.concatenate([ring[:1], ring[:0:-1]])


def check_rings(walls: Floats, ring_starts: Ints, tolerance: float) -> None:
    """Refuse walls that do not bound one connected free space with holes.

    Args:
        walls: (w, 2, 2) float, metres: all directed walls, ring after ring, outer first.
        ring_starts: (R + 1,) int, where each ring starts in ``walls``.
        tolerance: the distance below which walls touch, metres.

    Raises:
        InvalidEnvironment: a ring touches or crosses itself or another, or a hole lies outside or in another hole.
            The subclass `RingsMeet` is raised if each ring may be valid by itself.

    Complexity: O(w²) box tests at worst, a nanosecond each. If successive walls lie close together, only a thirtieth
    of the tests is needed.
    """
    from planning.environment.ring_conflicts import CROSSES, NOTHING, find_conflict

    ring_of_wall = np.repeat(np.arange(len(ring_starts) - 1), np.diff(ring_starts))
    kind, i, j, x, y = find_conflict(walls, ring_of_wall, ring_starts, tolerance)
    if kind != NOTHING:
        _refuse_conflict(kind == CROSSES, int(ring_of_wall[i]), int(ring_of_wall[j]), name_place(x, y))
    _check_nesting(walls, ring_starts, tolerance)


def bound_rings(given: Sequence[ArrayLike], *, validate: bool = True) -> tuple[list[Floats], float]:
    """The rings of a free space, cleaned and with that space on their left, and its tolerance in metres.

    Args:
        given: (n, 2) points each, metres; the outer ring first.
        validate: pass False only for rings known to be simple and disjoint.

    Raises:
        InvalidEnvironment: as :func:`read_ring` and :func:`check_rings`, or a ring encloses no area.
    """
    read = [read_ring(points, index) for index, points in enumerate(given)]
    tolerance = find_tolerance(read[0])
    rings = []
    for index, points in enumerate(read):
        ring = clean_ring(points, tolerance)
        if len(ring) < 3:
            raise InvalidEnvironment(f"{name_ring(index)} encloses no area: its points lie on one line, delete it")
        rings.append(orient(ring, clockwise=index > 0))
    if validate:
        ends = np.concatenate([part for ring in rings for part in (ring[1:], ring[:1])])
        check_rings(np.stack([np.concatenate(rings), ends], axis=1), np.cumsum([0, *map(len, rings)]), tolerance)
    return rings, tolerance


def read_simple_rings(rings: Sequence[ArrayLike]) -> list[Floats]:
    """The rings of one polygon, the outer one first, cleaned; each is simple, but they may meet each other.

    Raises:
        InvalidEnvironment: a ring is invalid, or touches or crosses itself.
    """
    given = [read_ring(points, index) for index, points in enumerate(rings)]
    tolerance = find_tolerance(given[0])
    cleaned = [clean_ring(ring, tolerance) for ring in given]
    for index, ring in enumerate(cleaned):
        if len(ring) < 3:
            raise InvalidEnvironment(f"{name_ring(index)} encloses no area: its points lie on one line, delete it")
        check_ring(ring, index, tolerance)
    return cleaned


def check_ring(ring: Floats, index: int, tolerance: float) -> None:
    """Refuse ring ``index``, (n, 2) float, if it touches or crosses itself within ``tolerance`` metres. O(n²)."""
    from planning.environment.ring_conflicts import CROSSES, NOTHING, find_conflict

    walls = np.stack([ring, np.roll(ring, -1, axis=0)], axis=1)
    starts = np.array([0, len(ring)])
    kind, _, _, x, y = find_conflict(walls, np.zeros(len(ring), dtype=np.int64), starts, tolerance)
    if kind != NOTHING:
        _refuse_conflict(kind == CROSSES, index, index, name_place(x, y))


def _refuse_conflict(crosses: bool, first: int, second: int, place: str) -> None:
    verb = "crosses" if crosses else "touches"
    if first == second:
        remedy = (
            "put its points in order along the boundary, or cut it in two"
            if crosses
            else "move the points there apart, or cut the ring in two"
        )
        raise InvalidEnvironment(f"{name_ring(first)} {verb} itself at {place}: {remedy}")
    other = name_ring(min(first, second))
    remedy = "merge the two rings or move them apart" if first and second else "cut it out of the outer ring or move it"
    raise RingsMeet(f"{name_ring(max(first, second))} {verb} {other} at {place}: {remedy}")


def _check_nesting(walls: Floats, ring_starts: Ints, tolerance: float) -> None:
    """Refuse wrongly nested rings. The rings do not touch, so it is enough to test one point of each."""
    from planning.environment.point_in_rings import rings_hold

    rings = [walls[start:end] for start, end in pairwise(ring_starts)]
    starts = walls[ring_starts[:-1], 0]
    for index, (x, y) in enumerate(starts[1:], start=1):
        if not rings_hold(x, y, rings[0], tolerance):
            raise InvalidEnvironment(
                f"hole {index} lies outside the outer ring at {name_place(x, y)}: delete it or move it inside"
            )

    west, south = np.minimum.reduceat(walls[:, 0], ring_starts[1:-1]).T
    east, north = np.maximum.reduceat(walls[:, 0], ring_starts[1:-1]).T
    tree = shapely.STRtree(shapely.box(west, south, east, north))
    inner, around = 1 + tree.query(shapely.points(starts[1:])) if len(rings) > 1 else ([], [])
    for index, other in zip(inner, around, strict=True):
        x, y = starts[index]
        if other != index and rings_hold(x, y, rings[other], tolerance):
            raise RingsMeet(
                f"hole {index} lies inside hole {other} at {name_place(x, y)}: delete it, or load the space inside "
                f"hole {other} as a map of its own"
            )
