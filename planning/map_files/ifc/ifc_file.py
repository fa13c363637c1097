"""Reads building models in IFC, if IfcOpenShell is installed. The map has the frame of the model, in metres."""

from __future__ import annotations

from functools import partial
from importlib.util import find_spec
from pathlib import Path
from typing import Final

import shapely

from planning.arrays import Floats
from planning.environment.environment import Environment
from planning.map_files.choices import Choices
from planning.map_files.ifc.floors import StoreyFloor
from planning.map_files.ifc.treads import find_stairway
from planning.map_files.names.naming import with_named_polygons
from planning.map_files.space_parts import NoSpace, find_part
from planning.map_files.storeys.level_choice import choose_levels, ground_first, tell_of_others
from planning.map_files.storeys.levels import Level, join_levels
from planning.map_files.storeys.shafts import find_cabins
from planning.map_files.text_file import UnreadableMap, check_corners, check_size

MOST_IFC_BYTES: Final = 200_000_000
"""A model takes about ten times its size in memory."""


def read_ifc(path: Path, level: str | None, containing: Floats | None) -> Environment:
    """The floor of one storey, or the building of several with their stairs and lifts.

    Args:
        path: the file.
        level: the name of a storey, several names, or ``all``; and ``part=largest``. None: the only storey.
        containing: (2,) metres: take the part of the floor that holds this point, else the largest.

    Raises:
        UnreadableMap: IfcOpenShell is missing, the file is damaged, or a storey has to be named or has no floor.
    """
    if not path.is_file():
        raise UnreadableMap(f"{path}: no such map file: check the path")
    check_size(path, MOST_IFC_BYTES)
    if find_spec("ifcopenshell") is None:
        raise UnreadableMap(
            f"{path}: a building model in IFC needs the extra sightline[ifc]: pip install 'ifcopenshell>=0.9', or "
            "export a storey as DXF, PDF or SVG"
        )
    from planning.map_files.ifc.model import Model

    choices, model = Choices(path, level), Model(path)
    names = choose_levels(choices, ground_first(model.stated_m))
    elements, elevations_m = model.read(names), model.elevations_m
    floors = {name: StoreyFloor(elements, name, elevations_m[name]) for name in names}
    said = [f"left out: {elements.failed} of its elements, whose shapes are faulty"] if elements.failed else []
    if model.empty and choices.name not in elevations_m:
        said.append(f"left out: the storeys without floor, {', '.join(model.empty)}; give them spaces if they have any")
    if len(names) == 1:
        floor = _bound(path, names[0], floors[names[0]], containing)
        drawn_m2 = floor.area + sum(part.area for part in floor.cut_off)
        choices.question_part(floor.area, drawn_m2, containing, "add the doors that are missing")
        return floor.with_assumptions((*floor.assumptions, *said, *tell_of_others(choices, len(elevations_m))))
    levels = [Level(name, elevations_m[name], partial(_bound, path, name, floors[name])) for name in names]
    stairways = [find_stairway(mesh, elevations_m) for mesh in elements.stairs]
    cabins = find_cabins([shaft for floor in floors.values() for shaft in floor.find_shafts()], elevations_m)
    return join_levels(choices, path.stem, levels, stairways, [*cabins], said, containing)


def _bound(path: Path, name: str, storey: StoreyFloor, containing: Floats | None) -> Environment:
    """The map of the part of a storey that holds a point, or of the largest."""
    check_corners(path, int(shapely.get_num_coordinates(storey.space)), "export a part of the building")
    try:
        part = find_part(storey.space, containing, least_width_m=0.3)
    except NoSpace:
        raise UnreadableMap(f"{path}: the storey {name} has no floor: add its spaces, or name other storeys") from None
    made_of = "spaces" if storey.rooms else "slabs less its walls"
    said = [f"floor: the model's {made_of}; doors open, no furniture or railings"]
    if part.share < 0.995:
        said.append(f"{part.share:.0%} of the floor, the rest is not connected to it")
    source = f"IFC model {path.name}"
    floor = Environment(
        part.outer, part.holes, f"{path.stem} {name}", source=source, assumptions=said, cut_off=part.rest
    )
    return with_named_polygons(floor, [(room, shape) for room, shape in storey.rooms if room])
