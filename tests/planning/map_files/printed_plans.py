"""Draws one building in the styles in which plans are printed, and knows its floor."""

from __future__ import annotations

import io
from dataclasses import dataclass

import numpy as np
import shapely
from PIL import Image, ImageDraw, ImageFilter, ImageFont

SHEET_M = (26.0, 19.0)
OUTLINE = shapely.Polygon([(3, 4), (21, 4), (21, 11), (15, 11), (15, 16), (3, 16)])
"""An L; a corridor runs along it between y = 9 and y = 11."""
PARTITIONS = [
    [(3, 9), (21, 9)], [(3, 11), (15, 11)], [(7.5, 4), (7.5, 9)], [(12, 4), (12, 9)], [(17, 4), (17, 9)],
    [(7, 11), (7, 16)], [(11, 11), (11, 16)],
]  # fmt: skip
DOORS = [(4, 9, -1), (8.5, 9, -1), (13, 9, -1), (18, 9, -1), (4, 11, 1), (8, 11, 1), (12, 11, 1)]
"""Hinge, and to which side the leaf opens; each is 1 m wide."""
ROOMS = [(5.2, 6), (9.7, 6), (14.5, 6), (19, 6), (5, 14), (9, 14), (13, 14)]
WINDOWS = [(x - 0.8, 4 if y < 9 else 16, x + 0.8) for x, y in ROOMS]
COLUMN = shapely.box(15.3, 7.3, 15.8, 7.8)


@dataclass(frozen=True)
class Style:
    """Lengths are metres in the building."""

    outer_m: float = 0.3
    inner_m: float = 0.14
    line_m: float = 0.03
    wall: str = "black"
    pen: str = "black"
    paper: str = "white"
    hollow: bool = False
    hatched: bool = False
    thresholds: bool = False
    furniture: bool = False
    escape_signs: bool = False
    frame: bool = False
    dimensions: bool = False


def walls_of(style: Style) -> shapely.Geometry:
    outer = OUTLINE.exterior.buffer(style.outer_m / 2, join_style="mitre")
    inner = shapely.MultiLineString(PARTITIONS).buffer(style.inner_m / 2, cap_style="flat")
    doors = [shapely.box(x, y - 0.3, x + 1, y + 0.3) for x, y, _ in DOORS] + [shapely.box(2.5, 9.4, 3.5, 10.6)]
    return shapely.union_all([outer, inner, COLUMN]) - shapely.union_all(doors)


def floor_of(style: Style) -> shapely.Geometry:
    return OUTLINE - walls_of(style)


def draw(style: Style, pixel_m: float = 0.025) -> Image.Image:
    """The sheet; it is drawn twice as large and reduced, as printers smooth their lines."""
    per_m = 2 / pixel_m
    sheet = Image.new("RGB", (round(SHEET_M[0] * per_m), round(SHEET_M[1] * per_m)), style.paper)
    pen = ImageDraw.Draw(sheet)

    def at(shape: shapely.Geometry) -> list[tuple[float, float]]:
        return [(x * per_m, (SHEET_M[1] - y) * per_m) for x, y in shapely.get_coordinates(shape)]

    def line(shape: shapely.Geometry, width_m: float = style.line_m, colour: str = style.pen) -> None:
        for part in shapely.get_parts(shape):
            pen.line(at(part), fill=colour, width=max(1, round(width_m * per_m)), joint="curve")

    def fill(shape: shapely.Geometry, colour: str) -> None:
        mask = Image.new("1", sheet.size)
        for part in shapely.get_parts(shape):
            ImageDraw.Draw(mask).polygon(at(part.exterior), fill=1)
            for hole in part.interiors:
                ImageDraw.Draw(mask).polygon(at(hole), fill=0)
        sheet.paste(colour, mask=mask)

    def write(x: float, y: float, text: str, size_m: float) -> None:
        pen.text(at(shapely.Point(x, y))[0], text, style.pen, ImageFont.load_default(size_m * per_m), "mm")

    walls = walls_of(style) - shapely.union_all([shapely.box(x0, y - 0.3, x1, y + 0.3) for x0, y, x1 in WINDOWS])
    if style.escape_signs:
        fill(shapely.box(3, 9, 21, 11), "#9fdc9f")
        fill(shapely.box(7.5, 4, 12, 9), "#ffe9a8")
        for x, y, side in DOORS:
            line(shapely.LineString([(x + 0.5, y + 2 * side), (x + 0.5, 10), (2, 10)]), 0.18, "#008a3c")
    if style.hollow:
        line(walls.boundary)
        fill(COLUMN, style.wall)
    else:
        fill(walls, style.wall)
    if style.hatched:
        line(walls & shapely.MultiLineString([[(x, 0), (x + 19, 19)] for x in np.arange(-19, 26, 0.2)]), 0.015)
    for x0, y, x1 in WINDOWS:
        for across in (-0.5, 0.0, 0.5):
            line(shapely.LineString([(x0, y + across * style.outer_m), (x1, y + across * style.outer_m)]))
    for x, y, side in DOORS:
        turns = np.linspace(0, np.pi / 2, 20)
        line(shapely.LineString([*zip(x + np.cos(turns), y + side * np.sin(turns), strict=True), (x, y)]))
        for across in (-0.5, 0.5) if style.thresholds else ():
            line(shapely.LineString([(x, y + across * style.inner_m), (x + 1, y + across * style.inner_m)]))
    for number, (x, y) in enumerate(ROOMS):
        write(x, y, f"Room {number}08", 0.45)
        if style.furniture:
            line(shapely.box(x - 0.8, y - 1.4, x + 0.8, y - 0.6).boundary)
            line(shapely.Point(x + 1.2, y - 1).buffer(0.25).boundary)
    if style.furniture:
        line(shapely.box(19.9, 6.5, 20.85, 8.5).boundary)
    if style.escape_signs:
        fill(shapely.box(11.7, 6, 12.3, 6.6), "#d81e1e")  # an extinguisher, printed over a wall
        fill(shapely.Point(16, 10.5).buffer(0.3), "#1450c8")
    if style.dimensions:
        line(shapely.MultiLineString([[(2.5, 3), (21.5, 3)], *([(x, 2.8), (x, 3.8)] for x in (3, 12, 21))]))
        line(shapely.MultiLineString([[(1.8, 3.5), (1.8, 16.5)], *([(1.6, y), (3, y)] for y in (4, 16))]))
    if style.frame:
        line(shapely.box(0.5, 0.5, 25.5, 18.5).boundary, 0.12)
        line(shapely.box(17, 0.5, 25.5, 2.2).boundary, 0.06)
        line(shapely.box(22.3, 5, 25, 12).boundary, 0.1)
        write(23.6, 11, "Legend", 0.5)
    write(12, 17.4, "GROUND FLOOR", 1.1)
    fill(shapely.box(3, 1.6, 8, 1.8), style.pen)
    return sheet.reduce(2)


def doubtful(pixel_m: float = 0.025) -> Image.Image:
    """The plain sheet with a room that has no door, a thin line across another, and stairs in colour."""
    sheet = draw(Style(), pixel_m)
    pen = ImageDraw.Draw(sheet)

    def box(x0: float, y0: float, x1: float, y1: float) -> list[float]:
        return [x0 / pixel_m, (SHEET_M[1] - y1) / pixel_m, x1 / pixel_m, (SHEET_M[1] - y0) / pixel_m]

    pen.rectangle(box(11.9, 11.08, 13.2, 12.2), "white")
    pen.rectangle(box(11.9, 10.93, 13.1, 11.07), "black")
    pen.line(box(12, 6.6, 17, 6.6), "black")
    for y in np.arange(6.6, 8.5, 0.28):
        pen.rectangle(box(19.3, y, 20.5, y + 0.28), outline="#2060e0")
    return sheet


def turned(sheet: Image.Image, degrees: float) -> Image.Image:
    """The sheet, turned about its middle."""
    return sheet.rotate(degrees, Image.Resampling.BICUBIC, fillcolor=sheet.getpixel((0, 0)))


def photographed(sheet: Image.Image) -> Image.Image:
    """The sheet on a dark table, a little askew, in warm and uneven light, blurred, noisy, and saved as JPEG."""
    w, h = sheet.size
    corners = (-0.05 * w, -0.04 * h, -0.03 * w, 1.06 * h, 1.03 * w, 1.04 * h, 1.05 * w, -0.06 * h)
    size = round(1.08 * w), round(1.1 * h)
    seen = sheet.transform(size, Image.Transform.QUAD, corners, Image.Resampling.BICUBIC, fillcolor="#4a3526")
    x, y = np.meshgrid(np.linspace(0, 1, size[0]), np.linspace(0, 1, size[1]))
    light = (0.9 - 0.25 * x - 0.15 / (1 + np.exp(40 * (x + y - 0.8))))[..., None] * (1.0, 0.93, 0.8)
    shades = (25 + 0.9 * np.asarray(seen.filter(ImageFilter.GaussianBlur(0.9)))) * light
    shades += np.random.default_rng(0).normal(0, 4, shades.shape)
    saved = io.BytesIO()
    Image.fromarray(shades.clip(0, 255).astype(np.uint8)).save(saved, "JPEG", quality=70)
    return Image.open(saved)


STYLES = {
    "solid": Style(furniture=True, dimensions=True, thresholds=True),
    "escape": Style(escape_signs=True, frame=True),
    "hollow": Style(hollow=True, inner_m=0.18, line_m=0.025, furniture=True, frame=True),
    "hatched": Style(hollow=True, hatched=True, inner_m=0.18, line_m=0.025),
    "one pen": Style(outer_m=0.05, inner_m=0.05, line_m=0.05),
    "thin partitions": Style(inner_m=0.04, line_m=0.04),
    "grey": Style(wall="#909090", furniture=True),
    "navy": Style(wall="#1a2f9a", furniture=True, frame=True),
    "blueprint": Style(wall="white", pen="white", paper="#17407f"),
}
