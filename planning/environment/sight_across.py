"""Traces the straight line between two layers of a building, along a flight or through floors.

A line runs *along* a flight if it passes the flight's gates, and its ends are on the flight or near its landings. For
an end that is farther from the flight, the top step or the ceiling is in the way. Any other line between layers passes
through floors. The first half of such a line meets the walls of the first storey, and the second half meets the walls
of the second storey.

Positions are metres in the plane (:mod:`planning.plane`). ``table`` comes from :func:`tabulate`.
"""

from __future__ import annotations

import math
from typing import Final, TypeAlias

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.building import OVERLAP_M, Building
from planning.building_limits import MOST_LANDINGS, MOST_TURNS
from planning.environment.line_of_sight import points_see
from planning.environment.triangulation import Triangulation
from planning.environment.wall_grid import count_walls
from planning.kernel import borrowing, callee, kernel
from planning.plane import APART_M, PITCH_M

LANDING_M: Final = 2.5
"""Greatest distance from a gate at which a position on a storey sees more than the first metre of the flight. The value
is chosen, and not measured."""

LOWEST_STOREY_M: Final = 2.4
"""Least height difference between storeys that counts as a whole floor. Storeys with a smaller difference lie side by
side, as on a split level. A line between them passes only a fraction of a floor."""

Line: TypeAlias = tuple[float, float, bool, tuple[float, float, float, float], tuple[float, float, float, float]]
"""A traced line: its length in space, metres; the number of floors that it passes; whether it runs along a flight; and
its two pieces in the plane, one at each end."""

_POINTS, _FOOT, _HEAD, _LOW, _HIGH, _LOW_LEVEL, _HIGH_LEVEL, _WIDTH, _RUN, _MARGIN, _PATH = range(11)
_LANDINGS: Final = _PATH + 2 * (MOST_TURNS + 2)
_ROW: Final = _LANDINGS + 2 * MOST_LANDINGS


def tabulate(building: Building, margin_m: float = 0.0) -> Floats:
    """A building as one flat array: the middle of its frame along x, and then a row for each layer.

    A row holds, in this order:

    - the number of points of the flight's path, or 0 for a storey;
    - the lower and the upper storey, then their elevations, then the number of floors below each;
    - the flight's width, and its length without landings;
    - the margin, metres, by which the walls of the map have grown;
    - the flight's path and its landings.

    The limits of sight along a flight shrink by the margin.
    """
    elevations_m = [storey.elevation_m for storey in building.storeys]
    ordered_m = np.sort(elevations_m)
    floors = np.cumsum(np.minimum(np.diff(ordered_m, prepend=ordered_m[0]) / LOWEST_STOREY_M, 1.0))
    levels = floors[ordered_m.searchsorted(elevations_m)]
    rows = np.zeros((building.layers, _ROW))
    rows[:, _MARGIN] = margin_m
    for layer, row in enumerate(rows):
        flight = building.flight_of(layer)
        foot, head = (layer, layer) if flight is None else (flight.foot, flight.head)
        row[_FOOT:_WIDTH] = foot, head, elevations_m[foot], elevations_m[head], levels[foot], levels[head]
        if flight is not None:
            row[_POINTS], row[_WIDTH], row[_RUN] = len(flight.path), flight.width_m, flight.run_m
            row[_PATH : _PATH + 2 * len(flight.path)] = np.ravel(flight.path)
            row[_LANDINGS : _LANDINGS + 2 * len(flight.landings_m)] = np.ravel(flight.landings_m)
    return np.concatenate([[building.middle_x_m], rows.ravel()])


@borrowing
@callee
def _find_layer(x: float, table: Floats) -> int:
    return min(max(math.floor(float(x - table[0]) / PITCH_M + 0.5), 0), (len(table) - 1) // _ROW - 1)


@borrowing
@callee
def _find_share(x: float, y: float, row: int, table: Floats) -> float:
    """How far up a flight a point of the building's frame is, from 0 to 1; 0 on a storey."""
    if table[row + _POINTS] == 0.0:
        return 0.0

    least = math.inf
    reached = 0.0
    passed = 0.0
    for k in range(row + _PATH, row + _PATH + 2 * int(table[row + _POINTS]) - 2, 2):
        u = table[k + 2] - table[k]
        v = table[k + 3] - table[k + 1]
        dx = x - table[k]
        dy = y - table[k + 1]
        length = math.sqrt(u * u + v * v)
        along = min(max((dx * u + dy * v) / length, 0.0), length)
        off = (dx - along * u / length) ** 2 + (dy - along * v / length) ** 2
        if off < least:
            least = off
            reached = passed + along
        passed += length

    level = 0.0
    for k in range(row + _LANDINGS, row + _ROW, 2):
        level += min(max(reached - table[k], 0.0), table[k + 1] - table[k])
    return float((reached - level) / table[row + _RUN])


@borrowing
@callee
def _pass_gate(ax: float, ay: float, bx: float, by: float, row: int, storey: int, table: Floats) -> float:
    """Return the share of the line from a to b at which it passes a flight's gate, or -1 if it does not.

    The point a lies on ``storey``, and only the flight's gate on that storey is tested.
    """
    if storey != int(table[row + _FOOT]) and storey != int(table[row + _HEAD]):
        return -1.0
    is_foot = storey == int(table[row + _FOOT])
    end = row + _PATH + (0 if is_foot else 2 * int(table[row + _POINTS]) - 2)
    onward = end + (2 if is_foot else -2)
    x = table[end]
    y = table[end + 1]
    u = table[onward] - table[end]
    v = table[onward + 1] - table[end + 1]
    length = math.sqrt(u * u + v * v)

    a_inside = ((ax - x) * u + (ay - y) * v) / length
    b_inside = ((bx - x) * u + (by - y) * v) / length
    margin = table[row + _MARGIN]
    is_far = (ax - x) ** 2 + (ay - y) ** 2 > (LANDING_M - margin) ** 2 and b_inside > OVERLAP_M - margin
    if a_inside > OVERLAP_M or b_inside < -OVERLAP_M or is_far:
        return -1.0

    # An end that has just crossed the gate is in both layers.
    share = 0.0 if a_inside >= 0.0 else 1.0 if b_inside <= 0.0 else a_inside / (a_inside - b_inside)
    left = ((ay + share * (by - ay) - y) * u - (ax + share * (bx - ax) - x) * v) / length
    return share if abs(left) <= 0.5 * table[row + _WIDTH] else -1.0


@callee
def trace_line(px: float, py: float, qx: float, qy: float, table: Floats) -> Line:
    """The line between two positions of a building; the same in both directions. O(f) for f flights."""
    if qx < px:
        px, py, qx, qy = qx, qy, px, py
    a = _find_layer(px, table)
    b = _find_layer(qx, table)  # so a is a storey if either is
    a_row = 1 + a * _ROW
    b_row = 1 + b * _ROW
    ax = px - a * PITCH_M
    bx = qx - b * PITCH_M

    a_share = _find_share(ax, py, a_row, table)
    b_share = _find_share(bx, qy, b_row, table)
    rise = table[b_row + _LOW] + b_share * (table[b_row + _HIGH] - table[b_row + _LOW])
    rise -= table[a_row + _LOW] + a_share * (table[a_row + _HIGH] - table[a_row + _LOW])
    floors = table[b_row + _LOW_LEVEL] + b_share * (table[b_row + _HIGH_LEVEL] - table[b_row + _LOW_LEVEL])
    floors -= table[a_row + _LOW_LEVEL] + a_share * (table[a_row + _HIGH_LEVEL] - table[a_row + _LOW_LEVEL])

    u = bx - ax
    v = qy - py
    first = last = 0.5
    is_along = a == b
    if not is_along and table[a_row + _POINTS] == 0.0:
        if table[b_row + _POINTS] > 0.0:
            share = _pass_gate(ax, py, bx, qy, b_row, a, table)
            if share >= 0.0:
                first = share
                last = share
                is_along = True
        else:
            for row in range(1, len(table), _ROW):
                if table[row + _POINTS] == 2.0:
                    there = _pass_gate(ax, py, bx, qy, row, a, table)
                    back = _pass_gate(bx, qy, ax, py, row, b, table)
                    if there >= 0.0 and back >= 0.0:
                        first = there
                        last = 1.0 - back
                        is_along = True

    if not is_along:  # the walls round a flight are those of the storey at its nearer end
        a = int(table[a_row + (_HEAD if a_share > 0.5 else _FOOT)])
        b = int(table[b_row + (_HEAD if b_share > 0.5 else _FOOT)])

    near = ax + a * PITCH_M, py, ax + first * u + a * PITCH_M, py + first * v
    far = ax + last * u + b * PITCH_M, py + last * v, bx + b * PITCH_M, qy
    if a == b:
        near = (near[0], near[1], far[2], far[3])
        far = (far[2], far[3], far[2], far[3])
    return math.sqrt(u * u + v * v + rise * rise), 0.0 if is_along else abs(floors), is_along, near, far


@borrowing
@callee
def count_walls_on(line: Line, walls: Floats, enough: int) -> int:
    """Count the walls on both pieces of a line, given a :attr:`~planning.environment.Environment.wall_grid`."""
    near = line[3]
    far = line[4]
    count = count_walls(near[0], near[1], near[2], near[3], walls, enough)
    if far[0] != far[2] or far[1] != far[3]:
        count += count_walls(far[0], far[1], far[2], far[3], walls, enough)
    return count


@kernel
def sees_across(px: float, py: float, qx: float, qy: float, triangles: Triangulation, table: Floats) -> bool:
    """Whether two positions in different layers see each other along a flight."""
    _, _, is_along, near, far = trace_line(px, py, qx, qy, table)
    return (
        is_along
        and points_see(near[0], near[1], near[2], near[3], triangles)
        and points_see(far[0], far[1], far[2], far[3], triangles)
    )


@kernel
def pairs_see_across(p: Floats, q: Floats, triangles: Triangulation, table: Floats) -> Bools:
    """Return whether ``p[i]`` and ``q[i]``, each (n, 2), are in different layers and see each other: (n,) bool."""
    seen = np.zeros(len(p), np.bool_)
    for i in range(len(p)):
        if abs(q[i, 0] - p[i, 0]) > APART_M:
            seen[i] = sees_across(p[i, 0], p[i, 1], q[i, 0], q[i, 1], triangles, table)
    return seen


@kernel
def places_see_across(points: Floats, others: Floats, triangles: Triangulation, table: Floats) -> Bools:
    """Which ``points`` (m, 2) see which ``others`` (n, 2) of another layer: (m, n) bool."""
    seen = np.zeros((len(points), len(others)), np.bool_)
    rows = _rank_by_flights(points, table)
    columns = _rank_by_flights(others, table)
    for i in range(len(points)):
        for j in range(len(others)):
            if rows[i] + columns[j] >= 2 and abs(others[j, 0] - points[i, 0]) > APART_M:
                seen[i, j] = sees_across(points[i, 0], points[i, 1], others[j, 0], others[j, 1], triangles, table)
    return seen


@callee
def _rank_by_flights(points: Floats, table: Floats) -> Ints:
    """Return a rank for each point (n, 2): 2 on a flight, 1 near enough to a gate to see along a flight, else 0."""
    ranks = np.empty(len(points), np.int64)
    for i in range(len(points)):
        layer = _find_layer(points[i, 0], table)
        is_near = False
        x = points[i, 0] - layer * PITCH_M
        y = points[i, 1]
        for row in range(1, len(table), _ROW):
            last = 2 * int(table[row + _POINTS]) - 2
            if last > 0 and (layer == int(table[row + _FOOT]) or layer == int(table[row + _HEAD])):
                end = row + _PATH + (0 if layer == int(table[row + _FOOT]) else last)
                is_near = is_near or (x - table[end]) ** 2 + (y - table[end + 1]) ** 2 <= LANDING_M**2
        ranks[i] = 2 if table[1 + layer * _ROW + _POINTS] > 0.0 else int(is_near)
    return ranks


@kernel
def trace_lines(p: Floats, q: Floats, table: Floats) -> Floats:
    """Trace each line from ``p[i]`` to ``q[i]``, each (n, 2): (n, 10) with length, floors, and both pieces' ends."""
    lines = np.empty((len(p), 10))
    for i in range(len(p)):
        lines[i, 0], lines[i, 1], _, near, far = trace_line(p[i, 0], p[i, 1], q[i, 0], q[i, 1], table)
        for k in range(4):
            lines[i, 2 + k], lines[i, 6 + k] = near[k], far[k]
    return lines
