"""Reads the plan of a draft. A map reader's error is returned and not raised, so that the user can go on."""

from __future__ import annotations

import io
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Final

from PIL import Image

from launcher.editor.draft import PlanDraft
from planning.building_limits import MOST_STOREYS
from planning.environment import Environment
from planning.map_files.pictures.other_readings import OtherReading
from planning.map_files.pictures.picture_file import read_picture
from planning.map_files.pictures.sheet import open_page, open_picture
from planning.map_files.pictures.underlay import LONGEST_SIDE, open_underlay
from planning.map_files.storeys.level_choice import ALL
from planning.map_files.text_file import LevelNeeded, UnreadableMap, is_page, is_plan

SCALE_KEYS: Final = ("resolution", "scale", "length")
"""The options that give a picture its scale."""

KEPT: Final = MOST_STOREYS + 3
"""Number of results that are cached for each slow step: one for each storey, and a few for undoing."""

_UNSCALED_M: Final = 40.0
"""A picture without a scale is shown as if it were this long."""


@dataclass(frozen=True, eq=False)
class PlanPicture:
    """A picture for the page."""

    png: bytes
    sides: tuple[float, float]
    """Width and height of the original. They are in pixels for an image, and in metres of paper for a page."""


@dataclass(frozen=True, eq=False)
class PlanReading:
    """The result of reading a file."""

    floor: Environment | None = None
    refusal: str = ""
    """Why there is no floor, or why the reader doubts the floor that it has found."""
    levels: tuple[str, ...] = ()
    """The levels among which the user has to choose, where ``all`` means the whole building. For a PDF with several
    pages, the levels are its pages."""
    picture: PlanPicture | None = None
    bounds: tuple[float, float, float, float] | None = None
    """The picture's bounds: (x_min, y_min, x_max, y_max), metres, map frame."""
    needs_scale: bool = False
    others: tuple[OtherReading, ...] = ()


def read_draft(draft: PlanDraft) -> PlanReading:
    """Read the plan of a draft. The latest results are cached."""
    reading = _read(Path(draft.file), draft.level, draft.options)
    return reading if draft.storey is None else _read_storey(reading, Path(draft.file), draft.storey)


def scale_key(file: Path) -> str:
    """The option that gives the metres per unit of :attr:`PlanPicture.sides`."""
    return "scale" if is_page(file) else "resolution"


@lru_cache(maxsize=KEPT)
def _read_storey(reading: PlanReading, file: Path, number: int) -> PlanReading:
    if reading.floor is None or number >= len(reading.floor.drawn):
        return PlanReading(refusal=reading.refusal or f"{file.name} has changed, and no longer has this storey")
    return _with_picture(PlanReading(reading.floor.drawn[number]), file)


@lru_cache(maxsize=KEPT)
def _read(file: Path, level: str, options: tuple[tuple[str, str], ...]) -> PlanReading:
    entries = [f"{key}={value}" if key else value for key, value in options]
    if not is_plan(file):
        return _with_picture(_load(file, [level, *entries] if level else entries), file)

    page = int(level) if level.isdecimal() else 1
    try:
        picture = _open_picture(file, page)
    except UnreadableMap as problem:
        return PlanReading(refusal=_without_folder(problem, file))
    pages = _list_pages(file) if file.suffix.lower() == ".pdf" else ()
    has_scale = any(key in SCALE_KEYS for key, _ in options)
    found = _load_picture(file, [*entries, f"page={page}"] if pages else entries) if has_scale else PlanReading()

    width, height = picture.sides
    try:
        unit_m = float(dict(options)[scale_key(file)].removeprefix("1:"))
    except (KeyError, ValueError):
        unit_m = 0.0
    if found.floor is not None and found.floor.plan is not None:
        unit_m = found.floor.plan.bounds[2] / width
    needs_scale = not 0.0 < unit_m * width < 1e6
    unit_m = _UNSCALED_M / max(width, height) if needs_scale else unit_m
    bounds = (0.0, 0.0, unit_m * width, unit_m * height)
    return PlanReading(
        floor=found.floor,
        refusal=found.refusal,
        levels=pages,
        picture=picture,
        bounds=bounds,
        needs_scale=needs_scale,
        others=found.others,
    )


def _with_picture(found: PlanReading, file: Path) -> PlanReading:
    """Add the picture of the original plan, if there is one, to the reading of a file that states its own scale."""
    if found.floor is None or (plan := found.floor.plan) is None:
        return found
    try:
        picture = open_underlay(plan)
    except UnreadableMap as problem:
        return PlanReading(found.floor, _without_folder(problem, file))
    return PlanReading(found.floor, found.refusal, picture=_for_page(picture, 1.0), bounds=plan.bounds)


def _load_picture(file: Path, entries: list[str]) -> PlanReading:
    """Read a picture. Even a very doubtful floor is accepted, because the user sees it and can correct it."""
    try:
        reading = read_picture(file, ",".join(entries))
    except ValueError as problem:
        return PlanReading(refusal=_without_folder(problem, file))
    doubt = reading.grave_doubt and f"This floor is probably wrong: {reading.grave_doubt}"
    return PlanReading(reading.floor, doubt, others=reading.others)


def _load(file: Path, entries: list[str]) -> PlanReading:
    """Read a map file. A doubtful floor is accepted, because the user can correct it."""
    refusal = ""
    for chosen in (entries, [*entries, "part=largest"]):
        try:
            return PlanReading(Environment.load(f"{file}#{','.join(chosen)}" if chosen else file), refusal)
        except LevelNeeded as problem:
            levels = (*problem.levels, ALL) if len(problem.levels) > 1 and ALL not in problem.levels else problem.levels
            return PlanReading(levels=levels, refusal="" if levels else str(problem))
        except ValueError as problem:
            refusal = refusal or _without_folder(problem, file)
    return PlanReading(refusal=refusal)


@lru_cache(maxsize=2)
def _open_picture(file: Path, page: int) -> PlanPicture:
    return _for_page(*(open_page(file, page, f"{file.name}#page=1") if is_page(file) else open_picture(file)))


def _list_pages(file: Path) -> tuple[str, ...]:
    import pypdfium2  # slow to import

    with pypdfium2.PdfDocument(file) as document:
        return tuple(str(index + 1) for index in range(len(document))) if len(document) > 1 else ()


def _for_page(picture: Image.Image, unit: float) -> PlanPicture:
    sides = (unit * picture.width, unit * picture.height)
    encoded = io.BytesIO()
    picture.thumbnail((LONGEST_SIDE, LONGEST_SIDE))
    picture.save(encoded, "PNG", compress_level=1)
    return PlanPicture(encoded.getvalue(), sides)


def _without_folder(problem: ValueError, file: Path) -> str:
    """An error's text without the file's folder, because the user does not know the folder of an upload."""
    return str(problem).replace(f"{file.parent}/", "")
