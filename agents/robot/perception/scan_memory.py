"""Puts a robot's scans into its local grid, and keeps the movers and the last sweep.

A *hit* is a point of a scan, and a *sweep* is a scan together with the results derived from it. A *mover* is a body in
the scans that may move, and a *walker* is a mover that has travelled (:mod:`agents.robot.perception.passers_by`). A ray
is *suspect* if it has shown no free floor for long. An *outage* is a wide sector of rays that show no free floor
(:mod:`agents.hardware.ray_watch`).
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from agents.core.briefing import MATCHED_M, RobotTraits
from agents.core.scanned import Scanned
from agents.core.scanner_limits import BUILT_IN_SCANNER
from agents.hardware.ray_watch import SUSPECT_S, RayWatch
from agents.robot.perception.body import WALKS_M_S
from agents.robot.perception.near_zone import NearZone
from agents.robot.perception.passers_by import (
    LINGERS_S,
    WALKED_M,
    Mover,
    TeamBodies,
    find_emerged,
    follow,
)
from planning.arrays import Bools, Floats
from planning.environment.ray_cast import find_aimed_rays
from planning.guard.scene import NOWHERE
from planning.local_grid.blank_rays import BODY_M, explain_blanks, find_cover
from planning.local_grid.grid import LocalGrid
from planning.local_grid.hidden_walker import HiddenWalker
from planning.mapping.hit_bodies import find_teammates
from planning.mapping.moved_hits import find_near
from planning.segments import find_clear, list_capsules_within, measure_from
from planning.space import Space
from protocol.messages import Point

SCATTER_M = 0.06
"""The error of a scanner's range: three standard deviations."""

ON_WALL_M = 0.1
"""A hit within this distance of a wall belongs to that wall."""

MOST_HITS: Final = 500
"""Greatest number of hits among which movers are looked for."""

FOLLOWED_M = 5.0
"""Movers are followed at least up to this distance."""

NOTICES_S = 0.8
"""A robot begins to follow a mover at least this long before it has to brake for that mover."""

SWEEP_S = 0.25
"""The duration of a sweep is assumed to be the time between two scans, but at most this value. If the scanner's stated
period is longer, that period is used."""

DRIVER_S = 0.1
"""If a scan from a driver has no time stamp, this time is added to its age."""

NEAR_M = 4.0
"""Unmapped obstacles within this distance are remembered between scans."""

RECENT_S = 0.35
"""A remembered obstacle is kept for this long without a new hit. Floor also counts as seen for this long."""

HIDDEN_S = 2.0
"""A remembered obstacle is kept for this long while no ray passes through its position."""

JUMPED_HITS: Final = 8
"""A step of the pose counts as a jump of the localiser if undoing it puts this many more hits on fixed obstacles."""


class Sweep(NamedTuple):
    """One scan with h hits."""

    time_s: float
    """When its last ray was measured."""
    origin: Point
    hits: Floats
    """(h, 2): the positions of the hits."""
    mapped: Bools
    """(h,): which hits the map explains."""
    known: Bools
    """(h,): which hits are on teammates or persons."""
    loose: Floats
    """(l, 2): the hits nearby that lie on no wall and no teammate."""
    things: Floats
    """(t, 3): position and time of the recent hits that are neither on the map nor on a known or moving body."""
    telling_rad: Floats
    """The directions of the rays that show any free floor."""
    live_rad: Floats
    """The directions of the rays that are not dead. A dead ray never returns an echo."""
    has_dead: bool
    field_rad: float
    """The scan's field of view."""
    reach_m: float | None
    """The scan's greatest range; None if the scan does not state it."""
    cover: Floats
    """(c, 2): the positions at which failed rays may hide a walker, relative to the origin. Only positions that a
    walker can have reached unseen are included."""
    at_rear: Floats
    """(a, 2): where a passer-by may stand after leaving the field of view beside the robot, relative to the origin."""
    to_centre: Floats
    """(2,): the robot's centre, relative to the origin."""


class ScanMemory:
    """Remembers what one robot's scanner has shown. Positions are metres in the map frame.

    Args:
        robot: the robot's traits.
        space: the floor or the building in which the positions lie.
    """

    def __init__(self, robot: RobotTraits, space: Space) -> None:
        self.shift: Point = (0.0, 0.0)
        """What matching the last scan with the walls adds to the robot's pose."""
        self.rays = RayWatch(robot.radius_m)
        self.grid = LocalGrid(1.5 * SCATTER_M + min(robot.pose_error_m, MATCHED_M))
        self.near_zone = NearZone(robot.radius_m)
        self.movers: list[Mover] = []
        self._gone_behind: list[Mover] = []
        self._rear_m = robot.radius_m + WALKED_M
        """A corner of the robot may touch somebody whose predicted path comes within this distance. The distance is
        large, because the edge of the field of view distorts the estimated motion."""
        self.latest: Sweep | None = None
        self._robot = robot
        self.space = space
        self._arrived_s = -math.inf
        self._older_s = SWEEP_S
        self._followed_m = FOLLOWED_M
        self._longest_m = 0.0
        self._velocity: Floats = np.zeros(2)
        self._anybody = HiddenWalker(self.grid, WALKS_M_S)
        self._watched: tuple[Point, Floats, Floats, float] | None = None
        """The last scan, as the arguments of :meth:`HiddenWalker.follow`. None in a building, where rays may pass over
        heads."""

    def see(
        self,
        scan: Scanned,
        now_s: float,
        *,
        mapped: Bools,
        known: Bools,
        walls: Floats,
        team: TeamBodies,
        floor_m: Floats | None = None,
    ) -> None:
        """Take a scan that :attr:`rays` has checked, and that has been matched with the walls.

        Args:
            scan: the scan, with r rays and h hits.
            now_s: the present time.
            mapped: (h,): which hits the map explains.
            known: (h,): which hits are on teammates or persons.
            walls: (w, 5): the walls of the floor plan, without any other obstacles.
            team: the other robots.
            floor_m: (r,): the ranges of the rays that were left out because they end on steps; NaN for all others.
        """
        time_s = self._date(scan, now_s)
        origin = scan.origin
        hits = scan.hits
        if self.latest is not None and time_s <= self.latest.time_s:
            return
        self.follow_into(origin)
        self._follow_jump(scan, time_s)

        # The rays show floor free.
        free_m = self._measure_free_m(scan, walls)
        if floor_m is not None:
            free_m = np.fmin(free_m, floor_m)
        shown_m = np.minimum(np.fmax(free_m, 0.0), self._followed_m + WALKED_M)
        tells = free_m > 0.0
        self.grid.add_rays(
            scan.starts, scan.angles_rad, shown_m, np.isfinite(scan.ranges_m), time_s, scan.least_m or 0.0
        )
        silent_s, is_out = self.rays.measure_silence(scan, tells, time_s)

        # Hits on no wall and no teammate may be movers.
        away_m = measure_from(*origin, hits)
        near = list_capsules_within(*origin, walls, self._followed_m + ON_WALL_M)
        (rows,) = ((away_m < self._followed_m) & find_clear(hits, near, ON_WALL_M)).nonzero()
        if self.space.building is None:
            self._watched = origin, hits[rows], near, time_s
            self.watch(self._anybody)

        rows = rows[:: 1 + len(rows) // MOST_HITS]
        walkers = np.array([mover.expected(time_s) for mover in self.movers if mover.has_walked]).reshape(-1, 2)
        on_team = find_teammates(hits[rows], *origin, team.discs, team.radii_m, walkers)
        stays = np.ones(len(hits), np.bool_)
        stays[rows[on_team]] = False
        rows = rows[~on_team]
        loose = hits[rows]
        is_mapped = mapped[rows]

        movers = self.movers
        self._follow_movers(scan, loose, is_mapped, team, np.isnan(free_m), is_out, time_s)
        self.movers += find_emerged(self.movers, origin, loose[~is_mapped], self.near_zone.walkers, time_s)
        self.near_zone.see(scan, *self._list_earlier_hits(movers), time_s)

        # All but teammates and walkers enter the grid.
        for walker in (mover for mover in self.movers if mover.has_walked and not mover.stands):
            stays &= ~find_near(hits, walker.hits, SCATTER_M)
        self.grid.add_hits(origin, hits[stays], time_s)

        is_dead = self.rays.find_dead(scan)
        cover = self._find_cover(scan, silent_s, is_out, near, time_s)
        self.latest = Sweep(
            time_s,
            origin,
            hits,
            mapped,
            known,
            loose=loose,
            things=self._remember(hits[stays & ~mapped & ~known & (away_m < NEAR_M)], scan, time_s),
            telling_rad=scan.angles_rad[tells],
            live_rad=scan.angles_rad[~is_dead],
            has_dead=bool(is_dead.any()),
            field_rad=scan.field_rad,
            reach_m=scan.reach_m,
            cover=cover[self._anybody.may_be_at(cover)] - origin,
            at_rear=self._follow_behind(movers, scan, time_s) - origin,
            to_centre=np.subtract(scan.centre, origin),
        )

    def watch(self, walker: HiddenWalker) -> bool:
        """Update with the last scan where an unseen person may be. Returns False if ``walker`` has no new scan."""
        if self._watched is None or walker.time_s == self._watched[-1]:
            return False
        walker.follow(*self._watched)
        return True

    def follow_into(self, position: Point) -> None:
        """Move the remembered scans onto the storey or flight of a position, which may have changed."""
        if self.latest is not None and not self.space.share_level(origin := self.latest.origin, position):
            self._move(self.latest, np.subtract(self.space.project(origin, position), origin))

    def _follow_movers(
        self, scan: Scanned, loose: Floats, mapped: Bools, team: TeamBodies, fails: Bools, is_out: Bools, time_s: float
    ) -> None:
        """Update the movers with a scan, and remove the trace of each new walker from the grid.

        A mover that is hidden by failed rays (``fails``, (r,)) is kept until those rays are suspect. A mover that has
        not moved yet is usually a piece of dark furniture, so it is kept only in an outage (``is_out``, (r,)).
        """
        had_walked = {mover: mover.has_walked for mover in self.movers}
        self.movers = follow(self.movers, scan.origin, loose, self.grid.read(loose, time_s), mapped, team, time_s)
        for mover in had_walked:
            if mover.has_walked and not had_walked[mover]:
                self.grid.forget_hits(0.5 * np.add(mover.first, mover.centre), WALKED_M, mover.found_s)
            elif mover not in self.movers and time_s <= mover.seen_s + SUSPECT_S + SWEEP_S:
                hides = fails if mover.has_walked or not mover.stands else is_out
                if hides[find_aimed_rays(*scan.origin, scan.angles_rad, np.array([mover.expected(time_s)]))[0]]:
                    self.movers.append(mover)

    def _follow_behind(self, before: list[Mover], scan: Scanned, time_s: float) -> Floats:
        """Where (a, 2) passers-by may stand at the robot's rear, given the movers of the scan before."""
        lost = [one for one in before if one.has_walked and not one.is_person and one not in self.movers]
        paths = {one: one.foresee() for one in self._gone_behind + lost if time_s < one.moved_s + LINGERS_S}
        places = {one: path[self._is_at_rear(path, scan, self._rear_m)] for one, path in paths.items()}
        self._gone_behind = [one for one in places if len(places[one])]
        return np.concatenate([NOWHERE, *places.values()])

    def _list_earlier_hits(self, movers: list[Mover]) -> tuple[Floats, Floats]:
        """The hits (n, 2) of the previous sweep: on movers that have moved and are now missing, and on obstacles."""
        if (sweep := self.latest) is None:
            return NOWHERE, NOWHERE
        missing = (one.hits for one in movers if one.seen_s == sweep.time_s and one.moved_s > -math.inf)
        return np.concatenate([NOWHERE, *missing]), sweep.things[sweep.things[:, 2] == sweep.time_s, :2]

    def _find_cover(self, scan: Scanned, silent_s: Floats, is_out: Bools, walls: Floats, time_s: float) -> Floats:
        """Where (c, 2) failed rays may hide a walker who is no mover: anywhere along the suspect rays.

        An outage may be so recent that its rays are not suspect yet. Its floor has just been seen, so a walker can only
        enter that floor from a position that was hidden. The floor in front of a dark piece of wall borders on no such
        position.
        """
        rays = *scan.origin, scan.angles_rad, scan.step_rad
        cover = find_cover(*rays, silent_s > SUSPECT_S, walls, self._followed_m)
        is_young = is_out & (silent_s <= SUSPECT_S)
        if not (is_young.any() and len(floor := find_cover(*rays, is_out, walls, self._followed_m))):
            return cover

        walked_m = BODY_M + WALKS_M_S * silent_s[is_young].max()
        hidden = self.grid.find_hiding_places(scan.origin, self._followed_m + 2.0 * WALKED_M, time_s - SUSPECT_S)
        hidden = hidden[find_near(hidden, floor, walked_m)]
        hidden = hidden[find_clear(hidden, walls, BODY_M)]
        hidden = hidden[is_out[find_aimed_rays(*scan.origin, scan.angles_rad, hidden)]]
        return np.concatenate([cover, floor[find_near(floor, hidden, walked_m)]])

    def _date(self, scan: Scanned, now_s: float) -> float:
        """When the last ray of a scan was measured. Notes how much older its first ray may be."""
        sweep_s = min(now_s - self._arrived_s, SWEEP_S)
        self._arrived_s = now_s
        if (limits := self._robot.scanner_limits) is not None:
            sweep_s = max(sweep_s, 1.0 / limits.rate_hz)
        self._older_s = sweep_s + DRIVER_S * self._robot.has_driver if scan.age_s is None else min(sweep_s, scan.age_s)
        return now_s if scan.age_s is None else now_s - scan.age_s + self._older_s

    def _measure_free_m(self, scan: Scanned, walls: Floats) -> Floats:
        """How far (r,) each ray shows free floor. A driver's scanner proves nothing before its first echo."""
        ranges_m = scan.ranges_m
        limits = self._robot.scanner_limits
        told_m = scan.reach_m or math.inf
        reach_m = self._longest_m = float(ranges_m.max(initial=self._longest_m, where=np.isfinite(ranges_m)))
        if not self._robot.has_driver or (limits is not None and reach_m):
            reach_m = max(reach_m, (limits or BUILT_IN_SCANNER).reach_m)

        if scan.hides_failures and reach_m:
            # The failure itself may be why no echo has come from as far as the scenario says.
            due_m = max(reach_m, (limits or BUILT_IN_SCANNER).reach_m)
            ranges_m = explain_blanks(*scan.origin, scan.angles_rad, ranges_m, walls, min(due_m, told_m))
        return np.minimum(ranges_m, min(reach_m, told_m))

    def _remember(self, things: Floats, scan: Scanned, time_s: float) -> Floats:
        """The new :attr:`Sweep.things`: the unmapped hits (t, 2) of a new scan, and the earlier ones that are kept.

        Earlier hits are kept because some scans miss a thin obstacle.
        """
        for mover in (one for one in self.movers if not one.stands):
            things = things[~find_near(things, mover.hits, SCATTER_M)]

        if len(earlier := np.empty((0, 3)) if self.latest is None else self.latest.things):
            places = earlier[:, :2].copy()
            hit_s = earlier[:, 2]
            kept_s = np.where(self.grid.read(places, time_s).free_s > hit_s, RECENT_S, HIDDEN_S)
            stays = (time_s < hit_s + kept_s) & ~find_near(places, scan.hits, SCATTER_M)

            is_hidden = self.near_zone.hides(places) | self._is_at_rear(places, scan, 2.0 * self._robot.radius_m)
            if len(hidden := np.flatnonzero(is_hidden)):  # one hit in each small cell is enough
                cells = np.round(2.0 * places[hidden] / SCATTER_M) @ (1.0, 1.0j)
                stays[hidden[np.unique(cells, return_index=True)[1]]] = True
            earlier = earlier[stays]

        remembered = np.full((len(things) + len(earlier), 3), time_s)
        remembered[: len(things), :2] = things
        remembered[len(things) :] = earlier
        return remembered

    def _is_at_rear(self, places: Floats, scan: Scanned, within_m: float) -> Bools:
        """Which positions (p, 2) are within a distance and outside the field of view. All False for a round robot."""
        arms = (places - scan.origin) @ (1.0, 1.0j)
        middle_rad = scan.angles_rad[len(scan.angles_rad) // 2]
        is_near = (np.abs(arms) < within_m) & bool(self._robot.footprint)
        return np.asarray(
            is_near & (np.cos(np.angle(arms) - middle_rad) < math.cos(0.5 * min(scan.field_rad, math.tau)))
        )

    def _follow_jump(self, scan: Scanned, time_s: float) -> None:
        """Move the grid with a jump of the localiser. All furniture would otherwise seem to have moved."""
        if (before := self.latest) is None:
            return

        step = np.subtract(scan.origin, before.origin)
        passed_s = time_s - before.time_s
        if math.hypot(*(jump := step - passed_s * self._velocity)) > self.grid.margin_m:
            stayed, jumped = (self.grid.read(one, time_s).is_fixed.sum() for one in (scan.hits, scan.hits - jump))
            if jumped >= stayed + JUMPED_HITS:
                self._move(before, jump)
                return
        self._velocity = step / passed_s

    def _move(self, sweep: Sweep, by: Floats) -> None:
        x, y = (sweep.origin + by).tolist()
        self.latest = sweep._replace(
            origin=(x, y), hits=sweep.hits + by, loose=sweep.loose + by, things=sweep.things + np.append(by, 0.0)
        )
        self.grid.shift(by)
        self.near_zone.shift(by)
        for mover in self.movers + self._gone_behind:
            mover.shift(by)
