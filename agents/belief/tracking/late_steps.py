"""Runs the particle filter for a person whose steps arrive later than all other evidence.

The steps are late by half a second, or by a whole break in contact. So there are two tracks. The *settled* track moves
by the steps, and goes only as far in time as the steps are known. A *moment* holds the other measurements of one
update. All moments after the settled track's time are kept. The *present* track is the settled track, run through these
moments without steps. When more steps arrive, the settled track is run through the moments that they cover, and the
present track is made anew.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Sequence
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np

from agents.belief.tracking.evidence import Moment
from agents.belief.tracking.likely_place import LOST_M
from agents.belief.tracking.particle_filter import ParticleFilter
from agents.belief.tracking.start_detector import StartWatch
from agents.belief.tracking.step_log import KEPT_S, StepLog
from agents.belief.tracking.track import ParticleTrack
from agents.core.briefing import Person
from protocol.messages import Point, TrackReport

START_M: Final = 0.5
"""Standard deviation, along each axis, of the person's stated start position."""

PLACED_M: Final = 1.0
"""Standard deviation, along each axis, of a position that an operator gives, or that comes from a track without
steps."""

RADIUS_SIGMAS: Final = 2.45
"""Radius, in standard deviations, of the circle that holds 95 % of a normal distribution in the plane."""

RESUMED_RAD: Final = 0.12
"""Scale of the error of a heading offset that another voter (the base station or a robot) has published. The *heading
offset* is the angle between the phone's frame and the map. The error follows Student's t with two degrees of
freedom."""

LONGEST_S: Final = 1.0
"""Longest regular update of the settled track. A moment holds the ranges of only this much time."""

BEHIND_S: Final = 3.0
"""A settled track that lags the steps by more than this time skips moments to catch up."""

MOST_MOMENTS: Final = 20
"""Greatest number of updates of the settled track in one call, so that the call does not delay the control loop. The
present track gets at most about the same number of updates."""


class _Published(NamedTuple):
    time_s: float
    report: TrackReport


class _Placed(NamedTuple):
    time_s: float
    position: Point


class LateSteps:
    """One voter's track of one person with steps. Positions are metres in the map frame, times are mission time."""

    def __init__(self, person: Person) -> None:
        self._start = person.start
        self.log = StepLog(person.north_rad)
        self.settled: ParticleTrack | None = None
        self.read_s = -math.inf
        """The time of the last settled track that has moved by steps."""
        self.started_s: float | None = None
        """When the track began at the person's start; None if it began elsewhere, or an operator has placed the person
        since."""
        self.start_watch = StartWatch(person.start)
        """Follows the ranges until a track can begin, so that a track that begins late does not contradict them."""
        self._present: ParticleTrack | None = None
        self._moments: deque[Moment] = deque()
        """The moments after the time of the settled track, oldest first."""
        self._published: _Published | None = None
        self._placed: _Placed | None = None
        self._placed_s = -math.inf
        self._is_stale = False
        """Whether the settled track has changed since the present track was derived from it."""

    @property
    def can_begin(self) -> bool:
        """Whether any steps have arrived, or anything else that a track can begin from."""
        return self.log.stepped_s is not None or (self._published or self._placed or self.settled) is not None

    def note_published(self, report: TrackReport, now_s: float) -> None:
        """Note a track that another voter has published. A new track begins from it if the logged steps have a gap."""
        self._published = _Published(now_s, report)

    def place(self, position: Point, time_s: float) -> None:
        """Begin anew from a position that an operator gives for a time. Ignored unless it is the newest such time."""
        if time_s > self._placed_s:
            self._placed = _Placed(time_s, position)
            self._placed_s = time_s

    def rest(self) -> None:
        """Drop the track, as this voter no longer plans or reports."""
        self.settled = self._present = None
        self._moments.clear()

    def advance(self, follower: ParticleFilter, moment: Moment, guess: ParticleTrack | None) -> ParticleTrack:
        """Add a moment, and return the present track. ``guess`` is a track without steps to begin from, or None."""
        if (begun := self._begin(follower, moment.time_s, guess)) is not None:
            self.settled = begun
            self._present = None
            self._is_stale = True

        self._moments.append(moment)
        has_caught_up = self._settle(follower, moment.time_s)
        assert self.settled is not None

        if self._present is None or (self._is_stale and has_caught_up):
            self._present = follower.thin(self.settled)
            self._is_stale = False
        for later in _thin_moments(self._moments, self._present.time_s, moment.time_s):
            self._present = follower.advance(self._present, later)
        return self._present

    def _begin(self, follower: ParticleFilter, now_s: float, guess: ParticleTrack | None) -> ParticleTrack | None:
        """A new settled track; None if the existing one goes on.

        A track begins from the first source that applies. (1) A position that an operator has given. (2) Another
        voter's track. (3) ``guess``, if the first steps are missing. (4) The ranges, if they rule out the person's
        start. (5) The person's start.
        """
        settled = self.settled
        published = self._published
        placed = self._placed
        self._placed = None

        # Use another voter's track only if it is newer than the settled track, and steps after the latter are missing.
        known_s = now_s - KEPT_S if settled is None else settled.time_s
        has_gap = settled is None or known_s < self.log.since_s - LONGEST_S < math.inf
        published = published if has_gap and published is not None and published.time_s > known_s else None

        oldest_placed_s = now_s - KEPT_S if published is None else published.time_s - BEHIND_S
        if placed is not None and placed.time_s > oldest_placed_s:
            self.read_s = min(placed.time_s, now_s)
            self.started_s = None
            return _walk_as(follower.begin_at(placed.position, PLACED_M, self.read_s), settled)

        if published is not None:
            time_s, report = published
            position = None if report.is_lost else report.position
            self.read_s = time_s - report.age_s
            return _resume(follower.begin_at(position, min(report.radius_m, LOST_M) / RADIUS_SIGMAS, time_s), report)

        if settled is not None:
            return None

        if not self.log.is_whole:
            return follower.begin_at(None if guess is None else guess.middle, PLACED_M, now_s)
        if (ranged := self.start_watch.elsewhere(self.log.since_s)) is not None:
            self.read_s = now_s
            return follower.begin_at(ranged, START_M, now_s)
        self.read_s = self.started_s = self.log.since_s
        return follower.begin_at(self._start, START_M, self.read_s)

    def _settle(self, follower: ParticleFilter, now_s: float) -> bool:
        """Run the settled track through the moments that the steps cover, and return whether it has caught up."""
        moments = self._moments
        until_s = max(self.log.until_s, now_s - KEPT_S)
        for _ in range(MOST_MOMENTS):
            settled = self.settled
            assert settled is not None
            reach_s = settled.time_s + LONGEST_S

            # Drop the moments that are already settled, and skip some more if the track is far behind.
            while moments and moments[0].time_s <= settled.time_s:
                moments.popleft()
            while until_s > reach_s + BEHIND_S and len(moments) > 1 and moments[1].time_s <= reach_s + 0.01:
                moments.popleft()

            # If no moment is near enough, advance by the steps alone.
            moment = moments[0] if moments and moments[0].time_s <= reach_s + 0.5 else Moment(reach_s)
            if moment.time_s > until_s:
                return True

            walked = self.log.walked(settled.time_s, moment.time_s)
            self.settled = follower.advance(settled, moment, walked)
            self._is_stale = True
            self.read_s = self.read_s if walked.path_m is None else moment.time_s
        return False


def _thin_moments(moments: Sequence[Moment], since_s: float, until_s: float) -> list[Moment]:
    """Moments between two times, at least about ``LONGEST_S`` apart, oldest first. The last moment is always kept."""
    apart_s = max(LONGEST_S, (until_s - since_s) / MOST_MOMENTS)
    kept = list[Moment]()
    for moment in reversed(moments):
        is_spaced = not kept or since_s + 0.5 * apart_s < moment.time_s < kept[-1].time_s - 0.9 * apart_s
        if moment.time_s > since_s and is_spaced:
            kept.append(moment)
    return kept[::-1]


def _walk_as(track: ParticleTrack, before: ParticleTrack | None) -> ParticleTrack:
    """``track`` with the strides and offsets of ``before``. The offsets stay uncertain, as ``before`` was wrong."""
    if before is None or before.gait is None or track.gait is None:
        return track
    rows = np.random.default_rng(0).choice(len(before.places), len(track.places), p=before.gait.weights)
    learned = before.gait.of_rows(rows)
    gait = replace(
        track.gait, offsets_rad=learned.offsets_rad, strides=learned.strides, headings_rad=learned.headings_rad
    )
    return replace(track, gait=gait)


def _resume(track: ParticleTrack, report: TrackReport) -> ParticleTrack:
    """``track`` with the path, the stride and the heading offset that another voter has published."""
    assert track.gait is not None
    gait = replace(track.gait, path=report.path[:-1], strides=report.stride * np.sqrt(track.gait.strides))
    if report.offset_rad is None:
        return replace(track, gait=gait)
    spreads_rad = np.random.default_rng(0).standard_t(2.0, len(track.places)) * RESUMED_RAD
    return replace(track, gait=replace(gait, offsets_rad=report.offset_rad + spreads_rad, is_regripped=False))
