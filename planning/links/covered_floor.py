"""Finds the floor on which a person would be linked with a stationary team."""

from __future__ import annotations

import math
from collections.abc import Callable
from typing import Final, NamedTuple

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.environment.certain_sight import pulled_inside
from planning.environment.connectivity import component_labels
from planning.links.link_model import LinkModel

POINTS: Final = 1600
"""Approximate number of points at which the bounding box of the floor is sampled. A building of n storeys gets only √n
times as many points for all its layers together, so that its strips fit into a message."""

MOST_STRIPS: Final = 1024


class Strips(NamedTuple):
    """A region, as strips along x. Metres, map frame."""

    pitch_m: float
    """The height of each strip."""
    rows: tuple[tuple[float, float, float], ...]
    """For each strip: x of its left end, x of its right end, and y of its middle."""


def find_covered(links: LinkModel, members: ArrayLike, reached: ArrayLike = ()) -> Strips:
    """Return the floor that is linked with the first of ``members`` (k, 2), metres, directly or over the others.

    ``reached`` (r, 2) has relays that measurements show to be joined to that first member. They count even where the
    model would not plan their links, such as on a line that grazes a door frame.
    """
    reached = np.reshape(np.asarray(reached, dtype=np.float64), (-1, 2))
    team = np.vstack([reached, np.asarray(members, dtype=np.float64)])
    labels = np.asarray(component_labels(links.linked(team, team)))
    joined = team[np.isin(labels, labels[: len(reached) + 1])]
    pitch_m, rows = find_strips(
        links.sight, lambda points: np.asarray(links.linked(joined, points).any(axis=0)), POINTS
    )
    return Strips(pitch_m, rows[:MOST_STRIPS])


def find_strips(free: Environment, are_in: Callable[[Floats], Bools], squares: int) -> Strips:
    """Return a region of a floor as strips. A square with its centre in a wall is tested at the nearest free position.

    Args:
        free: the floor.
        are_in: says which of some positions (n, 2), metres, belong to the region.
        squares: the number of sample points, as for :data:`POINTS`.
    """
    floors = free.layers if isinstance(free, BuildingFloor) else (free,)
    boxes = [floor.bounds for floor in floors]
    storeys = 1 if free.building is None else len(free.building.storeys)
    area_m2 = sum((right - left) * (top - bottom) for left, bottom, right, top in boxes)
    pitch_m = math.ceil(10.0 * math.sqrt(area_m2 / (squares * math.sqrt(storeys)))) / 10.0
    strips = np.concatenate([_find_rows(free, are_in, box, pitch_m) for box in boxes])
    return Strips(pitch_m, tuple((x0, x1, y) for x0, x1, y in strips.round(2).tolist()))


def _find_rows(
    free: Environment, are_in: Callable[[Floats], Bools], box: tuple[float, float, float, float], pitch_m: float
) -> Floats:
    """The rows (s, 3) of :class:`Strips` within the bounds of one layer."""
    left, bottom, right, top = box
    xs = np.arange(left + 0.5 * pitch_m, right + 0.5 * pitch_m, pitch_m)
    ys = np.arange(bottom + 0.5 * pitch_m, top + 0.5 * pitch_m, pitch_m)
    centres = np.stack(np.meshgrid(xs, ys), axis=2).reshape(-1, 2)
    points = pulled_inside(free, centres, pitch_m)
    covered = free.contains(points)
    covered[covered] = are_in(points[covered])
    row, edge = np.nonzero(np.diff(covered.reshape(len(ys), len(xs)), axis=1, prepend=False, append=False))
    return np.column_stack([left + pitch_m * edge.reshape(-1, 2), ys[row[::2]]])
