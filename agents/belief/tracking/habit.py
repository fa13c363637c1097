"""Judges from a person's track whether they stroll through nearby rooms, or head for a far goal.

A person who goes to far rooms gets, within some seconds, about as far as their walking speed allows. A person who
searches a few rooms stops and turns, and will hardly cross the building next. Robots go far ahead of the first kind of
person, and watch the doors near the second.

A *footprint* is a past position of the track, with its time. An *errand* is a short walk.
"""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Final

import numpy as np

from agents.belief.tracking.constants import FORECAST
from agents.belief.tracking.track import Footprint, ParticleTrack
from planning.paths.geodesic import GeodesicMap
from planning.samples.clouds import cluster

FOOTPRINT_PERIOD_S: Final = 2.0
"""Least time between two footprints."""

PROGRESS_INTERVALS: Final = 10
"""Number of intervals between footprints over which progress is measured. Twice as many intervals are kept, so that a
person does not seem to stroll when they turn round at a far goal."""

RESTS_M: Final = 1.0
"""A person rests while they stay within this distance of their last two footprints. The time of a rest is left out,
because it tells nothing about the next goal."""


def leave_footprint(before: ParticleTrack | None, course: ParticleTrack) -> ParticleTrack:
    """The new track ``course`` with the footprints of ``before``, and one more if that is due. O(n) for n particles."""
    footprints = () if before is None else before.footprints
    middles, _ = cluster(course.places, 1)
    x, y = course.places[middles[0]].tolist()
    here = Footprint(course.time_s, (x, y))

    stop = None if before is None else before.stop
    if stop is None or math.dist(here.place, stop.place) >= RESTS_M:
        stop = here
    return replace(course, stop=stop, footprints=_extend(footprints, here))


def _extend(footprints: tuple[Footprint, ...], here: Footprint) -> tuple[Footprint, ...]:
    """The footprints with a new one, if that is due and the person does not rest."""
    if footprints and here.time_s < footprints[-1].time_s + FOOTPRINT_PERIOD_S:
        return footprints

    is_resting = len(footprints) > 1 and all(math.dist(here.place, last.place) < RESTS_M for last in footprints[-2:])
    if is_resting:  # shift all times, so that the rest does not count as slow progress
        rested_s = here.time_s - footprints[-1].time_s
        return tuple(Footprint(time_s + rested_s, place) for time_s, place in footprints)
    return (*footprints[-2 * PROGRESS_INTERVALS :], here)


def share_of_errands(course: ParticleTrack, geodesics: GeodesicMap, speed_m_s: float) -> float:
    """The share of the person's next walks that are short, from 0 to 1.

    The speed of progress is the length of the shortest path between two footprints, divided by the time between them.
    The best such speed over :data:`PROGRESS_INTERVALS` is compared with the person's walking speed. As the ratio of
    these speeds rises from the first to the second value of ``FORECAST.headways``, the share falls linearly from
    ``FORECAST.strolls`` to ``FORECAST.errands``.

    Args:
        course: the track, with its footprints.
        geodesics: the person's shortest paths.
        speed_m_s: the person's top speed.

    Complexity: fewer than 3 :data:`PROGRESS_INTERVALS` shortest paths.
    """
    if len(course.footprints) <= PROGRESS_INTERVALS:
        return FORECAST.errands

    places = [geodesics.nearest(one.place) for one in course.footprints]
    times_s = [one.time_s for one in course.footprints]
    short_speeds_m_s, long_speeds_m_s = (
        sorted(
            geodesics.length(places[end - steps], places[end]) / (times_s[end] - times_s[end - steps])
            for end in range(steps, len(places))
        )
        for steps in (2, PROGRESS_INTERVALS)
    )

    # The top speed is only a bound, so measure the walking speed. Skip the two highest values: one jump of the track
    # can cause both.
    pace_m_s = min(short_speeds_m_s[-3], speed_m_s)
    headways_m_s = pace_m_s * np.array(FORECAST.headways)
    return float(np.interp(long_speeds_m_s[-1], headways_m_s, (FORECAST.strolls, FORECAST.errands)))
