"""What a robot's last scan means for its driving: where to stop, what to go round, and where a door is."""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np

from agents.steering.body import SteeredBody
from agents.steering.doorway import DEEP_M, DoorOpening, find_doorway
from agents.steering.snapshot import NO_CAPSULES, Snapshot, SteeredFloor
from planning.arrays import Bools, Floats
from planning.world.door_radii import OUTLINE_M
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

DOOR_ASIDE_M: Final = 0.1
"""A robot follows a door that is up to so far beside its place on the map."""

DOOR_SCATTER_M: Final = 0.09
"""The hits nearest to the middle of a door are those that noise has shortened most, so it seems so much narrower."""

DOOR_SHARE: Final = 0.4
"""Each scan counts so much in the measurement of a door, against those before."""

DOOR_PLAY_M: Final = 0.055
"""A robot may stray so far from the middle of a narrow door, unless its door margin is used up before."""

IN_DOOR_M: Final = 0.2
"""A robot that is so near to the narrowest place of a door has to get out of it, however narrow that seems."""


class _Scan(NamedTuple):
    """The arguments of :meth:`ScanView.see`."""

    origin: Point
    hits: Floats
    mapped: Bools
    known: Bools
    sudden: Bools


class _Door(NamedTuple):
    """A door of the map, and what the scans have shown of it."""

    way: DoorOpening
    shift: Floats
    """(2,): from its middle on the map to its true middle."""
    width_m: float


class ScanView:
    """Keeps one robot's last scan, and adds it to its snapshots. Positions are metres in the map frame.

    Args:
        needs_scans: whether the robot may not drive before its first scan.
    """

    def __init__(self, *, needs_scans: bool) -> None:
        self.shift: Point = (0.0, 0.0)
        """What matching the last scan with the walls adds to the robot's pose."""
        self._scan: _Scan | None = None
        self._scanned_s = -math.inf if needs_scans else math.inf
        self._door: _Door | None = None
        self._read: tuple[_Scan, SteeredFloor] | None = None
        """The scan and the floor from which the next three were made."""
        self._floor: SteeredFloor | None = None
        self._hits = self._things = NO_CAPSULES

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
        self._scan, self._scanned_s = _Scan(origin, hits, mapped, known, sudden), now_s

    def add_to(self, snapshot: Snapshot, body: SteeredBody) -> Snapshot:
        """The snapshot with hits and things, and with the jambs of a narrow door where the scans show them."""
        if snapshot.time_s > self._scanned_s + max(SILENT_S, 2.0 * body.lasts_s):
            return replace(snapshot, hits=None)
        if (scan := self._scan) is None:
            return snapshot
        if self._read is None or self._read[0] is not scan or self._read[1] is not snapshot.floor:
            self._read, self._floor = (scan, snapshot.floor), None
            self._hits, self._things = _discs(scan, body)
            if body.door_m < body.wall_m:
                self._mind_door(scan, snapshot.floor, body)
        least_m = body.wall_m if self._door is None else max(0.5 * self._door.way.width_m - DOOR_PLAY_M, body.door_m)
        floor, slack_m = self._floor or snapshot.floor, max(body.wall_m - least_m, 0.0)
        return replace(snapshot, floor=floor, slack_m=slack_m, hits=self._hits, things=self._things)

    def _mind_door(self, scan: _Scan, floor: SteeredFloor, body: SteeredBody) -> None:
        needed_m = 2.0 * (2.0 * body.door_m - body.radius_m)
        way = find_doorway(floor.walls, scan.origin, needed_m - 2.0 * OUTLINE_M, 2.0 * body.clear_m)
        before = self._door
        if way is None or (before is not None and math.dist(before.way.middle, way.middle) > DEEP_M):
            self._door = before = None
        if way is not None and (seen := way.measure(scan.hits[~scan.known])) is not None:
            shift, width_m = min(max(seen[0], -DOOR_ASIDE_M), DOOR_ASIDE_M) * way.across, seen[1]
            if before is not None:
                shift = before.shift + DOOR_SHARE * (shift - before.shift)
                width_m = before.width_m + DOOR_SHARE * (width_m - before.width_m)
            self._door = _Door(way, shift, width_m)
        if (door := self._door) is None:
            return
        self._floor = replace(floor, walls=door.way.moved(floor.walls, float(door.shift @ door.way.across)))
        if door.width_m < needed_m - DOOR_SCATTER_M and abs(door.way.ahead_m(np.array([scan.origin]))[0]) > IN_DOOR_M:
            middle = door.way.middle + door.shift
            self._hits = np.vstack([self._hits, (*middle, *middle, body.radius_m + SCATTER_M)])


def _discs(scan: _Scan, body: SteeredBody) -> tuple[Floats, Floats]:
    """The ``hits`` and ``things`` of a snapshot."""
    strangers = scan.sudden & ~scan.known
    # Noise brings hits nearer than the wall is. The limit of the walls keeps the margin from those of the map.
    radii_m = np.where(scan.mapped, min(body.radius_m, body.door_m - SCATTER_M), body.radius_m + 0.5 * SCATTER_M)
    if np.count_nonzero(strangers) >= STRANGER_HITS:
        radii_m[strangers] = body.radius_m + STRANGER_M
    discs, ranges_m = np.column_stack([scan.hits, scan.hits, radii_m]), np.hypot(*(scan.hits - scan.origin).T)
    things = discs[~scan.mapped & ~scan.known & (ranges_m < NEAR_M)]
    things[:, 4] = np.maximum(things[:, 4] - body.wall_m, 0.0)
    hits = discs[ranges_m < body.stopping_m(body.top_m_s) + body.top_m_s * SILENT_S + radii_m]
    return hits, things if len(things) else NO_CAPSULES
