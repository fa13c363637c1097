"""Reads buildings of Open-RMF: files of its traffic editor, ``NAME.building.yaml``.

A building has levels. Each has vertices, and walls and doors between them, in pixels of a drawing whose y runs down; a
measurement says how long a pixel is. The map has the frame that Open-RMF gives to robots: metres, x to the right and y
up from the drawing's upper left corner. Other levels lie in the frame of the first, by the fiducials that they share.
Holes in the floor and the shafts of lifts are no floor.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

import numpy as np
import shapely

from planning.arrays import Floats
from planning.environment.environment import Environment
from planning.map_files.choices import Choices
from planning.map_files.floor_polygon import Label
from planning.map_files.names.naming import with_waypoint_rooms
from planning.map_files.space_parts import NoSpace, find_part
from planning.map_files.text_file import LevelNeeded, UnreadableMap
from planning.map_files.wall_lines import floor_between

WALL_THICKNESS_M: Final = 0.1
"""What Open-RMF builds in its simulations."""

MOST_ITEMS: Final = 15_000
"""Of a building: vertices, walls, lanes and others, all levels together. As many make about 20,000 corners at most."""

_ITEM: Final = re.compile(r"(?<!: )\[\s*[-.\d]")
"""Vertices and what joins them are lists of numbers; those of properties follow a name."""

_PIXELS, _METRES = "reference_image", "cartesian_meters"
"""Coordinate systems of buildings."""


@dataclass(frozen=True, slots=True)
class _Frame:
    """Turns a level's places, as complex numbers x + iy, into metres: ``turn * place + shift``."""

    turn: complex
    shift: complex


def check_items(path: Path, text: str) -> None:
    """Raise UnreadableMap if a building is too large to be read; to parse it takes longer than to count.

    Args:
        path: the file, for the fault.
        text: its content.
    """
    items = sum(1 for _ in _ITEM.finditer(text))
    if items > MOST_ITEMS:
        raise UnreadableMap(
            f"{path}: it has {items:,} vertices, walls and lanes, and at most {MOST_ITEMS:,} are read: save the level "
            "that you need as a building of its own"
        )


@np.errstate(divide="raise", invalid="raise")
def read_building(path: Path, keys: dict[Any, Any], level: str | None, containing: Floats | None) -> Environment:
    """The floor of one level, with open doors.

    Args:
        path: the file, for faults and the map's name.
        keys: its content.
        level: its name, and ``part=largest``; None: the only one.
        containing: (2,) metres: take the part of the floor that holds this point, else the largest.

    Raises:
        UnreadableMap: the level is missing or incomplete, or it has to be named, or little of its floor is connected.
    """
    choices = Choices(path, level)
    try:
        levels = {str(name): content for name, content in keys["levels"].items()}
        name = _choose_level(path, list(levels), choices.name)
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
            str(called): _find_shaft(path, lift, levels, reference, system)
            for called, lift in (keys.get("lifts") or {}).items()
            if _passes(lift, levels, name)
        }
    except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError) as fault:
        if isinstance(fault, UnreadableMap):
            raise
        raise UnreadableMap(
            f"{path}: this building is incomplete ({type(fault).__name__}: {fault}): save it again with the traffic "
            "editor of Open-RMF"
        ) from None
    if not walls:
        raise UnreadableMap(f"{path}: level {name} has no walls: draw them, or name another level")
    try:
        space = floor_between(walls, WALL_THICKNESS_M, doors, floors)
        space = shapely.difference(space, shapely.union_all([*holes, *shafts.values()]))
        part = find_part(space, containing, least_width_m=0.3)
    except NoSpace:
        raise UnreadableMap(f"{path}: the walls of level {name} enclose nothing: add its floors") from None
    said = f"level {name}: walls {WALL_THICKNESS_M:g} m thick, doors open, no furniture"
    if part.share < 0.995:
        said += f"; {part.share:.0%} of the floor, the rest lies behind walls"
    area_m2 = shapely.Polygon(part.outer, part.holes).area
    choices.question_part(area_m2, area_m2 / part.share, containing, "add the doors that are missing")
    no_floor = [f"{len(holes)} hole{'s' * (len(holes) > 1)} in the floor"] if holes else []
    no_floor += [f"the shaft{'s' * (len(shafts) > 1)} of {', '.join(shafts)}"] if shafts else []
    building = path.name.partition(".")[0]
    environment = Environment(
        part.outer,
        part.holes,
        building if len(levels) == 1 else f"{building} {name}",
        source=f"Open-RMF building {path.name}, level {name}",
        assumptions=(said, f"not counted as floor: {' and '.join(no_floor)}") if no_floor else (said,),
        cut_off=part.rest,
    )
    return with_waypoint_rooms(environment, waypoints)


def _passes(lift: dict[str, Any], levels: dict[str, Any], name: str) -> bool:
    """Whether the shaft of a lift reaches a level. Without a lowest or a highest floor it goes on in that direction."""
    heights = {called: float(level.get("elevation", 0.0)) for called, level in levels.items()}
    lowest = heights.get(str(lift.get("lowest_floor")), -np.inf)
    return lowest <= heights[name] <= heights.get(str(lift.get("highest_floor")), np.inf)


def _find_shaft(
    path: Path, lift: dict[str, Any], levels: dict[str, Any], reference: dict[str, Any], system: str
) -> shapely.Polygon:
    """The cabin of a lift with its walls, metres. Its centre is a point of the drawing of its own reference floor."""
    centre = complex(float(lift["x"]), float(lift["y"]))
    turn = complex(np.exp(1j * float(lift.get("yaw", 0.0))))
    if system == _PIXELS:
        name = str(lift.get("reference_floor_name"))
        frame = _find_frame(path, name, levels.get(name, reference), reference)
        centre, turn = frame.turn * centre.conjugate() + frame.shift, turn * frame.turn / abs(frame.turn)
    half = complex(float(lift["width"]), float(lift["depth"])) / 2 + WALL_THICKNESS_M * (1 + 1j)
    corners = centre + turn * np.array([half, -half.conjugate(), -half, half.conjugate()])
    return shapely.Polygon(np.stack([corners.real, corners.imag], axis=1))


def _choose_level(path: Path, names: list[str], wanted: str | None) -> str:
    """The level that is wanted, or the only one."""
    if wanted in names:
        return str(wanted)
    if wanted is None and len(names) == 1:
        return names[0]
    fault = "it has several levels" if wanted is None else f"it has no level '{wanted}'"
    raise LevelNeeded(f"{path}: {fault}: name one of {', '.join(names)}, as in {path.name}#{names[0]}", names)


def _places(points: list[Any]) -> np.ndarray[tuple[int], np.dtype[np.complex128]]:
    """Points [x, y, ...] of a drawing as complex numbers, y up."""
    return np.array([complex(float(point[0]), -float(point[1])) for point in points], dtype=np.complex128)


def _find_frame(path: Path, name: str, level: dict[str, Any], reference: dict[str, Any]) -> _Frame:
    """Where a level lies; ``reference`` is the level whose drawing gives the origin."""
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
