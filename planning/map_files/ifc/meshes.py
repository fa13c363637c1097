"""Computes the footprints, tops and sections of the meshes of a building's elements.

A mesh is (n, 3, 3) float: triangles, their corners, and x, y and z in metres. Seen from outside, the corners of each
triangle run counter-clockwise.
"""

from __future__ import annotations

from typing import Final, NamedTuple

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats

GRID_M: Final = 1e-4
"""Spacing to which corners are rounded, so that the corners of neighbouring elements meet."""

_LEVEL_NORMAL_Z: Final = 0.98
"""Least vertical component of the unit normal of a face that counts as level."""
_SHEET_M: Final = 0.01
"""Half the thickness of an element that is a mere surface."""
_NOTHING: Final = shapely.Polygon()


class Deck(NamedTuple):
    """A level surface on which one can stand: the top of a slab, a tread or a landing."""

    height_m: float
    shape: BaseGeometry


def footprint(mesh: Floats) -> BaseGeometry:
    """Return the area that a mesh covers, as seen from above."""
    faces = np.asarray(shapely.polygons(mesh[:, :, :2])) if len(mesh) else np.empty(0, dtype=np.object_)
    return shapely.union_all(faces[shapely.area(faces) > GRID_M**2], grid_size=GRID_M).buffer(0.0).simplify(GRID_M)


def tops(mesh: Floats) -> Floats:
    """The triangles of a mesh that are level and face up, as a mesh."""
    normals = np.cross(mesh[:, 1] - mesh[:, 0], mesh[:, 2] - mesh[:, 0])
    return np.asarray(mesh[normals[:, 2] > _LEVEL_NORMAL_Z * np.linalg.norm(normals, axis=1)])


def find_decks(mesh: Floats, apart_m: float) -> list[Deck]:
    """Return the level tops of a mesh, from the lowest up. Tops less than ``apart_m`` above another are merged."""
    faces = tops(mesh)
    heights_m = faces[..., 2].mean(axis=1)
    faces = faces[np.argsort(heights_m)]
    heights_m = np.sort(heights_m)
    starts: list[int] = []
    for index, height_m in enumerate(heights_m):
        if not starts or height_m - heights_m[starts[-1]] > apart_m:
            starts.append(index)
    groups = np.split(faces, starts[1:]) if starts else []
    return [Deck(float(group[-1, :, 2].mean()), footprint(group)) for group in groups]


def shadow(mesh: Floats, low_m: float, high_m: float) -> BaseGeometry:
    """Return the area that the part of a mesh between two heights covers, as seen from above."""
    starts = mesh[(mesh[..., 2].max(axis=1) > low_m) & (mesh[..., 2].min(axis=1) < high_m)]
    if not len(starts):
        return shapely.Polygon()

    sides = np.roll(starts, -1, axis=1) - starts
    rises_m = np.where(sides[..., 2] == 0.0, 1e-12, sides[..., 2])
    shares = [np.clip((height_m - starts[..., 2]) / rises_m, 0.0, 1.0) for height_m in (low_m, high_m)]
    points = np.concatenate([starts + share[..., None] * sides for share in shares], axis=1)  # each side, cut to size
    is_within = (points[..., 2] > low_m - GRID_M) & (points[..., 2] < high_m + GRID_M)

    hulls = shapely.convex_hull(shapely.multipoints(points[is_within][:, :2], indices=np.nonzero(is_within)[0]))
    faces = np.asarray(hulls)[shapely.area(hulls) > GRID_M**2]
    return shapely.union_all([*faces, section(mesh, 0.5 * (low_m + high_m))], grid_size=GRID_M).buffer(0.0)


def section(mesh: Floats, height_m: float) -> BaseGeometry:
    """Return the horizontal section of a mesh at some height."""
    is_above = mesh[:, :, 2] > height_m
    if is_above.all() or not is_above.any():
        return _NOTHING
    is_cut = is_above != np.roll(is_above, -1, axis=1)  # two sides of a triangle, or none
    if not is_cut.any():
        return _NOTHING

    starts = mesh[is_cut]
    ends = np.roll(mesh, -1, axis=1)[is_cut]
    shares = (height_m - starts[:, 2]) / (ends[:, 2] - starts[:, 2])
    points = starts[:, :2] + shares[:, None] * (ends[:, :2] - starts[:, :2])
    lines = shapely.union_all(shapely.linestrings(points.reshape(-1, 2, 2)), grid_size=GRID_M)

    filled = shapely.build_area(lines).simplify(2 * GRID_M)
    if filled.length > lines.length - _SHEET_M:
        return filled
    loose = shapely.difference(lines, filled.buffer(_SHEET_M))
    return shapely.union(filled, shapely.line_merge(loose).buffer(_SHEET_M, cap_style="flat", join_style="mitre"))
