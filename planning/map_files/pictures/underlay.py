"""Gives the original plan of a map in a size that suits a screen."""

from __future__ import annotations

import io
from typing import Final

import numpy as np
from PIL import Image, ImageDraw

from planning.environment.original_plan import OriginalPlan
from planning.map_files.pictures.sheet import open_page, open_picture
from planning.map_files.text_file import is_page

LONGEST_SIDE: Final = 2400
"""Greatest width and height of the picture, in pixels."""

_MOST_COPIED_BYTES: Final = 2_000_000

_GRID_SUFFIXES: Final = (".yaml", ".yml")

_OCCUPIED = 0
_UNEXPLORED = 205
_FREE = 255
"""Greys of a grid, as ROS saves them."""


def open_underlay(plan: OriginalPlan) -> Image.Image:
    """The plan in RGB. It fills ``plan.bounds``, with its first row at the top.

    Raises:
        UnreadableMap: its file is gone or damaged.
    """
    suffix = plan.file.suffix.lower()
    if suffix == ".dxf":
        picture = _draw_dxf(plan)
    elif suffix in _GRID_SUFFIXES:
        picture = _draw_grid(plan)
    elif is_page(plan.file):
        picture, _ = open_page(plan.file, plan.page, f"{plan.file.name}#page=1")
    else:
        picture, _ = open_picture(plan.file)
    picture.thumbnail((LONGEST_SIDE, LONGEST_SIDE))
    return picture


def _fit(plan: OriginalPlan) -> tuple[tuple[int, int], tuple[float, float]]:
    """Return the width and height of a drawn plan in pixels, and the width and height of a pixel in metres."""
    west, south, east, north = plan.bounds
    pixel_m = max(east - west, north - south) / LONGEST_SIDE
    width = max(1, round((east - west) / pixel_m))
    height = max(1, round((north - south) / pixel_m))
    return (width, height), ((east - west) / width, (north - south) / height)


def _draw_dxf(plan: OriginalPlan) -> Image.Image:
    """Draw the lines of all visible layers, so that the lines that were not taken for walls show too."""
    from planning.map_files.cad.dxf_file import read_visible_lines

    size, (wide_m, high_m) = _fit(plan)
    picture = Image.new("RGB", size, "white")
    pen = ImageDraw.Draw(picture)
    for line in read_visible_lines(plan.file, plan.unit_m):
        pixels = (line - (plan.bounds[0], plan.bounds[3])) / (wide_m, -high_m)
        if np.abs(pixels).max() < 100 * LONGEST_SIDE:  # Pillow visits each pixel of a line, with 32-bit coordinates
            pen.line(pixels.ravel().tolist(), "black", 2)
    return picture


def _draw_grid(plan: OriginalPlan) -> Image.Image:
    """The cells of a grid, turned by its yaw."""
    from planning.map_files.grid_file import GridFile
    from planning.map_files.grid_image import read_cells

    grid = GridFile(plan.file)
    cells = read_cells(grid)
    greys = np.full(cells.free.shape, _OCCUPIED, np.uint8)
    greys[cells.unexplored] = _UNEXPLORED
    greys[cells.free] = _FREE

    size, (wide_m, high_m) = _fit(plan)
    shrunk = max(1, int(wide_m / grid.resolution_m))  # else thin walls would fall between the samples
    west = plan.bounds[0]
    north = plan.bounds[3]
    corner, right, below = (
        grid.to_lattice(point) / shrunk for point in ((west, north), (west + wide_m, north), (west, north - high_m))
    )
    affine = np.column_stack([right - corner, below - corner, corner]).ravel().tolist()
    source = Image.fromarray(greys).reduce(shrunk)
    return source.transform(size, Image.Transform.AFFINE, affine, fillcolor=_UNEXPLORED).convert("RGB")


def underlay_as_webp(plan: OriginalPlan) -> bytes:
    """The picture of :func:`open_underlay` as a WebP file, without the metadata of the original.

    Raises:
        UnreadableMap: its file is gone or damaged.
    """
    picture = open_underlay(plan)
    if plan.file.name.endswith(".plan.webp") and plan.file.stat().st_size <= _MOST_COPIED_BYTES:
        return plan.file.read_bytes()  # saved with a map before; each new encoding would blur it more
    encoded = io.BytesIO()
    if plan.file.suffix.lower() in _GRID_SUFFIXES:  # with so few greys, this is quicker and smaller
        picture.save(encoded, "WEBP", lossless=True, quality=0, method=0)
    else:
        picture.save(encoded, "WEBP", quality=85, method=2)
    return encoded.getvalue()
