"""Tracks an agent that is a robot, and reports its own pose and perhaps a driving route (thesis §1.1).

Each report is a *fix*: a direct measurement of position and velocity. The fixes make the same kind of track that a
ranged person has, so the planners treat the robot like a person. A route only sharpens the forecast. While no reports
arrive, the track spreads to positions that have no link to any member of the team.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import Final

import numpy as np

from agents.belief.locating.announced_place import AnnouncedPlace
from agents.belief.locating.latest_ranges import LatestRanges
from agents.belief.team.latest_reports import UNHEARD_S, LatestReports
from agents.belief.tracking.evidence import Fix, Moment
from agents.belief.tracking.filter_supply import FilterSupply, TrackingTables
from agents.belief.tracking.habit import leave_footprint
from agents.belief.tracking.particle_filter import ParticleFilter
from agents.belief.tracking.range_evidence import Silence
from agents.belief.tracking.sightings import scatter_around
from agents.belief.tracking.target import Target
from agents.belief.tracking.track import ParticleTrack
from agents.belief.tracking.tracker import AnnouncedTracker
from agents.core.briefing import Person, Team
from agents.core.role import Effect, Event, Woken
from protocol.messages import Point

FRESH_S: Final = 0.1
"""A track that is younger than this is not updated."""

CARRIES_S: Final = 0.5
"""Longest time for which a reported position is extrapolated with the reported velocity."""

SPREAD_STEP_S: Final = 1.0
"""Duration of one update of the track while the robot is unheard."""

MOST_SPREAD_STEPS: Final = 5
"""Greatest number of updates by which the track of an unheard robot catches up in one call."""

STANDS_M_S: Final = 0.05
"""A reported speed below this is noise, and the robot counts as standing."""

BOUND_SIGMAS: Final = 3.0
"""The bound on a pose's error is assumed to equal this number of standard deviations."""


class ReportedTracker(AnnouncedTracker):
    """One voter's track of a robot that reports its pose. Positions are metres in the map frame.

    Args:
        team: names the voters.
        person: the tracked robot.
        name: the name of this voter.
        reports: the latest reports, with the robot's route.
        source: gives the robot's last position, and the mission time of that position.
        tables: returns the precomputed tables of the present map.
        chains: how many separate chains the robot should have.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(
        self,
        team: Team,
        person: Person,
        name: str,
        reports: LatestReports,
        source: AnnouncedPlace,
        tables: Callable[[], TrackingTables],
        chains: int,
    ) -> None:
        super().__init__(person.name, reports, chains)
        self._traits = person
        self._source = source
        self._supply = FilterSupply(person.name, tables)
        self._others = [one for one in team.voters.voters if one != name]
        self._own_position: Point | None = None
        self._track: ParticleTrack | None = None

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:  # noqa: ARG002 - the track advances when it is read
        """Start the job that builds the filter if one is needed, and note this voter's position."""
        self._supply.note(event)
        if isinstance(event, Woken):
            self._own_position = None if event.lost else event.position
        return filter(None, [self._supply.begin_job()])

    def target(self, now_s: float) -> Target | None:
        """The robot's present target, with its track. An unheard robot is assumed to keep to its route, if any."""
        target = super().target(now_s)
        if target is None or (track := self.fresh_track(now_s)) is None:
            return target
        is_heard = self._is_heard(now_s)
        if is_heard or not target.has_route:
            path = target.announced_path if is_heard else (track.middle,)
            return replace(target, track=track, announced_path=path, is_heard=is_heard)
        return replace(target, is_heard=False)

    def motion(self, now_s: float) -> tuple[tuple[Point, ...], float] | None:
        """The rest of the route, and the speed on it in m/s; None without a route."""
        found = super().motion(now_s)
        return found if found is not None and len(found[0]) > 1 else None

    def fresh_track(self, time_s: float) -> ParticleTrack | None:
        """The track, updated if it is too old for ``time_s``; None until the robot is heard and the filter is built."""
        self._supply.want_present()
        before = self._track
        follower = self._supply.filter
        latest = self._source.latest
        if follower is None or latest is None or (before is not None and time_s < before.time_s + FRESH_S):
            return before

        track = before
        if track is None or track.time_s < latest[1] or self._is_heard(time_s):
            fixed_s = time_s if self._is_heard(time_s) else latest[1]
            track = follower.advance(None, Moment(fixed_s, (self._fix(*latest, fixed_s),)))
        if not self._is_heard(time_s):
            track = self._spread(follower, track, time_s)
        self._track = leave_footprint(before, track)
        return self._track

    def _is_heard(self, now_s: float) -> bool:
        return (latest := self._source.latest) is not None and now_s <= latest[1] + UNHEARD_S

    def _fix(self, position: Point, reported_s: float, now_s: float) -> Fix:
        """The fix of a reported position, extrapolated to ``now_s``."""
        velocity = np.array(self._source.velocity)
        traits = self._traits
        velocity *= math.hypot(*velocity) >= STANDS_M_S
        moved = position + min(max(now_s - reported_s, 0.0), CARRIES_S) * velocity
        return Fix(scatter_around(moved, velocity, now_s, traits.speed_m_s, traits.pose_error_m / BOUND_SIGMAS))

    def _spread(self, follower: ParticleFilter, track: ParticleTrack, now_s: float) -> ParticleTrack:
        """Advance the track of an unheard robot. The only evidence is that no member hears it."""
        states = (self._reports.state(name) for name in self._others)
        members = [one.position for one in states if one is not None] + [*filter(None, [self._own_position])]
        silence = Silence(follower.ranging, LatestRanges((), prove_sight=False), np.reshape(members, (-1, 2)))
        track = replace(track, time_s=max(track.time_s, now_s - MOST_SPREAD_STEPS * SPREAD_STEP_S))
        while track.time_s < now_s:
            track = follower.advance(track, Moment(min(track.time_s + SPREAD_STEP_S, now_s), (silence,)))
        return track
