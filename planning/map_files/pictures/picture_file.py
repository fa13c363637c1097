"""Reads a picture of a printed plan, or a page of a PDF or SVG, as a map.

The map's origin is the lower left corner of the picture; x runs to the right and y up. A picture has no scale, so the
user gives one behind its name: ``plan.png#resolution=0.025``, ``plan.jpg#length=30`` or ``plan.pdf#scale=1:100``.
"""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Final, cast

import numpy as np
import shapely
from PIL import Image

from planning.arrays import Bools, Floats, Ints
from planning.environment.original_plan import OriginalPlan
from planning.map_files.choices import Choices
from planning.map_files.floor_polygon import Label
from planning.map_files.names.naming import with_lettered_rooms
from planning.map_files.names.pdf_labels import read_pdf_labels
from planning.map_files.outer_walls import describe_openings, enclose
from planning.map_files.pictures.sheet import in_cells, open_page, open_picture
from planning.map_files.pictures.svg_drawing import SvgDrawing
from planning.map_files.space_parts import NoSpace, find_part
from planning.map_files.text_file import COMPARE_WITH_PLAN, UnreadableMap, check_corners, is_page
from planning.map_files.wall_lines import close_gaps, widen

if TYPE_CHECKING:
    from planning.environment.environment import Environment
    from planning.map_files.pictures.walls import PrintedWalls

SHEETS_M: Final = (3.0, 600.0)
"""Least and greatest length of what a sheet shows."""

GAP_M: Final = 0.3
"""Narrower gaps and nooks are no floor."""

_KEYS: Final = ("resolution", "length", "scale", "page", "walls", "colour", "frame")
_LEAST_ROOM_M2: Final = 1.5
_LEAST_OF_SHEET: Final = 0.1
"""Walls that enclose a smaller share of the sheet may be a legend, beside a building that is too faint."""


@np.errstate(invalid="ignore", divide="ignore")  # raised within buffers whose result is right
def read_plan(path: Path, wanted: str | None, containing: Floats | None) -> Environment:
    """The floor of the largest building in a picture.

    Args:
        path: an image, a PDF or an SVG.
        wanted: the choices behind ``#``; `maps/README.md` lists them.
        containing: (2,) metres: take the part of the floor that holds this point, else the largest.

    Raises:
        UnreadableMap: the file cannot be read, has no scale, or shows no building; or the floor is far smaller or
            emptier than the drawing.
    """
    choices = Choices(path, wanted, *_KEYS)
    picture, pixel_m, said = open_to_scale(path, wanted)
    from planning.environment.environment import Environment  # slow to import

    walls, solid, cell_m = _read_walls(choices, picture, pixel_m)
    footprint, openings = enclose(solid)
    space = widen(widen(shapely.difference(footprint, solid), -GAP_M / 2), GAP_M / 2)
    rooms = shapely.get_parts(shapely.simplify(shapely.difference(space, solid), 1.5 * cell_m))
    space = shapely.union_all(shapely.make_valid(rooms[shapely.area(rooms) > _LEAST_ROOM_M2]))
    check_corners(path, int(shapely.get_num_coordinates(space)), "cut out the part of the plan that you need")
    try:
        part = find_part(space, containing, least_width_m=2 * GAP_M)
    except NoSpace:
        raise _no_building(choices) from None
    area_m2 = shapely.Polygon(part.outer, part.holes).area
    drawn_m2 = area_m2 / part.share + max(walls.beyond_m2, 0.0)
    thicker = choices.spell(walls=f"{walls.thinnest_m + 2 * cell_m:.2g}")
    choices.question_part(
        area_m2, drawn_m2, containing, f"check the scale, take only broader lines for walls with {thicker}"
    )
    sheet_m2 = picture.width * picture.height * pixel_m**2
    if drawn_m2 + walls.other_m2 < _LEAST_OF_SHEET * sheet_m2 and not choices.accepts_part:
        raise UnreadableMap(
            f"{path}: the walls that were found enclose only {drawn_m2 / sheet_m2:.0%} of the sheet: give a sharper "
            f"picture of the building alone, or take these {area_m2:,.0f} m² with {choices.spell(part='largest')}"
        )
    if walls.is_emptied and not choices.number("walls", "") and not choices.accepts_part:
        raise UnreadableMap(
            f"{path}: its walls make an empty hall of {area_m2:,.0f} m², and other lines draw rooms in it: write "
            f"{choices.spell(walls=f'{cell_m:.2g}', colour='walls')} if these are walls, or "
            f"{choices.spell(walls=f'{walls.thinnest_m:.2g}')} if not"
        )
    assumptions = [f"{said}; the building is {' × '.join(f'{side:.1f}' for side in _sides(footprint))} m"]
    assumptions += _describe(walls, cell_m, area_m2, part.share) + describe_openings(openings)
    environment = Environment(
        part.outer, part.holes, path.stem, source=f"plan {path.name}", assumptions=assumptions, cut_off=part.rest
    )
    page = choices.number("page", "its number")
    bounds = (0.0, 0.0, picture.width * pixel_m, picture.height * pixel_m)
    plan = OriginalPlan(path.absolute(), bounds, None if page is None else int(page))
    return with_lettered_rooms(environment, _read_labels(plan), are_names=False).with_plan(plan)


@np.errstate(invalid="ignore", divide="ignore")
def open_to_scale(path: Path, wanted: str | None) -> tuple[Image.Image, float, str]:
    """The picture of a plan, the side of its pixels in metres, and that scale in words; see :func:`read_plan`."""
    choices = Choices(path, wanted, *_KEYS)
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
    if length_m is not None:  # a first reading at a guessed scale tells how much of the sheet the building takes
        footprint, _ = enclose(_read_walls(choices, picture, pixel_m)[1])
        pixel_m *= length_m / _sides(max(shapely.get_parts(footprint), key=shapely.area))[0]
    return picture, pixel_m, f"scale 1:{pixel_m / unit:.4g}" if on_paper else f"{pixel_m / unit:.4g} m per pixel"


def _read_labels(plan: OriginalPlan) -> list[Label]:
    """The lines of text on a page. Letters in images are not recognised."""
    if plan.file.suffix.lower() == ".svg":
        return SvgDrawing(plan.file).labels(plan.bounds)
    return read_pdf_labels(plan) if is_page(plan.file) else []


def _read_walls(choices: Choices, picture: Image.Image, pixel_m: float) -> tuple[PrintedWalls, shapely.Geometry, float]:
    """The walls as cells and as polygons in metres, and the side of a cell."""
    from planning.map_files.pictures.ink import find_ink  # scipy is slow to import, and refusals need none
    from planning.map_files.pictures.walls import find_walls

    colour = choices.word("colour", "walls", "signs")
    thinnest_m = choices.number("walls", "the metres across the thinnest wall, as 0.1")
    frame = choices.word("frame", "none") is None
    colours, cell_m = in_cells(picture, pixel_m)
    is_coloured = None if colour is None else colour == "walls"
    walls = find_walls(find_ink(colours, cell_m), cell_m, thinnest_m, colour=is_coloured, frame=frame)
    if not walls.cells.any():
        raise _no_building(choices)
    outlines = _outlines(walls.cells, cell_m)
    check_corners(choices.path, int(shapely.get_num_coordinates(outlines).sum()), "name a plan with less detail")
    return walls, close_gaps(shapely.union_all(outlines), GAP_M / 2), cell_m


def _outlines(cells: Bools, cell_m: float) -> list[shapely.Geometry]:
    """Cells (h, w), highest row first, as polygons in metres without the steps of the raster."""
    from contourpy import contour_generator

    padded = np.pad(cells[::-1], 1).astype(np.float32)
    filled = contour_generator(z=padded, fill_type="OuterOffset").filled(0.5, 2.0)
    points, offsets = cast("tuple[list[Floats], list[Ints]]", filled)
    rings = (np.split((corners - 0.5) * cell_m, ends[1:-1]) for corners, ends in zip(points, offsets, strict=True))
    return [shapely.make_valid(shapely.Polygon(outer, holes).simplify(1.2 * cell_m)) for outer, *holes in rings]


def _sides(shape: shapely.Geometry) -> list[float]:
    """The sides of the smallest rectangle around a shape, the longer first."""
    corners = shapely.get_coordinates(shapely.oriented_envelope(shape))
    return sorted(np.hypot(*np.diff(corners[:3], axis=0).T).tolist(), reverse=True)


def _no_building(choices: Choices) -> UnreadableMap:
    return UnreadableMap(f"{choices.path}: no walls in it enclose a floor: check the scale, and that it shows a plan")


def _describe(walls: PrintedWalls, cell_m: float, area_m2: float, share: float) -> list[str]:
    """Lines about what was taken for walls, and what was left out."""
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
