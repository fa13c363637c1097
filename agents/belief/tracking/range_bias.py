"""The likelihood of a range to a worn tag, for particles that each remember the bias of every radio.

The bias of a link depends on the positions of its ends. While both ends stand, the bias repeats, and a further range
tells nothing new. After a walk, the bias is drawn afresh from the errors that such links have: in sight, behind the
wearer's body, or through a wall. So the error e of a range (``errors_m``) has the likelihood::

    k N(e − b) √(f(e) / f(b))  +  (1 − k) f(e)

- f is the density of those errors (``density``).
- b is the particle's last error for this radio (``before.errors_m``).
- N is the normal density with the standard deviation ``REPEATS_M`` (``repeated``).
- k = MOST_LASTING · exp(−moved_m / LASTS_M) is the probability that the bias has lasted (``lasts``).

The square root makes f the stationary density of a bias that changes in many small steps.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.belief.locating.latest_ranges import ReadRange
from agents.belief.tracking.track import RadioBias
from agents.core.briefing import Tag
from planning.arrays import Bools, Floats
from planning.segments import measure_from

SCATTER_M: Final = 0.15
"""Standard deviation of the errors in sight. Real ranges scatter by only 0.1 m, but the particles are too few for such
a narrow likelihood."""

REPEATS_M: Final = 0.12
"""Standard deviation of the change between two range errors while the bias lasts. Like ``SCATTER_M``, it is wider than
the radios' true scatter."""

LASTS_M: Final = 0.8
"""The probability that a bias lasts falls to 1/e when the radio and the tag have moved this distance in total."""

MOST_LASTING: Final = 0.9
"""Probability that a bias lasts from one range to the next while both ends stand."""

WALL_DELAY = (0.68, 0.95)
"""The log-normal length that a wall adds to a range: its median in metres, and the standard deviation of its
logarithm."""

BODY_DELAY = (0.33, 0.65)
"""The log-normal length that the wearer's body adds to a range: its median in metres, and the standard deviation of its
logarithm."""

MISTAKEN_SHARE: Final = 0.03
"""Probability that the map is wrong about the line of sight between a radio and a particle."""

OUTLIER_DENSITY: Final = 0.003
"""Density, 1/m, of an error that nothing explains. This density halves at an error of one metre, so that a particle
with a greater error is less likely."""

HALF_ANSWERED_M: Final = 12.0
"""Distance in sight at which a worn tag answers with probability one half. Through a wall, the distance is halved."""

_ERRORS_M: Final[Floats] = np.linspace(-2.0, 10.0, 601)
"""The errors at which the densities are tabulated."""


def _density(*delays: tuple[float, float]) -> Floats:
    """The density at :data:`_ERRORS_M` of the scatter plus some log-normal delays, 1/m."""
    density = np.exp(-0.5 * (_ERRORS_M / SCATTER_M) ** 2) / (SCATTER_M * math.sqrt(math.tau))
    late_m = _ERRORS_M - _ERRORS_M[0] + 1e-9
    for median_m, spread in delays:
        delay = np.exp(-0.5 * (np.log(late_m / median_m) / spread) ** 2) / late_m
        density = np.convolve(density, delay / delay.sum())[: len(_ERRORS_M)]
    return np.asarray(density)


_CLEAR = _density()
"""Density of the error with a clear line of sight."""

_SHADOWED = _density(BODY_DELAY)
"""Density of the error behind the wearer's body."""

_HIDDEN = _density(WALL_DELAY)
"""Density of the error through a wall."""


def chance_of_answer(distances_m: Floats, in_sight: Bools) -> Floats:
    """The probability that a worn tag answers over each distance, with or without a line of sight."""
    return np.asarray(1.0 / (1.0 + (distances_m / np.where(in_sight, HALF_ANSWERED_M, 0.5 * HALF_ANSWERED_M)) ** 4))


def fit_range(
    tag: Tag, one: ReadRange, places: Floats, velocities: Floats, in_sight: Bools, before: RadioBias | None
) -> tuple[Floats, RadioBias]:
    """The log-likelihood (n,) of a range for n particles, and what they remember of its radio afterwards.

    Args:
        tag: where the person wears the tag.
        one: the range.
        places: (n, 2), metres, map frame: the particles at the time of the range.
        velocities: (n, 2), m/s. A person faces the direction in which they walk.
        in_sight: (n,): whether the radio sees each particle.
        before: what the particles remember of the radio's previous range; None: nothing.
    """
    distances_m = measure_from(*one.anchor, places)
    speeds_m_s = measure_from(0.0, 0.0, velocities)
    errors_m = one.range_m - distances_m

    seen = np.interp(errors_m, _ERRORS_M, _CLEAR)
    hidden = np.interp(errors_m, _ERRORS_M, _HIDDEN)
    if tag == "body":
        # The body hides the tag more often if the person walks away from the radio. ``away`` is 1 if straight away.
        away = ((places - one.anchor) * velocities).sum(axis=1) / np.maximum(distances_m * speeds_m_s, 1e-9)
        seen += np.clip(0.4 + away, 0.1, 0.9) * (np.interp(errors_m, _ERRORS_M, _SHADOWED) - seen)
    sight_chances = np.where(in_sight, 1.0 - MISTAKEN_SHARE, MISTAKEN_SHARE)
    density = hidden + sight_chances * (seen - hidden) + OUTLIER_DENSITY / (1.0 + errors_m**2)

    likelihood = density
    if before is not None:
        moved_m = math.dist(one.anchor, before.anchor) + abs(one.time_s - before.time_s) * speeds_m_s
        lasts = MOST_LASTING * np.exp(-moved_m / LASTS_M) * (before.densities > 0.0)
        repeated = np.exp(-0.5 * ((errors_m - before.errors_m) / REPEATS_M) ** 2) / (REPEATS_M * math.sqrt(math.tau))
        likelihood = lasts * repeated * np.sqrt(density / np.maximum(before.densities, 1e-12)) + (1.0 - lasts) * density
    return np.log(likelihood), RadioBias(one.time_s, one.anchor, errors_m, density)
