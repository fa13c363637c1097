"""Whether a slow step takes a robot away from a person who stands nearby.

The feasible set cannot tell: it allows for a person who has run since the last range, so it reaches all round a robot
that is close. A person who stands is where the last second's ranges fit best. That is an estimate, and no bound.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final, Protocol, runtime_checkable

import numpy as np
import shapely

from agents.driving.agent_source import AgentSource
from planning.arrays import Floats
from protocol.messages import Point

AROUND_M: Final = 2.5
"""The person is looked for so far from the robot in each direction …"""

PITCH_M: Final = 0.08
"""… at positions that are so far apart."""

OUTLIER: Final = 1.5
"""A range that is off by more than so many bounds counts as off by that many."""

AS_GOOD: Final = 1.0
"""A position fits about as well as the best if its sum of squared errors, in bounds, is greater by no more."""

SPARE_M: Final = 0.1
"""Room that a step leaves between the robot's body and that of a person in front of it."""

CLOSE_M: Final = 1.0
"""A robot that is nearer to the person's centre is in the way. It may try a direction that its ranges leave open."""

TOWARDS: Final = (0.2, -0.1)
"""Greatest mean cosine between a step and the directions to the person: for a robot that is close, and for others."""

WALKS_M_S: Final = 0.4
"""A person whose distance from some peer changes faster does not stand. Noise makes about a fifth of this."""

WATCHED_S: Final = 0.45
"""Ranges over a shorter time do not show that a person stands."""

_STEPS_M: Final = np.arange(-AROUND_M, AROUND_M, PITCH_M) + 0.5 * PITCH_M
_GRID: Final = np.stack(np.meshgrid(_STEPS_M, _STEPS_M), axis=-1).reshape(-1, 2)


class _Range(Protocol):
    @property
    def peer(self) -> str: ...
    @property
    def time_s(self) -> float: ...
    @property
    def anchor(self) -> Point: ...
    @property
    def range_m(self) -> float: ...
    @property
    def bound_m(self) -> float: ...


class _Ranges(Protocol):
    @property
    def ranges(self) -> Sequence[_Range]: ...


@runtime_checkable
class RangeSource(Protocol):
    """An :class:`~agents.driving.agent_source.AgentSource` that also has the ranges behind its region."""

    def latest(self, now_s: float) -> _Ranges:
        """The team's ranges of the last moments."""


def find_standing_places(agent: AgentSource, position: Point, now_s: float) -> Floats:
    """Where a person who stands near a robot at a position probably is: (n, 2) float, metres, map frame.

    Without ranges, these are the corners of the region in which the person was last known to be. There are none if the
    person was never found, or is close and not seen to stand: such a person may be going round the robot, into its way.
    """
    known = agent.where(now_s)
    if known is None:
        return np.empty((0, 2))
    region = known[0].shape
    if isinstance(agent, RangeSource) and agent.sees(now_s):
        places = _GRID + position
        places = places[shapely.contains_xy(region, *places.T)]
        if len(places):
            latest = agent.latest(now_s)
            places = _fit_best(places, latest)
            is_close = np.hypot(*(places - position).T).min() < CLOSE_M
            return places[:0] if is_close and not _stands(places.mean(axis=0), latest) else places
    return np.asarray(shapely.get_coordinates(region))


def backs_off(start: Point, end: Point, places: Floats, touch_m: float) -> bool:
    """Whether a straight step leads away from a person on the whole, and touches the person at none of some places.

    Args:
        start: where the step begins, metres, map frame.
        end: where the robot stands at the latest; another position.
        places: (n, 2) float: where the person may stand. Without any, the answer is no.
        touch_m: distance between the centres of the two bodies in touch.
    """
    if not len(places):
        return False
    step, offsets = np.subtract(end, start), places - start
    length_m, gaps_m = float(np.hypot(*step)), np.maximum(np.hypot(*offsets.T), 1e-9)
    ahead_m = offsets @ step / length_m
    nearest = np.minimum(ahead_m, length_m)[:, None] * step / length_m
    touches = (ahead_m > 0.0) & (np.hypot(*(offsets - nearest).T) < touch_m + SPARE_M)
    return not touches.any() and bool((ahead_m / gaps_m).mean() < TOWARDS[0 if gaps_m.min() < CLOSE_M else 1])


def _stands(place: Floats, latest: _Ranges) -> bool:
    """Whether some peer has ranged for long enough, and the ranges of none drift against its distance from a place."""
    speeds_m_s = []
    for peer in {one.peer for one in latest.ranges}:
        own = [one for one in latest.ranges if one.peer == peer]
        times_s = np.array([one.time_s for one in own])
        off_m = np.array([one.range_m - math.dist(place, one.anchor) for one in own])
        if np.ptp(times_s) >= WATCHED_S:
            times_s -= times_s.mean()
            speeds_m_s.append(float(abs(times_s @ off_m) / (times_s @ times_s)))
    return max(speeds_m_s, default=math.inf) <= WALKS_M_S


def _fit_best(places: Floats, latest: _Ranges) -> Floats:
    misfits = np.zeros(len(places))
    for one in latest.ranges:
        off_m = np.abs(np.hypot(*(places - one.anchor).T) - one.range_m)
        misfits += np.minimum(off_m / max(one.bound_m, PITCH_M), OUTLIER) ** 2
    return np.asarray(places[misfits <= misfits.min() + AS_GOOD])
