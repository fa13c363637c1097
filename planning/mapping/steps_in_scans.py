"""Tells which hits of a scan lie on steps or floor, where stairs and ramps cut the scanner's plane.

A level scanner sees the first step that is as high as itself. A robot that tilts with a flight sees along the flight,
but sees the floor at the flight's foot as a wall. Both kinds of hit move with the robot, and neither is an obstacle.
"""

from __future__ import annotations

from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Bools, Floats
from planning.building import Building, Position
from planning.mapping.expectation import PLAN_GATE_M
from planning.mapping.moved_hits import find_near
from planning.segments import find_clear
from planning.unfolding import Unfolding

LOWEST_M: Final = 0.1
"""Least height of a scanner above the floor."""

RISER_M: Final = 0.2
"""A step stands out from the even slope of its flight by up to this much, upwards and forwards."""

TILTS_M: Final = 0.4
"""A robot whose centre is within this distance of a flight may have feet on it."""

GAP_M = 0.2
WIDEST_M = 0.75
STANDS_OUT_M = 0.3
LEAST_HITS = 3
"""A body is a run of at least `LEAST_HITS` hits, without a gap above `GAP_M`, and no wider than `WIDEST_M`. On one of
its sides, the next ray must reach at least `STANDS_OUT_M` farther."""

DEEPER = 2.0
NOISE_M = 0.06
"""A run is a step seen from its end, as on winding stairs, if its depth exceeds `DEEPER` times its width plus
`NOISE_M`."""

MOVES_M: Final = 0.45
"""Greatest distance of a body from its position in the previous scan. If a robot tips during a sweep, a piece of a step
can look like a body, but only in one scan."""


class FloorHits(NamedTuple):
    """The floor and the bodies that a scan of n rays shows near a flight."""

    is_floor: Bools
    """(n,): which rays have ended on steps or floor."""
    bodies: Floats
    """(b, 2), metres: the hits that stand out like a body."""


def find_tilt(building: Building, position: Position) -> Floats | None:
    """The gradient (2,) of the flight with which a robot at a position may be tilted; None if it stands level."""
    layer = building.layer_of(position)
    for gate in building.gates_of[layer]:
        inside_m, left_m = gate.measure(position, layer)
        flight = building.flight_of(gate.flight)
        assert flight is not None
        if layer == gate.flight or (abs(inside_m) <= TILTS_M and abs(left_m) <= 0.5 * gate.width_m):
            along_m = float(flight.along_m(np.array([building.in_frame(position)]))[0])
            return building.slope_of(gate.flight) * np.array(flight.course_at(along_m)[1])
    return None


def find_floor_hits(
    around: Unfolding, starts: Floats, angles_rad: Floats, ranges_m: Floats, walls: Floats, earlier: Floats | None
) -> FloorHits:
    """Which of the n rays of a scan have ended on steps or floor. The scanner's height and tilt are unknown.

    These are the hits at which the floor may be as high as the scanner's plane, except those on walls and on bodies.

    Args:
        around: the building as it lies around the scanner.
        starts: (n, 2): the start of each ray; metres in the scanner's layer.
        angles_rad: (n,): the directions of the rays, in scan order.
        ranges_m: (n,): their ranges; not finite for a ray without a hit.
        walls: (w, 5): the walls of all layers, as capsules.
        earlier: the ``bodies`` of the previous scan; None if that scan is too old, so that every body counts.
    """
    building = around.building
    is_floor = np.zeros(len(ranges_m), np.bool_)
    rows = np.flatnonzero(np.isfinite(ranges_m))
    starts = starts[rows]
    angles_rad = angles_rad[rows]
    ranges_m = ranges_m[rows]

    layers = around.follow_rays(starts, angles_rad, ranges_m + RISER_M)
    tilt = find_tilt(building, around.position)
    is_on_flight = layers >= len(building.storeys)
    if not len(rows) or (tilt is None and not is_on_flight.any()):
        return FloorHits(is_floor, starts[:0])

    hits = starts + ranges_m[:, None] * np.column_stack([np.cos(angles_rad), np.sin(angles_rad)])
    there = building.move_all(hits, layers)
    above_m = building.elevations_m(there) - building.elevations_m([around.position])[0]
    may_be = is_on_flight & (above_m + RISER_M * building.has_steps[layers] >= LOWEST_M)
    if tilt is not None:
        may_be |= above_m - (hits - around.position) @ tilt >= LOWEST_M

    is_open = find_clear(there, walls, PLAN_GATE_M)
    is_body = _find_bodies(hits, ranges_m, angles_rad, is_open)
    may_be &= ~(is_body & (earlier is None or find_near(hits, around.bring(earlier), MOVES_M)))
    is_floor[rows] = may_be & (is_open | find_near(hits, hits[may_be & is_open], GAP_M))  # a step ends at the walls
    return FloorHits(is_floor, hits[is_body])


def _find_bodies(hits: Floats, ranges_m: Floats, angles_rad: Floats, is_open: Bools) -> Bools:
    """Which hits (m, 2) stand out from their background. A step does not, as it spans the width of its flight."""
    begins = (np.hypot(*(hits - np.roll(hits, 1, axis=0)).T) > GAP_M) | (is_open != np.roll(is_open, 1))
    is_body = np.zeros(len(hits), np.bool_)
    firsts = np.flatnonzero(begins)
    for first, end in zip(firsts, np.append(firsts[1:], firsts[:1] + len(hits)), strict=True):
        if is_open[first] and end - first >= LEAST_HITS:
            run = np.arange(first, end) % len(hits)
            passed_m = max(ranges_m[first - 1] - ranges_m[first], ranges_m[end % len(hits)] - ranges_m[run[-1]])
            turned = hits[run] @ (1.0, 1.0j) * np.exp(-1j * angles_rad[run[ranges_m[run].argmax()]])
            is_edge_on = np.ptp(turned.real) > DEEPER * np.ptp(turned.imag) + NOISE_M
            is_slim = np.hypot(*np.ptp(hits[run], axis=0)) <= WIDEST_M
            is_body[run] = passed_m >= STANDS_OUT_M and is_slim and not is_edge_on
    return is_body
