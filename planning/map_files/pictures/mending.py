"""Completes the walls with everything that is drawn like them: pieces between doors, pillars, fills, solid cores.

Tests of length and width alone miss these parts. Once the first walls are known, their stroke width and their grey show
which other strokes are walls too.
"""

from __future__ import annotations

from typing import Final

import numpy as np
import shapely
from scipy import ndimage

from planning.arrays import Bools, Bytes
from planning.map_files.pictures.ink import TINT_M, Ink
from planning.map_files.pictures.strokes import Blots, at_least, grown, opened, pen_width, straight

_SHORTEST_M: Final = 0.5
_CRACK_M: Final = 0.12
"""Distance within which a piece belongs to a wall."""
_DOOR_M: Final = 2.0
_PILLARS_M: Final = (0.3, 1.5)
_SAME_GREY: Final = 14
"""Number of grey levels, out of 255, within which two greys count as the same."""
_FILLS: Final = (140, 232)
"""Range of the greys that are too pale for ink, but too dark for paper."""


def like_walls(drawn: Bools, walls: Bools, cell_m: float) -> Bools:
    """The strokes among some cells that are about as wide as the thinner walls, or wider; all masks are (h, w)."""
    return at_least(drawn & ~walls, max(1, round(0.75 * pen_width(walls, cell_m, 0.25))))


def with_pieces(walls: Bools, drawn: Bools, inside: Bools, cell_m: float) -> Bools:
    """Return the walls, with the strokes added that are as wide as walls and continue a wall or outline a pillar.

    Args:
        walls: (h, w): the walls so far.
        drawn: (h, w): the ink of the walls' colour, with hollow walls filled.
        inside: (h, w): the cells of the building.
        cell_m: side of a cell.
    """
    like = like_walls(drawn, walls, cell_m) & inside
    blots = Blots(like)
    lengths_m = blots.lengths * cell_m
    is_straight = blots.shares(straight(like, like, round(_SHORTEST_M / cell_m))) > 0.85

    # A stroke that is attached to thinner lines is a part of something else, such as the leaf of a door.
    whole = Blots(drawn & ~walls)
    is_whole = blots.shares(whole.cells(whole.shares(grown(like, 1)) > 0.8)) > 0.5
    is_near = blots.shares(grown(walls, round(_CRACK_M / cell_m))) > 0.0
    words = Blots(grown(drawn & ~grown(walls, 1), round(0.15 / cell_m)))
    is_alone = blots.shares(words.cells(words.lengths * cell_m < _PILLARS_M[1] * 1.5 + 0.5)) > 0.5

    is_wall = np.zeros(len(lengths_m), dtype=np.bool_)
    ends = walls | blots.cells(is_straight & is_whole & (lengths_m > _SHORTEST_M))
    mended = walls.copy()
    for part in np.flatnonzero(is_whole & (lengths_m > _PILLARS_M[0])).tolist():
        box, mask = blots.around(part)
        filled = ndimage.binary_fill_holes(mask)
        if filled.sum() < 1.2 * mask.sum():
            is_wall[part] = is_straight[part] and (is_near[part] or _is_in_line(blots, part, ends, cell_m))
        elif is_alone[part] and _is_pillar(blots, part, filled, words, cell_m):
            mended[box] |= filled
    return mended | blots.cells(is_wall)


def _is_in_line(blots: Blots, part: int, walls: Bools, cell_m: float) -> bool:
    """Whether a blot is a bar that has walls ahead of both its ends, at most a double door away."""
    corners = shapely.get_coordinates(shapely.oriented_envelope(blots.hull(part).buffer(0.5)))
    across, along = sorted(np.diff(corners[:3], axis=0), key=lambda side: float(np.hypot(*side)))
    length = float(np.hypot(*along))
    if length < 4 * np.hypot(*across) or length * cell_m < _SHORTEST_M:
        return False
    steps = np.arange(length / 2 + 2, length / 2 + _DOOR_M / cell_m)[:, None] * along / length
    places = (corners[:4].mean(axis=0) + np.stack([steps, -steps])).astype(np.int64)
    hits = walls[places[..., 1].clip(0, walls.shape[0] - 1), places[..., 0].clip(0, walls.shape[1] - 1)]
    return bool(hits.any(axis=1).all())


def _is_pillar(blots: Blots, part: int, filled: Bools, words: Blots, cell_m: float) -> bool:
    """Whether a closed outline is convex, about as long as wide, and has no letters or chairs around it."""
    spans_m = blots.spans[part] * cell_m
    box, mask = blots.around(part)
    around_m = words.spans[words.labels[box][mask].max()] * cell_m
    is_sized = _PILLARS_M[0] <= spans_m.min() <= spans_m.max() <= min(_PILLARS_M[1], 1.25 * spans_m.min())
    return bool(is_sized and filled.sum() > 0.9 * blots.hull(part).area and (around_m < spans_m + 0.4).all())


def with_cores(walls: Bools, greys: Bytes, inside: Bools, cell_m: float) -> Bools:
    """Return the walls, with the broad areas added that have the same grey as the walls; all arrays are (h, w).

    The grey is measured only inside solid walls, because a thin black line looks grey too.
    """
    middles = greys[~grown(~(walls & (greys < 200)), 2)]
    if len(middles) < 0.05 * np.count_nonzero(walls) or not len(middles):
        return walls

    grey = int(np.median(middles))
    same = (greys >= max(grey - _SAME_GREY, 0)) & (greys <= grey + _SAME_GREY)
    cores = Blots(opened(same, round(TINT_M / 2 / cell_m)))
    is_core = (cores.shares(grown(walls, 2)) > 0.0) | (cores.shares(inside) > 0.9)
    return walls | (grown(cores.cells(is_core & ~cores.at_border()), round(TINT_M / 2 / cell_m)) & same)


def with_fills(walls: Bools, ink: Ink, inside: Bools, cell_m: float) -> Bools:
    """Return the walls, with the pale grey fill between their outlines added, at any width; all masks are (h, w)."""
    pale = opened((ink.greys > _FILLS[0]) & (ink.greys < _FILLS[1]), 2) & inside
    in_walls = ink.greys[pale & walls & ~ink.black]
    if len(in_walls) <= 0.01 * np.count_nonzero(walls):
        return walls

    grey = int(np.bincount(in_walls).argmax())
    same = opened(pale & (ink.greys > grey - _SAME_GREY) & (ink.greys < grey + _SAME_GREY), 1)
    broad = opened(same, round(1.3 * TINT_M / 2 / cell_m))
    if np.count_nonzero(broad) > 0.25 * np.count_nonzero(same):  # rooms have this grey, too
        return walls

    fills = Blots(same)
    rim = same & grown(~same, 1)
    is_fill = fills.shares(rim & grown(ink.black, 3)) > 0.7 * fills.shares(rim)
    is_fill &= (fills.shares(grown(walls, 3)) > 0.0) & (fills.shares(broad) < 0.5)
    filled = fills.cells(is_fill)
    return walls | filled | (grown(filled, 3) & ink.black)
