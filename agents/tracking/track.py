"""The likely positions and velocities of a person who announces nothing, and the path that they came.

:mod:`agents.tracking.particle_filter` estimates it. It only tells the team where to go: no promise rests on it.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

from planning.arrays import Floats
from protocol.messages import Point


class Footprint(NamedTuple):
    """Where the person probably was."""

    time_s: float
    """Mission time, moved later by all long rests since then."""
    place: Point
    """Metres, map frame."""


@dataclass(frozen=True, eq=False)
class ParticleTrack:
    """Particles that are equally likely."""

    time_s: float
    places: Floats
    """(n, 2) float, metres, map frame."""
    velocities: Floats
    """(n, 2) float, m/s."""
    footprints: tuple[Footprint, ...] = ()
    """The path that the person came, oldest first (:mod:`agents.tracking.habit`)."""
    stop: Footprint | None = None
    """Where the person has stayed, and since when."""
