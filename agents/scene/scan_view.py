"""What a robot's last scan means for its driving: where to stop, who moves, what to go round, and where a door is."""

from __future__ import annotations

import math
from collections.abc import Collection
from typing import Final, NamedTuple

import numpy as np

from agents.briefing import MATCHED_M, RobotTraits
from agents.hardware.scanned import Scanned
from agents.scene.body import WALKS_M_S, SteeredBody
from agents.scene.doorway import DEEP_M, DoorOpening, find_doorway
from agents.scene.passers_by import REACH_M, Mover, MoverWatch, TeamBodies
from planning.arrays import Bools, Floats
from planning.guard.limits import SILENT_S
from planning.guard.scene import Hazard, ScanScene
from planning.mapping.moved_hits import find_near
from planning.segments import NO_CAPSULES
from planning.space import Space
from planning.world.door_radii import OUTLINE_M
from protocol.messages import Point

SCATTER_M: Final = 0.06
"""Error of a scanner's range: three standard deviations."""

LINGERS_S: Final = 10.0
"""A passer-by who has stopped may set off again at any moment. After so long they are an obstacle like any other."""

SWEEP_S: Final = 0.25
"""A sweep lasts until the next scan, but no longer than this, unless the scanner's stated rate is lower."""

NOTICES_S: Final = 0.8
"""A passer-by is followed for so long before the robot has to brake for them."""

DRIVER_S: Final = 0.1
"""The scans of a driver may be so much older when they arrive."""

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


class ScanReading(NamedTuple):
    """The floor around a robot by its map and its last scan. Arrays are capsules (n, 5)."""

    walls: Floats
    """Those of the map, with the jambs of a narrow door where the scans show them."""
    door_slack_m: float = 0.0
    hits: Floats = NO_CAPSULES
    """Discs around the hits, which the robot's centre has to stay out of."""
    things: Floats = NO_CAPSULES
    """The hits that are neither on the map nor on a known or moving body, without a radius."""


class _Scan(NamedTuple):
    """The arguments of :meth:`ScanView.see`."""

    origin: Point
    hits: Floats
    mapped: Bools
    known: Bools
    earlier: Floats
    """(e, 2): the things of the scan before. A thin thing fits into the gap in the sweep of a robot that turns."""


class _Door(NamedTuple):
    """A door of the map, and what the scans have shown of it."""

    way: DoorOpening
    shift: Floats
    """(2,): from its middle on the map to its true middle."""
    width_m: float


class ScanView:
    """Keeps one robot's last scan, and follows what moves in its scans. Positions are metres in the map frame.

    Args:
        robot: its traits.
        space: of the positions.
        needs_scans: whether the robot may not drive before its first scan.
    """

    def __init__(self, robot: RobotTraits, space: Space, *, needs_scans: bool) -> None:
        self._space = space
        self.shift: Point = (0.0, 0.0)
        """What matching the last scan with the walls adds to the robot's pose."""
        self.watch = MoverWatch(min(robot.pose_error_m, MATCHED_M))
        self.floor_arms: Floats = np.empty((0, 2))
        """(f, 2): from the scanner to the ends of the rays that the last scan has left out as steps or floor."""
        self._needs_scans, self._robot = needs_scans, robot
        self._scan: _Scan | None = None
        self._scanned_s, self._sweep_s = -math.inf, SWEEP_S
        self._door: _Door | None = None
        self._read: tuple[_Scan, Floats, ScanReading] | None = None
        """A scan, the walls of a map, and what follows from them."""

    def see(self, scan: Scanned, now_s: float, *, mapped: Bools, known: Bools, walls: Floats, team: TeamBodies) -> None:
        """Take a scan that has been matched with the walls.

        Args:
            scan: with h hits.
            now_s: the present time.
            mapped: (h,): which hits the map explains.
            known: (h,): which are on teammates or persons.
            walls: (w, 5): those of the plan, without any things.
            team: the other robots.
        """
        self.follow_into(scan.origin)
        self._sweep_s, self._scanned_s = min(now_s - self._scanned_s, SWEEP_S), now_s
        if (limits := self._robot.scanner_limits) is not None:
            self._sweep_s = max(self._sweep_s, 1.0 / limits.rate_hz)
        earlier = scan.hits[:0] if self._scan is None else _find_things(self._scan, self.watch.movers)
        self._scan = _Scan(scan.origin, scan.hits, mapped, known, earlier)
        self.watch.see(scan, walls, mapped, team, now_s)

    def follow_into(self, position: Point) -> None:
        """Keep all that the scans have shown on the level of a position. The robot may have crossed a gate."""
        space = self._space
        if (scan := self._scan) is not None and not space.share_level(scan.origin, position):
            hits, earlier = space.project_all(scan.hits, position), space.project_all(scan.earlier, position)
            self._scan = scan._replace(origin=space.project(scan.origin, position), hits=hits, earlier=earlier)
            self.watch.follow_into(position, space)

    def read(self, walls: Floats, body: SteeredBody) -> ScanReading:
        """What the last scan adds to the walls (w, 5) of the map. Equal arguments give the same arrays."""
        walks_m = WALKS_M_S * (body.stands_after_s + NOTICES_S)
        self.watch.reach_m = max(REACH_M, body.stopping_m(body.top_m_s) + walks_m + self.touch_m())
        if (scan := self._scan) is None:
            return ScanReading(walls)
        if self._read is None or self._read[0] is not scan or self._read[1] is not walls:
            reading = ScanReading(walls, 0.0, *_discs(scan, self.watch.movers, body))
            self._read = scan, walls, self._mind_door(scan, reading, body) if body.door_m < body.wall_m else reading
        return self._read[2]

    def age_s(self, seen_s: float, now_s: float) -> float:
        """The greatest age of a hit of the scan that arrived at a time."""
        return now_s - seen_s + self._sweep_s + DRIVER_S * self._robot.has_driver

    def scene(self, hits: Floats, persons: Collection[Mover], now_s: float) -> ScanScene | None:
        """The guard's part, with these ``hits`` of a reading. The movers that are known ``persons`` are left out."""
        if self._scan is None:
            return ScanScene(math.inf) if self._needs_scans else None
        hazards = [self._hazard_of(one, now_s) for one in self.passers_by(persons, now_s)]
        return ScanScene(now_s - self._scanned_s, hits, hazards)

    def passers_by(self, persons: Collection[Mover], now_s: float) -> list[Mover]:
        """The movers that have the right of way, but for these persons."""
        movers = self.watch.movers
        return [one for one in movers if one not in persons and (one.is_new or now_s < one.moved_s + LINGERS_S)]

    def touch_m(self) -> float:
        """The robot touches a body when its centre is so near to a hit on it."""
        return self._robot.radius_m + SCATTER_M + 0.5 * min(self._robot.pose_error_m, MATCHED_M)

    def _hazard_of(self, mover: Mover, now_s: float) -> Hazard:
        """Somebody who moves may come at any speed at once. Somebody who stands has to gain it."""
        is_still, each = mover.stands and not mover.is_new, np.ones(len(mover.hits))
        away_m_s, age_s = 0.0 if is_still else -WALKS_M_S, self.age_s(mover.seen_s, now_s)
        return Hazard(None, mover.hits, self.touch_m() * each, away_m_s * each, age_s, WALKS_M_S, 0.0, not mover.stands)

    def _mind_door(self, scan: _Scan, reading: ScanReading, body: SteeredBody) -> ScanReading:
        needed_m = 2.0 * (2.0 * body.door_m - body.radius_m)
        way = find_doorway(reading.walls, scan.origin, needed_m - 2.0 * OUTLINE_M, 2.0 * body.clear_m)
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
            return reading
        hits, least_m = reading.hits, max(0.5 * door.way.width_m - DOOR_PLAY_M, body.door_m)
        if door.width_m < needed_m - DOOR_SCATTER_M and abs(door.way.ahead_m(np.array([scan.origin]))[0]) > IN_DOOR_M:
            middle = door.way.middle + door.shift
            hits = np.vstack([hits, (*middle, *middle, body.radius_m + SCATTER_M)])
        walls = door.way.moved(reading.walls, float(door.shift @ door.way.across))
        return ScanReading(walls, max(body.wall_m - least_m, 0.0), hits, reading.things)


def _discs(scan: _Scan, movers: Collection[Mover], body: SteeredBody) -> tuple[Floats, Floats]:
    """The ``hits`` and ``things`` of a reading."""
    # Noise brings hits nearer than the wall is. The limit of the walls keeps the margin from those of the map.
    # A thing has only this margin. The robot strays, and the error of its pose may have changed since the scan.
    unsure_m = 0.5 * SCATTER_M + body.pose_error_m + 0.5 * body.tracking_m
    thing_m = min(body.radius_m + unsure_m, body.wall_m - 0.5 * SCATTER_M)
    radii_m = np.where(scan.mapped, min(body.radius_m, body.door_m - SCATTER_M), thing_m)
    points, radii_m = np.vstack([scan.hits, scan.earlier]), np.append(radii_m, np.full(len(scan.earlier), thing_m))
    is_near = np.hypot(*(points - scan.origin).T) < body.stopping_m(body.top_m_s) + body.top_m_s * SILENT_S + radii_m
    things = _find_things(scan, movers)
    hits = np.column_stack([points, points, radii_m])[is_near]
    return hits, np.column_stack([things, things, np.zeros(len(things))]) if len(things) else NO_CAPSULES


def _find_things(scan: _Scan, movers: Collection[Mover]) -> Floats:
    """The hits (t, 2) nearby that are neither on the map nor on a known or moving body."""
    things = scan.hits[~scan.mapped & ~scan.known]
    things = things[np.hypot(*(things - scan.origin).T) < NEAR_M]
    if len(things) and (walking := [one.hits for one in movers if not one.stands]):
        things = things[~find_near(things, np.concatenate(walking), SCATTER_M)]
    return np.asarray(things)
