"""Makes a robot's own forecast of one person: the paths on which they may walk during the next seconds.

A person who announces a path gets that one path. For any other person, a dozen particles of the robot's track walk on
to random destinations ahead of them.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.belief.tracking.expectation import TRACK_S
from agents.belief.tracking.track import ParticleTrack
from agents.belief.tracking.tracker import AnnouncedTracker, RangedTracker
from agents.core.briefing import Person, Ranging, RobotTraits
from agents.robot.perception.body import SteeredBody
from agents.robot.steering.snapshot import PersonForecast
from planning.arrays import Floats
from planning.environment.certain_sight import pulled_inside
from planning.paths.geodesic_table import GeodesicTable
from planning.paths.polyline import walk
from planning.paths.walking_on import walk_on
from planning.steering.rollouts import STEP_S, STEPS, describe_paths

PATHS: Final = 12
"""Number of paths in a forecast from a track."""

TIMES_S: Final[Floats] = STEP_S * np.arange(STEPS + 9, dtype=np.float64)
"""The times of a forecast, counted from the time of its track. They reach beyond the horizon of the local planner, so
that one forecast serves for several control periods."""

GOALS = 12
"""Number of random destinations that each particle tries."""

STRAIGHT_PREFERENCE = 3.5
"""A particle takes a destination straight ahead exp(this value) times as often as a destination at right angles."""

TRACK_PHASE: Final = 0.07
"""The track advances when this share of each ranging period has passed. By then the period's ranges have arrived, and a
missing range counts as overdue."""

WALKING_SHARE: Final = 0.3
"""A particle that is slower than this share of the person's top speed counts as standing."""

JUMP_MAJORITY = 6
"""The likeliest path jumps to another position only if that position has this many more paths. Otherwise an escort
would keep turning between two rooms that are about equally likely, and look into neither."""

SAME_M = 1.5
"""The start of the likeliest path may move by this distance on one storey or flight without counting as a jump."""


class PersonLookout:
    """Forecasts one person's paths for a robot's next choice of motion.

    Args:
        robot: the robot's traits.
        person: the person to forecast.
        ranging: has the rate of ranges.
        tracker: this robot's own tracker of that person.
    """

    def __init__(
        self, robot: RobotTraits, person: Person, ranging: Ranging, tracker: AnnouncedTracker | RangedTracker
    ) -> None:
        self._person = person
        self._tracker = tracker
        self._period_s = 1.0 / ranging.rate_hz
        self._bound_m = robot.range_bound_m + ranging.longer_m
        self._track: ParticleTrack | None = None
        self._paths: Floats | None = None
        """(p, t, 2): the paths at :data:`TIMES_S` after ``_track``, the likeliest first."""

    def forecast(self, body: SteeredBody, destinations: GeodesicTable, now_s: float) -> PersonForecast | None:
        """The forecast for a rollout that begins now; None if nothing is known of the person."""
        person = self._person
        tracker = self._tracker
        unaware_s = body.unaware_s
        unsure_m = self._person.pose_error_m
        begins_s = now_s + body.usual_s
        is_ranged = isinstance(tracker, RangedTracker)

        # Take the announced path if there is one, and else the paths from the track.
        if isinstance(tracker, AnnouncedTracker) and (announced := tracker.motion(now_s)) is not None:
            paths = walk(announced[0], announced[1] * (TIMES_S[: STEPS + 1] + begins_s - now_s))[None]
            first = 0
        else:
            ranged_s = self._period_s * (math.floor(now_s / self._period_s - TRACK_PHASE) + TRACK_PHASE)
            if (track := tracker.fresh_track(ranged_s if is_ranged else now_s)) is None:
                return None
            if track is not self._track or self._paths is None:
                self._track, self._paths = track, self._find_paths(track, destinations)
            first = min(max(round((begins_s - track.time_s) / STEP_S), 0), len(TIMES_S) - STEPS - 1)
            paths = self._paths

        # Describe the likeliest path in the columns of PersonForecast.likely.
        if is_ranged:
            unaware_s = unaware_s + 0.5 * self._period_s
            unsure_m = self._bound_m
        touch_m = body.radius_m + person.radius_m + unsure_m
        likely, moments = describe_paths(paths, first, touch_m, unaware_s, float(person.speed_m_s))
        is_lost = isinstance(tracker, RangedTracker) and not tracker.recorded(now_s)[1]
        return PersonForecast(moments, likely, person.radius_m, is_lost)

    def _find_paths(self, track: ParticleTrack, destinations: GeodesicTable) -> Floats:
        """The paths (PATHS, t, 2) from a new track, the likeliest first."""
        paths = _walk_particles(track, destinations, self._person.speed_m_s)
        if self._track is None or self._paths is None or track.time_s > self._track.time_s + TRACK_S:
            return rank_paths(paths, None)
        before = self._paths[0, 0]
        space = destinations.geodesics.environment.space
        return rank_paths(paths, None if space.spans_levels(np.vstack([before, paths[:, 0]])) else before)


def _walk_particles(track: ParticleTrack, destinations: GeodesicTable, speed_m_s: float) -> Floats:
    """The paths (PATHS, t, 2) on which a sample of the track's particles walks to destinations ahead."""
    chance = np.random.default_rng(abs(round(1e3 * track.time_s)))
    geodesics = destinations.geodesics
    rows = (np.arange(PATHS) * len(track.places) + chance.integers(len(track.places))) // PATHS
    places = pulled_inside(geodesics.environment, track.places[rows])
    velocities = track.velocities[rows]
    velocities[np.hypot(*velocities.T) < WALKING_SHARE * speed_m_s] = 0.0

    paths = np.repeat(places[:, None], len(TIMES_S), axis=1)
    goals = chance.integers(len(destinations.places), size=(PATHS, GOALS))
    least = 1.0 - chance.exponential(1.0 / STRAIGHT_PREFERENCE, (PATHS, GOALS))
    triangles = geodesics.environment.triangles
    walk_on(
        paths, velocities, goals, least, np.full(PATHS, GOALS), TIMES_S, destinations.onward, triangles, geodesics.paths
    )
    return paths


def rank_paths(paths: Floats, before: Floats | None) -> Floats:
    """Sort equally likely paths (p, t, 2), so that the path nearest to all others comes first.

    ``before`` (2,) is where the first path of the last forecast began. A path that begins far from there is ranked
    lower.
    """
    soon = paths[:, :12:4]
    apart_m = np.abs(soon[:, None] - soon).sum(axis=(1, 2, 3))
    if before is not None:
        jumps_m = np.abs(paths[:, 0] - before).sum(axis=1)
        apart_m += JUMP_MAJORITY * soon.shape[1] * np.maximum(jumps_m - SAME_M, 0.0)
    return np.asarray(paths[np.argsort(apart_m, kind="stable")])
