"""Where robots stand to charge, and how far they are from there. These functions run beside the control loop."""

from __future__ import annotations

import math
from collections.abc import Mapping
from functools import lru_cache
from typing import Final, NamedTuple

import numpy as np

from agents.hardware.simulated_battery import CHARGES_WITHIN_M
from agents.policies.roadmap import Roadmap
from planning.paths.polyline import length, walk
from protocol.messages import Point

NEAR_M: Final = CHARGES_WITHIN_M - 1.0
"""Charging positions lie this near to the base station, so that a robot beside its position still charges."""

PITCH_M: Final = 0.25
"""Spacing of the grid of candidates, and of the points that stand for a path."""

MOST_PATHS: Final = 40
"""Number of paths from the base station that represent the traffic."""


class HomeSurvey(NamedTuple):
    """What the map says about charging."""

    lengths_m: dict[str, float]
    """Robot → length of its shortest path to the base station, in which stairs count as longer by the robot's slower
    pace. A robot that has no path is left out."""
    positions: tuple[Point, ...]
    """Where robots can charge, the best first; metres, map frame."""
    most_relays: int
    """The relays that the map can need for one person."""
    stranded: frozenset[str] = frozenset()
    """The robots that cannot leave a storey other than that of the base station."""


def survey(roadmap: Roadmap, robots: Mapping[str, Point]) -> HomeSurvey:
    """Survey the way home for robots at these positions; metres, map frame."""
    geodesics = roadmap.graph.geodesics
    base = geodesics.nearest(roadmap.team.base_position)
    inside = np.reshape([geodesics.nearest(position) for position in robots.values()], (-1, 2))
    lengths_m = zip(robots, geodesics.lengths(base, inside).tolist(), strict=True)
    found = {name: one for name, one in lengths_m if math.isfinite(one)}
    if (building := geodesics.environment.building) is None:
        return HomeSurvey(found, *_survey_map(roadmap))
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
    """Positions near the base station and linked with it, those farthest from all paths into the building first.

    Robots have room to stand at all of them at once. There is one for each robot, if the floor has so many.
    """
    graph = roadmap.graph
    geodesics = roadmap.graph.geodesics
    base = roadmap.team.base_position
    steps = np.arange(-NEAR_M, NEAR_M + 0.5 * PITCH_M, PITCH_M)
    grid = np.stack(np.meshgrid(steps, steps), axis=-1).reshape(-1, 2)
    grid = grid[np.hypot(*grid.T) <= NEAR_M] + base
    grid = grid[geodesics.environment.contains(grid)]
    grid = grid[np.asarray(roadmap.links.direct(base, grid))]
    start = geodesics.nearest(base)
    far = graph.positions[np.hypot(*(graph.positions - base).T) > CHARGES_WITHIN_M]
    goals = far[:: math.ceil(len(far) / MOST_PATHS) or 1]
    paths = [geodesics.path(start, goal) for goal in goals if geodesics.joins(start, goal)]
    traffic = [walk(path, np.arange(0.0, min(length(path), 2.0 * NEAR_M), PITCH_M)) for path in paths]
    # The base station may be in a dead end, and all paths pass near it. So the sum counts, and not only the nearest.
    near = np.zeros(len(grid))
    for points in traffic:
        near += np.exp(-np.linalg.norm(grid[:, None] - points, axis=2).min(axis=1) / roadmap.apart_m)
    chosen: list[Point] = []
    for x, y in grid[np.argsort(near, kind="stable")].round(3).tolist():
        if len(chosen) < len(roadmap.team.robots) and all(
            math.dist((x, y), other) >= roadmap.apart_m + PITCH_M for other in (base, *chosen)
        ):
            chosen.append((x, y))
    return tuple(chosen)
