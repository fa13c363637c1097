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
from planning.samples.clouds import cluster
from planning.samples.goals import choose_goals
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
        likely = shares[:, None] * self._weigh(starts, wishes, away_m, errands)
        goals, chances = self._choose(likely.sum(axis=0), shares @ away_m)

        # Draw the start of the path to each goal. The draws are evenly spread instead of random, so that the forecast
        # changes little from one plan to the next.
        draws = (np.arange(len(goals)) * 0.618 + 0.5) % 1.0
        running = likely[:, goals].cumsum(axis=0)
        owners = (running < draws * running[-1]).sum(axis=0)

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
        goals, chances = self._choose(_weigh_by_length(away_m, FORECAST.errands), away_m)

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
        if self._geodesics.environment.building is None:
            return self._goals.between
        between_m = np.minimum(self._goals.between, NO_WAY_M)
        between_m.flags.writeable = False  # like the table itself, so that the same compiled kernel serves both
        return between_m

    def _weigh(self, starts: Floats, velocities: Floats, away_m: Floats, errands: float) -> Floats:
        """The probability (s, n) of each goal for each of s starts, by the module's equations.

        Args:
            starts: (s, 2), metres.
            velocities: (s, 2), m/s.
            away_m: (s, n): the lengths from the starts to the goals.
            errands: the share of short walks.
        """
        speeds_m_s = np.hypot(*velocities.T)
        behind_m = away_m.copy()
        for row in speeds_m_s.nonzero()[0].tolist():
            behind = starts[row] - PROBE_M * velocities[row] / speeds_m_s[row]
            behind_m[row] = self._measure_m(self._geodesics.nearest(behind))
        nearer = ((behind_m - away_m) / PROBE_M).clip(-1.0, 1.0)

        prior = _weigh_by_length(away_m, errands)
        ahead = prior * np.exp(FORECAST.insistence / self._speed_m_s * speeds_m_s[:, None] * nearer)
        return FORECAST.turns * prior + _scaled_to(1.0 - FORECAST.turns, ahead)

    def _choose(self, chances: Floats, away_m: Floats) -> tuple[Ints, Floats]:
        """The rows of a few goals that are likely and far from each other, and their probabilities.

        Each chosen goal collects the probability of all goals that are nearest to it. These sums are raised to the
        power ``FORECAST.caution``, and normalised.
        """
        matters = chances / (away_m + FORECAST.errand_m)
        number = min(FORECAST.ways, len(chances))
        chosen, shares = choose_goals(int(chances.argmax()), number, chances, matters, self._between_m)
        return chosen, _scaled_to(1.0, shares**FORECAST.caution)

    def _walk(self, start: Floats, goals: Ints, times_s: Floats) -> Floats:
        """The positions (g, t, 2) of a person who walks from ``start`` to each of g goals at top speed."""
        geodesics = self._geodesics
        walked_m = (times_s * self._speed_m_s)[None].repeat(len(goals), axis=0)
        return drive(start, self._goals.places[goals], walked_m, geodesics.environment.triangles, geodesics.paths)


def _weigh_by_length(away_m: Floats, errands: float) -> Floats:
    """The prior (..., n) of the module's equations, for goals at the lengths ``away_m`` (..., n)."""
    shorter_m = away_m.min(axis=-1, keepdims=True) - away_m
    near = np.exp(shorter_m / FORECAST.errand_m)
    far = np.exp(shorter_m / FORECAST.trip_m)
    return _scaled_to(errands, near) + _scaled_to(1.0 - errands, far)


def _scaled_to(total: float, weights: Floats) -> Floats:
    """Weights (..., n), scaled so that each row adds up to ``total``."""
    return np.asarray(weights * (total / weights.sum(axis=-1, keepdims=True)))


def _gather(course: ParticleTrack) -> tuple[Floats, Floats, Floats]:
    """Cluster the particles, and return each cluster's central position (s, 2), velocity (s, 2) and share (s,)."""
    rows, shares = cluster(np.concatenate([course.places, REST_S * course.velocities], axis=1), START_PARTICLES)
    return course.places[rows], course.velocities[rows], shares
