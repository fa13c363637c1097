"""Finds free places for the labels of a picture. Lengths are in the picture's units, and y points down."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final, NamedTuple

from planning.environment.room_labels import text_length

BOLD: Final = 1.2
"""Width of a bold letter, as a multiple of the width of a plain one."""

SIDES: Final = (0, -1), (0, 1), (1, 0), (-1, 0), (1, -1), (-1, -1), (1, 1), (-1, 1)
"""The directions (right, down) from a symbol in which its label may stand, the best first."""

FARTHEST: Final = 4
"""Greatest distance by which a label moves away from its symbol, in lines of text."""


class Box(NamedTuple):
    """A rectangle, by its centre and half of each side."""

    x: float
    y: float
    half_width: float
    half_height: float

    def overlaps(self, other: Box) -> bool:
        """Whether this box and another share an area."""
        return (
            abs(self.x - other.x) < self.half_width + other.half_width
            and abs(self.y - other.y) < self.half_height + other.half_height
        )


class Placed(NamedTuple):
    """Where a label stands."""

    x: float
    y: float
    """``x`` and ``y`` are the middle of the label's baseline."""
    leader: str
    """The SVG path of a line from the symbol to the label; empty if the label stands right beside the symbol."""


class LabelLayout:
    """Places labels one by one, so that no label covers an earlier label or a box in ``taken``."""

    def __init__(self, width: float, height: float, taken: Iterable[Box]) -> None:
        self._width = width
        self._height = height
        self.taken = [*taken]

    def place(self, text: str, letter: float, symbol: Box) -> Placed | None:
        """Reserve the nearest free place for a bold text of letter height ``letter``; return None if there is none."""
        across = 0.5 * BOLD * letter * text_length(text) + 1.0
        up = 0.6 * letter
        for lines in range(FARTHEST + 1):
            gap = 1.0 + lines * letter
            for right, down in SIDES:
                x = symbol.x + right * (symbol.half_width + gap)
                y = symbol.y + down * (symbol.half_height + gap)
                box = Box(min(max(x + right * across, across), self._width - across), y + down * up, across, up)
                if up <= box.y <= self._height - up and not any(map(box.overlaps, self.taken)):
                    self.taken.append(box)
                    leader = f"M{symbol.x:.1f} {symbol.y:.1f}L{x:.1f} {y:.1f}" if lines else ""
                    return Placed(box.x, box.y + 0.35 * letter, leader)
        return None
