"""Finds the hazards of a person whom the team only ranges, from the feasible set and the robot's own sensors.

A *hazard* is a group of positions from which the person may walk at the robot. A robot may creep or crawl on although a
hazard would stop it (:mod:`agents.robot.perception.hazards`).

====================================  ============================================================================
the robot                             assumes the person
====================================  ============================================================================
sees the person in its scans          to be there, and to turn round as quickly as people can from the seen speed;
                                      while that body is doubtful, also to come round the corners
has just ranged the person            to be anywhere in the set, but no nearer than its own ranges allow, and to
                                      turn round likewise from the speed that these show
does not range them, but others do    to walk at it at full speed, from the set round the corners that hide them
has lost them, or ranges a worn tag   to come round any corner that the set is near; it may always crawl, and go faster
                                      once they may have walked on (:mod:`agents.robot.perception.hidden_person`)
has no scanner, and nobody ranges     to stand where they were last ranged (:mod:`agents.robot.perception.last_place`);
                                      it may always crawl
has no scanner, and may be mute       to walk at it from the visible part of the set; it may always crawl
cannot trust its radio's silence      to walk at it from anywhere in the set, also in plain sight
====================================  ============================================================================

A worn tag answers through walls, and may be silent in sight. So the robot keeps clear of the visible and the hidden
part of the set at once. In sight, the least distance to the person is the robot's own range minus the tag's greatest
error in sight. Out of sight, the person comes round the corners. While the robot ranges the tag nearby on a level
floor, the person has not walked on.

The robot creeps into the visible part only if it gets no range, and the person is lost. With a scanner, it then keeps
clear of every body that it sees. A *hiding place* is a position at which the scan would not show the person. The robot
avoids only the hiding places that its track of the person suggests.

If the scanner has shown the person before, the floor that the local grid shows free is ruled out. So are the hiding
places that the person cannot have reached unseen, and the corners behind which the wearer of a tag cannot have got. Two
ranges to a worn tag rule out furniture that is nearer than the ranges. They also rule out nearer hiding places, unless
the person can have stepped there from behind a corner.

In a building, no wall protects the robot from the part of the set that lies beyond a gate, unless its scanner has shown
the person. Near stairs, that scanner never rules out the positions at the steps and behind them.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from typing import Final, NamedTuple

import numpy as np
import shapely

from agents.belief.locating.height import HeightWatch
from agents.belief.locating.latest_ranges import read_least
from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.locating.silent_radio import NEAR_M, SilentRadio
from agents.belief.locating.walked_region import WalkedRegion
from agents.belief.tracking.expectation import EXPECTED_M, TrackSample, is_expected_at, sample_track
from agents.belief.tracking.track import ParticleTrack
from agents.core.briefing import Person, Ranging, RobotTraits
from agents.robot.perception.flight_monitor import may_be_ranged_on
from agents.robot.perception.hazards import AROUND, LOST_M, PITCH_M, HazardFinder, PersonHazards
from agents.robot.perception.hidden_person import may_have_left, measure_likely_m
from agents.robot.perception.last_place import LastPlace
from agents.robot.perception.passers_by import Mover
from agents.robot.perception.scan_view import ScanView
from agents.robot.perception.scanned_person import SLACK_M, ScannedPerson
from agents.robot.perception.vicinity import Vicinity
from planning.arrays import Bools, Floats
from planning.building import Building, Gate
from planning.guard.body import Body
from planning.guard.limits import CRAWL_M_S
from planning.guard.ranged_places import measure_receding_m_s, move_towards
from planning.guard.scene import NOWHERE, Hazard
from planning.segments import find_clear
from protocol.messages import Point

TAG_LOST_M: Final = 8.0
"""Takes the place of :data:`~agents.robot.perception.hazards.LOST_M` for a worn tag, which makes the set wider."""

MISSED_PERIODS: Final = 1.3
"""A range request has gone unanswered if the last answer is older than this many ranging periods."""

SPARSE_PERIODS: Final = 5.0
"""If a robot's ranges have gaps, the shortest range within this many ranging periods counts."""

FOLLOWED_S: Final = 20.0
"""The track no longer tells where to expect a person whom nobody has ranged for longer than this."""

UNANSWERED_PERIODS: Final = (4.0, 12.0)
"""If a radio has had no answer for this many ranging periods, the person is not near it. The second value applies to a
worn tag."""

ABOVE_M: Final = 1.5
"""A person this far above or below a robot is at least two metres away, even on a flight."""

HORIZONTAL_SHARE: Final = 0.7
"""Horizontal share of a range along the steepest stairs."""


class _Case(NamedTuple):
    """The feasible set and the situation of one robot, in one control period."""

    near: Vicinity
    body: Body
    region: WalkedRegion
    age_s: float
    """The age of the region."""
    reach_m: float
    """The distance beyond which the person cannot touch the robot before it has stopped."""
    is_level: bool
    """Whether no stairs are within ``reach_m``."""
    beyond: Floats
    """(k, 2): the points of the set's outline beyond a gate and within reach, unfolded onto the robot's level."""
    is_silent: bool
    """Whether a missing range is evidence, because this robot would get a range from a person in sight."""
    has_scans: bool
    """Whether the robot's scanner would show the person. Near stairs it may look at the steps, or over heads."""
    now_s: float

    def is_inside(self) -> bool:
        """Whether the robot is in the set."""
        return bool(shapely.contains_xy(self.region.shape, *self.near.position))


class _Outline(NamedTuple):
    """The outline of one feasible set."""

    region: WalkedRegion
    shape: shapely.Geometry
    points: Floats
    """(n, 2): at most :data:`PITCH_M` apart."""


class RangedHazards(HazardFinder):
    """Finds the hazards of one ranged person. It takes the arguments of :class:`HazardFinder`, and four more.

    Args:
        estimate: has the set, and this robot's ranges.
        radio: tells whether the person's radio has failed; None if its silence always counts.
        height: has what the barometers say; None on a single floor.
        track: returns this robot's latest track of the person, if it has one.
    """

    def __init__(
        self,
        robot: RobotTraits,
        person: Person,
        ranging: Ranging,
        estimate: SharedEstimate,
        radio: SilentRadio | None,
        height: HeightWatch | None = None,
        track: Callable[[], ParticleTrack | None] = lambda: None,
    ) -> None:
        super().__init__(robot, person, ranging)
        self._track = track
        self._estimate = estimate
        self._radio = radio
        self._height = height
        self._has_radio = robot.ranges
        self._has_tag = ranging.tag is not None
        self._is_asked = ranging.radios_at_once is None
        """Whether the tag ranges this robot whenever it ranges others."""
        self._scanned = ScannedPerson(person, estimate, has_tag=self._has_tag)
        self._last_place = None if robot.scanner or self._has_tag else LastPlace(estimate, self._period_s)
        self._outlined: _Outline | None = None
        self._scanned_s = -math.inf
        """The time at which this robot's scans last showed the person."""

    def _find(self, near: Vicinity, body: Body, now_s: float, scans: ScanView | None) -> PersonHazards:
        position = near.position
        known = self._estimate.where(now_s)
        is_silent = self._is_silent(position, now_s)
        if known is None:
            reach_m = self._reach_m(body, self._period_s)
            corners = np.concatenate([near.blind_corners(reach_m), near.jambs_of_gates(reach_m)])
            if is_silent:
                return PersonHazards((self._coming_back(corners, 0.0, body),))
            return PersonHazards((self._walking(position + AROUND, 0.0),))

        if self._last_place is not None:
            self._last_place.follow(*known, now_s)

        region = known[0]
        age_s = now_s - known[1]
        is_level = near.is_level(reach_m := self._reach_m(body, age_s))
        scans = scans if is_level or not self._lies else None  # a tilted scanner looks over somebody who lies
        beyond = NOWHERE if is_level else near.beyond_gates(self._outline(region), reach_m)
        has_scans = is_level and scans is not None and scans.latest is not None
        case = _Case(near, body, region, age_s, reach_m, is_level, beyond, is_silent, has_scans, now_s)

        # If the scans show the person, they take the place of the set.
        at_stairs = None if is_level else beyond
        if scans is not None and (mover := self._scanned.identify(scans, region, age_s, now_s, at_stairs)) is not None:
            shown = self._scanned.hazards_of(mover, scans, position, now_s)
            if self._scanned.is_doubtful(mover, now_s):
                shown += self._if_hidden(case)
            else:
                self._scanned_s = mover.seen_s
            return PersonHazards(shown if is_level else (*shown, *self._if_mistaken(case, mover, scans)), mover)

        is_within_reach = len(beyond) > 0 or region.is_near(reach_m, position)
        if not is_within_reach or self._is_on_other_storey(position, now_s):
            return PersonHazards()
        found = self._of_tag(case, scans) if self._has_tag else self._of_sight(case, scans)
        return PersonHazards(tuple(one for one in found if len(one.places)))

    def may_be_within(self, distance_m: float, near: Vicinity, now_s: float) -> bool:
        """As :meth:`HazardFinder.may_be_within`."""
        if (known := self._estimate.where(now_s)) is None:
            return False
        if known[0].is_near(distance_m, near.position):
            return True
        return not near.is_level(distance_m) and len(near.beyond_gates(self._outline(known[0]), distance_m)) > 0

    def may_be_on(self, building: Building, gate: Gate, position: Point, now_s: float) -> bool:
        """As :meth:`HazardFinder.may_be_on`."""
        known = self._estimate.where(now_s)
        heights_m = (-math.inf, math.inf) if self._height is None else self._height.trusted_bounds_m(now_s)
        region = None if known is None else known[0].shape
        own_m = self._read_own_m(position, now_s)
        return may_be_ranged_on(building, gate, region, heights_m, position, own_m)

    def _if_hidden(self, case: _Case) -> tuple[Hazard, ...]:
        """The hazards of the person behind a corner, in case the body in the scan is somebody else."""
        outline = self._outline(case.region)
        hidden = outline[~case.near.sees(outline)]
        return tuple(hazard for hazard in self._hidden(case, hidden) if len(hazard.places)) if len(hidden) else ()

    def _if_mistaken(self, case: _Case, mover: Mover, scans: ScanView) -> tuple[Hazard, ...]:
        """The hazard of the person near stairs, in case the moving body ``mover`` in the scan is somebody else."""
        places = self._scanned.if_mistaken(mover, scans, self._find_unshown(case, scans), case.near.position)
        if not len(places):
            return ()
        if self._has_fresh_range(case.now_s):
            return (self._ranged(case, places, is_inside=False),)
        return (self._walking(places, case.age_s),)

    def _of_sight(self, case: _Case, scans: ScanView | None) -> tuple[Hazard, ...]:
        """The hazards of a person without a worn tag. The error of their ranges has a lower and an upper bound."""
        near = case.near
        region = case.region
        now_s = case.now_s
        outline = self._outline(case.region)

        if self._has_fresh_range(now_s):
            left = self._narrow(case, scans)
            if left is not None and len(left):  # a range proves that they are in sight somewhere
                return (self._ranged(case, left, is_inside=False),)
            return (self._ranged(case, np.concatenate([outline, case.beyond]), is_inside=case.is_inside()),)

        if case.is_silent and self._is_lost(region, now_s):
            return *self._hidden(case, outline), *self._at_last_place(case), *self._if_mute(case, outline)
        if not case.is_silent and case.is_inside():
            return (self._walking(near.position + AROUND, 0.0),)
        seen = near.sees(outline) & (not case.is_silent)
        in_the_open = self._walking(np.concatenate([outline[seen], case.beyond]), case.age_s)
        return self._round_corners(near, outline[~seen], case.reach_m, case.age_s), in_the_open

    def _at_last_place(self, case: _Case) -> tuple[Hazard, ...]:
        """The hazard of a person who still stands where they were last ranged, because their radio has failed."""
        if self._last_place is None:
            return ()
        places = self._last_place.find(case.near, case.reach_m, case.now_s)
        return (self._standing(places, 0.0, CRAWL_M_S),) if len(places) else ()

    def _if_mute(self, case: _Case, outline: Floats) -> tuple[Hazard, ...]:
        """The hazard of a person in plain sight, whom a robot without a scanner misses if its own radio has failed."""
        if self._last_place is None or self._radio is None or not self._radio.may_be_mute(case.now_s):
            return ()
        places = case.near.position + AROUND if case.is_inside() else outline[case.near.sees(outline)]
        return (self._walking(places, case.age_s, creep_m_s=CRAWL_M_S),)

    def _of_tag(self, case: _Case, scans: ScanView | None) -> tuple[Hazard, ...]:
        """The hazards of a person with a worn tag: of the part of the set that is in sight, and of the rest."""
        near = case.near
        region = case.region
        now_s = case.now_s
        outline = self._outline(case.region)
        seen = near.sees(outline)
        hidden = () if seen.all() else self._hidden(case, outline[~seen], self._find_reached(case, scans))

        is_lost = self._is_lost(region, now_s) if self._is_asked else self._estimate.is_out_of_sight(now_s)
        creeps = case.is_silent and not self._estimate.sees(now_s) and is_lost
        is_followed = creeps and case.has_scans and now_s <= self._estimate.newest_s + FOLLOWED_S
        left = self._narrow(case, scans, only_expected=is_followed)

        beyond = case.beyond if left is None else case.beyond[:0]
        is_inside = left is None and case.is_inside()
        places = outline[seen] if left is None else left
        if self._has_fresh_range(now_s):
            return self._ranged(case, np.concatenate([places, beyond]), is_inside=is_inside), *hidden
        places = near.position + AROUND if is_inside else places
        return self._walking(places, case.age_s, creep_m_s=creeps * self._creep_m_s), *hidden

    def _find_reached(self, case: _Case, scans: ScanView | None) -> Floats | None:
        """The positions (k, 2) behind walls that the person can have reached unseen; None if the scans do not tell."""
        if scans is None or not case.has_scans or self._lies:
            return None
        places = self._scanned.find_reached(scans, case.region, case.age_s, case.now_s)
        return None if places is None else places[~case.near.sees(places)]

    def _narrow(self, case: _Case, scans: ScanView | None, *, only_expected: bool = False) -> Floats | None:
        """The positions (k, 2) in sight, on any level, that the last scan leaves possible; None if it proves nothing.

        Lost echoes leave hiding places all around. ``only_expected`` keeps only the hiding places at which the track
        expects the person.
        """
        if scans is None or (bodies := self._scanned.find_bodies(scans, case.region, case.age_s, case.now_s)) is None:
            return None
        unshown = self._find_unshown(case, scans)
        if self._has_tag and case.is_level:  # a body that is not fixed may have come round a corner since the ranges
            if (is_too_near := self._is_too_near(unshown, case.now_s)).any():
                unshown = unshown[~is_too_near | (self._is_beside_shadow(unshown, case) & scans.is_obscured(unshown))]
            bodies = bodies[~(self._is_too_near(bodies, case.now_s) & scans.is_fixed_before(bodies))]
        if only_expected and (sample := self._sample_track(case)) is not None:
            unshown = unshown[is_expected_at(unshown, sample.places, sample.velocities)]
        return np.concatenate([bodies, unshown])

    def _is_too_near(self, places: Floats, now_s: float) -> Bools:
        """Which positions (n, 2) are nearer than each of this robot's last two ranges allows for a person in sight."""
        own = self._estimate.own_ranges[-2:]
        is_too_near = np.full(len(places), len(own) == 2)
        for record in own:
            least_m = read_least(record, self._estimate.radios) - self._speed_m_s * (now_s - record.time_s)
            is_too_near &= np.hypot(*(places - record.anchor).T) < least_m - self._pose_error_m
        return is_too_near

    def _is_beside_shadow(self, places: Floats, case: _Case) -> Bools:
        """Which positions (n, 2) the person can have reached if a corner hid them at this robot's last range.

        A wall lengthens a range by any amount, so that range rules out none of these positions.
        """
        last = self._estimate.own_ranges[-1]
        walked_m = self._speed_m_s * (case.now_s - last.time_s) + self._pose_error_m
        reach_m = case.reach_m + walked_m + math.dist(last.anchor, case.near.position)
        return ~find_clear(places, Vicinity(case.near.floor, last.anchor).shadow_edges(reach_m), walked_m)

    def _find_unshown(self, case: _Case, scans: ScanView) -> Floats:
        outline = self._outline(case.region)
        return self._scanned.find_hiding_places(
            scans, case.region, outline, case.near, case.reach_m, case.age_s, case.now_s
        )

    def _has_fresh_range(self, now_s: float) -> bool:
        own = self._estimate.own_ranges
        return bool(own) and now_s <= own[-1].time_s + MISSED_PERIODS * self._period_s

    def _has_ranged_nearby(self, now_s: float) -> bool:
        since_s = now_s - SPARSE_PERIODS * self._period_s
        return any(one.time_s > since_s and one.range_m < EXPECTED_M for one in self._estimate.own_ranges)

    def _ranged(self, case: _Case, points: Floats, *, is_inside: bool) -> Hazard:
        """The hazard of points (n, 2) in sight at the time of this robot's last range, which has to be fresh.

        ``is_inside`` says that the robot is in the set, so that the points are only its far side.
        """
        estimate = self._estimate
        position = case.near.position
        now_s = case.now_s
        own = estimate.own_ranges
        last = own[-1]
        receding = estimate.receding(position, now_s)
        space = case.near.space
        anchor = space.project(last.anchor, position)
        level = 1.0 if case.near.is_level(last.range_m) else HORIZONTAL_SHARE
        walked_m = self._speed_m_s * abs(last.time_s - (now_s - case.age_s))

        # The robot's own ranges may put the person farther away than the set does, and show how fast they leave.
        least_m = 0.0
        away_m_s = None
        if receding is not None and receding.least_m > 0.0:
            least_m = level * receding.least_m
            earlier = [
                (
                    *space.project(record.anchor, position),
                    read_least(record, estimate.radios),
                    max(last.time_s - record.time_s, 1e-3),
                )
                for record in own[:-1]
            ]
            away_m_s = measure_receding_m_s(anchor, points, receding.least_m, np.array(earlier), self._speed_m_s)
        elif self._has_tag and case.is_silent and case.near.unfolding is not None:
            # Through a ceiling, few answers arrive. A tag that is near and in sight would have answered every request.
            lately_m = min(
                read_least(record, estimate.radios)
                for record in own
                if record.time_s > now_s - SPARSE_PERIODS * self._period_s
            )
            least_m = level * min(lately_m, NEAR_M)

        # The anchor is where the robot measured the range. Points at the anchor would all lie behind a robot that has
        # moved on. So move them outwards, but at most to the distance at which robot and person touch.
        closest_m = min(PITCH_M + math.dist(anchor, position), self._touch_m - self._pose_error_m)
        nearer_m = math.inf if is_inside else self._pose_error_m + walked_m
        places = move_towards(anchor, points, nearer_m, max(least_m, closest_m))
        # An error of the pose has moved both the anchor and the robot, so it does not count.
        return self._walking(places, now_s - last.time_s, self._pose_error_m, away_m_s=away_m_s)

    def _hidden(self, case: _Case, outline: Floats, reached: Floats | None = None) -> tuple[Hazard, ...]:
        """The hazards of a person who is lost, or wears a tag, and may be behind a corner.

        The person first has to walk to a corner from the outline (n, 2), and also from one of the positions ``reached``
        (k, 2), if those are known.
        """
        corners = case.near.blind_corners(case.reach_m)
        if not len(corners) and not len(case.beyond):
            return ()

        behind_m = case.near.walks_m(corners, outline, 2.0 * case.reach_m)
        if not self._has_tag:
            behind_m[shapely.intersects_xy(case.region.shape, corners[:, 0], corners[:, 1])] = 0.0
        if reached is not None:
            behind_m = np.maximum(behind_m, case.near.walks_m(corners, reached, 2.0 * case.reach_m) - SLACK_M)
        if len(case.beyond):
            corners = np.concatenate([corners, case.beyond])
            behind_m = np.append(behind_m, np.zeros(len(case.beyond)))
        nearest_m = np.maximum(behind_m - self._speed_m_s * case.age_s, 0.0)

        is_tag_near = self._has_tag and self._has_ranged_nearby(case.now_s)
        coming = self._coming_back(corners, nearest_m, case.body)
        if is_tag_near and self.has_called() and not case.has_scans:
            # After a mayday, the person's legs may reach round the corner. A robot that cannot see them has to stop.
            return self._standing(corners, behind_m, 0.0), coming

        hidden_s = case.now_s - self._last_seen_s(case.now_s)
        if (is_tag_near and case.is_level) or not may_have_left(hidden_s, case.reach_m, self._speed_m_s):
            return (coming,)
        return self._by_track(case, corners, nearest_m, coming)

    def _last_seen_s(self, now_s: float) -> float:
        """When the person went out of sight: of the whole team, or of this robot while others still range them."""
        if self._has_tag:  # walls do not end its ranges
            return self._scanned_s
        if self._estimate.is_out_of_sight(now_s):
            return max(self._scanned_s, self._estimate.newest_s)
        return max([self._scanned_s, *(one.time_s for one in self._estimate.own_ranges)])

    def _by_track(self, case: _Case, corners: Floats, nearest_m: Floats, coming: Hazard) -> tuple[Hazard, ...]:
        """The hazards of a person who may have walked on, and is at least ``nearest_m`` behind some corners (c, 2).

        ``coming`` is their hazard if they are that near.
        """
        if case.now_s > self._estimate.newest_s + FOLLOWED_S:  # no corner is likelier than another
            return self._creeping(corners, nearest_m, coming.creep_m_s)
        if (sample := self._sample_track(case)) is None:
            return (coming,)

        is_noticed = case.has_scans and not self._lies  # a scanner may look over a person on the floor
        likely_m = measure_likely_m(corners, sample, case.near, case.reach_m, is_noticed=is_noticed)
        likely = self._coming_back(corners, np.maximum(nearest_m, likely_m), case.body)
        if not case.has_scans:
            return likely, *self._creeping(corners, nearest_m, coming.creep_m_s)

        # Right at a corner no warning comes in time, so the robot crawls there while some particles are within reach.
        # Elsewhere the person is no likelier than a passer-by, for whom a robot relies on its scanner.
        rows = likely_m < case.reach_m
        at_corner = self._standing(corners[rows], nearest_m[rows], coming.creep_m_s)
        return likely, at_corner, self._standing(corners[~rows], nearest_m[~rows], self._creep_m_s)

    def _creeping(self, corners: Floats, nearest_m: Floats, crawl_m_s: float) -> tuple[Hazard, Hazard]:
        """The hazards that make a robot creep towards some corners (c, 2), and crawl right at them."""
        creeping = self._walking(corners, self._period_s, nearest_m, self._creep_m_s)
        return creeping, self._standing(corners, nearest_m, crawl_m_s)

    def _sample_track(self, case: _Case) -> TrackSample | None:
        stairs = None if case.near.is_level(EXPECTED_M) else case.near.unfolding
        return sample_track(self._track(), stairs, self._speed_m_s, case.now_s)

    def _is_on_other_storey(self, position: Point, now_s: float) -> bool:
        """Whether the barometers put the person far above or below a position, and the robot's radio gets no answer."""
        if (height := self._height) is None:
            return False
        low_m, high_m = height.trusted_bounds_m(now_s)
        own_m = float(height.building.elevations_m([position])[0])
        return not low_m - ABOVE_M <= own_m <= high_m + ABOVE_M and self._read_own_m(position, now_s) == []

    def _read_own_m(self, position: Point, now_s: float) -> list[float] | None:
        """The least distance that each recent range of the robot allows.

        Without a recent range, the result is an empty list if that silence is evidence, and None otherwise.
        """
        estimate = self._estimate
        since_s = now_s - UNANSWERED_PERIODS[self._has_tag] * self._period_s
        least_m = [read_least(one, estimate.radios) for one in estimate.own_ranges if one.time_s >= since_s]
        return least_m if least_m or (self._is_asked and self._is_silent(position, now_s)) else None

    def _is_silent(self, position: Point, now_s: float) -> bool:
        """Whether this robot would range the person if it saw them."""
        estimate = self._estimate
        if not self._has_radio or not estimate.has_asked(now_s):
            return False
        if self._radio is not None and self._radio.has_failed(position, now_s):
            return False
        return estimate.sees(now_s) is not None or estimate.where(now_s) is None or estimate.is_out_of_sight(now_s)

    def _is_lost(self, region: WalkedRegion, now_s: float) -> bool:
        widest_m = TAG_LOST_M if self._has_tag else LOST_M
        if self._estimate.is_out_of_sight(now_s):
            return True
        left, bottom, right, top = map(float, shapely.bounds(self._trace(region).shape))
        return max(right - left, top - bottom) > widest_m

    def _outline(self, region: WalkedRegion) -> Floats:
        return self._trace(region).points

    def _trace(self, region: WalkedRegion) -> _Outline:
        if self._outlined is None or self._outlined.region is not region:
            shape = shapely.simplify(region.shape, 0.1 * PITCH_M)
            self._outlined = _Outline(region, shape, shapely.get_coordinates(shapely.segmentize(shape, PITCH_M)))
        return self._outlined
