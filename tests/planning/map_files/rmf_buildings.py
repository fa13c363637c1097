"""Small buildings of Open-RMF."""

from __future__ import annotations

from typing import Any

import shapely


def edge(first: int, last: int, **more: Any) -> list[Any]:
    return [first, last, more]


def level(turn: complex = 1, shift: complex = 0) -> dict[str, Any]:
    """Two rooms of 10 m by 12 m with a door of 1.5 m; the drawing is turned, scaled and shifted as complex numbers."""
    corners = [0, 400, 400 + 240j, 240j, 200, 200 + 100j, 200 + 130j, 200 + 240j]
    marks = [complex(corner) * turn + shift for corner in (0, 400, 240j)]
    return {
        "vertices": [[(it := corner * turn + shift).real, it.imag, 0, ""] for corner in map(complex, corners)],
        "walls": [edge(*ends) for ends in ((0, 4), (4, 1), (1, 2), (2, 7), (7, 3), (3, 0), (4, 5), (6, 7))],
        "measurements": [edge(0, 1, distance=[3, 20.0])],
        "doors": [edge(5, 6, type=[1, "hinged"])],
        "fiducials": [[mark.real, mark.imag, f"mark{index}"] for index, mark in enumerate(marks)],
    }


ROOMS = shapely.union_all(
    [
        shapely.box(0.05, -11.95, 9.95, -0.05),
        shapely.box(10.05, -11.95, 19.95, -0.05),
        shapely.box(9, -6.5, 11, -5),
    ]
)
