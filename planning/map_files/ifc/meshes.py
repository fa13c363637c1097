"""What the triangles of a building's elements show from above.

A mesh is (n, 3, 3) float: triangles, their corners, and x, y and z in metres. Seen from outside, the corners of each
triangle run counter-clockwise.
"""

from __future__ import annotations

from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats

GRID_M: Final = 1e-4
"""Corners are rounded to this, so that those of neighbouring elements meet."""

_LEVEL: Final = 0.98
"""Least upward share of the normal of a face on which one stands."""
_SHEET_M: Final = 0.01
"""Half the thickness of an element that is a mere surface."""


def footprint(mesh: Floats) -> BaseGeometry:
    """All that a mesh covers."""
    faces = np.asarray(shapely.polygons(mesh[:, :, :2])) if len(mesh) else np.empty(0, dtype=np.object_)
    return shapely.union_all(faces[shapely.area(faces) > GRID_M**2], grid_size=GRID_M).buffer(0.0).simplify(GRID_M)


def tops(mesh: Floats) -> Floats:
    """The triangles of a mesh that are level and face up, as a mesh."""
    normals = np.cross(mesh[:, 1] - mesh[:, 0], mesh[:, 2] - mesh[:, 0])
    return np.asarray(mesh[normals[:, 2] > _LEVEL * np.linalg.norm(normals, axis=1)])


def section(mesh: Floats, height_m: float) -> BaseGeometry:
    """What a mesh fills at some height."""
    is_above = mesh[:, :, 2] > height_m
    is_cut = is_above != np.roll(is_above, -1, axis=1)  # two sides of a triangle, or none
    if not is_cut.any():
        return shapely.Polygon()
    starts, ends = mesh[is_cut], np.roll(mesh, -1, axis=1)[is_cut]
    shares = (height_m - starts[:, 2]) / (ends[:, 2] - starts[:, 2])
    points = starts[:, :2] + shares[:, None] * (ends[:, :2] - starts[:, :2])
    lines = shapely.union_all(shapely.linestrings(points.reshape(-1, 2, 2)), grid_size=GRID_M)
    filled = shapely.build_area(lines).simplify(2 * GRID_M)
    loose = shapely.difference(lines, filled.buffer(_SHEET_M))
    return shapely.union(filled, shapely.line_merge(loose).buffer(_SHEET_M, cap_style="flat", join_style="mitre"))
