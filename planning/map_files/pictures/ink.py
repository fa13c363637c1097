"""Separates ink from paper under any lighting, and black ink from coloured ink."""

from __future__ import annotations

from dataclasses import dataclass, fields
from typing import Final

import numpy as np
from numpy.typing import NDArray
from scipy import ndimage

from planning.arrays import Bools, Bytes
from planning.map_files.pictures.strokes import Blots, at_least, closed, grown, swept

TINT_M: Final = 1.1
"""Width above which a shade counts as the local colour of the paper: a tinted room, or a shadow."""

_DARKEST_PAPER: Final = 0.4
"""Least brightness of paper, as a share of the brightest paper. Anything darker is ink, however wide it is."""
_DARK: Final = 0.3
"""Least share of the paper's light that ink absorbs."""
_HAIRLINE: Final = 0.13
"""Least share of the paper's light by which a hairline is darker than both of its sides."""
_FAINT: Final = 0.06
"""Least contrast of a faint line, as a share of the paper's light. A fainter line is noise."""
_FAINTEST: Final = 0.02
"""Least contrast of a faint line on clean paper, such as a picture that a program has drawn."""
_COLOURED: Final = 0.27
"""Least difference between the shares of red, green and blue that coloured ink reflects."""
_GREY: Final = 0.14
"""Greatest difference between the shares of red, green and blue that a grey reflects."""


@dataclass(frozen=True, slots=True)
class Ink:
    """The cells of a sheet that are printed on; each (h, w) bool unless it says otherwise."""

    black: Bools
    """The cells that are black, grey, or nearly so."""
    coloured: Bools
    of_main_colour: Bools
    """The coloured cells of the most frequent hue."""
    blue: Bools
    """The coloured cells that are blue or cyan, as windows are."""
    faint: Bools
    """The cells of hairlines, including those that are too pale to be walls."""
    greys: Bytes
    """(h, w): the grey of each cell, from 0 for black to 255 for white paper. Colours count as white."""

    def within(self, box: tuple[slice, slice]) -> Ink:
        """The ink in some rows and columns."""
        return Ink(*(getattr(self, field.name)[box] for field in fields(self)))


def find_ink(colours: Bytes, cell_m: float) -> Ink:
    """The ink on a sheet (h, w, 3) of red, green and blue. Light lines on a dark ground are ink, too."""
    if _has_light_lines(colours, cell_m):
        colours = 255 - colours
    height, width, _ = colours.shape
    centre = slice(height // 5, height - height // 5), slice(width // 5, width - width // 5)
    shares = np.stack([_share_of_paper(colours[..., channel], cell_m) for channel in range(3)])
    light = shares.mean(axis=0)

    ground = swept(swept(light, 2, np.maximum), 2, np.minimum)
    ridges = np.where(light < swept(light, 1, np.minimum) + _HAIRLINE / 2, ground - light, 0.0)
    is_ink = (light < 1.0 - _DARK) | (ridges > _HAIRLINE)
    if _is_pale(is_ink | (ridges > _FAINT), light < 1.0 - _DARK, cell_m):
        is_ink = closed(is_ink | (ground - light > _FAINT), 1)
    elif _is_outlined(is_ink, cell_m):  # a hairline is not a ridge where it meets a darker line
        is_ink |= closed(is_ink, 1) & (ground - light > _HAIRLINE)

    coloured = is_ink & (np.ptp(shares, axis=0) > _COLOURED)
    # The rim of a coloured sign is paler, and would be mistaken for grey.
    coloured |= is_ink & (light > 0.45) & grown(coloured, 1)
    # Compared with a coloured fill, a grey wall looks neither dark nor grey. So compare the wall with white.
    greys, is_colour = _without_colours(colours)
    beside_colour = grown(is_colour, round(TINT_M / cell_m / 2)) & (_share_of_paper(greys, cell_m) < 1.0 - _DARK)
    coloured &= ~beside_colour

    red, green, blue = shares[:, coloured]
    hues = np.arctan2(np.sqrt(3) * (green - blue), 2 * red - green - blue)
    # Weight dark cells more, as walls are darker than signs. Ignore the border, which may show the table.
    weights = np.pad((1.0 - light[centre]) ** 2, [(side.start, side.start) for side in centre])[coloured]
    counts, edges = np.histogram(hues, bins=24, range=(-np.pi, np.pi), weights=weights)
    main = coloured.copy()
    main[coloured] = np.cos(hues - edges[counts.argmax()] - np.pi / 24) > np.cos(np.pi / 6)
    is_blue = coloured.copy()
    is_blue[coloured] = blue - red > _COLOURED

    on_paper = ridges[~grown(is_ink, 3)]
    is_clean = np.count_nonzero(on_paper > _FAINTEST / 4) < 0.01 * len(on_paper)
    faint = ridges > (_FAINTEST if is_clean else _FAINT)
    return Ink((is_ink | beside_colour) & ~coloured, coloured, main, is_blue, faint, greys)


def _has_light_lines(colours: Bytes, cell_m: float) -> bool:
    """Return whether lines are lighter than their background.

    Comparing the light and the dark area would mislead, because a solid core may fill half of a sheet.
    """
    greys = colours.astype(np.int16)
    reach = max(2, round(0.3 / cell_m))
    lighter = darker = 0.0
    for lines in (greys[::8].sum(axis=2), greys[:, ::8].sum(axis=2).T):
        above = (lines - ndimage.median_filter(lines, size=(1, 4 * reach + 1))).astype(np.float32)
        lighter = lighter + np.square(above[above > 0]).sum()
        darker = darker + np.square(above[above < 0]).sum()
    return bool(lighter > 1.5 * darker)


def _is_pale(lines: Bools, dark: Bools, cell_m: float) -> bool:
    """Whether a plan is printed in hairlines throughout, so that its walls are as pale as its other lines."""
    blots = Blots(lines)
    is_long = blots.lengths * cell_m > 3.0  # letters are dark in any print
    return bool(is_long.any() and np.average(blots.shares(dark)[is_long], weights=blots.areas[is_long]) < 0.25)


def _is_outlined(ink: Bools, cell_m: float) -> bool:
    """Whether a plan has hardly any solid walls."""
    blots = Blots(ink)
    long = blots.cells(blots.lengths * cell_m > 3.0)
    return bool(np.count_nonzero(at_least(long, max(3, round(0.08 / cell_m)))) < 0.2 * np.count_nonzero(long))


def _share_of_paper(shades: Bytes, cell_m: float) -> NDArray[np.float32]:
    """Return the brightness of each cell (h, w), from 0 to 1, as a share of the paper's brightness around it."""
    reach = round(TINT_M / cell_m / 2)
    paper = swept(swept(ndimage.uniform_filter(shades, 3), reach, np.maximum), reach, np.minimum)
    least = max(1.0, _DARKEST_PAPER * float(np.quantile(paper[::4, ::4], 0.9)))
    return np.minimum(shades / np.maximum(paper, np.float32(least)), np.float32(1.0))


def _without_colours(colours: Bytes) -> tuple[Bytes, Bools]:
    """Return the greys (h, w) of a sheet, with white paper and without colours, and a mask of the coloured cells."""
    sample = colours[::4, ::4].reshape(-1, 3)
    brightness = sample.sum(axis=1)
    white = np.maximum(np.median(sample[brightness >= np.quantile(brightness, 0.95)], axis=0), 1.0)
    tables = np.minimum(np.arange(256) * 255 / white[:, None], 255).astype(np.uint8)
    red, green, blue = (table[colours[..., channel]] for channel, table in enumerate(tables))
    most = np.maximum(np.maximum(red, green), blue)
    least = np.minimum(np.minimum(red, green), blue)
    is_colour = most - least > 255 * _GREY
    return np.where(is_colour, np.uint8(255), green), is_colour
