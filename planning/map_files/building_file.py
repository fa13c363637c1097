"""Reads buildings of Open-RMF: files of its traffic editor, ``NAME.building.yaml``.

A building has levels. Each level has vertices, with walls and doors between the vertices. Coordinates are pixels of a
drawing whose y axis points down. A measurement in the file gives the length of a pixel. The map has the frame that
Open-RMF gives to robots: metres, x to the right and y up from the drawing's upper left corner. Fiducials (marks that
several levels share) place the other levels in the frame of the first level. Holes in the floor and lift shafts are not
floor. In a building of several levels, persons can enter the lifts.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any, Final

import numpy as np
import shapely

from planning.arrays import Floats
from planning.environment.environment import Environment
from planning.environment.space_parts import NoSpace, find_part
from planning.map_files.choices import Choices
from planning.map_files.floor_polygon import Label
from planning.map_files.names.naming import with_waypoint_rooms
from planning.map_files.storeys.level_choice import choose_levels, ground_first, may_be_several, tell_of_others
from planning.map_files.text_file import UnreadableMap
from planning.map_files.wall_lines import floor_between

WALL_THICKNESS_M: Final = 0.1
"""Thickness of the walls that Open-RMF builds in its simulations."""

_DOORWAY_M: Final = 0.45
"""The doorway of a lift reaches this far to either side of its door, through the walls of cabin and shaft."""

MOST_ITEMS: Final = 15_000
"""Greatest number of vertices, walls, lanes and other items of all levels. That is about 20,000 corners at most."""

_ITEM: Final = re.compile(r"(?<!: )\[\s*[-.\d]")
"""Matches the start of an item. Vertices and edges are lists of numbers; a property's list follows a name instead."""

_PIXELS = "reference_image"
_METRES = "cartesian_meters"
"""Coordinate systems of buildings."""


@dataclass(frozen=True, slots=True)
class _Frame:
    """The transform from a level's points, as complex numbers x + iy, to metres: ``turn * point + shift``."""

    turn: complex
    shift: complex


def check_items(path: Path, text: str) -> None:
    """Raise UnreadableMap if a building is too large to be read. Counting its items is faster than parsing it.

    Args:
        path: the file, for the error message.
        text: the file's content.
    """
    items = sum(1 for _ in _ITEM.finditer(text))
    if items > MOST_ITEMS:
        raise UnreadableMap(
            f"{path}: it has {items:,} vertices, walls and lanes, and at most {MOST_ITEMS:,} are read: save the level "
            "that you need as a building of its own"
        )


def read_building(path: Path, keys: dict[Any, Any], level: str | None, containing: Floats | None) -> Environment:
    """Read the floor of one level, or the building of several levels with their lifts. Doors are open.

    Args:
        path: the file, for error messages and the map's name.
        keys: the file's parsed content.
        level: the name of a level, several names, or ``all``. ``part=largest`` may be added. None selects the only
            level.
        containing: (2,) metres: take the part of the floor that holds this point, else the largest.

    Raises:
        UnreadableMap: a level is missing or incomplete, little of its floor is connected, or the file has several
            levels and none is named.
    """
    choices = Choices(path, level)
    with _refusing_incomplete(path):
        levels = {str(name): content for name, content in keys["levels"].items()}
        reference = levels[str(keys.get("reference_level_name", next(iter(levels), "")))]
        listed = [*levels]
        if may_be_several(choices):
            elevations_m = {name: float(content.get("elevation", 0.0)) for name, content in levels.items()}
            listed = ground_first(elevations_m)

    names = choose_levels(choices, listed)
    if len(names) == 1:
        floor = _read_level(path, keys, names[0], choices, containing)
        return floor.with_assumptions((*floor.assumptions, *tell_of_others(choices, len(levels))))

    from planning.map_files.storeys.levels import Level, join_levels
    from planning.map_files.storeys.shown_joints import Cabin

    with _refusing_incomplete(path):
        system = keys.get("coordinate_system", _PIXELS)
        cabins = [
            Cabin(*_find_cabin(lift, _place_lift(path, lift, levels, reference, system)))
            for lift in (keys.get("lifts") or {}).values()
        ]
        unaligned = [name for name in names if system == _PIXELS and not _is_aligned(levels[name], reference)]
    if len({elevations_m[name] for name in names}) < len(names) or not np.isfinite([*elevations_m.values()]).all():
        raise UnreadableMap(f"{path}: its levels lack elevations of their own: set them with the traffic editor")

    notes = ["Open-RMF has no stairs; a scenario adds them as [[stairs]]"]
    if unaligned:
        notes.append(
            f"the drawings of {', '.join(unaligned)} have their upper left corner where the reference level has it; "
            "otherwise give the levels two fiducials in common"
        )
    storeys = [Level(name, elevations_m[name], partial(_read_level, path, keys, name, None)) for name in names]
    return join_levels(choices, path.name.partition(".")[0], storeys, (), cabins, notes, containing)


@contextmanager
def _refusing_incomplete(path: Path) -> Iterator[None]:
    """Turn an error from a missing or wrong key of the file into UnreadableMap."""
    try:
        with np.errstate(divide="raise", invalid="raise"):
            yield
    except UnreadableMap:
        raise
    except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError) as fault:
        raise UnreadableMap(
            f"{path}: this building is incomplete ({type(fault).__name__}: {fault}): save it again with the traffic "
            "editor of Open-RMF"
        ) from None


def _read_level(
    path: Path, keys: dict[Any, Any], name: str, choices: Choices | None, containing: Floats | None
) -> Environment:
    """Read the floor of a level.

    If ``choices`` is None, the level becomes a storey of a building. The building then reports the lifts.
    """
    with _refusing_incomplete(path):
        levels = {str(called): content for called, content in keys["levels"].items()}
        reference = levels[str(keys.get("reference_level_name", next(iter(levels))))]
        content = levels[name]

        system = keys.get("coordinate_system", _PIXELS)
        if system == _METRES:
            places = np.conj(_places(content["vertices"]))  # y runs up there
        elif system == _PIXELS:
            frame = _find_frame(path, name, content, reference)
            places = frame.turn * _places(content["vertices"]) + frame.shift
        else:
            raise UnreadableMap(f"{path}: its coordinate system is {system}: save it in {_PIXELS} or {_METRES} instead")
        corners = np.stack([places.real, places.imag], axis=1)

        waypoints = [
            Label(str(vertex[3]).removeprefix(f"{name}_").replace("_", " "), (x, y))
            for vertex, (x, y) in zip(content["vertices"], corners.tolist(), strict=True)
            if len(vertex) > 3 and isinstance(vertex[3], str)
        ]
        walls = [corners[edge[:2]] for edge in content.get("walls") or []]
        doors = [corners[edge[:2]] for edge in content.get("doors") or []]
        floors = [corners[floor["vertices"]] for floor in content.get("floors") or []]
        holes = [corners[hole["vertices"]] for hole in content.get("holes") or []]
        holes = [shapely.make_valid(shapely.Polygon(hole)) for hole in holes if len(hole) > 2]
        shafts = {
            str(called): _find_shaft(lift, _place_lift(path, lift, levels, reference, system))
            for called, lift in (keys.get("lifts") or {}).items()
            if _passes(lift, levels, name)
        }

    if not walls:
        raise UnreadableMap(f"{path}: level {name} has no walls: draw them, or name another level")
    try:
        space = floor_between(walls, WALL_THICKNESS_M, doors, floors)
        space = shapely.difference(space, shapely.union_all([*holes, *shafts.values()]))
        part = find_part(space, containing, least_width_m=0.3)
    except NoSpace:
        raise UnreadableMap(f"{path}: the walls of level {name} enclose nothing: add its floors") from None

    note = f"{f'level {name}: ' if choices else ''}walls {WALL_THICKNESS_M:g} m thick, doors open, no furniture"
    if part.share < 0.995:
        note += f"; {part.share:.0%} of the floor, the rest lies behind walls"
    area_m2 = shapely.Polygon(part.outer, part.holes).area
    if choices:
        choices.question_part(area_m2, area_m2 / part.share, containing, "add the doors that are missing")

    no_floor = []
    if holes:
        noun = "holes" if len(holes) > 1 else "hole"
        no_floor.append(f"{len(holes)} {noun} in the floor")
    if shafts and choices:
        noun = "shafts" if len(shafts) > 1 else "shaft"
        no_floor.append(f"the {noun} of {', '.join(shafts)}")
    building = path.name.partition(".")[0]
    environment = Environment(
        part.outer,
        part.holes,
        building if len(levels) == 1 else f"{building} {name}",
        source=f"Open-RMF building {path.name}{f', level {name}' if choices else ''}",
        assumptions=(note, f"not counted as floor: {' and '.join(no_floor)}") if no_floor else (note,),
        cut_off=part.rest,
    )
    return with_waypoint_rooms(environment, waypoints)


def _passes(lift: dict[str, Any], levels: dict[str, Any], name: str) -> bool:
    """Whether a lift's shaft reaches a level. If no lowest or highest floor is stated, the shaft has no end there."""
    heights = {called: float(level.get("elevation", 0.0)) for called, level in levels.items()}
    lowest = heights.get(str(lift.get("lowest_floor")), -np.inf)
    return lowest <= heights[name] <= heights.get(str(lift.get("highest_floor")), np.inf)


def _place_lift(
    path: Path, lift: dict[str, Any], levels: dict[str, Any], reference: dict[str, Any], system: str
) -> _Frame:
    """The frame of a lift's cabin. The file gives the centre in the drawing of the lift's reference floor."""
    centre = complex(float(lift["x"]), float(lift["y"]))
    turn = complex(np.exp(1j * float(lift.get("yaw", 0.0))))
    if system == _PIXELS:
        name = str(lift.get("reference_floor_name"))
        frame = _find_frame(path, name, levels.get(name, reference), reference)
        centre = frame.turn * centre.conjugate() + frame.shift
        turn = turn * frame.turn / abs(frame.turn)
    return _Frame(turn, centre)


def _box(frame: _Frame, half: complex) -> shapely.Polygon:
    """Return the rectangle that is centred on a frame's origin and has ``half`` as a corner; metres."""
    corners = frame.shift + frame.turn * np.array([half, -half.conjugate(), -half, half.conjugate()])
    return shapely.Polygon(np.stack([corners.real, corners.imag], axis=1))


def _find_shaft(lift: dict[str, Any], frame: _Frame, wall_m: float = WALL_THICKNESS_M) -> shapely.Polygon:
    """The cabin of a lift with its walls, metres."""
    return _box(frame, complex(float(lift["width"]), float(lift["depth"])) / 2 + wall_m * (1 + 1j))


def _find_cabin(lift: dict[str, Any], frame: _Frame) -> tuple[shapely.Polygon, dict[str, shapely.Geometry]]:
    """The inside of a lift, and its doorways on each level at which a door opens; metres."""
    doorways = {}
    for name, door in (lift.get("doors") or {}).items():
        turn = frame.turn * complex(np.exp(1j * float(door.get("motion_axis_orientation", 0.0))))
        middle = frame.shift + frame.turn * complex(float(door["x"]), float(door["y"]))
        doorways[name] = _box(_Frame(turn, middle), complex(float(door["width"]) / 2, _DOORWAY_M))
    stops = (lift.get("level_doors") or {}).items()
    by_level = {str(level): shapely.union_all([doorways[it] for it in doors]) for level, doors in stops if doors}
    return _find_shaft(lift, frame, 0.0), dict(by_level)


def _is_aligned(level: dict[str, Any], reference: dict[str, Any]) -> bool:
    """Return whether fiducials fix a level's position relative to the reference level."""
    here, there = ({str(mark[2]) for mark in it.get("fiducials") or []} for it in (level, reference))
    return level is reference or len(here & there) >= 2


def _places(points: list[Any]) -> np.ndarray[tuple[int], np.dtype[np.complex128]]:
    """Points [x, y, ...] of a drawing as complex numbers, y up."""
    return np.array([complex(float(point[0]), -float(point[1])) for point in points], dtype=np.complex128)


def _find_frame(path: Path, name: str, level: dict[str, Any], reference: dict[str, Any]) -> _Frame:
    """Return the transform of a level into the map frame. The drawing of ``reference`` gives the origin."""
    scale = _find_scale(level)
    if level is reference and scale is not None:
        return _Frame(scale, 0)

    marks = {str(mark[2]): mark for mark in reference.get("fiducials") or []}
    shared = [mark for mark in level.get("fiducials") or [] if str(mark[2]) in marks]
    reference_scale = _find_scale(reference)
    if len(shared) >= 2 and reference_scale is not None:
        here = _places(shared)
        there = reference_scale * _places([marks[str(mark[2])] for mark in shared])
        centred = here - here.mean()
        turn = complex(np.vdot(centred, there - there.mean()) / np.vdot(centred, centred))
        return _Frame(turn, complex(there.mean() - turn * here.mean()))

    if scale is None:
        raise UnreadableMap(f"{path}: level {name} has no measurement: add one with the traffic editor")
    return _Frame(scale, 0)


def _find_scale(level: dict[str, Any]) -> float | None:
    """Metres per pixel by a level's measurements; None if it has none."""
    places = _places(level["vertices"])
    scales = [
        float(edge[2]["distance"][1]) / abs(places[edge[0]] - places[edge[1]])
        for edge in level.get("measurements") or []
    ]
    return float(np.mean(scales)) if scales else None
