"""One robot's occupancy grid of its own scans, and the cells in which it contradicts the map.

Each cell has odds, which hits raise and passing rays lower. Three hits in a row make a cell occupied, so a passer-by
marks no cell. Two passing rays make an unknown cell free. A cell that was hit needs eight passing rays, so furniture
that echoes only now and then stays. The grid moves with the robot, and forgets the cells that it leaves behind. The map
remembers those cells.

A *blank* ray has no echo. A blank ray that may have failed contradicts nothing, and only marks unexplored cells.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats, Int8s, Int32s, Ints
from planning.kernel import borrowing, callee, kernel
from planning.mapping.expectation import EXPLAINED, FLOOR, FRONTIER, PLAN_WALL, THIN, Expectation
from planning.mapping.raster import CELL_M, FREE, OCCUPIED, TILE, Index

REACH_M: Final = 8.0
"""Longer rays count only up to this range. Beyond it, a heading error of one degree moves a hit so far that it no
longer matches its wall."""

TILES: Final = 13
"""Number of tiles along the grid. The robot is at most one tile from the middle tile, so everything within reach is on
the grid."""

HIT = 3
MISS = -2
BEFORE_HIT = -2
LEAST = -6
MOST = 12
"""Values of the odds. `HIT` is the change for a hit, and `MISS` the change for a passing ray. Odds below `BEFORE_HIT`
are raised to it before a hit is added. `LEAST` and `MOST` are the bounds."""

FREE_UP_TO = -4
OCCUPIED_FROM = 7

HELD = 7
"""Number of scans that pass a cell after a hit without making it free."""

THIN_HELD = 30
"""Number of scans that pass a cell of a thin obstacle after a hit without making it free."""

VIEWS = 10
BLANK_REACH_M = 4.0
"""Rays that may have failed make an unexplored cell free once they have passed it in `VIEWS` scans, from within
`BLANK_REACH_M`. Rays to farther surfaces fail so consistently that no number of scans would suffice."""

CLEAR: Final = 3
"""A free cell contradicts a wall or an obstacle only if all cells within this many cells of it are free. Otherwise the
wall or obstacle is only displaced."""

JOINED: Final = 5.0
"""Hits of neighbouring rays that are at most this many cells apart lie on one surface."""

SEAM: Final = 3
"""Number of the first rays that are used again after the last ray, to join a surface where a full turn ends."""

THIN_REACH: Final = 40.0
"""Range, in cells, up to which no thin obstacle fits between two rays."""

WIDEST_RAD: Final = 0.1
"""Widest angle between two rays for which the space between them counts as seen."""


class HitKinds(NamedTuple):
    """The kinds of m hits; each field is (m,) bool."""

    explained: Bools
    """Whether a hit lies at a wall or an obstacle of the map."""
    on_open_floor: Bools


class ScanGrid:
    """Keeps the odds of the cells around one robot, and finds those that contradict the map.

    Args:
        expectation: the expectation from the current map.
    """

    def __init__(self, expectation: Expectation) -> None:
        self._expectation = expectation
        self._first: Index | None = None
        """The tile at index (0, 0); None before the first scan."""
        self._odds = np.zeros((TILES * TILE, TILES * TILE), dtype=np.int8)
        self._flags = np.zeros_like(self._odds)
        self._holds = np.zeros_like(self._odds)
        self._views = np.zeros_like(self._odds)
        """For each cell, ``_holds`` says how many more scans may pass it without making it free. ``_views`` says in how
        many scans blank rays have passed it."""
        self._stamps = np.zeros(self._odds.shape, dtype=np.int32)
        self._stamp = 0
        """``_stamps`` has the number of the scan that last changed each cell, and ``_stamp`` the number of the last
        scan."""
        self._longest_m = 0.0

    def use_map(self, expectation: Expectation) -> None:
        """Compare with a new map. Where the map has changed, it overrules what this robot remembers."""
        self._expectation = expectation
        if self._first is not None:
            before = self._flags
            self._flags = expectation.flags(self._corner, self._odds.shape)
            _forget_overruled(self._odds, before, self._flags, self._stamps, self._stamp)

    def add(
        self, origins: ArrayLike, angles_rad: Floats, ranges_m: Floats, marks: Bools, *, hides_failures: bool = False
    ) -> None:
        """Take in a scan of n rays.

        Args:
            origins: (n, 2): the start of each ray, or (2,) for all of them; metres, map frame.
            angles_rad: (n,): the directions of the rays, with neighbours next to each other.
            ranges_m: (n,): infinite where a ray hit nothing. Such a ray counts up to the longest range ever measured.
                It stops at the plan's walls, which may be of glass. NaN where a ray failed; that changes no cell.
            marks: (n,) False where a ray ends on somebody who will move on.
            hides_failures: whether an infinite range may be a failure, too.
        """
        starts = np.empty((len(ranges_m), 2))
        starts[:] = origins
        self.centre(tuple(starts[len(starts) // 2].tolist()))
        self._longest_m = max(self._longest_m, float(ranges_m.max(initial=0.0, where=np.isfinite(ranges_m))))
        self._stamp += 1

        starts = starts / CELL_M - self._corner
        reach = min(self._longest_m, REACH_M) / CELL_M
        is_unsure = np.isinf(ranges_m) & hides_failures
        ranges = np.where(is_unsure, np.nan, ranges_m / CELL_M)

        cells = self._odds, self._holds, self._stamps, self._stamp, self._flags
        _add_hits(*cells, starts, angles_rad, ranges, marks, reach)
        _add_misses(*cells, starts, angles_rad, ranges, reach)
        if hides_failures and len(self._expectation.frontier):
            _explore(*cells, self._views, starts, angles_rad, is_unsure, min(reach, BLANK_REACH_M / CELL_M))

    def centre(self, origin: tuple[float, float]) -> None:
        """Move the grid, if need be, so that it holds all within reach of a position (metres)."""
        wanted = [math.floor(value / (TILE * CELL_M)) - TILES // 2 for value in origin]
        if self._first is not None and max(abs(wanted[0] - self._first[0]), abs(wanted[1] - self._first[1])) <= 1:
            return

        shifts = (TILES, TILES) if self._first is None else (wanted[0] - self._first[0], wanted[1] - self._first[1])
        self._odds, self._holds, self._views = (_shifted(one, shifts) for one in (self._odds, self._holds, self._views))
        self._first = wanted[0], wanted[1]
        self._flags = self._expectation.flags(self._corner, self._odds.shape)
        self._stamps[:] = 0

    def classify(self, hits: Floats) -> HitKinds:
        """Classify hits (m, 2), metres, before their scan is added."""
        return HitKinds(*_classify(self._flags, *self._corner, hits))

    def contradictions(self) -> dict[Index, tuple[int, int]]:
        """For each tile that contradicts the map, how many cells are unexpectedly occupied, and how many free."""
        if self._first is None:
            return {}
        counts = _count_contradictions(self._odds, self._flags)
        return {
            (self._first[0] + i, self._first[1] + j): (int(counts[i, j, 0]), int(counts[i, j, 1]))
            for i, j in np.argwhere(counts.any(axis=2)).tolist()
        }

    def tile(self, index: Index) -> Int8s:
        """Return the states of the cells of a tile on the grid."""
        i, j = TILE * index[0] - self._corner[0], TILE * index[1] - self._corner[1]
        odds = self._odds[i : i + TILE, j : j + TILE]
        return np.asarray(FREE * (odds <= FREE_UP_TO) + OCCUPIED * (odds >= OCCUPIED_FROM), dtype=np.int8)

    @property
    def _corner(self) -> Index:
        assert self._first is not None
        return TILE * self._first[0], TILE * self._first[1]


def _shifted(cells: Int8s, tiles: Index) -> Int8s:
    """The cells in a grid that is shifted by ``tiles``; new ones are 0."""
    moved = np.zeros_like(cells)
    if max(map(abs, tiles)) < TILES:
        to, of = (
            tuple(slice(max(sign * TILE * by, 0), len(cells) + min(sign * TILE * by, 0)) for by in tiles)
            for sign in (-1, 1)
        )
        moved[to] = cells[of]
    return moved


@kernel
def _classify(flags: Int8s, corner_i: int, corner_j: int, hits: Floats) -> tuple[Bools, Bools]:
    """The fields of :class:`HitKinds`. A hit (m, 2), metres, beyond the grid counts as on the nearest cell."""
    explained = np.empty(len(hits), np.bool_)
    on_open_floor = np.empty(len(hits), np.bool_)
    for hit in range(len(hits)):
        i = min(max(math.floor(hits[hit, 0] / CELL_M) - corner_i, 0), len(flags) - 1)
        j = min(max(math.floor(hits[hit, 1] / CELL_M) - corner_j, 0), len(flags) - 1)
        explained[hit] = flags[i, j] & EXPLAINED > 0
        on_open_floor[hit] = flags[i, j] & (FLOOR | EXPLAINED) == FLOOR
    return explained, on_open_floor


@borrowing
@kernel
def _add_hits(
    odds: Int8s,
    holds: Int8s,
    stamps: Int32s,
    stamp: int,
    flags: Int8s,
    starts: Floats,
    angles: Floats,
    ranges: Floats,
    marks: Bools,
    reach: float,
) -> None:
    """Raise the odds at hits. Lengths are in cells. The surface between the ends of neighbouring rays counts as hit."""
    size = len(odds)
    has_before = False
    u0, v0 = 0.0, 0.0

    for turn in range(len(ranges) + SEAM):
        ray = turn % len(ranges)
        if math.isnan(ranges[ray]):
            continue
        if not (marks[ray] and ranges[ray] <= reach):
            has_before = False
            continue

        u = starts[ray, 0] + ranges[ray] * math.cos(angles[ray])
        v = starts[ray, 1] + ranges[ray] * math.sin(angles[ray])
        apart = math.sqrt((u - u0) ** 2 + (v - v0) ** 2)
        steps = math.ceil(apart) if has_before and 1.0 < apart <= JOINED else 1
        for step in range(steps):
            i, j = int(u + (u0 - u) * step / steps), int(v + (v0 - v) * step / steps)
            if 0 <= i < size and 0 <= j < size and stamps[i, j] != stamp:
                stamps[i, j], odds[i, j] = stamp, min(max(odds[i, j], BEFORE_HIT) + HIT, MOST)
                holds[i, j] = THIN_HELD if flags[i, j] & THIN else HELD
        has_before = True
        u0, v0 = u, v


@borrowing
@kernel
def _add_misses(
    odds: Int8s,
    holds: Int8s,
    stamps: Int32s,
    stamp: int,
    flags: Int8s,
    starts: Floats,
    angles: Floats,
    ranges: Floats,
    reach: float,
) -> None:
    """Lower the odds in the wedge between each ray and the next, up to a cell before the nearer of their ends."""
    size = len(odds)
    rays = len(ranges)
    for ray in range(rays):
        after = (ray + 1) % rays
        x, y = starts[ray, 0], starts[ray, 1]
        if math.isnan(ranges[ray]) or math.isnan(ranges[after]):
            continue

        wedge = (angles[after] - angles[ray] + math.pi) % (2.0 * math.pi) - math.pi
        if abs(wedge) > WIDEST_RAD or (starts[after, 0] - x) ** 2 + (starts[after, 1] - y) ** 2 > 1.0:
            wedge = 0.0
            after = ray
        nearest = min(ranges[ray], ranges[after])
        depth = min(nearest - 1.0, reach)
        is_blank = nearest == np.inf
        lines = max(math.ceil(1.42 * depth * abs(wedge)), 1)

        for line in range(lines):
            angle = angles[ray] + wedge * line / lines
            dx, dy = math.cos(angle), math.sin(angle)
            stride = 1.0 / max(abs(dx), abs(dy))
            along = 0.0 if line == 0 or is_blank else 0.7 / abs(wedge)  # nearer cells are on the first line
            while along < depth:
                i, j = int(x + along * dx), int(y + along * dy)
                if not (0 <= i < size and 0 <= j < size) or (is_blank and flags[i, j] & PLAN_WALL):
                    break
                if stamps[i, j] != stamp and (along < THIN_REACH or not flags[i, j] & THIN):
                    stamps[i, j], odds[i, j] = stamp, max(odds[i, j] + MISS, BEFORE_HIT if holds[i, j] else LEAST)
                    holds[i, j] = max(holds[i, j] - 1, 0)
                along += stride


@borrowing
@kernel
def _explore(
    odds: Int8s,
    holds: Int8s,
    stamps: Int32s,
    stamp: int,
    flags: Int8s,
    views: Int8s,
    starts: Floats,
    angles: Floats,
    is_blank: Bools,
    reach: float,
) -> None:
    """Count one more view of the unexplored cells between blank rays, up to the first mapped or hit obstacle."""
    size = len(odds)
    rays = len(angles)
    for ray in range(rays):
        after = (ray + 1) % rays
        wedge = (angles[after] - angles[ray] + math.pi) % (2.0 * math.pi) - math.pi
        if not (is_blank[ray] and is_blank[after]) or abs(wedge) > WIDEST_RAD:
            continue

        lines = math.ceil(1.42 * reach * abs(wedge))
        for line in range(lines):
            angle = angles[ray] + wedge * line / lines
            dx, dy = math.cos(angle), math.sin(angle)
            for along in range(int(reach)):
                i, j = int(starts[ray, 0] + along * dx), int(starts[ray, 1] + along * dy)
                if not (0 < i < size - 1 and 0 < j < size - 1) or flags[i, j] & (PLAN_WALL | EXPLAINED):
                    break
                if flags[i, j] & (FLOOR | FRONTIER) == FLOOR and odds[i, j] < OCCUPIED_FROM:
                    continue
                if holds[i, j] or holds[i - 1, j] or holds[i + 1, j] or holds[i, j - 1] or holds[i, j + 1]:
                    break
                if stamps[i, j] != stamp:
                    stamps[i, j], views[i, j] = stamp, (views[i, j] + 1) % VIEWS
                    if views[i, j] == 0:
                        odds[i, j] = LEAST


@borrowing
@kernel
def _forget_overruled(odds: Int8s, before: Int8s, flags: Int8s, stamps: Int32s, stamp: int) -> None:
    for i in range(odds.shape[0]):
        for j in range(odds.shape[1]):
            if before[i, j] != flags[i, j] and (stamps[i, j] < stamp - 1 or flags[i, j] & THIN):
                is_open = flags[i, j] & (FLOOR | EXPLAINED) == FLOOR
                if (odds[i, j] > 0 and is_open) or (odds[i, j] < 0 and not flags[i, j] & FLOOR):
                    odds[i, j] = 0


@kernel
def _count_contradictions(odds: Int8s, flags: Int8s) -> Ints:
    """For each tile, how many cells are unexpectedly occupied, and how many free: (TILES, TILES, 2)."""
    size = len(odds)
    counts = np.zeros((TILES, TILES, 2), dtype=np.int64)
    for i in range(CLEAR, size - CLEAR):
        for tile in range(TILES):
            if not _may_contradict(odds[i, TILE * tile :], flags[i, TILE * tile :]):
                continue
            for j in range(max(TILE * tile, CLEAR), min(TILE * (tile + 1), size - CLEAR)):
                if _is_new_obstacle(odds[i, j], flags[i, j]):
                    counts[i // TILE, tile, 0] += 1
                elif _is_new_floor(odds[i, j], flags[i, j]) and _is_free_around(odds, i, j):
                    counts[i // TILE, tile, 1] += 1
    return counts


@borrowing
@callee
def _may_contradict(odds: Int8s, flags: Int8s) -> bool:
    """Whether any of the first `TILE` cells of a row differs from the map. Without a branch, all are tested at once."""
    differs = False
    for j in range(TILE):
        differs |= _is_new_obstacle(odds[j], flags[j]) | _is_new_floor(odds[j], flags[j])
    return differs


@callee
def _is_new_obstacle(odds: int, flags: int) -> bool:
    return (odds >= OCCUPIED_FROM) & (flags & (FLOOR | FRONTIER) != 0) & (flags & EXPLAINED == 0)


@callee
def _is_new_floor(odds: int, flags: int) -> bool:
    return (odds <= FREE_UP_TO) & (flags & FLOOR == 0)


@borrowing
@callee
def _is_free_around(odds: Int8s, i: int, j: int) -> bool:
    for a in range(i - CLEAR, i + CLEAR + 1):
        for b in range(j - CLEAR, j + CLEAR + 1):
            if odds[a, b] > FREE_UP_TO:
                return False
    return True
