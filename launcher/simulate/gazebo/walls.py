"""Walls and obstacles as boxes along their outlines. Every physics engine of Gazebo collides with boxes."""

from __future__ import annotations

import cmath
from collections.abc import Iterator
from typing import Final
from xml.etree.ElementTree import Element

import shapely

from agents.simulated.changing_floor import sides_of
from agents.simulated.scenery import Thing
from launcher.simulate.gazebo.sdf import FIXED, LIDAR_HEIGHT_M, Colour, collision, pose, visual
from planning.arrays import Floats
from planning.environment import Environment

HEIGHT_M: Final = 0.8
"""Height of the walls. It is above every lidar, and low enough for a view into the rooms."""

UNSEEN_M: Final = 0.25 * LIDAR_HEIGHT_M
"""Drawn height of an obstacle that stops bodies but no rays, such as glass."""

THICKNESSES_M: Final = (0.2, 0.1, 0.05, 0.02, 0.005)
"""Candidate thicknesses of a box. A box gets the first thickness at which it covers no free space. If there is none,
the box gets the last thickness."""

WALL = (0.55, 0.57, 0.62)
THING = (0.65, 0.45, 0.25)


def wall_shapes(floor: Environment) -> Iterator[Element]:
    """The collisions and visuals of all walls, in the map's frame. The edge of explored space is no wall."""
    seen = floor.in_sight.unwalled or floor.in_sight
    yield from _boxes("wall", seen.walls, seen.polygon, HEIGHT_M, WALL, FIXED)
    if floor.see_through:
        walked = floor.unwalled or floor
        is_wall = shapely.covers(seen.polygon.boundary.buffer(1e-6), shapely.linestrings(walked.walls))
        yield from _boxes("edge", walked.walls[~is_wall], walked.polygon, UNSEEN_M, THING, FIXED)


def thing_shapes(thing: Thing, mask: int = FIXED) -> Iterator[Element]:
    """Return the collisions and visuals of an obstacle. ``mask`` is the obstacle's collision mask."""
    shape = shapely.Polygon(thing.outline)
    around = shape.buffer(1.0).difference(shape)
    return _boxes("side", sides_of(shape), around, HEIGHT_M if thing.stops_scans else UNSEEN_M, THING, mask)


def _boxes(
    name: str, sides: Floats, free: shapely.Geometry, drawn_m: float, colour: Colour, mask: int
) -> Iterator[Element]:
    """Yield a box to the right of each of the ``sides`` (n, 2, 2), which have the free space on their left."""
    inside = shapely.buffer(free, -1e-4)
    shapely.prepare(inside)

    def fits(start: complex, end: complex, thick_m: float) -> bool:
        side = shapely.LineString([(start.real, start.imag), (end.real, end.imag)])
        return not inside.intersects(side.buffer(-thick_m, single_sided=True))

    for number, (start, corner) in enumerate((sides[..., 0] + 1j * sides[..., 1]).tolist(), 1):
        if start == corner:
            continue
        thick_m = next((one for one in THICKNESSES_M if fits(start, corner, one)), THICKNESSES_M[-1])
        step = cmath.rect(thick_m, yaw := cmath.phase(corner - start))
        end = corner + step if fits(start, corner + step, thick_m) else corner  # fills the notch behind a corner
        middle = 0.5 * (start + end - 1j * step)
        own = f"{name}{number}"
        centre = (middle.real, middle.imag)
        size = (abs(end - start), thick_m)
        yield collision(own, pose(*centre, 0.5 * HEIGHT_M, yaw), {"box": {"size": (*size, HEIGHT_M)}}, mask)
        yield visual(own, pose(*centre, 0.5 * drawn_m, yaw), {"box": {"size": (*size, drawn_m)}}, colour)
