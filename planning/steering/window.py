"""Two grids in a square window around a robot: the distance to the nearest wall, and the distance to its goal.

A window takes the same time on any floor, and a new revision of the map needs no other table. The grids are used only
for costs, and no safety limit depends on them. Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final, TypeAlias

import numpy as np

from planning.arrays import Bools, Floats
from planning.kernel import borrowing, callee, kernel
from planning.segments import distance_to_segment

Grid: TypeAlias = tuple[Floats, float, float, float]
"""The values (n, n) at the nodes, by column and row; x and y of the first node; the distance between two nodes."""

FAR_M: Final = 1000.0
"""The distance to the goal from a position that has no path to it."""

TIGHT: Final = 12.0
"""Factor on the cost of a metre where the robot lacks room."""


def measure_clearances(walls: Floats, x0: float, y0: float, cell_m: float, nodes: int, most_m: float) -> Floats:
    """The distance (nodes, nodes) of each node from the nearest of some capsules (w, 5), up to ``most_m``."""
    clearances = np.full((nodes, nodes), most_m)
    draw_capsules(clearances, x0, y0, cell_m, walls, most_m)
    return clearances


@borrowing
@kernel
def draw_capsules(clearances: Floats, x0: float, y0: float, cell_m: float, capsules: Floats, most_m: float) -> None:
    """Lower a grid of clearances, none above ``most_m``, to the distances from more capsules (w, 5), in place."""
    for w in range(len(capsules)):
        ax, ay = capsules[w, 0], capsules[w, 1]
        bx, by = capsules[w, 2], capsules[w, 3]
        radius_m = capsules[w, 4]
        left, right = _find_nodes(ax, bx, most_m + radius_m, x0, cell_m, len(clearances))
        low, high = _find_nodes(ay, by, most_m + radius_m, y0, cell_m, len(clearances))
        if high <= low:  # a negative end of a slice would count from the other side
            continue

        for i in range(left, right):
            column = clearances[i, low:high]  # the compiler vectorises a loop over a whole array
            for j in range(len(column)):
                off_m = distance_to_segment(x0 + i * cell_m, y0 + (low + j) * cell_m, ax, ay, bx, by)
                column[j] = min(column[j], off_m - radius_m)


@callee
def _find_nodes(a: float, b: float, reach_m: float, first: float, cell_m: float, nodes: int) -> tuple[int, int]:
    """Return the range of the nodes along one axis that may be within reach of the coordinates from a to b."""
    low = int((min(a, b) - reach_m - first) / cell_m)
    high = int((max(a, b) + reach_m - first) / cell_m)
    return max(low, 0), min(high + 1, nodes)


@borrowing
@kernel
def interpolate(values: Floats, x0: float, y0: float, cell_m: float, x: float, y: float) -> float:
    """The value of a grid at a position; outside the window, the value at its border."""
    per_m = 1.0 / cell_m
    return blend(values, (x - x0) * per_m, (y - y0) * per_m)


@borrowing
@callee
def blend(values: Floats, column: float, row: float) -> float:
    """:func:`interpolate` at a position that is given in cells from the first node."""
    last = len(values) - 1.000001
    a, b = min(max(column, 0.0), last), min(max(row, 0.0), last)
    i, j = max(int(a), 0), max(int(b), 0)  # an index that may be negative would be checked at each use
    a, b = a - i, b - j
    near = values[i, j] + b * (values[i, j + 1] - values[i, j])
    return float(near + a * (values[i + 1, j] + b * (values[i + 1, j + 1] - values[i + 1, j]) - near))


@kernel
def centre_route(route: Floats, clearances: Grid, wanted_m: float) -> Floats:
    """Move the points of a route (m, 2) sideways until they have the wanted clearance, or the greatest one nearby.

    A shortest path grazes every corner, and a robot that pursues it would cut the corners. The last point stays.
    """
    values, x0, y0, cell_m = clearances
    centred = route.copy()
    for k in range(1, len(route) - 1):
        u, v = route[k - 1, 1] - route[k + 1, 1], route[k + 1, 0] - route[k - 1, 0]
        scale = 0.02 / max(math.sqrt(u * u + v * v), 1e-9)
        best = interpolate(values, x0, y0, cell_m, route[k, 0], route[k, 1])
        for side in (scale, -scale):
            for _ in range(min(12, 3 * (len(route) - 1 - k))):
                x, y = centred[k, 0] + side * u, centred[k, 1] + side * v
                clearance = interpolate(values, x0, y0, cell_m, x, y)
                if best >= wanted_m or clearance < best + 0.004:
                    break
                best = clearance
                centred[k, 0], centred[k, 1] = x, y
    return centred


@kernel
def measure_ways(
    clearances: Grid, cell_m: float, route: Floats, rest_m: float, clear_m: float, obstacles: Floats
) -> Floats:
    """The distance to the goal, metres, from each node of a grid that shares the window's corner.

    It solves the eikonal equation by fast sweeping (H. Zhao, Mathematics of Computation 74, 2005).

    Args:
        clearances: the window's distances to walls.
        cell_m: the spacing of the result's nodes; at most ``clear_m``, or paths would lead through thin walls.
        route: (m, 2): a path that is known to be free, with points less than a cell apart, all within the window.
        rest_m: the distance to the goal from the route's last point.
        clear_m: the clearance that the robot needs elsewhere.
        obstacles: (o, 5): capsules that the robot's centre should go round.
    """
    values, x0, y0, fine_m = clearances
    nodes = int((len(values) - 1) * fine_m / cell_m) + 1
    steps = np.empty((nodes, nodes))
    ways = np.full((nodes, nodes), FAR_M + rest_m)
    is_due = np.zeros((nodes, nodes), np.bool_)

    # The cost of a step at each node.
    for i in range(nodes):
        for j in range(nodes):
            clearance = interpolate(values, x0, y0, fine_m, x0 + i * cell_m, y0 + j * cell_m)
            steps[i, j] = cell_m if clearance >= clear_m else TIGHT * cell_m if clearance > 0.55 * cell_m else FAR_M

    # The route is passable, and its last point is the source of the sweeps.
    for k in range(len(route)):
        column, row = int((route[k, 0] - x0) / cell_m), int((route[k, 1] - y0) / cell_m)
        for i in range(max(column, 1), min(column + 2, nodes - 1)):
            for j in range(max(row, 1), min(row + 2, nodes - 1)):
                if steps[i, j] < FAR_M:
                    steps[i, j] = cell_m
                    if k == len(route) - 1:
                        ways[i, j] = rest_m + math.hypot(x0 + i * cell_m - route[k, 0], y0 + j * cell_m - route[k, 1])
                        is_due[i - 1, j] = is_due[i + 1, j] = is_due[i, j - 1] = is_due[i, j + 1] = True

    _hinder(steps, x0, y0, cell_m, obstacles)

    for sweep in range(24):
        gained_m = _sweep(ways, steps, is_due, sweep % 4 < 2, sweep % 4 in (0, 3))
        if gained_m < 0.02 and sweep > 3:
            break
    return ways


@borrowing
@callee
def _hinder(steps: Floats, x0: float, y0: float, cell_m: float, obstacles: Floats) -> None:
    """Raise the cost of a step at the free nodes within some capsules (o, 5), in place."""
    for o in range(len(obstacles)):
        ax, ay = obstacles[o, 0], obstacles[o, 1]
        bx, by = obstacles[o, 2], obstacles[o, 3]
        radius_m = obstacles[o, 4]
        left, right = _find_nodes(ax, bx, radius_m, x0, cell_m, len(steps))
        low, high = _find_nodes(ay, by, radius_m, y0, cell_m, len(steps))

        for i in range(left, right):
            for j in range(low, high):
                off_m = distance_to_segment(x0 + i * cell_m, y0 + j * cell_m, ax, ay, bx, by)
                if steps[i, j] == cell_m and off_m < radius_m:
                    steps[i, j] = 0.5 * TIGHT * cell_m


@borrowing
@callee
def _sweep(ways: Floats, steps: Floats, is_due: Bools, eastwards: bool, northwards: bool) -> float:
    """Shorten the ways in one pass over the inner nodes, in place, and return the greatest gain, metres.

    ``is_due`` marks the nodes that can gain: a neighbour has fallen below them since their last visit.
    """
    last = len(ways) - 1
    gained_m = 0.0
    for column in range(1, last):
        i = column if eastwards else last - column
        for row in range(1, last):
            j = row if northwards else last - row
            if not is_due[i, j]:
                continue
            is_due[i, j] = False

            west, east = ways[i - 1, j], ways[i + 1, j]
            south, north = ways[i, j - 1], ways[i, j + 1]
            way = _step_on(min(west, east), min(south, north), steps[i, j])
            if way < ways[i, j]:
                gained_m = max(gained_m, ways[i, j] - way)
                ways[i, j] = way
                is_due[i - 1, j] |= way < west
                is_due[i + 1, j] |= way < east
                is_due[i, j - 1] |= way < south
                is_due[i, j + 1] |= way < north
    return gained_m


@callee
def _step_on(a: float, b: float, step: float) -> float:
    """The way from a node whose step costs ``step``, if the least ways of its neighbours along the axes are a and b."""
    if abs(a - b) >= step:
        return min(a, b) + step
    return 0.5 * (a + b + math.sqrt(2 * step**2 - (a - b) ** 2))


@borrowing
@kernel
def look_up_way(ways: Floats, x0: float, y0: float, cell_m: float, x: float, y: float) -> float:
    """The distance to the goal from a position, from the four nodes around it. Some nodes may lie in a wall."""
    a, b = (x - x0) / cell_m, (y - y0) / cell_m
    i, j = min(max(int(a), 1), len(ways) - 3), min(max(int(b), 1), len(ways) - 3)
    least = math.inf
    for p in range(i, i + 2):
        for q in range(j, j + 2):
            least = min(least, ways[p, q] + cell_m * math.sqrt((a - p) ** 2 + (b - q) ** 2))
    return min(least, interpolate(ways, x0, y0, cell_m, x, y)) if i <= a <= i + 1 and j <= b <= j + 1 else least
