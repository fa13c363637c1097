"""Corrects a model's margins of many links, each by the most similar link that was measured.

The distance between two links is the root of the sum of the squared distances of their starts and of their ends.
Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Floats, Ints
from planning.kernel import borrowing, callee, kernel

SHADOW_M: Final = 6.0
"""A reading above the model adds a gain to the links near it. The gain falls to 1/e over this distance, as shadowing
does."""

LOSS_FADE_M: Final = 4.0
"""A reading below the model adds a loss to the links near it. The loss falls to 1/e over this distance. An unknown wall
may be the cause, so most of the loss remains over the first half of this distance."""

FARTHEST_M: Final = 12.0
"""Distance beyond which a reading has no effect."""

WALL_DB: Final = 6.0
"""If the model gives a link this much more loss than a measured link, the link is taken to pass one more wall. The
reading then does not reduce the link's doubt."""


@borrowing
@callee
def _square_m2(known: Floats, row: int, end: int, points: Floats, index: int) -> float:
    """The squared distance between one end of a known link and a point."""
    dx = known[row, end, 0] - points[index, 0]
    dy = known[row, end, 1] - points[index, 1]
    return float(dx * dx + dy * dy)


@kernel
def find_nearest_links(known: Floats, starts: Floats, ends: Floats, within_m: float) -> Ints:
    """For the link from each of m starts to each of n ends, the row of the nearest of r known links. O(r m n).

    Args:
        known: (r, 2, 2): start and end of each known link.
        starts: (m, 2).
        ends: (n, 2).
        within_m: a link that is farther away does not count.

    Returns:
        (m, n) int; -1 where no link counts. In a tie, the first link wins.
    """
    rows = np.full((len(starts), len(ends)), -1, np.int64)
    least_m2 = np.full((len(starts), len(ends)), within_m * within_m)
    ends_m2 = np.empty(len(ends))
    for row in range(len(known)):
        for j in range(len(ends)):
            ends_m2[j] = _square_m2(known, row, 1, ends, j)

        for i in range(len(starts)):
            start_m2 = _square_m2(known, row, 0, starts, i)
            if start_m2 >= within_m * within_m:
                continue
            for j in range(len(ends)):
                if start_m2 + ends_m2[j] < least_m2[i, j]:
                    rows[i, j] = row
                    least_m2[i, j] = start_m2 + ends_m2[j]
    return rows


@callee
def _correct(
    model_db: float, doubt_db: float, read_db: float, surprise_db: float, away_m: float
) -> tuple[float, float]:
    """The margin and the doubt of a link, given a reading at the distance ``away_m``."""
    likeness = math.exp(-away_m / SHADOW_M)
    lost_db = read_db - model_db

    # A reading's gain may be due to a signal that goes round a wall. A link without that wall gets no such gain,
    # because the model has not subtracted the wall's loss.
    gain_db = max(surprise_db + min(lost_db + WALL_DB, 0.0), 0.0) * likeness
    loss_db = -surprise_db * math.exp(-((away_m / LOSS_FADE_M) ** 2)) if surprise_db < 0.0 else 0.0

    # A gain that the model cannot explain, such as a signal that comes round a corner, may end with any step.
    unknown = 1.0 - likeness if lost_db <= WALL_DB else 1.0
    return model_db + (gain_db - loss_db), math.sqrt(doubt_db * doubt_db + gain_db * gain_db) * unknown


@kernel
def correct_by_readings(
    margins_db: Floats,
    doubts_db: Floats,
    starts: Floats,
    ends: Floats,
    known: Floats,
    read_db: Floats,
    surprises_db: Floats,
) -> None:
    """Correct the model's margins and doubts, each (m, n), of the links from starts (m, 2) to ends (n, 2), in place.

    ``known`` (r, 2, 2) has the measured links, ``read_db`` (r,) the model's margins of those links, and
    ``surprises_db`` (r,) by how much their readings exceed the model.
    """
    rows = find_nearest_links(known, starts, ends, FARTHEST_M)
    for i in range(len(starts)):
        for j in range(len(ends)):
            row = rows[i, j]
            if row >= 0:
                away_m = math.sqrt(_square_m2(known, row, 0, starts, i) + _square_m2(known, row, 1, ends, j))
                corrected = _correct(margins_db[i, j], doubts_db[i, j], read_db[row], surprises_db[row], away_m)
                margins_db[i, j], doubts_db[i, j] = corrected
