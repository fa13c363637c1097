"""The leader's job that makes the next revision of the map from new observations and orders."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple

import numpy as np
import shapely
from msgspec import structs
from shapely.geometry.base import BaseGeometry

from agents.belief.map_areas import ADDS_FLOOR, STOPS_WHEELS, area_of, corrected_floor, seen_walls, shape_of, shapes_of
from agents.mapping.map_tables import Atlas, MapTables
from agents.mapping.patches import MOST_CORNERS, is_within_limits
from agents.mapping.questions import opened_by_answer, with_questions
from agents.mapping.wall_check import DOUBTED_M
from planning.arrays import Int8s
from planning.environment import Environment
from planning.mapping.found_floor import BLOCK, FloorPiece, block_of, differs, find_floor
from planning.mapping.raster import (
    CELL_M,
    FREE,
    OCCUPIED,
    TILE,
    UNKNOWN,
    Index,
    Tiles,
    edges_of,
    inside,
    near,
    square_of,
    window_around,
)
from planning.mapping.things import is_thin, revise_things
from protocol.messages import MOST_AREAS, MapArea, MapCorrections, MapRevision

AHEAD_S: Final = 0.2
"""Delay after which a doubt takes effect, so that all peers apply the doubt to the same ranges."""

NIBBLE_M: Final = 0.04
"""Found floor may reach this deep into a wall of the plan, from either side, before that wall is doubted."""

SLIGHT_M: Final = 0.25
"""A change is *slight* if no outline of an obstacle shifts by more than this. Thin obstacles may also appear or vanish
in a slight change."""


@dataclass(frozen=True, eq=False)
class MapNews:
    """What the leader has learned since the last revision."""

    seen: Sequence[tuple[Index, Int8s]] = ()
    """Tiles that robots have reported, the oldest first."""
    removed: Collection[MapArea] = ()
    added: Sequence[MapArea] = ()
    opened: shapely.Polygon | None = None
    """The area that an operator has ordered to be open; metres, map frame."""
    keeps_walls: bool = False
    """Whether the plan's walls stay within ``opened``."""
    only_seen: bool = False
    """Whether the order opens only the plan's walls that scanners see through. Everything else in ``opened`` stays."""
    postponed: Collection[Index] = ()
    """The tiles whose changes the last job has postponed."""
    may_postpone: bool = False
    """Whether a slight change is left for a later revision."""


@dataclass(frozen=True, eq=False)
class Revised:
    """The result of :func:`revise`."""

    tiles: Tiles = field(default_factory=dict)
    """All known cells, for the next job."""
    tables: MapTables | None = None
    """The tables of the new revision, ready for planning; None if nothing has changed."""
    refusal: str = ""
    """Why the news cannot enter the map."""
    postponed: Collection[Index] = ()
    """The tiles whose slight changes are not in the map yet."""


def revise(
    atlas: Atlas, before: MapCorrections, revision: MapRevision, tiles: Tiles | None, news: MapNews, now_s: float
) -> Revised:
    """Make the next revision of the map.

    Args:
        atlas: builds the revision's tables.
        before: the revision in force.
        revision: the number of the next revision.
        tiles: the cells that the last job has returned; None if this leader has not made the revision in force.
        news: the observations and orders since the revision in force.
        now_s: the present time.
    """
    known = _add_cells(before.areas, tiles, news.seen)
    areas = [*(area for area in before.areas if area not in news.removed), *news.added]
    plan = atlas.plan.world.free

    if news.opened is not None:
        if news.only_seen:
            opened = [*areas, *opened_by_answer(plan, areas, news.opened)]
        else:
            opened = _open(areas, news.opened, known)
        areas = [area for area in opened if not news.keeps_walls or area.kind != "opened" or area in areas]

    if changed := {*news.postponed, *(index for index, _ in news.seen)}:
        areas = _with_things(plan, _with_floor(plan, areas, known, changed), known, changed)
    areas += _doubts(atlas, [area for area in areas if area not in before.areas], areas, now_s + AHEAD_S)
    areas = with_questions(plan, areas, now_s + AHEAD_S)

    if tuple(areas) == before.areas:
        return Revised(known)
    if news.may_postpone and _is_slight(before.areas, areas):
        return Revised(known, postponed=changed)
    if not is_within_limits(areas):
        return Revised(known, refusal=f"the map would have more than {MOST_AREAS} areas or {MOST_CORNERS} corners")

    tables = atlas.tables(MapCorrections(revision=revision, areas=tuple(areas)))
    try:
        tables.prepare()
        tables.planner.prepare()
    except ValueError as problem:
        return Revised(known, refusal=str(problem))
    return Revised(known, tables)


class FoundThings(NamedTuple):
    """The result of :func:`find_things`."""

    things: list[MapArea]
    tiles: Tiles


def find_things(
    plan: Environment, areas: Sequence[MapArea], tiles: Tiles | None, seen: Sequence[tuple[Index, Int8s]]
) -> FoundThings:
    """Return the obstacles of a map with ``areas``, after adding ``seen``. ``tiles`` is as for :func:`revise`."""
    known = _add_cells(areas, tiles, seen)
    revised = _with_things(plan, [*areas], known, {index for index, _ in seen})
    return FoundThings([area for area in revised if area.kind in ("obstacle", "thin")], known)


def _is_slight(before: Sequence[MapArea], after: Sequence[MapArea]) -> bool:
    def is_matched(area: MapArea) -> bool:
        shape = shape_of(area)
        others = shapes_of(after if area in before else before, {"obstacle"})
        return bool(shapely.union_all([*filter(shape.intersects, others)]).buffer(SLIGHT_M).covers(shape))

    return all(area.kind == "thin" or (area.kind == "obstacle" and is_matched(area)) for area in {*before} ^ {*after})


def _add_cells(
    areas: Sequence[MapArea], tiles: Tiles | None, seen: Sequence[tuple[Index, Int8s]]
) -> dict[Index, Int8s]:
    known = _draw(areas) if tiles is None else dict(tiles)
    for index, cells in seen:
        known[index] = np.where(cells == UNKNOWN, known.get(index, cells), cells)
    return known


def _with_floor(plan: Environment, areas: list[MapArea], tiles: Tiles, changed: Collection[Index]) -> list[MapArea]:
    given = edges_of(plan.polygon)  # floor is found in opened areas too, because only found floor has seen walls
    for block in sorted({block_of(index) for index in changed}):
        square = square_of(block, BLOCK)
        old = [area for area in areas if area.kind == "floor" and square.contains(shape_of(area).envelope.centroid)]
        new = find_floor(block, tiles, given)
        if (old or new) and differs(
            [FloorPiece(shapely.Polygon(area.outline, area.holes), area.walls) for area in old], new
        ):
            found = (structs.replace(area_of("floor", piece.shape), walls=piece.walls) for piece in new)
            areas = [*(area for area in areas if area not in old), *found]
    return areas


def _with_things(
    plan: Environment, areas: list[MapArea], tiles: dict[Index, Int8s], changed: Collection[Index]
) -> list[MapArea]:
    things = [area for area in areas if area.kind in ("obstacle", "thin") and not area.since_s]
    ground = corrected_floor(plan, areas).ground
    rows, new = revise_things([*map(shape_of, things)], ground, tiles, changed)
    gone = {things[row] for row in rows}
    # Far rays do not clear a thin obstacle. So when an obstacle is being removed, its thin remains would stay. These
    # remains are dropped. If they are real, a robot reports them again.
    leaving = shapely.union_all(shapes_of(gone, {"obstacle"}))
    rests = [one for one in new if is_thin(one) and leaving.intersects(one)]
    for rest in rests:
        _forget(rest, tiles)
    found = [area_of("thin" if is_thin(one) else "obstacle", one) for one in new if one not in rests]
    return [
        *(area for area in areas if area not in gone or area in found),
        *(area for area in found if area not in gone),
    ]


def _open(areas: list[MapArea], shape: shapely.Polygon, tiles: dict[Index, Int8s]) -> list[MapArea]:
    """Return the areas without the obstacles in a shape. If the shape holds no obstacle, add it as opened floor.

    Closed areas stay.
    """
    things = (area for area in areas if area.kind in STOPS_WHEELS - {"closed"})
    blocking = [area for area in things if shape_of(area).intersection(shape).area > 0.0]
    for cleared in (shape, *map(shape_of, blocking)):
        _forget(cleared, tiles)
    return [area for area in areas if area not in blocking] if blocking else [*areas, area_of("opened", shape)]


def _forget(shape: BaseGeometry, tiles: dict[Index, Int8s]) -> None:
    for index, window in _windows(shape):
        if index in tiles:
            tiles[index] = np.where(inside(edges_of(shape), *window), np.int8(UNKNOWN), tiles[index])


def _doubts(atlas: Atlas, new: Sequence[MapArea], areas: Sequence[MapArea], since_s: float) -> list[MapArea]:
    """Return doubts around those walls of the plan in which new floor has been found.

    The doubts are wide, so that few are needed. Each new doubt restarts the feasible set.
    """
    added = shapes_of(new, ADDS_FLOOR)
    if not added:
        return []
    possible = atlas.possible(tuple(area for area in areas if area.kind == "doubted")).polygon
    in_walls = shapely.buffer(shapely.difference(shapely.union_all(added), possible), -NIBBLE_M)
    around = shapely.get_parts(shapely.buffer(in_walls, DOUBTED_M, quad_segs=2))
    return [area_of("doubted", part.simplify(0.2), since_s) for part in around if not part.is_empty]


def _draw(areas: Sequence[MapArea]) -> dict[Index, Int8s]:
    """Return cells from which these areas would be made again. A new leader begins with these cells."""
    tiles: dict[Index, Int8s] = {}
    for area in sorted((area for area in areas if not area.since_s), key=lambda area: area.kind != "floor"):
        edges = edges_of(shape_of(area))
        for index, window in _windows(shape_of(area)) if area.kind in ("floor", "obstacle", "thin") else ():
            cells = tiles.setdefault(index, np.zeros((TILE, TILE), dtype=np.int8))
            within = inside(edges, *window)
            if area.kind == "floor":
                cells[within] = FREE
                cells[near(seen_walls(area), CELL_M, *window) & (cells != FREE)] = OCCUPIED
            else:
                cells[within] = UNKNOWN
                cells[within & near(edges, 1.5 * CELL_M, *window)] = OCCUPIED
    return tiles


def _windows(shape: BaseGeometry) -> Iterator[tuple[Index, tuple[Index, Index]]]:
    """The tiles around a shape, each with the corner and size of its cells."""
    if shape.is_empty:
        return
    (i, j), (columns, rows) = window_around(shape, CELL_M)
    for column in range(i // TILE, (i + columns) // TILE + 1):
        for row in range(j // TILE, (j + rows) // TILE + 1):
            yield (column, row), ((TILE * column, TILE * row), (TILE, TILE))
