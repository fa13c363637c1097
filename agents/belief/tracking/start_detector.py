"""Tells whether ranges have shown a person away from their start, before any of their steps have arrived.

Once the feasible set has excluded the start, the person has surely left. But the set of a worn tag is wide, and seldom
excludes the start. So the person also counts as away while the particle filter on the ranges finds the start unlikely.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely

from agents.belief.locating.target_set import TargetSet
from agents.belief.tracking.track import ParticleTrack
from planning.arrays import Floats
from protocol.messages import Point

NEAR_M: Final = 2.0
"""A position within this distance of the start counts as the start."""

UNLIKELY_SHARE: Final = 0.01
"""The start is unlikely if less than this share of a track's particles is near it."""


class StartWatch:
    """Follows the ranges of one person. Positions are metres in the map frame, times are mission time."""

    def __init__(self, start: Point) -> None:
        self._start = start
        self._excluded_s = math.inf
        """When a feasible set has first excluded the start."""
        self._unlikely_s = math.inf
        """Since when the track has found the start unlikely."""
        self._places: Floats = np.array([start])
        """(n, 2): equally likely positions by the latest ranges."""

    def note(self, region: TargetSet, track: ParticleTrack | None) -> None:
        """Take the latest feasible set, and the filter's track. ``track`` is None if no filter runs."""
        start = shapely.Point(self._start)
        if region.rings and not any(shapely.Polygon(ring).dwithin(start, NEAR_M) for ring in region.rings):
            self._excluded_s = min(self._excluded_s, region.time_s)

        self._places = np.array(region.samples) if track is None else track.places
        if track is None or np.mean(np.hypot(*(track.places - self._start).T) < NEAR_M) >= UNLIKELY_SHARE:
            self._unlikely_s = math.inf
        else:
            self._unlikely_s = min(self._unlikely_s, track.time_s)

    def elsewhere(self, time_s: float) -> Floats | None:
        """The latest likely positions (n, 2) of a person who had left their start by a time; else None."""
        return self._places if min(self._excluded_s, self._unlikely_s) < time_s else None
