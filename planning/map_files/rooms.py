"""Joins the rooms of a file, each of which is one polygon, into one floor.

Openings are lines, points or small polygons. They are in the same file as the rooms or, in archives of IMDF, in
``opening.geojson``. If there are no openings, the reader looks at where the polygons touch. If most contacts are no
longer than a door is wide, the gaps between the polygons are the walls, and every contact is open. If rooms share whole
sides, these sides are walls. Polygons that lie within another polygon, such as the shops within the outline of a mall,
are obstacles on the floor of the outer polygon. Polygons that overlap in part are one space.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from functools import reduce
from typing import Final, TypeAlias

import numpy as np
import scipy
import shapely
from numpy.typing import NDArray
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools, Floats
from planning.environment.polygon_validation import InvalidEnvironment, read_simple_rings
from planning.environment.space_parts import NoSpace, find_part
from planning.map_files.choices import Choices
from planning.map_files.feature_roles import FeatureRole
from planning.map_files.floor_polygon import FloorPolygon
from planning.map_files.geojson import FloorFeature
from planning.map_files.storeys.level_choice import ask_for_level
from planning.map_files.wall_lines import close_gaps, thicken, widen

Shapes: TypeAlias = NDArray[np.object_]

WALL_THICKNESS_M: Final = 0.1
"""Thickness of the wall between two rooms that have a side in common."""
WIDEST_DOOR_M: Final = 2.5
DOOR_M: Final = 0.9
"""Default width of a door that is given as a point."""
ADD_DOORS: Final = 'add the doors as lines, points or polygons with the property "type": "door"'
"""The remedy for rooms that are not connected."""

_COVERED: Final = "obstacles cover all its floor: draw the floor as a polygon"

_AROUND_ROOMS: Final = (FeatureRole.OUTLINE, FeatureRole.OTHER, FeatureRole.OUTDOORS)

_UNITS: Final = ("unit", "corridor")
"""The feature types that are floor. IMDF has only ``unit``, but other files borrow its words."""

_THICKEST_WALL_M: Final = 0.6
"""Greatest thickness of a wall through which an opening leads."""
_TOUCHING_M: Final = 0.01
_OPEN_SIDES: Final = 0.25
"""Greatest share of the contacts that may be longer than a door, if the gaps between polygons are to count as the
walls. Such long contacts come from halls that are drawn in two parts."""
_CONTAINED_SHARE: Final = 0.9
"""Least share of a polygon that a larger one must cover to contain it."""
_LEAST_OVERLAP_M: Final = 0.3
"""A narrower overlap of two polygons may be their common wall, drawn as a part of both."""
_LEAST_LEFT: Final = 0.03
"""If the polygons within an outline leave less than this share of the outline free, they are taken to be its rooms."""


@dataclass(frozen=True, slots=True)
class LevelDrawing:
    """The polygons, doors and walls that a file draws on one level, in metres."""

    polygons: Sequence[tuple[FeatureRole, FloorPolygon]]
    openings: Sequence[Floats] = ()
    """The openings that are drawn as lines, each (n, 2)."""
    doors: Sequence[tuple[Floats, float | None]] = ()
    """The doors that are drawn as points (2,), each with its width if that is known."""
    walls: Sequence[Floats] = ()
    """The walls that are drawn as lines, each (n, 2)."""
    other_lines: int = 0
    """Number of lines of unknown meaning."""


def list_levels(features: Sequence[FloorFeature], names: dict[str, str]) -> dict[str, str]:
    """Map the name of each level that has floor to the level's id. ``names`` gives the names by id."""
    floors = [it for it in _for_floors(features) if it.polygons and it.role is not FeatureRole.SOLID]
    ids = dict.fromkeys(id_ for it in floors for id_ in it.levels)
    called = Counter(names.get(id_, id_) for id_ in ids)
    # Levels of two buildings may have one name.
    return {id_ if called[names.get(id_, id_)] > 1 else names.get(id_, id_): id_ for id_ in ids}


def choose_level(
    choices: Choices, features: Sequence[FloorFeature], names: dict[str, str], level: str | None
) -> list[FloorFeature]:
    """Return the features of one level that matter for its floor. A feature without a level lies on every level.

    Args:
        choices: the user's choices, which name the file in error messages.
        features: the features of the file.
        names: the names of the levels, by the id that features refer to.
        level: the name or id of the wanted level; None: the only level.

    Raises:
        UnreadableMap: the level is unknown, or the file has several levels and none is named.
    """
    present = list_levels(features, names)
    if level is None and len(present) < 2:
        wanted = next(iter(present.values()), None)
    elif level in present or level in present.values():
        wanted = present.get(str(level), level)
    else:
        fault = "it has several levels" if level is None else f"it has no level '{level}'"
        raise ask_for_level(choices, fault, sorted(present))

    chosen = [it for it in _for_floors(features) if wanted is None or not it.levels or wanted in it.levels]
    # If a level has its own corridor, drop the corridors without a level, because they would cover it.
    has_own = any(it.kind == "corridor" and it.levels for it in chosen)
    return [it for it in chosen if it.levels or not (has_own and it.kind == "corridor")]


def _for_floors(features: Sequence[FloorFeature]) -> Sequence[FloorFeature]:
    if any(it.kind == "unit" and it.polygons for it in features):
        return [it for it in features if it.kind in _UNITS or it.role in (FeatureRole.OPENING, FeatureRole.SOLID)]
    if any(it.role in (FeatureRole.ROOM, FeatureRole.AREA) and it.polygons for it in features):
        has_levels = any(it.levels and it.polygons for it in features)
        return [it for it in features if it.role not in _AROUND_ROOMS and not (has_levels and _is_site(it))]
    return features


def _is_site(feature: FloorFeature) -> bool:
    """Whether an area has neither a level nor an indoor tag, as the outline of a whole mall or school has."""
    return feature.role is FeatureRole.FLOOR and bool(feature.polygons) and not feature.levels


def count_outdoors(features: Sequence[FloorFeature]) -> int:
    """Return the number of outdoor areas that are not floor because the file has rooms."""
    before, after = (
        sum((it.role is FeatureRole.OUTDOORS and bool(it.polygons)) or _is_site(it) for it in these)
        for these in (features, _for_floors(features))
    )
    return before - after


def find_openings(drawing: LevelDrawing) -> list[Floats]:
    """Return all doors of a level as lines (n, 2), metres, including the doors of areas that are not floor."""
    shapes = np.array([shape_of(polygon) for _, polygon in drawing.polygons], dtype=np.object_)
    is_door = _are_doors(np.array([role for role, _ in drawing.polygons], dtype=np.object_), shapes)
    is_door &= not is_door.all()
    return [
        *drawing.openings,
        *_along_walls(drawing.doors, shapes[~is_door], drawing.walls),
        *_thresholds(shapes[is_door], shapes[~is_door], drawing.walls),
    ]


def _are_doors(roles: NDArray[np.object_], shapes: Shapes) -> Bools:
    return np.asarray(
        (roles == FeatureRole.OPENING) & (shapely.area(shapes) < WIDEST_DOOR_M**2) & ~shapely.is_empty(shapes)
    )


@np.errstate(invalid="ignore")  # shapely's buffer may warn although its result is right
def make_floor(
    drawing: LevelDrawing, containing: Floats | None, choices: Choices
) -> tuple[FloorPolygon | None, list[FloorPolygon], list[str]]:
    """The floor that the polygons of a level make together.

    Args:
        drawing: the level's drawing, with at least one polygon.
        containing: (2,) metres: take the part with this point, else the largest.
        choices: its key ``inner`` says how to treat polygons within another polygon: as ``obstacles``, ``rooms``, or
            ``floor``.

    Returns:
        Three values. The first is the floor, or None if the polygons cannot be joined and each is a map of its own.
        The second lists the polygons that are floor. The third has lines of text about what was left out.

    Raises:
        InvalidEnvironment: a ring of the largest polygon is not simple.
        UnreadableMap: little of the floor is connected.

    Complexity: O(n log n) for n corners, as rooms touch few others.
    """
    roles = np.array([role for role, _ in drawing.polygons], dtype=np.object_)
    polygons = [polygon for _, polygon in drawing.polygons]
    shapes = np.array([shape_of(polygon) for polygon in polygons], dtype=np.object_)
    is_solid = roles == FeatureRole.SOLID
    is_solid &= not is_solid.all()  # in a file that has nothing else, these polygons are the floor
    is_door = _are_doors(roles, shapes)
    is_door &= not (is_door | is_solid).all()
    is_floor = ~is_solid & ~is_door
    said = []
    if no_floor := int(is_solid.sum()) + len(drawing.walls):
        noun = "features" if no_floor > 1 else "feature"
        said.append(f"not counted as floor: {no_floor} {noun} such as walls, columns, stairs and lifts")

    openings = [*drawing.openings, *_along_walls(drawing.doors, shapes[is_floor], drawing.walls)]
    openings += _thresholds(shapes[is_door], shapes[~is_door], drawing.walls)
    is_tagged = bool(((roles == FeatureRole.ROOM) | (roles == FeatureRole.AREA)).any())
    is_reshaped = False
    if not is_tagged:
        is_reshaped = _sort_inner(shapes, is_floor, is_solid, bool(openings), choices, said)
    _leave_out_faulty(polygons, shapes, is_floor, said)
    floors = [polygon for polygon, chosen in zip(polygons, is_floor, strict=True) if chosen]
    is_floor &= ~shapely.is_empty(shapes)
    is_floor[is_floor] &= ~_are_pillars(shapes[is_floor])
    walls = thicken(drawing.walls, WALL_THICKNESS_M / 2)
    if not is_floor.any():
        raise InvalidEnvironment(_COVERED)
    if not is_tagged and not openings:
        is_reshaped |= _merge_overlapping(shapes, is_floor, said)

    space: shapely.Geometry | None
    apart: tuple[shapely.Polygon, ...] = ()
    if is_tagged:
        space, how = _join_tagged(shapes[is_floor], roles[is_floor] == FeatureRole.ROOM, walls, openings)
    else:
        space, how = _join(shapes[is_floor], walls, openings)
    if space is None or (containing is not None and not shapely.intersects_xy(space, *containing)):
        if not is_reshaped and not no_floor:
            return None, floors, said
        if space is None:
            space, how = _choose_room(shapes[is_floor], containing, choices)
            solid = shapely.union_all([walls, *shapes[is_solid]])
            apart = set_apart([it.difference(solid) for it in shapes[is_floor] if it is not space], space)
            space = shapely.difference(space, walls)

    space = shapely.difference(space, shapely.union_all(shapes[is_solid]))
    if openings and is_solid.any():  # a wall may be drawn through its doors
        space = _open_doors(space, len(shapes), openings)[0]
    try:
        part = find_part(space, containing)
    except NoSpace:
        raise InvalidEnvironment(_COVERED) from None

    area_m2 = shapely.Polygon(part.outer, part.holes).area
    choices.question_part(area_m2, area_m2 / part.share, containing, ADD_DOORS)
    if part.share < 0.995:
        how = [*how, f"{part.share:.0%} of the floor, the rest is not connected to it"]
    assumptions = ("; ".join(how),) if how else ()
    floor = FloorPolygon("", part.outer, part.holes, assumptions=assumptions, cut_off=(*part.rest, *apart))
    return floor, floors, said


def set_apart(others: Sequence[BaseGeometry], chosen: shapely.Geometry) -> tuple[shapely.Polygon, ...]:
    """Return some polygons shrunk so that walls remain between them, and between them and the chosen polygon."""
    inner = shapely.buffer(others, -WALL_THICKNESS_M / 2, join_style="mitre")
    parts = shapely.get_parts(
        shapely.union_all(inner).difference(shapely.buffer(chosen, WALL_THICKNESS_M / 2, join_style="mitre"))
    )
    return tuple(part for part in parts if part.area > 0.0)


def shape_of(polygon: FloorPolygon) -> BaseGeometry:
    """Return the area that a polygon covers, even if its rings cross."""
    shape = shapely.Polygon(np.asarray(polygon.outer), [np.asarray(hole) for hole in polygon.holes])
    return shape if shape.is_valid else shapely.make_valid(shape, method="structure", keep_collapsed=False)


def _leave_out_faulty(polygons: Sequence[FloorPolygon], shapes: Shapes, is_floor: Bools, said: list[str]) -> None:
    """Clear ``is_floor`` for polygons whose rings cross, and report them. Raise if the largest polygon is faulty."""
    largest = np.argmax(np.where(is_floor, shapely.area(shapes), -1.0))
    faults = []
    for index in np.flatnonzero(is_floor).tolist():
        try:
            read_simple_rings((polygons[index].outer, *polygons[index].holes))
        except InvalidEnvironment as fault:
            if _only_touches(polygons[index]):
                continue
            if index == largest:
                raise
            is_floor[index] = False
            faults.append(f"left out: the polygon '{polygons[index].name}', as this one is faulty: {fault}")
    if faults:
        more = f"; and {len(faults) - 1} more" if faults[1:] else ""
        said.append(faults[0] + more)


def _only_touches(polygon: FloorPolygon) -> bool:
    """Return whether a polygon's rings meet without crossing, so that its area is unambiguous."""
    drawn = shapely.Polygon(np.asarray(polygon.outer), [np.asarray(hole) for hole in polygon.holes])
    return abs(drawn.area - shape_of(polygon).area) < 1e-3 * drawn.area


def _sort_inner(
    shapes: Shapes, is_floor: Bools, is_solid: Bools, has_doors: bool, choices: Choices, said: list[str]
) -> bool:
    """Classify the polygons within another one. Changes the arrays, and returns whether any outline was cut."""
    chosen = choices.word("inner", "obstacles", "rooms", "floor")
    inner, outer = shapely.STRtree(shapes).query(shapes, predicate="intersects")
    areas_m2 = shapely.area(shapes)
    may_hold = is_floor[inner] & is_floor[outer] & (areas_m2[inner] < 0.999 * areas_m2[outer])  # not a copy
    inner = inner[may_hold]
    outer = outer[may_hold]
    holds = shapely.area(shapely.intersection(shapes[inner], shapes[outer])) >= _CONTAINED_SHARE * areas_m2[inner]

    is_cut = False
    counts = Counter[str]()
    for outline in sorted(set(outer[holds].tolist()), key=lambda index: -areas_m2[index]):
        within = inner[holds & (outer == outline)]
        within = within[is_floor[within]]
        if not is_floor[outline] or not len(within):
            continue

        # If rooms are drawn up to the faces of their walls, the narrow space between the rooms is wall. Remove it.
        left = shapely.difference(shapes[outline], shapely.union_all(shapes[within]))
        left = shapely.intersection(left, widen(widen(left, -_THICKEST_WALL_M / 2), _THICKEST_WALL_M / 2))
        left = shapely.union_all([it for it in shapely.get_parts(left) if it.area > 0.0])
        is_full = left.area < _LEAST_LEFT * areas_m2[outline]

        # A shop may fill a wing of a mall. So once a larger outline has obstacles, inner polygons stay obstacles.
        kind = chosen or ("rooms" if (is_full or has_doors) and "obstacles" not in counts else "obstacles")
        counts[kind] += len(within)
        if kind == "floor":
            is_floor[within] = False
        elif kind == "rooms" and (is_full or not has_doors):
            is_floor[outline] = False
        else:
            shapes[outline] = left
            is_cut = True
            is_floor[within] = kind == "rooms"
            is_solid[within] = kind == "obstacles"

    for kind, count in counts.items():
        others = " or ".join(choices.spell(inner=word) for word in ("obstacles", "rooms", "floor") if word != kind)
        noun = "polygons" if count > 1 else "polygon"
        said.append(f"taken for {kind}: {count} {noun} within another one; otherwise write {others}")
    return is_cut


def _merge_overlapping(shapes: Shapes, is_floor: Bools, said: list[str]) -> bool:
    """Make one polygon of those that overlap in part. Changes the arrays, and returns whether any were merged."""
    first, second = shapely.STRtree(shapes).query(shapes, predicate="overlaps")
    are_floor = is_floor[first] & is_floor[second] & (first < second)
    first = first[are_floor]
    second = second[are_floor]
    overlaps = shapely.intersection(shapes[first], shapes[second])
    is_wide = ~shapely.is_empty(shapely.buffer(overlaps, -_LEAST_OVERLAP_M / 2))
    if not is_wide.any():
        return False

    groups = scipy.cluster.hierarchy.DisjointSet(np.concatenate([first[is_wide], second[is_wide]]).tolist())
    for pair in zip(first[is_wide].tolist(), second[is_wide].tolist(), strict=True):
        groups.merge(*pair)
    for kept, *others in map(sorted, groups.subsets()):
        shapes[kept] = shapely.union_all(shapes[[kept, *others]])
        is_floor[others] = False
    said.append(f"{len(groups)} polygons overlap, and were joined there")
    return True


def _are_pillars(shapes: Shapes) -> Bools:
    """Which polygons fill a hole of another."""
    filled = [shapely.Polygon(it.exterior) if isinstance(it, shapely.Polygon) else it for it in shapes]
    inner, around = shapely.STRtree(filled).query(shapes, predicate="covered_by")
    common_m2 = shapely.area(shapely.intersection(shapes[inner], shapes[around]))
    fills = (inner != around) & (common_m2 < 0.5 * shapely.area(shapes[inner]))
    return np.isin(np.arange(len(shapes)), inner[fills])


def _along_walls(doors: Sequence[tuple[Floats, float | None]], shapes: Shapes, walls: Sequence[Floats]) -> list[Floats]:
    """Turn doors that are points into lines (2, 2) along the nearest wall. Doors far from any wall are left out."""
    if not doors:
        return []
    rings = [*map(shapely.get_coordinates, shapely.get_rings(shapely.get_parts(shapes))), *walls]
    sides = np.concatenate([np.stack([ring[:-1], ring[1:]], axis=1) for ring in rings])
    sides = sides[(sides[:, 0] != sides[:, 1]).any(axis=1)]
    found, nearest = shapely.STRtree(np.asarray(shapely.linestrings(sides))).query_nearest(
        shapely.points([point for point, _ in doors]), max_distance=_THICKEST_WALL_M / 2, all_matches=False
    )
    lines = []
    for door, (first, last) in zip(found, sides[nearest], strict=True):
        point, width_m = doors[door]
        half = (last - first) * (width_m or DOOR_M) / 2 / np.hypot(*(last - first))
        lines.append(np.array([point - half, point + half]))
    return lines


def _thresholds(doors: Shapes, shapes: Shapes, walls: Sequence[Floats]) -> list[Floats]:
    """Turn doors that are polygons into lines (2, 2).

    The line is the long side of the door's bounding box that is nearest to the walls. This works whether the polygon
    shows the doorway, the leaf, or the leaf's swing.
    """
    outlines = shapely.STRtree([*shapely.boundary(shapes), *map(shapely.LineString, walls)])
    lines = []
    for box in shapely.oriented_envelope(doors):
        corners = shapely.get_coordinates(box)
        sides = np.stack([corners[:-1], corners[1:]], axis=1)
        lengths_m = np.linalg.norm(sides[:, 1] - sides[:, 0], axis=1)
        sides = sides[lengths_m > 0.7 * lengths_m.max()]
        _, apart_m = outlines.query_nearest(
            shapely.points(sides.reshape(-1, 2)), return_distance=True, all_matches=False
        )
        lines.append(sides[apart_m.reshape(-1, 2).sum(axis=1).argmin()])
    return lines


def _join(
    shapes: Shapes, walls: shapely.Geometry, openings: Sequence[Floats]
) -> tuple[shapely.Geometry | None, list[str]]:
    """Join polygons that do not state whether they have walls. The length of their contacts decides that.

    The returned space is None if the polygons cannot be joined.
    """
    first, second = shapely.STRtree(shapes).query(shapes, predicate="dwithin", distance=_TOUCHING_M)
    first, second = first[first < second], second[first < second]
    contacts = shapely.length(
        shapely.intersection(shapely.boundary(shapes[first]), shapely.buffer(shapes[second], _TOUCHING_M))
    )
    if openings:
        has_common_walls = contacts.max(initial=0.0) > WIDEST_DOOR_M
        rooms = shapely.buffer(shapes, -WALL_THICKNESS_M / 2, join_style="mitre") if has_common_walls else shapes
        return _open_doors(shapely.difference(shapely.union_all(rooms), walls), len(shapes), openings)
    if len(contacts) and np.mean(contacts > WIDEST_DOOR_M + 4 * _TOUCHING_M) <= _OPEN_SIDES:
        return shapely.difference(_merge(shapes), walls), [f"{len(shapes)} polygons, joined where they touch"]
    return None, []


def _join_tagged(
    shapes: Shapes, is_room: Bools, walls: shapely.Geometry, openings: Sequence[Floats]
) -> tuple[shapely.Geometry, list[str]]:
    """Join polygons as OpenStreetMap has them: rooms have walls, corridors and areas have none."""
    around = shapely.buffer(shapely.boundary(shapes[is_room]), WALL_THICKNESS_M / 2, join_style="mitre")
    space = _without_walls(shapes, np.array([walls, *around], dtype=np.object_))
    if openings:
        return _open_doors(space, len(shapes), openings)
    return space, [f"{len(shapes)} polygons; corridors and areas are joined where they touch, rooms have no doors"]


def _without_walls(shapes: Shapes, walls: Shapes) -> shapely.Geometry:
    """Return the union of some polygons without some walls.

    Two neighbouring rooms draw their common wall twice, with different rounding. GEOS then sometimes loses a whole
    room. This function puts such a room back.
    """
    space = shapely.difference(_merge(shapes), shapely.union_all(walls))
    near = shapely.STRtree(walls)
    points = shapely.point_on_surface(shapes)
    for index in np.flatnonzero(~shapely.intersects(space, points)):
        if not len(near.query(points[index], "intersects")):
            own = walls[near.query(shapes[index], "intersects")]
            space = shapely.union(space, reduce(shapely.difference, own, shapes[index]))
    return space


def _merge(shapes: Shapes) -> shapely.Geometry:
    """The union of polygons, without the cracks that rounded coordinates leave between them."""
    grown = shapely.union_all(shapely.buffer(shapes, _TOUCHING_M / 2, join_style="mitre"))
    return shapely.buffer(grown, -_TOUCHING_M / 2, join_style="mitre")


def _open_doors(space: shapely.Geometry, rooms: int, openings: Sequence[Floats]) -> tuple[shapely.Geometry, list[str]]:
    """Return the space with doorways added. An opening with floor on only one side, as at stairs, adds no doorway."""
    lines = [shapely.LineString(line) for line in openings]
    doors = shapely.union_all(shapely.buffer(lines, _THICKEST_WALL_M / 2, cap_style="flat"))
    doorways = shapely.get_parts(shapely.intersection(doors, close_gaps(space, _THICKEST_WALL_M / 2)))

    room_noun = "rooms" if rooms > 1 else "room"
    opening_noun = "openings" if len(openings) > 1 else "opening"
    said = f"{rooms} {room_noun}, joined through {len(openings)} {opening_noun}"
    return shapely.union_all([space, *doorways[shapely.area(doorways) > 0.0]]), [said]


def _choose_room(shapes: Shapes, containing: Floats | None, choices: Choices) -> tuple[shapely.Geometry, list[str]]:
    """Choose among polygons that are apart: the one that holds a point, or else the largest."""
    holds = np.zeros(len(shapes), dtype=np.bool_) if containing is None else shapely.intersects_xy(shapes, *containing)
    areas_m2 = shapely.area(shapes)
    chosen = np.lexsort((areas_m2, holds))[-1]
    choices.question_part(areas_m2[chosen], areas_m2.sum(), containing, ADD_DOORS)
    return shapes[chosen], [f"1 of {len(shapes)} polygons; nothing joins the others to it"] if len(shapes) > 1 else []
