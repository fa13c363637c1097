"""Locates each peer from all records except signal strengths. Positions are metres in the map frame.

Times are mission time.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Final, NamedTuple

import numpy as np
import shapely

from agents.belief.locating.target_set import fill_rings
from agents.mission import Mission, brief
from launcher.review.survey.stepped_walk import SAMPLES, follow_steps
from launcher.review.trace.mission_trace import MissionTrace, Trail
from planning.arrays import Bools, Floats, Ints
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from protocol.messages import Point

FRESH_S: Final = 0.6
"""A position counts for this long before and after its time."""

REPORTED_M: Final = 0.4
"""The standard deviation of a reported position along each axis, at the time of a signal."""

TRIED: Final = 2000
"""Number of candidate points that are sampled around a feasible set, to find positions inside the set."""


class Whereabouts(NamedTuple):
    """Equally likely positions of one peer at t times."""

    times_s: Floats
    """(t,), ascending."""
    positions: Floats
    """(t, :data:`~launcher.review.survey.stepped_walk.SAMPLES`, 2)."""

    @classmethod
    def exactly(cls, times_s: Floats, positions: Floats) -> Whereabouts:
        """Return the whereabouts of a peer whose positions (t, 2) are known."""
        return cls(times_s, np.broadcast_to(positions.reshape(-1, 1, 2), (len(times_s), SAMPLES, 2)))

    @classmethod
    def of(cls, likely: Iterable[tuple[float, Floats]]) -> Whereabouts:
        """Return the whereabouts from pairs of a time and the likely positions at that time."""
        kept = list(likely)
        return cls(np.array([time_s for time_s, _ in kept]), np.reshape([one for _, one in kept], (-1, SAMPLES, 2)))

    def find_rows(self, times_s: Floats) -> tuple[Ints, Bools]:
        """Return the nearest row for each of some times (n,), and whether that row is near enough."""
        if not len(self.times_s):
            return np.zeros(len(times_s), np.int64), np.zeros(len(times_s), np.bool_)
        rows = np.searchsorted(0.5 * (self.times_s[1:] + self.times_s[:-1]), times_s)
        return rows, np.abs(self.times_s[rows] - times_s) <= FRESH_S

    def find_position(self, time_s: float) -> Point | None:
        """Return the first of the equally likely positions at a time; None if there is none."""
        row = int(np.searchsorted(self.times_s, time_s - FRESH_S))
        near_s = self.times_s[row : np.searchsorted(self.times_s, time_s + FRESH_S)]
        if not len(near_s):
            return None
        x, y = self.positions[row + np.abs(near_s - time_s).argmin(), 0].tolist()
        return x, y


def locate_peers(mission: Mission, floor: Environment, trace: MissionTrace) -> dict[str, Whereabouts]:
    """Return the whereabouts of each peer. The true track of a simulated person is never read."""
    found = {name: _locate_person(name, mission, floor, trace) for name in trace.persons}
    always_s = np.arange(0.0, trace.duration_s + FRESH_S, FRESH_S)
    for name, position in {mission.base_station.name: mission.base_station.start, **mission.routers}.items():
        found[name] = Whereabouts.exactly(always_s, np.tile(position, (len(always_s), 1)))
    for trail in (*trace.trails, *trace.routers):
        if (carrier := mission.carriers.get(trail.peer, "")) in trace.persons:
            found[trail.peer] = _locate_put_down(trail, found[carrier])
        elif trail.peer not in found:
            found[trail.peer] = Whereabouts.exactly(trail.times_s, trail.positions)
    return found


def _locate_person(name: str, mission: Mission, floor: Environment, trace: MissionTrace) -> Whereabouts:
    person = brief(mission).team.persons[name]
    rng = np.random.default_rng(0)
    if person.announces:
        told = {
            time_s - one.age_s: one.center
            for time_s, one in trace.told_estimates
            if one.agent == name and one.center is not None and one.age_s is not None
        }
        errors_m = rng.normal(0.0, math.hypot(REPORTED_M, 0.5 * person.pose_error_m), (SAMPLES, 2))
        return Whereabouts.of((time_s, pulled_inside(floor, errors_m + told[time_s])) for time_s in sorted(told))
    regions = _find_regions(name, trace)
    if steps := [(time_s, one.steps) for time_s, peer, one in trace.stepped if peer == name]:
        return Whereabouts.of(follow_steps(person, floor, steps, regions))
    drawn = ((float(second), _draw_within(region, rng)) for second, region in sorted(regions.items()))
    return Whereabouts.of((time_s, one) for time_s, one in drawn if len(one) == SAMPLES)


def _find_regions(name: str, trace: MissionTrace) -> dict[int, shapely.Geometry]:
    """Return the smallest feasible set of any peer near each whole second. These sets rest on ranges alone."""
    smallest: dict[int, tuple[float, tuple[tuple[Point, ...], ...]]] = {}
    for time_s, _, one in trace.estimates:
        second = round(time_s)
        if one.agent == name and one.rings and abs(time_s - second) <= 0.5 * FRESH_S:
            smallest[second] = min(smallest.get(second, (np.inf, one.rings)), (one.area_m2, one.rings))
    regions = {second: fill_rings(rings) for second, (_, rings) in smallest.items()}
    return {second: region for second, region in regions.items() if not region.is_empty}


def _draw_within(region: shapely.Geometry, rng: np.random.Generator) -> Floats:
    """Draw up to ``SAMPLES`` positions uniformly from a region. A widely scattered region gives fewer."""
    low, high = np.reshape(shapely.bounds(region), (2, 2))
    points = rng.uniform(low, high, (TRIED, 2))
    return np.asarray(points[shapely.contains_xy(region, *points.T)][:SAMPLES])


def _locate_put_down(router: Trail, carrier: Whereabouts) -> Whereabouts:
    """Locate a router at the position that its carrier had when the router began to record.

    The router's own estimate of its position may rest on signals.
    """
    is_first = np.diff(router.times_s, prepend=-np.inf) > 2.0 * FRESH_S
    rows, is_known = carrier.find_rows(router.times_s[is_first][np.cumsum(is_first) - 1])
    return Whereabouts(router.times_s[is_known], carrier.positions[rows[is_known]])
