"""A robot's own forecast of one person: a dozen paths for the next seconds, from its track or the announced path."""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.briefing import Person, Ranging, RobotTraits
from agents.scene.body import SteeredBody
from agents.steering.snapshot import PersonForecast
from agents.tracking.expectation import TRACK_S
from agents.tracking.track import ParticleTrack
from agents.tracking.tracker import AnnouncedTracker, RangedTracker
from planning.arrays import Floats
from planning.environment.certain_sight import pulled_inside
from planning.paths.geodesic_table import GeodesicTable
from planning.paths.polyline import walk
from planning.paths.walking_on import walk_on
from planning.steering.rollouts import STEP_S, STEPS, STEPS_PER_MOMENT

PATHS: Final = 12

TIMES_S: Final[Floats] = STEP_S * np.arange(STEPS + 9, dtype=np.float64)
"""A forecast is made for these times after its track, because it serves for several control periods."""

GOALS = 12
INSISTENCE = 3.5
"""A particle tries so many random destinations, and takes one straight ahead e to this power times as often as one at
right angles."""

LOOKS: Final = 0.07
"""The track advances at this share of each ranging period. By then the period's ranges have arrived, and one that is
missing counts as overdue."""

WALKS: Final = 0.3
"""A particle that is slower than this share of the person's speed stands."""

LOYALTY = 6
SAME_M = 1.5
"""The likeliest path jumps farther than this within a level only for a majority of so many paths. An escort would else
turn to and fro between two rooms that are about as likely, and look into neither."""


class PersonLookout:
    """Forecasts one person's paths for a robot's next choice of motion.

    Args:
        robot: its traits.
        person: whom it forecasts.
        ranging: has the rate of ranges.
        tracker: this robot's own, of that person.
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
        """(p, t, 2) at :data:`TIMES_S` after that track, the likeliest first."""

    def forecast(self, body: SteeredBody, destinations: GeodesicTable, now_s: float) -> PersonForecast | None:
        """The forecast for a rollout that begins now; None if nothing is known of the person."""
        person = self._person
        tracker = self._tracker
        unaware_s = body.unaware_s
        unsure_m = self._person.pose_error_m
        begins_s = now_s + body.usual_s
        is_ranged = isinstance(tracker, RangedTracker)
        if isinstance(tracker, AnnouncedTracker) and (announced := tracker.motion(now_s)) is not None:
            paths = walk(announced[0], announced[1] * (TIMES_S[: STEPS + 1] + begins_s - now_s))[None]
        else:
            ranged_s = self._period_s * (math.floor(now_s / self._period_s - LOOKS) + LOOKS)
            if (track := tracker.fresh_track(ranged_s if is_ranged else now_s)) is None:
                return None
            if track is not self._track or self._paths is None:
                self._track, self._paths = track, self._find_paths(track, destinations)
            first = min(max(round((begins_s - track.time_s) / STEP_S), 0), len(TIMES_S) - STEPS - 1)
            paths = self._paths[:, first : first + STEPS + 1]
        if is_ranged:
            unaware_s = unaware_s + 0.5 * self._period_s
            unsure_m = self._bound_m
        likely = np.empty((STEPS, 8))
        likely[:, :2], likely[:, 2:4] = (
            paths[0, :-1],
            destinations.geodesics.environment.space.offsets(paths[0, :-1], paths[0, 1:]) / STEP_S,
        )
        likely[:, 4:] = body.radius_m + person.radius_m + unsure_m, unaware_s, person.speed_m_s, math.inf
        is_lost = isinstance(tracker, RangedTracker) and not tracker.recorded(now_s)[1]
        return PersonForecast(paths[:, STEPS_PER_MOMENT::STEPS_PER_MOMENT].copy(), likely, person.radius_m, is_lost)

    def _find_paths(self, track: ParticleTrack, destinations: GeodesicTable) -> Floats:
        paths = _walk_particles(track, destinations, self._person.speed_m_s)
        if self._track is None or self._paths is None or track.time_s > self._track.time_s + TRACK_S:
            return rank_paths(paths, None)
        before = self._paths[0, 0]
        space = destinations.geodesics.environment.space
        return rank_paths(paths, None if space.spans_levels(np.vstack([before, paths[:, 0]])) else before)


def _walk_particles(track: ParticleTrack, destinations: GeodesicTable, speed_m_s: float) -> Floats:
    """The paths (PATHS, t, 2) of some particles to destinations ahead of them."""
    chance = np.random.default_rng(abs(round(1e3 * track.time_s)))
    geodesics = destinations.geodesics
    rows = (np.arange(PATHS) * len(track.places) + chance.integers(len(track.places))) // PATHS
    places = pulled_inside(geodesics.environment, track.places[rows])
    velocities = track.velocities[rows]
    velocities[np.hypot(*velocities.T) < WALKS * speed_m_s] = 0.0
    paths = np.repeat(places[:, None], len(TIMES_S), axis=1)
    goals = chance.integers(len(destinations.places), size=(PATHS, GOALS))
    least = 1.0 - chance.exponential(1.0 / INSISTENCE, (PATHS, GOALS))
    triangles = geodesics.environment.triangles
    walk_on(
        paths, velocities, goals, least, np.full(PATHS, GOALS), TIMES_S, destinations.onward, triangles, geodesics.paths
    )
    return paths


def rank_paths(paths: Floats, before: Floats | None) -> Floats:
    """Equally likely paths (p, t, 2), the most typical one first. The last such path began at ``before`` (2,)."""
    soon = paths[:, :12:4]
    apart_m = np.abs(soon[:, None] - soon).sum(axis=(1, 2, 3))
    if before is not None:
        jumps_m = np.abs(paths[:, 0] - before).sum(axis=1)
        apart_m += LOYALTY * soon.shape[1] * np.maximum(jumps_m - SAME_M, 0.0)
    return np.asarray(paths[np.argsort(apart_m, kind="stable")])
