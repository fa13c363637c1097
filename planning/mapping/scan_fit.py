"""Checks a pose by a scan: in which directions walls fix it, how far it may be off in others, and if it is wrong.

A hit that falls short of a wall says little, since the map may lack a cart or a shut door. A ray that passes through a
wall is evidence against the pose. A ray without an echo where a wall should be near is such evidence too. But the wall
may be dark, so these rays count only when two poses are compared. Positions are metres in the map frame. Walls are (w,
2, 2), with the floor on their left.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np
from scipy import ndimage

from planning.arrays import Floats, Ints
from planning.environment.ray_cast import cast_rays
from planning.mapping.scan_grid import REACH_M
from planning.mapping.scan_matching import match_scan, walls_near, weigh_hits
from planning.mapping.wall_error import WallError, set_back

RAYS: Final = 360
"""Number of directions for which the map's expected ranges are computed. It is also the greatest number of a scan's
hits that are used."""

GATE_M: Final = 0.15
"""A measured range may differ by this much from the ranges that the walls and their error explain."""

LEAST_HITS: Final = 20
"""A scan with fewer hits shows nothing."""

HOLDS: Final = 10.0
HOLDS_SHARE: Final = 0.04
"""Walls constrain a pose in a direction if enough hits lie on walls that face this direction. There must be at least
`HOLDS` such hits, and they must be at least `HOLDS_SHARE` of all hits on walls."""

FOLLOWS_M: Final = 0.25
FOLLOWS_RAD: Final = 0.08
"""Each of the two rounds of a fit moves the pose by at most this distance and this angle."""

SLIDE_M: Final = 0.05
"""Distance between the poses that are tried along a corridor."""

STRAY_RAYS: Final = 3
"""Number of rays that may seem to pass through walls by chance."""

ECHOES: Final = 0.75
"""A wall should give an echo within this share of the scan's longest range."""

SEARCH_M: Final = 1.6
SEARCH_STEP_M: Final = 0.2
SEARCH_TURNS: Final = np.arange(-28, 29, 4)
"""A better pose is looked for within this distance, in these steps, and with these changes of heading in degrees."""

TRIED: Final = 4
"""Number of the best poses of that search that are fitted."""

_STEP_RAD: Final = math.tau / RAYS


class ScanFit(NamedTuple):
    """A scan that has been aligned with the walls."""

    position: Floats
    """(2,): the position of the scanner."""
    turn_rad: float
    """Angle by which the scan was turned about the scanner, counter-clockwise."""
    held: int
    """Number of directions in which the walls constrain the position: 2 at a corner, 1 in a bare corridor, or 0."""
    along: Floats
    """(2,): the unit vector in which the walls constrain the position least."""
    hits: int
    on_walls: int
    through_walls: int
    against: int
    """Number of rays that contradict this pose: hits behind walls, and rays without an echo that a wall should have
    stopped."""
    wall_error: WallError
    """The error of the walls, as this scan and the earlier ones show it. The counts allow for that error."""

    @property
    def share(self) -> float:
        """The share of the hits that lie on walls."""
        return self.on_walls / self.hits

    @property
    def is_doubtful(self) -> bool:
        """Whether a wrong pose might be the reason for the hits that miss the walls."""
        return self.against >= 2 * STRAY_RAYS or self.share < (0.75 if self.held < 2 else 0.5)

    @property
    def is_open(self) -> bool:
        """Whether the pose is free along a corridor, but enough hits miss the walls to be a wall that would fix it."""
        return self.held < 2 and self.hits - self.on_walls >= LEAST_HITS

    def explains_more(self, other: ScanFit) -> bool:
        """Whether this pose leaves no doubt, while the other pose needs an obstacle that the map lacks."""
        return self.held == 2 and self.share > 0.97 and self.on_walls >= other.on_walls + LEAST_HITS

    def beats(self, other: ScanFit) -> bool:
        """Whether this pose explains the same scan so much better that the other one must be wrong."""
        spared = other.against - self.against
        if spared >= max(2 * STRAY_RAYS, 0.7 * other.against):
            return self.on_walls >= other.on_walls + max(STRAY_RAYS, 0.25 * spared)
        if spared < -STRAY_RAYS or self.on_walls < other.on_walls + 2 * LEAST_HITS:
            return False
        if self.held == 2:
            return self.share > max(0.6, 1.5 * other.share)
        return self.share > 0.85 and other.share < 0.25


class ScanOnMap:
    """One scan, and the walls around it.

    Args:
        origin: the robot's estimate of the scanner's position.
        hits: (m, 2), in the same frame.
        blanks_rad: (k,): the directions of the rays without an echo.
        walls: the walls of the whole map.
        wall_error: the error of the walls, as earlier scans have shown it.
    """

    def __init__(
        self, origin: tuple[float, float], hits: Floats, blanks_rad: Floats, walls: Floats, wall_error: WallError
    ) -> None:
        arms = hits - origin
        self._wall_error = wall_error
        arms = arms[np.hypot(*arms.T) <= REACH_M]
        arms = arms[np.argsort(np.arctan2(arms[:, 1], arms[:, 0]))]
        self._origin = np.array(origin)
        self._arms = arms[:: max(math.ceil(len(arms) / RAYS), 1)]
        self._ranges_m = np.hypot(*self._arms.T)
        self._angles_rad = np.arctan2(self._arms[:, 1], self._arms[:, 0])
        self._reach_m = float(self._ranges_m.max(initial=0.0)) + 1.0
        self._blanks_rad = blanks_rad[:: max(math.ceil(len(blanks_rad) / RAYS), 1)]
        self._echo_m = ECHOES * float(self._ranges_m.max(initial=0.0))
        self._walls = walls_near(walls, origin, self._reach_m + 2.0 * SEARCH_M)

    @property
    def shows_anything(self) -> bool:
        """Whether the scan has enough hits for the other methods."""
        return len(self._arms) >= LEAST_HITS

    def fit(self, position: Floats, turn_rad: float) -> ScanFit:
        """Align the scan with the walls, starting from a position (2,) and a turn.

        The pose moves only in the directions in which walls constrain it.
        """
        found = position
        found_rad = turn_rad
        walls = walls_near(self._walls, tuple(position), self._reach_m)
        thickness_m = self._wall_error.thickness_m
        for _ in range(2):
            *shift, more_rad, thickness_m = match_scan(
                (0.0, 0.0), self._turned(found_rad), walls - found, FOLLOWS_M, FOLLOWS_RAD, thickness_m
            )
            found = found + shift
            found_rad = found_rad + more_rad

        firmness, offsets_m = weigh_hits(self._turned(found_rad), walls - found, thickness_m or 0.0)
        strengths, axes = np.linalg.eigh(firmness)
        error = self._wall_error.updated(thickness_m, offsets_m)
        holds = strengths >= max(HOLDS, HOLDS_SHARE * strengths.sum())
        found = position + axes[:, holds] @ ((found - position) @ axes[:, holds])
        found_rad = found_rad if holds.any() else turn_rad

        on_walls, through, against = (int(count[0]) for count in self._count(found[None], found_rad, error))
        return ScanFit(
            position=found,
            turn_rad=found_rad,
            held=int(holds.sum()),
            along=axes[:, 0],
            hits=len(self._arms),
            on_walls=on_walls,
            through_walls=through,
            against=against,
            wall_error=error,
        )

    def rules_out(self, position: Floats, fit: ScanFit) -> bool:
        """Whether the scan fits a position (2,) clearly worse than ``fit``. If not, the fit may rest on furniture."""
        return bool(self._count(position[None], fit.turn_rad, fit.wall_error)[2][0] >= fit.against + 2 * STRAY_RAYS)

    def slide(self, fit: ScanFit, most_m: float) -> tuple[float, float]:
        """Return the least and greatest shift along ``fit.along`` that the scan allows, up to ``most_m``, in metres.

        An open door limits the shift, because its rays pass through the wall if the pose is shifted.
        """
        steps = math.ceil(min(most_m, SEARCH_M) / SLIDE_M)
        shifts_m = SLIDE_M * np.arange(-steps, steps + 1)
        against = self._count(fit.position + shifts_m[:, None] * fit.along, fit.turn_rad, fit.wall_error)[2]
        first, last = np.flatnonzero(against <= against.min() + STRAY_RAYS)[[0, -1]]
        if most_m > SEARCH_M and (first == 0 or last == 2 * steps):
            return -most_m, most_m
        return max(shifts_m[first] - SLIDE_M, -most_m), min(shifts_m[last] + SLIDE_M, most_m)

    def search(self) -> ScanFit:
        """Return the best fit within :data:`SEARCH_M` of the scanner's estimated position; in a tie, the nearest.

        Complexity: O(w + RAYS) for each of 200 positions.
        """
        steps = np.arange(-SEARCH_M, SEARCH_M + 1e-9, SEARCH_STEP_M)
        shifts = np.stack(np.meshgrid(steps, steps), axis=2).reshape(-1, 2)
        shifts = shifts[np.hypot(*shifts.T) <= SEARCH_M + 1e-9]

        least_m, most_m = self._expect(self._origin + shifts, 2, SEARCH_STEP_M, self._wall_error)
        rays = (_rays(self._angles_rad[::2]) + SEARCH_TURNS[:, None]) % RAYS
        ranges_m = self._ranges_m[::2]
        costs = 2 * (ranges_m > most_m[:, rays]).sum(axis=2) + (ranges_m < least_m[:, rays]).sum(axis=2)
        costs += (self._echo_m > most_m[:, (_rays(self._blanks_rad[::2]) + SEARCH_TURNS[:, None]) % RAYS]).sum(axis=2)
        costs = costs + np.hypot(*shifts.T)[:, None] + 0.01 * np.abs(SEARCH_TURNS)

        fits = [
            self._centred(self.fit(self._origin + shifts[row], _STEP_RAD * SEARCH_TURNS[costs[row].argmin()]))
            for row in np.argsort(costs.min(axis=1))[:TRIED]
        ]
        return min(fits, key=lambda fit: fit.against - fit.on_walls + 4.0 * math.dist(fit.position, self._origin))

    def _centred(self, fit: ScanFit) -> ScanFit:
        """Move a fit to the middle of its possible positions along a corridor, within one step of the search."""
        if fit.held != 1:
            return fit
        return self.fit(fit.position + 0.5 * sum(self.slide(fit, SEARCH_STEP_M)) * fit.along, fit.turn_rad)

    def _turned(self, turn_rad: float) -> Floats:
        cos, sin = math.cos(turn_rad), math.sin(turn_rad)
        return np.asarray(self._arms @ np.array([[cos, sin], [-sin, cos]]))

    def _count(self, positions: Floats, turn_rad: float, error: WallError) -> tuple[Ints, Ints, Ints]:
        """``on_walls``, ``through_walls`` and ``against`` for each of some positions (p, 2) of the scanner."""
        least_m, most_m = self._expect(positions, 1, GATE_M, error)
        rays = _rays(self._angles_rad + turn_rad)
        is_through = self._ranges_m > most_m[:, rays]
        on_walls = (~is_through & (self._ranges_m >= least_m[:, rays])).sum(axis=1)
        through = is_through.sum(axis=1)
        return on_walls, through, through + (self._echo_m > most_m[:, _rays(self._blanks_rad + turn_rad)]).sum(axis=1)

    def _expect(self, positions: Floats, aside: int, gate_m: float, error: WallError) -> tuple[Floats, Floats]:
        """The shortest and the longest range (p, RAYS) that the walls explain, if a ray may be some degrees off."""
        near_m = self._cast(positions, self._walls)
        size = 2 * aside + 1
        # A grazing ray runs for metres within a wall that is drawn too thick. No range gate could allow for that.
        far_m = self._cast(positions, set_back(self._walls, error.depth_m)) if error.depth_m else near_m
        least_m = ndimage.minimum_filter1d(near_m, size, axis=1, mode="wrap")
        return least_m - gate_m, ndimage.maximum_filter1d(far_m, size, axis=1, mode="wrap") + gate_m

    def _cast(self, positions: Floats, walls: Floats) -> Floats:
        return np.array([cast_rays((x, y), 0.0, RAYS, self._reach_m, walls, ()) for x, y in positions.tolist()])


def _rays(angles_rad: Floats) -> Ints:
    """The numbers of the nearest of :data:`RAYS` directions."""
    return np.asarray(np.rint(angles_rad / _STEP_RAD) % RAYS, dtype=np.int64)
