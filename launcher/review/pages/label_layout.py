"""Finds free places for the labels of a picture. Lengths are in the picture's units, and y points down."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final, NamedTuple

from planning.environment.room_labels import text_length

BOLD: Final = 1.2
"""Width of a bold letter, as a multiple of the width of a plain one."""

SIDES: Final = (0, -1), (0, 1), (1, 0), (-1, 0), (1, -1), (-1, -1), (1, 1), (-1, 1)
"""Where a label may stand, to the right of its symbol and below it; the best first."""

FARTHEST: Final = 4
"""Greatest distance by which a label moves away from its symbol, in lines of text."""


class Box(NamedTuple):
    """A rectangle, by its centre and half of each side."""

    x: float
    y: float
    half_width: float
    half_height: float

    def overlaps(self, other: Box) -> bool:
        """Whether the two share an area."""
        return (
            abs(self.x - other.x) < self.half_width + other.half_width
            and abs(self.y - other.y) < self.half_height + other.half_height
        )


class Placed(NamedTuple):
    """Where a label stands."""

    x: float
    y: float
    """The middle of its baseline."""
    leader: str
    """The path of an SVG from its symbol to it; empty if it stands right beside the symbol."""


class LabelLayout:
    """Places labels one by one, so that none covers an earlier one, or the boxes that are ``taken``."""

    def __init__(self, width: float, height: float, taken: Iterable[Box]) -> None:
        self._width = width
        self._height = height
        self._taken = [*taken]

    def place(self, text: str, letter: float, symbol: Box) -> Placed | None:
        """The nearest free place for a bold text whose letters have some height; None if there is none."""
        across = 0.5 * BOLD * letter * text_length(text) + 1.0
        up = 0.6 * letter
        for lines in range(FARTHEST + 1):
            gap = 1.0 + lines * letter
            for right, down in SIDES:
                x = symbol.x + right * (symbol.half_width + gap)
                y = symbol.y + down * (symbol.half_height + gap)
                box = Box(min(max(x + right * across, across), self._width - across), y + down * up, across, up)
                if up <= box.y <= self._height - up and not any(map(box.overlaps, self._taken)):
                    self._taken.append(box)
                    leader = f"M{symbol.x:.1f} {symbol.y:.1f}L{x:.1f} {y:.1f}" if lines else ""
                    return Placed(box.x, box.y + 0.35 * letter, leader)
        return None
