"""Where a person with steps probably is, and how sure that is."""

from __future__ import annotations

import math
from dataclasses import dataclass, field, replace
from typing import Final

import numpy as np

from agents.tracking.track import ParticleTrack
from agents.tracking.walked_path import trace_path
from planning.arrays import Floats
from planning.space import Space
from protocol.messages import MOST_WALKED, Point

COMPARED: Final = 100
"""So many particles are compared to find the middle one."""

WIDER: Final = 1.1
LEAST_M: Final = 1.0
"""A cloud of particles is surer than it should be. The stated radius is this multiple of the one that holds 95 in 100
of them, and the distance is added in quadrature. Both are calibrated on real walks (docs/design/locating.md)."""

ON_TIME_S: Final = 3.0
"""Steps are known up to a second or two ago while all is well. Only older ones count as unknown."""

DARK_SHARE: Final = 0.99
"""While steps are unknown, the radius holds this share of the particles. These are made to keep up with a person who
walks on, so too few of them stand for one who has stopped."""

ASKEW_SHARE: Final = 0.03
"""The particles whose phone need not point ahead have at most this chance outside the radius. The position presumes
that the phone points ahead. The radius also has to hold a person who carries it otherwise on every walk."""

LOST_M: Final = 10.0
LOST_SHARE: Final = 0.3
"""A track is lost if this share of its particles is farther from its position. A small second cloud in another corridor
makes the radius large, but leaves the position of use."""

AGREED: Final = 0.8
"""The particles agree on an offset if the mean of its unit vectors is so long."""


@dataclass(frozen=True, kw_only=True)
class LikelyPlace:
    """The fields without a meaning here are those of :class:`~protocol.messages.TrackReport`. Metres, map frame."""

    position: Point
    radius_m: float
    guesses: Floats = field(compare=False)
    """(n, 2): equally likely positions."""
    least_radius_m: float = 0.0
    """The radius that the other ways to carry the phone call for."""
    is_lost: bool = False
    age_s: float = 0.0
    path: tuple[Point, ...] = ()
    heading_rad: float | None = None
    offset_rad: float | None = None
    stride: float = 1.0
    stepped_s: float | None = None
    started_s: float | None = None
    """The mission time at which the track has taken the person to be at their start; None if it has not."""

    def moved_to(self, position: Point, space: Space) -> LikelyPlace:
        """The same around another position, with the radius that it has there."""
        radius_m = max(state_radius_m(position, self.guesses, space, self.age_s), self.least_radius_m)
        return replace(self, position=position, radius_m=radius_m, path=(*self.path[:-1], position))


def find_likely_place(
    present: ParticleTrack, settled: ParticleTrack, space: Space, age_s: float = 0.0, stepped_s: float | None = None
) -> LikelyPlace:
    """The likely place by the two tracks of :class:`~agents.tracking.late_steps.LateSteps`. O(n) for n particles."""
    gait = settled.gait
    guesses = present.places[:: len(present.places) // COMPARED]
    assert gait is not None
    # The square root keeps the middle within the heavier of two clouds.
    x, y = guesses[np.sqrt(np.linalg.norm(guesses[:, None] - guesses, axis=2)).sum(axis=1).argmin()].tolist()
    weights = gait.weights
    turn = complex(weights @ np.exp(1j * gait.offsets_rad))
    offset_rad = math.atan2(turn.imag, turn.real) if abs(turn) >= AGREED and not gait.is_regripped else None
    has_heading = offset_rad is not None and bool(gait.headings_rad)
    is_lost = bool(np.mean(np.hypot(*space.offsets((x, y), guesses).T) > LOST_M) >= LOST_SHARE)

    # Older steps leave the settled track behind, and DARK_SHARE then holds the unlikely particles.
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
    return math.hypot(WIDER * float(np.quantile(np.hypot(*space.offsets(position, guesses).T), share)), LEAST_M)


def _hold_askew_m(position: Point, settled: ParticleTrack, space: Space) -> float:
    """The radius around a position beyond which the askew particles of a track with a gait have ``ASKEW_SHARE``."""
    gait = settled.gait
    assert gait is not None
    off_m = np.hypot(*space.offsets(position, settled.places).T) * gait.is_askew
    farthest = np.argsort(-off_m)
    last = farthest[np.searchsorted(np.cumsum(gait.weights[farthest]), ASKEW_SHARE)]
    return math.hypot(WIDER * float(off_m[last]), LEAST_M)
