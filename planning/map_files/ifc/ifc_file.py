"""Reads building models in IFC, if IfcOpenShell is installed. The map has the frame of the model, in metres."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING

import shapely

from planning.arrays import Floats
from planning.environment.environment import Environment
from planning.environment.space_parts import NoSpace, find_part
from planning.map_files.choices import Choices
from planning.map_files.ifc.effort import check_effort
from planning.map_files.ifc.elements import Element
from planning.map_files.ifc.floors import HEADROOM_M, StoreyFloor
from planning.map_files.ifc.levels import STEP_M, Levels
from planning.map_files.ifc.stair_runs import Run, StairRuns, find_stairs
from planning.map_files.names.naming import with_named_polygons
from planning.map_files.progress import DISPLAY, Advance, between
from planning.map_files.storeys.building_doubts import with_parts_in_doubt
from planning.map_files.storeys.flight_lines import reach_floors
from planning.map_files.storeys.level_choice import choose_levels, ground_first, is_all, tell_of_others
from planning.map_files.storeys.levels import Level, join_levels
from planning.map_files.storeys.shafts import WALL_M, find_cabins
from planning.map_files.storeys.shown_joints import Cabin, Stairway
from planning.map_files.text_file import MOST_IFC_BYTES, UnreadableMap, check_corners, check_size
from planning.map_files.wall_lines import close_gaps, widen

if TYPE_CHECKING:
    from planning.map_files.ifc.model import Model


def read_ifc(path: Path, level: str | None, containing: Floats | None) -> Environment:
    """The floor of one storey, or the building of several with their stairs and lifts.

    Args:
        path: the file.
        level: the name of a storey, several names, or ``all``. ``part=largest`` or ``slow=yes`` may be added. None
            selects the only storey.
        containing: (2,) metres: take the part of the floor that holds this point, else the largest.

    Raises:
        UnreadableMap: IfcOpenShell is missing, the file is damaged or too large, a storey has no floor, or the model
            has several storeys and none is named.
    """
    if not path.is_file():
        raise UnreadableMap(f"{path}: no such map file: check the path")
    check_size(path, MOST_IFC_BYTES)
    if find_spec("ifcopenshell") is None:
        raise UnreadableMap(
            f"{path}: a building model in IFC needs the extra sightline[ifc]: pip install 'ifcopenshell>=0.9', or "
            "export a storey as DXF, PDF or SVG"
        )
    choices = Choices(path, level, "slow")
    check_effort(choices)
    with DISPLAY.get()(f"Reading {path.name}") as advance:
        return _read_model(choices, containing, advance)


def _read_model(choices: Choices, containing: Floats | None, advance: Advance) -> Environment:
    from planning.map_files.ifc.model import Model

    path = choices.path
    model = Model(choices.path)
    structure = model.read_structure(between(advance, 0.15, 0.35))
    stairs = find_stairs(structure.stairs, structure.ramps)
    structure.slabs += [Element(it.mesh) for it in stairs if it.is_floor]
    stairs = [it for it in stairs if not it.is_floor]
    if not structure.storeys or not (levels := Levels(structure, [it.treads for it in stairs])).found:
        raise UnreadableMap(f"{path}: no storey of it has spaces or slabs: export the architectural model with rooms")

    names = _choose(choices, levels)
    elevations_m = {name: it.elevation_m for name, it in levels.found.items()}
    fittings = model.read_fittings(between(advance, 0.4, 0.55))
    runs = StairRuns(stairs, fittings.escalators, levels)
    floors = {name: StoreyFloor(levels.found[name], levels, structure, runs, fittings) for name in names}

    bare = []
    for done, name in enumerate(names, 1):
        bare += [name] if floors[name].space.buffer(-0.3).is_empty else []
        advance(0.55 + 0.35 * done / len(names))
    empty = [name for name in structure.storeys if name not in levels.found]
    if is_all(choices) and 0 < len(bare) < len(names):
        empty = empty + bare
        names = [name for name in names if name not in bare]
    said = _describe_gaps(model, [] if choices.name in elevations_m else empty)

    if len(names) == 1:
        floor = with_parts_in_doubt(_bound(path, names[0], floors[names[0]], containing))
        drawn_m2 = floor.area + sum(part.area for part in floor.cut_off)
        choices.question_part(floor.area, drawn_m2, containing, "add the doors that are missing")
        return floor.with_assumptions((*floor.assumptions, *said, *tell_of_others(choices, len(elevations_m))))

    storeys = [Level(name, elevations_m[name], partial(_bound, path, name, floors[name])) for name in names]
    cabins = find_cabins([shaft for name in names for shaft in floors[name].find_shafts()], elevations_m)
    stairways = [_fit_to_floors(it, floors) for it in runs.runs]
    return join_levels(choices, path.stem, storeys, stairways, [*cabins], said, containing)


def _fit_to_floors(run: Run, floors: Mapping[str, StoreyFloor]) -> Stairway:
    """Return stairs whose flights are extended to their floors.

    The stairs also get a cabin, which is their area without the walls. Persons use the cabin if no flight fits.
    """
    levels = run.stairway.levels
    if not run.ends or not floors.keys() >= set(levels):
        return run.stairway
    own = [floors[name] for name in levels]
    doorways = {name: floors[name].find_doorway(end, run.shape) for name, end in zip(levels, run.ends, strict=True)}
    walls = shapely.union_all([it.walls_within(run.shape) for it in own])
    closed = Cabin(widen(close_gaps(run.shape, STEP_M).difference(walls), -WALL_M), doorways, kind=run.kind)
    return reach_floors(replace(run.stairway, closed=closed), [it.space for it in own], [it.ground for it in own])


def _choose(choices: Choices, levels: Levels) -> list[str]:
    """The names of the levels that are wanted. If only one storey has spaces, it need not be named."""
    with_rooms = [name for name, it in levels.found.items() if it.rooms and it.is_stated]
    if choices.name is None and len(with_rooms) == 1:
        return with_rooms
    return choose_levels(choices, ground_first({name: it.above_ground_m for name, it in levels.found.items()}))


def _describe_gaps(model: Model, empty: list[str]) -> list[str]:
    """Return lines about what a model lacks. ``empty`` has the names of its storeys without floor."""
    said = [f"left out: {model.failed} of its elements, whose shapes are faulty or missing"] if model.failed else []
    if names := model.shapeless:
        listed = ", ".join(f"'{name}'" for name in names[:3]) + (f" and {len(names) - 3} more" if names[3:] else "")
        said.append(f"spaces without a shape: {listed}; they are floor where walls enclose a slab")
    if empty:
        said.append(f"left out: the storeys without floor, {', '.join(empty)}; give them spaces if they have any")
    return said


def _bound(path: Path, name: str, storey: StoreyFloor, containing: Floats | None) -> Environment:
    """The map of the part of a storey that holds a point, or of the largest."""
    check_corners(path, int(shapely.get_num_coordinates(storey.space)), "export a part of the building")
    try:
        part = find_part(storey.space, containing, least_width_m=0.3)
    except NoSpace:
        raise UnreadableMap(f"{path}: the storey {name} has no floor: add its spaces, or name other storeys") from None
    made_of = "spaces" if storey.level.rooms else "slabs less its walls"
    said = [f"floor: the model's {made_of}, with {HEADROOM_M:g} m of headroom; doors open, no furniture or railings"]
    if part.share < 0.995:
        said.append(f"{part.share:.0%} of the floor, the rest is not connected to it")
    source = f"IFC model {path.name}"
    floor = Environment(
        part.outer, part.holes, f"{path.stem} {name}", source=source, assumptions=said, cut_off=part.rest
    )
    named = with_named_polygons(floor, [(room.name, room.shape) for room in storey.level.rooms if room.name])
    return named.with_doubts([*storey.find_doubts()])
