"""Judges a driver's pose by how its scans fit the walls of the plan.

The spread of a particle filter does not bound its error. AMCL may report more than a metre while its true error is
0.1 m, and it stays confident after the robot has been carried away. So if a pose comes with odometry, the judge keeps
its own pose. Odometry moves that pose, and each scan corrects it by a match to the walls. The possible positions form a
capsule. Walls constrain the capsule in their normal direction. Along a bare corridor, the capsule grows with the
distance driven.

A pose without odometry keeps its driver's error bound. Scans can only show that such a pose is wrong.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, field, replace
from typing import Final

import numpy as np
from scipy.spatial import KDTree

from agents.core.frames import SAME_FRAME, Place, carried, composed, inverted
from agents.core.scanned import Scanned
from agents.driver import Pose
from planning.arrays import Floats
from planning.environment import Environment
from planning.mapping.scan_fit import SEARCH_M, ScanFit, ScanOnMap
from planning.mapping.wall_error import WallError
from protocol.messages import Point

HELD_M: Final = 0.07
"""Greatest error of a position perpendicular to the walls that constrain it, if the map of these walls is exact."""

DRIFT: Final = 0.03
"""Greatest assumed error of the odometry, as a share of the distance driven and of the angle turned."""

ASSUMED_M: Final = 0.15
"""Assumed error of a first pose along parallel walls, if the pose fits these walls. No scan can check that
direction."""

TOLERATED_M: Final = 0.7
"""Greatest error of a localiser that the judge corrects. A localiser with a greater error has lost the robot."""

NEW_POSE_M: Final = 0.35
"""If a localiser's position jumps by more than this, the judge assumes that the localiser was given a new pose. But
AMCL also jumps this far by itself. So once a corner has proven the judge's position, only a jump beyond ``SEARCH_M``
counts."""

NEW_POSE_RAD: Final = 0.5
"""If a localiser's heading jumps by more than this, the judge assumes that the localiser was given a new pose."""

NUDGE_M: Final = 0.17
"""Greatest distance by which scans may move the pose, unless they rule out the previous pose. The limit is needed
because a row of cabinets looks like a nearer wall."""

TROUBLE_M: Final = 4.0
"""Spread above which a localiser does not know in which room the robot is. Scans cannot decide that either, because
rooms look alike."""

STRIKES: Final = 3
"""Number of successive scans that refute a pose, or restore it."""

SEARCHES_S: Final = 0.35
"""Least time after a failed search for a better pose until the next search."""

FULL_HITS: Final = 90
"""If a scan has at least this many hits and the next scan shows nothing, the robot has been moved or its scanner is
covered."""

SAME_SCENE_M: Final = 0.25
"""In an unchanged scene, most hits of a scan lie within this distance of the previous scan's hits."""

SAME_SCENE_S: Final = 1.0
"""Greatest age of the earlier scan with which a scan is compared."""


@dataclass(slots=True)
class _Belief:
    """The possible positions of the robot: all within ``radius_m`` of a segment. Odometry gives its middle."""

    frame: Place
    """The odometry's frame in the map."""
    radius_m: float
    half: Floats = field(default_factory=lambda: np.zeros(2))
    """(2,): from the middle of the segment to one end, metres."""
    turned_rad: float = 0.0
    """The angle by which the robot has turned since walls last constrained its heading."""

    @property
    def error_m(self) -> float:
        return self.radius_m + math.hypot(*self.half)

    def widened(self, offset: Floats) -> _Belief:
        """Return the least disc that holds this belief and a matched position at ``offset`` (2,) from its middle."""
        x, y, turn_rad = self.frame
        apart_m = math.hypot(*offset)
        more_m = max(0.5 * (apart_m + HELD_M - self.error_m), 0.0)
        dx, dy = (offset * more_m / max(apart_m, 1e-9)).tolist()
        return _Belief((x + dx, y + dy, turn_rad), self.error_m + more_m)


class PoseJudge:
    """Takes a driver's poses and scans, and returns them as the team should believe them.

    Args:
        plan: the map of the mission; None if there is no plan. The map must be without corrections, because they come
            from the robot's own scans, and so would confirm a wrong pose.
        allowed_m: the greatest error of a pose that the mission allows.
    """

    def __init__(self, plan: Environment | None, allowed_m: float) -> None:
        self.correction = SAME_FRAME
        """The frame of the driver's poses in the map."""
        self.doubt = ""
        """Why the last pose is not good enough, and a remedy after a semicolon. Empty if the pose is good, or if scans
        are not the reason."""
        self.fit: ScanFit | None = None
        """The fit of the last scan; None if that scan showed nothing."""

        self._plan = plan
        self._walls = _walls_of(plan)
        self._allowed_m = allowed_m
        self._tolerated_m = max(TOLERATED_M, allowed_m + 0.2)

        self._belief: _Belief | None = None
        self._before: tuple[Place, Place] | None = None
        """At the last pose: the odometry's frame according to the localiser, and the robot's pose in that frame."""
        self._scene: tuple[float, Floats, float] | None = None
        """The time of the last scan, its hits, and the share of them that lay on walls."""
        self._wall_error = WallError()
        self._is_proven = False
        """Whether walls have constrained the present belief in both directions at some time."""
        self._nudged: Floats = np.zeros(2)
        """The total offset by which scans have moved the pose without proof, less the drift that odometry may have
        had."""

        self._searched_s = -math.inf
        self._strikes = 0
        self._refuted = ""
        """Why scans have refuted the pose; empty if they have not."""
        self._share_before = 1.0
        """The share of the hits that lay on walls before scans began to contradict the pose."""

    def use_plan(self, plan: Environment) -> None:
        """Judge by the map of another storey from now on. Odometry carries the pose over."""
        if plan is not self._plan:
            self._plan = plan
            self._walls = _walls_of(plan)
            self._scene = None

    def judge(self, pose: Pose, scan: Scanned | None, now_s: float) -> tuple[Pose, Scanned | None]:
        """Return the pose with the error that the evidence bounds, and the scan in the same frame.

        Args:
            pose: the driver's pose, already validated.
            scan: the new scan, in the frame of that pose; None if there is no new one.
            now_s: the present time.
        """
        stated = pose.x_m, pose.y_m, pose.heading_rad or 0.0
        odometry = pose.odometry or stated
        frame = composed(stated, inverted(odometry)) if pose.odometry else SAME_FRAME
        self._follow(frame, odometry, is_tracked=pose.odometry is not None)
        self.correction = SAME_FRAME
        self.doubt = ""

        if self._is_off_the_plan(stated):
            self._belief = None
            self._refuted = ""
            self.fit = None
            return pose, scan

        if scan is not None:
            self._take(pose, scan, frame, now_s)
        if self._refuted:
            self.doubt = self._refuted
            return replace(pose, error_m=math.inf), scan
        if (belief := self._belief) is None or pose.odometry is None:
            return pose, scan

        x, y, heading_rad = composed(belief.frame, odometry)
        if (off_m := math.dist((x, y), stated[:2])) > self._tolerated_m:
            self.doubt = _found_off(off_m)
            return replace(pose, error_m=off_m + belief.error_m), scan
        if pose.error_m > max(TROUBLE_M, self._allowed_m):
            self.doubt = f"its localiser is unsure by {pose.error_m:.1f} m; give it the robot's pose"
            return pose, scan
        if belief.error_m > self._allowed_m:
            self.doubt = self._too_few_walls(belief)

        self.correction = composed(belief.frame, inverted(frame))
        return Pose(x, y, heading_rad, belief.error_m), None if scan is None else scan.carried(self.correction)

    def _follow(self, frame: Place, odometry: Place, *, is_tracked: bool) -> None:
        """Let the belief grow by the drift of the odometry, or drop it if the localiser has begun anew."""
        before = self._before
        self._before = (frame, odometry)
        if before is None:
            return
        was = composed(before[0], odometry if is_tracked else before[1])
        now = composed(frame, odometry)
        jump_m = math.dist(was[:2], now[:2])
        most_m = SEARCH_M if self._is_proven and not self._refuted else NEW_POSE_M if is_tracked else TOLERATED_M
        if jump_m > most_m or (is_tracked and _apart_rad(was, now) > NEW_POSE_RAD):
            self._belief = None
            self._scene = None
            self._refuted = ""
            self._strikes = 0
        elif (belief := self._belief) is not None:
            belief.turned_rad += math.remainder(odometry[2] - before[1][2], math.tau)
            driven_m = math.dist(before[1][:2], odometry[:2])
            drift_m = DRIFT * math.hypot(1.0, belief.turned_rad) * driven_m
            self._wall_error = self._wall_error.faded(driven_m)
            belief.radius_m += drift_m
            self._nudged *= max(1.0 - drift_m / max(math.hypot(*self._nudged), 1e-9), 0.0)

    def _is_off_the_plan(self, place: Place) -> bool:
        """Whether the robot is in unexplored space, where the plan has no walls to compare with."""
        plan = self._plan
        here = [place[:2]]
        if plan is None or plan.unwalled is None:
            return plan is None
        return bool(plan.unwalled.contains(here)[0] and not plan.contains(here)[0])

    def _take(self, pose: Pose, scan: Scanned, frame: Place, now_s: float) -> None:
        """Fit a scan, which is in the frame that the localiser has now."""
        on_map = ScanOnMap(scan.origin, scan.hits, scan.blanks_rad, self._walls, self._wall_error)
        self.fit = None
        if not on_map.shows_anything:
            if self._scene is not None and now_s <= self._scene[0] + SAME_SCENE_S and len(self._scene[1]) >= FULL_HITS:
                self._refuted = _FITS_NOWHERE
                self._strikes = 0
            return

        belief = self._belief if pose.odometry and self._belief else _Belief(frame, max(pose.error_m, TOLERATED_M))
        correction = composed(belief.frame, inverted(frame))
        before = np.array(carried(correction, scan.origin))
        fit = on_map.fit(before, correction[2])
        is_found = False
        is_first = pose.odometry is not None and belief is not self._belief
        is_due = self._strikes or self._refuted or is_first or now_s >= self._searched_s + SEARCHES_S
        if is_due and (fit.is_doubtful or (is_first and fit.is_open)):
            self._searched_s = now_s
            rival = on_map.search()
            # A first pose rests only on the localiser, so less evidence overrules it.
            if is_found := rival.beats(fit) or (is_first and rival.explains_more(fit)):
                fit = rival
                belief = _Belief(frame, SEARCH_M)

        moved_m = math.dist(fit.position, before)
        nudged = fit.position - before + (0.0 if belief is not self._belief else self._nudged)
        is_far = math.hypot(*nudged) > NUDGE_M
        may_be_furniture = is_far and not on_map.rules_out(before, fit)
        if may_be_furniture and not is_first:
            fit = fit._replace(position=before, held=0)
            is_found = False
        else:
            self._nudged = nudged * (0.5 if may_be_furniture else not (is_far or is_first))
        self.fit = fit

        off_m = math.dist(fit.position, scan.origin)
        in_odometry = scan.carried(inverted(frame))
        if self._is_new_scene(in_odometry.hits, fit, now_s) and not is_found:
            self._refuted = _FITS_NOWHERE
            self._strikes = 0
        elif pose.odometry is None and off_m > self._tolerated_m:
            self._strike(_found_off(off_m))
        elif pose.odometry is not None and fit.share < 0.35 and fit.through_walls > 0.15 * fit.hits:
            self._strike(_FITS_NOWHERE)
        else:
            is_good = fit.share >= min(0.75, self._share_before - 0.1) and fit.through_walls <= 0.05 * fit.hits
            self._strike(self._refuted if not (is_good or fit.share >= self._share_before - 0.05) else "")

        if not self._refuted and not self._strikes:
            self._share_before = fit.share
        if pose.odometry is not None and not self._refuted and fit.held and fit.through_walls < 0.3 * fit.on_walls:
            self._belief = _narrowed(belief, on_map, fit, in_odometry.origin, frame[2], is_new=is_first or is_found)
            self._wall_error = fit.wall_error
            self._is_proven = fit.held == 2 or (self._is_proven and not (is_first or is_found))
            # The match may be to furniture, so the robot is at the old position, at the matched one, or in between.
            if may_be_furniture and moved_m <= self._tolerated_m:
                self._belief = self._belief.widened(before - fit.position)

    def _strike(self, why: str) -> None:
        """Count a scan as evidence against the pose for the reason ``why``, or for the pose if ``why`` is empty."""
        self._strikes = self._strikes + 1 if bool(why) != bool(self._refuted) else 0
        if self._strikes >= STRIKES:
            self._refuted = why
            self._strikes = 0

    def _is_new_scene(self, hits: Floats, fit: ScanFit, now_s: float) -> bool:
        """Whether the scene has changed suddenly and no longer fits the map. The robot has then been put elsewhere."""
        scene = self._scene
        self._scene = (now_s, hits, fit.share)
        if scene is None or now_s > scene[0] + SAME_SCENE_S or fit.share > scene[2] - 0.2:
            return False
        return bool(np.mean(KDTree(scene[1]).query(hits)[0] <= SAME_SCENE_M) < 0.6)

    def _too_few_walls(self, belief: _Belief) -> str:
        sees = "only walls that run one way" if math.hypot(*belief.half) > belief.radius_m else "too few walls"
        error = f"its pose may be {belief.error_m:.2f} m off, more than robots.pose_error_m = {self._allowed_m:g}"
        return f"its scanner sees {sees}, so {error}; drive it by hand to a corner or an open door, or raise that key"


_FITS_NOWHERE: Final = "its scans do not fit the map around its pose; give its localiser the robot's pose"


def _walls_of(plan: Environment | None) -> Floats:
    return np.empty((0, 2, 2)) if plan is None else np.array((plan.in_sight.unwalled or plan.in_sight).walls)


def _found_off(off_m: float) -> str:
    return f"its scans fit the map {off_m:.1f} m from its pose; give its localiser the robot's pose"


def _apart_rad(one: Place, other: Place) -> float:
    return abs(math.remainder(one[2] - other[2], math.tau))


def _narrowed(
    belief: _Belief, on_map: ScanOnMap, fit: ScanFit, scanner: Point, turn_rad: float, *, is_new: bool
) -> _Belief:
    """Return the belief after a scan whose walls constrain the pose in at least one direction.

    Args:
        belief: the belief before the scan.
        on_map: the scan.
        fit: the scan's fit, from the middle of the belief.
        scanner: the scanner's position, in the odometry's frame.
        turn_rad: the rotation of the odometry's frame in the map, according to the localiser.
        is_new: whether the belief is only the area in which to look for the robot.
    """
    position = fit.position
    half = np.zeros(2)
    held_m = HELD_M + fit.wall_error.shift_m
    if fit.held == 1:
        low_m, high_m = on_map.slide(fit, abs(float(belief.half @ fit.along)) + belief.radius_m)
        if is_new:
            nearest_m = min(max(0.0, low_m), high_m)
            low_m = max(low_m, nearest_m - ASSUMED_M)
            high_m = min(high_m, nearest_m + ASSUMED_M)
        position = position + 0.5 * (low_m + high_m) * fit.along
        half = max(0.5 * (high_m - low_m) - held_m, 0.0) * fit.along
    return _Belief(composed((*position.tolist(), turn_rad + fit.turn_rad), inverted((*scanner, 0.0))), held_m, half)
