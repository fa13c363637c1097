"""Fills walls that are drawn as two lines or hatched. Also finds closed doors that are drawn like such walls."""

from __future__ import annotations

from typing import Final

import numpy as np
from scipy import ndimage

from planning.arrays import Bools
from planning.map_files.pictures.strokes import Blots, at_least, closed, grown, opened, pen_width, straight

THICKEST_M: Final = 0.45
"""Greatest thickness of a hollow wall. Paper between two lines is the inside of a wall if it is nowhere wider than
this."""

_DOORS_M: Final = (0.55, 2.4)
_LEAST_DRAWING_M: Final = 1.5
"""Least length of a blot that belongs to the drawing. Smaller blots are letters and signs, whose loops are not
walls."""
_TALLEST_WORD_M: Final = 0.9
_TILED_M: Final = 0.8
_HATCHED_M: Final = 2.6
_DOUBLE_M: Final = 0.25
"""Two long lines that are nearer to each other than this form a wall, even if the wall's ends are open."""
_SHORTEST_PAIR_M: Final = 1.0
_SOLID_M: Final = 0.09


def fill_walls(ink: Bools, cell_m: float, overprint: Bools | None = None) -> tuple[Bools, Bools]:
    """Return the ink (h, w) with hollow walls filled, and the strips between solid walls, which are windows or doors.

    ``overprint`` (h, w) is other ink, which hides the lines that it crosses.
    """
    blots = Blots(ink)
    drawing = blots.cells(blots.lengths * cell_m > _LEAST_DRAWING_M)
    width = round(THICKEST_M / cell_m)
    if overprint is not None:  # otherwise the inside of a wall would be open to a room
        drawing |= overprint & closed(drawing, width // 2)

    paper = Blots(~drawing, diagonal=False)
    # Where two hollow walls meet, the paper between their lines is wider than inside either wall.
    is_slim = paper.shares(~grown(drawing, width // 2)) < 0.02
    is_slim &= paper.areas < width * 4 * paper.lengths
    is_strip = is_slim & (paper.lengths * cell_m > _DOORS_M[0]) & (paper.lengths**2 > 3.5 * paper.areas)
    is_small = is_slim & (paper.lengths * cell_m <= _DOORS_M[0])

    # Small patches of paper are hatching within a wall. If they cover a broad area, they are tiles or furniture.
    is_word = (blots.spans.min(axis=1) * cell_m < _TALLEST_WORD_M) & (blots.lengths * cell_m < 2 * _DOORS_M[1])
    is_small &= paper.shares(grown(blots.cells(is_word), 1)) == 0.0
    small = paper.cells(is_small)
    reach = round(_TILED_M / cell_m / 2)
    is_small &= paper.shares(opened(small | drawing, reach)) < 0.5

    # Strips of paper are the inside of a wall or the treads of stairs. If they cover a whole room, they are hatching.
    strips = closed(paper.cells(is_strip | is_small), max(2, round(0.06 / cell_m)))
    hatched = grown(opened(strips, round(_HATCHED_M / cell_m / 2)), width) & strips
    hatching, wiped = _wipe_hatching(ink, hatched, cell_m)
    is_hatching = paper.shares(wiped) > 0.5
    is_strip = is_strip & ~is_hatching
    is_small = is_small & ~is_hatching
    ink = ink & ~hatching

    solid = at_least(drawing, max(3, round(_SOLID_M / cell_m)))
    is_pane = np.zeros_like(is_strip)
    for strip in np.flatnonzero(is_strip & (paper.lengths * cell_m < _DOORS_M[1])).tolist():
        box, mask = paper.around(strip, 3)
        is_pane[strip] = ndimage.label(grown(mask, 2) & solid[box], np.ones((3, 3)))[1] >= 2

    filled = ink | paper.cells(is_small | (is_strip & ~is_pane))
    thin = ink & ~grown(at_least(filled, max(4, round(_SOLID_M / cell_m))) | hatched, 1)
    return filled | (_between_lines(thin, cell_m) & ~paper.cells(is_pane)), paper.cells(is_pane)


def _wipe_hatching(ink: Bools, hatched: Bools, cell_m: float) -> tuple[Bools, Bools]:
    """Return the hatch lines to erase from some hatched areas (h, w), and the areas from which they are erased.

    Lines are erased only where they are thinner than the walls. The other areas stay solid.
    """
    lines = np.zeros_like(ink)
    wiped = np.zeros_like(ink)
    if not hatched.any():
        return lines, wiped
    areas = Blots(hatched)
    walls_width = pen_width(ink & ~hatched, cell_m, 0.75)
    for area in range(1, len(areas.areas)):
        box, mask = areas.around(area, round(THICKEST_M / cell_m))
        width = round(pen_width(ink[box] & mask, cell_m, 0.5)) + 1
        broad = at_least(ink[box], width)
        if width <= walls_width and np.count_nonzero(broad & mask) < 0.05 * np.count_nonzero(mask):
            lines[box] |= mask & ink[box] & ~broad
            wiped[box] |= mask
    return lines, wiped


def _between_lines(thin: Bools, cell_m: float) -> Bools:
    """The paper between the pairs of long parallel lines among some thin ink (h, w)."""
    length = round(_SHORTEST_PAIR_M / cell_m)
    lines = straight(thin, thin, length)
    between = Blots(closed(lines, round(_DOUBLE_M / 2 / cell_m)) & ~lines)
    return between.cells(between.lengths > length)


def with_windows(walls: Bools, panes: Bools, inside: Bools, cell_m: float) -> Bools:
    """Return the walls with the strips that are windows. A strip that is the only way into a room is a door.

    All masks are (h, w).

    Args:
        walls: the walls, with gaps at the strips.
        panes: the strips.
        inside: the cells of the building.
        cell_m: side of a cell.
    """
    if not panes.any():
        return walls

    reach = max(2, round(0.06 / cell_m))  # over the lines around a strip
    panes = grown(panes, reach)
    blots = Blots(panes)
    rooms = Blots(~grown(~inside, round(0.3 / cell_m)) & ~walls & ~panes, diagonal=False)
    is_room = rooms.areas * cell_m**2 > 1.0

    group = np.arange(len(rooms.areas))
    is_window = np.ones(len(blots.areas), dtype=np.bool_)
    for pane in range(1, len(is_window)):
        box, mask = blots.around(pane, 2)
        beside = np.unique(rooms.labels[box][grown(mask, 1)])
        joined = np.unique(group[beside[is_room[beside]]])
        if len(joined) > 1:
            is_window[pane] = False
            group[np.isin(group, joined)] = joined[0]
    return walls | (blots.cells(is_window) & ~grown(~grown(panes | walls, 1), 2))
