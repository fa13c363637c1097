"""Tells ink from paper, whatever the light, and black ink from coloured."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np
from scipy import ndimage

from planning.arrays import Bools, Bytes

TINT_M: Final = 1.1
"""A shade that is wider than this is the paper's own there: a tinted room, or a shadow."""

_DARKEST_PAPER: Final = 0.4
"""As a share of the brightest paper. What is darker is ink, however wide it is."""
_DARK: Final = 0.3
"""Ink takes at least this share of the paper's light,"""
_FAINT: Final = 0.13
"""and a hairline this share more than what lies on both sides of it."""
_COLOURED: Final = 0.27
"""Least difference between the shares of red, green and blue that coloured ink gives back."""


@dataclass(frozen=True, slots=True)
class Ink:
    """The cells of a sheet that are printed on; each (h, w) bool."""

    black: Bools
    """Black, grey, or nearly so."""
    coloured: Bools
    of_main_colour: Bools
    """The coloured cells of the most frequent hue."""


def find_ink(colours: Bytes, cell_m: float) -> Ink:
    """The ink on a sheet (h, w, 3) of red, green and blue. Light lines on a dark ground are ink, too."""
    height, width, _ = colours.shape
    centre = slice(height // 5, height - height // 5), slice(width // 5, width - width // 5)
    middle = colours[centre].mean(axis=2, dtype=np.float32)
    darkest, usual, brightest = np.quantile(middle, [0.005, 0.5, 0.995])
    if brightest - usual > 2 * (usual - darkest):
        colours = 255 - colours
    window = 2 * round(TINT_M / cell_m / 2) + 1
    shares = np.empty((3, height, width), dtype=np.float32)
    for channel, share in enumerate(shares):
        paper = ndimage.grey_closing(ndimage.uniform_filter(colours[..., channel], 3), size=(window, window))
        least = max(1.0, _DARKEST_PAPER * float(np.quantile(paper[::4, ::4], 0.9)))
        np.divide(colours[..., channel], np.maximum(paper, np.float32(least)), out=share)
    np.minimum(shares, 1.0, out=shares)
    light = shares.mean(axis=0)
    is_ink = (light < 1.0 - _DARK) | (ndimage.grey_closing(light, size=(5, 5)) - light > _FAINT) & (
        light < ndimage.minimum_filter(light, 3) + _FAINT / 2
    )
    coloured = is_ink & (np.ptp(shares, axis=0) > _COLOURED)
    # The rim of a coloured sign is paler, and would pass for grey.
    coloured |= is_ink & (light > 0.45) & ndimage.maximum_filter(coloured, 3)
    red, green, blue = shares[:, coloured]
    hues = np.arctan2(np.sqrt(3) * (green - blue), 2 * red - green - blue)
    # Walls are darker than signs, and the table under a sheet lies at the border.
    weights = np.pad((1.0 - light[centre]) ** 2, [(side.start, side.start) for side in centre])[coloured]
    counts, edges = np.histogram(hues, bins=24, range=(-np.pi, np.pi), weights=weights)
    main = coloured.copy()
    main[coloured] = np.cos(hues - edges[counts.argmax()] - np.pi / 24) > np.cos(np.pi / 6)
    return Ink(is_ink & ~coloured, coloured, main)
