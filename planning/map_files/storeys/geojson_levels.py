"""Reads several levels of GeoJSON as a building: venues in IMDF, OpenStreetMap's indoor tags, and files like them.

Each storey has the floor that its level has by itself, and the landings and doorways of the stairs and lifts that fit.
"""

from __future__ import annotations

import copy
import re
import reprlib
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import pairwise
from typing import Final

import numpy as np
import shapely

from planning.arrays import Floats
from planning.building import Flight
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
from planning.map_files.storeys.flight_lines import follow_line
from planning.map_files.storeys.level_choice import choose_levels, ground_first, is_all
from planning.map_files.storeys.levels import Cabin, Level, Stairway, join_levels
from planning.map_files.storeys.shafts import Shaft, find_cabins, find_shaft, open_towards
from planning.map_files.storeys.stacking import LANDING_M
from planning.map_files.storeys.stairwells import find_stairways
from planning.map_files.text_file import UnreadableMap

_GROUND: Final = re.compile(r"(g|gf|eg|rdc|ground|ground floor|erdgeschoss)", re.IGNORECASE)
_NUMBERED: Final = re.compile(r"((?:b|ug|basement) ?|(?:l|f|og|level|floor|storey)?[ _]?)(-?\d{1,3}(?:\.\d+)?)f?", re.I)

_LARGEST_CABIN_M2: Final = 15.0
"""A larger room around the point of a lift is its lobby."""


def read_levels(
    file: FeatureFile,
    choices: Choices,
    containing: Floats | None,
    bound: Callable[[FloorPolygon, Floats | None], Environment],
) -> Environment | None:
    """The building of the levels that are chosen; None if the choice is the name of one level, or the file has none.

    Args:
        file: its features.
        choices: ``height`` is the distance between two levels.
        containing: (2,) metres, in the plane, or None.
        bound: turns the rings of one level into its map: the part that holds a point.

    Raises:
        UnreadableMap: a level is unknown or unreadable, or the levels are too many or in no known order.
    """
    ids = list_levels(file.features, file.level_names)
    if not ids or choices.name in ids or choices.name in ids.values():
        return None
    numbers, called = _number_levels(file, ids), {id_: name for name, id_ in ids.items()}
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
    wells, shafts = [], []
    for name in elevations_m:  # also those that are not chosen, so that no stairs pass through one
        on_it = [it for it in file.features if not it.levels or ids[name] in it.levels]
        find = partial(_find_shafts, file, conversion, name, drawings.get(name), spaces.get(name))
        found = find([it for it in on_it if it.climb is Climb.STAIRS])
        if name in spaces and any(shapely.is_empty(it.entrances) for it in found):
            corridors = shapely.intersection(
                _find_corridors(file, conversion, on_it), spaces[name].buffer(WALL_THICKNESS_M)
            )
            found = [open_towards(it, corridors) for it in found]
        wells += found
        shafts += find(_find_lifts(file, conversion, on_it))
    called = {id_: name for id_, name in called.items() if name in elevations_m}
    ways = _follow_ways(file, conversion, called, elevations_m, spaces)
    cabins = [*find_cabins(shafts, elevations_m), *_lifts_without_cabins(file, conversion, shafts)]
    said = [*file.assumptions, *_tell_of_unknown_levels(file, ids)]
    if count := sum(len(it.polygons) for it in features[names[0]] if not it.levels):
        said.append(
            f"taken to lie on every level: {count} area{'s' * (count > 1)} without a level; give each its level"
        )
    if height_m is None:
        said.append(
            f"the levels are {STOREY_HEIGHT_M:g} m apart, as the file has no heights; otherwise write "
            f"{choices.spell(height=4)}"
        )
    if count := sum(it.climb is Climb.ESCALATOR for it in file.features):
        said.append(f"left out: {count} feature{'s' * (count > 1)} of escalators; add [[stairs]] for one that stands")
    stairways = [*ways, *find_stairways(wells, elevations_m)]
    return join_levels(choices, file.name, levels, stairways, cabins, said, containing)


def _number_levels(file: FeatureFile, ids: Mapping[str, str]) -> dict[str, float]:
    """How many storeys each level is above the ground, as far as its ordinal or its name tells."""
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


def _tell_of_unknown_levels(file: FeatureFile, ids: Mapping[str, str]) -> Iterator[str]:
    """A sentence on the doors, walls, stairs and lifts whose level is neither a number nor one with floor."""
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
    """The areas of some features on a level. Without a drawing and its floor, they have no entrances."""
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


def _follow_ways(
    file: FeatureFile,
    conversion: Conversion | None,
    called: Mapping[str, str],
    elevations_m: Mapping[str, float],
    spaces: Mapping[str, shapely.Geometry],
) -> Iterator[Stairway]:
    """The stairs that are lines. ``called`` has the name of each level by its id, and ``spaces`` its floor."""
    for it in file.features:
        for points in it.lines if it.climb is Climb.STAIRS else ():
            if len(points) < 2:
                continue
            line = file.in_metres(it, points, conversion)
            levels = sorted((called[id_] for id_ in it.levels if id_ in called), key=elevations_m.__getitem__)
            if len(levels) < 2:
                yield Stairway(
                    shapely.LineString(line), tuple(levels), fault="the way does not name two levels with floor"
                )
                continue
            for pair in pairwise(levels) if it.is_repeated else [(levels[0], levels[-1])]:
                if it.incline:
                    yield follow_line(line[:: it.incline], pair, it.width_m)
                elif spaces.keys() >= set(pair):
                    yield _find_direction(line, pair, it.width_m, spaces)


def _find_direction(
    line: Floats, levels: tuple[str, str], width_m: float | None, spaces: Mapping[str, shapely.Geometry]
) -> Stairway:
    """The stairs along a line (n, 2) that does not say which way is up: the way with floor in front of both ends."""
    both = [follow_line(way, levels, width_m) for way in (line, line[::-1])]
    possible = [it for it in both if it.fits and _has_floor(it.fits[0].flight, [spaces[name] for name in levels])]
    if len(possible) == 2:
        return Stairway(both[0].shape, levels, fault="the way has no incline=up or incline=down")
    return possible[0] if possible else both[0]


def _has_floor(flight: Flight, floors: Sequence[shapely.Geometry]) -> bool:
    """Whether the lower of two floors lies in front of a flight's foot, and the upper one in front of its head."""
    ends = np.array([flight.path[:2], flight.path[:-3:-1]])
    outward = ends[:, 0] - ends[:, 1]
    before = ends[:, 0] + 0.7 * LANDING_M * outward / np.maximum(np.hypot(*outward.T), 1e-9)[:, None]
    return bool(shapely.intersects(floors, shapely.points(before)).all())
