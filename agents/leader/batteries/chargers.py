"""Chooses where robots stand to charge, and measures their paths to the base station.

These functions run in a background job.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from functools import lru_cache
from typing import Final, NamedTuple

import numpy as np

from agents.core.briefing import CHARGES_WITHIN_M
from agents.policies.roadmap import Roadmap
from planning.paths.polyline import length, walk
from protocol.messages import Point

NEAR_M: Final = CHARGES_WITHIN_M - 1.0
"""Greatest distance of a charging position from the base station. A robot that stops a little beside its position is
then still near enough to charge."""

PITCH_M: Final = 0.25
"""Spacing of the grid of candidate positions, and of the points at which a path is sampled."""

MOST_PATHS: Final = 40
"""Greatest number of sample paths from the base station into the building. Charging positions keep away from them."""


class HomeSurvey(NamedTuple):
    """The lengths of the robots' paths home, and the charging positions of the map."""

    lengths_m: dict[str, float]
    """Robot → length of its shortest path to the base station. Stairs count as longer, because the robot is slower on
    them. A robot that has no path is left out."""
    positions: tuple[Point, ...]
    """Where robots can charge, the best first; metres, map frame."""
    most_relays: int
    """The greatest number of relays that one person can need on this map."""
    stranded: frozenset[str] = frozenset()
    """The robots that are on another storey than the base station, and cannot leave that storey."""


def survey(roadmap: Roadmap, robots: Mapping[str, Point]) -> HomeSurvey:
    """Measure the paths to the base station for robots at the given positions; metres, map frame."""
    geodesics = roadmap.graph.geodesics
    base = geodesics.nearest(roadmap.team.base_position)
    inside = np.reshape([geodesics.nearest(position) for position in robots.values()], (-1, 2))
    lengths_m = zip(robots, geodesics.lengths(base, inside).tolist(), strict=True)
    found = {name: one for name, one in lengths_m if math.isfinite(one)}
    if (building := geodesics.environment.building) is None:
        return HomeSurvey(found, *_survey_map(roadmap))

    # In a building, some robots cannot reach the base station's storey, and stairs slow the others.
    kinds = {name: roadmap.fleet[name] for name in robots}
    stranded = frozenset(name for name, kind in kinds.items() if not kind.graph.geodesics.joins(robots[name], base))
    rises_m = dict(
        zip(robots, np.abs(building.elevations_m(inside) - building.elevations_m(base)).tolist(), strict=True)
    )
    slowed = {name: one + kinds[name].stretch * building.run_per_rise * rises_m[name] for name, one in found.items()}
    return HomeSurvey(slowed, *_survey_map(roadmap), stranded)


@lru_cache(maxsize=2)
def _survey_map(roadmap: Roadmap) -> tuple[tuple[Point, ...], int]:
    return charging_positions(roadmap), roadmap.most_relays_needed()


def charging_positions(roadmap: Roadmap) -> tuple[Point, ...]:
    """Positions near the base station that have a link to it. The first position obstructs other robots least.

    Robots have room to stand at all positions at once. There is one position for each robot, if the floor has room. The
    cost of a position is the sum of ``exp(-d / roadmap.apart_m)`` over sample paths from the base station into the
    building, where d is its distance from the path.
    """
    graph = roadmap.graph
    geodesics = roadmap.graph.geodesics
    base = roadmap.team.base_position

    # The candidates are the free points of a grid that have a direct link to the base station.
    steps = np.arange(-NEAR_M, NEAR_M + 0.5 * PITCH_M, PITCH_M)
    grid = np.stack(np.meshgrid(steps, steps), axis=-1).reshape(-1, 2)
    grid = grid[np.hypot(*grid.T) <= NEAR_M] + base
    grid = grid[geodesics.environment.contains(grid)]
    grid = grid[np.asarray(roadmap.links.direct(base, grid))]

    # Only the first metres of each path can come near a candidate.
    start = geodesics.nearest(base)
    far = graph.positions[np.hypot(*(graph.positions - base).T) > CHARGES_WITHIN_M]
    goals = far[:: math.ceil(len(far) / MOST_PATHS) or 1]
    paths = [geodesics.path(start, goal) for goal in goals if geodesics.joins(start, goal)]
    traffic = [walk(path, np.arange(0.0, min(length(path), 2.0 * NEAR_M), PITCH_M)) for path in paths]

    # The base station may be in a dead end, where all paths pass near it. So all paths count, not only the nearest.
    costs = np.zeros(len(grid))
    for points in traffic:
        costs += np.exp(-np.linalg.norm(grid[:, None] - points, axis=2).min(axis=1) / roadmap.apart_m)

    chosen: list[Point] = []
    for x, y in grid[np.argsort(costs, kind="stable")].round(3).tolist():
        if len(chosen) < len(roadmap.team.robots) and all(
            math.dist((x, y), other) >= roadmap.apart_m + PITCH_M for other in (base, *chosen)
        ):
            chosen.append((x, y))
    return tuple(chosen)
