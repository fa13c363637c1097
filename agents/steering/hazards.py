"""From where a person may come in front of a robot. The limit ``person`` keeps the robot able to stand before that.

Hazards rest on the feasible set and the robot's own ranges, or on the announced position, and never on particles:

=====================================  ===========================================================================
the robot                              takes the person
=====================================  ===========================================================================
has just ranged the person             to be anywhere in the set, but no nearer than its own ranges allow, and to
                                       turn round as hard as people can from the speed that these show
does not range them, but others do     to walk at it at full speed, from the set round the corners that hide them
has just seen them walk out of sight   to stand behind the corner; it may always creep
ranges nobody, and they are lost       to come round any corner that the set is near; it may always creep
cannot trust its radio's silence       to walk at it from anywhere in the set, also in plain sight
has not heard them announce for long   to be anywhere; it may creep, but not into where they last stood
=====================================  ===========================================================================

A worn tag answers through walls, and may be silent in sight. So the robot minds both parts of its set at once. In
sight, the person is no nearer than its own ranges allow, less the most that the tag reads too long there. Out of sight,
the person comes round the corners, past which the robot may creep. It creeps into the part in sight only if it hears
nothing, and the person is lost.

Creeping is no guarantee. Without it, no robot could follow round a corner, or search.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final, Protocol

import numpy as np
import shapely

from agents.briefing import Person, Ranging, RobotTraits
from agents.sensing.announced_place import AnnouncedPlace
from agents.sensing.height import HeightWatch
from agents.sensing.latest_ranges import read_least
from agents.sensing.shared_estimate import SharedEstimate
from agents.sensing.walked_region import WalkedRegion
from agents.steering.body import SteeredBody
from agents.steering.flight_watch import may_be_ranged_on, may_have_walked_onto
from agents.steering.snapshot import SteeredFloor
from planning.arrays import Floats
from planning.building import Building, Gate
from planning.plane import APART_M
from planning.steering.blind_corners import find_blind_corners
from protocol.messages import Point

PITCH_M: Final = 0.1
"""Between the points that stand for the outline of the set."""

LOST_M: Final = 2.5
"""A person whose set is wider than this is lost to a robot that does not see them."""

TAG_LOST_M: Final = 8.0
"""The same for a person with a worn tag, whose set is wider."""

MISSED: Final = 1.3
"""A question was in vain if the last answer is older than so many ranging periods."""

LEFT_S: Final = 2.5
"""For so long after walking out of sight, a person is not expected back."""

GONE_S: Final = 3.0
"""A person whom a robot has not seen for so long may stand right behind any corner."""

CREEP_M: Final = 0.2
"""A robot that creeps covers so much between two of its ranges; near a person who may be gone, until it stands."""

_AROUND: Final = PITCH_M * np.array([(1.0, 0.0), (0.0, 1.0), (-1.0, 0.0), (0.0, -1.0)])


UNANSWERED: Final = (4.0, 12.0)
"""Nobody is near a radio that has had no answer for so many periods: without a worn tag, and with one."""


ABOVE_M: Final = 1.5
"""Whoever is so far above or below a robot is at least two metres away, even on a flight."""


class PersonRadio(Protocol):
    """Tells whether the person's silence means anything."""

    def has_failed(self, position: Point, now_s: float) -> bool:
        """Whether the radio fell silent in sight of the team, so that silence proves nothing."""


class HazardFinder:
    """The hazards of one person for one robot.

    Args:
        robot: its traits.
        person: whom it minds.
        ranging: has the rate of ranges.
        source: knows where the person may be.
        radio: the person's; None if the person announces their position.
        has_shadows: whether a person who announces may be silent just because nobody is near.
    """

    def __init__(
        self,
        robot: RobotTraits,
        person: Person,
        ranging: Ranging,
        source: SharedEstimate | AnnouncedPlace,
        radio: PersonRadio | None,
        *,
        has_shadows: bool,
        height: HeightWatch | None = None,
    ) -> None:
        self._height = height
        self._source, self._radio, self._has_radio = source, radio, robot.ranges
        self._touch_m, self._pose_error_m = robot.radius_m + person.radius_m, robot.pose_error_m
        self._speed_m_s, self._period_s = person.speed_m_s, 1.0 / ranging.rate_hz
        self._has_shadows, self._has_tag = has_shadows, ranging.tag is not None
        self._needs_sight = ranging.needs_sight
        self._is_asked = ranging.radios_at_once is None
        """Whether the tag ranges this robot whenever it ranges others."""
        self._outlined: tuple[WalkedRegion, Floats] | None = None
        self._ranged_s = self._left_s = -math.inf
        """The time of this robot's last range, and the same if the person was walking away then."""

    def find(self, position: Point, body: SteeredBody, floor: SteeredFloor, now_s: float) -> Floats | None:
        """The hazards (h, 7) for a robot at a position (metres, map frame); None if the person cannot get near."""
        source, known = self._source, self._source.where(now_s)
        is_silent = isinstance(source, SharedEstimate) and self._is_silent(source, position, now_s)
        reach_m = self._touch_m + self._pose_error_m + body.stopping_m(body.top_m_s)
        reach_m += self._speed_m_s * (body.stands_after_s + (self._period_s if known is None else now_s - known[1]))
        if isinstance(source, AnnouncedPlace) and (unheard := self._unheard(source, position, now_s)) is not None:
            return unheard
        if known is None:
            corners = find_blind_corners(*position, reach_m, floor.corners, floor.possible.triangles)
            return self._creeping(corners, np.zeros(len(corners)), body, now_s) if is_silent else self._around(position)
        region, time_s = known
        if isinstance(source, SharedEstimate):
            self._note_leaving(source, position, now_s)
        if (
            isinstance(source, AnnouncedPlace)
            and (across := self._across_gate(source, position, floor, now_s)) is not None
        ):
            return across
        if not region.is_near(reach_m, position) or self._is_on_other_storey(position, now_s):
            return None
        if isinstance(source, AnnouncedPlace):
            return self._announced(source, position, floor, reach_m, now_s)
        if self._has_tag:
            outline = self._outline(region)
            seen = np.asarray(floor.possible.line_of_sight(np.array(position), outline))
            corners = find_blind_corners(*position, reach_m, floor.corners, floor.possible.triangles)
            in_sight = self._ranged(source, region, outline[seen], time_s, position, now_s)
            if in_sight is None:
                in_sight = self._unranged(source, region, outline[seen], now_s - time_s, position, now_s, is_silent)
            return np.vstack([in_sight, self._hidden(corners, outline[~seen], now_s - time_s, body, now_s)])
        if (ranged := self._ranged(source, region, self._outline(region), time_s, position, now_s)) is not None:
            return ranged
        if is_silent and (now_s < self._left_s + LEFT_S or self._is_lost(source, region, now_s)):
            corners = find_blind_corners(*position, reach_m, floor.corners, floor.possible.triangles)
            behind_m = np.asarray(shapely.distance(region.shape, shapely.points(corners)), dtype=np.float64)
            if now_s >= self._left_s + LEFT_S:
                return self._creeping(corners, behind_m - self._speed_m_s * (now_s - time_s), body, now_s)
            return self._rows(corners, behind_m, 0.0, 0.0, 0.0, CREEP_M / self._period_s)
        if not is_silent and shapely.contains_xy(region.shape, *position):
            return self._around(position)
        return self._round_corners(self._outline(region), position, floor, reach_m, now_s - time_s, is_silent)

    def may_be_within(self, distance_m: float, position: Point, now_s: float) -> bool:
        """Whether the person may be within a distance of a position; never if they have not been found."""
        known = self._source.where(now_s)
        return known is not None and known[0].is_near(distance_m, position)

    def may_be_on(self, building: Building, gate: Gate, position: Point, now_s: float) -> bool:
        """Whether the person may be on the flight behind a gate, for a robot at a position on its storey."""
        source = self._source
        if isinstance(source, AnnouncedPlace):
            said = source.latest
            return said is not None and may_have_walked_onto(building, gate, said[0], now_s - said[1], self._speed_m_s)
        known = source.where(now_s)
        heights_m = (-math.inf, math.inf) if self._height is None else self._height.trusted_bounds_m(now_s)
        region, own_m = None if known is None else known[0].shape, self._read_own_m(source, position, now_s)
        return may_be_ranged_on(building, gate, region, heights_m, position, own_m, needs_sight=self._needs_sight)

    def _is_on_other_storey(self, position: Point, now_s: float) -> bool:
        """Whether the barometers put the person far above or below a position, and the robot's radio gets no answer."""
        height, source = self._height, self._source
        if height is None or not isinstance(source, SharedEstimate):
            return False
        (low_m, high_m), own_m = height.trusted_bounds_m(now_s), float(height.building.elevations_m([position])[0])
        return not low_m - ABOVE_M <= own_m <= high_m + ABOVE_M and self._read_own_m(source, position, now_s) == []

    def _read_own_m(self, estimate: SharedEstimate, position: Point, now_s: float) -> list[float] | None:
        """The least distance that each recent range of the robot allows; None if its silence proves nothing."""
        since_s = now_s - UNANSWERED[self._has_tag] * self._period_s
        least_m = [read_least(one, estimate.radios) for one in estimate.own_ranges if one.time_s >= since_s]
        return least_m if least_m or (self._is_asked and self._is_silent(estimate, position, now_s)) else None

    def _note_leaving(self, estimate: SharedEstimate, position: Point, now_s: float) -> None:
        """Also from afar: a robot that lags would otherwise creep up to each corner, and never catch up."""
        own = estimate.own_ranges
        if own and own[-1].time_s != self._ranged_s:
            self._ranged_s, receding = own[-1].time_s, estimate.receding(position, now_s)
            if receding is not None and receding.gap.least_m > 0.0:
                self._left_s = self._ranged_s if receding.away_m_s > 0.0 else -math.inf

    def _is_silent(self, estimate: SharedEstimate, position: Point, now_s: float) -> bool:
        """Whether this robot would range the person if it saw them."""
        has_failed = self._radio is not None and self._radio.has_failed(position, now_s)
        return self._has_radio and not has_failed and (estimate.sees(now_s) is not None or self._is_unfound(now_s))

    def _is_unfound(self, now_s: float) -> bool:
        known = self._source.where(now_s)
        return known is None or self._source.is_out_of_sight(now_s)

    def _is_lost(self, estimate: SharedEstimate, region: WalkedRegion, now_s: float) -> bool:
        widest_m = TAG_LOST_M if self._has_tag else LOST_M
        return estimate.is_out_of_sight(now_s) or float(np.ptp(self._outline(region), axis=0).max()) > widest_m

    def _outline(self, region: WalkedRegion) -> Floats:
        if self._outlined is None or self._outlined[0] is not region:
            outline = shapely.segmentize(shapely.simplify(region.shape, 0.1 * PITCH_M), PITCH_M)
            self._outlined = region, shapely.get_coordinates(outline)
        return self._outlined[1]

    def _ranged(
        self, estimate: SharedEstimate, region: WalkedRegion, outline: Floats, time_s: float, position: Point,
        now_s: float,
    ) -> Floats | None:  # fmt: skip
        """The hazards of points (n, 2) in sight at the time of this robot's last range; None unless that is fresh."""
        own = estimate.own_ranges
        if not own or now_s > own[-1].time_s + MISSED * self._period_s or abs(own[0].anchor[0] - position[0]) > APART_M:
            return None
        last, receding = own[-1], estimate.receding(position, now_s)
        arms = outline - last.anchor
        lengths_m = np.maximum(np.hypot(*arms.T), 1e-6)
        least_m = lengths_m - self._pose_error_m - self._speed_m_s * abs(last.time_s - time_s)
        if shapely.contains_xy(region.shape, *last.anchor):  # then its outline is the far side of the set
            least_m = np.zeros(len(arms))
        away_m_s = np.full(len(arms), -self._speed_m_s)
        if receding is not None and receding.gap.least_m > 0.0:
            least_m = np.maximum(least_m, receding.gap.least_m)
            there = last.anchor + arms * (receding.gap.least_m / lengths_m)[:, None]
            before = ((one, read_least(one, estimate.radios)) for one in own[:-1])
            rates = [(np.hypot(*(there - one.anchor).T) - m) / max(last.time_s - one.time_s, 1e-3) for one, m in before]
            away_m_s = np.min(rates, axis=0)
        places = last.anchor + arms * (np.maximum(least_m, PITCH_M) / lengths_m)[:, None]
        # An error of the pose has moved both the anchor and the robot, so it does not count.
        return self._rows(places, self._pose_error_m, now_s - last.time_s, away_m_s, self._speed_m_s, 0.0)

    def _unranged(
        self, estimate: SharedEstimate, region: WalkedRegion, seen: Floats, age_s: float, position: Point,
        now_s: float, is_silent: bool,
    ) -> Floats:  # fmt: skip
        """The hazards of points (n, 2) in sight, where a tag may be although this robot has no fresh range."""
        is_lost = self._is_lost(estimate, region, now_s) if self._is_asked else estimate.is_out_of_sight(now_s)
        creeps = is_silent and not estimate.sees(now_s) and is_lost
        places = position + _AROUND if shapely.contains_xy(region.shape, *position) else seen
        return self._rows(places, 0.0, age_s, -self._speed_m_s, self._speed_m_s, creeps * CREEP_M / self._period_s)

    def _hidden(self, corners: Floats, hidden: Floats, age_s: float, body: SteeredBody, now_s: float) -> Floats:
        """The hazards of a tag that may be at some points (n, 2) behind some corners (c, 2)."""
        if not len(hidden):
            return np.empty((0, 7))
        behind_m = np.linalg.norm(corners[:, None] - hidden, axis=2).min(axis=1)
        if now_s < self._left_s + LEFT_S:
            return self._rows(corners, behind_m, 0.0, 0.0, 0.0, CREEP_M / self._period_s)
        return self._creeping(corners, behind_m - self._speed_m_s * age_s, body, now_s)

    def _announced(
        self, source: AnnouncedPlace, position: Point, floor: SteeredFloor, reach_m: float, now_s: float
    ) -> Floats:
        assert source.latest is not None
        (place, time_s), receding = source.latest, source.receding(position, now_s)
        if receding is None or not floor.possible.line_of_sight(position, place):
            return self._round_corners(np.array([place]), position, floor, reach_m, now_s - time_s, is_silent=False)
        return self._rows([place], 0.0, now_s - time_s, receding.away_m_s, self._speed_m_s, 0.0)

    def _across_gate(self, source: AnnouncedPlace, position: Point, floor: SteeredFloor, now_s: float) -> Floats | None:
        """The hazard of a person who has announced a position just beyond a gate of the robot's layer; else None."""
        if (building := floor.possible.building) is None or source.latest is None:
            return None
        place, time_s = source.latest
        met = building.mirror(np.array([place]), building.layer_of(position))
        if met[0, 0] == place[0]:
            return None
        return self._rows(met, 0.0, now_s - time_s, -self._speed_m_s, self._speed_m_s, 0.0)

    def _unheard(self, source: AnnouncedPlace, position: Point, now_s: float) -> Floats | None:
        """The hazards of a person who announces and is lost in a radio shadow; None if they are not."""
        latest, speed_m_s = source.latest, self._speed_m_s
        if not self._has_shadows or (latest is not None and 2.0 * speed_m_s * (now_s - latest[1]) < LOST_M):
            return None
        anywhere = self._rows(position + _AROUND, 0.0, 0.0, -speed_m_s, speed_m_s, CREEP_M / self._period_s)
        if latest is None or (receding := source.receding(position, now_s)) is None or receding.away_m_s:
            return anywhere
        return np.vstack([anywhere, self._rows([latest[0]], 0.0, 0.0, 0.0, speed_m_s, 0.0)])

    def _round_corners(
        self, places: Floats, position: Point, floor: SteeredFloor, reach_m: float, age_s: float, is_silent: bool
    ) -> Floats:
        """The hazards of a person who walks at the robot from any of some places (n, 2)."""
        seen = np.asarray(floor.possible.line_of_sight(np.array(position), places))
        corners = find_blind_corners(*position, reach_m, floor.corners, floor.possible.triangles)
        hidden = places if is_silent else places[~seen]
        behind_m = np.linalg.norm(corners[:, None] - hidden, axis=2).min(axis=1, initial=math.inf)
        plain = places[seen & (not is_silent)]
        behind_m = np.append(behind_m, np.zeros(len(plain)))
        return self._rows(np.vstack([corners, plain]), behind_m, age_s, -self._speed_m_s, self._speed_m_s, 0.0)

    def _creeping(self, corners: Floats, behind_m: Floats, body: SteeredBody, now_s: float) -> Floats:
        """The hazards of a lost person, who is at least so far behind each of some corners (n, 2)."""
        behind_m, creep_m_s, speed_m_s = np.maximum(behind_m, 0.0), CREEP_M / self._period_s, self._speed_m_s
        walking = self._rows(corners, behind_m, self._period_s, -speed_m_s, speed_m_s, creep_m_s)
        if now_s < self._left_s + GONE_S or not body.late_s:
            return walking
        slowest_m_s = CREEP_M / (self._period_s + body.stopping_m(0.5 * creep_m_s) / (0.5 * creep_m_s))
        return np.vstack([walking, self._rows(corners, behind_m, 0.0, 0.0, 0.0, slowest_m_s)])

    def _around(self, position: Point) -> Floats:
        """The hazards of a person who may be right beside the robot."""
        return self._rows(position + _AROUND, 0.0, 0.0, -self._speed_m_s, self._speed_m_s, 0.0)

    def _rows(
        self, places: Floats | Sequence[Point], behind_m: Floats | float, age_s: float, away_m_s: Floats | float,
        top_m_s: float, creep_m_s: float,
    ) -> Floats:  # fmt: skip
        rows = np.empty((len(places), 7))
        rows[:, :2], rows[:, 2] = places, self._touch_m + self._pose_error_m - behind_m
        rows[:, 3], rows[:, 4], rows[:, 5], rows[:, 6] = max(age_s, 0.0), away_m_s, top_m_s, creep_m_s
        return rows
