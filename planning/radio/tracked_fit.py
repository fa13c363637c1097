"""Fits the offset and the loss of a wall to links that end at the person, whose position is only estimated.

An error of one metre can put a wall into a link, and a track can be wrong for a whole corridor. A regression on the
mean track greatly underestimates the loss of a wall. So the walk is cut into *legs* of a few seconds, and each leg has
a set of equally likely paths. The likelihood of a leg's signals is the mean over its paths. With a small probability,
no path is right, and the person may have been anywhere. The posterior is evaluated on a grid, so it needs no first
guess.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np
from scipy.spatial.distance import cdist
from scipy.special import logsumexp, softmax

from planning.arrays import Bools, Floats, Ints
from planning.environment import Environment
from planning.environment.walls_crossed import walls_crossed
from planning.radio.learning import DRIFT_DB, NOISE_DB, SHADOW_DB, expected_loss_db
from planning.radio.radio_map import RadioMap
from planning.radio.radio_model import RadioModel

WALLS_DB: Final = np.arange(0.0, 36.1, 1.5)
OFFSETS_DB: Final = np.arange(-20.0, 24.1, 2.0)
"""The wall losses and offsets that form the grid."""

SCALE_DB: Final = 2.5
"""A reading errs by a logistic distribution of this scale, which has a standard deviation of 4.5 dB. Besides, all
readings of a link in one leg share a shadow."""

OUTLIER_PROBABILITY: Final = 0.1
"""The probability that no path of a leg is right."""


ALIKE_M: Final = 3.0
"""Legs whose middles are within this distance have the same shadows, and count as one."""

LEG_SHARE: Final = 0.5
"""The weight of one leg. It is below 1 because neighbouring legs share the errors of the track."""

WALL_SHARE: Final = 0.1
FIXED_END_DB: Final = 3.0
"""Standard deviations of two errors that a longer walk does not reduce. `WALL_SHARE` is the error of a wall's loss, as
a share of that loss. `FIXED_END_DB` is the error of the offset, which comes from the shadowing at the few fixed
ends."""


class Leg(NamedTuple):
    """The n readings of a few seconds, each of one link in one second."""

    ends: Floats
    """(s, n, 2, 2), metres, map frame: the ends of the links on s equally likely paths; the tracked end is last."""
    strays: Floats
    """(r, n, 2, 2): the ends of the links on r paths anywhere on the floor."""
    losses_db: Floats
    """(n,): the measured losses."""
    is_bound: Bools
    """(n,): whether a measured loss is only a lower bound."""
    links: Ints
    """(n,): the number of each reading's link."""


class TrackedFit(NamedTuple):
    """The result of :func:`fit_legs`."""

    known: RadioMap
    support: float
    """The log-likelihood ratio of the track against paths anywhere. Near 0, the signals do not confirm the track."""


def fit_legs(radio: RadioModel, floor: Environment, before: RadioMap, legs: Sequence[Leg]) -> TrackedFit:
    """Return the radio map updated with at least one leg. Its floors and places stay as they are.

    Complexity: O(g n s) for g points of the grid, and n readings on s paths.
    """
    traced = [_trace_leg(radio, floor, before, leg) for leg in legs]
    middles = np.array([np.median(leg.ends[:, :, 1], axis=(0, 1)) for leg in legs])
    shares = LEG_SHARE / np.count_nonzero(cdist(middles, middles) <= ALIKE_M, axis=1)

    grid = np.stack(np.meshgrid(OFFSETS_DB, WALLS_DB), axis=-1).reshape(-1, 2)
    prior_db = np.hypot((before.offset_doubt_db, before.wall_doubt_db), DRIFT_DB[:2])
    tracked = anywhere = -0.5 * np.square((grid - (before.offset_db, before.wall_db)) / prior_db).sum(axis=1)
    weighed = [_weigh_paths(leg, *one).reshape(len(grid), -1) for leg, one in zip(legs, traced, strict=True)]
    for leg, share, of_paths in zip(legs, shares, weighed, strict=True):
        tracked = tracked + share * logsumexp(of_paths, axis=1, b=_chances(leg))
        anywhere = anywhere + share * logsumexp(of_paths[:, len(leg.ends) :], axis=1, b=1.0 / len(leg.strays))

    mean_db = (posterior := softmax(tracked)) @ grid
    covariance = (grid - mean_db).T * posterior @ (grid - mean_db)
    steps_db = np.array([OFFSETS_DB[1] - OFFSETS_DB[0], WALLS_DB[1] - WALLS_DB[0]])
    doubts_db = np.sqrt(np.diag(covariance) + steps_db**2 / 12.0 + np.square([FIXED_END_DB, WALL_SHARE * mean_db[1]]))
    offset_db, wall_db = mean_db.round(2).tolist()
    offset_doubt_db, wall_doubt_db = doubts_db.round(2).tolist()

    likeliest = [
        int((one[tracked.argmax()] + np.log(_chances(leg))).argmax()) for leg, one in zip(legs, weighed, strict=True)
    ]
    errors_db = [
        (left_db[path] - offset_db - wall_db * walls[path])[~leg.is_bound]
        for leg, (left_db, walls), path in zip(legs, traced, likeliest, strict=True)
    ]

    known = replace(
        before,
        offset_db=offset_db,
        offset_doubt_db=offset_doubt_db,
        wall_db=wall_db,
        wall_doubt_db=wall_doubt_db,
        correlation=round(float(covariance[0, 1] / doubts_db.prod()), 2),
        spread_db=round(max(before.spread_db, _find_spread_db(np.concatenate(errors_db))), 2),
        readings=before.readings + sum(len(leg.losses_db) for leg in legs),
    )
    return TrackedFit(known, float(logsumexp(tracked) - logsumexp(anywhere)))


def _trace_leg(radio: RadioModel, floor: Environment, before: RadioMap, leg: Leg) -> tuple[Floats, Floats]:
    """Return the measured losses minus those of distance, floors and places, and the numbers of walls.

    Each is (s + r, n), with the paths of ``strays`` last.
    """
    ends = np.concatenate([leg.ends, leg.strays])
    p = ends[:, :, 0].reshape(-1, 2)
    q = ends[:, :, 1].reshape(-1, 2)
    certain_db = expected_loss_db(radio, floor, replace(before, offset_db=0.0, wall_db=0.0), p, q)
    walls = walls_crossed(floor, p, q).astype(np.float64)
    return leg.losses_db - certain_db.reshape(ends.shape[:2]), walls.reshape(ends.shape[:2])


def _weigh_paths(leg: Leg, left_db: Floats, walls: Floats) -> Floats:
    """The log-likelihood (walls, offsets, s + r) of each path on the grid."""
    errors_db = (left_db - WALLS_DB[:, None, None] * walls).astype(np.float32)  # three times as fast
    off = (errors_db[:, None] - OFFSETS_DB[:, None, None].astype(np.float32)) / SCALE_DB
    beyond = -np.maximum(off, 0.0) - np.log1p(np.exp(-np.abs(off)))  # the log of the chance of a still greater loss
    of_readings = beyond + (beyond + off) * ~leg.is_bound
    of_links = (of_readings @ (leg.links[:, None] == np.unique(leg.links))).astype(np.float64)

    # A shadow shifts the offset of one link, so it blurs that link's likelihood along the offsets.
    blur = softmax(-0.5 * np.square((OFFSETS_DB[:, None] - OFFSETS_DB) / SHADOW_DB), axis=1)
    most = of_links.max(axis=1, keepdims=True)
    blurred = blur @ np.exp(of_links - most).reshape(len(WALLS_DB), len(OFFSETS_DB), -1)
    return np.asarray((np.log(blurred.reshape(of_links.shape)) + most).sum(axis=-1))


def _chances(leg: Leg) -> Floats:
    return np.repeat(
        [(1.0 - OUTLIER_PROBABILITY) / len(leg.ends), OUTLIER_PROBABILITY / len(leg.strays)],
        [len(leg.ends), len(leg.strays)],
    )


def _find_spread_db(errors_db: Floats) -> float:
    """The spread of measured losses around the building's model, without the noise of the readings."""
    return float(np.sqrt(max(np.square(errors_db).sum() / max(len(errors_db), 1) - NOISE_DB**2, 0.0)))
