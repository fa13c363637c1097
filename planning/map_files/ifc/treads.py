"""Finds the middle line and the width of stairs from their treads."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.map_files.ifc.meshes import footprint, tops
from planning.map_files.storeys.flight_lines import follow_line, make_flight
from planning.map_files.storeys.levels import Stairway

NEAR_STOREY_M: Final = 0.6
"""The first and the last tread of stairs between two storeys are no farther from their floors."""

_LEAST_TREAD_M2: Final = 0.08
_SAME_HEIGHT_M: Final = 0.02
_PARALLEL: Final = 0.95
"""Least cosine between two legs that run the same way."""
_STRAY_M: Final = 0.2
_COVERED: Final = 0.9
"""A flight and its treads cover this share of each other, if either may stray by so much."""


def find_stairway(mesh: Floats, elevations_m: Mapping[str, float]) -> Stairway:
    """The stairs whose flights and landings have this mesh, between two of the storeys at these elevations."""
    shape, treads = footprint(mesh), _find_treads(mesh)
    if len(treads) < 4:
        return Stairway(shape, (), fault="the model shows fewer than four treads")
    heights_m = treads[0][0], treads[-1][0]
    foot, head = (min(elevations_m, key=lambda name: abs(elevations_m[name] - z)) for z in heights_m)
    if (
        foot == head
        or max(abs(elevations_m[foot] - heights_m[0]), abs(elevations_m[head] - heights_m[1])) > NEAR_STOREY_M
    ):
        return Stairway(shape, (foot,), fault="they do not lead from one storey to another")
    steps = [tread for _, tread in treads]
    path, width_m = _trace(steps)
    flight, covered = make_flight(path, width_m).outline(), shapely.union_all(steps)
    for one, other in ((flight, covered), (covered, flight)):
        if shapely.intersection(one, shapely.buffer(other, _STRAY_M)).area <= _COVERED * shapely.area(one):
            return Stairway(shape, (foot, head), fault="their shape is not that of an I, an L or a U")
    return follow_line(path, (foot, head), width_m)


def _find_treads(mesh: Floats) -> list[tuple[float, BaseGeometry]]:
    """The height and the shape of each tread and landing, from the lowest up."""
    faces = tops(mesh)
    faces = faces[np.argsort(faces[:, 0, 2])]
    groups = np.split(faces, np.flatnonzero(np.diff(faces[:, 0, 2]) > _SAME_HEIGHT_M) + 1) if len(faces) else []
    treads = ((float(group[0, 0, 2]), footprint(group)) for group in groups)
    return [(height_m, tread) for height_m, tread in treads if tread.area >= _LEAST_TREAD_M2]


def _trace(treads: list[BaseGeometry]) -> tuple[Floats, float]:
    """The line (n, 2) that goes on as the first and the last treads do, and the width of these."""
    (start, inward, first_m), (end, back, last_m) = _find_end(treads), _find_end(treads[::-1])
    width_m = min(first_m, last_m)
    if inward @ back < -_PARALLEL:
        return np.array([start, end]), width_m
    if inward @ back > _PARALLEL:
        turn_m = float((shapely.get_coordinates(treads) @ inward).max()) - 0.5 * width_m
        turns = [point + (turn_m - point @ inward) * inward for point in (start, end)]
        return np.array([start, *turns, end]), width_m
    along_m = np.linalg.solve(np.stack([inward, -back], axis=1), end - start)[0]
    return np.array([start, start + along_m * inward, end]), width_m


def _find_end(treads: list[BaseGeometry]) -> tuple[Floats, Floats, float]:
    """The middle (2,) of the outer edge of the first tread, the unit vector (2,) onto the stairs, and their width."""
    corners = shapely.get_coordinates(shapely.oriented_envelope(treads[1]))  # the first tread may be rounded
    sides = np.diff(corners[:3], axis=0)
    lengths_m = np.hypot(*sides.T)
    inward = sides[lengths_m.argmin()] / lengths_m.min()
    first, middle, third = shapely.get_coordinates(shapely.centroid(treads[:3]))
    inward = inward if (third - first) @ inward > 0.0 else -inward
    edge_m = (shapely.get_coordinates(treads[0]) @ inward).min()
    return middle + (edge_m - middle @ inward) * inward, inward, float(lengths_m.max())
