"""Turns the *hits* of a scan, which are its points, into the discs that a robot keeps out of. Metres, map frame.

A *thing* is a recent hit that is neither on the map nor on a moving body. Discs are capsules
(:mod:`planning.segments`).
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple, TypeAlias

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.kernel import borrowing, callee, kernel
from planning.segments import find_clear, list_capsules_within, put_disc

Reach: TypeAlias = tuple[float, float, float]
"""The x and y of a scanner, and the distance around it that counts."""

SHALLOW_HITS: Final = 5
"""An obstacle stands along a wall if most of this many hits in a row stand out from the wall."""

ANKLE_M: Final = 0.05
"""Least width of a leg."""

STANCE_M: Final = 0.5
"""Greatest width of two legs that stand side by side."""


class Radii(NamedTuple):
    """The distances that a robot's centre keeps from each kind of hit."""

    mapped_m: float
    """From a hit that the map explains."""
    thing_m: float
    """From any other hit."""
    leg_m: float
    """From a thing that may be a leg."""
    fringe_m: float
    """From a thing, unless the robot crawls."""


@kernel
def find_shallow(hits: Floats, mapped: Bools, walls: Floats, reach: Reach, depth_m: float) -> Floats:
    """The hits (s, 2) within reach that were matched to the map, but stand out from its walls by ``depth_m``.

    ``hits`` (h, 2) are in the order of their rays, ``mapped`` (h,) says which were matched, and ``walls`` is (w, 5).
    """
    x, y, within_m = reach
    near = np.empty((len(hits), 2))
    is_mapped = np.empty(len(hits), np.bool_)
    count = 0
    for h in range(len(hits)):
        if (hits[h, 0] - x) ** 2 + (hits[h, 1] - y) ** 2 < within_m**2:
            near[count, 0], near[count, 1] = hits[h]
            is_mapped[count] = mapped[h]
            count += 1
    stands_out = find_clear(near[:count], list_capsules_within(x, y, walls, within_m + depth_m), depth_m)

    # Noise makes single hits stand out, so their neighbours have to agree.
    shallow = np.empty((count, 2))
    found = 0
    for h in range(count if count >= SHALLOW_HITS else 0):
        agreeing = 0
        for neighbour in range(max(h - SHALLOW_HITS // 2, 0), min(h + SHALLOW_HITS // 2 + 1, count)):
            agreeing += stands_out[neighbour]
        if stands_out[h] and is_mapped[h] and 2 * agreeing > SHALLOW_HITS:
            shallow[found, 0], shallow[found, 1] = near[h]
            found += 1
    return shallow[:found]


@kernel
def find_leg_runs(hits: Floats, firsts: Ints, wanted: int, x: float, y: float) -> Bools:
    """Which of the first ``wanted`` hits (h, 2) of a scanner at (x, y) lie in a run that has the width of legs.

    ``firsts`` (h,) has the first hit of each hit's run.
    """
    is_leg = np.empty(wanted, np.bool_)
    for h in range(wanted):
        is_leg[h] = _fits_legs(hits, firsts, h, x, y) if firsts[h] == h else is_leg[firsts[h]]
    return is_leg


@borrowing
@callee
def _fits_legs(hits: Floats, firsts: Ints, first: int, x: float, y: float) -> bool:
    """Whether the run that begins with the hit ``first`` has the width of one leg or two."""
    u = hits[first, 0] - x
    v = hits[first, 1] - y
    left = bottom = least_aside = math.inf
    right = top = most_aside = -math.inf
    for h in range(first, len(hits)):
        if firsts[h] == first:
            dx = hits[h, 0] - x
            dy = hits[h, 1] - y
            left, right = min(left, dx), max(right, dx)
            bottom, top = min(bottom, dy), max(top, dy)
            least_aside, most_aside = min(least_aside, u * dy - v * dx), max(most_aside, u * dy - v * dx)

    # Noise spreads the hits on a thin pole along the rays, but not across them.
    return math.hypot(right - left, top - bottom) <= STANCE_M and most_aside - least_aside >= ANKLE_M * math.hypot(u, v)


@kernel
def list_guard_discs(
    hits: Floats,
    mapped: Bools,
    shallow: Floats,
    things: Floats,
    is_leaf: Bools,
    is_leg: Bools,
    time_s: float,
    reach: Reach,
    radii: Radii,
) -> tuple[Floats, Floats, Floats]:
    """The ``hits``, ``frames`` and ``fringes`` of a :class:`~planning.guard.scene.ScanScene`, each (n, 5).

    Args:
        hits: (h, 2): the hits of the last scan.
        mapped: (h,): which of them the map explains.
        shallow: (s, 2): those on obstacles along walls.
        things: (t, 3): the position and the time of each thing.
        is_leaf: (t,): which things lie on a door's leaf.
        is_leg: (t,): which things may lie on legs, unless they are on a leaf.
        time_s: the time of the last scan.
        reach: discs beyond this are left out.
        radii: the radii of the discs.
    """
    solids = np.empty((len(hits) + 2 * len(things), 5))
    frames = np.empty((len(things) + len(shallow), 5))
    fringes = np.empty((len(things), 5))
    solid_count = frame_count = fringe_count = 0

    for t in range(len(things)):
        x, y, hit_s = things[t]
        fringe_count = _append(fringes, fringe_count, x, y, radii.fringe_m, reach)
        if is_leaf[t]:
            frame_count = _append(frames, frame_count, x, y, radii.thing_m, reach)
            continue
        if hit_s < time_s:  # the others are among the hits
            solid_count = _append(solids, solid_count, x, y, radii.thing_m, reach)
        if is_leg[t]:
            solid_count = _append(solids, solid_count, x, y, radii.leg_m, reach)

    leaves = frames[:frame_count]
    for h in range(len(hits)):
        x, y = hits[h]
        if not _is_centre(x, y, leaves):
            solid_count = _append(solids, solid_count, x, y, radii.mapped_m if mapped[h] else radii.thing_m, reach)

    for s in range(len(shallow)):
        frame_count = _append(frames, frame_count, shallow[s, 0], shallow[s, 1], radii.thing_m, reach)
    return solids[:solid_count], frames[:frame_count], fringes[:fringe_count]


@borrowing
@callee
def _append(discs: Floats, count: int, x: float, y: float, radius_m: float, reach: Reach) -> int:
    """Add a disc after the first ``count`` of some discs (n, 5) if it is within reach. Returns the new count."""
    if not (x - reach[0]) ** 2 + (y - reach[1]) ** 2 < (reach[2] + radius_m) ** 2:
        return count
    put_disc(discs, count, x, y, radius_m)
    return count + 1


@borrowing
@callee
def _is_centre(x: float, y: float, discs: Floats) -> bool:
    """Whether a point is the centre of one of some discs (n, 5)."""
    is_centre = False
    for i in range(len(discs)):
        is_centre |= abs(discs[i, 0] - x) + abs(discs[i, 1] - y) < 1e-6
    return is_centre


@kernel
def list_pilot_discs(
    shallow: Floats, things: Floats, is_leaf: Bools, is_leg: Bools, fixture_m: float, thing_m: float, leg_m: float
) -> Floats:
    """One disc (s + t, 5) around each thing and each shallow hit, which are as in :func:`list_guard_discs`.

    The radius is ``fixture_m`` for shallow hits and on a leaf, ``leg_m`` on legs, and ``thing_m`` elsewhere.
    """
    discs = np.empty((len(things) + len(shallow), 5))
    for t in range(len(things)):
        radius_m = fixture_m if is_leaf[t] else leg_m if is_leg[t] else thing_m
        put_disc(discs, t, things[t, 0], things[t, 1], radius_m)
    for s in range(len(shallow)):
        put_disc(discs, len(things) + s, shallow[s, 0], shallow[s, 1], fixture_m)
    return discs
