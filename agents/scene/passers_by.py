"""Finds whatever moves in a robot's scans, and follows it from scan to scan.

A body has *moved* if it is where an earlier scan saw free floor, or beside a place that it has just left. A body of a
person's size that neither the map nor an earlier scan has may be walking, too: it counts as moving until it has been
seen to stay. Each teammate from which ground keeps the robot accounts for one body, which is left out.

Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from collections import deque
from dataclasses import dataclass, field
from typing import Final, NamedTuple

import numpy as np

from agents.hardware.scanned import Scanned
from planning.arrays import Bools, Floats
from planning.mapping.moved_hits import find_free, find_near, group
from planning.segments import find_clear, gaps_to_capsules
from planning.space import Space
from protocol.messages import Point

REACH_M: Final = 5.0
"""Bodies are followed from so near, unless the robot needs more to stop for one."""

MOST_RAYS: Final = 500
"""A finer scan is thinned out."""

ON_WALL_M: Final = 0.1
"""A hit this near to a wall of the plan is that wall."""

SCATTER_M: Final = 0.09
"""Two hits on the same spot are no farther apart, besides the error of the pose."""

AGES_S: Final = (0.15, 0.35, 0.75, 1.5)
"""A scan is compared with the latest ones that are at least so old. The oldest shows somebody who moves at 0.1 m/s."""

GAP_M, WIDEST_M = 0.3, 0.9
"""Hits with no larger gap are one body, and a person is no wider."""

FEWEST_HITS: Final = 2

BLIND_RAD: Final = 0.35
"""A wider sector without rays may hide somebody at a metre."""

DEPTH_M: Final = 0.15
"""The centre of a body lies so far behind its hits."""

GATE_M: Final = 0.55
"""A body is the one of the last scan if it is so near to where that was heading."""

OVER_S: Final = 0.55
"""A velocity is measured over so long a time."""

WALKED_M: Final = 0.5
"""A body that has come so far is somebody who walks. Anything else is forgotten as soon as it stays."""

STAYS_S: Final = 0.7
"""A body that has not moved for so long stands."""

COASTS_S: Final = 1.0
"""A body that touches a teammate cannot be told from it. It is assumed to be there for so long."""

JOINED_M, SMEAR_M = 0.12, 0.25
"""The hits on a teammate have no larger gap. Noise and its motion during a sweep make a body seem so much wider."""


class TeamBodies(NamedTuple):
    """Where the other t robots may be in a scan."""

    discs: Floats
    """(t, 5): each contains one of them."""
    radii_m: Floats
    """(t,): of their bodies."""


class Sweep(NamedTuple):
    """The rays of one scan that have not failed."""

    time_s: float
    starts: Floats
    ends: Floats
    """(r, 2) each. A ray without an echo ends a little before the longest range that the scanner has measured."""
    hits: Floats
    """(h, 2): the ends that lie on something."""
    loose: Floats
    """(l, 2): those of them that lie on no wall and no teammate."""

    @property
    def origin(self) -> Floats:
        """(2,): where the scanner was in the middle of the sweep, which must have rays."""
        return np.asarray(self.starts[len(self.starts) // 2])

    @property
    def is_all_round(self) -> bool:
        """Whether no sector is left out that is wide enough to hide a person nearby."""
        return self.blind_rad is None

    @property
    def blind_rad(self) -> float | None:
        """The direction of the middle of the widest such sector; None if there is none."""
        first_rad, width_rad = max(self.blind_sectors, key=lambda one: one[1], default=(None, 0.0))
        return None if first_rad is None else first_rad + 0.5 * width_rad

    @property
    def blind_sectors(self) -> list[tuple[float, float]]:
        """The first direction and the width of each such sector, counter-clockwise; radians."""
        arms = self.ends - self.starts
        if not len(angles_rad := np.sort(np.arctan2(arms[:, 1], arms[:, 0]))):
            return [(-math.pi, math.tau)]
        widths_rad = np.diff(angles_rad, append=angles_rad[0] + math.tau)
        is_blind = widths_rad >= BLIND_RAD
        return [*zip(angles_rad[is_blind].tolist(), widths_rad[is_blind].tolist(), strict=True)]

    def shows_free(self, points: Floats, margin_m: float) -> Bools:
        """Which points (p, 2) it shows free, with a margin around each."""
        return find_free(points, self.starts, self.ends, self.hits, margin_m)


@dataclass(eq=False)
class Mover:
    """One body that has moved, or may be moving."""

    hits: Floats
    """(h, 2): those of the last scan that showed it."""
    moved_s: float = -math.inf
    """When it was last seen to move."""
    centres: deque[tuple[float, Point]] = field(default_factory=deque)
    """Where it was at the times of the latest scans."""
    first: Point = (math.nan, math.nan)
    has_walked: bool = False
    is_new: bool = False
    """Whether no scan has shown yet that it stays."""

    @property
    def seen_s(self) -> float:
        """The time of the last scan that showed it."""
        return self.centres[-1][0]

    @property
    def centre(self) -> Point:
        """Where it was then."""
        return self.centres[-1][1]

    @property
    def stands(self) -> bool:
        """Whether it had stopped moving by then, or has never been seen to move."""
        return self.seen_s > self.moved_s + STAYS_S

    @property
    def velocity(self) -> Point:
        """Its mean velocity during the latest scans, m/s; zero if it stands."""
        (from_s, (x, y)), (until_s, (u, v)) = self.centres[0], self.centres[-1]
        if self.stands or until_s == from_s:
            return 0.0, 0.0
        return (u - x) / (until_s - from_s), (v - y) / (until_s - from_s)

    def expected(self, time_s: float) -> Point:
        """Where it is at a later time if it goes on."""
        (x, y), (u, v), passed_s = self.centre, self.velocity, time_s - self.seen_s
        return x + u * passed_s, y + v * passed_s

    def note(self, hits: Floats, centre: Point, now_s: float, *, has_moved: bool) -> None:
        """Take its hits (h, 2) in a new scan."""
        self.first = self.first if self.centres else centre
        self.hits, self.moved_s = hits, now_s if has_moved else self.moved_s
        self.has_walked |= has_moved and math.dist(self.first, centre) > WALKED_M
        self.centres.append((now_s, centre))
        while len(self.centres) > 2 and self.centres[1][0] <= now_s - OVER_S:
            self.centres.popleft()


class _Body(NamedTuple):
    hits: Floats
    centre: Point
    has_moved: bool
    is_new: bool


class MoverWatch:
    """Follows the bodies in one robot's scans.

    Args:
        pose_error_m: by how much two scans may be shifted against each other.
    """

    def __init__(self, pose_error_m: float) -> None:
        self.movers: list[Mover] = []
        self.margin_m = SCATTER_M + pose_error_m
        """Two hits on the same spot are no farther apart."""
        self.reach_m = REACH_M
        """Bodies are followed from so near."""
        self._sweeps: deque[Sweep] = deque()
        self._longest_m = 0.0

    @property
    def latest(self) -> Sweep | None:
        """The last scan; None before the first."""
        return self._sweeps[-1] if self._sweeps else None

    def see(self, scan: Scanned, walls: Floats, mapped: Bools, team: TeamBodies, now_s: float) -> None:
        """Take a scan.

        Args:
            scan: with h hits.
            walls: (w, 5): those of the plan, as capsules.
            mapped: (h,): which hits the present map explains.
            team: the other robots.
            now_s: the present time.
        """
        sweep, mapped = self._read(scan, walls, mapped, team, now_s)
        earlier = [*{id(one): one for age_s in AGES_S if (one := self._as_old_as(now_s - age_s))}.values()]
        bodies = self._find_bodies(sweep, scan.origin, mapped, earlier) if len(sweep.loose) else []
        self._follow(bodies, team, now_s)
        self._sweeps.append(sweep)
        while len(self._sweeps) > 1 and self._sweeps[1].time_s <= now_s - AGES_S[-1]:
            self._sweeps.popleft()

    def forget(self, position: Point, within_m: float) -> None:
        """Follow the mover no longer that is nearest to a position, if it is so near: it is a teammate."""
        nearest = min(self.movers, key=lambda one: math.dist(one.centre, position), default=None)
        if nearest is not None and math.dist(nearest.centre, position) < within_m:
            self.movers.remove(nearest)

    def follow_into(self, position: Point, space: Space) -> None:
        """Project all that it remembers onto the level of a position."""
        self._sweeps = deque(
            Sweep(one.time_s, *(space.project_all(points, position) for points in one[1:])) for one in self._sweeps
        )
        for mover in self.movers:
            mover.hits, mover.first = space.project_all(mover.hits, position), space.project(mover.first, position)
            mover.centres = deque((time_s, space.project(centre, position)) for time_s, centre in mover.centres)

    def _read(self, scan: Scanned, walls: Floats, mapped: Bools, team: TeamBodies, now_s: float) -> tuple[Sweep, Bools]:
        """The sweep of a scan, and which of its loose hits the map explains."""
        every = math.ceil(len(scan.ranges_m) / MOST_RAYS)
        hits, mapped, ranges_m = scan.hits[::every], mapped[::every], scan.ranges_m[::every]
        self._longest_m = max(self._longest_m, float(ranges_m.max(initial=0.0, where=np.isfinite(ranges_m))))
        rays = ~np.isnan(ranges_m)
        starts, angles_rad = scan.starts[::every][rays], scan.angles_rad[::every][rays]
        lengths_m = np.minimum(ranges_m[rays], self._longest_m - self.margin_m)[:, None]
        ends = starts + lengths_m * np.column_stack([np.cos(angles_rad), np.sin(angles_rad)])
        near = walls[gaps_to_capsules(*scan.origin, *scan.origin, walls) < self.reach_m + ON_WALL_M]
        is_loose = np.hypot(*(hits - scan.origin).T) < self.reach_m
        is_loose[is_loose] = find_clear(hits[is_loose], near, ON_WALL_M)
        walkers = [one.expected(now_s) for one in self.movers if one.has_walked]
        for disc, radius_m in zip(team.discs, team.radii_m.tolist(), strict=True):
            if (rows := is_loose & ~find_clear(hits, disc[None], 0.0)).any():
                is_loose[rows] = ~_find_teammate(hits[rows], scan.origin, disc, radius_m, walkers)
        return Sweep(now_s, starts, ends, np.ascontiguousarray(hits), hits[is_loose]), mapped[is_loose]

    def _as_old_as(self, time_s: float) -> Sweep | None:
        return next((one for one in reversed(self._sweeps) if one.time_s <= time_s), None)

    def _find_bodies(self, sweep: Sweep, origin: Point, mapped: Bools, earlier: list[Sweep]) -> list[_Body]:
        loose, margin_m = sweep.loose, self.margin_m
        has_come, was_there, has_stayed = np.zeros((3, len(loose)), np.bool_)
        for one in earlier:
            has_come |= one.shows_free(loose, margin_m)
            if one.time_s <= sweep.time_s - AGES_S[1]:
                was_there |= (is_same := find_near(loose, one.hits, margin_m))
                has_stayed |= is_same & (one.time_s <= sweep.time_s - AGES_S[2])
        left = np.concatenate([loose[:0], *(one.loose[sweep.shows_free(one.loose, margin_m)] for one in earlier[:2])])
        has_gone = ~was_there & find_near(loose, left, GATE_M) & (len(left) >= FEWEST_HITS)
        is_new = ~has_stayed & ~mapped
        is_followed = find_near(loose, np.array([one.centre for one in self.movers]).reshape(-1, 2), GATE_M)
        groups, bodies = group(loose, GAP_M), []
        for first in np.unique(groups[has_come | has_gone | is_new | is_followed]).tolist():
            rows = groups == first
            is_slim = math.hypot(*np.ptp(loose[rows], axis=0).tolist()) <= WIDEST_M
            if not is_slim:  # somebody beside a thing, or a cart
                rows &= find_near(loose, loose[rows & has_come], 0.5 * WIDEST_M)
            if (count := np.count_nonzero(rows)) < FEWEST_HITS:
                continue
            has_moved = np.count_nonzero(has_come[rows]) >= FEWEST_HITS or 2 * np.count_nonzero(has_gone[rows]) > count
            is_unknown = is_slim and 2 * np.count_nonzero(is_new[rows]) > count
            bodies.append(_Body(loose[rows], _centre_of(loose[rows], origin), bool(has_moved), bool(is_unknown)))
        return bodies

    def _follow(self, bodies: list[_Body], team: TeamBodies, now_s: float) -> None:
        """Give each mover the nearest body. The other bodies begin movers if they have moved or are new."""
        pairs = sorted(
            (math.dist(mover.expected(now_s), body.centre), number, row)
            for number, mover in enumerate(self.movers)
            for row, body in enumerate(bodies)
        )
        taken: dict[int, Mover] = {}
        for apart_m, number, row in pairs:
            if apart_m < GATE_M and row not in taken and self.movers[number] not in taken.values():
                taken[row] = self.movers[number]
        kept = [one for one in self.movers if one not in taken.values() and self._may_be_hidden(one, team, now_s)]
        for row, body in enumerate(bodies):
            if body.has_moved or body.is_new or row in taken:
                mover = taken.get(row) or Mover(body.hits)
                mover.note(body.hits, body.centre, now_s, has_moved=body.has_moved)
                mover.is_new = body.is_new
                if mover.has_walked or mover.is_new or not mover.stands:
                    kept.append(mover)
        self.movers = kept

    @staticmethod
    def _may_be_hidden(mover: Mover, team: TeamBodies, now_s: float) -> bool:
        """Whether somebody who is missing from a scan may be beside a teammate, or behind a few failed rays."""
        if (mover.stands and not mover.has_walked) or now_s > mover.seen_s + COASTS_S:
            return False
        is_at_team = not find_clear(np.array([mover.expected(now_s)]), team.discs, DEPTH_M)[0]
        return is_at_team or (mover.has_walked and now_s < mover.seen_s + AGES_S[1])


def is_one_body(hits: Floats, radius_m: float) -> bool:
    """Whether some hits (h, 2), h ≥ 1, can all lie on one disc of a radius; metres."""
    return math.hypot(*np.ptp(hits, axis=0).tolist()) <= 2.0 * radius_m + SMEAR_M


def _centre_of(hits: Floats, origin: Point) -> Point:
    """The centre of the body that a scanner at the origin has hit at (h, 2)."""
    arm = hits.mean(axis=0) - origin
    x, y = (origin + arm * (1.0 + DEPTH_M / max(math.hypot(*arm.tolist()), DEPTH_M))).tolist()
    return x, y


def _find_teammate(hits: Floats, origin: Point, disc: Floats, radius_m: float, walkers: list[Point]) -> Bools:
    """Which of the hits (h, 2) within a teammate's disc (5,) lie on it: the nearest runs, as far as they fit its body.

    A run is left out if it is nearer to where one of some walkers is expected.
    """
    groups, said, is_teammate = group(hits, JOINED_M), disc[:2].tolist(), np.zeros(len(hits), np.bool_)
    centres = {first: _centre_of(hits[groups == first], origin) for first in {*groups.tolist()}}
    for first, centre in sorted(centres.items(), key=lambda one: math.dist(one[1], said)):
        if all(math.dist(centre, said) <= math.dist(centre, walker) for walker in walkers):
            with_it = is_teammate | (groups == first)
            if is_one_body(hits[with_it], radius_m):
                is_teammate = with_it
            elif not is_teammate.any():  # it touches somebody, or a thing
                return np.asarray(np.hypot(*(hits - said).T) <= radius_m + 0.5 * SMEAR_M)
    return is_teammate
