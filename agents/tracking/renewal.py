"""Fresh particles, by which a track that has gone wrong finds the person again.

A track without steps draws them from the feasible set at every moment, and counts on them while a worn tag is lost. If
the set rules the track out, it is drawn anew as a whole. A track with steps knows better than that set. It counts on
fresh particles only as far as it has come to doubt itself.
"""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np
import shapely

from agents.tracking.evidence import Moment
from agents.tracking.stepped_motion import draw_offsets_rad
from agents.tracking.track import Gait, ParticleTrack
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.space import Space
from protocol.messages import Point

FRESH: Final = 40
"""Number of particles drawn afresh from the feasible set at each moment, so that a wrong estimate does not last."""

FRESH_WEIGHT: Final = 1e-3
"""Weight of a fresh particle, relative to the other particles."""

FRESH_M: Final = 3.0
"""The weight of a fresh particle halves at this distance from the mean of the others. Otherwise a particle behind some
far wall would explain any silence best."""

LOST_WEIGHT: Final = 0.05
"""Weight of a fresh particle, near or far, while a worn tag answers nobody. A lighter one would never be drawn."""

FOUND_WEIGHT_PER_S: Final = 10.0
"""The same for each second since the last moment, while a single radio has found a lost tag again. Its ring passes
several rooms, and the particles would keep to the one that they happened to be in."""

BASELINE_M: Final = 4.0
"""A single radio that has moved so far since then has told as much as two."""

STALE_S: Final = 3.0
"""A track without steps that is older than this is dropped, and a worn tag that is silent for longer is lost."""

LAG_M: Final = 1.0
"""Greatest distance by which a sound track lags behind the feasible set."""

JUDGED: Final = 20
"""Number of particles by which a track is compared with that set."""

NEAR: Final = 100
FAR: Final = 100
"""A track with steps draws so many fresh particles near its own, and so many wherever the person can be."""

NEAR_M: Final = 2.5
"""Standard deviation of the distance along each axis at which the near ones are drawn, through any wall."""

UNDOUBTED: Final = 3e-4
"""The weight of all near ones together while the track has no doubt. It grows with e to the power of the doubt."""

FAR_SHARE: Final = 0.01
"""The far ones have this share of that weight."""

MOST_FRESH: Final = 0.1
"""Neither kind ever weighs more."""

USUAL_PER_M: Final = 0.5
USUAL_PER_S: Final = 0.1
"""Even a sound track is contradicted a little. So much is taken off its doubt for each metre and each second."""

MOST_SURPRISE: Final = 2.0
MOST_DOUBT: Final = 10.0
"""The evidence of one moment adds at most the first, as it may be an outlier. Doubt never exceeds the second."""

FOUND_SHARE: Final = 0.95
"""The fresh particles that fit the evidence better than this share of them stand for the best other explanation."""


class LostTag(NamedTuple):
    """The fields of the same names in :class:`~agents.tracking.track.ParticleTrack`, and what follows from them."""

    was_lost: bool
    found_from: Point | None
    weight: float | None = None
    """Of each fresh particle; None: the usual one."""


def weigh_fresh(places: Floats, middle: Point, space: Space) -> Floats:
    """The usual weights (k,) of fresh particles at positions (k, 2), given the middle of the others."""
    off_m = np.hypot(*(space.as_seen_from(middle, places) - middle).T)
    return np.asarray(FRESH_WEIGHT / (1.0 + (off_m / FRESH_M) ** 4))


def can_go_on(before: ParticleTrack, moment: Moment, speed_m_s: float) -> bool:
    """Whether a track without steps is recent, and most of its particles can walk to the feasible set of a moment.

    Any other track has to be drawn anew, because fresh particles do not replace it in time. The filter takes a lone
    range that contradicts all particles for an outlier. A moment later the set has grown, and holds the edge of the
    wrong track again.
    """
    lasts_s = moment.time_s - before.time_s
    if not 0.0 <= lasts_s <= STALE_S:
        return False
    if moment.shape is None:
        return True

    some = shapely.points(before.places[:: max(len(before.places) // JUDGED, 1)])
    is_near = shapely.dwithin(moment.shape, some, LAG_M + speed_m_s * lasts_s)
    return bool(is_near.mean() > 0.5)


def follow_tag(before: ParticleTrack, moment: Moment, middle: Point, lasts_s: float, space: Space) -> LostTag:
    """Whether the worn tag of a track without steps is lost at a moment."""
    assert moment.region is not None
    is_silent = moment.time_s > moment.region.newest_s + STALE_S
    was_lost = before.was_lost
    found_from = before.found_from
    weight: float | None = LOST_WEIGHT
    if moment.anchors:
        level = [anchor for anchor in moment.anchors if space.share_level(anchor, middle)]
        was_lost = was_lost and len(level) < 2  # a range through a ceiling tells no room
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
    """The positions (k, 2) of the fresh particles of a track with steps, the near ones first, and their gait.

    Args:
        places: (n, 2), metres: of the track's particles.
        gait: theirs. Each fresh particle takes after one of them, but half of them find their offset anew.
        anywhere: (m, 2), metres: positions that stand for all that the person can be at.
        room: where the centre of the person can be.
        ahead_rad: the offset of a phone that points ahead, if that is known.
        chance: draws them.
    """
    rows = chance.choice(len(places), NEAR + FAR, p=gait.weights)
    near = places[rows[:NEAR]] + chance.normal(0.0, NEAR_M, (NEAR, 2))
    far = anywhere[chance.integers(len(anywhere), size=FAR)] + chance.normal(0.0, 0.3, (FAR, 2))
    parents = gait.of_rows(rows)
    whole = _add_up(gait.log_weights, 1.0)
    drawn_rad, _ = draw_offsets_rad(len(rows), ahead_rad, chance)
    offsets_rad = np.where(np.arange(len(rows)) % 2, parents.offsets_rad, drawn_rad)
    shares = np.minimum(UNDOUBTED * math.exp(gait.doubt) * np.array([1.0, FAR_SHARE]), MOST_FRESH) / (NEAR, FAR)
    log_weights = whole + np.log(np.repeat(shares, (NEAR, FAR)))
    return pulled_inside(room, np.vstack([near, far])), replace(
        parents, offsets_rad=offsets_rad, log_weights=log_weights
    )


def update_doubt(
    doubt: float, weights: Floats, by_walls: Floats, by_evidence: Floats, walked_m: float, lasts_s: float
) -> float:
    """The doubt of a track with steps after one more moment: a cumulative sum, as in Page's test for a change.

    Args:
        doubt: so far.
        weights: (n,): the chances of its particles before.
        by_walls: (n,): their log-likelihood by the walls.
        by_evidence: (n + k,): their log-likelihood by the evidence, and then that of the fresh particles.
        walked_m: how far the person has walked since the moment before.
        lasts_s: the time since then.
    """
    own = by_evidence[: len(weights)]
    fresh = by_evidence[len(weights) :]
    better = float(np.sort(fresh)[round(FOUND_SHARE * len(fresh))]) - _add_up(own, weights)
    surprise = min(better, MOST_SURPRISE) - _add_up(by_walls, weights)
    return min(max(doubt + surprise - USUAL_PER_M * walked_m - USUAL_PER_S * lasts_s, 0.0), MOST_DOUBT)


def _add_up(logarithms: Floats, weights: Floats | float) -> float:
    """The logarithm of a weighted sum, given those (n,) of its terms."""
    most = float(logarithms.max())
    return most + math.log(max(float((weights * np.exp(logarithms - most)).sum()), 1e-300))
