"""Reads several levels of GeoJSON as a building: venues in IMDF, OpenStreetMap's indoor tags, and files like them.

The floor of each storey is the floor of its level, plus the landings and doorways of the stairs and lifts that fit.
"""

from __future__ import annotations

import copy
import re
import reprlib
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

import shapely

from planning.arrays import Floats
from planning.building_limits import STOREY_HEIGHT_M
from planning.environment.environment import Environment
from planning.environment.polygon_validation import InvalidEnvironment
from planning.map_files.choices import Choices
from planning.map_files.feature_roles import Climb, FeatureRole
from planning.map_files.floor_polygon import FloorPolygon
from planning.map_files.geojson import FloorFeature
from planning.map_files.level_spellings import read_level_number
from planning.map_files.polygon_file import FeatureFile
from planning.map_files.reference_systems import Conversion
from planning.map_files.rooms import WALL_THICKNESS_M, LevelDrawing, choose_level, find_openings, list_levels, shape_of
from planning.map_files.storeys.level_choice import choose_levels, ground_first, is_all
from planning.map_files.storeys.levels import Level, join_levels
from planning.map_files.storeys.mapped_ways import MappedWay, MappedWays
from planning.map_files.storeys.shafts import CLOSED_KINDS, Shaft, find_cabins, find_shaft, open_towards
from planning.map_files.storeys.shown_joints import Cabin
from planning.map_files.storeys.stairwells import find_stairways
from planning.map_files.text_file import UnreadableMap

_GROUND: Final = re.compile(r"(g|gf|eg|rdc|ground|ground floor|erdgeschoss)", re.IGNORECASE)
_NUMBERED: Final = re.compile(r"((?:b|ug|basement) ?|(?:l|f|og|level|floor|storey)?[ _]?)(-?\d{1,3}(?:\.\d+)?)f?", re.I)

_LARGEST_CABIN_M2: Final = 15.0
"""Greatest area of a lift's cabin. A larger room around the point of a lift is its lobby."""


def read_levels(
    file: FeatureFile,
    choices: Choices,
    containing: Floats | None,
    bound: Callable[[FloorPolygon, Floats | None], Environment],
) -> Environment | None:
    """Read the building of the chosen levels; None if the choice is the name of one level, or the file has no levels.

    Args:
        file: the file's features.
        choices: the user's choices; ``height`` is the distance between two levels.
        containing: (2,) metres, in the plane, or None.
        bound: turns the rings of one level into its map. If a point is given, the part that holds it is kept.

    Raises:
        UnreadableMap: a level is unknown or unreadable, or the levels are too many or in no known order.
    """
    ids = list_levels(file.features, file.level_names)
    if not ids or choices.name in ids or choices.name in ids.values():
        return None

    numbers = _number_levels(file, ids)
    called = {id_: name for name, id_ in ids.items()}
    choices = copy.copy(choices)
    choices.name = ",".join(it if it in ids else called.get(it.strip(), it) for it in str(choices.name).split(","))
    names = choose_levels(choices, ground_first(numbers) if len(numbers) == len(ids) else sorted(ids))
    height_m = choices.number("height", "the metres from one level to the next")
    if not numbers.keys() >= set(names):
        if len(names) > 1 and is_all(choices):
            raise UnreadableMap(
                f"{choices.path}: the names of its levels do not tell their order: list them from the lowest up, as "
                f"in {choices.path.name}#{','.join(names)}"
            )
        numbers = {name: float(number) for number, name in enumerate(names)}
    elevations_m = {name: round(number * (height_m or STOREY_HEIGHT_M), 3) for name, number in numbers.items()}

    conversion = file.find_conversion(file.features)
    lenient = copy.copy(choices)
    lenient.accepts_part = True
    features = {name: choose_level(choices, file.features, file.level_names, ids[name]) for name in names}
    drawings = {name: file.draw(features[name], conversion) for name in names}

    def read(name: str, inside: Floats | None) -> Environment:
        try:
            floor = file.make_floor(features[name], drawings[name], inside, lenient if len(names) > 1 else choices)
            return bound(replace(floor, name=f"{choices.path.stem} {name}"), inside)
        except InvalidEnvironment as error:
            fault = str(error).removeprefix(f"{file.path}: ").removeprefix(f"{choices.path}: ")
            raise UnreadableMap(f"{choices.path}: level {name}: {fault}, or name only other levels") from None

    if len(names) == 1:
        return read(names[0], containing)

    levels = [Level(name, elevations_m[name], partial(read, name)) for name in names]
    spaces = {level.name: shapely.union_all(level.parts) for level in levels}
    wells: dict[Climb, list[Shaft]] = {climb: [] for climb in CLOSED_KINDS}
    shafts = []
    for name in elevations_m:  # includes the levels that are not chosen, so that no stairs skip such a level
        on_it = [it for it in file.features if not it.levels or ids[name] in it.levels]
        find = partial(_find_shafts, file, conversion, name, drawings.get(name), spaces.get(name))
        for climb, of_kind in wells.items():
            found = find([it for it in on_it if it.climb is climb])
            if name in spaces and any(shapely.is_empty(it.entrances) for it in found):
                corridors = _find_corridors(file, conversion, on_it)
                corridors = shapely.intersection(corridors, spaces[name].buffer(WALL_THICKNESS_M))
                found = [open_towards(it, corridors) for it in found]
            of_kind += found
        shafts += find(_find_lifts(file, conversion, on_it))

    called = {id_: name for id_, name in called.items() if name in elevations_m}
    lines = _list_ways(file, conversion)
    obstacles = {name: _find_obstacles(drawing) if lines else [] for name, drawing in drawings.items()}
    ways = MappedWays(lines, called, elevations_m, spaces, wells[Climb.STAIRS], obstacles)
    cabins = [*find_cabins(shafts, elevations_m), *_lifts_without_cabins(file, conversion, shafts)]

    said = [*file.assumptions, *_report_unknown_levels(file, ids)]
    if count := sum(len(it.polygons) for it in features[names[0]] if not it.levels):
        noun = "areas" if count > 1 else "area"
        said.append(f"taken to lie on every level: {count} {noun} without a level; give each its level")
    if height_m is None:
        said.append(
            f"the levels are {STOREY_HEIGHT_M:g} m apart, as the file has no heights; otherwise write "
            f"{choices.spell(height=4)}"
        )

    stairways = [*ways.find_stairways()]
    for climb, of_kind in wells.items():
        stairways += find_stairways(of_kind, climb, elevations_m, spaces)
    return join_levels(choices, file.name, levels, stairways, cabins, said, containing)


def _number_levels(file: FeatureFile, ids: Mapping[str, str]) -> dict[str, float]:
    """Return how many storeys each level is above the ground, where its ordinal or its name shows that."""
    ordinals = {it.id: it.level for it in file.features if it.kind == "level" and it.level}
    numbers = {}
    for name, id_ in ids.items():
        text = ordinals.get(id_, name).strip()
        if (number := read_level_number(text)) is not None:
            numbers[name] = number
        elif _GROUND.fullmatch(text):
            numbers[name] = 0.0
        elif found := _NUMBERED.fullmatch(text):
            numbers[name] = -float(found[2]) if found[1].lower().startswith(("b", "u")) else float(found[2])
    return numbers


def _report_unknown_levels(file: FeatureFile, ids: Mapping[str, str]) -> Iterator[str]:
    """Yield a sentence about the doors, walls, stairs and lifts whose level is not a number and has no floor."""
    known = {*ids.values(), *file.level_names}
    counting = (it for it in file.features if it.climb or it.role in (FeatureRole.OPENING, FeatureRole.SOLID))
    unknown = [
        it.level
        for it in counting
        if it.levels and known.isdisjoint(it.levels) and read_level_number(it.levels[0]) is None
    ]
    if unknown:
        yield (
            f"left out: {len(unknown)} of its doors, walls, stairs and lifts, as no floor has their level, such as "
            f"{reprlib.repr(unknown[0])}; write levels as the rooms do, and several as in 0;1"
        )


def _find_corridors(
    file: FeatureFile, conversion: Conversion | None, features: Sequence[FloorFeature]
) -> shapely.Geometry:
    corridors = (it for it in features if it.role is FeatureRole.AREA or it.category == "walkway")
    return shapely.union_all([shape for it in corridors for shape in _shapes_of(file, conversion, it)])


def _find_obstacles(drawing: LevelDrawing) -> list[shapely.Geometry]:
    """Return the walls of a level without their doorways, and its areas that are not floor."""
    shapes = [(role, shape_of(it)) for role, it in drawing.polygons if role in (FeatureRole.ROOM, FeatureRole.SOLID)]
    walls = [*map(shapely.LineString, drawing.walls), *(it.boundary for role, it in shapes if role is FeatureRole.ROOM)]
    doors = shapely.union_all([shapely.LineString(it).buffer(WALL_THICKNESS_M) for it in find_openings(drawing)])
    return [*(shapely.difference(it, doors) for it in walls), *(it for role, it in shapes if role is FeatureRole.SOLID)]


def _shapes_of(file: FeatureFile, conversion: Conversion | None, feature: FloorFeature) -> list[shapely.Polygon]:
    shapes = [shape_of(polygon) for _, polygon in file.draw([replace(feature, lines=())], conversion).polygons]
    return [part for part in shapely.get_parts(shapes) if part.area > 0.1]


def _find_shafts(
    file: FeatureFile,
    conversion: Conversion | None,
    level: str,
    drawing: LevelDrawing | None,
    space: shapely.Geometry | None,
    features: Sequence[FloorFeature],
) -> list[Shaft]:
    """Return the areas of some features on a level as shafts.

    If the level has no drawing or no floor, the shafts have no entrances.
    """
    areas = [(shape, it.is_walled) for it in features for shape in _shapes_of(file, conversion, it)]
    if drawing is None or space is None or not areas:
        return [Shaft(level, shape, shapely.MultiLineString()) for shape, _ in areas]
    doors = [shapely.LineString(line) for line in find_openings(drawing)]
    return [find_shaft(level, shape, doors, space, is_walled=is_walled) for shape, is_walled in areas]


def _find_lifts(
    file: FeatureFile, conversion: Conversion | None, features: Sequence[FloorFeature]
) -> list[FloorFeature]:
    """The areas of lifts among the features of a level, and the small rooms around lifts that are points."""
    lifts = [it for it in features if it.climb is Climb.LIFT]
    points = shapely.MultiPoint([file.in_metres(it, [it.spot], conversion)[0] for it in lifts if it.spot])
    rooms = [it for it in features if it.role is FeatureRole.ROOM] if not points.is_empty else []
    return lifts + [
        room
        for room in rooms
        if any(it.area <= _LARGEST_CABIN_M2 and it.intersects(points) for it in _shapes_of(file, conversion, room))
    ]


def _lifts_without_cabins(file: FeatureFile, conversion: Conversion | None, shafts: Sequence[Shaft]) -> Iterator[Cabin]:
    for it in file.features:
        if it.climb is Climb.LIFT and it.spot:
            point = shapely.Point(file.in_metres(it, [it.spot], conversion)[0])
            if not any(shaft.shape.dwithin(point, 0.1) for shaft in shafts):
                yield Cabin(point.buffer(0.5), fault="the file has a point for it, and no cabin")


def _list_ways(file: FeatureFile, conversion: Conversion | None) -> list[MappedWay]:
    """All lines and points of a file, if any line leads to another level."""
    if not any(it.climb and it.lines for it in file.features):
        return []
    drawn = ((it, line) for it in file.features for line in (*it.lines, *([p] for p in (*it.doors, it.spot) if p)))
    return [MappedWay(it, file.in_metres(it, line, conversion)) for it, line in drawn]
