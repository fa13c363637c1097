"""Two grids in a square window around a robot: the distance to the nearest wall, and the distance to its goal.

A window takes the same time on any floor, and a new revision of the map needs no other table. The grids are used only
for costs, and no safety limit depends on them. Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final, TypeAlias

import numpy as np

from planning.arrays import Floats
from planning.kernel import borrowing, kernel
from planning.segments import distance_to_capsules, distance_to_segment

Grid: TypeAlias = tuple[Floats, float, float, float]
"""The values (n, n) at the nodes, by column and row; x and y of the first node; the distance between two nodes."""

FAR_M: Final = 1000.0
"""The distance to the goal from a position that has no path to it."""

TIGHT: Final = 12.0
"""Factor on the cost of a metre where the robot lacks room."""


@kernel
def measure_clearances(walls: Floats, x0: float, y0: float, cell_m: float, nodes: int, most_m: float) -> Floats:
    """The distance (nodes, nodes) of each node from the nearest of some capsules (w, 5), up to ``most_m``."""
    clearances = np.full((nodes, nodes), most_m)
    for w in range(len(walls)):
        ax, ay = walls[w, 0], walls[w, 1]
        bx, by = walls[w, 2], walls[w, 3]
        reach_m = most_m + walls[w, 4]
        left, right = int((min(ax, bx) - reach_m - x0) / cell_m), int((max(ax, bx) + reach_m - x0) / cell_m)
        low, high = int((min(ay, by) - reach_m - y0) / cell_m), int((max(ay, by) + reach_m - y0) / cell_m)
        for i in range(max(left, 0), min(right + 1, nodes)):
            for j in range(max(low, 0), min(high + 1, nodes)):
                off_m = distance_to_segment(x0 + i * cell_m, y0 + j * cell_m, ax, ay, bx, by) - walls[w, 4]
                clearances[i, j] = min(clearances[i, j], off_m)
    return clearances


@borrowing
@kernel
def interpolate(values: Floats, x0: float, y0: float, cell_m: float, x: float, y: float) -> float:
    """The value of a grid at a position; outside the window, the value at its border."""
    last = len(values) - 1.000001
    a, b = min(max((x - x0) / cell_m, 0.0), last), min(max((y - y0) / cell_m, 0.0), last)
    i, j = int(a), int(b)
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

    for i in range(nodes if len(obstacles) else 0):
        for j in range(nodes):
            if steps[i, j] == cell_m and distance_to_capsules(x0 + i * cell_m, y0 + j * cell_m, obstacles) < 0.0:
                steps[i, j] = 0.5 * TIGHT * cell_m

    for sweep in range(24):
        gained = 0.0
        for column in range(1, nodes - 1):
            i = column if sweep % 4 < 2 else nodes - 1 - column
            for row in range(1, nodes - 1):
                j = row if sweep % 4 in (0, 3) else nodes - 1 - row
                a = min(ways[i - 1, j], ways[i + 1, j])
                b = min(ways[i, j - 1], ways[i, j + 1])
                step = steps[i, j]
                if min(a, b) + 0.7 * step >= ways[i, j]:
                    continue
                way = min(a, b) + step if abs(a - b) >= step else 0.5 * (a + b + math.sqrt(2 * step**2 - (a - b) ** 2))
                gained = max(gained, ways[i, j] - way)
                ways[i, j] = min(way, ways[i, j])
        if gained < 0.02 and sweep > 3:
            break
    return ways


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
