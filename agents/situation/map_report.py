"""The map as a message, for pictures: as exact as can be drawn, and short enough to be sent."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final

import numpy as np
import shapely

from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.named_rooms import MOST_ROOMS, Room
from protocol.messages import MapReport, MapRoom, Outline

SIMPLER_M: Final = 0.02
"""Outlines are simplified with this tolerance."""

MOST_CORNERS: Final = 30_000
"""The tolerance is doubled until the outlines have at most this number of corners."""


def describe_map(environment: Environment) -> MapReport:
    """The message of a map.

    Complexity: O(n log n) for n corners, and again each time that the outlines have to be simpler.
    """
    hidden = None if environment.unwalled is None else environment.unwalled.polygon.difference(environment.polygon)
    parts = [part for part in shapely.get_parts(hidden) if isinstance(part, shapely.Polygon)] if hidden else []
    unexplored = [shapely.get_coordinates(part.exterior)[:-1] for part in parts]
    known = [shapely.get_coordinates(ring)[:-1] for part in parts for ring in part.interiors]
    off_m = SIMPLER_M
    while True:
        holes, spaces = _simplify(environment.holes, off_m), _simplify(unexplored, off_m)
        outer, islands = _simplify([environment.outer], off_m), _simplify(known, off_m)
        if sum(map(len, (*outer, *holes, *spaces, *islands))) <= MOST_CORNERS:
            return MapReport(
                name=environment.name[:500],
                outer=outer[0],
                holes=holes,
                unexplored=spaces,
                unexplored_holes=islands,
                rooms=_describe_rooms(environment.rooms),
            )
        off_m *= 2.0


def _describe_rooms(rooms: Sequence[Room]) -> tuple[MapRoom, ...]:
    """The rooms, within a limit of their own: many rooms do not make the walls coarser."""
    off_m = SIMPLER_M
    while True:
        simpler = [(room, ring) for room in rooms[:MOST_ROOMS] for ring in _simplify([room.outline], off_m)]
        if sum(len(ring) for _, ring in simpler) <= MOST_CORNERS // 2:
            return tuple(MapRoom(name=room.name, outline=ring) for room, ring in simpler)
        off_m *= 2.0


def _simplify(rings: Iterable[Floats], off_m: float) -> tuple[Outline, ...]:
    """Open rings with fewer corners; those that are no larger than what they may be off are left out."""
    simpler = []
    for ring in rings:
        polygon = shapely.simplify(shapely.Polygon(ring), off_m)
        corners = np.round(shapely.get_coordinates(polygon)[:-1], 3)
        if len(corners) > 2 and np.ptp(corners, axis=0).max() > off_m:
            simpler.append(tuple((float(x), float(y)) for x, y in corners))
    return tuple(simpler)
