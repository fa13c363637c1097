"""Lines of sight that hold although the positions of bodies are uncertain.

Shrink free space by a margin, and take a segment in the space that remains. Move each end of the segment by at most the
margin. Then every point of the new segment is within the margin of the old segment, and so lies in free space. A team
whose position errors stay within a margin therefore plans its lines of sight in a map with walls grown by that margin.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats
from planning.environment.environment import Environment
from planning.environment.triangulation import Triangulation, find_share, point_is_free
from planning.kernel import borrowing, kernel

PIECES_PER_QUARTER: Final = 2
"""Number of segments per quarter circle around a corner. Shortest paths use more, but each wall slows a test of
sight."""


def certain_sight(environment: Environment, margin_m: float, containing: ArrayLike) -> Environment:
    """The map in which a line of sight holds for all points within a margin of its ends.

    Args:
        environment: the map as drawn.
        margin_m: metres, at least 0; with 0, the result is the map itself.
        containing: (2,) metres: a point of the part that is wanted.

    Raises:
        NothingLeft: there is no such part.
    """
    return environment.inflated(margin_m, containing, pieces_per_quarter=PIECES_PER_QUARTER)


def pulled_inside(environment: Environment, points: ArrayLike, within_m: float = math.inf) -> Floats:
    """Return points (n, 2), metres, with each point outside free space replaced by the nearest free point.

    A body may be nearer to a wall than the margin. Usually the map of :func:`certain_sight` still has a free point
    within the margin of the body. An observer that sees this point sees the body too. O(n) for points near free space.

    A point that is ``within_m`` or farther from free space stays where it is, which saves a long search.
    """
    places = np.array(points, dtype=np.float64, order="C").reshape(-1, 2)
    _pull_inside(places, environment.triangles, float(within_m))
    return places


@borrowing
@kernel
def _pull_inside(places: Floats, triangles: Triangulation, within_m: float) -> None:
    """Move points into free space, in place.

    The search covers a square of grid cells, which grows until no wall outside it can be nearer.
    """
    corners, links, cells, grid, _ = triangles
    columns = int(grid[3])
    rows = int(grid[4])

    for i in range(len(places)):
        x = places[i, 0]
        y = places[i, 1]
        if not math.isfinite(x + y) or point_is_free(x, y, triangles):
            continue

        column = int(min(max((x - grid[0]) * grid[2], 0.0), columns - 1.0))
        row = int(min(max((y - grid[1]) * grid[2], 0.0), rows - 1.0))
        least = within_m * within_m
        reach = 0

        while least > (reach / grid[2]) ** 2 and reach < max(columns, rows):
            reach = 2 * reach + 1
            first = max(column - reach, 0)
            last = min(column + reach + 1, columns)
            for line in range(max(row - reach, 0), min(row + reach + 1, rows)):
                for k in range(cells[line * columns + first], cells[line * columns + last]):
                    for wall in range(3 * cells[k], 3 * cells[k] + 3):
                        if links[wall, 0] >= 0:
                            continue

                        a = corners[wall]
                        b = corners[wall + 1 if wall % 3 < 2 else wall - 2]
                        share = find_share(x, y, a, b)
                        u = a[0] + share * (b[0] - a[0])
                        v = a[1] + share * (b[1] - a[1])
                        square = (u - x) ** 2 + (v - y) ** 2
                        if square < least:
                            least = square
                            places[i, 0] = u
                            places[i, 1] = v
