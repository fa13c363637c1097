"""Finds a ranged person in a robot's own scans, which show them far more exactly than a range does.

The chosen body may be somebody else's, and that must not make the robot faster. If the person is in sight, they then
count as a passer-by, and so still have the right of way. If they may be behind a corner, the choice is *doubtful*, and
the robot expects them there too. Near stairs, a scan may miss the person, so the robot also keeps clear of the
positions at which its scanner would not show them.

A *mover* is a body in the scans that may move (:mod:`agents.robot.perception.passers_by`). The *set* is the feasible
set: all positions that agree with the team's ranges. Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely

from agents.belief.locating.latest_ranges import read_least
from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.locating.walked_region import WalkedRegion
from agents.core.briefing import Person
from agents.robot.perception.body import WALKS_M_S
from agents.robot.perception.passers_by import Mover
from agents.robot.perception.scan_memory import Sweep
from agents.robot.perception.scan_view import ScanView
from agents.robot.perception.vicinity import Vicinity
from planning.arrays import Bools, Floats
from planning.guard.scene import Hazard, for_each
from planning.local_grid.hidden_walker import HiddenWalker
from planning.mapping.hit_bodies import DEPTH_M
from protocol.messages import Point

OVER_HEADS_M: Final = 1.0
"""Within this distance, a scanner's plane cannot pass over the head of a walking person, even on the steepest
stairs."""

FRESH_S: Final = 0.45
"""A scan that is older than this does not say where the person is, or is not."""

RANGED_S: Final = 1.0
"""A new body is identified as the person only if the robot's last range is no older than this."""

SLACK_M: Final = 0.25
"""Greatest error of the centre of a body in a scan."""

CONFINES_S: Final = 0.55
"""Period at which the feasible set is intersected with the area that the person can have reached unseen."""

AHEAD_S: Final = (-0.1, 0.1, 0.3)
"""The robot also keeps clear of where the person is at these times from now, if they go on straight."""

UNSURE_M_S: Final = 0.2
"""Allowance for noise. It is subtracted from the measured speed at which the person moves away from the robot."""

DOUBT_S: Final = 6.0
"""After a body that fitted the ranges to a worn tag has vanished, any other body has to fit them for this long."""

SURE_S: Final = 1.5
"""A body is surely the wearer of a tag once it has fitted their ranges for this long, and is not doubtful."""

BEHIND_RAD: Final = 0.6
"""A position is behind a body if their directions from the robot differ by less than this."""


class ScannedPerson:
    """Tells which of the bodies in one robot's scans is one person.

    Args:
        person: the person to look for.
        estimate: has the robot's own ranges to the person.
        has_tag: whether the person wears a tag. A tag answers through walls, so the body in sight may be a passer-by's.
    """

    def __init__(self, person: Person, estimate: SharedEstimate, *, has_tag: bool) -> None:
        self._person = person
        self._estimate = estimate
        self._top_m_s = max(float(person.speed_m_s), WALKS_M_S * has_tag)
        self._has_tag = has_tag
        self._mover: Mover | None = None
        self._candidates: list[Mover] = []
        """The movers that fitted the person when they were last seen."""
        self._vanished_s = -math.inf
        """When the scans last showed a candidate that has vanished since."""
        self._chosen_s = -math.inf
        """The time of the scan since which the mover has been chosen."""
        self._sure: tuple[float, Point] | None = None
        """The last time and position at which the scans surely showed the wearer of a tag. It is None once the area
        that they can have reached unseen starts from there."""
        self._is_proven = False
        """Whether the set has shown that the chosen mover is the person, near stairs."""
        self._checked_s = -math.inf
        """The time of the scan in which the mover was last chosen."""
        self._is_visible = False
        """Whether the scanner has ever shown the person. A real scanner never shows a simulated person."""
        self._hidden: HiddenWalker | None = None
        self._confined_s = -math.inf

    def identify(
        self, scans: ScanView, region: WalkedRegion, age_s: float, now_s: float, beyond: Floats | None
    ) -> Mover | None:
        """The only body that has walked, lies in the set, and fits the robot's last range; None otherwise.

        ``age_s`` is the age of the set ``region``. Once found, a body stays the person while it fits.
        ``beyond`` is None on a level floor. Near stairs it has the points (k, 2) of the set's outline beyond a *gate*:
        the first or the last step of a flight. Steps hide a person now and then. So near stairs, a very near body need
        not have walked, and it is enough that it moves.
        """
        if (sweep := scans.latest) is None or now_s > sweep.time_s + FRESH_S:
            return None

        if sweep.time_s != self._checked_s:
            self._checked_s = sweep.time_s
            slack_m = SLACK_M + self._person.speed_m_s * max(age_s, FRESH_S)
            fitting = [
                mover
                for mover in scans.movers
                if (mover.seen_s == sweep.time_s or mover is self._mover) and self._fits(mover, now_s)
                if mover.has_walked or (beyond is not None and _stirs_nearby(mover, sweep))
                if region.is_near(slack_m, mover.centre) or (beyond is not None and _is_at(mover, beyond, slack_m))
            ]
            self._note_candidates(fitting, scans, sweep.time_s)
            if self._mover not in fitting:
                self._mover = fitting[0] if len(fitting) == 1 else None
                self._chosen_s = sweep.time_s
                self._is_proven = False
            if (mover := self._mover) is not None:
                self._is_visible = True
                if self._has_tag and mover.seen_s >= self._chosen_s + SURE_S and not self.is_doubtful(mover, now_s):
                    self._sure = mover.seen_s, mover.centre
        return self._mover

    def is_doubtful(self, mover: Mover, now_s: float) -> bool:
        """Whether the person may be behind a corner, although a mover fits them.

        A range that needs sight proves that the person is in sight. A worn tag also answers through walls, so its
        wearer may be another body that was seen together with this mover, and has vanished. The mover may also be
        another person whose ranges it fits.
        """
        if not self._has_tag:
            return not self._estimate.sees(now_s)
        if any(name != self._person.name and now_s < fitted_s + SURE_S for name, fitted_s in mover.fitted_s.items()):
            return True
        return mover.found_s < self._vanished_s and now_s < self._vanished_s + DOUBT_S

    def if_mistaken(self, mover: Mover, scans: ScanView, unshown: Floats, position: Point) -> Floats:
        """The ``unshown`` positions (u, 2) near stairs at which the person may be, if the mover is somebody else.

        Once no such position is left, the mover counts as the person until another body walks. Positions behind the
        mover are left out, because a robot that retreats from the mover also retreats from them.
        """
        arms = (unshown - position) @ (1.0, 1.0j)
        arm = complex(*np.subtract(mover.centre, position))
        is_behind = (np.abs(np.angle(arms * arm.conjugate())) < BEHIND_RAD) & (np.abs(arms) > abs(arm) - DEPTH_M)
        self._is_proven = _is_alone(mover, scans) and (self._is_proven or bool(is_behind.all()))
        return unshown[:0] if self._is_proven else unshown[~is_behind]

    def hazards_of(self, mover: Mover, scans: ScanView, position: Point, now_s: float) -> tuple[Hazard, ...]:
        """The hazards of the person as the scans show them, for a robot at a position."""
        arms = mover.hits - position
        away_m_s = arms @ mover.velocity / np.maximum(np.hypot(*arms.T), 1e-6) - UNSURE_M_S * (not mover.stands)
        is_one_person = mover.is_one_person(self._person.radius_m)
        top_m_s = self._top_m_s if is_one_person and _is_alone(mover, scans) else max(self._top_m_s, WALKS_M_S)
        if not is_one_person:  # somebody else may be in it, and walk in another direction
            away_m_s[:] = -top_m_s
        touch_m = for_each(mover.hits, scans.touch_m())
        age_s = scans.age_s(mover.seen_s, now_s)
        overtakes = not mover.stands and _passes(mover, position, scans.touch_m() + DEPTH_M)
        seen = Hazard(self._person.name, mover.hits, touch_m, away_m_s, age_s, top_m_s, 0.0, overtakes)
        if mover.stands:
            return (seen,)

        # The scan may show somebody behind the robot who has since walked round it. So add their predicted positions.
        x, y = mover.centre
        u, v = mover.velocity
        heading = np.array([(x + (age_s + ahead_s) * u, y + (age_s + ahead_s) * v) for ahead_s in AHEAD_S])
        touch_m = for_each(heading, scans.touch_m() + 2.0 * DEPTH_M)
        return seen, Hazard(self._person.name, heading, touch_m, np.zeros(len(heading)), 0.0, 0.0)

    def find_hiding_places(
        self,
        scans: ScanView,
        region: WalkedRegion,
        outline: Floats,
        near: Vicinity,
        reach_m: float,
        age_s: float,
        now_s: float,
    ) -> Floats:
        """The positions (k, 2) in the robot's sight and within reach at which its last scan would not show the person.

        These lie at the edge of the floor that the scan shows free, or on the set's outline (n, 2) beyond that edge.
        The person must have been able to get there unseen. The free floor shrinks with its age. Beyond a gate, a
        scanner may look over heads.
        """
        sweep = scans.latest
        assert sweep is not None
        edge = scans.grid.find_hiding_places(sweep.origin, reach_m, sweep.time_s)
        walker = self._follow_hidden(scans, region, age_s, now_s)
        edge = edge[walker.may_be_at(edge)]
        edge = edge[near.sees(edge)]

        # Since the scan, the person may have walked onto the free floor.
        arms = edge - sweep.origin
        walked_m = self._person.speed_m_s * scans.age_s(sweep.time_s, now_s)
        nearer = edge - arms * np.minimum(walked_m / np.maximum(np.hypot(*arms.T), DEPTH_M), 0.5)[:, None]
        edge = np.concatenate([edge, nearer])
        is_in_set = shapely.contains_xy(region.shape, *near.space.settle_all(edge).T)

        beyond = near.beyond_gates(outline, reach_m, is_straight=True)
        if len(beyond):
            beyond = beyond[np.hypot(*(beyond - near.position).T) > OVER_HEADS_M]
        hidden = outline[near.sees(outline) & ~scans.shows_free(outline, 0.0) & walker.may_be_at(outline)]
        return np.concatenate([edge[is_in_set], hidden, beyond])

    def find_reached(self, scans: ScanView, region: WalkedRegion, age_s: float, now_s: float) -> Floats | None:
        """Positions (k, 2) all over the floor that the person can have reached unseen; None if the scans do not tell.

        They do not tell if that floor lies outside the set, because one of the two is then wrong.
        """
        if not self._is_visible or (sweep := scans.latest) is None or now_s > sweep.time_s + FRESH_S:
            return None
        walker = self._follow_hidden(scans, region, age_s, now_s)
        places = walker.list_places()
        return places if walker.time_s == sweep.time_s and shapely.contains_xy(region.shape, *places.T).any() else None

    def _follow_hidden(self, scans: ScanView, region: WalkedRegion, age_s: float, now_s: float) -> HiddenWalker:
        """Update the area that the person can have reached unseen, within the feasible sets.

        ``age_s`` is the age of the set ``region``.
        """
        walker = self._hidden = self._hidden or HiddenWalker(scans.grid, self._top_m_s)
        if not scans.watch(walker):
            return walker

        if self._sure is not None:
            seen_s, centre = self._sure
            self._sure = None
            within_m = SLACK_M + self._top_m_s * (walker.time_s - seen_s)
            walker.confine(lambda places, off_m: np.hypot(*(places - centre).T) <= within_m + off_m)
        if now_s >= self._confined_s + CONFINES_S:
            self._confined_s = now_s
            walked_m = self._top_m_s * abs(walker.time_s - (now_s - age_s))
            walker.confine(lambda places, off_m: _is_within(places, region, off_m + walked_m))
        return walker

    def find_bodies(self, scans: ScanView, region: WalkedRegion, age_s: float, now_s: float) -> Floats | None:
        """The centres (k, 2) of possible bodies behind the hits, within the set; None if the scan proves nothing."""
        if not self._is_visible or (sweep := scans.latest) is None or now_s > sweep.time_s + FRESH_S:
            return None
        arms = sweep.loose - sweep.origin
        slack_m = SLACK_M + self._person.speed_m_s * age_s
        behind = sweep.loose + arms * (DEPTH_M / np.maximum(np.hypot(*arms.T), DEPTH_M))[:, None]
        return np.asarray(
            behind[shapely.dwithin(shapely.points(scans.space.settle_all(behind)), region.shape, slack_m)]
        )

    def _note_candidates(self, fitting: list[Mover], scans: ScanView, time_s: float) -> None:
        """Take the movers that fit the person in the scan of a time."""
        missing = [mover for mover in self._candidates if mover.seen_s < time_s and mover not in fitting]
        for mover in fitting:
            mover.fitted_s[self._person.name] = time_s
        self._candidates = fitting + [mover for mover in missing if mover in scans.movers]
        self._vanished_s = max([self._vanished_s, *(mover.seen_s for mover in missing if mover not in scans.movers)])

    def _fits(self, mover: Mover, now_s: float) -> bool:
        """Whether a mover agrees with the robot's last range. Without a recent range, only the chosen mover fits."""
        own = self._estimate.own_range()
        if own is None or now_s > own.time_s + RANGED_S:
            return mover is self._mover
        slack_m = SLACK_M + self._person.speed_m_s * (abs(own.time_s - mover.seen_s) + 0.5 * FRESH_S)
        least_m = read_least(own, self._estimate.radios)
        most_m = own.range_m + (max(own.bound_m) if isinstance(own.bound_m, tuple) else own.bound_m)
        return least_m - slack_m <= math.dist(mover.centre, own.anchor) <= most_m + slack_m


def _is_within(places: Floats, region: WalkedRegion, distance_m: float) -> Bools:
    return np.asarray(shapely.contains_xy(shapely.buffer(region.shape, distance_m, quad_segs=3), *places.T))


def _is_alone(mover: Mover, scans: ScanView) -> bool:
    return all(other is mover or not other.has_walked for other in scans.movers)


def _stirs_nearby(mover: Mover, sweep: Sweep) -> bool:
    return not mover.stands and math.dist(mover.centre, sweep.origin) < OVER_HEADS_M


def _is_at(mover: Mover, points: Floats, within_m: float) -> bool:
    return bool((np.hypot(*(points - mover.centre).T) <= within_m).any())


def _passes(mover: Mover, position: Point, apart_m: float) -> bool:
    """Whether a mover that walks straight on will pass beside a robot.

    The result is False for a mover that walks directly at the robot, because the robot must stay free to retreat.
    """
    x, y = mover.centre
    u, v = mover.velocity
    dx = position[0] - x
    dy = position[1] - y
    return dx * u + dy * v > 0.0 and abs(dx * v - dy * u) > apart_m * math.hypot(u, v)
