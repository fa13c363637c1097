"""Notices when ranges contradict the walls of the plan.

The check follows two sets of positions that agree with all ranges. The first set ignores the walls. The second set
keeps only the positions that the walls allow. If the radios need a line of sight, these positions must also be visible
from the ranging peers. If only the first set has positions, several times in a row, a wall is not where the plan has
it.
This is a test on samples, and gives no bound. It only decides when the feasible set stops relying on a wall.

Ranges cannot reveal a false wall in three cases: no range is measured while the person crosses the wall, the ranges fit
positions on both sides, or the wall is displaced by less than the errors of ranges and poses.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

import numpy as np
import shapely
from scipy.spatial import KDTree

from agents.belief.locating.latest_ranges import LATEST_S, ReadRange
from planning.arrays import Bools, Floats
from planning.environment import Environment

SPACING_M: Final = 0.12
"""Spacing of the samples."""

STRIKES: Final = 3
"""Number of successive batches of ranges that must contradict the walls. A single batch may hold an outlier."""

DOUBTED_M: Final = 1.5
"""Distance from the ranges' lines or the person's path up to which walls are doubted."""

GATHERS_S: Final = 0.04
"""Time within which the ranges of one batch arrive."""

NEIGHBOURS: Final = 4
"""A new sample is tested for a free walk from this number of the nearest earlier samples."""

_AROUND: Final = np.array([(0.0, 0.0), (1.0, 1.0), (1.0, -1.0), (-1.0, 1.0), (-1.0, -1.0)])


class WallCheck:
    """Tests whether the ranges fit a walk that the plan's walls allow.

    Args:
        person_speed_m_s: greatest speed of the person.
        pose_error_m: greatest error of the anchors' positions.
        needs_sight: whether walls are known to stop ranges.
    """

    def __init__(self, person_speed_m_s: float, pose_error_m: float, *, needs_sight: bool) -> None:
        self._speed_m_s = person_speed_m_s
        self._needs_sight = needs_sight
        self._eyes = _AROUND * pose_error_m if pose_error_m else _AROUND[:1]
        self._taken_s = self._allowed_s = -math.inf
        """The time of the last batch, and of the last batch that the walls allowed."""
        self._allowed: Floats = np.empty((0, 2))
        self._strikes = 0

    def is_due(self, newest_s: float, now_s: float) -> bool:
        """Whether ``newest_s`` is the time of a new range, and that range's batch has had time to arrive."""
        return self._taken_s < newest_s < now_s - GATHERS_S

    def look(
        self, walls: Environment, ranges: Sequence[ReadRange], *, stopped_by_walls: bool = False
    ) -> shapely.Polygon | None:
        """Take the latest ranges, and return the area (metres, map frame) whose walls they contradict, or None.

        If ``stopped_by_walls`` has been true once, the check assumes from then on that walls stop the radios.
        """
        self._needs_sight = self._needs_sight or stopped_by_walls
        batch = [*{one.peer: one for one in ranges if one.time_s > self._taken_s}.values()]
        if not batch:
            return None

        self._taken_s = time_s = max(one.time_s for one in batch)
        agreeing = self._agreeing(batch, time_s)
        is_fresh = time_s > self._allowed_s + LATEST_S + self._strikes * 0.5 or not len(self._allowed)
        starts = agreeing[:, None]
        if not is_fresh and len(agreeing):
            reach_m = self._speed_m_s * (time_s - self._allowed_s) + 2.0 * SPACING_M
            away_m, rows = KDTree(self._allowed).query(agreeing, [*range(1, min(NEIGHBOURS, len(self._allowed)) + 1)])
            is_near = np.asarray(away_m)[:, 0] <= reach_m
            agreeing = agreeing[is_near]
            starts = self._allowed[np.asarray(rows)[is_near]]
        if not len(agreeing):
            self._strikes = 0
            return None

        allowed = self._are_allowed(walls, agreeing, starts, batch)
        if allowed.any():
            self._allowed = agreeing[allowed]
            self._allowed_s = time_s
            self._strikes = 0
            return None

        self._strikes += 1
        if self._strikes < STRIKES:
            return None
        self._allowed = np.empty((0, 2))
        self._strikes = 0
        return self._blame(walls, agreeing, starts[:, 0], batch)

    def _agreeing(self, batch: Sequence[ReadRange], time_s: float) -> Floats:
        """Samples (n, 2) of the positions that agree with all ranges of a batch."""
        slacks_m = [one.bound_m + self._speed_m_s * (time_s - one.time_s) + SPACING_M / 2.0 for one in batch]
        nearest = min(range(len(batch)), key=lambda row: batch[row].range_m)
        range_m = batch[nearest].range_m
        slack_m = slacks_m[nearest]
        radii_m = np.maximum(np.linspace(range_m - slack_m, range_m + slack_m, 5), 0.0)
        angles = np.linspace(0.0, math.tau, math.ceil(math.tau * radii_m[-1] / SPACING_M), endpoint=False)
        rays = np.column_stack([np.cos(angles), np.sin(angles)])
        samples: Floats = batch[nearest].anchor + (radii_m[:, None, None] * rays).reshape(-1, 2)
        for one, slack_m in zip(batch, slacks_m, strict=True):
            samples = samples[np.abs(np.hypot(*(samples - one.anchor).T) - one.range_m) <= slack_m + 1e-9]
        return samples

    def _are_allowed(self, walls: Environment, samples: Floats, starts: Floats, batch: Sequence[ReadRange]) -> Bools:
        """Which samples (n, 2) are reachable from one of their starts (n, k, 2), and visible if radios need sight."""
        ends = np.repeat(samples, starts.shape[1], axis=0)
        walkable = np.reshape(walls.line_of_sight(starts.reshape(-1, 2), ends), starts.shape[:2])
        allowed = np.asarray(walkable.any(axis=1))
        for one in batch if self._needs_sight else ():
            hidden = np.flatnonzero(allowed)
            for eye in self._eyes + one.anchor:
                hidden = hidden[~np.asarray(walls.line_of_sight(eye, samples[hidden]))] if len(hidden) else hidden
            allowed[hidden] = False
        return allowed

    def _blame(
        self, walls: Environment, samples: Floats, starts: Floats, batch: Sequence[ReadRange]
    ) -> shapely.Polygon | None:
        """Return the area around the walls that separate the best-fitting sample from its start or from the anchors."""
        row = int(np.square([np.hypot(*(samples - one.anchor).T) - one.range_m for one in batch]).sum(axis=0).argmin())
        origins = [starts[row], *(np.array(one.anchor) for one in batch if self._needs_sight)]
        passed = shapely.MultiLineString([[origin, samples[row]] for origin in origins]).difference(walls.polygon)
        if passed.is_empty:
            return None
        return passed.convex_hull.buffer(DOUBTED_M, quad_segs=2)
