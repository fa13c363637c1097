"""Learns the radio map of a building from measured links.

The loss of a link is linear in the unknowns of :mod:`planning.radio.radio_map`, so this is a Bayesian linear
regression, as in radio tomography. It is iterative for two reasons. First, a link that only *works* or *fails* bounds
its loss from one side. Newton's method treats such a bound as a reading with a large error. Second, most places have no
loss while a few have a high one. So a place that seems lossy gets a wider prior in the next round (Student's t).
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np
from scipy.spatial.distance import cdist
from scipy.special import log_ndtr

from planning.arrays import Floats, Ints
from planning.environment import Environment
from planning.environment.walls_crossed import trace_links, walls_crossed
from planning.plane import all_beside
from planning.radio.coverage import PLANNED_SHARE
from planning.radio.path_loss import fading_margin_db, path_loss_db
from planning.radio.radio_map import MOST_PLACES, PLACE_M, STEPS_PER_PLACE, RadioMap
from planning.radio.radio_model import RadioModel

NOISE_DB: Final = 3.5
"""The standard deviation of a reading around the true loss of its link. It is mostly due to fading."""

SHADOW_DB = 4.0
"""Standard deviation by which furniture shadows a link."""

SHADOW_M = 4.0
"""Correlation length of the shadowing. The correlation of two links is 1/e if the distances between their ends add up
to this length. Without this correlation, many readings of nearly the same link would count as independent evidence on
walls and places."""

ASTRAY_M: Final = 0.4
"""Distance that a robot may have driven since it took a reading. Near a corner, the measured link may therefore have
crossed more or fewer walls than the reported positions suggest."""

PLACE_DB: Final = 1.0
"""The scale of a usual place's loss."""

FREEDOM: Final = 1.0
"""The degrees of freedom of the prior of a place. With fewer, the losses gather in fewer places."""

ROUNDS: Final = 8

OTHER_LINKS_WEIGHT: Final = 0.02
"""Weight of the other links in the fit that assigns the loss of a weak link to the places that it passes. It keeps the
other links' losses from changing much."""

LEAST_PLACE_DB: Final = 0.3
"""A place with less loss or gain is left out of the map."""

DRIFT_DB: Final = (1.0, 0.5, 0.5)
"""Standard deviations by which offset, wall loss and floor loss may differ from those in the part of the building that
was measured before."""

SPREAD_READINGS: Final = 60
"""Weight of the known spread, as a number of new readings. It is large because neighbouring links share their
shadowing."""

ODD_SPREADS: Final = 2.5
"""A reading that differs from the building's loss by more than this many spreads is attributed to a place. Its error is
clipped when the spread is estimated."""

MOST_COUNTED: Final = 2**40
"""Largest number of readings that a message can state."""

MOST_DB: Final = 100.0
"""Upper limit of any learned loss, whatever is measured."""


class Reading(NamedTuple):
    """A measurement of the loss of one link."""

    p: tuple[float, float]
    q: tuple[float, float]
    """``p`` and ``q`` are the ends of the link; metres, map frame."""
    least_db: float
    most_db: float
    """The two bounds are equal if the loss itself is measured. Otherwise one of them is infinite."""


def learn(radio: RadioModel, floor: Environment, before: RadioMap, readings: Sequence[Reading]) -> RadioMap:
    """Return the radio map updated with new readings. The earlier map must not contain any of them.

    Args:
        radio: gives the frequency.
        floor: gives the walls.
        before: the earlier map.
        readings: at least one, with both ends within the bounds of the floor.

    Complexity: O(n³ + n² k) for n readings whose links pass k places.
    """
    p = np.array([one.p for one in readings])
    q = np.array([one.q for one in readings])
    walls, walls_variance = _count_walls_nearby(floor, p, q)
    lengths_m, _, floors, pieces = trace_links(floor, p, q)
    crossed = np.column_stack([np.ones(len(p)), walls, floors])
    by_distance_db = path_loss_db(radio, lengths_m, np.zeros(len(p), dtype=np.int64))
    least_db, most_db = np.array([(one.least_db, one.most_db) for one in readings]).T - by_distance_db

    cells, passes = _pass_places(pieces)
    known = {(math.floor(x / PLACE_M), math.floor(y / PLACE_M)): loss_db for x, y, loss_db in before.places}
    keys = [(column, row) for column, row in cells.tolist()]
    building, covariance, places_db = _regress(
        before,
        crossed,
        passes,
        known_db=np.array([known.get(key, 0.0) for key in keys]),
        least_db=least_db,
        most_db=most_db,
        shadows=_share_shadows(p, q) + np.diag(before.wall_db**2 * walls_variance),
    )

    errors_db = least_db - crossed @ building
    doubts_db = np.sqrt(np.diag(covariance))
    learned = RadioMap(
        offset_db=round(float(np.clip(building[0], -MOST_DB, MOST_DB)), 2),
        offset_doubt_db=round(min(float(doubts_db[0]), MOST_DB), 2),
        wall_db=round(float(np.clip(building[1], 0.0, MOST_DB)), 2),
        wall_doubt_db=round(min(float(doubts_db[1]), MOST_DB), 2),
        correlation=round(float(covariance[0, 1] / doubts_db[:2].prod()), 2),
        floor_db=round(float(np.clip(building[2], 0.0, MOST_DB)), 2),
        floor_doubt_db=round(min(float(doubts_db[2]), MOST_DB), 2),
        spread_db=_find_spread_db(before, errors_db[least_db == most_db]),
        readings=min(before.readings + len(readings), MOST_COUNTED),
    )

    # Shadowing may explain a weak link, but the map stores no shadowing. So the places on the link take the loss,
    # unless the map already predicts a weak link.
    too_weak_db = radio.budget_db - fading_margin_db(PLANNED_SHARE) - by_distance_db
    mapped_db = crossed @ building + passes @ places_db
    is_hidden = (least_db > too_weak_db) & (mapped_db + learned.spread_db < too_weak_db)
    places_db += _spread_along_links(passes, np.where(is_hidden, least_db - mapped_db, 0.0))

    known |= zip(keys, places_db.clip(-MOST_DB, MOST_DB).tolist(), strict=True)
    greatest = sorted(known, key=lambda key: -abs(known[key]))[:MOST_PLACES]
    places = (
        ((key[0] + 0.5) * PLACE_M, (key[1] + 0.5) * PLACE_M, round(known[key], 1))
        for key in sorted(greatest)
        if abs(known[key]) >= LEAST_PLACE_DB
    )
    return replace(learned, places=tuple(places))


def expected_loss_db(radio: RadioModel, floor: Environment, known: RadioMap, p: Floats, q: Floats) -> Floats:
    """Return the median loss that a radio map predicts between ``p[i]`` and ``q[i]``, each (n, 2) metres: (n,) dB."""
    lengths_m, walls, floors, pieces = trace_links(floor, p, q)
    places_db = np.zeros(len(walls))
    if known.places:  # finding the places on the way takes most of the time
        cells, passes = _pass_places(pieces)
        of_cell = {(math.floor(x / PLACE_M), math.floor(y / PLACE_M)): loss_db for x, y, loss_db in known.places}
        places_db = passes @ [of_cell.get((column, row), 0.0) for column, row in cells.tolist()]
    by_distance_db = path_loss_db(radio, lengths_m, np.zeros_like(walls))
    return np.asarray(by_distance_db + known.offset_db + known.wall_db * walls + known.floor_db * floors + places_db)


def _count_walls_nearby(floor: Environment, p: Floats, q: Floats) -> tuple[Floats, Floats]:
    """Mean (n,) and variance (n,) of the number of walls that each link crosses, when its ends are shifted sideways.

    A fit to the count at the reported positions alone would underestimate the loss of a wall.
    """
    arms = (q if floor.building is None else all_beside(q, p)) - p
    across = arms[:, ::-1] * (-ASTRAY_M, ASTRAY_M) / np.maximum(np.hypot(*arms.T), ASTRAY_M)[:, None]
    counts = [walls_crossed(floor, p, q)]
    for moved, other in ((p + across, q), (p - across, q), (q + across, p), (q - across, p)):
        counts.append(np.where(floor.contains(moved), walls_crossed(floor, moved, other), counts[0]))
    return np.mean(counts, axis=0), np.var(counts, axis=0)


def _pass_places(pieces: Floats) -> tuple[Ints, Floats]:
    """Return column and row (k, 2) of the places that n links pass, and each link's length in each place, (n, k).

    The lengths are in units of :data:`PLACE_M`.
    """
    p, q = pieces.reshape(-1, 2, 2).transpose(1, 0, 2)
    lengths_m = np.hypot(*(q - p).T)
    steps = 1 + (STEPS_PER_PLACE * lengths_m / PLACE_M).astype(np.int64)
    link = np.repeat(np.arange(len(p)), steps)
    along = (np.arange(len(link)) - (np.cumsum(steps) - steps)[link] + 0.5) / steps[link]
    points = p[link] + along[:, None] * (q - p)[link]

    passed = np.floor(points / PLACE_M).astype(np.int64)
    _, first, which = np.unique((passed[:, 0] << 32) + passed[:, 1], return_index=True, return_inverse=True)
    cells = passed[first]
    passes = np.bincount(link * len(cells) + which, (lengths_m / (steps * PLACE_M))[link], len(p) * len(cells))
    return cells, passes.reshape(len(pieces), -1, len(cells)).sum(axis=0)


def _share_shadows(p: Floats, q: Floats) -> Floats:
    """The covariance (n, n) of the shadows of n links, dB². A link is the same in both directions."""
    crosswise_m = cdist(p, q)
    shared = np.exp(-(cdist(p, p) + cdist(q, q)) / SHADOW_M) + np.exp(-(crosswise_m + crosswise_m.T) / SHADOW_M)
    return np.asarray(SHADOW_DB**2 * shared)


def _regress(
    before: RadioMap,
    crossed: Floats,
    passes: Floats,
    known_db: Floats,
    least_db: Floats,
    most_db: Floats,
    shadows: Floats,
) -> tuple[Floats, Floats, Floats]:
    """Return offset, wall loss and floor loss (3,), their covariance (3, 3), and the loss of each place (k,).

    Args:
        before: the earlier map.
        crossed: (n, 3): 1, the number of walls and the number of floors, for each reading.
        passes: (n, k): as :func:`_pass_places` returns it.
        known_db: (k,): the losses of these places in the earlier map.
        least_db: (n,): the lower bound of each loss, without the loss by distance.
        most_db: (n,): the upper bound of the same loss.
        shadows: (n, n): the covariance of the loss that building, places and noise do not explain, dB².
    """
    doubts_db = np.array([before.offset_doubt_db, before.wall_doubt_db, before.floor_doubt_db])
    correlations = np.eye(3)
    correlations[0, 1] = correlations[1, 0] = before.correlation
    drifts_db = np.array(DRIFT_DB) * (1.0, 1.0, crossed[:, 2].any())  # on one storey, the floors stay as they are
    prior = np.outer(doubts_db, doubts_db) * correlations + np.diag(np.square(drifts_db))

    building = np.array([before.offset_db, before.wall_db, before.floor_db])
    expected_db = crossed @ building + passes @ known_db
    of_building = crossed @ prior @ crossed.T + shadows

    fitted_db = expected_db
    places_db = known_db
    doubts = np.full(len(known_db), PLACE_DB**2)
    for _ in range(ROUNDS):
        variances = (FREEDOM * PLACE_DB**2 + places_db**2 + doubts) / (FREEDOM + 1.0)
        read_db, noises = _as_readings(fitted_db, least_db, most_db)
        inverse = np.linalg.inv(of_building + (passes * variances) @ passes.T + np.diag(noises))
        weights = inverse @ (read_db - expected_db)
        fitted_db = read_db - noises * weights
        places_db = known_db + variances * (weights @ passes)
        doubts = variances - variances**2 * np.sum(passes * (inverse @ passes), axis=0)

    gain = prior @ crossed.T
    return building + gain @ weights, prior - gain @ inverse @ gain.T, places_db


def _spread_along_links(passes: Floats, excess_db: Floats) -> Floats:
    """Small losses of places (k,) that give each link its excess loss (n,), and add little to the other links."""
    weights = np.where(excess_db > 0.0, 1.0, OTHER_LINKS_WEIGHT)
    shares = np.linalg.solve(passes @ passes.T + np.diag(0.1 / weights), excess_db)
    return np.asarray(shares @ passes)


def _as_readings(fitted_db: Floats, least_db: Floats, most_db: Floats) -> tuple[Floats, Floats]:
    """Replace bounds by equivalent normal readings: their values (n,) and variances (n,).

    At ``fitted_db``, the log-likelihood of each reading has the same slope and curvature as that of its bound.
    """
    side = np.where(np.isfinite(least_db), 1.0, -1.0)
    beyond = np.minimum(side * (fitted_db - np.where(side > 0.0, least_db, most_db)) / NOISE_DB, 5.0)
    slope = np.exp(-0.5 * beyond**2 - 0.5 * math.log(2.0 * math.pi) - log_ndtr(beyond))
    is_exact = least_db == most_db
    read_db = np.where(is_exact, least_db, fitted_db + side * NOISE_DB / (slope + beyond))
    return read_db, NOISE_DB**2 / np.where(is_exact, 1.0, slope * (slope + beyond))


def _find_spread_db(before: RadioMap, errors_db: Floats) -> float:
    """Return the updated spread, given the residuals of some measured losses against the building's loss."""
    squares = np.minimum(np.abs(errors_db), ODD_SPREADS * max(before.spread_db, NOISE_DB)) ** 2
    variance = (SPREAD_READINGS * before.spread_db**2 + squares.sum()) / (SPREAD_READINGS + len(squares))
    return round(min(math.sqrt(variance), MOST_DB), 2)
