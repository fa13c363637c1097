"""Reads a picture of a printed plan or of a laser map, or a page of a PDF or SVG, as a map.

The map's origin is the lower left corner of the picture; x runs to the right and y up. A picture has no scale, so the
user adds one to the file name: ``plan.png#resolution=0.025``, ``plan.jpg#length=30`` or ``plan.pdf#scale=1:100``.
"""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from PIL import Image

from planning.arrays import Floats
from planning.environment.original_plan import OriginalPlan
from planning.environment.space_parts import NoSpace, find_part
from planning.map_files.choices import LEAST_SHARE, Choices
from planning.map_files.floor_polygon import Label
from planning.map_files.grid_file import GridFile
from planning.map_files.names.naming import with_lettered_rooms
from planning.map_files.names.numbering import with_numbered_rooms
from planning.map_files.names.pdf_labels import read_pdf_labels
from planning.map_files.occupancy_grid import TOLERANCE_CELLS, outline_grid
from planning.map_files.outer_walls import describe_openings, enclose
from planning.map_files.pictures.courtyard import split_off_courtyards
from planning.map_files.pictures.laser_map import is_laser_map, measure_floor, read_laser_cells
from planning.map_files.pictures.sheet import in_cells, open_page, open_picture
from planning.map_files.pictures.svg_drawing import SvgDrawing
from planning.map_files.text_file import COMPARE_WITH_PLAN, UnreadableMap, check_corners, is_page

if TYPE_CHECKING:
    from shapely.geometry.base import BaseGeometry

    from planning.environment.environment import Environment
    from planning.environment.plan_doubts import PlanDoubt
    from planning.map_files.pictures.other_readings import OtherReading
    from planning.map_files.pictures.walls import PrintedWalls

SHEETS_M: Final = (3.0, 600.0)
"""Least and greatest length of the area that a sheet shows."""

_DRAWING_KEYS: Final = ("walls", "colour", "frame")
_KEYS: Final = ("resolution", "length", "scale", "page", *_DRAWING_KEYS, "kind")
_LEAST_OF_SHEET: Final = 0.1
"""Least share of the sheet that the walls must enclose. A smaller area may be only the legend, while the building is
too faint to be found."""
_MOST_MISSED: Final = 0.5
"""A floor is refused if too many possible walls were left on it: lines whose total length exceeds this share of the
length of the floor's walls."""


@dataclass(frozen=True, eq=False)
class PictureReading:
    """The result of reading a picture.

    Attributes:
        floor: the floor, with its doubts.
        grave_doubt: why the floor is probably wrong as a whole, as a sentence without a full stop. Empty if there is
            no such reason.
        remedy: the choices that may remove a grave doubt. The text may be empty; the caller appends more advice.
        others: the other ways of reading that were tried.
    """

    floor: Environment
    grave_doubt: str
    remedy: str
    others: tuple[OtherReading, ...]


def read_plan(path: Path, wanted: str | None, containing: Floats | None) -> Environment:
    """Read the floor of the largest building in a picture, with its doubts.

    If no lettering names its rooms, they get numbers.

    Args:
        path: an image, a PDF or an SVG.
        wanted: the choices behind ``#``; `maps/README.md` lists them.
        containing: (2,) metres: take the part of the floor that holds this point. Otherwise the largest part that is
            not a courtyard is taken.

    Raises:
        UnreadableMap: the file cannot be read, has no scale, or shows no building; or the floor is far smaller or
            emptier than the drawing.
    """
    reading = read_picture(path, wanted, containing)
    if reading.grave_doubt:
        choices = Choices(path, wanted, *_KEYS)
        named = shlex.quote(str(path.parent / choices.spell()))
        raise UnreadableMap(
            f"{path}: {reading.grave_doubt}: {reading.remedy}correct the floor by clicks with `sightline new "
            f"{named}`, or take it as it is with {choices.spell(part='largest')}"
        )
    return reading.floor if reading.floor.rooms else with_numbered_rooms(reading.floor)


@np.errstate(invalid="ignore", divide="ignore")  # shapely's buffer may warn although its result is right
def read_picture(path: Path, wanted: str | None, containing: Floats | None = None) -> PictureReading:
    """As :func:`read_plan`, but return a floor even if it is in grave doubt, so that the user can correct it.

    The rooms have no numbers, because a correction may join or split them.
    """
    choices = Choices(path, wanted, *_KEYS)
    picture, pixel_m, said, is_laser = _open_to_scale(choices)
    if is_laser:
        laser_floor = _read_laser_map(choices, picture, pixel_m, said, containing)
        return PictureReading(laser_floor, grave_doubt="", remedy="", others=())
    from planning.environment.environment import Environment  # slow to import
    from planning.map_files.pictures.printed_floor import GAP_M, floor_within
    from planning.map_files.pictures.self_check import find_doubts

    walls, solid = _read_walls(choices, picture, pixel_m)
    printed = floor_within(walls, solid)
    check_corners(path, int(shapely.get_num_coordinates(printed.space)), "cut out the part of the plan that you need")

    is_chosen = containing is not None or choices.accepts_part
    space, yards = (printed.space, []) if is_chosen else split_off_courtyards(printed.space)
    try:
        part = find_part(space, containing, least_width_m=2 * GAP_M)
    except NoSpace:
        raise _no_building(choices) from None

    area = shapely.Polygon(part.outer, part.holes)
    assumptions = [said, *_describe(walls, area.area, part.share), *describe_openings(printed.openings)]
    assumptions += map(_describe_yard, yards)
    cut_off = (*part.rest, *yards)
    floor = Environment(
        part.outer, part.holes, path.stem, source=f"plan {path.name}", assumptions=assumptions, cut_off=cut_off
    ).with_doubts(find_doubts(walls, printed, area, cut_off))

    plan = _place_plan(choices, picture, pixel_m)
    sheet_m2 = plan.bounds[2] * plan.bounds[3]
    floor = with_lettered_rooms(floor, _read_labels(plan), are_names=False).with_plan(plan)
    grave = None if choices.accepts_part else _find_grave_doubt(choices, walls, floor, containing, sheet_m2, yards)
    return PictureReading(floor, *(grave or ("", "")), walls.others)


def _read_laser_map(
    choices: Choices, picture: Image.Image, pixel_m: float, scale: str, containing: Floats | None
) -> Environment:
    """The floor that the picture would give as an occupancy grid."""
    grid = GridFile.of_image(choices.path, pixel_m)
    cells, greys = read_laser_cells(picture)
    if not cells.free.any():
        raise _no_white(choices)
    grid.assumptions += [
        scale,
        f"read as a laser map: {greys}; if it is a drawing, add kind=drawing behind #",
        "the origin is the lower left corner; to keep the frame of the robot that made the map, name its .yaml file",
    ]
    floor = outline_grid(grid, cells, containing, TOLERANCE_CELLS * pixel_m, choices)
    return floor.with_plan(_place_plan(choices, picture, pixel_m))


def _place_plan(choices: Choices, picture: Image.Image, pixel_m: float) -> OriginalPlan:
    page = choices.number("page", "its number")
    bounds = (0.0, 0.0, picture.width * pixel_m, picture.height * pixel_m)
    return OriginalPlan(choices.path.absolute(), bounds, None if page is None else int(page))


def _find_grave_doubt(
    choices: Choices,
    walls: PrintedWalls,
    floor: Environment,
    containing: Floats | None,
    sheet_m2: float,
    yards: Sequence[BaseGeometry],
) -> tuple[str, str] | None:
    """Return why a floor cannot be right, and which choices may correct it; None if it may be right."""
    cell_m = walls.grid.cell_m
    drawn_m2 = floor.area + sum(part.area for part in floor.cut_off)
    drawn_m2 += max(walls.beyond_m2, sum(it.size for it in floor.doubts if it.kind == "area" and _is_beside(it, floor)))
    if containing is None and floor.area < LEAST_SHARE * (drawn_m2 - sum(yard.area for yard in yards)):
        thicker = choices.spell(walls=f"{walls.thinnest_m + 2 * cell_m:.2g}")
        return (
            f"the largest connected floor has only {floor.area:,.0f} m² of the {drawn_m2:,.0f} m² that are drawn",
            f"check the scale, take only broader lines for walls with {thicker}, ",
        )

    if drawn_m2 + walls.other_m2 < _LEAST_OF_SHEET * sheet_m2:
        return (
            f"the walls that were found enclose only {drawn_m2 / sheet_m2:.0%} of the sheet",
            "give a sharper picture of the building alone, ",
        )

    if choices.number("walls", ""):  # the user has said which lines are walls
        return None
    every_line = choices.spell(walls=f"{cell_m:.2g}", colour="walls")
    if walls.is_emptied:
        return (
            f"its walls make an empty hall of {floor.area:,.0f} m², and other lines draw rooms in it",
            f"write {every_line} if these are walls, ",
        )

    edge = floor.polygon.boundary  # lines that stand free are furniture
    missed = [doubt for doubt in floor.doubts if doubt.kind == "line" and doubt.shape.dwithin(edge, 0.3)]
    if (missed_m := sum(doubt.size for doubt in missed)) > _MOST_MISSED * floor.polygon.length / 2:
        x, y = missed[0].position
        return (
            f"{missed_m:,.0f} m of lines that look like walls lie on its floor, the longest at ({x:.1f}, {y:.1f})",
            f"write {every_line} if these are walls, ",
        )
    return None


def _is_beside(doubt: PlanDoubt, floor: Environment) -> bool:
    """Whether an area lies outside a floor's outer ring. An area in a hole, such as a solid core, does not count."""
    return not shapely.Polygon(floor.outer).contains(shapely.Point(doubt.position))


def _open_to_scale(choices: Choices) -> tuple[Image.Image, float, str, bool]:
    """Return a plan's picture, the side of its pixels in metres, that scale in words, and whether it is a laser map."""
    path = choices.path
    if choices.name is not None:
        raise UnreadableMap(f"{path}: there is no choice '{choices.name}' for a picture: it has {'=, '.join(_KEYS)}=")

    on_paper = is_page(path)
    key, other = ("scale", "resolution") if on_paper else ("resolution", "scale")
    given = choices.number(key, "the scale, as 1:100" if on_paper else "the metres along a pixel, as 0.025")
    length_m = choices.number("length", "the metres along the longer side of the building, as 30")
    if (given is None) == (length_m is None) or choices.number(other, "none"):
        own = "its scale, as in {0}#scale=1:100" if on_paper else "the metres along a pixel, as in {0}#resolution=0.025"
        grid = "" if on_paper else "; if a robot made it, name the .yaml file of its grid"
        raise UnreadableMap(
            f"{path}: a picture of a plan needs one scale: give the metres along the longer side of the building, as "
            f"in {path.name}#length=30, or {own.format(path.name)}{grid}"
        )

    if on_paper:
        picture, unit = open_page(path, choices.number("page", "its number"), choices.spell(page=1))
    else:
        picture, unit = open_picture(path)
    pixel_m = unit * given if given else (length_m or 0.0) / (0.8 * max(picture.size))
    if not SHEETS_M[0] <= pixel_m * max(picture.size) <= SHEETS_M[1]:
        raise UnreadableMap(
            f"{path}: at this scale it is {pixel_m * max(picture.size):,.1f} m long, and plans of {SHEETS_M[0]:g} to "
            f"{SHEETS_M[1]:g} m are read: correct the scale, or cut out the part that you need"
        )

    if kind := choices.word("kind", "drawing", "laser"):
        is_laser = kind == "laser"
    else:
        is_laser = not (on_paper or any(map(choices.has, _DRAWING_KEYS))) and is_laser_map(picture)

    if length_m is not None and is_laser:
        if (hull := measure_floor(read_laser_cells(picture)[0])).is_empty:
            raise _no_white(choices)
        pixel_m = length_m / _length_of(hull)
    elif length_m is not None:  # a first reading at a guessed scale shows how much of the sheet the building takes
        footprint, _ = enclose(_read_walls(choices, picture, pixel_m)[1])
        pixel_m *= length_m / _length_of(max(shapely.get_parts(footprint), key=shapely.area))
    said = f"scale 1:{pixel_m / unit:.4g}" if on_paper else f"{pixel_m / unit:.4g} m per pixel"
    return picture, pixel_m, said, is_laser


def _read_labels(plan: OriginalPlan) -> list[Label]:
    """The lines of text on a page. Letters in images are not recognised."""
    if plan.file.suffix.lower() == ".svg":
        return SvgDrawing(plan.file).labels(plan.bounds)
    return read_pdf_labels(plan) if is_page(plan.file) else []


def _read_walls(choices: Choices, picture: Image.Image, pixel_m: float) -> tuple[PrintedWalls, BaseGeometry]:
    """The walls as cells, and as an area in metres."""
    from planning.map_files.pictures.ink import find_ink  # scipy is slow to import, and a refused file does not need it
    from planning.map_files.pictures.printed_floor import make_solid
    from planning.map_files.pictures.walls import find_walls

    colour = choices.word("colour", "walls", "signs")
    thinnest_m = choices.number("walls", "the metres across the thinnest wall, as 0.1")
    frame = choices.word("frame", "none") is None
    colours, cell_m = in_cells(picture, pixel_m)
    is_coloured = None if colour is None else colour == "walls"
    walls = find_walls(find_ink(colours, cell_m), cell_m, thinnest_m, colour=is_coloured, frame=frame)
    if walls is None:
        raise _no_building(choices)
    outlines = walls.grid.outlines(walls.cells)
    check_corners(choices.path, int(shapely.get_num_coordinates(outlines).sum()), "name a plan with less detail")
    return walls, make_solid(outlines)


def _length_of(shape: shapely.Geometry) -> float:
    """The longer side of the smallest rectangle around a shape."""
    corners = shapely.get_coordinates(shapely.oriented_envelope(shape))
    return float(np.hypot(*np.diff(corners[:3], axis=0).T).max())


def _no_building(choices: Choices) -> UnreadableMap:
    return UnreadableMap(f"{choices.path}: no walls in it enclose a floor: check the scale, and that it shows a plan")


def _no_white(choices: Choices) -> UnreadableMap:
    return UnreadableMap(f"{choices.path}: a laser map shows its floor in white, and this has none: leave kind= out")


def _describe_yard(yard: BaseGeometry) -> str:
    inside = yard.representative_point()
    return (
        f"left out: a closed area of {yard.area:,.0f} m² amid the rooms, as a courtyard; to take it instead, put the "
        f"base station there, as at {inside.x:.1f},{inside.y:.1f}"
    )


def _describe(walls: PrintedWalls, area_m2: float, share: float) -> list[str]:
    """Return lines about which strokes were taken for walls, and what was left out."""
    cell_m = walls.grid.cell_m
    kind = "lines" if walls.has_colour else "black and grey lines"
    if walls.thinnest_m > cell_m:
        kind += f" of {walls.thinnest_m:.2g} m and wider"
    said = [
        f"walls: {kind}; doors are open; left out: text, symbols and thin lines, such as furniture and stairs",
        COMPARE_WITH_PLAN,
    ]
    if walls.has_frame:
        said.append("left out: a frame around the plan; if that is the outer wall, add frame=none behind #")
    if walls.other_m2:
        said.append(f"left out: another building or storey of about {walls.other_m2:.0f} m²; cut it out to read it")
    if walls.beyond_m2 > 0.05 * area_m2:
        said.append(
            f"left out: {walls.beyond_m2:.0f} m² that only thinner lines enclose; walls={cell_m:.2g} takes them"
        )
    if share < 0.995:
        said.append(f"{share:.0%} of the floor, the rest lies behind walls")
    return said
