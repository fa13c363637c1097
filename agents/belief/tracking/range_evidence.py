"""The likelihoods of ranges to a person, and of missing ranges, for the particle filter.

In the simple model, the person's radio answers the peers that have a link to it, and its ranges are unbiased
(:class:`Ranges`, :class:`Silence`).

A *worn tag* also answers through walls, and its ranges are then too long (:class:`TagRanges`). So each particle learns
the bias of each radio (:mod:`agents.belief.tracking.range_bias`). A worn tag's silence counts only while no radio at
all gets an answer (:class:`SilentTag`). At other times, scans show where the person is not
(:mod:`agents.belief.tracking.empty_floor`).
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from agents.belief.locating.latest_ranges import LatestRanges
from agents.belief.tracking.evidence import FIX_M, UNLIKELY, Evidence, Walks
from agents.belief.tracking.range_bias import chance_of_answer, fit_range
from agents.core.briefing import Tag
from planning.arrays import Floats
from planning.links.link_model import LinkModel
from planning.segments import measure_from

MISSED_LIKELIHOOD: Final = 0.1
"""Probability that a peer gets no answer to one request, although it has a link to the person. If several peers have
each missed two answers, only one of these peers counts, because their silence may have a common cause."""

OVERDUE_PERIODS: Final = 1.3
"""Number of ranging periods after which a peer's next range counts as missing."""

FAR_OFF_SIGMAS: Final = 5.0
"""The likelihood of an outlier halves for a range that is off by this many standard deviations. With a constant
likelihood, all wrong particles would weigh the same, however far off they are."""

TAG_SILENCE_S: Final = 0.7
"""Suppose that a worn tag would surely answer from a particle's position. The weight of that particle then falls to 1/e
during a silence of this duration. A single missing answer is weak evidence, because whatever hides a tag hides it for
some time."""

ANSWERED_S: Final = 2.0 * TAG_SILENCE_S
"""That a worn tag answers at all is evidence: a distant tag that answers is probably in sight. But successive answers
are not independent. So all answers to one radio within this time count as one such piece of evidence."""

HIDDEN_S: Final = 2.0
"""For a track that uses the person's counted footsteps, a silence of this duration counts as one measurement. The
particles of such a track lie close together, and may all be a metre off. So a corner may hide the person a moment
sooner than expected. With more weight on silence, the track would lose its heading at each such corner."""

LEAST_SCATTER_M: Final = 0.1
"""Least standard deviation that is assumed for a range. The particles are too few to follow sharper ranges."""


class RangingModel(NamedTuple):
    """The measurement model of the ranges to one person."""

    links: LinkModel
    """The link model. A peer that has a link to the person ranges them."""
    period_s: float
    """Time between two ranges of one peer."""
    tag: Tag | None = None
    """Where on the body the person wears the tag. None selects the simple model, in which ranges are unbiased."""

    def list_evidence(self, heard: LatestRanges, silent: Floats) -> list[Evidence]:
        """The evidence of the latest ranges, and of the peers at ``silent`` (k, 2) that have missed two answers."""
        if self.tag is None:
            return [Ranges(self, heard), Silence(self, heard, silent)]
        return [TagRanges(self, self.tag, heard) if heard.ranges else SilentTag(self, silent)]


class Ranges(NamedTuple):
    """Ranges with unbiased errors.

    For a particle at the distance ``lengths_m`` from the radio, each new range has the likelihood::

        exp(−½ off²) + UNLIKELY / (1 + (off / FAR_OFF_SIGMAS)²),   off = (lengths_m − range_m) / σ

    σ is half of the range's error bound, but at least ``LEAST_SCATTER_M``. For a track that uses counted footsteps, σ
    is at least ``FIX_M``.

    While ``heard.prove_sight`` holds, an answer also shows that the person was in sight. This is tested for the newest
    range of each peer: the likelihood of a particle that was hidden from the peer is multiplied by ``UNLIKELY``.
    """

    model: RangingModel
    heard: LatestRanges

    def weigh(self, walks: Walks) -> Floats:
        """The log-likelihood (n,) of the ranges that were measured during the update."""
        fit = np.zeros(len(walks.places))
        new = [one for one in self.heard.ranges if one.time_s > walks.since_s]
        last = {one.peer: one for one in new}
        least_m = LEAST_SCATTER_M if walks.walked_m is None else FIX_M

        for reading in new:
            then = walks.at(reading.time_s)
            lengths_m = measure_from(*reading.anchor, walks.space.as_seen_from(reading.anchor, then))
            off = (lengths_m - reading.range_m) / max(0.5 * reading.bound_m, least_m)
            fit += np.log(np.exp(-0.5 * off**2) + UNLIKELY / (1.0 + (off / FAR_OFF_SIGMAS) ** 2))
            if self.heard.prove_sight and reading is last[reading.peer]:
                fit += math.log(UNLIKELY) * ~self.model.links.sight.sees(np.array(reading.anchor), then)
        return fit


class Silence(NamedTuple):
    """The missing ranges. The radio that first misses an answer shows to which side the person has turned.

    The likelihood of a particle is MISSED_LIKELIHOOD^lost. ``lost`` is 2 if any peer in ``silent`` has a link to the
    particle, and otherwise 0. Each peer that has missed just one answer adds 1 if it has a link to the particle. For a
    track that uses counted footsteps, the exponent is scaled by min(lasts_s / HIDDEN_S, 1).
    """

    model: RangingModel
    heard: LatestRanges
    silent: Floats
    """(k, 2), metres: positions of the peers whose last two ranging requests got no answer."""

    def weigh(self, walks: Walks) -> Floats:
        """The log-likelihood (n,) of the missing ranges."""
        now_s = walks.since_s + walks.lasts_s
        sees = self.model.links.direct
        period_s = self.model.period_s
        asked = walks.at(now_s - 0.5 * period_s)

        lost = np.zeros(len(walks.places))
        for eye in self.silent:
            lost[sees(eye, asked)] = 2.0
        for latest in {one.peer: one for one in self.heard.ranges}.values():
            if OVERDUE_PERIODS < (now_s - latest.time_s) / period_s <= 2.0:
                lost += sees(np.array(latest.anchor), walks.at(latest.time_s + period_s))

        return (
            math.log(MISSED_LIKELIHOOD) * lost * (1.0 if walks.walked_m is None else min(walks.lasts_s / HIDDEN_S, 1.0))
        )


class TagRanges(NamedTuple):
    """Ranges to a worn tag.

    Each new range has the likelihood of :mod:`agents.belief.tracking.range_bias`. On a single floor, that is multiplied
    by chance_of_answer^(period_s / ANSWERED_S), for the fact that the tag has answered at all.
    """

    model: RangingModel
    tag: Tag
    heard: LatestRanges

    def weigh(self, walks: Walks) -> Floats:
        """The log-likelihood (n,) of the ranges of the update. This also updates ``walks.biases``."""
        fit = np.zeros(len(walks.places))
        biases = walks.biases
        for reading in self.heard.ranges:
            if reading.time_s > walks.since_s:
                then = walks.at(reading.time_s)
                in_sight = np.asarray(self.model.links.sight.sees(np.array(reading.anchor), then))
                then = walks.space.as_seen_from(reading.anchor, then)
                likelihood, biases[reading.peer] = fit_range(
                    self.tag, reading, then, walks.velocities, in_sight, biases.get(reading.peer)
                )
                fit += likelihood

                if walks.space.building is None:  # chance_of_answer does not model ceilings or stairwells
                    answers = chance_of_answer(measure_from(*reading.anchor, then), in_sight)
                    fit += np.log(answers) * self.model.period_s / ANSWERED_S
        return fit


class SilentTag(NamedTuple):
    """A worn tag answers no radio. Without this evidence, a lost track would stay beside the robots.

    The log-likelihood of a particle is −answers · lasts_s / TAG_SILENCE_S. ``answers`` is the greatest probability that
    a silent peer would get an answer from the particle's position.
    """

    model: RangingModel
    silent: Floats
    """(k, 2), metres: positions of the peers whose last two ranging requests got no answer."""

    def weigh(self, walks: Walks) -> Floats:
        """The log-likelihood (n,) of the silence during the update."""
        places = walks.ends
        answers = np.zeros(len(walks.places))
        for eye in self.silent:
            in_sight = np.asarray(self.model.links.sight.sees(eye, places))
            answers = np.maximum(answers, chance_of_answer(np.hypot(*(places - eye).T), in_sight))
        return -answers * walks.lasts_s / TAG_SILENCE_S
