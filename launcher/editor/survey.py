"""Derives the floor from a reading and the user's corrections. Metres, map frame."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache
from typing import Final

import shapely
from shapely.geometry.base import BaseGeometry

from launcher.describe.starter.map_origin import describe_origin
from launcher.editor.doubts import open_doubts
from launcher.editor.draft import FloorCorrection, PlanDraft
from launcher.editor.reading import KEPT, PlanReading
from launcher.editor.strokes import shape_of, with_stroke
from planning.environment import Environment
from planning.environment.space_parts import NoSpace, find_part
from protocol.messages import Point

_LEAST_M2: Final = 0.5
"""Least area of a cut-off part of the floor that the page marks. Smaller parts are ignored."""

_LEAST_SEE_THROUGH_M2: Final = 1e-3

_CORRECTED: Final = ", corrected by hand"


@dataclass(frozen=True, eq=False)
class DrawnSpace:
    """Free space after some strokes."""

    free: BaseGeometry
    """All free space, connected or not."""
    unwalled: BaseGeometry | None
    """The free space together with the unexplored space; None if the map has no unexplored space."""
    see_through: BaseGeometry
    """The obstacles that stop wheels but not sight."""
    partitions: BaseGeometry
    """The obstacles that the user has drawn, with the doors that the user has cut into them."""
    shapes: tuple[BaseGeometry, ...] = ()
    """The area that each stroke covers."""


@dataclass(frozen=True, eq=False)
class FloorSurvey:
    """The floor of a draft."""

    floor: Environment
    """The connected part of the free space that holds the base station, or otherwise the largest part. It includes the
    file's rooms and the open doubts."""
    cut_off: tuple[BaseGeometry, ...]
    """The parts of the free space that are cut off from the floor."""
    partitions: BaseGeometry
    """As in :class:`DrawnSpace`."""
    uncorrected: BaseGeometry
    """All free space before the first stroke."""


def draw_space(reading: PlanReading, strokes: tuple[FloorCorrection, ...]) -> DrawnSpace:
    """Apply strokes in their order to all floor of a reading."""
    for done in range(len(strokes) + 1):  # from the start, so that each step finds the previous step in the cache
        space = _drawn(reading, strokes[:done])
    return space


@lru_cache(maxsize=2048)
def _drawn(reading: PlanReading, strokes: tuple[FloorCorrection, ...]) -> DrawnSpace:
    if not strokes:
        if (floor := reading.floor) is None:
            return DrawnSpace(shapely.Polygon(), None, shapely.Polygon(), shapely.Polygon())
        free = shapely.union_all([floor.polygon, *floor.cut_off])
        unwalled = None if floor.unwalled is None else floor.unwalled.polygon.union(free)
        return DrawnSpace(free, unwalled, shapely.union_all([shapely.Polygon(), *floor.see_through]), shapely.Polygon())
    before = _drawn(reading, strokes[:-1])
    stroke = strokes[-1]
    shape = shape_of(stroke, before.free)
    unwalled = None if before.unwalled is None else with_stroke(before.unwalled, stroke, shape)
    see_through = before.see_through
    if stroke.tool != "keep":
        see_through = see_through.union(shape) if stroke.tool == "clear" else see_through.difference(shape)

    partitions = before.partitions
    if stroke.tool not in ("keep", "door"):
        partitions = partitions.difference(shape) if stroke.tool == "erase" else partitions.union(shape)
    free = with_stroke(before.free, stroke, shape)
    return DrawnSpace(free, unwalled, see_through, partitions, (*before.shapes, shape))


def survey_draft(draft: PlanDraft, reading: PlanReading) -> FloorSurvey | None:
    """Return the floor of a draft; None if the draft has no floor."""
    return _survey(reading, draft.strokes, draft.base)


@lru_cache(maxsize=KEPT)
def _survey(reading: PlanReading, strokes: tuple[FloorCorrection, ...], base: Point | None) -> FloorSurvey | None:
    read = reading.floor
    space = draw_space(reading, strokes)
    if read is not None and not strokes and (base is None or read.polygon.covers(shapely.Point(base))):
        floor = read
    else:
        try:
            floor = _part_of(space, base, read)
        except NoSpace:
            return None
        areas = [area for area in shapely.get_parts(space.see_through) if area.area > _LEAST_SEE_THROUGH_M2]
        doubts = open_doubts(read.doubts if read else (), strokes, space.shapes, space.free, floor.polygon)
        floor = floor.with_see_through(areas).with_doubts(doubts)
    inside = floor.polygon.representative_point()
    others = (part for part in shapely.get_parts(space.free) if part.area > _LEAST_M2 and not part.covers(inside))
    return FloorSurvey(floor, tuple(others), space.partitions, _drawn(reading, ()).free)


def _part_of(space: DrawnSpace, base: Point | None, read: Environment | None) -> Environment:
    """Make a map of one part of the space, with the name, source and rooms that were read. Raises NoSpace."""
    if base is None and read is not None and any(other.area > read.area for other in read.cut_off):
        reached = read.polygon.representative_point()  # the reader has taken the part that stairs reach
        base = reached.x, reached.y
    part = find_part(space.free, base)
    unwalled = None
    if space.unwalled is not None:
        inside = shapely.Polygon(part.outer, part.holes).representative_point()
        around = find_part(space.unwalled, (inside.x, inside.y), widen=True)
        unwalled = Environment(around.outer, around.holes)
    if read is None:
        return Environment(part.outer, part.holes, source="drawn by hand")
    source = f"{describe_origin(read).removesuffix(_CORRECTED)}{_CORRECTED}".removeprefix(", ")
    return Environment(part.outer, part.holes, read.name, source=source, unwalled=unwalled).with_rooms(read.rooms)
