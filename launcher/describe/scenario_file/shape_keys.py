"""The keys ``box`` and ``outline``, by which a table of a scenario gives a polygon."""

from __future__ import annotations

from typing import Final

from protocol.messages import Point

MOST_CORNERS: Final = 100
FARTHEST_M: Final = 1e7
LEAST_AREA_M2: Final = 1e-4


def list_corners(outline: tuple[Point, ...], box: tuple[float, ...]) -> tuple[Point, ...]:
    """The corners of the polygon that one of the two keys gives. The keys have been checked."""
    if not box:
        return outline
    x0, y0, x1, y1 = box
    return (x0, y0), (x1, y0), (x1, y1), (x0, y1)


def find_shape_fault(outline: tuple[Point, ...], box: tuple[float, ...], noun: str) -> str:
    """Say what is wrong with the one key that is given, as the rest of a sentence that begins with its table.

    ``noun`` says what the polygon is, such as "obstacle". The result is empty if nothing is wrong.
    """
    if box and len(box) != 4:
        return ".box is not four numbers; give two opposite corners as [x0, y0, x1, y1]"
    if outline and not 3 <= len(outline) <= MOST_CORNERS:
        return f".outline needs 3 to {MOST_CORNERS} corners, and has {len(outline)}; add or remove some"

    key = "box" if box else "outline"
    corners = list_corners(outline, box)
    if not all(abs(value) <= FARTHEST_M for corner in corners for value in corner):
        return f".{key} is far off any map; give metres in the frame of the map"
    import shapely  # imported late, because it is slow and `--help` loads this module

    shape = shapely.Polygon(corners)
    if shape.convex_hull.area >= LEAST_AREA_M2 and not shape.is_valid:
        return f".outline crosses or touches itself; list the corners in their order round the {noun}"
    if shape.area < LEAST_AREA_M2:
        return f".{key} covers less than 1 cm²; give the {noun} a width and a depth"
    return ""
