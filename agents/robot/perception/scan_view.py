"""Answers the guard's queries about a robot's scans: where obstacles are, who moves, and which floor is unseen.

A *hit* is a point of a scan. A *mover* is a body in the scans that may move
(:mod:`agents.robot.perception.passers_by`).

- A scan that is older than 0.35 s shows no free floor, and after 0.6 s the robot stops. Both times are longer if the
  scanner runs below 4 Hz, or the control loop below 5 Hz. A scan without any echo shows no free floor either.
- A piece of floor may have been seen empty, and enclosed by walls and scanned space ever since. Then nobody is assumed
  there, even if its rays return no echo. This rule does not apply in a building with several storeys.
- Rays that return no echo even while the robot turns past walls are *dead*.
- Anything that stands more than 5 cm in front of a mapped wall, such as a radiator, gets the margin of an obstacle.
- An unmapped obstacle that is 0.05 to 0.5 m wide may be legs, so the robot keeps at least 0.18 m from it. A robot
  with a footprint also turns only slowly beside it.
"""

from __future__ import annotations

import math
from collections.abc import Collection
from typing import Final, NamedTuple

import numpy as np

from agents.core.briefing import MATCHED_M, RobotTraits
from agents.core.scanned import LEAST_FIELD_RAD
from agents.core.scanner_limits import BUILT_IN_SCANNER
from agents.robot.perception.body import WALKS_M_S, SteeredBody
from agents.robot.perception.command_log import CommandLog
from agents.robot.perception.doorway import DoorWatch
from agents.robot.perception.passers_by import LINGERS_S, WALKED_M, Mover, find_legs
from agents.robot.perception.scan_memory import (
    DRIVER_S,
    FOLLOWED_M,
    NOTICES_S,
    RECENT_S,
    SCATTER_M,
    SWEEP_S,
    ScanMemory,
    Sweep,
)
from planning.arrays import Bools, Floats
from planning.guard.body import Body
from planning.guard.limits import SILENT_S
from planning.guard.scene import NOWHERE, Hazard, ScanScene, for_each
from planning.local_grid.blank_rays import LEG_M, sample_gaps
from planning.local_grid.obstacle_discs import Radii, find_shallow, list_guard_discs, list_pilot_discs
from planning.mapping.hit_bodies import DEPTH_M
from planning.mapping.moved_hits import find_near
from planning.segments import NO_CAPSULES
from planning.space import Space
from protocol.messages import Point

OVERHANG_M: Final = 0.15
"""The body of somebody who stands reaches this far beyond their shins."""

BESIDE_M: Final = 0.45
"""Somebody who stands within this distance of a robot's disc can reach it before the scans show that they move."""

WEARER_M: Final = 7.0
"""A robot follows movers up to this distance if the person wears a tag. Within about this range of the tag, the robot
has to crawl past every door, unless its scanner shows the person elsewhere."""

BLIND_RAD: Final = 0.6
"""A robot does not drive into a sector of dead rays that is at least this wide."""

SHALLOW_M = 0.05
"""Hits that are this far from a wall may lie on an obstacle along that wall. The wall's margin covers nearer hits."""

NOISE_SIGMAS: Final = 6.0
"""Two poses of a robot that stands differ by at most this many standard deviations of their noise."""

SLIP_SHARE: Final = 0.1
"""A body may miss the position to which its commands lead, by this share of the distance driven."""


class ScanReading(NamedTuple):
    """The floor around a robot by its map and its scans. See :class:`~planning.guard.scene.Scene`."""

    walls: Floats
    door_slack_m: float = 0.0
    hits: Floats = NO_CAPSULES
    things: Floats = NO_CAPSULES
    unseen: Floats = NOWHERE
    blind: Floats = NOWHERE
    fringes: Floats = NO_CAPSULES
    sighted_m_s: float = math.inf
    frames: Floats = NO_CAPSULES
    has_legs_beside: bool = False


class ScanView(ScanMemory):
    """Reads one robot's scans for its guard. It takes the arguments of :class:`ScanMemory`, and two more.

    Args:
        needs_scans: if True, the robot does not drive before its first scan, or with a narrow field of view.
        ranges_tag: whether the robot measures ranges to a worn tag.
    """

    def __init__(self, robot: RobotTraits, space: Space, *, needs_scans: bool, ranges_tag: bool = False) -> None:
        super().__init__(robot, space)
        self._needs_scans = needs_scans
        self._door = DoorWatch()
        self._least_followed_m = WEARER_M if ranges_tag else FOLLOWED_M
        self._rate_hz = (robot.scanner_limits or BUILT_IN_SCANNER).rate_hz
        self._read: tuple[Sweep, Floats, SteeredBody, ScanReading] | None = None
        """The cache of :meth:`read`: a sweep, the walls of a map, a body, and their reading."""
        self._shared = NO_CAPSULES
        self._shared_s = -math.inf

    @property
    def is_narrow(self) -> bool:
        """Whether the last scan misses a part of the robot's front.

        Such a scan shows obstacles, but does not prove that nobody is there.
        """
        return self.latest is not None and self.latest.field_rad < LEAST_FIELD_RAD

    def share_door(self, disc: Floats, now_s: float) -> None:
        """Record the disc (1, 5) of a door at which the robot takes turns with a *stranger*: an unheard teammate."""
        self._shared = disc
        self._shared_s = now_s

    def shared_door(self, now_s: float) -> Floats:
        """The disc of :meth:`share_door`, or no disc (0, 5) once the two robots are done.

        If the stranger were entered in the map within that disc, it would block the door permanently.
        """
        return self._shared if now_s < self._shared_s + SILENT_S else NO_CAPSULES

    def correct(self, pose: Point, heading_rad: float, log: CommandLog, now_s: float) -> Point:
        """What to add to the present pose of a robot that steers by its scans; metres, map frame.

        Scan matching removes the noise that the pose had at the time of the scan, but not the noise of a later pose. So
        the commands since the sweep predict a position, and a noisy pose is pulled towards that position. The pose is
        not pulled if it is farther off than noise and a jump can explain. A pose without noise is never pulled.
        """
        sweep = self.latest
        robot = self._robot
        is_matched = robot.steers_by_walls and log.body.takes == "velocities"
        if sweep is None or not (robot.pose_noise_m and is_matched) or now_s > sweep.time_s + SILENT_S:
            return self.shift

        # Compare the pose's move since the scan with the commanded move since the end and the middle of the sweep.
        moved = complex(*(np.add(pose, self.shift) - sweep.origin - sweep.to_centre))
        middle_s = sweep.time_s - 0.5 * self._older_s
        least, most = (log.reckon(heading_rad, at_s, now_s) for at_s in (sweep.time_s, middle_s))
        share = min(max(((moved - least) / (most - least)).real, 0.0), 1.0) if most != least else 0.0
        off = moved - least - share * (most - least)
        excess_m = abs(off) - SLIP_SHARE * abs(most)
        if not 0.0 < excess_m <= min(NOISE_SIGMAS * robot.pose_noise_m + MATCHED_M, 2.0 * robot.pose_error_m):
            return self.shift

        shift = complex(*self.shift) - off * excess_m / abs(off)
        return shift.real, shift.imag

    def shows_free(self, points: Floats, margin_m: float) -> Bools:
        """Which points (p, 2) the last scan has shown free, with no hit within a margin."""
        sweep = self.latest
        assert sweep is not None
        is_free = self.grid.read(points, sweep.time_s).free_s >= sweep.time_s
        return is_free & ~find_near(points, sweep.hits, margin_m) if margin_m else is_free

    def is_obscured(self, points: Floats) -> Bools:
        """Which points (p, 2) lie between the last scan's working rays, or at an obstacle that is no wall."""
        sweep = self.latest
        assert sweep is not None
        gaps = sample_gaps(sweep.origin, sweep.telling_rad, LEG_M, self._followed_m)
        return find_near(points, gaps, LEG_M) | find_near(points, sweep.loose, WALKED_M)

    def is_fixed_before(self, centres: Floats) -> Bools:
        """Which centres (p, 2) of bodies in the last scan lie behind a hit on something that stays where it is."""
        sweep = self.latest
        assert sweep is not None
        arms = centres - sweep.origin
        hits = centres - arms * (DEPTH_M / np.maximum(np.hypot(*arms.T), DEPTH_M))[:, None]
        return self.grid.read(hits, sweep.time_s).is_fixed

    def read(self, walls: Floats, body: SteeredBody) -> ScanReading:
        """What the scans add to the walls (w, 5) of the map. Equal arguments give the same arrays."""
        walks_m = WALKS_M_S * (body.stands_after_s + NOTICES_S)
        self._followed_m = max(self._least_followed_m, body.stopping_m(body.top_m_s) + walks_m + self.touch_m())
        if (sweep := self.latest) is None:
            return ScanReading(walls)

        if self._read is not None:
            read_sweep, read_walls, read_body, reading = self._read
            if read_sweep is sweep and read_walls is walls and read_body == body:
                return reading

        reading = self._read_sweep(sweep, walls, body)
        self._read = sweep, walls, body, reading
        return reading

    def _read_sweep(self, sweep: Sweep, walls: Floats, body: SteeredBody) -> ScanReading:
        walls, slack_m, plug = self._door.look(walls, sweep.origin, sweep.hits, sweep.known, body)
        x, y = sweep.origin
        reach_m = _reach_m(body)
        radii = _choose_radii(body)

        # Obstacles: unmapped hits, fixtures along walls, a door's leaf, and possible legs.
        shallow = find_shallow(sweep.hits, sweep.mapped, walls, (x, y, reach_m + body.wall_m), SHALLOW_M)
        is_leaf = self._door.find_leaf(sweep.things)
        is_leg = find_legs(sweep.things[:, :2], sweep.loose, sweep.origin)
        hits, frames, fringes = list_guard_discs(
            sweep.hits, sweep.mapped, shallow, sweep.things, is_leaf, is_leg, sweep.time_s, (x, y, reach_m), radii
        )
        hits = np.concatenate([hits, plug]) if len(plug) else hits
        things = _list_for_pilot(shallow, sweep.things, is_leaf, is_leg, radii, slack_m)

        # Floor that the scanner does not show.
        gaps = sample_gaps(sweep.origin, sweep.telling_rad, body.wall_m, reach_m + body.radius_m)
        gaps = np.concatenate([gaps, self.near_zone.unknown])
        unseen = gaps.compress(self.grid.read(gaps, sweep.time_s).free_s < sweep.time_s - RECENT_S, axis=0)
        sighted_m_s = math.inf if sweep.reach_m is None else body.sighted_m_s(sweep.reach_m, self._rate_hz)
        # A robot that does not rely on its scanner drives over unseen floor by the map.
        unseen, blind = (NOWHERE, NOWHERE) if self.is_narrow else (unseen, self._find_blind(sweep, body))
        has_legs = body.outline is not None and self._has_legs_beside(sweep, body)
        return ScanReading(walls, slack_m, hits, things, unseen, blind, fringes, sighted_m_s, frames, has_legs)

    def _has_legs_beside(self, sweep: Sweep, body: SteeredBody) -> bool:
        """Whether possible legs stand within a step of the robot. Legs that have entered the map count too."""
        is_near = find_near(sweep.loose, sweep.to_centre[None] + sweep.origin, body.radius_m + BESIDE_M)
        if not len(near := sweep.loose.compress(is_near, axis=0)):
            return False
        return bool((find_legs(near, sweep.loose[~is_near], sweep.origin) & ~self._door.find_leaf(near)).any())

    def _find_blind(self, sweep: Sweep, body: SteeredBody) -> Floats:
        """Floor (b, 2) where the scanner has no working rays. A real scanner's field may be narrower than stated."""
        is_narrower = sweep.field_rad < math.tau - BLIND_RAD and self._robot.has_driver
        # A driver that follows paths turns by itself, so a sector without rays need not stay where it is.
        return find_blind(sweep, body) if (sweep.has_dead or is_narrower) and body.takes == "velocities" else NOWHERE

    def scene(self, reading: ScanReading, persons: Collection[Mover], now_s: float) -> ScanScene | None:
        """The guard's part of a reading. The movers that are known ``persons`` are left out."""
        if self.latest is None:
            return ScanScene(math.inf) if self._needs_scans else None
        if self.is_narrow and self._needs_scans:
            return ScanScene(math.inf)

        hazards = [self._hazard_of(one, now_s) for one in self.passers_by(persons, now_s)]
        sweep = self.latest
        age_s = self.age_s(self.latest.time_s, now_s)
        covered = (
            self._hazard_at(sweep.origin + sweep.cover, age_s) if len(sweep.cover) and not self.is_narrow else None
        )
        if len(self.near_zone.walkers):
            hazards.append(self._hazard_at(self.near_zone.walkers, age_s))
        if len(sweep.at_rear):
            touch_m = np.full(len(sweep.at_rear), self._rear_m)
            hazards.append(Hazard(None, sweep.origin + sweep.at_rear, touch_m, np.zeros(len(touch_m)), 0.0, 0.0))

        due_s = sweep.time_s + DRIVER_S + max(SWEEP_S, 1.0 / self._rate_hz)
        return ScanScene(
            now_s - sweep.time_s,
            reading.hits,
            hazards,
            reading.unseen,
            reading.blind,
            covered,
            now_s > due_s,
            reading.fringes,
            reading.sighted_m_s,
            reading.frames,
            reading.has_legs_beside,
        )

    def passers_by(self, persons: Collection[Mover], now_s: float) -> list[Mover]:
        """The movers that have the right of way, except for the given ``persons``."""
        return [one for one in self.movers if one not in persons and (one.is_new or now_s < one.moved_s + LINGERS_S)]

    def age_s(self, seen_s: float, now_s: float) -> float:
        """The greatest present age of a hit in the scan of the time ``seen_s``."""
        return now_s - seen_s + self._older_s

    def touch_m(self) -> float:
        """The distance between the robot's centre and a hit on a body at which the robot touches that body."""
        return self._robot.radius_m + SCATTER_M + 0.5 * min(self._robot.pose_error_m, MATCHED_M)

    def _hazard_at(self, places: Floats, age_s: float) -> Hazard:
        """The hazard of somebody unseen, who may come at full speed from any of some positions (n, 2)."""
        return Hazard(None, places, for_each(places, self.touch_m()), for_each(places, -WALKS_M_S), age_s, WALKS_M_S)

    def _hazard_of(self, mover: Mover, now_s: float) -> Hazard:
        """The hazard of a mover. A moving body may come at full speed at once, but a standing one has to accelerate."""
        is_still = mover.stands and not mover.is_new
        touch_m = for_each(mover.hits, self.touch_m())
        away_m_s = for_each(mover.hits, 0.0 if is_still else -WALKS_M_S)
        age_s = self.age_s(mover.seen_s, now_s)
        return Hazard(None, mover.hits, touch_m, away_m_s, age_s, WALKS_M_S, 0.0, not mover.stands)


def find_blind(sweep: Sweep, body: Body) -> Floats:
    """Points (b, 2) all over the wide sectors around a body in which a scanner has no working rays."""
    return sample_gaps(sweep.origin, sweep.live_rad, body.radius_m, _reach_m(body) + body.radius_m, BLIND_RAD)


def _reach_m(body: Body) -> float:
    """How far a body may travel before it stops, if no further scan arrives."""
    return body.stopping_m(body.top_m_s) + body.top_m_s * SILENT_S


def _choose_radii(body: SteeredBody) -> Radii:
    """The distances that the centre of a body keeps from hits."""
    # Noise makes a wall seem nearer than it is. The guard's limit ``walls`` keeps the full margin from mapped walls.
    mapped_m = min(body.radius_m, body.door_m - SCATTER_M)
    # At this distance the robot is safe even if it strays and its pose jumps.
    fringe_m = body.radius_m + 0.5 * SCATTER_M + body.pose_error_m + 0.5 * body.tracking_m
    # More than a wall's margin would block planned paths.
    thing_m = min(fringe_m, body.wall_m - 0.5 * SCATTER_M)
    # The robot has to clear the body above a leg.
    leg_m = max(thing_m, body.radius_m + OVERHANG_M + 0.5 * SCATTER_M)
    return Radii(float(mapped_m), thing_m, leg_m, fringe_m)


def _list_for_pilot(
    shallow: Floats, things: Floats, is_leaf: Bools, is_leg: Bools, radii: Radii, slack_m: float
) -> Floats:
    """Discs (n, 5) for the pilot, around the hits that :func:`list_guard_discs` takes under the same names.

    The pilot (the local planner) keeps the same margin from these discs as from walls. In a door, that margin is
    smaller by ``slack_m``.
    """
    if not len(shallow) and not len(things):
        return NO_CAPSULES
    thing_m = max(slack_m - 0.5 * SCATTER_M, 0.0)
    leg_m = thing_m + (radii.leg_m - radii.thing_m)
    return list_pilot_discs(shallow, things, is_leaf, is_leg, -0.5 * SCATTER_M, thing_m, leg_m)
