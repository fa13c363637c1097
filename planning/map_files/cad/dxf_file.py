"""Reads floor plans of CAD programs in DXF.

Walls are taken from the layers that are named after walls, or from the layers that the user lists:
``plan.dxf#A-WALL,A-GLAZ``. CAD plans show the faces of a wall, often with small slits between them. So every gap
narrower than `GAP_M` is filled. Many drawings state a wrong unit, which ``plan.dxf#unit=cm`` overrules. The rest of the
drawing is reported as left out.
"""

from __future__ import annotations

import logging
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from itertools import islice
from pathlib import Path, PureWindowsPath
from typing import Any, Final

import numpy as np
import shapely

from planning.arrays import Floats
from planning.environment.environment import Environment
from planning.environment.original_plan import OriginalPlan
from planning.environment.space_parts import NoSpace, find_part
from planning.map_files.cad.door_swings import without_swings
from planning.map_files.cad.dxf_layers import (
    choose_layers,
    columns_and_glass,
    is_named_after_walls,
    may_have_walls,
    name_layers,
)
from planning.map_files.cad.dxf_lines import BadCoordinate, DrawnLines
from planning.map_files.cad.dxf_text import TOO_MANY, check_text
from planning.map_files.choices import Choices
from planning.map_files.names.dxf_labels import read_dxf_labels
from planning.map_files.names.naming import with_lettered_rooms
from planning.map_files.outer_walls import describe_openings, enclose
from planning.map_files.text_file import MOST_CORNERS, UnreadableMap, check_corners
from planning.map_files.wall_lines import close_gaps, thicken

GAP_M: Final = 0.3
"""Width below which a gap is filled. Slits between walls, and between a wall's two faces, are narrower than doors."""

_DAMAGE: Final = (ArithmeticError, AttributeError, LookupError, TypeError, ValueError)
"""The exceptions that ezdxf raises on damaged entities, besides its own errors."""

_LEAST_CONNECTED_SHARE: Final = 0.5
"""Least share of the floor that must be connected. Below this share, the user is warned that the unit may be wrong.
With a wrong unit, the doors are so wide that the walls enclose no rooms, or only the insides of walls are enclosed."""

_WIDEST_GATE_M: Final = 7.0
"""Widest plausible opening in the outer walls. A wider opening may be a door that was read with a wrong unit."""

_EMPTY_HALL_RATIO: Final = 1.15
"""A floor is an empty hall if its outline is at most this many times as long as the outline of its convex hull."""

_MOST_DRAWN: Final = 50_000
"""Greatest number of lines in the picture of a plan. Drawing that many takes a few seconds."""

_LINE_M: Final = 0.01
"""Assumed thickness of a line."""
_ARC_M: Final = 0.01
"""Greatest distance of an arc from the polyline that replaces it."""

_METRES_PER_UNIT: Final = {1: 0.0254, 2: 0.3048, 4: 0.001, 5: 0.01, 6: 1.0, 7: 1000.0, 10: 0.9144, 14: 0.1, 21: 0.3048}
"""Metres per unit, by a drawing's code in $INSUNITS: inch, foot, mm, cm, m, km, yard, dm, US survey foot."""
_NAMES: Final = {
    0.0254: "inches", 0.3048: "feet", 0.001: "millimetres", 0.01: "centimetres", 1.0: "metres", 1000.0: "kilometres",
    0.9144: "yards", 0.1: "decimetres",
}  # fmt: skip

_UNITS: Final = {"mm": 0.001, "cm": 0.01, "m": 1.0, "in": 0.0254, "ft": 0.3048}
"""Metres per unit, by the name that a user gives."""

_SMALLEST_M: Final = 5.0
_LARGEST_M: Final = 1000.0
"""Plausible sizes of a building. A plan of another size may state a wrong unit, so the user is asked."""
_LARGEST_UNNAMED_M: Final = 200.0
"""If a drawing states no unit, and would be larger than this in metres, its unit is taken to be millimetres."""


def read_dxf(path: Path, wanted: str | None, containing: Floats | None) -> Environment:
    """The floor between the walls of a plan.

    Args:
        path: the file.
        wanted: names of the layers with walls, ``unit=...`` and ``part=largest``, with commas between them. If None,
            the layers that are named after walls are used, with the unit that the drawing states.
        containing: (2,) metres: take the part of the floor that holds this point, else the largest.

    Raises:
        UnreadableMap: the file is not DXF, no layer has walls, the walls enclose nothing, or the floor is far smaller
            or emptier than the drawing.
    """
    choices = Choices(path, wanted, "unit")
    unit = choices.word("unit", *_UNITS)
    layers = [entry.strip() for entry in (choices.name or "").split(",") if entry.strip()]

    check_text(path, layers)
    drawing = _open(path)
    unit_m = _UNITS[unit] if unit else _METRES_PER_UNIT.get(drawing.units)
    drawn = _read_drawn(path, drawing)
    chosen = _choose(path, drawn, layers)
    walls = _read_walls(path, drawn, chosen, _ARC_M / (unit_m or 0.001))

    layer_noun = "layers" if len(chosen) > 1 else "layer"
    said = f"walls: {layer_noun} {', '.join(chosen)}"
    if unit_m is None:
        unit_m = 0.001 if _measure(walls) > _LARGEST_UNNAMED_M else 1.0
        if unit_m == 1.0:  # read again, because the curves were approximated with a tolerance meant for millimetres
            walls = _read_walls(path, drawn, chosen, _ARC_M)
        said += f", taken as in {_NAMES[unit_m]}, as it names no unit"
    else:
        said += f", in {_NAMES[unit_m]}"

    size = _measure(walls)
    width = f"in {_NAMES[unit_m]} it is {unit_m * size:,.3f} m wide"
    if not unit and not _SMALLEST_M <= unit_m * size <= _LARGEST_M:
        raise UnreadableMap(f"{path}: {width}: {_advise(path, drawn, chosen, size, unit_m, unit)}")

    lines = without_swings([unit_m * wall for wall in walls])
    try:
        solid = close_gaps(thicken(lines, _LINE_M / 2), GAP_M / 2)
        footprint, openings = enclose(solid)
        space = shapely.difference(footprint, solid)
        check_corners(path, int(shapely.get_num_coordinates(space)), TOO_MANY)
        part = find_part(space, containing, least_width_m=GAP_M)
    except NoSpace:
        remedy = _advise(path, drawn, chosen, size, unit_m, unit)
        raise UnreadableMap(
            f"{path}: the walls on {', '.join(chosen)} enclose no floor, and {width}: {remedy}"
        ) from None

    said += f"; gaps below {GAP_M:g} m closed"
    if swings := len(walls) - len(lines):
        swing_noun = "swings" if swings > 1 else "swing"
        said += f"; {swings} door {swing_noun} left out"
    if part.share < 0.995:
        said += f"; {part.share:.0%} of the floor, the rest lies behind walls"
    if not unit and (part.share < _LEAST_CONNECTED_SHARE or any(it.width_m > _WIDEST_GATE_M for it in openings)):
        said += f"; that is as drawn, or the unit is wrong: name it, as in {path.name}#unit=mm"

    floor = shapely.Polygon(part.outer, part.holes)
    remedy = f"check whether doors are drawn shut on {name_layers(chosen)}, and whether it is in {_NAMES[unit_m]}"
    choices.question_part(floor.area, floor.area / part.share, containing, remedy)
    if not layers:
        _question_empty(path, drawn, chosen, floor, unit_m)

    assumptions = (said, *describe_openings(openings), *_describe_left_out(path, drawn, chosen))
    with _damage_named(path):
        labels, are_names = read_dxf_labels(drawing, unit_m)
    environment = Environment(
        part.outer, part.holes, path.stem, source=f"DXF plan {path.name}", assumptions=assumptions, cut_off=part.rest
    )
    west, south, east, north = shapely.bounds(footprint).tolist()
    plan = OriginalPlan(path.absolute(), (west - GAP_M, south - GAP_M, east + GAP_M, north + GAP_M), unit_m=unit_m)
    return with_lettered_rooms(environment, labels, are_names=are_names).with_plan(plan)


def read_visible_lines(path: Path, unit_m: float) -> Iterator[Floats]:
    """The lines (n, 2) of all visible layers, in metres, for a picture. A damaged layer is left out.

    Raises:
        UnreadableMap: the file is gone or damaged.
    """
    drawn = _read_drawn(path, _open(path))
    left = _MOST_DRAWN
    for layer in sorted(drawn.layers, key=lambda layer: not is_named_after_walls(layer)):
        with suppress(UnreadableMap), _damage_named(path):
            for line in islice(drawn.on(layer, _ARC_M / unit_m), left):
                left -= 1
                yield unit_m * line


def _choose(path: Path, drawn: DrawnLines, named: list[str]) -> list[str]:
    """The layers that the user names, or else those of walls, columns and glass."""
    try:
        chosen = choose_layers(path, drawn.layers, named)
    except UnreadableMap as fault:
        raise UnreadableMap(f"{fault}{_name_missing(drawn)}") from None
    return chosen if named else list(dict.fromkeys([*chosen, *columns_and_glass(drawn.layers)]))


def _read_walls(path: Path, drawn: DrawnLines, layers: list[str], distance: float) -> list[Floats]:
    """Return the lines (n, 2) on some layers, with curves approximated within ``distance``; in drawing units."""
    walls = _read_lines(path, drawn, layers, distance)
    if not walls:
        raise UnreadableMap(f"{path}: there is no whole line on {', '.join(layers)}: name other layers")
    # Making a floor from walls is slow, and the floor has at least as many corners as the walls have sides.
    check_corners(path, sum(len(wall) - 1 for wall in walls), TOO_MANY)
    return walls


def _read_lines(path: Path, drawn: DrawnLines, layers: list[str], distance: float) -> list[Floats]:
    """Return the lines of :func:`_read_walls` unchecked. Nested blocks can hold billions, so reading stops early."""
    with _damage_named(path):
        return list(islice((line for layer in layers for line in drawn.on(layer, distance)), 2 * MOST_CORNERS))


@contextmanager
def _damage_named(path: Path) -> Iterator[None]:
    """Turn an exception that ezdxf raises on a damaged drawing into UnreadableMap."""
    import ezdxf

    try:
        yield
    except UnreadableMap:
        raise
    except BadCoordinate as fault:
        raise UnreadableMap(f"{path}: {fault}: delete it, or draw it again") from None
    except (ezdxf.DXFError, RecursionError, *_DAMAGE) as fault:
        raise UnreadableMap(f"{path}: this DXF is damaged ({_in_a_line(fault)}): save the plan again") from None


def _measure(lines: list[Floats]) -> float:
    """The greater of the width and the height of some lines (n, 2), in their unit."""
    return float(np.ptp(np.concatenate(lines), axis=0).max())


def _advise(path: Path, drawn: DrawnLines, chosen: list[str], size: float, unit_m: float, unit: str | None) -> str:
    """Return advice for walls that do not form a building: add layers, change the unit, or close the outer walls.

    ``size`` is the size of the walls in units of the drawing. ``unit`` is the unit that the user has named, if any.
    """
    others = [layer for layer in drawn.layers if layer not in chosen]
    likely = [layer for layer in others if may_have_walls(layer)]
    sizes = {
        layer: _measure(lines) for layer in likely if (lines := _read_lines(path, drawn, [layer], _ARC_M / unit_m))
    }
    whole = max([size, *sizes.values()])

    if not _SMALLEST_M <= unit_m * whole <= _LARGEST_M:
        untried = [name for name, metres in _UNITS.items() if metres != unit_m]
        fitting = [name for name in untried if _SMALLEST_M <= _UNITS[name] * size <= _LARGEST_UNNAMED_M]
        example = f"{path.name}#unit={(fitting or untried)[0]}"
        remedy = f"give the unit in which it is drawn, as in {example}, with one of {', '.join(_UNITS)}"
    elif sizes:
        named = [*chosen, max(sizes, key=sizes.__getitem__), *([f"unit={unit}"] if unit else [])]
        remedy = f"name all layers with walls, as in {path.name}#{','.join(named)}"
    else:
        remedy = "draw the outer walls, or name the layers that have them"

    if others:
        remedy += f"; the walls are from {name_layers(chosen)}, without {name_layers(others)}"
    return remedy + _name_missing(drawn)


def _question_empty(path: Path, drawn: DrawnLines, chosen: list[str], floor: shapely.Polygon, unit_m: float) -> None:
    """Raise UnreadableMap if the floor is an empty hall, and a layer of unknown meaning draws rooms in it."""
    if floor.exterior.length > _EMPTY_HALL_RATIO * floor.convex_hull.length:
        return
    inside = shapely.buffer(floor, -GAP_M)
    for layer in drawn.layers:
        if layer in chosen or not may_have_walls(layer):
            continue
        lines = [shapely.LineString(unit_m * line) for line in _read_lines(path, drawn, [layer], _ARC_M / unit_m)]
        length_m = float(shapely.length(shapely.intersection(lines, inside)).sum())
        if length_m > floor.length / 2:
            taken = f"{path.name}#{','.join(chosen)}"
            raise UnreadableMap(
                f"{path}: the walls on {name_layers(chosen)} make an empty hall, and layer {layer} has {length_m:,.0f} "
                f"m of lines in it: write {taken},{layer} if these are walls, or {taken} if not"
            )


def _describe_left_out(path: Path, drawn: DrawnLines, chosen: list[str]) -> list[str]:
    """Return lines of text about everything that was left out, but could be a wall or a hole in the floor."""
    said = [
        f"left out: the external reference {named} is missing: save it as {_file_of(path, named).name} beside the plan"
        for named in sorted(drawn.missing)
    ]
    if unread := sorted({kind for layer, kind in drawn.unread if layer in chosen or may_have_walls(layer)}):
        said.append(
            f"left out: entities of the kind {', '.join(unread)}, which have no lines; explode any that are walls"
        )
    if hidden := sorted(filter(is_named_after_walls, drawn.hidden)):
        said.append(f"left out, as off or frozen: {name_layers(hidden)}")
    if others := [layer for layer in drawn.layers if layer not in chosen]:
        said.append(f"left out: {name_layers(others)}; name the layers to take, as in {path.name}#{chosen[0]},OTHER")
    return said


def _name_missing(drawn: DrawnLines) -> str:
    """Return the end of an error message that names the missing external references; empty if there are none."""
    return "".join(
        f"; its external reference {it} is missing: save that as DXF beside it" for it in sorted(drawn.missing)
    )


def _file_of(path: Path, named: str) -> Path:
    """Return the path that the DXF of an external reference has beside the plan. Most references name a DWG."""
    return path.parent / (re.sub(r"(?i)\.(dwg|dxf)$", "", re.split(r"[\\/]", named)[-1]) + ".dxf")


def _find_reference(path: Path, named: str) -> Path | None:
    """Find the DXF file of an external reference: at the relative path that the plan states, else beside the plan."""
    name = _file_of(path, named).name.casefold()  # plans come from systems that ignore the letter case
    relative = PureWindowsPath(named)
    folders = [path.parent] if relative.anchor else [path.parent.joinpath(*relative.parts[:-1]), path.parent]
    files = (file for folder in folders if folder.is_dir() for file in sorted(folder.iterdir()))
    return next((file.resolve() for file in files if file.name.casefold() == name and file.is_file()), None)


def _read_drawn(path: Path, drawing: Any) -> DrawnLines:
    """Return the visible lines of a drawing, with its external references."""
    opened = {path.resolve(): drawing}

    def open_reference(named: str) -> Any:
        file = _find_reference(path, named)
        if file is not None and file not in opened:
            check_text(file, ())
            opened[file] = _open(file)
        return None if file is None else opened[file]

    with _damage_named(path):
        return DrawnLines(drawing, open_reference)


def _open(path: Path) -> Any:
    """Open a drawing. A damaged drawing is recovered as far as possible."""
    import ezdxf
    from ezdxf import recover

    logging.getLogger("ezdxf").addHandler(logging.NullHandler())  # it reports each tag that it mends
    try:
        try:
            return ezdxf.readfile(path)
        except ezdxf.DXFError:
            return recover.readfile(path)[0]
    except OSError as fault:
        raise UnreadableMap(f"{path}: this is not a DXF file ({fault}): save the plan as DXF again") from None
    except (ezdxf.DXFError, *_DAMAGE) as fault:
        raise UnreadableMap(f"{path}: this DXF cannot be read ({_in_a_line(fault)}): save the plan again") from None


def _in_a_line(fault: Exception) -> str:
    return " ".join(str(fault).split())
