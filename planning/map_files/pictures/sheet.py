"""Opens a picture, or a page of a PDF or SVG, and resamples it to cells whose size suits the search for walls."""

from __future__ import annotations

import io
import math
import re
import warnings
from pathlib import Path
from typing import Any, Final

import numpy as np
from PIL import Image, ImageOps

from planning.arrays import Bytes
from planning.map_files.pictures.svg_drawing import SvgDrawing
from planning.map_files.text_file import UnreadableMap, check_size

MOST_PIXELS: Final = 80_000_000
MOST_FILE_BYTES: Final = 200_000_000

CELL_M: Final = 0.02
"""Side of a cell: the thinnest walls are four cells wide, and most other lines one or two."""
MOST_CELLS: Final = 6_000_000
"""Greatest number of cells. A larger sheet gets larger cells."""

POINT_M: Final = 0.0254 / 72
"""The unit of a PDF on paper."""

_KEPT_PIXELS: Final = 4 * MOST_CELLS
"""Greatest number of pixels that is kept. A larger picture is reduced as soon as it is read."""


def open_picture(path: Path) -> tuple[Image.Image, float]:
    """Return a picture, upright, in RGB on white, and the factor by which its sides were reduced.

    Raises:
        UnreadableMap: the file is not a picture, is damaged, or is too large.
    """
    check_size(path, MOST_FILE_BYTES)
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # about its size, for which we have a limit, and about damaged metadata
            with Image.open(path, formats=("PNG", "JPEG", "TIFF", "BMP", "GIF", "WEBP")) as image:
                if image.width * image.height > MOST_PIXELS:
                    raise Image.DecompressionBombError
                factor = math.ceil(math.sqrt(image.width * image.height / _KEPT_PIXELS))
                picture = _reduced(image, factor)
                picture.getexif()[_ORIENTATION] = image.getexif().get(_ORIENTATION, 1)
                return ImageOps.exif_transpose(picture), float(factor)
    except Image.DecompressionBombError:
        raise UnreadableMap(
            f"{path}: it has over {MOST_PIXELS // 10**6} million pixels, more than are read: save it smaller"
        ) from None
    except FileNotFoundError:
        raise UnreadableMap(f"{path}: no such map file: check the path") from None
    except (OSError, SyntaxError, ValueError) as fault:
        why = getattr(fault, "strerror", None) or "it is damaged, or of another format"
        raise UnreadableMap(f"{path}: this picture cannot be read ({why}): save it again as PNG or JPEG") from None


_ORIENTATION: Final = 0x0112
"""The Exif tag in which a camera records how it was held."""


def _reduced(image: Image.Image, factor: int) -> Image.Image:
    """Return the image in RGB on white, reduced by a factor.

    The image is converted in strips, because converting it at once takes 300 MB.
    """
    result = Image.new("RGB", (math.ceil(image.width / factor), math.ceil(image.height / factor)))
    for top in range(0, image.height, 256 * factor):
        strip = image.crop((0, top, image.width, min(top + 256 * factor, image.height)))
        if strip.mode.startswith("I"):  # 16 bits, which a conversion would clip
            strip = Image.fromarray((np.asarray(strip) >> 8).astype(np.uint8))
        if strip.has_transparency_data:
            strip = Image.alpha_composite(Image.new("RGBA", strip.size, "white"), strip.convert("RGBA"))
        result.paste(strip.convert("RGB").reduce(factor), (0, top // factor))
    return result


def open_page(path: Path, page: float | None, example: str) -> tuple[Image.Image, float]:
    """A page of a PDF, or an SVG drawing, in RGB, and how many metres of paper lie along a pixel.

    Args:
        path: the file.
        page: the page's number from 1; None: the only page.
        example: how the user would name a page.

    Raises:
        UnreadableMap: the file is damaged, locked or too large, or the page has to be named.
    """
    if path.suffix.lower() == ".svg":
        if page not in (None, 1):
            raise UnreadableMap(f"{path}: it has 1 page: leave page= out")
        return SvgDrawing(path).render(2 * MOST_CELLS)

    import pypdfium2

    check_size(path, MOST_FILE_BYTES)
    try:
        with pypdfium2.PdfDocument(path) as document:
            pages = len(document)
            if (page is None and pages > 1) or (page or 1) not in range(1, pages + 1):
                noun = "page" if pages == 1 else "pages"
                raise UnreadableMap(f"{path}: it has {pages} {noun}: name one, as in {example}")
            chosen = document[int(page or 1) - 1]
            zoom = math.sqrt(2 * MOST_CELLS / math.prod(chosen.get_size()))
            unit_m = POINT_M * _user_unit(document, int(page or 1) - 1)
            return chosen.render(scale=zoom).to_pil().convert("RGB"), unit_m / zoom
    except FileNotFoundError:
        raise UnreadableMap(f"{path}: no such map file: check the path") from None
    except (pypdfium2.PdfiumError, OSError):
        raise UnreadableMap(f"{path}: this PDF is damaged or has a password: save the page again") from None


def _user_unit(document: Any, index: int) -> float:
    """Return the points per unit of a page. Large sheets state this as ``/UserUnit``, which pdfium does not report.

    To find the value, the page is saved as a PDF of its own. pdfium then writes the page's dictionary as plain text,
    even if the original was compressed.
    """
    import pypdfium2

    saved = io.BytesIO()
    with pypdfium2.PdfDocument.new() as alone:
        alone.import_pages(document, [index])
        alone.save(saved)
    found = re.search(rb"/UserUnit\s*\+?(\d+\.?\d*|\.\d+)(\s+0\s+R)?", saved.getbuffer())
    if found and found[2]:
        found = re.search(rb"\s%b 0 obj\s*(\d+\.?\d*|\.\d+)" % found[1], saved.getbuffer())
    return (float(found[1]) if found else 0.0) or 1.0


def in_cells(picture: Image.Image, pixel_m: float) -> tuple[Bytes, float]:
    """The colours (h, w, 3) of a picture whose pixels have a side of ``pixel_m``, and the side of a cell, metres."""
    cell_m = max(CELL_M, pixel_m / 2, pixel_m * math.sqrt(picture.width * picture.height / MOST_CELLS))
    if 1.0 <= pixel_m / cell_m <= 1.3:  # resampling by such a small factor only blurs
        return np.asarray(picture), pixel_m
    size = [max(1, math.floor(side * pixel_m / cell_m)) for side in picture.size]
    width, height = (min(side * cell_m / pixel_m, most) for side, most in zip(size, picture.size, strict=True))
    box = (0.0, picture.height - height, width, float(picture.height))  # the lower left corner stays the origin
    return np.asarray(picture.resize((size[0], size[1]), Image.Resampling.BICUBIC, box)), cell_m
