"""What a robot's last scan means for its driving: where it has to stop, and what it should go round."""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.steering.body import SteeredBody
from agents.steering.snapshot import NO_CAPSULES
from planning.arrays import Bools, Floats
from protocol.messages import Point

SCATTER_M: Final = 0.06
"""Error of a scanner's range: three standard deviations."""

SILENT_S: Final = 0.6
"""An older scan says nothing."""

STRANGER_M: Final = 0.35
"""Room that a robot leaves to a stranger, who may move."""

STRANGER_HITS: Final = 3
"""Fewer hits in cells that were free are noise."""

NEAR_M: Final = 4.0
"""Hits that are farther away do not matter before the next scan."""


class ScanView:
    """See the module. Positions are metres in the map frame.

    Args:
        body: of the robot.
        needs_scans: whether the robot may not drive before its first scan.
    """

    def __init__(self, body: SteeredBody, *, needs_scans: bool) -> None:
        self.shift: Point = (0.0, 0.0)
        """What matching the last scan with the walls adds to the robot's pose."""
        self.things: Floats = NO_CAPSULES
        """As :attr:`agents.steering.snapshot.Snapshot.things`."""
        self._body, self._hits = body, NO_CAPSULES
        self._scanned_s = -math.inf if needs_scans else math.inf

    def see(self, origin: Point, hits: Floats, now_s: float, *, mapped: Bools, known: Bools, sudden: Bools) -> None:
        """Take a scan that has been matched with the walls.

        Args:
            origin: of its rays.
            hits: (n, 2): where they have ended.
            now_s: the present time.
            mapped: (n,): which hits the map explains.
            known: (n,): which are on teammates or persons.
            sudden: (n,): which are where nothing was a moment ago.
        """
        body, strangers = self._body, sudden & ~known
        # Noise brings hits nearer than the wall is. The limit of the walls keeps the margin from those of the map.
        radii_m = np.where(mapped, min(body.radius_m, body.door_m - SCATTER_M), body.radius_m + 0.5 * SCATTER_M)
        if np.count_nonzero(strangers) >= STRANGER_HITS:
            radii_m[strangers] = body.radius_m + STRANGER_M
        discs, ranges_m = np.column_stack([hits, hits, radii_m]), np.hypot(*(hits - origin).T)
        things = discs[~mapped & ~known & (ranges_m < NEAR_M)]
        things[:, 4] = np.maximum(things[:, 4] - body.wall_m, 0.0)
        self.things, self._scanned_s = things if len(things) else NO_CAPSULES, now_s
        self._hits = discs[ranges_m < body.stopping_m(body.top_m_s) + body.top_m_s * SILENT_S + radii_m]

    def hits(self, now_s: float) -> Floats | None:
        """As :attr:`agents.steering.snapshot.Snapshot.hits`."""
        return None if now_s > self._scanned_s + max(SILENT_S, 2.0 * self._body.lasts_s) else self._hits
