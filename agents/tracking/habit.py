"""What the person's track tells about their next goals: whether they look around, or head for a far goal.

A person who goes to far rooms gets, within some seconds, about as far as their pace allows. A person who searches a few
rooms stops and turns, and will hardly cross the building next. Robots go far ahead of the first kind of person, and
watch the doors near the second.
"""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Final

import numpy as np

from agents.tracking.constants import FORECAST
from agents.tracking.track import Footprint, ParticleTrack
from planning.paths.geodesic import GeodesicMap

EVERY_S: Final = 2.0
"""Least time between two footprints."""

STRETCH: Final = 10
"""Progress is judged over this many steps from one footprint to the next. Twice as many are kept, so that a person does
not seem to stroll when they turn round at a far goal."""

RESTS_M: Final = 1.0
"""A person who stays this near to their last two footprints rests. The length of a rest tells nothing about their next
goal."""


def leave_footprint(before: ParticleTrack | None, course: ParticleTrack) -> ParticleTrack:
    """The estimate with the earlier footprints, and one more if that is due. O(n) for n particles."""
    track = () if before is None else before.footprints
    x, y = course.places[np.square(course.places - course.places.mean(axis=0)).sum(axis=1).argmin()].tolist()
    stop = None if before is None else before.stop
    if stop is None or math.dist((x, y), stop.place) >= RESTS_M:
        stop = Footprint(course.time_s, (x, y))
    course = replace(course, stop=stop)
    if track and course.time_s < track[-1].time_s + EVERY_S:
        return replace(course, footprints=track)
    if len(track) > 1 and all(math.dist((x, y), one.place) < RESTS_M for one in track[-2:]):
        rested_s = course.time_s - track[-1].time_s
        return replace(course, footprints=tuple(Footprint(one.time_s + rested_s, one.place) for one in track))
    return replace(course, footprints=(*track[-2 * STRETCH :], Footprint(course.time_s, (x, y))))


def share_of_errands(course: ParticleTrack, geodesics: GeodesicMap, speed_m_s: float) -> float:
    """The share of the person's next walks that are short, from 0 to 1.

    Args:
        course: the estimate, with its footprints.
        geodesics: the person's shortest paths.
        speed_m_s: the person's greatest speed.

    Complexity: fewer than 3 :data:`STRETCH` shortest paths.
    """
    if len(course.footprints) <= STRETCH:
        return FORECAST.errands
    places = [geodesics.nearest(one.place) for one in course.footprints]
    times_s = [one.time_s for one in course.footprints]
    briefly, at_length = (
        sorted(
            geodesics.length(places[end - steps], places[end]) / (times_s[end] - times_s[end - steps])
            for end in range(steps, len(places))
        )
        for steps in (2, STRETCH)
    )
    # Use the person's own pace: the greatest speed is only a bound. A jump of the estimate makes the two fastest.
    pace_m_s = min(briefly[-3], speed_m_s)
    headways_m_s = pace_m_s * np.array(FORECAST.headways)
    return float(np.interp(at_length[-1], headways_m_s, (FORECAST.strolls, FORECAST.errands)))
