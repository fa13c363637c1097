"""Separates the building on a sheet from the frame around it, and from the legends and scale bars beside it."""

from __future__ import annotations

from typing import Final

import numpy as np
import shapely
from scipy import ndimage

from planning.arrays import Bools, Ints
from planning.map_files.pictures.layout import Layout
from planning.map_files.pictures.strokes import Blots, at_least, grown, usual_width

LARGE_M: Final = 3.0
"""Length of the diagonal above which a blot (a connected patch of ink) is too large for a letter, a sign or a piece of
furniture."""

_MOST_FRAMES: Final = 4
"""Greatest number of nested frames: the table under a photographed sheet, the sheet's edge, and a double line."""
_FRAME_LENGTH_RATIO: Final = 2.2
"""The lines of a frame and its title block are together at most this many times as long as the frame's perimeter."""
_LEAST_ROOMS: Final = 4
_BROADEST_FRAME_M: Final = 0.2
_WINGS_APART_M: Final = 4.0
"""Greatest distance between two wings of one building, which is the width of a gate."""


def without_frames(ink: Bools, cell_m: float) -> tuple[Bools, bool]:
    """Return the ink (h, w) without frames, and whether there were any.

    A frame spans most of the sheet, and surrounds a building without touching it. An outer wall around a core of rooms
    looks the same. But such a wall is broader than the core's walls, and leaves a margin on the sheet.
    """
    blots = Blots(ink)
    is_kept = blots.lengths * cell_m > LARGE_M
    is_frame = np.zeros_like(is_kept)
    sheet = np.array(ink.shape)
    border = np.concatenate([blots.labels[0], blots.labels[-1], blots.labels[:, 0], blots.labels[:, -1]])

    # The table under a photographed sheet has a ragged shape. A frame that is partly outside the picture is in pieces.
    is_cut = blots.at_border()
    is_wall = np.mean(border > 0) < 0.1 and usual_width(blots.cells(is_cut)) * cell_m > _BROADEST_FRAME_M
    if (is_cut & is_kept).any() and not is_wall:
        rest = Layout(blots.cells(is_kept & ~is_cut), cell_m)
        if rest.rooms >= _LEAST_ROOMS and rest.area_m2 > 0.15 * ink.size * cell_m**2:
            is_frame = is_cut
            is_kept = is_kept & ~is_cut

    for part in np.argsort(-blots.lengths * is_kept)[:_MOST_FRAMES].tolist():
        span = float((blots.spans[part] / sheet).min())
        if span < 0.7 or not is_kept[part]:
            break
        is_kept[part] = False
        within = _framed(blots, part, is_kept, span, bool(np.mean(border == part) > 0.2), cell_m)
        if within is None:
            break
        is_frame[part] = True
        sheet = within
    return ink & ~blots.cells(is_frame), bool(is_frame.any())


def _framed(blots: Blots, part: int, is_kept: Bools, span: float, is_table: bool, cell_m: float) -> Ints | None:
    """Return the height and width of the paper within a blot, if the blot is a frame around a building; else None.

    Args:
        blots: all ink.
        part: the number of the blot.
        is_kept: which other blots may belong to a building.
        span: the share of the sheet's height or width that the blot spans, whichever is less.
        is_table: whether the blot runs along the border of the picture.
        cell_m: side of a cell.
    """
    box, mask = blots.around(part)
    width = usual_width(mask)
    if not is_table and mask.sum() / width > _FRAME_LENGTH_RATIO * 2 * sum(mask.shape):
        return None

    holes = Blots(~mask, diagonal=False)
    margin = int(holes.areas.argmax())
    within = blots.cells(is_kept)[box] & (holes.labels == margin)
    if holes.areas[margin] < 0.35 * mask.size or not within.any():
        return None

    inner = Layout(within, cell_m)
    footprint = inner.inside()
    reach = round(0.5 / cell_m)
    rim = footprint & grown(~footprint, reach)
    is_walled = (rim & grown(within, reach)).sum() > 0.7 * rim.sum()  # false for racks in a hall
    if not is_walled or inner.area_m2 < 0.1 * holes.areas[margin] * cell_m**2:
        return None

    walls = at_least(within & rim, 3)
    weight = width / usual_width(walls if walls.any() else within)
    is_light = weight < 1.15 or width * cell_m < _BROADEST_FRAME_M
    is_around_rooms = inner.rooms >= _LEAST_ROOMS and (is_light or span > 0.93)
    if is_table and inner.rooms < _LEAST_ROOMS and inner.area_m2 < 0.25 * mask.size * cell_m**2:
        return None  # the picture is cut along the outer walls, and these walls surround furniture
    return holes.spans[margin] if is_around_rooms or is_table or weight < 0.7 else None


def main_building(walls: Bools, ink: Blots, cell_m: float) -> Bools:
    """Return those walls (h, w) that belong to the largest building. ``ink`` is all ink, with windows and doors."""
    blots = Blots(walls)
    if len(blots.areas) == 1:
        return walls

    hulls = np.array([shapely.Point(), *(blots.hull(part) for part in range(1, len(blots.areas)))], dtype=np.object_)
    drawn_with = np.zeros(len(hulls), dtype=np.int64)
    drawn_with[blots.labels[walls]] = ink.labels[walls]
    is_taken = drawn_with == drawn_with[shapely.area(hulls).argmax()]

    # A legend is a closed box, and a scale bar encloses nothing.
    is_wing = ~is_taken & (shapely.area(hulls) * cell_m**2 > 4.0)
    for part in np.flatnonzero(is_wing).tolist():
        is_wing[part] = ndimage.binary_fill_holes(blots.around(part)[1]).sum() < 0.7 * hulls[part].area
        is_wing[part] &= not _is_box(ink.around(drawn_with[part])[1])

    while True:
        hull = shapely.convex_hull(shapely.geometrycollections(hulls[is_taken]))
        more = is_wing & shapely.dwithin(hull, hulls, _WINGS_APART_M / cell_m)
        more |= shapely.dwithin(hull, shapely.centroid(hulls), 0.2 / cell_m)
        if not (more & ~is_taken).any():
            return blots.cells(is_taken)
        is_taken |= more


def _is_box(lines: Bools) -> bool:
    """Whether some lines (h, w) are a closed rectangle with little else, as the frame of a legend is."""
    is_simple = lines.sum() / usual_width(lines) < _FRAME_LENGTH_RATIO * 2 * sum(lines.shape)
    return bool(is_simple and ndimage.binary_fill_holes(lines).mean() > 0.97)
