"""The state of a tight set as plain numbers, from which another peer can continue with exactly the same set."""

from __future__ import annotations

from dataclasses import dataclass

Corner = tuple[float, float]

UNCHECKED_M = 1e7
"""Stands for the infinite checked width of an unchecked piece, because JSON has no infinity. No piece is as wide."""


@dataclass(frozen=True, slots=True)
class TightPiece:
    """A convex polygon of the set.

    Attributes:
        corners: counter-clockwise, metres, from the origin of the set.
        checked_m: its width when all remembered annuli last cut it.
    """

    corners: tuple[Corner, ...]
    checked_m: float


@dataclass(frozen=True, slots=True)
class TightSnapshot:
    """The whole state of a :class:`estimation.exact_sets.tight_set.TightSet`.

    Attributes:
        origin: the origin of the set's frame, metres, map frame.
        pieces: the convex polygons whose union is the set.
        annuli: the annuli of the remembered ranges, the oldest first: x, y, inner and outer radius, metres, from the
            origin.
        rejections: number of ranges in a row that contradicted the set.
    """

    origin: Corner
    pieces: tuple[TightPiece, ...]
    annuli: tuple[tuple[float, float, float, float], ...]
    rejections: int
