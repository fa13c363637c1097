"""Floors of rooms and offices for first scenarios."""

from __future__ import annotations

import numpy as np
import shapely
import shapely.affinity

from planning.environment import Environment


def rooms(door_m, aside_m=0.0):
    """Three rooms in a row from south to north. The middle of the first door is at (2.45, 2.3) m, plus ``aside_m``."""
    doors = [shapely.Point(x + aside_m, y).buffer(0.5 * door_m, cap_style="square") for x, y in ((2.45, 2.3), (1, 4.7))]
    return shapely.union_all([*(shapely.box(0.0, south, 5.0, south + 2.2) for south in (0.0, 2.4, 4.8)), *doors])


def floor_of(shape: shapely.Polygon) -> Environment:
    return Environment(shape.exterior.coords, [hole.coords for hole in shape.interiors])


def offices(door_m: float, corridor_m: float = 2.0, rooms: int = 3) -> Environment:
    """A corridor along the x axis, and rooms of 6 m by 7 m north of it, each larger than the corridor."""
    parts = [shapely.box(0.0, -corridor_m, 6.2 * rooms, 0.0)]
    for west in 6.2 * np.arange(rooms):
        parts += [shapely.box(west, 0.2, west + 6.0, 7.2), shapely.box(west + 2.0, -0.1, west + 2.0 + door_m, 0.3)]
    return floor_of(shapely.union_all(parts))
