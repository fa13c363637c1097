"""Keeps a robot clear of *strangers*: teammates from which no reserved area separates it.

Each partition of a split team has its own *book* of reserved areas (``ground`` in the code). A teammate is a stranger
while it is unheard, has no pose, or follows another book. Its body then counts as a passer-by in the scans. This module
adds the other rules:

- The last reserved area of an unheard teammate is an obstacle. This ends when the scanner has seen the area free or has
  found the teammate, or when an operator has freed the area.
- A scanner may see only a mast. So a thin obstacle may be the middle of the widest teammate.
- A *wary* robot, which may meet a stranger, creeps at stairs, through doors, and where a corner hides its path. It does
  not drive where its scanner does not look.

Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

import numpy as np

from agents.belief.links.silences import SIGHTING_ERROR_M, wreck_radius_m
from agents.core.briefing import RobotTraits
from agents.robot.perception.passers_by import GAP_M, split
from agents.robot.perception.scan_memory import FOLLOWED_M, Sweep
from agents.robot.perception.scan_view import ScanView, find_blind
from agents.robot.perception.vicinity import Vicinity
from planning.arrays import Floats
from planning.guard.scene import NOWHERE, Hazard, Scene
from planning.mapping.hit_bodies import width_m
from planning.mapping.moved_hits import find_near
from planning.paths.polyline import distances, length, walk
from planning.segments import NO_CAPSULES, find_clear
from planning.unfolding import Unfolding
from planning.world.doorways import find_doors
from protocol.messages import Capsule, Point, Sighting, State

SETTLES_S: Final = 0.5
"""When two robots have followed the same book for this long, neither holds an area from another book."""

PITCH_M: Final = 0.15
"""Spacing of the points that represent a robot's last reserved area, or for a path."""

MAST_M: Final = 0.2
"""A run of hits (neighbouring scan points) that is no wider than this may be a robot's mast."""

CREEP_M_S: Final = 0.5
"""The speed of a wary robot at a corner."""

NOTICES_S: Final = 0.3
"""Time that a wary robot needs to notice another robot that comes round a corner."""

THROUGH_M: Final = 0.5
"""A path that comes this near to the middle of a door leads through it, or close by."""

LOOK_AHEAD_M: Final = 3.0
"""Length of the path ahead that is checked for blind corners and stairs."""


@dataclass(eq=False)
class _Teammate:
    """What one other robot has last reported, and where it may still be."""

    traits: RobotTraits
    holds: Sequence[Capsule]
    """The capsules of the area that it has last reported as reserved."""
    book: tuple[str | None, float] = (None, -math.inf)
    """The leader whose grants the teammate takes, and since when. The leader is None if it reports no reserved area."""
    left: Floats | None = None
    """(n, 2): where the teammate's centre may still be; None while the teammate is heard."""
    is_found: bool = False
    seen_m: float = 0.0
    """If the teammate is found: the width of the hits on which its position rests."""

    @property
    def extent_m(self) -> float:
        """How far the teammate's body may reach from a point of ``left``."""
        return wreck_radius_m(self.traits) if self.is_found else self.traits.radius_m + self.traits.pose_error_m


class Strangers:
    """Keeps the strangers of one robot.

    Args:
        robots: the traits of all other robots.
        starts: their start positions.
        scans: has this robot's scans.
    """

    def __init__(self, robots: Mapping[str, RobotTraits], starts: Mapping[str, Point], scans: ScanView) -> None:
        self.names: frozenset[str] = frozenset()
        self.ground: Floats = NO_CAPSULES
        """(s, 5): discs in which the bodies of unheard robots may be. It stays the same object until a disc changes."""
        self._mates = {name: _Teammate(robots[name], [(*starts[name], *starts[name], 0.0)]) for name in robots}
        self._scans = scans
        self._book = _Teammate.book
        self._widest_m = max((one.radius_m for one in robots.values()), default=0.0)
        self._sweep: Sweep | None = None

    @property
    def sightings(self) -> tuple[Sighting, ...]:
        """The unheard robots that the scanner has found, or has shown to be gone."""
        return tuple(
            Sighting(robot=name, position=_rounded(one.left[0]) if len(one.left) else None)
            for name, one in self._mates.items()
            if one.left is not None and (one.is_found or not len(one.left))
        )

    def locate_heard(self, unheard: Collection[str]) -> list[Point]:
        """Where the reserved area of each stranger begins, except for the ``unheard`` robots."""
        return [_rounded(self._mates[name].holds[0][:2]) for name in self.names if name not in unheard]

    def hear(self, robot: str, state: State, now_s: float) -> None:
        """Take a teammate's report."""
        if (mate := self._mates.get(robot)) is None or (ground := state.ground) is None:
            return
        keeper = ground.heard.leader if ground.holds and ground.heard is not None else None
        mate.book = mate.book if keeper == mate.book[0] else (keeper, now_s)
        if ground.holds:
            mate.holds = ground.holds

    def look(self, unheard: Collection[str], keeper: str | None, now_s: float, freed: Collection[str] = ()) -> None:
        """Begin a control period, given the voter whose grants this robot takes. ``freed`` robots are no obstacle."""
        self._book = self._book if keeper == self._book[0] else (keeper, now_s)
        before = self.names
        has_changed = False
        self.names = frozenset(
            name for name, mate in self._mates.items() if name in unheard or not self._shares_book(mate, now_s)
        )

        # A teammate that is no stranger any more stops counting as a passer-by.
        for name in before - self.names:
            x, y, _, _, radius_m = self._mates[name].holds[0]
            away_m = {mover: math.dist(mover.centre, (x, y)) for mover in self._scans.movers}
            if min(away_m.values(), default=math.inf) < radius_m + self._mates[name].traits.speed_m_s * NOTICES_S:
                self._scans.movers.remove(min(away_m, key=away_m.__getitem__))

        # Update where each unheard teammate may still be.
        sweep = self._scans.latest if self._scans.latest is not self._sweep else None
        self._sweep = self._scans.latest
        for name, mate in self._mates.items():
            left = mate.left
            if name not in unheard:
                mate.left = None
                mate.is_found = False
            elif name in freed:
                mate.left = NOWHERE
                mate.is_found = False
            elif mate.left is None:
                axes = np.array([(capsule[:2], capsule[2:4]) for capsule in mate.holds], np.float64)
                mate.left = np.concatenate([_sample(axis, math.inf) for axis in axes])
            elif sweep is not None and len(mate.left):
                self._search(mate, mate.left, sweep)
            has_changed |= mate.left is not left

        if has_changed:
            discs = (
                np.column_stack([mate.left, mate.left, np.full(len(mate.left), mate.extent_m)])
                for mate in self._mates.values()
                if mate.left is not None
            )
            self.ground = np.concatenate([NO_CAPSULES, *discs])

    def guard(self, scene: Scene, near: Vicinity, path: Floats | None, *, is_wary: bool) -> Scene:
        """The scene with the limits that strangers add. ``path`` (m, 2) is the last path to the robot's goal."""
        if scene.scan is None or not (is_wary or len(self.ground)):
            return scene

        body = scene.body
        hazards = [*scene.scan.passers_by]
        sweep = self._scans.latest
        own_m = body.radius_m + body.pose_error_m
        ground = self._grow_ground(own_m, min(own_m, body.wall_m))
        blind = scene.scan.blind
        pace_m_s = scene.pace_m_s
        if near.unfolding is not None:
            ground = np.concatenate([NO_CAPSULES, *(near.unfolding.met(one[None], LOOK_AHEAD_M) for one in ground)])

        if is_wary and sweep is not None:
            masts = _find_masts(sweep.loose)
            ground = np.vstack([ground, np.column_stack([masts, masts, np.full(len(masts), self._widest_m + own_m)])])
            hazards = [_widened(one, self._widest_m) for one in hazards]
            hazards += _behind_corners(near, path, own_m, self._widest_m)
            blind = find_blind(sweep, body)
            if not near.is_level(LOOK_AHEAD_M):  # steps hide a robot as a corner does
                pace_m_s = min(pace_m_s, CREEP_M_S)

        hits = np.concatenate([scene.scan.hits, ground])
        return replace(scene, pace_m_s=pace_m_s, scan=scene.scan._replace(hits=hits, passers_by=hazards, blind=blind))

    def _grow_ground(self, unseen_m: float, found_m: float) -> Floats:
        """The discs (s, 5) of :attr:`ground`, each grown by the distance that this robot's centre keeps from it.

        The robot's own scanner has placed a teammate that is found, so that teammate needs only the margin of a wall.
        """
        grown = self.ground.copy()
        first = 0
        for mate in self._mates.values():
            if mate.left is not None:
                grown[first : first + len(mate.left), 4] += found_m if mate.is_found else unseen_m
                first += len(mate.left)
        return grown

    def _shares_book(self, mate: _Teammate, now_s: float) -> bool:
        """Whether a teammate and this robot have followed the same book for at least :data:`SETTLES_S`."""
        keeper, since_s = self._book
        if keeper is None or mate.book[0] != keeper:
            return False
        return now_s >= max(mate.book[1], since_s) + SETTLES_S

    def _search(self, mate: _Teammate, left: Floats, sweep: Sweep) -> None:
        """Look in a sweep for an unheard teammate at its possible positions ``left``, and drop the free positions."""
        origin = sweep.origin
        radius_m = mate.traits.radius_m
        met = left
        building = self._scans.space.building
        if building is not None:  # the reserved area may lie on a flight, in the scanner's view
            capsules = np.column_stack([left, left, np.zeros(len(left))])
            met = Unfolding(building, origin).met(capsules, LOOK_AHEAD_M)[:, :2].copy()
        if np.hypot(*(met - origin).T).min() > FOLLOWED_M:
            return

        hits = sweep.loose[find_near(sweep.loose, met, radius_m + mate.traits.pose_error_m + PITCH_M)]
        for mover in (one for one in self._scans.movers if one.is_new or not one.stands):
            hits = hits[~find_near(hits, mover.hits, PITCH_M)]

        if len(hits) > 1 and width_m(hits) < 2.0 * radius_m + MAST_M:
            arm = hits.mean(axis=0) - origin  # the hits on a disc lie, on average, π/4 of its radius before its centre
            centre = origin + arm * (
                1.0 + 0.25 * math.pi * min(0.5 * width_m(hits), radius_m) / max(math.hypot(*arm), radius_m)
            )
            # A view of one corner or flank misplaces the centre. So it yields to a wider view that explains its hits.
            if mate.is_found and width_m(hits) < mate.seen_m and find_near(hits, met, mate.extent_m).all():
                return
            mate.seen_m = width_m(hits)
            if not mate.is_found or math.dist(centre, met[0]) > SIGHTING_ERROR_M:
                mate.left = self._scans.space.project_all(centre[None], left[0])
                mate.is_found = True
        elif (is_free := self._scans.shows_free(met, 2.0 * PITCH_M if mate.is_found else PITCH_M)).any():
            mate.left = left[~is_free]
            mate.is_found = False


def _sample(path: Floats, longest_m: float) -> Floats:
    length_m = min(length(path), longest_m)
    return walk(path, np.linspace(0.0, length_m, math.ceil(length_m / PITCH_M) + 1))


def _rounded(position: Floats | Point) -> Point:
    x, y = np.asarray(position, np.float64).round(2).tolist()
    return x, y


def _find_masts(hits: Floats) -> Floats:
    """The middles (m, 2) of the thin runs among some hits (h, 2)."""
    runs = (hits[rows] for rows in split(hits, GAP_M))
    return np.reshape([run.mean(axis=0) for run in runs if len(run) > 1 and width_m(run) <= MAST_M], (-1, 2))


def _widened(hazard: Hazard, radius_m: float) -> Hazard:
    return hazard._replace(touch_m=hazard.touch_m + radius_m) if width_m(hazard.places) <= MAST_M else hazard


def _behind_corners(near: Vicinity, path: Floats | None, touch_m: float, radius_m: float) -> list[Hazard]:
    """The hazard of another wary robot with the radius ``radius_m``, which may come round a corner.

    The other robot is assumed to be at the first hidden point of the path. Its front may also be at a jamb of a door on
    that path, because paths from all sides meet in a door. A robot that comes out of a door beside the path creeps
    because of that door's jambs.
    """
    if path is None or len(path) < 3:
        return []
    points = _sample(path, LOOK_AHEAD_M + math.dist(path[0], near.position))
    ahead = points[int(np.hypot(*(points - near.position).T).argmin()) :]
    hidden = ahead[~near.sees(ahead)][:1]

    corners = near.blind_corners(LOOK_AHEAD_M)
    gaps = find_doors(near.floor.possible).gaps(0.0)
    on_path = gaps[distances(points, 0.5 * (gaps[:, :2] + gaps[:, 2:4])) < THROUGH_M]
    corners = corners[~find_clear(corners, on_path, PITCH_M)]

    places = np.vstack([hidden, corners])
    touches_m = np.repeat([touch_m + radius_m, touch_m], [len(hidden), len(corners)])
    away_m_s = np.full(len(places), -CREEP_M_S)
    return [Hazard(None, places, touches_m, away_m_s, NOTICES_S, CREEP_M_S, CREEP_M_S)] if len(places) else []
