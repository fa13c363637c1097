"""What ranges tell of a person's position, and what it tells that they are missing.

A radio answers the peers that see it. A worn tag also answers through walls, and then reads long. Each particle then
learns the bias of each radio (:mod:`agents.tracking.range_bias`), and silence counts only while no radio at all gets an
answer. A scan takes its place (:mod:`agents.tracking.empty_floor`).
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from agents.briefing import Tag
from agents.sensing.latest_ranges import LatestRanges
from agents.tracking.evidence import FIX_M, UNLIKELY, Evidence, Walks
from agents.tracking.range_bias import chance_of_answer, fit_range
from planning.arrays import Floats
from planning.links.link_model import LinkModel

LOST: Final = 0.1
"""Likelihood that a peer in sight gets no answer once. All that get none twice count as one: they may well have a
common cause."""

OVERDUE: Final = 1.3
"""A peer's next range is missing after so many periods."""

FAR_OFF: Final = 5.0
"""The likelihood ``UNLIKELY`` halves for a range that is off by this many standard deviations. Otherwise no wrong
estimate would be worse than another."""

DOUBT_S: Final = 0.7
"""A position from which a worn tag should answer loses its weight to 1/e in so long a silence. One missing answer says
little, since what hides a tag lasts."""

ANSWERED_S: Final = 2.0 * DOUBT_S
"""The answers of so long a time count as one. That a far tag answers at all says that it is probably in sight."""

HIDDEN_S: Final = 2.0
"""For a track with steps, the silence of so long a time counts as one. Its cloud is narrow and may be a metre off, so
it would else lose its heading at each corner that hides the person a moment sooner than expected."""

LEAST_SCATTER_M: Final = 0.1
"""Ranges count as no better than this: so few particles cannot follow them."""


class RangingModel(NamedTuple):
    """How a team ranges one person."""

    links: LinkModel
    """A peer that is linked with the person ranges them."""
    period_s: float
    """Time between two ranges of one peer."""
    tag: Tag | None = None
    """Where the person wears it; None: ranges err evenly."""

    def list_evidence(self, heard: LatestRanges, silent: Floats) -> list[Evidence]:
        """The evidence of the latest ranges, and of the peers at positions (k, 2) that have asked in vain twice."""
        if self.tag is None:
            return [Ranges(self, heard), Silence(self, heard, silent)]
        return [TagRanges(self, self.tag, heard) if heard.ranges else SilentTag(self, silent)]


class Ranges(NamedTuple):
    """Ranges that err evenly."""

    model: RangingModel
    heard: LatestRanges

    def weigh(self, walks: Walks) -> Floats:
        """As :meth:`~agents.tracking.evidence.Evidence.weigh`."""
        fit = np.zeros(len(walks.places))
        new = [one for one in self.heard.ranges if one.time_s > walks.since_s]
        last = {one.peer: one for one in new}
        least_m = LEAST_SCATTER_M if walks.walked_m is None else FIX_M
        for one in new:
            then = walks.at(one.time_s)
            lengths_m = np.hypot(*(walks.space.as_seen_from(one.anchor, then) - one.anchor).T)
            off = (lengths_m - one.range_m) / max(0.5 * one.bound_m, least_m)
            fit += np.log(np.exp(-0.5 * off**2) + UNLIKELY / (1.0 + (off / FAR_OFF) ** 2))
            if self.heard.prove_sight and one is last[one.peer]:
                fit += math.log(UNLIKELY) * ~self.model.links.sight.sees(np.array(one.anchor), then)
        return fit


class Silence(NamedTuple):
    """The missing ranges. The radio that first misses an answer shows to which side the person has turned."""

    model: RangingModel
    heard: LatestRanges
    silent: Floats
    """(k, 2), metres: positions of the peers that have asked in vain twice."""

    def weigh(self, walks: Walks) -> Floats:
        """As :meth:`~agents.tracking.evidence.Evidence.weigh`."""
        now_s = walks.since_s + walks.lasts_s
        sees = self.model.links.direct
        period_s = self.model.period_s
        asked = walks.at(now_s - 0.5 * period_s)
        lost = np.zeros(len(walks.places))
        for eye in self.silent:
            lost[sees(eye, asked)] = 2.0
        for one in {one.peer: one for one in self.heard.ranges}.values():
            if OVERDUE < (now_s - one.time_s) / period_s <= 2.0:
                lost += sees(np.array(one.anchor), walks.at(one.time_s + period_s))
        return math.log(LOST) * lost * (1.0 if walks.walked_m is None else min(walks.lasts_s / HIDDEN_S, 1.0))


class TagRanges(NamedTuple):
    """Ranges to a worn tag."""

    model: RangingModel
    tag: Tag
    heard: LatestRanges

    def weigh(self, walks: Walks) -> Floats:
        """As :meth:`~agents.tracking.evidence.Evidence.weigh`. It brings the particles' biases up to date."""
        fit = np.zeros(len(walks.places))
        biases = walks.biases
        for one in self.heard.ranges:
            if one.time_s > walks.since_s:
                then = walks.at(one.time_s)
                in_sight = np.asarray(self.model.links.sight.sees(np.array(one.anchor), then))
                then = walks.space.as_seen_from(one.anchor, then)
                likelihood, biases[one.peer] = fit_range(
                    self.tag, one, then, walks.velocities, in_sight, biases.get(one.peer)
                )
                fit += likelihood
                if walks.space.building is None:  # that chance knows no ceilings or stairwells
                    answers = chance_of_answer(np.hypot(*(then - one.anchor).T), in_sight)
                    fit += np.log(answers) * self.model.period_s / ANSWERED_S
        return fit


class SilentTag(NamedTuple):
    """A worn tag answers nobody. Without this evidence, a lost track would stay beside the robots."""

    model: RangingModel
    silent: Floats
    """(k, 2), metres: positions of the peers that have asked in vain twice."""

    def weigh(self, walks: Walks) -> Floats:
        """As :meth:`~agents.tracking.evidence.Evidence.weigh`."""
        places = walks.ends
        answers = np.zeros(len(walks.places))
        for eye in self.silent:
            in_sight = np.asarray(self.model.links.sight.sees(eye, places))
            answers = np.maximum(answers, chance_of_answer(np.hypot(*(places - eye).T), in_sight))
        return -answers * walks.lasts_s / DOUBT_S
