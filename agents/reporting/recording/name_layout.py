"""Positions the names on a recording's map, so that no name is cut off, or covers another name or a dot.

The viewer always writes a label directly below its point. So each name gets a separate, invisible point, some lines
above or below its dot. The positions are computed for the initial view of a recording, in a window of 1600 by 900
pixels or more. The module does no input or output.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from itertools import count, islice
from typing import Final, TypeAlias

import numpy as np

from agents.reporting.recording.drawn_space import Place
from agents.reporting.recording.recorder_layout import VIEW_PX, Bounds, place_eye, size_pixel_m

FIELD_RAD: Final = math.radians(55.0)
"""The viewer's vertical field of view."""

LINE_PX = 24.0
LETTER_PX = 7.0
DOT_PX = 4.0
"""Height of a label, mean width of a letter, and radius of a dot."""

TRIES: Final = 80
"""Number of positions that are tried for a name. They span the height of the view. If all these positions are taken,
the name may lie outside the view."""

Box: TypeAlias = tuple[float, float, float, float]
"""Left, top, right and bottom, pixels."""


class NameLayout:
    """Positions the names, for one moment after another.

    Args:
        bounds: the map's bounds, metres.
        elevations_m: the storeys' elevations; empty for a single floor, which is seen from above.
        fixed: point and text of each label that does not move.
    """

    def __init__(self, bounds: Bounds, elevations_m: Sequence[float], fixed: Iterable[tuple[Place, str]]) -> None:
        self._pixel_m = size_pixel_m(bounds)
        self._eye = np.reshape(bounds, (2, 2)).mean(axis=0)
        self._axes = np.array([(1.0, 0.0), (0.0, -1.0)])
        """The screen's axes in the map frame: right and down. In a building, a third axis points ahead."""
        if elevations_m:
            self._eye, target = np.array(place_eye(bounds, elevations_m))
            ahead = target - self._eye
            right = np.cross(ahead, (0.0, 0.0, 1.0))
            self._axes = np.array([axis / np.linalg.norm(axis) for axis in (right, np.cross(ahead, right), ahead)])
        self._fixed = [_box_below(*self._project(place)[:2], text) for place, text in fixed]
        self._drops_px: dict[str, float] = {}

    def place(self, names: Sequence[tuple[Place, str]]) -> list[Place]:
        """Return the point for each name, given its dot and its text. The first names get the nearest points."""
        seen = [self._project(dot) for dot, _ in names]
        taken = [*self._fixed, *((x - DOT_PX, y - DOT_PX, x + DOT_PX, y + DOT_PX) for x, y, _ in seen)]
        places = []
        for (dot, text), (x, y, pixel_m) in zip(names, seen, strict=True):
            shift_px = _shift_into_view(x, text)
            drops_px = _list_drops_px(self._drops_px.get(text, DOT_PX), y)
            drop_px = next(one for one in drops_px if _is_clear(_box_below(x + shift_px, y + one, text), taken))
            self._drops_px[text] = drop_px
            taken.append(_box_below(x + shift_px, y + drop_px, text))
            places.append(tuple((dot + pixel_m * (shift_px * self._axes[0] + drop_px * self._axes[1])).tolist()))
        return places

    def _project(self, place: Place) -> tuple[float, float, float]:
        """Return a point's x and y in pixels from the middle of the view, and the size of a pixel there in metres."""
        right_m, down_m, *ahead_m = (self._axes @ (place - self._eye)).tolist()
        pixel_m = 2.0 * ahead_m[0] * math.tan(0.5 * FIELD_RAD) / VIEW_PX[1] if ahead_m else self._pixel_m
        return right_m / pixel_m, down_m / pixel_m, pixel_m


def _shift_into_view(x: float, text: str) -> float:
    """Return how many pixels a name has to move right to be in view; 0 if its dot is outside the view."""
    left, _, right, _ = _box_below(x, 0.0, text)
    edge_px = 0.5 * VIEW_PX[0]
    return max(-edge_px - left, 0.0) - max(right - edge_px, 0.0) if abs(x) <= edge_px else 0.0


def _list_drops_px(before_px: float, y: float) -> Iterable[float]:
    """Yield the offsets from a dot down to the top of its name, the best first. Offsets in view come first."""
    edge_px = 0.5 * VIEW_PX[1]
    if abs(y) <= edge_px:
        yield from (
            one for one in islice(_count_drops_px(before_px), TRIES) if -edge_px <= y + one <= edge_px - LINE_PX
        )
    yield from _count_drops_px(before_px)


def _count_drops_px(before_px: float) -> Iterable[float]:
    """Yield ever greater offsets. The name's previous offset comes early, so that names seldom jump."""
    yield from (DOT_PX, before_px)
    for away_px in count(DOT_PX, 0.5 * LINE_PX):
        yield from (away_px, -away_px - LINE_PX)


def _box_below(x: float, y: float, text: str) -> Box:
    half_px = 0.5 * LETTER_PX * (len(text) + 2)
    return x - half_px, y, x + half_px, y + LINE_PX


def _is_clear(box: Box, taken: Iterable[Box]) -> bool:
    return not any(box[0] < one[2] and one[0] < box[2] and box[1] < one[3] and one[1] < box[3] for one in taken)
