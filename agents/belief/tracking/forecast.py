"""Forecasts where the person may walk in the next minute or two: a few paths, each with its probability.

People walk to a goal by about the shortest path. So a position is a likely goal if the person approaches it at nearly
their walking speed, and far goals count less. For a goal at the path length ``away_m``, with the constants of
:class:`~agents.belief.tracking.constants.ForecastConstants`::

    near ∝ exp(−away_m / errand_m),   far ∝ exp(−away_m / trip_m)
    prior = errands · near + (1 − errands) · far
    ahead ∝ prior · exp(insistence · speed / top speed · nearer)
    probability = turns · prior + (1 − turns) · ahead

Each ∝ is normalised over all goals. ``errands`` is the share of short walks (:mod:`agents.belief.tracking.habit`).
``nearer``, from −1 to 1, is the distance gained towards the goal for each metre walked. The forecast paths lead to a
few goals that represent all goals.

A person who announces a path walks that path first, and may go anywhere from its end. A robot's driving route is less
certain: the robot may stop on it at any time, for example because it is told to wait.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Final, NamedTuple

import numpy as np

from agents.belief.tracking.constants import FORECAST
from agents.belief.tracking.habit import share_of_errands
from agents.belief.tracking.track import ParticleTrack
from planning.arrays import Floats, Ints
from planning.method_cache import cache_method
from planning.paths.geodesic import NO_WAY_M
from planning.paths.geodesic_table import GeodesicTable
from planning.paths.polyline import length, walk
from planning.readiness.moves import drive
from planning.space import ONE_FLOOR, Space
from protocol.messages import Point

START_PARTICLES: Final = 4
"""Number of particles that represent the estimate of the person's position and velocity."""

PROBE_M: Final = 0.5
"""To find which goals the person approaches, path lengths from their position are compared with path lengths from a
point this far behind them."""

REST_S: Final = 1.0
"""A standing person is expected to set off after this time."""

KEPT_TRACKS: Final = 8
"""Number of tracks whose likely goals are cached. The planner and the advice forecast the same track several times."""


@dataclass(frozen=True, eq=False)
class PathForecast:
    """The p paths that the person may walk, each with its probability."""

    places: Floats
    """(p, t, 2) float, metres, map frame: the person's position on each path at each of t times."""
    chances: Floats
    """(p,) float, sum 1: the probability of each path."""
    rested_s: Floats
    """(p, t) float: how long the person has been at the end of each path at each time."""
    purpose: float = 0.0
    """From 0 to 1: the confidence that the person is walking to a far goal."""
    strolls: float = 0.0
    """From 0 to 1: the confidence that the person only looks around nearby."""
    stands: float = 0.0
    """From 0 to 1: the confidence that the person stands at present. The paths assume that they set off soon."""
    space: Space = ONE_FLOOR

    @classmethod
    def standing_at(cls, position: Floats, moments: int, space: Space = ONE_FLOOR) -> PathForecast:
        """The forecast of a target that stays at a position (2,), metres. ``moments`` is the number of times."""
        return cls(
            np.tile(position, (1, moments, 1)), np.ones(1), np.full((1, moments), np.inf), stands=1.0, space=space
        )

    @classmethod
    def of_all(cls, forecasts: Sequence[PathForecast]) -> PathForecast:
        """The paths of several persons, for the same moments. The chances add up to the number of persons.

        A person who may stand gets a path that stays there.
        """
        places = []
        chances = []
        for forecast in forecasts:
            places += [forecast.places, np.tile(forecast.start, (1, forecast.places.shape[1], 1))]
            chances += [(1.0 - forecast.stands) * forecast.chances, np.array([forecast.stands])]
        paths = np.concatenate(places)
        return cls(paths, np.concatenate(chances), np.zeros(paths.shape[:2]), space=forecasts[0].space)

    @property
    def start(self) -> Floats:
        """The mean (2,) of the positions at the first moment."""
        return self.space.mean(self.places[:, 0], self.chances)

    @cached_property
    def middle(self) -> Floats:
        """Of the paths' last positions, the one (2,) that is nearest to their weighted mean."""
        ends = self.places[:, -1]
        return np.asarray(ends[np.hypot(*(ends - self.space.mean(ends, self.chances)).T).argmin()])

    def during(self, moments: slice) -> PathForecast:
        """The forecast for some of the moments."""
        return replace(self, places=np.ascontiguousarray(self.places[:, moments]), rested_s=self.rested_s[:, moments])


class _Intentions(NamedTuple):
    """From which of s starts the person may walk to which of g goals, whatever the times of a forecast are."""

    starts: Floats
    """(s, 2), metres, in free space."""
    shares: Floats
    """(s,), sum 1: the probability of each start."""
    rests_s: Floats
    """(s,): the time until the person sets off from each start."""
    goals: Ints
    """(g,): the rows of the goals in the table of all goals."""
    chances: Floats
    """(g,), sum 1: the probability of each goal."""
    owners: Ints
    """(g,): the start of the path to each goal."""
    ends_s: Floats
    """(g,): when the person arrives at each goal."""
    purpose: float
    stands: float


class Forecaster:
    """Makes forecasts on one map.

    Args:
        goals: the person's shortest paths to n positions that are spread evenly over the floor.
        speed_m_s: the person's top speed.
    """

    def __init__(self, goals: GeodesicTable, speed_m_s: float) -> None:
        self._goals = goals
        self._geodesics = goals.geodesics
        self._speed_m_s = speed_m_s
        self._space = goals.geodesics.environment.space
        self._intentions = cache_method(self._guess_intentions, KEPT_TRACKS)

    def of_track(
        self,
        course: ParticleTrack,
        times_s: Floats,
        *,
        seen: bool = True,
        goal: Point | None = None,
        held_course: Point | None = None,
    ) -> PathForecast:
        """The forecast for a person who announces no path. O(p n) for p paths and n goals.

        Args:
            course: the person's track.
            times_s: (t,): the times of the forecast, counted from the time of the track.
            seen: whether the person is in sight. A hidden person is more likely to stay where they are.
            goal: the goal that the person has announced, metres; None: they may go anywhere.
            held_course: the unit vector along which a person who has to wait wants to go on. Their stops then say
                nothing about their goal.
        """
        if goal is not None:
            return self._of_walk_to(goal, course, times_s)

        intended = self._intentions(course, held_course)
        goals = intended.goals

        # One path leads to each goal, and one path stays at each start.
        walks = np.empty((len(goals) + len(intended.starts), len(times_s), 2))
        walks[len(goals) :] = intended.starts[:, None]
        for number, (start, rests_s) in enumerate(zip(intended.starts, intended.rests_s, strict=True)):
            (own,) = (intended.owners == number).nonzero()
            walks[own] = self._walk(start, goals[own], times_s - rests_s)
        ends_s = np.concatenate([intended.ends_s, np.zeros(len(intended.starts))])

        stays = FORECAST.stays if seen else FORECAST.hides
        chances = np.concatenate([(1.0 - stays) * intended.chances, stays * intended.shares])
        rested_s = np.maximum(times_s - ends_s[:, None], 0.0)
        purpose = intended.purpose
        return PathForecast(walks, chances, rested_s, purpose, 1.0 - purpose, seen * intended.stands, self._space)

    def _guess_intentions(self, course: ParticleTrack, held_course: Point | None) -> _Intentions:
        """Weigh all goals from a few representative particles, and choose some goals."""
        places, velocities, shares = _gather(course)
        starts = np.array([self._geodesics.nearest(place) for place in places])
        away_m = np.array([self._measure_m(start) for start in starts])
        if held_course is None:
            errands = share_of_errands(course, self._geodesics, self._speed_m_s)
            wishes = velocities
        else:
            errands = FORECAST.errands
            wishes = np.tile(self._speed_m_s * np.array(held_course), (len(starts), 1))
        likely = np.array([self._weigh(*each, errands) for each in zip(starts, wishes, away_m, strict=True)])
        likely *= shares[:, None]
        goals, chances = self._choose(likely.sum(axis=0), shares @ away_m)

        # Draw the start of the path to each goal. The draws are evenly spread instead of random, so that the forecast
        # changes little from one plan to the next.
        draws = (np.arange(len(goals)) * 0.618 + 0.5) % 1.0
        owners = (np.cumsum(likely[:, goals], axis=0) < draws * likely[:, goals].sum(axis=0)).sum(axis=0)

        rests_s = REST_S * (1.0 - np.hypot(*velocities.T) / self._speed_m_s)
        return _Intentions(
            starts=starts,
            shares=shares,
            rests_s=rests_s,
            goals=goals,
            chances=chances,
            owners=owners,
            ends_s=rests_s[owners] + away_m[owners, goals] / self._speed_m_s,
            purpose=(FORECAST.strolls - errands) / (FORECAST.strolls - FORECAST.errands),
            stands=self._chance_of_standing(course),
        )

    def of_path(self, way: Floats, times_s: Floats) -> PathForecast:
        """The forecast for a person at the beginning of their announced path (m, 2), metres, at these times (t,)."""
        arrives_s = length(way) / self._speed_m_s
        end = self._geodesics.nearest(way[-1])
        away_m = self._measure_m(end)
        goals, chances = self._choose(self._weigh(end, np.zeros(2), away_m, FORECAST.errands), away_m)

        # Every path follows the announced one, and then leads on to a goal.
        walks = self._walk(end, goals, times_s - arrives_s - REST_S)
        ends_s = arrives_s + REST_S + away_m[goals] / self._speed_m_s
        announced = walk(way, times_s * self._speed_m_s)
        walks[:, times_s <= arrives_s] = announced[times_s <= arrives_s]

        # One more path stays at the end of the announced one.
        chances = np.append((1.0 - FORECAST.stays) * chances, FORECAST.stays)
        ends_s = np.append(ends_s, arrives_s)
        rested_s = np.maximum(times_s - ends_s[:, None], 0.0)
        paths = np.concatenate([walks, [announced]])
        return PathForecast(paths, chances, rested_s, stands=float(arrives_s == 0.0), space=self._space)

    def of_route(self, route: Floats, track: ParticleTrack, times_s: Floats) -> PathForecast:
        """The forecast for a robot at the beginning of its route (m, 2), metres, which may also stay where it is."""
        driven = self.of_path(route, times_s)
        stays = FORECAST.stays
        return replace(
            driven,
            places=np.concatenate([driven.places, np.tile(route[0], (1, len(times_s), 1))]),
            chances=np.append((1.0 - stays) * driven.chances, stays),
            rested_s=np.vstack([driven.rested_s, times_s]),
            stands=self._chance_of_standing(track),
        )

    def _of_walk_to(self, goal: Point, track: ParticleTrack, times_s: Floats) -> PathForecast:
        """From each likely position, the person takes the shortest path to the goal, or stays."""
        places, _, shares = _gather(track)
        starts = [self._geodesics.nearest(place) for place in places]
        end = np.array([self._measure_m(self._geodesics.nearest(goal)).argmin()])
        paths = [self._walk(start, end, times_s)[0] for start in starts]
        paths += [np.tile(start, (len(times_s), 1)) for start in starts]
        ends_s = np.concatenate([*(self._measure_m(start)[end] / self._speed_m_s for start in starts), 0.0 * shares])
        chances = np.concatenate([(1.0 - FORECAST.stays) * shares, FORECAST.stays * shares])
        rested_s = np.maximum(times_s - ends_s[:, None], 0.0)
        stands = self._chance_of_standing(track)
        return PathForecast(np.array(paths), chances, rested_s, purpose=1.0, stands=stands, space=self._space)

    def _chance_of_standing(self, track: ParticleTrack) -> float:
        """The probability that the person stands, from the mean velocity of the particles."""
        pace = math.hypot(*track.velocities.mean(axis=0)) / self._speed_m_s
        return max(1.0 - pace / FORECAST.walking, 0.0)

    def _measure_m(self, start: Floats) -> Floats:
        """The lengths (n,) of the shortest paths from ``start`` to all goals; ``NO_WAY_M`` if there is no path."""
        return np.minimum(self._goals.lengths_again(start), NO_WAY_M)

    @cached_property
    def _between_m(self) -> Floats:
        between_m = self._goals.between
        return between_m if self._geodesics.environment.building is None else np.minimum(between_m, NO_WAY_M)

    def _weigh(self, start: Floats, velocity: Floats, away_m: Floats, errands: float) -> Floats:
        """The probability (n,) of each goal, by the module's equations. ``errands`` is the share of short walks."""
        speed_m_s = float(np.hypot(*velocity))
        near, far = (np.exp((away_m.min() - away_m) / trip_m) for trip_m in (FORECAST.errand_m, FORECAST.trip_m))
        chances: Floats = errands * near / near.sum() + (1.0 - errands) * far / far.sum()
        if speed_m_s == 0.0:
            return chances

        behind = self._geodesics.nearest(start - PROBE_M * velocity / speed_m_s)
        nearer = np.clip((self._measure_m(behind) - away_m) / PROBE_M, -1.0, 1.0)
        ahead = chances * np.exp(FORECAST.insistence * speed_m_s / self._speed_m_s * nearer)
        return np.asarray(FORECAST.turns * chances + (1.0 - FORECAST.turns) * ahead / ahead.sum())

    def _choose(self, chances: Floats, away_m: Floats) -> tuple[Ints, Floats]:
        """The rows of a few goals that are likely and far from each other, and their probabilities.

        Each chosen goal collects the probability of all goals that are nearest to it. These sums are raised to the
        power ``FORECAST.caution``, and normalised.
        """
        between = self._between_m
        matters = chances / (away_m + FORECAST.errand_m)
        chosen = [int(chances.argmax())]
        gaps_m = between[chosen[0]]
        for _ in range(min(FORECAST.ways, len(chances)) - 1):
            chosen.append(int((matters * gaps_m**2).argmax()))
            gaps_m = np.minimum(gaps_m, between[chosen[-1]])
        shares = np.bincount(between[chosen].argmin(axis=0), chances, len(chosen)) ** FORECAST.caution
        return np.array(chosen), shares / shares.sum()

    def _walk(self, start: Floats, goals: Ints, times_s: Floats) -> Floats:
        """The positions (g, t, 2) of a person who walks from ``start`` to each of g goals at top speed."""
        geodesics = self._geodesics
        walked_m = (times_s * self._speed_m_s)[None].repeat(len(goals), axis=0)
        return drive(start, self._goals.places[goals], walked_m, geodesics.environment.triangles, geodesics.paths)


def _gather(course: ParticleTrack) -> tuple[Floats, Floats, Floats]:
    """Cluster the particles, and return each cluster's central position (s, 2), velocity (s, 2) and share (s,).

    The cluster with the greatest spread along one axis of position or velocity is split at its mean, again and again.
    """
    states = np.concatenate([course.places, REST_S * course.velocities], axis=1)
    groups = [states]
    spreads = [states.var(axis=0) * len(states)]
    while len(groups) < START_PARTICLES:
        widest, axis = divmod(int(np.argmax(spreads)), 4)
        low = groups[widest][:, axis] < groups[widest][:, axis].mean()
        if low.all() or not low.any():
            break
        halves = [groups[widest][low], groups[widest][~low]]
        groups[widest : widest + 1] = halves
        spreads[widest : widest + 1] = [half.var(axis=0) * len(half) for half in halves]
    middles = np.array([group[np.square(group - group.mean(axis=0)).sum(axis=1).argmin()] for group in groups])
    return middles[:, :2], middles[:, 2:] / REST_S, np.array([len(group) / len(states) for group in groups])
