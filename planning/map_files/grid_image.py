"""Reads the image of an occupancy grid: which cells are free, and which were never scanned.

Cells are free by the rules of map_server, with one exception. Map savers write unexplored cells as grey 205, and many
files have a threshold with which that grey counts as free. So the reader detects which greys stand for unexplored space
(:func:`_find_unexplored`), unless the file names these greys.
"""

from __future__ import annotations

import warnings
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

import numpy as np
from numpy.typing import NDArray
from PIL import Image

from planning.arrays import Bools, Floats
from planning.map_files.grid_file import BadGrid, GridFile, ShadeRule

SAVED_AS_UNEXPLORED: Final = 205
"""The grey that the map savers of ROS write for unexplored cells."""

MOST_CELLS: Final = 50_000_000
"""Greatest number of cells in a grid: 350 m by 350 m in cells of 5 cm."""

_STRIP: Final = 32
"""Number of rows that are converted at a time."""

_OPAQUE: Final = 0xFF000000
"""The least value of an opaque RGBA pixel, read as a little-endian number."""

_REUSED_BYTES: Final = 30_000_000
"""Size of arrays up to which freed memory is reused at once. By default the C library returns large blocks to the
system, and fetching them again takes half of the run time. Once a block of up to 32 MB has been freed, the library
keeps blocks of that size."""

_LEAST_SHARE: Final = 0.02
"""Least share of the image that a grey other than 205 must cover to count as unexplored space."""
_GREYS_ALIKE: Final = 2
"""Number of grey levels by which a shade varies in an image that was saved with lossy compression."""
_GREYS_APART: Final = 16
"""Least difference in grey levels between floor and unexplored space."""


@dataclass(frozen=True, slots=True)
class GridCells:
    """The free and the unexplored cells of a grid; all arrays (h, w) bool, lowest row first."""

    free: Bools
    unexplored: Bools
    """The cells that are neither free nor known to be occupied."""


@dataclass(frozen=True, slots=True)
class _Shades:
    """An image as levels: a cell of level k has the shade k / most, from black 0 to white 1."""

    levels: NDArray[np.unsignedinteger]
    most: int
    clear: Bools | None
    """The cells that are at least slightly transparent; None if there are no such cells."""


def read_cells(grid: GridFile) -> GridCells:
    """Read a grid's image, and add to the grid's assumptions which greys stand for unexplored space.

    Raises:
        BadGrid: the image is absent or cannot be read.
    """
    shades = _read_shades(grid)
    np.empty(min(shades.levels.size, _REUSED_BYTES), dtype=np.uint8)  # freed at once, so that the memory is reused

    rule = grid.rule
    shade_of_level = np.arange(shades.most + 1) / shades.most
    counts = count_values(shades.levels, shades.most + 1)
    is_free, is_unexplored = _judge_levels(rule, shade_of_level)

    objection = ""
    if rule.mode != "raw":
        greys = np.rint(shade_of_level * 255).astype(np.int64)
        if rule.unexplored is not None:
            chosen = np.isin(greys, rule.unexplored)
        else:
            chosen, objection = _find_unexplored(shades, counts, greys, is_free, is_unexplored, rule)
        is_unexplored |= chosen
        is_free &= ~chosen
        if rule.unexplored is None:
            grid.assumptions.extend(
                _describe_second_grey(np.bincount(greys, counts * is_free, 256) / shades.levels.size, rule)
            )

    # Allocating memory for the cells takes longer than comparing them. So they are compared in place, and zeros are
    # not touched, because untouched zeros need no memory.
    is_unexplored &= counts > 0
    is_any = bool(is_unexplored.any())
    free = _look_up(is_free, shades.levels)
    unexplored = _look_up(is_unexplored, shades.levels)
    clear = None if rule.mode == "raw" else shades.clear
    if clear is not None:
        np.greater(free, clear, out=free)
        if is_any:
            np.greater(unexplored, clear, out=unexplored)

    _report_unexplored(grid, shades, unexplored, clear, objection)
    if clear is not None:
        unexplored = np.logical_or(unexplored, clear, out=clear) if is_any else clear
    return GridCells(free[::-1], unexplored[::-1])


def read_occupied(grid: GridFile) -> Bools:
    """Read which cells (h, w) of a grid map_server calls fully occupied; the lowest row first.

    Raises:
        BadGrid: the image is absent or cannot be read.
    """
    shades = _read_shades(grid)
    rule = grid.rule
    shade_of_level = np.arange(shades.most + 1) / shades.most
    if rule.mode == "raw":
        return _look_up(np.rint(shade_of_level * 255) == 100, shades.levels)[::-1]

    occupancy = shade_of_level if rule.negate else 1 - shade_of_level
    occupied = _look_up(occupancy >= rule.occupied_above, shades.levels)
    return (occupied if shades.clear is None else occupied & ~shades.clear)[::-1]


def _judge_levels(rule: ShadeRule, shade: Floats) -> tuple[Bools, Bools]:
    """Which levels are free, and which unexplored, by the thresholds alone."""
    if rule.mode == "raw":
        percent = np.rint(shade * 255)
        return percent < rule.free_below * 100, percent > 100
    occupancy = shade if rule.negate else 1 - shade
    free = occupancy < rule.free_below
    between = ~free & (occupancy <= rule.occupied_above)
    return free, between if rule.mode == "trinary" else np.zeros_like(free)


def _find_unexplored(
    shades: _Shades, counts: NDArray[np.int64], greys: NDArray[np.int64], is_free: Bools, known: Bools, rule: ShadeRule
) -> tuple[Bools, str]:
    """Return the levels that are free by the thresholds but stand for unexplored space, and a hint for the user.

    The hint says how to overrule this decision. Grey 205 stands for unexplored space if the image also has lighter
    floor.

    Another grey is considered only if the thresholds give no unexplored space. That grey must be darker than the floor,
    reach the border of the image, and form solid areas, because unscanned space surrounds walls and floor. All greys
    that are nearer to that grey than to the floor then count as unexplored too.
    """
    none = np.zeros_like(is_free)
    size = shades.levels.size
    # From here on, white is free.
    bright = 255 - greys if rule.negate else greys
    amount = np.bincount(bright, weights=np.where(is_free, counts, 0), minlength=256)
    common = np.flatnonzero(amount > 1e-3 * size)
    if rule.mode != "trinary" or len(common) == 0:
        return none, ""

    floor = int(common[-1])
    objection = f"; if that is floor, write 'unexplored: none' into the .yaml, as 'free_thresh' is {rule.free_below:g}"
    is_altered = amount[SAVED_AS_UNEXPLORED - 1] + amount[SAVED_AS_UNEXPLORED + 1] > 0.01 * amount[SAVED_AS_UNEXPLORED]
    if not (rule.negate or is_altered) and floor - SAVED_AS_UNEXPLORED > _GREYS_APART and amount[SAVED_AS_UNEXPLORED]:
        return is_free & (greys == SAVED_AS_UNEXPLORED), objection

    if counts[known].sum() >= _LEAST_SHARE * size:
        return none, ""
    for grey in np.argsort(-amount[: floor - _GREYS_APART]):
        if amount[grey] < _LEAST_SHARE * size:
            break
        if _surrounds(_look_up(is_free & (np.abs(bright - grey) <= _GREYS_ALIKE), shades.levels)):
            return is_free & (bright <= (grey + floor) / 2), objection
    return none, ""


def _describe_second_grey(shares: Floats, rule: ShadeRule) -> list[str]:
    """Return a line about a second grey that much of the floor has.

    ``shares`` (256,) holds, for each grey, the share of the image that is free and has this grey.
    """
    common = np.flatnonzero(shares > 1e-3)
    if len(common) == 0:
        return []
    others = shares * (np.abs(np.arange(256) - common[0 if rule.negate else -1]) > _GREYS_APART)
    grey = int(others.argmax())
    if others[grey] < _LEAST_SHARE:
        return []
    remedy = f"if it is unexplored, write 'unexplored: {grey}' into the .yaml"
    return [f"taken for floor: grey {grey}, {others[grey]:.0%} of the image; {remedy}"]


def _surrounds(cells: Bools) -> bool:
    """Return whether the set cells reach the border of the image, and most of them have only set neighbours."""
    at_border = any(line.any() for line in (cells[0], cells[-1], cells[:, 0], cells[:, -1]))
    inner = np.pad(cells, 1, constant_values=True)
    inner = inner[:-2] & inner[1:-1] & inner[2:]
    inner = inner[:, :-2] & inner[:, 1:-1] & inner[:, 2:]
    return at_border and bool(2 * np.count_nonzero(inner) > np.count_nonzero(cells))


def _report_unexplored(grid: GridFile, shades: _Shades, unexplored: Bools, clear: Bools | None, objection: str) -> None:
    """Add to the grid's assumptions which cells count as unexplored, by their grey or their transparency."""
    of_greys = np.count_nonzero(unexplored)
    count = of_greys + (0 if clear is None else np.count_nonzero(clear))
    if count == 0:
        return
    kinds = []
    if of_greys:
        levels = count_values(shades.levels, shades.most + 1, unexplored)
        greys = np.rint(np.flatnonzero(levels >= 0.01 * levels.sum()) / shades.most * 255).astype(int)
        kinds.append(f"grey {greys[0]}" if greys[0] == greys[-1] else f"greys {greys[0]} to {greys[-1]}")
    if of_greys < count:
        kinds.append("what is transparent")
    grid.assumptions.append(f"unexplored: {' and '.join(kinds)}, {count / unexplored.size:.0%} of the image{objection}")


def count_values(values: NDArray[np.integer], kinds: int, where: Bools | None = None) -> NDArray[np.int64]:
    """Count each value from 0 to ``kinds`` - 1 in an array (h, w), or where a mask (h, w) is set: (kinds,).

    The array is counted in strips, because numpy copies each value that it counts to eight bytes.
    """
    if values.dtype == np.uint8 and kinds == 256 and where is None:
        return np.array(Image.fromarray(values).histogram(), dtype=np.int64)  # three times as fast
    counts = np.zeros(kinds, dtype=np.int64)
    for strip in _strips(len(values)):
        some = values[strip].ravel() if where is None else values[strip][where[strip]]
        counts += np.bincount(some, minlength=kinds)
    return counts


def _look_up(table: Bools, levels: NDArray[np.unsignedinteger]) -> Bools:
    """Look up each level in a table. The work is done in strips, which stay in the processor's cache."""
    found = np.zeros(levels.shape, dtype=np.bool_)
    # Comparisons are many times as fast as a lookup for each cell, and the table has only one or two ranges of levels.
    spans = np.flatnonzero(np.diff(table, prepend=False, append=False)).reshape(-1, 2).tolist()
    for strip in _strips(len(levels)):
        for first, beyond in spans:
            found[strip] |= (levels[strip] >= first) & (levels[strip] <= beyond - 1)
    return found


def _strips(height: int) -> Iterator[slice]:
    for first in range(0, height, _STRIP):
        yield slice(first, first + _STRIP)


def _shades_of(image: Image.Image) -> _Shades:
    """Return the shades of an opened image. It is converted in strips, which saves ten bytes per cell."""
    if image.mode.startswith("I"):
        levels = np.empty(image.size[::-1], dtype=np.uint16)
        for strip, part in _cut(image):
            levels[strip] = np.asarray(part)
        return _Shades(levels, 65535, None)
    if image.mode in {"1", "L"} and not image.has_transparency_data:
        grey = np.empty(image.size[::-1], dtype=np.uint8)
        for strip, part in _cut(image):
            grey[strip] = np.asarray(part.convert("L"))
        return _Shades(grey, 255, None)
    return _shades_of_colours(image)


def _shades_of_colours(image: Image.Image) -> _Shades:
    """Return the shades of an image with colours or transparency. Most such images are grey maps saved in colour."""
    grey = np.empty(image.size[::-1], dtype=np.uint8)
    sums: NDArray[np.uint16] | None = None
    clear: Bools | None = None
    mode = "RGBA" if image.has_transparency_data else "RGB"

    for strip, part in _cut(image):
        # Each cell becomes one number, with red in the lowest byte and opacity in the highest.
        part = part if part.mode == mode else part.convert(mode)
        pixels = part.tobytes("raw", "RGBA" if mode == "RGBA" else "RGBX")
        cells = np.frombuffer(pixels, dtype="<u4").reshape(-1, image.width)
        if mode == "RGBA" and cells.min() < _OPAQUE:
            clear = np.zeros(grey.shape, dtype=np.bool_) if clear is None else clear
            np.less(cells, _OPAQUE, out=clear[strip])

        if sums is None:
            np.copyto(grey[strip], cells, casting="unsafe")  # the lowest byte
            apart = cells >> 8
            apart ^= cells
            if not apart.astype(np.uint16).any():  # red, green and blue are equal
                continue
            sums = np.empty(grey.shape, dtype=np.uint16)
            np.multiply(grey[: strip.start], 3, out=sums[: strip.start], dtype=np.uint16)

        # Add up red, green and blue.
        both = cells & 0xFF00FF
        both += (cells >> 8) & 0xFF
        both += both >> 16
        np.copyto(sums[strip], both, casting="unsafe")
    return _Shades(grey, 255, clear) if sums is None else _Shades(sums, 765, clear)


def _cut(image: Image.Image) -> Iterator[tuple[slice, Image.Image]]:
    """Strips of an image, with their rows."""
    width, height = image.size
    for strip in _strips(height):
        yield strip, image.crop((0, strip.start, width, min(strip.stop, height)))


def _read_shades(grid: GridFile) -> _Shades:
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore", Image.DecompressionBombWarning)  # we have a limit of our own
            opened = Image.open(grid.image)
        with opened as image:
            width, height = image.size
            if width * height > MOST_CELLS:
                raise BadGrid(
                    f"{grid.image}: the grid has {width:,} by {height:,} cells, and at most {MOST_CELLS:,} are read: "
                    "cut it, or save it with a coarser resolution"
                )
            return _shades_of(image)
    except FileNotFoundError:
        raise BadGrid(
            f"{grid.path}: the image '{grid.image}' does not exist: supply it too, or correct the key 'image'"
        ) from None
    except (IsADirectoryError, PermissionError) as fault:
        raise BadGrid(
            f"{grid.image}: cannot be read ({fault.strerror}): correct the key 'image', or its permissions"
        ) from None
    except BadGrid:
        raise
    except (OSError, SyntaxError, ValueError, Image.DecompressionBombError) as fault:
        raise BadGrid(
            f"{grid.image}: this image cannot be read ({fault}): save the grid again as .pgm or .png"
        ) from None
