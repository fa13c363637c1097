"""Adds fresh particles to the filter, so that a track that has gone wrong finds the person again.

A track *with steps* uses the steps that the person's phone reports. A track without steps draws fresh particles from
the feasible set. The track draws them at every update, and gives them more weight while a worn tag is lost. If the set
rules the track out, the whole track is drawn anew.

A track with steps is more precise than the feasible set. The weight of its fresh particles depends on its *doubt*,
which adds up how much walls and measurements have contradicted the track (:func:`update_doubt`). As a share of the
weight of all old particles::

    near particles together:  min(BASE_NEAR_WEIGHT · exp(doubt), MOST_FRESH_WEIGHT)
    far particles together:   min(BASE_NEAR_WEIGHT · exp(doubt) · FAR_SHARE, MOST_FRESH_WEIGHT)
"""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np
import shapely

from agents.belief.tracking.evidence import Moment
from agents.belief.tracking.stepped_motion import draw_offsets_rad
from agents.belief.tracking.track import Gait, ParticleTrack
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.segments import measure_from
from planning.space import Space
from protocol.messages import Point

FRESH_PARTICLES: Final = 40
"""Number of particles that are drawn from the feasible set at each update, so that a wrong estimate does not last."""

FRESH_WEIGHT: Final = 1e-3
"""Weight of a fresh particle, relative to the other particles."""

FRESH_M: Final = 3.0
"""The weight of a fresh particle halves at this distance from the mean of the others. Otherwise a particle behind some
far wall would explain any silence best."""

LOST_WEIGHT: Final = 0.05
"""Weight of a fresh particle, at any distance, while a worn tag answers no radio. With less weight, no fresh particle
would survive resampling."""

FOUND_WEIGHT_PER_S: Final = 10.0
"""Applies while only a single radio ranges a tag that was lost. The weight of a fresh particle is then this value times
the duration of the update. The ring of that radio's range passes several rooms, and the old particles would stay in
whichever room they are."""

BASELINE_M: Final = 4.0
"""A single radio that has found a lost tag has to move this far. Its ranges then locate the tag as well as two radios
would."""

STALE_S: Final = 3.0
"""A track without steps that is older than this is dropped. A worn tag that is silent for longer than this is lost."""

LAG_M: Final = 1.0
"""Greatest distance by which a correct track lags behind the feasible set."""

JUDGED_PARTICLES: Final = 20
"""Approximate number of particles by which a track is compared with the feasible set."""

NEAR_PARTICLES: Final = 100
"""Number of fresh particles that a track with steps draws near its own particles."""

FAR_PARTICLES: Final = 100
"""Number of fresh particles that a track with steps draws from wherever the person can be."""

NEAR_M: Final = 2.5
"""Standard deviation, along each axis, of a near fresh particle from its parent. Walls are ignored."""

BASE_NEAR_WEIGHT: Final = 3e-4
"""Total weight of the near fresh particles while the doubt is 0, relative to all old particles."""

FAR_SHARE: Final = 0.01
"""Total weight of the far fresh particles, as a share of the weight of the near ones."""

MOST_FRESH_WEIGHT: Final = 0.1
"""Upper limit of the total weight of the near fresh particles, and also of the far ones."""

USUAL_PER_M: Final = 0.5
"""Doubt that is subtracted for each metre walked, because even a correct track is contradicted a little."""

USUAL_PER_S: Final = 0.1
"""Doubt that is subtracted for each second."""

MOST_SURPRISE: Final = 2.0
"""Greatest doubt that the evidence of one update can add, because that evidence may be an outlier."""

MOST_DOUBT: Final = 10.0
"""Upper limit of the doubt."""

FOUND_SHARE: Final = 0.95
"""The track is compared with the best fresh particles. Their fit is this quantile of the log-likelihoods of all fresh
particles."""


class LostTag(NamedTuple):
    """Whether a worn tag is lost. The first two fields go into :class:`~agents.belief.tracking.track.ParticleTrack`."""

    was_lost: bool
    found_from: Point | None
    weight: float | None = None
    """The weight of each fresh particle; None: the usual weights of :func:`weigh_fresh`."""


def weigh_fresh(places: Floats, middle: Point, space: Space) -> Floats:
    """The usual weights (k,) of fresh particles at ``places`` (k, 2). They fall with the distance from ``middle``."""
    off_m = measure_from(*middle, space.as_seen_from(middle, places))
    return np.asarray(FRESH_WEIGHT / (1.0 + (off_m / FRESH_M) ** 4))


def can_go_on(before: ParticleTrack, moment: Moment, speed_m_s: float) -> bool:
    """Whether a track without steps is recent, and most of its particles can walk to the moment's feasible set.

    Any other track has to be drawn anew, because fresh particles would not replace it in time. If a single range
    contradicts all particles, the filter treats that range as an outlier. By the next update the set has grown, and
    overlaps the edge of the wrong track again.
    """
    lasts_s = moment.time_s - before.time_s
    if not 0.0 <= lasts_s <= STALE_S:
        return False
    if moment.shape is None:
        return True

    some = shapely.points(before.places[:: max(len(before.places) // JUDGED_PARTICLES, 1)])
    is_near = shapely.dwithin(moment.shape, some, LAG_M + speed_m_s * lasts_s)
    return bool(is_near.mean() > 0.5)


def follow_tag(before: ParticleTrack, moment: Moment, middle: Point, lasts_s: float, space: Space) -> LostTag:
    """Decide whether the worn tag of a track without steps is lost, and how much fresh particles weigh.

    A tag is lost after ``STALE_S`` of silence. It stays lost until two radios on its level range it. One radio is
    enough if it ranges the tag from two positions that are ``BASELINE_M`` apart. ``middle`` is the mean of the
    particles.
    """
    assert moment.region is not None
    is_silent = moment.time_s > moment.region.newest_s + STALE_S
    was_lost = before.was_lost
    found_from = before.found_from
    weight: float | None = LOST_WEIGHT

    if moment.anchors:
        level = [anchor for anchor in moment.anchors if space.share_level(anchor, middle)]
        was_lost = was_lost and len(level) < 2  # a range through a ceiling does not identify the room
        if was_lost and level:
            found_from = found_from if found_from and space.share_level(found_from, level[0]) else level[0]
            was_lost = math.dist(found_from, level[0]) < BASELINE_M
        weight = FOUND_WEIGHT_PER_S * lasts_s if was_lost else None
    else:
        was_lost = was_lost or is_silent
    return LostTag(was_lost, found_from if was_lost and not is_silent else None, weight)


def draw_doubters(
    places: Floats,
    gait: Gait,
    anywhere: Floats,
    room: Environment,
    ahead_rad: float | None,
    chance: np.random.Generator,
) -> tuple[Floats, Gait]:
    """Draw the fresh particles of a track with steps: their positions (k, 2), the near ones first, and their gait.

    Args:
        places: (n, 2), metres: the positions of the track's particles.
        gait: the gait of the track's particles. Each fresh particle copies the gait of a random parent, but half of the
            fresh particles draw a new heading offset.
        anywhere: (m, 2), metres: samples of the area in which the person can be.
        room: the free space for the centre of the person.
        ahead_rad: the heading offset of a phone that points ahead, if that is known.
        chance: the random generator.
    """
    rows = chance.choice(len(places), NEAR_PARTICLES + FAR_PARTICLES, p=gait.weights)
    near = places[rows[:NEAR_PARTICLES]] + chance.normal(0.0, NEAR_M, (NEAR_PARTICLES, 2))
    far = anywhere[chance.integers(len(anywhere), size=FAR_PARTICLES)] + chance.normal(0.0, 0.3, (FAR_PARTICLES, 2))

    parents = gait.of_rows(rows)
    log_total = _add_up(gait.log_weights, 1.0)
    drawn_rad, _ = draw_offsets_rad(len(rows), ahead_rad, chance)
    offsets_rad = np.where(np.arange(len(rows)) % 2, parents.offsets_rad, drawn_rad)

    numbers = (NEAR_PARTICLES, FAR_PARTICLES)
    shares = np.minimum(BASE_NEAR_WEIGHT * math.exp(gait.doubt) * np.array([1.0, FAR_SHARE]), MOST_FRESH_WEIGHT)
    log_weights = log_total + np.log(np.repeat(shares / numbers, numbers))
    fresh = pulled_inside(room, np.vstack([near, far]))
    return fresh, replace(parents, offsets_rad=offsets_rad, log_weights=log_weights)


def update_doubt(
    doubt: float, weights: Floats, by_walls: Floats, by_evidence: Floats, walked_m: float, lasts_s: float
) -> float:
    """The doubt of a track with steps after one more update: a cumulative sum, as in Page's test for a change.

    With all sums over the track's particles, and the result clipped to [0, MOST_DOUBT]::

        better = (the FOUND_SHARE quantile of the fresh particles' by_evidence) − log Σ weights · exp(by_evidence)
        surprise = min(better, MOST_SURPRISE) − log Σ weights · exp(by_walls)
        doubt ← doubt + surprise − USUAL_PER_M · walked_m − USUAL_PER_S · lasts_s

    Args:
        doubt: the doubt before the update.
        weights: (n,): the probabilities of the track's particles before the update.
        by_walls: (n,): the log-likelihood of these particles by the walls.
        by_evidence: (n + k,): their log-likelihood by the evidence, followed by that of the k fresh particles.
        walked_m: the distance that the person has walked during the update.
        lasts_s: the duration of the update.
    """
    own = by_evidence[: len(weights)]
    fresh = by_evidence[len(weights) :]
    better = float(np.sort(fresh)[round(FOUND_SHARE * len(fresh))]) - _add_up(own, weights)
    surprise = min(better, MOST_SURPRISE) - _add_up(by_walls, weights)
    return min(max(doubt + surprise - USUAL_PER_M * walked_m - USUAL_PER_S * lasts_s, 0.0), MOST_DOUBT)


def _add_up(logarithms: Floats, weights: Floats | float) -> float:
    """The value of log Σ weights · exp(logarithms), computed without overflow."""
    most = float(logarithms.max())
    return most + math.log(max(float((weights * np.exp(logarithms - most)).sum()), 1e-300))
