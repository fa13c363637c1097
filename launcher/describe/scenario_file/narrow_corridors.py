"""Finds the corridors that are wide enough for a robot, but too narrow for a person to pass that robot."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

import numpy as np
from scipy.sparse.csgraph import connected_components
from scipy.spatial import KDTree

from launcher.wording import counted
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.segments import find_clear
from planning.steering.narrows import Narrows
from protocol.messages import Point

if TYPE_CHECKING:
    from launcher.describe.scenario_file.preparation import Preparation

SPACING_M: Final = 0.4
"""Spacing of the grid on which the floor is measured."""

TILE_M: Final = 8.0
"""The grid is measured in tiles of this size, so that only the walls nearby are tested."""

ON_WALL_M: Final = 0.01
"""A grid point within this distance of a wall is left out. Otherwise the inside of the wall would be measured as a
corridor."""

SHORTEST_M: Final = 1.5
"""Least length of a narrow corridor. Robots treat a shorter narrow place like a door, and drive out of it."""

MOST_NAMED: Final = 3
"""Greatest number of corridors that a warning names."""


class NarrowCorridor(NamedTuple):
    """A stretch of corridor that has no room for a person beside a robot. Metres, map frame."""

    length_m: float
    """The diagonal of the corridor's bounding box."""
    width_m: float
    """The corridor's median width."""
    middle: Point


def find_narrow_corridors(floor: Environment, narrows: Narrows, drivable: Environment) -> list[NarrowCorridor]:
    """Return the corridors that have no lane, the longest first. ``drivable`` is where a robot's centre can be."""
    found = [np.empty((0, 3))]
    lows = np.minimum(narrows.walls[:, :2], narrows.walls[:, 2:4]) - ON_WALL_M
    highs = np.maximum(narrows.walls[:, :2], narrows.walls[:, 2:4]) + ON_WALL_M
    for tile in _list_tiles(floor):
        places = tile[floor.contains(tile) & ~floor.space.are_on_stairs(tile)]
        is_near = ((lows <= tile[-1]) & (highs >= tile[0])).all(axis=1)
        places = places[find_clear(places, narrows.walls[is_near], ON_WALL_M)]
        widths_m = narrows.find_lanes(places).widths_m
        found.append(np.column_stack([places, widths_m])[widths_m < narrows.least_width_m])

    samples = np.vstack(found)
    samples = samples[np.hypot(*(pulled_inside(drivable, samples[:, :2]) - samples[:, :2]).T) < SPACING_M]
    tree = KDTree(samples[:, :2])
    count, labels = connected_components(tree.sparse_distance_matrix(tree, 1.5 * SPACING_M), directed=False)

    corridors = (_measure(samples[labels == label]) for label in range(count))
    return sorted((one for one in corridors if one.length_m >= SHORTEST_M), reverse=True)


def _list_tiles(floor: Environment) -> list[Floats]:
    """The points (n, 2) of the grid, tile by tile, each from its lower left to its upper right corner."""
    steps_m = np.arange(0.5 * SPACING_M, TILE_M, SPACING_M)
    tile = np.stack(np.meshgrid(steps_m, steps_m), axis=-1).reshape(-1, 2)
    return [
        tile + np.array([x, y])
        for west, south, east, north in (layer.bounds for layer in floor.layers)
        for x in np.arange(west, east, TILE_M)
        for y in np.arange(south, north, TILE_M)
    ]


def _measure(samples: Floats) -> NarrowCorridor:
    """Measure a corridor from its samples (n, 3): x, y and width."""
    places = samples[:, :2]
    x, y = places[np.hypot(*(places - places.mean(axis=0)).T).argmin()].tolist()
    return NarrowCorridor(float(np.hypot(*np.ptp(places, axis=0))), float(np.median(samples[:, 2])), (x, y))


def warn_of_corridors(preparation: Preparation) -> tuple[str, ...]:
    """Return a warning for each size of robot that can enter a corridor in which nobody can pass the robot."""
    roadmap = preparation.casting.roadmap
    if preparation.scenario.map is None:
        return ()

    warnings = []
    sizes = {one.clear_radius_m: name for name, one in reversed(list(roadmap.team.robots.items()))}
    for _, name in sorted(sizes.items(), reverse=True):
        narrows = roadmap.find_narrows(roadmap.team.robots[name])
        if corridors := find_narrow_corridors(roadmap.world.likely, narrows, roadmap.routes(name).environment):
            robot = "a robot" if len(sizes) == 1 else f"a robot like {name}"
            warnings.append(_write_warning(corridors, robot, narrows.least_width_m, preparation))
    return tuple(warnings)


def _write_warning(corridors: Sequence[NarrowCorridor], robot: str, needs_m: float, preparation: Preparation) -> str:
    roughly = preparation.ground.roughly
    named = (f"{one.width_m:.2f} m wide at {roughly(one.middle)}" for one in corridors[:MOST_NAMED])
    more = f", and {len(corridors) - MOST_NAMED} more" if len(corridors) > MOST_NAMED else ""
    are = "is" if len(corridors) == 1 else "are"

    who = preparation.mission.naming.the
    outcome = f"Robots drive out first, and {who} may have to step back"
    if preparation.casting.roadmap.briefing.planning.motion == "stages":
        outcome = f"In the staged motion, a robot can shut {who} in there"
    return (
        f"{who} needs {needs_m:.2f} m to pass {robot}. {counted(len(corridors), 'corridor')} {are} narrower: "
        f"{', '.join(named)}{more}. {outcome}"
    )
