"""Chooses points as placements: the corners of the free space of a robot's centre, and a grid over the rest of it.

A robot at a corner sees both sides of the corner. Shortest paths bend at corners, so every place of the space sees a
corner. (In a space without corners, every place sees everything.) Around each reflex vertex of the map, the space has
an arc of many corners with almost the same view. The middle corner represents its arc. A hexagonal grid adds places
with a wide view. The points move and scale with the map.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from scipy.spatial import KDTree

from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.environment.connectivity import connected
from planning.paths.polyline import walk

NUMBER: Final = 240
"""Approximate number of points on a map if no spacing is given."""

LEAST_GRID: Final = 120
"""Least number of points on the grid, however many corners there are."""

MOST: Final = 4000
"""Greatest number of points. More would take minutes and too much memory."""

CORNER_SHARE: Final = 0.1
"""Corners nearer to each other than this share of the spacing are merged."""

GRID_SHARE: Final = 0.5
"""A point of the grid nearer to a corner than this share of the spacing is left out."""

HEXAGON: Final = math.sqrt(3.0) / 2.0
"""Area for each point of a hexagonal grid of spacing 1."""


SECONDS_PER_SIGHT: Final = 4e-7
"""Time to test one line of sight, measured in a hall of 900 pillars."""


LANDING: Final = ((1.0, 0.0), (1.0, -0.35), (1.0, 0.35), (2.0, 0.0))
"""The placements in front of a gate, which see along its flight. Each is a pair: the distance from the gate in metres,
and the offset to the left in widths of the gate."""

STEPS_M: Final = 1.5
"""Greatest distance between two placements on a flight."""


class UnfitSpacing(ValueError):
    """The spacing does not suit the map; the text is one sentence with the remedy."""


def choose_spacing(environment: Environment, free: Environment) -> float:
    """Return the spacing, metres, at which :func:`choose_points` finds about :data:`NUMBER` points on this map."""
    least = LEAST_GRID if free.building is None else LEAST_GRID * (1 + len(free.building.storeys)) // 2
    return math.sqrt(free.area / (HEXAGON * max(NUMBER - len(environment.reflex_vertices), least)))


def forecast_points(environment: Environment) -> float:
    """Estimate the seconds needed to find which points of a map see each other, at a spacing that suits the map."""
    number = min(len(environment.reflex_vertices), MOST // 2) + LEAST_GRID
    return SECONDS_PER_SIGHT * number**2 / 2


def choose_points(environment: Environment, free: Environment, spacing_m: float) -> tuple[Floats, Bools]:
    """Points and their visibility: corners in the order of the map's walls, then the grid, row by row from below.

    Args:
        environment: the map as drawn.
        free: that map inflated by the robot's radius.
        spacing_m: the spacing of the grid, metres.

    Returns:
        points: (N, 2) float, metres, map frame, N ≥ 1, all in ``free``.
        visible: (N, N) bool, by lines of sight through the map as drawn. If the points do not form one network, all
            corners of each arc are taken, provided that there are at most :data:`MOST`.

    Raises:
        UnfitSpacing: the spacing is not positive and finite, or makes more than :data:`MOST` points.

    Complexity: O(N² s) for the s triangles that a line of sight passes.
    """
    if not (isinstance(spacing_m, int | float | np.number) and 0.0 < spacing_m < math.inf):
        raise UnfitSpacing(f"the spacing of placements is {spacing_m!r}: give a finite number of metres above 0")
    corners = _choose_corners(environment, free, spacing_m)
    expected = free.area / (HEXAGON * spacing_m**2) + len(corners)
    if expected > MOST:
        least_m = math.sqrt(free.area / (HEXAGON * max(MOST - len(corners), LEAST_GRID)))
        raise UnfitSpacing(
            f"a spacing of {spacing_m:g} m makes about {expected:.0f} placements, more than the {MOST} that planning "
            f"can handle: make it at least {math.ceil(1e3 * least_m) / 1e3:g} m"
        )

    if isinstance(free, BuildingFloor):
        points = _choose_in_layers(environment, free, spacing_m)
        return points, environment.visibility_matrix(points)
    points = with_grid(corners, free, spacing_m)
    visible = environment.visibility_matrix(points)
    if not connected(visible) and len(free.reflex_vertices) <= MOST:
        points = with_grid(free.reflex_vertices, free, spacing_m)
        visible = environment.visibility_matrix(points)
    return points, visible


def _choose_in_layers(environment: Environment, free: BuildingFloor, spacing_m: float) -> Floats:
    """The points (n, 2) of each storey, those in front of each gate, and a row along each flight."""
    building = free.building
    found = []
    for layer in free.layers:
        number = free.number_of(layer)
        gates = building.gates_of[number]
        if (flight := building.flight_of(number)) is None:
            own = environment.layer_at((layer.outer[0, 0], 0.0))
            points = choose_points(own, layer, spacing_m)[0]
            found += [point for point in map(tuple, points.tolist()) if building.settle(point) == point]
            found += [gate.at(number, -away_m, left * gate.width_m) for gate in gates for away_m, left in LANDING]
        else:
            steps = math.ceil(flight.length_m / STEPS_M)
            places = walk(flight.path, (np.arange(steps) + 0.5) * flight.length_m / steps)
            found += [building.place(point, number) for point in (*flight.path[1:-1], *map(tuple, places.tolist()))]
    points = np.array(found)
    return _thin(points[free.contains(points)], 0.01)


def _middles_of_arcs(environment: Environment, free: Environment) -> Floats:
    """For each reflex vertex of the map, the middle one of the corners of ``free`` nearest to it: (n, 2)."""
    corners = free.reflex_vertices
    if len(corners) == 0:
        return np.empty((0, 2))
    _, vertices = KDTree(environment.reflex_vertices).query(corners)
    middles = []
    for vertex in np.unique(vertices):
        arc = corners[vertices == vertex]
        # Rounding must not decide between two corners that are equally near to the middle.
        apart = np.hypot(*(arc - arc.mean(axis=0)).T)
        middles.append(arc[np.flatnonzero(apart <= apart.min() + 1e3 * free.tolerance_m)[0]])
    return np.array(middles)


def _choose_corners(environment: Environment, free: Environment, spacing_m: float) -> Floats:
    """The middles of arcs, (n, 2), without those that are near to others; at most half of :data:`MOST`."""
    least_m = CORNER_SHARE * spacing_m
    corners = _thin(_middles_of_arcs(environment, free), least_m)
    while len(corners) > MOST // 2:
        least_m *= 1.25
        corners = _thin(corners, least_m)
    return corners


def _thin(points: Floats, least_m: float) -> Floats:
    """Drop points that are nearer than ``least_m`` to an earlier kept one. O(n log n) if few are."""
    if len(points) == 0:
        return points
    tree = KDTree(points)
    stays = np.zeros(len(points), dtype=np.bool_)
    for index, point in enumerate(points):
        earlier = [other for other in tree.query_ball_point(point, least_m) if other < index and stays[other]]
        stays[index] = not earlier or np.hypot(*(points[earlier] - point).T).min() >= least_m
    return points[stays]


def with_grid(corners: Floats, free: Environment, spacing_m: float) -> Floats:
    """The corners, and the grid points that are not near them. If both are missing, a single point in the middle."""
    grid = _hexagons(free, spacing_m)
    if len(corners) and len(grid):
        apart, _ = KDTree(corners).query(grid)
        grid = grid[apart >= GRID_SHARE * spacing_m]
    points = np.concatenate([corners, grid])
    # A space without corners is convex.
    return points if len(points) else free.vertices.mean(axis=0, keepdims=True)


def _hexagons(free: Environment, spacing_m: float) -> Floats:
    """Points in ``free`` of a hexagonal grid that is centred in its bounds: (g, 2)."""
    low = np.array(free.bounds[:2])
    high = np.array(free.bounds[2:])
    pitch = np.array([spacing_m, HEXAGON * spacing_m])
    columns, rows = np.floor((high - low) / pitch + 1e-9).astype(int) + 1
    first = low + 0.5 * (high - low - (np.array([columns, rows]) - 1) * pitch)
    row, column = np.mgrid[0:rows, 0:columns]
    x = first[0] + (column + (row % 2 - 0.5) / 2) * spacing_m
    grid = np.column_stack([x.ravel(), (first[1] + row * pitch[1]).ravel()])
    return grid[free.contains(grid)]
