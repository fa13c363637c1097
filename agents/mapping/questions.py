"""Where scanners see through the plan's walls, the team asks an operator whether robots may drive there.

A scanner cannot distinguish a door that the plan lacks from glass or a stairwell. Each question is an area of the kind
``seen_through``. Such an area is only a mark. Robots are kept out of the floor there by
:attr:`~planning.world.corrected_floor.CorrectedFloor.drivable`.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from agents.belief.map_areas import area_of, corrected_floor, shape_of, shapes_of
from agents.mapping.wall_check import DOUBTED_M
from planning.environment import Environment
from protocol.messages import MapArea

ROOM_M: Final = 0.15
"""A question is raised only if some of the seen-through floor is this far from all remaining walls. Otherwise the wall
is only displaced a little."""

LEAST_M: Final = 0.5
"""Least size of an area that raises a question. A smaller area cannot be a door. It is a chair that the plan shows, or
the tip of a wall."""

RIM_M: Final = 0.05
"""Distance by which a question overlaps the surrounding floor, so that rounding leaves no seam. The area that an answer
opens has the same overlap."""

MOST_CORNERS: Final = 64
"""Greatest number of corners of a question, because its outline becomes the area of an order."""


def with_questions(plan: Environment, areas: Sequence[MapArea], since_s: float) -> list[MapArea]:
    """Return a revision's areas, with one question for each connected area that is seen through and not closed.

    A question's time is the time at which its area was first doubted or asked about. For a new area, it is the mission
    time ``since_s``. Doubts never leave the map. So the time stays the same if the shape changes, if a door shuts for a
    while, or if the leader changes.
    """
    asked = [area for area in areas if area.kind == "seen_through"]
    earlier = [area for area in areas if area.kind in ("seen_through", "doubted")]
    undecided, ground = _undecided(plan, areas)
    questions = []
    if not undecided.is_empty:
        roomy = shapely.buffer(ground, -ROOM_M, quad_segs=2)
        for part in shapely.get_parts(undecided):
            if part.intersects(roomy) and 2.0 * shapely.minimum_bounding_radius(part) >= LEAST_M:
                times_s = (area.since_s for area in earlier if shape_of(area).intersects(part))
                questions.append(area_of("seen_through", _around(part), min(times_s, default=since_s)))
    kept = [area for area in areas if area.kind != "seen_through" or area in questions]
    return [*kept, *(area for area in questions if area not in asked)]


def first_doubts(doubted: Sequence[MapArea]) -> list[MapArea]:
    """Return the doubted areas, without those that only extend an earlier doubt along its wall."""
    shapes = [*map(shape_of, doubted)]
    cores = [shape.buffer(LEAST_M - DOUBTED_M) for shape in shapes]
    pairs = shapely.STRtree(shapes).query(np.array(cores, dtype=np.object_), "intersects").T.tolist()
    later = {row for row, other in pairs if doubted[other].since_s < doubted[row].since_s}
    return [area for row, area in enumerate(doubted) if row not in later]


def opened_by_answer(plan: Environment, areas: Sequence[MapArea], shape: shapely.Polygon) -> list[MapArea]:
    """Return the areas that open the seen-through floor within a shape (metres, map frame). Other walls stay."""
    undecided, ground = _undecided(plan, areas)
    widened = shapely.buffer(undecided, RIM_M, join_style="mitre", mitre_limit=1.5)
    parts = shapely.get_parts(shapely.intersection(shapely.intersection(widened, shape), ground))
    return [area_of("opened", part) for part in parts if part.area > RIM_M**2]


def _undecided(plan: Environment, areas: Sequence[MapArea]) -> tuple[BaseGeometry, BaseGeometry]:
    """Return the seen-through floor and the ground, each without the areas that operators have closed."""
    floor = corrected_floor(plan, areas)
    closed = shapes_of(areas, {"closed"})
    if not closed or floor.seen_through.is_empty:
        return floor.seen_through, floor.ground
    shut = shapely.union_all(closed)
    return shapely.difference(floor.seen_through, shut), shapely.difference(floor.ground, shut)


def _around(part: BaseGeometry) -> shapely.Polygon:
    """A polygon without holes, and with few corners, that covers a connected shape."""
    off_m = 0.5 * RIM_M
    while True:
        widened = shapely.buffer(part, RIM_M + off_m, join_style="mitre", mitre_limit=1.5)
        outline = shapely.simplify(shapely.Polygon(widened.exterior), off_m)
        if len(outline.exterior.coords) <= MOST_CORNERS + 1:
            return outline
        off_m *= 2.0
