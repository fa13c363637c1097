"""How likely a range to a worn tag is for each particle, which remembers the bias of each radio.

The bias of a link belongs to the place. While both ends stand it repeats, and tells nothing new. After a walk it is
drawn afresh from the errors that such links have: in sight, behind the wearer's body, or through a wall. So with f the
density of those errors, b the particle's last bias, and k the chance that the bias has lasted, an error e has the
likelihood

    k N(e − b) √(f(e) / f(b))  +  (1 − k) f(e).

The root keeps f the density of a bias that changes in many small steps.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.briefing import Tag
from agents.sensing.latest_ranges import ReadRange
from agents.tracking.track import RadioBias
from planning.arrays import Bools, Floats

SCATTER_M: Final = 0.15
"""Standard deviation of errors in sight. Radios scatter by 0.1 m, but so few particles cannot follow that."""

REPEATS_M: Final = 0.12
"""Standard deviation of the change of a bias that lasts, for the same reason."""

LASTS_M: Final = 0.8
"""The chance that a bias lasts falls to 1/e when the two ends together have moved so far."""

MOST_LASTING: Final = 0.9

WALL = (0.68, 0.95)
BODY = (0.33, 0.65)
"""What a wall and the body add is log-normal: its median, metres, and the standard deviation of its logarithm."""

MISTAKEN: Final = 0.03
"""Share of the ranges that a particle takes to be in sight although they are not, or the other way round."""

UNLIKELY: Final = 0.003
"""Density, 1/m, of an error that nothing explains. It halves at one metre, so that a worse estimate is less likely."""

HALF_M: Final = 12.0
"""Over this distance in sight, answers come too seldom for half of the links. Through a wall it is half as far."""

_ERRORS_M: Final[Floats] = np.linspace(-2.0, 10.0, 601)


def _density(*delays: tuple[float, float]) -> Floats:
    """The density at :data:`_ERRORS_M` of the scatter plus some log-normal delays, 1/m."""
    density = np.exp(-0.5 * (_ERRORS_M / SCATTER_M) ** 2) / (SCATTER_M * math.sqrt(math.tau))
    late_m = _ERRORS_M - _ERRORS_M[0] + 1e-9
    for median_m, spread in delays:
        delay = np.exp(-0.5 * (np.log(late_m / median_m) / spread) ** 2) / late_m
        density = np.convolve(density, delay / delay.sum())[: len(_ERRORS_M)]
    return np.asarray(density)


_CLEAR = _density()
_SHADOWED = _density(BODY)
_HIDDEN = _density(WALL)


def chance_of_answer(distances_m: Floats, in_sight: Bools) -> Floats:
    """The chance that a worn tag answers over each of some distances, metres, with or without a line of sight."""
    return np.asarray(1.0 / (1.0 + (distances_m / np.where(in_sight, HALF_M, 0.5 * HALF_M)) ** 4))


def fit_range(
    tag: Tag, one: ReadRange, places: Floats, velocities: Floats, in_sight: Bools, before: RadioBias | None
) -> tuple[Floats, RadioBias]:
    """The log-likelihood (n,) of a range for n particles, and what they remember of its radio afterwards.

    Args:
        tag: where the person wears it.
        one: the range.
        places: (n, 2), metres, map frame: the particles at the time of the range.
        velocities: (n, 2), m/s. A person faces the way that they walk.
        in_sight: (n,): whether the radio sees each particle.
        before: what the particles remember of the radio's previous range; None: nothing.
    """
    arms = places - one.anchor
    distances_m = np.hypot(*arms.T)
    errors_m = one.range_m - distances_m
    seen = np.interp(errors_m, _ERRORS_M, _CLEAR)
    hidden = np.interp(errors_m, _ERRORS_M, _HIDDEN)
    if tag == "body":
        away = (arms * velocities).sum(axis=1) / np.maximum(distances_m * np.hypot(*velocities.T), 1e-9)
        seen += np.clip(0.4 + away, 0.1, 0.9) * (np.interp(errors_m, _ERRORS_M, _SHADOWED) - seen)
    density = hidden + np.where(in_sight, 1.0 - MISTAKEN, MISTAKEN) * (seen - hidden) + UNLIKELY / (1.0 + errors_m**2)
    likelihood = density
    if before is not None:
        moved_m = math.dist(one.anchor, before.anchor) + abs(one.time_s - before.time_s) * np.hypot(*velocities.T)
        lasts = MOST_LASTING * np.exp(-moved_m / LASTS_M) * (before.densities > 0.0)
        repeated = np.exp(-0.5 * ((errors_m - before.errors_m) / REPEATS_M) ** 2) / (REPEATS_M * math.sqrt(math.tau))
        likelihood = lasts * repeated * np.sqrt(density / np.maximum(before.densities, 1e-12)) + (1.0 - lasts) * density
    return np.log(likelihood), RadioBias(one.time_s, one.anchor, errors_m, density)
