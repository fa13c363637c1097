"""Free space cut into triangles, and which of them a point lies in.

The triangles are those of a constrained Delaunay triangulation without further points: walls are sides of triangles,
and all corners are vertices of the map. *Half-edge* 3 t + k runs from corner k of triangle t to the next,
counter-clockwise. Its *twin* is the half-edge of the neighbour that runs back. A wall has no twin.

A grid of *cells* speeds up the search for triangles. Each cell lists the triangles that may reach into the cell or come
very near to it. So the grid also finds all walls that are near to a point.

Everything nearer than the map's tolerance counts as touching, as in `planning.environment.line_of_sight`.
"""

from __future__ import annotations

import math
from typing import Final, TypeAlias

import numpy as np
import shapely

from planning.arrays import Bools, Floats, Int32s, Ints
from planning.environment.polygon_validation import InvalidEnvironment
from planning.kernel import borrowing, callee, kernel

Triangulation: TypeAlias = tuple[Floats, Int32s, Int32s, Floats, float]
"""A plain tuple, which numba takes from Python in less than a microsecond.

- ``corners`` (3 t, 2) float, metres, map frame: where each half-edge starts.
- ``links`` (3 t, 2) int: the twin of each half-edge, or -1 for a wall; the vertex of the map where it starts.
- ``cells`` int: first the index at which each cell's list starts in this same array, row by row from below; then the
  end of the last list; then the lists of triangles.
- ``grid`` (5,) float: x and y of the lower left corner, metres; cells per metre; number of columns and of rows.
- ``tolerance`` float, metres.
"""

_MARGIN: Final = 16.0
"""A cell lists the triangles that come within this many tolerances of it."""

_CELL: Final = 0.7
"""Side of a cell, as a multiple of the square root of the triangles' mean area."""


def triangulate(
    space: shapely.Polygon, vertices: Floats, tolerance_m: float, covered_m2: float | None = None
) -> Triangulation:
    """Cut a free space into triangles.

    Args:
        space: the free space, metres.
        vertices: (V, 2) float, metres: the vertices of its rings, all different.
        tolerance_m: the map's tolerance.
        covered_m2: the area over which the space is spread, if that is far less than the area of its bounds.

    Raises:
        InvalidEnvironment: the rings of the space touch or cross each other.

    Complexity: O(V log V) for most maps.
    """
    try:
        found = shapely.get_coordinates(shapely.constrained_delaunay_triangles(space))
    except shapely.errors.GEOSException as error:
        raise InvalidEnvironment(f"walls touch or cross each other ({error}): use validate=True") from None
    corners = np.ascontiguousarray(found.reshape(-1, 4, 2)[:, 2::-1].reshape(-1, 2))  # shapely's run clockwise
    indices = _find_vertex_indices(corners, vertices)
    grid = _lay_grid(vertices, len(corners) // 3, tolerance_m, covered_m2)
    cells = _fill_cells(corners, grid, tolerance_m)
    links = np.column_stack([_find_twins(indices, len(vertices)), indices]).astype(np.int32)
    for array in (corners, links, cells, grid):
        array.flags.writeable = False
    return corners, links, cells, grid, tolerance_m


def _find_vertex_indices(corners: Floats, vertices: Floats) -> Ints:
    """Return the index of each corner (n, 2) among the vertices (V, 2): (n,) int."""
    order = np.lexsort(vertices.T)
    known, wanted = (_as_numbers(points) for points in (vertices[order], corners))
    found: Ints = order[np.searchsorted(known, wanted)]
    return found


def _as_numbers(points: Floats) -> np.ndarray[tuple[int], np.dtype[np.complex128]]:
    """Points (n, 2) as complex numbers y + i x, which numpy orders as `lexsort` does."""
    return points[:, 1] + 1j * points[:, 0]


def _find_twins(indices: Ints, number: int) -> Ints:
    """Return the twin of each half-edge (n,), or -1. A twin joins the same two vertices in the opposite direction."""
    ends = indices.reshape(-1, 3)[:, [1, 2, 0]].ravel()
    there = indices * number + ends
    back = ends * number + indices
    order = np.argsort(there)
    nearest = order[np.minimum(np.searchsorted(there, back, sorter=order), len(order) - 1)]
    return np.where(there[nearest] == back, nearest, -1)


def _lay_grid(vertices: Floats, number: int, tolerance: float, covered_m2: float | None) -> Floats:
    """A grid over the map with about two cells for each of its triangles."""
    low = vertices.min(axis=0) - _MARGIN * tolerance
    width, height = vertices.max(axis=0) + _MARGIN * tolerance - low
    side = _CELL * math.sqrt((covered_m2 or width * height) / number)
    return np.array([*low, 1.0 / side, math.floor(width / side) + 1, math.floor(height / side) + 1])


@borrowing
@callee
def _may_meet(corners: Floats, t: int, x0: float, y0: float, x1: float, y1: float) -> bool:
    """Whether a triangle may reach into a box. False if the whole box lies outside one side of the triangle."""
    for k in range(3):
        ax, ay = corners[3 * t + k]
        bx, by = corners[3 * t + (k + 1) % 3]
        ux = bx - ax
        uy = by - ay
        x = x1 if uy < 0.0 else x0
        y = y1 if ux > 0.0 else y0
        if ux * (y - ay) - uy * (x - ax) < 0.0:
            return False
    return True


@kernel
def _fill_cells(corners: Floats, grid: Floats, tolerance: float) -> Int32s:
    """Return each cell's list of triangles, laid out as in `Triangulation`. One pass counts, and a second writes."""
    columns = int(grid[3])
    rows = int(grid[4])
    side = 1.0 / grid[2]
    margin = _MARGIN * tolerance

    starts = np.zeros(columns * rows + 1, np.int64)
    lists = np.empty(0, np.int32)
    for writes in (False, True):
        for t in range(len(corners) // 3):
            ax, ay = corners[3 * t]
            bx, by = corners[3 * t + 1]
            cx, cy = corners[3 * t + 2]
            left = min(ax, bx, cx) - margin - grid[0]
            right = max(ax, bx, cx) + margin - grid[0]
            low = min(ay, by, cy) - margin - grid[1]
            high = max(ay, by, cy) + margin - grid[1]

            for j in range(max(0, int(low / side)), min(rows, int(high / side) + 1)):
                for i in range(max(0, int(left / side)), min(columns, int(right / side) + 1)):
                    x0 = grid[0] + i * side - margin
                    y0 = grid[1] + j * side - margin
                    if _may_meet(corners, t, x0, y0, x0 + side + 2.0 * margin, y0 + side + 2.0 * margin):
                        cell = j * columns + i
                        if writes:
                            lists[starts[cell]] = t
                        starts[cell] += 1

        if not writes:
            end = len(starts)
            for cell in range(len(starts)):
                starts[cell], end = end, end + starts[cell]
            lists = np.empty(end, np.int32)
            for cell in range(len(starts)):
                lists[cell] = starts[cell]
    return lists


@borrowing
@callee
def find_cell(x: float, y: float, grid: Floats) -> int:
    """The cell that holds a point, or -1."""
    column = (x - grid[0]) * grid[2]
    row = (y - grid[1]) * grid[2]
    if column >= 0.0 and row >= 0.0 and column < grid[3] and row < grid[4]:
        return int(row) * int(grid[3]) + int(column)
    return -1


@borrowing
@kernel
def find_triangle(x: float, y: float, corners: Floats, cells: Int32s, grid: Floats) -> int:
    """A triangle that holds a point, metres, or -1 if there is none. O(1) on average."""
    cell = find_cell(x, y, grid)
    if cell >= 0:
        for k in range(cells[cell], cells[cell + 1]):
            i = 3 * cells[k]
            ax = corners[i, 0] - x
            ay = corners[i, 1] - y
            bx = corners[i + 1, 0] - x
            by = corners[i + 1, 1] - y
            cx = corners[i + 2, 0] - x
            cy = corners[i + 2, 1] - y
            if ax * by - ay * bx >= 0.0 and bx * cy - by * cx >= 0.0 and cx * ay - cy * ax >= 0.0:
                return int(cells[k])
    return -1


@borrowing
@callee
def find_share(x: float, y: float, a: Floats, b: Floats) -> float:
    """Return where the segment from a (2,) to b (2,) is nearest to a point, as a share of the segment's length."""
    wx = b[0] - a[0]
    wy = b[1] - a[1]
    share = ((x - a[0]) * wx + (y - a[1]) * wy) / (wx * wx + wy * wy)
    return min(1.0, max(0.0, float(share)))


@borrowing
@callee
def squared_distance(x: float, y: float, a: Floats, b: Floats) -> float:
    """Square of the distance of a point from the segment between a (2,) and b (2,)."""
    share = find_share(x, y, a, b)
    dx = a[0] + share * (b[0] - a[0]) - x
    dy = a[1] + share * (b[1] - a[1]) - y
    return float(dx * dx + dy * dy)


@borrowing
@callee
def find_wall(x: float, y: float, triangles: Triangulation) -> int:
    """A wall, as a half-edge, that is within the tolerance of a point, metres, on either side; -1 if there is none.

    O(1) on average.
    """
    corners, links, cells, grid, tolerance = triangles
    cell = find_cell(x, y, grid)
    if cell >= 0:
        for k in range(cells[cell], cells[cell + 1]):
            for wall in range(3 * cells[k], 3 * cells[k] + 3):
                end = wall + 1 if wall % 3 < 2 else wall - 2
                if links[wall, 0] < 0 and squared_distance(x, y, corners[wall], corners[end]) <= tolerance * tolerance:
                    return wall
    return -1


@borrowing
@kernel
def point_is_free(x: float, y: float, triangles: Triangulation) -> bool:
    """Whether a point, metres, lies in the closed free space, which reaches into walls by the tolerance.

    O(1) on average.
    """
    return find_triangle(x, y, triangles[0], triangles[2], triangles[3]) >= 0 or find_wall(x, y, triangles) >= 0


@kernel
def points_are_free(points: Floats, triangles: Triangulation) -> Bools:
    """`point_is_free` of each row of ``points`` (n, 2): (n,) bool. O(n)."""
    free = np.empty(points.shape[0], np.bool_)
    for i in range(points.shape[0]):
        free[i] = point_is_free(points[i, 0], points[i, 1], triangles)
    return free
