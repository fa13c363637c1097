"""Links by radio: two positions are linked if the signal between them has enough margin, even through walls.

The required margin depends on the uncertainty of the radio map (:mod:`planning.radio.radio_map`). It grows with each
wall whose loss is uncertain, and shrinks as the team measures its building.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Bools, Floats, Int16s
from planning.environment.sight_across import count_walls_on, trace_line
from planning.environment.wall_grid import clip_range, count_walls
from planning.kernel import borrowing, callee, kernel
from planning.plane import APART_M, PITCH_M
from planning.radio.coverage import LEAST_SHARE, LIVE_SHARE, PLANNED_SHARE
from planning.radio.path_loss import (
    BREAK_M,
    FAR_DB,
    NEAR_DB,
    NEAREST_M,
    distance_in_sight_m,
    fading_margin_db,
    first_metre_db,
)
from planning.radio.radio_map import PLACE_M, STEPS_PER_PLACE, RadioMap
from planning.radio.radio_model import RadioModel


class Caution(NamedTuple):
    """The reliability that is required of a link."""

    share: float
    """Share of the link's packets that have to arrive."""
    deviations: float
    """The required share has to arrive even if the loss is greater than expected by this many standard deviations."""


PLANNED: Final = Caution(PLANNED_SHARE, 1.645)
"""The caution for links that a plan makes. Real links fall short more often than a normal error predicts
(docs/reference/radio.md)."""

KEPT: Final = Caution(LIVE_SHARE, 1.0)
"""The caution for links that the team still counts on. The gap to :data:`PLANNED` gives the robots time to move."""

AUDIBLE: Final = Caution(LEAST_SHARE, 0.0)
"""The caution for a link that is expected to carry anything at all."""

NOTHING_DB: Final = fading_margin_db(LEAST_SHARE)
"""The margin below which a link carries nothing."""

LEAST_WALL_DB: Final = 6.0
"""Least loss that is assumed for a wall when the number of walls is estimated from a loss."""

MOST_CELLS: Final = 10_000_000
"""Largest number of cells in the grid of places. Even the largest building has fewer, so only a false message from a
peer can exceed it."""

_ALLOWED, _WALL, _DEVIATIONS, _A, _B, _C, _FLOOR, _FLOOR_DOUBT, _X, _Y, _COLUMNS, _ROWS, _HEAD = range(13)


@dataclass(frozen=True)
class RadioLinks:
    """A radio, what is known of the building, and the caution with which the team counts on a link."""

    radio: RadioModel
    known: RadioMap
    caution: Caution

    @property
    def reach_m(self) -> float:
        """The length of the longest link in sight that passes no place with a loss of its own."""
        return distance_in_sight_m(self.radio, self._allowed_db - self.caution.deviations * self.known.doubt_db(0))

    def table(self, bounds: tuple[float, float, float, float]) -> Floats:
        """Return this model as one flat array for the kernels, without the places beyond a map's bounds, metres."""
        known = self.known
        places = np.array(self.known.places).reshape(-1, 3)
        is_inside = (places[:, :2] > np.subtract(bounds[:2], PLACE_M)) & (places[:, :2] < np.add(bounds[2:], PLACE_M))
        places = places[is_inside.all(axis=1)]
        places = _within_most_cells(places)

        cells = np.floor(places[:, :2] / PLACE_M).astype(np.int64)
        low = cells.min(axis=0) if len(cells) else np.zeros(2, dtype=np.int64)
        losses_db = np.zeros((cells - low).max(axis=0, initial=-1)[::-1] + 1)
        losses_db[*(cells - low).T[::-1]] = places[:, 2]

        head = [self._allowed_db - first_metre_db(self.radio), known.wall_db, self.caution.deviations, *known.variances]
        return np.concatenate(
            [head, (known.floor_db, known.floor_doubt_db), low, losses_db.shape[::-1], losses_db.ravel()]
        )

    @property
    def _allowed_db(self) -> float:
        return self.radio.budget_db - fading_margin_db(self.caution.share) - self.known.offset_db


def _within_most_cells(places: Floats) -> Floats:
    """Places (n, 3) without those that lie so far from the others that their grid would be too large."""
    if not len(places):
        return places
    places = places[np.abs(places[:, :2] - np.median(places[:, :2], axis=0)).sum(axis=1).argsort(kind="stable")]
    sides_m = np.maximum.accumulate(places[:, :2]) - np.minimum.accumulate(places[:, :2])
    return np.asarray(places[(sides_m / PLACE_M + 2.0).prod(axis=1) <= MOST_CELLS])


@borrowing
@callee
def _add_up_places_db(px: float, py: float, qx: float, qy: float, length_m: float, table: Floats) -> float:
    columns, rows = int(table[_COLUMNS]), int(table[_ROWS])
    if columns == 0:
        return 0.0

    steps = 1 + int(STEPS_PER_PLACE * length_m / PLACE_M)
    total_db = 0.0
    dx, dy = (qx - px) / (steps * PLACE_M), (qy - py) / (steps * PLACE_M)
    x, y = px / PLACE_M - table[_X] + 0.5 * dx, py / PLACE_M - table[_Y] + 0.5 * dy
    first, last = clip_range(x, dx, float(columns), 0.0, float(steps))
    first, last = clip_range(y, dy, float(rows), first, last)
    for step in range(int(min(first, steps)), min(int(max(last, 0.0)) + 2, steps)):  # the steps in or beside the grid
        column, row = x + step * dx, y + step * dy
        if 0.0 <= column < columns and 0.0 <= row < rows:
            total_db += table[_HEAD + int(row) * columns + int(column)]
    return total_db * length_m / (steps * PLACE_M)


@borrowing
@callee
def _spare_in_sight_db(length_m: float, table: Floats) -> float:
    if length_m <= BREAK_M:
        return float(table[_ALLOWED] - NEAR_DB * math.log10(max(length_m, NEAREST_M)))
    return float(table[_ALLOWED] - NEAR_DB * math.log10(BREAK_M) - FAR_DB * math.log10(length_m / BREAK_M))


@borrowing
@callee
def _spare_without_walls_db(px: float, py: float, qx: float, qy: float, table: Floats) -> float:
    """The margin that distance and places leave, dB. A negative result is not exact."""
    length_m = math.sqrt((qx - px) ** 2 + (qy - py) ** 2)
    left_db = _spare_in_sight_db(length_m, table)
    return left_db if left_db < 0.0 else left_db - _add_up_places_db(px, py, qx, qy, length_m, table)


@borrowing
@callee
def _count_too_many(left_db: float, table: Floats) -> int:
    """The least number of walls that lose more than a margin."""
    return 1 + int(max(left_db, 0.0) / max(table[_WALL], 1e-3))


@borrowing
@callee
def _doubt_db(walls: float, table: Floats) -> float:
    return math.sqrt(max(table[_A] + table[_B] * walls + table[_C] * walls * walls, 0.0))


@borrowing
@callee
def _subtract_walls_db(left_db: float, count: int, table: Floats) -> float:
    return float(left_db - count * table[_WALL] - table[_DEVIATIONS] * _doubt_db(float(count), table))


@borrowing
@callee
def spare_db(px: float, py: float, qx: float, qy: float, walls: Floats, table: Floats) -> float:
    """Return the margin of the link from p to q beyond the required one, dB. A negative result is not exact.

    Positions are metres in the map frame. ``walls`` is the :attr:`~planning.environment.Environment.wall_grid` of the
    map, and ``table`` comes from :meth:`RadioLinks.table`.
    """
    left_db = _spare_without_walls_db(px, py, qx, qy, table)
    if left_db < 0.0:
        return left_db
    return _subtract_walls_db(left_db, count_walls(px, py, qx, qy, walls, _count_too_many(left_db, table)), table)


@callee
def spare_across_db(px: float, py: float, qx: float, qy: float, walls: Floats, table: Floats, layers: Floats) -> float:
    """:func:`spare_db` for positions in two layers of a building, whose ``layer_table`` is ``layers``."""
    line = trace_line(px, py, qx, qy, layers)
    length_m, floors, _, near, far = line
    left_db = _spare_in_sight_db(length_m, table) - floors * table[_FLOOR]
    if left_db < 0.0:
        return float(left_db)
    for ax, ay, bx, by in (near, far):
        left_db -= _add_up_places_db(ax, ay, bx, by, math.sqrt((bx - ax) ** 2 + (by - ay) ** 2), table)
    count = count_walls_on(line, walls, _count_too_many(left_db, table))
    variance = table[_A] + table[_B] * count + table[_C] * count * count + (floors * table[_FLOOR_DOUBT]) ** 2
    return float(left_db - count * table[_WALL] - table[_DEVIATIONS] * math.sqrt(max(variance, 0.0)))


@kernel
def pairs_spare_db(p: Floats, q: Floats, walls: Floats, table: Floats, layers: Floats) -> Floats:
    """:func:`spare_db` for ``p[i]`` and ``q[i]``, each (n, 2): (n,) float."""
    found = np.empty(len(p))
    for i in range(len(p)):
        if len(layers) and abs(q[i, 0] - p[i, 0]) > APART_M:
            found[i] = spare_across_db(p[i, 0], p[i, 1], q[i, 0], q[i, 1], walls, table, layers)
        else:
            found[i] = spare_db(p[i, 0], p[i, 1], q[i, 0], q[i, 1], walls, table)
    return found


@borrowing
@callee
def _is_heard(
    px: float, py: float, qx: float, qy: float, walls: Floats, table: Floats, counted: int
) -> tuple[bool, int]:
    """Whether :func:`spare_db` is not negative, and the new value of ``counted``, as in :func:`heard_places`."""
    left_db = _spare_without_walls_db(px, py, qx, qy, table)
    too_many = _count_too_many(left_db, table)
    if left_db < 0.0 or -counted >= too_many:
        return False, counted

    count = counted - 1 if counted > 0 else count_walls(px, py, qx, qy, walls, too_many)
    is_exact = counted > 0 or count < too_many
    return _subtract_walls_db(left_db, count, table) >= 0.0, count + 1 if is_exact else -count


@kernel
def heard_places(
    points: Floats, others: Floats, counted: Int16s, walls: Floats, table: Floats, layers: Floats, are_same: bool
) -> Bools:
    """Return which ``points`` (m, 2) have the required margin to which ``others`` (n, 2): (m, n) bool.

    ``counted`` (m, n) has what is known of the number of walls on each link, and is updated. A positive value is that
    number plus one. Any other value -k says that there are at least k walls.
    """
    heard = np.empty((len(points), len(others)), np.bool_)
    for i in range(len(points)):
        px, py = points[i, 0], points[i, 1]
        for j in range(len(others)):
            qx, qy = others[j, 0], others[j, 1]
            if are_same and j < i:
                heard[i, j] = heard[j, i]
            elif len(layers) and abs(qx - px) > APART_M:
                heard[i, j] = spare_across_db(px, py, qx, qy, walls, table, layers) >= 0.0
            else:
                heard[i, j], counted[i, j] = _is_heard(px, py, qx, qy, walls, table, counted[i, j])
    return heard


@kernel
def find_doubts_db(points: Floats, others: Floats, margins_db: Floats, table: Floats, has_layers: bool) -> Floats:
    """Return the standard deviations (m, n) of the margins (m, n) from ``points`` (m, 2) to ``others`` (n, 2), dB.

    A doubt grows with the number of walls, which is estimated from the loss that is not due to distance. The table must
    be that of the caution :data:`AUDIBLE`.
    """
    doubts_db = np.empty((len(points), len(others)))
    wall_db = max(table[_WALL], LEAST_WALL_DB)
    for i in range(len(points)):
        for j in range(len(others)):
            dx = others[j, 0] - points[i, 0]
            dy = others[j, 1] - points[i, 1]
            if has_layers:
                dx -= PITCH_M * round(dx / PITCH_M)
            in_sight_db = _spare_in_sight_db(math.sqrt(dx * dx + dy * dy), table) + NOTHING_DB
            doubts_db[i, j] = _doubt_db(max(in_sight_db - margins_db[i, j], 0.0) / wall_db, table)
    return doubts_db
