"""The state of a tight set as plain numbers, from which another peer can continue with exactly the same set.

A tight set is a union of convex polygons (*pieces*) that contains the target. It remembers the annuli of its latest
ranges. The *checked width* of a piece is the width that it had when all these annuli last cut it. A piece that has
become much thinner since then is cut again.
"""

from __future__ import annotations

from dataclasses import dataclass

Corner = tuple[float, float]

UNCHECKED_M = 1e7
"""The number that a snapshot stores in place of an infinite checked width, because JSON has no infinity.

The checked width is infinite if a piece still has to be cut by all annuli. No real piece is this wide.
"""


@dataclass(frozen=True, slots=True)
class TightPiece:
    """A convex polygon of the set.

    Attributes:
        corners: counter-clockwise, metres, from the origin of the set.
        checked_m: its checked width, metres; at most :data:`UNCHECKED_M`.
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
