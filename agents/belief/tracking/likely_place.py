"""Sums up a track as a likely position and a radius of uncertainty, for a person whose phone reports steps.

The particles underestimate the error. Let r be the radius around the likely position that holds 95 % of the particles.
Then::

    radius_m = √((RADIUS_FACTOR · r)² + LEAST_M²)

Both constants are calibrated on real walks (docs/design/locating.md). The radius is widened while the steps are
unknown, and for *askew* particles, which do not assume that the phone points ahead.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, field, replace
from typing import Final

import numpy as np

from agents.belief.tracking.track import ParticleTrack, find_quantile
from agents.belief.tracking.walked_path import trace_path
from planning.arrays import Floats
from planning.samples.clouds import find_medoid
from planning.space import Space
from protocol.messages import MOST_WALKED, Point

COMPARED: Final = 100
"""Approximate number of particles among which the most central one is sought."""

RADIUS_FACTOR: Final = 1.1
"""Factor by which the stated radius is wider than the cloud of particles."""

LEAST_M: Final = 1.0
"""Least stated radius. It is added in quadrature."""

ON_TIME_S: Final = 3.0
"""Age of the last steps above which the present steps count as unknown. A delay of a second or two is normal."""

DARK_SHARE: Final = 0.99
"""Share of the particles that the radius holds while the steps are unknown. The particles then favour a person who
walks on, so too few of them represent a person who has stopped."""

ASKEW_SHARE: Final = 0.03
"""Greatest total probability of the askew particles outside the radius. The position presumes that the phone points
ahead, but the radius also has to hold a person who always carries the phone in another way."""

LOST_M: Final = 10.0
"""Distance from the likely position beyond which a particle counts towards a lost track."""

LOST_SHARE: Final = 0.3
"""A track is lost if this share of its particles is farther than ``LOST_M`` from its position. A small second cloud in
another corridor makes the radius large, but the position is still useful."""

AGREED_LENGTH: Final = 0.8
"""The *heading offset* is the angle between the phone's frame and the map. The particles agree on it if the weighted
mean of their offsets, as unit vectors, has at least this length."""


@dataclass(frozen=True, kw_only=True)
class LikelyPlace:
    """Where a person with steps probably is. Metres, map frame.

    :class:`~protocol.messages.TrackReport` explains the fields that have no docstring here.
    """

    position: Point
    radius_m: float
    guesses: Floats = field(compare=False)
    """(n, 2): equally likely positions."""
    least_radius_m: float = 0.0
    """The radius that is needed for the askew particles, in case the phone does not point ahead."""
    is_lost: bool = False
    age_s: float = 0.0
    path: tuple[Point, ...] = ()
    heading_rad: float | None = None
    offset_rad: float | None = None
    stride: float = 1.0
    stepped_s: float | None = None
    started_s: float | None = None
    """The mission time at which the track began at the person's start; None if it began elsewhere."""

    def moved_to(self, position: Point, space: Space) -> LikelyPlace:
        """The estimate centred on another position, with the radius computed anew."""
        radius_m = max(state_radius_m(position, self.guesses, space, self.age_s), self.least_radius_m)
        return replace(self, position=position, radius_m=radius_m, path=(*self.path[:-1], position))


def find_likely_place(
    present: ParticleTrack, settled: ParticleTrack, space: Space, age_s: float = 0.0, stepped_s: float | None = None
) -> LikelyPlace:
    """Sum up the present and the settled track of :mod:`agents.belief.tracking.late_steps`. O(n) for n particles."""
    gait = settled.gait
    guesses = present.places[:: len(present.places) // COMPARED].copy()
    assert gait is not None

    x, y = guesses[find_medoid(guesses, takes_roots=True)].tolist()

    weights = gait.weights
    turn = complex(weights @ np.exp(1j * gait.offsets_rad))
    offset_rad = math.atan2(turn.imag, turn.real) if abs(turn) >= AGREED_LENGTH and not gait.is_regripped else None
    has_heading = offset_rad is not None and bool(gait.headings_rad)
    is_lost = bool(np.mean(np.hypot(*space.offsets((x, y), guesses).T) > LOST_M) >= LOST_SHARE)

    # While the steps are unknown, the settled track is out of date. DARK_SHARE then covers the unlikely particles.
    least_radius_m = _hold_askew_m((x, y), settled, space) if age_s <= ON_TIME_S else 0.0
    radius_m = max(state_radius_m((x, y), present.places, space, age_s), least_radius_m)
    return LikelyPlace(
        position=(x, y),
        radius_m=radius_m,
        least_radius_m=least_radius_m,
        guesses=present.places,
        path=trace_path(gait, settled.places, (x, y), MOST_WALKED, space),
        offset_rad=offset_rad,
        heading_rad=math.remainder((offset_rad or 0.0) + gait.headings_rad[-1], math.tau) if has_heading else None,
        stride=float(weights @ gait.strides),
        stepped_s=stepped_s,
        is_lost=is_lost,
        age_s=age_s,
    )


def state_radius_m(position: Point, guesses: Floats, space: Space, age_s: float = 0.0) -> float:
    """The radius around a position that holds the person 95 times in 100.

    ``guesses`` (n, 2) are equally likely positions, and ``age_s`` is the time since the last known steps.
    """
    share = DARK_SHARE if age_s > ON_TIME_S else 0.95
    off_m = np.hypot(*space.offsets(position, guesses).T)
    return math.hypot(RADIUS_FACTOR * float(find_quantile(off_m, share)), LEAST_M)


def _hold_askew_m(position: Point, settled: ParticleTrack, space: Space) -> float:
    """The radius around a position that holds most askew particles.

    The askew particles outside it have a total probability of at most ``ASKEW_SHARE``.
    """
    gait = settled.gait
    assert gait is not None
    off_m = np.hypot(*space.offsets(position, settled.places).T) * gait.is_askew
    farthest = np.argsort(-off_m)
    last = farthest[np.searchsorted(np.cumsum(gait.weights[farthest]), ASKEW_SHARE)]
    return math.hypot(RADIUS_FACTOR * float(off_m[last]), LEAST_M)
