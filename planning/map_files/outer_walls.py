"""Finds the area that a building's outer walls enclose, although they have doors, gates and open corridor ends."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.map_files.wall_lines import widen

DOOR_M: Final = 2.5
"""Width below which an opening in the outer walls is always closed, so that it never leads outside."""

_GATES_M: Final = (4.0, 6.5, 10.5, 16.0)
"""Limits on the width of an opening that is wider than a door, tried in turn. Such an opening is closed if the space
behind it belongs to the building."""

_LEAST_ROOM_M2: Final = 2.0
_MOST_OPEN: Final = 0.3
"""Greatest share of a room's outline that is not wall."""
_WIDER: Final = 1.25
"""A hall is more than this many times as wide as its gate. A yard between two wings is only as wide as its open
side."""
_TOUCHING_M: Final = 0.02


@dataclass(frozen=True, slots=True)
class WideOpening:
    """An opening in the outer walls that is wider than a door; metres, map frame."""

    width_m: float
    x: float
    y: float


@np.errstate(invalid="ignore", divide="ignore")  # shapely's buffer may warn although its result is right
def enclose(solid: shapely.Geometry) -> tuple[shapely.Geometry, list[WideOpening]]:
    """The footprint of a building, and the wide openings at which it was cut off from the outside.

    The space behind a wide opening belongs to the building in two cases. A hall is wider than its opening. A corridor
    joins rooms that nothing else joins. A yard between two wings meets neither condition.

    Args:
        solid: the walls as polygons, metres.
    """
    footprint = _sealed(solid, DOOR_M)
    openings: list[WideOpening] = []
    for gate_m in _GATES_M:
        gained = shapely.get_parts(shapely.difference(_sealed(footprint, gate_m), footprint))
        pockets = gained[shapely.area(gained) > _LEAST_ROOM_M2]
        if not len(pockets):
            continue

        rooms = shapely.get_parts(shapely.difference(footprint, solid))
        rooms = rooms[shapely.area(rooms) > _LEAST_ROOM_M2]
        beside = shapely.buffer(footprint, _TOUCHING_M, join_style="mitre")

        inner = []
        for pocket in pockets:
            mouths = shapely.get_parts(shapely.line_merge(shapely.difference(pocket.exterior, beside)))
            mouths = mouths[shapely.length(mouths) > DOOR_M / 2]
            widths_m = shapely.length(mouths) + 2 * _TOUCHING_M
            if not len(mouths) or widths_m.sum() > _MOST_OPEN * pocket.exterior.length:
                continue

            is_hall = not shapely.buffer(pocket, -_WIDER * widths_m.max() / 2).is_empty
            if is_hall or np.count_nonzero(shapely.dwithin(rooms, pocket, _TOUCHING_M)) > len(mouths):
                inner.append(shapely.buffer(pocket, 1e-6, join_style="mitre"))  # overlays leave hairline cracks
                middles = shapely.line_interpolate_point(mouths, 0.5, normalized=True)
                openings += [WideOpening(float(w), it.x, it.y) for w, it in zip(widths_m, middles, strict=True)]
        footprint = _filled(shapely.union_all([footprint, *inner]))
    return widen(footprint, -1e-5), openings  # without shrinking, hairlines of floor would remain along the outer faces


@np.errstate(invalid="ignore", divide="ignore")
def find_bays(footprint: shapely.Geometry, floor: shapely.Geometry) -> list[BaseGeometry]:
    """Return the areas outside a footprint that its walls nearly enclose, and that a door connects to the floor.

    Each area is a yard, or a room whose window is not drawn. All shapes are in metres.
    """
    beside = shapely.buffer(footprint, _TOUCHING_M, join_style="mitre")
    return [
        pocket
        for pocket in shapely.get_parts(shapely.difference(_sealed(footprint, _GATES_M[1]), footprint))
        if not pocket.buffer(-DOOR_M / 2).is_empty
        and pocket.exterior.difference(beside).length <= _MOST_OPEN * pocket.exterior.length
        and pocket.dwithin(floor, 5 * _TOUCHING_M)
    ]


def describe_openings(openings: list[WideOpening]) -> list[str]:
    """Return a list with one line of text about the openings at which the floor ends; empty without openings."""
    if not openings:
        return []
    widest = sorted(openings, key=lambda it: -it.width_m)
    named = ", ".join(f"{it.width_m:.1f} m wide at ({it.x:.1f}, {it.y:.1f})" for it in widest[:3])
    more = f", and {len(widest) - 3} more" if len(widest) > 3 else ""
    return [f"the floor ends at {'openings' if widest[1:] else 'an opening'} in the outer walls: {named}{more}"]


def _sealed(shape: shapely.Geometry, gap_m: float) -> shapely.Geometry:
    """Return the shape together with all space that cannot be reached from outside through a gap of this width.

    The shape is grown and then shrunk again. Growing with square corners keeps the outline straight across a door, but
    fails where walls end at an angle. Growing with round corners never fails, but fills each outer nook a little. So
    the round version is used only to add the rooms, and the notches in the floor, that the square version has missed.
    """
    filled = _filled(shape)
    square = _filled(shapely.union(filled, widen(_filled(widen(filled, gap_m / 2)), -gap_m / 2)))

    rounded = shapely.buffer(_filled(shapely.buffer(square, gap_m / 2)), -gap_m / 2)
    missed = shapely.get_parts(shapely.difference(rounded, square))
    missed = missed[shapely.area(missed) > gap_m**2 / 100]
    floor = shapely.buffer(shapely.difference(square, shapely.buffer(shape, _TOUCHING_M)), _TOUCHING_M / 2)
    is_notch = shapely.length(shapely.intersection(shapely.boundary(missed), floor)) > gap_m / 4
    missed = missed[is_notch | (shapely.area(missed) > max(_LEAST_ROOM_M2, gap_m**2 / 4))]
    return _filled(shapely.union_all([square, *shapely.buffer(missed, 1e-6, join_style="mitre")]))


def _filled(shape: shapely.Geometry) -> shapely.Geometry:
    """The shape without its holes."""
    return shapely.union_all(shapely.polygons(shapely.get_exterior_ring(shapely.get_parts(shape))))
