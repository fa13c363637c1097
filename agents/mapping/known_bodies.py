"""Tells which hits of a scan are on teammates, people or the base station. Such hits do not belong in the map.

Finding the person in a scan is also useful by itself. A range has no direction, and a scan does not tell people apart.
But if exactly one body stands at the range just measured, and nobody else's range explains it, that body is the person.
This gives the person's position across the width of a corridor.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from typing import Final, NamedTuple

import numpy as np

from agents.belief.locating.announced_place import AnnouncedPlace
from agents.belief.locating.lying_detector import BODY_M
from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.team.latest_reports import LatestReports
from agents.belief.tracking.sightings import SeenPerson
from agents.core.briefing import Person, Rates, Team
from agents.core.radio import Radio
from agents.driver import patience_s
from agents.robot.perception.passers_by import STRIDE_M, WALKED_M, Mover
from agents.robot.perception.scan_memory import FOLLOWED_M
from estimation.measurements.range_log import TimedRange
from planning.arrays import Bools, Floats
from planning.mapping.hit_bodies import find_disc_centres
from planning.mapping.moved_hits import find_near, find_runs
from planning.mapping.scan_grid import REACH_M
from planning.segments import find_clear, measure_from
from planning.unfolding import Unfolding
from protocol.messages import Point
from protocol.messages.envelope import TRAFFIC

SCATTER_M: Final = 0.2
"""The error of a hit, plus the distance that a robot still rolls when it reports that it stands."""

OLD_S: Final = 0.2
"""The assumed age of a teammate's report plus the age of a scan."""

FIXED_M: Final = 0.5
"""Radius around the base station or a router within which hits are taken for that device's casing."""

SURE_M: Final = 0.7
"""If a person's estimate has at most this radius, all hits near the estimate are taken for the person."""

WIDEST_M: Final = 0.75
"""Greatest width of a run of hits that is taken for the person, if the estimate's radius exceeds ``SURE_M``."""

STEP_M: Final = 0.2
"""Gap between neighbouring hits above which a new run begins."""

LEGS_M: Final = 0.45
"""Greatest width of a run of hits that may be a leg, or two legs side by side."""

PAUSE_S: Final = 2.0
"""A walker who has stood for this time enters the map, so that robots plan their paths around the walker."""

TAG_SILENCE_S: Final = 2.0
"""Time for which a worn tag may fail to answer, even with a line of sight. Its wearer must not enter the map
meanwhile."""

KIT_STARTS_S: Final = 10.0
"""A ranging kit gives its first range within this time after the first scan."""

FRESH_S: Final = 0.35
FARTHEST_M: Final = 7.0
"""The greatest age (``FRESH_S``) and length (``FARTHEST_M``) of a range by which the person is found in a scan."""


class LocatedPerson(NamedTuple):
    """What one robot knows of one person's position."""

    person: Person
    source: SharedEstimate | AnnouncedPlace
    own_range: Callable[[], TimedRange | None]
    """Returns the robot's last range to the person; None if there is none."""
    may_lie: Callable[[float], bool] = lambda _: False
    wears_tag: bool = False


class KnownBodies:
    """Sorts out the hits of a scan that lie on teammates, persons or the base station.

    Args:
        team: has the robots' sizes and starts.
        rates: say how long a robot drives on after it falls silent.
        radio: has the routers.
        name: this robot's name.
        reports: the latest reports of the other peers.
        persons: the whole crew.
    """

    def __init__(
        self,
        team: Team,
        rates: Rates,
        radio: Radio,
        name: str,
        reports: LatestReports,
        persons: Sequence[LocatedPerson],
    ) -> None:
        self._robot = team.envelope
        self._reports = reports
        self._persons = persons
        self._patience_s = patience_s(rates.control_hz)
        self._is_relayed = radio.is_relayed
        self._starts = {robot: team.starts[robot] for robot in team.robots if robot != name}
        self.names = [*self._starts]
        self.radii_m = np.array([team.robots[robot].radius_m for robot in self._starts])
        """``names`` and ``radii_m`` (t,) describe the robots in the discs of :meth:`teammates`, in the same order."""
        self._begun_s = math.inf
        self._fixed = np.array([(x, y, x, y, FIXED_M) for x, y in (team.base_position, *radio.routers.values())])

    def teammates(self, now_s: float) -> Floats:
        """Return discs that contain the other robots, as capsules (t, 5), metres.

        A distant robot reports seldom, so its disc is larger.
        """
        robot = self._robot
        discs = []
        for name, start in self._starts.items():
            state = self._reports.last_state(name)
            is_moving = state is not None and state.velocity != (0.0, 0.0)
            driven_m = OLD_S * robot.speed_m_s if is_moving else 0.0
            if driven_m and self._reports.state(name) is None:  # it has driven on until its command ran out
                driven_m += self._patience_s * robot.speed_m_s + robot.braking_m
            elif driven_m and self._is_relayed:
                late_s = now_s - self._reports.reported_s(name) - 0.5 * OLD_S
                driven_m += min(max(late_s, 0.0), TRAFFIC["state"].others_s) * robot.speed_m_s
            position = start if state is None else state.position
            discs.append((*position, *position, robot.clear_radius_m + SCATTER_M + driven_m))
        return np.array(discs).reshape(-1, 5)

    def on_team(self, hits: Floats, teammates: Floats) -> Bools:
        """Which hits (m, 2), metres, are on some ``teammates``, the base station or a router: (m,) bool."""
        return ~find_clear(hits, np.concatenate([teammates, self._fixed]), 0.0)

    def on_person(self, hits: Floats, now_s: float, around: Unfolding | None = None) -> Bools:
        """Which hits (m, 2), metres, in the order of their rays, may be on a person: (m,) bool.

        In a building, ``around`` is the building as the scanner sees it. With that view, a person who has just stepped
        onto a flight of stairs is recognised too.
        """
        is_on_person = np.zeros(len(hits), np.bool_)
        for located in self._persons:
            is_on_person |= _on_person(located, hits, now_s, around)
        return is_on_person

    def on_unranged(self, hits: Floats, now_s: float) -> Bools:
        """Which hits (m, 2), in the order of their rays, may be on a person whose tag is still starting: (m,) bool."""
        if not len(hits) or not any(one.wears_tag and one.source.where(now_s) is None for one in self._persons):
            return np.zeros(len(hits), dtype=np.bool_)
        self._begun_s = min(self._begun_s, now_s)
        runs, widths_m = find_runs(hits, STEP_M)
        return np.asarray((widths_m <= LEGS_M)[runs] & (now_s <= self._begun_s + KIT_STARTS_S))

    def find_person(self, origin: Point, hits: Floats, now_s: float) -> SeenPerson | None:
        """Return the nearest person whom a scan shows beyond doubt, or None.

        Exactly one body has to be at the range that this robot has just measured, and no other person may explain it.

        Args:
            origin: the origin of the rays; metres, map frame.
            hits: (m, 2) in the order of their rays, without those that the map or the team explain.
            now_s: the present time.
        """
        ranged = [(own, located) for located in self._persons if (own := _fresh_range(located, now_s)) is not None]
        for own, located in sorted(ranged, key=lambda pair: pair[0].range_m):
            if own.range_m > FARTHEST_M or not len(hits):
                break
            centres = find_disc_centres(hits, *origin, located.person.radius_m, STEP_M, WIDEST_M)
            centres = centres[_fit_range(centres, located.person, own, now_s)]
            if not len(centres) or (len(centres) > 1 and np.ptp(centres, axis=0).max() > WIDEST_M):
                continue  # two legs are one body, but these are too far apart
            if not any(_may_explain(other, centres, now_s) for other in self._persons if other is not located):
                x, y = (centres.sum(axis=0) / len(centres)).round(3).tolist()
                return SeenPerson(located.person.name, (x, y))
        return None


def on_walkers(origin: Point, hits: Floats, on_open_floor: Bools, movers: Sequence[Mover]) -> Bools:
    """Return which hits may be on a walker: (m,) bool.

    In each step, a foot rests long enough to be mistaken for an obstacle.

    Args:
        origin: the origin of the rays; metres, map frame.
        hits: (m, 2) in the order of their rays.
        on_open_floor: (m,): which hits the map does not explain.
        movers: the tracked movers after this scan. Far movers are not tracked, so any far, slim object counts as legs.
    """
    if not on_open_floor.any():
        return on_open_floor
    runs, widths_m = find_runs(hits, STEP_M)
    walks = (widths_m <= LEGS_M)[runs] & (measure_from(*origin, hits) > FOLLOWED_M - WALKED_M)
    for mover in movers:
        if not mover.stands or (mover.has_walked and mover.seen_s < mover.moved_s + PAUSE_S):
            walks |= find_near(hits, mover.hits, STEP_M)
    return np.asarray(walks & on_open_floor)


def _on_person(located: LocatedPerson, hits: Floats, now_s: float, around: Unfolding | None) -> Bools:
    person = located.person
    known = located.source.where(now_s)
    is_gone = located.source.is_out_of_sight(now_s - TAG_SILENCE_S * located.wears_tag)
    circle = None if known is None or is_gone else known[0].circle
    if known is None or circle is None or not len(hits):
        return np.zeros(len(hits), dtype=np.bool_)

    centre, radius_m = circle
    if around is not None:
        centre = tuple(around.met(np.array([(*centre, *centre, radius_m)]), REACH_M)[0, :2])
    walked_m = person.speed_m_s * min(max(now_s - known[1], 0.0), OLD_S)
    beyond_m = measure_from(*centre, hits) - (radius_m + walked_m + person.radius_m + 0.1)
    if located.may_lie(now_s):  # if the body became an obstacle in the map, the feasible set would exclude the person
        return np.asarray(beyond_m <= BODY_M)

    swing_m = max(0.5 * STRIDE_M - person.radius_m, 0.0)  # legs swing out of the disc
    if beyond_m.min() > swing_m:
        return np.zeros(len(hits), dtype=np.bool_)

    runs, widths_m = find_runs(hits, STEP_M)
    strides_m = swing_m * (widths_m <= LEGS_M)[runs]
    near: Bools = beyond_m <= strides_m
    if (own := _fresh_range(located, now_s)) is not None:
        off_m = np.abs(measure_from(*own.anchor, hits) - own.range_m)
        near &= off_m <= _slack_m(person, own, now_s) + person.radius_m + strides_m
    return near if radius_m <= SURE_M else np.asarray(near & (widths_m <= WIDEST_M)[runs])


def _fit_range(centres: Floats, person: Person, own: TimedRange, now_s: float) -> Bools:
    """Which centres (b, 2) are as far from the anchor of a range as the person may be by now."""
    return np.asarray(np.abs(measure_from(*own.anchor, centres) - own.range_m) <= _slack_m(person, own, now_s))


def _may_explain(located: LocatedPerson, centres: Floats, now_s: float) -> bool:
    """Whether a person may be at any of some centres (b, 2), by this robot's last range or by their announcement."""
    person = located.person
    if isinstance(located.source, AnnouncedPlace):
        latest = located.source.latest
        if latest is None or now_s > latest[1] + TAG_SILENCE_S:
            return False
        slack_m = SCATTER_M + person.pose_error_m + person.speed_m_s * (now_s - latest[1] + OLD_S)
        return bool((np.hypot(*(centres - latest[0]).T) <= slack_m).any())

    own = located.own_range()
    if own is None or now_s > own.time_s + (TAG_SILENCE_S if located.wears_tag else FRESH_S):
        return False
    return bool(_fit_range(centres, person, own, now_s).any())


def _fresh_range(located: LocatedPerson, now_s: float) -> TimedRange | None:
    own = located.own_range()
    return own if own is not None and now_s <= own.time_s + FRESH_S else None


def _slack_m(person: Person, own: TimedRange, now_s: float) -> float:
    """Return by how much the person's present distance from a range's anchor may differ from that range."""
    bound_m = max(own.bound_m) if isinstance(own.bound_m, tuple) else own.bound_m
    return bound_m + person.speed_m_s * (now_s - own.time_s)
