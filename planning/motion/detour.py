"""Alternatives to geodesics: paths around standing members, and paths that pass an obstacle on its other side.

A member that starts at its goal stays there, and no geodesic may lead through its disc. If one does, the discs of all
standing members are cut out of the free space, and the shortest paths lead around them. If two members still block each
other, or would lose their connection, one of them takes the next shortest path of another homotopy class. Or it takes a
path through a position where it waits for others to pass.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import pairwise
from typing import Final

import numpy as np

from planning.arrays import Floats
from planning.motion.team_task import TeamTask
from planning.paths.carving import KEPT, carve
from planning.paths.geodesic import GeodesicMap
from planning.paths.homotopy import TautPaths
from planning.scheduling.pair_clearance import segment_distance

CLASSES: Final = 3
"""Number of homotopy classes that are tried for each member, including that of the shortest path."""

LONGEST: Final = 2.0
"""Greatest length of a detour, as a multiple of the shortest path."""

_find_classes = lru_cache(maxsize=KEPT)(TautPaths)
"""A cache of the homotopy classes of the last few spaces."""


def shortest_paths(task: TeamTask) -> list[Floats]:
    """The members' geodesics (m, 2), metres; a single place for a member that stands."""
    return [
        task.geodesics_of(row).path(start, goal) if np.any(start != goal) else start[None]
        for row, (start, goal) in enumerate(zip(task.starts, task.goals, strict=True))
    ]


def blocked_by_standing(task: TeamTask, paths: Sequence[Floats]) -> list[tuple[int, int]]:
    """Pairs of rows: a mover, and a member that stands on the mover's path."""
    apart = task.separations() - task.environment.tolerance_m
    return [(i, j) for i in task.movers for j in task.standing if _nearest(paths[i], task.starts[j]) < apart[i, j]]


def space_around_standing(task: TeamTask) -> dict[int, GeodesicMap]:
    """Shortest paths around the discs of standing members, for each mover by its row."""
    discs = [(task.starts[i], float(task.radii_m[i])) for i in task.standing if task.radii_m[i] > 0.0]
    spaces: dict[int, GeodesicMap] = {}
    for space, rows in task.sizes.items():
        places = np.concatenate([task.starts[rows], task.goals[rows]])
        spaces |= dict.fromkeys(rows, carve(space, discs, float(task.radii_m[rows].max()), places) if discs else space)
    return spaces


def paths_around(
    task: TeamTask, paths: Sequence[Floats], rows: Sequence[int], spaces: Mapping[int, GeodesicMap]
) -> list[Floats]:
    """The paths, with those of some rows replaced by shortest paths in their reduced spaces, if possible."""
    return [
        spaces[i].path(task.starts[i], task.goals[i]) if i in rows and _holds(spaces[i], task, i) else path
        for i, path in enumerate(paths)
    ]


def other_paths(
    task: TeamTask, paths: Sequence[Floats], rows: Sequence[int], spaces: Mapping[int, GeodesicMap]
) -> Iterator[list[Floats]]:
    """Yield sets of paths in which one of ``rows`` takes another path, the least additional length first."""
    others = [
        (_length(way) - _length(paths[i]), i, way)
        for i in rows
        if i in task.movers and _holds(spaces[i], task, i)
        for way in _find_classes(spaces[i]).paths(task.starts[i], task.goals[i], CLASSES, longest=LONGEST)[1:]
    ]
    for _, i, way in sorted(others, key=lambda other: other[:2]):
        yield [way if row == i else path for row, path in enumerate(paths)]


def path_over_outermost(task: TeamTask, row: int, waypoints: Floats) -> Floats:
    """The shortest path of one member through the most remote of some waypoints (n, 2), metres."""
    start = task.starts[row]
    goal = task.goals[row]
    geodesics = task.geodesics_of(row)
    places = waypoints[geodesics.environment.contains(waypoints)]
    outermost = places[np.argmax(geodesics.lengths(start, places) + geodesics.lengths(goal, places))]
    return np.concatenate([geodesics.path(start, outermost), geodesics.path(outermost, goal)[1:]])


def _holds(space: GeodesicMap, task: TeamTask, row: int) -> bool:
    return bool(space.environment.contains([task.starts[row], task.goals[row]]).all())


def _nearest(path: Floats, place: Floats) -> float:
    return min(segment_distance(a, b, place, place) for a, b in pairwise(path))


def _length(path: Floats) -> float:
    return float(np.hypot(*np.diff(path, axis=0).T).sum())
