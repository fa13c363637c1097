"""Chooses which further parts of a level become storeys.

A storey is one connected floor. A *wing* is another part of the same level, such as a tower, a flat or a platform,
which has stairs or a lift of its own. It becomes a storey at the same elevation.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

import shapely

from planning.building_limits import MOST_STOREYS, WIDEST_M
from planning.map_files.storeys.shown_joints import Reach

ROOMY_M2: Final = 20.0
"""Least area of a part of a level that counts as roomy. A smaller part that stairs lead to may be only a shut
stairwell."""


class FloorPart(NamedTuple):
    """A connected part of the floor of a level; metres, building's frame."""

    level: str
    shape: shapely.Polygon


def choose_wings(
    storeys: Sequence[FloorPart], others: Sequence[FloorPart], joints: Sequence[Reach]
) -> Iterator[FloorPart]:
    """Yield the other parts that become storeys, up to the number of storeys that a building may have.

    A *joint* is a stairway or a lift. Parts to which a joint leads from a storey come first, the largest first. Then
    come flats and houses that nothing joins to the rest. A small part counts only if it lies on the way to a roomy part
    (:data:`ROOMY_M2`).
    """
    groups = [{*_find_parts(joint, storeys, others)} for joint in joints]
    roomy = {it for it in others if it.shape.area >= ROOMY_M2}
    taken = [*storeys]

    def find_neighbours(part: FloorPart) -> set[FloorPart]:
        return {it for group in groups if part in group for it in group if it != part}

    def leads_on(part: FloorPart) -> bool:
        passed = {part}
        ahead = [part]
        for it in ahead:
            ahead += (onward := find_neighbours(it).difference(passed, taken))
            passed |= onward
        return not roomy.isdisjoint(passed) or len(find_neighbours(part).intersection(taken)) > 1

    waiting = sorted((it for it in others if any(it in group for group in groups)), key=lambda it: -it.shape.area)
    while len(taken) < MOST_STOREYS:
        shapes = [it.shape for it in taken]
        waiting = [it for it in waiting if it not in taken and measure_width([*shapes, it.shape]) <= WIDEST_M]
        reached = [it for it in waiting if not find_neighbours(it).isdisjoint(taken) and leads_on(it)]
        apart = (it for it in waiting if it in roomy and not find_neighbours(it).isdisjoint(roomy))
        if (wing := next(iter(reached or apart), None)) is None:
            return
        taken.append(wing)
        yield wing


def measure_width(shapes: Sequence[shapely.Geometry]) -> float:
    """How far some shapes reach along x; metres."""
    west, _, east, _ = shapely.total_bounds(shapes).tolist()
    return float(east - west)


def _find_parts(joint: Reach, storeys: Sequence[FloorPart], others: Sequence[FloorPart]) -> Iterator[FloorPart]:
    """Yield for each level the part that a joint leads to: the storey if possible, or else the largest part."""
    for level, reach in joint.items():
        met = ([it for it in parts if it.level == level and it.shape.intersects(reach)] for parts in (storeys, others))
        if parts := next(met) or next(met):
            yield max(parts, key=lambda it: it.shape.area)
