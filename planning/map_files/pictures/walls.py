"""Separates walls from the other ink of a plan: words, door swings, furniture, signs.

No single stroke width separates them in all plans. So the thinnest strokes are removed step by step, and the resulting
floor shows when to stop. Once the rooms are connected, the door swings have been removed. Once rooms merge, walls are
being removed too.
"""

from __future__ import annotations

from dataclasses import dataclass
from itertools import pairwise
from typing import Final

import numpy as np
from scipy import ndimage

from planning.arrays import Bools
from planning.map_files.pictures.building import LARGE_M, main_building, without_frames
from planning.map_files.pictures.cell_grid import SheetGrid
from planning.map_files.pictures.hollow_walls import THICKEST_M, fill_walls, with_windows
from planning.map_files.pictures.ink import Ink
from planning.map_files.pictures.layout import Layout
from planning.map_files.pictures.lettering import large_print, small_print
from planning.map_files.pictures.mending import with_cores, with_fills, with_pieces
from planning.map_files.pictures.other_readings import OtherReading, pick_readings
from planning.map_files.pictures.strokes import Blots, at_least, grown, opened, straight

BROAD_M: Final = 0.14
"""Width from which a stroke is a wall, even if it is short or bent."""

_STRAIGHT_M: Final = 0.8
"""A stroke thinner than `BROAD_M` counts as a wall only if it is straight over this length. The swing of a door is not
straight."""
_JOINED_SHARE: Final = 0.85
"""The doors count as open if this share of the floor is connected. It is below 1, because lifts and cupboards are shut
in any plan."""
_MERGED_SHARE: Final = 0.08
"""If this share of the rooms has merged with other rooms, walls have been removed."""
_KEPT_SHARE: Final = 0.6
"""If the building has shrunk below this share of its area, outer walls have been removed. Removing terraces and
dimension lines shrinks the building less."""
_FINE_M: Final = 0.08
_WINDOWS_M: Final = (0.5, 6.0)
_SIGN_M: Final = 1.5
_MARGIN_M: Final = 2.5
"""Width of the margin of the sheet that is kept around the building."""


@dataclass(frozen=True, slots=True)
class PrintedWalls:
    """The walls of a plan, and the decisions that led to them. All masks are (h, w) bool, and cover only the building.

    Attributes:
        grid: the grid of the masks.
        cells: the walls.
        ink: all ink.
        drawn: the ink of the walls' colours, with hollow walls filled.
        lines: all ink, in any colour and however faint, but without coloured areas.
        thinnest_m: the width of the thinnest wall. Thinner strokes were left out.
        has_frame: whether a frame was left out.
        has_colour: whether walls may be coloured.
        beyond_m2: area beside the building that only thinner strokes enclose.
        is_emptied: whether the walls form only a few halls, although all the ink together forms many rooms.
        other_m2: area of a second building or storey on the sheet; 0 if there is none.
        others: other readings, whose floors differ.
    """

    grid: SheetGrid
    cells: Bools
    ink: Ink
    drawn: Bools
    lines: Bools
    thinnest_m: float
    has_frame: bool
    has_colour: bool
    beyond_m2: float
    is_emptied: bool
    other_m2: float
    others: tuple[OtherReading, ...]


def find_walls(
    ink: Ink, cell_m: float, thinnest_m: float | None = None, *, colour: bool | None = None, frame: bool = True
) -> PrintedWalls | None:
    """The walls of the largest building on a sheet; None if it has none.

    Args:
        ink: the ink of the sheet.
        cell_m: side of a cell.
        thinnest_m: width of the thinnest wall. If None, the width is found from the plan.
        colour: whether coloured ink counts as walls too. If None, it counts only if black ink alone forms no building
            with rooms.
        frame: whether to look for a frame.
    """
    strokes = ink.coloured & ~grown(opened(ink.coloured, round(_SIGN_M / 2 / cell_m)), 2)  # without filled rooms
    drawn = ink.black | strokes if colour else _under_signs(ink, cell_m) | _blue_windows(ink, cell_m)
    drawing = _Drawing(drawn, cell_m, frame, None if colour else ink.coloured)
    others = []
    if colour is None and Blots(ink.of_main_colour & strokes).lengths.max() * cell_m > LARGE_M:
        coloured = _Drawing(ink.black | (ink.of_main_colour & strokes), cell_m, frame)
        black = drawing.reading(2)[1]
        both = coloured.reading(2)[1]
        colour = both.area_m2 > 2 * black.area_m2 or (both.rooms > 2 * black.rooms and both.joined > _JOINED_SHARE)
        drawing = coloured if colour else drawing
        word, layout = ("signs", black) if colour else ("walls", both)
        others.append((f"coloured lines are {word}", "colour", word, layout))

    width = drawing.choose_width() if thinnest_m is None else min(max(1, round(thinnest_m / cell_m)), 25)
    walls, layout = drawing.reading(width)
    if not walls.any():
        return None

    inside = layout.inside()
    whole = drawing.reading(1)[1]
    is_emptied = layout.rooms <= 3 and Layout((ink.black | ink.coloured) & inside, cell_m).rooms > 3 * layout.rooms + 1
    other = Layout(drawing.large & ~grown(whole.inside(), round(0.5 / cell_m)), cell_m)
    drawing.reading(width + 2)  # computed only so that it is among the other readings
    for tried, enclosed in sorted(drawing.tried(), key=lambda it: abs(it[0] - width)):
        others.append((f"walls from {100 * tried * cell_m:.0f} cm", "walls", f"{tried * cell_m:.3g}", enclosed))

    top_m = len(walls) * cell_m
    box = _box_around(walls | inside, round(_MARGIN_M / cell_m))
    walls = walls[box]
    inside = inside[box]
    ink = ink.within(box)
    drawn = drawing.filled[box]
    walls = with_windows(walls, drawing.panes[box] & grown(inside, round(0.3 / cell_m)), inside, cell_m)
    walls = with_fills(walls, ink, inside, cell_m)
    return PrintedWalls(
        grid=SheetGrid(drawing.large.shape, cell_m, 0.0, top_m).within(box),
        cells=with_cores(with_pieces(walls, drawn, inside, cell_m), ink.greys, inside, cell_m),
        ink=ink,
        drawn=drawn,
        lines=ink.black | ink.faint | strokes[box],
        thinnest_m=width * cell_m,
        has_frame=drawing.has_frame,
        has_colour=bool(colour),
        beyond_m2=whole.area_m2 - layout.area_m2,
        is_emptied=is_emptied,
        other_m2=other.area_m2 if other.rooms >= 3 and other.area_m2 > 0.2 * layout.area_m2 else 0.0,
        others=pick_readings(layout, others, top_m),
    )


def _box_around(mask: Bools, margin: int) -> tuple[slice, slice]:
    """The rows and columns of a mask that is not empty, with a margin."""
    rows, columns = (np.flatnonzero(mask.any(axis=axis)).tolist() for axis in (1, 0))
    return slice(max(rows[0] - margin, 0), rows[-1] + margin), slice(max(columns[0] - margin, 0), columns[-1] + margin)


def _under_signs(ink: Ink, cell_m: float) -> Bools:
    """Return the black ink, with the coloured signs that cover a wall. Without these signs, the wall has a gap."""
    signs = Blots(ink.coloured)
    hides_wall = np.zeros(len(signs.areas), dtype=np.bool_)
    is_sign = (signs.lengths * cell_m < _SIGN_M) & (signs.areas * cell_m**2 > 0.05)
    for sign in np.flatnonzero(is_sign & (signs.areas > 0.2 * signs.lengths**2)).tolist():  # excludes hatch lines
        box, mask = signs.around(sign, 8)
        touching = grown(mask, 4) & at_least(ink.black[box] & ~grown(mask, 1), 3)
        hides_wall[sign] = ndimage.label(touching, np.ones((3, 3)))[1] >= 2
    return ink.black | grown(signs.cells(hides_wall), 1)


def _blue_windows(ink: Ink, cell_m: float) -> Bools:
    """The slim blue bars between the ends of two walls."""
    bars = Blots(ink.blue)
    lengths_m = bars.lengths * cell_m
    is_window = (lengths_m > _WINDOWS_M[0]) & (lengths_m < _WINDOWS_M[1])
    widths_m = bars.areas * cell_m**2 / np.maximum(lengths_m, cell_m)
    is_window &= (widths_m > 2 * cell_m) & (widths_m < THICKEST_M)
    for bar in np.flatnonzero(is_window).tolist():
        box, mask = bars.around(bar, 8)
        touching = np.argwhere(grown(mask, 3) & at_least(ink.black[box], 3))
        is_between = len(touching) > 0 and np.hypot(*np.ptp(touching, axis=0)) > 0.9 * bars.lengths[bar]
        is_window[bar] = is_between and bars.areas[bar] > 0.75 * bars.hull(bar).area  # excludes door swings
    return grown(bars.cells(is_window), 2) & ink.coloured


class _Drawing:
    """Some ink, and its readings. A reading takes all strokes of at least some width, in cells, as the walls.

    ``overprint`` is other ink, which hides the lines that it crosses.
    """

    def __init__(self, ink: Bools, cell_m: float, frame: bool, overprint: Bools | None = None) -> None:
        self._cell_m = cell_m
        ink, self.has_frame = without_frames(ink, cell_m) if frame else (ink, False)
        ink = ink & ~large_print(Blots(ink), cell_m)
        self.filled, self.panes = fill_walls(ink, cell_m, overprint)
        self._blots = Blots(self.filled)
        self._broadest = max(3, round(BROAD_M / cell_m))
        self._broad = at_least(self.filled, self._broadest)
        self.large = self._blots.cells(self._blots.lengths * cell_m > LARGE_M)
        self.filled &= ~small_print(self.filled & ~self.large, self._broad, cell_m)
        self._readings: dict[int, tuple[Bools, Layout]] = {}

    def reading(self, width: int) -> tuple[Bools, Layout]:
        """Return the walls whose strokes are at least ``width`` cells wide, and their layout."""
        if width not in self._readings:
            cell_m = self._cell_m
            wide = at_least(self.filled, width)
            blots = Blots(wide)
            wide = blots.cells(self._may_be_walls(blots))
            broad = wide & grown(self._broad, 1)
            lines = straight(wide, wide & ~self._broad, round(_STRAIGHT_M / cell_m))
            blots = Blots(broad | (wide & grown(lines, 1)))
            walls = main_building(blots.cells(self._may_be_walls(blots)), self._blots, cell_m)
            self._readings[width] = walls, Layout(walls, cell_m)
        return self._readings[width]

    def tried(self) -> list[tuple[int, Layout]]:
        """Return the widths that have been read so far, each with the layout of its walls."""
        return [(width, layout) for width, (_, layout) in sorted(self._readings.items())]

    def _may_be_walls(self, blots: Blots) -> Bools:
        """Which blots are large, or pieces of a large drawing, or free-standing columns and short walls."""
        lengths_m = blots.lengths * self._cell_m
        is_broad = blots.shares(self._broad) > 0.7
        is_piece = (blots.shares(self.large) > 0.5) & (lengths_m > np.where(is_broad, 0.3, 1.2))
        is_block = is_broad & (lengths_m > 0.35) & (blots.areas > 0.65 * blots.spans.prod(axis=1))
        is_wall = is_broad & (lengths_m > 1.0)
        return np.asarray((lengths_m > LARGE_M) | is_piece | is_block | is_wall)

    def _loses_walls(self, width: int) -> bool:
        """Return whether raising the least width to ``width`` removes broad strokes that enclose or separate rooms.

        Such strokes must stay, even if removing them would open a shut room.
        """
        if width == 1 or (width - 1) * self._cell_m < _FINE_M:
            return False
        before = self.reading(width - 1)[1]
        after = self.reading(width)[1]
        return after.merged_since(before) > _MERGED_SHARE or after.area_m2 < 0.8 * before.area_m2

    def choose_width(self) -> int:
        """The width in cells of the thinnest wall."""
        whole_m2 = self.reading(1)[1].area_m2
        widths = range(1, self._broadest + 1)
        joined: dict[int, float] = {}
        for width in widths:
            layout = self.reading(width)[1]
            if layout.area_m2 < 0.4 * whole_m2 or self._loses_walls(width):
                break
            joined[width] = layout.joined
            if layout.joined >= _JOINED_SHARE:
                break
        first = next(width for width, share in joined.items() if share >= _JOINED_SHARE * max(joined.values()))

        # The histogram of stroke length by width has a first peak for the thin strokes. They end in the next valley.
        areas = [np.count_nonzero(at_least(self.filled, width)) for width in range(1, self._broadest + 2)]
        lengths = np.array([(more - less) / width for width, (more, less) in zip(widths, pairwise(areas), strict=True)])
        peak = int(np.argmax(lengths >= 0.5 * lengths.max()))
        valley = peak + 1
        while valley < len(lengths) and lengths[valley - 1] > 0.15 * lengths[peak]:
            if lengths[valley] > lengths[valley - 1] and lengths[valley - 1] < 0.5 * lengths[peak]:
                break
            valley += 1

        before = self.reading(first)[1]
        # Terraces and dimension lines are drawn fine. An area that broader lines enclose is a part of the building.
        fine = max(first, round(_FINE_M / self._cell_m))
        for width in range(valley, first, -1):
            layout = self.reading(width)[1]
            least_m2 = max(_KEPT_SHARE * before.area_m2, 0.99 * self.reading(min(width, fine))[1].area_m2)
            if layout.area_m2 >= least_m2 and layout.merged_since(before) < _MERGED_SHARE:
                return width
        return first
