"""Uses a person's track to find the blind corners at which the person may appear.

A robot chooses its speed by the answer. No safety guarantee rests on it.
"""

from __future__ import annotations

from typing import Final, NamedTuple

import numpy as np

from agents.belief.tracking.track import ParticleTrack
from planning.arrays import Bools, Floats
from planning.building_limits import STAIRS_M_S
from planning.unfolding import Unfolding

EXPECTED_M = 6.0
"""A person within this distance of a corner may come round it at any moment, unless they are walking away."""

LEAVES_M_S = 0.3
"""Speed away from a corner above which a person counts as walking away from it."""

EXPECTED_SHARE: Final = 0.25
"""The person is expected at a corner if at least this share of the particles may come round it."""

TRACK_S: Final = 1.0
"""Greatest age of a track that can tell where to expect the person."""

PARTICLE_STEP: Final = 8
"""Only one in this number of particles is checked."""


class TrackSample(NamedTuple):
    """Some equally likely particles of a track."""

    places: Floats
    """(n, 2): metres, map frame."""
    velocities: Floats
    """(n, 2): m/s."""
    is_unfolded: bool
    """Whether the positions on other levels were moved into the robot's level."""


def is_expected_at(corners: Floats, places: Floats, velocities: Floats) -> Bools:
    """At which corners (c, 2) to expect a hidden person, given equally likely positions and velocities (n, 2).

    So a robot slows down at the door of a room that the person has entered, but hurries after a person who walks on.
    """
    arms = places - corners[:, None]
    lengths_m = np.hypot(arms[..., 0], arms[..., 1])
    lingers = (lengths_m < EXPECTED_M) & ((arms * velocities).sum(axis=2) <= LEAVES_M_S * lengths_m)
    return np.asarray(lingers.sum(axis=1) >= EXPECTED_SHARE * len(places))


def sample_track(
    track: ParticleTrack | None, stairs: Unfolding | None, speed_m_s: float, now_s: float
) -> TrackSample | None:
    """The particles by which a robot may choose its speed; None if there is no usable track.

    Args:
        track: the latest track, if there is any. A track that rests on steps is ignored, because steps may be false.
        stairs: the building around the robot; None if no stairs are near.
        speed_m_s: the person's top speed.
        now_s: the mission time.
    """
    if track is None or track.is_stepped or len(track.places) == 1 or now_s > track.time_s + TRACK_S:
        return None

    places = track.places[::PARTICLE_STEP]
    if stairs is not None:
        places = stairs.soon_met(places, EXPECTED_M, min(STAIRS_M_S / speed_m_s, 1.0))
    return TrackSample(places, track.velocities[::PARTICLE_STEP], stairs is not None)
