"""Reads the text layer of a PDF plan. A scanned plan has no text layer, and letters in images are not recognised."""

from __future__ import annotations

import ctypes
import math
from collections.abc import Iterator
from statistics import median
from typing import Any, Final

import numpy as np

from planning.environment.original_plan import OriginalPlan
from planning.map_files.floor_polygon import Label

_MOST_LETTERS: Final = 50_000
_GAP: Final = 1.8
"""Greatest distance between the centres of two successive letters of one label, in heights of a letter."""
_GRID: Final = 100_000
"""Number of steps along each side of the page. PDFium gives positions as whole numbers of these steps."""


def read_pdf_labels(plan: OriginalPlan) -> list[Label]:
    """The lines of text on the page of a plan that has been read before."""
    import pypdfium2

    left, bottom, right, top = plan.bounds
    labels = []
    with pypdfium2.PdfDocument(plan.file) as document:
        page = document[(plan.page or 1) - 1]
        for text, (x, y), size in _find_lines(page.get_textpage()):
            across = ctypes.c_int()
            down = ctypes.c_int()
            pypdfium2.raw.FPDF_PageToDevice(page, 0, 0, _GRID, _GRID, 0, x, y, across, down)  # pages may be turned
            position = left + (right - left) * across.value / _GRID, top - (top - bottom) * down.value / _GRID
            labels.append(Label(text, position, size * (right - left) / page.get_width()))
    return labels


def _find_lines(page: Any) -> Iterator[tuple[str, list[float], float]]:
    """Text, centre (2,) and height of each run of letters, in the units of the page."""
    import pypdfium2

    runs: list[list[tuple[str, float, float, float]]] = [[]]
    space = ""
    for index in range(min(page.count_chars(), _MOST_LETTERS)):
        letter = chr(min(pypdfium2.raw.FPDFText_GetUnicode(page, index), 0x10FFFF))
        if letter.isspace():
            space = " "
            runs += [[]] if letter == "\n" else []
            continue

        x0, y0, x1, y1 = page.get_charbox(index, loose=True)
        x, y = (x0 + x1) / 2, (y0 + y1) / 2
        size = max(x1 - x0, y1 - y0)
        if runs[-1] and math.dist((x, y), runs[-1][-1][1:3]) > _GAP * size:
            runs.append([])
        runs[-1].append((space + letter, x, y, size))
        space = ""

    for run in filter(None, runs):
        letters, xs, ys, sizes = zip(*run, strict=True)
        yield "".join(letters).strip(), np.mean([xs, ys], axis=1).tolist(), median(sizes)
